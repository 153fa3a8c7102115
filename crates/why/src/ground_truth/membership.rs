//! Checks what answers say about members, votes and the first timeout, during changes of members.
//!
//! Most of these claims are in headlines, which are no typed facts, so the checks read the words.
//! The test demands that each kind of claim occurs, and so notices if one is reworded.

use super::recorded_run::RecordedRun;
use super::recording::reported;
use super::{CheckResult, GroundTruth, Report};
use crate::{Answer, Question};
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{Endpoint, Membership, Rules, ServerId, Span, Time};
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::Fact;
use raftbank_raft::Role;
use raftbank_sim::sim::{Action, Config, World};
use raftbank_sim::trace::{Event, EventKind};
use rand::RngExt;
use rand::seq::IndexedRandom;
use std::cell::RefCell;
use test_effort::{effort, on_all_cores};

const KINDS: &[&str] = &[
    "said: no member",
    "said: no vote",
    "said: removed",
    "said: voter",
    "said: leaving",
    "said: starts no election",
    "said: first timeout",
    "said: recovered",
    "outsider campaigns",
    "slow mining",
    "unanswered leader",
];

/// The number of simulation turns that a run lasts after its first election.
const TURNS: u32 = 300;

#[test]
fn answers_are_true_during_changes_of_members() {
    let reports = on_all_cores(super::seeds(effort(40, 1_000)), check_changes);
    let Report { facts, errors, .. } = reports.into_iter().fold(Report::default(), Report::merge);
    assert!(errors.is_empty(), "{errors:#?}");
    let missing = Vec::from_iter(KINDS.iter().filter(|kind| !facts.contains_key(*kind)));
    assert!(missing.is_empty(), "never stated: {missing:?}");
}

/// Changes the members of a small bank amid faults, and asks whenever a server's state has changed.
fn check_changes(seed: u64) -> Report {
    let mut rng = stream(seed, "changes");
    // Every other run has the rules of the page's first bank.
    let rules =
        if seed.is_multiple_of(2) { Rules::ALL_ON.without_extensions() } else { Rules::ALL_ON };
    let servers = rng.random_range(3..=4);
    let mut config = Config { servers, spares: 1, difficulty: 0, rules, ..Config::default() };
    // In a few, each step of a change takes long to mine.
    if seed.is_multiple_of(7) {
        config.difficulty = 6;
        config.attempts_per_second = 100;
    }
    let mut run = RecordedRun::new(config, seed);
    run.wait(Span::secs(1));

    let report = RefCell::new(Report::default());
    let mut has_changed_members = false;
    for _ in 0..TURNS {
        let known = run.recording.events.len();
        // A fault does most harm just after a server has adopted a membership.
        let acts = rng.random_ratio(1, if has_changed_members { 2 } else { 10 });
        match acts.then(|| action(run.simulation.world(), &mut rng)).flatten() {
            Some(action) => run.act(action),
            None => run.step(),
        }
        let events = &run.recording.events[known..];
        has_changed_members = events.iter().any(adopts_members);
        if events.iter().any(|event| event.kind.server().is_some()) {
            let servers = ServerId::first(servers).map(Question::Server);
            for question in servers.chain([Question::NoLeader]) {
                run.truth().check_answer(&question, &report);
            }
        }
    }
    report.into_inner()
}

/// Draws a change of one server's seat, a fault, or the end of one.
fn action(world: &World, rng: &mut Rng) -> Option<Action> {
    let servers = Vec::from_iter(world.nodes().map(|(id, _)| id));
    let (server, other) = (*servers.choose(rng)?, *servers.choose(rng)?);
    let action = match rng.random_range(0..8) {
        0..3 => {
            let members = world.server(world.leader()?)?.raft().membership();
            let seat = [Seat::Outsider, Seat::Learner, Seat::Voter].choose(rng)?;
            Action::Members { membership: seat.given_to(server, members)? }
        }
        3 => Action::Crash { server },
        4 => Action::Cut { from: Endpoint::Server(server), to: Endpoint::Server(other) },
        5 => Action::Heal,
        _ => {
            Action::Restart { server: servers.into_iter().find(|id| world.server(*id).is_none())? }
        }
    };
    world.check(&action).is_ok().then_some(action)
}

