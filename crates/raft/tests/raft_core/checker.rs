//! The invariant checker: the five properties of the paper's figure 3, and the core's further
//! guarantees about durability, snapshots and reads.
//!
//! It sees all servers at once, and remembers their history.

use crate::cluster::Server;
use crate::disk::{Disk, Proposal, state_as_bytes};
use raftbank_raft::base::{Index, Membership, ServerId, Set, Term};
use raftbank_raft::{AppendOutcome, HardState, Message, Position, Raft, ReadId, Role, Snapshot};
use std::collections::BTreeMap;

pub(crate) struct Checker {
    /// The initial membership.
    first: Membership,
    /// The leader of each term.
    leaders: BTreeMap<Term, ServerId>,
    /// The latest log seen on each term's leader, with its base.
    leader_logs: BTreeMap<Term, (Index, Vec<Proposal>)>,
    /// The committed entries from index 1 on, each with the term in which it was first seen
    /// committed.
    committed: Vec<(Proposal, Term)>,
    /// The entries that any server has applied, from index 1 on.
    applied: Vec<Proposal>,
    /// Each server's last applied index since it started.
    applied_by: BTreeMap<ServerId, u64>,
    /// Each running server's counters at the previous check.
    counters: BTreeMap<ServerId, Counters>,
    /// The end of each server's durable log at the previous check.
    ends: BTreeMap<ServerId, Position>,
    /// The global commit index at the start of each pending read.
    reads: BTreeMap<ReadId, u64>,
    /// Whether messages may be forged, so that cluster-wide invariants need not hold.
    pub allows_forgeries: bool,
    /// Whether a rule is off, so that a server's own guarantees need not hold either.
    pub has_rule_off: bool,
}

/// Values that never decrease while a server runs.
#[derive(Clone, Copy)]
struct Counters {
    base: Index,
    applied: Index,
    commit: Index,
    term: Term,
}

impl Counters {
    fn of(raft: &Raft<Proposal>) -> Self {
        let base = raft.log().base().index;
        Self { base, applied: raft.applied(), commit: raft.commit(), term: raft.term() }
    }
}

fn log_of(raft: &Raft<Proposal>) -> Vec<Proposal> {
    raft.log().iter().map(|(_, entry)| entry.clone()).collect()
}

/// Returns the membership in effect after `entries`, given that `first` was in effect before them.
fn latest<'a>(
    first: &'a Membership,
    entries: impl Iterator<Item = &'a Proposal>,
) -> &'a Membership {
    entries.filter_map(|entry| entry.membership.as_ref()).last().unwrap_or(first)
}

impl Disk {
    /// Whether the entry is in the log or covered by the snapshot, whose content is checked
    /// elsewhere.
    fn has(&self, index: Index, entry: &Proposal) -> bool {
        match index.0.checked_sub(self.base().0 + 1) {
            Some(offset) => self.log.get(offset as usize) == Some(entry),
            None => true,
        }
    }
}

impl Checker {
    pub(crate) fn new(first: Membership) -> Self {
        Self {
            first,
            leaders: BTreeMap::new(),
            leader_logs: BTreeMap::new(),
            committed: Vec::new(),
            applied: Vec::new(),
            applied_by: BTreeMap::new(),
            counters: BTreeMap::new(),
            ends: BTreeMap::new(),
            reads: BTreeMap::new(),
            allows_forgeries: false,
            has_rule_off: false,
        }
    }

    /// Checks the invariants. It is called after every step.
    pub(crate) fn check(&mut self, servers: &BTreeMap<ServerId, Server>) {
        let up: Vec<_> = servers.values().filter_map(|server| server.raft.as_ref()).collect();
        up.iter().for_each(|raft| self.check_counters(raft));
        if self.allows_forgeries {
            return;
        }
        for raft in &up {
            self.note_commits(raft, servers);
            if raft.role() == Role::Leader {
                self.election_safety(raft);
                self.leader_append_only(raft);
            }
        }
        for raft in up.iter().filter(|raft| raft.role() == Role::Leader) {
            self.leader_completeness(raft);
        }
        servers.values().for_each(|server| self.check_stored_commit(&server.disk));
        log_matching(&up);
    }

