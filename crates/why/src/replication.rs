//! Explains why a leader has no acknowledgement of a block from a voter, and reads blocks from
//! disks.
//!
//! A block counts for a voter once the leader has sent it, the voter has accepted and synced it,
//! and the acknowledgement has arrived. [`missing`] finds the step that has not happened.

use super::context::{ExplainContext, has_block};
use super::facts::{Hold, Rejection, ReplicationFact};
use super::reply::{self, Response, raft_message};
use super::tracked_message::{MessageOutcome, TrackedMessage};
use super::{Reason, lag, missing_block};
use raftbank_bank::base::{Hash, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{AppendOutcome, Flow, Message};
use raftbank_sim::trace::{DiskRecord, Event, EventKind};

impl<'a> ExplainContext<'a> {
    /// Whether a server's disk has this block, going by the stored index and hash.
    pub(crate) fn has_saved(&self, id: ServerId, block: &Block) -> bool {
        let Some(DiskRecord::Block { height, hash, .. }) =
            self.kept(id, ServerKey::Block(block.height()))
        else {
            return false;
        };
        height == block.height() && hash == block.hash()
    }

    /// Returns the index of the snapshot on a server's disk.
    pub(crate) fn snapshot_on_disk(&self, id: ServerId) -> Option<Index> {
        match self.kept(id, ServerKey::Snapshot)? {
            DiskRecord::Snapshot { height, .. } => Some(height),
            _ => None,
        }
    }

    /// Whether a server's snapshot, in memory or on disk, covers an index.
    pub(crate) fn has_compacted(&self, id: ServerId, height: Index) -> bool {
        self.server(id).map(Server::base).or_else(|| self.snapshot_on_disk(id)) >= Some(height)
    }

    /// Returns the value of a key on a server's disk.
    pub(crate) fn stored(&self, id: ServerId, key: ServerKey) -> Option<&'a str> {
        Some(self.world.node(id)?.disk().image().get(key.to_string().as_str())?)
    }

    fn kept(&self, id: ServerId, key: ServerKey) -> Option<DiskRecord> {
        DiskRecord::read(key, self.stored(id, key)?)
    }
}

/// Explains why a leader cannot count a voter towards a block's majority yet; `None` if it can.
pub(crate) fn missing(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    block: &Block,
) -> Option<Reason> {
    let height = block.height();
    let hash = block.hash();
    let id = leader.id();

    // The leader's own copy counts as soon as it is durable.
    if voter == id {
        return (leader.raft().durable() < height).then(|| {
            let since = context.newest_fact(id, |fact| appends(fact, hash));
            let sync = context.world.disk_sync(id);
            let fact = ReplicationFact::Syncing { server: id, block, is_leader: true, since, sync };
            context.describe(fact)
        });
    }
    let progress = leader.raft().progress(voter)?;
    if progress.match_index() >= height {
        return None;
    }
    // A snapshot covers the committed block at that index, which may be a different one.
    let is_in_snapshot =
        leader.raft().commit() >= height && context.snapshot_on_disk(voter) >= Some(height);
    if is_in_snapshot || context.has_saved(voter, block) {
        return Some(unacknowledged(context, leader, voter, block));
    }

    // The voter does not have it on disk. A lasting cause comes before the fate of one message.
    if let Some(halted) = context.not_running(voter) {
        return Some(halted);
    }
    if let Some(lag) = lag::lag(context, leader, voter) {
        return Some(lag.reason);
    }

    // Follow the latest append with the block: it was not sent, has arrived, or has not arrived.
    let tracked = context.newest_between(id, voter, |message| carries(message, leader, block));
    // Finding no append proves that none was sent only if the trace reaches back to the leader's
    // election, or to its own append of the block.
    let is_recorded = || {
        let is_start = |fact: &Fact| appends(fact, hash) || matches!(fact, Fact::BecameLeader(_));
        context.newest_fact(id, is_start).is_some()
    };
    let never_sent = tracked.is_none() && is_recorded();
    // After a rejection, the leader backs up and sends earlier blocks first. An old append with
    // this block then explains nothing.
    let tracked = tracked.filter(|tracked| {
        progress.next_index() > height
            || matches!(tracked.outcome, MessageOutcome::OnItsWay(..))
            || !has_sent_blocks_since(context, tracked)
    });
    let Some(tracked) = tracked else { return unsent(context, leader, voter, block, never_sent) };
    let before = format!("{id}'s append with it to ");
    if let MessageOutcome::Arrived(arrival) = tracked.outcome {
        return Some(received(context, leader, voter, block, arrival));
    }
    let reason = context.not_arrived_mergeable(&tracked, before)?;
    Some(match tracked.outcome {
        MessageOutcome::Dropped(..) => {
            let again = format!("After the next acknowledged heartbeat, {id} sends it again to ");
            reason.because([Reason::of(again, voter, ".".to_owned())])
        }
        _ => reason.because(lag::slow_link(context, id, voter)),
    })
}

/// True if the sender of an append has sent its receiver other blocks or a snapshot since.
fn has_sent_blocks_since(context: &ExplainContext<'_>, append: &TrackedMessage<'_>) -> bool {
    let link = (append.envelope.from, append.envelope.to);
    let later = context.trace.after(append.sent.id).filter_map(|event| match &event.kind {
        EventKind::Sent(envelope) if (envelope.from, envelope.to) == link => Some(envelope),
        _ => None,
    });
    later.filter_map(raft_message).any(|message| match message {
        Message::AppendEntries(append) => !append.is_heartbeat(),
        _ => matches!(message, Message::InstallSnapshot(_)),
    })
}

