//! Tests the sidebar's narration of proved lies and of receipts.

use super::super::{lie, receipt};
use crate::features::narrator::NarrationInput;
use crate::features::narrator::{Narration, Narrator};
use crate::features::run_kind::RunKind;
use crate::model::sidebar::{Alarm, Check, Receipt};
use crate::platform::address::Display;
use crate::testing::play_to_end;
use expect_test::{Expect, expect};
use raftbank_bank::audit::Evidence;
use raftbank_bank::base::ClientId;
use raftbank_scenario::{Scenario, play_exactly};
use raftbank_sim::sim::Simulation;

const TWO_CHAINS: &str =
    include_str!("../../../../../../tests/data/scenarios/lie_two_chains_are_both_committed.txt");

fn two_chains() -> Simulation {
    play_to_end(TWO_CHAINS)
}

fn check_receipt(report: &Receipt, expected: &Expect) {
    let Receipt { title, headline, signed, explanation, .. } = report.clone();
    let explanation = Some(explanation);
    check(&Alarm { title, headline, signed, explanation, ..Alarm::default() }, expected);
}

fn check(narration: &Alarm, expected: &Expect) {
    let mut text = format!("{}\n{}\n", narration.title.text, narration.headline);
    text += narration.explanation.as_deref().unwrap_or_default();
    for card in &narration.signed {
        text += &format!("\n[{}] {}", card.to, card.text);
        card.rows.iter().for_each(|(what, value)| text += &format!("; {what}: {value}"));
    }
    for suggestion in &narration.suggestions {
        text += &format!("\n- {}: {}", suggestion.name, suggestion.about);
    }
    expected.assert_eq(&text.replace('\u{a0}', " "));
}

