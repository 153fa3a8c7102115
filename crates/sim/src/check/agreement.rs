//! Checks Leader Completeness and State Machine Safety: a committed block is never lost or
//! replaced.
//!
//! Both come from figure 3 of the Raft paper. Each function compares one server's [`Replica`], the
//! checkers' copy of it, with the [`Committed`] chain. Logs are compared by a *prefix hash*, a hash
//! of all blocks up to an index, so a check takes the same time however long they are. The checkers
//! keep only the latest committed blocks, from the chain's *base* on.
//!
//! A lying server can make honest ones disagree with each other, but not with themselves. So after
//! a lie, a disagreement between servers is [excused](super), and a server that contradicts itself
//! is not.

use super::Property::{LeaderCompleteness, StateMachineSafety};
use super::committed::Committed;
use super::replica::{Log, Replica};
use super::violations::Violations;
use raftbank_bank::base::{Index, Term};
use raftbank_bank::chain::Block;

/// Checks that a new leader's log contains everything committed in earlier terms.
pub(super) fn elected(violations: &mut Violations, committed: &Committed, replica: &Replica) {
    must_hold(violations, committed, replica, committed.height_before(replica.term));
}

/// Checks that leaders of terms after `term` already have the blocks just committed in it. Only
/// current leaders are checked, because a deposed leader's log may change.
pub(super) fn extended<'a>(
    violations: &mut Violations,
    committed: &Committed,
    term: Term,
    replicas: impl Iterator<Item = &'a Replica>,
) {
    for leader in replicas.filter(|replica| replica.leads() && replica.term > term) {
        must_hold(violations, committed, leader, committed.height());
    }
}

/// Checks that a leader's log contains the committed chain up to an index.
fn must_hold(violations: &mut Violations, committed: &Committed, leader: &Replica, height: Index) {
    let holds = is_agreed(committed, &leader.log, height);
    violations.check(LeaderCompleteness, holds, || {
        let Replica { id, term, log, .. } = leader;
        let missing = first_difference(committed, log, height);
        let committed_in = committed.term_of(missing);
        format!(
            "{id} leads term {term} without block {missing}, which was committed in \
             term {committed_in}"
        )
    });
}

/// Checks that a log which is up to date enough to win an election (paper §5.4.1) contains
/// everything committed. Runs whenever a log or the committed chain changes.
///
/// Commits from an earlier run, whose disks this run started from, are ignored: their last block
/// may have been committed together with a later one that this server has not seen.
pub(super) fn may_lead(violations: &mut Violations, committed: &Committed, replica: &Replica) {
    let Some(tip) = committed.own_tip() else { return };
    let height = committed.height();
    let Replica { id, log, .. } = replica;
    let own = (log.tip().block.term(), log.last());
    let agreed = (tip.term(), height);
    if own < agreed {
        return;
    }
    violations.check(LeaderCompleteness, is_agreed(committed, log, height), || {
        let missing = first_difference(committed, log, height);
        format!(
            "the log of {id} ends with block {} of term {}, so it could win the votes of servers \
             that have committed block {height} of term {}; but it lacks block {missing}",
            own.1, own.0, agreed.0
        )
    });
}

/// Returns the lowest index up to `height` at which a log differs from the committed chain. Used
/// only to describe a violation.
fn first_difference(committed: &Committed, log: &Log, height: Index) -> Index {
    let heights = (committed.base().0.max(log.base().0)..=height.0).map(Index);
    let mut differing = heights.filter(|at| !is_agreed(committed, log, *at));
    differing.next().unwrap_or(height)
}

/// Returns whether a log matches the committed chain up to an index, as far as both are known.
fn is_agreed(committed: &Committed, log: &Log, height: Index) -> bool {
    height < committed.base() || log.holds(height, committed.prefix(height))
}

/// Checks a server's reported commit index. Returns whether its log agrees with earlier reports, so
/// that its further blocks can be taken as committed.
pub(super) fn claimed(
    violations: &mut Violations,
    committed: &Committed,
    replica: &Replica,
    height: Index,
) -> bool {
    let known = committed.height().min(height);
    let agrees = is_agreed(committed, &replica.log, known);
    // A server can commit only blocks that it has, and its commit index never decreases.
    let is_consistent = replica.log.last() >= height && replica.committed <= height;
    let holds = agrees && is_consistent;
    violations.check_with_excuse(StateMachineSafety, holds, is_consistent, || {
        let Replica { id, log, committed: previous, .. } = replica;
        if !agrees {
            let differing = first_difference(committed, log, known);
            format!("{id} committed a different block {differing} than other servers did")
        } else if log.last() < height {
            format!("{id} has commit index {height}, but its log ends at {}", log.last())
        } else {
            format!("the commit index of {id} decreased from {previous} to {height}")
        }
    });
    agrees
}

/// Checks that a server truncates only above its commit index.
pub(super) fn truncated(violations: &mut Violations, replica: &Replica, from: Index) {
    let Replica { id, committed, .. } = replica;
    // The server would contradict itself, so no lie excuses this (`false`).
    violations.check_with_excuse(StateMachineSafety, from > *committed, false, || {
        format!("{id} truncated its log at block {from}, although block {committed} was committed")
    });
}

/// Checks that a server applies the next block of its own log, and the same block as all other
/// servers.
pub(super) fn applied(
    violations: &mut Violations,
    committed: &Committed,
    replica: &Replica,
    block: &Block,
) {
    let height = block.height();
    let in_order = replica.applied.next() == height;
    let is_own = replica.log.get(height).is_some_and(|entry| is_same(&entry.block, block));
    // Older blocks are compared by prefix hash once the log reaches the kept window.
    let is_agreed = height < committed.base()
        || committed.block(height).is_some_and(|agreed| is_same(agreed, block));
    let is_consistent = in_order && is_own;
    let holds = is_consistent && is_agreed;
    violations.check_with_excuse(StateMachineSafety, holds, is_consistent, || {
        let Replica { id, applied, .. } = replica;
        if !in_order {
            format!("{id} applied block {height} directly after block {applied}")
        } else if !is_own {
            format!("{id} applied {block}, which is not in its log")
        } else {
            format!("{id} applied {block}, but a different block was already applied at that index")
        }
    });
}

/// Compares two blocks field by field, without trusting their hashes.
fn is_same(one: &Block, other: &Block) -> bool {
    one.hash() == other.hash() && one.header() == other.header() && one.body() == other.body()
}
