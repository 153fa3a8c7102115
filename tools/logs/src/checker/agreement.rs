//! Checks that all servers commit the same entries (State Machine Safety), and that every later
//! leader has them (Leader Completeness).
//!
//! A *claim* is a server's line that says how far the log is committed. It is resolved, which means
//! compared with the other servers' entries, only at a later line: a server may print a commit
//! before the entries that it covers.
//!
//! A finding's `Basis` is what it assumes: `Stated` nothing, and `WholeLog` that no line is
//! missing. A term or a line of 0 is unknown.

use super::prescan::NextTerm;
use super::replica::Role;
use super::{Basis, Bug, Checkers, Run, finding};
use crate::context::{Context, Detail};
use crate::event::{Event, Position, Server, Value};
use crate::property::Property;
use std::collections::BTreeMap;

/// The number of earlier terms whose commit indexes are compared with a new leader's log.
const TERMS_COMPARED: usize = 16;

/// The kind of line that gave an entry's value. Different kinds may print the same entry
/// differently, so values are compared only within one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    Store,
    Commit,
    Apply,
}

/// A server's statement that the log is committed up to an index.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    event: Event,
    index: u64,
    /// An upper bound on the term in which the commit happened.
    term: u32,
    /// The term that the server was leading, if any.
    led: Option<u32>,
    /// Whether the server mentions no term afterwards.
    is_last: bool,
    value: Option<(Source, Value)>,
}

/// The entries that were committed in one run, by index.
#[derive(Clone, Debug, Default)]
pub(super) struct Committed {
    entries: BTreeMap<u64, Entry>,
    /// For each term, the highest index known to be committed in that term or earlier.
    highest: BTreeMap<u32, (u64, Event)>,
    /// The latest reported disagreement, so that a commit and an apply of one entry give one
    /// finding.
    reported: Option<(Server, u64)>,
}

/// A committed entry, as the first server to commit it reported it.
#[derive(Clone, Copy, Debug)]
struct Entry {
    server: Server,
    line: u32,
    /// The line at which the server stored the entry, or 0.
    stored: u32,
    /// The entry's term; 0 if unknown.
    term: u32,
    /// An upper bound on the term in which the entry was committed.
    committed_in: u32,
    /// Whether a leader of a later term committed this entry by counting its replicas (Raft paper,
    /// §5.4.2).
    is_counted_late: bool,
    /// The entry's value in each kind of line, indexed by [`Source`].
    values: [Option<Value>; 3],
}

impl Entry {
    fn has_other_value(&self, other: &Self, source: Source) -> bool {
        let values = self.values[source as usize].zip(other.values[source as usize]);
        values.is_some_and(|(own, other)| own != other)
    }

    /// Returns the basis for treating the two entries as different, or `None` if they may be the
    /// same.
    fn differs(&self, other: &Self) -> Option<Basis> {
        let differ = |source| self.has_other_value(other, source);
        if differ(Source::Apply) || differ(Source::Commit) {
            return Some(Basis::Stated);
        }
        let terms = self.term != 0 && other.term != 0 && self.term != other.term;
        (terms || differ(Source::Store)).then_some(Basis::WholeLog)
    }

    /// Fills in what `other` adds about the same entry.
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

impl Checkers {
    /// Records that a server committed up to `index`, or applied the entry there.
    pub(super) fn committed(
        &mut self,
        event: &Event,
        context: &Context,
        next: NextTerm,
        index: u64,
        value: Option<(Source, Value)>,
    ) {
        let Run { prescan, replicas, .. } = &mut self.run;
        let replica = &mut replicas[event.server.index()];
        let own = replica.latest_term;
        // A commit may be printed just before a later leader's entry that it covers.
        let covers_later_term =
            next.stored.is_some_and(|entry| entry.index <= index && entry.term > own);
        // Find an upper bound on the term of the commit. The server's last printed term is one only
        // if it cannot have entered a later one silently. Otherwise use the next term that it
        // prints, or else the highest of the whole cluster.
        let is_current = !covers_later_term && (next.term <= own || next.is_entered);
        let term = match context.detail {
            Some(Detail::Term(term)) => term,
            _ if is_current
                && own > 0
                && prescan.prints_followers
                && (next.term > 0 || replica.role == Role::Leader) =>
            {
                own
            }
            _ if next.term > 0 => next.term.max(own),
            _ => prescan.latest_term,
        };
        let leads = replica.role == Role::Leader && replica.term.value == own && is_current;
        replica.claim = Some(Claim {
            event: *event,
            index,
            term,
            led: leads.then_some(own),
            is_last: next.term == 0 && !covers_later_term,
            value,
        });
    }

