//! Formats events as lines of text for people to read.
//!
//! This text may be reworded, because no run's seal is computed from it. The seals of older runs
//! are hashes of a frozen copy in `legacy`.

use super::{Envelope, Event, EventKind, StopReason};
use raftbank_text::count;
use std::fmt;

/// `12.345ms S1 leads term 3`
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.at, self.kind)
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
            Self::Timer(owner) => write!(f, "{owner} timer fired"),
            Self::Server(server, fact) => write!(f, "{server} {fact}"),
            Self::Client(client, event) => write!(f, "{client} {event}"),
            Self::Persisted(server, writes) => {
                write!(f, "{server} saved {} to disk", count(writes.len(), "change"))
            }
            Self::Crashed { server, kept, lost } if kept.len() + lost > 0 => {
                let all = count(kept.len() + lost, "unsaved change");
                write!(f, "{server} crashed. Of {all}, {} survived", kept.len())
            }
            Self::Crashed { server, .. } => write!(f, "{server} crashed"),
            Self::Stopped(server, StopReason::Planned) => write!(f, "{server} stopped, as planned"),
            Self::Stopped(server, StopReason::DiskFull { .. }) => {
                write!(f, "{server} stopped: its disk is full")
            }
            Self::Stopped(server, StopReason::Unreadable(error)) => {
                let record = error.key.replace('/', " ");
                write!(f, "{server} stopped: it can’t trust {record} on its disk ({})", error.why)
            }
        }
    }
}

impl fmt::Display for Envelope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{} {}→{} {}", self.message.0, self.from, self.to, self.packet)
    }
}
