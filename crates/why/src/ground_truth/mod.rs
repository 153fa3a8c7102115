//! Tests that every fact stated by `why` is true, by asking questions at random moments of swarm
//! (randomized fault) runs and comparing the facts with a [`Recording`].
//!
//! The recording holds each server's real state after every turn, which `why` never sees, and the
//! checks share no code with `why`'s searches. Half of the questions use a trace that has discarded
//! all but its latest events. `WHY_SEEDS=100..2000` checks other seeds, and `--nocapture` prints
//! the counts.

mod block;
mod decision;
mod election;
mod extension;
mod membership;
mod network;
mod read;
mod recorded_run;
mod recording;
mod removed_leader;
mod replication;
mod request;
mod server;

use super::context::ExplainContext;
use super::facts::AnyFact;
use super::{Question, Reason, explain};
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{Index, Map, Rule, Rules, ServerId};
use raftbank_bank::client::Status;
use raftbank_bank::server::Fact;
use raftbank_sim::sim::{World, swarm};
use raftbank_sim::trace::{Event, EventId, EventKind, Trace};
use rand::RngExt;
use rand::seq::IndexedRandom;
use recording::Recording;
use std::cell::RefCell;
use std::ops::Range;
use test_effort::{effort, on_all_cores};

/// The number of runs in which every common kind of fact is stated.
const FULL_RUNS: u64 = 256;

/// The expected number of evenly spread question times in a run. Up to as many again follow right
/// after faults and changes of members, and one follows each step of a repair.
const MOMENTS: u32 = 25;

/// An id after that of every event, for searches that run up to the present.
const NOW: EventId = EventId(u64::MAX);

/// The result of a check: the fact's kind, and whether the fact is true.
type CheckResult = (&'static str, bool);

/// The ground truth for a question: the recording, and the world at that moment.
struct GroundTruth<'a> {
    recording: &'a Recording,
    world: &'a World,
    /// The trace, possibly truncated, from which the question is answered.
    trace: &'a Trace,
}

#[derive(Default)]
struct Report {
    moments: u64,
    questions: u64,
    facts: Map<&'static str, u64>,
    /// The number of false facts of each kind, and the first of them.
    errors: Map<&'static str, (u64, String)>,
}

impl Report {
    fn merge(mut self, later: Self) -> Self {
        self.moments += later.moments;
        self.questions += later.questions;
        for (kind, count) in later.facts {
            *self.facts.entry(kind).or_default() += count;
        }
        for (kind, (count, first)) in later.errors {
            self.errors.entry(kind).or_insert_with(|| (0, first)).0 += count;
        }
        self
    }
}

#[test]
fn every_stated_fact_is_true() {
    let seeds = seeds(effort(8, FULL_RUNS));
    let is_full = seeds.end.saturating_sub(seeds.start) >= FULL_RUNS;
    let Report { moments, questions, facts, errors } =
        on_all_cores(seeds, check_run).into_iter().fold(Report::default(), Report::merge);
    let total: u64 = facts.values().sum();
    println!("{moments} moments, {questions} questions, {total} facts: {facts:#?}");
    let errors: Vec<String> =
        errors.iter().map(|(kind, (count, first))| format!("{count} × {kind}: {first}")).collect();
    assert!(errors.is_empty(), "false facts:\n{}", errors.join("\n\n"));
    if !is_full {
        assert!(facts.len() >= 10, "only these kinds were stated: {facts:?}");
        return;
    }
    assert!(moments >= 2_000, "only {moments} moments");
    // `KINDS` omits the kinds that occur in only a few runs per hundred. They are still checked.
    let kinds = [
        network::KINDS,
        server::KINDS,
        election::KINDS,
        extension::KINDS,
        block::KINDS,
        replication::KINDS,
        request::KINDS,
        read::KINDS,
    ];
    let missing: Vec<_> =
        kinds.concat().into_iter().filter(|kind| !facts.contains_key(kind)).collect();
    assert!(missing.is_empty(), "never stated: {missing:?}");
}

/// Returns the seeds in `WHY_SEEDS`, or else this many.
fn seeds(usual: u64) -> Range<u64> {
    std::env::var("WHY_SEEDS").map_or(0..usual, |text| {
        let (first, end) = text.split_once("..").expect("WHY_SEEDS is FIRST..END");
        first.parse().expect("a seed")..end.parse().expect("a seed")
    })
}

/// Chooses the rules for a seed. The swarm itself damages disks in a quarter of the runs with
/// default rules, and makes servers lie in half of the runs with signatures.
fn rules(seed: u64) -> Rules {
    // Of every 16 seeds, two have signatures, and three lack one extension or both.
    match seed % 16 {
        3 | 11 => Rules::ALL_ON.with(Rule::Signatures),
        5 => Rules::ALL_ON.without_extensions(),
        7 => Rules::ALL_ON.without(Rule::PreVote),
        15 => Rules::ALL_ON.without(Rule::CheckQuorum),
        _ => Rules::ALL_ON,
    }
}

