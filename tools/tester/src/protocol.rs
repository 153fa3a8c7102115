//! Parses the lines that nodes write: Maelstrom's protocol, and the control messages of lockstep.
//!
//! Maelstrom is a test bench for distributed systems, whose nodes exchange one JSON message a line.
//! In *lockstep*, the tester also supplies time and a disk, and nodes send it control messages such
//! as `save` and `done`.

use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;

/// Maelstrom's error codes that guarantee that a request was not executed.
const DEFINITE_ERRORS: [i64; 8] = [1, 10, 11, 12, 14, 20, 21, 30];

const NO_SUCH_KEY: i64 = 20;
const PRECONDITION_FAILED: i64 = 22;

/// Maelstrom's built-in services.
const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// The most characters of a node's line to quote.
const EXCERPT_CHARS: usize = 300;

/// A server: `n0`, `n1` and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Node(pub(crate) u8);

impl Node {
    /// The first `count` nodes.
    pub fn first(count: u8) -> impl Iterator<Item = Self> + Clone {
        (0..count).map(Self)
    }

    pub fn index(self) -> usize {
        self.0.into()
    }

    pub(crate) fn parse(name: &str) -> Option<Self> {
        numbered(name, 'n').and_then(|number| u8::try_from(number).ok()).map(Self)
    }
}

impl fmt::Display for Node {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{}", self.0)
    }
}

/// Parses the number in a name such as `c12`, unless it has a sign or a leading zero.
fn numbered(name: &str, letter: char) -> Option<u32> {
    let digits = name.strip_prefix(letter)?;
    let is_plain = digits == "0" || !digits.starts_with(['0', '+']);
    if is_plain { digits.parse().ok() } else { None }
}

/// A client's request to the key-value store. `Cas` is a compare-and-set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Operation {
    Read { key: u32 },
    Write { key: u32, value: u32 },
    Cas { key: u32, from: u32, to: u32 },
}

impl Operation {
    pub(crate) fn key(self) -> u32 {
        match self {
            Self::Read { key } | Self::Write { key, .. } | Self::Cas { key, .. } => key,
        }
    }

