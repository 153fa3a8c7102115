//! A server's saved state as readable JSON: its term, its vote and its transactions come first.
//!
//! The summary is copied from the stored text, not from the running server, so it also shows what a
//! user has edited.

use super::json::{Json, unquoted};
use raftbank_bank::base::ServerId;
use raftbank_bank::disk::layout::{ServerKey, server_prefix};
use raftbank_sim::sim::{World, disk_file};

/// The line width of a downloaded file.
const FILE_WIDTH: usize = 100;

/// The number of transactions that the inspector's summary lists.
const TRANSACTIONS_SHOWN: usize = 3;

/// The summary of a disk in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedState {
    /// The term, the vote and the newest transactions, as JSON.
    pub(crate) json: String,
    /// Whether the disk may hold older transactions than those listed.
    pub(crate) has_more: bool,
}

impl SavedState {
    /// Summarises a disk's `keys`. It reads blocks, newest first, only until it has enough
    /// transactions.
    pub(super) fn of(mut keys: Vec<ServerKey>, read: impl Fn(ServerKey) -> String) -> Self {
        keys.sort_by_key(|key| std::cmp::Reverse(*key));
        let mut summary = Summary::default();
        for key in keys {
            // One transaction more than is shown tells whether there are older ones.
            if key == ServerKey::State || summary.transactions.len() <= TRANSACTIONS_SHOWN {
                summary.prepend(key, &Json::parse(&read(key)).unwrap_or_else(Json::null));
            }
        }
        let omitted = summary.transactions.len().saturating_sub(TRANSACTIONS_SHOWN);
        summary.transactions.drain(..omitted);
        Self { json: Json::Object(summary.fields()).indented(FILE_WIDTH), has_more: omitted > 0 }
    }
}

/// Formats a server's disk for download: the summary, followed by every field of [`disk_file`].
pub(crate) fn file(world: &World, server: ServerId, disk: Vec<(String, String)>) -> String {
    let text = disk_file(world, disk);
    let Some(Json::Object(mut records)) = Json::parse(&text) else { return text };
    let prefix = server_prefix(server);
    let key_of = |name: &str| unquoted(name).strip_prefix(&prefix)?.parse::<ServerKey>().ok();
    // The server's own records come first, in the order of their keys.
    records.sort_by_key(|(name, _)| (key_of(name).is_none(), key_of(name)));

    // The summary is built from the end, as the inspector's is.
    let mut summary = Summary::default();
    for (name, record) in records.iter().rev() {
        if let Some(key) = key_of(name) {
            summary.prepend(key, record);
        }
    }
    let mut fields = summary.fields();
    fields.extend(records.into_iter().map(|(name, record)| (name, record.content_first())));
    Json::Object(fields).indented(FILE_WIDTH) + "\n"
}

/// The term, the vote and the transactions that a disk's records state.
#[derive(Default)]
struct Summary {
    term_and_vote: Option<(Json, Json)>,
    transactions: Vec<Json>,
    /// The keys whose records lack what the summary needs.
    unreadable: Vec<Json>,
}

impl Summary {
    /// Adds a record that precedes all those added so far.
    fn prepend(&mut self, key: ServerKey, record: &Json) {
        let is_readable = match key {
            ServerKey::State => {
                self.term_and_vote = term_and_vote(record);
                self.term_and_vote.is_some()
            }
            ServerKey::Block(index) => {
                let found = transactions(index.0, record);
                let is_well_formed = found.is_some();
                self.transactions.splice(..0, found.unwrap_or_default());
                is_well_formed
            }
            // The summary takes nothing from a snapshot, or from an unfinished replacement of the
            // log's tail.
            ServerKey::Snapshot | ServerKey::Change => true,
        };
        if !is_readable {
            self.unreadable.insert(0, Json::string(&key.to_string()));
        }
    }

    fn fields(self) -> Vec<(String, Json)> {
        let (term, vote) = self.term_and_vote.unwrap_or((Json::null(), Json::null()));
        let mut fields = vec![
            Json::field("term", term),
            Json::field("vote", vote),
            Json::field("transactions", Json::Array(self.transactions)),
        ];
        if !self.unreadable.is_empty() {
            fields.push(Json::field("unreadable", Json::Array(self.unreadable)));
        }
        fields
    }
}

fn term_and_vote(state: &Json) -> Option<(Json, Json)> {
    let value = state.get("value")?;
    Some((value.get("term")?.clone(), value.get("vote")?.clone()))
}

/// Lists a block's transactions, each with its outcome. Returns `None` if the block is malformed.
fn transactions(index: u64, block: &Json) -> Option<Vec<Json>> {
    let outcomes = block.get("outcomes")?.items()?;
    let transaction = |(position, stored): (usize, &Json)| {
        Some(Json::Object(vec![
            Json::field("block", Json::Text(index.to_string())),
            Json::field("from", stored.get("id")?.get("client")?.clone()),
            Json::field("to", stored.get("to")?.clone()),
            Json::field("amount", stored.get("amount")?.clone()),
            Json::field("outcome", outcomes.get(position)?.clone()),
        ]))
    };
    block.get("transactions")?.items()?.iter().enumerate().map(transaction).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::features::inspector::Inspector;
    use crate::model::selection::{Selection, UiState};
    use crate::testing::{act, new_simulation, run_ms};
    use raftbank_bank::base::{Rule, Rules};
    use raftbank_sim::sim::{Config, Simulation, chain_of_file};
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
        let mut state = UiState::default();
        state.look.selection = Some(Selection::Server(server));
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
