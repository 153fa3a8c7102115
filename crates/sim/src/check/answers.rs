//! Checks replies against their requests and the committed chain: Acknowledged Stays, No Phantom
//! Replies, and part of Exactly Once.
//!
//! A reply is checked twice: when a server sends it ([`replied`]), and when its client receives it
//! ([`Answers::answered`]). The outcomes that clients have received are remembered, so that a
//! server which later applies a contradicting block is caught ([`Answers::contradicted`]).
//!
//! The checkers keep only the latest committed blocks, the *window*, which starts at the chain's
//! *base*. For an older block they know at most the index at which a request took effect.
//!
//! A client *acknowledges* its replies by naming its lowest unanswered sequence number in each
//! request. `committed.replay()`, the checkers' own execution of the chain, knows how far it has
//! done so, and where each request took effect.

use super::Property::{DurableReplies, ExactlyOnce, NoPhantoms};
use super::committed::Committed;
use super::replica::{Log, Replica};
use super::violations::Violations;
use raftbank_bank::bank::{Operation, Outcome, Reply, Request, RequestId, Transaction, Verdict};
use raftbank_bank::base::{AccountId, Index, Map, ServerId, Set};
use raftbank_bank::chain::Block;

/// The outcomes that clients have received, which must stay in the committed chain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Answers {
    /// The acknowledged transfers in the kept blocks, by index.
    acknowledged: Map<Index, Set<RequestId>>,
    /// The unanswered requests that have the id of an earlier one, and are in no block of their
    /// own.
    reused: Set<RequestId>,
    /// The unanswered requests that come from the clients' records.
    pub recorded: Map<RequestId, RecordedRequest>,
    /// Whether the clients of this revision look those requests up in the applied blocks.
    pub are_looked_up: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RecordedRequest {
    pub request: Request,
    /// Whether these checkers saw a reply for its number before the reload.
    pub was_answered: bool,
}

impl Answers {
    pub(super) fn is_repeated(&self, id: RequestId) -> bool {
        self.recorded.get(&id).is_some_and(|request| request.was_answered)
    }

    /// Records that a new request has the id of an earlier one.
    pub(super) fn number_reused(&mut self, id: RequestId) {
        self.reused.insert(id);
    }

    /// Records that the requests in a block may have outcomes from now on.
    pub(super) fn mined(&mut self, block: &Block) {
        for transaction in &block.body().transactions {
            self.reused.remove(&transaction.id);
        }
    }

