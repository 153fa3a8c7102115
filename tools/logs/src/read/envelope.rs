//! Strips the envelope that log collectors put around a line: the prefixes of journalctl, Docker
//! Compose, kubectl, stern and grep, and the JSON of Docker, journald and `go test -json`.

use super::line::{Fields, Line};
use super::quotes;
use super::time::{self, TimeFinder, Timestamp};
use regex::Regex;
use std::borrow::Cow;
use std::sync::LazyLock;

/// Matches a source prefix: Compose's `name  | `, kubectl's `[pod/name/container] `, or grep's
/// `name.log:12:`.
static SOURCE: LazyLock<Regex> = LazyLock::new(|| {
    let compose = r"[A-Za-z][\w.-]*(?:@[\w.-]+)? +\|(?: |$)";
    let pattern =
        format!(r"(?-u)^(?:{compose}|\[pod/[\w./-]+\] |[\w./-]+\.(?:log|txt|out)[\w.]*:(?:\d+:)?)");
    Regex::new(&pattern).expect("the regex is valid")
});

/// Matches the `pod container ` prefix of stern, a tool that tails Kubernetes pods, perhaps after a
/// namespace. Any two words look like that, so the start of a server's line must follow.
static STERN: LazyLock<Regex> = LazyLock::new(|| {
    let line = r#"\{"|\[?\d{4}[-/]\d\d|raft\d|==> |panic: "#;
    Regex::new(&format!(
        r"(?-u)^(?:[a-z][a-z\d-]* )?([a-z][a-z\d.-]*[-\d][a-z\d]*) [a-z][a-z\d-]* +({line})"
    ))
    .expect("the regex is valid")
});

/// Matches what follows a collector's timestamp: a journal's ` host unit[pid]: `, or a container's
/// ` stderr F `.
static UNIT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?-u)^\]?(?: [A-Z]{3,4})? (?:[\w.-]+ [\w.@/-]+(?:\[\d+\])?:|std(?:out|err) [FP]) ")
        .expect("the regex is valid")
});

/// Matches what follows the timestamp of a log export: perhaps a pod and its container, and then
/// the start of a server's line, which has a time of its own.
static EXPORT: LazyLock<Regex> = LazyLock::new(|| {
    let line = r#"\{"(?:@|level")|(?:\[|raft)?\d{4}[-/]\d\d[-/]\d\d"#;
    Regex::new(&format!(r"(?-u)^\s+(?:([a-z][\w.-]*[-\d]\w*)\s+(?:[a-z-]+\s+)?)?({line})"))
        .expect("the regex is valid")
});

/// The JSON fields that hold a whole line of another program.
const WRAPPED: [&str; 3] = ["Output", "log", "MESSAGE"];
const MESSAGES: [&str; 3] = ["msg", "@message", "message"];
const TIMES: [&str; 5] = ["ts", "@timestamp", "time", "timestamp", "Time"];

/// The information in a line's collector prefixes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Envelope<'a> {
    /// The container, pod, host or file.
    pub source: Option<&'a str>,
    /// The program, in a journal that may hold several.
    pub unit: Option<&'a str>,
    /// The time at which the collector received the line.
    pub time: Option<Timestamp>,
    /// The offset from UTC with which the line's time, or else the collector's, was printed.
    pub offset_s: i32,
}

/// Removes ANSI escape sequences from a line, and the no-break spaces and curled quotes of text
/// copied from a page.
pub(crate) fn plain_text(line: &str) -> Cow<'_, str> {
    let line = if line.contains('\u{a0}') {
        line.replace('\u{a0}', " ").into()
    } else {
        Cow::Borrowed(line)
    };
    let line = quotes::straighten(line);
    if !line.contains('\u{1b}') {
        return line;
    }
    // Tabs are control characters, which would be removed too.
    Cow::Owned(strip_ansi_escapes::strip_str(line.replace('\t', " ")))
}

/// Strips the envelope from `whole`, and calls `read` with the inner line and the envelope.
pub(crate) fn open(whole: &str, finder: &mut TimeFinder, read: impl FnOnce(&Line, Envelope)) {
    let mut envelope = Envelope::default();
    finder.offset_s = 0;
    let text = strip_prefixes(whole, finder, &mut envelope);
    let line = parse(whole, text, finder);

    // A JSON record without a message of its own may wrap another program's whole line. `parse`
    // falls back to `text` itself as the message, which the equal pointers show.
    let wrapped = if line.message.as_ptr() == text.as_ptr() { line.json.as_ref() } else { None };
    let Some(inner) = wrapped.and_then(|fields| fields.first_string(&WRAPPED)) else {
        return read(&line, Envelope { offset_s: finder.offset_s, ..envelope });
    };

    // The wrapper gives the source and the time, and the inner line may have prefixes of its own.
    let host = line.json_field("_HOSTNAME");
    let journal_time = line.json_field("__REALTIME_TIMESTAMP");
    envelope.source = host.as_deref().or(envelope.source);
    envelope.time = line.time.or_else(|| time::counter(&journal_time?));
    let inner = plain_text(&inner);
    let inner = inner.trim();
    let text = strip_prefixes(inner, finder, &mut envelope);
    read(&parse(inner, text, finder), Envelope { offset_s: finder.offset_s, ..envelope });
}

