//! Follows a request: the parts of its path, and how its block reached each server's disk.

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

/// The path of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Followed {
    /// Its parts, in order.
    pub legs: Vec<Leg>,
    /// The miner, height and hash of its block, once it is mined.
    pub block: Option<(ServerId, Index, Hash)>,
    /// How the block reached each server, in the order of their numbers.
    pub copies: Vec<Copy>,
}

/// How a block reached one server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Copy {
    pub server: ServerId,
    /// When a leader sent the append that arrived, or the newest append if none has. `None` for the
    /// miner.
    pub sent: Option<Moment>,
    /// When the append arrived; for the miner, when the block was mined.
    pub arrived: Option<Moment>,
    /// When it was durable there.
    pub durable: Option<Moment>,
    /// When a leader learned that. The miner needs no message for it.
    pub heard: Option<Moment>,
    /// The first append with the block that was lost.
    pub lost: Option<Lost>,
}

/// How an append was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lost {
    pub sent: Moment,
    pub at: Time,
    pub reason: DropReason,
}

pub type Moment = (EventId, Time);

/// Follows a request as far as it has come; `None` if there is no such request.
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

/// Reads the trace once, from the mining on, until every server is done.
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

/// Servers are numbered from 1 on without gaps.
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

    /// Only the first occurrence of each step counts.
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

/// A step of a block on its way to a server.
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

/// The receiver of the block, if the message carries it.
fn carries(passage: &Envelope, block: &Block) -> Option<ServerId> {
    let Endpoint::Server(to) = passage.to else { return None };
    let Packet::Raft(Message::AppendEntries(append), _) = &*passage.packet else { return None };
    append.entries.iter().any(|entry| entry.hash() == block.hash()).then_some(to)
}

/// The sender, if the message acknowledges the block.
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
