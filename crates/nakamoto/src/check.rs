//! The invariants of the longest-chain protocol, checked after every event.
//!
//! The checker keeps its own copy of each node's best chain, with its own accounts, so that a bug
//! must be made twice to go unnoticed. A reversed payment is no violation: the protocol allows it.

use crate::message::Message;
use crate::node::{MEMPOOL_MAX, Node, Output};
use crate::record::{BlockNumber, Record};
use crate::tree::SPARE_MAX;
use raftbank_bank::bank::{Outcome, Reply, RequestId, Verdict};
use raftbank_bank::base::{AccountId, Map, ServerId, Time};
use raftbank_bank::chain::Block;
use std::collections::BTreeSet;
use std::fmt;

/// A rule that holds after every event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Invariant {
    /// A chain's payments only move money that the payer has, and explain the node's balances.
    Conservation,
    /// No request is in one chain twice.
    ExactlyOnce,
    /// A node's tip has the most work of the valid chains that it knows, and a tie changes nothing.
    MostWork,
    /// A node confirms or refuses a payment only as its chain does, at the required depth.
    Depth,
    /// The mempool, the side blocks and the orphans stay within their limits.
    Bounded,
}

/// The first violation of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    pub server: ServerId,
    pub at: Time,
}

#[derive(Debug)]
pub(crate) struct Checker {
    chains: Map<ServerId, ChainCopy>,
    violations: Vec<Violation>,
}

#[derive(Debug)]
struct ChainCopy {
    /// The blocks, by height.
    blocks: Vec<BlockNumber>,
    balances: Map<AccountId, i128>,
    requests: BTreeSet<RequestId>,
}

impl Checker {
    /// Creates a checker for nodes that have only the genesis block.
    pub(crate) fn new(record: &Record) -> Self {
        let chains = record.servers(Time::ZERO).map(|(id, state)| {
            let opening = state.balances.iter().map(|(id, amount)| (*id, i128::from(*amount)));
            let balances = opening.collect();
            (id, ChainCopy { blocks: vec![state.tip], balances, requests: BTreeSet::new() })
        });
        Self { chains: chains.collect(), violations: Vec::new() }
    }

    pub(crate) fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Checks a node after it has handled a message or a timer. The [`Record`], which is the
    /// history of all blocks and servers, must already include that step.
    pub(crate) fn observe(
        &mut self,
        server: ServerId,
        node: &Node,
        received: Option<&Message>,
        output: &Output,
        record: &Record,
        at: Time,
    ) {
        let (Some(chain), Some(state)) = (self.chains.get_mut(&server), record.latest(server))
        else {
            return;
        };

        // The node has learned of new blocks either from a message or by mining.
        let delivered = match received {
            Some(Message::Blocks(blocks)) => blocks.as_slice(),
            _ => output.mined.as_slice(),
        };
        let mut replies = output.sends.iter().filter_map(|(_, message)| match message {
            Message::Reply(reply) => Some(reply),
            _ => None,
        });

        // The copy follows the node first, because the other checks read it.
        let depth = node.config().confirmations;
        let results = [
            chain.follow(state.tip, node, record),
            chain.check_work(node, delivered, record),
            replies.try_for_each(|reply| chain.check_reply(reply, depth, record)),
            check_bounds(node),
        ];
        for invariant in results.into_iter().filter_map(Result::err) {
            if self.violations.iter().all(|known| known.invariant != invariant) {
                self.violations.push(Violation { invariant, server, at });
            }
        }
    }
}

