//! A correct `lin-kv` node on `raftbank-raft`, for lockstep and for real time.
//!
//! ```sh
//! cargo build --release -p raftbank-tester --example reference
//! raftbank test --lockstep -- target/release/examples/reference
//! ```
//!
//! It keeps to the paper's Figure 2: it has no pre-votes, and reads go through the log.
//! Arguments name rules of `docs/rules.md` to switch off.

#![expect(clippy::disallowed_types, reason = "outside lockstep, a node has its own clock")]

use raftbank_raft::base::random::stream;
use raftbank_raft::base::{Index, Membership, Rule, Rules, ServerId, Term, Time};
use raftbank_raft::{AppendEntries, AppendOutcome, Config, Entry, Message, Raft, Role, Stored};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::error::Error;
use std::io::{self, BufWriter, Stdout, Write};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

/// A client's request, or none for the entry that opens a term.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct Command {
    term: Term,
    client: Value,
    request: Value,
}

impl Entry for Command {
    fn term(&self) -> Term {
        self.term
    }

    fn size(&self) -> usize {
        size_of::<Self>()
    }

    fn membership(&self) -> Option<&Membership> {
        None
    }
}

struct Node {
    raft: Raft<Command>,
    store: BTreeMap<String, Value>,
    is_lockstep: bool,
    /// Each `Writes` is saved under the next number, which makes it atomic.
    journal_length: usize,
    output: BufWriter<Stdout>,
}

impl Node {
    fn start(message: &Value, rules: Rules, now: Time) -> Result<Self> {
        let body = &message["body"];
        let members = body["node_ids"].as_array().ok_or("init has no node_ids")?;
        let members = members.iter().map(server).collect::<Result<Vec<_>>>()?;
        let config =
            Config { rules, ..Config::new(server(&body["node_id"])?, Membership::of(members)) };

        // Rebuild the durable state by replaying the saved writes in order.
        let mut stored = Stored::default();
        let journal = (0..).map_while(|number: usize| body["disk"].get(number.to_string()));
        let journal =
            journal.map(Deserialize::deserialize).collect::<serde_json::Result<Vec<_>>>()?;
        let journal_length = journal.len();
        journal.into_iter().for_each(|writes| stored.apply(writes));
        let seed = body["seed"].as_u64().unwrap_or(std::process::id().into());
        let Stored { hard_state, snapshot, log } = stored;
        let raft = Raft::new(config, hard_state, snapshot, log, stream(seed, "raft"), now);
        let (is_lockstep, output) = (message.get("now").is_some(), BufWriter::new(io::stdout()));
        let mut node = Self { raft, store: BTreeMap::new(), is_lockstep, journal_length, output };
        node.reply(&message["src"], body, json!({ "type": "init_ok" }))?;
        Ok(node)
    }

    /// Handles one input: a wake-up, a client's request or another node's message. A follower
    /// forwards a request to its leader, or refuses it if it knows none.
    fn step(&mut self, mut message: Value, now: Time) -> Result<()> {
        match (message["body"]["type"].as_str(), self.raft.leader()) {
            (Some("init" | "wake"), _) => {}
            (Some("read" | "write" | "cas"), _) if self.raft.role() == Role::Leader => {
                let (client, request) = (message["src"].take(), message["body"].take());
                self.open_term()?;
                self.raft.propose(Command { term: self.raft.term(), client, request })?;
            }
            (Some("read" | "write" | "cas"), Some(leader)) => {
                self.send(&message["src"], &name(leader), &message["body"])?;
            }
            (Some("read" | "write" | "cas"), None) => {
                self.reply(
                    &message["src"],
                    &message["body"],
                    json!({ "type": "error", "code": 11 }),
                )?;
            }
            _ => self.raft.step(server(&message["src"])?, decode(message["body"].take())?, now),
        }
        if self.raft.next_wake().is_some_and(|at| at <= now) {
            self.raft.wake(now);
        }
        self.drive(now)?;

        // In lockstep, `done` ends the step, and tells the tester when to wake this node next.
        if self.is_lockstep {
            let wake = self.raft.next_wake().map(|at| at.0.div_ceil(1000));
            self.control(json!({ "type": "done", "wake": wake }))?;
        }
        Ok(self.output.flush()?)
    }

