//! Checks changes to the servers' logs for Log Matching and Leader Append-Only (Raft paper, figure
//! 3).
//!
//! A violation's `Basis` is what it assumes: `Stated` nothing, and `WholeLog` that no line is
//! missing. With `RESTARTED`, it is reported as unproven.

use super::progress::RESTARTED;
use super::replica::{Role, StoredEntry};
use super::{Basis, Bug, Checkers, finding};
use crate::context::Servers;
use crate::event::{Event, EventKind, Server, Value};
use crate::property::Property;
use std::collections::BTreeMap;

/// Every entry of one run by index and term, as the first server stored it.
#[derive(Clone, Debug, Default)]
pub(super) struct Entries(BTreeMap<(u64, u32), FirstSeen>);

/// An entry as the first server stored it.
#[derive(Clone, Copy, Debug)]
struct FirstSeen {
    server: Server,
    value: Option<Value>,
    /// The term of the preceding entry; 0 if unknown.
    previous: u32,
    line: u32,
    /// All servers that ever stored the entry.
    holders: Servers,
}

impl Entries {
    pub(super) fn holders(&self, index: u64, term: u32) -> Servers {
        self.0.get(&(index, term)).map_or_default(|first| first.holders)
    }
}

impl Checkers {
    /// Records and checks an entry that a server stored.
    pub(super) fn stored(&mut self, event: &Event, index: u64, term: u32, value: Option<Value>) {
        let Event { server, line, .. } = *event;
        // Indexes have been shifted to begin at 1, so 0 names no entry.
        if index == 0 {
            return;
        }
        let replica = self.replica(server);
        let before = replica.log.get(index).copied();
        let entry = StoredEntry { term, value, line };
        let differs = before.is_some_and(|before| !before.is_same(&entry));
        let is_new = before.is_none() || differs;
        let leads = replica.role == Role::Leader;
        if is_new {
            replica.drop_from(index, line);
            replica.log.put(index, entry);
        }
        if leads {
            self.check(Property::LeaderKeeps);
        }
        if differs && let Some(before) = before {
            self.replaced(event, index, term, before);
        }
        self.match_logs(event, index, entry);
    }

    /// Records and checks the removal of a server's entries from `from` on.
    pub(super) fn truncated(&mut self, event: &Event, from: u64) {
        let replica = self.replica(event.server);
        let before = replica.log.get(from).copied();
        replica.drop_from(from, event.line);
        replica.log.truncate(from);
        if let Some(before) = before {
            self.replaced(event, from, 0, before);
        }
    }

    /// Checks a server that replaced or removed its entries from `index` on, which a leader must
    /// never do (Raft paper, §5.3). `term` is the new entry's, or 0 for a removal.
    fn replaced(&mut self, event: &Event, index: u64, term: u32, before: StoredEntry) {
        let replica = &self.run.replicas[event.server.index()];
        let led = replica.term;
        if replica.role != Role::Leader || term > led.value {
            return;
        }
        let name = self.name(event.server);
        let verb =
            if matches!(event.kind, EventKind::Truncate { .. }) { "dropped" } else { "replaced" };
        let index = self.printed(index);
        let text = format!("{name} led term {}, and {verb} entry {index} of its log.", led.value);
        let finding = finding(event, Property::LeaderKeeps, text, &[led.line, before.line]);
        if term == led.value {
            // An entry of the leader's own term cannot come from another leader. But a restart may
            // have lost an older one that was not acknowledged.
            let was_acknowledged =
                replica.dropped.is_some_and(|dropped| dropped.line == event.line);
            let may_be_lost = replica.start_count == 0 && before.term < term && !was_acknowledged;
            self.report(finding, if may_be_lost { RESTARTED } else { Basis::WholeLog });
        } else {
            // The server may have stepped down without a line, so wait for its next term.
            self.replica(event.server).suspicion = Some(finding);
        }
    }

    /// Resolves a pending suspicion at the server's next line with a term. If that term is higher,
    /// the server may have stepped down silently before it changed its log.
    pub(super) fn resolve_suspicion(&mut self, event: &Event) {
        let replica = self.replica(event.server);
        let has_term = !matches!(event.kind, EventKind::Store { .. }) && event.kind.term() > 0;
        if has_term
            && let Some(finding) = replica.suspicion.take()
            && event.kind.term() <= replica.term.value
        {
            self.report(finding, Basis::WholeLog);
        }
    }

    /// Checks that logs with an entry of the same index and term are identical up to it (Raft
    /// paper, §5.3).
    fn match_logs(&mut self, event: &Event, index: u64, entry: StoredEntry) {
        let replica = &self.run.replicas[event.server.index()];

        // By induction, it is enough to compare the entry itself and the term of the one before it.
        let previous = if replica.log.has_gaps { None } else { replica.log.get(index - 1) };
        let previous = previous.map_or(0, |previous| previous.term);
        let own = FirstSeen {
            server: event.server,
            value: entry.value,
            previous,
            line: event.line,
            holders: Servers::default(),
        };
        let first = self.run.entries.0.entry((index, entry.term)).or_insert(own);
        let (known, term) = (*first, entry.term);
        first.holders.insert(event.server);
        first.value = first.value.or(own.value);
        if first.previous == 0 {
            first.previous = previous;
        }

        // The first server to store an entry has nobody to be compared with.
        if known.server == own.server && known.line == own.line {
            return;
        }
        self.check(Property::LogMatching);
        let (one, other) = (self.name(known.server), self.name(own.server));
        let index = self.printed(index);
        let values_differ = known.value.zip(own.value).is_some_and(|(known, own)| known != own);
        let text = if values_differ {
            let names = if one == other { one.to_owned() } else { format!("{one} and {other}") };
            format!("{names} had different entries at index {index}, both of term {term}.")
        } else if known.previous != 0 && previous != 0 && known.previous != previous {
            format!(
                "{one} and {other} have the same entry {index}, but different entries before it. \
                 The follower may not have checked the previous entry."
            )
        } else {
            return;
        };
        let basis = if values_differ { Basis::Stated } else { Basis::WholeLog };
        let finding = finding(event, Property::LogMatching, text, &[known.line]);
        self.report(
            finding.caused_by((!values_differ).then_some(Bug::DidNotCheckPreviousEntry)),
            basis,
        );
    }
}

impl StoredEntry {
    /// Whether the two entries may be the same.
    fn is_same(&self, other: &Self) -> bool {
        let values = self.value.zip(other.value);
        self.term == other.term && values.is_none_or(|(one, other)| one == other)
    }
}
