//! Tests of tampering: what the panel says about an edited block, and that its forecasts come true.

use super::TamperPanel;
use crate::features::workspace::chain::chain;
use crate::features::workspace::testing::{Bank, act, advance, from_scenario};
use crate::model::layers::Layer;
use crate::model::standing::logs::Logs;
use crate::model::tamper::{Reaction, Tampering};
use crate::model::ui_state::UiState;
use expect_test::expect;
use raftbank_bank::base::{Index, ServerId};
use raftbank_sim::sim::Action;
use std::rc::Rc;

/// Builds a bank in which S1 leads, and blocks 2 to 4 hold payments of 5, 6 and 7.
fn bank_with(settings: &str) -> Bank {
    let mut bank = from_scenario(&format!(
        "# A bank with a leader.\ncluster leader=S1 {settings}\nrun until quiet"
    ));
    for amount in [5, 6, 7] {
        act(&mut bank, &format!("Alice: transfer Bob {amount}"));
        advance(&mut bank, 500);
    }
    bank
}

fn edit(bank: &Bank, server: u8, index: u64, amount: &str) -> Tampering {
    let server = ServerId::new(server).unwrap();
    let mut edit = Tampering::begin(bank.shown().world(), server, Index(index)).unwrap();
    edit.set_amount(0, amount.to_owned());
    edit
}

fn mine(bank: &Bank, edit: &mut Tampering, blocks: usize) {
    let logs = Logs::of(bank.shown().world());
    let Some(mut forgery) = edit.start_mining(&logs, blocks) else { return };
    while edit.mining.is_some() {
        forgery.attempt(1_000);
        edit.take_mined(&logs, &forgery);
    }
}

fn write(bank: &mut Bank, edit: &mut Tampering) {
    bank.act(Action::Crash { server: edit.server });
    let (write, restore) = edit.writes(bank.shown().world());
    write.into_iter().for_each(|action| bank.act(action));
    edit.restore = restore;
    edit.forecast = None;
}

fn panel(bank: &Bank, edit: &mut Tampering) -> TamperPanel {
    edit.update_forecast(&Logs::of(bank.shown().world()));
    TamperPanel::of(bank.shown(), edit, &|_| true)
}

fn text(bank: &Bank, edit: &mut Tampering) -> String {
    let panel = panel(bank, edit);
    let mut lines = vec![panel.headline];
    let defences = panel.defences.iter().filter(|_| !edit.is_written());
    for defence in defences {
        lines.push(format!("  {}: {:?}. {}", defence.name, defence.verdict, defence.evidence));
    }
    lines.extend(panel.problem.iter().chain(&panel.notes).map(|note| format!("  {note}")));
    let enabled =
        panel.buttons.iter().filter(|(_, command)| command.is_some()).map(|button| &button.0);
    let buttons =
        enabled.chain(panel.links.iter().map(|link| &link.0)).map(|label| format!("  [{label}]"));
    lines.push(buttons.collect());
    lines.join("\n").trim_end().to_owned() + "\n"
}

