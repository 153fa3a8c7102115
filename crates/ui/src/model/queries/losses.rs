//! Finds the money that a bank has lost, by comparing the answers that its clients received with
//! the blocks that its servers hold.
//!
//! A payment is *acknowledged* once its client has been told that it is committed. It is lost if
//!
//! - no server holds it, in memory or on disk; or
//! - the bank's chain moves another amount for it: nothing, or more than was asked.
//!
//! The bank's chain is the committed chain of a leader that has committed a block of its own term,
//! while a quorum is still in that term. Raft guarantees that such a chain has every acknowledged
//! payment. A server that lags, a deposed leader and a single tampered copy therefore lose nothing,
//! and neither does a bank that has merely stopped.
//!
//! # Caveats
//!
//! A client remembers only its latest answers, and a snapshot does not list its payments. Older
//! payments are assumed to be intact, so the result never overstates a loss.

use crate::model::queries::logs::{Log, Logs};
use crate::text::prose::{block, count_in_words};
use raftbank_bank::bank::{Operation, Outcome, RequestId, Verdict};
use raftbank_bank::base::{AccountId, Index};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{RequestState, Status};
use raftbank_bank::server::Server;
use raftbank_sim::sim::World;
use raftbank_text::thousands;
use raftbank_view::Tally;

/// An acknowledged payment that the bank has not carried out as acknowledged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Loss {
    pub payment: Acknowledged,
    pub kind: LossKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LossKind {
    /// The bank's chain moves this sum for the payment.
    Moved(u64),
    /// No server holds the payment.
    NoCopy,
}

/// A payment whose client was told that it is committed at `index`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Acknowledged {
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
    pub index: Index,
}

/// Returns the world's losses, by client and request.
pub(crate) fn losses(world: &World) -> Vec<Loss> {
    let logs = Logs::of(world);
    let leader = established_leader(world);
    let requests = world.clients().flat_map(|client| client.requests());

    // The bank's chain decides where it can. Otherwise one copy on any server is enough.
    let loss = |payment: Acknowledged| {
        let kind = match leader.and_then(|leader| payment.moved_by(leader)) {
            Some(moved) if moved == payment.amount => return None,
            Some(moved) => LossKind::Moved(moved),
            None if logs.all.iter().any(|log| payment.is_in(log, &logs)) => return None,
            None => LossKind::NoCopy,
        };
        Some(Loss { payment, kind })
    };
    requests.filter_map(Acknowledged::of).filter_map(loss).collect()
}

/// Returns the sum of the amounts lost.
pub(crate) fn total(losses: &[Loss]) -> u64 {
    losses.iter().map(Loss::amount).fold(0, u64::saturating_add)
}

/// Says who lost how much in the first loss, and how many others there are.
pub(crate) fn describe(first: &Loss, all: &[Loss]) -> String {
    let payment = first.payment;
    let payer = payment.id.client;
    let sent = thousands(payment.amount);
    let lost = thousands(first.amount());
    let loser = first.loser();
    let what = format!("{payer}’s payment of {sent}");

    // The payer loses if the chain moved too much. In every other case the payee does.
    let how = match first.kind {
        LossKind::Moved(0) => {
            format!(
                "{loser} lost {lost}. {what} was reported as paid, but the chain went on without it."
            )
        }
        LossKind::Moved(moved) if moved > payment.amount => {
            let charged =
                if Some(moved) == payment.amount.checked_mul(2) { "twice" } else { "too much" };
            format!(
                "{payer} was charged {charged}: the payment was {sent}, but {} left the account.",
                thousands(moved)
            )
        }
        LossKind::Moved(moved) => {
            let arrived = thousands(moved);
            format!("{loser} lost {lost}: {payer} sent {sent}, but only {arrived} arrived.")
        }
        LossKind::NoCopy => {
            format!("{loser} lost {lost}. No server still has {what} in {}.", block(payment.index))
        }
    };
    let others = match all.len() - 1 {
        0 => String::new(),
        more => format!(" It also hit {}.", count_in_words(more, "other payment")),
    };
    how + &others
}

/// Returns the leader whose committed chain is the bank's chain, if there is one.
fn established_leader(world: &World) -> Option<&Server> {
    world.leaders().find(|leader| {
        let raft = leader.raft();
        let is_in_term =
            |id| world.server(id).is_some_and(|server| server.raft().term() == raft.term());
        leader.block_at(raft.commit()).is_some_and(|block| block.term() == raft.term())
            && Tally::of(raft.membership(), is_in_term).is_quorum()
    })
}

impl Loss {
    pub(crate) fn amount(&self) -> u64 {
        match self.kind {
            LossKind::Moved(moved) => moved.abs_diff(self.payment.amount),
            LossKind::NoCopy => self.payment.amount,
        }
    }

    /// Returns the account that is short: the payer if too much was moved, or else the payee.
    pub(crate) fn loser(&self) -> AccountId {
        match self.kind {
            LossKind::Moved(moved) if moved > self.payment.amount => {
                self.payment.id.client.account()
            }
            _ => self.payment.to,
        }
    }
}

impl Acknowledged {
    fn of(state: &RequestState) -> Option<Self> {
        let Operation::Transfer { to, amount } = state.request.operation else { return None };
        let Status::Done { verdict, .. } = state.status else { return None };
        let Verdict::Committed { height } = verdict else { return None };
        Some(Self { id: state.request.id, to, amount, index: height })
    }

    /// Returns the sum that a server's committed blocks move for this payment, or `None` if its
    /// snapshot covers the payment.
    fn moved_by(&self, server: &Server) -> Option<u64> {
        let indexes = (server.base().0 + 1..=server.raft().commit().0).map(Index);
        let moved =
            indexes.filter_map(|index| server.block_at(index)).map(|block| self.moved_in(block));
        (self.index > server.base()).then(|| moved.fold(0, u64::saturating_add))
    }

    fn moved_in(&self, block: &Block) -> u64 {
        let paid = block.receipts().filter(|(transaction, outcome)| {
            (transaction.id, transaction.to, *outcome) == (self.id, self.to, Outcome::Applied)
        });
        paid.map(|(transaction, _)| transaction.amount).fold(0, u64::saturating_add)
    }

    /// Whether a log holds the payment unchanged, or a snapshot that covers it.
    fn is_in(&self, log: &Log, logs: &Logs) -> bool {
        let block = || logs.at(log, self.index).block();
        self.index <= log.base || block().is_some_and(|held| self.moved_in(&held) >= self.amount)
    }
}