/// Returns the line without its collectors' prefixes, and records what they say in `envelope`.
fn strip_prefixes<'a>(
    whole: &'a str,
    finder: &mut TimeFinder,
    envelope: &mut Envelope<'a>,
) -> &'a str {
    // The line may be quoted in an email or an issue.
    let mut text = whole.trim_start_matches("> ");
    if text.starts_with('{') {
        // The line may be an element of an exported JSON array.
        return text.strip_suffix(',').unwrap_or(text);
    }

    // The name of a container, pod or file comes first.
    if let Some(prefix) = SOURCE.find(text).filter(|prefix| !is_level(prefix.as_str())) {
        let name = prefix.as_str();
        envelope.source = match name.strip_prefix("[pod/") {
            Some(pod) => pod.split(['/', ']']).next(),
            None => name.split([' ', ':']).next(),
        };
        text = text[prefix.end()..].trim_start();
    } else if let Some(found) = STERN.captures(text) {
        envelope.source = found.get(1).map(|pod| pod.as_str());
        text = found.get(2).map_or(text, |line| &text[line.start()..]);
    }
    // Only a weekday may precede a collector's timestamp.
    let Some((time, range)) = finder.find(text).filter(|(_, range)| range.start <= 4) else {
        return text;
    };

    // The timestamp is a collector's if a journal's unit or a container's stream follows it.
    let (stamp, rest) = (&text[range.clone()], &text[range.end..]);
    let is_syslog = stamp.starts_with(char::is_alphabetic);
    if let Some(unit) = UNIT.find(rest).map(|unit| unit.as_str()) {
        if unit.ends_with("]: ") || is_syslog && unit.ends_with(": ") {
            let mut words = unit.split_whitespace();
            envelope.unit = words.next_back().and_then(|program| program.split('[').next());
            envelope.source = words.next_back().or(envelope.source);
        } else if !unit.starts_with(" std") {
            return text;
        }
        envelope.time = Some(time);
        return rest[unit.len()..].trim_start();
    }
    if let Some(found) = EXPORT.is_match(rest).then(|| EXPORT.captures(rest)).flatten() {
        envelope.source = found.get(1).map(|pod| pod.as_str()).or(envelope.source);
        envelope.time = Some(time);
        return found.get(2).map_or(rest, |line| &rest[line.start()..]);
    }
    // A leading UTC timestamp with nanoseconds comes from `--timestamps` of kubectl or Docker.
    if range.start == 0 && time.is_utc() && stamp.len() >= "2025-02-03T08:00:01.123456789Z".len() {
        envelope.time = Some(time);
        return rest.trim_start();
    }
    text
}

/// Whether a prefix such as `INFO | ` is a log level rather than a container name.
fn is_level(prefix: &str) -> bool {
    prefix.contains('|')
        && prefix.bytes().take_while(|byte| *byte != b' ').all(|byte| byte.is_ascii_uppercase())
}

/// Finds the message and the time in `text`, which is `whole` without its prefixes.
fn parse<'a>(whole: &'a str, text: &'a str, finder: &mut TimeFinder) -> Line<'a> {
    // A structured logger puts both into fields of a JSON object.
    let object = if text.ends_with('}') { text.find("{\"") } else { None };
    let json = object.and_then(|start| Fields::parse(&text[start..]));
    let message = json.as_ref().and_then(|fields| fields.first_string(&MESSAGES));
    if let Some(fields) = &json
        && (message.is_some() || object == Some(0))
    {
        let time = TIMES.iter().find_map(|name| fields.get(name)).and_then(|time| {
            finder.find(&time).map(|(time, _)| time).or_else(|| match time.parse::<u64>() {
                // Thirteen digits or more are too many for Unix time in seconds.
                Ok(1_000_000_000_000..) => time::counter(&time),
                _ => time::unix_seconds(&time),
            })
        });
        let message = message.unwrap_or(Cow::Borrowed(text));
        return Line { whole, text, message, json, time };
    }

    // In plain text, the message follows the timestamp.
    let found = finder.find(text);
    let message = found.as_ref().map_or(text, |(_, range)| {
        text[range.end..].trim_start_matches([']', '"', ':', '|', ' ', '\t'])
    });
    Line { whole, text, message: message.into(), json, time: found.map(|(time, _)| time) }
}