    pub(crate) fn written(self) -> Option<i64> {
        match self {
            Self::Read { .. } => None,
            Self::Write { value, .. } | Self::Cas { to: value, .. } => Some(value.into()),
        }
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Read { key } => write!(f, "read key={key}"),
            Self::Write { key, value } => write!(f, "write key={key} value={value}"),
            Self::Cas { key, from, to } => write!(f, "cas key={key} from={from} to={to}"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    /// A read's result. `None` if there is no such key.
    Value(Option<i64>),
    Written,
    /// A `cas` found another value, or none. It has the error's code.
    Mismatch(i64),
    /// The request was not carried out, and never will be.
    Refused(i64),
    /// The request may or may not be carried out.
    Indefinite(Option<i64>),
}

impl Answer {
    pub(crate) fn parse(operation: Operation, body: &Body) -> Result<Self, Cause> {
        let expected = match operation {
            Operation::Read { .. } => "read_ok",
            Operation::Write { .. } => "write_ok",
            Operation::Cas { .. } => "cas_ok",
        };
        match (body.kind(), operation) {
            ("error", _) => Ok(Self::of_error(operation, body.integer("code"))),
            (kind, _) if kind != expected => Err(Cause::WrongAnswer(expected)),
            (_, Operation::Read { .. }) => match body.get("value") {
                None => Ok(Self::Value(None)),
                Some(value) => Ok(Self::Value(Some(integer(value).ok_or(Cause::Value)?))),
            },
            _ => Ok(Self::Written),
        }
    }

    fn of_error(operation: Operation, code: Option<i64>) -> Self {
        match (operation, code) {
            (Operation::Read { .. }, Some(NO_SUCH_KEY)) => Self::Value(None),
            (Operation::Cas { .. }, Some(code @ (NO_SUCH_KEY | PRECONDITION_FAILED))) => {
                Self::Mismatch(code)
            }
            (_, Some(code)) if code == PRECONDITION_FAILED || DEFINITE_ERRORS.contains(&code) => {
                Self::Refused(code)
            }
            _ => Self::Indefinite(code),
        }
    }

    /// True if the store processed the request.
    pub(crate) fn is_success(self) -> bool {
        matches!(self, Self::Value(_) | Self::Written | Self::Mismatch(_))
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Value(Some(value)) => write!(f, "value {value}"),
            Self::Value(None) => f.write_str("no such key"),
            Self::Written => f.write_str("ok"),
            Self::Mismatch(code) | Self::Refused(code) | Self::Indefinite(Some(code)) => {
                write!(f, "error {code}")
            }
            Self::Indefinite(None) => f.write_str("error"),
        }
    }
}

/// A node wrote a line that the protocol does not allow.
#[derive(Debug, thiserror::Error)]
#[error("{node} wrote a line that {cause}:\n  {line}")]
pub struct ProtocolError {
    node: Node,
    cause: Cause,
    line: String,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum Cause {
    #[error("is not JSON ({0}). Print notes on the standard error")]
    Json(serde_json::Error),
    #[error("is not an object with \"src\", \"dest\" and the object \"body\" ({0})")]
    Envelope(serde_json::Error),
    #[error("has an unknown \"dest\"")]
    Destination,
    #[error("is for one of Maelstrom's services, which Raftbank does not have")]
    Service,
    #[error("is a control message, which needs --lockstep")]
    NotLockstep,
    #[error("is an unknown control message. Write \"init_ok\", \"save\" or \"done\"")]
    Control,
    #[error("saves without a string as its \"key\"")]
    SaveKey,
    #[error("has a \"wake\" that is not a time in milliseconds")]
    Wake,
    #[error("answers a client without an integer as its \"in_reply_to\"")]
    InReplyTo,
    #[error("answers with a \"type\" other than \"{0}\" or \"error\"")]
    WrongAnswer(&'static str),
    #[error("answers a read with a \"value\" that is not an integer")]
    Value,
    #[error("follows \"done\". Write it once for each input, and last")]
    AfterDone,
}

impl Cause {
    pub(crate) fn in_line(self, node: Node, line: &str) -> ProtocolError {
        ProtocolError { node, cause: self, line: excerpt(line) }
    }
}

/// The start of a long line.
pub fn excerpt(line: &str) -> String {
    match line.char_indices().nth(EXCERPT_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line.to_owned(),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    Node(Node),
    Client(u32),
    Control,
}

/// One line of a node's output.
#[derive(Debug)]
pub(crate) struct Message<'a> {
    /// A node that forwards a request leaves the client's name here.
    pub source: Cow<'a, str>,
    pub destination: Destination,
    pub body: Body<'a>,
}

impl<'a> Message<'a> {
    pub(crate) fn parse(line: &'a str) -> Result<Self, Cause> {
        #[derive(Deserialize)]
        #[serde(expecting = "an object")]
        struct Envelope<'a> {
            #[serde(borrow)]
            src: Cow<'a, str>,
            #[serde(borrow)]
            dest: Cow<'a, str>,
            body: &'a RawValue,
        }

        let invalid = |error| match serde_json::from_str::<&RawValue>(line) {
            Ok(_) => Cause::Envelope(error),
            Err(error) => Cause::Json(error),
        };
        let Envelope { src, dest, body } = serde_json::from_str(line).map_err(invalid)?;
        let destination = match (Node::parse(&dest), numbered(&dest, 'c')) {
            (Some(node), _) => Destination::Node(node),
            (_, Some(client)) => Destination::Client(client),
            _ if dest == "raftbank" => Destination::Control,
            _ if SERVICES.contains(&&*dest) => return Err(Cause::Service),
            _ => return Err(Cause::Destination),
        };
        Ok(Self { source: src, destination, body: Body::parse(body).map_err(Cause::Envelope)? })
    }
}

/// Splits a line into which several threads have each written a whole message.
pub(crate) fn joined_messages(line: &str) -> Option<Vec<&str>> {
    let values = serde_json::Deserializer::from_str(line).into_iter::<&RawValue>();
    let objects =
        values.map(|value| value.ok().map(RawValue::get).filter(|json| json.starts_with('{')));
    objects.collect::<Option<Vec<_>>>().filter(|objects| objects.len() > 1)
}

/// A JSON object whose values are parsed on demand. Saved logs are large, and are never parsed.
#[derive(Debug)]
pub(crate) struct Body<'a> {
    pub raw: &'a RawValue,
    fields: BTreeMap<Name<'a>, &'a RawValue>,
}

/// A field's name. The wrapper avoids a copy, because Serde borrows a `Cow` only as a field.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
struct Name<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'a> Body<'a> {
    pub(crate) fn parse(raw: &'a RawValue) -> serde_json::Result<Self> {
        Ok(Self { raw, fields: serde_json::from_str(raw.get())? })
    }

