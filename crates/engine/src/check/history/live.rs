//! The online linearizability checker, which runs during a simulation in bounded memory.
//!
//! It implements the [parent module](super)'s algorithm incrementally. Events arrive in time order,
//! so the floor is a single number: the highest position in any reply so far. Each request records
//! the floor at its invocation. A transfer is checked when its block commits and again when it is
//! answered; a balance check when it is answered.
//!
//! A transfer's position is always above its floor here, because positions are assigned as blocks
//! commit. Anything answered earlier has a lower position, or has none and was already reported.
//! The indexes that servers *report* can still contradict real time, so they are checked too.
//!
//! # Discarded state
//!
//! - Answered requests. They affect later floors only through that single number.
//! - An account's balances below the lowest floor of its open and future balance checks. Other
//!   clients can pay into the account indefinitely while a check stays open, so only the last
//!   [`CHANGES_KEPT`] changes are kept. A balance check that stays open for longer is not checked.
//! - Requests of an earlier run, once their client has advanced by [`MAX_OUTSTANDING`] sequence
//!   numbers.
//!
//! # Differences from the offline check
//!
//! This checker is stricter in two ways.
//!
//! - A reported balance must have held at a position that is known to be committed *when the reply
//!   arrives*. Reporting uncommitted state is a violation, even if it commits later.
//! - A balance must be read at an index at least as high as any that was committed *when it was
//!   requested*, whether or not a client knew of it. ReadIndex guarantees this: a quorum that still
//!   follows the leader after the request has committed nothing elsewhere. So a stale read is
//!   detected even if no client noticed it. Likewise, a transfer requested after a reply must take
//!   effect above that reply's index.

use crate::bank::{Ledger, MAX_OUTSTANDING, Operation, Outcome, Refusal, Request, RequestId};
use crate::bank::{Transaction, Verdict};
use crate::base::{AccountId, Index, Map};
use crate::chain::Block;
use crate::check::Property::Linearizability;
use crate::check::money::remembered;
use crate::check::violations::Violations;
use std::collections::VecDeque;

/// Number of balance changes kept per account for an open balance check.
pub const CHANGES_KEPT: usize = 1024;

/// The state of the online linearizability checker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::check) struct Live {
    /// The highest position in any reply so far.
    floor: u64,
    /// The highest index that is committed or was in any reply.
    floor_height: Index,
    /// The position of the last committed transfer.
    position: u64,
    /// The unanswered requests.
    open: Map<RequestId, Open>,
    /// Requests of an earlier run that were found on the disks, with their position if committed.
    before: Map<RequestId, Option<Placement>>,
    accounts: Map<AccountId, Account>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Open {
    /// `None` for a request of an earlier run, whose content is unknown.
    asked: Option<Request>,
    floor: u64,
    floor_height: Index,
    placement: Option<Placement>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Placement {
    position: u64,
    outcome: Outcome,
}

/// An account's balance history, as `(position, balance)` pairs.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Account {
    changes: VecDeque<(u64, u64)>,
}

/// The reason that a committed transfer cannot be part of a linearization.
#[derive(Debug, thiserror::Error)]
enum IllegalWrite {
    #[error("had taken effect before the run began")]
    ExecutedBeforeRun,
    #[error("was not requested, or was already answered")]
    NotOpen,
    #[error("differs from the request")]
    Altered,
    #[error("takes effect a second time")]
    Duplicate,
}

impl Live {
    pub fn new(opening: &Ledger) -> Self {
        let mut live = Self::default();
        live.begin_at(opening);
        live
    }

    /// Continues from the ledger of a snapshot from an earlier run.
    pub fn adopt(&mut self, ledger: &Ledger) {
        self.begin_at(ledger);
        for (id, recorded) in remembered(ledger) {
            let placement = Placement { position: self.position, outcome: recorded.outcome };
            self.before.insert(id, Some(placement));
        }
    }

    fn begin_at(&mut self, ledger: &Ledger) {
        let account = |balance: u64| Account { changes: [(self.position, balance)].into() };
        let balances = ledger.balances().iter();
        self.accounts = balances.map(|(id, balance)| (*id, account(*balance))).collect();
    }

    /// Records the requests in a block that was recovered from an earlier run's disk.
    pub fn recovered(&mut self, block: &Block) {
        for transaction in &block.body().transactions {
            self.before.entry(transaction.id).or_insert(None);
        }
    }

    /// Records a new request.
    pub fn invoked(&mut self, request: &Request) {
        self.begin(request.id, Some(*request));
    }

    /// Records a retry, which may be of a request from an earlier run.
    pub fn resent(&mut self, id: RequestId) {
        if !self.open.contains_key(&id) {
            self.begin(id, None);
        }
    }