#[test]
fn a_proved_lie_is_shown_with_what_its_liar_signed() {
    let simulation = two_chains();
    let accountability = simulation.checkers().accountability().expect("servers sign");
    let (event, found) = accountability.convictions().next().expect("S3 is convicted");
    let narration = lie::alarm(&simulation, event, found);
    assert_eq!(narration.signed.len(), 2);
    check(
        &narration,
        &expect![[r#"
            A lie is proved
            S3 lied: it signed two different versions of block 2.

            [To S2] Bob pays Alice 9; Block: 2, term 1; Hash: 00022706; Signature: Dr6tdDx6…
            [To S1] Nobody pays; Block: 2, term 1; Hash: 00094b4d; Signature: mLFa_MTt…
            - Go to the lie: it was proved at 0.399 s
            - Check the signatures: step by step"#]],
    );
}

#[test]
fn each_signature_is_checked_in_its_turn() {
    let simulation = two_chains();
    let accountability = simulation.checkers().accountability().expect("servers sign");
    let (_, found) = accountability.convictions().next().expect("S3 is convicted");
    let mut text = Vec::new();
    let mut checks = Vec::new();
    for step in 0..4 {
        let narration = lie::checked(simulation.world(), found, step).expect("servers sign");
        checks.push([narration.signed[0].check, narration.signed[1].check]);
        text.push(format!(
            "{} {}",
            narration.headline,
            narration.explanation.expect("it says why")
        ));
    }
    let [waits, now, done] = [Check::Waits, Check::Now, Check::Done];
    assert_eq!(checks, [[waits, waits], [now, waits], [done, now], [done, done]]);
    expect![[r#"
        In this run, only S3 signs as S3. It signs with a secret key. Its public key, z6TzK1lb…, checks what it signed. That key is in the bank’s first block, so everybody has it. The keys are simulated: whoever has this run can compute them.
        The first signature is genuine. Your browser has just checked it with S3’s public key. It is valid for this text alone: changing one letter invalidates it.
        The second signature is genuine. Your browser has just checked it with S3’s public key. It is valid for this text alone: changing one letter invalidates it.
        So S3 has signed both, and it lied. An honest leader mines one chain in its term. Anybody can check that, without trusting anybody."#]].assert_eq(&text.join("\n").replace('\u{a0}', " "));
}

#[test]
fn a_bad_signature_fails_its_check() {
    let simulation = two_chains();
    let accountability = simulation.checkers().accountability().expect("servers sign");
    let mut found = *accountability.convictions().next().expect("S3 is convicted").1;
    found.signatures[1].0[9] ^= 1;
    assert_eq!(lie::checked(simulation.world(), &found, 2), None);
    assert_eq!(lie::cards(simulation.world(), &found)[1].check, Check::Failed);
}

fn signed_bank(settings: &str, then: &str) -> Simulation {
    let text = format!("# A bank.\ncluster servers=3 leader=S1 on=signatures {settings}\n{then}");
    play_exactly(&Scenario::parse(&text).unwrap()).unwrap().1
}

#[test]
fn a_bank_agrees_only_with_what_it_has_committed() {
    let paid = "Alice: transfer Bob 4\nrun 1s\n";
    let other = "Alice: transfer Carol 9\nrun 1s\n";
    let receipt = receipt_of(&signed_bank("", paid), 1);
    let pruned = other.repeat(4) + "snapshot S1\nsnapshot S2\nsnapshot S3";
    for (settings, then, label, reason) in [
        ("", paid, "", "This bank agrees."),
        ("", &format!("{paid}crash S1\ncrash S2\ncrash S3"), "", "This bank agrees."),
        ("", other, "Cannot tell.", "may come from another run"),
        ("", "run 1s", "Cannot tell.", "has not committed that block"),
        ("", &pruned, "Cannot tell.", "by a snapshot"),
        ("identity=1", other, "Cannot tell.", "another bank"),
    ] {
        let report = receipt::report(signed_bank(settings, then).world(), &receipt);
        assert!(
            report.lead_in == label && report.explanation.contains(reason),
            "{then}: {report:?}"
        );
    }
}

#[test]
fn changed_members_count_only_where_the_bank_confirms_them() {
    let bank =
        signed_bank("", "members S1\nrun 1s\nsnapshot S1\nAlice: transfer Bob 4 via S1\nrun 1s");
    let receipt = receipt_of(&bank, 1);
    assert_eq!(receipt::report(bank.world(), &receipt).explanation, "This bank agrees.");
    let elsewhere = receipt::report(signed_bank("", "run 1s").world(), &receipt);
    assert_eq!(elsewhere.headline, "This receipt proves nothing.");
}

fn receipt_of(simulation: &Simulation, number: u8) -> String {
    let client = ClientId::new(number).expect("a client");
    let (_, receipt) = simulation.world().receipts(client).next().expect("it was paid");
    Evidence { excerpt: receipt.clone(), lineage: simulation.world().lineage() }.to_json()
}

#[test]
fn a_receipt_is_compared_with_the_chains_of_this_bank() {
    let simulation = two_chains();
    let alice = receipt_of(&simulation, 1);
    check_receipt(
        &receipt::report(simulation.world(), &alice),
        &expect![[r#"
        A receipt
        Alice paid Bob 4. A majority has signed for block 3.
        It is from this run, but the chain of S2 contradicts it. S3 lied.
        [To S2] Bob pays Alice 9; Block: 2, term 1; Hash: 00022706; Signature: Dr6tdDx6…
        [To S1] Nobody pays; Block: 2, term 1; Hash: 00094b4d; Signature: mLFa_MTt…"#]],
    );
    let forged = alice.replace(r#""amount":4"#, r#""amount":9"#);
    assert_ne!(forged, alice);
    check_receipt(
        &receipt::report(simulation.world(), &forged),
        &expect![[r#"
            A receipt
            This receipt proves nothing.
            It was altered, or a part of it is missing."#]],
    );
}

/// Returns the narration of a run outside any lesson.
fn narrate(simulation: &Simulation) -> Narration {
    Narrator::default().narration(&NarrationInput {
        simulation,
        looks_back: false,
        kind: &RunKind::Own,
        display: Display::Page,
        is_playing: false,
        at_ms: 0.0,
        banners: Vec::new(),
        loading: None,
        undoable: None,
        can_save: true,
        earlier_breaches: &Default::default(),
        kept_copy: None,
        layers: &Default::default(),
    })
}

#[test]
fn a_server_with_a_rule_switched_off_is_not_called_a_liar() {
    let forgets =
        include_str!("../../../../../../crates/scenario/src/library/chain/to_forget_is_to_lie.txt");
    for (text, who) in [(forgets, "An invariant is violated"), (TWO_CHAINS, "A lie is proved")] {
        let simulation = play_to_end(text);
        let accountability = simulation.checkers().accountability().expect("servers sign");
        assert!(accountability.lies().next().is_some(), "its signatures contradict each other");
        assert_eq!(narrate(&simulation).frame().0.text, who);
    }
}
