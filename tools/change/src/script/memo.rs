//! Remembers what the handlers of a user's Raft script did, so that few calls reach the
//! interpreter.
//!
//! A handler is deterministic: its arguments decide which variable it reads first, that value
//! decides which it reads next, and so on. The memo is that decision tree. One outcome therefore
//! serves every server that agrees on the variables that were read.

use super::value::ValueId;
use super::{Call, Outcome, Variables};
use crate::{Map, Set};
use std::rc::Rc;

#[derive(Clone, Copy)]
enum Node {
    /// The handler reads this variable next. `number` names the node in `Memo::children`.
    Read { variable: u8, number: u32 },
    /// The handler has ended, with the outcome at this position.
    End(u32),
}

#[derive(Default)]
pub(super) struct Memo {
    roots: Map<Call, Node>,
    children: Map<(u32, ValueId), Node>,
    outcomes: Set<Rc<Outcome>>,
    /// An estimate of the memory that is used. It is the same on every platform.
    pub bytes: u64,
}

impl Memo {
    pub(super) fn get(&self, call: Call, variables: &Variables) -> Option<Rc<Outcome>> {
        let mut node = *self.roots.get(&call)?;
        loop {
            match node {
                Node::Read { variable, number } => {
                    node = *self.children.get(&(number, variables[usize::from(variable)]))?;
                }
                Node::End(position) => return Some(self.outcomes[position as usize].clone()),
            }
        }
    }

    /// Records a call that read the variables `reads`, in that order.
    pub(super) fn insert(
        &mut self,
        call: Call,
        variables: &Variables,
        reads: &[u8],
        outcome: Rc<Outcome>,
    ) {
        let outcome_bytes = 144 + 8 * outcome.writes.len() + 12 * outcome.effects.len();
        let (position, is_new) = self.outcomes.insert_full(outcome);
        let nodes_before = self.node_count();

        // Walk down the path of this call's reads, and add the nodes that are missing.
        let mut parent = None;
        for depth in 0..=reads.len() {
            let new = match reads.get(depth) {
                Some(&variable) => Node::Read { variable, number: self.node_count() as u32 },
                None => Node::End(position as u32),
            };
            let node = match parent {
                None => *self.roots.entry(call).or_insert(new),
                Some(edge) => *self.children.entry(edge).or_insert(new),
            };
            if let Node::Read { variable, number } = node {
                parent = Some((number, variables[usize::from(variable)]));
            }
        }
        let node_bytes = 48 * (self.node_count() - nodes_before);
        self.bytes += (node_bytes + if is_new { outcome_bytes } else { 0 }) as u64;
    }

    fn node_count(&self) -> usize {
        self.roots.len() + self.children.len()
    }
}
