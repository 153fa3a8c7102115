//! Tests that *Why?* names what holds a bank up, and that each cure which it offers works.

use super::super::browser::act;
use super::super::tab::{Tab, signed};
use crate::features::narrator::{BankState, Narration};
use crate::model::command::Command;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::Config;
use raftbank_why::Hindrance;

fn standing(tab: &Tab) -> BankState {
    let Narration::Bank(bank) = tab.controller.narration() else { panic!("no headline") };
    bank
}

/// Opens a bank of three servers, and returns it with its leader and its followers.
fn bank(config: Config) -> (Tab, ServerId, Vec<ServerId>) {
    let mut tab = Tab::open(config, 1);
    tab.settle();
    let leader = tab.world().leader().unwrap();
    (tab, leader, ServerId::first(3).filter(|id| *id != leader).collect())
}

/// Presses each cure in a bank of its own, under the headline and in the server's inspector.
#[track_caller]
fn assert_cures(hindered: impl Fn() -> Tab, cause: &str, labels: &[&str]) {
    for (position, label) in labels.iter().enumerate() {
        let mut tab = hindered();
        tab.send(Command::Explain(true));
        let why = standing(&tab).why;
        assert!(why.reason.contains(cause), "{}", why.reason);
        assert_eq!(why.cures.len(), labels.len(), "{:?}", why.cures);
        let (offered, command) = why.cures[position].clone();
        assert!(offered.starts_with(label), "{offered}");

        tab.send(Command::Why(Some(why.question)));
        let inspector = tab.controller.inspector().unwrap();
        assert!(inspector.remarks[0].contains(cause), "{:?}", inspector.remarks);
        assert_eq!(inspector.actions[position].commands, std::slice::from_ref(&command));

        tab.send(command);
        tab.wait(30);
        tab.send(act("Bob: transfer Alice 1"));
        tab.wait(20);
        let world = tab.world();
        assert_eq!(Hindrance::all(world, &world.view()), [], "{label}");
        let bob = world.clients().nth(1).unwrap();
        assert_eq!((bob.requests().len(), bob.unanswered()), (1, 0), "{label}");
    }
}

#[test]
fn a_removed_server_that_does_not_know_it_is_added_again_or_crashed() {
    let hindered = || {
        let (mut tab, leader, followers) = bank(signed(3));
        tab.wait(3);
        tab.send(act(&format!("crash {}", followers[0])));
        tab.send(act(&format!("members {leader}-{}", followers[1])));
        tab.wait(5);
        tab.send(act(&format!("restart {}", followers[0])));
        tab.wait(20);
        tab.settle();
        tab.wait(1);
        tab
    };
    assert_cures(hindered, "does not know that it is no longer a member", &["Crash S", "Add S"]);
}

#[test]
fn a_leader_that_hears_nobody_is_healed_or_made_to_check_its_quorum() {
    let hindered = || {
        let (mut tab, leader, followers) = bank(signed(3));
        followers.iter().for_each(|id| tab.send(act(&format!("cut {id} -> {leader}"))));
        tab.wait(10);
        tab
    };
    let cures = ["Heal the network", "Run again with check-quorum on"];
    assert_cures(hindered, "Check-quorum would make it step down", &cures);
}

#[test]
fn slow_mining_is_cured_by_a_lower_difficulty() {
    let hindered = || bank(Config { difficulty: 16, attempts_per_second: 2_000, ..signed(3) }).0;
    assert_cures(hindered, "is still mining", &["Start a new bank at difficulty 9"]);
}
