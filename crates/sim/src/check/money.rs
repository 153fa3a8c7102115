//! Checks the money by re-executing the committed chain: Conservation of Money, No Overdraft,
//! Replica Agreement, True Snapshot, and part of Exactly Once.
//!
//! [`Replay`] is a second, independent bank. It executes each committed block, and the outcomes,
//! state roots, balances and snapshots of the real servers must equal its own.
//!
//! A client *acknowledges* its replies by naming its lowest unanswered sequence number in each
//! transfer.

use super::Property::{
    Conservation, ExactlyOnce, NoOverdraft, ReplicaAgreement, TrueSnapshot, ValidChain,
};
use super::committed::{Balances, Committed};
use super::violations::Violations;
use raftbank_bank::bank::{Ledger, Outcome, Recorded, Refusal, RequestId, Session, Transaction};
use raftbank_bank::base::{AccountId, ClientId, Hash, Index, Map, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Checkpoint;
use sha2::{Digest, Sha256};

/// An independent implementation of the bank, which re-executes the committed chain: a transfer is
/// paid if the funds suffice, and at most once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Replay {
    balances: Map<AccountId, u128>,
    /// The sum of the opening balances.
    total: u128,
    /// The index at which each request took effect, by client and sequence number. Covers the kept
    /// blocks, and older requests that may still be retried.
    indexes: Map<ClientId, Map<u64, Index>>,
    /// Each client's expected session.
    sessions: Map<AccountId, ModelSession>,
    /// Whether the bank itself keeps sessions. If not, it pays a duplicate again, and its state
    /// root covers only the balances.
    has_sessions: bool,
    /// Whether a block recorded a wrong outcome or a duplicate, so that later state roots cannot be
    /// checked.
    has_diverged: bool,
}

/// The checkers' model of a session: the outcomes that a client may still ask for (dissertation
/// §6.3).
#[derive(Clone, Debug, PartialEq, Eq)]
struct ModelSession {
    /// The client has acknowledged all sequence numbers below this one.
    answered_below: u64,
    outcomes: Map<u64, Recorded>,
}

impl Replay {
    pub(super) fn new(opening: &Ledger) -> Self {
        let balances = opening.balances().iter();
        let balances: Map<_, _> =
            balances.map(|(account, balance)| (*account, u128::from(*balance))).collect();
        let total = balances.values().sum();
        let sessions = balances.keys().map(|account| (*account, ModelSession::new())).collect();
        let has_sessions = !model_sessions(opening).is_empty();
        Self { balances, total, indexes: Map::new(), sessions, has_sessions, has_diverged: false }
    }

    /// Continues from the ledger of a snapshot from an earlier run, trusting its sessions.
    pub(super) fn adopt(&mut self, ledger: &Ledger) {
        let balances = ledger.balances().iter();
        self.balances = balances.map(|(account, held)| (*account, u128::from(*held))).collect();
        for (id, recorded) in remembered(ledger) {
            self.indexes.entry(id.client).or_default().insert(id.seq, recorded.height);
        }
        if self.has_sessions {
            self.sessions = model_sessions(ledger);
        }
    }

    /// Returns the index at which a request first took effect.
    pub(super) fn index_of(&self, request: RequestId) -> Option<Index> {
        self.indexes.get(&request.client)?.get(&request.seq).copied()
    }

    /// Records the index of a request, unless an earlier one is known.
    pub(super) fn took_effect(&mut self, request: RequestId, height: Index) {
        self.indexes.entry(request.client).or_default().entry(request.seq).or_insert(height);
    }

    /// Returns whether the client has acknowledged the reply to this request.
    pub(super) fn is_acknowledged(&self, request: RequestId) -> bool {
        let session = self.sessions.get(&request.client.account());
        session.is_some_and(|session| request.seq < session.answered_below)
    }

    /// Drops the indexes of acknowledged requests up to a block that has left the kept window.
    pub(super) fn forget(&mut self, block: &Block) {
        for transaction in &block.body().transactions {
            let client = transaction.id.client;
            let Some(indexes) = self.indexes.get(&client) else { continue };
            let kept = indexes.iter().find(|(seq, at)| {
                **at > block.height() || !self.is_acknowledged(RequestId { client, seq: **seq })
            });
            let first_kept = kept.map_or(u64::MAX, |(seq, _)| *seq);
            self.indexes.entry(client).or_default().forget_below(&first_kept);
        }
    }

