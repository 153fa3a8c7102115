//! The Chain view's table of account balances after a given block.

use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::MainChain;
use crate::model::tamper::Tampering;
use raftbank_bank::bank::Outcome;
use raftbank_bank::base::{AccountId, Index, Map};
use raftbank_bank::chain::Block;

/// Balances after a block: one row for the agreed chain, and one for a disk that is being edited.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Balances {
    pub height: u64,
    pub accounts: Vec<AccountId>,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    /// The row's heading, such as `On S5's disk`.
    pub name: String,
    /// Each balance, and whether it differs from the agreed one. There are none if one is negative.
    pub balances: Vec<(u64, bool)>,
    pub total: u64,
}

/// Computes the balances after block `index`, or after the last committed block. The table is empty
/// if the block is pruned or no server is up.
pub(crate) fn after(
    logs: &Logs,
    index: Option<Index>,
    committed: Index,
    edit: Option<&Tampering>,
) -> Balances {
    let index = index.unwrap_or(committed);
    let Some(agreed) = agreed_after(&MainChain::agreed(logs), index) else {
        return Balances { height: index.0, ..Balances::default() };
    };
    let name = if index <= committed { "Agreed" } else { "If committed" };
    let edited = edit.and_then(|edit| {
        let name = format!("On {}’s disk", edit.server);
        let claimed = edited_after(logs, edit, index)?.into_iter();
        let valid = claimed.map(|(account, held)| Some((account, u64::try_from(held).ok()?)));
        Some(match valid.collect() {
            Some(balances) => row(name, &balances, &agreed),
            None => Row { name, balances: Vec::new(), total: edit.ledger_before().total() },
        })
    });
    Balances {
        height: index.0,
        accounts: agreed.keys().copied().collect(),
        rows: std::iter::once(row(name.to_owned(), &agreed, &agreed)).chain(edited).collect(),
    }
}

fn row(name: String, balances: &Map<AccountId, u64>, agreed: &Map<AccountId, u64>) -> Row {
    let each =
        balances.iter().map(|(account, amount)| (*amount, agreed.get(account) != Some(amount)));
    Row { name, balances: each.collect(), total: balances.values().sum() }
}

/// Starts from a server's applied state, and reverts or applies blocks until it reaches `index`.
fn agreed_after(main: &MainChain, index: Index) -> Option<Map<AccountId, u64>> {
    let server = main.server()?;
    let applied = server.applied();
    let mut balances = server.committed_ledger().balances().clone();
    for later in (index.0 + 1..=applied.0).rev() {
        apply_payments(&mut balances, &main.block(Index(later))?, true);
    }
    for next in applied.0 + 1..=index.0 {
        apply_payments(&mut balances, &main.block(Index(next))?, false);
    }
    Some(balances)
}

/// Applies a block's successful payments, or reverts them.
fn apply_payments(balances: &mut Map<AccountId, u64>, block: &Block, revert: bool) {
    for (payment, _) in block.receipts().filter(|(_, outcome)| *outcome == Outcome::Applied) {
        let (from, to) = (payment.from(), payment.to);
        let (less, more) = if revert { (to, from) } else { (from, to) };
        // With rules switched off, an account may have paid more than it had.
        for (account, change) in [(less, payment.amount.wrapping_neg()), (more, payment.amount)] {
            if let Some(balance) = balances.get_mut(&account) {
                *balance = balance.wrapping_add(change);
            }
        }
    }
}

/// Computes the balances on the edited disk, or `None` for a block before the edited one.
fn edited_after(logs: &Logs, edit: &Tampering, index: Index) -> Option<Map<AccountId, i128>> {
    if index < edit.height() {
        return None;
    }
    let links = edit.links(logs);
    let blocks = links.iter().map(|(block, _)| block).filter(|block| block.height() <= index);
    Some(edit.claimed_balances(blocks))
}