    /// Compares a server's pending commit claim with the entries that others committed.
    pub(super) fn resolve_claim(&mut self, server: Server) {
        let replica = &mut self.run.replicas[server.index()];
        let Some(mut claim) = replica.claim.take() else { return };
        // Only a leader commits an entry of its own term.
        let entry_term = replica.log.get(claim.index).map(|entry| entry.term);
        claim.term = claim.led.filter(|led| Some(*led) == entry_term).unwrap_or(claim.term);

        // Remember how far each term had committed, to compare later leaders with it.
        let reached = (claim.index, claim.event);
        let highest = self.run.committed.highest.entry(claim.term).or_insert(reached);
        if claim.index > highest.0 {
            *highest = reached;
        }
        replica.log.note_index(claim.index);
        let last = claim.index.min(replica.log.last_index());
        // Entries up to `known` need no comparison. If the server's log has gaps, or the commit
        // reaches beyond its known entries, a snapshot may have replaced them silently, so all are
        // skipped.
        let is_reliable = !replica.log.has_gaps && claim.index <= last;
        let known =
            if is_reliable { replica.claimed.max(replica.log.base()).min(last) } else { last };
        replica.claimed = replica.claimed.max(last);

        // Compare each entry that the claim newly covers, and its own value if that was not among
        // them.
        for index in known + 1..=last {
            self.claim_entry(&claim, index);
        }
        if claim.value.is_some() && !(known < claim.index && claim.index <= last) {
            self.claim_entry(&claim, claim.index);
        }
    }

    /// Compares one entry of a commit claim with the known committed entry.
    fn claim_entry(&mut self, claim: &Claim, index: u64) {
        // Gather what this server has shown of the entry: its term, and its value in each kind of
        // line.
        let log = &self.run.replicas[claim.event.server.index()].log;
        let stored = if log.has_gaps { None } else { log.get(index).copied() };
        let mut values = [None; 3];
        values[Source::Store as usize] = stored.and_then(|entry| entry.value);
        if index == claim.index
            && let Some((source, value)) = claim.value
        {
            values[source as usize] = Some(value);
        }
        let (term, stored) = stored.map_or((0, 0), |entry| (entry.term, entry.line));
        let (server, line) = (claim.event.server, claim.event.line);
        let committed_in = claim.term;
        let is_counted_late = claim.led == Some(claim.term)
            && index == claim.index
            && (1..committed_in).contains(&term);
        if term == 0 && values == [None; 3] {
            return;
        }

        // The first server to commit an index defines its entry. Later ones must agree, and may add
        // to what is known.
        let own = Entry { server, line, stored, term, committed_in, is_counted_late, values };
        let first = self.run.committed.entries.entry(index).or_insert(own);
        let known = *first;
        let differs = known.differs(&own);
        if differs.is_none() {
            first.learn(&own);
        }
        if known.server != server {
            self.check(Property::CommittedAgree);
        }
        if let Some(basis) = differs
            && self.run.committed.reported.replace((server, index)) != Some((server, index))
        {
            let (one, other) = (self.name(known.server), self.name(server));
            let printed = self.printed(index);
            let verb =
                if known.has_other_value(&own, Source::Apply) { "applied" } else { "committed" };
            let mut text = if one == other {
                format!("{one} {verb} two different entries at index {printed}.")
            } else {
                format!("{one} and {other} {verb} different entries at index {printed}.")
            };
            let minority = self.minority_of(index, &known);
            text.extend(minority.as_deref());
            let proof = [known.line, known.stored, stored];
            let finding = finding(&claim.event, Property::CommittedAgree, text, &proof);
            self.report(finding.caused_by(minority.map(|_| Bug::CommittedWithoutMajority)), basis);
        }
    }

    /// Returns an explanatory sentence if only a minority ever had a committed entry, or a snapshot
    /// that covers it.
    fn minority_of(&self, index: u64, entry: &Entry) -> Option<String> {
        let servers = self.run.size?;
        let shows_holders = self.run.prescan.followers_store && entry.term > 0;
        let mut holders = self.run.entries.holders(index, entry.term);
        let replicas = (0..).map(Server).zip(&self.run.replicas);
        let compacted = replicas.filter(|(_, replica)| replica.log.base() >= index);
        holders.extend(compacted.map(|(server, _)| server));
        let holders = holders.len();
        let name = self.name(entry.server);
        (shows_holders && holders * 2 <= servers).then(|| {
            format!(" {name} committed it when {holders} of {servers} servers are known to have stored it.")
        })
    }

