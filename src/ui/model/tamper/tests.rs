//! Tests of tampering: what the inspector says about an edited block, and how servers react to it.

use super::Tampering;
use crate::base::{Index, ServerId};
use crate::chain::forge::Forgery;
use crate::sim::Action;
use crate::ui::features::inspector::Inspector;
use crate::ui::features::workspace::testing::{Bank, act, advance, bank};
use crate::ui::model::queries::leader_id;
use crate::ui::model::queries::logs::Logs;
use crate::ui::model::selection::{Selection, UiState, ViewState};
use expect_test::expect;
use std::rc::Rc;

/// Builds a bank with three payments, and starts editing a follower's block with the first of them.
fn start_edit() -> (Bank, Tampering) {
    let mut bank = bank();
    advance(&mut bank, 2_000);
    for amount in [5, 6, 7] {
        act(&mut bank, &format!("Alice: transfer Bob {amount}"));
        advance(&mut bank, 500);
    }
    let leader = leader_id(bank.shown().world());
    let follower = ServerId::first(3).find(|id| Some(*id) != leader).expect("a follower");
    let edit =
        Tampering::begin(bank.shown().world(), follower, Index(2)).expect("it has a payment");
    (bank, edit)
}

fn with_amount(edit: &Tampering, amount: &str) -> Tampering {
    Tampering { amounts: vec![amount.to_owned()], mined: Vec::new(), ..edit.clone() }
}

fn mined(bank: &Bank, edit: Tampering) -> Tampering {
    let blocks =
        edit.to_mine(&Logs::of(bank.shown().world())).expect("the work is within the limit");
    let mut forgery = Forgery::begin(&edit.before.0, &edit.before.1, blocks);
    assert!(forgery.attempt(1 << 24));
    Tampering { mined: forgery.blocks().to_vec(), ..edit }
}

/// Crashes the edit's server, and writes the edit to its disk.
fn written(bank: &mut Bank, edit: &Tampering) -> Tampering {
    act(bank, &format!("crash {}", edit.server));
    let (write, restore) = edit.writes(bank.shown().world());
    write.into_iter().for_each(|action| bank.act(action));
    Tampering { restore, ..edit.clone() }
}

/// Renders the inspector's content as text.
fn inspector_text(bank: &Bank, edit: &Tampering) -> String {
    let selection = Some(Selection::Block(edit.server, edit.height()));
    let view_state = ViewState { selection, ..ViewState::default() };
    let state =
        UiState { look: view_state, tampering: Some(Rc::new(edit.clone())), ..UiState::default() };
    let shown = Inspector::of(bank.shown(), &state, &|_| None).expect("it is selected");
    let mut text = format!("{} {}: {}\n", shown.kind, shown.name, shown.say);
    if let Some(edit) = &shown.edit {
        let problems = edit.payments.iter().filter_map(|payment| payment.problem.as_ref());
        let lines = problems.chain(&edit.broken).chain(&edit.hiding);
        lines.for_each(|line| text += &format!("- {line}\n"));
    }
    let rest = shown.causes.iter().map(|cause| &cause.text).chain(&shown.next);
    rest.for_each(|line| text += &format!("- {line}\n"));
    let buttons: Vec<&str> = shown.deeds.iter().map(|button| button.words.as_str()).collect();
    text + &format!("[{}]\n", buttons.join("] ["))
}

#[test]
fn an_edit_lists_the_checks_that_it_breaks() {
    let (bank, edit) = start_edit();
    let text: String =
        ["5", "much", "50"].map(|typed| inspector_text(&bank, &with_amount(&edit, typed))).concat();
    expect![[r#"
        Tamper with block 2 on S1: Change an amount in block 2, and see which checks fail.
        [Cancel]
        Tamper with block 2 on S1: Change an amount in block 2, and see which checks fail.
        - The amount is not a number: write a whole number, digits only.
        [Cancel]
        Tamper with block 2 on S1: Your edit breaks block 2, and cuts off the two blocks after it.
        - The payments do not match the block’s body root.
        - The hash no longer meets the difficulty.
        - Block 3 names a parent that does not exist.
        - Mine three blocks again: about 12,288 hashes, or 122 ms. S2 and S3 still have the real one, so nobody would believe S1.
        [Write it to S1’s disk] [Mine them again] [Undo]
    "#]].assert_eq(&text);
}

#[test]
fn a_server_refuses_an_edited_block_until_it_is_restored() {
    let (mut bank, edit) = start_edit();
    let edit = written(&mut bank, &with_amount(&edit, "50"));
    let mut text = inspector_text(&bank, &edit);
    bank.act(Action::Restart { server: edit.server });
    text += &inspector_text(&bank, &edit);
    edit.restore.iter().for_each(|action| bank.act(action.clone()));
    bank.act(Action::Restart { server: edit.server });
    text += &inspector_text(&bank, &edit);
    expect![[r#"
        Tamper with block 2 on S1: Your edit is on S1’s disk. S1 reads it when it starts.
        [Restart S1] [Undo]
        Tamper with block 2 on S1: S1 refuses to start, because its chain is invalid.
        - A server never repairs its own disk. Undo puts the real block 2 back.
        [Undo] [Repair from the others]
        Tamper with block 2 on S1: S1 has the real block 2 again.
        [Undo]
    "#]]
    .assert_eq(&text);
}

#[test]
fn only_its_own_server_accepts_a_chain_that_was_mined_again() {
    let (mut bank, edit) = start_edit();
    let edit = mined(&bank, with_amount(&edit, "50"));
    let mut text = inspector_text(&bank, &edit);
    let edit = written(&mut bank, &edit);
    bank.act(Action::Restart { server: edit.server });
    advance(&mut bank, 300);
    act(&mut bank, "Alice: transfer Bob 1");
    advance(&mut bank, 1_000);
    text += &inspector_text(&bank, &edit);
    expect![[r#"
        Tamper with block 2 on S1: All blocks are valid again. S1 would believe its disk.
        - You mined the blocks again. S2 and S3 still have the real one, so nobody would believe S1.
        [Write it to S1’s disk] [Undo]
        Tamper with block 2 on S1: S1 believes your block 2, because its proof of work is valid.
        - S1 refused block 5 from S2.
        - S1 refuses the leader’s blocks. Its chain differs, so it doesn’t vote.
        [Undo] [Repair from the others]
    "#]]
    .assert_eq(&text);
}

#[test]
fn only_blocks_with_payments_can_be_changed() {
    let (bank, edit) = start_edit();
    let begin = |index| Tampering::begin(bank.shown().world(), edit.server, Index(index));
    assert_eq!([0, 1, 99].map(|index| begin(index).is_some()), [false; 3]);
}
