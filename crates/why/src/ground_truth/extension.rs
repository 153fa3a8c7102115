//! Checks each [`ExtensionFact`] against the recorded run.
//!
//! An extension may be named only if it is switched on, and the servers' recorded states show what
//! Figure 2 of the paper could not have produced.

use super::recording::{arrived, reported, sent};
use super::{CheckResult, GroundTruth};
use crate::facts::{ExtensionFact, LeaderLoss};
use raftbank_bank::base::{Index, ServerId, Term};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, Role};
use raftbank_sim::trace::Event;

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "pre-vote holds a term",
    "pre-vote was asked",
    "check-quorum is due",
    "check-quorum deposed",
    "check-quorum refused",
    "opening block",
    "leadership transfer",
    "verification",
    "abstaining",
];

impl GroundTruth<'_> {
    pub(super) fn extension(&self, fact: &ExtensionFact<'_>) -> CheckResult {
        let recording = self.recording;
        let (kind, is_true) = match *fact {
            ExtensionFact::TermHeld { server } => {
                ("pre-vote holds a term", recording.now(server).role == Some(Role::PreCandidate))
            }
            ExtensionFact::AskedPreVote { sent: event } => (
                "pre-vote was asked",
                matches!(sent(event), Some((.., Message::RequestVote(request))) if request.pre_vote),
            ),
            ExtensionFact::ChecksQuorum { leader } => {
                ("check-quorum is due", recording.now(leader).role == Some(Role::Leader))
            }
            ExtensionFact::SteppedDown { leader, term, ended } => {
                let after = recording.after(leader, ended);
                let (_, was_alone) = self.leader_loss(leader, term, ended, LeaderLoss::NoQuorum);
                let stayed_in_term = (after.role, after.term) == (Some(Role::Follower), term);
                let led = recording.before(leader, ended).leads(term);
                ("check-quorum deposed", led && stayed_in_term && was_alone)
            }
            ExtensionFact::KeptLeader { voter, arrival } => {
                // The voter knew a leader, and the request changed neither its term nor its vote.
                let before = recording.before(voter, arrival);
                let after = recording.after(voter, arrival);
                let is_unmoved = (before.term, before.vote) == (after.term, after.vote);
                ("check-quorum refused", before.leader.is_some() && is_unmoved)
            }
            ExtensionFact::OpensTerm { height, term } => {
                ("opening block", self.is_first_of_term(height, term))
            }
            ExtensionFact::Transfer { leader, shown_by } => {
                let is_under_way = recording.now(leader).transferee.is_some();
                let is_true = shown_by.map_or(is_under_way, |event| is_transfer(event, leader));
                ("leadership transfer", is_true)
            }
            ExtensionFact::Verified { server, refused } => (
                "verification",
                matches!(reported(refused, server), Some(Fact::BlockRefused { .. })),
            ),
            ExtensionFact::Abstains { server, arrival } => {
                let then = arrival.map(|arrival| recording.before(server, arrival));
                ("abstaining", then.unwrap_or(recording.now(server)).abstains)
            }
        };
        let rules = self.world.config().rules;
        (kind, is_true && fact.rule().is_none_or(|rule| rules.is_on(rule)))
    }

    /// Whether no honest server has begun to mine a block of this term at a lower index.
    fn is_first_of_term(&self, height: Index, term: Term) -> bool {
        let is_earlier = |event: &Event| {
            let Some(miner) = event.kind.server() else { return false };
            matches!(reported(event, miner), Some(Fact::MiningBegan { height: index, .. }) if *index < height)
                && self.recording.after(miner, event).term == term
                && !self.recording.liars.contains(&miner)
        };
        !self.recording.events.iter().any(is_earlier)
    }
}

/// Whether an event is the start of a leader's transfer, or belongs to its `TimeoutNow`.
fn is_transfer(event: &Event, leader: ServerId) -> bool {
    matches!(reported(event, leader), Some(Fact::TransferBegan(_)))
        || matches!(sent(event).or(arrived(event)), Some((from, _, Message::TimeoutNow(_))) if from == leader)
}