    /// Checks that a new leader has every entry committed in earlier terms (Raft paper, §5.4).
    pub(super) fn check_leader_completeness(
        &mut self,
        event: &Event,
        context: &Context,
        term: u32,
    ) {
        // First resolve the pending claims of servers that are still in earlier terms.
        for server in (0..self.run.replicas.len() as u8).map(Server) {
            let replica = self.replica(server);
            // A claim is ready if it dates from an earlier term, is a leader's, or no later line of
            // its server gives a term.
            let is_over = |claim: Claim| claim.term < term || claim.is_last || claim.led.is_some();
            if replica.latest_term < term && replica.claim.is_some_and(is_over) {
                self.resolve_claim(server);
            }
        }

        // Compare entry by entry. If that finds nothing, compare the length that the leader stated.
        let stated_end = match context.detail {
            Some(Detail::LogEnd(last)) => Some((last, event.line)),
            _ => self.candidates_end(event.server, term),
        };
        if !self.compare_entries(event, term, stated_end.map(|(last, _)| last))
            && let Some((last, line)) = stated_end
        {
            self.compare_length(event, term, last.index, line);
        }
    }

    /// Compares a leader's last index with the commit indexes of earlier terms.
    fn compare_length(&mut self, event: &Event, term: u32, last: u64, line: u32) {
        // Later terms reach further, so the latest few are enough.
        let earlier = self.run.committed.highest.range(1..term.max(1)).rev().take(TERMS_COMPARED);
        let highest = earlier.map(|(_, highest)| *highest).max_by_key(|(index, _)| *index);
        let Some((index, commit)) = highest else { return };
        self.check(Property::LeaderHasCommitted);
        if index <= last {
            return;
        }
        let (leader, other) = (self.name(event.server), self.name(commit.server));
        let end = match last {
            0 => "an empty log".to_owned(),
            last => format!("a log that ended at entry {}", self.printed(last)),
        };
        let index = self.printed(index);
        let text = format!(
            "{leader} led term {term} with {end}, after {other} had committed entry {index}."
        );
        let proof = [commit.line, line];
        self.report(finding(event, Property::LeaderHasCommitted, text, &proof), Basis::WholeLog);
    }

    /// Compares a leader's entries with the committed ones. Returns whether one is missing.
    fn compare_entries(&mut self, event: &Event, term: u32, stated_end: Option<Position>) -> bool {
        // The leader's entries must be known: without gaps, and ending where it says that they do.
        let followers_store = self.run.prescan.followers_store;
        let Run { replicas, committed, .. } = &mut self.run;
        let replica = &mut replicas[event.server.index()];
        if replica.log.has_gaps || !(followers_store || replica.log.has_entries()) {
            return false;
        }
        if stated_end.is_some_and(|last| !replica.log.contains(last)) {
            return false;
        }
        replica.log.has_known_end |= stated_end.is_some();

        // Find the first committed entry that the leader lacks, from where the last comparison
        // ended.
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
            self.check(Property::LeaderHasCommitted);
        }
        // In the leader's own term, only the leader itself can have committed an older entry.
        let is_earlier = |entry: &Entry| {
            entry.committed_in < term
                || entry.committed_in == term && (1..term).contains(&entry.term)
        };
        let Some((index, entry, own)) = missing.filter(|(_, entry, _)| is_earlier(entry)) else {
            return false;
        };
        let leader = self.name(event.server);
        let other = self.name(entry.server);
        let printed = self.printed(index);
        let mut text = format!(
            "{leader} led term {term} without entry {printed}, which {other} had committed."
        );

        // Add the most specific cause that the log shows.
        let mut proof = vec![entry.line, own.map_or(0, |own| own.line)];
        let cause = if let Some(lost) = lost.filter(|lost| lost.has(index)) {
            text += &format!(" {leader} had lost it when it restarted.");
            proof.push(lost.line);
            Some(Bug::ForgotEntry)
        } else if let Some(dropped) = dropped.filter(|dropped| dropped.has(index)) {
            text += &format!(" {leader} had acknowledged it, and dropped it.");
            proof.push(dropped.line);
            Some(Bug::DroppedAcknowledgedEntry)
        } else if entry.is_counted_late {
            text += &format!(
                " {other} led term {} and committed an entry of term {} by counting replicas, \
                 which is unsafe.",
                entry.committed_in, entry.term
            );
            Some(Bug::CountedOldEntry)
        } else if let Some((voter, line)) = self.outdated_voter(event.server, term) {
            text += &format!(" {voter} voted for it, though its own log was more up to date.");
            proof.push(line);
            Some(Bug::VotedForOutdatedLog)
        } else if let Some(minority) = self.minority(term, [event.server; 2]) {
            text.push_str(&minority);
            Some(Bug::LedWithoutMajority)
        } else if let Some(minority) = self.minority_of(index, &entry) {
            text.push_str(&minority);
            Some(Bug::CommittedWithoutMajority)
        } else {
            None
        };
        let finding = finding(event, Property::LeaderHasCommitted, text, &proof);
        self.report(finding.caused_by(cause), Basis::WholeLog);
        true
    }
}
