//! Tampering: the user edits an amount in a block on a server's disk, sees which checks fail, and
//! may mine the chain again to hide the edit.
//!
//! Nothing is written until the user asks, and a write can be undone. The
//! [`tamper`](crate::features::tamper) panel runs the checks, the
//! [`chain_strip`](crate::features::chain_strip) draws the copy, and the runtime's `tamper`
//! module executes the commands.

pub(crate) mod copy;
mod forecast;

pub(crate) use forecast::Reaction;

use crate::model::actor::Actor;
use crate::model::standing::logs::Logs;
use crate::model::standing::paid;
use crate::text::input;
use raftbank_bank::bank::{Ledger, Transaction};
use raftbank_bank::base::{AccountId, ClientId, Index, Map, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::chain::forge::{self, Forgery};
use raftbank_bank::disk::Disk;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_sim::sim::view::Log;
use raftbank_sim::sim::{Action, Stamped, World};

/// The limit on the expected number of hashes for mining again. More would take minutes.
const ATTEMPTS_MAX: u64 = 1 << 24;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TamperCommand {
    /// Starts editing a server's block. A block that cannot be edited is selected.
    Begin(ServerId, Index),
    /// Sets the amount, as typed, of the block's payment at this index.
    Amount(usize, String),
    /// Chooses the payment whose amount the block's card offers for editing.
    Choose(usize),
    /// Mines the first invalid block again.
    MineNext,
    /// Mines the first invalid block and all later ones again.
    Mine,
    /// Writes the changed blocks to the disk. A running server is crashed first.
    Write,
    Restart,
    /// Repairs the server from the others.
    Repair,
    /// Discards the edit, and restores the disk if it was written.
    Undo,
    /// Undoes the edit, and ends tampering.
    Close,
    /// Ends tampering, and leaves a written edit on the disk.
    Leave,
}

/// An edit of one stored block that is in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Tampering {
    pub server: ServerId,
    /// Whoever gave the last command. The guide covers the panel until that is the visitor.
    pub actor: Actor,
    /// The bank's block, with which the edit is compared.
    pub original: Block,
    /// The server's block when the edit began. It differs if the server has an earlier forgery.
    pub held: Block,
    /// Its parent block, and the ledger after that parent.
    pub before: (Block, Ledger),
    /// The amount of each payment, as typed.
    pub amounts: Vec<String>,
    /// The blocks that were mined again, starting with the edited one.
    pub mined: Vec<Block>,
    /// While mining is in progress: the length that `mined` will reach.
    pub mining: Option<usize>,
    /// The actions that restore the disk. Empty until the edit is written.
    pub restore: Vec<Action>,
    /// The last action of the write, and its position among the run's actions.
    pub written_by: Option<(usize, Stamped)>,
    /// The position of the payment that the block's card offers for editing.
    pub chosen: usize,
    /// The predicted reaction to a restart, and the server's last index when it was predicted.
    pub forecast: Option<(Index, Option<Reaction>)>,
}

/// The differences between a tampered copy of the chain and the real one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TamperedCopy {
    pub(crate) server: ServerId,
    /// The blocks that were changed, or no longer fit their parent.
    pub(crate) blocks: Vec<Index>,
    /// The balances according to the copy, for the clients whose real balance is another.
    pub(crate) balances: Vec<(ClientId, i128)>,
}

