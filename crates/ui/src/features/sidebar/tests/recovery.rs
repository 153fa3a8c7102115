//! Tests of the sentences about what servers recovered, after a reload and after a restart.

use super::super::claim::Claim;
use super::super::recovery::{Faults, Recovery, Restart};
use super::payments::Page;
use super::wording::check_fit;
use crate::base::{Index, ServerId, Term};
use crate::sim::Simulation;
use crate::testing::{act, fresh, run_ms};

/// Starts a bank from another one's disks, as a reload does. One server's state may be damaged.
pub fn reopened(simulation: &Simulation, damaged: Option<&str>) -> Simulation {
    let world = simulation.world();
    let mut disks = world.disks();
    if let Some(server) = damaged {
        let disk = disks.servers.get_mut(&server.parse().unwrap()).unwrap();
        disk.insert("block/1".into(), "garbage".into());
    }
    Simulation::new(world.config().clone(), world.seed(), disks).expect("the bank opens")
}

/// Returns a bank with three blocks, to which these actions have happened since.
fn bank(servers: u8, actions: &[&str]) -> Simulation {
    let mut simulation = fresh(servers);
    run_ms(&mut simulation, 1_000);
    for action in ["Alice: transfer Bob 1", "Alice: transfer Bob 2"].iter().chain(actions) {
        act(&mut simulation, action);
        run_ms(&mut simulation, 300);
    }
    simulation
}

fn reload(before: &Simulation, damaged: Option<&str>) -> Page {
    let mut page = Page::new(reopened(before, damaged));
    if let Some(recovery) = Recovery::of(page.simulation.trace(), &Faults::of(before.world())) {
        page.narrator.report_recovery(recovery, page.simulation.world());
    }
    page
}

#[test]
fn a_reload_says_what_was_recovered_and_which_faults_ended() {
    let pay = "Alice: transfer Bob 3 via S2";
    let cases: [(u8, &[&str], Option<&str>); 8] = [
        (5, &[], None),
        (1, &[], None),
        (5, &["crash S4", pay], None),
        (5, &["crash S4", "restart S4", "isolate S1", "heal"], None),
        (5, &["isolate S1"], None),
        (5, &["crash S4", "crash S5", "isolate S1"], None),
        (5, &["snapshot S2"], None),
        (5, &["crash S4", "isolate S1"], Some("S4")),
    ];
    let sentences = cases.map(|(servers, actions, damaged)| {
        format!("{actions:?}\n    {}\n", reload(&bank(servers, actions), damaged).sentence())
    });
    expect_test::expect![[r#"
        []
            All five servers restarted and recovered 3 blocks from this browser’s storage.
        []
            The only server restarted and recovered 3 blocks from this browser’s storage.
        ["crash S4", "Alice: transfer Bob 3 via S2"]
            All five servers restarted and recovered 3 to 4 blocks. The crash has ended.
        ["crash S4", "restart S4", "isolate S1", "heal"]
            All five servers restarted and recovered 3 blocks from this browser’s storage.
        ["isolate S1"]
            All five servers restarted and recovered 3 blocks. The partition has ended.
        ["crash S4", "crash S5", "isolate S1"]
            All five servers recovered 3 blocks. The crashes and partition have ended.
        ["snapshot S2"]
            All five servers restarted and recovered the chain up to block 3 from this browser’s storage.
        ["crash S4", "isolate S1"]
            Four servers recovered 3 blocks, but S4 refuses to start. The partition has ended.
    "#]].assert_eq(&sentences.concat());
}

#[test]
fn a_new_bank_has_recovered_nothing() {
    let faults = Faults::of(bank(5, &["crash S4", "isolate S1"]).world());
    assert_eq!(Recovery::of(fresh(5).trace(), &faults), None);
}

#[test]
fn the_recovery_outlasts_the_election_but_not_an_action() {
    let before = bank(5, &[]);
    let mut page = reload(&before, None);
    let seen = page.play(500, 10_000);
    assert!(seen[0].0.contains("recovered 3 blocks") && seen[0].1 >= 6_000, "{seen:#?}");
    assert!(seen[1].0.contains("leads"), "{seen:#?}");

    let mut page = reload(&before, None);
    page.play(20, 300);
    let sentence = page.act("Alice: transfer Bob 10");
    assert!(sentence.contains("pending"), "{sentence}");
}

#[test]
fn a_restart_says_what_the_disk_held() {
    let mut page = Page::new(bank(5, &["crash S4", "Alice: transfer Bob 3 via S2"]));
    let recovered = "recovered 3 blocks, term 1 and its vote for S2 from its disk.";
    assert_eq!(page.act("restart S4"), format!("S4 restarted and {recovered}"));
    let seen = page.play(1_000, 6_000);
    assert!(seen[0].1 >= 3_000 && seen.len() > 1, "{seen:#?}");
}

#[test]
fn every_recovery_fits_its_box() {
    let servers: Vec<ServerId> = ServerId::first(9).collect();
    for flags in 0..16 {
        let is_set = |bit: u8| flags & (1 << bit) != 0;
        for refused in [0, 1, 3, 8] {
            check_fit(&Claim::Recovered(Recovery {
                started: 9 - refused,
                refused: servers[..refused].to_vec(),
                shortest: Index(if is_set(0) { 1_200 } else { 1_234 }),
                longest: Index(1_234),
                has_snapshot: is_set(1),
                crashes_ended: 2 * usize::from(is_set(2)),
                partition_ended: is_set(3),
                example: servers[0],
            }));
        }
        check_fit(&Claim::Restarted(Restart {
            server: servers[0],
            snapshot: is_set(0).then_some(Index(1_000)),
            blocks: 234 * usize::from(is_set(1)),
            term: Term(123),
            vote: is_set(2).then_some(servers[usize::from(is_set(3))]),
        }));
    }
}
