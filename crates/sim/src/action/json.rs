//! Serializes an action in run files as its text, `"crash S1"`.
//!
//! Run files before version 3 stored objects, `{"crash":{"server":"S1"}}`, which are still read.

use super::{Action, parse_action};
use crate::legacy::action_v2;
use serde::de::{Error, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

impl Serialize for Action {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Action {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct TextOrObject;

        impl<'de> Visitor<'de> for TextOrObject {
            type Value = Action;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an action")
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Action, E> {
                parse_action(text).map_err(|error| E::custom(error.message))
            }

            fn visit_map<A: MapAccess<'de>>(self, access: A) -> Result<Action, A::Error> {
                action_v2::from_object(access)
            }
        }

        deserializer.deserialize_any(TextOrObject)
    }
}
