//! What is true of the bank: who leads and what that leader can do, which chain is the bank's, and
//! what has been lost. Features word these answers, and derive none of their own.
//!
//! # Who leads?
//!
//! Several servers may think that they lead, and one that does may be unable to commit. So
//! [`leader()`] is told what the caller [`Needs`]. A [`Headline`] says why there is no such leader, and
//! which members take no part. [`Awaited`] says what time would still bring.
//!
//! # Which chain is the bank's?
//!
//! - The [`BankChain`] is what is committed. Every balance and every committed block on the page
//!   comes from it.
//! - The [`MainChain`](main_chain::MainChain) continues it with the blocks that are most likely to be
//!   committed next. Pictures of the chain and predicted balances come from that.
//! - A caller that has only a `World`, and so not the checkers' memory, asks [`newest_committed`] for
//!   the server that is closest to the bank's chain.
//!
//! # What is lost?
//!
//! [`Loss`] compares the bank's chain with what the clients were told, and with what was once
//! committed. A bank that has merely stopped has lost nothing.
//!
//! # Caveats
//!
//! `sim` and `scenario` have queries of their own, such as `is_settled`. Stored runs and scenarios
//! depend on those, so they stay as they are, and the page does not use them for its sentences.

mod awaited;
mod chain;
mod headline;
mod leader;
pub(crate) mod logs;
pub(crate) mod main_chain;
mod money;
pub(crate) mod repair;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use awaited::Awaited;
pub(crate) use chain::{BankChain, can_extend, is_paid_in, newest_committed, paid};
pub(crate) use headline::{Absence, Claim, Headline, Spoiled};
pub(crate) use leader::{Needs, leader, leader_id, leader_in};
pub(crate) use money::{Expected, Loss, LossKind, Losses, violation_about_money};

use raftbank_bank::base::Membership;
use raftbank_bank::server::Server;
use raftbank_sim::sim::World;

/// Returns the running server with the newest committed chain.
pub(crate) fn most_advanced(world: &World) -> Option<&Server> {
    newest_committed(running(world))
}

/// Iterates over the servers that are up, including paused ones.
pub(crate) fn running(world: &World) -> impl Iterator<Item = &Server> {
    world.nodes().filter_map(|(_, node)| node.server())
}

pub(crate) fn members(world: &World) -> Membership {
    world.view().members().expect("a world knows its members").clone()
}
