//! The online linearizability checker, which runs during a simulation in bounded memory.
//!
//! It implements the [parent module](super)'s algorithm incrementally. A transfer's *position* is
//! its place in the commit order, and a request's *floor* is the position that it cannot precede.
//! Events arrive in time order, so the floor is a single number: the highest position in any reply
//! so far. Each request records the floor at its invocation. A transfer is checked when its block
//! commits and again when it is answered; a balance check when it is answered.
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
//! # Objections
//!
//! A reply that the commit order does not explain is an *objection*, and not yet a violation:
//! [`ClientHistory`] decides that. There are two more kinds of objection, which clients cannot see.
//!
//! - A committed transfer that was already answered, or already took effect.
//! - A balance from a lower index than one that was committed *when it was requested*, whether or
//!   not a client knew of it. ReadIndex rules this out: a quorum that still follows the leader
//!   after the request has committed nothing elsewhere. Likewise, a transfer requested after a
//!   reply must take effect above that reply's index.
//!
//! With all safety rules on, any objection is a bug in the engine, so the swarm (randomized
//! testing) fails on it.

use super::clients::ClientHistory;
use crate::check::Property::{Linearizability, ValidChain};
use crate::check::money::remembered;
use crate::check::violations::Violations;
use raftbank_bank::bank::{Invalid, Transaction, Verdict};
use raftbank_bank::bank::{
    Ledger, MAX_OUTSTANDING, Operation, Outcome, Refusal, Request, RequestId,
};
use raftbank_bank::base::{AccountId, ClientId, Index, Map};
use raftbank_bank::chain::Block;
use std::collections::VecDeque;

/// Number of balance changes kept per account for an open balance check.
pub(super) const CHANGES_KEPT: usize = 1024;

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
    inherited: Map<RequestId, Option<Placement>>,
    accounts: Map<AccountId, Account>,
    /// The highest sequence number that each client has sent.
    last_sent: Map<ClientId, u64>,
    /// The first objection that no lie excuses.
    objection: Option<String>,
    clients: ClientHistory,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Open {
    /// `None` for a request of an earlier run, whose content is unknown.
    asked: Option<Request>,
    floor: u64,
    floor_height: Index,
    placement: Option<Placement>,
}

/// A committed transfer's position, and its outcome there.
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
    #[error("was never requested")]
    NotRequested,
    #[error("was already answered")]
    Answered,
    #[error("differs from the request")]
    Altered,
    #[error("takes effect a second time")]
    Duplicate,
}

impl Live {
    pub(crate) fn new(opening: &Ledger) -> Self {
        let mut live = Self::default();
        live.begin_at(opening);
        live
    }

    /// Continues from the ledger of a snapshot from an earlier run.
    pub(crate) fn adopt(&mut self, ledger: &Ledger) {
        self.begin_at(ledger);
        for (id, recorded) in remembered(ledger) {
            let placement = Placement { position: self.position, outcome: recorded.outcome };
            self.inherited.insert(id, Some(placement));
        }
    }

    fn begin_at(&mut self, ledger: &Ledger) {
        let account = |balance: u64| Account { changes: [(self.position, balance)].into() };
        let balances = ledger.balances().iter();
        self.accounts = balances.map(|(id, balance)| (*id, account(*balance))).collect();
        self.clients.begin_at(ledger);
    }

    /// Returns the first objection that no lie excuses.
    pub(crate) fn objection(&self) -> Option<&str> {
        self.objection.as_deref()
    }

    /// Whether the history is known neither to be linearizable nor to violate that.
    pub(crate) fn is_undecided(&self) -> bool {
        self.clients.is_undecided()
    }

    fn object(&mut self, violations: &Violations, objection: &str) {
        if !violations.has_excuse() {
            self.objection.get_or_insert_with(|| objection.to_owned());
        }
    }

    /// Records the requests in a block that was recovered from an earlier run's disk.
    pub(crate) fn recovered(&mut self, block: &Block) {
        for transaction in &block.body().transactions {
            self.inherited.entry(transaction.id).or_insert(None);
        }
    }

    /// Places a transfer that an earlier run committed before the adopted snapshot, which may have
    /// forgotten it. Returns false if it has a place already.
    pub(crate) fn place_before_run(&mut self, id: RequestId, outcome: Outcome) -> bool {
        if matches!(self.inherited.get(&id), Some(Some(_))) {
            return false;
        }
        // It precedes every transfer that has a position of its own.
        let placement = Some(Placement { position: 0, outcome });
        self.inherited.insert(id, placement);
        if let Some(open) = self.open.get_mut(&id) {
            open.placement = open.placement.or(placement);
        }
        true
    }

    /// Records a new request.
    pub(crate) fn invoked(&mut self, request: &Request) {
        self.begin(request.id, Some(*request));
    }

