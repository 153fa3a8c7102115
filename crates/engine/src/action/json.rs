//! Actions in run files: their text, `"crash S1"`.
//!
//! Before version 3 of run files they were objects, `{"crash":{"server":"S1"}}`, which are still read.

use super::{Action, Chaos, LoadRate, parse_action};
use crate::bank::Operation;
use crate::base::random::Ppm;
use crate::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use crate::channel::{Groups, LinkSettings, Settings};
use serde::de::value::MapAccessDeserializer;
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
        struct Either;

        impl<'de> Visitor<'de> for Either {
            type Value = Action;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("an action")
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Action, E> {
                parse_action(text).map_err(|error| E::custom(error.message))
            }

            fn visit_map<A: MapAccess<'de>>(self, mut access: A) -> Result<Action, A::Error> {
                let action = ActionV2::deserialize(MapAccessDeserializer::new(&mut access))?;
                match access.next_key::<String>()? {
                    Some(another) => Err(A::Error::custom(format!("`{another}` is one too many"))),
                    None => Ok(action),
                }
            }
        }

        deserializer.deserialize_any(Either)
    }
}

#[derive(Deserialize)]
#[serde(remote = "Action", rename_all = "snake_case", deny_unknown_fields)]
enum ActionV2 {
    Crash { server: ServerId },
    Restart { server: ServerId },
    Isolate { server: ServerId },
    Pause { server: ServerId },
    Resume { server: ServerId },
    Stop { server: ServerId },
    Snapshot { server: ServerId },
    Nudge { server: ServerId },
    FillDisk { server: ServerId },
    Clock { server: ServerId, rate: Ppm },
    Edit { server: ServerId, key: String, value: Option<String> },
    Partition { groups: Groups },
    Cut { from: Endpoint, to: Endpoint },
    Mend { from: Endpoint, to: Endpoint },
    Submit { client: ClientId, operation: Operation, via: Option<ServerId> },
    Network { settings: Settings },
    Link { from: Endpoint, to: Endpoint, settings: Option<LinkSettings> },
    Tamper { from: ServerId, to: ServerId },
    Members { membership: Membership },
    TransferLeadership { to: ServerId },
    Drop { message: MessageId },
    Delay { message: MessageId, by: Span },
    Duplicate { message: MessageId },
    Load { rate: LoadRate },
    Chaos { strength: Chaos },
}
