//! Checks part of No Phantom Replies: a balance check would not be stale, even if nobody makes one.
//!
//! A wrong state may last for a few milliseconds, and a client rarely reads just then. So the
//! checkers ask at every change what ReadIndex (dissertation §6.4) would return. A leader answers
//! from its commit index, and a follower from that index or a later one. It therefore suffices to
//! look at the leaders.
//!
//! A state in which a leader could give a stale balance is a violation, even if no client asks
//! then. That is why this check is no part of Linearizability, which depends only on what clients
//! saw.

use super::Property::NoPhantoms;
use super::committed::Committed;
use super::replica::{Replica, Role, is_quorum};
use super::violations::Violations;
use raftbank_bank::base::{Map, ServerId};

/// Checks that no leader that could answer a balance check lacks a committed payment.
pub(super) fn check(
    violations: &mut Violations,
    committed: &Committed,
    replicas: &Map<ServerId, Replica>,
) {
    let height = committed.height();
    let is_behind = |replica: &&Replica| replica.leads() && replica.committed < height;
    for leader in replicas.values().filter(is_behind) {
        let Replica { id, committed: read_index, log, .. } = leader;
        // State Machine Safety reports a leader that has committed another chain.
        let agrees = log.holds(*read_index, committed.prefix(*read_index));
        if !agrees || !could_confirm_read(leader, replicas) {
            continue;
        }

        // This leader could answer. That matters only if a later block has changed some
        // balance.
        let Some(answers) = committed.balances_at(*read_index) else { continue };
        let mut pairs = answers.iter().zip(committed.balances().iter());
        let stale = pairs.find(|(answer, balance)| answer != balance);
        violations.check(NoPhantoms, stale.is_none(), || {
            let ((account, old), (_, new)) = stale.expect("only a violation is described");
            format!(
                "a balance check at {id} would return {old} for {account}, as of block \
                     {read_index}; but block {height} is committed, and leaves {account} with {new}"
            )
        });
    }
}

/// Returns whether a leader has committed a block of its own term, and a quorum would acknowledge
/// its heartbeat if the network delivered it.
fn could_confirm_read(leader: &Replica, replicas: &Map<ServerId, Replica>) -> bool {
    let last_committed = leader.log.at(leader.committed);
    let would_acknowledge = |id| {
        replicas.get(&id).is_some_and(|other| other.role != Role::Down && other.term <= leader.term)
    };
    last_committed.is_some_and(|entry| entry.block.term() == leader.term)
        && is_quorum(leader.log.membership(), would_acknowledge)
}