    /// Returns the current balances.
    pub(super) fn balances(&self) -> Balances {
        let balances = self.balances.iter();
        balances.map(|(id, balance)| (*id, u64::try_from(*balance).unwrap_or(u64::MAX))).collect()
    }

    /// Executes the block at an index, and checks its recorded outcomes and state root.
    pub(super) fn execute(&mut self, violations: &mut Violations, height: Index, block: &Block) {
        for (transaction, stated) in block.receipts() {
            let id = transaction.id;
            let previous = self.index_of(id);
            // An acknowledged sequence number must never take effect again, whatever it was used
            // for. That concerns one chain alone, so no lie excuses it (`false`).
            let is_new = previous.is_none() && !self.is_acknowledged(id);
            violations.check_with_excuse(ExactlyOnce, is_new, false, || match previous {
                Some(previous) => {
                    format!("{id} takes effect in block {previous}, and again in block {height}")
                }
                None => format!(
                    "{id} takes effect in block {height}, after its client had acknowledged the \
                     reply"
                ),
            });

            // A bank with sessions should have skipped the duplicate, so the model does.
            if !is_new && self.has_sessions {
                self.has_diverged = true;
                continue;
            }

            // The outcome that the block records must be the one that the balances dictate.
            self.took_effect(id, height);
            let outcome = self.pay(transaction);
            self.has_diverged |= outcome != Ok(stated);
            self.remember(transaction, Recorded { height, outcome: stated });
            violations.check(NoOverdraft, outcome == Ok(stated), || {
                let right = outcome.map_or_else(str::to_owned, |outcome| outcome.to_string());
                format!(
                    "block {height} records {id}, {transaction}, as {stated}; but on re-execution \
                     it is {right}"
                )
            });
        }

        // After the whole block, no money was made or lost, and the state is the one that it names.
        let sum: u128 = self.balances.values().sum();
        violations.check(Conservation, sum == self.total, || {
            format!("the balances total {sum} at block {height}, not {}", self.total)
        });
        if !self.has_diverged {
            let balances = self.balances.iter().map(|(id, held)| (*id, *held));
            let root = state_root(balances, self.sessions.values().filter(|_| self.has_sessions));
            let stated = block.body().state_root;
            violations.check(ValidChain, root == stated, || {
                let (root, stated) = (root.short(), stated.short());
                format!("{block} has the state root {stated}, but the chain leads to {root}")
            });
        }
    }

    /// Records an outcome in the client's session, and drops the acknowledged ones.
    fn remember(&mut self, transaction: &Transaction, recorded: Recorded) {
        let Transaction { id, lowest_unanswered, .. } = *transaction;
        let Some(session) = self.sessions.get_mut(&transaction.from()) else { return };
        session.answered_below = session.answered_below.max(lowest_unanswered);
        session.outcomes.insert(id.seq, recorded);
        session.outcomes.forget_below(&session.answered_below);
    }

    /// Executes a transfer, or describes why it is invalid.
    fn pay(&mut self, transaction: &Transaction) -> Result<Outcome, &'static str> {
        let Transaction { to, amount, .. } = *transaction;
        let from = transaction.from();
        let held = *self.balances.get(&from).ok_or("from an unknown account")?;
        if !self.balances.contains_key(&to) {
            return Err("to an unknown account");
        }
        if from == to {
            return Err("a payment to oneself");
        }
        if amount == 0 {
            return Err("a payment of zero");
        }
        let Some(left) = held.checked_sub(u128::from(amount)) else {
            let balance = u64::try_from(held).unwrap_or(u64::MAX);
            return Ok(Outcome::Refused(Refusal::InsufficientFunds { balance }));
        };
        self.balances.insert(from, left);
        *self.balances.get_mut(&to).expect("the receiver was just found") += u128::from(amount);
        Ok(Outcome::Applied)
    }
}

impl ModelSession {
    /// Creates an empty session. Sequence numbers start at 1.
    fn new() -> Self {
        Self { answered_below: 1, outcomes: Map::new() }
    }
}

