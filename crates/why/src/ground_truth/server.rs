//! Checks each [`ServerFact`] and [`DiskFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.

use super::recording::{action, arrived, is_majority, reported};
use super::{CheckResult, GroundTruth};
use crate::Hindrance;
use crate::facts::{Contact, CrashCause, DiskFact, ServerFact};
use raftbank_bank::base::{Endpoint, Rule, ServerId, Span, Term};
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::Fact;
use raftbank_raft::{Message, Position, RequestVote};
use raftbank_sim::sim::{Action, Down};
use raftbank_sim::trace::{Event, EventKind, StopReason};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "down",
    "crashed by the user",
    "down after an action",
    "paused",
    "hears its leader",
    "follower in silence",
    "learner in silence",
    "contact unknown",
    "last heard",
    "followed",
    "no longer leads",
    "in term since",
    "removed",
    "outsider campaigns",
    "abstains",
    "slow disk",
    "cannot start",
    "lacks blocks",
    "repairing",
    "closed by damage",
];

/// The outcome of restarting a server.
struct Restart {
    /// The reason why it did not start.
    failure: Option<Down>,
    abstains: bool,
}

impl GroundTruth<'_> {
    pub(super) fn server(&self, fact: &ServerFact<'_>) -> CheckResult {
        let recording = self.recording;
        match *fact {
            ServerFact::Down { server, down, ended } => {
                let is_end = |ended: &Event| {
                    let is_how = match (&ended.kind, down) {
                        (EventKind::Crashed { .. }, Down::Crashed) => true,
                        (EventKind::Stopped(_, actual), Down::Stopped(stated)) => actual == stated,
                        _ => false,
                    };
                    is_how && recording.states(server, ended, None).all(|state| !state.is_up())
                };
                ("down", !recording.now(server).is_up() && ended.is_none_or(is_end))
            }
            ServerFact::WentDown { ended, culprit } => self.culprit(ended, culprit),
            ServerFact::Paused { server, since } => {
                let pause = Action::Pause { server };
                let last = recording.events.iter().rfind(|event| action(event) == Some(&pause));
                let is_since = since.is_none_or(|(at, _)| last.is_some_and(|event| event.at == at));
                ("paused", recording.now(server).is_paused && is_since)
            }
            ServerFact::Follows { server, seat, leader, term, contact } => {
                let state = recording.now(server);
                let (kind, is_true) = self.contact(server, seat, (leader, term), contact);
                let follows = (state.leader, state.term) == (Some(leader), term);
                (kind, is_true && follows && self.may_have_seat(server, seat))
            }
            ServerFact::LastHeard { server, leader, heard, timeout_in } => {
                let is_last = arrived(heard).is_some_and(|(.., message)| {
                    self.is_last_heard(server, (leader, message.term()), heard)
                });
                ("last heard", is_last && (timeout_in.is_none() || recording.now(server).runs()))
            }
            ServerFact::Followed { server, leader, term, began } => {
                let state = recording.after(server, began);
                ("followed", (state.leader, state.term) == (Some(leader), term))
            }
            ServerFact::NoLongerLeads { leader, term } => {
                ("no longer leads", !recording.now(leader).leads(term))
            }
            ServerFact::InTermSince { server, event, cause } => {
                let term = recording.now(server).term;
                let is_start = matches!(reported(event, server), Some(Fact::Recovered { .. }))
                    || recording.before(server, event).term < term;
                let mut states = recording.states(server, event, None);
                let stays = states.all(|state| state.is_up() && state.term == term);
                let brings =
                    cause.is_none_or(|cause| recording.turn(cause) == recording.turn(event));
                ("in term since", is_start && stays && brings)
            }
            ServerFact::Removed { server, members, mined, is_abandoned } => {
                // The removal is the committed change after the last one that lists the server.
                let committed: Vec<_> = recording.memberships.iter().collect();
                let last_listed = committed.iter().rposition(|(_, listed)| listed.contains(server));
                let removal = last_listed.and_then(|last| committed.get(last + 1));
                let mines_removal = |event: &Event| {
                    let EventKind::Server(_, Fact::Mined { block, .. }) = &event.kind else {
                        return false;
                    };
                    removal.is_some_and(|(index, _)| block.height() == **index)
                        && recording.commits.contains_key(&block.hash())
                };
                let has_no_sender =
                    self.world.leaders().all(|leader| leader.raft().progress(server).is_none());
                let is_latest = committed.last().is_some_and(|(_, latest)| *latest == members);
                let is_removed = removal.is_some() && is_latest && mined.is_none_or(mines_removal);
                // A removed server is abandoned once no leader replicates to it.
                ("removed", is_removed && is_abandoned == has_no_sender)
            }
            ServerFact::Hindered(hindrance) => self.hindrance(hindrance),
        }
    }

    fn hindrance(&self, hindrance: Hindrance) -> CheckResult {
        let (config, state) = (self.world.config(), self.recording.now(hindrance.server()));
        match hindrance {
            Hindrance::UnansweredLeader { leader } => {
                let passes = |from, to| {
                    self.world
                        .channel()
                        .passes(Endpoint::Server(from), Endpoint::Server(to))
                        .is_ok()
                };
                let hears = |id| {
                    let voter = self.recording.now(id);
                    id == leader || (voter.runs() && voter.term <= state.term && passes(leader, id))
                };
                let is_true = state.leads(state.term)
                    && !state.lacks_majority(hears)
                    && state.lacks_majority(|id| id == leader || (hears(id) && passes(id, leader)));
                ("unanswered leader", is_true && !config.rules.is_on(Rule::CheckQuorum))
            }
            Hindrance::SlowMining { height, average, .. } => {
                let is_next = state.leads(state.term) && state.last.index.next() == height;
                ("slow mining", is_next && average > config.client_timeout)
            }
            Hindrance::Outsider { server, .. } => {
                let campaigns = self.timeout(server).is_some();
                ("outsider campaigns", campaigns && self.may_have_seat(server, Seat::Outsider))
            }
        }
    }

    fn contact(
        &self,
        id: ServerId,
        seat: Seat,
        (leader, term): (ServerId, Term),
        contact: Contact<'_>,
    ) -> CheckResult {
        match contact {
            Contact::Hears(heard) => {
                // The last message must be recent, and nothing may block the next one.
                let leading = self.recording.now(leader);
                let link =
                    self.world.channel().passes(Endpoint::Server(leader), Endpoint::Server(id));
                let is_true = self.is_last_heard(id, (leader, term), heard)
                    && self.world.now().since(heard.at) <= self.world.config().election_timeout_max
                    && link.is_ok()
                    && self.recording.now(id).runs()
                    && leading.runs()
                    && leading.leads(term);
                ("hears its leader", is_true)
            }
            Contact::Silent(heard) => {
                let kind = if seat == Seat::Learner {
                    "learner in silence"
                } else {
                    "follower in silence"
                };
                (kind, self.is_last_heard(id, (leader, term), heard))
            }
            Contact::Unknown => ("contact unknown", self.has_forgotten()),
        }
    }

    fn is_last_heard(&self, id: ServerId, (leader, term): (ServerId, Term), heard: &Event) -> bool {
        let last = self.recording.events.iter().rev().find(|event| {
            matches!(arrived(event), Some((from, to, message @ (Message::AppendEntries(_) | Message::InstallSnapshot(_))))
                if (from, to, message.term()) == (leader, id, term))
        });
        last.is_some_and(|last| last.id == heard.id)
    }

    fn culprit(&self, ended: &Event, culprit: CrashCause<'_>) -> CheckResult {
        let is_cause = |event: &Event| ended.cause == Some(event.id);

        // The world lists only a user's actions. A crash by chaos mode or by a repair is caused by
        // the action that started that mode or repair.
        let by_hand = |event: &Event| {
            let mut actions = self.world.actions().iter();
            actions.any(|stamped| stamped.at == event.at && Some(&stamped.action) == action(event))
        };
        let origin = |event: &Event| self.recording.cause(event).and_then(action);
        let was_up = ended.kind.server().is_some_and(|id| self.recording.before(id, ended).is_up());
        match culprit {
            CrashCause::User(event) => {
                ("crashed by the user", was_up && is_cause(event) && by_hand(event))
            }
            CrashCause::Chaos(event) => (
                "crashed by chaos",
                is_cause(event) && matches!(origin(event), Some(Action::Chaos { .. })),
            ),
            CrashCause::Repair(event) => (
                "crashed by a repair",
                is_cause(event) && origin(event).and_then(Action::repaired) == ended.kind.server(),
            ),
            CrashCause::Action(event, expected) => {
                ("down after an action", is_cause(event) && action(event) == Some(expected))
            }
            CrashCause::Unknown => (
                "went down",
                ended.kind.server().is_some_and(|id| !self.recording.after(id, ended).is_up()),
            ),
        }
    }

    pub(super) fn disk(&self, fact: &DiskFact<'_>) -> CheckResult {
        let abstains = |id: &ServerId| self.recording.now(*id).abstains;
        match fact {
            DiskFact::Abstains { server, lost_end, votes } => {
                let is_short = abstains(server) && self.recording.now(*server).last < *lost_end;
                ("abstains", is_short && self.gets_vote(*server, *lost_end) == *votes)
            }
            DiskFact::Slow { server, sync, usual } => {
                ("slow disk", self.sync_of(*server) == *sync && sync > usual)
            }
            DiskFact::TooSlowToElect { servers } => {
                // An election takes the candidate's sync, a round trip and the voter's sync.
                let config = self.world.config();
                let round_trip = self.world.channel().settings().delay_min.times(2);
                let is_slow = |id: &ServerId| {
                    self.sync_of(*id).times(2) + round_trip >= config.election_timeout_max
                };
                ("too slow to elect", servers.iter().all(is_slow))
            }
            DiskFact::VotesWait { disks, timeout } => (
                "votes wait",
                disks.iter().all(|(server, sync)| self.sync_of(*server) == *sync)
                    && *timeout == self.world.config().election_timeout_max,
            ),
            DiskFact::CopyWithoutVote { server, end, .. } => {
                let now = self.recording.now(*server);
                ("copy without a vote", !now.is_up() || (now.last == *end && !now.abstains))
            }
            DiskFact::UnfinishedChange { server } => {
                let has_record = self.world.disks().servers[server].contains_key("change");
                ("unfinished change", has_record && self.restarted(*server).failure.is_some())
            }
            DiskFact::ForeignChain { server } => {
                ("foreign chain", abstains(server) && self.was_edited(*server))
            }
            DiskFact::CannotStart { server, error } => {
                let failure = Down::Stopped(StopReason::Unreadable(error.clone()));
                let fails = self.restarted(*server).failure == Some(failure);
                ("cannot start", fails && self.was_edited(*server))
            }
            DiskFact::LacksBlocks { server } => {
                ("lacks blocks", self.restarted(*server).abstains && self.was_edited(*server))
            }
            DiskFact::Edited { server, edit, .. } => (
                "edited",
                matches!(edit.action, Action::Edit { server: edited, .. } if edited == *server),
            ),
            DiskFact::Repairing { server, stage } => {
                ("repairing", self.world.repair_stage(*server) == Some(*stage))
            }
            DiskFact::Closed { sound } => {
                // Damage on a server that is down only shows when it is started.
                let is_damaged = |id: &ServerId| {
                    if self.recording.now(*id).is_up() {
                        abstains(id)
                    } else {
                        let restart = self.restarted(*id);
                        restart.failure.is_some() || restart.abstains
                    }
                };
                let is_majority = is_majority(&sound.members, |id| sound.counted.contains(&id));
                ("closed by damage", sound.absent().iter().all(is_damaged) && !is_majority)
            }
            DiskFact::BlockedByAbstainers { servers } => {
                ("blocked by abstainers", servers.iter().all(abstains))
            }
        }
    }

    /// Returns the sync time that was last set for a server's disk.
    fn sync_of(&self, id: ServerId) -> Span {
        let set = self.world.actions().iter().rev().find_map(|stamped| match stamped.action {
            Action::DiskSync { server, sync } if server == id => Some(sync),
            _ => None,
        });
        set.unwrap_or(self.world.config().disk_sync)
    }

    /// Whether a copy of the server grants its vote, in a later term, to a log that ends at
    /// `last_log`.
    fn gets_vote(&self, id: ServerId, last_log: Position) -> bool {
        let mut raft = self.world.server(id).expect("the server is up").raft().clone();
        // Any other server will do as the candidate. `transfer` makes the voter consider the
        // request even if it has just heard from a leader.
        let candidate = ServerId::new(id.number() % 9 + 1).expect("the number is from 1 to 9");
        let request =
            RequestVote { term: raft.term().next(), last_log, pre_vote: false, transfer: true };
        raft.step(candidate, Message::RequestVote(request), self.world.local_time(id));
        raft.vote() == Some(candidate)
    }

    fn was_edited(&self, id: ServerId) -> bool {
        self.world.actions().iter().any(|stamped| match stamped.action {
            Action::Edit { server, .. } | Action::Repair { server } => server == id,
            _ => false,
        })
    }

    /// Restarts a server in a copy of the world.
    fn restarted(&self, server: ServerId) -> Restart {
        let mut world = self.world.clone();
        world.act(Action::Restart { server }).expect("a server that is down can be restarted");
        let failure = world.drain_events().into_iter().find_map(|event| match event.kind {
            EventKind::Stopped(id, reason) if id == server => Some(Down::Stopped(reason)),
            _ => None,
        });
        let abstains = world.server(server).is_some_and(|running| running.raft().is_abstaining());
        Restart { failure, abstains }
    }
}
