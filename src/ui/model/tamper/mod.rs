//! Tampering: the user edits an amount in a block on a server's disk, sees which checks fail, and
//! may mine the chain again to hide the edit.
//!
//! Nothing is written until the user asks, and a write can be undone. The
//! [`inspector`](crate::ui::features::inspector) describes the edit, the
//! [`chain`](crate::ui::features::workspace::chain) view draws it, and the runtime's `tamper`
//! module executes the commands.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::bank::{Ledger, Transaction};
use crate::base::{ClientId, Index, ServerId};
use crate::chain::{Block, forge};
use crate::disk::Disk;
use crate::disk::layout::ServerKey;
use crate::sim::{Action, World};
use crate::ui::model::queries::logs::{Log, Logs};
use crate::ui::text::input;

/// The limit on the expected number of hashes for mining again. More would take minutes.
const ATTEMPTS_MAX: u64 = 1 << 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TamperCommand {
    /// Starts editing a server's block.
    Begin(ServerId, Index),
    /// Sets the amount, as typed, of the block's payment at this index.
    Amount(usize, String),
    /// Mines the edited block and all later ones again.
    Mine,
    /// Writes the changed blocks to the disk. A running server is crashed first.
    Write,
    /// Discards the edit, and restores the disk if it was written.
    Undo,
}

/// An edit of one stored block that is in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tampering {
    pub server: ServerId,
    /// The block before the edit.
    pub original: Block,
    /// Its parent block, and the ledger after that parent.
    pub before: (Block, Ledger),
    /// The amount of each payment, as typed.
    pub amounts: Vec<String>,
    /// The blocks that were mined again, starting with the edited one.
    pub mined: Vec<Block>,
    /// The total number of blocks to mine, while mining is in progress.
    pub mining: Option<usize>,
    /// The actions that restore the disk. Empty until the edit is written.
    pub restore: Vec<Action>,
}

/// The differences between a tampered copy of the chain and the real one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TamperedCopy {
    pub server: ServerId,
    /// The blocks that were changed, or no longer fit their parent.
    pub blocks: Vec<Index>,
    /// The balances according to the copy, for the clients whose real balance is another.
    pub balances: Vec<(ClientId, u64)>,
}

/// The status of a block in the edited chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockStatus {
    /// Its parent hash matches.
    Fits,
    /// The block was edited, so its hash no longer meets the difficulty.
    Changed,
    MinedAgain,
    /// Its parent hash matches no block any more.
    ParentGone,
    /// A descendant of the block at this index, which has lost its parent.
    After(u64),
}

impl Tampering {
    /// Starts editing a block. Returns `None` unless it has a payment and the server still has its
    /// parent.
    pub fn begin(world: &World, server: ServerId, index: Index) -> Option<Self> {
        let logs = Logs::of(world);
        let log = logs.get(server)?;
        let original = logs.at(log, index).block().filter(|_| index > log.base)?;
        let amounts = original.body().transactions.iter().map(|it| it.amount.to_string());
        let amounts: Vec<String> = amounts.collect();
        (!amounts.is_empty()).then_some(())?;
        let before = state_at(world, &logs, log, index.previous()?)?;
        let (mined, mining, restore) = (Vec::new(), None, Vec::new());
        Some(Self { server, original, before, amounts, mined, mining, restore })
    }

    pub fn height(&self) -> Index {
        self.original.height()
    }

    pub fn is_written(&self) -> bool {
        !self.restore.is_empty()
    }

    /// Returns the original payments, each with its new amount or the error in the typed text.
    pub fn payments(&self) -> impl Iterator<Item = (&Transaction, Result<u64, String>)> {
        let amounts = self.amounts.iter().map(|typed| input::amount(typed));
        self.original.body().transactions.iter().zip(amounts)
    }

    /// Returns the block with its new amounts and nothing else changed. Returns `None` if no amount
    /// has changed or one is invalid.
    pub fn edited(&self) -> Option<Block> {
        let mut block = self.original.clone();
        for (position, (payment, amount)) in self.payments().enumerate() {
            let changed = Transaction { amount: amount.ok()?, ..*payment };
            if changed != *payment {
                block = forge::edit(&block, position, changed);
            }
        }
        (block.body() != self.original.body()).then_some(block)
    }

    /// Returns the blocks that a write puts on the disk.
    pub fn changed(&self) -> Vec<Block> {
        if self.mined.is_empty() { self.edited().into_iter().collect() } else { self.mined.clone() }
    }

    /// Returns the blocks from the edited one to the tip, each with its status.
    pub fn links(&self, logs: &Logs) -> Vec<(Block, BlockStatus)> {
        let changed = self.changed();
        let Some(log) = logs.get(self.server).filter(|_| !changed.is_empty()) else {
            return Vec::new();
        };
        let is_mined = !self.mined.is_empty();
        let state = if is_mined { BlockStatus::MinedAgain } else { BlockStatus::Changed };
        let mut parent =
            forge::recompute_body_root(changed.last().unwrap_or(&self.original)).hash();
        let mut links: Vec<(Block, BlockStatus)> =
            changed.into_iter().map(|it| (it, state)).collect();
        let mut gone = None;
        for index in self.height().0 + links.len() as u64..=log.last.0 {
            let Some(block) = logs.at(log, Index(index)).block() else { break };
            let link = match gone {
                Some(first) => BlockStatus::After(first),
                None if block.header().parent == parent => BlockStatus::Fits,
                None => {
                    gone = Some(index);
                    BlockStatus::ParentGone
                }
            };
            parent = block.hash();
            links.push((block, link));
        }
        links
    }

    /// Returns the expected number of hashes needed to mine this many blocks.
    pub fn attempts(&self, blocks: usize) -> u64 {
        (blocks as u64).saturating_mul(1 << self.original.header().difficulty)
    }

    /// Returns the blocks to mine again, unless that would exceed [`ATTEMPTS_MAX`].
    pub fn to_mine(&self, logs: &Logs) -> Option<Vec<Block>> {
        let mut blocks: Vec<Block> = vec![self.edited()?];
        let log = logs.get(self.server)?;
        let after = (self.height().0 + 1..=log.last.0).map(Index);
        blocks.extend(after.map_while(|index| logs.at(log, index).block()));
        (self.attempts(blocks.len()) <= ATTEMPTS_MAX).then_some(blocks)
    }

    /// Returns the actions that write the changed blocks to the disk, and those that undo them.
    pub fn writes(&self, world: &World) -> (Vec<Action>, Vec<Action>) {
        let (server, disk) = (self.server, world.node(self.server).map(|node| node.disk()));
        let write = |block: &Block| {
            let key = ServerKey::Block(block.height()).to_string();
            let before = disk.and_then(|disk| disk.read(&key).ok().flatten());
            let before = before.map(|text| text.to_string());
            let write = |value| Action::Edit { server, key: key.clone(), value };
            (write(Some(block.text().to_string())), write(before))
        };
        self.changed().iter().map(write).unzip()
    }
}

/// Returns the block at an index and the ledger after it, by executing the log from its start.
fn state_at(world: &World, logs: &Logs, log: &Log, index: Index) -> Option<(Block, Ledger)> {
    let (mut block, mut ledger) = log.beginning(world);
    for at in log.base.0 + 1..=index.0 {
        block = logs.at(log, Index(at)).block()?;
        execute(&mut ledger, &block);
    }
    Some((block, ledger))
}

/// Executes a block's transactions. Invalid ones are skipped.
pub fn execute(ledger: &mut Ledger, block: &Block) {
    for transaction in &block.body().transactions {
        let _ = ledger.execute(transaction, block.height());
    }
}
