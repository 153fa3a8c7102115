//! Diagnoses a damaged disk, and applies a repair [`Order`] to it. An order is a key on that disk,
//! which names the next [`Step`] of the repair.
//!
//! The simulation issues the orders and decides when each is safe. A server that starts with
//! an order to erase something executes it first. The order stays on the disk until all removals
//! are durable, so a crash only repeats them.
//!
//! To *salvage* a disk is to remove keys until the rest can be read. Its `state` record holds the
//! term, the vote and where the log ended. A `change` record holds a replacement of the log's tail
//! that is not complete yet.

use super::log_end::{LogEnd, Loss};
use super::recovered::Recovered;
use super::recovery::unreadable;
use super::storage::{State, Stored};
use super::{Server, Setup, Unreadable};
use crate::base::{Change, Index, Membership, Term, Time};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::order::{ORDER_KEY, Order, Step};
use crate::disk::{Image, Write, record};
use raftbank_raft::Position;
use std::sync::Arc;

/// The diagnosis of a disk.
#[derive(Clone, Debug)]
pub enum Damage {
    /// The term and vote are missing, or contradict the blocks.
    StateLost,
    /// The chain is not the one that the server wrote.
    ChainReplaced,
    /// The disk is usable once any damaged keys are removed. An intact disk also gives this.
    Salvageable {
        /// The blocks that can be kept, starting with the snapshot's.
        blocks: Vec<Block>,
        /// The membership after them.
        members: Membership,
        /// If damaged blocks must be removed: the lowest term whose leaders can replace them.
        needs_leader_of: Option<Term>,
        /// The recorded end of its log, if the server can start without erasing anything and let a
        /// leader overwrite the damage ([`Step::Refill`]).
        refill_to: Option<Position>,
    },
}

impl Damage {
    /// Diagnoses a disk by salvaging a copy of it.
    pub fn of(setup: &Setup, disk: &Image) -> Self {
        let mut rest = disk.clone();
        rest.remove(ORDER_KEY);
        let keys_before = rest.len();
        let Ok(recovered) = salvage(setup, &mut rest) else { return Self::StateLost };
        if recovered.loss == Some(Loss::Replaced) {
            return Self::ChainReplaced;
        }

        // If salvaging removes keys and the log ends up short, a leader must replace those blocks.
        let is_destructive = rest.len() < keys_before && recovered.loss.is_some();
        // An end without a hash is only an upper bound, and names no block to refill up to.
        let end = recovered.end.filter(|end| end.hash.is_some()).map(LogEnd::position);
        let last_term = end.map_or(Term(0), |end| end.term);
        let refill_to = if has_unfinished_change(disk) { None } else { end };

        // The members come from the last block that changed them, or else from the base.
        let changed =
            recovered.blocks.iter().rev().find_map(|block| block.body().membership.as_ref());
        let at_base = recovered.checkpoint.as_ref().map(|checkpoint| &checkpoint.membership);
        let members = changed.or(at_base).unwrap_or(&setup.membership).clone();
        let base = recovered.checkpoint.map(|checkpoint| checkpoint.block);
        let blocks = base.into_iter().chain(recovered.blocks).collect();
        Self::Salvageable {
            blocks,
            members,
            needs_leader_of: is_destructive.then_some(last_term),
            refill_to,
        }
    }
}

/// Returns the repair order on a disk, if any. A run saved by an earlier release must replay as it
/// ran, so a step that its release did not have counts as no order.
pub fn order_on(setup: &Setup, disk: &Image) -> Option<Order> {
    let order = Order::parse(disk.get(ORDER_KEY)?)?;
    let introduced_by = match order.step {
        Step::Refill => Change::SafeRepair,
        Step::Cancelled => Change::KeepCancelledSeat,
        _ => Change::RecordLogEnd,
    };
    setup.rules.has(introduced_by).then_some(order)
}

/// Returns the writes that execute an order. The last one updates the order itself.
pub fn writes_for(setup: &Setup, disk: &Image, order: Order) -> Result<Vec<Write>, Unreadable> {
    Ok(read_repaired(setup, disk, order)?.take_unfinished(setup))
}

/// Returns whether a disk was wiped, or lost unknown blocks, and has not been refilled yet.
pub fn awaits_first_log(disk: &Image) -> bool {
    state_on(disk).and_then(|state| state.end).is_some_and(|end| end.hash.is_none())
}

/// Returns whether a disk holds the record of a log change that was not completed.
pub fn has_unfinished_change(disk: &Image) -> bool {
    disk.contains_key(change_key().as_str())
}

/// Returns the term on a disk, if its `state` record is intact.
pub fn term_on(disk: &Image) -> Option<Term> {
    state_on(disk).map(|state| state.term)
}

pub(super) fn state_on(disk: &Image) -> Option<State> {
    record::read(disk.get(state_key().as_str())?).ok()
}

