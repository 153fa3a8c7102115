//! Explains the stricter commit rule of a leader that collects signatures.
//!
//! An acknowledgement has a signature only for its last block, and all signatures in a commit
//! certificate are for one block. So a majority can have acknowledged a block that is not committed.

use super::Reason;
use super::context::ExplainContext;
use raftbank_bank::base::{Change, Index, Rule, Rules, ServerId};
use raftbank_bank::server::Server;
use raftbank_view::Tally;

/// Whether a leader commits only at a block that a quorum has signed by itself.
pub fn commits_by_signed_block(rules: Rules) -> bool {
    rules.is_on(Rule::Signatures) && rules.has(Change::SingleBlockCertificates)
}

/// Whether a leader has counted a quorum for its block at `index`, and lacks only the signatures.
pub fn awaits_signatures(rules: Rules, leader: &Server, index: Index) -> bool {
    let raft = leader.raft();
    let has_acknowledged = |voter| {
        voter == leader.id()
            || raft.progress(voter).is_some_and(|progress| progress.match_index() >= index)
    };
    commits_by_signed_block(rules)
        && raft.commit() < index
        && index <= raft.durable()
        && Tally::of(raft.membership(), has_acknowledged).is_quorum()
}

/// States the rule, and whom the leader asks for the signatures that commit its block at `height`.
pub(crate) fn awaited(context: &ExplainContext<'_>, leader: &Server, height: Index) -> Reason {
    let id = leader.id();
    let raft = leader.raft();
    let rules = context.world.config().rules;

    // The leader asks about the highest block that a quorum has acknowledged.
    let later = (height.0..=raft.last_index().0).map(Index);
    let index =
        later.rev().find(|index| awaits_signatures(rules, leader, *index)).unwrap_or(height);
    let is_asked = |voter: &ServerId| {
        let progress = raft.progress(*voter).filter(|_| raft.membership().is_voter(*voter));
        progress
            .is_some_and(|progress| progress.match_index() > index && !progress.has_named(index))
    };
    let questions = raft.membership().all().filter(is_asked).map(|voter| {
        Reason::new(format!(
            "{voter} has signed a later block. With each heartbeat, {id} asks it to sign block \
             {index} too."
        ))
        .because(context.unreachable(id, voter))
    });
    Reason::new(format!(
        "An acknowledgement has a signature only for its last block. A majority's signatures on \
         block {index} commit all blocks up to it."
    ))
    .because(questions)
}

/// Says that the block at `index` was committed by the signatures on a later one, if it was.
pub(crate) fn by_later_block(rules: Rules, index: Index, commit: Index) -> Option<Reason> {
    (commits_by_signed_block(rules) && commit > index).then(|| {
        Reason::new(format!(
            "That majority signed block {commit}, which covers the blocks before it."
        ))
    })
}
