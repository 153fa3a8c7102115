//! Tests that a shared run opens at its moment, with its history, after one replay.

use super::browser::Site;
use crate::features::sidebar::imported_run::Origin;
use crate::runtime::session::load::TURNS_PER_SLICE;
use crate::runtime::session::{OpenMode, Session};
use raftbank_bank::base::{Span, Time};
use raftbank_scenario::{Scenario, play_exactly};
use raftbank_sim::sim::Run;
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::run::Stamp;

const SCENARIO: &str = "cluster leader=S1 difficulty=2\nload 20/s\nrun 8s\ncrash S1\n\
                        Alice: transfer Bob 1\nrun 1s\nrestart S1\nrun 1s";

/// Returns the scenario's run, with its seal.
fn sealed_run() -> Run {
    let run = play_exactly(&Scenario::parse(SCENARIO).unwrap()).unwrap().1.to_run();
    let mut replay = run.clone().replay_sealing().unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    Run { seal: replay.seal(), ..run }
}

/// Opens a run at a moment. Returns the session, and the number of slices that it took.
fn open(mut run: Run, from: Option<Stamp>) -> (Session, usize) {
    run.initial_view.from = from;
    let mut session = Site::with_bank().open();
    let mut load = session.load(run, OpenMode::Import(Origin::Link)).unwrap();
    let slices = std::iter::from_fn(|| load.advance().unwrap()).count();
    session.show_loaded(load).unwrap();
    (session, slices)
}

fn assert_is_history_of(session: &Session, run: Run) {
    let mut replay = History::replay(run).unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    let facts = |history: &History| {
        let checkpoints = Vec::from_iter(history.checkpoints().iter().map(|kept| kept.turn()));
        let indexes = (history.marks(), history.leader_spans(), history.roles(), history.dropped());
        (history.tip().to_run().to_json(), checkpoints, format!("{indexes:?}"))
    };
    assert!(facts(session.run.branches.viewed().history()) == facts(&replay.into_history()));
}

#[test]
fn a_run_opens_at_any_moment_after_one_replay() {
    let run = sealed_run();
    let (session, slices_to_end) = open(run.clone(), None);
    assert_is_history_of(&session, run.clone());
    assert!(session.run.branches.viewed().history().checkpoints().iter().len() > 1);
    let one_replay = (run.steps as usize).div_ceil(TURNS_PER_SLICE as usize) + run.actions.len();
    assert!(slices_to_end <= one_replay, "{slices_to_end} slices for {} steps", run.steps);

    let of_actions =
        run.actions.iter().map(|action| Stamp { at: action.at, after_steps: action.after_steps });
    let ends = [(Time::ZERO, 0), (run.until, run.steps)];
    for from in of_actions.chain(ends.map(|(at, after_steps)| Stamp { at, after_steps })) {
        let (session, slices) = open(run.clone(), Some(from));
        let (before, rest) = run.clone().split_at(from);
        assert_is_history_of(&session, before);
        assert_eq!(session.run.script.steps, rest, "{from:?}");
        assert!(slices <= slices_to_end + 5, "{slices} slices to {from:?}");
    }
}

#[test]
fn a_moment_that_is_not_in_the_run_opens_its_end() {
    let run = sealed_run();
    let too_early = Stamp { at: Time::ZERO + Span::ms(1), after_steps: run.steps / 2 };
    assert_is_history_of(&open(run.clone(), Some(too_early)).0, run);
}
