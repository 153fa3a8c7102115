//! The progress of one request, as data: what has happened to it, and where its blocks are now.
//!
//! The page's views of a request all read this history, so that they agree. A transfer can be mined
//! more than once, if its first block is lost or overwritten.

use super::context::{ExplainContext, reported};
use super::request;
use super::request_history::{RequestHistory, mining_height, outcome_in};
use super::reused_number::holds_request;
use raftbank_bank::bank::{Outcome, Request, RequestId, Verdict};
use raftbank_bank::base::{Endpoint, Index, Membership, ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{self, Status};
use raftbank_bank::server::{Fact, Packet, Server};
use raftbank_raft::Message;
use raftbank_sim::sim::World;
use raftbank_sim::trace::{DiskRecord, Event, EventId, EventKind, Trace};
use raftbank_view::Tally;

/// The progress of a request that its client still remembers.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestProgress {
    pub request: Request,
    /// The reply that the client has received, if any.
    pub reply: Option<Verdict>,
    /// The events so far, oldest first. The trace may have forgotten the first ones.
    pub milestones: Vec<(EventId, Milestone)>,
    /// The server that is mining a block with the request now, and that block's index.
    pub mining: Option<(ServerId, Index)>,
    /// The index of an uncommitted block with the request that a message in flight carries.
    pub in_flight: Option<Index>,
    /// The voters that have such a block, if some server does. Of several blocks, the one with the most
    /// copies counts.
    pub copies: Option<Tally>,
}

/// An event in the life of a request.
#[derive(Clone, Debug, PartialEq)]
pub enum Milestone {
    /// The client sent it to this server.
    Sent(ServerId),
    /// The client had no reply, and sent it again to this server.
    SentAgain(ServerId),
    /// The client learned that this server had no room for it.
    Busy(ServerId),
    /// A follower passed it on to this leader.
    Forwarded(ServerId),
    Mined(MinedBlock),
    /// A server wrote a block with the request to its disk, before that block was committed.
    Stored {
        server: ServerId,
        index: Index,
        /// The voters that had stored it by then. `None` if the trace cannot tell who they were.
        copies: Option<Tally>,
    },
    /// A server was the first to learn that a block with the request is committed. `outcome` says
    /// whether the payment in it was made or refused.
    Committed {
        server: ServerId,
        index: Index,
        outcome: Outcome,
        /// The voters that had stored it by then. `None` if the trace cannot tell.
        copies: Option<Tally>,
    },
    /// A server answered without a block: it read a balance, or refused the request outright.
    Decided(ServerId, Verdict),
    /// The client received its reply from this server.
    Answered(ServerId),
}

/// A block that contains the request.
#[derive(Clone, Debug, PartialEq)]
pub struct MinedBlock {
    pub miner: ServerId,
    pub block: Block,
    /// The number of nonces that were tried.
    pub attempts: u64,
    pub fate: BlockFate,
}

/// The present state of a mined block.
#[derive(Clone, Debug, PartialEq)]
pub enum BlockFate {
    Committed,
    /// The latest leader has it, and is not known to be cut off. These voters have it.
    Replicating(Tally),
    /// No leader that could commit it has it. These servers do.
    Stranded(Vec<ServerId>),
    /// Nobody has it any more, and a server has replaced it with its leader's blocks.
    Overwritten,
    /// Nobody has it any more, and the trace does not show that it was replaced.
    Lost,
}