    /// The fields that are not null.
    pub(crate) fn fields(&self) -> impl Iterator<Item = (&str, &'a RawValue)> {
        let all = self.fields.iter().map(|(name, value)| (&*name.0, *value));
        all.filter(|(_, value)| value.get() != "null")
    }

    pub(crate) fn get(&self, name: &str) -> Option<&'a RawValue> {
        self.fields().find(|(written, _)| *written == name).map(|(_, value)| value)
    }

    pub(crate) fn integer(&self, name: &str) -> Option<i64> {
        integer(self.get(name)?)
    }

    pub(crate) fn string(&self, name: &str) -> Option<String> {
        serde_json::from_str(self.get(name)?.get()).ok()
    }

    /// Its `type`, as it is written.
    pub(crate) fn kind(&self) -> &'a str {
        self.get("type").map_or("", |kind| kind.get().trim_matches('"'))
    }
}

/// Accepts `5.0` too, which some languages write for 5.
pub(crate) fn integer(value: &RawValue) -> Option<i64> {
    let text = value.get();
    text.strip_suffix(".0").unwrap_or(text).parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    fn answer(operation: Operation, body: &str) -> Result<Answer, Cause> {
        Answer::parse(operation, &Body::parse(serde_json::from_str(body).unwrap()).unwrap())
    }

    #[test]
    fn errors_are_definite_as_maelstrom_documents() {
        let write = Operation::Write { key: 0, value: 1 };
        for code in (0..40).chain([1000, -1]) {
            let is_definite = [1, 10, 11, 12, 14, 20, 21, 22, 30].contains(&code);
            let expected =
                if is_definite { Answer::Refused(code) } else { Answer::Indefinite(Some(code)) };
            let body = format!(r#"{{"type":"error","code":{code}}}"#);
            assert_eq!(answer(write, &body).unwrap(), expected);
        }
    }

    #[test]
    fn a_missing_key_has_three_spellings() {
        for body in [
            r#"{"type":"error","code":20}"#,
            r#"{"type":"read_ok","value":null}"#,
            r#"{"type":"read_ok"}"#,
        ] {
            assert_eq!(answer(Operation::Read { key: 0 }, body).unwrap(), Answer::Value(None));
        }
    }

    #[test]
    fn bad_lines_name_their_cause() {
        for (line, expected) in [
            ("starting up", "is not JSON"),
            ("12 nodes", "is not JSON"),
            (r#"{"src":"n0","dest":"n1","body":{}} sent"#, "is not JSON"),
            (r#"{"src":"n0","dest":"n1"}"#, "missing field `body`"),
            (r#"{"src":"n0","dest":"n1","body":[]}"#, "the object \"body\""),
            (r#"{"src":"n0","dest":"n01","body":{}}"#, "unknown \"dest\""),
            (r#"{"src":"n0","dest":"lin-kv","body":{}}"#, "Maelstrom's services"),
        ] {
            let cause = Message::parse(line).unwrap_err().to_string();
            assert!(cause.contains(expected), "{line}: {cause}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn any_field_survives_parsing(name in ".*", text in ".*") {
            let line = serde_json::json!({ "src": "c1", "dest": "n2", "body": { &name: &text } });
            let line = line.to_string();
            let message = Message::parse(&line).unwrap();
            let value: String = serde_json::from_str(message.body.get(&name).unwrap().get())?;
            prop_assert_eq!(value, text);
        }

        #[test]
        fn a_cut_line_is_refused(length in 0..60_usize) {
            let line = r#"{"src":"n0","dest":"n1","body":{"type":"x","entries":[{"term":1}]}}"#;
            prop_assert!(matches!(Message::parse(&line[..length]), Err(Cause::Json(_))));
        }
    }
}
