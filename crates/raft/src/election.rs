//! Leader election (paper §5.2 and §5.4.1) with pre-vote (dissertation §9.6).
//!
//! An election gives two guarantees, both because any two majorities share a server:
//! - **A term has at most one leader.** The winner needs a majority, and a server votes once per
//!   term.
//! - **A leader has every entry that was committed in an earlier term.** A majority holds each of
//!   them, and a server refuses a candidate whose log is less up to date than its own.
//!
//! On an election timeout, a server first becomes a pre-candidate and asks whether it would win. A
//! pre-vote binds nobody and starts no new term. So a server that is partitioned, or whose log is
//! behind, does not inflate its term and does not depose the leader when it returns. Only a server
//! that wins the pre-vote increments its term and becomes a candidate.
//!
//! ```text
//!           timeout                  quorum of pre-votes              quorum of votes
//! Follower ─────────► PreCandidate ─────────────────────► Candidate ─────────────────► Leader
//! ```
//!
//! A campaign that times out starts again with a pre-vote. A later term, or a message from the
//! leader of this term, ends it.
//!
//! The *hard state* holds the term and the vote, which must reach the disk. `self.switches` lets a
//! simulation turn single rules off, to show what they protect; normally they are on.

use super::config::Config;
use super::message::{MAX_TERM, Message, RequestVote, RequestVoteReply, Round};
use super::read::Reads;
use super::ready::HardState;
use super::{Campaign, Entry, Follower, Leader, Raft, State, Timer};
use crate::base::random::span_between;
use crate::base::{Map, ServerId, Term, Time, reached_by_quorum};
use std::mem;

impl<E: Entry> Raft<E> {
    /// Starts a pre-vote or an election, if this server may campaign.
    pub(super) fn begin_election(&mut self, now: Time) {
        if !self.may_campaign() {
            self.rearm_election_timer(now);
        } else if self.switches.pre_vote {
            self.start_pre_vote(now);
        } else {
            self.become_candidate(false, now);
        }
    }

    /// Becomes a pre-candidate, and asks the voters whether they would vote for it in the next
    /// term.
    fn start_pre_vote(&mut self, now: Time) {
        let election_timer = self.draw_election_timer(now);
        // A pre-vote is not persisted, so the server's own counts at once.
        let votes = Map::from([(self.config.id, true)]);
        self.set_state(State::PreCandidate(Campaign { votes, election_timer }));
        self.request_votes(true, false);
        // A sole voter already has its quorum.
        self.count_votes(now);
    }

    /// Starts an election in a new term (paper §5.2). `transfer` says that the leader asked for it.
    ///
    /// The candidate's own vote counts only once it is durable. The vote requests are sent then
    /// too.
    pub(super) fn become_candidate(&mut self, transfer: bool, now: Time) {
        if self.term() >= MAX_TERM {
            // A correct cluster never reaches this term. The server can only wait.
            self.become_follower(None, now);
            self.rearm_election_timer(now);
            return;
        }

        // The candidate spends its one vote of the new term on itself.
        let term = self.term_of_next_election();
        self.hard_state = HardState { term, vote: Some(self.config.id), ..self.hard_state };

        // If the vote splits, a fresh random timeout makes it unlikely that the same candidates
        // collide again.
        let election_timer = self.draw_election_timer(now);
        self.set_state(State::Candidate(Campaign { votes: Map::new(), election_timer }));
        self.request_votes(false, transfer);
    }

    /// Asks every other voter for its vote, or for its pre-vote if `pre_vote` is set. `transfer`
    /// tells them that the leader asked for this election. Learners are not asked.
    fn request_votes(&mut self, pre_vote: bool, transfer: bool) {
        let request =
            RequestVote { term: self.term(), last_log: self.log.last(), pre_vote, transfer };
        let members = self.memberships.latest();
        let others = members.all().filter(|id| *id != self.config.id && members.is_voter(*id));
        self.messages.extend(others.map(|voter| (voter, Message::RequestVote(request))));
    }

