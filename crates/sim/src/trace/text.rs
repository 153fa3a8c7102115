//! Formats events as lines of text for people to read.
//!
//! No seal hashes this text, so it may be reworded. Seals of old revisions use a frozen copy in
//! `legacy`.

use super::{Envelope, Event, EventKind};
use std::fmt;

/// `12.345ms S1 became leader of term 3`
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.at, self.what)
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Acted(action) => write!(f, "action: {action}"),
            Self::Sent(envelope) => write!(f, "{envelope}: sent"),
            Self::Duplicated(envelope) => write!(f, "{envelope}: duplicated"),
            Self::Arrived(envelope) => write!(f, "{envelope}: arrived"),
            Self::Tampered(envelope) => write!(f, "{envelope}: altered by somebody on the way"),
            Self::Dropped(envelope, reason) => write!(f, "{envelope}: dropped, {reason}"),
            Self::Timer(owner) => write!(f, "{owner} timer"),
            Self::Server(server, fact) => write!(f, "{server} {fact}"),
            Self::Client(client, event) => write!(f, "{client} {event}"),
            Self::Persisted(server, writes) => {
                write!(f, "{server} persisted {} writes", writes.len())
            }
            Self::Crashed { server, kept, lost } => {
                let kept = kept.len();
                write!(f, "{server} crashed; of its unsynced writes {kept} kept, {lost} lost")
            }
            Self::Stopped(server, reason) => write!(f, "{server} stopped: {reason}"),
        }
    }
}

impl fmt::Display for Envelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{} {}→{} {}", self.message.0, self.from, self.to, self.packet)
    }
}