#[test]
fn mining_again_beats_the_first_two_defences_only() {
    let bank = bank_with("servers=3 on=signatures");
    let mut all = text(&bank, &mut edit(&bank, 2, 3, "much"));
    let mut edit = edit(&bank, 2, 3, "50");
    for _ in 0..3 {
        all += &text(&bank, &mut edit);
        mine(&bank, &mut edit, 1);
    }
    expect![[r#"
        Change the amount in block 3, and see which defences catch it.
          Proof of work: Untested. The hash `000a86` starts with `000`.
          Parent hash: Untested. Each block names the hash of the one before it.
          Alice’s signature: Untested. Alice signed 6.
          The leader’s signature: Untested. It signed the hash `000a86`.
          The other servers’ copies: Untested. S1 and S3 have 6.
          The amount is not a number: write a whole number, digits only.
        You changed 6 to 50, and block 3’s hash lost its zeros. All five defences catch the change.
          Proof of work: Catches. The hash `aa0a68` does not start with `000`.
          Parent hash: Catches. Block 4’s parent is still `000a86`.
          Alice’s signature: Catches. Alice signed 6, not 50.
          The leader’s signature: Catches. It signed the hash `000a86`, not `aa0a68`.
          The other servers’ copies: Catches. S1 and S3 still have 6.
          Mining block 3 again takes about 4,000 hashes.
          If you write this to disk, S2 will refuse to start: block 3 fails its proof of work.
          [Mine again]  [Write to disk]  [Undo]  [Mine both blocks again]
        You mined block 3 again. Four defences catch the change.
          Proof of work: Passed. The hash `00031d` starts with `000`.
          Parent hash: Catches. Block 4’s parent is still `000a86`.
          Alice’s signature: Catches. Alice signed 6, not 50.
          The leader’s signature: Catches. It signed the hash `000a86`, not `00031d`.
          The other servers’ copies: Catches. S1 and S3 still have 6.
          Mining block 4 again takes about 4,000 hashes.
          If you write this to disk, S2 will refuse to start: the leader never signed your block 3.
          [Mine again]  [Write to disk]  [Undo]
        You mined blocks 3 and 4 again. Three defences catch the change.
          Proof of work: Passed. The hash `00031d` starts with `000`.
          Parent hash: Passed. Each block names its parent’s new hash.
          Alice’s signature: Catches. Alice signed 6, not 50.
          The leader’s signature: Catches. It signed the hash `000a86`, not `00031d`.
          The other servers’ copies: Catches. S1 and S3 still have 6.
          If you write this to disk, S2 will refuse to start: the leader never signed your block 3.
          [Write to disk]  [Undo]
    "#]]
    .assert_eq(&all);
}

#[test]
fn a_defence_that_the_bank_lacks_catches_nothing() {
    let bank = bank_with("servers=1");
    let mut edit = edit(&bank, 1, 4, "50");
    mine(&bank, &mut edit, 1);
    expect![[r#"
        You mined block 4 again. None of these defences catches the change.
          Proof of work: Passed. The hash `000d83` starts with `000`.
          Parent hash: Passed. No block follows block 4 yet.
          Alice’s signature: Absent. Signatures are off in this bank.
          The other servers’ copies: Absent. No other server has this block.
          This is the last good copy of block 4.
          If you write this to disk, S1 will start, but it sees that its chain was replaced, and stops voting.
          [Write to disk]  [Undo]
    "#]].assert_eq(&text(&bank, &mut edit));
}

#[test]
fn an_amount_above_the_supply_is_not_mined() {
    let bank = bank_with("servers=3 on=signatures");
    let mut edit = edit(&bank, 2, 4, "1000");
    mine(&bank, &mut edit, 1);
    assert_eq!(edit.mined, []);
    expect![[r#"
        You changed 7 to 1000, and block 4’s hash lost its zeros. Five defences catch the change.
          Proof of work: Catches. The hash `7f6dff` does not start with `000`.
          Parent hash: Passed. No block follows block 4 yet.
          No overdraft: Catches. Alice had only 89, not 1000.
          Alice’s signature: Catches. Alice signed 7, not 1000.
          The leader’s signature: Catches. It signed the hash `000dbd`, not `7f6dff`.
          The other servers’ copies: Catches. S1 and S3 still have 7.
          Mining cannot help: no valid block moves more than the bank’s 300.
          If you write this to disk, S2 will refuse to start: block 4 fails its proof of work.
          [Write to disk]  [Undo]
    "#]]
    .assert_eq(&text(&bank, &mut edit));
}

#[test]
fn a_written_edit_is_refused_and_repaired() {
    let mut bank = bank_with("servers=3 on=signatures");
    let mut edit = edit(&bank, 2, 2, "50");
    mine(&bank, &mut edit, usize::MAX);
    write(&mut bank, &mut edit);
    let rows = |bank: &Bank, edit: &Tampering| {
        let state = UiState::with([Layer::Tamper(Rc::new(edit.clone()))]);
        chain(bank, &state).rows.len()
    };
    let mut all = text(&bank, &mut edit);
    act(&mut bank, "restart S2");
    all += &text(&bank, &mut edit);
    assert_eq!(rows(&bank, &edit), 2, "the Chain view shows the forged disk");
    assert!(edit.holds_clock(bank.shown().world()));
    bank.act(Action::Repair { server: edit.server });
    assert!(!edit.holds_clock(bank.shown().world()), "the repair needs time");
    all += &text(&bank, &mut edit);
    advance(&mut bank, 3_000);
    all += &text(&bank, &mut edit);
    expect![[r#"
        Your edit is on S2’s disk. S2 is down, and reads it when it restarts.
          When it reads your edit, S2 will refuse to start: the leader never signed your block 2.
          [Restart S2]  [Undo]  [Close and leave it tampered]
        S2 refuses to start: the leader never signed your block 2.
          [Repair from the others]  [Undo]  [Close and leave it tampered]
        S2 has no block 2, and waits for a leader’s copy.
          [Done]
        S2 has the real block 2 again.
          [Done]
    "#]]
    .assert_eq(&all);
    assert_eq!(rows(&bank, &edit), 1, "the forged disk is gone from the Chain view");
    assert_eq!(edit.differences(&Logs::of(bank.shown().world())), None);
}

#[test]
fn a_forgery_that_is_opened_again_is_compared_with_the_banks_block() {
    let mut bank = bank_with("servers=3 on=signatures");
    let mut first = edit(&bank, 2, 2, "50");
    mine(&bank, &mut first, 1);
    write(&mut bank, &mut first);
    act(&mut bank, "restart S2");
    let mut reopened = Tampering::begin(bank.shown().world(), first.server, Index(2)).unwrap();
    let again = [text(&bank, &mut reopened), text(&bank, &mut edit(&bank, 2, 2, "5"))];
    expect![[r#"
        You mined block 2 again. Four defences catch the change.
          Proof of work: Passed. The hash `00083f` starts with `000`.
          Parent hash: Catches. Block 3’s parent is still `000efe`.
          Alice’s signature: Catches. Alice signed 5, not 50.
          The leader’s signature: Catches. It signed the hash `000efe`, not `00083f`.
          The other servers’ copies: Catches. S1 and S3 still have 5.
          Mining block 3 again takes about 4,000 hashes.
          If you write this to disk, S2 will refuse to start: the leader never signed your block 2.
          [Mine again]  [Write to disk]  [Undo]  [Mine both blocks again]
        Change the amount in block 2, and see which defences catch it.
          Proof of work: Untested. The hash `000efe` starts with `000`.
          Parent hash: Untested. Each block names the hash of the one before it.
          Alice’s signature: Untested. Alice signed 5.
          The leader’s signature: Untested. It signed the hash `000efe`.
          The other servers’ copies: Untested. S1 and S3 have 5.
    "#]]
    .assert_eq(&again.concat());
}

#[test]
fn a_repair_that_needs_an_election_lets_the_clock_run() {
    let mut bank = bank_with("servers=3 on=signatures");
    let mut edit = edit(&bank, 1, 2, "50");
    assert!(edit.holds_clock(bank.shown().world()));
    write(&mut bank, &mut edit);
    act(&mut bank, "restart S1");
    bank.act(Action::Repair { server: edit.server });
    assert!(!edit.holds_clock(bank.shown().world()));
    let waiting = panel(&bank, &mut edit);
    assert_eq!(waiting.defences, []);
    assert!(waiting.buttons.iter().map(|(label, _)| label).eq(["Done"]), "{waiting:?}");
    advance(&mut bank, 5_000);
    assert_eq!(panel(&bank, &mut edit).headline, "S1 has the real block 2 again.");
}

#[test]
fn every_forecast_comes_true() {
    let mut seen = Vec::new();
    for settings in ["servers=3 on=signatures", "servers=3", "servers=1 difficulty=0"] {
        for (index, mined) in [(2, 0), (2, 1), (2, 3), (4, 0), (4, 1)] {
            let mut bank = bank_with(settings);
            let mut edit = edit(&bank, 1, index, "50");
            mine(&bank, &mut edit, mined);
            let forecast = panel(&bank, &mut edit).notes.pop().unwrap();
            write(&mut bank, &mut edit);
            act(&mut bank, "restart S1");
            let is_up = bank.shown().world().server(edit.server).is_some();
            assert_eq!(forecast.contains("refuse to start"), !is_up, "{settings}: {forecast}");
            let reaction = Reaction::of(bank.shown().world(), &edit);
            assert_eq!(forecast.contains("stops voting"), reaction == Reaction::Abstains);
            let check =
                |sentence: &str| sentence.split_once("start: ").map(|parts| parts.1.to_owned());
            assert_eq!(check(&forecast), check(&panel(&bank, &mut edit).headline));
            seen.push(format!("{settings}, block {index}, {mined} mined: {forecast}\n"));
        }
    }
    expect![[r#"
        servers=3 on=signatures, block 2, 0 mined: If you write this to disk, S1 will refuse to start: block 2 fails its proof of work.
        servers=3 on=signatures, block 2, 1 mined: If you write this to disk, S1 will refuse to start: the leader never signed your block 2.
        servers=3 on=signatures, block 2, 3 mined: If you write this to disk, S1 will refuse to start: the leader never signed your block 2.
        servers=3 on=signatures, block 4, 0 mined: If you write this to disk, S1 will refuse to start: block 4 fails its proof of work.
        servers=3 on=signatures, block 4, 1 mined: If you write this to disk, S1 will refuse to start: the leader never signed your block 4.
        servers=3, block 2, 0 mined: If you write this to disk, S1 will refuse to start: block 2 fails its proof of work.
        servers=3, block 2, 1 mined: If you write this to disk, S1 will refuse to start: block 3’s parent hash does not match.
        servers=3, block 2, 3 mined: If you write this to disk, S1 will start, but it sees that its chain was replaced, and stops voting.
        servers=3, block 4, 0 mined: If you write this to disk, S1 will refuse to start: block 4 fails its proof of work.
        servers=3, block 4, 1 mined: If you write this to disk, S1 will start, but it sees that its chain was replaced, and stops voting.
        servers=1 difficulty=0, block 2, 0 mined: If you write this to disk, S1 will refuse to start: block 2’s payments do not lead to the balances that it records.
        servers=1 difficulty=0, block 2, 1 mined: If you write this to disk, S1 will refuse to start: block 3’s parent hash does not match.
        servers=1 difficulty=0, block 2, 3 mined: If you write this to disk, S1 will start, but it sees that its chain was replaced, and stops voting.
        servers=1 difficulty=0, block 4, 0 mined: If you write this to disk, S1 will refuse to start: block 4’s payments do not lead to the balances that it records.
        servers=1 difficulty=0, block 4, 1 mined: If you write this to disk, S1 will start, but it sees that its chain was replaced, and stops voting.
    "#]].assert_eq(&seen.concat());
}

#[test]
fn the_copy_s_balances_are_those_that_differ() {
    let bank = bank_with("servers=3");
    let copy = edit(&bank, 2, 2, "50").differences(&Logs::of(bank.shown().world())).unwrap();
    assert_eq!(copy.blocks, [Index(2), Index(3)]);
    let balances: Vec<String> =
        copy.balances.iter().map(|(who, balance)| format!("{who} {balance}")).collect();
    assert_eq!(balances, ["Alice 37", "Bob 163"]);
}

#[test]
fn a_challenge_that_forbids_edits_offers_no_write() {
    let bank = bank_with("servers=3");
    let panel = TamperPanel::of(bank.shown(), &edit(&bank, 2, 2, "50"), &|_| false);
    assert!(panel.buttons.iter().map(|(label, _)| label).eq(["Mine again", "Undo"]));
}

#[test]
fn only_blocks_with_payments_can_be_changed() {
    let bank = bank_with("servers=3");
    let server = ServerId::new(1).unwrap();
    let begin = |index| Tampering::begin(bank.shown().world(), server, Index(index));
    assert_eq!([0, 1, 2, 99].map(|index| begin(index).is_some()), [false, false, true, false]);
}

#[test]
fn the_cards_show_what_an_overdrawn_copy_claims() {
    let bank = bank_with("servers=3");
    let copy = edit(&bank, 2, 2, "200").differences(&Logs::of(bank.shown().world())).unwrap();
    let claims = copy.balances.iter().map(|(client, balance)| format!("{client} {balance}"));
    assert_eq!(Vec::from_iter(claims), ["Alice -113", "Bob 313"]);
}

#[test]
fn without_proof_of_work_the_server_names_a_listed_defence() {
    let bank = bank_with("servers=3 difficulty=0");
    expect![[r#"
        You changed 7 to 8, and block 4 has another hash. Two defences catch the change.
          Proof of work: Absent. At difficulty 0, any hash will do.
          Parent hash: Passed. No block follows block 4 yet.
          The recorded balances: Catches. The block’s payments no longer lead to them.
          Alice’s signature: Absent. Signatures are off in this bank.
          The other servers’ copies: Catches. S1 and S3 still have 7.
          Mining block 4 again takes one hash.
          If you write this to disk, S2 will refuse to start: block 4’s payments do not lead to the balances that it records.
          [Mine again]  [Write to disk]  [Undo]
    "#]].assert_eq(&text(&bank, &mut edit(&bank, 2, 4, "8")));
}
