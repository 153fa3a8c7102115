//! Tampering: somebody changes an amount in a block on a server's disk, sees what no longer fits,
//! and may do the work again to hide it.
//!
//! Nothing is written before somebody says so, and what was written can be taken back. The words are
//! in [`inspect`](crate::ui::features::inspector), the edited chain is in [`Chain`](crate::ui::features::workspace::chain), and
//! `runtime::tamper` carries it out.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::bank::{Ledger, Transaction};
use crate::base::{Index, ServerId};
use crate::chain::{Block, forge};
use crate::disk::Disk;
use crate::disk::layout::ServerKey;
use crate::sim::{Action, World};
use crate::ui::model::queries::logs::{Log, Logs};
use crate::ui::text::input;

/// The most attempts that doing the work again may take on average. More, and the page would work
/// for minutes.
const ATTEMPTS_MAX: u64 = 1 << 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TamperCommand {
    /// Takes up the block of a server.
    Begin(ServerId, Index),
    /// Gives a payment of the block another amount, as it was typed.
    Amount(usize, String),
    /// Does the work of the block, and of all after it, again.
    Mine,
    /// Writes the changed blocks to the disk. A server that is up crashes first.
    Write,
    /// Forgets the change, and takes back what was written.
    Undo,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tampering {
    pub server: ServerId,
    /// The block as it was.
    pub original: Block,
    /// The block before it, and the accounts after that one.
    pub before: (Block, Ledger),
    /// The amount of each payment, as it was typed.
    pub amounts: Vec<String>,
    /// The blocks whose work was done again, from the changed one on.
    pub mined: Vec<Block>,
    /// How many blocks are mined again, while that goes on.
    pub mining: Option<usize>,
    /// What takes back what was written. Empty until then.
    pub restore: Vec<Action>,
}

/// How a block on the changed disk stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    /// It follows the one before it.
    Fits,
    /// It was changed, and its work is gone.
    Changed,
    /// Its work was done again.
    MinedAgain,
    /// It names a parent that is there no longer.
    ParentGone,
    /// It follows a block that has lost its parent: the one at this height.
    After(u64),
}

impl Tampering {
    /// Takes up a block, if it holds a payment and its server keeps the block before it.
    pub fn begin(world: &World, server: ServerId, height: Index) -> Option<Self> {
        let logs = Logs::of(world);
        let log = logs.get(server)?;
        let original = logs.at(log, height).block().filter(|_| height > log.base)?;
        let amounts = original.body().transactions.iter().map(|it| it.amount.to_string());
        let amounts: Vec<String> = amounts.collect();
        (!amounts.is_empty()).then_some(())?;
        let before = beginning(world, &logs, log, height.previous()?)?;
        let (mined, mining, restore) = (Vec::new(), None, Vec::new());
        Some(Self { server, original, before, amounts, mined, mining, restore })
    }

    pub fn height(&self) -> Index {
        self.original.height()
    }

    pub fn is_written(&self) -> bool {
        !self.restore.is_empty()
    }

    /// The payments as they were, each with its new amount or with what is wrong with it.
    pub fn payments(&self) -> impl Iterator<Item = (&Transaction, Result<u64, String>)> {
        let amounts = self.amounts.iter().map(|typed| input::amount(typed));
        self.original.body().transactions.iter().zip(amounts)
    }

    /// The block with its new amounts and nothing else changed. Nothing while it is as it was, or
    /// while an amount cannot be read.
    pub fn edited(&self) -> Option<Block> {
        let mut block = self.original.clone();
        for (place, (payment, amount)) in self.payments().enumerate() {
            let changed = Transaction { amount: amount.ok()?, ..*payment };
            if changed != *payment {
                block = forge::edit(&block, place, changed);
            }
        }
        (block.body() != self.original.body()).then_some(block)
    }

    /// The changed blocks as they stand on the disk, or would.
    pub fn changed(&self) -> Vec<Block> {
        if self.mined.is_empty() { self.edited().into_iter().collect() } else { self.mined.clone() }
    }

    /// The blocks from the changed one on, with how each stands.
    pub fn links(&self, logs: &Logs) -> Vec<(Block, Link)> {
        let changed = self.changed();
        let Some(log) = logs.get(self.server).filter(|_| !changed.is_empty()) else {
            return Vec::new();
        };
        let is_mined = !self.mined.is_empty();
        let state = if is_mined { Link::MinedAgain } else { Link::Changed };
        let mut parent = forge::mend(changed.last().unwrap_or(&self.original)).hash();
        let mut links: Vec<(Block, Link)> = changed.into_iter().map(|it| (it, state)).collect();
        let mut gone = None;
        for height in self.height().0 + links.len() as u64..=log.last.0 {
            let Some(block) = logs.at(log, Index(height)).block() else { break };
            let link = match gone {
                Some(first) => Link::After(first),
                None if block.header().parent == parent => Link::Fits,
                None => {
                    gone = Some(height);
                    Link::ParentGone
                }
            };
            parent = block.hash();
            links.push((block, link));
        }
        links
    }

    /// How many attempts it takes on average to do the work of so many blocks again.
    pub fn attempts(&self, blocks: usize) -> u64 {
        (blocks as u64).saturating_mul(1 << self.original.header().difficulty)
    }

    /// The blocks to be mined again, if that is not too much work.
    pub fn to_mine(&self, logs: &Logs) -> Option<Vec<Block>> {
        let mut blocks: Vec<Block> = vec![self.edited()?];
        let log = logs.get(self.server)?;
        let after = (self.height().0 + 1..=log.last.0).map(Index);
        blocks.extend(after.map_while(|height| logs.at(log, height).block()));
        (self.attempts(blocks.len()) <= ATTEMPTS_MAX).then_some(blocks)
    }

    /// What writes the changed blocks to the disk, and what takes that back.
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

/// The block at a height, and the accounts after it: executed from where the log begins.
fn beginning(world: &World, logs: &Logs, log: &Log, height: Index) -> Option<(Block, Ledger)> {
    let (mut block, mut ledger) = log.beginning(world);
    for at in log.base.0 + 1..=height.0 {
        block = logs.at(log, Index(at)).block()?;
        execute(&mut ledger, &block);
    }
    Some((block, ledger))
}

/// Executes what a block holds. What cannot stand there changes nothing.
pub fn execute(ledger: &mut Ledger, block: &Block) {
    for transaction in &block.body().transactions {
        let _ = ledger.execute(transaction, block.height());
    }
}
