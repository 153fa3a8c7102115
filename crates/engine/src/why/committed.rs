//! Explains how a block was committed.

use super::facts::{BlockFact, CommitBasis, Decider};
use super::past::Past;
use super::reply::raft_message;
use super::scene::ExplainContext;
use super::{Answer, Claim, Reason};
use crate::base::{Hash, Index, Rule, ServerId};
use crate::chain::Block;
use crate::raft::{Message, Role};
use crate::server::Fact;
use crate::sim::ActionKind;
use crate::sim::view::is_superseded;
use crate::trace::{DiskRecord, Event, EventId, EventKind};

pub fn is_committed(scene: &ExplainContext<'_>, block: &Block) -> bool {
    knows(scene, block).next().is_some() || first_applied(scene, block.hash()).is_some()
}

/// Whether the evidence rules out that a block is committed. The caller has already checked that no
/// server that is up knows it to be.
pub fn is_surely_uncommitted(scene: &ExplainContext<'_>, block: &Block) -> bool {
    let height = block.height();
    let is_rival = |what: &EventKind| {
        matches!(what, EventKind::Server(_, Fact::Applied { block: other, .. })
            if other.height() == height && other.hash() != block.hash())
    };
    let mined = mined(scene, block.hash()).map(|(event, ..)| event.id);
    let mut since = scene.trace.after(mined.unwrap_or_default());
    let was_reached = since.any(
        |event| matches!(event.what, EventKind::Server(_, Fact::Committed(it)) if it >= height),
    );
    let is_compacted = scene.up().any(|server| server.base() > height);
    ((mined.is_some() || scene.is_complete()) && !was_reached && !is_compacted)
        || is_superseded(scene.world, block)
        || scene.newest(is_rival).is_some()
}

/// Returns the servers that are up and know a block to be committed.
fn knows<'a>(
    scene: &ExplainContext<'a>,
    block: &Block,
) -> impl Iterator<Item = ServerId> + use<'a> {
    let (height, hash) = (block.height(), block.hash());
    scene
        .up()
        .filter(move |server| {
            let has = server.block_at(height).is_some_and(|it| it.hash() == hash);
            has && server.raft().commit() >= height
        })
        .map(|server| server.id())
}

/// Returns the event in which a block was first applied.
pub fn first_applied<'a>(scene: &ExplainContext<'a>, hash: Hash) -> Option<&'a Event> {
    scene.trace.iter().find(|event| {
        matches!(&event.what, EventKind::Server(_, Fact::Applied { block, .. }) if block.hash() == hash)
    })
}

/// Explains a committed block.
pub fn answer(scene: &ExplainContext<'_>, holder: ServerId, block: &Block) -> Answer {
    let (height, hash) = (block.height(), block.hash());
    let claim = Claim::Committed { height, hash: Some(hash) };
    if height == Index::ZERO {
        let why =
            Reason::new("Genesis holds the opening balances, and every server begins with it.");
        return Answer::new("Block 0 is committed from the beginning.", claim).because([why]);
    }
    let commit = first_commit(scene, block);
    let by = commit.as_ref().map(|it| (it.leader, it.rose, it.basis));
    let headline = scene.state(BlockFact::Committed { block, by }).text;
    let is_unaware = scene.server(holder).is_some_and(|server| server.raft().commit() < height);
    let answer = Answer::new(headline, claim).because(is_unaware.then(|| unaware(scene, holder)));
    match commit {
        Some(commit) => answer.because(history(scene, block, &commit)),
        None => answer.lacking("How that came about", scene.trace),
    }
}

/// Explains that a server has not learned of a commit yet, and whether it soon will.
fn unaware(scene: &ExplainContext<'_>, holder: ServerId) -> Reason {
    let leader = scene.leader().filter(|leader| leader.raft().progress(holder).is_some());
    let apart = leader.and_then(|leader| scene.apart(holder, leader.id()));
    let soon = match leader.is_some() && apart.is_none() {
        true => ": the leader's next append or heartbeat will tell it",
        false => "",
    };
    Reason::new(format!("{holder} does not know it yet{soon}.")).because(apart)
}

/// A leader's decision that a block is committed.
struct Commit<'a> {
    leader: ServerId,
    /// The event in which the leader's commit index advanced to `index`.
    rose: &'a Event,
    index: Index,
    basis: CommitBasis,
    decider: Decider<'a>,
}

