//! The actions that seals hash as edits of reserved keys, which is how earlier releases stored
//! them. A real edit of such a key is hashed with a prefix. These keys and values must not change.

use crate::action::Action;
use raftbank_bank::base::Span;
use raftbank_bank::disk::order::{ORDER_KEY, Order};

const CANCEL_REPAIR_KEY: &str = "\0cancel repair";
const DISK_SYNC_KEY: &str = "\0disk sync";

/// The prefix of an edited key that could be taken for another action.
const ESCAPE: &str = "\0edit ";

/// The key of an edit, and its value or `None` for a removal.
pub(crate) type KeyAndValue = (String, Option<String>);

pub(crate) fn edit(key: &str, value: Option<&str>) -> KeyAndValue {
    let is_micros = |text: &str| text.parse().is_ok_and(|micros: u64| micros.to_string() == text);
    let is_reserved = match key {
        ORDER_KEY => value
            .is_none_or(|text| Order::parse(text).is_some_and(|order| order.to_string() == text)),
        CANCEL_REPAIR_KEY => value.is_none(),
        DISK_SYNC_KEY => value.is_some_and(is_micros),
        _ => key.starts_with(ESCAPE),
    };
    let prefix = if is_reserved { ESCAPE } else { "" };
    (format!("{prefix}{key}"), value.map(str::to_owned))
}

pub(crate) fn repair_step(order: Option<Order>) -> KeyAndValue {
    (ORDER_KEY.to_owned(), order.map(|order| order.to_string()))
}

pub(crate) fn cancel_repair() -> KeyAndValue {
    (CANCEL_REPAIR_KEY.to_owned(), None)
}

pub(crate) fn disk_sync(sync: Span) -> KeyAndValue {
    (DISK_SYNC_KEY.to_owned(), Some(sync.0.to_string()))
}

/// Returns the repair's step for which revisions before `Change::PlainEdits` take an edit of its
/// order. Only the spelling that a step prints counts, and the request is no step.
pub(crate) fn edit_as_repair_step(action: &Action) -> Option<Action> {
    let Action::Edit { server, ref key, ref value } = *action else { return None };
    let order = value.as_deref().and_then(Order::parse).filter(|order| *order != Order::REQUEST);
    let (order_key, written) = repair_step(order);
    (*key == order_key && *value == written).then_some(Action::RepairStep { server, order })
}

#[cfg(test)]
mod tests {
    use crate::action::{Action, parse_action};
    use raftbank_bank::base::{Revision, Rules, ServerId};
    use raftbank_bank::disk::order::Order;

    #[test]
    fn an_edit_is_hashed_with_a_prefix_only_if_another_action_has_its_key_and_value() {
        for (key, value, is_escaped) in [
            ("repair", Some("requested"), true),
            ("repair", Some("reset term 1 height 2 as voter"), true),
            ("repair", None, true),
            ("repair", Some("reset term +1 height 2"), false),
            ("repair", Some("garbage"), false),
            ("\0cancel repair", None, true),
            ("\0cancel repair", Some(""), false),
            ("\0disk sync", Some("800000"), true),
            ("\0disk sync", Some("+800000"), false),
            ("\0edit repair", Some("requested"), true),
            ("state", Some("requested"), false),
        ] {
            let hashed = if is_escaped { format!("\0edit {key}") } else { key.to_owned() };
            assert_eq!(super::edit(key, value), (hashed, value.map(str::to_owned)));
        }
    }

    #[test]
    fn only_earlier_revisions_take_a_repair_step_from_outside() {
        let mut earlier = Rules::ALL_ON;
        earlier.revision = Revision(3);
        let server = ServerId::new(2).unwrap();
        for order in [Order::parse("salvage"), None] {
            let step = Action::RepairStep { server, order };
            let edit = parse_action(&step.to_string()).unwrap();
            assert_eq!(edit.clone().into_input(earlier), step);
            assert_eq!(edit.clone().into_input(Rules::ALL_ON), edit);
            assert_eq!(step.into_input(Rules::ALL_ON), edit);
        }
        for value in ["requested", "reset term +1 height 2", "garbage"] {
            let edit = parse_action(&format!("edit S2 repair {value:?}")).unwrap();
            assert_eq!(edit.clone().into_input(earlier), edit);
        }
    }
}
