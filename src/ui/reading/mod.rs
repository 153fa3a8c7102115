//! What many features ask of a world: who leads, who is up, who can talk with whom.

mod condition;
pub mod deeds;
pub mod lies;
pub mod logs;
pub mod membership;
pub mod messages;
pub mod promises;
pub mod rules;
pub mod words;

pub use condition::{Condition, term_and_commit};

use crate::bank::{Operation, RequestId, Seen};
use crate::base::{ClientId, Endpoint, Hash, Index, Membership, ServerId, majority};
use crate::chain::Block;
use crate::client::Status;
use crate::disk::layout::ServerKey;
use crate::server::Server;
use crate::sim::World;

/// The leader of the latest term among the servers that are up.
pub fn leader(world: &World) -> Option<&Server> {
    world.leaders().max_by_key(|server| server.raft().term())
}

/// The same, by name.
pub fn leader_id(world: &World) -> Option<ServerId> {
    leader(world).map(Server::id)
}

/// The server that is up and has applied the most.
pub fn most_advanced(world: &World) -> Option<&Server> {
    let servers = world.nodes().filter_map(|(_, node)| node.server());
    servers.max_by_key(|server| (server.applied(), server.raft().term()))
}

/// Who belongs to the cluster, as its leader knows, or else who has applied the most.
pub fn members(world: &World) -> Membership {
    let known = leader(world).or_else(|| most_advanced(world));
    known.map_or_else(
        || Membership::of(ServerId::first(world.config().members())),
        |server| server.raft().membership().clone(),
    )
}

pub fn voters_up(world: &World) -> Vec<&Server> {
    let members = members(world);
    let servers = world.nodes().filter_map(|(_, node)| node.server());
    servers.filter(|server| members.is_voter(server.id())).collect()
}

pub fn votes_needed(world: &World) -> usize {
    majority(members(world).voters().len())
}

/// The voters that have a block: in their log while they are up, else on their disk.
pub fn copies(world: &World, block: &Block) -> Vec<ServerId> {
    let members = members(world);
    let (height, hash) = (block.height(), block.hash());
    let voters = members.all().filter(|id| members.is_voter(*id));
    voters.filter(|id| has(world, *id, height, hash)).collect()
}

/// True if a server has this block, or a snapshot that stands for it.
fn has(world: &World, id: ServerId, height: Index, hash: Hash) -> bool {
    let Some(node) = world.node(id) else { return false };
    if let Some(server) = node.server() {
        let own = server.block_at(height);
        return own.map_or(height < server.base(), |own| own.hash() == hash);
    }
    let text = node.disk().image().get(ServerKey::Block(height).to_string().as_str());
    let block = text.and_then(|text| serde_json::from_str::<Block>(text).ok());
    block.is_some_and(|block| block.hash() == hash)
}

/// What a client will hold once the newest blocks are final. A payment of its own that only another
/// log has, such as that of a leader who was cut off, still waits to be made.
pub fn balance_to_come(world: &World, id: ClientId) -> Option<u64> {
    let ahead = leader(world).or_else(|| most_advanced(world))?;
    let ledger = ahead.pending_ledger();
    let open = world.client(id)?.requests().into_iter().filter(|it| it.status == Status::Pending);
    let amounts = open.filter_map(|state| match state.request.operation {
        Operation::Transfer { amount, .. } => {
            let id = state.request.id;
            (ledger.seen(id) == Seen::Fresh && is_in_a_block(world, id)).then_some(amount)
        }
        Operation::Balance => None,
    });
    let balance = ledger.balance(id.account())?;
    Some(balance.checked_sub(amounts.sum()).unwrap_or(balance))
}

/// True if a server has a request in a block that it does not know to be committed.
fn is_in_a_block(world: &World, id: RequestId) -> bool {
    let mut servers = world.nodes().filter_map(|(_, node)| node.server());
    servers.any(|server| {
        let raft = server.raft();
        let blocks = (raft.commit().0 + 1..=raft.last_index().0).map(Index);
        blocks
            .filter_map(|height| server.block_at(height))
            .any(|block| block.body().transactions.iter().any(|transaction| transaction.id == id))
    })
}

/// True if two servers can talk with each other, both ways. Each can with itself.
pub fn can_talk(world: &World, one: ServerId, other: ServerId) -> bool {
    let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
    let passes = |from, to| world.channel().passes(from, to).is_ok();
    one == other || (passes(one, other) && passes(other, one))
}

/// How many voters that are up a server can talk with, itself included.
pub fn voters_reached(world: &World, id: ServerId) -> usize {
    voters_up(world).into_iter().filter(|other| can_talk(world, id, other.id())).count()
}

pub fn client_ids(world: &World) -> Vec<ClientId> {
    world.clients().map(|client| client.id()).collect()
}

/// The style that gives a term its tint: six, round and round. The number stands beside it.
pub fn term_tint(term: u64) -> &'static str {
    ["t0", "t1", "t2", "t3", "t4", "t5"][(term % 6) as usize]
}

/// The servers in groups: between two of them nothing passes, in neither direction. While the
/// network is whole there is one.
pub fn groups(world: &World) -> Vec<Vec<ServerId>> {
    let passes = |from: ServerId, to: ServerId| {
        world.channel().passes(Endpoint::Server(from), Endpoint::Server(to)).is_ok()
    };
    let mut groups: Vec<Vec<ServerId>> = Vec::new();
    for (id, _) in world.nodes() {
        let hears = |other: &ServerId| passes(id, *other) || passes(*other, id);
        let (with, without): (Vec<_>, Vec<_>) =
            groups.into_iter().partition(|group| group.iter().any(hears));
        groups = without;
        let mut group: Vec<ServerId> = with.into_iter().flatten().chain([id]).collect();
        group.sort();
        groups.push(group);
    }
    groups.sort();
    groups
}