/// Reads a disk as it will be after executing its order. The necessary writes are in `unfinished`.
pub(super) fn read_repaired(
    setup: &Setup,
    disk: &Image,
    order: Order,
) -> Result<Recovered, Unreadable> {
    // Execute the order on a copy, and recover from what is left of it.
    let mut rest = disk.clone();
    rest.remove(ORDER_KEY);
    let mut recovered = match order.step {
        Step::Requested | Step::Rejoin | Step::Cancelled => read_with_state(setup, &rest, false)?,
        Step::Salvage | Step::Refill => salvage(setup, &mut rest)?,
        Step::Discard => {
            rest.retain(|key, _| **key == state_key());
            read_with_state(setup, &rest, true)?
        }
        Step::Reset(term, index) => {
            let end = Some(LogEnd::bound(Position { term, index }));
            let state = record::write(&State { term, end, ..State::default() });
            rest = Image::from([(state_key().into(), state.into())]);
            Recovered { is_state_new: true, ..read_with_state(setup, &rest, true)? }
        }
    };

    // Remove from the real disk what the copy has lost. A refill leaves those keys for a leader to
    // overwrite, except a `change` record, which a later start would replay over newer blocks.
    let gone = disk.keys().filter(|key| !rest.contains_key(*key) && &***key != ORDER_KEY);
    let gone = gone.filter(|key| order.step != Step::Refill || ***key == change_key());
    recovered.unfinished.splice(..0, gone.map(|key| Write::remove(key.clone())));

    // An order that erases must move on afterwards, or the next start would erase again. Any other
    // order stays as it is, except in runs from before `SafeRepair`, where every order moved on.
    recovered.next_order = match order.after_start() {
        _ if setup.rules.has(Change::SafeRepair) && !order.step.erases() => None,
        Some(next) if next == order => None,
        Some(next) => Some(Write::put(ORDER_KEY, next.to_string())),
        None => Some(Write::remove(ORDER_KEY)),
    };
    Ok(recovered)
}

/// Reads a disk that must have a `state` record, because a disk under repair is never a new one.
/// `was_cut` says that the repair has removed blocks from it.
fn read_with_state(setup: &Setup, disk: &Image, was_cut: bool) -> Result<Recovered, Unreadable> {
    if !disk.contains_key(state_key().as_str()) {
        return Err(Unreadable::missing_state());
    }
    Recovered::read_image(setup, disk, was_cut)
}

/// Removes keys until the rest can be read. Fails if `state` itself is damaged.
fn salvage(setup: &Setup, disk: &mut Image) -> Result<Recovered, Unreadable> {
    disk.retain(|key, _| key.parse::<ServerKey>().is_ok());
    let mut was_cut = false;
    loop {
        let error = match read_with_state(setup, disk, was_cut) {
            Ok(recovered) => return Ok(recovered),
            Err(error) => error,
        };
        // An unfinished `change` record may contain the damaged block, so remove that first.
        let has_change = has_unfinished_change(disk);
        let faulty = match error.key.parse() {
            Ok(ServerKey::Block(_)) if has_change => ServerKey::Change..=ServerKey::Change,
            Ok(first @ ServerKey::Block(_)) => first..=ServerKey::Block(Index(u64::MAX)),
            Ok(key @ (ServerKey::Snapshot | ServerKey::Change)) => key..=key,
            Ok(ServerKey::State) | Err(_) => return Err(error),
        };
        disk.retain(|key, _| key.parse().is_ok_and(|key: ServerKey| !faulty.contains(&key)));
        was_cut = true;
    }
}

fn state_key() -> String {
    ServerKey::State.to_string()
}

fn change_key() -> String {
    ServerKey::Change.to_string()
}

impl Unreadable {
    pub fn missing_state() -> Self {
        unreadable(&state_key(), "it is missing, and this is not the server's first start")
    }
}

impl Server {
    /// Returns the stale keys that a repair left on this server's disk, and that no leader has
    /// overwritten. The disk must have no pending writes.
    pub fn leftovers<'a>(&self, disk: &'a Image) -> impl Iterator<Item = &'a Arc<str>> {
        let Stored { base, last } = self.stored;
        disk.keys().filter(move |key| match key.parse() {
            Ok(ServerKey::State) => false,
            Ok(ServerKey::Snapshot) => base == Index::ZERO,
            Ok(ServerKey::Block(height)) => height <= base || height > last,
            Ok(ServerKey::Change) | Err(_) => &***key != ORDER_KEY,
        })
    }

    /// Removes the order from the disk, which is how a repair ends when a run of an earlier release
    /// (engine revision 2) is replayed.
    pub fn end_repair(&mut self, now: Time) {
        self.queue_batch(vec![Write::remove(ORDER_KEY)], false);
        self.drive(now);
    }
}
