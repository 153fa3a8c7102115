//! A run as data: its settings, and a list of requests and faults. `failure.json` holds one.
//!
//! Each item ends by itself and may name nodes by their roles, so any part of the list is a plan too.

use crate::protocol::{Node, Operation};
use raftbank_bank::base::MAX_SERVERS;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::RangeInclusive;

/// The longest time that a plan may name: a day.
const MAX_TIME_MS: u64 = 86_400_000;

/// The simulated network's limits: the longest delay, and the highest percentage of lost or
/// repeated messages.
pub(crate) const MAX_DELAY_MS: u64 = 60_000;
const MAX_PERCENT: u64 = 90;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Plan {
    pub(crate) format: Format,
    pub(crate) name: String,
    /// Whether the run uses virtual time, with one node running at a time, instead of the clock.
    pub(crate) lockstep: bool,
    /// The seed of the random numbers that the nodes are given in lockstep.
    pub(crate) node_seed: u64,
    /// The seed of the links' delays and losses.
    pub(crate) link_seed: u64,
    pub(crate) node_count: u8,
    /// The most requests that may be open at once.
    pub(crate) concurrency: u16,
    pub(crate) election_timeout_ms: u64,
    /// The mean delay of a healthy link.
    pub(crate) latency_ms: u64,
    /// The time at which all faults end.
    pub(crate) heal_at_ms: u64,
    /// The minimum length of the recovery phase after that.
    pub(crate) peace_ms: u64,
    /// The longest time that a healed cluster may go without a successful request.
    pub(crate) progress_timeout_ms: u64,
    /// Whether Raft's invariants are inferred from messages.
    pub(crate) infer: bool,
    /// Whether that is limited to the invariants of elections.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) elections_only: bool,
    /// Whether the run ends by forcing an election, to measure the election timeout.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) probe: bool,
    pub(crate) items: Vec<Item>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Format {
    #[serde(rename = "raftbank-test-1")]
    V1,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Item {
    pub at_ms: u64,
    /// From its time on, the item waits for such a line of output, for three election timeouts at most.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Trigger>,
    pub action: Action,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Action {
    Request {
        to: Target,
        body: Operation,
    },
    /// Separates these nodes from the others.
    Partition {
        nodes: Vec<Target>,
        for_ms: u64,
    },
    /// Cuts links in one direction.
    Cut {
        from: Target,
        to: Target,
        for_ms: u64,
    },
    Loss {
        percent: u8,
        for_ms: u64,
    },
    Delay {
        from: Target,
        up_to_ms: u64,
        for_ms: u64,
    },
    /// Repeats Raft's messages, up to so much later.
    Duplicate {
        percent: u8,
        up_to_ms: u64,
        for_ms: u64,
    },
    Crash {
        node: Target,
        for_ms: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub(crate) enum Target {
    Node(Node),
    /// The leader of the latest term, or else the last node that answered successfully.
    Leader,
    /// The writer of the line that the item waited for, or the leader if none came.
    Sender,
    All,
}

/// A kind of line that a node writes, for which an item can wait. `Line` is any line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Trigger {
    Line,
    Save,
    Answer,
    VoteRequest,
    Vote,
    NewLeader,
    Entries,
    Acknowledgement,
    Commit,
}

#[derive(Debug, thiserror::Error)]
pub enum PlanError {
    #[error("this is not a plan of `raftbank test`: {0}")]
    Json(#[from] serde_json::Error),
    #[error("{name} must be {} to {}, but is {value}", range.start(), range.end())]
    Range { name: &'static str, value: u64, range: RangeInclusive<u64> },
    #[error("the plan names {0}, which is not in its cluster")]
    UnknownNode(Node),
    #[error("'{0}' is not a node. Write n0 to n8, leader, sender or all")]
    Target(String),
    #[error("the plan has a crash, which needs lockstep")]
    CrashInRealTime,
}

impl Plan {
    pub fn from_json(text: &str) -> Result<Self, PlanError> {
        let plan: Self = serde_json::from_str(text)?;
        plan.validate()?;
        Ok(plan)
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("a plan has only strings as keys") + "\n"
    }

    /// Returns the run's name in reports, such as `seed 17`.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn is_lockstep(&self) -> bool {
        self.lockstep
    }

    pub fn node_count(&self) -> u8 {
        self.node_count
    }

    pub fn election_timeout_ms(&self) -> u64 {
        self.election_timeout_ms
    }

    /// The requests and faults in words.
    pub fn items(&self) -> impl ExactSizeIterator<Item = String> {
        self.items.iter().map(Item::to_string)
    }

    pub(crate) fn validate(&self) -> Result<(), PlanError> {
        within("node_count", self.node_count.into(), 1..=MAX_SERVERS.into())?;
        within("concurrency", self.concurrency.into(), 1..=1000)?;
        within("election_timeout_ms", self.election_timeout_ms, 1..=MAX_DELAY_MS)?;
        within("latency_ms", self.latency_ms, 0..=MAX_DELAY_MS / 2)?;
        within("heal_at_ms", self.heal_at_ms, 0..=MAX_TIME_MS)?;
        within("peace_ms", self.peace_ms, 0..=MAX_TIME_MS)?;
        within("progress_timeout_ms", self.progress_timeout_ms, 1..=MAX_TIME_MS)?;
        self.items.iter().try_for_each(|planned| self.validate_item(planned))
    }

    fn validate_item(&self, planned: &Item) -> Result<(), PlanError> {
        within("at_ms", planned.at_ms, 0..=self.heal_at_ms)?;
        within("for_ms", planned.action.duration_ms(), 0..=MAX_TIME_MS)?;
        let action = &planned.action;
        if let Action::Loss { percent, .. } | Action::Duplicate { percent, .. } = *action {
            within("percent", percent.into(), 0..=MAX_PERCENT)?;
        }
        if let Action::Delay { up_to_ms, .. } | Action::Duplicate { up_to_ms, .. } = *action {
            within("up_to_ms", up_to_ms, 1..=MAX_DELAY_MS)?;
        }
        let targets = match action {
            Action::Crash { .. } if !self.lockstep => return Err(PlanError::CrashInRealTime),
            Action::Request { to: node, .. }
            | Action::Delay { from: node, .. }
            | Action::Crash { node, .. } => vec![*node],
            Action::Partition { nodes, .. } => nodes.clone(),
            Action::Cut { from, to, .. } => vec![*from, *to],
            Action::Loss { .. } | Action::Duplicate { .. } => Vec::new(),
        };
        targets.into_iter().try_for_each(|target| match target {
            Target::Node(node) if node.0 >= self.node_count => Err(PlanError::UnknownNode(node)),
            _ => Ok(()),
        })
    }
}

fn within(name: &'static str, value: u64, range: RangeInclusive<u64>) -> Result<(), PlanError> {
    if range.contains(&value) { Ok(()) } else { Err(PlanError::Range { name, value, range }) }
}

impl Action {
    pub(crate) fn duration_ms(&self) -> u64 {
        match *self {
            Self::Request { .. } => 0,
            Self::Partition { for_ms, .. }
            | Self::Cut { for_ms, .. }
            | Self::Loss { for_ms, .. }
            | Self::Delay { for_ms, .. }
            | Self::Duplicate { for_ms, .. }
            | Self::Crash { for_ms, .. } => for_ms,
        }
    }
}

impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>6} ms  ", self.at_ms)?;
        if let Some(trigger) = self.after {
            write!(f, "after the next {trigger}: ")?;
        }
        let word = |target: &Target| match target {
            Target::Node(node) => node.to_string(),
            Target::Leader => "the leader".to_owned(),
            Target::Sender => "its sender".to_owned(),
            Target::All => "all nodes".to_owned(),
        };
        match &self.action {
            Action::Request { to, body } => return write!(f, "send {} {body}", word(to)),
            Action::Partition { nodes, .. } => {
                let nodes: Vec<_> = nodes.iter().map(word).collect();
                write!(f, "separate {} from the others", nodes.join(" and "))
            }
            Action::Cut { from, to, .. } => write!(f, "cut {} -> {}", word(from), word(to)),
            Action::Loss { percent, .. } => write!(f, "lose {percent}% of the messages"),
            Action::Delay { from, up_to_ms, .. } => {
                write!(f, "delay messages from {} by up to {up_to_ms} ms,", word(from))
            }
            Action::Duplicate { percent, up_to_ms, .. } => {
                write!(f, "repeat {percent}% of the messages up to {up_to_ms} ms later,")
            }
            Action::Crash { node, .. } => write!(f, "crash {}", word(node)),
        }?;
        write!(f, " for {} ms", self.action.duration_ms())
    }
}

impl fmt::Display for Trigger {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Line => "line of output",
            Self::Save => "save",
            Self::Answer => "successful answer",
            Self::VoteRequest => "vote request",
            Self::Vote => "vote",
            Self::NewLeader => "new leader's first append",
            Self::Entries => "append with entries",
            Self::Acknowledgement => "acknowledgement of entries",
            Self::Commit => "announced commit",
        })
    }
}

impl From<Target> for String {
    fn from(target: Target) -> Self {
        match target {
            Target::Node(node) => node.to_string(),
            Target::Leader => "leader".to_owned(),
            Target::Sender => "sender".to_owned(),
            Target::All => "all".to_owned(),
        }
    }
}

impl TryFrom<String> for Target {
    type Error = PlanError;

    fn try_from(name: String) -> Result<Self, PlanError> {
        match &*name {
            "leader" => Ok(Self::Leader),
            "sender" => Ok(Self::Sender),
            "all" => Ok(Self::All),
            _ => Node::parse(&name).map(Self::Node).ok_or(PlanError::Target(name)),
        }
    }
}
