//! The inspector's summary of a server's saved state.

use raftbank_bank::disk::layout::ServerKey;
use raftbank_scenario::saved_state::summary;

/// The number of transactions that the inspector's summary lists.
const TRANSACTIONS_SHOWN: usize = 3;

/// The summary of a disk in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SavedState {
    /// The term, the vote and the newest transactions, as JSON.
    pub(crate) json: String,
    /// Whether the disk may hold older transactions than those listed.
    pub(crate) has_more: bool,
}

impl SavedState {
    /// Summarises a disk's `keys`.
    pub(super) fn of(keys: Vec<ServerKey>, read: impl Fn(ServerKey) -> String) -> Self {
        let (json, has_more) = summary(keys, read, TRANSACTIONS_SHOWN);
        Self { json, has_more }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::features::inspector::Inspector;
    use crate::model::layers::Layer;
    use crate::model::selection::Selection;
    use crate::model::ui_state::UiState;
    use crate::testing::{act, new_simulation, run_ms};
    use raftbank_bank::base::{Rule, Rules, ServerId};
    use raftbank_bank::disk::layout::server_prefix;
    use raftbank_scenario::saved_state::file;
    use raftbank_sim::sim::{Config, Simulation, World, chain_of_file, disk_file};
    use serde_json::{Value, json};

    /// Returns a bank with a block for each payment of 1 to 11, and one for an overdraft.
    fn bank() -> (Simulation, ServerId) {
        let rules = Rules::ALL_ON.with(Rule::Signatures);
        let config = Config { servers: 3, difficulty: 0, rules, ..Config::default() };
        let mut bank = new_simulation(config, 42);
        run_ms(&mut bank, 1_500);
        for amount in (1..=11).chain([150]) {
            act(&mut bank, &format!("Alice: transfer Bob {amount}"));
            run_ms(&mut bank, 250);
        }
        (bank, ServerId::new(2).expect("S2 exists"))
    }

    fn disk(world: &World, server: ServerId) -> Vec<(String, String)> {
        let image = world.node(server).expect("it exists").disk().image();
        let prefix = server_prefix(server);
        image.iter().map(|(key, text)| (format!("{prefix}{key}"), text.to_string())).collect()
    }

    fn parse(text: &str) -> Value {
        serde_json::from_str(text).expect("it is JSON")
    }

    fn amounts(summary: &Value) -> Vec<u64> {
        let transactions = summary["transactions"].as_array().expect("it is an array");
        transactions.iter().filter_map(|transaction| transaction["amount"].as_u64()).collect()
    }

    #[test]
    fn the_file_opens_with_the_summary_and_keeps_every_stored_field() {
        let (bank, server) = bank();
        let world = bank.world();
        let text = file(world, server, disk(world, server));
        expect_test::expect![[r#"
            {
              "term": 1,
              "vote": "S2",
              "transactions": [
                {"block": 2, "from": "Alice", "to": "Bob", "amount": 1, "outcome": "applied"},"#]]
        .assert_eq(&text.lines().take(5).collect::<Vec<_>>().join("\n"));
        assert!(text.lines().all(|line| line.len() <= 120), "{text}");

        let (new, stored) = (parse(&text), disk_file(world, disk(world, server)));
        assert_eq!(amounts(&new), (1..=11).chain([150]).collect::<Vec<_>>());
        assert_ne!(new["transactions"][11]["outcome"], "applied");
        for (key, value) in parse(&stored).as_object().expect("it is an object") {
            assert_eq!(new[key], *value, "{key}");
        }
        let audited = chain_of_file(&text).expect("an audit reads the file");
        assert_eq!(Ok(audited), chain_of_file(&stored));
    }

    #[test]
    fn damaged_records_are_named_and_kept() {
        let (bank, server) = bank();
        let huge = "9".repeat(30);
        let mut disk = disk(bank.world(), server);
        for (key, text) in &mut disk {
            match key.as_str() {
                "raftbank/S2/state" => *text = "{\"term\": <gone>".to_owned(),
                "raftbank/S2/block/2" => {
                    *text = text.replace("\"amount\":1", &format!("\"amount\":{huge}"))
                }
                "raftbank/S2/block/3" => *text = "[]".to_owned(),
                _ => {}
            }
        }
        let text = file(bank.world(), server, disk);
        assert_eq!(text.matches(&format!("\"amount\": {huge}")).count(), 2, "{text}");
        let file = parse(&text);
        assert_eq!(file["raftbank/S2/state"], "{\"term\": <gone>");
        assert_eq!(
            (&file["term"], &file["unreadable"]),
            (&Value::Null, &json!(["state", "block/3"]))
        );
    }

    #[test]
    fn the_inspector_lists_the_newest_transactions_as_they_are_stored() {
        let (bank, server) = bank();
        let state = UiState::with([Layer::inspector(Selection::Server(server))]);
        let disk = disk(bank.world(), server);
        let edited = |key: &str| {
            let (_, text) = disk.iter().find(|(its, _)| its == key)?;
            Some(text.replace("\"amount\":11", "\"amount\":77"))
        };
        let saved = Inspector::of(&bank, &state, &edited)
            .and_then(|inspector| inspector.saved)
            .expect("a disk");
        let summary = parse(&saved.json);
        assert_eq!((amounts(&summary), saved.has_more), (vec![10, 77, 150], true));
        assert_eq!(summary["term"], 1);
    }
}
