//! A bounded search for a linearization of a few operations (Wing and Gong, 1993).
//!
//! The search builds an order from the front. An operation may come next if no remaining one
//! returned before it was invoked. Payments commute, so the balances follow from the *set* of
//! operations that are placed, and no set is visited twice.

use raftbank_bank::base::{AccountId, Map};
use std::collections::BTreeSet;

/// Maximum number of sets that one search visits.
const VISITS_MAX: usize = 4096;

/// Maximum number of operations in one search.
const CALLS_MAX: usize = 256;

/// The return time of an unanswered transfer. An order may omit such a transfer.
pub(super) const NEVER: u64 = u64::MAX;

/// Balances by account. They can be negative after a payment whose funds were not checked.
pub(super) type Balances = Map<AccountId, i128>;

/// One operation, reduced to what constrains the order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Call {
    /// The account of the client that made it.
    pub account: AccountId,
    pub invoked: u64,
    pub returned: u64,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    /// A balance check or a refused transfer, which reported this balance.
    Sees(u64),
    /// A transfer that moves money, if it is in the order. With `needs_funds`, it can come only
    /// where the payer has the amount.
    Pays { to: AccountId, amount: u64, needs_funds: bool },
    /// A refusal for a balance that would have been enough.
    Impossible,
}

/// The result of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Finding {
    /// Some order explains every reply.
    Order,
    /// No order does.
    NoOrder,
    /// The search reached one of its limits.
    Unknown,
}

/// Searches for an order of `calls` that starts from these balances.
pub(super) fn search(balances: Balances, calls: &[Call]) -> Finding {
    if calls.len() > CALLS_MAX {
        return Finding::Unknown;
    }
    Search { calls, balances, visited: BTreeSet::new() }.extend(Placed::default())
}

impl Call {
    /// Moves a payment's money forwards (`sign` 1) or back again (-1).
    pub(super) fn book(&self, balances: &mut Balances, sign: i128) {
        if let Effect::Pays { to, amount, .. } = self.effect {
            *balances.entry(self.account).or_default() -= sign * i128::from(amount);
            *balances.entry(to).or_default() += sign * i128::from(amount);
        }
    }
}

struct Search<'a> {
    calls: &'a [Call],
    /// The balances after the operations that are placed.
    balances: Balances,
    visited: BTreeSet<Placed>,
}

/// A set of positions in `calls`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Placed([u64; CALLS_MAX / 64]);

impl Search<'_> {
    /// Tries to complete an order that begins with the `placed` operations.
    fn extend(&mut self, mut placed: Placed) -> Finding {
        // An operation that only sees a balance disturbs no other, so it is placed as soon as it is
        // legal.
        let next = loop {
            let Some(next) = self.legal_next(placed) else { return Finding::Order };
            match next.iter().find(|at| matches!(self.calls[**at].effect, Effect::Sees(_))) {
                Some(at) => placed = placed.with(*at),
                None => break next,
            }
        };

        // A set that was visited before has led to no order, or the search would have ended.
        if !self.visited.insert(placed) {
            return Finding::NoOrder;
        }
        if self.visited.len() > VISITS_MAX {
            return Finding::Unknown;
        }

        // Try each payment as the next operation, and take it back afterwards.
        for at in next {
            self.calls[at].book(&mut self.balances, 1);
            let finding = self.extend(placed.with(at));
            self.calls[at].book(&mut self.balances, -1);
            if finding != Finding::NoOrder {
                return finding;
            }
        }
        Finding::NoOrder
    }

    /// Returns the operations that may come next, or `None` if every answered one is placed.
    fn legal_next(&self, placed: Placed) -> Option<Vec<usize>> {
        let remaining = || self.calls.iter().enumerate().filter(|(at, _)| !placed.has(*at));
        let deadline =
            remaining().map(|(_, call)| call.returned).min().filter(|at| *at != NEVER)?;
        let legal = remaining().filter(|(_, call)| call.invoked < deadline && self.is_legal(call));
        Some(legal.map(|(at, _)| at).collect())
    }

    fn is_legal(&self, call: &Call) -> bool {
        let balance = self.balances.get(&call.account).copied().unwrap_or_default();
        match call.effect {
            Effect::Sees(seen) => balance == seen.into(),
            Effect::Pays { amount, needs_funds, .. } => !needs_funds || balance >= amount.into(),
            Effect::Impossible => false,
        }
    }
}

impl Placed {
    fn has(self, at: usize) -> bool {
        self.0[at / 64] >> (at % 64) & 1 == 1
    }

    fn with(mut self, at: usize) -> Self {
        self.0[at / 64] |= 1 << (at % 64);
        self
    }
}