    /// Checks that the end of each durable log never moves backwards, even across crashes.
    pub(crate) fn check_monotonic_log_ends(&mut self, servers: &BTreeMap<ServerId, Server>) {
        for (id, server) in servers {
            let end = server.disk.end();
            let before = self.ends.insert(*id, end).unwrap_or(end);
            assert!(before <= end, "the log of {id} ended at {before:?}, and now at {end:?}");
        }
    }

    /// Returns the last index up to `at` whose entry was committed in its own term, or 0.
    pub(crate) fn last_committed_in_its_term(&self, at: Index) -> Index {
        let known = self.committed.iter().take(at.0 as usize).collect::<Vec<_>>();
        let last = known.iter().rposition(|(entry, term)| entry.term == *term);
        Index(last.map_or(0, |position| position as u64 + 1))
    }

    /// Checks that a running server's counters never decrease, whatever messages it gets.
    fn check_counters(&mut self, raft: &Raft<Proposal>) {
        let now = Counters::of(raft);
        let id = raft.id();
        let before = self.counters.insert(id, now).unwrap_or(now);
        assert!(before.term <= now.term, "{id}'s term goes back");
        assert!(before.commit <= now.commit, "{id}'s commit index decreased");
        assert!(before.applied <= now.applied, "{id} has applied less than before");
        assert!(before.base <= now.base, "{id}'s log begins earlier than before");
        assert!(now.applied <= now.commit, "{id} applies what is not committed");
        assert!(now.commit <= raft.last_index(), "{id}'s commit index is beyond its log");
    }

    /// Checks a write of the hard state: terms never decrease, and a vote never changes within a
    /// term.
    pub(crate) fn hard_state(&self, before: HardState, after: HardState) {
        assert!(after.term >= before.term, "a durable term went back");
        let keeps_its_vote =
            after.term > before.term || before.vote.is_none_or(|vote| after.vote == Some(vote));
        assert!(keeps_its_vote || self.has_rule_off, "a second vote in a term");
    }

    /// Checks that the entries up to a disk's commit index are committed, and are on that disk.
    fn check_stored_commit(&self, disk: &Disk) {
        let known = disk.hard_state.commit.0 as usize;
        let committed = self.committed.get(..known).expect("a disk says that more is committed");
        for ((entry, _), index) in committed.iter().zip(1..) {
            assert!(disk.has(Index(index), entry), "a disk says that another entry is committed");
        }
    }

    /// Election Safety: each term has at most one leader.
    fn election_safety(&mut self, raft: &Raft<Proposal>) {
        let leader = *self.leaders.entry(raft.term()).or_insert(raft.id());
        assert_eq!(leader, raft.id(), "Election Safety: two leaders of term {}", raft.term());
    }

    /// Leader Append-Only: a leader never overwrites or deletes entries, except by compaction.
    fn leader_append_only(&mut self, raft: &Raft<Proposal>) {
        let base = raft.log().base().index;
        let log = log_of(raft);
        let before = self.leader_logs.insert(raft.term(), (base, log.clone()));
        let Some((former_base, former)) = before else { return };
        assert!(base >= former_base, "a log that begins earlier than before");
        let kept = former.get((base.0 - former_base.0) as usize..).unwrap_or_default();
        assert!(log.starts_with(kept), "Leader Append-Only: {} changed its log", raft.id());
    }

