//! Whole numbers in JSON that every reader can read exactly.
//!
//! JavaScript counts exactly only up to [`MAX`]. A larger number is written as a text of its
//! decimal digits, and a reader takes either form.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serializer};

/// The largest whole number that JavaScript tells apart from all others.
pub const MAX: u64 = (1 << 53) - 1;

/// A number as a value of JSON.
pub fn value(number: u64) -> serde_json::Value {
    match number {
        0..=MAX => number.into(),
        _ => number.to_string().into(),
    }
}

/// For `#[serde(serialize_with = "…")]`.
pub fn serialize<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    match *number {
        0..=MAX => serializer.serialize_u64(*number),
        _ => serializer.serialize_str(&number.to_string()),
    }
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    match serde_json::Value::deserialize(deserializer)? {
        serde_json::Value::String(digits) => digits.parse().map_err(D::Error::custom),
        other => u64::deserialize(other).map_err(D::Error::custom),
    }
}
