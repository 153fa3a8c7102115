//! Tests that the banks which earlier releases stored in the browser, or downloaded, still start
//! with all their money. Their storage is in `tests/released`, and is loaded into a native
//! simulation.

use super::command_line::assert_extends_file;
use super::{PROFILE_RELEASES, RELEASES, balances, expected, read, read_json};
use raftbank::bank::Outcome;
use raftbank::base::{Index, Rule, ServerId, Span, Time};
use raftbank::disk::{Disk, MemoryDisk, record};
use raftbank::input::Kind;
use raftbank::scenario::saved_state;
use raftbank::sim::{Cluster, Disks, Simulation};
use serde_json::{Value, json};
use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Storage keys with their values.
type Keys = BTreeMap<Arc<str>, Arc<str>>;

fn saved_keys(release: &str) -> Keys {
    serde_json::from_str(&read(&format!("{release}/localStorage.json"))).unwrap()
}

/// Starts a saved bank, and gives it time to elect a leader. Only the `damaged` servers stay down.
fn start(keys: Keys, damaged: &[Value]) -> Simulation {
    let storage = MemoryDisk::from_image(keys.into_iter().collect());
    let cluster = storage.read("raftbank/cluster").unwrap().unwrap();
    let Cluster { config, seed, .. } = record::read(&cluster).unwrap();
    let mut simulation = Simulation::new(config, seed, Disks::load(&storage).unwrap()).unwrap();
    simulation.run_until(Time::ZERO + Span::secs(3));
    let down = simulation.world().nodes().filter(|(_, node)| node.server().is_none());
    assert_eq!(Vec::from_iter(down.map(|(id, _)| json!(id.to_string()))), damaged);
    simulation
}

#[test]
fn saved_banks_start_with_all_their_money() {
    for release in RELEASES {
        let simulation = start(saved_keys(release), &[]);
        assert_eq!(balances(&simulation), expected(release)["balances"], "{release}");
    }
}

#[test]
fn a_previous_bank_starts_with_all_its_money() {
    let previous = saved_keys("610e3e1").into_iter().filter_map(|(key, value)| {
        Some((format!("raftbank/{}", key.strip_prefix("raftbank/previous/")?).into(), value))
    });
    let simulation = start(previous.collect(), &[]);
    assert_eq!(balances(&simulation), expected("610e3e1")["previous"]["balances"]);
}

/// Returns what a release's `expected.json` says about the bank with this name.
fn expected_bank(release: &str, name: &Value) -> Value {
    let expected = expected(release);
    let mut banks = expected["banks"].as_array().unwrap().iter();
    banks.find(|bank| bank["name"] == *name).unwrap().clone()
}

/// Starts a bank of a profile, and checks its settings, its balances and every server's chain.
fn assert_starts_as_expected(release: &str, name: &Value, keys: Keys) {
    let bank = expected_bank(release, name);
    let snapshots = keys.keys().filter(|key| key.ends_with("/snapshot")).count();
    let damaged = bank["down"].as_array().cloned().unwrap_or_default();
    let simulation = start(keys, &damaged);
    let world = simulation.world();
    assert_eq!(bank["seed"], world.seed(), "{release} {name}");
    assert_eq!(bank["servers"], world.nodes().count(), "{release} {name}");
    let is_signed = bank["signed"] != false;
    assert_eq!(world.config().rules.is_on(Rule::Signatures), is_signed, "{release} {name}");
    assert_eq!(balances(&simulation), bank["balances"], "{release} {name}");
    assert_eq!(simulation.checkers().violations().count(), 0, "{release} {name}");

    // The banks of 0.4.0 have every rule on, and no such field. Those of 0.9.0 list every rule that
    // differs from its default.
    let rules_off: Vec<_> = world.config().rules.off().map(Rule::name).collect();
    let listed = bank["rules_off"].as_array().or(bank["rules"].as_array());
    let mut expected_off = listed.cloned().unwrap_or_default();
    expected_off.retain(|rule| rule != "signatures");
    assert_eq!(expected_off, rules_off, "{release} {name}");

    // The new leader has added a block, so the stored chain ends below the tip.
    let commit = bank["commit"].as_u64().unwrap();
    let mut whole_chains = 0;
    for (id, node) in world.nodes() {
        let Some(server) = node.server() else { continue };
        let block = |height: u64| server.block_at(Index(height)).unwrap();
        assert_eq!(json!(block(commit).hash()), bank["tip_hash"], "{release} {name} {id}");

        // A snapshot has replaced this server's first blocks, and does not count their payments.
        if server.block_at(Index(1)).is_none() {
            continue;
        }
        whole_chains += 1;
        let receipts = (1..=commit).flat_map(|height| block(height).receipts());
        let payments = receipts.filter(|(_, outcome)| *outcome == Outcome::Applied).count();
        assert_eq!(bank["payments"], payments, "{release} {name} {id}");
    }
    assert_eq!(bank["servers"], whole_chains + snapshots + damaged.len(), "{release} {name}");
}