    /// Returns the operation of an unanswered request, if known.
    pub fn asked(&self, id: RequestId) -> Option<Operation> {
        self.open.get(&id)?.asked.map(|request| request.operation)
    }

    fn begin(&mut self, id: RequestId, asked: Option<Request>) {
        // A request from an earlier run precedes every reply in this one.
        let (floor, floor_height) = match asked {
            Some(_) => (self.floor, self.floor_height),
            None => (0, Index::ZERO),
        };
        let placement = self.before.get(&id).copied().flatten();
        self.open.insert(id, Open { asked, floor, floor_height, placement });
    }

    /// Checks and executes the transfers of the next committed block.
    pub fn committed(&mut self, violations: &mut Violations, block: &Block) {
        for transaction in &block.body().transactions {
            self.position += 1;
            let outcome = self.execute_write(violations, block.height(), transaction);
            violations.check_request(Linearizability, transaction.id, outcome.is_ok(), || {
                let why = outcome.expect_err("only a failed check is described");
                format!("{}, in {block}, {why}", transaction.id)
            });
        }
        self.floor_height = self.floor_height.max(block.height());
    }

    /// Checks that a committed transfer was requested and is not a duplicate, then executes it.
    fn execute_write(
        &mut self,
        violations: &mut Violations,
        height: Index,
        transaction: &Transaction,
    ) -> Result<(), IllegalWrite> {
        let (id, position) = (transaction.id, self.position);
        let (to, amount) = (transaction.to, transaction.amount);
        let was_before = match self.before.get(&id) {
            Some(Some(_)) => return Err(IllegalWrite::ExecutedBeforeRun),
            Some(None) => true,
            None => false,
        };
        let asked = self.open.get(&id);
        if asked.is_none() && !was_before {
            return Err(IllegalWrite::NotOpen);
        }
        let wanted = asked.and_then(|open| open.asked);
        if wanted.is_some_and(|it| it.operation != Operation::Transfer { to, amount }) {
            return Err(IllegalWrite::Altered);
        }
        if asked.is_some_and(|open| open.placement.is_some()) {
            return Err(IllegalWrite::Duplicate);
        }
        let floor_height = asked.map_or(Index::ZERO, |open| open.floor_height);
        violations.check_request(Linearizability, id, height > floor_height, || {
            format!(
                "{id} takes effect in block {height}, but was requested when block {floor_height} \
                 was already committed"
            )
        });
        let outcome = self.pay(id.client.account(), to, amount);
        // No Overdraft reports unknown accounts.
        let Some(outcome) = outcome else { return Ok(()) };
        let placement = Placement { position, outcome };
        if let Some(open) = self.open.get_mut(&id) {
            open.placement = Some(placement);
        }
        if was_before {
            self.before.insert(id, Some(placement));
            self.forget_before(id);
        }
        Ok(())
    }

    /// Checks a reply that a client has received.
    pub fn answered(&mut self, violations: &mut Violations, id: RequestId, verdict: Verdict) {
        if !self.open.contains_key(&id) {
            self.begin(id, None);
        }
        let Some(open) = self.open.remove(&id) else { return };
        match verdict {
            Verdict::Committed { height } => {
                self.answered_write(violations, id, &open, Outcome::Applied, height);
            }
            Verdict::Refused { height, refusal } => {
                self.answered_write(violations, id, &open, Outcome::Refused(refusal), height);
            }
            Verdict::Balance { committed, height, .. } => {
                self.answered_read(violations, id, &open, committed, height);
            }
            Verdict::Invalid { reason } => {
                let took_effect = open.placement.is_some();
                let is_justified =
                    !took_effect && open.asked.is_none_or(|it| !self.is_possible(&it));
                violations.check_request(Linearizability, id, is_justified, || {
                    let actual = if took_effect { "took effect" } else { "it is valid" };
                    format!("{id} was rejected as invalid ({reason}), but {actual}")
                });
            }
            // The request ends without an outcome, and may or may not have taken effect.
            Verdict::Stale { .. } | Verdict::Busy => {}
        }
    }

    fn answered_write(
        &mut self,
        violations: &mut Violations,
        id: RequestId,
        open: &Open,
        answered: Outcome,
        height: Index,
    ) {
        let placement = open.placement;
        let holds = placement.is_some_and(|placement| placement.outcome == answered);
        violations.check_request(Linearizability, id, holds, || match placement {
            Some(Placement { position, outcome }) => format!(
                "{id} was answered as {answered}, but at position {position} among the transfers \
                 it is {outcome}"
            ),
            None => format!("{id} was answered as {answered}, but never took effect"),
        });
        if let Some(placement) = placement {
            self.floor = self.floor.max(placement.position);
            if holds {
                self.floor_height = self.floor_height.max(height);
            }
        }
    }