/// The status of a block in the edited chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BlockStatus {
    /// Its parent hash matches.
    Fits,
    /// The block was edited, and not mined again.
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
    pub(crate) fn begin(world: &World, server: ServerId, index: Index) -> Option<Self> {
        let logs = Logs::of(world);
        let log = logs.get(server)?;
        let held = logs.at(log, index).block()?;

        // One leader mines one block at each index, so a second one of its term is a forgery.
        let real = |block: &Block| {
            logs.agreed(block.height()).filter(|real| real.term() == block.term() && real != block)
        };
        let original = real(&held).unwrap_or_else(|| held.clone());
        let later = (index.0..).map_while(|index| logs.at(log, Index(index)).block());
        let mined = later.take_while(|block| real(block).is_some()).collect();
        let payments = &held.body().transactions;
        let has_same_payments = payments.len() == original.body().transactions.len();
        if index <= log.base || payments.is_empty() || !has_same_payments {
            return None;
        }
        let amounts = payments.iter().map(|payment| payment.amount.to_string()).collect();
        let before = state_at(world, &logs, log, index.previous()?)?;
        Some(Self {
            server,
            actor: Actor::Visitor,
            original,
            held,
            before,
            amounts,
            mined,
            mining: None,
            restore: Vec::new(),
            written_by: None,
            chosen: 0,
            forecast: None,
        })
    }

    /// Sets a payment's amount, as typed. Blocks that were mined for the old amount are discarded.
    pub(crate) fn set_amount(&mut self, payment: usize, typed: String) {
        if let Some(amount) = self.amounts.get_mut(payment) {
            *amount = typed;
            self.mined.clear();
            self.mining = None;
            self.forecast = None;
        }
    }

    /// Whether the server still holds the block that this unwritten edit is about.
    pub(crate) fn has_original(&self, logs: &Logs) -> bool {
        let log = logs.get(self.server).filter(|log| self.height() > log.base);
        log.and_then(|log| logs.at(log, self.height()).block()).as_ref() == Some(&self.held)
    }

    /// Whether the edit was written, but only after this moment or in another branch.
    pub(crate) fn is_written_elsewhere(&self, world: &World) -> bool {
        let write = self.written_by.as_ref();
        write.is_some_and(|(position, action)| world.actions().get(*position) != Some(action))
    }

    /// Whether the edit was written and is still on the disk.
    pub(crate) fn is_on_disk(&self, world: &World) -> bool {
        let key = ServerKey::Block(self.height()).to_string();
        let stored = world.node(self.server).and_then(|node| node.disk().image().get(key.as_str()));
        self.is_written() && stored.cloned() == self.changed().first().map(Block::text)
    }

    /// Whether the edit is on the disk, and neither a repair nor the server itself is removing it.
    pub(crate) fn is_in_effect(&self, world: &World) -> bool {
        self.is_on_disk(world)
            && world.repair_stage(self.server).is_none()
            && !matches!(Reaction::of(world, self), Reaction::Lacks | Reaction::Restored)
    }

    /// Whether time must stand still, so that the block and the server's reaction stay as shown.
    pub(crate) fn holds_clock(&self, world: &World) -> bool {
        !self.is_written() || self.is_in_effect(world)
    }

    pub(crate) fn height(&self) -> Index {
        self.original.height()
    }

    pub(crate) fn is_written(&self) -> bool {
        !self.restore.is_empty()
    }

    pub(crate) fn is_mining(&self) -> bool {
        self.mining.is_some()
    }

    pub(crate) fn next_to_mine(&self) -> Index {
        Index(self.height().0 + self.mined.len() as u64)
    }

    pub(crate) fn ledger_before(&self) -> &Ledger {
        &self.before.1
    }

    /// Returns the predicted reaction to a restart, unless mining is about to change it.
    pub(crate) fn predicted_reaction(&self) -> Option<&Reaction> {
        let (_, reaction) = self.forecast.as_ref().filter(|_| !self.is_mining())?;
        reaction.as_ref()
    }

    /// Returns the original payments, each with its new amount or the error in the typed text.
    pub(crate) fn payments(&self) -> impl Iterator<Item = (&Transaction, Result<u64, String>)> {
        let amounts = self.amounts.iter().map(|typed| input::amount(typed));
        self.original.body().transactions.iter().zip(amounts)
    }

    /// Returns the block with its new amounts and nothing else changed. Returns `None` if no amount
    /// has changed or one is invalid.
    pub(crate) fn edited(&self) -> Option<Block> {
        let mut block = self.original.clone();
        for (position, (payment, amount)) in self.payments().enumerate() {
            let changed = Transaction { amount: amount.ok()?, ..*payment };
            if changed != *payment {
                block = forge::edit(&block, position, changed);
            }
        }
        (block.body() != self.original.body()).then_some(block)
    }

    /// Returns the blocks that a write puts on the disk. They keep their old signatures, because a
    /// forger cannot make new ones.
    pub(crate) fn changed(&self) -> Vec<Block> {
        if !self.mined.is_empty() {
            return self.mined.clone();
        }
        let edited = self.edited().map(|block| forge::recompute_body_root(&block));
        edited.map(|block| signed_like(block, &self.original)).into_iter().collect()
    }

    /// Returns the blocks from the edited one to the tip, each with its status. There are none
    /// unless the server's copy, with the edit, differs from the original.
    pub(crate) fn links(&self, logs: &Logs) -> Vec<(Block, BlockStatus)> {
        let blocks = copy::read(logs, self.server, Some(self), self.height().0..=u64::MAX);
        let is_tampered = blocks.first().is_some_and(|(block, _)| self.changed().contains(block));
        if is_tampered { blocks } else { Vec::new() }
    }

    /// Compares the tampered copy with the real one. Returns `None` while they are the same.
    pub(crate) fn differences(&self, logs: &Logs) -> Option<TamperedCopy> {
        let links = self.links(logs);
        links.first()?;

        // Only the edited block differs between the two versions.
        let blocks = || links.iter().map(|(block, _)| block);
        let forged = self.claimed_balances(blocks());
        let real = self.claimed_balances([&self.original].into_iter().chain(blocks().skip(1)));
        let balance = |client: ClientId| {
            let claimed = forged.get(&client.account())?;
            (Some(claimed) != real.get(&client.account())).then_some((client, *claimed))
        };
        let is_marked = |status| !matches!(status, BlockStatus::Fits | BlockStatus::After(_));
        let marked = links.iter().filter(|(_, status)| is_marked(*status));
        Some(TamperedCopy {
            server: self.server,
            blocks: marked.map(|(block, _)| block.height()).collect(),
            balances: logs.world.clients().filter_map(|client| balance(client.id())).collect(),
        })
    }

    /// Adds up the payments that these blocks record as made, from the edited block on. A forged
    /// amount may overdraw an account, whose balance is then negative.
    pub(crate) fn claimed_balances<'a>(
        &self,
        blocks: impl Iterator<Item = &'a Block>,
    ) -> Map<AccountId, i128> {
        let before = self.ledger_before().balances().iter();
        let mut balances: Map<_, _> = before.map(|(id, held)| (*id, i128::from(*held))).collect();
        for payment in blocks.flat_map(paid) {
            let amount = i128::from(payment.amount);
            *balances.entry(payment.from()).or_default() -= amount;
            *balances.entry(payment.to).or_default() += amount;
        }
        balances
    }

    /// Returns the expected number of hashes needed to mine this many blocks.
    pub(crate) fn attempts(&self, blocks: usize) -> u64 {
        (blocks as u64).saturating_mul(1 << self.original.header().difficulty)
    }

    /// Returns the blocks that are not mined again yet, from the first invalid one to the tip.
    pub(crate) fn unmined(&self, logs: &Logs) -> Vec<Block> {
        self.links(logs).into_iter().skip(self.mined.len()).map(|(block, _)| block).collect()
    }

    /// Whether this many blocks can be mined in reasonable time, and would keep the new amounts.
    pub(crate) fn can_mine(&self, blocks: usize) -> bool {
        blocks > 0 && self.attempts(blocks) <= ATTEMPTS_MAX && !self.exceeds_supply()
    }

    /// Whether an amount is more than all the money in the bank, which no mined block can hold.
    pub(crate) fn exceeds_supply(&self) -> bool {
        let supply = self.ledger_before().total();
        self.payments().any(|(_, amount)| amount.is_ok_and(|amount| amount > supply))
    }

    /// Starts mining at most `limit` blocks, from the first invalid one on.
    pub(crate) fn start_mining(&mut self, logs: &Logs, limit: usize) -> Option<Forgery> {
        let mut blocks = self.unmined(logs);
        blocks.truncate(limit);
        if !self.can_mine(blocks.len()) {
            return None;
        }

        // The job continues after the blocks that are already mined again.
        let (parent, mut ledger) = self.before.clone();
        self.mined.iter().for_each(|block| execute(&mut ledger, block));
        self.mining = Some(self.mined.len() + blocks.len());
        Some(Forgery::begin(self.mined.last().unwrap_or(&parent), &ledger, blocks))
    }

    /// Takes the blocks that a job of [`Self::start_mining`] has finished since the last call.
    pub(crate) fn take_mined(&mut self, logs: &Logs, forgery: &Forgery) {
        let next = self.next_to_mine();
        for block in forgery.blocks().iter().filter(|block| block.height() >= next) {
            let old = logs.block_of(self.server, block.height());
            self.mined.push(signed_like(block.clone(), old.as_ref().unwrap_or(block)));
        }
        if forgery.is_done() {
            self.mining = None;
            self.forecast = None;
        }
    }

    /// Predicts the reaction to a restart, unless the last prediction still holds.
    pub(crate) fn update_forecast(&mut self, logs: &Logs) {
        let last = logs.get(self.server).map(|log| log.last).unwrap_or_default();
        // A prediction holds until the server's log grows. After the restart, the real reaction is
        // known.
        let is_current = self.forecast.as_ref().is_some_and(|(made_at, _)| *made_at == last);
        let is_restarted = self.is_written() && Reaction::of(logs.world, self) != Reaction::Down;
        if !is_current && !is_restarted && !self.is_mining() {
            self.forecast = Some((last, Reaction::predict(logs.world, self)));
        }
    }

    /// Returns the actions that write the changed blocks to the disk, and those that undo them.
    pub(crate) fn writes(&self, world: &World) -> (Vec<Action>, Vec<Action>) {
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

/// Attaches the signatures of `old` to a block.
fn signed_like(block: Block, old: &Block) -> Block {
    match old.proof() {
        Some(proof) => block.with_proof(proof.clone()),
        None => block,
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
pub(crate) fn execute(ledger: &mut Ledger, block: &Block) {
    for transaction in &block.body().transactions {
        let _ = ledger.execute(transaction, block.height());
    }
}
