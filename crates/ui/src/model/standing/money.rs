//! Finds the payments that the bank has not carried out as it should have.
//!
//! A payment is lost if the [`BankChain`] moves another sum for it than is due, or if no server
//! holds it any more, in memory or on disk. A server that lags, a deposed leader and a single
//! tampered copy therefore lose nothing, and neither does a bank that has merely stopped.
//!
//! # Caveats
//!
//! The checkers keep only the latest blocks, and a snapshot does not list its payments. Older
//! payments are assumed to be intact, so the result never overstates a loss. The checkers forget
//! no violation, but give no sum: see [`violation_about_money`].

use super::chain::{differ, paid};
use super::logs::Logs;
use super::{BankChain, Needs, leader, running};
use raftbank_bank::bank::{Operation, RequestId, Transaction, Verdict};
use raftbank_bank::base::{AccountId, Index, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{RequestState, Status};
use raftbank_bank::server::Server;
use raftbank_sim::check::{Property, Violation};
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::view::Log;
use std::cell::OnceCell;

/// The number of blocks at the end of each committed chain that are compared with the bank's.
const DEPTH_MAX: u64 = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Loss {
    pub payment: Payment,
    pub kind: LossKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LossKind {
    /// The bank's chain moves this sum for the payment.
    Moved(u64),
    /// No server holds the payment, which was in the block at this index.
    NoCopy(Index),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Payment {
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
    pub expected: Expected,
}

/// The evidence of what should have become of a payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Expected {
    /// Its client was told that it is paid in the block at this index.
    Paid(Index),
    /// A server has committed it at this index. Unlike a reply, this evidence survives a reload.
    Committed(Index),
    /// Its client was told that it is refused.
    Refused,
    /// Its client does not know the outcome. It may be paid, but only once.
    AtMostOnce,
}

/// The first of a bank's losses, and the size of them all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Losses {
    pub first: Loss,
    pub count: usize,
    pub total: u64,
}

impl Losses {
    pub(crate) fn of(all: &[Loss]) -> Option<Self> {
        let total = all.iter().map(Loss::amount).fold(0, u64::saturating_add);
        Some(Self { first: *all.first()?, count: all.len(), total })
    }
}

impl Loss {
    /// Lists the bank's losses, those of earlier blocks first.
    pub(crate) fn all(simulation: &Simulation) -> Vec<Self> {
        let audit = Audit::of(simulation, |_| true);
        let requests = simulation.world().clients().flat_map(|client| client.requests());
        let mut payments: Vec<Payment> = requests.filter_map(Payment::of).collect();

        // A client that still waits will ask again, so what it remembers goes before any block.
        let mut known: Set<RequestId> = payments.iter().map(|payment| payment.id).collect();
        let committed =
            audit.payments_on_other_chains().iter().copied().chain(audit.payments_at_risk());
        payments.extend(committed.filter(|payment| known.insert(payment.id)));
        payments.sort_by_key(Payment::index);
        payments.into_iter().filter_map(|payment| audit.loss(payment)).collect()
    }

    /// Returns the loss of one request that its client remembers.
    pub(crate) fn of(simulation: &Simulation, state: &RequestState) -> Option<Self> {
        Audit::of(simulation, |id| id == state.request.id).loss(Payment::of(state)?)
    }

    pub(crate) fn amount(&self) -> u64 {
        match self.kind {
            LossKind::Moved(moved) => moved.abs_diff(self.payment.due()),
            LossKind::NoCopy(_) => self.payment.amount,
        }
    }

    /// Whether too much has left the payer's account. Otherwise the payee is short.
    pub(crate) fn is_overcharge(&self) -> bool {
        matches!(self.kind, LossKind::Moved(moved) if moved > self.payment.due())
    }
}

/// Returns the checkers' first report that a payment was repeated, or has left the chain.
pub(crate) fn violation_about_money(simulation: &Simulation) -> Option<&Violation> {
    let is_about_money = |found: &&Violation| {
        matches!(found.property, Property::ExactlyOnce | Property::DurableReplies)
    };
    simulation.checkers().violations().filter(is_about_money).min_by_key(|found| found.event)
}

/// The evidence that payments are compared with.
struct Audit<'a> {
    simulation: &'a Simulation,
    chain: BankChain<'a>,
    /// While no invariant is violated, the chain moves what is due, and need not be searched.
    is_broken: bool,
    /// The payments in the chain of a broken bank, sorted by their requests.
    paid: Vec<&'a Transaction>,
    logs: OnceCell<Logs<'a>>,
    on_other_chains: OnceCell<Vec<Payment>>,
}

impl<'a> Audit<'a> {
    /// Gathers the evidence about the requests that will be asked about.
    fn of(simulation: &'a Simulation, is_wanted: impl Fn(RequestId) -> bool) -> Self {
        let (chain, is_broken) = (BankChain::of(simulation), !simulation.checkers().is_clean());
        let blocks = is_broken.then(|| chain.blocks()).into_iter().flatten();
        let mut paid = Vec::from_iter(blocks.flat_map(paid).filter(|paid| is_wanted(paid.id)));
        paid.sort_by_key(|paid| paid.id);
        Self {
            simulation,
            chain,
            is_broken,
            paid,
            logs: OnceCell::new(),
            on_other_chains: OnceCell::new(),
        }
    }

