//! Tests of the failure search: it finds short violations when a safety rule is switched off, keeps
//! the given settings, and finds nothing otherwise.

use super::*;
use crate::sim::Simulation;
use raftbank_bank::channel::{DELAY_LONGEST, RATE_HIGHEST, Settings};
use std::assert_matches;

fn without(rule: Rule) -> Config {
    Config { rules: Rules::ALL_ON.without(rule), ..Config::default() }
}

fn find(config: &Config) -> Found {
    let outcome = search(config, 0..1000, &mut |_| {}).expect("the settings are valid");
    outcome.found.expect("one of the seeds fails")
}

fn replay(run: Run) -> Simulation {
    let mut replay = Run::from_json(&run.to_json()).unwrap().replay().unwrap();
    while !replay.advance(u64::MAX).expect("it replays exactly") {}
    replay.into_simulation()
}

#[test]
fn a_failure_keeps_the_settings_and_ends_at_the_violation() {
    let usual = without(Rule::ElectionRestriction);
    let config = Config { servers: 4, clients: 2, opening_balance: 7, ..usual };
    let found = find(&config);
    let Config { difficulty, attempts_per_second, .. } = config;
    assert_eq!(Config { difficulty, attempts_per_second, ..found.run.config.clone() }, config);
    assert!(found.run.disks.is_empty());
    assert!(found.run.actions.len() < found.actions_before);

    let end = replay(found.run.clone());
    let violation =
        end.checkers().violations().find(|violation| violation.property == found.property);
    assert_eq!(violation.expect("the invariant is violated").at, found.run.until);
}

#[test]
fn an_unsaved_vote_is_exposed_in_a_few_actions() {
    let outcome = search(&without(Rule::PersistentVote), 0..200, &mut |_| {}).unwrap();
    let found = outcome.found.expect("a contested election finds it");
    assert_eq!(found.property, Property::OneVote);
    assert!(found.run.actions.len() <= 4, "{:?}", found.run.actions);
}

#[test]
fn a_slow_bank_gets_long_runs() {
    let rules = Rules::ALL_ON.without(Rule::TermIncrease);
    let found = find(&Config { rules, ..Config::original() });
    assert!(found.run.until > Time::ZERO + Config::original().election_timeout_min);
}

#[test]
fn a_signed_bank_gets_a_signed_failure() {
    let rules = Rules::ALL_ON.with(Rule::Signatures).without(Rule::TermIncrease);
    let found = find(&Config { rules, ..Config::default() });
    assert_eq!(found.run.config.rules, rules);
    let end = replay(found.run);
    assert!(end.checkers().violations().any(|violation| violation.property == found.property));
}

#[test]
fn the_seed_of_a_failure_finds_it_again() {
    let config = without(Rule::PersistentLog);
    let found = find(&config);
    let mut last = None;
    let again =
        search(&config, found.seed..found.seed + 1, &mut |progress| last = Some(progress)).unwrap();
    assert_matches!(last, Some(Progress::Shrinking { .. }));
    assert_eq!(again, Outcome { tried: 1, cut_short: 0, found: Some(found) });
}

#[test]
fn nothing_is_found_while_the_safety_rules_are_on() {
    for config in [Config::default(), without(Rule::PreVote)] {
        let mut reports = Vec::new();
        let outcome = search(&config, 50..60, &mut |progress| reports.push(progress));
        assert_eq!(outcome, Ok(Outcome { tried: 10, cut_short: 0, found: None }));
        assert_eq!(reports, Vec::from_iter((0..10).map(|tried| Progress::Searching { tried })));
    }
}

#[test]
fn scaling_down_the_difficulty_keeps_the_mining_time() {
    for (given, expected) in [
        ((12, 102_400), (4, 400)),
        ((24, 102_400), (14, 100)),
        ((24, 100), (24, 100)),
        ((2, 10_000_000), (2, 10_000_000)),
    ] {
        let config =
            Config { difficulty: given.0, attempts_per_second: given.1, ..Config::default() };
        let config = cheaper(&config);
        assert_eq!((config.difficulty, config.attempts_per_second), expected);
        assert_eq!(config.validate(), []);
    }
}

#[test]
fn extreme_settings_are_searched_to_the_end() {
    let usual = Config::default;
    let timers = |min, max, heartbeat_interval| Config {
        election_timeout_min: min,
        election_timeout_max: max,
        heartbeat_interval,
        ..usual()
    };
    let (shortest, longest) = (Span::ms(10), Span::secs(600));
    let network = |network| Config { network, ..usual() };
    for config in [
        Config { servers: 1, clients: 1, opening_balance: 0, ..usual() },
        Config { servers: 9, spares: 8, clients: 8, compact_after: 2, ..usual() },
        Config { difficulty: 24, attempts_per_second: 100, ..usual() },
        Config { difficulty: 24, attempts_per_second: 10_000_000, ..usual() },
        Config { disk_sync: Span::secs(10), mempool_capacity: 1, ..usual() },
        Config { disk_sync: Span::ZERO, disk_quota: Some(1), ..usual() },
        Config { client_timeout: shortest, ..timers(longest, longest, Span::secs(60)) },
        timers(shortest, shortest, Span::ms(1)),
        timers(shortest, longest, Span::ms(1)),
        network(Settings { loss: RATE_HIGHEST, ..Settings::default() }),
        network(Settings {
            delay_max: DELAY_LONGEST,
            duplication: RATE_HIGHEST,
            ..usual().network
        }),
    ] {
        let outcome = search(&config, 0..2, &mut |_| {});
        let outcome = outcome.map(|outcome| (outcome.tried, outcome.found));
        assert_eq!(outcome, Ok((2, None)), "{config:?}");
    }
}

#[test]
fn runs_with_too_many_steps_are_counted() {
    let (longest, heartbeat_interval) = (Span::secs(600), Span::ms(1));
    let config = Config { election_timeout_max: longest, heartbeat_interval, ..Config::default() };
    let outcome = search(&config, 0..3, &mut |_| {}).unwrap();
    assert!(outcome.cut_short > 0, "{outcome:?}");
}

#[test]
fn invalid_settings_are_refused() {
    let outcome = search(&Config { servers: 0, ..Config::default() }, 0..1, &mut |_| {});
    assert_matches!(outcome, Err(SearchError::Config(error)) if error.field == "servers");
}
