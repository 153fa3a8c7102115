//! A client's statement: its payments in the order of the chain, each with the balance after it.

use super::{Account, Payment};
use crate::model::standing::logs::Logs;
use raftbank_bank::bank::Request;
use raftbank_bank::base::{ClientId, Index, ServerId};
use raftbank_sim::sim::view::Log;

/// Maximum number of payments listed.
pub(super) const ROWS_MAX: usize = 50;

/// The view model of a statement. Its last balance is the client's committed balance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Statement {
    pub(crate) client: ClientId,
    pub(crate) opening: Opening,
    /// The balance before the first row.
    pub(crate) opening_balance: u64,
    /// The committed payments, oldest first.
    pub(crate) rows: Vec<Row>,
    /// The requests that are not committed yet, oldest first.
    pub(crate) pending: Vec<Request>,
    /// The server whose copy of a block is selected when the user presses the block's number. It is
    /// the one with the highest commit index, preferably the leader.
    pub(crate) server: ServerId,
}

/// The point at which a statement begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Opening {
    Genesis,
    /// A snapshot has replaced the blocks up to this index.
    Snapshot(Index),
    /// There are earlier payments or blocks than the statement has room for.
    Truncated,
}

/// A payment, with the balance after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    pub payment: Payment,
    pub balance: u64,
    /// Whether its id leads to this payment, and not to another request with its number.
    pub has_link: bool,
}

impl Opening {
    /// Returns the label of the opening balance, and a note on what came before it.
    pub(crate) fn words(self) -> (&'static str, Option<String>) {
        let note = match self {
            Self::Genesis => return ("opening balance", None),
            Self::Snapshot(index) => format!("from the snapshot at block {index}"),
            Self::Truncated => "earlier payments are not listed".to_owned(),
        };
        ("balance brought forward", Some(note))
    }
}

impl Account<'_> {
    /// Builds the statement, from the newest snapshot that any server has.
    pub(crate) fn statement(&self) -> Option<Statement> {
        let logs = Logs::of(self.simulation.world());
        let top = self.blocks().next()?.height();
        // A log's `base` is the index of its snapshot.
        let snapshot = logs.all.iter().map(|log| log.base).max().unwrap_or_default().min(top);

        // Go back from the present balance, and undo one payment for each row.
        let mut payments = self.payments().take_while(|payment| payment.index > snapshot);
        let (mut rows, mut balance) = (Vec::new(), self.balance?);
        for payment in payments.by_ref().take(ROWS_MAX) {
            rows.push(Row { payment, balance, has_link: !self.is_number_reused(&payment) });
            balance = match payment.refusal {
                Some(_) => balance,
                None if payment.id.client == self.id => balance.saturating_add(payment.amount),
                None => balance.saturating_sub(payment.amount),
            };
        }

        // The opening balance is the genesis block's or the snapshot's only if no payment was left
        // out.
        let is_whole = (rows.len() < ROWS_MAX || payments.next().is_none())
            && self.blocks().any(|block| block.height() <= snapshot.next());
        rows.reverse();
        let is_leader = |log: &Log| logs.reference.is_some_and(|leader| leader.id() == log.id);
        Some(Statement {
            client: self.id,
            opening: match snapshot {
                _ if !is_whole => Opening::Truncated,
                Index::ZERO => Opening::Genesis,
                index => Opening::Snapshot(index),
            },
            opening_balance: balance,
            rows,
            pending: self.pending().iter().map(|state| state.request).collect(),
            server: logs.all.iter().max_by_key(|log| (log.commit(), is_leader(log)))?.id,
        })
    }
}
