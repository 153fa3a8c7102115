//! Reads the actions in run files of versions 1 and 2, which stored them as JSON objects:
//! `{"crash":{"server":"S1"}}`.

use crate::action::{Action, Chaos, LoadRate};
use crate::bank::Operation;
use crate::base::random::Ppm;
use crate::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use crate::channel::{Groups, LinkSettings, Settings};
use serde::Deserialize;
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess};

/// Deserializes an action from an object with exactly one key.
pub(crate) fn from_object<'de, A: MapAccess<'de>>(mut access: A) -> Result<Action, A::Error> {
    let action = match ActionV2::deserialize(MapAccessDeserializer::new(&mut access))? {
        Action::Edit { server, key, value } => Action::edit(server, &key, value),
        other => other,
    };
    match access.next_key::<String>()? {
        Some(another) => Err(A::Error::custom(format!("`{another}` is one too many"))),
        None => Ok(action),
    }
}

/// The actions with fields that version 2 had. The others were strings, which are parsed as text.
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
