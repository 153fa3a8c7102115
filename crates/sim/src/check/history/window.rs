//! The latest operations as their clients saw them, and whether any order explains their replies.
//!
//! Only the last [`ANSWERS_KEPT`] answered operations are kept. Older ones are *folded* into the
//! starting balances, as if they all came first. An operation that overlaps a folded one may really
//! have come before it, so its own reply is no longer checked; its money still moves. Checking less
//! only allows more orders. So if no order explains the window, none explains the whole history.
//!
//! The same holds for a shorter window, and for checking the replies about one account only. Both
//! make the search smaller, and are tried if the full one reaches its limit.

use super::search::{Balances, Call, Effect, Finding, NEVER, search};
use raftbank_bank::bank::Ledger;
use raftbank_bank::base::AccountId;
use std::collections::VecDeque;

/// Number of answered operations that are kept.
const ANSWERS_KEPT: usize = 128;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Window {
    /// The balances after the folded operations.
    start: Balances,
    /// The time at which the last folded operation returned.
    horizon: u64,
    /// The answered operations, in the order of their replies.
    answered: VecDeque<Call>,
}

impl Window {
    pub(super) fn starting_at(ledger: &Ledger) -> Self {
        let balances = ledger.balances().iter();
        let start = balances.map(|(account, balance)| (*account, (*balance).into())).collect();
        Self { start, ..Self::default() }
    }

    /// Adds the operation that has just returned.
    pub(super) fn push(&mut self, call: Call) {
        self.answered.push_back(call);
        if self.answered.len() > ANSWERS_KEPT {
            self.fold_until(self.answered[0].returned);
        }
    }

    /// Folds every operation that had returned by `time`.
    pub(super) fn fold_until(&mut self, time: u64) {
        while let Some(call) = self.answered.pop_front_if(|call| call.returned <= time) {
            call.book(&mut self.start, 1);
        }
        self.horizon = self.horizon.max(time);
    }

    /// Searches for an order of the whole window and the `unanswered` transfers. An order counts
    /// only if every reply was checked.
    pub(super) fn search_all(&self, unanswered: &[Call]) -> Finding {
        let mut calls = self.answered.iter().chain(unanswered);
        match self.search(unanswered, None) {
            Finding::Order if calls.any(|call| call.invoked < self.horizon) => Finding::Unknown,
            Finding::Unknown if self.refutes_account(unanswered) => Finding::NoOrder,
            finding => finding,
        }
    }

    /// Whether the latest reply is impossible, whatever the order of the operations that overlap
    /// it.
    pub(super) fn refutes_latest(&self, unanswered: &[Call]) -> bool {
        self.answered.back().is_some_and(|latest| {
            let mut shorter = self.clone();
            // Fold everything that had returned before the latest operation was invoked.
            shorter.fold_until(latest.invoked - 1);
            shorter.refutes_account(unanswered)
        })
    }

    /// Whether no order explains the replies about the account of the latest one.
    fn refutes_account(&self, unanswered: &[Call]) -> bool {
        let account = self.answered.back().map(|latest| latest.account);
        self.search(unanswered, account) == Finding::NoOrder
    }

    /// Searches for an order in which the checked replies hold: those requested after the horizon
    /// and, with `only`, about that account. Other payments still move their money.
    fn search(&self, unanswered: &[Call], only: Option<AccountId>) -> Finding {
        assert!(unanswered.iter().all(|call| call.returned == NEVER));
        let matters = |account| only.is_none_or(|only| only == account);
        let relaxed = self.answered.iter().chain(unanswered).filter_map(|call| {
            let is_checked = call.invoked > self.horizon && matters(call.account);
            match call.effect {
                Effect::Sees(_) | Effect::Impossible => is_checked.then_some(*call),
                Effect::Pays { to, amount, .. } => {
                    let effect = Effect::Pays { to, amount, needs_funds: is_checked };
                    (matters(call.account) || matters(to)).then_some(Call { effect, ..*call })
                }
            }
        });
        search(self.start.clone(), &relaxed.collect::<Vec<_>>())
    }
}
