//! The core's input: messages and timeouts (paper §5.1, and "Rules for Servers" in figure 2).
//!
//! Terms are Raft's logical clock, and every message carries one. [`Raft::step`] compares it with the
//! server's own before anything else looks at the message: an earlier term means that the sender is
//! out of date, and a later one that this server is. The handlers in the other modules can therefore
//! assume the current term. Only a pre-vote request may still be ahead.
//!
//! No input sends or writes anything. It changes the state in memory and queues messages, and
//! `drive` hands both to the caller.

use super::message::{AppendEntriesReply, AppendOutcome, Message};
use super::{Entry, Raft, Role, State, Timer};
use crate::base::{ServerId, Time};

impl<E: Entry> Raft<E> {
    /// Handles a message. One that no correct server could have sent is ignored. Messages from
    /// servers outside the membership are handled, since the sender may know a later membership
    /// (dissertation §4.1).
    pub fn step(&mut self, from: ServerId, message: Message<E>, now: Time) {
        if from == self.config.id || !message.is_well_formed() {
            return;
        }

        // The sender has missed an election, so nothing that it asks for is valid (paper §5.1).
        if message.term() < self.term() {
            self.reply_to_stale_term(from, &message);
            return;
        }

        // A vote request that could only disrupt is refused before its term can depose anyone.
        if let Message::RequestVote(request) = message
            && self.is_disruptive(from, request, now)
        {
            self.reply_to_request_vote(from, request, false);
            return;
        }

        // This server has missed an election. It joins the later term as a follower, and then
        // handles the message in that term (paper §5.1).
        if message.term() > self.term() && self.adopts_term_of(&message) {
            self.enter_term(message.term(), now);
        }

        match message {
            Message::RequestVote(request) => self.handle_request_vote(from, request, now),
            Message::RequestVoteReply(reply) => self.handle_request_vote_reply(from, reply, now),
            Message::AppendEntries(append) => self.handle_append_entries(from, append, now),
            Message::AppendEntriesReply(reply) => {
                self.handle_append_entries_reply(from, reply, now);
            }
            Message::InstallSnapshot(chunk) => self.handle_install_snapshot(from, chunk, now),
            Message::InstallSnapshotReply(reply) => {
                self.handle_install_snapshot_reply(from, reply, now);
            }
            Message::TimeoutNow(_) => self.handle_timeout_now(from, now),
            Message::ReadIndex(request) => self.handle_read_index(from, request),
            Message::ReadIndexReply(reply) => self.handle_read_index_reply(from, reply),
        }

        // The message may have brought back the last of the entries that a damaged disk lost.
        self.end_abstention_if_refilled();
        self.assert_consistent();
    }

    /// Fires the timers that are due by `now`. Calling it early is harmless.
    pub fn wake(&mut self, now: Time) {
        // This comes first, because a leader that steps down here must send no more heartbeats.
        self.check_quorum(now);
        self.expire_handover(now);

        if let State::Leader(leader) = &mut self.state {
            // Heartbeats keep the followers from starting elections (paper §5.2). `replicate`
            // builds them when the next `Ready` is taken.
            if leader.heartbeat_timer.deadline <= now {
                leader.heartbeat_due = true;
                leader.heartbeat_timer = Timer::new(now, self.config.heartbeat_interval);
            }
            // A transfer blocks proposals, so one that takes too long is abandoned (dissertation
            // §3.10).
            leader.transfer.take_if(|transfer| transfer.timer.deadline <= now);
        } else if self.state.election_timer().is_some_and(|timer| timer.deadline <= now) {
            // No leader has been heard from, or the last election had no winner (paper §5.2).
            self.begin_election(now);
        }
        self.assert_consistent();
    }

    /// Returns the time at which to call [`Raft::wake`] next. `None` on a server that cannot
    /// campaign, such as a learner.
    pub fn next_wake(&self) -> Option<Time> {
        let timers = [
            self.election_timer(),
            self.heartbeat_timer(),
            self.quorum_timer(),
            self.transfer_timer(),
        ];
        timers.into_iter().flatten().map(|timer| timer.deadline).min()
    }

    /// Forces an election timeout now. It has no effect on a leader, and a server that cannot
    /// campaign only restarts its timer.
    pub fn campaign(&mut self, now: Time) {
        if self.role() != Role::Leader {
            self.begin_election(now);
        }
        self.assert_consistent();
    }

    /// Whether a later term in this message is adopted. A pre-vote request must change nothing on
    /// the voter, so its term is not. The switch `pre_vote_raises_term`, which is on only if
    /// servers sign their votes, removes that exception for a requester that could win.
    fn adopts_term_of(&self, message: &Message<E>) -> bool {
        match message {
            Message::RequestVote(request) if request.pre_vote => {
                self.switches.pre_vote_raises_term
                    && (self.is_up_to_date(*request) || !self.switches.ignore_lagging_pre_vote)
            }
            _ => true,
        }
    }

    /// Tells the sender of a request from an earlier term about the current term.
    fn reply_to_stale_term(&mut self, from: ServerId, message: &Message<E>) {
        match message {
            Message::RequestVote(request) => self.reply_to_request_vote(from, *request, false),
            Message::AppendEntries(append) => {
                let outcome = AppendOutcome::Stale;
                let reply = AppendEntriesReply { term: self.term(), outcome, round: append.round };
                self.messages.push((from, Message::AppendEntriesReply(reply)));
            }
            // The reply claims 0 bytes received. Only its term matters to the sender.
            Message::InstallSnapshot(chunk) => self.reply_to_install_snapshot(from, chunk, 0),
            // These senders learn the new term from other messages.
            Message::TimeoutNow(_) | Message::ReadIndex(_) => {}
            Message::RequestVoteReply(_)
            | Message::AppendEntriesReply(_)
            | Message::InstallSnapshotReply(_)
            | Message::ReadIndexReply(_) => {}
        }
    }

    /// Asserts the invariants that hold between any two inputs.
    pub(super) fn assert_consistent(&self) {
        assert!(self.commit <= self.last_index(), "the commit index is within the log");
        assert!(self.applied <= self.commit, "only committed entries are applied");
        assert!(self.applied <= self.durable(), "only durable entries are applied");
        assert!(self.durable() <= self.last_index(), "the durable index is within the log");
        assert!(self.log.base().index <= self.commit, "only committed entries are compacted");
        assert!(self.last_term() <= self.term(), "no entry has a future term");
        // `assert_invariants` is off if a simulation has switched off a rule on purpose.
        let votes_for_itself = self.vote() == Some(self.id()) || !self.switches.assert_invariants;
        match self.state {
            State::Follower(_) | State::PreCandidate(_) => {}
            State::Candidate(_) => assert!(votes_for_itself, "a candidate votes for itself"),
            State::Leader(_) => {
                assert!(votes_for_itself, "a leader has voted for itself");
                assert!(self.commit <= self.durable(), "a leader's committed entries are durable");
            }
        }
    }
}