    /// Leader Completeness: an entry committed in a term is in the log or snapshot of every later
    /// leader.
    fn leader_completeness(&self, raft: &Raft<Proposal>) {
        let base = raft.log().base().index;
        for (offset, (entry, term)) in self.committed.iter().enumerate().skip(base.0 as usize) {
            let index = Index(offset as u64 + 1);
            if *term < raft.term() {
                let own = raft.log().get(index);
                assert_eq!(own, Some(entry), "Leader Completeness: {} at {index}", raft.id());
            }
        }
    }

    /// Records the entries that a server considers committed. All servers must agree on them, and a
    /// newly committed entry must be durable on a quorum.
    ///
    /// The first server to commit an entry is the leader, or has just stepped down because it was
    /// removed. Its log determines the membership that counts.
    fn note_commits(&mut self, raft: &Raft<Proposal>, servers: &BTreeMap<ServerId, Server>) {
        let base = raft.log().base().index.0 as usize;
        assert!(
            base <= self.committed.len(),
            "{} has a snapshot of uncommitted entries",
            raft.id()
        );

        // The membership is derived again from the log, so that the server's own is not trusted.
        let at_base = raft.snapshot().map_or(&self.first, |snapshot| &snapshot.membership);
        let in_effect = latest(at_base, raft.log().iter().map(|(_, entry)| entry));
        assert_eq!(in_effect, raft.membership(), "{} has another membership", raft.id());
        for (index, entry) in raft.log().iter().take_while(|(index, _)| *index <= raft.commit()) {
            if let Some((committed, _)) = self.committed.get(index.0 as usize - 1) {
                assert_eq!(entry, committed, "{} commits another entry", raft.id());
                continue;
            }

            // Nobody has committed this entry before, so a quorum must have it on disk at this
            // moment.
            let has = |id: &&ServerId| {
                servers.get(*id).is_some_and(|server| server.disk.has(index, entry))
            };
            let is_majority =
                |voters: &Set<ServerId>| 2 * voters.iter().filter(has).count() > voters.len();
            let by_voters = is_majority(in_effect.voters());
            assert!(by_voters, "{index} is committed without a majority of {in_effect}");
            let by_outgoing = !in_effect.is_joint() || is_majority(in_effect.outgoing());
            assert!(by_outgoing, "{index} is committed without the old majority of {in_effect}");
            self.committed.push((entry.clone(), raft.term()));
        }
    }

    /// Checks a snapshot's state, last term and membership against the committed entries.
    pub(crate) fn snapshot(&self, snapshot: &Snapshot) {
        if self.allows_forgeries {
            return;
        }
        let last = snapshot.last;
        let entries = self.committed.get(..last.index.0 as usize);
        let entries = entries.expect("a snapshot covers only committed entries");
        let end = entries.last().expect("a snapshot covers an entry");
        assert_eq!(end.0.term, last.term, "a snapshot ends with another entry");
        let data = state_as_bytes(entries.iter().map(|(entry, _)| &entry.name));
        assert_eq!(data, snapshot.data, "a snapshot of another state");
        let membership = latest(&self.first, entries.iter().map(|(entry, _)| entry));
        assert_eq!(*membership, snapshot.membership, "a snapshot of another membership");
    }

    /// Records that a server's state machine is at `applied`, after a start or a snapshot.
    pub(crate) fn state_restored(&mut self, id: ServerId, applied: Index) {
        self.applied_by.insert(id, applied.0);
    }

    /// Records that a server lost its volatile state.
    pub(crate) fn crashed(&mut self, id: ServerId) {
        self.counters.remove(&id);
    }

    /// State Machine Safety: no two servers apply different entries at one index. Also checks that
    /// each server applies each entry once, in order.
    pub(crate) fn applied(&mut self, id: ServerId, index: Index, entry: Proposal) {
        let applied = self.applied_by.get_mut(&id).expect("a server that was started");
        *applied += 1;
        assert_eq!(*applied, index.0, "{id} applies out of order");
        if self.allows_forgeries {
            return;
        }
        let offset = index.0 as usize - 1;
        let first = self.applied.get(offset).cloned();
        match first {
            Some(first) => assert_eq!(first, entry, "State Machine Safety: {id} at {index}"),
            None if offset == self.applied.len() => self.applied.push(entry),
            None => panic!("{id} applies {index}, and nobody has applied what is before it"),
        }
    }

