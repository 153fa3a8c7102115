//! The history of one side of a comparison: its blocks, servers and requests, with their times.
//!
//! Raft's side and the longest chain's side write the same kind of record, so one view can show
//! either. The blocks of all branches are in one list, and name each other by their position in it.
//!
//! A record only grows, and every query takes a time. Looking at the past therefore needs no
//! replay.

use crate::mining::HashRate;
use raftbank_bank::bank::{Ledger, Operation, RequestId, Verdict};
use raftbank_bank::base::{AccountId, Hash, Index, Map, ServerId, Time};
use raftbank_bank::chain::Block;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Every account's balance.
pub type Balances = Rc<Map<AccountId, u64>>;

/// A block's position in [`Record::blocks`].
pub type BlockNumber = usize;

/// The history of one side of a comparison.
#[derive(Debug, Default)]
pub struct Record {
    blocks: Vec<MinedBlock>,
    block_numbers: BTreeMap<Hash, BlockNumber>,
    requests: Vec<RequestRecord>,
    request_positions: BTreeMap<RequestId, usize>,
    servers: Map<ServerId, Vec<ServerState>>,
    /// The state of the server whose chain counts as the bank's, with one entry for each change.
    best: Vec<ServerState>,
}

/// A block that some server has held.
#[derive(Clone, Debug)]
pub struct MinedBlock {
    pub block: Block,
    /// The time at which it was mined, or first seen.
    pub at: Time,
    /// `None` for a block that was not mined in this run, such as the genesis block.
    pub miner: Option<ServerId>,
    /// `None` if the parent is not in the record.
    pub parent: Option<BlockNumber>,
}

/// Whether a server runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Power {
    Up,
    Paused,
    Down,
}

/// A server's state, from one moment until its next change.
#[derive(Clone, Debug)]
pub struct ServerState {
    pub since: Time,
    pub power: Power,
    /// The last block of its chain.
    pub tip: BlockNumber,
    /// Its newest block that is committed, or has enough confirmations.
    pub settled: BlockNumber,
    /// The balances after `settled`.
    pub balances: Balances,
    /// Whether it is a Raft leader.
    pub leads: bool,
    pub(crate) hashes: HashCount,
}

/// The number of hashes that a server has computed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct HashCount {
    /// The hashes before `running` began.
    pub earlier: u64,
    /// The start and the rate of mining that goes on without a break.
    pub running: Option<(Time, HashRate)>,
}

/// A client's request, and everything that the client has learned about it.
#[derive(Clone, Debug)]
pub struct RequestRecord {
    pub id: RequestId,
    pub operation: Operation,
    /// The server that the user chose, if any.
    pub via: Option<ServerId>,
    /// The time of submission.
    pub at: Time,
    /// The changes since then, oldest first.
    pub changes: Vec<(Time, Status)>,
}

/// The state of a request, as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Status {
    /// There is no answer, or the block with a refusal has left the chain.
    Pending,
    /// The client was told this. [`Verdict::Committed`] means that a payment is confirmed.
    Answered(Verdict),
    /// The payment was confirmed, and has left the chain. It may execute again.
    Reversed,
}

impl Record {
    /// Returns the blocks that existed at this time, oldest first. A parent precedes its children.
    pub fn blocks(&self, at: Time) -> &[MinedBlock] {
        &self.blocks[..self.blocks.partition_point(|block| block.at <= at)]
    }

    /// Returns a block by its number.
    ///
    /// # Panics
    /// If the number is not from this record.
    pub fn block(&self, number: BlockNumber) -> &MinedBlock {
        &self.blocks[number]
    }

    /// Iterates over a block and its recorded ancestors, newest first.
    pub fn chain(&self, tip: BlockNumber) -> impl Iterator<Item = BlockNumber> + Clone {
        std::iter::successors(Some(tip), |number| self.blocks[*number].parent)
    }

    /// Returns whether a block is `tip`, or one of its ancestors.
    pub fn is_ancestor(&self, block: BlockNumber, tip: BlockNumber) -> bool {
        self.chain(tip).find(|number| *number <= block) == Some(block)
    }

    /// Returns the requests that were submitted by this time, oldest first.
    pub fn requests(&self, at: Time) -> &[RequestRecord] {
        &self.requests[..self.requests.partition_point(|request| request.at <= at)]
    }

    pub fn request(&self, id: RequestId) -> Option<&RequestRecord> {
        self.request_positions.get(&id).map(|position| &self.requests[*position])
    }

    /// Returns each server's state at this time.
    pub fn servers(&self, at: Time) -> impl Iterator<Item = (ServerId, &ServerState)> + Clone {
        self.servers.iter().map(move |(id, states)| (*id, state_at(states, at)))
    }

    /// Returns the state of the server whose chain counts as the bank's at this time. Under Raft it
    /// has the newest committed block. Otherwise it is the running server with the longest chain.
    pub fn best(&self, at: Time) -> &ServerState {
        state_at(&self.best, at)
    }

