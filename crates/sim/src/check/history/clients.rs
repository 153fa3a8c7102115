//! Decides Linearizability from what the clients sent and received.
//!
//! While the commit order explains every reply ([`Live`](super::Live)), this only records them.
//! After the first reply that it does not explain, each reply starts a search for another order. A
//! violation is reported only if that search proves that there is none.
//!
//! A run may start from the disks of an *earlier run*, as after a page reload. The content of a
//! request from that run is unknown. The chain says what it did, so its payment is part of the
//! starting balances, and nothing is decided until it is answered.

use super::search::{Call, Effect, Finding, NEVER};
use super::window::Window;
use raftbank_bank::bank::{Ledger, Operation, Refusal, RequestId, Transaction, Verdict};
use raftbank_bank::base::Map;

/// Maximum number of transfers that ended without an outcome, and so may take effect at any time.
const ABANDONED_MAX: usize = 16;

/// The result of checking the history so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Standing {
    /// The commit order is a linearization.
    #[default]
    InCommitOrder,
    /// Another order is one.
    InAnotherOrder,
    /// No search has found an order, or proved that there is none.
    Undecided,
    /// No order exists. No later reply can change that.
    Violated,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ClientHistory {
    standing: Standing,
    /// A logical clock, which orders invocations and replies even across a reload.
    clock: u64,
    /// The unanswered requests with their invocation times; `None` for those of an earlier run.
    open: Map<RequestId, Option<(u64, Operation)>>,
    /// The transfers that ended without an outcome.
    abandoned: Vec<Call>,
    /// Whether money may have moved without a record here, so that no search proves anything.
    has_gap: bool,
    /// The latest answered operations. Older ones are *folded* into its starting balances.
    window: Window,
}

impl ClientHistory {
    /// Starts from this ledger: the opening one, or that of a snapshot from an earlier run.
    pub(super) fn begin_at(&mut self, ledger: &Ledger) {
        self.window = Window::starting_at(ledger);
        self.fold_all();
    }

    /// Adds an earlier run's payment to the starting balances.
    pub(super) fn inherit(&mut self, transaction: &Transaction) {
        let Transaction { id, to, amount, .. } = *transaction;
        let effect = Effect::Pays { to, amount, needs_funds: false };
        let now = self.tick();
        self.window.push(Call { account: id.client.account(), invoked: 0, returned: now, effect });
        self.fold_all();
    }

    /// Records a request. Its `operation` is unknown if an earlier run sent it.
    pub(super) fn invoked(&mut self, id: RequestId, operation: Option<Operation>) {
        let now = self.tick();
        self.open.insert(id, operation.map(|operation| (now, operation)));
    }

    /// Records a reply. Returns false if it is the first that provably fits no order.
    pub(super) fn answered(
        &mut self,
        id: RequestId,
        verdict: Verdict,
        fits_commit_order: bool,
    ) -> bool {
        self.record(id, verdict, fits_commit_order);
        let finding = match self.standing {
            Standing::Violated => return true,
            Standing::InCommitOrder if fits_commit_order => return true,
            _ => self.search(fits_commit_order),
        };
        self.standing = match finding {
            Finding::NoOrder => Standing::Violated,
            Finding::Order if self.standing != Standing::Undecided => Standing::InAnotherOrder,
            Finding::Order | Finding::Unknown => Standing::Undecided,
        };
        finding != Finding::NoOrder
    }

    pub(super) fn is_undecided(&self) -> bool {
        self.standing == Standing::Undecided
    }

    /// Turns a request and its reply into a [`Call`]: what any order has to explain.
    fn record(&mut self, id: RequestId, verdict: Verdict, fits_commit_order: bool) {
        let Some(request) = self.open.remove(&id) else { return };
        let Some((invoked, operation)) = request else {
            // The request is from an earlier run. If the commit order does not explain its
            // payment, money has moved by an unknown amount.
            self.has_gap |= !fits_commit_order && matches!(verdict, Verdict::Committed { .. });
            return self.fold_all();
        };
        let effect = match verdict {
            Verdict::Committed { .. } => payment(operation),
            Verdict::Balance { committed, .. } => Some(Effect::Sees(committed)),
            // A refusal moves nothing, but reveals the balance, which must be too low.
            Verdict::Refused { refusal: Refusal::InsufficientFunds { balance }, .. } => {
                match operation {
                    Operation::Transfer { amount, .. } if amount > balance => {
                        Some(Effect::Sees(balance))
                    }
                    _ => Some(Effect::Impossible),
                }
            }
            Verdict::Invalid { .. } => None,
            // The client has no outcome, so the transfer may take effect at any time, or never.
            Verdict::Stale { .. } | Verdict::Busy => {
                self.abandoned.extend(unanswered(id, invoked, operation));
                self.has_gap |= self.abandoned.len() > ABANDONED_MAX;
                return self.abandoned.truncate(ABANDONED_MAX);
            }
        };
        if let Some(effect) = effect {
            let returned = self.tick();
            self.window.push(Call { account: id.client.account(), invoked, returned, effect });
        }
    }

    /// Searches for an order of the recent replies, and of the transfers that have none.
    fn search(&self, fits_commit_order: bool) -> Finding {
        if self.has_gap || self.open.values().any(Option::is_none) {
            return Finding::Unknown;
        }
        let open = self.open.iter().filter_map(|(id, request)| {
            let (invoked, operation) = (*request)?;
            unanswered(*id, invoked, operation)
        });
        let unanswered: Vec<Call> = self.abandoned.iter().copied().chain(open).collect();
        // A full search that has once been inconclusive is costly to repeat. So it is repeated only
        // for a reply that the commit order does not explain.
        let skips_full_search = self.is_undecided() && fits_commit_order;
        let finding =
            if skips_full_search { Finding::Unknown } else { self.window.search_all(&unanswered) };
        match finding {
            Finding::Unknown if self.window.refutes_latest(&unanswered) => Finding::NoOrder,
            finding => finding,
        }
    }

    /// Stops checking the replies to everything that was requested so far.
    fn fold_all(&mut self) {
        let now = self.tick();
        self.window.fold_until(now);
    }

    fn tick(&mut self) -> u64 {
        self.clock += 1;
        self.clock
    }
}

fn payment(operation: Operation) -> Option<Effect> {
    let Operation::Transfer { to, amount } = operation else { return None };
    Some(Effect::Pays { to, amount, needs_funds: true })
}

/// Returns the call of a transfer without a reply. An unanswered balance check constrains nothing.
fn unanswered(id: RequestId, invoked: u64, operation: Operation) -> Option<Call> {
    let account = id.client.account();
    payment(operation).map(|effect| Call { account, invoked, returned: NEVER, effect })
}
