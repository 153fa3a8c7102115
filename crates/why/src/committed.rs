//! Decides whether a block is committed, and explains how it was.
//!
//! There are three verdicts. A block is committed if a server knows so or the trace shows it
//! applied. It is surely uncommitted if the evidence rules a commit out. Otherwise the trace has
//! forgotten too much, and an answer says only that the block is not known to be committed.

use super::context::{ExplainContext, has_block};
use super::facts::{BlockFact, CommitBasis, Decider};
use super::past::PastState;
use super::reply::raft_message;
use super::{Answer, Claim, Reason, extension, signed_commit};
use raftbank_bank::base::{Hash, Index, Rule, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Message, Role};
use raftbank_sim::sim::Action;
use raftbank_sim::sim::view::is_superseded;
use raftbank_sim::trace::{DiskRecord, Event, EventId, EventKind};

/// Whether a server that is up knows a block to be committed, or the trace shows it applied.
pub(crate) fn is_committed(context: &ExplainContext<'_>, block: &Block) -> bool {
    let knows =
        |server: &Server| has_block(server, block) && server.raft().commit() >= block.height();
    context.up().any(knows) || first_applied(context, block.hash()).is_some()
}

/// Whether the evidence rules out that a block is committed. The caller has already checked that no
/// server that is up knows it to be.
pub(crate) fn is_surely_uncommitted(context: &ExplainContext<'_>, block: &Block) -> bool {
    let height = block.height();
    let is_rival = |kind: &EventKind| {
        matches!(kind, EventKind::Server(_, Fact::Applied { block: other, .. })
            if other.height() == height && other.hash() != block.hash())
    };
    let mined = mined(context, block.hash()).map(|(event, ..)| event.id);
    let mut since = context.trace.after(mined.unwrap_or_default());
    let was_reached = since.any(
        |event| matches!(event.kind, EventKind::Server(_, Fact::Committed(commit)) if commit >= height),
    );
    // A snapshot above the block's index means that some block there is committed.
    let is_compacted = context.up().any(|server| server.base() > height);
    let is_recorded = mined.is_some() || context.is_complete();
    // Either no commit index has reached the block since it was mined, or another block has won.
    (is_recorded && !was_reached && !is_compacted)
        || is_superseded(context.world, block)
        || context.newest(is_rival).is_some()
}

/// Returns the event in which a block was first applied.
pub(crate) fn first_applied<'a>(context: &ExplainContext<'a>, hash: Hash) -> Option<&'a Event> {
    context.trace.iter().find(|event| {
        matches!(&event.kind, EventKind::Server(_, Fact::Applied { block, .. }) if block.hash() == hash)
    })
}

/// Explains a committed block.
pub(crate) fn answer(context: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Answer {
    let height = block.height();
    let hash = block.hash();
    let claim = Claim::Committed { height, hash: Some(hash) };
    if height == Index::ZERO {
        let why =
            Reason::new("Genesis holds the opening balances, and every server begins with it.");
        return Answer::new("Block 0 is committed from the beginning.", claim).because([why]);
    }
    let commit = first_commit(context, block);
    let by = commit.as_ref().map(|commit| (commit.leader, commit.commit_event, commit.basis));
    let headline = context.describe(BlockFact::Committed { block, by }).text;
    let is_unaware = context.server(holder).is_some_and(|server| server.raft().commit() < height);
    let answer = Answer::new(headline, claim)
        .because(is_unaware.then(|| unaware(context, holder)))
        .because(extension::opening_block(context, height, block.term(), block.body()));
    match commit {
        Some(commit) => answer.because(history(context, block, &commit)),
        None => answer.note_missing("The history of that commit", context.trace),
    }
}

/// Explains that a server has not learned of a commit yet, and whether it soon will.
fn unaware(context: &ExplainContext<'_>, holder: ServerId) -> Reason {
    let leader = context.leader().filter(|leader| leader.raft().progress(holder).is_some());
    let apart = leader.and_then(|leader| context.unreachable(holder, leader.id()));
    let soon = if leader.is_some() && apart.is_none() {
        ": the leader's next append or heartbeat will tell it"
    } else {
        ""
    };
    Reason::new(format!("{holder} does not know it yet{soon}.")).because(apart)
}

/// A leader's decision that a block is committed.
struct Commit<'a> {
    leader: ServerId,
    /// The event in which the leader's commit index advanced to `index`.
    commit_event: &'a Event,
    index: Index,
    basis: CommitBasis,
    decider: Decider<'a>,
}

