//! Tests of *Find a failure*: the worker's messages, the replays and the sidebar's text.

use super::*;
use crate::features::timeline::Track;
use crate::model::rerun::Rerun;
use crate::testing::{act, new_simulation, play, run_ms};
use raftbank_bank::base::{Rule, Rules, Span};
use raftbank_sim::sim::{Action, Simulation, Trick};
use std::assert_matches;

fn without(rules: &[Rule]) -> Config {
    let rules = rules.iter().fold(Rules::ALL_ON, |rules, rule| rules.without(*rule));
    Config { rules, ..Config::default() }
}

/// Replays `run` and records it as the search's failure, as the runtime does.
fn finish(search: &mut Search, seed: u64, actions_before: usize, run: Run) {
    let mut retry = retry(&run);
    while !retry.as_mut().is_none_or(Rerun::advance) {}
    let mut found = History::replay(run).unwrap();
    while !found.advance(u64::MAX).unwrap() {}
    search.finish(seed, actions_before, found.into_history(), retry);
}

fn view_of(search: &mut Search, tab: SearchTab) -> Rc<View> {
    search.failure.as_mut().unwrap().open(tab).unwrap().view.clone()
}

fn button_names(view: &View) -> Vec<&str> {
    view.footer.buttons.iter().map(|way| way.name.as_str()).collect()
}

fn with_leader(config: Config) -> (Simulation, String) {
    let mut simulation = new_simulation(config, 1);
    run_ms(&mut simulation, 2_000);
    let leader = simulation.world().leader().expect("a leader is elected by now").to_string();
    (simulation, leader)
}

#[test]
fn a_found_failure_is_listed_and_disappears_with_the_rule_on() {
    let mut search = Search::new(without(&[Rule::Verification]), 500);
    let mut messages = Vec::new();
    work(&search.request(), &mut |message| messages.push(message));
    assert_eq!(messages[0], Message::Status(Status::Searching(0)));
    let Some(Message::Found(seed, before, run)) = messages.pop() else { panic!("nothing found") };
    let run = Run::from_json(&run).unwrap();
    finish(&mut search, seed, before, run.clone());

    let tabs = |search: &Search| {
        Vec::from_iter(search.failure.iter().flat_map(Failure::tabs).map(|tab| tab.1))
    };
    let view = view_of(&mut search, SearchTab::Failure);
    assert_eq!(tabs(&search), ["Your run", "The failure"]);
    assert!(view.headline.ends_with("has accepted an invalid block."), "{}", view.headline);
    assert!(view.heading.starts_with(&format!("Run {},", seed - 499)), "{}", view.heading);
    assert_eq!(view.steps.len(), run.actions.len());
    assert!(view.steps.iter().any(|step| step.title.starts_with("A block is altered")), "{view:?}");
    assert_eq!(view.violation.as_ref().map(|step| step.at), Some(run.until));
    assert_eq!(button_names(&view), ["Try with the rule on", "Watch it break"]);

    let retry = view_of(&mut search, SearchTab::Retry);
    assert_eq!(tabs(&search), ["Your run", "The failure", "With the rule on"]);
    assert_eq!(retry.headline, "With the rule on, every invariant holds in this run.");
    assert_eq!(retry.violation, None);
}

#[test]
fn steps_describe_consequences_and_skipped_actions() {
    let config = without(&[Rule::StepDown]);
    let (mut simulation, leader) = with_leader(config.clone());
    act(&mut simulation, &format!("crash {leader}"));
    run_ms(&mut simulation, 2_000);
    let mut run = simulation.to_run();
    let mut again = run.actions[0].clone();
    again.at = run.until;
    run.actions.push(again);
    let mut retry = retry(&run).unwrap();
    while !retry.advance() {}

    let view = Search::new(config, 0).view_of_retry(&retry);
    let next = retry.history.tip().world().leader().expect("another server leads");
    let about = format!("It was leading. Then {next} is elected, and block\u{a0}2 is committed.");
    assert_eq!((&view.steps[0].about, view.steps[0].is_skipped), (&about, false));
    let about = format!("Not possible now: {leader} is down.");
    assert_eq!((&view.steps[1].about, view.steps[1].is_skipped), (&about, true));
    assert_eq!(view.heading, "The same actions, but one was skipped");
}

#[test]
fn an_undecided_invariant_is_not_said_to_hold_with_the_rule_on() {
    let open = "Carol: transfer Bob 2 via S1; Bob: transfer Carol 2 via S1; ".repeat(8);
    let bank = play(&format!(
        "cluster servers=3 leader=S1 off=read-confirmation,check-quorum; partition S1 | S2 S3; \
         run 1s; Alice: transfer Bob 1 via S2; run until Alice answered; \
         {open}Bob: balance via S1; run 100ms"
    ));
    let run = bank.shown().to_run();
    let mut again = Rerun::new(&run, run.config.rules, run.until).unwrap();
    while !again.advance() {}
    let view = Search::new(without(&[Rule::StepDown]), 0).view_of_retry(&again);
    let expected = "With the rule on, no violation is found, but Linearizability is undecided.";
    assert_eq!(view.headline, expected);
}