/// Computes the state root independently. It hashes the number of accounts, each account with its
/// balance, then each session: `answered_below`, the number of outcomes, and each outcome with its
/// sequence number and index. All numbers take eight bytes.
fn state_root<'a>(
    balances: impl ExactSizeIterator<Item = (AccountId, u128)>,
    sessions: impl Iterator<Item = &'a ModelSession>,
) -> Hash {
    let mut digest = Sha256::new();
    let mut number = |number: u64| digest.update(number.to_le_bytes());
    number(balances.len() as u64);
    for (account, balance) in balances {
        number(account.number().into());
        number(u64::try_from(balance).unwrap_or(u64::MAX));
    }
    for ModelSession { answered_below, outcomes } in sessions {
        number(*answered_below);
        number(outcomes.len() as u64);
        for (seq, Recorded { height, outcome }) in outcomes {
            let (kind, balance) = match outcome {
                Outcome::Applied => (0, 0),
                Outcome::Refused(Refusal::InsufficientFunds { balance }) => (1, *balance),
            };
            [*seq, height.0, kind, balance].into_iter().for_each(&mut number);
        }
    }
    Hash(digest.finalize().into())
}

/// Converts a ledger's sessions to the checkers' model.
fn model_sessions(ledger: &Ledger) -> Map<AccountId, ModelSession> {
    let sessions = ClientId::first(u8::MAX).filter_map(|id| Some((id, ledger.session(id)?)));
    let to_model = |session: &Session| ModelSession {
        answered_below: session.answered_below(),
        outcomes: session.recorded().clone(),
    };
    sessions.map(|(id, session)| (id.account(), to_model(session))).collect()
}

/// Returns the outcomes in a ledger's sessions.
pub(super) fn remembered(ledger: &Ledger) -> impl Iterator<Item = (RequestId, Recorded)> + '_ {
    let sessions = ClientId::first(u8::MAX).filter_map(|id| Some((id, ledger.session(id)?)));
    sessions.flat_map(|(client, session)| {
        let recorded = session.recorded().iter();
        recorded.map(move |(seq, recorded)| (RequestId { client, seq: *seq }, *recorded))
    })
}

/// Checks that a snapshot's block, ledger and membership match the committed chain at its index.
pub(super) fn snapshot(
    violations: &mut Violations,
    committed: &Committed,
    server: ServerId,
    checkpoint: &Checkpoint,
) {
    let height = checkpoint.height();
    // Blocks below the kept window are unknown.
    if height < committed.base() {
        return;
    }

    // Each part is compared on its own, so that a violation can say which is wrong.
    let is_block = committed.block(height).is_some_and(|agreed| *agreed == checkpoint.block);
    let held = checkpoint.ledger.balances().iter().map(|(account, held)| (*account, *held));
    let expected = committed.balances_at(height);
    let is_ledger = expected.is_some_and(|expected| expected.iter().copied().eq(held));
    let balances = checkpoint.ledger.balances().iter();
    let root = state_root(
        balances.map(|(account, held)| (*account, u128::from(*held))),
        model_sessions(&checkpoint.ledger).values(),
    );
    let has_root = committed.replay().has_diverged || root == checkpoint.block.body().state_root;
    let has_members = committed.membership_at(height) == Some(&checkpoint.membership);
    violations.check(TrueSnapshot, is_block && is_ledger && has_root && has_members, || {
        let why = match (committed.block(height), is_block) {
            (None, _) => "that block is not committed",
            (Some(_), false) => "another block is committed there",
            (Some(_), true) if !is_ledger => "the committed chain leads to other balances there",
            (Some(_), true) if !has_root => "its ledger does not match its block's state root",
            (Some(_), true) => "the committed chain has a different membership there",
        };
        format!("{server} has a snapshot at index {height}, but {why}")
    });
}

/// Checks the balances that a server reports after applying a block.
pub(super) fn applied(
    violations: &mut Violations,
    committed: &Committed,
    server: ServerId,
    block: &Block,
    balances: &[(AccountId, u64)],
) {
    let height = block.height();
    let sum: u128 = balances.iter().map(|(_, balance)| u128::from(*balance)).sum();
    let total = committed.replay().total;
    violations.check(Conservation, sum == total, || {
        format!("{server} has {sum} in all accounts at block {height}, not {total}")
    });
    // If it applied a different block, State Machine Safety already reports that, and comparing
    // balances would add nothing.
    if committed.block(height).is_none_or(|agreed| agreed.hash() != block.hash()) {
        return;
    }
    let Some(expected) = committed.balances_at(height) else { return };
    violations.check(ReplicaAgreement, **expected == *balances, || {
        let shown = |balances: &[(AccountId, u64)]| {
            let each: Vec<_> = balances.iter().map(|(id, held)| format!("{id} {held}")).collect();
            each.join(", ")
        };
        let (found, expected) = (shown(balances), shown(expected));
        format!("{server} has {found} at block {height}, but the chain leads to {expected}")
    });
}