/// Finds the first commit of a block. The search starts from the oldest event that applies it.
/// Followers and restarted servers apply blocks too, so that event is evidence only if its server
/// was the leader, and the trace reaches back to the block's mining.
fn first_commit<'a>(context: &ExplainContext<'a>, block: &Block) -> Option<Commit<'a>> {
    if !context.is_complete() {
        mined(context, block.hash())?;
    }
    let applied = first_applied(context, block.hash())?;
    let leader = applied.kind.server()?;

    // Go back to the event in which this server's commit index first reached the block.
    let mut first = None;
    for event in context.before(applied.id).filter(|event| event.kind.server() == Some(leader)) {
        match event.kind {
            EventKind::Server(_, Fact::Committed(index)) if index >= block.height() => {
                first = Some((event, index));
            }
            EventKind::Server(_, Fact::Committed(_) | Fact::Recovered { .. }) => break,
            _ => {}
        }
    }
    let (commit_event, index) = first?;

    // A leader commits on an acknowledgement or on its own sync. Any other message means that the
    // server was a follower, which only learned of the commit.
    let cause = context.cause(commit_event)?;
    let past = PastState::before(context, leader, cause.id);
    let (decider, term) = match &cause.kind {
        EventKind::Arrived(envelope) => match raft_message(envelope)? {
            reply @ (Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_)) => {
                let from = envelope.from;
                let message = envelope.message;
                (Decider::Acknowledgement { arrival: cause, from, message }, Some(reply.term()))
            }
            _ => return None,
        },
        EventKind::Persisted(..) => (Decider::OwnDisk(cause), past.term),
        _ if past.role == Some(Role::Leader) => (Decider::Unknown, past.term),
        _ => return None,
    };

    // A block of an earlier term is committed through a later block (paper §5.4.2).
    let basis = match term {
        Some(term) if term == block.term() => CommitBasis::OwnTerm,
        Some(_) if context.is_on(Rule::CommitCurrentTerm) => CommitBasis::LaterBlock,
        _ => CommitBasis::Unspecified,
    };
    Some(Commit { leader, commit_event, index, basis, decider })
}

/// Lists the steps that led to a commit: mining, persisting and reaching a majority.
fn history(context: &ExplainContext<'_>, block: &Block, commit: &Commit<'_>) -> Vec<Reason> {
    let Commit { leader, commit_event, index, decider, .. } = *commit;
    let mined = mined(context, block.hash());
    let mined =
        mined.map(|(mined, miner, attempts)| BlockFact::Mined { block, miner, mined, attempts });
    let disks = saved_by(context, block, commit_event.id);
    let saved =
        (!disks.is_empty()).then_some(BlockFact::SavedBy { block, by: commit_event, disks });
    let decided = BlockFact::Decided { block, leader, commit_event, commit: index, decider };
    let facts = [mined, saved, Some(decided)].into_iter().flatten();
    let signed = signed_commit::by_later_block(context.world.config().rules, block.height(), index);
    facts.map(|fact| context.describe(fact)).chain(signed).collect()
}

/// Returns the event in which a block was mined, its miner and the number of nonces tried.
pub(crate) fn mined<'a>(
    context: &ExplainContext<'a>,
    hash: Hash,
) -> Option<(&'a Event, ServerId, u64)> {
    context.events_newest_first().find_map(|event| match &event.kind {
        EventKind::Server(who, Fact::Mined { block, attempts }) if block.hash() == hash => {
            Some((event, *who, *attempts))
        }
        _ => None,
    })
}

/// Returns the servers that ever persisted a block, each with the first event that shows it.
pub(crate) fn ever_saved<'a>(
    context: &ExplainContext<'a>,
    block: &Block,
) -> Vec<(ServerId, &'a Event)> {
    let mut disks: Vec<(ServerId, &Event)> = Vec::new();
    for event in context.trace.iter() {
        if let Some((server, true)) = disk_change(event, block)
            && disks.iter().all(|(id, _)| *id != server)
        {
            disks.push((server, event));
        }
    }
    disks
}

/// Returns the servers whose disks held a block at event `at`, each with the event that saved it.
fn saved_by<'a>(
    context: &ExplainContext<'a>,
    block: &Block,
    at: EventId,
) -> Vec<(ServerId, &'a Event)> {
    let mut disks: Vec<(ServerId, &Event)> = Vec::new();
    for event in context.trace.iter().take_while(|event| event.id < at) {
        // An edit or an erasure may have destroyed the copy, so it stops counting.
        let edited = match &event.kind {
            EventKind::Acted(action) => match **action {
                Action::Edit { server, .. } => Some((server, false)),
                Action::RepairStep { server, order: Some(order) } if order.step.erases() => {
                    Some((server, false))
                }
                _ => None,
            },
            _ => None,
        };
        match disk_change(event, block).or(edited) {
            Some((server, false)) => disks.retain(|(id, _)| *id != server),
            Some((server, true)) if disks.iter().all(|(id, _)| *id != server) => {
                disks.push((server, event));
            }
            _ => {}
        }
    }
    disks
}

/// If an event writes or recovers the block's index on a disk, returns the server and whether its
/// disk holds the block afterwards.
pub(crate) fn disk_change(event: &Event, block: &Block) -> Option<(ServerId, bool)> {
    match &event.kind {
        // `kept` lists the writes that reached the disk, of which the last one decides.
        EventKind::Persisted(server, kept) | EventKind::Crashed { server, kept, .. } => {
            kept.iter().rev().find_map(|kept| match *kept {
                DiskRecord::Block { height, hash, .. } if height == block.height() => {
                    Some((*server, hash == block.hash()))
                }
                DiskRecord::Removed(height) if height == block.height() => Some((*server, false)),
                _ => None,
            })
        }
        EventKind::Server(server, Fact::Recovered { blocks, .. }) => {
            Some((*server, blocks.iter().any(|recovered| recovered.hash() == block.hash())))
        }
        _ => None,
    }
}