#[test]
fn a_violation_with_the_rule_on_is_reported() {
    // No rule protects against Byzantine servers.
    let rules = Rules::ALL_ON.with(Rule::Signatures).without(Rule::PreVote);
    let config = Config { servers: 3, difficulty: 0, rules, ..Config::default() };
    let mut simulation = new_simulation(config.clone(), 1);
    for server in config.server_ids() {
        simulation.act(Action::Lie { server, trick: Some(Trick::TwoChains) }).unwrap();
    }
    for _ in 0..5 {
        run_ms(&mut simulation, 1_000);
        act(&mut simulation, "Alice: transfer Bob 1");
        act(&mut simulation, "Bob: transfer Alice 1");
    }
    let mut search = Search::new(config, 0);
    finish(&mut search, 0, 99, simulation.to_run());
    let view = view_of(&mut search, SearchTab::Retry);
    assert!(
        view.headline.starts_with("An invariant is violated with the rule on, too."),
        "{}",
        view.headline
    );
    assert!(view.violation.is_some());
}

#[test]
fn a_result_notes_changed_settings_and_expires_when_the_user_acts() {
    let usual = without(&[Rule::StepDown]);
    let config = Config { rules: usual.rules.with(Rule::Signatures), ..usual.clone() };
    let (mut simulation, leader) = with_leader(Config { difficulty: 4, ..usual });
    let mut search = Search::new(config, 7);
    finish(&mut search, 7, 0, simulation.to_run());
    let note = &view_of(&mut search, SearchTab::Failure).note;
    assert!(note.contains("fewer hashes") && note.contains("Signatures are off here"), "{note}");

    let replayed = search.failure.as_ref().unwrap().get(SearchTab::Failure).unwrap();
    run_ms(&mut simulation, 100);
    assert!(replayed.describes(simulation.world()));
    act(&mut simulation, &format!("crash {leader}"));
    assert!(!replayed.describes(simulation.world()));
}

#[test]
fn an_empty_result_explains_its_limits() {
    for (off, reason) in [
        (&[][..], "All the rules are on"),
        (&[Rule::PreVote], "not for stalls"),
        (&[Rule::PreVote, Rule::PersistentVote], "may be rare"),
    ] {
        let view = Search { status: Status::Nothing(3), ..Search::new(without(off), 10) }.view();
        assert_eq!(view.headline, "No failure in 2,000 runs. That doesn’t prove there is none.");
        assert!(view.text.contains(reason), "{}", view.text);
        assert!(view.note.starts_with("Seeds 10..2010.") && view.note.contains("3 of the runs"));
        assert_eq!(button_names(&view), ["Search again"]);
    }
}

#[test]
fn progress_has_an_estimate_once_there_are_enough_runs() {
    let meter = |tried, elapsed_ms| {
        let search = Search::new(Config::default(), 0);
        let view = Search { status: Status::Searching(tried), elapsed_ms, ..search }.view();
        assert_eq!(button_names(&view), ["Cancel"]);
        view.meter.map(|meter| (meter.label, meter.time_left, meter.percent)).unwrap()
    };
    assert_eq!(meter(0, 0.0), ("0 of 2,000 runs".to_owned(), String::new(), 0));
    assert_eq!(meter(500, 2_500.0), ("500 of 2,000 runs".into(), "up to 8\u{a0}s left".into(), 25));
}

#[test]
fn the_search_gets_the_network_as_it_is_now() {
    let mut simulation = new_simulation(Config::default(), 1);
    let network =
        raftbank_bank::channel::Settings { delay_max: Span::ms(77), ..Default::default() };
    simulation.act(Action::Network { settings: network }).unwrap();
    assert_eq!(settings(simulation.world()), Config { network, ..Config::default() });
}

#[test]
fn worker_messages_round_trip() {
    let statuses = [
        Status::Searching(3),
        Status::Shrinking(4, 50),
        Status::Nothing(2),
        Status::Bug("two words\nand a line".to_owned()),
        Status::NoWorker,
    ];
    let found = Message::Found(u64::MAX, 7, "{ }".to_owned());
    for message in statuses.map(Message::Status).into_iter().chain([found]) {
        assert_eq!(Message::parse(&message.to_text()), Some(message));
    }
    assert_eq!(Message::parse("found x 1 {}"), None);
}

#[test]
fn invalid_settings_end_in_an_error() {
    let search = Search::new(Config { servers: 0, ..Config::default() }, 0);
    let mut messages = Vec::new();
    work(&search.request(), &mut |message| messages.push(message));
    assert_matches!(&messages[..], [Message::Status(Status::Bug(why))] if why.contains("servers"));
}

#[test]
fn overlapping_step_numbers_on_the_timeline_are_merged() {
    let pins = vec![(0.1, 1), (0.5, 2), (0.5, 3), (0.53, 4), (0.9, 5)];
    let track = Track { pins, ..Track::default() };
    let labels = |width| Vec::from_iter(track.pin_labels(width).iter().map(|pin| pin.text()));
    assert_eq!(labels(1000.0), ["1", "2–3", "4", "5"]);
    assert_eq!(labels(200.0), ["1", "2–4", "5"]);
}