    /// Checks that the outcome of a request from a record is unknown only if none of these servers
    /// still has the applied block with that transfer.
    pub(super) fn called_unknown<'a>(
        &self,
        violations: &mut Violations,
        id: RequestId,
        intact: impl Iterator<Item = &'a Replica>,
    ) {
        let recorded = self.recorded.get(&id).filter(|_| self.are_looked_up);
        let Some(asked) =
            recorded.and_then(|recorded| Transaction::from_request(&recorded.request))
        else {
            return;
        };
        for Replica { id: server, log, applied, .. } in intact {
            let mut entries = (log.base().0..=applied.0).filter_map(|height| log.at(Index(height)));
            let is_known = entries.any(|entry| entry.block.body().transactions.contains(&asked));
            violations.check_request(DurableReplies, id, !is_known, || {
                format!(
                    "the outcome of {id} was called unknown, but {server} has its committed block"
                )
            });
        }
    }

    /// Checks a reply that a client has received. `asked` is the original operation, if known.
    pub(super) fn answered(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        (id, asked): (RequestId, Option<Operation>),
        verdict: Verdict,
    ) {
        // The reply must be about this request, and not about another one with the same id.
        let is_reused = self.reused.remove(&id);
        let recorded = self.recorded.remove(&id).map(|recorded| recorded.request.operation);
        if let Some(asked) = recorded.or(asked) {
            let mismatch = mismatch(committed, id, asked, is_reused, verdict);
            violations.check_request(DurableReplies, id, mismatch.is_none(), || {
                format!("{id} asked {}, but {}", describe(asked), mismatch.unwrap_or_default())
            });
        }

        // What it says must be true of the committed chain.
        match verdict {
            Verdict::Committed { height } => {
                self.acknowledge(violations, committed, id, height, Outcome::Applied);
            }
            Verdict::Refused { height, refusal } => {
                self.acknowledge(violations, committed, id, height, Outcome::Refused(refusal));
            }
            Verdict::Balance { committed: balance, pending: _, height } => {
                check_balance(violations, committed, id, balance, height);
            }
            Verdict::Stale { .. } => {
                // A client with only its record may be unable to tell whose outcome its number has.
                // `called_unknown` has checked that.
                let asked = asked.filter(|_| recorded.is_none());
                violations.check(DurableReplies, is_used(committed, id, asked), || {
                    format!(
                        "{id} was rejected as stale, but its sequence number was neither \
                         acknowledged nor reused"
                    )
                });
            }
            Verdict::Invalid { .. } | Verdict::Busy => {}
        }
    }

    /// Drops the acknowledgements below the chain's new base.
    pub(super) fn forget_below(&mut self, base: Index) {
        self.acknowledged.forget_below(&base);
    }

    /// Checks that a block which a server applied in place of the committed one does not contradict
    /// an acknowledged outcome.
    pub(super) fn contradicted(
        &self,
        violations: &mut Violations,
        committed: &Committed,
        server: ServerId,
        block: &Block,
    ) {
        let height = block.height();
        for id in self.acknowledged.get(&height).into_iter().flatten() {
            let acknowledged = committed.block(height).and_then(|agreed| outcome_in(agreed, *id));
            violations.check(DurableReplies, outcome_in(block, *id) == acknowledged, || {
                format!("{id} was acknowledged in block {height}, but {server} now applied {block}")
            });
        }
    }

    /// Checks and records that a client was told this outcome at this index.
    fn acknowledge(
        &mut self,
        violations: &mut Violations,
        committed: &Committed,
        id: RequestId,
        height: Index,
        outcome: Outcome,
    ) {
        let index = committed.replay().index_of(id);
        // A finished request below the kept window can no longer be looked up.
        if height <= committed.base() && index.is_none() && committed.replay().is_acknowledged(id) {
            return;
        }
        // The block must record this outcome. If it is no longer kept, the request's index must do.
        let found = if height <= committed.base() && index == Some(height) {
            Some(outcome)
        } else {
            committed.block(height).and_then(|block| outcome_in(block, id))
        };
        violations.check(DurableReplies, found == Some(outcome), || {
            let actual = match found {
                Some(found) => format!("it is {found}"),
                None => "that block does not contain it".to_owned(),
            };
            format!(
                "{id} was answered as {outcome} in block {height}, but in the committed chain \
                 {actual}"
            )
        });
        // A request that took effect must have done so in this block. One that never did satisfies
        // Exactly Once only if it was refused, since a refusal promises no effect.
        let is_once = index.map_or(outcome != Outcome::Applied, |index| index == height);
        violations.check(ExactlyOnce, is_once, || match index {
            Some(index) => {
                format!("{id} was acknowledged in block {height}, but took effect in block {index}")
            }
            None => format!("{id} was acknowledged in block {height}, but never took effect"),
        });
        if found == Some(outcome) {
            self.acknowledged.entry(height).or_default().insert(id);
        }
    }
}

/// Says how a reply fails to answer what was asked, if it does. `is_reused` is true if only an
/// earlier request with this id can be in a block.
fn mismatch(
    committed: &Committed,
    id: RequestId,
    asked: Operation,
    is_reused: bool,
    verdict: Verdict,
) -> Option<String> {
    let height = match verdict {
        Verdict::Committed { height } | Verdict::Refused { height, .. } => height,
        Verdict::Balance { .. } if asked != Operation::Balance => {
            return Some("got a balance".to_owned());
        }
        _ => return None,
    };
    let other = operation_at(committed, id, height).filter(|executed| *executed != asked);
    match other {
        Some(other) => {
            Some(format!("got the outcome of a request {}, in block {height}", describe(other)))
        }
        None if asked == Operation::Balance => Some("got the outcome of a transfer".to_owned()),
        None if is_reused => Some(format!(
            "got the outcome of an earlier request with that number, in block {height}"
        )),
        None => None,
    }
}