/// Replays the swarm run of a seed turn by turn, recording each, and asks questions after some.
fn check_run(seed: u64) -> Report {
    let report = RefCell::new(Report::default());
    let run = swarm::sample(seed, rules(seed));
    let mut rng = stream(seed, "questions");
    let pace = u32::try_from(run.steps).expect("a swarm run is short") / MOMENTS + 1;
    let mut replay = run.replay().expect("a sampled run can be replayed");
    let mut recording = Recording::new(replay.simulation());
    let mut fault_moments_left = MOMENTS;
    loop {
        let is_over = replay.advance_once().expect("a sampled run can be replayed");
        let events = recording.record(replay.simulation());

        // Faults and repairs lead to short-lived states, which evenly spread questions would miss.
        let is_fault = events.iter().any(is_fault);
        let mut actions = events.iter().filter_map(recording::action);
        let is_repair = actions.any(|action| recording::under_repair(action).is_some());
        let follows_fault = is_fault && fault_moments_left > 0 && rng.random_ratio(1, 3);
        if follows_fault || is_repair || rng.random_ratio(1, pace) {
            fault_moments_left -= u32::from(follows_fault);
            let world = replay.simulation().world();
            let trace = replay.simulation().trace();
            let truth = GroundTruth { recording: &recording, world, trace };
            check_moment(&truth, &mut rng, &report);
        }
        if is_over {
            return report.into_inner();
        }
    }
}

/// Whether an event starts a rare, short-lived state that is worth asking about at once.
fn is_fault(event: &Event) -> bool {
    membership::adopts_members(event)
        || matches!(
            event.kind,
            EventKind::Stopped(..)
                | EventKind::Server(
                    _,
                    Fact::Recovered { .. }
                        | Fact::Truncated(_)
                        | Fact::BlockRefused { .. }
                        | Fact::TransferGivenUp(_)
                )
        )
}

/// Asks questions about the present moment, and checks every fact that the answers state.
fn check_moment(truth: &GroundTruth<'_>, rng: &mut Rng, report: &RefCell<Report>) {
    // Half of the questions only get a copy of the trace with its latest 4 to 2,048 events.
    let trace = truth.trace;
    let kept = 1_u64 << rng.random_range(2..12);
    let first = EventId(trace.last_id().0.saturating_sub(kept).max(trace.forgotten()));
    let mut short = Trace::starting_after(usize::MAX, first);
    trace.after(first).for_each(|event| short.push(event.clone()));
    report.borrow_mut().moments += 1;
    for question in questions(truth, rng) {
        let trace = if rng.random() { trace } else { &short };
        GroundTruth { trace, ..*truth }.check_answer(&question, report);
    }
}

/// Draws questions of every kind, with a preference for blocks that servers have lost.
fn questions(truth: &GroundTruth<'_>, rng: &mut Rng) -> Vec<Question> {
    let servers: Vec<ServerId> = truth.world.nodes().map(|(id, _)| id).collect();
    let top = servers.iter().map(|id| truth.recording.now(*id).last.index.0).max().unwrap_or(0);
    let mut questions = vec![Question::NoLeader];
    for &server in &servers {
        let state = truth.recording.now(server);
        let candidate = *servers.choose(rng).expect("a cluster has servers");
        let heights = [state.last.index.0 + 1, rng.random_range(top.saturating_sub(4)..=top + 1)];
        questions.extend([Question::Server(server), Question::Vote { voter: server, candidate }]);
        questions.extend(heights.map(|height| Question::Block { server, height: Index(height) }));
    }
    let blocks: Vec<_> = truth.recording.first_saved.keys().map(|(hash, _)| hash).collect();
    questions.extend(blocks.choose(rng).map(|hash| Question::Hash(hash.to_string())));
    let requests = truth.world.clients().flat_map(|client| client.requests());
    let (pending, done): (Vec<_>, Vec<_>) =
        requests.partition(|state| state.status == Status::Pending);
    // Pending requests are drawn four times as often as answered ones.
    for group in [&pending, &pending, &pending, &pending, &done] {
        questions.extend(group.choose(rng).map(|state| Question::Request(state.request.id)));
    }
    questions
}

impl GroundTruth<'_> {
    /// Asks one question, and checks every fact and claim in its answer.
    fn check_answer(&self, question: &Question, report: &RefCell<Report>) {
        let Self { world, trace, .. } = *self;
        let note = |(kind, is_true): CheckResult, words: &dyn Fn() -> String| {
            let mut report = report.borrow_mut();
            *report.facts.entry(kind).or_default() += 1;
            if !is_true {
                let (seed, events) = (world.seed(), trace.forgotten()..=trace.last_id().0);
                let describe =
                    || format!("seed {seed}, events {events:?}, why {question}: {}", words());
                report.errors.entry(kind).or_insert_with(|| (0, describe())).0 += 1;
            }
        };

        // `why` shows each fact to the observer before it puts the fact into words.
        let observer = |fact: &AnyFact<'_>| {
            note(self.check(fact), &|| {
                let Reason { text, moments, .. } = fact.reason(world.now());
                format!("{text} {moments:?}")
            });
        };
        let view = world.view();
        let context = ExplainContext::new(world, trace, &view);
        let answer = explain(&ExplainContext { observer: &observer, ..context }, question);
        for result in self.claims(question, &answer) {
            note(result, &|| answer.to_string());
        }
        report.borrow_mut().questions += 1;
    }

    /// Whether the trace has discarded events, which justifies a "cannot tell".
    fn has_forgotten(&self) -> bool {
        self.trace.forgotten() > 0
    }

    fn check(&self, fact: &AnyFact<'_>) -> CheckResult {
        match fact {
            AnyFact::Network(fact) => self.network(fact),
            AnyFact::Server(fact) => self.server(fact),
            AnyFact::Disk(fact) => self.disk(fact),
            AnyFact::Election(fact) => self.election(fact),
            AnyFact::Extension(fact) => self.extension(fact),
            AnyFact::Block(fact) => self.block(fact),
            AnyFact::Replication(fact) => self.replication(fact),
            AnyFact::Request(fact) => self.request(fact),
            AnyFact::Read(fact) => self.read(fact),
        }
    }
}