    /// Records a retry, which may be of a request from an earlier run.
    pub(crate) fn resent(&mut self, id: RequestId) {
        if !self.open.contains_key(&id) {
            self.begin(id, None);
        }
    }

    /// Returns whether a request with this id is unanswered, or was found on an earlier run's
    /// disks.
    pub(crate) fn knows(&self, id: RequestId) -> bool {
        self.open.contains_key(&id) || self.inherited.contains_key(&id)
    }

    /// Returns whether a request was sent and answered under these checkers.
    pub(crate) fn has_answered(&self, id: RequestId) -> bool {
        let was_sent = self.last_sent.get(&id.client).is_some_and(|last| id.seq <= *last);
        was_sent && !self.open.contains_key(&id)
    }

    /// Returns the operation of an unanswered request, if known.
    pub(crate) fn asked(&self, id: RequestId) -> Option<Operation> {
        self.open.get(&id)?.asked.map(|request| request.operation)
    }

    fn begin(&mut self, id: RequestId, asked: Option<Request>) {
        // A request from an earlier run precedes every reply in this one.
        let (floor, floor_height) = match asked {
            Some(_) => (self.floor, self.floor_height),
            None => (0, Index::ZERO),
        };
        let placement = self.inherited.get(&id).copied().flatten();
        self.open.insert(id, Open { asked, floor, floor_height, placement });
        let last_sent = self.last_sent.entry(id.client).or_default();
        *last_sent = id.seq.max(*last_sent);
        self.clients.invoked(id, asked.map(|request| request.operation));
    }

    /// Checks and executes the transfers of the next committed block.
    pub(crate) fn committed(&mut self, violations: &mut Violations, block: &Block) {
        for transaction in &block.body().transactions {
            self.position += 1;
            let id = transaction.id;
            let Err(why) = self.execute_write(violations, block.height(), transaction) else {
                continue;
            };
            let objection = format!("{id}, in {block}, {why}");
            self.object(violations, &objection);
            // A transfer that nobody requested also violates Valid Chain, which a lie can excuse
            // (`true`). The exception is an id from an earlier run, which may have used the
            // sequence number for another transfer.
            if matches!(why, IllegalWrite::NotRequested | IllegalWrite::Altered)
                && !self.inherited.contains_key(&id)
            {
                violations.check_with_excuse(ValidChain, false, true, || objection);
            }
        }
        self.floor_height = self.floor_height.max(block.height());
    }

    /// Checks that a committed transfer was requested and is not a duplicate, then executes it.
    fn execute_write(
        &mut self,
        violations: &Violations,
        height: Index,
        transaction: &Transaction,
    ) -> Result<(), IllegalWrite> {
        let Transaction { id, to, amount, .. } = *transaction;

        // The transfer must be an open request of this run, or one found on an earlier run's disks.
        let inherited = self.inherited.get(&id);
        if inherited.is_some_and(Option::is_some) {
            return Err(IllegalWrite::ExecutedBeforeRun);
        }
        let is_inherited = inherited.is_some();
        let asked = self.open.get(&id);
        if asked.is_none() && !is_inherited {
            let is_late = self.has_answered(id);
            return Err(if is_late { IllegalWrite::Answered } else { IllegalWrite::NotRequested });
        }

        // It must be what the client asked for, and must not have a position already.
        let wanted = asked.and_then(|open| open.asked);
        if wanted.is_some_and(|request| request.operation != Operation::Transfer { to, amount }) {
            return Err(IllegalWrite::Altered);
        }
        if asked.is_some_and(|open| open.placement.is_some()) {
            return Err(IllegalWrite::Duplicate);
        }

        // Real time: it cannot be in a block that was committed before it was requested.
        let floor_height = asked.map_or(Index::ZERO, |open| open.floor_height);
        if height <= floor_height {
            let objection = format!(
                "{id} takes effect in block {height}, but was requested when block {floor_height} \
                 was already committed"
            );
            self.object(violations, &objection);
        }

        // Execute it, and note its position and outcome for the reply.
        let outcome = self.pay(id.client.account(), to, amount);
        // An unknown account is left to the check of No Overdraft, which reports it.
        let Some(outcome) = outcome else { return Ok(()) };
        if wanted.is_none() && outcome == Outcome::Applied {
            self.clients.inherit(transaction);
        }
        let placement = Placement { position: self.position, outcome };
        if let Some(open) = self.open.get_mut(&id) {
            open.placement = Some(placement);
        }
        if is_inherited {
            self.inherited.insert(id, Some(placement));
            self.forget_inherited(id);
        }
        Ok(())
    }

