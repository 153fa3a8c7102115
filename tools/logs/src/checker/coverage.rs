//! Tracks which kinds of lines a log has, to report which invariants could be checked.

use crate::context::{Context, Detail, Servers};
use crate::event::{Content, Event, EventKind, Message};
use crate::property::{Need, Property};
use std::collections::BTreeSet;

/// The kinds of lines seen so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Coverage {
    /// The needs that a line has met, other than [`Need::Store`].
    met: BTreeSet<Need>,
    /// The servers that have printed an entry that they stored.
    servers_with_entries: Servers,
    /// Whether voters print where their logs end.
    has_voters_end: bool,
    /// Whether leaders print where their logs end.
    has_leaders_end: bool,
    /// The largest number of servers in any run.
    pub servers: usize,
}

impl Coverage {
    /// Records the kind of line that an event represents.
    pub(super) fn observe(&mut self, event: &Event, context: &Context) {
        if let Some(Detail::LogEnd(_)) = context.detail {
            self.has_voters_end |= matches!(event.kind, EventKind::Sent(_));
            self.has_leaders_end |= matches!(event.kind, EventKind::Lead { .. });
        }
        // A line meets a need only if it has the fields that the check uses, such as a term.
        let names_leader = matches!(context.detail, Some(Detail::LeaderIs { term: 1.., .. }));
        let need = match event.kind {
            EventKind::Lead { term: 1.. } => Need::Lead,
            EventKind::Note if names_leader => Need::Lead,
            EventKind::Follow { term: 1.. } => Need::Term,
            EventKind::Start { .. } => Need::Start,
            EventKind::Commit { value: None, .. } => Need::CommitIndex,
            EventKind::Commit { value: Some(_), .. } => {
                self.met.insert(Need::CommitIndex);
                Need::CommittedValue
            }
            EventKind::Apply { value: Some(_), .. } => Need::CommittedValue,
            // One server's entries are not enough to compare logs, so count the servers.
            EventKind::Store { .. } => {
                self.servers_with_entries.insert(event.server);
                return;
            }
            EventKind::Sent(Message { content, .. })
            | EventKind::Received(Message { content, .. }) => match content {
                Content::Grant { term: 1.. } => Need::Grant,
                Content::Vote { last: Some(_), .. } => Need::LastOfCandidate,
                _ => return,
            },
            _ => return,
        };
        self.met.insert(need);
    }

    /// Returns the kinds of lines that the log lacks to check an invariant.
    pub(super) fn missing(&self, property: Property) -> Vec<Need> {
        // Comparing logs takes the entries of two servers, unless the cluster has only one.
        let has_entries = self.servers_with_entries.len() >= self.servers.clamp(1, 2);
        let has = |need: Need| self.met.contains(&need);
        // The stated ends of the logs can stand in for their entries.
        let compares_lengths = property == Property::LeaderHasCommitted
            && self.has_leaders_end
            && has(Need::CommitIndex);
        let is_missing = |need: &Need| match need {
            Need::Store if property == Property::CompleteLogWins => {
                !has_entries && !self.has_voters_end
            }
            Need::Store | Need::CommittedValue if compares_lengths => false,
            Need::Store => !has_entries,
            Need::CommittedValue => {
                !(has(Need::CommittedValue) || has_entries && has(Need::CommitIndex))
            }
            need => !has(*need),
        };
        property.needs().iter().copied().filter(is_missing).collect()
    }
}
