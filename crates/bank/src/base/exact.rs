//! Serializes `u64` values so that JavaScript reads them without losing precision.
//!
//! JavaScript numbers are exact only up to [`MAX`]. A larger number is written as a decimal string,
//! and the deserializer accepts either form.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serializer};

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
pub const MAX: u64 = (1 << 53) - 1;

/// Converts a number to JSON: a number up to [`MAX`], a string above it.
pub fn value(number: u64) -> serde_json::Value {
    match number {
        0..=MAX => number.into(),
        _ => number.to_string().into(),
    }
}

/// Serializes like [`value`], for `#[serde(serialize_with = "…")]`.
pub fn serialize<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    match *number {
        0..=MAX => serializer.serialize_u64(*number),
        _ => serializer.serialize_str(&number.to_string()),
    }
}

pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    match serde_json::Value::deserialize(deserializer)? {
        serde_json::Value::String(digits) => digits.parse().map_err(D::Error::custom),
        other => u64::deserialize(other).map_err(D::Error::custom),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_a_whole_number_in_range_is_read() {
        for number in [MAX, u64::MAX] {
            assert_eq!(deserialize(value(number)).ok(), Some(number));
        }
        for other in [json!(-1), json!(1.5), json!("x"), json!("18446744073709551616")] {
            assert!(deserialize(&other).is_err(), "{other}");
        }
    }
}