/// Returns the records of a store of the database `raftbank-banks`: JSON text under each bank's id.
fn archive(release: &str, store: &str) -> BTreeMap<String, String> {
    let mut file = read_json(&format!("{release}/indexedDB.banks.{store}.json"));
    let records: Vec<(String, String)> = serde_json::from_value(file["records"].take()).unwrap();
    records.into_iter().collect()
}

#[test]
fn every_bank_of_a_profile_starts_with_its_chain() {
    for release in PROFILE_RELEASES.into_iter().chain(["d0325c0d"]) {
        let open_keys = saved_keys(release);
        let open_entry: Value = serde_json::from_str(&open_keys["raftbank/entry"]).unwrap();
        assert_starts_as_expected(release, &open_entry["name"], open_keys);

        // If the archive has a copy of the open bank, that is out of date.
        let mut entries = archive(release, "entries");
        entries.retain(|id, _| open_entry["id"] != *id);
        assert_eq!(entries.len() + 1, expected(release)["banks"].as_array().unwrap().len());
        let archived_keys = archive(release, "keys");
        for (id, entry) in entries {
            let entry: Value = serde_json::from_str(&entry).unwrap();
            let keys = serde_json::from_str(&archived_keys[&id]).unwrap();
            assert_starts_as_expected(release, &entry["name"], keys);
        }
    }
}

#[test]
fn a_downloaded_bank_is_recognized_and_starts_with_its_chain() {
    let downloads = PROFILE_RELEASES.into_iter().map(|release| (release, "downloaded"));
    for (release, name) in downloads.chain([("21ce56d3", "forged")]) {
        let text = read(&format!("{release}/{name}.bank.json"));
        assert_matches!(Kind::of(&text), Kind::Bank);
        let mut file: Value = serde_json::from_str(&text).unwrap();
        let keys = serde_json::from_value(file["keys"].take()).unwrap();
        assert_starts_as_expected(release, &file["name"], keys);
    }
}

#[test]
fn a_servers_saved_state_keeps_its_fields() {
    let simulation = start(saved_keys("21ce56d3"), &[]);
    let server = ServerId::new(1).unwrap();
    let is_of_server = |(key, _): &(Arc<str>, _)| key.starts_with("raftbank/S1/");
    let disk = saved_keys("21ce56d3").into_iter().filter(is_of_server);
    let disk = disk.map(|(key, value)| (key.to_string(), value.to_string())).collect();
    let file = saved_state::file(simulation.world(), server, disk);
    assert_extends_file(&file, "21ce56d3/server_S1_state.json");
}

/// One of them has a waiting payment, and a learner with a wiped disk.
#[test]
fn the_banks_of_release_0_8_start_with_their_balances() {
    let archived = serde_json::from_str(&archive("ecdc76fc", "keys")["c3ccf9f9b37243bb"]).unwrap();
    let mut file = read_json("ecdc76fc/everything.bank.json");
    let downloaded: Keys = serde_json::from_value(file["keys"].take()).unwrap();
    let banks = &expected("ecdc76fc")["banks"];
    for (keys, bank) in [(saved_keys("ecdc76fc"), 0), (archived, 1), (downloaded, 1)] {
        let simulation = start(keys, &[]);
        assert_eq!(balances(&simulation), banks[bank]["balances"]);
        assert_eq!(simulation.checkers().violations().count(), 0);
        let commit = Index(banks[bank]["commit"].as_u64().unwrap());
        let tip = simulation.checkers().committed().block(commit).unwrap();
        assert_eq!(json!(tip.hash()), banks[bank]["tip_hash"]);
    }
}

#[test]
fn a_bank_of_release_0_8_keeps_every_setting() {
    let file = read_json("ecdc76fc/every_setting.bank.json");
    let cluster = file["keys"]["raftbank/cluster"].as_str().unwrap();
    let Cluster { config, seed, .. } = record::read(cluster).unwrap();
    let run = read_json("ecdc76fc/runs/every_setting.run.json");
    assert_eq!((json!(config), seed), (run["config"].clone(), 18_446_744_073_709_551_557));
}
