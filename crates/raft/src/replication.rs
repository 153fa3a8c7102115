//! Log replication and commitment (paper §5.3 and §5.4.2).
//!
//! An entry is committed in four steps, which this file has in order:
//! - `replicate`: the leader sends it, with the position of the entry before it.
//! - `handle_append_entries`: a follower accepts it only if its own log has that position. By
//!   induction, the two logs are then identical up to the new entry (Log Matching).
//! - `handle_append_entries_reply`: the leader records how far the follower matches or, after a
//!   rejection, goes back to an earlier position.
//! - `advance_commit`: once a quorum matches, the entry is committed. The followers learn that from
//!   the next append or heartbeat.
//!
//! A leader builds its appends in one place, `Raft::replicate`, when the caller takes the next
//! batch of output (a `Ready`). Everything else only updates the followers' progress. So entries
//! proposed together are batched, and the traffic to a follower is bounded by its replies: one that
//! is down gets only empty heartbeats.
//!
//! A leader's `retained` log also has the compacted entries that a slow follower still needs.
//! `self.switches` selects a variant of the algorithm (see `switches`); the comments describe the
//! usual one.

use super::log::{Log, Position};
use super::message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, InstallSnapshot, MAX_INDEX, Message, Round,
};
use super::progress::{Batch, Outgoing};
use super::switches::Switches;
use super::{Entry, Leader, Raft, Role, Snapshot, State};
use crate::base::{Index, ServerId, Term, Time, reached_by_quorum};

impl<E: Entry> Raft<E> {
    /// Makes a leader start a heartbeat round if one is due, and send each follower as much as flow
    /// control allows.
    pub(super) fn replicate(&mut self) {
        self.trim_retained();
        let has_own_commit = self.has_committed_in_own_term();
        let State::Leader(leader) = &mut self.state else { return };

        // A round begins when the heartbeat is due, or early for waiting reads. A read takes the
        // present commit index, which may lag until the leader has committed an entry of its own
        // term (dissertation §6.4).
        let round_begins = leader.heartbeat_due || (has_own_commit && leader.reads.want_round());
        if round_begins {
            leader.heartbeat_due = false;
            leader.round = leader.round.next();
            if has_own_commit {
                leader.reads.begin_round(leader.round, self.commit);
            }
        }

        let builder = MessageBuilder {
            term: self.hard_state.term,
            log: leader.retained.as_ref().unwrap_or(&self.log),
            commit: self.commit,
            switches: &self.switches,
            round: leader.round,
        };
        for (peer, progress) in leader.progress.iter_mut() {
            let sent_before = self.messages.len();
            let snapshot = self.snapshot.as_ref();

            // A follower that is down should get the newest snapshot when it returns. The start of
            // the heartbeat timer stands in for the present time.
            let is_live = progress.is_live(leader.heartbeat_timer.armed, &self.config);
            if !is_live && self.switches.pipeline_snapshots {
                progress.renew_snapshot(snapshot);
            }

            // The follower's progress decides what it needs next, and how much may be in flight.
            while let Some(outgoing) = progress.take_outgoing(
                builder.log,
                snapshot,
                &self.config,
                &self.switches,
                (builder.term, leader.round),
            ) {
                let message = match outgoing {
                    Outgoing::Append(batch) => builder.append(batch),
                    Outgoing::Chunk(snapshot, offset) => {
                        builder.chunk(&snapshot, offset, self.config.snapshot_chunk_bytes)
                    }
                };
                self.messages.push((*peer, message));
            }

            // Every follower must hear of a new round, and any message tells it. An empty append is
            // only needed if there was nothing else to send.
            let sent_nothing = self.messages.len() == sent_before;
            if round_begins && sent_nothing {
                self.messages.push((*peer, builder.heartbeat(progress.match_index())));
            }
        }
        if round_begins && self.switches.commit_by_same_entry {
            self.ask_to_name_entry();
        }

        // A sole voter is its own quorum, and gets no reply that would confirm its reads.
        self.confirm_reads();
    }

