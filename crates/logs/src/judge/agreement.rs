//! What is committed, and whether everybody keeps to it.

use super::super::event::{Event, Server, Value};
use super::super::promise::Promise;
use super::replica::{Replica, Role, Said};
use super::{Judges, Run};
use std::collections::BTreeMap;

/// Which lines give an entry's value. Two kinds of lines may write the same entry differently, so a
/// value is compared only with those of its own kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Store,
    Commit,
    Apply,
}

/// A server's word that the log is committed up to an index.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    pub server: Server,
    event: Event,
    index: u64,
    /// It was committed in this term or an earlier one.
    term: u32,
    /// The server leads that term.
    leads: bool,
    value: Option<(Source, Value)>,
}

/// The entries that were committed in one run, by index.
#[derive(Clone, Debug, Default)]
pub(super) struct Committed {
    entries: BTreeMap<u64, Entry>,
    /// The latest disagreement. Whoever commits an entry and applies it is accused once.
    accused: Option<(Server, u64)>,
}

/// A committed entry, as the first server said.
#[derive(Clone, Copy, Debug)]
struct Entry {
    server: Server,
    line: u32,
    /// The line that says that the server has it, or 0.
    stored: u32,
    /// Its own term; 0 if that is not known.
    term: u32,
    /// It was committed in this term or an earlier one.
    committed_in: u32,
    /// A leader of a later term counted copies of this very entry.
    is_counted_late: bool,
    /// How many servers had it then, if they all print what they store.
    holders: Option<usize>,
    values: [Option<Value>; 3],
}

impl Entry {
    fn differs(&self, other: &Self) -> bool {
        let terms = self.term != 0 && other.term != 0 && self.term != other.term;
        let values = self.values.iter().zip(&other.values);
        terms || values.into_iter().any(|(a, b)| a.zip(*b).is_some_and(|(a, b)| a != b))
    }

    /// Learns what the other says beyond it.
    fn learn(&mut self, other: &Self) {
        if self.term == 0 {
            self.term = other.term;
        }
        self.committed_in = self.committed_in.min(other.committed_in);
        for (own, other) in self.values.iter_mut().zip(other.values) {
            *own = own.or(other);
        }
    }
}

impl Run {
    /// How many servers have an entry of this term, or a snapshot in its place.
    fn holders(&self, index: u64, term: u32) -> Option<usize> {
        let has = |replica: &&Replica| {
            let entry = replica.log.get(index);
            replica.log.base() >= index || entry.is_some_and(|entry| entry.term == term)
        };
        let is_known = self.followers_store && term > 0;
        is_known.then(|| self.replicas.iter().filter(has).count())
    }
}

impl Judges {
    /// A server takes the log for committed up to an index, or applies the entry there. Neither goes
    /// back while it runs.
    pub(super) fn committed(
        &mut self,
        event: &Event,
        index: u64,
        value: Option<Value>,
        source: Source,
    ) {
        let latest_term = self.run.latest_term;
        let leads_for_certain = self.run.tells_followers;
        let replica = self.replica(event.server);
        let leads = replica.role == Role::Leader && leads_for_certain;
        let term = if leads { replica.term.what } else { latest_term };
        let said = match source {
            Source::Apply => &mut replica.applied,
            Source::Commit | Source::Store => &mut replica.commit,
        };
        let before = *said;
        *said = Said { what: index, line: event.line };
        // Without a word of its starts, a server may have restarted.
        let is_same_life = replica.lives > 0 && !replica.has_restarted;
        let value = value.map(|value| (source, value));
        let (server, event) = (event.server, *event);
        self.run.claim = Some(Claim { server, event, index, term, leads, value });
        if !is_same_life {
            return;
        }
        self.check(Promise::NothingGoesBack);
        if index < before.what {
            let name = self.name(server);
            let text = match source {
                Source::Apply => {
                    format!("{name} applied entry {index} after entry {}.", before.what)
                }
                Source::Commit | Source::Store => {
                    format!("{name}'s commit index went back from {} to {index}.", before.what)
                }
            };
            self.accuse(&event, Promise::NothingGoesBack, text, &[before.line]);
        }
    }

    /// Compares what a server takes for committed with what others do.
    pub(super) fn settle_claim(&mut self) {
        let Some(claim) = self.run.claim.take() else { return };
        let replica = self.replica(claim.server);
        replica.log.hint(claim.index);
        let last = claim.index.min(replica.log.last_index());
        let known = replica.claimed.max(replica.log.base());
        let known = if replica.log.has_leaps { last } else { known.min(last) };
        replica.claimed = replica.claimed.max(last);
        for index in known + 1..=last {
            self.claim_entry(&claim, index);
        }
        if claim.value.is_some() && !(known < claim.index && claim.index <= last) {
            self.claim_entry(&claim, claim.index);
        }
    }

