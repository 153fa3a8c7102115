//! Replication: a leader's entries to its followers, and what is committed (paper §5.3, §5.4.2).
//!
//! A leader's messages are made in one place, `Raft::lead`, when a Ready is taken. Everything
//! else only changes what it knows of its followers. So entries proposed together travel
//! together, and what a follower is sent is bounded by what it answers: one that is down gets an
//! empty heartbeat now and then, and nothing else.

use super::conflict::Conflict;
use super::log::{Log, Position};
use super::message::{
    AppendEntries, AppendEntriesReply, AppendOutcome, InstallSnapshot, MAX_INDEX, Message, Round,
};
use super::progress::{Batch, Send};
use super::{Entry, Leader, Raft, Role, Snapshot, State};
use crate::base::{Change, Index, Rule, ServerId, Term, Time, reached_by_quorum};

impl<E: Entry> Raft<E> {
    /// If this server leads: begins a round if one is due, and sends each follower what it may
    /// have.
    pub(super) fn lead(&mut self) {
        self.trim_retained();
        let has_own_commit = self.has_committed_in_own_term();
        let State::Leader(leader) = &mut self.state else { return };
        let round_begins = leader.heartbeat_due || (has_own_commit && leader.reads.want_round());
        if round_begins {
            leader.heartbeat_due = false;
            leader.round = leader.round.next();
            if has_own_commit {
                leader.reads.begin_round(leader.round, self.commit);
            }
        }
        let sender = Sender {
            term: self.hard_state.term,
            log: leader.retained.as_ref().unwrap_or(&self.log),
            commit: self.commit,
            sends_whole_commit: self.config.rules.has(Change::CumulativeMatch),
            round: leader.round,
        };
        for (peer, progress) in leader.progress.iter_mut() {
            let sent_before = self.messages.len();
            let snapshot = self.snapshot.as_ref();
            let is_live = progress.is_live(leader.heartbeat_timer.armed, &self.config);
            if !is_live && self.config.rules.has(Change::SnapshotWindow) {
                progress.renew_snapshot(snapshot);
            }
            while let Some(send) =
                progress.take_send(sender.log, snapshot, &self.config, (sender.term, leader.round))
            {
                let message = match send {
                    Send::Append(batch) => sender.append(batch),
                    Send::Chunk(snapshot, offset) => {
                        sender.chunk(&snapshot, offset, self.config.snapshot_chunk_bytes)
                    }
                };
                self.messages.push((*peer, message));
            }
            let sent_nothing = self.messages.len() == sent_before;
            if round_begins && sent_nothing {
                self.messages.push((*peer, sender.heartbeat(progress.match_index())));
            }
        }
        self.confirm_reads();
    }

    /// A leader of the current term sends entries, or shows that it is there.
    pub(super) fn handle_append_entries(
        &mut self,
        from: ServerId,
        message: AppendEntries<E>,
        now: Time,
    ) {
        if !self.recognise(from, message.round, now) {
            return;
        }
        let round = message.round;
        let conflict = self.log.conflict_with(message.prev_log).filter(|_| {
            // Where there is no entry at all, nothing can follow.
            let is_missing = message.prev_log.index > self.last_index();
            is_missing || self.config.rules.is_on(Rule::AppendConsistency)
        });
        let outcome = match conflict {
            Some(last_match) => {
                let prev_index = message.prev_log.index;
                let last_match = match self.config.rules.has(Change::LastMatchHint) {
                    true => last_match,
                    false => Conflict::find(&self.log, prev_index).to_hint(),
                };
                Some(AppendOutcome::Rejected { prev_index, last_match })
            }
            None => self.accept(message),
        };
        if let Some(outcome) = outcome {
            let reply = AppendEntriesReply { term: self.term(), outcome, round };
            self.messages.push((from, Message::AppendEntriesReply(reply)));
        }
    }

