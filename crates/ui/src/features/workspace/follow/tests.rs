//! Snapshot tests of the Follow view model: the phases of a payment and their timing.

use super::view_model::view;
use super::{Follow, FollowState};
use crate::features::workspace::testing::{Bank, act, advance, bank_of};
use crate::model::standing::{Needs, leader_id};
use expect_test::{Expect, expect};

/// Returns a five-server cluster that has elected a leader.
fn with_leader() -> Bank {
    let mut bank = bank_of(5);
    advance(&mut bank, 1_000);
    bank
}

/// Formats the view model as text. Bars appear as `[kind from-to]`.
fn render(follow: &Follow) -> String {
    let mut text = String::new();
    for request in &follow.requests {
        let sign = if request.is_followed { "*" } else { " " };
        text += &format!("{sign} {} {}, {}\n", request.id, request.operation, request.took);
    }
    if let Some(chart) = &follow.waterfall {
        let ticks: Vec<String> =
            chart.ticks.iter().map(|(at, label)| format!("{label} at {at}")).collect();
        text += &format!("{}: {}\n", chart.title, ticks.join(", "));
        for row in &chart.rows {
            text += &row.name;
            text += &row.took.iter().map(|took| format!(" {took}")).collect::<String>();
            for bar in &row.bars {
                text += &format!(" [{} {}-{}]", bar.activity.class(), bar.from, bar.to);
            }
            text += &row.note.iter().map(|note| format!(" {note}")).collect::<String>();
            text += "\n";
        }
        if let Some((at, by)) = &chart.committed {
            text += &format!("{by} at {at}\n");
        }
    }
    text
}

fn check(bank: &Bank, is_zoomed: bool, expected: Expect) {
    let state = FollowState { is_zoomed, ..FollowState::default() };
    expected.assert_eq(&render(&view(bank.shown(), state)));
}

#[test]
fn the_view_is_empty_without_requests() {
    check(&with_leader(), false, expect![[""]]);
}

#[test]
fn a_payment_is_charted_while_pending_and_once_committed() {
    let mut bank = with_leader();
    act(&mut bank, "Alice: transfer Bob 10");
    advance(&mut bank, 50);
    check(
        &bank,
        false,
        expect![[r#"
        * Alice #1 pays Bob 10, 50 ms so far
        Where the 50 ms of Alice’s payment went: 0 at 0, 10 ms at 0.2, 20 ms at 0.4, 30 ms at 0.6, 40 ms at 0.8, 50 ms at 1
        Alice to S2 34 ms [asked 0-0.6753] through S4
        S2 mines block 2 16 ms [mining 0.6753-1]
    "#]],
    );
    advance(&mut bank, 1_000);
    check(
        &bank,
        false,
        expect![[r#"
            * Alice #1 pays Bob 10, 198 ms
            Where the 198 ms of Alice’s payment went: 0 at 0, 50 ms at 0.2525, 100 ms at 0.505, 150 ms at 0.7574
            Alice to S2 34 ms [asked 0-0.1705] through S4
            S2 mines block 2 105 ms [mining 0.1705-0.7007] 10,499 hashes
            S1 stores it 50 ms [sent 0.7057-0.8544] [disk 0.8544-0.8594] [stored 0.8594-0.9573]
            S2 stores it 1 ms [disk 0.7007-0.7057]
            S3 stores it 44 ms [sent 0.7057-0.852] [disk 0.852-0.857] [stored 0.857-0.9291]
            S4 stores it 40 ms [sent 0.7057-0.7819] [disk 0.7819-0.7869] [stored 0.7869-0.9058]
            S5 stores it 37 ms [sent 0.7057-0.7817] [disk 0.7817-0.7867] [stored 0.7867-0.8921]
            S2 to Alice 19 ms [answered 0.9058-1]
            committed: three of five at 0.9058
        "#]],
    );
    check(
        &bank,
        true,
        expect![[r#"
            * Alice #1 pays Bob 10, 198 ms
            Where the 198 ms of Alice’s payment went: 140 ms at 0.0245, 150 ms at 0.2213, 160 ms at 0.418, 170 ms at 0.6148, 180 ms at 0.8115
            S1 stores it 50 ms [sent 0.0197-0.5989] [disk 0.5989-0.6185] [stored 0.6185-1]
            S2 stores it 1 ms [disk 0-0.0197]
            S3 stores it 44 ms [sent 0.0197-0.5896] [disk 0.5896-0.6093] [stored 0.6093-0.8901]
            S4 stores it 40 ms [sent 0.0197-0.3163] [disk 0.3163-0.336] [stored 0.336-0.7994]
            S5 stores it 37 ms [sent 0.0197-0.3157] [disk 0.3157-0.3354] [stored 0.3354-0.7458]
            S2 to Alice 19 ms [answered 0.7994-1]
            committed: three of five at 0.7994
        "#]],
    );
}

#[test]
fn the_longest_wait_is_followed_unless_another_is_chosen() {
    let mut bank = with_leader();
    act(&mut bank, "Alice: transfer Bob 1");
    advance(&mut bank, 1_000);
    let leader = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    act(&mut bank, &format!("isolate {leader}"));
    advance(&mut bank, 1);
    for payment in ["Alice: transfer Bob 2", "Bob: transfer Alice 3"] {
        act(&mut bank, &format!("{payment} via {leader}"));
        advance(&mut bank, 50);
    }
    let followed = |state| {
        let all = view(bank.shown(), state).requests.into_iter();
        all.filter(|request| request.is_followed)
            .map(|request| request.operation)
            .collect::<Vec<_>>()
    };
    assert_eq!(followed(FollowState::default()), ["pays Bob 2"]);
    let all = view(bank.shown(), FollowState::default()).requests;
    let times = [&all[0].took, &all[1].took];
    assert!(times[0].starts_with("at ") && times[1] == "100 ms so far", "{times:?}");
    let request = all.last().map(|request| request.id);
    assert_eq!(followed(FollowState { request, is_zoomed: false }), ["pays Bob 1"]);
}

#[test]
fn an_isolated_leader_waits_for_acknowledgements() {
    let mut bank = with_leader();
    let leader = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    act(&mut bank, &format!("isolate {leader}"));
    advance(&mut bank, 1);
    act(&mut bank, &format!("Alice: transfer Bob 10 via {leader}"));
    advance(&mut bank, 250);
    check(
        &bank,
        false,
        expect![[r#"
            * Alice #1 pays Bob 10, 250 ms so far
            Where the 250 ms of Alice’s payment went: 0 at 0, 50 ms at 0.2, 100 ms at 0.4, 150 ms at 0.6, 200 ms at 0.8, 250 ms at 1
            Alice to S2 19 ms [asked 0-0.0747]
            S2 mines block 2 105 ms [mining 0.0747-0.4946] 10,499 hashes
            S1 [lost 0.4986-0.4986] cut off
            S2 stores it 1 ms [disk 0.4946-0.4986]
            S3 [lost 0.4986-0.4986] cut off
            S4 [lost 0.4986-0.4986] cut off
            S5 [lost 0.4986-0.4986] cut off
            needs two more 125 ms [waiting 0.4986-1]
        "#]],
    );
}
