//! The offline linearizability check of a complete history: is the commit order a valid order of
//! the clients' requests?
//!
//! The commit order is the *witness*. [`History::check`] replays the transfers in it, which gives
//! each its *position*. It then visits the requests in order of invocation, and checks that none
//! comes before its *floor*: the highest position that had been answered by then. The parent module
//! proves this sound.

use super::{Answer, History, Operation, Write};
use crate::trace::EventId;
use raftbank_bank::bank::{self, Outcome, Refusal, RequestId};
use raftbank_bank::base::{AccountId, Map};
use std::collections::BTreeMap;

/// A linearization: the position of each operation in the history, or `None` if it had no effect.
/// Position 0 precedes the first write, and a balance check follows the write at its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Order {
    pub positions: Vec<Option<u64>>,
}

/// The reason that the commit order is not a linearization of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Objection {
    /// Two operations have the same id.
    #[error("two requests have the id {0}")]
    SameName(RequestId),
    /// An operation returned before it was invoked, or with the wrong kind of reply.
    #[error("{0} has a reply that does not fit the request")]
    Impossible(RequestId),
    /// The write at this position matches no request.
    #[error("the transfer at position {position}, {id}, differs from the request")]
    NeverAsked {
        /// The write's request id.
        id: RequestId,
        position: u64,
    },
    /// A request takes effect at two positions.
    #[error("{id} takes effect at position {first}, and again at {second}")]
    Twice { id: RequestId, first: u64, second: u64 },
    /// A transfer was answered, but is not among the writes.
    #[error("{0} was answered, but is not in the chain")]
    NoPlace(RequestId),
    /// A transfer's reply differs from its outcome at its position.
    #[error("{id} is at position {position}, where it is {outcome}")]
    OtherOutcome {
        id: RequestId,
        position: u64,
        /// The outcome at that position.
        outcome: Outcome,
    },
    /// A transfer is ordered before an operation that returned before the transfer was invoked.
    #[error(
        "{id} is at position {position}, but when it was requested, position {floor} had been \
         answered"
    )]
    TooEarly {
        id: RequestId,
        position: u64,
        /// The highest position that had returned by then.
        floor: u64,
    },
    /// The account never had the reported balance at or after the balance check's floor.
    #[error(
        "{id} was answered with {balance}, which its account never held from position {floor} \
         on, which had been answered when it was requested"
    )]
    NoSuchBalance {
        id: RequestId,
        /// The reported balance.
        balance: u64,
        /// The highest position that had returned when the check was invoked.
        floor: u64,
    },
}

impl History {
    /// Checks that the commit order linearizes the history. Returns the linearization, or the first
    /// objection. Takes O(n log n) for n operations and writes.
    pub fn check(&self) -> Result<Order, Objection> {
        let names = self.names()?;
        let (mut positions, spans) = self.place_writes(&names)?;
        self.sweep(&mut positions, &spans)?;
        Ok(Order { positions })
    }

    /// Validates the operations, and maps each id to its index in `operations`.
    fn names(&self) -> Result<BTreeMap<RequestId, usize>, Objection> {
        let mut names = BTreeMap::new();
        for (at, operation) in self.operations.iter().enumerate() {
            if !operation.is_possible() {
                return Err(Objection::Impossible(operation.id));
            }
            if names.insert(operation.id, at).is_some() {
                return Err(Objection::SameName(operation.id));
            }
        }
        Ok(names)
    }

    /// Replays the writes. Returns each write's position by operation, and the accounts' balance
    /// histories.
    fn place_writes(
        &self,
        names: &BTreeMap<RequestId, usize>,
    ) -> Result<(Vec<Option<u64>>, Spans), Objection> {
        let mut positions = vec![None; self.operations.len()];
        let mut spans = Spans::new(&self.opening);
        for (write, position) in self.writes.iter().zip(1..) {
            let id = write.id;
            let found = names.get(&id).filter(|at| self.operations[**at].asks(write));
            let at = *found.ok_or(Objection::NeverAsked { id, position })?;
            if let Some(first) = positions[at] {
                return Err(Objection::Twice { id, first, second: position });
            }
            positions[at] = Some(position);
            let outcome = spans.pay(write, position);
            let outcome = outcome.ok_or(Objection::NeverAsked { id, position })?;
            let answered = self.operations[at].returned.map(|returned| returned.answer);
            if answered.is_some_and(|answer| answer != Answer::Transfer(outcome)) {
                return Err(Objection::OtherOutcome { id, position, outcome });
            }
        }
        spans.end();
        Ok((positions, spans))
    }

