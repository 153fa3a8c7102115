//! Reads one client's balance and recent activity from the committed chain and its own requests.

use crate::model::standing::BankChain;
use raftbank_bank::bank::{MAX_OUTSTANDING, Operation, Request, RequestId, Verdict, refusals};
use raftbank_bank::base::{AccountId, ClientId, Index, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{Client, RequestState, Status};
use raftbank_sim::sim::Simulation;

/// Maximum number of blocks searched for a client's payments.
const BLOCKS_MAX: usize = 1024;

/// Length of the longest chain that is searched to tell that a balance is still the opening one.
const OPENING_BLOCKS_MAX: u64 = 32;

/// One client's account at the simulation's current moment.
pub(crate) struct Account<'a> {
    pub id: ClientId,
    /// The committed balance, unless no server can tell it.
    pub balance: Option<u64>,
    /// The balance on the originally committed chain, if the servers have diverged from that chain,
    /// until the client's next payment.
    pub was: Option<u64>,
    pub(super) simulation: &'a Simulation,
    chain: BankChain<'a>,
    /// The client's pending and recently answered requests, by sequence number.
    pub(super) requests: Vec<&'a RequestState>,
}

/// A payment in a committed block.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Payment {
    /// The request, which names the payer.
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
    /// The index and term of its block.
    pub index: Index,
    pub term: u64,
    /// The reason, if the block records it as refused.
    pub refusal: Option<&'static str>,
}

/// A completed request that concerns a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Payment(Payment),
    /// The answer to a balance check, and the index at which it was read.
    Balance {
        id: RequestId,
        balance: u64,
        index: Index,
    },
    /// A request that a server refused without a block.
    Rejected {
        request: Request,
        reason: &'static str,
    },
    /// A request whose reply does not tell its outcome.
    Unknown(Request),
}

impl Payment {
    /// Whether this is the payment that a request asks for, and not just one with its number.
    pub(crate) fn is_for(&self, request: &Request) -> bool {
        let operation = Operation::Transfer { to: self.to, amount: self.amount };
        self.id == request.id && operation == request.operation
    }
}

impl Activity {
    pub(crate) fn id(&self) -> RequestId {
        match self {
            Self::Payment(Payment { id, .. }) | Self::Balance { id, .. } => *id,
            Self::Rejected { request, .. } | Self::Unknown(request) => request.id,
        }
    }

    /// Returns an answer that no block records, with its time.
    fn off_chain(state: &RequestState) -> Option<(Time, Self)> {
        let Status::Done { verdict, at } = state.status else { return None };
        let request = state.request;
        let activity = match verdict {
            Verdict::Committed { .. } | Verdict::Refused { .. } => return None,
            Verdict::Balance { committed, height, .. } => {
                Self::Balance { id: request.id, balance: committed, index: height }
            }
            Verdict::Stale { .. } => Self::Unknown(request),
            _ => Self::Rejected { request, reason: refusals::of_verdict(verdict)? },
        };
        Some((at, activity))
    }
}

impl<'a> Account<'a> {
    /// Reads an account from the committed chain. If the servers report a different committed
    /// chain, which violates an invariant, it follows theirs and keeps the original balance.
    pub(crate) fn of(simulation: &'a Simulation, id: ClientId) -> Self {
        let chain = BankChain::of(simulation);
        let committed = chain.observed();
        let original = |index| committed.balance_at(id.account(), index);
        let account = Self {
            id,
            balance: chain.balance(id.account()),
            was: None,
            simulation,
            chain,
            requests: simulation.world().client(id).map(Client::requests).unwrap_or_default(),
        };

        // After a later payment, the difference between the two balances is no longer the loss.
        let was = chain
            .diverged()
            .and_then(|server| original(server.applied().min(committed.height())))
            .filter(|was| Some(*was) != account.balance)
            .filter(|_| {
                account.payments().next().is_none_or(|last| last.index <= committed.height())
            });
        Self { was, ..account }
    }

