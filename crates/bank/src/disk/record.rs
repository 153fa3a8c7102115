//! The format of a stored value: readable JSON with a checksum.
//!
//! ```json
//! {"checksum":"d80e341acf58c107","value":{"term":3,"vote":"S1"}}
//! ```
//!
//! The checksum is the first sixteen hex digits of the SHA-256 of the value's exact text. It
//! detects any edit, even one of whitespace.

use crate::base::Hash;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::error::Category;
use serde_json::value::RawValue;

/// Number of hex digits in a checksum.
const CHECKSUM_DIGITS: usize = 16;

/// Serializes a value as a record.
///
/// # Panics
/// If the value cannot be represented as JSON, such as a map with non-string keys. That is a bug in
/// its type.
pub fn write<T: Serialize>(value: &T) -> String {
    let value = serde_json::to_string(value).expect("what is kept can be written as JSON");
    format!(r#"{{"checksum":"{}","value":{value}}}"#, checksum(&value))
}

/// Parses a record and verifies its checksum.
pub fn read<T: DeserializeOwned>(text: &str) -> Result<T, RecordError> {
    let envelope =
        serde_json::from_str::<Envelope>(text).map_err(|error| match error.classify() {
            Category::Data => RecordError::NoRecord(error.to_string()),
            _ => RecordError::NoJson(error.to_string()),
        })?;
    let written = envelope.checksum.ok_or(RecordError::NoChecksum)?;
    let value = envelope.value.ok_or(RecordError::NoValue)?.get();
    let computed = checksum(value);
    if written != computed {
        return Err(RecordError::WrongChecksum { written, computed });
    }
    serde_json::from_str(value).map_err(|error| RecordError::WrongShape(error.to_string()))
}

/// A record's outer object. Both fields are optional so that the error can name a missing one.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Envelope<'a> {
    checksum: Option<String>,
    #[serde(borrow, default, deserialize_with = "present")]
    value: Option<&'a RawValue>,
}

/// Deserializes a present value as `Some`, even if it is `null`.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<&'de RawValue>, D::Error> {
    Deserialize::deserialize(deserializer).map(Some)
}

/// An error from [`read`]. If several apply, the first in this order is reported.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum RecordError {
    /// The text is not JSON. Holds the parser's message.
    #[error("it is not JSON ({0})")]
    NoJson(String),
    /// The JSON is not an object with a checksum and a value. Holds the parser's message.
    #[error("it is not a record of checksum and value ({0})")]
    NoRecord(String),
    /// The checksum is missing.
    #[error("it has no checksum")]
    NoChecksum,
    /// The value is missing.
    #[error("it has no value")]
    NoValue,
    /// The checksum does not match the value.
    #[error("it was changed: its checksum says '{written}', its value makes '{computed}'")]
    WrongChecksum {
        /// The checksum in the record.
        written: String,
        /// The checksum computed from the value.
        computed: String,
    },
    /// The value is intact but has the wrong type. Another version may have written it.
    #[error("its value is not what belongs there ({0})")]
    WrongShape(String),
}

fn checksum(text: &str) -> String {
    let mut digits = Hash::of(text.as_bytes()).to_string();
    digits.truncate(CHECKSUM_DIGITS);
    digits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Vote {
        term: u64,
        vote: Option<String>,
    }

    fn vote() -> Vote {
        Vote { term: u64::MAX, vote: Some("S1 “é”".to_owned()) }
    }

    #[test]
    fn a_record_round_trips() {
        assert_eq!(read(&write(&vote())), Ok(vote()));
        assert_eq!(read::<Option<u8>>(&write(&None::<u8>)), Ok(None));
    }

    #[test]
    fn a_record_looks_as_documented() {
        let value = serde_json::json!({"term": 3, "vote": "S1"});
        let text = r#"{"checksum":"d80e341acf58c107","value":{"term":3,"vote":"S1"}}"#;
        assert_eq!(write(&value), text);
    }

    #[test]
    fn errors_are_precise() {
        let good = write(&vote());
        let wrong_type = write(&"a text");
        for (text, expected) in [
            ("", "it is not JSON (EOF while parsing a value at line 1 column 0)"),
            ("{{", "it is not JSON (key must be a string at line 1 column 2)"),
            (&good[..good.len() - 1], "it is not JSON (EOF while parsing an object"),
            ("7", "it is not a record of checksum and value (invalid type: integer"),
            (r#"{"checksum":"","sum":1}"#, "it is not a record of checksum and value (unknown"),
            (r#"{"checksum":7,"value":1}"#, "it is not a record of checksum and value (invalid"),
            (r#"{"value":1}"#, "it has no checksum"),
            (r#"{"checksum":null,"value":1}"#, "it has no checksum"),
            (r#"{"checksum":"00"}"#, "it has no value"),
            (r#"{"checksum":"00","value":1}"#, "it was changed: its checksum says '00', its"),
            (&good.replace("S1", "S2"), "it was changed: its checksum says '"),
            (&good.replace(r#","vote"#, r#", "vote"#), "it was changed: its checksum says '"),
            (&wrong_type, "its value is not what belongs there (invalid type: string"),
        ] {
            let message = read::<Vote>(text).unwrap_err().to_string();
            assert!(message.starts_with(expected), "{text}: {message}");
        }
    }
}