    /// Takes over the entries, which follow an entry that this log has too.
    ///
    /// Entries that are there already stay, and so does what lies behind them: a late message
    /// must not take away what a later one brought. Only an entry of another term, and what
    /// follows it, makes way. Nothing comes of a message that contradicts what is committed, or that
    /// would take the log's end back where that must not be; no correct leader sends one.
    fn accept(&mut self, message: AppendEntries<E>) -> Option<AppendOutcome> {
        let AppendEntries { prev_log, mut entries, leader_commit, .. } = message;
        let verified = Index(prev_log.index.0 + entries.len() as u64);
        let base = self.log.base();
        if prev_log.index < base.index {
            // What lies before the base is committed: the leader has the same there.
            let covered = usize::try_from(base.index.0 - prev_log.index.0).unwrap_or(usize::MAX);
            if entries.get(covered - 1).is_some_and(|entry| entry.term() != base.term) {
                return None;
            }
            entries.drain(..covered.min(entries.len()));
        }
        let previous = prev_log.index.max(base.index);
        let known = self.log.count_known(previous, &entries);
        let last_known = Index(previous.0 + known as u64);
        if known < entries.len() {
            let last_term = entries.last().map_or(Term(0), Entry::term);
            let new_end = Position { term: last_term, index: verified };
            if last_known < self.commit || self.must_not_end_at(new_end) {
                return None;
            }
            if last_known < self.last_index() {
                self.truncate(last_known.next());
            }
            entries.into_iter().skip(known).for_each(|entry| _ = self.push(entry));
        }
        let State::Follower(follower) = &mut self.state else { return None };
        follower.matched = match self.config.rules.has(Change::CumulativeMatch) {
            true => follower.matched.max(verified),
            false => verified,
        };
        self.commit = self.commit.max(leader_commit.min(follower.matched));
        Some(AppendOutcome::Accepted { match_index: follower.matched })
    }

    /// True if the log's end would go back. Raft alone allows that; but who has signed that it has an
    /// entry must not vote for a candidate with less ([`Rule::Signatures`]).
    pub(super) fn must_not_end_at(&self, place: Position) -> bool {
        self.config.rules.is_on(Rule::Signatures) && place < self.log.last()
    }

    /// Adds an entry to the log. If it changes the membership, that is in force at once.
    pub(super) fn push(&mut self, entry: E) -> Index {
        let in_order = entry.term() >= self.last_term() || !self.config.rules.all_on();
        assert!(in_order, "terms must not fall along a log");
        self.memberships.note(self.last_index().next(), &entry);
        if let State::Leader(Leader { retained: Some(retained), .. }) = &mut self.state {
            retained.push(entry.clone());
        }
        self.log.push(entry)
    }

    /// Takes away the log's end from `from` on.
    pub(super) fn truncate(&mut self, from: Index) {
        assert!(from > self.commit, "what is committed is never taken away");
        self.memberships.truncate(from);
        self.log.truncate(from);
        self.durability.truncated(from);
        if let State::Follower(follower) = &mut self.state {
            let kept = from.previous().expect("there is no entry at index 0");
            follower.matched = follower.matched.min(kept);
        }
    }