    /// Handles an append or heartbeat of the current term (paper, figure 2, "AppendEntries RPC").
    pub(super) fn handle_append_entries(
        &mut self,
        from: ServerId,
        append: AppendEntries<E>,
        now: Time,
    ) {
        // Even an append that will be rejected shows that the leader is alive.
        let AppendEntries { prev_log, round, .. } = append;
        let is_empty = append.entries.is_empty();
        if !self.accept_leader(from, round, now) {
            return;
        }

        // The consistency check: entries are accepted only on top of the leader's previous entry.
        // A rejection says where the logs can still match, so that the leader skips whole terms.
        let outcome = if let Some(last_match) = self.find_conflict(prev_log) {
            AppendOutcome::Rejected { prev_index: prev_log.index, last_match }
        } else {
            let Some(match_index) = self.accept_entries(append) else { return };
            AppendOutcome::Accepted { match_index }
        };

        // The reply is only queued here. It is released once the entries are durable.
        let reply = AppendEntriesReply { term: self.term(), outcome, round };
        self.messages.push((from, Message::AppendEntriesReply(reply)));
        if is_empty && self.switches.commit_by_same_entry {
            self.name_entry(from, prev_log, round);
        }
    }

    /// Appends entries that passed the consistency check, and returns the index up to which the log
    /// is known to match the leader's (paper, figure 2, steps 3 to 5).
    ///
    /// Returns `None`, and changes nothing, if the entries contradict committed ones or violate
    /// `monotonic_log_end`. No correct leader sends such entries.
    fn accept_entries(&mut self, append: AppendEntries<E>) -> Option<Index> {
        let AppendEntries { prev_log, mut entries, leader_commit, .. } = append;
        let verified = Index(prev_log.index.0 + entries.len() as u64);

        // Skip the entries that this server's snapshot covers. They are committed, so the leader's
        // are the same.
        let base = self.log.base();
        if prev_log.index < base.index {
            let covered = usize::try_from(base.index.0 - prev_log.index.0).unwrap_or(usize::MAX);
            if entries.get(covered - 1).is_some_and(|entry| entry.term() != base.term) {
                return None;
            }
            entries.drain(..covered.min(entries.len()));
        }

        // Skip the entries that the log already has. If that is all of them, the log stays as it
        // is: a late message must not remove what a newer one brought.
        let previous = prev_log.index.max(base.index);
        let known = self.log.count_known(previous, &entries);
        let last_known = Index(previous.0 + known as u64);
        if known < entries.len() {
            let last_term = entries.last().map_or(Term(0), Entry::term);
            let new_end = Position { term: last_term, index: verified };
            if last_known < self.commit || self.would_move_end_back(new_end) {
                return None;
            }

            // Whatever follows in this log begins with an entry of another term than the leader's.
            // The leader has every committed entry, so it is safe to overwrite (paper §5.3).
            if last_known < self.last_index() {
                self.truncate(last_known.next());
            }
            for entry in entries.into_iter().skip(known) {
                self.push(entry);
            }
        }

        // Follow the leader's commit index, but only as far as the logs are known to match. Entries
        // beyond that may be left over from another leader.
        let State::Follower(follower) = &mut self.state else { return None };
        follower.matched = self.switches.match_after(follower.matched, verified);
        self.commit = self.commit.max(leader_commit.min(follower.matched));
        Some(follower.matched)
    }

