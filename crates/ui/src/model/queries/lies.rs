//! Queries about lying (Byzantine) servers and the signed messages that convict them.
//!
//! A server is convicted by two statements that it signed and that contradict each other. They are
//! the `texts` of a `Lie`, which the checkers collect.

use raftbank_bank::audit::Lie;
use raftbank_bank::base::{ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::sign::{BlockId, Text};
use raftbank_sim::check::Accountability;
use raftbank_sim::sim::{Simulation, World};

pub(crate) fn proved(simulation: &Simulation) -> impl Iterator<Item = &Lie> {
    let accountability = simulation.checkers().accountability();
    accountability.into_iter().flat_map(Accountability::lies).map(|(_, lie)| lie)
}

/// Whether to call a convicted server a liar. Without a safety rule, an honest server may
/// contradict itself, so then only servers that were told to lie are accused.
pub(crate) fn is_accused(world: &World, convicted: ServerId) -> bool {
    // A server's tricks are the ways in which the user has told it to lie.
    let lies = world.node(convicted).is_some_and(|node| !node.tricks().is_empty());
    lies || world.config().rules.are_safe()
}

/// Returns the servers that have provably contradicted themselves.
pub(crate) fn liars(simulation: &Simulation) -> Set<ServerId> {
    proved(simulation).map(|lie| lie.liar).collect()
}

/// Returns the conflicting blocks that a liar has signed, as long as both are held by some server.
pub(crate) fn disputed(simulation: &Simulation) -> Vec<&Block> {
    let find = |text: &Text| match text {
        Text::Block(id) => find(simulation.world(), id),
        _ => None,
    };
    let pairs =
        proved(simulation).filter_map(|lie| Some([find(&lie.texts[0])?, find(&lie.texts[1])?]));
    pairs.flatten().collect()
}

/// Finds a block in any running server's log.
pub(crate) fn find<'a>(world: &'a World, id: &BlockId) -> Option<&'a Block> {
    let mut blocks = super::running(world).filter_map(|server| server.block_at(id.height));
    blocks.find(|block| block.hash() == id.hash)
}

/// Summarises a block's payments: `Alice pays Bob 4`, `nobody pays`.
pub(crate) fn payments(block: &Block) -> String {
    match &block.body().transactions[..] {
        [] => "nobody pays".to_owned(),
        [one] => format!("{} pays {} {}", one.from(), one.to, one.amount),
        more => format!("{} payments", more.len()),
    }
}