fn appends(fact: &Fact, hash: Hash) -> bool {
    matches!(fact, Fact::Appended(block) if block.hash() == hash)
}

/// True if a message of this leader's term carries the block.
fn carries(message: &Message<Block>, leader: &Server, block: &Block) -> bool {
    let Message::AppendEntries(append) = message else { return false };
    append.term == leader.raft().term()
        && append.entries.iter().any(|entry| entry.hash() == block.hash())
}

/// Explains that the voter has the block, but the leader has no acknowledgement.
fn unacknowledged(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    block: &Block,
) -> Reason {
    let id = leader.id();
    let term = leader.raft().term();
    let height = block.height();

    // Find the latest reply of this term that covers the block, be it to an append or a snapshot.
    let acknowledgement = context.newest_between(voter, id, |message| match message {
        Message::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Accepted { match_index } => reply.term == term && match_index >= height,
            _ => false,
        },
        Message::InstallSnapshotReply(reply) => reply.term == term && reply.last.index >= height,
        _ => false,
    });

    // If there is one, it may be in flight or lost.
    let reason = context.describe(ReplicationFact::Uncounted { leader: id, voter, block });
    let missing = match acknowledgement {
        Some(tracked) => {
            context.not_arrived(&tracked, &format!("{voter}'s acknowledgement to {id}"))
        }
        None => Some(Reason::new("The trace holds no acknowledgement of it in this term.")),
    };
    reason.because(missing).because(context.unreachable(id, voter))
}

/// Explains why no append with the block is in flight. The leader's `Flow` for the voter says
/// whether it is searching for the point where their logs match (`Probe`), streaming blocks
/// (`Replicate`) or sending a snapshot.
fn unsent(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    block: &Block,
    never_sent: bool,
) -> Option<Reason> {
    let id = leader.id();
    let progress = leader.raft().progress(voter)?;
    let is_writing = context.world.node(id)?.disk().staged().len() > 0;
    let hold = match progress.flow() {
        _ if leader.raft().durable() < block.height() => Hold::OwnDisk,
        Flow::Snapshot { snapshot, .. } => Hold::Snapshot(snapshot.last.index),
        Flow::Probe { .. } => Hold::Probing,
        Flow::Replicate { .. } if progress.next_index() > block.height() && never_sent => {
            // Raft has produced the append, but it has not left. It waits for the leader's disk, or
            // else a lying leader has held it back.
            is_writing.then_some(Hold::OwnDisk)?
        }
        Flow::Replicate { .. } if progress.next_index() > block.height() => Hold::Sent,
        Flow::Replicate { in_flight } if in_flight.is_empty() => return None,
        Flow::Replicate { in_flight } => Hold::Window(in_flight.len()),
    };
    let link = context.link_broken(id, voter).or_else(|| lag::slow_link(context, id, voter));
    let fact = ReplicationFact::Withheld { leader: id, voter, block, never_sent, hold };
    Some(context.describe(fact).because(link))
}

/// Explains why a voter's disk lacks a block although an append with it has arrived.
fn received(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    block: &Block,
    arrival: &Event,
) -> Reason {
    // The voter accepted the block and is still syncing it.
    if context.server(voter).is_some_and(|server| has_block(server, block)) {
        let since = Some(arrival);
        let sync = context.world.disk_sync(voter);
        let fact = ReplicationFact::Syncing { server: voter, block, is_leader: false, since, sync };
        return context.describe(fact);
    }

    // Or the block failed the voter's verification.
    for refused in context.caused_by(arrival) {
        if let EventKind::Server(_, Fact::BlockRefused { height, why, .. }) = &refused.kind {
            return context.describe(ReplicationFact::Refused {
                server: voter,
                refused,
                is_snapshot: false,
                height: *height,
                why,
                times: 1,
            });
        }
    }

    // Or the voter appended it and lost it again.
    let appended = context.newest_fact(voter, |fact| appends(fact, block.hash()));
    if appended.is_some_and(|appended| appended.id > arrival.id) {
        return missing_block::gone(context, voter, block).into_reason();
    }

    // Otherwise Raft rejected the append, and the reply says why.
    let rejection = rejection(context, leader, voter, arrival).unwrap_or(Rejection::Unknown);
    context.describe(ReplicationFact::Rejected { voter, block, arrival, rejection })
}

/// Reads from a voter's reply why it rejected an append.
fn rejection(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    arrival: &Event,
) -> Option<Rejection> {
    let Response::Sent(sent) = reply::find(context, voter, arrival, arrival.kind.envelope()?)
    else {
        return None;
    };
    let Message::AppendEntriesReply(reply) = raft_message(&sent)? else { return None };
    match reply.outcome {
        AppendOutcome::Rejected { .. } => {
            let next = leader.raft().progress(voter)?.next_index();
            Some(Rejection::LogMismatch { leader: leader.id(), next })
        }
        AppendOutcome::Stale => Some(Rejection::StaleTerm(reply.term)),
        AppendOutcome::Accepted { .. } => None,
    }
}
