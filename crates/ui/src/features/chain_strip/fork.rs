//! Finds a fork: blocks beside the main chain that some servers hold, or have just lost.

use crate::model::standing::main_chain::{MainChain, leader_of};
use crate::model::standing::repair::is_ruined;
use crate::model::standing::{self, LossKind, is_paid_in};
use raftbank_bank::base::{Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::{Branches, Dropped, Loss};
use raftbank_sim::sim::view::{Held, Log};
use raftbank_text::plural;
use raftbank_why::will_or_may;
use std::ops::Range;

/// The number of blocks at the end of each log that are compared with the main chain.
const DEPTH_MAX: u64 = 64;

/// Consecutive blocks that are not in the main chain.
pub(crate) struct Fork {
    /// The index at which it leaves the main chain.
    pub first: Index,
    pub blocks: Vec<Block>,
    /// The servers that hold its first block, or that lost it.
    pub servers: Vec<ServerId>,
    /// A leader that is mining its next block.
    pub miner: Option<ServerId>,
    pub is_overwritten: bool,
    /// The number of further forks.
    pub others: usize,
}

impl Fork {
    /// Returns the fork that matters most: one that a leader extends, then the one with the most
    /// copies, then one that was overwritten since the user's last action.
    pub(crate) fn find(branches: &Branches, main: &MainChain) -> Option<Self> {
        // Without one whole chain, there is nothing for a fork to branch from.
        if is_ruined(main.logs.world) {
            return None;
        }

        // Logs that leave the main chain with the same block are one fork.
        let mut forks: Vec<Self> = Vec::new();
        for found in main.logs.all.iter().filter_map(|log| Self::in_log(main, log)) {
            match forks.iter_mut().find(|fork| fork.blocks.first() == found.blocks.first()) {
                Some(fork) => fork.merge(found),
                None => forks.push(found),
            }
        }
        let others = forks.len().saturating_sub(1);
        let best = forks.into_iter().max_by_key(|fork| (fork.miner.is_some(), fork.servers.len()));
        best.map(|fork| Self { others, ..fork }).or_else(|| Self::overwritten(branches, main))
    }

    /// Returns the indexes of its blocks, including one that is being mined.
    pub(crate) fn indexes(&self) -> Range<u64> {
        self.first.0..self.first.0 + self.blocks.len() as u64 + u64::from(self.miner.is_some())
    }

    /// Returns the end of a log that differs from the main chain. Once two logs agree at an index,
    /// they agree at all earlier ones.
    fn in_log(main: &MainChain, log: &Log) -> Option<Self> {
        let genesis = &main.logs.world.setup().genesis;
        // `base` is the index of the log's snapshot.
        let lowest = log.base.0.max(log.last.0.saturating_sub(DEPTH_MAX));

        // Walk back from the log's end to the first block that the main chain has too. A block that
        // the main chain has compacted away counts as the same.
        let mut blocks = Vec::new();
        for index in (lowest + 1..=log.last.0).rev().map(Index) {
            let theirs = main.block(index);
            let Held::Block(block) = log.at(index, genesis, theirs.as_ref()) else { break };
            if theirs.map_or(index <= main.tip(), |theirs| theirs == block) {
                break;
            }
            blocks.push(block);
        }
        blocks.reverse();

        // A deposed leader that is mining starts a fork even before it has such a block.
        let is_main = main.leader().is_some_and(|leader| leader.id() == log.id);
        let mining = if is_main { None } else { leader_of(log).and_then(|leader| leader.mining()) };
        let first = blocks.first().map(Block::height).or(mining.map(|mining| mining.height()))?;
        let miner = mining.map(|_| log.id);
        Some(Self { first, blocks, servers: vec![log.id], miner, is_overwritten: false, others: 0 })
    }

    /// Adds another server's version of this fork, and keeps the blocks of the one that is being
    /// extended, or else of the longer one.
    fn merge(&mut self, other: Self) {
        self.servers.extend(other.servers);
        if (other.miner.is_some(), other.blocks.len()) > (self.miner.is_some(), self.blocks.len()) {
            self.blocks = other.blocks;
            self.miner = other.miner;
        }
    }

    /// Returns the blocks that were overwritten last, until the user acts again.
    fn overwritten(branches: &Branches, main: &MainChain) -> Option<Self> {
        // `shown` is the simulation at the displayed moment. The history of the viewed run may
        // reach further, so it is cut off at that moment's `turn`, its count of steps and actions.
        let (shown, world) = (branches.shown(), main.logs.world);

        // Find the latest block that another one replaced. Blocks lost in a crash do not count.
        let is_replaced = |dropped: &&Dropped| {
            let other = main.block(dropped.block.height());
            dropped.why != Loss::Crashed && other.as_ref() != Some(&dropped.block)
        };
        let dropped = || branches.viewed().history().dropped().up_to(world.turn());
        let last = dropped().filter(|loss| loss.why != Loss::Crashed).last().filter(is_replaced)?;
        let at = shown.trace().get(last.event)?.at;
        if world.actions().last().is_some_and(|action| action.at > at) {
            return None;
        }

        // The fork is all the blocks that the same event removed.
        let lost = dropped().filter(|loss| loss.event == last.event).filter(is_replaced);
        let blocks: Vec<Block> = lost.map(|loss| loss.block.clone()).collect();
        let first = blocks.first()?;
        let has_lost =
            |id: &ServerId| dropped().any(|loss| loss.server == *id && loss.block == *first);
        let servers = main.logs.all.iter().map(|log| log.id).filter(has_lost).collect();
        let first = first.height();
        Some(Self { first, blocks, servers, miner: None, is_overwritten: true, others: 0 })
    }

    /// Explains what becomes of the fork.
    pub(crate) fn fate(&self, simulation: &Simulation, main: &MainChain) -> String {
        let mut lost = standing::Loss::all(simulation);
        lost.retain(|loss| {
            loss.kind == LossKind::Moved(0)
                && self.blocks.iter().any(|block| is_paid_in(block, loss.payment.id))
        });
        match lost[..] {
            [] => self.fate_of_blocks(main),
            [loss] => format!(
                "{}’s payment was {}, and then lost.",
                loss.payment.id.client,
                loss.evidence()
            ),
            _ => format!("{} of these payments were lost.", lost.len()),
        }
    }

    fn fate_of_blocks(&self, main: &MainChain) -> String {
        let (world, index) = (main.logs.world, self.first);
        let these = plural(self.blocks.len().max(1), "this one", "these");
        if self.is_overwritten {
            return match main.block(index) {
                Some(other) => {
                    format!("Block {index} of term {} has overwritten {these}.", other.term())
                }
                None => format!("The leader’s log has overwritten {these}."),
            };
        }

        // A fork without blocks is a deposed leader that is still mining its first.
        let Some(first) = self.blocks.first() else {
            return "A second leader is mining a rival block.".to_owned();
        };

        // A leader makes one block for each index, so two in one term mean tampering, a lie or a
        // rule that is switched off.
        if main.block(index).is_some_and(|other| other.term() == first.term()) {
            return format!(
                "Two versions of block {index} have the same term, but different hashes."
            );
        }

        // A server keeps a block that it knows to be committed, so no discarding is promised.
        if main.logs.was_committed(first) {
            return format!("This block {index} was committed, but the other chain lacks it.");
        }

        // If a client's retry has been committed meanwhile, discarding the fork loses no payment.
        let will = if !world.config().rules.are_safe() {
            "may"
        } else if index <= main.committed_height() {
            "will"
        } else {
            will_or_may(world, first)
        };
        let mut payments = first.body().transactions.iter();
        let paid_in =
            payments.find_map(|payment| main.payment_of(payment.id, main.committed_height()));
        if let Some(paid) = paid_in {
            let other = if paid == index { "the other " } else { "" };
            let copy = match self.servers[..] {
                [only] => format!("{only}’s copy"),
                _ => "This block".to_owned(),
            };
            return format!(
                "The same payment is already committed in {other}block {paid}. {copy} {will} be discarded."
            );
        }
        let whose = if index <= main.committed_height() { "majority’s" } else { "other" };
        format!("The {whose} block {index} {will} replace {these}.")
    }
}
