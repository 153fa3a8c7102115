//! Converts a simulated world into a [`ClusterView`], the model that the page's diagrams draw.
//!
//! A view describes one moment of any Raft cluster, and knows nothing of the simulation. The
//! queries about a cluster, such as who leads and what is committed, are defined on it.

mod log;
mod messages;

pub use log::{Held, Log};
pub use messages::{message_kind, messages, party};

use super::{Down, Node, Simulation, World};
use crate::check::Committed;
use crate::trace::StopReason;
use raftbank_bank::base::{Endpoint, Index, MAX_SERVERS, Map, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_view::{ClusterView, Entry, LinkFault, ServerView, Slot, Status};
use std::ops::RangeInclusive;

impl World {
    /// Returns a view of the servers and links. It is cheap, because it omits log entries, disks
    /// and messages.
    pub fn view(&self) -> ClusterView {
        ClusterView {
            servers: self.nodes().map(|(id, node)| server(id, node)).collect(),
            committed_members: Some(self.committed_members.clone()),
            faulty_links: Some(self.faulty_links()),
            ..ClusterView::default()
        }
    }

    fn faulty_links(&self) -> Map<(ServerId, ServerId), LinkFault> {
        let ids = || self.nodes.keys().copied();
        let links =
            ids().flat_map(|from| ids().filter(move |to| *to != from).map(move |to| (from, to)));
        let faults = links.filter_map(|link| {
            let (from, to) = (Endpoint::Server(link.0), Endpoint::Server(link.1));
            match self.channel().passes(from, to) {
                Ok(()) => {
                    self.channel().own_settings(from, to).map(|_| (link, LinkFault::Degraded))
                }
                Err(_) => Some((link, LinkFault::Cut)),
            }
        });
        faults.collect()
    }
}

impl Simulation {
    /// Returns a view that includes logs and messages. `window` is given the log lengths, and
    /// chooses the indexes to include.
    pub fn view(&self, window: impl FnOnce(&ClusterView) -> RangeInclusive<u64>) -> ClusterView {
        with_logs(self.world(), Some(self.checkers().committed()), window)
    }

    /// Like [`Self::view`], for indexes that need not be consecutive.
    pub fn view_of_indexes(&self, indexes: impl FnOnce(&ClusterView) -> Set<Index>) -> ClusterView {
        with_indexes(self.world(), Some(self.checkers().committed()), indexes)
    }
}

/// Like [`Simulation::view`], for a bare world. Without `committed`, only the servers' own commit
/// indexes say what is committed.
pub fn with_logs(
    world: &World,
    committed: Option<&Committed>,
    window: impl FnOnce(&ClusterView) -> RangeInclusive<u64>,
) -> ClusterView {
    with_indexes(world, committed, |view| window(view).map(Index))
}

/// Builds a view with the logs at these indexes, which must be in ascending order.
fn with_indexes<I: IntoIterator<Item = Index>>(
    world: &World,
    committed: Option<&Committed>,
    indexes: impl FnOnce(&ClusterView) -> I,
) -> ClusterView {
    let logs: Vec<Log> = world.nodes().map(|(id, node)| Log::of(id, node)).collect();
    let mut view = world.view();
    view.messages = messages(world);
    view.observed_commits.last = committed.map(Committed::height);

    // A server that is down has no state in memory, so its log's end and its term come from its
    // disk.
    for (server, log) in view.servers.iter_mut().zip(&logs) {
        server.log.last = Some(log.last);
        server.term = server.term.or_else(|| stored_term(world.node(server.id)?));
    }

    // The caller chooses the indexes once it can see how long the logs are.
    let last = view.last_index().max(view.commit_index());
    for index in indexes(&view).into_iter().take_while(|index| *index <= last) {
        let known = committed.and_then(|committed| committed.block(index));
        view.observed_commits.window.extend(known.map(|block| (index, Slot::Entry(block.into()))));
        for (server, log) in view.servers.iter_mut().zip(&logs) {
            let slot = match log.at(index, &world.setup().genesis, known) {
                Held::Block(block) => Slot::Entry(Entry::from(&block)),
                Held::Damaged(_) => Slot::Damaged,
                Held::Pruned => Slot::Compacted,
                Held::Nothing => Slot::Empty,
            };
            server.log.window.insert(index, slot);
        }
    }
    view
}

/// Whether a block can never be committed, because another is committed at its index, or one of a
/// later term before it. This asks [`ClusterView::is_superseded`], on a view that holds only the
/// deciding entry of each log: that at the block's index, or at the commit index if that is lower.
pub fn is_superseded(world: &World, block: &Block) -> bool {
    let up = || world.nodes().filter_map(|(_, node)| node.server());
    let commit = up().map(|server| server.raft().commit()).max().unwrap_or_default();
    let index = block.height().min(commit);
    let mut view = ClusterView::default();
    view.servers.extend(up().map(|server| {
        let mut view = ServerView::new(server.id(), String::new());
        view.commit = Some(server.raft().commit());
        let deciding = server.block_at(index).map(|block| (index, Slot::Entry(block.into())));
        view.log.window.extend(deciding);
        view
    }));
    view.is_superseded(block.height(), block.into())
}

fn server(id: ServerId, node: &Node) -> ServerView {
    let mut view = ServerView::new(id, id.to_string());
    view.status = Some(status(node));
    let Some(raft) = node.server().map(|server| server.raft()) else { return view };
    view.role = Some(raft.role());
    view.term = Some(raft.term());
    view.vote = raft.vote();
    view.leader = Some(raft.leader());
    view.votes = raft.votes().iter().filter_map(|(voter, yes)| yes.then_some(*voter)).collect();
    view.members = Some(raft.membership().clone());
    view.commit = Some(raft.commit());
    view.abstains = raft.is_abstaining();
    view.vote_threshold = raft.vote_threshold().map(|end| (end.term, end.index));
    view.log.last = Some(raft.last_index());
    view.log.last_term = Some(raft.last_term());
    let peers = ServerId::first(MAX_SERVERS).filter_map(|peer| Some((peer, raft.progress(peer)?)));
    let indexes = peers.map(|(peer, known)| (peer, (known.match_index(), known.next_index())));
    view.progress = indexes.collect();
    view
}

pub fn status(node: &Node) -> Status {
    match node.down() {
        None if node.is_paused() => Status::Paused,
        None => Status::Running,
        Some(Down::Crashed | Down::Stopped(StopReason::Planned)) => Status::Down,
        Some(Down::Stopped(StopReason::DiskFull { .. })) => Status::DiskFull,
        Some(Down::Stopped(StopReason::Unreadable(damage))) => match damage.key.parse() {
            Ok(ServerKey::Block(height)) => Status::Unreadable(Some(height)),
            _ => Status::Unreadable(None),
        },
    }
}

/// Reads the term on a server's disk, even if the record's checksum is wrong. An empty disk is in
/// term 0.
pub fn stored_term(node: &Node) -> Option<Term> {
    let text = node.disk().image().get(ServerKey::State.to_string().as_str());
    let Some(text) = text else { return Some(Term(0)) };
    serde_json::from_str::<serde_json::Value>(text).ok()?["value"]["term"].as_u64().map(Term)
}
