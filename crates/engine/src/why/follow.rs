//! Timing data for one request: the legs of its path, and how its block reached each server's disk.

use super::scene::ExplainContext;
use super::trail::Trail;
use super::{Leg, request};
use crate::bank::RequestId;
use crate::base::{Endpoint, Hash, Index, ServerId, Time};
use crate::chain::Block;
use crate::channel::DropReason;
use crate::raft::{AppendOutcome, Message};
use crate::server::{Fact, Packet};
use crate::sim::World;
use crate::trace::{DiskRecord, Envelope, Event, EventId, EventKind, Trace};

/// The path of a request and the replication of its block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Followed {
    /// The legs of the path, in order.
    pub legs: Vec<Leg>,
    /// The miner, index and hash of the request's block, once it is mined.
    pub block: Option<(ServerId, Index, Hash)>,
    /// The block's replication to each server, in order of server id.
    pub copies: Vec<Copy>,
}

/// The steps by which a block reached one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copy {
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
    pub lost: Option<Lost>,
}

/// The loss of an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lost {
    pub sent: Moment,
    pub at: Time,
    pub reason: DropReason,
}

pub type Moment = (EventId, Time);

/// Returns a request's path so far; `None` if there is no such request.
///
/// `trace` must belong to `world`.
pub fn follow(world: &World, trace: &Trace, id: RequestId) -> Option<Followed> {
    let view = world.view();
    let scene = ExplainContext::new(world, trace, &view);
    let state = request::state(&scene, id)?;
    let trail = Trail::of(&scene, id);
    let legs = trail.legs(&state.request.operation);
    let Some((mined, miner, block)) = trail.mined() else {
        return Some(Followed { legs, block: None, copies: Vec::new() });
    };
    let copies = copies(&scene, mined, miner, block);
    Some(Followed { legs, block: Some((miner, block.height(), block.hash())), copies })
}

/// Scans the trace once, from the mining event until every server has acknowledged the block.
fn copies(scene: &ExplainContext<'_>, mined: &Event, miner: ServerId, block: &Block) -> Vec<Copy> {
    let mut copies: Vec<Copy> = scene.world.nodes().map(|(server, _)| Copy::of(server)).collect();
    let at = |server: ServerId| copies_place(scene, server);
    if let Some(own) = at(miner).map(|place| &mut copies[place]) {
        own.arrived = Some((mined.id, mined.at));
    }
    for event in scene.trace.after(mined.id) {
        let Some(step) = Step::of(event, block) else { continue };
        let Some(place) = at(step.server()) else { continue };
        copies[place].take(step, (event.id, event.at));
        if copies.iter().all(|copy| copy.is_through(miner)) {
            break;
        }
    }
    copies
}

/// Returns the position of a server among the world's nodes, and so in the list of copies.
fn copies_place(scene: &ExplainContext<'_>, server: ServerId) -> Option<usize> {
    scene.world.nodes().position(|(id, _)| id == server)
}

impl Copy {
    fn of(server: ServerId) -> Self {
        Self { server, sent: None, arrived: None, durable: None, heard: None, lost: None }
    }

    fn is_through(&self, miner: ServerId) -> bool {
        self.durable.is_some() && (self.heard.is_some() || self.server == miner)
    }

    /// Records a step. Only the first occurrence of each step counts.
    fn take(&mut self, step: Step, moment: Moment) {
        match step {
            Step::Sent(_) if self.arrived.is_none() => self.sent = Some(moment),
            Step::Arrived(_) if self.arrived.is_none() => self.arrived = Some(moment),
            Step::Dropped(_, reason) if self.arrived.is_none() && self.lost.is_none() => {
                self.lost = self.sent.map(|sent| Lost { sent, at: moment.1, reason });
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
        match &event.what {
            EventKind::Sent(passage) => carries(passage, block).map(Self::Sent),
            EventKind::Dropped(passage, reason) => {
                carries(passage, block).map(|to| Self::Dropped(to, *reason))
            }
            EventKind::Arrived(passage) => carries(passage, block)
                .map(Self::Arrived)
                .or_else(|| acknowledges(passage, block).map(Self::Heard)),
            EventKind::Persisted(server, kept) | EventKind::Crashed { server, kept, .. } => {
                kept.iter().any(|one| stands_for(one, block)).then_some(Self::Durable(*server))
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
fn carries(passage: &Envelope, block: &Block) -> Option<ServerId> {
    let Endpoint::Server(to) = passage.to else { return None };
    let Packet::Raft(Message::AppendEntries(append), _) = &*passage.packet else { return None };
    append.entries.iter().any(|entry| entry.hash() == block.hash()).then_some(to)
}

/// Returns the message's sender, if the message acknowledges the block.
fn acknowledges(passage: &Envelope, block: &Block) -> Option<ServerId> {
    let Endpoint::Server(from) = passage.from else { return None };
    let Packet::Raft(Message::AppendEntriesReply(reply), _) = &*passage.packet else { return None };
    match reply.outcome {
        AppendOutcome::Accepted { match_index } if match_index >= block.height() => Some(from),
        _ => None,
    }
}

fn stands_for(kept: &DiskRecord, block: &Block) -> bool {
    match kept {
        DiskRecord::Block { hash, .. } => *hash == block.hash(),
        DiskRecord::Snapshot { height, .. } => *height >= block.height(),
        DiskRecord::State { .. } | DiskRecord::Removed(_) | DiskRecord::Other => false,
    }
}
