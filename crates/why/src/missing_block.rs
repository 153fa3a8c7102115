//! Explains why a server lacks a block: it never received the block, refused it because it failed
//! verification, or lost it. A block's *height* is its index in the log.

use super::context::{ExplainContext, reported};
use super::facts::{BlockFact, BlockLoss, ExtensionFact};
use super::replication::missing;
use super::reply::raft_message;
use super::words::{leader_of, timestamp};
use super::{Answer, Claim, Reason, committed, damage, lag, loss, removal, vote};
use raftbank_bank::base::{Endpoint, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Message;
use raftbank_sim::trace::{Event, EventKind};

/// Explains why a server that is up has no block at an index.
pub(crate) fn absent(context: &ExplainContext<'_>, server: &Server, height: Index) -> Answer {
    let id = server.id();
    let last = server.raft().last_index();
    let held = last_held(context, id, height);
    let refusal = context.newest_fact(
        id,
        |fact| matches!(fact, Fact::BlockRefused { height: refused_at, .. } if *refused_at == height),
    );

    // A refusal explains the absence unless the server has held a block there since.
    if let Some(event) = refusal.filter(|refusal| held.is_none_or(|(held, _)| held.id < refusal.id))
        && let EventKind::Server(_, Fact::BlockRefused { from, why, .. }) = &event.kind
    {
        return refused(context, id, height, event, *from, why);
    }
    let answer = match held {
        Some((_, block)) => gone(context, id, block),
        None => not_there(context, server, height, last),
    };
    // If the server's disk was damaged, `lost_end` is where its log ended before the damage.
    let lacks_it = server.raft().lost_end().is_some_and(|end| height <= end.index);
    answer.because(lacks_it.then(|| damage::damage(context, id)).flatten())
}

/// Returns the latest block that the trace shows at an index of a server's log, with its event.
pub(crate) fn last_held<'a>(
    context: &ExplainContext<'a>,
    id: ServerId,
    height: Index,
) -> Option<(&'a Event, &'a Block)> {
    context.events_newest_first().find_map(|event| {
        let blocks = match reported(event, id)? {
            Fact::Appended(block) => std::slice::from_ref(block),
            Fact::Recovered { blocks, .. } => blocks,
            _ => return None,
        };
        Some((event, blocks.iter().find(|block| block.height() == height)?))
    })
}

/// Explains an index at which the trace never shows a block on this server.
fn not_there(context: &ExplainContext<'_>, server: &Server, height: Index, last: Index) -> Answer {
    let id = server.id();
    let leader = context.leader().filter(|leader| leader.id() != id);
    // A leader may retain a block below its snapshot for a follower that still needs it.
    let theirs = leader.and_then(|leader| {
        Some((leader, leader.block_at(height).or(leader.raft().retained_log().get(height))?))
    });
    let removal = removal::removal(context, id);
    // If the leader has no block there either, there is no append to look for.
    let Some((leader, block)) = theirs else {
        let headline = format!("{id} has no block {height}: its log ends at index {last}.");
        let compacted = leader.filter(|leader| height < leader.base());
        let lag = compacted.and_then(|leader| Some(lag::lag(context, leader, id)?.reason));
        let answer = Answer::nothing(headline).because(removal).because(lag);
        return answer.note_missing("Any earlier record of it", context.trace);
    };
    if removal.is_some() {
        let headline = format!("{id} has no block {height}: it was removed from the cluster.");
        return Answer::nothing(headline).because(removal);
    }
    let headline = format!(
        "{id} has no block {height} yet, which {} has.",
        leader_of(leader.id(), leader.raft().term())
    );
    Answer::nothing(headline).because(missing(context, leader, id, block))
}

/// Explains that a block from the server `from` failed verification in this event.
fn refused(
    context: &ExplainContext<'_>,
    id: ServerId,
    height: Index,
    event: &Event,
    from: ServerId,
    why: &str,
) -> Answer {
    let headline = format!("{id} refused block {height} that {from} sent: {why}.");
    let at = timestamp(event.at);
    let came = Reason::new(format!("It arrived at {at}, and was never appended to the log."))
        .citing(context.cause(event))
        .citing([event])
        .because(lag::altered(context, event))
        .because(context.extension(ExtensionFact::Verified { server: id, refused: event }));
    let leader = context.leader().filter(|leader| leader.id() != id);
    // Add what has become of the leader's later tries, unless that cites the same refusal.
    let again = leader.and_then(|leader| missing(context, leader, id, leader.block_at(height)?));
    let again = again.filter(|again| !again.moments.contains(&event.id));
    let fork = leader.and_then(|leader| lag::fork(context, leader, id));
    let claim = Claim::Refused { server: id, height };
    Answer::new(headline, claim).because([came]).because(fork).because(again)
}

/// Explains why a server no longer has a block.
pub(crate) fn gone(context: &ExplainContext<'_>, server: ServerId, block: &Block) -> Answer {
    let claim = Claim::Dropped { server, height: block.height(), hash: block.hash() };
    let copy = loss::history(context, server, block);
    let lost = context.describe(BlockFact::Lost { server, block, how: copy.loss });
    let acknowledged = copy.acknowledged;

    // Each kind of loss has its own evidence.
    let reasons = match copy.loss {
        BlockLoss::Truncated(truncated) => {
            [overwritten(context, truncated), never_committed(context, block)]
        }
        BlockLoss::Snapshot { event, .. } => {
            let text =
                "A snapshot replaces the blocks that it covers, and any that conflict with it.";
            [Some(Reason::new(text).citing([event])), None]
        }
        BlockLoss::Unsynced(ended) => {
            let between = copy.appended.map(|appended| [appended, ended]);
            let fact =
                between.map(|between| BlockFact::Unsaved { server, block, between, acknowledged });
            [fact.map(|fact| context.describe(fact)), None]
        }
        BlockLoss::Removed(_)
        | BlockLoss::Edited(_)
        | BlockLoss::Repaired(_)
        | BlockLoss::Unknown => {
            let fact =
                copy.saved.map(|saved| BlockFact::Saved { server, block, saved, acknowledged });
            [fact.map(|fact| context.describe(fact).at(lost.moments)), None]
        }
    };
    let appended = copy
        .appended
        .map(|appended| context.describe(BlockFact::Appended { server, block, appended }));
    let answer =
        Answer::new(lost.text, claim).because(reasons.into_iter().flatten()).because(appended);
    match copy.loss {
        BlockLoss::Unknown => answer.note_missing("The cause", context.trace),
        _ => answer,
    }
}

/// Describes the append that made a server truncate its log.
fn overwritten(context: &ExplainContext<'_>, truncated: &Event) -> Option<Reason> {
    let EventKind::Server(_, Fact::Truncated(from)) = truncated.kind else { return None };
    let envelope = context.cause(truncated)?.kind.envelope()?;
    let (Endpoint::Server(leader), Message::AppendEntries(append)) =
        (envelope.from, raft_message(envelope)?)
    else {
        return None;
    };
    let term = append.term;
    let message = envelope.message;
    let fact = BlockFact::Overwritten { truncated, leader, term, message, from };
    Some(context.describe(fact).because(vote::won(context, leader, term)))
}

/// States that a block was never committed, if the trace covers the block's whole history.
fn never_committed(context: &ExplainContext<'_>, block: &Block) -> Option<Reason> {
    committed::mined(context, block.hash())?;
    if committed::is_committed(context, block) || !committed::is_surely_uncommitted(context, block)
    {
        return None;
    }
    let disks = committed::ever_saved(context, block);
    Some(context.describe(BlockFact::NeverCommitted { block, disks }))
}