    /// Returns the index of the block that the balance is from, or `None` for the opening balance.
    pub(crate) fn as_of(&self) -> Option<Index> {
        let top = self.chain.height();
        // The balance is known to be the opening one only if all blocks were searched, and none has
        // a payment that concerns the client.
        let is_whole = || top == Index::ZERO || self.blocks().any(|block| block.height().0 == 1);
        let is_untouched =
            top.0 <= OPENING_BLOCKS_MAX && self.payments().next().is_none() && is_whole();
        (!is_untouched).then_some(top)
    }

    /// Returns the committed blocks that are still known, newest first.
    pub(super) fn blocks(&self) -> impl Iterator<Item = &'a Block> + use<'a> {
        self.chain.blocks().take(BLOCKS_MAX)
    }

    /// Returns the client's payments and those that it received, newest first.
    pub(crate) fn payments(&self) -> impl Iterator<Item = Payment> + use<'a> {
        let id = self.id;
        self.blocks().flat_map(move |block| {
            let body = block.body();
            let all = body.transactions.iter().zip(&body.outcomes).rev();
            all.filter_map(move |(transaction, outcome)| {
                let refusal = refusals::of_outcome(*outcome);
                let is_received = transaction.to == id.account() && refusal.is_none();
                (transaction.id.client == id || is_received).then(|| Payment {
                    id: transaction.id,
                    to: transaction.to,
                    amount: transaction.amount,
                    index: block.height(),
                    term: block.term().0,
                    refusal,
                })
            })
        })
    }

    /// Returns the requests that are neither answered nor committed, oldest first.
    pub(crate) fn pending(&self) -> Vec<&'a RequestState> {
        let mut pending = self.requests.clone();
        pending.retain(|state| state.status == Status::Pending);
        let Some(oldest) = pending.first().map(|state| state.request.id.seq) else {
            return pending;
        };
        // Remove the requests that are committed although their reply has not arrived. A client's
        // unanswered requests lie within `MAX_OUTSTANDING` sequence numbers, so the search can stop
        // at a payment that is this much older than the oldest of them.
        let own = self.payments().filter(|payment| payment.id.client == self.id);
        let is_recent = |payment: &Payment| payment.id.seq.saturating_add(MAX_OUTSTANDING) > oldest;
        for payment in own.take_while(is_recent) {
            pending.retain(|state| !payment.is_for(&state.request));
        }
        pending
    }

    /// Returns the latest `count` completed requests, newest first.
    pub(crate) fn activity(&self, count: usize) -> Vec<Activity> {
        let answers = self.requests.iter().filter_map(|state| Activity::off_chain(state));
        let mut answers: Vec<(Time, Activity)> = answers.collect();
        answers.sort_by_key(|(at, _)| *at);

        // Merge two lists, newest first: the chain's payments, and the answers that no block
        // records.
        let mut payments = self.payments().peekable();
        let next = || {
            let is_newer = |payment: &Payment| {
                answers.last().is_none_or(|(at, _)| self.is_answered_after(payment, *at))
            };
            let payment = payments.next_if(is_newer).map(Activity::Payment);
            payment.or_else(|| answers.pop().map(|(_, answer)| answer))
        };
        std::iter::from_fn(next).take(count).collect()
    }

    /// Whether a payment was answered after a time, or is still pending. A request that its client
    /// has forgotten counts as answered earlier, since clients forget their oldest requests first.
    fn is_answered_after(&self, payment: &Payment, time: Time) -> bool {
        let state = self.request(payment.id).filter(|state| payment.is_for(&state.request));
        state.is_some_and(|state| !matches!(state.status, Status::Done { at, .. } if at <= time))
    }

    /// Whether the payer remembers a different request by this payment's number.
    pub(crate) fn is_number_reused(&self, payment: &Payment) -> bool {
        self.request(payment.id).is_some_and(|state| !payment.is_for(&state.request))
    }

    /// Returns a request of any client, if that client remembers it.
    pub(crate) fn request(&self, id: RequestId) -> Option<&'a RequestState> {
        let requests = self.simulation.world().client(id.client)?.requests();
        requests.into_iter().find(|state| state.request.id == id)
    }
}