    /// Iterates over the servers whose chain has ended in one of these blocks by this time. The
    /// blocks must be in ascending order.
    pub fn servers_ever_on(
        &self,
        blocks: &[BlockNumber],
        by: Time,
    ) -> impl Iterator<Item = ServerId> {
        let since = blocks.first().map_or(by, |first| self.blocks[*first].at);
        let was_on = move |states: &[ServerState]| {
            let later = &states[states.partition_point(|state| state.since < since)..];
            let mut states = later.iter().take_while(|state| state.since <= by);
            states.any(|state| blocks.binary_search(&state.tip).is_ok())
        };
        self.servers.iter().filter(move |(_, states)| was_on(states)).map(|(id, _)| *id)
    }

    /// Returns the blocks that only the first chain has, and those that only the second has, newest
    /// first.
    pub fn difference(&self, one: BlockNumber, other: BlockNumber) -> [Vec<BlockNumber>; 2] {
        let mut tips = [Some(one), Some(other)];
        let mut only = [Vec::new(), Vec::new()];
        // A parent has a lower number than its children, so the higher number is never shared.
        while tips[0] != tips[1] {
            let side = usize::from(tips[1] > tips[0]);
            only[side].extend(tips[side]);
            tips[side] = tips[side].and_then(|number| self.blocks[number].parent);
        }
        only
    }

    pub(crate) fn number_of(&self, hash: Hash) -> Option<BlockNumber> {
        self.block_numbers.get(&hash).copied()
    }

    /// Adds a block unless it is known, and returns its number.
    pub(crate) fn add_block(
        &mut self,
        block: &Block,
        miner: Option<ServerId>,
        at: Time,
    ) -> BlockNumber {
        self.number_of(block.hash()).unwrap_or_else(|| {
            let (number, parent) = (self.blocks.len(), self.number_of(block.header().parent));
            self.block_numbers.insert(block.hash(), number);
            self.blocks.push(MinedBlock { block: block.clone(), at, miner, parent });
            number
        })
    }

    pub(crate) fn add_request(
        &mut self,
        id: RequestId,
        operation: Operation,
        via: Option<ServerId>,
        at: Time,
    ) {
        self.request_positions.insert(id, self.requests.len());
        self.requests.push(RequestRecord { id, operation, via, at, changes: Vec::new() });
    }

    /// Records a change of a request. One that is not in the record is ignored.
    pub(crate) fn set_status(&mut self, id: RequestId, status: Status, at: Time) {
        if let Some(position) = self.request_positions.get(&id) {
            self.requests[*position].changes.push((at, status));
        }
    }

    pub(crate) fn latest(&self, id: ServerId) -> Option<&ServerState> {
        self.servers.get(&id)?.last()
    }

    pub(crate) fn latest_best(&self) -> Option<&ServerState> {
        self.best.last()
    }

    pub(crate) fn set_server(&mut self, id: ServerId, state: ServerState) {
        self.servers.entry(id).or_default().push(state);
    }

    pub(crate) fn set_best(&mut self, state: ServerState) {
        self.best.push(state);
    }

    /// Returns a ledger's balances, shared with the bank's latest ones if they are equal.
    pub(crate) fn balances_of(&self, ledger: &Ledger) -> Balances {
        let latest = self.best.last().map(|state| &state.balances);
        let same = latest.filter(|balances| ***balances == *ledger.balances());
        same.cloned().unwrap_or_else(|| Rc::new(ledger.balances().clone()))
    }
}

/// Returns the last state that began by this time. The first begins at time 0.
fn state_at(states: &[ServerState], at: Time) -> &ServerState {
    &states[states.partition_point(|state| state.since <= at) - 1]
}

impl HashCount {
    pub(crate) fn at(self, at: Time) -> u64 {
        self.earlier + self.running.map_or(0, |(since, rate)| rate.attempts_in(at.since(since)))
    }
}

impl RequestRecord {
    pub fn is_payment(&self) -> bool {
        matches!(self.operation, Operation::Transfer { .. })
    }

    pub fn status(&self, at: Time) -> Status {
        let latest = self.changes.iter().rfind(|(changed, _)| *changed <= at);
        latest.map_or(Status::Pending, |(_, status)| *status)
    }

    /// Returns when the payment was first confirmed, if that was by this time.
    pub fn confirmed(&self, by: Time) -> Option<Time> {
        self.first(by, Status::is_confirmed)
    }

    /// Returns when the payment was first reversed, if that was by this time.
    pub fn reversed(&self, by: Time) -> Option<Time> {
        self.first(by, |status| status == Status::Reversed)
    }

    fn first(&self, by: Time, is_wanted: fn(Status) -> bool) -> Option<Time> {
        let mut changes = self.changes.iter();
        changes.find(|(at, status)| *at <= by && is_wanted(*status)).map(|(at, _)| *at)
    }
}

impl Status {
    /// Returns whether the client believes that its payment was made.
    pub fn is_confirmed(self) -> bool {
        self.confirmed_height().is_some()
    }

    /// Returns the height of the block in which the client believes that its payment was made.
    pub fn confirmed_height(self) -> Option<Index> {
        let Self::Answered(Verdict::Committed { height }) = self else { return None };
        Some(height)
    }
}
