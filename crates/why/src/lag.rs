//! Explains why a reachable follower stays behind: it refuses the leader's blocks, or needs a
//! snapshot.
//!
//! A follower *refuses* a block that fails its verification, for example because a hash is wrong.
//! That differs from Raft's rejection of an append whose previous entry does not match.

use super::Reason;
use super::context::{ExplainContext, reported};
use super::facts::{DiskFact, ExtensionFact, NetworkFact, ReplicationFact};
use super::tracked_message::between;
use raftbank_bank::base::{Change, Endpoint, Index, ServerId};
use raftbank_bank::channel::DropReason;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Flow, MAX_RETAINED_ENTRIES};
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{Event, EventKind};

/// The reason why a follower stays behind.
pub(crate) struct Lag {
    /// A clause to follow the follower's name: `refuses the blocks of S1`.
    pub clause: String,
    pub reason: Reason,
}

/// Finds what keeps a follower behind its leader, apart from ordinary message latency.
pub(crate) fn lag(
    context: &ExplainContext<'_>,
    leader: &Server,
    follower: ServerId,
) -> Option<Lag> {
    refusal(context, leader, follower)
        .or_else(|| snapshot(context, leader, context.server(follower)?))
}

/// A block or snapshot that a follower refused.
struct Refusal<'a> {
    event: &'a Event,
    is_snapshot: bool,
    height: Index,
    why: &'a str,
}

/// Returns the follower's latest refusal of the leader's data and the number of consecutive
/// refusals. `None` if it has accepted anything since.
fn last_refusal<'a>(
    context: &ExplainContext<'a>,
    leader: &Server,
    follower: ServerId,
) -> Option<(Refusal<'a>, usize)> {
    let id = leader.id();
    let matched = leader.raft().progress(follower)?.match_index();
    if matched == leader.raft().last_index() {
        return None;
    }
    let mut refusals = Vec::new();
    for event in context.events_newest_first() {
        let Some(fact) = reported(event, follower) else { continue };
        match fact {
            Fact::BlockRefused { from, height, why } if *from == id => {
                refusals.push(Refusal { event, is_snapshot: false, height: *height, why });
            }
            Fact::SnapshotRefused { from, height, why } if *from == id => {
                refusals.push(Refusal { event, is_snapshot: true, height: *height, why });
            }
            Fact::Appended(_) | Fact::SnapshotInstalled { .. } | Fact::Recovered { .. } => break,
            _ => {}
        }
    }
    let times = refusals.len();
    refusals.into_iter().next().filter(|last| last.height > matched).map(|last| (last, times))
}

/// Explains that a follower refused the leader's data and has accepted nothing since.
pub(crate) fn refusal(
    context: &ExplainContext<'_>,
    leader: &Server,
    follower: ServerId,
) -> Option<Lag> {
    let id = leader.id();
    let (last, times) = last_refusal(context, leader, follower)?;
    let Refusal { event: refused, is_snapshot, height, why } = last;
    let server = follower;
    let fact = ReplicationFact::Refused { server, refused, is_snapshot, height, why, times };
    let cause = altered(context, refused).or_else(|| fork(context, leader, follower));
    let verified = (!is_snapshot).then_some(ExtensionFact::Verified { server, refused });
    let verified = verified.and_then(|fact| context.extension(fact));
    let reason = context.describe(fact).because(cause).because(verified);
    Some(Lag { clause: format!("refuses the blocks of {id}"), reason })
}

/// Whether the follower will refuse the leader's blocks however often they are sent. This excludes
/// a block that was tampered with in flight, which is simply sent again.
pub(crate) fn keeps_refusing(
    context: &ExplainContext<'_>,
    leader: &Server,
    follower: ServerId,
) -> bool {
    last_refusal(context, leader, follower)
        .is_some_and(|(last, _)| altered(context, last.event).is_none())
}

/// Reports that the message refused in this event had been tampered with, if so.
pub(crate) fn altered(context: &ExplainContext<'_>, refused: &Event) -> Option<Reason> {
    // The refusal's cause is the message's arrival, and that of the arrival may be a tampering.
    let altered = context.cause(context.cause(refused)?)?;
    let is_altered = matches!(altered.kind, EventKind::Tampered(_));
    is_altered.then(|| context.describe(ReplicationFact::Altered { refused, altered }))
}

