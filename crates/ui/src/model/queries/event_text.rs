//! Puts a single event into words, for the Events view and for a step that decides nothing.

use crate::model::queries::action_text;
use crate::model::queries::messages::{drop_reason, name, name_with_article};
use raftbank_sim::trace::{Envelope, Event, EventKind};
use std::fmt::Display;

/// Words an event as one sentence: `S4’s vote request to S2 was lost: S2 is down.`
pub(crate) fn sentence(event: &Event) -> String {
    let (who, what) = describe(event);
    let is_owner = matches!(
        event.kind,
        EventKind::Duplicated(_) | EventKind::Dropped(..) | EventKind::Timer(_)
    );
    raftbank_text::sentence(&format!("{who}{} {what}", if is_owner { "’s" } else { "" }))
}

/// Returns an event's actor and description, such as `S1` and `leads term 1`. The words are the
/// trace's, except that an action is described and a message is named, without all its fields.
pub(crate) fn describe(event: &Event) -> (String, String) {
    let (who, what): (&dyn Display, String) = match &event.kind {
        // An action that another event caused was taken by the simulation, not by the user.
        EventKind::Acted(action) if event.cause.is_some() => {
            (&"Automatic", action_text::describe(action))
        }
        EventKind::Acted(action) => (&"Action", action_text::describe(action)),
        EventKind::Sent(Envelope { from, to, packet, .. }) => {
            (from, format!("sent {to} {}", name_with_article(packet)))
        }
        EventKind::Duplicated(Envelope { from, to, packet, .. }) => {
            (from, format!("{} to {to} was duplicated", name(packet)))
        }
        EventKind::Arrived(Envelope { from, to, packet, .. }) => {
            (to, format!("got {from}’s {}", name(packet)))
        }
        EventKind::Tampered(Envelope { from, to, packet, .. }) => {
            (&"Attacker", format!("changed {from}’s {} in transit to {to}", name(packet)))
        }
        EventKind::Dropped(Envelope { from, to, packet, .. }, reason) => {
            (from, format!("{} to {to} was lost: {}", name(packet), drop_reason(to, *reason)))
        }
        other => {
            // The trace's sentence starts with the name of its server or client.
            let sentence = other.to_string();
            let (who, what) = sentence.split_once(' ').unwrap_or_default();
            return (who.to_owned(), what.to_owned());
        }
    };
    (who.to_string(), what)
}
