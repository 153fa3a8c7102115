//! Read-only queries about a simulated world that several features need. Those about Raft forward
//! to [`ClusterView`](raftbank_view::ClusterView), and those about the bank's
//! [`standing`](super::standing) to that.

pub(crate) mod action_text;
pub(crate) mod actions;
pub(crate) mod breaches;
mod condition;
pub(crate) mod event_text;
pub(crate) mod faults;
pub(crate) mod glossary;
pub(crate) mod invariants;
pub(crate) mod isolation;
pub(crate) mod labels;
pub(crate) mod lies;
pub(crate) mod loss_text;
pub(crate) mod membership;
pub(crate) mod messages;
pub(crate) mod regroup;
pub(crate) mod rules;

use super::standing::{members, running};
pub use condition::{Condition, term_and_commit};
use raftbank_bank::bank::refusals;

use super::standing::logs::Logs;
use super::standing::main_chain::MainChain;
use raftbank_bank::bank::{Operation, Outcome, RequestId, Seen};
use raftbank_bank::base::{ClientId, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use raftbank_sim::sim::view::with_logs;
use raftbank_sim::sim::{Simulation, World};
use raftbank_view::Tally;
use raftbank_why::holds_request;

pub(crate) fn voters_up(world: &World) -> Vec<&Server> {
    let members = members(world);
    running(world).filter(|server| members.is_voter(server.id())).collect()
}

/// Counts the voters that hold a block.
pub(crate) fn block_copies(simulation: &Simulation, block: &Block) -> Tally {
    let index = block.height();
    let view = simulation.view(|_| index.0..=index.0);
    view.copies(index, block.into()).expect("a world knows its members")
}

/// Lists the voters that hold a block, for a caller that has only the world.
pub(crate) fn copies(world: &World, block: &Block) -> Vec<ServerId> {
    let index = block.height();
    let copies = with_logs(world, None, |_| index.0..=index.0).copies(index, block.into());
    copies.into_iter().flat_map(|copies| copies.counted).collect()
}

/// Returns the size of the smallest quorum.
pub(crate) fn votes_needed(world: &World) -> usize {
    Tally::of(&members(world), |_| false).missing()
}

/// Predicts a client's balance once the newest blocks are committed. Its unanswered payments that
/// are only in another log, such as a partitioned leader's, are subtracted too.
pub(crate) fn pending_balance(world: &World, id: ClientId) -> Option<u64> {
    let logs = Logs::of(world);
    let ledger = MainChain::of(&logs).server()?.pending_ledger();

    // That ledger lacks the pending payments that only another server has mined.
    let open =
        world.client(id)?.requests().into_iter().filter(|state| state.status == Status::Pending);
    let amounts = open.filter_map(|state| match state.request.operation {
        Operation::Transfer { amount, .. } => {
            let id = state.request.id;
            // `Fresh` means that this ledger has not executed the request.
            (ledger.seen(id) == Seen::Fresh && is_in_a_block(world, id)).then_some(amount)
        }
        Operation::Balance => None,
    });
    let balance = ledger.balance(id.account())?;
    // Payments that exceed the balance may be refused, so they are then not subtracted.
    Some(balance.checked_sub(amounts.sum()).unwrap_or(balance))
}

/// Whether any server has the request in a block that it does not know to be committed.
fn is_in_a_block(world: &World, id: RequestId) -> bool {
    running(world).any(|server| {
        let raft = server.raft();
        let indexes = (raft.commit().0 + 1..=raft.last_index().0).map(Index);
        indexes
            .filter_map(|index| server.block_at(index))
            .any(|block| holds_request(world, block, id))
    })
}

/// Whether a block has a request's payment, and refused it. The client may not know that yet.
pub(crate) fn is_refused_in(block: &Block, id: RequestId) -> bool {
    block.receipts().any(|(payment, outcome)| payment.id == id && outcome != Outcome::Applied)
}

pub(crate) fn can_talk(world: &World, one: ServerId, other: ServerId) -> bool {
    !world.view().is_cut(one, other)
}

pub(crate) fn client_ids(world: &World) -> Vec<ClientId> {
    world.clients().map(|client| client.id()).collect()
}

/// Returns the groups of servers that can reach each other. Without a partition there is one.
pub(crate) fn groups(world: &World) -> Vec<Vec<ServerId>> {
    world.view().groups()
}