    /// Visits the operations in order of invocation, tracking the floor, and places the balance
    /// checks.
    fn sweep(&self, positions: &mut [Option<u64>], spans: &Spans) -> Result<(), Objection> {
        let by_invocation = self.sorted(|operation| Some(operation.invoked));
        let by_return = self.sorted(|operation| operation.returned.map(|returned| returned.at));
        let mut returning = by_return.into_iter().peekable();
        let mut floor = 0;
        for (invoked, at) in by_invocation {
            while let Some((_, other)) = returning.next_if(|(returned, _)| *returned < invoked) {
                floor = floor.max(positions[other].unwrap_or(0));
            }
            positions[at] = self.place(&self.operations[at], positions[at], floor, spans)?;
        }
        Ok(())
    }

    /// Checks or chooses one operation's position, given its floor.
    fn place(
        &self,
        operation: &Operation,
        position: Option<u64>,
        floor: u64,
        spans: &Spans,
    ) -> Result<Option<u64>, Objection> {
        let id = operation.id;
        match (operation.returned.map(|returned| returned.answer), position) {
            (_, Some(position)) if position <= floor => {
                Err(Objection::TooEarly { id, position, floor })
            }
            (Some(Answer::Transfer(_)), None) => Err(Objection::NoPlace(id)),
            (Some(Answer::Balance(balance)), _) => spans
                .first(id.client.account(), balance, floor)
                .ok_or(Objection::NoSuchBalance { id, balance, floor })
                .map(Some),
            (_, position) => Ok(position),
        }
    }

    /// Sorts the operations by `moment`, omitting those that have none.
    fn sorted(&self, moment: impl Fn(&Operation) -> Option<EventId>) -> Vec<(EventId, usize)> {
        let all = self.operations.iter().enumerate();
        let mut sorted: Vec<_> =
            all.filter_map(|(at, operation)| Some((moment(operation)?, at))).collect();
        sorted.sort();
        sorted
    }
}

impl Operation {
    /// Returns whether the operation is unanswered, or returned after its invocation with the right
    /// kind of reply.
    fn is_possible(&self) -> bool {
        let Some(returned) = self.returned else { return true };
        let is_transfer = matches!(self.asked, bank::Operation::Transfer { .. });
        returned.at > self.invoked && matches!(returned.answer, Answer::Transfer(_)) == is_transfer
    }

    fn asks(&self, Write { id, to, amount }: &Write) -> bool {
        self.id == *id && self.asked == bank::Operation::Transfer { to: *to, amount: *amount }
    }
}

/// The ranges of positions over which each account had each balance.
struct Spans {
    /// Each account's current balance, and the position since which it has had it.
    now: Map<AccountId, (u64, u64)>,
    /// Finished ranges as `(account, balance, exclusive end, start)`. [`Self::end`] sorts them.
    over: Vec<(AccountId, u64, u64, u64)>,
}

impl Spans {
    fn new(opening: &Map<AccountId, u64>) -> Self {
        let now = opening.iter().map(|(account, balance)| (*account, (*balance, 0))).collect();
        Self { now, over: Vec::new() }
    }

    /// Executes a transfer. Returns `None` if an account is unknown or would overflow.
    fn pay(&mut self, write: &Write, position: u64) -> Option<Outcome> {
        let from = write.id.client.account();
        let (balance, _) = *self.now.get(&from)?;
        let (received, _) = *self.now.get(&write.to)?;
        let Some(left) = balance.checked_sub(write.amount) else {
            return Some(Outcome::Refused(Refusal::InsufficientFunds { balance }));
        };
        if from != write.to {
            let received = received.checked_add(write.amount)?;
            self.change(from, left, position);
            self.change(write.to, received, position);
        }
        Some(Outcome::Applied)
    }

    fn change(&mut self, account: AccountId, balance: u64, position: u64) {
        if let Some((previous, since)) = self.now.insert(account, (balance, position)) {
            self.over.push((account, previous, position, since));
        }
    }

    /// Extends the final balances to infinity, once all writes are replayed.
    fn end(&mut self) {
        let now = self.now.iter();
        self.over.extend(now.map(|(account, (held, since))| (*account, *held, u64::MAX, *since)));
        self.over.sort();
    }

    /// Returns the first position from `floor` on at which an account had this balance.
    fn first(&self, account: AccountId, balance: u64, floor: u64) -> Option<u64> {
        let wanted = (account, balance, floor);
        let next = self.over.partition_point(|(of, held, until, _)| (*of, *held, *until) <= wanted);
        let (of, held, _, since) = *self.over.get(next)?;
        ((of, held) == (account, balance)).then_some(since.max(floor))
    }
}

#[cfg(test)]
#[path = "witness_tests.rs"]
mod tests;
