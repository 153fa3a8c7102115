//! The recovery phase after all faults have healed: a read of every key, then a write. Each request
//! is retried at one node after another until it succeeds.

use crate::plan::{Action, Plan};
use crate::protocol::{Node, Operation};
use crate::trace::LineId;
use std::collections::BTreeSet;

#[derive(Debug)]
pub(super) struct Recovery {
    /// The keys that remain to be read.
    keys: BTreeSet<u32>,
    /// A key that no other request uses.
    spare_key: u32,
    pub is_done: bool,
    /// The line from which requests count, and when one last succeeded.
    pub begins: LineId,
    pub progress_ms: u64,
    attempts: u32,
    /// The node to ask next.
    next: u8,
    node_count: u8,
}

impl Recovery {
    pub fn new(plan: &Plan, begins: LineId, now_ms: u64) -> Self {
        let keys = plan.items.iter().filter_map(|item| match item.action {
            Action::Request { body, .. } => Some(body.key()),
            _ => None,
        });
        let keys: BTreeSet<u32> = keys.collect();
        let spare_key = (0..).find(|key| !keys.contains(key)).unwrap_or_default();
        let node_count = plan.node_count;
        Self {
            keys,
            spare_key,
            is_done: false,
            begins,
            progress_ms: now_ms,
            attempts: 0,
            next: 0,
            node_count,
        }
    }

    pub fn next_request(&mut self) -> (Node, Operation) {
        self.attempts += 1;
        let node = Node(self.next);
        self.next = (self.next + 1) % self.node_count;
        let write = Operation::Write { key: self.spare_key, value: self.attempts };
        (node, self.keys.first().map_or(write, |key| Operation::Read { key: *key }))
    }

    /// True if this is the request that was waited for.
    pub fn succeed(&mut self, operation: Operation, by: Node, now_ms: u64) -> bool {
        let is_new = match operation {
            Operation::Read { key } => self.keys.remove(&key),
            _ => !std::mem::replace(&mut self.is_done, true),
        };
        if is_new {
            (self.progress_ms, self.next) = (now_ms, by.0);
        }
        is_new
    }
}
