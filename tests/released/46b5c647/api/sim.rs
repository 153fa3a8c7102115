//! A caller of `raftbank-sim`.

use raftbank_bank::base::verdict::Verdict;
use raftbank_bank::base::{AccountId, Rule, Rules, ServerId, Span};
use raftbank_sim::action::{Action, ActionKind, parse_action};
use raftbank_sim::check::Property;
use raftbank_sim::sim::swarm::{self, FailureKind, Options};
use raftbank_sim::sim::{Config, Disks, Run, RunError, Simulation};
use raftbank_sim::trace::EventKind;

/// Returns a bank whose leader crashed just after Alice sent a payment of 10 to Bob.
fn paid_despite_a_crash() -> Simulation {
    let mut simulation = Simulation::new(Config::default(), 42, Disks::default()).unwrap();
    simulation.run_until(simulation.world().now() + Span::secs(2));
    let leader = simulation.world().leader().unwrap();
    simulation.act(parse_action("Alice: transfer Bob 10").unwrap()).unwrap();
    simulation.act(Action::Crash { server: leader }).unwrap();
    simulation.run_until(simulation.world().now() + Span::secs(5));
    simulation
}

#[test]
fn a_payment_is_checked_and_traced() {
    let simulation = paid_despite_a_crash();
    let checkers = simulation.checkers();
    assert!(checkers.committed().balances().contains(&(AccountId::new(2).unwrap(), 110)));
    assert_eq!(checkers.violations().count(), 0);

    let events = simulation.trace().iter();
    let crashes = events.filter(|event| matches!(event.what, EventKind::Crashed { .. }));
    assert_eq!(crashes.count(), 1);
}

#[test]
fn a_run_is_sealed_and_replayed() -> Result<(), RunError> {
    let mut run = paid_despite_a_crash().to_run();
    let mut sealing = run.clone().replay_sealing()?;
    while !sealing.advance(10_000)? {}
    run.seal = sealing.seal();

    let mut replay = Run::from_json(&run.to_json())?.open()?;
    while !replay.advance(10_000)? {}
    assert_eq!((replay.verdict(), replay.engine_note()), (Verdict::Holds, None));
    Ok(())
}

#[test]
fn an_edit_is_an_edit_whatever_its_key() {
    let edited = ServerId::new(2).unwrap();
    let action = Action::edit(edited, "repair", Some("requested".to_owned()));
    match action.kind() {
        ActionKind::Edit { server, key, value } => {
            assert_eq!((server, key, value), (edited, "repair", Some("requested")));
        }
        other => panic!("{other:?} is not an edit"),
    }
}

#[test]
fn the_swarm_names_the_violated_invariant() {
    let rules = Rules::ALL_ON.without(Rule::ExactlyOnce);
    let options = Options { rules, digest: false, sought: Some(Property::ExactlyOnce) };
    let failure = (0..200).find_map(|seed| swarm::run_with(seed, &options).err()).unwrap();
    assert_eq!(failure.wrong.kind, FailureKind::Broken(Property::ExactlyOnce));
}