/// Completes the sentence "a client asked …".
fn describe(operation: Operation) -> String {
    match operation {
        Operation::Transfer { to, amount } => format!("to pay {to} {amount}"),
        Operation::Balance => "for its balance".to_owned(),
    }
}

/// Returns the transfer that a committed block holds under this id, if the block is kept.
fn operation_at(committed: &Committed, id: RequestId, height: Index) -> Option<Operation> {
    let transactions = &committed.block(height)?.body().transactions;
    let found = transactions.iter().find(|transaction| transaction.id == id);
    found.map(|transaction| transaction.to_request().operation)
}

/// Returns whether the client has acknowledged this sequence number, or used it for a different
/// committed transfer.
fn is_used(committed: &Committed, id: RequestId, asked: Option<Operation>) -> bool {
    let is_other =
        |height| operation_at(committed, id, height).is_none_or(|executed| Some(executed) != asked);
    let replay = committed.replay();
    replay.is_acknowledged(id) || replay.index_of(id).is_some_and(is_other)
}

/// Checks a balance that a client has received against the committed chain.
fn check_balance(
    violations: &mut Violations,
    committed: &Committed,
    id: RequestId,
    balance: u64,
    height: Index,
) {
    let account = id.client.account();
    // Balances below the kept window are unknown.
    if height < committed.base() {
        return;
    }
    let held = committed.balance_at(account, height);
    violations.check(DurableReplies, held == Some(balance), || {
        let actual = match held {
            Some(held) => format!("{account} held {held}"),
            None => format!("the balance of {account} is unknown"),
        };
        format!("{id} was answered with a balance of {balance} at block {height}, where {actual}")
    });
}

/// Checks a reply as it is sent. A transfer's outcome must be in the committed chain, and a pending
/// balance must follow from the server's log.
pub(super) fn replied(
    violations: &mut Violations,
    committed: &Committed,
    replica: &Replica,
    Reply { id, verdict }: Reply,
) {
    let server = replica.id;
    let (height, outcome) = match verdict {
        Verdict::Committed { height } => (height, Outcome::Applied),
        Verdict::Refused { height, refusal } => (height, Outcome::Refused(refusal)),
        Verdict::Balance { committed: held, pending, height } => {
            // The pending balance includes the server's uncommitted blocks. It depends on that
            // server's log alone, so no lie excuses a wrong one (`false`).
            let expected = pending_balance(&replica.log, id.client.account(), held, height);
            violations.check_with_excuse(
                NoPhantoms,
                expected == i128::from(pending),
                false,
                || {
                    format!(
                        "{server} replied to {id} that its balance will be {pending}, but its log \
                     leads from {held} at block {height} to {expected}"
                    )
                },
            );
            return;
        }
        Verdict::Invalid { .. } | Verdict::Stale { .. } | Verdict::Busy => return,
    };
    let has_receipt = if height <= committed.base() {
        // The block is no longer kept, but the request's index may be.
        let index = committed.replay().index_of(id);
        index == Some(height) || index.is_none() && committed.replay().is_acknowledged(id)
    } else {
        committed.block(height).and_then(|block| outcome_in(block, id)) == Some(outcome)
    };
    violations.check(NoPhantoms, has_receipt, || {
        format!(
            "{server} replied to {id} that it is {outcome} in block {height}, but the committed \
             chain has no such outcome"
        )
    });
}

/// Returns an account's balance at the end of `log`, given that it is `held` at `height`.
fn pending_balance(log: &Log, account: AccountId, held: u64, height: Index) -> i128 {
    let blocks = (height.0 + 1..=log.last().0).filter_map(|at| log.get(Index(at)));
    let receipts = blocks.flat_map(|entry| entry.block.receipts());
    let applied = receipts.filter(|(_, outcome)| *outcome == Outcome::Applied);
    applied.fold(held.into(), |balance, (transaction, _)| {
        let amount = i128::from(transaction.amount);
        let paid = if transaction.from() == account { amount } else { 0 };
        let received = if transaction.to == account { amount } else { 0 };
        balance - paid + received
    })
}

/// Returns the outcome that a block records for a request.
fn outcome_in(block: &Block, id: RequestId) -> Option<Outcome> {
    let mut receipts = block.receipts();
    receipts.find(|(transaction, _)| transaction.id == id).map(|(_, outcome)| outcome)
}
