//! Tests of viewing the past and of comparing two branches.

use crate::features::branches::Differences;
use crate::features::workspace::testing::{self, Bank, act, advance};
use crate::model::api_state::state;
use crate::model::standing::{Needs, leader_id};
use expect_test::expect;
use raftbank_bank::base::Time;

fn crash_the_leader(bank: &mut Bank) {
    let leader = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    act(bank, &format!("crash {leader}"));
}

/// Returns a four-second run of three servers whose leader crashes after three seconds.
fn bank() -> Bank {
    let mut bank = testing::bank();
    advance(&mut bank, 2_000);
    act(&mut bank, "Alice: transfer Bob 5");
    advance(&mut bank, 1_000);
    crash_the_leader(&mut bank);
    advance(&mut bank, 1_000);
    bank
}

#[test]
fn api_state_reports_the_viewed_past_time() {
    let mut bank = bank();
    let main = bank.live().id();
    bank.look_at(main, Time(1_204_000));
    let state = state(&bank, true);
    assert_eq!((&state["now_ms"], &state["looking_at_ms"]), (&1_204.0.into(), &1_204.0.into()));
}

#[test]
fn only_differing_values_are_listed() {
    let mut bank = bank();
    let main = bank.live().id();
    bank.look_at(main, Time(1_500_000));
    act(&mut bank, "Alice: transfer Bob 30");
    advance(&mut bank, 2_500);
    bank.compare(main);
    let differences = Differences::of(&bank).expect("two are shown");
    let row = |what: &str| {
        let row = differences.rows.iter().find(|row| row.label == what);
        row.map(|row| row.values.each_ref().map(String::as_str))
    };
    assert_eq!(row("Bob"), Some(["105", "130"]));
    assert_eq!(row("Carol"), None, "she is not in a bank of two");
    assert!(differences.rows.iter().all(|row| row.values[0] != row.values[1]));
    let crashed = differences.rows.iter().filter(|row| row.values[0] == "crashed");
    assert_eq!(crashed.count(), 1);
    expect!["“Branch 2” is 1 block behind."].assert_eq(&differences.text);
}

#[test]
fn the_summary_reports_time_without_a_leader() {
    let mut bank = bank();
    let main = bank.live().id();
    bank.look_at(main, Time(1_900_000));
    crash_the_leader(&mut bank);
    advance(&mut bank, 800);
    bank.compare(main);
    bank.look_at(main, Time(2_700_000));
    let differences = Differences::of(&bank).expect("two are shown");
    expect![
        "In “Branch 2”, the bank had no leader for 368 ms. The committed blocks differ from block 2 on."
    ]
    .assert_eq(&differences.text);
}

#[test]
fn only_a_name_that_the_page_has_given_loses_its_time() {
    let mut bank = bank();
    bank.look_at(bank.live().id(), Time(1_500_000));
    act(&mut bank, "crash S2");
    advance(&mut bank, 100);
    let (mut branches, branch) = ((*bank).clone(), bank.viewed().id());
    for (name, short) in
        [("S2 crashes at 1.5 s", "S2 crashes"), ("Two leaders at once", "Two leaders at once")]
    {
        branches.rename(branch, name).unwrap();
        assert_eq!(super::short_name(branches.viewed()), short);
    }
}
