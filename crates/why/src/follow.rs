//! Timing data for one request: the legs of its path, and how its block reached each server's disk.
//!
//! The *miner* is the leader that made the request's block.

use super::context::ExplainContext;
use super::reply::raft_message;
use super::request_history::RequestHistory;
use super::{Leg, request};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, Hash, Index, ServerId, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::Fact;
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::sim::World;
use raftbank_sim::trace::{DiskRecord, Envelope, Event, EventId, EventKind, Trace};

/// The path of a request and the replication of its block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestPath {
    /// The legs of the path, in order.
    pub legs: Vec<Leg>,
    /// The miner, index and hash of the request's block, once it is mined.
    pub block: Option<(ServerId, Index, Hash)>,
    /// The block's replication to each server, in order of server id.
    pub copies: Vec<BlockCopy>,
}

/// The steps by which a block reached one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BlockCopy {
    pub server: ServerId,
    /// The sending of the append that arrived, or of the latest one if none has. `None` for the
    /// miner.
    pub sent: Option<Moment>,
    /// The arrival of the append; for the miner, the end of mining.
    pub arrived: Option<Moment>,
    /// The moment at which the block became durable on this server.
    pub durable: Option<Moment>,
    /// The arrival of the acknowledgement at a leader. `None` for the miner, which needs none.
    pub heard: Option<Moment>,
    /// The first append with the block that was lost.
    pub lost: Option<LostAppend>,
}

/// The loss of an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostAppend {
    pub sent: Moment,
    pub at: Time,
    pub reason: DropReason,
}

/// An event and its time.
pub type Moment = (EventId, Time);

/// Returns a request's path so far; `None` if there is no such request.
///
/// `trace` must belong to `world`.
pub fn follow(world: &World, trace: &Trace, id: RequestId) -> Option<RequestPath> {
    let view = world.view();
    let context = ExplainContext::new(world, trace, &view);
    let state = request::state(&context, id)?;
    let history = RequestHistory::of(&context, id);
    let legs = history.legs(&state.request.operation);
    let Some((mined, miner, block)) = history.mined() else {
        return Some(RequestPath { legs, block: None, copies: Vec::new() });
    };
    let copies = copies(&context, mined, miner, block);
    Some(RequestPath { legs, block: Some((miner, block.height(), block.hash())), copies })
}

/// Scans the trace once, from the mining event until every server has acknowledged the block.
fn copies(
    context: &ExplainContext<'_>,
    mined: &Event,
    miner: ServerId,
    block: &Block,
) -> Vec<BlockCopy> {
    let mut copies: Vec<BlockCopy> =
        context.world.nodes().map(|(server, _)| BlockCopy::of(server)).collect();
    if let Some(own) = copies.iter_mut().find(|copy| copy.server == miner) {
        own.arrived = Some((mined.id, mined.at));
    }
    for event in context.trace.after(mined.id) {
        let Some(step) = Step::of(event, block) else { continue };
        let server = step.server();
        let Some(copy) = copies.iter_mut().find(|copy| copy.server == server) else { continue };
        copy.take(step, (event.id, event.at));
        if copies.iter().all(|copy| copy.is_complete(miner)) {
            break;
        }
    }
    copies
}

impl BlockCopy {
    fn of(server: ServerId) -> Self {
        Self { server, sent: None, arrived: None, durable: None, heard: None, lost: None }
    }

    fn is_complete(&self, miner: ServerId) -> bool {
        self.durable.is_some() && (self.heard.is_some() || self.server == miner)
    }

    /// Records a step. Only the first occurrence of each step counts, except that a repeated
    /// sending replaces the earlier one until an append arrives.
    fn take(&mut self, step: Step, moment: Moment) {
        match step {
            Step::Sent(_) if self.arrived.is_none() => self.sent = Some(moment),
            Step::Arrived(_) if self.arrived.is_none() => self.arrived = Some(moment),
            Step::Dropped(_, reason) if self.arrived.is_none() && self.lost.is_none() => {
                self.lost = self.sent.map(|sent| LostAppend { sent, at: moment.1, reason });
            }
            Step::Durable(_) if self.durable.is_none() => self.durable = Some(moment),
            Step::Heard(_) if self.durable.is_some() && self.heard.is_none() => {
                self.heard = Some(moment);
            }
            _ => {}
        }
    }
}

/// A step in the replication of a block to a server.
#[derive(Clone, Copy)]
enum Step {
    Sent(ServerId),
    Arrived(ServerId),
    Dropped(ServerId, DropReason),
    Durable(ServerId),
    Heard(ServerId),
}

impl Step {
    fn server(self) -> ServerId {
        match self {
            Self::Sent(id)
            | Self::Arrived(id)
            | Self::Dropped(id, _)
            | Self::Durable(id)
            | Self::Heard(id) => id,
        }
    }

    fn of(event: &Event, block: &Block) -> Option<Self> {
        match &event.kind {
            EventKind::Sent(envelope) => carries(envelope, block).map(Self::Sent),
            EventKind::Dropped(envelope, reason) => {
                carries(envelope, block).map(|to| Self::Dropped(to, *reason))
            }
            EventKind::Arrived(envelope) => carries(envelope, block)
                .map(Self::Arrived)
                .or_else(|| acknowledges(envelope, block).map(Self::Heard)),
            EventKind::Persisted(server, kept) | EventKind::Crashed { server, kept, .. } => {
                kept.iter().any(|one| covers_block(one, block)).then_some(Self::Durable(*server))
            }
            EventKind::Server(server, Fact::Recovered { blocks, .. }) => {
                let has = blocks.iter().any(|one| one.hash() == block.hash());
                has.then_some(Self::Durable(*server))
            }
            _ => None,
        }
    }
}

/// Returns the message's receiver, if the message carries the block.
fn carries(envelope: &Envelope, block: &Block) -> Option<ServerId> {
    let Endpoint::Server(to) = envelope.to else { return None };
    let Message::AppendEntries(append) = raft_message(envelope)? else { return None };
    append.entries.iter().any(|entry| entry.hash() == block.hash()).then_some(to)
}

/// Returns the message's sender, if the message acknowledges the block.
fn acknowledges(envelope: &Envelope, block: &Block) -> Option<ServerId> {
    let Endpoint::Server(from) = envelope.from else { return None };
    let Message::AppendEntriesReply(reply) = raft_message(envelope)? else {
        return None;
    };
    match reply.outcome {
        AppendOutcome::Accepted { match_index } if match_index >= block.height() => Some(from),
        _ => None,
    }
}

/// Whether a write that reached a disk is the block, or a snapshot that includes its index.
fn covers_block(kept: &DiskRecord, block: &Block) -> bool {
    match kept {
        DiskRecord::Block { hash, .. } => *hash == block.hash(),
        DiskRecord::Snapshot { height, .. } => *height >= block.height(),
        DiskRecord::State { .. } | DiskRecord::Removed(_) | DiskRecord::Other => false,
    }
}
