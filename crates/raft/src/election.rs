//! Leader election (paper §5.2 and §5.4.1) with pre-vote (dissertation §9.6).
//!
//! On an election timeout, a server first becomes a pre-candidate and asks whether it would win. A
//! pre-vote binds nobody and starts no new term. So a server that is partitioned, or whose log is
//! behind, does not inflate its term and does not depose the leader when it returns. Only a server
//! that wins the pre-vote increments its term and becomes a candidate.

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

    /// Becomes a pre-candidate and requests pre-votes.
    fn start_pre_vote(&mut self, now: Time) {
        let election_timer = self.draw_election_timer(now);
        let votes = Map::from([(self.config.id, true)]);
        self.set_state(State::PreCandidate(Campaign { votes, election_timer }));
        self.request_votes(true, false);
        self.count_votes(now);
    }

    /// Starts an election in a new term.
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
        let term = match self.switches.term_increase {
            true => self.term().next(),
            false => self.term().max(Term(1)),
        };
        self.hard_state = HardState { term, vote: Some(self.config.id), ..self.hard_state };
        let election_timer = self.draw_election_timer(now);
        self.set_state(State::Candidate(Campaign { votes: Map::new(), election_timer }));
        self.request_votes(false, transfer);
    }

    fn request_votes(&mut self, pre_vote: bool, transfer: bool) {
        let request =
            RequestVote { term: self.term(), last_log: self.log.last(), pre_vote, transfer };
        let members = self.memberships.latest();
        let others = members.all().filter(|id| *id != self.config.id && members.is_voter(*id));
        self.messages.extend(others.map(|voter| (voter, Message::RequestVote(request))));
    }

    /// Handles a vote request of the current term, or a pre-vote request of this or a later term.
    pub(super) fn handle_request_vote(&mut self, from: ServerId, request: RequestVote, now: Time) {
        let free = request.pre_vote || self.hard_state.vote.is_none_or(|vote| vote == from);
        let up_to_date = request.last_log >= self.log.last() || !self.switches.election_restriction;
        let granted = free && up_to_date && !self.withholds_vote_from(request.last_log);
        if granted && !request.pre_vote {
            self.hard_state.vote = Some(from);
            self.rearm_election_timer(now);
        }
        self.reply_to_request_vote(from, request, granted);
    }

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
        let (campaign, is_expected) = match &mut self.state {
            State::PreCandidate(campaign) => (campaign, reply.pre_vote),
            State::Candidate(campaign) => (campaign, !reply.pre_vote),
            State::Follower(_) | State::Leader(_) => return,
        };
        // Requests are only sent once the candidate's own vote counts, so an earlier reply is
        // bogus.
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

    /// Adopts a later term and steps down.
    pub(super) fn enter_term(&mut self, term: Term, now: Time) {
        assert!(term > self.term(), "terms never go back");
        self.hard_state = HardState { term, vote: None, ..self.hard_state };
        self.incoming = None;
        let is_active = matches!(self.state, State::Candidate(_) | State::Leader(_));
        if !is_active || self.switches.step_down {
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

    /// Changes the role, and aborts the unconfirmed reads.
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
    /// false if the term already has another leader.
    pub(super) fn accept_leader(&mut self, from: ServerId, round: Round, now: Time) -> bool {
        match &mut self.state {
            State::Leader(_) => return false,
            State::Follower(follower) if follower.leader == Some(from) => follower.last_heard = now,
            State::Follower(follower) if follower.leader.is_some() => return false,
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
