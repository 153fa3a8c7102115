//! Tests of the History view model: linearization points, and how violations are shown.

use super::*;
use crate::features::workspace::axis::drawing::TimeView;
use crate::features::workspace::testing::{Bank, act, advance, bank, from_scenario};
use crate::model::workspace::axis::{Target, View};
use expect_test::expect;
use std::assert_matches;

/// Builds the view model for the whole run.
fn whole(bank: &Bank) -> History {
    let mut watch = UiState::default();
    watch.workspace.axis = View::Whole;
    history(bank, &watch)
}

/// Formats the verdict, operations, faults and leaders as text.
fn render(history: &History) -> String {
    let mut text = format!("{:?}\n", history.verdict);
    for operation in history.clients.iter().flat_map(|client| &client.operations) {
        let name = history.name_of(Target::Request(operation.found.id)).expect("it has a name");
        text += &format!("row {} {:?}: {name}\n", operation.row, operation.kind);
    }
    for fault in &history.faults.faults {
        let (from, to) = (fault.from.0 / 1000, fault.to.0 / 1000);
        text += &format!("{} {} {from}-{to}\n", fault.kind.name(), fault.server);
    }
    for period in &history.faults.leader_spans {
        text += &format!("{} leads from {}\n", period.leader, period.span.from.0 / 1000);
    }
    text
}

#[test]
fn history_lists_operations_faults_and_leaders() {
    let mut bank = bank();
    advance(&mut bank, 1500);
    act(&mut bank, "Alice: transfer Bob 30");
    act(&mut bank, "Bob: balance");
    advance(&mut bank, 20);
    act(&mut bank, "Alice: transfer Bob 90");
    advance(&mut bank, 300);
    for action in ["crash S1", "network delay=5ms-9ms loss=20%", "pause S3", "cut S1 -> S3"] {
        act(&mut bank, action);
        advance(&mut bank, 50);
    }
    act(&mut bank, "heal");
    act(&mut bank, "restart S1");
    act(&mut bank, "Bob: balance");
    advance(&mut bank, 10);
    expect![[r#"
        Linearizable(3)
        row 0 Paid: Alice: pay Bob 30, asked 1.500 s, took effect 1.611 s, answered 1.631 s
        row 1 Refused: Alice: 90 to Bob, refused: insufficient funds, asked 1.520 s, refusal committed 1.635 s, answered 1.647 s
        row 0 Read: Bob: balance: 100, asked 1.500 s, took effect 1.554 s, answered 1.608 s
        row 0 Unanswered: Bob: balance, pending, asked 2.020 s
        cut  1970-2020
        slow  1870-2030
        down S1 1820-2020
        paused S3 1920-2030
        S2 leads from 410
    "#]]
    .assert_eq(&render(&whole(&bank)));
}

#[test]
fn each_operation_takes_effect_within_its_bar() {
    let mut bank = bank();
    act(&mut bank, "network delay=5ms-40ms loss=10% duplication=5%");
    for round in 0..60 {
        act(&mut bank, if round % 3 == 0 { "Bob: balance" } else { "Alice: transfer Bob 1" });
        act(&mut bank, if round % 2 == 0 { "Alice: balance" } else { "Bob: transfer Alice 2" });
        advance(&mut bank, 130);
    }
    advance(&mut bank, 4000);
    let history = whole(&bank);
    assert_matches!(history.verdict, Verdict::Linearizable(_), "{:?}", history.verdict);
    let all: Vec<&Operation> =
        history.clients.iter().flat_map(|client| &client.operations).collect();
    let effective = all.iter().filter_map(|operation| Some((operation, operation.found.effect?)));
    assert!(effective.clone().count() > 90);
    for (operation, effect) in effective {
        assert!((operation.asked..=operation.ends).contains(&effect), "{operation:?}");
    }
}

#[test]
fn a_stale_read_is_shown_with_its_witness() {
    let bank =
        from_scenario(include_str!("../../../../../../tests/data/rules/read_confirmation.txt"));
    expect![[r#"
        Broken { what: "Bob #1 was read at block 1, but was requested when block 3 was already committed.", event: 233, request: Some(RequestId { client: ClientId(AccountId(2)), seq: 1 }) }
        row 0 Witness: Alice: pay Bob 4, asked 0.617 s, took effect 0.693 s, answered 0.720 s
        row 0 Wrong: Bob: balance: 0, asked 0.720 s, answered 0.750 s
        cut  211-750
        S1 leads from 87
        S2 leads from 617
    "#]].assert_eq(&render(&whole(&bank)));
}

#[test]
fn a_double_payment_is_shown_at_the_balance_that_reveals_it() {
    let text = include_str!("../../../../../../tests/data/rules/exactly_once.txt");
    assert_matches!(whole(&from_scenario(text)).verdict, Verdict::Linearizable(1));
    let history = whole(&from_scenario(&format!("{text}\nBob: balance\nrun until Bob answered")));
    let Verdict::Broken { request, .. } = history.verdict else { panic!("{:?}", history.verdict) };
    let mut all = history.clients.iter().flat_map(|client| &client.operations);
    let wrong = all.find(|operation| operation.kind == Kind::Wrong);
    assert_eq!(wrong.map(|operation| operation.found.id), request);
}