impl ChainCopy {
    /// Moves to the node's tip, undoing and executing blocks on the way.
    fn follow(&mut self, tip: BlockNumber, node: &Node, record: &Record) -> Result<(), Invariant> {
        let old = self.blocks[self.blocks.len() - 1];
        if old == tip {
            return Ok(());
        }

        // A node may switch only to a longer chain. Undoing a payment is paying it back.
        let [dropped, added] = record.difference(old, tip);
        let mut result = require(added.len() > dropped.len(), Invariant::MostWork);
        for number in dropped {
            self.blocks.pop();
            for (payment, outcome) in record.block(number).block.receipts() {
                self.requests.remove(&payment.id);
                self.pay(payment.to, payment.from(), payment.amount, outcome);
            }
        }

        // A payment must be new to the chain, and be applied exactly if its payer has the money.
        for number in added.into_iter().rev() {
            self.blocks.push(number);
            for (payment, outcome) in record.block(number).block.receipts() {
                let has_funds = self.balances[&payment.from()] >= payment.amount.into();
                let is_new = self.requests.insert(payment.id);
                let is_applied = outcome == Outcome::Applied;
                result = result.and(require(is_new, Invariant::ExactlyOnce));
                result = result.and(require(has_funds == is_applied, Invariant::Conservation));
                self.pay(payment.from(), payment.to, payment.amount, outcome);
            }
        }

        // The node's ledger at its tip (depth 1) must agree with the copy.
        let (_, ledger) = node.tree().at_depth(1);
        let theirs = ledger.balances().values().map(|amount| i128::from(*amount));
        result.and(require(theirs.eq(self.balances.values().copied()), Invariant::Conservation))
    }

    fn pay(&mut self, from: AccountId, to: AccountId, amount: u64, outcome: Outcome) {
        if outcome == Outcome::Applied {
            *self.balances.entry(from).or_default() -= i128::from(amount);
            *self.balances.entry(to).or_default() += i128::from(amount);
        }
    }

    /// Checks that nothing which the node holds, or was just given, makes a longer chain. Only
    /// honest nodes mine, so every block is valid.
    fn check_work(
        &self,
        node: &Node,
        delivered: &[Block],
        record: &Record,
    ) -> Result<(), Invariant> {
        let (Some(first), Some(last)) = (delivered.first(), delivered.last()) else {
            return Ok(());
        };
        let is_longer = |block: &Block| block.height().0 >= self.blocks.len() as u64;
        let connects = |block: &Block| {
            let parent = self.blocks.get(block.height().0 as usize - 1);
            parent.map(|number| record.block(*number).block.hash()) == Some(block.header().parent)
        };
        // The node should have switched to a longer chain, and attached an orphan (a block that
        // came before its parent) that fits.
        let is_missed = (connects(first) && is_longer(last))
            || node.tree().side_blocks().any(is_longer)
            || node.tree().orphans().any(connects);
        require(!is_missed, Invariant::MostWork)
    }

    /// Checks that a reply to a payment repeats the outcome in a block with `depth` confirmations.
    fn check_reply(&self, reply: &Reply, depth: u32, record: &Record) -> Result<(), Invariant> {
        let (Verdict::Committed { height } | Verdict::Refused { height, .. }) = reply.verdict
        else {
            return Ok(());
        };
        // The tip has one confirmation, so the last `depth - 1` blocks are not deep enough.
        let deep_enough = &self.blocks[..(self.blocks.len() + 1).saturating_sub(depth as usize)];
        let is_true = deep_enough.get(height.0 as usize).is_some_and(|number| {
            let mut receipts = record.block(*number).block.receipts();
            receipts.any(|(payment, outcome)| {
                payment.id == reply.id && outcome.verdict(height) == reply.verdict
            })
        });
        require(is_true, Invariant::Depth)
    }
}

fn check_bounds(node: &Node) -> Result<(), Invariant> {
    let spare = node.tree().side_blocks().len().max(node.tree().orphans().len());
    require(spare <= SPARE_MAX && node.mempool().len() <= MEMPOOL_MAX, Invariant::Bounded)
}

fn require(holds: bool, invariant: Invariant) -> Result<(), Invariant> {
    if holds { Ok(()) } else { Err(invariant) }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let what = match self.invariant {
            Invariant::Conservation => "has a chain that does not conserve money",
            Invariant::ExactlyOnce => "has a request in its chain twice",
            Invariant::MostWork => "does not follow the chain with the most work",
            Invariant::Depth => "answers a payment that is not deep enough in its chain",
            Invariant::Bounded => "holds more payments or spare blocks than its limit",
        };
        write!(f, "at {}, {} {what}", self.at, self.server)
    }
}
