//! Decides when an attack has a result, and finds the result of one that has lost no money.
//!
//! The trace forgets old events, so the evidence is what the run's history keeps: its *marks*
//! (bookmarks on commits, crashes and the like), its *leader spans* (who led when) and the blocks
//! that were dropped. These reach to the end of the branch, so whatever follows the moment that is
//! shown is left out.

use super::attack::{Attack, turn_of};
use super::finding::Finding;
use crate::model::queries::{faults, lies};
use crate::model::standing::logs::Logs;
use crate::model::standing::{self, BankChain, Needs};
use raftbank_bank::bank::{self, Operation, Verdict};
use raftbank_bank::base::{AccountId, Index, ServerId, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Status;
use raftbank_sim::sim::history::{Branches, LeaderSpan, Loss, MarkKind};
use raftbank_sim::sim::{Action, Simulation, Stamped, World};
use std::ops::Range;

/// Whether every member is present and has the leader's chain, except for one liar. A violated
/// invariant, such as a commit on too few disks, has then left nothing at risk.
pub(super) fn has_converged(world: &World) -> bool {
    standing::leader(world, Needs::AllMembers { except: liar(world) }).is_some()
}

/// Whether every request has its answer, and the disks in the leader's reach show that.
pub(super) fn has_caught_up(world: &World) -> bool {
    standing::leader(world, Needs::Settled { except: liar(world) }).is_some()
}

pub(super) fn liar(world: &World) -> Option<ServerId> {
    world.nodes().find(|(_, node)| !node.tricks().is_empty()).map(|(id, _)| id)
}

/// Whether every request has its answer that an attack at this time puts at stake. Automatic payments
/// never end, so of those only the earlier ones count.
pub(super) fn is_answered(world: &World, attack_at: Time) -> bool {
    is_answered_up_to(world, if world.load().is_on() { attack_at } else { world.now() })
}

/// Whether every request has its answer that was made up to this time.
pub(super) fn is_answered_up_to(world: &World, time: Time) -> bool {
    let mut requests = world.clients().flat_map(|client| client.requests());
    requests.all(|state| state.status != Status::Pending || state.submitted_at > time)
}

/// Whether the bank has committed a block that no log had at the time of an attack.
pub(super) fn has_committed_since(attack: &Attack, simulation: &Simulation) -> bool {
    BankChain::of(simulation).height() > attack.met.last_index
}

/// Finds what has followed from an attack on a bank that works. Returns `None` while more may follow.
pub(super) fn find(attack: &Attack, branches: &Branches) -> Option<Finding> {
    let (simulation, world) = (branches.shown(), branches.shown().world());
    match *attack.action {
        Action::Edit { server, .. } => forgery(attack, server, branches),
        Action::Lie { server, .. } => lie(server, simulation),
        // While the clock stands still, the fault has had no effect, and may become part of another.
        _ if attack.at == world.now() => None,
        _ if attack.is_power_cut => Some(recovered(attack.at, branches).unwrap_or(Finding::NoLoss)),
        Action::Delay { message, .. } if world.flight(message).is_some() => None,
        // A leader in a lossy network may look well, and yet get no block through.
        Action::Network { .. } => {
            let is_over = !faults::spoils_more(&attack.met.network, world.channel().settings());
            (is_over || has_committed_since(attack, simulation)).then_some(Finding::NoLoss)
        }
        _ => Some(succession(attack, branches).unwrap_or(Finding::NoLoss)),
    }
}

/// Reports the election that followed an attack on the leader, or the fork that a cut has caused.
/// Returns `None` if the attack cost nobody the leadership.
fn succession(attack: &Attack, branches: &Branches) -> Option<Finding> {
    let (old, world) = (attack.leader?, branches.shown().world());
    let spans = branches.viewed().history().leader_spans().iter();
    let mut successors = spans.filter(|led| led.term > old.term && led.span.from >= attack.at);
    let new = successors.find(|led| led.span.from <= world.now())?;

    // A leader that has outlasted the attack is replaced later for another reason.
    let replaced_at = old.span.until.map_or(new.span.from, |until| until.min(new.span.from));
    if end_of_attack(&world.actions()[attack.end..]).is_some_and(|end| replaced_at > end) {
        return None;
    }
    let is_cut = matches!(attack.action, Action::Partition { .. } | Action::Isolate { .. });
    if is_cut && has_stranded_block(old, branches) {
        return Some(Finding::Forked { miner: old.leader });
    }
    let paid_once =
        payee_after_retry(attack, world).filter(|_| branches.shown().checkers().is_clean());
    Some(Finding::Elected { leader: new.leader, after: new.span.from.since(attack.at), paid_once })
}

/// Returns the time of the first action that may end a cut or a pause.
fn end_of_attack(later: &[Stamped]) -> Option<Time> {
    use Action::{Heal, Partition, Resume, Unite};
    let is_end = |stamped: &&Stamped| {
        matches!(stamped.action, Heal | Unite | Partition { .. } | Resume { .. })
    };
    later.iter().find(is_end).map(|stamped| stamped.at)
}

/// Whether another block was committed in place of one from this leader's term.
fn has_stranded_block(old: LeaderSpan, branches: &Branches) -> bool {
    let (world, committed) = (branches.shown().world(), BankChain::of(branches.shown()));
    let is_stranded = |block: &Block| {
        let winner = committed.block(block.height());
        block.term() == old.term && winner.is_some_and(|winner| winner.term() > old.term)
    };
    // Such a block is either still at the end of the old leader's log, or has been dropped.
    let logs = Logs::of(world);
    let is_still_held = logs.get(old.leader).is_some_and(|log| {
        let newest_first = (log.commit().0 + 1..=log.last.0).rev();
        let blocks = newest_first.filter_map(|index| logs.at(log, Index(index)).block());
        let mut uncommitted =
            blocks.take_while(|block| committed.block(block.height()) != Some(block));
        uncommitted.any(|block| is_stranded(&block))
    });
    let mut dropped = branches.viewed().history().dropped().up_to(world.turn());
    is_still_held || dropped.any(|dropped| is_stranded(&dropped.block))
}

/// Reports whether a server has refused its edited disk. Returns `None` until it has read that.
fn forgery(attack: &Attack, server: ServerId, branches: &Branches) -> Option<Finding> {
    let world = branches.shown().world();
    let mut later = world.actions().iter().enumerate().skip(attack.end);
    let restart = later.find(|(_, stamped)| {
        stamped.action == Action::Restart { server } || stamped.action.repaired() == Some(server)
    });
    let Some((position, restart)) = restart else {
        return world.server(server).map(|_| Finding::NoLoss);
    };

    // A restart that fails leaves a `Crashed` mark at the restart's own turn.
    let turn = turn_of(world, position);
    let mark = branches.viewed().history().marks().after(turn - 1);
    let has_refused = mark
        .is_some_and(|mark| mark.turn == turn && mark.kind == MarkKind::Crashed(server))
        && restart.action.repaired().is_none();
    Some(if has_refused { Finding::Refused(server) } else { Finding::NoLoss })
}

/// Reports whether a lie is proved. Returns `None` while it goes on unproved.
fn lie(liar: ServerId, simulation: &Simulation) -> Option<Finding> {
    if lies::liars(simulation).contains(&liar) {
        return Some(Finding::ProvedLie(liar));
    }
    simulation.world().node(liar)?.tricks().is_empty().then_some(Finding::NoLoss)
}

/// Reports the payments that the servers have recovered: those before the next leader's first block.
pub(super) fn recovered(power_cut_at: Time, branches: &Branches) -> Option<Finding> {
    let committed = BankChain::of(branches.shown());
    let mut spans = branches.viewed().history().leader_spans().iter();
    let first_term = spans.find(|led| led.span.from > power_cut_at)?.term;
    let is_new = |index: &u64| {
        committed.block(Index(*index)).is_some_and(|block| block.term() >= first_term)
    };
    let first_new = (1..=committed.height().0).rev().take_while(is_new).last()?;
    let payments = payments(committed, Index(first_new - 1))?;
    (payments > 0).then_some(Finding::Recovered { payments })
}

/// Reports the first block that was overwritten in these turns after a heal, once all servers agree.
pub(super) fn repaired_fork(turns: Range<u64>, branches: &Branches) -> Option<Finding> {
    let world = branches.shown().world();
    let dropped = branches.viewed().history().dropped().up_to(world.turn());
    let mut replaced = dropped
        .filter(|dropped| turns.contains(&dropped.turn) && dropped.why != Loss::Crashed)
        .peekable();
    let block = &replaced.peek().copied()?.block;
    if standing::leader(world, Needs::SETTLED)?.block_at(block.height())? == block {
        return None;
    }
    let mut servers: Vec<ServerId> =
        replaced.filter(|dropped| dropped.block == *block).map(|dropped| dropped.server).collect();
    servers.sort();
    Some(Finding::Replaced { servers, index: block.height() })
}

/// Returns the payee of a payment that was made together with an attack, sent again, and committed.
fn payee_after_retry(attack: &Attack, world: &World) -> Option<AccountId> {
    let mut requests = world.clients().flat_map(|client| client.requests());
    let state = requests.find(|state| state.submitted_at == attack.at && state.attempts > 1)?;
    let Operation::Transfer { to, .. } = state.request.operation else { return None };
    matches!(state.status, Status::Done { verdict: Verdict::Committed { .. }, .. }).then_some(to)
}

/// Whether a power cut has anything to lose, as far as the bank's chain shows. Payments may hide
/// under a snapshot, so that counts as yes.
pub(crate) fn has_payments(simulation: &Simulation) -> bool {
    let committed = BankChain::of(simulation);
    payments(committed, committed.height()) != Some(0)
}

/// Counts the payments that moved money up to a block. Returns `None` if a snapshot hides some.
fn payments(committed: BankChain, height: Index) -> Option<usize> {
    let applied = |index| {
        let receipts = committed.block(Index(index))?.receipts();
        Some(receipts.filter(|(_, outcome)| *outcome == bank::Outcome::Applied).count())
    };
    (0..=height.0).map(applied).sum()
}
