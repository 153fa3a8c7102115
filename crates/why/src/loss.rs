//! Follows one server's copy of a block through the trace, to find out how it was lost.
//!
//! A block can leave a server in four ways: a leader overwrites it, a snapshot replaces it, the
//! server goes down before it is saved, or the user or a repair changes the disk while the server
//! is down.

use super::committed::disk_change;
use super::context::{ExplainContext, goes_down, reported};
use super::facts::BlockLoss;
use super::past::PastState;
use super::reply::raft_message;
use raftbank_bank::base::{Endpoint, ServerId, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::Fact;
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{DiskRecord, Event, EventId, EventKind};

/// The history of a server's newest copy of a block.
pub(crate) struct CopyHistory<'a> {
    /// The event that appended the block; `None` if the trace first shows it in a recovery.
    pub appended: Option<&'a Event>,
    /// The event that made the block durable.
    pub saved: Option<&'a Event>,
    pub acknowledged: Option<&'a Event>,
    pub loss: BlockLoss<'a>,
}

/// Finds out how a server lost a block that it no longer has.
pub(crate) fn history<'a>(
    context: &ExplainContext<'a>,
    id: ServerId,
    block: &Block,
) -> CopyHistory<'a> {
    let is_match = |other: &Block| other.hash() == block.hash();
    let appended =
        context.newest_fact(id, |fact| matches!(fact, Fact::Appended(logged) if is_match(logged)));
    let term = appended.and_then(|event| PastState::before(context, id, event.id).term);
    let mut copy =
        CopyHistory { appended, saved: None, acknowledged: None, loss: BlockLoss::Unknown };

    // Replay the server's events since it appended the block. The last loss that no recovery undid
    // is the answer.
    let mut is_in_log = appended.is_some();
    // True while the block is only on the disk of a server that is down.
    let mut is_on_disk_only = false;
    for event in context.trace.after(appended.map_or(EventId(0), |event| event.id)) {
        let on_disk =
            disk_change(event, block).filter(|(server, _)| *server == id).map(|(_, holds)| holds);
        // A restart rebuilds the log from the disk.
        if matches!(event.kind, EventKind::Server(server, Fact::Recovered { .. }) if server == id) {
            is_in_log = on_disk == Some(true);
            is_on_disk_only = false;
            if is_in_log {
                copy.loss = BlockLoss::Unknown;
            }
        }
        if is_on_disk_only {
            copy.loss = after_edit(event, id, block, copy.loss);
        }
        if !is_in_log {
            continue;
        }

        // While the block is in the log, note when it is saved and acknowledged.
        if let Some(holds) = on_disk {
            copy.saved = if holds { copy.saved.or(Some(event)) } else { None };
        }
        if acknowledges(event, id, block, term.unwrap_or(block.term())) {
            copy.acknowledged.get_or_insert(event);
        }

        // A crash loses a block that is not saved yet. A running server may also remove it.
        if goes_down(&event.kind, id) {
            is_in_log = false;
            is_on_disk_only = copy.saved.is_some();
            if !is_on_disk_only {
                copy.loss = BlockLoss::Unsynced(event);
            }
        } else if let Some(loss) = leaves_log(context, event, id, block) {
            is_in_log = false;
            copy.loss = loss;
        }
    }
    copy
}

/// Returns the loss if a running server removes the block from its log in this event.
fn leaves_log<'a>(
    context: &ExplainContext<'a>,
    event: &'a Event,
    id: ServerId,
    block: &Block,
) -> Option<BlockLoss<'a>> {
    let installed = |event: &'a Event| match reported(event, id)? {
        Fact::SnapshotInstalled { from, .. } => {
            Some(BlockLoss::Snapshot { event, from: Some(*from) })
        }
        _ => None,
    };
    match reported(event, id)? {
        // A snapshot that does not continue the log truncates it first.
        Fact::Truncated(from) if *from <= block.height() => {
            let next = context.event(EventId(event.id.0 + 1));
            Some(next.and_then(installed).unwrap_or(BlockLoss::Truncated(event)))
        }
        Fact::SnapshotInstalled { checkpoint, .. } if checkpoint.height() >= block.height() => {
            installed(event)
        }
        Fact::SnapshotTaken(checkpoint) if checkpoint.height() >= block.height() => {
            Some(BlockLoss::Snapshot { event, from: None })
        }
        _ => None,
    }
}

/// Updates the known loss of a saved block (`before`) for an event that may edit the disk.
fn after_edit<'a>(
    event: &'a Event,
    id: ServerId,
    block: &Block,
    before: BlockLoss<'a>,
) -> BlockLoss<'a> {
    let EventKind::Acted(action) = &event.kind else { return before };
    let key = ServerKey::Block(block.height());
    match **action {
        Action::Edit { server, key: ref edited, ref value }
            if server == id && *edited == key.to_string() =>
        {
            // The edit removed the key, wrote the same block back, or wrote something else.
            match value.as_deref().map(|text| DiskRecord::read(key, text)) {
                None => BlockLoss::Removed(event),
                Some(Some(DiskRecord::Block { hash, .. })) if hash == block.hash() => {
                    BlockLoss::Unknown
                }
                Some(_) => BlockLoss::Edited(event),
            }
        }
        // A repair step that erases the disk takes effect immediately.
        Action::RepairStep { server, order: Some(order) }
            if server == id && order.step.erases() =>
        {
            match before {
                BlockLoss::Unknown | BlockLoss::Repaired(_) => BlockLoss::Repaired(event),
                edit => edit,
            }
        }
        _ => before,
    }
}

/// Whether a server acknowledges a block in this event. Replies from earlier terms, which may have
/// been waiting for the disk, refer to another block at that index.
fn acknowledges(event: &Event, id: ServerId, block: &Block, term: Term) -> bool {
    let EventKind::Sent(envelope) = &event.kind else { return false };
    let Some(Message::AppendEntriesReply(reply)) = raft_message(envelope) else { return false };
    let covers = matches!(reply.outcome, AppendOutcome::Accepted { match_index } if match_index >= block.height());
    envelope.from == Endpoint::Server(id) && reply.term >= term && covers
}