    /// Handles a vote request of the current term, or a pre-vote request of this or a later term.
    pub(super) fn handle_request_vote(&mut self, from: ServerId, request: RequestVote, now: Time) {
        // A server has one vote per term (paper §5.2). It may repeat that vote, since a request can
        // arrive twice. A pre-vote is about the next term, and spends no vote.
        let is_free = request.pre_vote || self.hard_state.vote.is_none_or(|vote| vote == from);

        // The candidate must have every committed entry that this server has (paper §5.4.1), or had
        // before its disk lost some (see `refill`).
        let is_eligible =
            self.is_up_to_date(request) && !self.withholds_vote_from(request.last_log);

        // The vote goes into the hard state, so the reply waits until it is durable. Only a granted
        // vote restarts the timer: a candidate that cannot win must not delay one that can.
        let granted = is_free && is_eligible;
        if granted && !request.pre_vote {
            self.hard_state.vote = Some(from);
            self.rearm_election_timer(now);
        }
        self.reply_to_request_vote(from, request, granted);
    }

    /// Replies to a vote or pre-vote request. A pre-vote may come from a later term that this
    /// server has not adopted. The reply then carries that term, or the requester would discard it
    /// as stale.
    pub(super) fn reply_to_request_vote(
        &mut self,
        to: ServerId,
        request: RequestVote,
        granted: bool,
    ) {
        let pre_vote = request.pre_vote;
        let term = if pre_vote { self.term().max(request.term) } else { self.term() };
        let reply = RequestVoteReply { term, granted, pre_vote };
        self.messages.push((to, Message::RequestVoteReply(reply)));
    }

    /// Handles a vote reply of the current term.
    pub(super) fn handle_request_vote_reply(
        &mut self,
        from: ServerId,
        reply: RequestVoteReply,
        now: Time,
    ) {
        // A pre-vote promises nothing, so a late one must never be counted as a vote.
        let (campaign, is_expected) = match &mut self.state {
            State::PreCandidate(campaign) => (campaign, reply.pre_vote),
            State::Candidate(campaign) => (campaign, !reply.pre_vote),
            State::Follower(_) | State::Leader(_) => return,
        };

        // Requests are only sent once the candidate's own vote counts, so an earlier reply is
        // bogus. Votes are kept by voter, so a duplicate counts once.
        if is_expected && campaign.votes.contains_key(&self.config.id) {
            campaign.votes.entry(from).or_insert(reply.granted);
            self.count_votes(now);
        }
    }

    /// Counts the candidate's own vote once it is durable. If it counted earlier, a crash could
    /// make the server forget that it had led this term, and lead it again with different entries.
    pub(super) fn count_own_vote(&mut self, now: Time) {
        let State::Candidate(candidate) = &mut self.state else { return };
        if !self.hard_state.promises_other_than(&self.durability.hard_state()) {
            candidate.votes.entry(self.config.id).or_insert(true);
            self.count_votes(now);
        }
    }

    /// Advances from pre-candidate to candidate, or from candidate to leader, if a quorum has
    /// granted its vote.
    fn count_votes(&mut self, now: Time) {
        let won = |campaign: &Campaign| {
            let has_granted = |voter| campaign.votes.get(&voter) == Some(&true);
            reached_by_quorum(self.memberships.latest(), has_granted)
        };
        match &self.state {
            State::PreCandidate(campaign) if won(campaign) => self.become_candidate(false, now),
            State::Candidate(campaign) if won(campaign) => self.become_leader(now),
            _ => {}
        }
    }

    /// Becomes leader. Each follower starts in the probe state, and the first probe announces the
    /// new leader.
    fn become_leader(&mut self, now: Time) {
        assert!(matches!(self.state, State::Candidate(_)), "only a candidate wins an election");
        if self.switches.assert_invariants {
            assert!(self.vote() == Some(self.config.id), "a candidate votes for itself");
            assert!(self.last_term() < self.term(), "a new leader's term has no entries yet");
        }
        assert!(self.durable() == self.last_index(), "its vote was made durable after its log");

        // The leader knows nothing yet about the other logs. `update_peers` creates a `Progress`
        // for each.
        self.set_state(State::Leader(Leader {
            progress: Map::new(),
            heartbeat_timer: Timer::new(now, self.config.heartbeat_interval),
            heartbeat_due: false,
            quorum_timer: Timer::new(now, self.config.election_timeout_max),
            round: Round(1),
            reads: Reads::default(),
            transfer: None,
            handover: None,
            retained: None,
        }));
        self.update_peers();
    }