    /// A follower answers, in the current term.
    ///
    /// No correct follower mentions rounds or entries that never existed. Such an answer is
    /// ignored.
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
        progress.hear(now);
        match reply.outcome {
            AppendOutcome::Accepted { match_index } if match_index <= last_index => {
                progress.accepted(match_index, leader.round);
            }
            AppendOutcome::Rejected { prev_index, last_match }
                if prev_index > Index::ZERO && prev_index <= last_index =>
            {
                let log = leader.retained.as_ref().unwrap_or(&self.log);
                let agreement = match self.config.rules.has(Change::LastMatchHint) {
                    true => log.last_agreement(prev_index, last_match),
                    false => Conflict::from_hint(last_match).retry_after(log, prev_index),
                };
                progress.rejected(prev_index, agreement, reply.round);
            }
            _ => return,
        }
        progress.answered(reply.round);
        self.progress_made(from, now);
    }

    /// A follower has answered, and may have come further.
    pub(super) fn progress_made(&mut self, from: ServerId, now: Time) {
        self.advance_commit(now);
        self.confirm_reads();
        self.continue_transfer(now);
        self.continue_handover(from, now);
    }

    /// If this server leads: commits what a quorum has durably.
    ///
    /// Only an entry of the current term is committed by counting; those before it follow (paper
    /// §5.4.2, figure 8). The leader does not go beyond its own disk, even if a quorum of others
    /// would allow it: what it has committed, it has.
    pub(super) fn advance_commit(&mut self, now: Time) {
        let State::Leader(leader) = &self.state else { return };
        let durable = self.durability.last_index();
        if durable <= self.commit {
            return;
        }
        let matched = |server| match leader.progress.get(&server) {
            Some(progress) => progress.match_index(),
            None if server == self.config.id => durable,
            None => Index::ZERO,
        };
        let replicated = self.reached(matched).min(durable);
        if replicated <= self.commit {
            return;
        }
        let is_own = self.log.term_at(replicated) == Some(self.term());
        if is_own || !self.config.rules.is_on(Rule::CommitCurrentTerm) {
            let former = std::mem::replace(&mut self.commit, replicated);
            if former < self.memberships.latest_index() {
                self.follow_membership();
                self.leave_if_removed(now);
            }
        }
    }

    /// How far a quorum has the log, if each server has it up to `matched`.
    ///
    /// The latest membership decides. Where this is to be proved later ([`Rule::Signatures`]), the one
    /// in force at that very place must agree.
    pub fn reached(&self, matched: impl Fn(ServerId) -> Index) -> Index {
        let mut reached = MAX_INDEX;
        for (begin, membership) in self.memberships.latest_first() {
            reached = reached.min(reached_by_quorum(membership, &matched));
            if reached >= *begin || !self.config.rules.is_on(Rule::Signatures) {
                break;
            }
        }
        reached
    }

    /// The caller knows for certain that the log is committed up to `index`, for example because it
    /// has seen a quorum's signatures.
    ///
    /// # Panics
    /// If the log is shorter.
    pub fn learn_commit(&mut self, index: Index) {
        assert!(index <= self.last_index(), "only what is in the log can be known as committed");
        if self.role() != Role::Leader {
            self.commit = self.commit.max(index);
        }
    }

    /// True if an entry of the current term is committed: then this leader knows how far its
    /// predecessors had committed (paper §8).
    pub(super) fn has_committed_in_own_term(&self) -> bool {
        self.log.term_at(self.commit) == Some(self.term())
    }

    /// If this server leads: confirms the reads of each round that a quorum has answered.
    fn confirm_reads(&mut self) {
        let State::Leader(leader) = &mut self.state else { return };
        if !leader.reads.are_in_round() {
            return;
        }
        let round = leader.round;
        let acknowledged = |server| match leader.progress.get(&server) {
            Some(progress) => progress.acknowledged_round(),
            None if server == self.config.id => round,
            None => Round(0),
        };
        let answered = match self.config.rules.is_on(Rule::ReadConfirmation) {
            true => reached_by_quorum(self.memberships.latest(), acknowledged),
            false => round,
        };
        for (reader, index) in leader.reads.confirm(answered) {
            self.confirm(reader, index);
        }
    }
}

/// What every message of a leader says.
struct Sender<'a, E> {
    term: Term,
    log: &'a Log<E>,
    commit: Index,
    sends_whole_commit: bool,
    round: Round,
}

impl<E: Entry> Sender<'_, E> {
    /// An append with these entries.
    fn append(&self, batch: Batch) -> Message<E> {
        let place = self.log.position_at(batch.previous).expect("a leader sends only what it has");
        self.message(place, self.log.between(batch.previous, batch.last).to_vec())
    }

    /// An append without entries, at a place where the follower agrees. All agree at 0.
    fn heartbeat(&self, matched: Index) -> Message<E> {
        self.message(self.log.position_at(matched).unwrap_or_default(), Vec::new())
    }

    fn message(&self, prev_log: Position, entries: Vec<E>) -> Message<E> {
        let last = Index(prev_log.index.0 + entries.len() as u64);
        let leader_commit =
            if self.sends_whole_commit { self.commit } else { self.commit.min(last) };
        let (term, round) = (self.term, self.round);
        Message::AppendEntries(AppendEntries { term, prev_log, entries, leader_commit, round })
    }

    /// The part of a snapshot that begins at `offset`.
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