    /// Checks that the state which an outgoing message relies on is already durable.
    pub(crate) fn sent(&self, disk: &Disk, to: ServerId, message: &Message<Proposal>) {
        if self.has_rule_off {
            return;
        }
        // A pre-vote reply may echo a later term that its sender has not adopted.
        let durable_term = disk.hard_state.term;
        let is_echo = matches!(message, Message::RequestVoteReply(reply) if reply.pre_vote);
        let is_kept = message.term() <= durable_term || is_echo;
        assert!(is_kept, "a message of a term that is not durable");
        if message.term() < durable_term {
            return; // It was sent late, and a later term is already durable.
        }
        match message {
            Message::RequestVoteReply(reply) if reply.granted && !reply.pre_vote => {
                assert_eq!(disk.hard_state.vote, Some(to), "a vote that is not durable");
            }
            Message::AppendEntriesReply(reply) => {
                if let AppendOutcome::Accepted { match_index } = reply.outcome {
                    let durable = disk.last_index();
                    assert!(match_index <= durable, "an entry that is not durable");
                }
            }
            Message::AppendEntries(append) => {
                let last = append.prev_log.index.0 + append.entries.len() as u64;
                assert!(last <= disk.last_index().0, "a leader sends entries that are not durable");
                assert!(append.leader_commit <= disk.last_index(), "a commit that is not durable");
            }
            Message::InstallSnapshotReply(reply) if !self.allows_forgeries => {
                let entries = self.committed.iter().take(reply.last.index.0 as usize);
                let total = state_as_bytes(entries.map(|(entry, _)| &entry.name)).len() as u64;
                let is_here =
                    reply.received < total.max(1) || reply.last.index <= disk.last_index();
                assert!(is_here, "a snapshot that is not durable");
            }
            Message::InstallSnapshotReply(_)
            | Message::RequestVote(_)
            | Message::RequestVoteReply(_)
            | Message::InstallSnapshot(_)
            | Message::TimeoutNow(_)
            | Message::ReadIndex(_)
            | Message::ReadIndexReply(_) => {}
        }
    }

    pub(crate) fn read_begins(&mut self, read: ReadId) {
        self.reads.insert(read, self.committed.len() as u64);
    }

    /// Checks that a read sees every entry that was committed, on any server, when it began.
    pub(crate) fn read_answered(&mut self, read: ReadId, index: Index) {
        let committed_before = self.reads.remove(&read).expect("a read is answered once");
        assert!(self.allows_forgeries || index.0 >= committed_before, "a stale read");
    }

    pub(crate) fn read_aborted(&mut self, read: ReadId) {
        self.reads.remove(&read).expect("a read is aborted once");
    }

    /// Whether a read is still pending.
    pub(crate) fn awaits(&self, read: ReadId) -> bool {
        self.reads.contains_key(&read)
    }
}

/// Log Matching: if two logs have an entry with the same index and term, they are equal up to it.
/// Only indexes that neither has compacted are compared.
fn log_matching(up: &[&Raft<Proposal>]) {
    for (number, one) in up.iter().enumerate() {
        for other in &up[number + 1..] {
            let base = one.log().base().index.max(other.log().base().index);
            let [left, right] =
                [one, other].map(|raft| raft.log().between(base, raft.last_index()));
            let pairs: Vec<_> = left.iter().zip(right).collect();
            let agree = pairs.iter().rposition(|(left, right)| left.term == right.term);
            let common = agree.map_or(0, |last| last + 1);
            let equal = pairs[..common].iter().all(|(left, right)| left == right);
            assert!(equal, "Log Matching: {} and {}", one.id(), other.id());
        }
    }
}