pub(super) fn adopts_members(event: &Event) -> bool {
    matches!(event.kind, EventKind::Server(_, Fact::MembershipChanged(_)))
}

impl GroundTruth<'_> {
    /// Checks each claim of these kinds that an answer makes.
    pub(super) fn claims(&self, question: &Question, answer: &Answer) -> Vec<CheckResult> {
        let text = answer.to_string();
        let mut results = Vec::new();
        for (id, _) in self.world.nodes() {
            let says = |words: &str| text.contains(&format!("{id}{words}"));
            // In the answer about a server, "it" is that server.
            let says_of_it =
                |words: &str| *question == Question::Server(id) && text.contains(words);
            let is_subject =
                |words: &str| *question == Question::Server(id) && answer.headline.contains(words);
            let is_outside = self.memberships().all(|members| !members.contains(id));
            if says(" is not a member") || says_of_it("It is not a member") {
                results.push(("said: no member", is_outside));
            }
            if says(" was removed from the cluster") {
                let was_member = self.recording.memberships.values().any(|old| old.contains(id));
                results.push(("said: removed", is_outside && was_member));
            }
            let is_voter = self.memberships().any(|members| members.is_voter(id));
            let has_no_vote = is_subject("has no vote")
                || says(" is a learner, which does not vote")
                || says_of_it("It is a learner, which does not vote");
            if has_no_vote && !self.recording.now(id).abstains {
                results.push(("said: no vote", !is_voter));
            }
            if says(" is a voter") {
                results.push(("said: voter", self.committed_members().is_voter(id)));
            }
            if says(" is being removed") {
                let own = self.recording.now(id).members.as_ref();
                let is_true = own.is_some_and(|own| !own.contains(id));
                results.push(("said: leaving", is_true && self.committed_members().contains(id)));
            }
            if says_of_it("It starts no election") {
                results.push(("said: starts no election", self.timeout(id).is_none()));
            }
            if says("'s will be the first") || says(" times out first") {
                let first = self.world.nodes().filter_map(|(id, _)| self.timeout(id)).min();
                results.push(("said: first timeout", self.timeout(id) == first));
            }
            if says_of_it("It recovered from its disk") {
                let events = self.recording.events.iter();
                let mut starts = events
                    .filter(|event| matches!(reported(event, id), Some(Fact::Recovered { .. })));
                results.push(("said: recovered", starts.nth(1).is_some()));
            }
        }
        results
    }

    /// Whether a seat is no lower than a membership that certainly counts gives a server, and no
    /// higher than the committed one or some running server's does.
    pub(super) fn may_have_seat(&self, id: ServerId, seat: Seat) -> bool {
        let own = self.world.nodes().filter_map(|(id, _)| self.recording.now(id).members.as_ref());
        self.memberships().all(|members| Seat::of(id, members) <= seat)
            && own.chain([self.committed_members()]).any(|members| Seat::of(id, members) == seat)
    }

    fn committed_members(&self) -> &Membership {
        self.recording.memberships.values().next_back().expect("there is a first membership")
    }

    /// Iterates over the memberships that certainly count: the committed one, and that of a leader
    /// of the latest term that any server has reached.
    fn memberships(&self) -> impl Iterator<Item = &Membership> {
        let latest = self.recording.latest_term;
        let states = self.world.nodes().map(|(id, _)| self.recording.now(id));
        let leaders =
            states.filter(move |state| state.role == Some(Role::Leader) && state.term == latest);
        leaders.filter_map(|leader| leader.members.as_ref()).chain([self.committed_members()])
    }

    /// Returns the time at which a running server's election timeout is due.
    pub(super) fn timeout(&self, id: ServerId) -> Option<Time> {
        let node = self.world.node(id).filter(|node| !node.is_paused())?;
        Some(node.clock().world(node.server()?.raft().election_timer()?.deadline))
    }
}