    fn loss(&self, payment: Payment) -> Option<Loss> {
        let loss = |kind| Some(Loss { payment, kind });
        let moved = self.is_broken.then(|| {
            let from = &self.paid[self.paid.partition_point(|paid| paid.id < payment.id)..];
            payment.moved_by(from.iter().copied().take_while(|paid| paid.id == payment.id))
        });
        if let Some(moved) = moved.filter(|moved| *moved > payment.due()) {
            return loss(LossKind::Moved(moved));
        }

        // The bank's chain decides where it can. Otherwise one copy on any server is enough.
        let index = payment.index()?;
        match moved.filter(|_| self.has_decided(payment, index)) {
            Some(moved) if moved == payment.due() => None,
            Some(moved) => loss(LossKind::Moved(moved)),
            None if self.has_copy(payment, index) => None,
            None => loss(LossKind::NoCopy(index)),
        }
    }

    /// Whether the bank's chain would show a payment by now that was committed at this index.
    fn has_decided(&self, payment: Payment, index: Index) -> bool {
        let is_complete = || leader(self.simulation.world(), Needs::Established).is_some();
        let is_stranded =
            || self.payments_on_other_chains().iter().any(|other| other.id == payment.id);
        index > self.chain.base()
            && self.chain.is_backed()
            && (index <= self.chain.height() || is_complete() || is_stranded())
    }

    /// Whether a log holds a payment unchanged, or a snapshot that covers it.
    fn has_copy(&self, payment: Payment, index: Index) -> bool {
        let world = self.simulation.world();
        let has_it = |block: &Block| payment.moved_by(paid(block)) >= payment.amount;
        let is_in_memory = running(world)
            .any(|server| index <= server.base() || server.block_at(index).is_some_and(has_it));

        // Disks come last, because their blocks have to be parsed.
        is_in_memory || {
            let logs = self.logs.get_or_init(|| Logs::of(world));
            let block = |log: &Log| logs.at(log, index).block();
            logs.all.iter().any(|log| index <= log.base || block(log).as_ref().is_some_and(has_it))
        }
    }

    /// Lists the payments that the checkers have seen committed, and that may be lost.
    ///
    /// While no invariant is violated, a running server holds all that it has applied. So a working
    /// bank has next to none to look at, however long its chain is.
    fn payments_at_risk(&self) -> impl Iterator<Item = Payment> {
        let observed = self.chain.observed();
        let held = running(self.simulation.world()).map(Server::applied).max();
        let safe = held.filter(|_| !self.is_broken).unwrap_or_default().max(observed.base());
        let blocks =
            (safe.0..observed.height().0).filter_map(|before| observed.block(Index(before + 1)));
        blocks.flat_map(Payment::committed_in)
    }

    /// Lists the payments in blocks that were committed, and are not the bank's.
    fn payments_on_other_chains(&self) -> &[Payment] {
        self.on_other_chains.get_or_init(|| self.search_other_chains())
    }

    fn search_other_chains(&self) -> Vec<Payment> {
        if !self.is_broken {
            return Vec::new();
        }
        let newest = |top: Index| (top.0.saturating_sub(DEPTH_MAX) + 1..=top.0).map(Index);
        let observed = self.chain.observed();
        let seen =
            Vec::from_iter(newest(observed.height()).filter_map(|index| observed.block(index)));
        let held = running(self.simulation.world()).map(|server| {
            Vec::from_iter(newest(server.applied()).filter_map(|index| server.block_at(index)))
        });

        // Once a chain has left the bank's, none of its later blocks can be the bank's either.
        let is_shared = |block: &&Block| !differ(Some(block), self.chain.block(block.height()));
        let others = held.chain([seen]).flat_map(|blocks| blocks.into_iter().skip_while(is_shared));
        others.flat_map(Payment::committed_in).collect()
    }
}

impl Payment {
    fn of(state: &RequestState) -> Option<Self> {
        let Operation::Transfer { to, amount } = state.request.operation else { return None };
        let expected = match state.status {
            Status::Done { verdict: Verdict::Committed { height }, .. } => Expected::Paid(height),
            Status::Done { verdict: Verdict::Refused { .. }, .. } => Expected::Refused,
            _ => Expected::AtMostOnce,
        };
        Some(Self { id: state.request.id, to, amount, expected })
    }

    fn committed_in(block: &Block) -> impl Iterator<Item = Self> {
        let expected = Expected::Committed(block.height());
        paid(block).map(move |paid| Self {
            id: paid.id,
            to: paid.to,
            amount: paid.amount,
            expected,
        })
    }

    /// Returns the index of the block that must have it.
    pub(crate) fn index(&self) -> Option<Index> {
        match self.expected {
            Expected::Paid(index) | Expected::Committed(index) => Some(index),
            Expected::Refused | Expected::AtMostOnce => None,
        }
    }

    /// Returns the most that it may move.
    fn due(&self) -> u64 {
        if self.expected == Expected::Refused { 0 } else { self.amount }
    }

    fn moved_by<'a>(&self, paid: impl Iterator<Item = &'a Transaction>) -> u64 {
        // If it is not known to be paid, another amount means another request with its number.
        let amounts = paid
            .filter(|paid| paid.id == self.id && paid.to == self.to)
            .map(|paid| paid.amount)
            .filter(|amount| self.index().is_some() || *amount == self.amount);
        amounts.fold(0, u64::saturating_add)
    }
}