    /// Compares one entry.
    fn claim_entry(&mut self, claim: &Claim, index: u64) {
        let log = &self.run.replicas[claim.server.place()].log;
        let stored = log.get(index).filter(|_| !log.has_leaps).copied();
        let mut values = [None; 3];
        values[Source::Store as usize] = stored.and_then(|entry| entry.value);
        if let Some((source, value)) = claim.value.filter(|_| index == claim.index) {
            values[source as usize] = Some(value);
        }
        let (term, stored) = stored.map_or((0, 0), |entry| (entry.term, entry.line));
        let (server, line) = (claim.server, claim.event.line);
        let committed_in = claim.term;
        let is_counted_late =
            claim.leads && index == claim.index && (1..committed_in).contains(&term);
        if term == 0 && values == [None; 3] {
            return;
        }
        let holders = self.run.holders(index, term);
        let own =
            Entry { server, line, stored, term, committed_in, is_counted_late, holders, values };
        let first = self.run.committed.entries.entry(index).or_insert(own);
        let known = *first;
        let differs = known.differs(&own);
        if !differs {
            first.learn(&own);
        }
        if known.server != server {
            self.check(Promise::CommittedAgree);
        }
        if differs && self.run.committed.accused.replace((server, index)) != Some((server, index)) {
            let (one, other) = (self.name(known.server), self.name(server));
            let mut text = if one == other {
                format!("{one} committed two different entries at index {index}.")
            } else {
                format!("{one} and {other} committed different entries at index {index}.")
            };
            text.push_str(&self.minority_of(&known).or(self.minority_of(&own)).unwrap_or_default());
            let proof = [known.line, known.stored, stored];
            self.accuse(&claim.event, Promise::CommittedAgree, text, &proof);
        }
    }

    /// Says so if a minority had an entry when it was committed.
    fn minority_of(&self, entry: &Entry) -> Option<String> {
        let (holders, servers) = (entry.holders?, self.names.len());
        let name = self.name(entry.server);
        (holders * 2 <= servers).then(|| {
            format!(" {name} committed it when {holders} of {servers} servers had stored it.")
        })
    }

    /// A server leads. It must have what was committed in earlier terms (paper §5.4).
    pub(super) fn look_for_committed(&mut self, event: &Event, term: u32) {
        let followers_store = self.run.followers_store;
        let Run { replicas, committed, .. } = &mut self.run;
        let replica = &mut replicas[event.server.place()];
        if replica.log.has_leaps || !(followers_store || replica.log.is_told()) {
            return;
        }
        let mut missing = None;
        let known = replica.agreed.max(replica.log.base());
        for (index, entry) in committed.entries.range(known + 1..) {
            let own = replica.log.get(*index);
            if own.is_some_and(|own| entry.term == 0 || own.term == entry.term) {
                replica.agreed = *index;
                continue;
            }
            if own.is_some() || followers_store && replica.log.lacks(*index) {
                missing = Some((*index, *entry, own.copied()));
            }
            break;
        }
        let (lost, dropped) = (replica.lost, replica.dropped);
        if !committed.entries.is_empty() {
            self.check(Promise::LeaderHasCommitted);
        }
        let Some((index, entry, own)) = missing.filter(|(_, entry, _)| entry.committed_in < term)
        else {
            return;
        };
        let (leader, other) = (self.name(event.server), self.name(entry.server));
        let mut text =
            format!("{leader} led term {term} without entry {index}, which {other} had committed.");
        let mut proof = vec![entry.line, own.map_or(0, |own| own.line)];
        if let Some(lost) = lost.filter(|lost| lost.has(index)) {
            text.push_str(&format!(" {leader} had lost it when it restarted."));
            proof.push(lost.line);
        } else if let Some(dropped) = dropped.filter(|dropped| dropped.has(index)) {
            text.push_str(&format!(" {leader} had acknowledged it, and dropped it."));
            proof.push(dropped.line);
        } else if entry.is_counted_late {
            text.push_str(&format!(
                " {other} led term {} and counted copies of an entry of term {}, which do not \
                 commit it.",
                entry.committed_in, entry.term
            ));
        } else if let Some((voter, line)) = self.careless_voter(event.server, term) {
            text.push_str(&format!(" {voter} voted for it, though its own log was more complete."));
            proof.push(line);
        } else if let Some(minority) = self.minority(term, [event.server; 2]) {
            text.push_str(&minority);
        } else if let Some(minority) = self.minority_of(&entry) {
            text.push_str(&minority);
        }
        self.accuse(event, Promise::LeaderHasCommitted, text, &proof);
    }
}
