//! Runs the checks that could catch a block that the user has tampered with: proof of work, parent
//! hashes, funds, balances, signatures, and the other servers' copies. Each is called a *defence*.

use crate::features::chain_strip::hash::{ShortHash, requirement};
use crate::model::standing::logs::Logs;
use crate::model::tamper::{BlockStatus, Tampering};
use raftbank_bank::bank::{Outcome, Transaction};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_bank::chain::{Block, BlockError, verify};
use raftbank_sim::sim::view::Log;
use raftbank_text::{list, plural};

/// The result of one check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Defence {
    pub name: String,
    pub verdict: Verdict,
    /// The values that were compared. Hashes are between backticks.
    pub evidence: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// Nothing was changed, so there is nothing to catch.
    Untested,
    Catches,
    /// The edit gets past the check unnoticed.
    Passed,
    /// This bank lacks the defence: signatures are off, or no other server has the block.
    Absent,
}

/// A payment of the edited block: its position, the original, and the edited one.
pub(crate) struct Change {
    position: usize,
    pub before: Transaction,
    pub after: Transaction,
}

impl Change {
    /// Returns the first changed payment. If there is none, the chosen one stands in for it.
    pub(crate) fn of(edit: &Tampering) -> Option<Self> {
        let changes = edit.payments().enumerate().map(|(position, (before, amount))| {
            let after = Transaction { amount: amount.unwrap_or(before.amount), ..*before };
            Self { position, before: *before, after }
        });
        changes.min_by_key(|change| (change.before == change.after, change.position != edit.chosen))
    }
}

/// Runs all checks on the tampered copy. `links` holds its blocks from the edited one to the tip,
/// and is empty while the edit changes nothing.
pub(crate) fn all(logs: &Logs, edit: &Tampering, links: &[(Block, BlockStatus)]) -> Vec<Defence> {
    let block = links.first().map_or(&edit.original, |(block, _)| block);
    let mut defences = vec![proof_of_work(block), parent_hash(block, links)];
    if let Some(change) = Change::of(edit) {
        defences.extend(funds(logs, edit, &change));
        defences.extend(recorded_balances(edit, block));
        defences.push(signature(logs, edit, &change));
        defences.extend(leaders_signature(logs, edit, block));
        defences.push(other_copies(logs, edit, &change));
    }
    for defence in &mut defences {
        if links.is_empty() && defence.verdict != Verdict::Absent {
            defence.verdict = Verdict::Untested;
        }
    }
    defences
}

fn defence(name: &str, is_caught: bool, evidence: String) -> Defence {
    let verdict = if is_caught { Verdict::Catches } else { Verdict::Passed };
    Defence { name: name.to_owned(), verdict, evidence }
}

fn absent(name: &str, evidence: &str) -> Defence {
    Defence { name: name.to_owned(), verdict: Verdict::Absent, evidence: evidence.to_owned() }
}

/// Checks that the block's hash still meets the difficulty.
fn proof_of_work(block: &Block) -> Defence {
    let (name, difficulty) = ("Proof of work", block.header().difficulty);
    let Some(start) = requirement(difficulty) else {
        return absent(name, "At difficulty 0, any hash will do.");
    };
    let is_caught = block.work_bits() < u32::from(difficulty);
    let verb = if is_caught { "does not start" } else { "starts" };
    let hash = ShortHash::new(block.hash(), difficulty);
    defence(name, is_caught, format!("The hash `{hash}` {verb} with {start}."))
}

/// Checks that each later block still names the hash of the one before it.
fn parent_hash(block: &Block, links: &[(Block, BlockStatus)]) -> Defence {
    let orphan = links.iter().find(|(_, status)| *status == BlockStatus::ParentGone);
    let evidence = match (orphan, links.len()) {
        (Some((orphan, _)), _) => {
            let parent = ShortHash::new(orphan.header().parent, orphan.header().difficulty);
            format!("Block {}’s parent is still `{parent}`.", orphan.height())
        }
        (None, 0) => "Each block names the hash of the one before it.".to_owned(),
        (None, 1) => format!("No block follows block {} yet.", block.height()),
        (None, _) => "Each block names its parent’s new hash.".to_owned(),
    };
    defence("Parent hash", orphan.is_some(), evidence)
}

