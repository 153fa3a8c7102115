//! A server's saved state as readable JSON: its term, its vote and its transactions come first.
//!
//! The summary is copied from the stored text, not from the running server, so it also shows what a
//! user has edited.

mod json;

use json::{Json, Layout, unquoted};
use raftbank_bank::base::ServerId;
use raftbank_bank::disk::layout::{ServerKey, server_prefix};
use raftbank_sim::sim::{World, disk_file};

/// The line width of a file.
const FILE_WIDTH: usize = 100;

/// Formats a server's disk as a file: the summary, followed by every field of [`disk_file`].
pub fn file(world: &World, server: ServerId, disk: Vec<(String, String)>) -> String {
    let text = disk_file(world, disk);
    let Some(Json::Object(mut records)) = Json::parse(&text) else { return text };
    let prefix = server_prefix(server);
    let key_of = |name: &str| unquoted(name).strip_prefix(&prefix)?.parse::<ServerKey>().ok();
    // The server's own records come first, in the order of their keys.
    records.sort_by_key(|(name, _)| (key_of(name).is_none(), key_of(name)));

    // The summary is built from the end, as in `summary`.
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

/// Summarises a disk's `keys` with its `newest` transactions, and says whether it has older ones.
/// It reads blocks, newest first, only until it has enough transactions.
pub fn summary(
    mut keys: Vec<ServerKey>,
    read: impl Fn(ServerKey) -> String,
    newest: usize,
) -> (String, bool) {
    keys.sort_by_key(|key| std::cmp::Reverse(*key));
    let mut summary = Summary::default();
    for key in keys {
        // One transaction more than is shown tells whether there are older ones.
        if key == ServerKey::State || summary.transactions.len() <= newest {
            summary.prepend(key, &Json::parse(&read(key)).unwrap_or_else(Json::null));
        }
    }
    let omitted = summary.transactions.len().saturating_sub(newest);
    summary.transactions.drain(..omitted);
    (Json::Object(summary.fields()).indented(FILE_WIDTH), omitted > 0)
}

/// Indents one stored value, and passes each `key` and each other `text` in it through a function.
/// Returns `None` if it is not JSON.
pub fn record(
    stored: &str,
    width: usize,
    key: fn(&str) -> String,
    text: fn(&str) -> String,
) -> Option<String> {
    Some(Layout { width, key, text }.value(&Json::parse(stored)?.content_first(), 0, 0))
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
            ServerKey::Snapshot | ServerKey::Change => record.get("value").is_some(),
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
