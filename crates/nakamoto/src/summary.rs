//! The totals of one side of a comparison, Raft's or the other protocol's: how its payments have
//! fared, and how much work its blocks took. They are computed from the side's [`Record`].

use crate::record::{Balances, Power, Record, RequestRecord, Status};
use raftbank_bank::bank::{Outcome, Verdict};
use raftbank_bank::base::{Span, Time};
use std::collections::BTreeSet;

/// The totals of a [`Record`] at one moment. Balance checks are not counted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The payments that were submitted.
    pub payments: usize,
    /// The payments that a server ever confirmed to their client.
    pub confirmed: usize,
    /// The confirmed payments that later left the chain.
    pub reversed: usize,
    /// The reversed payments that are confirmed again.
    pub paid_again: usize,
    /// The payments that count as confirmed, but are not made in the bank's best chain, as on the
    /// shorter side of a partition.
    pub at_risk: usize,
    /// The payments whose latest answer is a refusal.
    pub refused: usize,
    /// The payments that wait for an answer, also those that wait again after a reversal.
    pub pending: usize,
    /// The median time from a payment's submission to its first confirmation.
    pub median_wait: Option<Span>,
    /// The blocks that were mined in this run.
    pub blocks: usize,
    /// The mined blocks that lost: the best chain has another block at their height.
    pub stale_blocks: usize,
    pub hashes: u64,
    /// The committed or confirmed balances of the [best](Record::best) chain.
    pub balances: Balances,
    /// Whether all servers that are up have those balances.
    pub servers_agree: bool,
}

impl Record {
    /// Iterates over the payments that a server had confirmed to their client by this time.
    pub fn confirmed_payments(&self, at: Time) -> impl Iterator<Item = &RequestRecord> {
        self.requests(at).iter().filter(move |request| request.confirmed(at).is_some())
    }

    /// Iterates over the confirmed payments that had left the chain by this time. They may have
    /// been confirmed again since.
    pub fn reversed_payments(&self, at: Time) -> impl Iterator<Item = &RequestRecord> {
        self.requests(at).iter().filter(move |request| request.reversed(at).is_some())
    }

    /// Adds up the record as it was at this time.
    pub fn summary(&self, at: Time) -> Summary {
        // The best chain says which payments are really made, whatever their clients believe.
        let best = self.best(at);
        let chain = self.chain(best.tip).map(|number| self.block(number));
        let receipts = chain.clone().flat_map(|mined| mined.block.receipts());
        let applied = receipts.filter(|(_, outcome)| *outcome == Outcome::Applied);
        let made: BTreeSet<_> = applied.map(|(payment, _)| payment.id).collect();

        // The requests say what the clients were told, and when.
        let payments = self.requests(at).iter().filter(|request| request.is_payment());
        let with_status = |is_wanted: fn(Status) -> bool| {
            payments.clone().filter(move |payment| is_wanted(payment.status(at)))
        };
        let confirmed_now = with_status(Status::is_confirmed);
        let wait = |payment: &RequestRecord| Some(payment.confirmed(at)?.since(payment.at));
        let mut waits: Vec<_> = payments.clone().filter_map(wait).collect();
        let middle = waits.len() / 2;

        // A block above the best chain's tip has no rival yet, so it does not count as stale.
        let mined = self.blocks(at).iter().filter(|mined| mined.miner.is_some());
        let height = self.block(best.tip).block.height();
        let contested = mined.clone().filter(|mined| mined.block.height() <= height).count();
        let mut running = self.servers(at).filter(|(_, state)| state.power == Power::Up);
        Summary {
            payments: payments.clone().count(),
            confirmed: self.confirmed_payments(at).count(),
            reversed: self.reversed_payments(at).count(),
            paid_again: confirmed_now.clone().filter_map(|payment| payment.reversed(at)).count(),
            at_risk: confirmed_now.filter(|payment| !made.contains(&payment.id)).count(),
            refused: with_status(is_refused).count(),
            pending: with_status(is_pending).count(),
            median_wait: (!waits.is_empty()).then(|| *waits.select_nth_unstable(middle).1),
            blocks: mined.count(),
            stale_blocks: contested - chain.filter(|mined| mined.miner.is_some()).count(),
            hashes: self.servers(at).map(|(_, state)| state.hashes.at(at)).sum(),
            balances: best.balances.clone(),
            servers_agree: running.all(|(_, state)| state.balances == best.balances),
        }
    }
}

fn is_pending(status: Status) -> bool {
    matches!(status, Status::Pending | Status::Reversed)
}

fn is_refused(status: Status) -> bool {
    matches!(status, Status::Answered(verdict) if !matches!(verdict, Verdict::Committed { .. }))
}