    fn answered_read(
        &mut self,
        violations: &mut Violations,
        id: RequestId,
        open: &Open,
        balance: u64,
        height: Index,
    ) {
        let (account, floor, floor_height) = (id.client.account(), open.floor, open.floor_height);
        violations.check_request(Linearizability, id, height >= floor_height, || {
            format!(
                "{id} was read at block {height}, but was requested when block {floor_height} was \
                 already committed"
            )
        });
        let Some(history) = self.accounts.get(&account) else { return };
        if !history.reaches(floor) {
            return;
        }
        let position = history.first(balance, floor);
        violations.check_request(Linearizability, id, position.is_some(), || {
            format!(
                "{id} was answered with a balance of {balance}, which {account} did not hold at \
                 any time after the request"
            )
        });
        if let Some(position) = position {
            self.floor = self.floor.max(position);
            if height >= floor_height {
                self.floor_height = self.floor_height.max(height);
            }
        }
    }

    /// Returns whether a request is valid, so that it can fail only for insufficient funds.
    fn is_possible(&self, Request { id, lowest_unanswered, operation, .. }: &Request) -> bool {
        let ahead = id.seq.checked_sub((*lowest_unanswered).max(1));
        let from = id.client.account();
        let can_move = match *operation {
            Operation::Balance => true,
            Operation::Transfer { to, amount } => {
                let all: u64 = self.accounts.values().map(Account::now).sum();
                to != from && self.accounts.contains_key(&to) && (1..=all).contains(&amount)
            }
        };
        can_move
            && self.accounts.contains_key(&from)
            && ahead.is_some_and(|ahead| ahead < MAX_OUTSTANDING)
    }

    /// Executes a transfer. Returns `None` if an account is unknown or would overflow.
    fn pay(&mut self, from: AccountId, to: AccountId, amount: u64) -> Option<Outcome> {
        let balance = self.accounts.get(&from)?.now();
        let received = self.accounts.get(&to)?.now();
        let Some(left) = balance.checked_sub(amount) else {
            return Some(Outcome::Refused(Refusal::InsufficientFunds { balance }));
        };
        if from != to {
            let received = received.checked_add(amount)?;
            self.change(from, left);
            self.change(to, received);
        }
        Some(Outcome::Applied)
    }

    fn change(&mut self, account: AccountId, balance: u64) {
        let needed = self.lowest_floor(account);
        let position = self.position;
        if let Some(history) = self.accounts.get_mut(&account) {
            history.changes.push_back((position, balance));
            history.forget_before(needed);
        }
    }

    /// Returns the lowest floor of any open or future balance check of this account.
    fn lowest_floor(&self, account: AccountId) -> u64 {
        let of_owner = self.open.iter().filter(|(id, _)| id.client.account() == account);
        let reads = of_owner.filter(|(_, open)| {
            open.asked.is_none_or(|it| it.operation == Operation::Balance)
                && open.placement.is_none()
        });
        reads.map(|(_, open)| open.floor).fold(self.floor, u64::min)
    }

    /// Drops an earlier run's committed requests that have left their client's window.
    fn forget_before(&mut self, newest: RequestId) {
        let oldest = newest.seq.saturating_sub(MAX_OUTSTANDING);
        let range = RequestId { seq: 0, ..newest }..RequestId { seq: oldest, ..newest };
        let over = self.before.range(range).filter(|(_, placement)| placement.is_some());
        let over: Vec<_> = over.map(|(id, _)| *id).collect();
        for id in over {
            self.before.remove(&id);
        }
    }
}

impl Account {
    fn now(&self) -> u64 {
        self.changes.back().map_or(0, |(_, balance)| *balance)
    }

    /// Returns whether the balance at this position is still known.
    fn reaches(&self, position: u64) -> bool {
        self.changes.front().is_some_and(|(since, _)| *since <= position)
    }

    /// Returns the first position from `floor` on at which the account had this balance.
    fn first(&self, balance: u64, floor: u64) -> Option<u64> {
        let later = self.changes.partition_point(|(since, _)| *since <= floor);
        let from = self.changes.iter().skip(later.saturating_sub(1));
        let mut found = from.filter(|(_, held)| *held == balance);
        found.next().map(|(since, _)| *since.max(&floor))
    }

    fn forget_before(&mut self, position: u64) {
        while self.changes.get(1).is_some_and(|(since, _)| *since <= position) {
            self.changes.pop_front();
        }
        if self.changes.len() > CHANGES_KEPT {
            self.changes.pop_front();
        }
    }
}