    /// Adopts a later term and steps down (paper §5.1). The vote and a partly received snapshot
    /// belong to the old term, and are dropped.
    pub(super) fn enter_term(&mut self, term: Term, now: Time) {
        assert!(term > self.term(), "terms never go back");
        self.hard_state = HardState { term, vote: None, ..self.hard_state };
        self.incoming = None;
        if self.yields_to_later_term() {
            self.become_follower(None, now);
        }
    }

    /// Becomes a follower of `leader`, if one is known. A running election timer keeps running, and
    /// a former leader starts one.
    pub(super) fn become_follower(&mut self, leader: Option<ServerId>, now: Time) {
        let timer = self.state.election_timer();
        let election_timer = timer.unwrap_or_else(|| self.draw_election_timer(now));
        self.set_state(State::Follower(Follower::new(leader, election_timer, now)));
    }

    /// Changes the role. Unconfirmed reads are aborted, because they relied on a leader that this
    /// server no longer is or follows.
    fn set_state(&mut self, state: State<E>) {
        match mem::replace(&mut self.state, state) {
            State::Leader(deposed) => self.aborted_reads.extend(deposed.reads.abort()),
            State::Follower(follower) => {
                self.aborted_reads.extend(follower.reads.iter().map(|read| read.id));
            }
            State::PreCandidate(_) | State::Candidate(_) => {}
        }
    }

    /// Accepts the sender of an append or a snapshot as the leader of the current term. Returns
    /// false if the term already has another leader. `round` is the number of the sender's latest
    /// round of heartbeats.
    pub(super) fn accept_leader(&mut self, from: ServerId, round: Round, now: Time) -> bool {
        match &mut self.state {
            // A term has at most one leader, so no correct server makes a rival claim.
            State::Leader(_) => return false,
            State::Follower(follower) if follower.leader == Some(from) => follower.last_heard = now,
            State::Follower(follower) if follower.leader.is_some() => return false,
            // This is the first word from the term's leader. A candidate has lost (paper §5.2).
            _ => self.become_follower(Some(from), now),
        }
        self.rearm_election_timer(now);
        self.note_round(round);
        true
    }

    /// Restarts the election timer with a new random timeout.
    pub(super) fn rearm_election_timer(&mut self, now: Time) {
        let timer = self.draw_election_timer(now);
        match &mut self.state {
            State::Follower(follower) => follower.election_timer = timer,
            State::PreCandidate(campaign) | State::Candidate(campaign) => {
                campaign.election_timer = timer;
            }
            State::Leader(_) => {}
        }
    }

    /// Creates an election timer that starts now, with a random timeout.
    pub(super) fn draw_election_timer(&mut self, now: Time) -> Timer {
        let Config { election_timeout_min: min, election_timeout_max: max, .. } = self.config;
        Timer::new(now, span_between(&mut self.rng, min, max))
    }
}

// The rules of an election that can be switched off.
impl<E: Entry> Raft<E> {
    /// Whether the candidate's log is at least as up to date as this server's: it ends in a later
    /// term, or in the same term and no earlier. Without `election_restriction`, any log will do.
    pub(super) fn is_up_to_date(&self, request: RequestVote) -> bool {
        request.last_log >= self.log.last() || !self.switches.election_restriction
    }

    /// Returns the next term. Without `term_increase`, every election reuses the current one.
    fn term_of_next_election(&self) -> Term {
        if self.switches.term_increase { self.term().next() } else { self.term().max(Term(1)) }
    }

    /// Whether a later term makes this server a follower. It always does, except that candidates
    /// and leaders keep their role without `step_down`.
    fn yields_to_later_term(&self) -> bool {
        self.switches.step_down || !matches!(self.state, State::Candidate(_) | State::Leader(_))
    }
}
