//! The stored form of the actions that are newer than [`Action`], which cannot gain a variant.
//!
//! Each is an [`Action::Edit`] of a special key; a repair's steps edit the key of its [`Order`]. A
//! real edit of such a key gets a prefix, so it stays an edit. Seals hash these keys and values,
//! so they must not change. Other code uses the constructors here, and matches on [`ActionKind`].

use crate::action::{Action, ActionKind};
use raftbank_bank::base::{Change, Rules, ServerId, Span};
use raftbank_bank::disk::order::{ORDER_KEY, Order};

/// The special keys of actions that edit nothing.
const CANCEL_REPAIR_KEY: &str = "\0cancel repair";
const DISK_SYNC_KEY: &str = "\0disk sync";

/// The prefix of an edited key that would otherwise be decoded as something else.
const ESCAPE: &str = "\0edit ";

impl Action {
    /// Sets or removes a key on the disk of a server that is down: `edit S2 state removed`. Unlike
    /// the variant [`Action::Edit`], this is an edit whatever the key.
    pub fn edit(server: ServerId, key: &str, value: Option<String>) -> Self {
        let is_special =
            key.starts_with(ESCAPE) || encoded(server, key, value.as_deref()).is_some();
        let prefix = if is_special { ESCAPE } else { "" };
        Self::Edit { server, key: format!("{prefix}{key}"), value }
    }

    /// Converts an action that comes from outside the world into the one to execute under these
    /// rules. Only an edit of a repair's order is affected.
    ///
    /// A repair's step is printed as an edit of its order. Runs from before [`Change::PlainEdits`]
    /// execute such an edit as that step. In newer runs it only changes the key, and only a repair
    /// takes steps.
    pub(crate) fn into_input(self, rules: Rules) -> Self {
        let (server, order) = match self.kind() {
            ActionKind::RepairStep { server, order } => (server, order),
            ActionKind::Edit { server, key: ORDER_KEY, value } => {
                let Some(ActionKind::RepairStep { order, .. }) = encoded(server, ORDER_KEY, value)
                else {
                    return self;
                };
                (server, order)
            }
            _ => return self,
        };
        if rules.has(Change::PlainEdits) {
            return Self::edit(server, ORDER_KEY, order.map(|order| order.to_string()));
        }
        Self::set_order(server, order)
    }

    /// Repairs a server's disk from the other servers: `repair S2`. A server that is up crashes
    /// first.
    pub fn repair(server: ServerId) -> Self {
        Self::set_order(server, Some(Order::REQUEST))
    }

    /// Cancels a server's repair: `cancel repair S2`. Its disk and the membership stay as they are,
    /// but a membership change that the leader has begun still completes.
    pub fn cancel_repair(server: ServerId) -> Self {
        Self::Edit { server, key: CANCEL_REPAIR_KEY.to_owned(), value: None }
    }

    /// Makes each sync of one server's disk take this long: `disk S1 800ms`. It lasts through
    /// restarts.
    pub fn disk_sync(server: ServerId, sync: Span) -> Self {
        Self::Edit { server, key: DISK_SYNC_KEY.to_owned(), value: Some(sync.0.to_string()) }
    }

    /// Builds a repair's step, which replaces or removes its order on the server's disk.
    pub(crate) fn set_order(server: ServerId, order: Option<Order>) -> Self {
        let value = order.map(|order| order.to_string());
        Self::Edit { server, key: ORDER_KEY.to_owned(), value }
    }
}

/// Decodes the fields of an [`Action::Edit`].
pub(crate) fn decode_edit<'a>(
    server: ServerId,
    key: &'a str,
    value: Option<&'a str>,
) -> ActionKind<'a> {
    let plain = ActionKind::Edit { server, key: key.strip_prefix(ESCAPE).unwrap_or(key), value };
    encoded(server, key, value).unwrap_or(plain)
}

/// Decodes the newer action that an edit encodes. Returns `None` for a plain edit.
fn encoded(server: ServerId, key: &str, value: Option<&str>) -> Option<ActionKind<'static>> {
    Some(match (key, value) {
        (ORDER_KEY, None) => ActionKind::RepairStep { server, order: None },
        (ORDER_KEY, Some(text)) => match Order::parse(text)? {
            Order::REQUEST => ActionKind::Repair { server },
            // Only the canonical spelling is a step, so that every action prints as it was written.
            order if order.to_string() == text => {
                ActionKind::RepairStep { server, order: Some(order) }
            }
            _ => return None,
        },
        (CANCEL_REPAIR_KEY, None) => ActionKind::CancelRepair { server },
        (DISK_SYNC_KEY, Some(text)) => {
            let micros = text.parse().ok().filter(|micros: &u64| micros.to_string() == text)?;
            ActionKind::DiskSync { server, sync: Span(micros) }
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::parse_action;
    use raftbank_bank::base::Revision;

    #[test]
    fn encoded_actions_have_a_kind_and_a_text_of_their_own() {
        let (server, sync) = (ServerId::new(2).unwrap(), Span::ms(800));
        for (text, action, kind) in [
            ("repair S2", Action::repair(server), ActionKind::Repair { server }),
            (
                "cancel repair S2",
                Action::cancel_repair(server),
                ActionKind::CancelRepair { server },
            ),
            (
                "disk S2 800ms",
                Action::disk_sync(server, sync),
                ActionKind::DiskSync { server, sync },
            ),
        ] {
            assert_eq!(parse_action(text).as_ref(), Ok(&action));
            assert_eq!((action.to_string().as_str(), action.kind()), (text, kind));
        }
    }

    #[test]
    fn a_typed_edit_is_an_edit_whatever_its_key() {
        for text in [
            r#"edit S2 repair "requested""#,
            r#"edit S2 repair "salvage""#,
            r#"edit S2 repair "reset term 1 height 2 as voter""#,
            r#"edit S2 repair "reset term +1 height 2""#,
            r#"edit S2 repair "garbage""#,
            "edit S2 repair removed",
            r#"edit S2 "\0cancel repair" removed"#,
            r#"edit S2 "\0disk sync" "800000""#,
            r#"edit S2 "\0edit repair" "requested""#,
            r#"edit S2 state "requested""#,
        ] {
            let action = parse_action(text).unwrap();
            assert_eq!(action.to_string(), text);
            assert!(matches!(action.kind(), ActionKind::Edit { .. }), "{text}");
            assert_eq!(action.clone().into_input(Rules::ALL_ON), action, "{text}");
        }
        let object = r#"{"edit":{"server":"S2","key":"repair","value":"requested"}}"#;
        let action: Action = serde_json::from_str(object).unwrap();
        assert_eq!(action.to_string(), r#"edit S2 repair "requested""#);
    }

    #[test]
    fn only_earlier_revisions_take_a_repair_step_from_outside() {
        let mut earlier = Rules::ALL_ON;
        earlier.revision = Revision(3);
        let step = Action::set_order(ServerId::new(2).unwrap(), Order::parse("salvage"));
        let edit = parse_action(&step.to_string()).unwrap();
        assert_eq!(edit.clone().into_input(earlier), step);
        assert_eq!(step.into_input(Rules::ALL_ON), edit);
    }
}
