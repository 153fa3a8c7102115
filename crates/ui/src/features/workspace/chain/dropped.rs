//! The Chain view's list of forks: blocks that a server dropped, or that conflict with the agreed
//! chain and may still be dropped.
//!
//! [`Branch`] here is a fork of that chain, whereas `Branches` holds the run and its alternative
//! histories.

use super::{ChainBlock, Selected};
use crate::features::chain_strip::card::{BlockCard, CardState};
use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::MainChain;
use raftbank_bank::base::{Index, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_sim::sim::history::{Branches, Loss};
use raftbank_sim::sim::view::Held;
use raftbank_text::list_or_nobody;
use raftbank_why::will_or_may;

/// Number of blocks at the end of each log that are checked for conflicts.
const DEPTH_MAX: u64 = 64;

/// Limits on the forks shown and on the blocks shown per fork. The newest are kept.
const BRANCHES_MAX: usize = 6;
const BLOCKS_MAX: usize = 6;

/// A fork: consecutive blocks outside the agreed chain, with a sentence on their fate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Branch {
    pub blocks: Vec<ChainBlock>,
    pub note: String,
}

/// A block outside the agreed chain, with the servers that still store it and those that lost it.
struct Dropped {
    block: Block,
    holders: Vec<ServerId>,
    lost: Set<ServerId>,
    /// Whether it was lost in a crash before it reached the disk.
    by_crash: bool,
}

/// Collects the forks, newest first. Skips the log of `excluded`, which has a row of its own.
pub(crate) fn branches(
    branches: &Branches,
    logs: &Logs,
    excluded: Option<ServerId>,
    selected: Selected,
) -> Vec<Branch> {
    let main = &MainChain::agreed(logs);

    // Collect the blocks outside the main chain: those that were dropped, and those still held.
    let mut found: Vec<Dropped> = Vec::new();
    // The history may reach beyond the displayed moment, so it is cut off at that moment's `turn`,
    // its count of steps and actions.
    let turn = branches.shown().world().turn();
    for dropped in branches.viewed().history().dropped().up_to(turn) {
        if main.block(dropped.block.height()).is_none_or(|agreed| agreed != dropped.block) {
            let entry = entry(&mut found, &dropped.block);
            entry.lost.insert(dropped.server);
            entry.by_crash = dropped.why == Loss::Crashed;
        }
    }
    add_conflicting_blocks(main, excluded, &mut found);

    // Link them into forks. They are sorted by index, so a parent comes before its child.
    let mut chains: Vec<Vec<Dropped>> = Vec::new();
    for next in found {
        let parent = next.block.header().parent;
        let fits = |chain: &&mut Vec<Dropped>| {
            chain.last().is_some_and(|last| last.block.hash() == parent)
        };
        match chains.iter_mut().find(fits) {
            Some(chain) => chain.push(next),
            None => chains.push(vec![next]),
        }
    }
    let leader_of = |term: Term| {
        let mut leaders = branches.viewed().history().leader_spans().iter();
        leaders.find(|period| period.term == term).map(|period| period.leader)
    };
    let chains = chains.iter().rev().take(BRANCHES_MAX);
    chains.map(|chain| branch(main, chain, selected, &leader_of)).collect()
}

/// Adds the blocks at the end of each log that conflict with the agreed chain. By Log Matching, the
/// scan can stop at the first block that agrees.
fn add_conflicting_blocks(main: &MainChain, excluded: Option<ServerId>, found: &mut Vec<Dropped>) {
    let logs = main.logs;
    for log in logs.all.iter().filter(|log| Some(log.id) != excluded) {
        let lowest = log.base.0.max(log.last.0.saturating_sub(DEPTH_MAX));
        for index in (lowest + 1..=log.last.0).rev().map(Index) {
            let Held::Block(block) = logs.at(log, index) else { continue };
            match main.block(index) {
                Some(agreed) if agreed == block => break,
                // The agreed chain ends before this index, and this server may be the next leader.
                None => {}
                Some(_) => entry(found, &block).holders.push(log.id),
            }
        }
    }
}

/// Finds or inserts a block's entry, keeping `found` sorted by index.
fn entry<'a>(found: &'a mut Vec<Dropped>, block: &Block) -> &'a mut Dropped {
    let key = |block: &Block| (block.height(), block.hash());
    let position = found.partition_point(|dropped| key(&dropped.block) < key(block));
    if found.get(position).is_none_or(|dropped| dropped.block != *block) {
        let block = block.clone();
        let new = Dropped { block, holders: Vec::new(), lost: Set::new(), by_crash: false };
        found.insert(position, new);
    }
    &mut found[position]
}

/// Builds the cards of a fork's newest blocks, and its note.
fn branch(
    main: &MainChain,
    chain: &[Dropped],
    selected: Selected,
    leader_of: &dyn Fn(Term) -> Option<ServerId>,
) -> Branch {
    let blocks = chain.iter().rev().take(BLOCKS_MAX).rev().map(|dropped| {
        let is_selected = selected.is_some_and(|(server, index)| {
            index == dropped.block.height() && dropped.holders.contains(&server)
        });
        let first_holder = dropped.holders.first().copied();
        let holder = if is_selected { selected.map(|(server, _)| server) } else { first_holder };
        let state = match holder {
            None if dropped.by_crash => CardState::Lost,
            None => CardState::Overwritten,
            Some(_) => CardState::Pending,
        };
        ChainBlock::new(&dropped.block, BlockCard::new(&dropped.block, state), holder, is_selected)
    });
    Branch { blocks: blocks.collect(), note: note(main, chain, leader_of) }
}

/// Describes a fork's origin and fate: `Mined by S2 in term 1. S4's blocks 8 and 9 took their
/// place.`
fn note(
    main: &MainChain,
    chain: &[Dropped],
    leader_of: &dyn Fn(Term) -> Option<ServerId>,
) -> String {
    let Some(first) = chain.first() else { return String::new() };
    let term = first.block.term();
    let by = leader_of(term).map_or(String::new(), |leader| format!(" by {leader}"));
    let (pronoun, possessive) = if chain.len() == 1 { ("it", "its") } else { ("them", "their") };
    let holders = &first.holders;
    let others = chain.iter().filter_map(|dropped| main.block(dropped.block.height()));
    let others: Vec<Block> = others.collect();
    let fate = if !holders.is_empty() {
        let verb = will_or_may(main.logs.world, &first.block);
        format!("{} {verb} drop {pronoun}.", list_or_nobody(holders))
    } else if first.by_crash {
        let lost: Vec<ServerId> = first.lost.iter().copied().collect();
        format!("Lost when {} crashed.", list_or_nobody(lost))
    } else if let Some(other) = others.first() {
        let indexes: Vec<Index> = others.iter().map(Block::height).collect();
        let blocks = if indexes.len() == 1 { "block" } else { "blocks" };
        let whose =
            leader_of(other.term()).map_or("The".to_owned(), |leader| format!("{leader}’s"));
        format!("{whose} {blocks} {} took {possessive} place.", list_or_nobody(indexes))
    } else {
        format!("Nothing has taken {possessive} place yet.")
    };
    format!("Mined{by} in term {term}. {fate}")
}
