//! Tests that restarts and reloads put off no snapshot, and that the swarm notices if they do.

use super::super::SwarmRun;
use super::*;
use crate::sim::{Config, Disks, Simulation};
use raftbank_bank::base::{Revision, Rule, Span};

/// Starts three signing servers. The run goes on after a late snapshot, unless `is_checked`.
fn signed_bank(revision: Revision, compact_after: u64, is_checked: bool) -> SwarmRun {
    let mut config = Config { servers: 3, difficulty: 0, compact_after, ..Config::default() };
    config.rules = config.rules.with(Rule::Signatures);
    config.rules.revision = revision;
    let mut driver =
        SwarmRun::new(Simulation::new(config, 1, Disks::default()).unwrap(), false, None);
    if !is_checked {
        driver.progress.tolerated.insert(Breach::UnboundedLog);
    }
    driver.play(&["nudge S1"]);
    driver
}

/// Makes payments, one block each. Leaves the verdict to the caller.
fn pay(driver: &mut SwarmRun, payments: u64) {
    for _ in 0..payments {
        driver.play(&["Alice: transfer Bob 1 via S1"]);
        let end = driver.now() + Span::ms(400);
        while driver.step(end) {}
    }
}

fn reload_on(driver: &mut SwarmRun, revision: Revision) {
    driver.play(&["crash S1", "crash S2", "crash S3"]);
    let mut config = driver.world().config().clone();
    config.rules.revision = revision;
    driver.continue_in(Simulation::new(config, 1, driver.world().disks()).unwrap());
    driver.play(&["nudge S1"]);
}

fn reload(driver: &mut SwarmRun) {
    reload_on(driver, driver.world().config().rules.revision);
}

fn restart_follower(driver: &mut SwarmRun) {
    driver.play(&["crash S3", "restart S3"]);
}

fn most_stored_blocks(driver: &SwarmRun) -> usize {
    let disks = driver.world().disks().servers.into_values();
    disks.map(|disk| disk.keys().filter(|key| key.starts_with("block/")).count()).max().unwrap()
}

#[test]
fn an_interruption_after_every_payment_prevents_snapshots_only_in_revision_6() {
    for interrupt in [reload, restart_follower] {
        for (revision, breach) in
            [(Revision(6), Some(Breach::UnboundedLog)), (Revision::CURRENT, None)]
        {
            let mut driver = signed_bank(revision, 12, true);
            for _ in 0..16 {
                interrupt(&mut driver);
                pay(&mut driver, 1);
            }
            assert_eq!(driver.breach(), breach);
            assert_eq!(driver.verdict().is_ok(), breach.is_none());
            assert_eq!(most_stored_blocks(&driver) < 15, breach.is_none());
        }
    }
}

#[test]
fn short_visits_take_a_snapshot_at_the_default_interval() {
    let mut driver = signed_bank(Revision::CURRENT, Config::default().compact_after, true);
    for _ in 0..6 {
        pay(&mut driver, 14);
        reload(&mut driver);
    }
    assert_eq!(driver.verdict(), Ok(()));
    assert_eq!(most_stored_blocks(&driver), 14);
}

#[test]
fn a_long_log_of_revision_6_is_compacted_when_its_bank_opens() {
    let mut driver = signed_bank(Revision(6), 12, false);
    for _ in 0..20 {
        pay(&mut driver, 1);
        reload(&mut driver);
    }
    assert_eq!(most_stored_blocks(&driver), 20);

    reload_on(&mut driver, Revision::CURRENT);
    pay(&mut driver, 1);
    assert_eq!(most_stored_blocks(&driver), 1);
    assert_eq!(driver.simulation.checkers().committed().balances()[0].1, 79);
    assert_eq!(driver.heal_and_check_liveness(), Ok(()));
}
