//! Checks each [`ElectionFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.

use super::recording::{action, arrived, reported, sent};
use super::{CheckResult, GroundTruth};
use crate::denial::Denial;
use crate::facts::{BallotState, ElectionFact, HandoverOutcome, LeaderLoss, NoReply, Trigger};
use raftbank_bank::base::{Endpoint, Rule, ServerId, Set, Span, Term};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, RequestVote, Role};
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{Event, EventKind};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "won",
    "leader crashed",
    "leader stopped",
    "leader heard a later term",
    "leader removed",
    "leader lost its quorum",
    "no timeout yet",
    "candidate",
    "campaign: timeout",
    "campaign: nudge",
    "campaign: transfer",
    "votes counted",
    "not asked",
    "ballot granted",
    "ballot refused",
    "ballot open",
    "granted",
    "denied: stale term",
    "denied: leads",
    "denied: heard leader",
    "denied: voted",
    "denied: newer log",
    "denied: abstains",
    "denied: unknown",
    "no reply: disk",
];

impl GroundTruth<'_> {
    pub(super) fn election(&self, fact: &ElectionFact<'_>) -> CheckResult {
        let recording = self.recording;
        match *fact {
            ElectionFact::Won { leader, term, won, ref votes, ref uncounted } => {
                // The winner counts the votes that it had, the one that has just come, and its own,
                // as far as they are from voters.
                let before = recording.before(leader, won);
                let earlier = before.votes.iter().filter(|(_, yes)| **yes && before.term == term);
                let last = recording.cause(won).and_then(arrived).map(|(from, ..)| from);
                let members =
                    before.members.as_ref().or(recording.after(leader, won).members.as_ref());
                let is_voter = |id: &ServerId| members.is_some_and(|members| members.is_voter(*id));
                let counted: Set<ServerId> = earlier
                    .map(|(id, _)| *id)
                    .chain(last)
                    .chain([leader])
                    .filter(is_voter)
                    .collect();
                let are_counted =
                    votes.as_ref().is_none_or(|votes| votes.iter().map(|(id, _)| id).eq(&counted));
                let are_late = uncounted.iter().all(|(id, voted)| {
                    voted.id < won.id
                        && recording.after(*id, voted).vote == Some(leader)
                        && !counted.contains(id)
                });
                let has_won = !before.leads(term) && recording.after(leader, won).leads(term);
                ("won", has_won && are_counted && are_late)
            }
            ElectionFact::Led { leader, term, won, ended, how } => {
                let (kind, is_true) = self.leader_loss(leader, term, ended, how);
                let led = recording.states(leader, won, Some(ended)).all(|state| state.leads(term));
                (kind, is_true && led && !recording.after(leader, ended).leads(term))
            }
            ElectionFact::NoTimeoutYet { since } => {
                let mut events =
                    since.map_or(&recording.events[..], |since| recording.since(since)).iter();
                let campaigns = |event: &Event| {
                    let EventKind::Server(_, fact) = &event.kind else { return false };
                    matches!(fact, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_))
                };
                ("no timeout yet", !events.any(campaigns))
            }
            ElectionFact::Candidate { server, term, timeout } => {
                let state = recording.now(server);
                // A timeout only started this campaign if the server has campaigned ever since.
                let is_origin = |timer: &Event| {
                    let campaigns =
                        |role| matches!(role, Some(Role::Candidate | Role::PreCandidate));
                    matches!(timer.kind, EventKind::Timer(Endpoint::Server(id)) if id == server)
                        && recording.states(server, timer, None).all(|state| campaigns(state.role))
                };
                let is_candidate = (state.role, state.term) == (Some(Role::Candidate), term);
                ("candidate", is_candidate && timeout.is_none_or(is_origin))
            }
            ElectionFact::Campaigned { began, cause, trigger } => {
                let (kind, is_true) = match trigger {
                    Trigger::Timeout => {
                        ("campaign: timeout", matches!(cause.kind, EventKind::Timer(_)))
                    }
                    Trigger::Nudge(server) => {
                        ("campaign: nudge", action(cause) == Some(&Action::Nudge { server }))
                    }
                    Trigger::Transfer(by) => (
                        "campaign: transfer",
                        matches!(arrived(cause), Some((from, _, Message::TimeoutNow(_))) if Endpoint::Server(from) == by),
                    ),
                };
                (kind, is_true && recording.turn(cause) == recording.turn(began))
            }
            ElectionFact::Counted { candidate, term, pre_vote, ref granted } => {
                let state = recording.now(candidate);
                let is_counted =
                    |id| state.votes.get(&id) == Some(&true) && granted.members.is_voter(id);
                let is_true =
                    granted.members.all().all(|id| granted.counted.contains(&id) == is_counted(id));
                let is_pre_vote = state.role == Some(Role::PreCandidate);
                ("votes counted", is_true && state.term == term && is_pre_vote == pre_vote)
            }
            ElectionFact::NotAsked { voter, candidate, is_certain } => {
                let asks = |event: &Event| matches!(sent(event), Some((from, to, Message::RequestVote(_))) if (from, to) == (candidate, voter));
                let has_asked = || recording.events.iter().any(asks);
                ("not asked", if is_certain { !has_asked() } else { self.has_forgotten() })
            }
            ElectionFact::Ballot { voter, sent, state, .. } => self.ballot(voter, sent, state),
            ElectionFact::Granted {
                voter, candidate, request, arrival, is_honest, rules, ..
            } => {
                if !is_honest {
                    return ("granted", recording.liars.contains(&voter));
                }

                // A real vote must have been free, and is recorded. A pre-vote binds nobody.
                let before = recording.before(voter, arrival);
                let is_free = request.pre_vote
                    || before.term < request.term
                    || before.vote.is_none_or(|vote| vote == candidate);
                let is_recorded =
                    request.pre_vote || recording.after(voter, arrival).vote == Some(candidate);
                let is_true = is_free
                    && is_recorded
                    && (!rules.is_on(Rule::ElectionRestriction) || request.last_log >= before.last);
                let says_yes = self.vote_reply(arrival).is_some_and(|(_, granted)| granted);
                ("granted", is_true && (says_yes || self.is_lie_between(arrival)))
            }
            ElectionFact::Denied { voter, candidate, request, arrival, denial, .. } => {
                let (kind, is_true) = self.denial((voter, candidate), request, arrival, denial);
                let says_no = self.vote_reply(arrival).is_some_and(|(_, granted)| !granted);
                (kind, is_true && (says_no || self.is_lie_between(arrival)))
            }
            ElectionFact::Unanswered { voter, arrival, why } => {
                let is_silent = self.vote_reply(arrival).is_none() || self.is_lie_between(arrival);
                match why {
                    NoReply::WentDown(ended) => (
                        "no reply: went down",
                        is_silent && ended.id > arrival.id && recording.goes_down(voter, ended),
                    ),
                    NoReply::WaitsForDisk => {
                        let mut states = recording.states(voter, arrival, None);
                        ("no reply: disk", is_silent && states.all(|state| state.is_up()))
                    }
                    NoReply::Unknown => {
                        ("no reply: unknown", self.has_forgotten() || self.is_lie_between(arrival))
                    }
                }
            }
            ElectionFact::HandoverFailed { leader, to, began, outcome, .. } => {
                self.handover(leader, to, began, outcome)
            }
        }
    }

    /// Whether the sender or receiver of a message was ever Byzantine, so that replies may be
    /// missing.
    fn is_lie_between(&self, arrival: &Event) -> bool {
        arrived(arrival).is_some_and(|(from, to, _)| {
            self.recording.liars.contains(&from) || self.recording.liars.contains(&to)
        })
    }

    /// Returns the reply to a vote request. Until it goes down, a server answers all of a
    /// candidate's requests in order.
    fn vote_reply(&self, arrival: &Event) -> Option<(&Event, bool)> {
        let (candidate, voter, _) = arrived(arrival)?;
        let is_start =
            |event: &Event| matches!(reported(event, voter), Some(Fact::Recovered { .. }));
        let start = self.recording.back_from(arrival).find(|event| is_start(event))?;
        let asks = |event: &&Event| matches!(arrived(event), Some((from, to, Message::RequestVote(_))) if (from, to) == (candidate, voter));
        let place = self.recording.between(start, arrival).iter().filter(asks).count();
        let life = self.recording.since(start).iter().take_while(|event| !is_start(event));
        let mut replies = life.filter_map(|event| match sent(event)? {
            (from, to, Message::RequestVoteReply(reply)) if (from, to) == (voter, candidate) => {
                Some((event, reply.granted))
            }
            _ => None,
        });
        replies.nth(place)
    }

    /// Checks the stated outcome of the vote request that was sent in the event `request`.
    fn ballot(&self, voter: ServerId, request: &Event, state: BallotState) -> CheckResult {
        let arrivals: Vec<&Event> =
            self.recording.copies(request).filter(|copy| arrived(copy).is_some()).collect();
        let replies: Vec<_> =
            arrivals.iter().filter_map(|arrival| self.vote_reply(arrival)).collect();
        let received = replies
            .iter()
            .filter_map(|(reply, granted)| Some((self.recording.arrival(reply)?.id, *granted)))
            .min();
        let has_lie = self.recording.liars.contains(&voter)
            || arrivals.iter().any(|arrival| self.is_lie_between(arrival));
        let (kind, is_true) = match state {
            BallotState::Granted => {
                ("ballot granted", received.is_some_and(|(_, granted)| granted))
            }
            BallotState::Refused => {
                // A refusal counts as one even before it arrives.
                let has_refused = replies.iter().any(|(_, granted)| !granted);
                ("ballot refused", received.map_or(has_refused, |(_, granted)| !granted))
            }
            BallotState::UnderWay | BallotState::Lost => ("ballot open", received.is_none()),
            BallotState::Unknown => ("ballot unknown", self.has_forgotten()),
        };
        (kind, is_true || has_lie)
    }

    /// Checks the reason for a refusal against the voter's state just before the request arrived.
    fn denial(
        &self,
        (voter, candidate): (ServerId, ServerId),
        request: &RequestVote,
        arrival: &Event,
        denial: Option<Denial>,
    ) -> CheckResult {
        let before = self.recording.before(voter, arrival);
        match denial {
            Some(Denial::StaleTerm(term)) => {
                ("denied: stale term", before.term == term && request.term < term)
            }
            Some(Denial::Leads(_)) => ("denied: leads", before.role == Some(Role::Leader)),
            Some(Denial::HeardLeader { leader, heard }) => {
                let is_heard = arrived(self.recording.event(heard))
                    .is_some_and(|(from, to, _)| (from, to) == (leader, voter));
                let clock = |event: &Event| self.recording.after(voter, event).clock;
                let silence = clock(arrival).since(clock(self.recording.event(heard)));
                let is_recent =
                    heard < arrival.id && silence < self.world.config().election_timeout_min;
                ("denied: heard leader", before.leader == Some(leader) && is_heard && is_recent)
            }
            Some(Denial::VotedFor(other, _)) => (
                "denied: voted",
                (before.term, before.vote) == (request.term, Some(other)) && other != candidate,
            ),
            Some(Denial::LogIsNewer(log)) => {
                ("denied: newer log", before.last == log && request.last_log < log)
            }
            Some(Denial::Abstains) => {
                // A server that lost blocks may still vote for a log that covers the loss.
                let is_short = before.vote_threshold.is_none_or(|end| request.last_log < end);
                ("denied: abstains", before.abstains && is_short)
            }
            None => ("denied: unknown", true),
        }
    }

    pub(super) fn leader_loss(
        &self,
        leader: ServerId,
        term: Term,
        ended: &Event,
        how: LeaderLoss<'_>,
    ) -> CheckResult {
        let before = self.recording.before(leader, ended);
        let after = self.recording.after(leader, ended);
        let members = before.members.as_ref();
        match how {
            LeaderLoss::Crashed => {
                ("leader crashed", matches!(ended.kind, EventKind::Crashed { .. }))
            }
            LeaderLoss::Stopped(expected) => (
                "leader stopped",
                matches!(&ended.kind, EventKind::Stopped(_, reason) if reason == expected),
            ),
            LeaderLoss::LaterTerm(later) => (
                "leader heard a later term",
                later > term && (after.term == later || !after.is_up()),
            ),
            LeaderLoss::Removed => {
                ("leader removed", members.is_some_and(|members| !members.is_voter(leader)))
            }
            LeaderLoss::NoQuorum => {
                // The leader's clock may run fast, which shortens its timeout in world time. Rates
                // are in millionths, and 1 µs is left for rounding.
                let rate = self.world.actions().iter().filter_map(|stamped| match stamped.action {
                    Action::Clock { server, rate } if server == leader => Some(u64::from(rate)),
                    _ => None,
                });
                let rate = rate.max().unwrap_or(0).max(1_000_000);
                let timeout =
                    Span(self.world.config().election_timeout_max.0 * 1_000_000 / rate - 1);

                // The servers that replied within the last election timeout must be no majority.
                let earlier = self.recording.back_from(ended);
                let recent = earlier.take_while(|event| ended.at.since(event.at) < timeout);
                let answered = recent.filter_map(arrived).filter_map(|(from, to, message)| {
                    let is_reply = matches!(
                        message,
                        Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_)
                    );
                    let is_honest = !self.recording.liars.contains(&from);
                    (is_reply && is_honest && (to, message.term()) == (leader, term))
                        .then_some(from)
                });
                let answered: Set<ServerId> = answered.chain([leader]).collect();
                let is_alone = before.lacks_majority(|id| answered.contains(&id));
                ("leader lost its quorum", is_alone || self.recording.liars.contains(&leader))
            }
        }
    }

    fn handover(
        &self,
        leader: ServerId,
        to: ServerId,
        began: &Event,
        outcome: HandoverOutcome,
    ) -> CheckResult {
        let since = self.recording.since(began);
        let candidacy =
            since.iter().any(|event| matches!(reported(event, to), Some(Fact::BecameCandidate(_))));
        let is_request = |event: &&Event| matches!(sent(event), Some((from, receiver, Message::TimeoutNow(_))) if (from, receiver) == (leader, to));
        let last_request = std::iter::once(began).chain(since).rfind(is_request);

        // A leader that removes itself sends `TimeoutNow` without reporting a transfer.
        let was_begun = is_request(&began)
            || matches!(reported(began, leader), Some(Fact::TransferBegan(successor)) if *successor == to);
        let (kind, is_true) = match outcome {
            HandoverOutcome::StoppedRunning => {
                ("handover: successor stopped", candidacy && !self.recording.now(to).runs())
            }
            HandoverOutcome::Unreachable => {
                let arrival = last_request.and_then(|request| self.recording.arrival(request));
                ("handover: unreachable", !candidacy && arrival.is_none())
            }
            HandoverOutcome::TimedOut => {
                let mut facts = since.iter().filter_map(|event| reported(event, leader));
                let gave_up = facts.any(|fact| matches!(fact, Fact::TransferGivenUp(_)));
                ("handover: timed out", !candidacy && gave_up)
            }
        };
        (kind, is_true && was_begun)
    }
}
