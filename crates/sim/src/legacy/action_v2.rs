//! Reads the actions in run files of versions 1 and 2, which stored them as JSON objects:
//! `{"crash":{"server":"S1"}}`. Actions without fields were strings, which are parsed as text.

use crate::action::Action;
use raftbank_bank::legacy::Fields;
use serde::de::{Error, MapAccess};
use serde_json::value::RawValue;

/// Deserializes an action from an object with exactly one key.
pub(crate) fn from_object<'de, A: MapAccess<'de>>(mut access: A) -> Result<Action, A::Error> {
    let entry: Option<(String, Box<RawValue>)> = access.next_entry()?;
    let (name, fields) = entry.ok_or_else(|| A::Error::custom("the action is empty"))?;
    let action = from_fields(&name, fields.get()).map_err(A::Error::custom)?;
    match access.next_key::<String>()? {
        Some(another) => Err(A::Error::custom(format!("`{another}` is one too many"))),
        None => Ok(action),
    }
}

/// Reads an action's fields by hand. A derived reader would be compiled once for each deserializer,
/// and add 10 KB to the page's download.
fn from_fields(name: &str, json: &str) -> Result<Action, String> {
    let mut fields: Fields = serde_json::from_str(json).map_err(|error| error.to_string())?;
    // Builds a variant from the JSON fields with these names. A field after `;` is optional.
    macro_rules! read {
        ($variant:ident: $($required:ident = $name:literal),* $(; $optional:ident = $other:literal)?) => {
            Action::$variant {
                $($required: fields.take($name)?,)*
                $($optional: fields.or($other, None)?,)?
            }
        };
    }
    let action = match name {
        "crash" => read!(Crash: server = "server"),
        "restart" => read!(Restart: server = "server"),
        "isolate" => read!(Isolate: server = "server"),
        "pause" => read!(Pause: server = "server"),
        "resume" => read!(Resume: server = "server"),
        "stop" => read!(Stop: server = "server"),
        "snapshot" => read!(Snapshot: server = "server"),
        "nudge" => read!(Nudge: server = "server"),
        "fill_disk" => read!(FillDisk: server = "server"),
        "clock" => read!(Clock: server = "server", rate = "rate"),
        "partition" => read!(Partition: groups = "groups"),
        "cut" => read!(Cut: from = "from", to = "to"),
        "mend" => read!(Mend: from = "from", to = "to"),
        "submit" => read!(Submit: client = "client", operation = "operation"; via = "via"),
        "network" => read!(Network: settings = "settings"),
        "link" => read!(Link: from = "from", to = "to"; settings = "settings"),
        "tamper" => read!(Tamper: from = "from", to = "to"),
        "members" => read!(Members: membership = "membership"),
        "transfer_leadership" => read!(TransferLeadership: to = "to"),
        "drop" => read!(Drop: message = "message"),
        "delay" => read!(Delay: message = "message", by = "by"),
        "duplicate" => read!(Duplicate: message = "message"),
        "load" => read!(Load: rate = "rate"),
        "chaos" => read!(Chaos: strength = "strength"),
        "edit" => read!(Edit: server = "server", key = "key"; value = "value"),
        _ => return Err(format!("unknown variant `{name}`")),
    };
    fields.end(action)
}
