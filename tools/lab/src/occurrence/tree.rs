//! The tree of all prefixes of the logs, numbered from least to most up to date.
//!
//! Both searches for a history represent a log by its number here, a [`Node`]. The election
//! restriction then becomes a comparison of two numbers.

use crate::logs::{Logs, has, last};
use raftbank_raft::Position;
use raftbank_raft::base::Term;
use std::ops::Range;

/// The number of a prefix. A greater node is more up to date.
pub(super) type Node = usize;

/// The empty log.
pub(super) const ROOT: Node = 0;

pub(super) struct Tree<'a> {
    pub logs: &'a Logs,
    prefixes: Vec<&'a [Term]>,
}

impl<'a> Tree<'a> {
    /// Builds the tree. The logs must be consistent, and each term must have one leader.
    pub(super) fn of(logs: &'a Logs) -> Self {
        let prefixes = logs.iter().flat_map(|(_, log)| (0..=log.len()).map(|end| &log[..end]));
        let mut prefixes: Vec<_> = prefixes.collect();
        prefixes.sort_by_key(|prefix| last(prefix));
        prefixes.dedup_by_key(|prefix| last(prefix));
        Self { logs, prefixes }
    }

    pub(super) fn size(&self) -> usize {
        self.prefixes.len()
    }

    pub(super) fn node(&self, log: &[Term]) -> Node {
        self.prefixes.partition_point(|prefix| last(prefix) < last(log))
    }

    pub(super) fn length(&self, node: Node) -> usize {
        self.prefixes[node].len()
    }

    pub(super) fn last(&self, node: Node) -> Position {
        last(self.prefixes[node])
    }

    pub(super) fn is_prefix(&self, node: Node, of: Node) -> bool {
        has(self.prefixes[of], self.last(node))
    }

    /// Returns the nodes that end in an earlier term.
    pub(super) fn before(&self, term: Term) -> Range<Node> {
        ROOT..self.prefixes.partition_point(|prefix| last(prefix).term < term)
    }

    /// Returns the log with which a term's leader started, and the longest that it is known to have
    /// had. Returns `None` if no entry of that term survives.
    pub(super) fn leader_logs(&self, term: Term) -> Option<(Node, Node)> {
        let (first, end) = (self.before(term).end, self.before(term.next()).end);
        if first >= end {
            return None;
        }
        let log = self.prefixes[first];
        Some((self.node(&log[..log.len() - 1]), end - 1))
    }
}
