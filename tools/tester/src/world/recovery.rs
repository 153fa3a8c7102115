//! The recovery phase after all faults have healed: a read of every key, then a write. Each request
//! is retried at one node after another until it succeeds.
//!
//! A new leader may refuse reads until it has committed an entry of its own term. So if a read
//! keeps failing, rounds of writes alternate with rounds of reads.

use crate::plan::{Action, Plan};
use crate::protocol::{Node, Operation};
use crate::trace::LineId;
use std::collections::BTreeSet;

#[derive(Debug, Default)]
pub(super) struct Recovery {
    /// The keys that remain to be read.
    keys: BTreeSet<u32>,
    /// A key that no other request uses.
    spare_key: u32,
    pub is_done: bool,
    /// The first line of the trace in this phase. Earlier requests do not count.
    pub begins: LineId,
    /// The time of the last success that counted, or else the start of the phase.
    pub progress_ms: u64,
    attempts: u32,
    /// The time for which a read must fail before writes are tried.
    patience_ms: u64,
    /// The attempts since that patience ran out. A round has one for each node.
    late_attempts: u32,
    /// A write has succeeded since the last read did.
    has_written: bool,
    /// The node to ask next.
    next: u8,
    node_count: u8,
}

impl Recovery {
    pub(super) fn new(plan: &Plan, begins: LineId, now_ms: u64) -> Self {
        let keys = plan.items.iter().filter_map(|planned| match planned.action {
            Action::Request { body, .. } => Some(body.key()),
            _ => None,
        });
        let keys: BTreeSet<u32> = keys.collect();
        let spare_key = (0..).find(|key| !keys.contains(key)).unwrap_or_default();
        Self {
            keys,
            spare_key,
            begins,
            progress_ms: now_ms,
            patience_ms: plan.progress_timeout_ms / 4,
            node_count: plan.node_count,
            ..Self::default()
        }
    }

    pub(super) fn next_request(&mut self, waited_ms: u64) -> (Node, Operation) {
        self.attempts += 1;
        let node = Node(self.next);
        self.next = (self.next + 1) % self.node_count;
        let write = Operation::Write { key: self.spare_key, value: self.attempts };
        if waited_ms >= self.patience_ms && !self.has_written {
            let round = self.late_attempts / u32::from(self.node_count);
            self.late_attempts += 1;
            if round.is_multiple_of(2) {
                return (node, write);
            }
        }
        (node, self.keys.first().map_or(write, |key| Operation::Read { key: *key }))
    }

    /// Records a success, and returns true if it is progress: the read of a remaining key, the
    /// first write since the last read, or the final write.
    pub(super) fn succeed(&mut self, operation: Operation, by: Node, now_ms: u64) -> bool {
        let is_new = match operation {
            Operation::Read { key } => self.keys.remove(&key),
            _ if !self.keys.is_empty() => !self.has_written,
            _ => !std::mem::replace(&mut self.is_done, true),
        };
        if is_new {
            self.progress_ms = now_ms;
            self.next = by.0;
            self.late_attempts = 0;
            self.has_written = operation.written().is_some();
        }
        is_new
    }
}