    /// Appends an empty entry if a new leader has none of its term, so that it can commit the
    /// entries of earlier terms (paper §8).
    fn open_term(&mut self) -> Result<()> {
        let term = self.raft.term();
        if self.raft.role() == Role::Leader && self.raft.last_term() < term {
            self.raft.propose(Command { term, client: Value::Null, request: Value::Null })?;
        }
        Ok(())
    }

    /// Persists, then sends, then applies.
    fn drive(&mut self, now: Time) -> Result<()> {
        loop {
            self.open_term()?;
            let Some(ready) = self.raft.take_ready() else { return Ok(()) };
            let (writes, held) = ready.into_parts();
            if self.is_lockstep && writes.must_sync {
                let key = self.journal_length.to_string();
                self.control(json!({ "type": "save", "key": key, "value": writes }))?;
                self.journal_length += 1;
            }
            let outbox = self.raft.persisted(held, now);
            for (to, message) in outbox.messages {
                self.send(&name(self.raft.id()), &name(to), &encode(message)?)?;
            }
            for (_, command) in
                outbox.committed.into_iter().filter(|entry| !entry.1.request.is_null())
            {
                let answer = self.apply(&command.request);
                if self.raft.role() == Role::Leader {
                    self.reply(&command.client, &command.request, answer)?;
                }
            }
        }
    }

    /// Executes a committed request. The error codes are Maelstrom's: 20 for a missing key, and 22
    /// for a `cas` that finds another value.
    fn apply(&mut self, request: &Value) -> Value {
        let key = request["key"].to_string();
        let (answer, value) = match (request["type"].as_str(), self.store.get(&key)) {
            (Some("write"), _) => ("write_ok", &request["value"]),
            (_, None) => return json!({ "type": "error", "code": 20 }),
            (Some("read"), Some(value)) => return json!({ "type": "read_ok", "value": value }),
            (_, Some(value)) if *value == request["from"] => ("cas_ok", &request["to"]),
            _ => return json!({ "type": "error", "code": 22 }),
        };
        self.store.insert(key, value.clone());
        json!({ "type": answer })
    }

    fn reply(&mut self, client: &Value, request: &Value, mut body: Value) -> Result<()> {
        body["in_reply_to"] = request["msg_id"].clone();
        self.send(&name(self.raft.id()), client, &body)
    }

    fn control(&mut self, body: Value) -> Result<()> {
        self.send(&name(self.raft.id()), &json!("raftbank"), &body)
    }

