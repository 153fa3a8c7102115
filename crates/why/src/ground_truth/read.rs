//! Checks each [`ReadFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.

use super::recording::{State, arrived, reported, sent};
use super::{CheckResult, GroundTruth};
use crate::facts::{Awaited, HeldOutput, ReadFact, ReadLoss, RoleChange};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, ReadStage, Role};
use raftbank_sim::trace::Event;

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &["read waits: majority", "read waits: read index"];

impl GroundTruth<'_> {
    pub(super) fn read(&self, fact: &ReadFact<'_>) -> CheckResult {
        let recording = self.recording;
        match *fact {
            ReadFact::Lost { id, server, loss } => self.read_loss(id, server, loss),
            ReadFact::HandedOver { from, to, term, candidacy } => {
                let cause = recording.cause(candidacy).and_then(arrived);
                let was_asked = cause.is_some_and(|(sender, receiver, message)| {
                    (Endpoint::Server(sender), receiver) == (from, to)
                        && matches!(message, Message::TimeoutNow(_))
                });
                let fact = reported(candidacy, to);
                let campaigns = matches!(fact, Some(Fact::BecameCandidate(its)) if *its == term);
                ("read: handover", was_asked && campaigns)
            }
            ReadFact::Relayed { id, server, to, relayed } => {
                let is_relay = matches!(
                    reported(relayed, server),
                    Some(Fact::Relayed(request, leader)) if (*request, *leader) == (id, to)
                );
                ("read: relayed", is_relay && recording.before(server, relayed).abstains)
            }
            ReadFact::Unsent { server, output } => {
                let is_true = recording.now(server).is_persisting && !self.has_sent(server, output);
                ("read: unsent", is_true)
            }
            ReadFact::Leg { id, server, phase } => {
                // A phase is a period of waiting for one thing. `Leg` claims that wait for the
                // whole phase, and `Waited` only for its start.
                let awaited = phase.awaited;
                let mut states =
                    recording.states(subject(server, awaited), phase.from, phase.until);
                (kind(awaited), states.all(|state| shows(state, id, awaited)))
            }
            ReadFact::Waited { id, server, phase } => {
                let state = recording.after(subject(server, phase.awaited), phase.from);
                (kind(phase.awaited), shows(state, id, phase.awaited))
            }
        }
    }

    pub(super) fn read_loss(
        &self,
        id: RequestId,
        server: ServerId,
        loss: ReadLoss<'_>,
    ) -> CheckResult {
        let recording = self.recording;
        let has_it = |state: &State| state.reads.contains_key(&id) || state.queue.contains(&id);
        match loss {
            ReadLoss::WentDown(ended) => (
                "read lost: went down",
                recording.goes_down(server, ended) && has_it(recording.before(server, ended)),
            ),
            ReadLoss::NoRoom(got) => {
                let before = recording.before(server, got);
                let is_full = before.queue.len() >= self.world.setup().limits.mempool;
                ("read lost: no room", before.leader.is_none() && is_full && !has_it(before))
            }
            ReadLoss::Aborted { change, how, leader } => {
                let before = recording.before(server, change);
                // Raft takes the stage from an aborted read, and only aborts unconfirmed ones.
                let was_unconfirmed = matches!(
                    before.read_stage(id),
                    Some(ReadStage::Waiting(_) | ReadStage::InRound(_) | ReadStage::PassedOn(_))
                );
                let is_aborted = recording.after(server, change).read_stage(id).is_none();
                let is_as_stated = before.leader == Some(leader)
                    && is_change(before, reported(change, server), how);
                ("read lost: aborted", was_unconfirmed && is_aborted && is_as_stated)
            }
            ReadLoss::TimedOut { started, timeout } => {
                // The read must have lasted for the whole timeout, by the server's own clock.
                let start = recording.after(server, started);
                let mut states = recording.states(server, started, None);
                let gone = states.find(|state| !state.reads.contains_key(&id));
                let is_late = |gone: &State| gone.is_up() && gone.clock >= start.clock + timeout;
                ("read lost: timed out", gone.is_some_and(is_late))
            }
        }
    }

    /// True if a server has sent output that is said to wait for its disk.
    fn has_sent(&self, server: ServerId, output: HeldOutput<'_>) -> bool {
        let events: &[Event] = match output {
            HeldOutput::Reply { arrival, .. } | HeldOutput::Acknowledgement { arrival, .. } => {
                self.recording.since(arrival)
            }
            _ => &self.recording.events,
        };
        let mut own = events.iter().filter_map(sent).filter(|(from, ..)| *from == server);
        own.any(|(_, to, message)| match (output, message) {
            (HeldOutput::Request { leader, request }, Message::ReadIndex(asked)) => {
                to == leader && *asked == request
            }
            (HeldOutput::Reply { follower, request, .. }, Message::ReadIndexReply(reply)) => {
                (to, reply.id, reply.incarnation) == (follower, request.id, request.incarnation)
            }
            (HeldOutput::Heartbeats { term, round }, Message::AppendEntries(append)) => {
                append.term == term && append.round >= round
            }
            (
                HeldOutput::Acknowledgement { leader, term, round, .. },
                Message::AppendEntriesReply(reply),
            ) => to == leader && reply.term == term && reply.round >= round,
            _ => false,
        })
    }
}

/// Returns the server whose state shows what a balance check at `server` waits for.
pub(super) fn subject(server: ServerId, awaited: Awaited) -> ServerId {
    match awaited {
        Awaited::OwnCommit(other) | Awaited::Disk(other) => other,
        Awaited::Leader | Awaited::Majority | Awaited::ReadIndex(_) | Awaited::Blocks => server,
    }
}

/// True if the state of the [`subject`] agrees with what a balance check is said to wait for.
pub(super) fn shows(state: &State, id: RequestId, awaited: Awaited) -> bool {
    match awaited {
        Awaited::Leader => state.leader.is_none() && state.queue.contains(&id),
        Awaited::OwnCommit(_) => {
            let mut committed = state.log.iter().filter(|block| block.height() <= state.commit);
            state.role == Some(Role::Leader) && committed.all(|block| block.term() < state.term)
        }
        Awaited::Disk(_) => state.is_persisting,
        Awaited::Majority | Awaited::ReadIndex(_) => state.reads.contains_key(&id),
        Awaited::Blocks => matches!(state.read_stage(id), Some(ReadStage::Confirmed(_))),
    }
}

fn kind(awaited: Awaited) -> &'static str {
    match awaited {
        Awaited::Leader => "read waits: leader",
        Awaited::OwnCommit(_) => "read waits: own commit",
        Awaited::Disk(_) => "read waits: disk",
        Awaited::Majority => "read waits: majority",
        Awaited::ReadIndex(_) => "read waits: read index",
        Awaited::Blocks => "read waits: blocks",
    }
}

/// True if a server in the state `before` reports this change.
fn is_change(before: &State, reported: Option<&Fact>, how: RoleChange) -> bool {
    match (how, reported) {
        (RoleChange::LaterTerm(term), Some(Fact::BecameFollower(its, _))) => {
            *its == term && before.term < term
        }
        (RoleChange::SteppedDown, Some(Fact::BecameFollower(its, _))) => before.leads(*its),
        (RoleChange::PreVote, Some(Fact::BecamePreCandidate(_))) => true,
        (RoleChange::Candidacy(term), Some(Fact::BecameCandidate(its))) => *its == term,
        _ => false,
    }
}