    /// Handles an append reply of the current term.
    ///
    /// A reply that mentions a round or an entry that never existed is ignored, since no correct
    /// follower sends one.
    pub(super) fn handle_append_entries_reply(
        &mut self,
        from: ServerId,
        reply: AppendEntriesReply,
        now: Time,
    ) {
        let last_index = self.last_index();
        let State::Leader(leader) = &mut self.state else { return };
        let Some(progress) = leader.progress.get_mut(&from) else { return };
        if reply.round > leader.round {
            return;
        }
        progress.record_reply(now);

        match reply.outcome {
            // The follower has the leader's entries up to `match_index` on its disk.
            AppendOutcome::Accepted { match_index } if match_index <= last_index => {
                progress.record_match(match_index, leader.round);
                if self.switches.commit_by_same_entry {
                    progress.named.insert(match_index);
                    progress.named.retain(|index| *index > self.commit);
                }
            }
            // The logs differ at `prev_index`. The leader narrows the follower's hint with its own
            // log, and will try again from there (paper §5.3).
            AppendOutcome::Rejected { prev_index, last_match }
                if prev_index > Index::ZERO && prev_index <= last_index =>
            {
                let log = leader.retained.as_ref().unwrap_or(&self.log);
                let agreement = self.switches.retry_after(log, prev_index, last_match);
                progress.record_rejection(prev_index, agreement, reply.round);
            }
            _ => return,
        }

        // Even a rejection shows that the follower recognized this leader in that round, which is
        // all that a read needs.
        progress.record_round(reply.round);
        self.after_reply(from, now);
    }

    /// Advances everything that may have been waiting for a reply from `from`.
    pub(super) fn after_reply(&mut self, from: ServerId, now: Time) {
        self.advance_commit(now);
        self.confirm_reads();
        self.continue_transfer(now);
        self.continue_handover(from, now);
    }

    /// Advances a leader's commit index to the last entry that is durable on a quorum (paper §5.3
    /// and §5.4.2).
    pub(super) fn advance_commit(&mut self, now: Time) {
        let State::Leader(leader) = &self.state else { return };
        if self.durable() <= self.commit {
            return;
        }
        let replicated = self.provable_up_to(self.replicated(leader), leader);

        // An entry of an earlier term is not safe even on a quorum: a server whose log ends in a
        // later term could still be elected and overwrite it (paper, figure 8). It is committed
        // once an entry of this term is on a quorum too, since that quorum refuses such a server.
        if replicated <= self.commit || !self.commits_by_count(replicated) {
            return;
        }
        let former = std::mem::replace(&mut self.commit, replicated);

        // This may have committed a membership. The servers that it removes can then go, the leader
        // included.
        if former < self.memberships.latest_index() {
            self.update_peers();
            self.leave_if_removed(now);
        }
    }

    /// Returns the highest index that is known to be durable on a quorum. The leader's own copy
    /// counts like any other, but it never commits beyond its own disk.
    pub(super) fn replicated(&self, leader: &Leader<E>) -> Index {
        let durable = self.durable();
        let matched = |server| match leader.progress.get(&server) {
            Some(progress) => progress.match_index(),
            None if server == self.config.id => durable,
            None => Index::ZERO,
        };
        self.reached(matched).min(durable)
    }

    /// Returns the highest index that a quorum holds, given each server's match index.
    ///
    /// The latest membership decides. If servers sign, so that a commit must be provable later from
    /// the log alone, the membership in effect at that index must have a quorum too.
    pub fn reached(&self, matched: impl Fn(ServerId) -> Index) -> Index {
        let mut reached = MAX_INDEX;
        for (begin, membership) in self.memberships.latest_first() {
            reached = reached.min(reached_by_quorum(membership, &matched));
            // An index before this membership's first belongs to an earlier membership.
            if reached >= *begin || !self.switches.commit_by_entry_membership {
                break;
            }
        }
        reached
    }

    /// Raises the commit index of a server that is not the leader, for a caller that has outside
    /// proof that `index` is committed. If that commits its own removal, it stops campaigning.
    ///
    /// # Panics
    /// If `index` is beyond the end of the log.
    pub fn learn_commit(&mut self, index: Index) {
        assert!(index <= self.last_index(), "the commit index is within the log");
        if self.role() != Role::Leader {
            self.commit = self.commit.max(index);
            self.withdraw_if_removed();
        }
    }

    /// Whether an entry of the current term is committed. Only then does a leader know its
    /// predecessors' commit index (paper §8).
    pub(super) fn has_committed_in_own_term(&self) -> bool {
        self.log.term_at(self.commit) == Some(self.term())
    }