    /// Checks a reply that a client has received.
    pub(crate) fn answered(
        &mut self,
        violations: &mut Violations,
        id: RequestId,
        verdict: Verdict,
    ) {
        if !self.open.contains_key(&id) {
            self.begin(id, None);
        }
        let Some(open) = self.open.remove(&id) else { return };
        // First try the commit order, which is cheap and explains every reply of a correct bank.
        let misfit = match verdict {
            Verdict::Committed { height } => self.place_write(id, &open, Outcome::Applied, height),
            Verdict::Refused { height, refusal } => {
                self.place_write(id, &open, Outcome::Refused(refusal), height)
            }
            Verdict::Balance { committed, height, .. } => {
                self.place_read(id, &open, committed, height)
            }
            Verdict::Invalid { reason } => {
                self.check_invalid(violations, id, &open, reason);
                None
            }
            // The request ends without an outcome, and may or may not have taken effect.
            Verdict::Stale { .. } | Verdict::Busy => None,
        };

        // A misfit is only an objection. It is a violation if no other order explains the replies.
        let holds = self.clients.answered(id, verdict, misfit.is_none());
        let objection = stale_index(id, &open, verdict).or(misfit);
        if let Some(objection) = &objection {
            self.object(violations, objection);
        }
        violations.check_request(Linearizability, id, holds, || {
            objection.unwrap_or_else(|| {
                format!("no order of the requests explains both the reply to {id} and earlier ones")
            })
        });
    }

    /// Checks that a rejected request is invalid, which does not depend on any order.
    fn check_invalid(
        &self,
        violations: &mut Violations,
        id: RequestId,
        open: &Open,
        reason: Invalid,
    ) {
        let took_effect = open.placement.is_some();
        let is_valid = open.asked.is_some_and(|request| self.is_possible(&request));
        violations.check_request(Linearizability, id, !took_effect && !is_valid, || {
            let actual = if took_effect { "took effect" } else { "it is valid" };
            format!("{id} was rejected as invalid ({reason}), but {actual}")
        });
    }

    /// Places an answered transfer in the commit order, or says why it does not fit there.
    fn place_write(
        &mut self,
        id: RequestId,
        open: &Open,
        answered: Outcome,
        height: Index,
    ) -> Option<String> {
        let Some(Placement { position, outcome }) = open.placement else {
            return Some(format!("{id} was answered as {answered}, but never took effect"));
        };
        self.floor = self.floor.max(position);
        if outcome != answered {
            return Some(format!(
                "{id} was answered as {answered}, but at position {position} among the transfers \
                 it is {outcome}"
            ));
        }
        self.floor_height = self.floor_height.max(height);
        None
    }

    /// Places an answered balance check in the commit order, or says why it does not fit there.
    fn place_read(
        &mut self,
        id: RequestId,
        open: &Open,
        balance: u64,
        height: Index,
    ) -> Option<String> {
        let account = id.client.account();
        let history = self.accounts.get(&account).filter(|history| history.reaches(open.floor))?;
        let Some(position) = history.first(balance, open.floor) else {
            return Some(format!(
                "{id} was answered with a balance of {balance}, which {account} did not hold at \
                 any time after the request"
            ));
        };
        self.floor = self.floor.max(position);
        self.floor_height = self.floor_height.max(height);
        None
    }

    /// Returns whether a request is valid, so that it can fail only for insufficient funds.
    fn is_possible(&self, Request { id, lowest_unanswered, operation, .. }: &Request) -> bool {
        // The sequence number must lie in the client's window, which starts at its lowest
        // unanswered number. Numbers start at 1.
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
            open.asked.is_none_or(|request| request.operation == Operation::Balance)
                && open.placement.is_none()
        });
        reads.map(|(_, open)| open.floor).fold(self.floor, u64::min)
    }

    /// Drops an earlier run's committed requests that have left their client's window.
    fn forget_inherited(&mut self, newest: RequestId) {
        let oldest = newest.seq.saturating_sub(MAX_OUTSTANDING);
        let range = RequestId { seq: 0, ..newest }..RequestId { seq: oldest, ..newest };
        let over = self.inherited.range(range).filter(|(_, placement)| placement.is_some());
        let over: Vec<_> = over.map(|(id, _)| *id).collect();
        for id in over {
            self.inherited.remove(&id);
        }
    }
}

/// Describes a balance that was read at a lower index than ReadIndex allows, if this is one.
fn stale_index(id: RequestId, open: &Open, verdict: Verdict) -> Option<String> {
    let Verdict::Balance { height, .. } = verdict else { return None };
    let floor = open.floor_height;
    (height < floor).then(|| {
        format!(
            "{id} was read at block {height}, but was requested when block {floor} was already \
             committed"
        )
    })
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

    /// Drops the balances that had ended by this position, and the oldest one if too many remain.
    fn forget_before(&mut self, position: u64) {
        while self.changes.get(1).is_some_and(|(since, _)| *since <= position) {
            self.changes.pop_front();
        }
        if self.changes.len() > CHANGES_KEPT {
            self.changes.pop_front();
        }
    }
}