/// Returns a request's progress, or `None` if its client does not remember it.
///
/// `trace` must belong to `world`.
pub fn progress(world: &World, trace: &Trace, id: RequestId) -> Option<RequestProgress> {
    let view = world.view();
    let context = ExplainContext::new(world, trace, &view);
    let state = request::state(&context, id)?;
    let history = RequestHistory::since(&context, id, state.submitted_at);
    let mut milestones: Vec<(EventId, Milestone)> = Vec::new();
    let mut committed: Vec<&Block> = Vec::new();
    for event in history.events.iter().copied() {
        let milestone = match &event.kind {
            EventKind::Client(_, report) => of_client(report),
            EventKind::Server(_, Fact::Relayed(_, leader)) => Some(Milestone::Forwarded(*leader)),
            EventKind::Server(miner, Fact::Mined { block, attempts }) => {
                milestones.extend(history.storing(event, *miner, block));
                let fate = history.fate(event, block);
                let mined =
                    MinedBlock { miner: *miner, block: block.clone(), attempts: *attempts, fate };
                Some(Milestone::Mined(mined))
            }
            // Every server applies the block, but only the first one is news.
            EventKind::Server(server, Fact::Applied { block, .. })
                if !committed.contains(&block) =>
            {
                committed.push(block);
                history.commit(event, *server, block)
            }
            EventKind::Server(server, Fact::Replied(reply)) => {
                let is_blockless =
                    matches!(reply.verdict, Verdict::Balance { .. } | Verdict::Invalid { .. });
                is_blockless.then_some(Milestone::Decided(*server, reply.verdict))
            }
            _ => None,
        };
        milestones.extend(milestone.map(|milestone| (event.id, milestone)));
    }

    // A block's `Stored` milestones were added together with its `Mined`, out of order.
    milestones.sort_by_key(|(event, _)| *event);
    let reply = match state.status {
        Status::Done { verdict, .. } => Some(verdict),
        Status::Pending => None,
    };
    let is_open = reply.is_none() && committed.is_empty();
    Some(RequestProgress {
        request: state.request,
        reply,
        milestones,
        mining: history.mining(),
        in_flight: history.block_in_flight().filter(|_| is_open).map(|(_, block)| block.height()),
        copies: is_open.then(|| history.copies()).flatten(),
    })
}

fn of_client(report: &client::Event) -> Option<Milestone> {
    Some(match report {
        client::Event::Submitted { to, .. } => Milestone::Sent(*to),
        client::Event::Resent { to, .. } => Milestone::SentAgain(*to),
        client::Event::Busy { from, .. } => Milestone::Busy(*from),
        client::Event::Answered { from, .. } => Milestone::Answered(*from),
        client::Event::Ignored { .. } => return None,
    })
}

