//! [`Line`], the input of the format parsers, and lazy access to its JSON fields.

use super::time::Timestamp;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::fmt;

/// One log line, with colour codes removed.
#[derive(Debug)]
pub(crate) struct Line<'a> {
    /// The line including collectors' prefixes.
    pub whole: &'a str,
    /// The line as the program printed it.
    pub text: &'a str,
    /// The message of a JSON record, or else what follows the date and the time of day.
    pub message: Cow<'a, str>,
    /// The JSON object that ends the line.
    pub json: Option<Fields<'a>>,
    /// The time that the program printed, unless that is a plain counter.
    pub time: Option<Timestamp>,
}

impl<'a> Line<'a> {
    pub(crate) fn json_field(&self, name: &str) -> Option<Cow<'a, str>> {
        self.json.as_ref()?.get(name)
    }
}

/// The top level of a JSON object. Values are parsed on demand.
#[derive(Debug)]
pub(crate) struct Fields<'a>(Vec<(&'a str, &'a RawValue)>);

impl<'a> Fields<'a> {
    pub(crate) fn parse(text: &'a str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }

    /// Returns the content of a string field, or the JSON text of any other value.
    pub(crate) fn get(&self, name: &str) -> Option<Cow<'a, str>> {
        self.raw(name).map(|raw| string(raw).unwrap_or(Cow::Borrowed(raw)))
    }

    /// Returns the first of these fields that is a string.
    pub(crate) fn first_string(&self, names: &[&str]) -> Option<Cow<'a, str>> {
        names.iter().find_map(|name| string(self.raw(name)?))
    }

    fn raw(&self, name: &str) -> Option<&'a str> {
        self.0.iter().find(|(key, _)| *key == name).map(|(_, value)| value.get())
    }
}

fn string(raw: &str) -> Option<Cow<'_, str>> {
    let content = raw.strip_circumfix('"', '"')?;
    if content.contains('\\') {
        return serde_json::from_str(raw).ok().map(Cow::Owned);
    }
    Some(Cow::Borrowed(content))
}

impl<'de> Deserialize<'de> for Fields<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct Object;

        impl<'de> Visitor<'de> for Object {
            type Value = Fields<'de>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let mut fields = Vec::with_capacity(8);
                while let Some(field) = map.next_entry()? {
                    fields.push(field);
                }
                Ok(Fields(fields))
            }
        }

        deserializer.deserialize_map(Object)
    }
}
