//! A server's part in a repair: at its start, it removes from its disk what its order says.
//!
//! The order stays on the disk until all removals are durable, so a crash only repeats them.
//! [`sim`](crate::sim) gives the orders, and says when each of them is safe.

use super::log_end::{LogEnd, Loss};
use super::recovery::{Kept, unreadable};
use super::storage::State;
use super::{Batch, Server, Setup, Unreadable};
use crate::base::{Change, Index, Term, Time};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::order::{ORDER_KEY, Order, Step};
use crate::disk::{Image, Write, record};
use crate::raft::Position;

/// What is wrong with a disk.
#[derive(Clone, Debug)]
pub(crate) enum Damage {
    /// Its term and vote are gone, or contradict its blocks.
    StateLost,
    /// It holds another chain than the one that its server wrote.
    ChainReplaced,
    /// Perhaps nothing: some keys can be kept, and the others must go.
    Salvageable {
        /// The blocks that can be kept, beginning with the snapshot's.
        blocks: Vec<Block>,
        /// If damaged blocks must go: a term whose leaders can replace them.
        needs_leader_of: Option<Term>,
    },
}

impl Damage {
    pub fn of(setup: &Setup, disk: &Image) -> Self {
        let mut rest = disk.clone();
        rest.remove(ORDER_KEY);
        let keys = rest.len();
        let Ok(kept) = salvage(setup, &mut rest) else { return Self::StateLost };
        if kept.loss == Some(Loss::Replaced) {
            return Self::ChainReplaced;
        }
        let is_destructive = rest.len() < keys && kept.loss.is_some();
        let last_term = kept.end.filter(|end| end.hash.is_some()).map_or(Term(0), |end| end.term);
        let base = kept.checkpoint.map(|checkpoint| checkpoint.block);
        let blocks = base.into_iter().chain(kept.blocks).collect();
        Self::Salvageable { blocks, needs_leader_of: is_destructive.then_some(last_term) }
    }
}

/// The order on a disk, if it has one.
pub(crate) fn order_on(setup: &Setup, disk: &Image) -> Option<Order> {
    Order::parse(disk.get(ORDER_KEY).filter(|_| setup.rules.has(Change::RecordLogEnd))?)
}

/// The term on a disk, if its record is sound.
pub(crate) fn term_on(disk: &Image) -> Option<Term> {
    record::read::<State>(disk.get(state_key().as_str())?).ok().map(|state| state.term)
}

/// Reads a disk as it is once its order is carried out. The writes for that are in `unfinished`.
pub(super) fn read_repaired(setup: &Setup, disk: &Image, order: Order) -> Result<Kept, Unreadable> {
    let mut rest = disk.clone();
    rest.remove(ORDER_KEY);
    let mut kept = match order.step {
        Step::Requested | Step::Rejoin => read_with_state(setup, &rest, false)?,
        Step::Salvage => salvage(setup, &mut rest)?,
        Step::Discard => {
            rest.retain(|key, _| **key == state_key());
            read_with_state(setup, &rest, true)?
        }
        Step::Reset(term, index) => {
            let end = Some(LogEnd::bound(Position { term, index }));
            let state = record::write(&State { term, end, ..State::default() });
            rest = Image::from([(state_key().into(), state.into())]);
            Kept { is_state_new: true, ..read_with_state(setup, &rest, true)? }
        }
    };
    let gone = disk.keys().filter(|key| !rest.contains_key(*key) && &***key != ORDER_KEY);
    kept.unfinished.splice(..0, gone.map(|key| Write::remove(key.clone())));
    kept.next_order = match order.after_start() {
        Some(next) if next == order => None,
        Some(next) => Some(Write::put(ORDER_KEY, next.to_string())),
        None => Some(Write::remove(ORDER_KEY)),
    };
    Ok(kept)
}

/// A disk that is under repair is never a new one, so its state must be there.
fn read_with_state(setup: &Setup, disk: &Image, was_cut: bool) -> Result<Kept, Unreadable> {
    if !disk.contains_key(state_key().as_str()) {
        return Err(Unreadable::missing_state());
    }
    Kept::read_image(setup, disk, was_cut)
}

/// Removes keys until the rest can be read. Fails if the fault is in the state.
fn salvage(setup: &Setup, disk: &mut Image) -> Result<Kept, Unreadable> {
    disk.retain(|key, _| key.parse::<ServerKey>().is_ok());
    let mut was_cut = false;
    loop {
        let error = match read_with_state(setup, disk, was_cut) {
            Ok(kept) => return Ok(kept),
            Err(error) => error,
        };
        // A change that was under way may hold the faulty block, so it goes first.
        let has_change = disk.contains_key(ServerKey::Change.to_string().as_str());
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

impl Unreadable {
    pub(crate) fn missing_state() -> Self {
        unreadable(&state_key(), "it is missing, and this is not the server's first start")
    }
}

impl Server {
    /// The repair is complete: removes the order from the disk.
    pub(crate) fn end_repair(&mut self, now: Time) {
        self.last_ticket += 1;
        let writes = vec![Write::remove(ORDER_KEY)];
        self.output.batches.push(Batch { ticket: self.last_ticket, writes, must_sync: false });
        self.settle(now);
    }
}