impl<'a> RequestHistory<'a> {
    /// Returns the first application of a block.
    fn application(&self, block: &Block) -> Option<&'a Event> {
        self.events.iter().copied().find(|event| {
            matches!(&event.kind, EventKind::Server(_, Fact::Applied { block: applied, .. }) if applied == block)
        })
    }

    /// Lists each server's first write of a block, from its mining until it is committed.
    fn writes(&self, mined: &Event, block: &Block) -> Vec<(&'a Event, ServerId)> {
        let until = self.application(block).map_or(EventId(u64::MAX), |event| event.id);
        let is_block = |record: &DiskRecord| matches!(record, DiskRecord::Block { hash, .. } if *hash == block.hash());
        let mut writers = Set::new();
        let later = self.context.trace.after(mined.id).take_while(|event| event.id < until);
        let writes = later.filter_map(|event| match &event.kind {
            EventKind::Persisted(server, kept) | EventKind::Crashed { server, kept, .. } => {
                (kept.iter().any(is_block) && writers.insert(*server)).then_some((event, *server))
            }
            _ => None,
        });
        writes.collect()
    }

    /// Lists a `Stored` milestone for each server's first write of a block, with the count so far.
    fn storing(&self, mined: &Event, miner: ServerId, block: &Block) -> Vec<(EventId, Milestone)> {
        let mut writers = Set::new();
        let stored = |(event, server): (&Event, ServerId)| {
            writers.insert(server);
            let members = self.members_at(miner, event);
            let copies = members.map(|members| Tally::of(&members, |id| writers.contains(&id)));
            (event.id, Milestone::Stored { server, index: block.height(), copies })
        };
        self.writes(mined, block).into_iter().map(stored).collect()
    }

    /// Builds the `Committed` milestone for the event in which a server applied the block.
    fn commit(&self, applied: &Event, server: ServerId, block: &Block) -> Option<Milestone> {
        let outcome = outcome_in(block, self.id)?;
        let mined = self.events.iter().find(|event| {
            matches!(&event.kind, EventKind::Server(_, Fact::Mined { block: mined, .. }) if mined == block)
        });
        let copies = mined.zip(self.members_at(server, applied)).map(|(mined, members)| {
            let writes = self.writes(mined, block);
            Tally::of(&members, |id| writes.iter().any(|(_, writer)| *writer == id))
        });
        Some(Milestone::Committed { server, index: block.height(), outcome, copies })
    }

    /// Returns the membership that a server used at an event, if the trace tells.
    fn members_at(&self, server: ServerId, event: &Event) -> Option<Membership> {
        let context = &self.context;
        let trace = self.context.trace;
        let is_change =
            |other: &Event| matches!(other.kind, EventKind::Server(_, Fact::MembershipChanged(_)));
        // Usually nothing has changed since, and the server still knows.
        if !trace.after(event.id).any(is_change) {
            let own = context.server(server).map(|server| server.raft().membership().clone());
            return own.or_else(|| Some(context.members()));
        }
        // Otherwise its latest earlier change decides. A server that started from an empty disk has
        // the cluster's initial members.
        for fact in context.before(event.id).filter_map(|earlier| reported(earlier, server)) {
            match fact {
                Fact::MembershipChanged(members) => return Some(members.clone()),
                Fact::Recovered { snapshot, blocks, .. } => {
                    let is_empty = snapshot.is_none() && blocks.is_empty();
                    return is_empty.then(|| context.world.setup().membership.clone());
                }
                _ => {}
            }
        }
        None
    }

    /// Finds out what has become of a mined block.
    fn fate(&self, mined: &Event, block: &Block) -> BlockFate {
        if self.application(block).is_some() {
            return BlockFate::Committed;
        }
        let context = &self.context;
        let index = block.height();
        let is_in_log = |server: &Server| server.block_at(index) == Some(block);
        if let Some(leader) = context.leader().filter(|leader| is_in_log(leader))
            && context.view.can_commit(leader.id())
        {
            return BlockFate::Replicating(Tally::of(leader.raft().membership(), |id| {
                self.has(id, block)
            }));
        }

        // Without a leader that can commit it, the block is stranded wherever it still exists.
        let servers = context.world.nodes().map(|(id, _)| id);
        let holders: Vec<ServerId> = servers.filter(|id| self.has(*id, block)).collect();
        if !holders.is_empty() {
            return BlockFate::Stranded(holders);
        }

        // Nobody has it. It was overwritten if a server that held it has replaced part of its log.
        let is_replacement = |event: &Event| match &event.kind {
            EventKind::Server(_, Fact::Truncated(from)) => *from <= index,
            EventKind::Server(_, Fact::SnapshotInstalled { .. }) => true,
            _ => false,
        };
        let writers = self.writes(mined, block);
        let is_by_holder = |event: &&Event| {
            let server = event.kind.server();
            server == mined.kind.server() || writers.iter().any(|(_, id)| server == Some(*id))
        };
        if context.trace.after(mined.id).filter(is_by_holder).any(is_replacement) {
            BlockFate::Overwritten
        } else {
            BlockFate::Lost
        }
    }

    /// Whether a server has a block: in its log or, while it is down, on its disk.
    fn has(&self, id: ServerId, block: &Block) -> bool {
        match self.context.server(id) {
            Some(server) => server.block_at(block.height()) == Some(block),
            None => self.context.has_saved(id, block),
        }
    }

    /// Counts the copies of the uncommitted block with the request that has the most.
    fn copies(&self) -> Option<Tally> {
        let (context, members) = (&self.context, self.context.members());
        let open = context.up().flat_map(|server| {
            server.raft().log().between(server.applied(), server.raft().last_index())
        });
        let blocks = open.filter(|block| holds_request(context.world, block, self.id));
        let tallies = blocks.map(|block| Tally::of(&members, |id| self.has(id, block)));
        tallies.max_by_key(|tally| tally.counted.len())
    }

    /// Returns a block with the request that is on its way to a running server, and its sender.
    pub(crate) fn block_in_flight(&self) -> Option<(ServerId, &'a Block)> {
        let world = self.context.world;
        world.in_flight().find_map(|(_, flight)| {
            let (Endpoint::Server(from), Endpoint::Server(to)) = (flight.from, flight.to) else {
                return None;
            };
            let Packet::Raft(Message::AppendEntries(append), _) = &*flight.packet else {
                return None;
            };
            let is_taken = world.server(to).is_some_and(|to| to.raft().term() <= append.term)
                && world.channel().passes(flight.from, flight.to).is_ok();
            let mut blocks = append.entries.iter().filter(|_| is_taken);
            Some((from, blocks.find(|block| holds_request(world, block, self.id))?))
        })
    }

    /// Returns the miner of the latest term that is mining a block with the request.
    fn mining(&self) -> Option<(ServerId, Index)> {
        let miners = self.context.up().filter_map(|server| {
            let height = mining_height(server, self.id)?;
            Some((server.raft().term(), server.id(), height))
        });
        miners.max().map(|(_, server, index)| (server, index))
    }
}