    fn send(&mut self, from: &Value, to: &Value, body: &Value) -> Result<()> {
        Ok(writeln!(self.output, r#"{{"src":{from},"dest":{to},"body":{body}}}"#)?)
    }
}

/// The core's messages under the paper's names.
#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Wire {
    RequestVote {
        term: Term,
        last_log_index: Index,
        last_log_term: Term,
    },
    RequestVoteReply {
        term: Term,
        vote_granted: bool,
    },
    AppendEntries {
        term: Term,
        prev_log_index: Index,
        prev_log_term: Term,
        entries: Vec<Command>,
        leader_commit: Index,
        round: raftbank_raft::Round,
    },
    AppendEntriesReply {
        term: Term,
        success: bool,
        outcome: AppendOutcome,
        round: raftbank_raft::Round,
    },
}

fn encode(message: Message<Command>) -> Result<Value> {
    Ok(json!(match message {
        Message::RequestVote(request) => Wire::RequestVote {
            term: request.term,
            last_log_index: request.last_log.index,
            last_log_term: request.last_log.term,
        },
        Message::RequestVoteReply(reply) =>
            Wire::RequestVoteReply { term: reply.term, vote_granted: reply.granted },
        Message::AppendEntries(append) => Wire::AppendEntries {
            term: append.term,
            prev_log_index: append.prev_log.index,
            prev_log_term: append.prev_log.term,
            entries: append.entries,
            leader_commit: append.leader_commit,
            round: append.round,
        },
        Message::AppendEntriesReply(reply) => Wire::AppendEntriesReply {
            term: reply.term,
            success: matches!(reply.outcome, AppendOutcome::Accepted { .. }),
            outcome: reply.outcome,
            round: reply.round,
        },
        other => return Err(format!("this node never asks for {other:?}").into()),
    }))
}

fn decode(body: Value) -> Result<Message<Command>> {
    use raftbank_raft::{AppendEntriesReply, Position, RequestVote, RequestVoteReply};
    Ok(match serde_json::from_value(body)? {
        Wire::RequestVote { term, last_log_index, last_log_term } => {
            let last_log = Position { index: last_log_index, term: last_log_term };
            Message::RequestVote(RequestVote { term, last_log, pre_vote: false, transfer: false })
        }
        Wire::RequestVoteReply { term, vote_granted } => {
            Message::RequestVoteReply(RequestVoteReply {
                term,
                granted: vote_granted,
                pre_vote: false,
            })
        }
        Wire::AppendEntries {
            term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            round,
        } => {
            let prev_log = Position { index: prev_log_index, term: prev_log_term };
            Message::AppendEntries(AppendEntries { term, prev_log, entries, leader_commit, round })
        }
        Wire::AppendEntriesReply { term, outcome, round, .. } => {
            Message::AppendEntriesReply(AppendEntriesReply { term, outcome, round })
        }
    })
}

/// `n0` is server 1.
fn server(name: &Value) -> Result<ServerId> {
    let number: u8 =
        name.as_str().and_then(|name| name.strip_prefix('n')).ok_or("no node's name")?.parse()?;
    Ok(ServerId::member(number.saturating_add(1)).ok_or("too many nodes")?)
}

fn name(id: ServerId) -> Value {
    json!(format!("n{}", id.number() - 1))
}

fn main() -> Result<()> {
    let mut rules = Rules::ALL_ON.without(Rule::PreVote);
    for name in std::env::args().skip(1) {
        rules = rules.without(name.parse()?);
    }
    let began = Instant::now();
    let mut node: Option<Node> = None;
    let mut step = |line: &str| -> Result<(bool, Option<Duration>)> {
        let message: Value = serde_json::from_str(line)?;
        let now = Time(
            message["now"].as_u64().map_or(began.elapsed().as_micros() as u64, |ms| 1000 * ms),
        );
        if message["body"]["type"] == "init" {
            node = Some(Node::start(&message, rules, now)?);
        }
        let node = node.as_mut().ok_or("the first message must be init")?;
        node.step(message, now)?;
        let wait =
            node.raft.next_wake().map(|at| Duration::from_micros(at.0.saturating_sub(now.0)));
        Ok((node.is_lockstep, wait))
    };

    // In lockstep, every step follows an input, so this loop is the whole run. In real time, it
    // ends after `init`.
    let mut line = String::new();
    let mut wait = loop {
        line.clear();
        if io::stdin().read_line(&mut line)? == 0 {
            return Ok(());
        }
        if let (false, wait) = step(&line)? {
            break wait;
        }
    };
    // In real time, a thread reads, so that this one can wait with a timeout.
    let (sender, lines) = mpsc::channel();
    std::thread::spawn(move || io::stdin().lines().try_for_each(|line| sender.send(line)));
    loop {
        (_, wait) = match lines.recv_timeout(wait.unwrap_or(Duration::MAX)) {
            Ok(line) => step(&line?)?,
            Err(RecvTimeoutError::Timeout) => step(r#"{"body":{"type":"wake"}}"#)?,
            Err(RecvTimeoutError::Disconnected) => return Ok(()),
        };
    }
}