    /// Appends an entry. A membership that it carries takes effect at once.
    #[inline]
    pub(super) fn push(&mut self, entry: E) -> Index {
        let in_order = entry.term() >= self.last_term() || !self.switches.assert_invariants;
        assert!(in_order, "terms must not decrease along a log");
        self.memberships.note(self.last_index().next(), &entry);
        if let State::Leader(Leader { retained: Some(retained), .. }) = &mut self.state {
            retained.push(entry.clone());
        }
        self.log.push(entry)
    }

    /// Removes the entries from `from` on, and everything that was derived from them: their
    /// memberships, their durability and their match with the leader.
    pub(super) fn truncate(&mut self, from: Index) {
        assert!(from > self.commit, "committed entries are never removed");
        self.memberships.truncate(from);
        self.log.truncate(from);
        self.durability.truncated(from);
        if let State::Follower(follower) = &mut self.state {
            let kept = from.previous().expect("there is no entry at index 0");
            follower.matched = follower.matched.min(kept);
        }
    }
}

// The rules of replication that can be switched off or on.
impl<E: Entry> Raft<E> {
    /// Checks the log against an append's `prev_log`. Returns `None` if it matches, and otherwise
    /// the hint for the rejection. Without `append_consistency`, only a gap is a conflict.
    fn find_conflict(&self, prev_log: Position) -> Option<Position> {
        let last_match = self.log.conflict_with(prev_log)?;
        if !self.switches.append_consistency && prev_log.index <= self.last_index() {
            return None;
        }
        Some(self.switches.rejection_hint(&self.log, prev_log.index, last_match))
    }

    /// Whether a quorum of copies commits the entry at `index`: only if it is of the current term.
    /// Without `commit_current_term`, it always does.
    fn commits_by_count(&self, index: Index) -> bool {
        self.log.term_at(index) == Some(self.term()) || !self.switches.commit_current_term
    }

    /// Whether ending the log at `position` would violate `monotonic_log_end`: if servers sign
    /// their acknowledgements, the end of a log must never move backwards, by term and then index.
    pub(super) fn would_move_end_back(&self, position: Position) -> bool {
        self.switches.monotonic_log_end && position < self.log.last()
    }
}

/// Builds a leader's messages from the fields that they share.
struct MessageBuilder<'a, E> {
    term: Term,
    log: &'a Log<E>,
    commit: Index,
    switches: &'a Switches,
    round: Round,
}

impl<E: Entry> MessageBuilder<'_, E> {
    /// Builds an append with these entries.
    fn append(&self, batch: Batch) -> Message<E> {
        let position = self.log.position_at(batch.previous).expect("a batch starts within the log");
        self.message(position, self.log.between(batch.previous, batch.last).to_vec())
    }

    /// Builds an empty append at the follower's match index, or at 0 if that is compacted. Both
    /// pass the consistency check, whatever else is in flight.
    fn heartbeat(&self, matched: Index) -> Message<E> {
        self.message(self.log.position_at(matched).unwrap_or_default(), Vec::new())
    }

    fn message(&self, prev_log: Position, entries: Vec<E>) -> Message<E> {
        let last = Index(prev_log.index.0 + entries.len() as u64);
        let leader_commit = self.switches.commit_to_send(self.commit, last);
        let Self { term, round, .. } = *self;
        Message::AppendEntries(AppendEntries { term, prev_log, entries, leader_commit, round })
    }

    /// Builds the snapshot chunk that starts at `offset`.
    fn chunk(&self, snapshot: &Snapshot, offset: u64, bytes: usize) -> Message<E> {
        let total = snapshot.data.len();
        let begin = usize::try_from(offset).map_or(total, |begin| begin.min(total));
        let end = begin.saturating_add(bytes).min(total);
        Message::InstallSnapshot(InstallSnapshot {
            term: self.term,
            last: snapshot.last,
            membership: snapshot.membership.clone(),
            total: total as u64,
            offset,
            data: snapshot.data[begin..end].into(),
            round: self.round,
        })
    }
}
