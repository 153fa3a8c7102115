//! The fields of a JSON object, read one by one.
//!
//! Its error messages must not change: they appear in events, and the seals of old runs cover the
//! events' text. New types derive `Deserialize`.

use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::{RawValue, Value};
use std::fmt;

/// Several times the field count of our largest object. It bounds the quadratic check for
/// duplicates.
const MAX_FIELDS: usize = 64;

/// The fields that have not been taken yet, in their original order.
#[derive(Clone)]
pub struct Fields<'de>(Vec<(String, &'de RawValue)>);

impl<'de> Fields<'de> {
    /// Takes a required field.
    pub fn take<T: Deserialize<'de>>(&mut self, name: &str) -> Result<T, String> {
        let value = self.raw(name).ok_or_else(|| missing(name))?;
        read(name, value)
    }

    /// Takes an optional field, or returns the default.
    pub fn or<T: Deserialize<'de>>(&mut self, name: &str, default: T) -> Result<T, String> {
        self.raw(name).map_or(Ok(default), |value| read(name, value))
    }

    /// Returns the parsed value, or an error if unknown fields are left over.
    pub fn end<T>(&self, read: T) -> Result<T, String> {
        match self.0.first() {
            Some((name, _)) => Err(format!("unknown field `{name}`")),
            None => Ok(read),
        }
    }

    /// Writes the fields as a JSON object again.
    pub(crate) fn to_json(&self) -> String {
        let field =
            |(name, value): &(String, &RawValue)| format!("{}:{value}", Value::from(&**name));
        format!("{{{}}}", self.0.iter().map(field).collect::<Vec<_>>().join(","))
    }

    fn raw(&mut self, name: &str) -> Option<&'de str> {
        let place = self.0.iter().position(|(written, _)| written == name)?;
        Some(self.0.remove(place).1.get())
    }
}

fn missing(name: &str) -> String {
    format!("missing field `{name}`")
}

fn read<'de, T: Deserialize<'de>>(name: &str, value: &'de str) -> Result<T, String> {
    serde_json::from_str(value).map_err(|error| format!("{name}: {error}"))
}

impl<'de> Deserialize<'de> for Fields<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Object;

        impl<'de> Visitor<'de> for Object {
            type Value = Fields<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Self::Value, A::Error> {
                let mut fields: Vec<(String, _)> = Vec::new();
                while let Some((name, value)) = access.next_entry()? {
                    if fields.iter().any(|(written, _)| *written == name) {
                        return Err(A::Error::custom(format!("duplicate field `{name}`")));
                    }
                    if fields.len() == MAX_FIELDS {
                        return Err(A::Error::custom(format!(
                            "an object has at most {MAX_FIELDS} fields"
                        )));
                    }
                    fields.push((name, value));
                }
                Ok(Fields(fields))
            }
        }

        deserializer.deserialize_map(Object)
    }
}