/// Reports that leader and follower hold different blocks with the same index and term, which Raft
/// cannot detect.
pub(crate) fn fork(
    context: &ExplainContext<'_>,
    leader: &Server,
    follower: ServerId,
) -> Option<Reason> {
    let id = leader.id();
    let server = context.server(follower)?;
    let (own, theirs) = (server.base().0..=server.raft().last_index().0)
        .filter_map(|height| server.block_at(Index(height)).zip(leader.block_at(Index(height))))
        .find(|(own, theirs)| own.term() == theirs.term() && own.hash() != theirs.hash())?;
    let text = format!(
        "Their chains differ: block {} is {} at {follower} and {} at {id}, both from term {}. \
         Raft compares only indexes and terms, so {id} never replaces it.",
        own.height(),
        own.hash().short(),
        theirs.hash().short(),
        own.term(),
    );
    let edits = [follower, id].into_iter().filter_map(|whose| {
        let is_edit = |action: &Action| {
            matches!(*action, Action::Edit { server, value: Some(_), .. } if server == whose)
        };
        let edit = context.world.actions().iter().rev().find(|stamped| is_edit(&stamped.action))?;
        let event = context.acted(edit).map(|event| event.id);
        Some(context.describe(DiskFact::Edited { server: whose, edit, event }))
    });
    Some(Reason::new(text).because(edits))
}

/// Explains that the leader has compacted the blocks that the follower needs next.
fn snapshot(context: &ExplainContext<'_>, leader: &Server, server: &Server) -> Option<Lag> {
    let id = leader.id();
    let follower = server.id();
    let Flow::Snapshot { snapshot, offset, .. } = leader.raft().progress(follower)?.flow() else {
        return None;
    };

    // A follower that has installed the snapshot is only still behind if the leader has compacted
    // further meanwhile.
    let height = snapshot.last.index;
    let base = leader.raft().retained_log().base().index;
    let is_installed = server.raft().commit() >= height;
    if is_installed && server.raft().last_index() >= base {
        return None;
    }
    let needs = format!(
        "{follower} has the log up to index {}, and {id} has replaced the blocks up to {base} \
         with a snapshot.",
        server.raft().last_index(),
    );
    let sending = Reason::new(if is_installed {
        format!("{id} sends another once the one at index {height} is acknowledged.")
    } else {
        format!(
            "{id} is sending the snapshot at index {height}: {offset} of {} bytes are \
             acknowledged.",
            snapshot.data.len()
        )
    });
    let again = repeated(context, leader, follower);
    let clause = match again {
        Some(_) => "is behind, and is sent snapshot after snapshot",
        None => "is behind, and is being sent a snapshot",
    };
    let link = context.link_broken(id, follower).or_else(|| slow_link(context, id, follower));
    let reason = Reason::new(needs).because([sending]).because(again).because(link);
    Some(Lag { clause: clause.to_owned(), reason })
}

/// Reports the snapshots that a follower has installed, uninterrupted, without catching up.
fn repeated(context: &ExplainContext<'_>, leader: &Server, follower: ServerId) -> Option<Reason> {
    let id = leader.id();

    // A restart, a new leader, a cut link or a forced snapshot explains a new transfer by itself,
    // so only the events since the last of those count.
    let uninterrupted = context.events_newest_first().take_while(|event| match &event.kind {
        EventKind::Server(who, Fact::Recovered { .. } | Fact::SnapshotTaken(_)) => *who != follower,
        EventKind::Server(who, Fact::BecameLeader(_)) => *who != id,
        EventKind::Dropped(envelope, DropReason::Cut | DropReason::Partition) => {
            !between(envelope, id, follower) && !between(envelope, follower, id)
        }
        EventKind::Acted(action) => {
            ![Action::Resume { server: follower }, Action::Snapshot { server: id }].contains(action)
        }
        _ => true,
    });
    let is_install = |event: &&Event| matches!(event.kind, EventKind::Server(who, Fact::SnapshotInstalled { .. }) if who == follower);
    let installs: Vec<&Event> = uninterrupted.filter(is_install).collect();
    // Runs that were recorded by an older engine replay without `RetainedLog`. Their leaders keep
    // no compacted block for a follower that still needs it.
    let kept = if context.world.config().rules.has(Change::RetainedLog) {
        format!(
            "It keeps at most {MAX_RETAINED_ENTRIES} older blocks, and only for a follower that \
             responds."
        )
    } else {
        "On the older engine of this run, it keeps no older blocks for a follower.".to_owned()
    };
    if installs.is_empty() {
        return None;
    }
    let every = leader.setup().limits.compact_after;
    let why = Reason::new(format!("{id} takes a snapshot every {every} blocks. {kept}"));
    let fact = ReplicationFact::Reinstalled { leader: id, follower, installs };
    Some(context.describe(fact).because([why]))
}

/// Reports a link with more delay or loss than the network's setting, in either direction.
pub(crate) fn slow_link(
    context: &ExplainContext<'_>,
    one: ServerId,
    other: ServerId,
) -> Option<Reason> {
    let channel = context.world.channel();
    let ends = [one, other].map(Endpoint::Server);
    let there = channel.link(ends[0], ends[1]);
    let back = channel.link(ends[1], ends[0]);
    let usual = channel.settings();
    let loss = there.loss.max(back.loss);
    if there.delay_max.max(back.delay_max) <= usual.delay_max && loss <= usual.loss {
        return None;
    }
    let round_trip_max = there.delay_max + back.delay_max;
    Some(context.describe(NetworkFact::Slow { one, other, round_trip_max, loss }))
}