/// Finds the first commit of a block. Followers and restarted servers apply it too, so the oldest
/// application in the trace is evidence only if the server led and nothing earlier is forgotten.
fn first_commit<'a>(scene: &ExplainContext<'a>, block: &Block) -> Option<Commit<'a>> {
    if !scene.is_complete() {
        mined(scene, block.hash())?;
    }
    let applied = first_applied(scene, block.hash())?;
    let leader = applied.what.server()?;
    let mut first = None;
    for event in scene.before(applied.id).filter(|event| event.what.server() == Some(leader)) {
        match event.what {
            EventKind::Server(_, Fact::Committed(index)) if index >= block.height() => {
                first = Some((event, index));
            }
            EventKind::Server(_, Fact::Committed(_) | Fact::Recovered { .. }) => break,
            _ => {}
        }
    }
    let (rose, index) = first?;
    let cause = scene.cause(rose)?;
    let past = Past::before(scene, leader, cause.id);
    let (decider, term) = match &cause.what {
        EventKind::Arrived(passage) => match raft_message(passage)? {
            reply @ (Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_)) => {
                let (from, message) = (passage.from, passage.message);
                (Decider::Acknowledgement { arrival: cause, from, message }, Some(reply.term()))
            }
            _ => return None,
        },
        EventKind::Persisted(..) => (Decider::OwnDisk(cause), past.term),
        _ if past.role == Some(Role::Leader) => (Decider::Unknown, past.term),
        _ => return None,
    };
    let basis = match term {
        Some(term) if term == block.term() => CommitBasis::OwnTerm,
        Some(_) if scene.is_on(Rule::CommitCurrentTerm) => CommitBasis::LaterBlock,
        _ => CommitBasis::Unspecified,
    };
    Some(Commit { leader, rose, index, basis, decider })
}

/// Lists the steps that led to a commit: mining, persisting and reaching a majority.
fn history(scene: &ExplainContext<'_>, block: &Block, commit: &Commit<'_>) -> Vec<Reason> {
    let Commit { leader, rose, index, decider, .. } = *commit;
    let mined = mined(scene, block.hash()).map(|(mined, miner, attempts)| BlockFact::Mined {
        block,
        miner,
        mined,
        attempts,
    });
    let disks = saved_by(scene, block, rose.id);
    let saved = (!disks.is_empty()).then_some(BlockFact::SavedBy { block, by: rose, disks });
    let decided = BlockFact::Decided { block, leader, rose, commit: index, decider };
    [mined, saved, Some(decided)].into_iter().flatten().map(|fact| scene.state(fact)).collect()
}

/// Returns the event in which a block was mined, its miner and the number of nonces tried.
pub fn mined<'a>(scene: &ExplainContext<'a>, hash: Hash) -> Option<(&'a Event, ServerId, u64)> {
    scene.back().find_map(|event| match &event.what {
        EventKind::Server(who, Fact::Mined { block, attempts }) if block.hash() == hash => {
            Some((event, *who, *attempts))
        }
        _ => None,
    })
}

/// Returns the servers that ever persisted a block, each with the first event that shows it.
pub fn ever_saved<'a>(scene: &ExplainContext<'a>, block: &Block) -> Vec<(ServerId, &'a Event)> {
    let mut disks: Vec<(ServerId, &Event)> = Vec::new();
    for event in scene.trace.iter() {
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
    scene: &ExplainContext<'a>,
    block: &Block,
    at: EventId,
) -> Vec<(ServerId, &'a Event)> {
    let mut disks: Vec<(ServerId, &Event)> = Vec::new();
    for event in scene.trace.iter().take_while(|event| event.id < at) {
        let edited = match &event.what {
            EventKind::Acted(action) => match action.kind() {
                ActionKind::Edit { server, .. } => Some((server, false)),
                ActionKind::RepairStep { server, order: Some(order) } if order.step.erases() => {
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
pub fn disk_change(event: &Event, block: &Block) -> Option<(ServerId, bool)> {
    match &event.what {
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
            Some((*server, blocks.iter().any(|it| it.hash() == block.hash())))
        }
        _ => None,
    }
}