/// Checks the payer's signature against the edited payment.
fn signature(logs: &Logs, edit: &Tampering, change: &Change) -> Defence {
    let payer = change.before.id.client;
    let signed = change.before.amount;
    let claimed = change.after.amount;
    let name = format!("{payer}’s signature");
    let signature = edit.original.proof().and_then(|proof| proof.transfers.get(change.position));
    let (Some(keys), Some(signature)) = (&logs.world.setup().keys, signature) else {
        return absent(&name, "Signatures are off in this bank.");
    };
    let is_caught = !keys.verifier.verify(Endpoint::Client(payer), &change.after.text(), signature);
    let but = if is_caught { format!(", not {claimed}") } else { String::new() };
    defence(&name, is_caught, format!("{payer} signed {signed}{but}."))
}

/// Reports an overdraft. Any amount that the payer can afford passes, and needs no row.
fn funds(logs: &Logs, edit: &Tampering, change: &Change) -> Option<Defence> {
    let (payer, amount) = (change.before.from(), change.after.amount);

    // Find the payer's balance just before this payment, after the earlier ones in the same block.
    let mut balance = logs.balance_at(payer, edit.height().previous()?)?;
    let mut receipts = edit.original.receipts();
    for (earlier, outcome) in receipts.by_ref().take(change.position) {
        if outcome == Outcome::Applied && earlier.from() == payer {
            balance = balance.saturating_sub(earlier.amount);
        } else if outcome == Outcome::Applied && earlier.to == payer {
            balance = balance.saturating_add(earlier.amount);
        }
    }
    // A payment that the block records as refused moves no money, whatever its amount.
    let is_overdraft = amount > balance && receipts.next()?.1 == Outcome::Applied;
    is_overdraft.then(|| {
        defence("No overdraft", true, format!("{payer} had only {balance}, not {amount}."))
    })
}

/// Reports balances that do not follow from the payments. It needs a row only if the block gets past
/// its proof of work, because a server checks that first.
fn recorded_balances(edit: &Tampering, block: &Block) -> Option<Defence> {
    let evidence = "The block’s payments no longer lead to them.";
    misstates_balances(edit, block).then(|| defence("The recorded balances", true, evidence.into()))
}

/// Whether this is the edited block, and passes every check until its payments are executed.
pub(super) fn misstates_balances(edit: &Tampering, block: &Block) -> bool {
    let (parent, ledger) = &edit.before;
    ledger.state_root() == parent.body().state_root
        && matches!(
            verify(parent, block, ledger),
            Err(BlockError::StateRoot { .. } | BlockError::Outcome { .. })
        )
}

/// Checks the signature that covers the block's hash, and so everything in it.
fn leaders_signature(logs: &Logs, edit: &Tampering, block: &Block) -> Option<Defence> {
    // Without keys or a signed block, this defence gets no row.
    logs.world.setup().keys.as_ref().and(edit.original.proof())?;
    let short = |block: &Block| ShortHash::new(block.hash(), block.header().difficulty);
    let is_caught = block.hash() != edit.original.hash();
    let but = if is_caught { format!(", not `{}`", short(block)) } else { String::new() };
    let evidence = format!("It signed the hash `{}`{but}.", short(&edit.original));
    Some(defence("The leader’s signature", is_caught, evidence))
}

/// Compares the edit with the other servers' copies of the block, or else with their snapshots.
fn other_copies(logs: &Logs, edit: &Tampering, change: &Change) -> Defence {
    let (name, index) = ("The other servers’ copies", edit.height());
    let others = || logs.all.iter().filter(|log| log.id != edit.server);
    let has_block = |log: &&Log| logs.at(log, index).block().as_ref() == Some(&edit.original);
    let holders: Vec<ServerId> = others().filter(has_block).map(|log| log.id).collect();
    if !holders.is_empty() {
        let still = if change.before == change.after { "" } else { "still " };
        let have = plural(holders.len(), "has", "have");
        let evidence = format!("{} {still}{have} {}.", list(holders), change.before.amount);
        return defence(name, true, evidence);
    }
    let is_agreed = logs.agreed(index).as_ref() == Some(&edit.original);
    let compacted = others().filter(|log| is_agreed && log.base > index).map(|log| log.id);
    match compacted.collect::<Vec<_>>().as_slice() {
        [] => absent(name, "No other server has this block."),
        ids => {
            let have = plural(ids.len(), "has", "have");
            defence(name, true, format!("{} {have} the real balances in a snapshot.", list(ids)))
        }
    }
}

/// Whether no other server has the real block, or a snapshot that stands for it.
pub(super) fn is_last_copy(logs: &Logs, edit: &Tampering) -> bool {
    Change::of(edit)
        .is_some_and(|change| other_copies(logs, edit, &change).verdict == Verdict::Absent)
}
