//! One server of the longest-chain protocol, without I/O.
//!
//! A node collects payments in its *mempool*, and mines them into a block on top of its *tip*, the
//! last block of its best chain. It passes new payments and new tips on to its peers. A client gets
//! its answer once the payment's block has enough confirmations.
//!
//! The caller passes in messages and the time, through `receive` and `wake`, and carries out the
//! [`Output`]. The blocks themselves, and the choice of the best chain, are in [`Tree`].

use crate::message::Message;
use crate::mining::Mining;
use crate::settings::NodeConfig;
use crate::tree::{Rejected, Tree};
use raftbank_bank::bank::{Ledger, Reply, Request, RequestId, Transaction, Verdict};
use raftbank_bank::base::{Endpoint, ServerId, Set, Term, Time};
use raftbank_bank::chain::{Block, Candidate, MAX_TRANSACTIONS};

/// The most payments in a mempool. A server that has no room does not answer.
pub(crate) const MEMPOOL_MAX: usize = 1024;

/// The most payments that a server watches, to answer their clients as soon as they are confirmed.
/// Any others are answered when their client retries.
const WATCHED_MAX: usize = 2048;

/// There are no terms, but the block format needs one.
pub(crate) const TERM: Term = Term(1);

#[derive(Debug)]
pub(crate) struct Node {
    id: ServerId,
    config: NodeConfig,
    tree: Tree,
    /// The payments that are not in the best chain, oldest first.
    mempool: Vec<Transaction>,
    /// The payments that a client has asked this server about, until they are confirmed.
    watched: Set<RequestId>,
    mining: Option<Mining>,
    /// The nonce with which mining starts next.
    nonce: u64,
    announce_at: Option<Time>,
}

/// The effects of a node's step.
#[derive(Debug, Default)]
pub(crate) struct Output {
    pub sends: Vec<(Endpoint, Message)>,
    pub mined: Option<Block>,
    /// The blocks that have left the node's best chain.
    pub dropped: Vec<Block>,
}

impl Node {
    /// Creates a node that has only the genesis block, and is not started.
    pub(crate) fn new(id: ServerId, config: NodeConfig, opening: &Ledger, nonce: u64) -> Self {
        let tree = Tree::new(opening, config.difficulty);
        let (mempool, watched) = (Vec::new(), Set::new());
        Self { id, config, tree, mempool, watched, mining: None, nonce, announce_at: None }
    }

    /// Starts mining, and announces the tip at once.
    pub(crate) fn start(&mut self, now: Time) {
        let Some(rate) = self.config.hash_rate else { return };
        self.mining = Some(Mining::start(rate, self.nonce, self.candidate(), now));
        self.announce_at = Some(now);
    }

    /// Tells all peers the height of the tip.
    pub(crate) fn announce(&self, output: &mut Output) {
        self.broadcast(&Message::Tip(self.tree.tip().height()), None, output);
    }

    /// Stops mining and announcing, and keeps everything else.
    pub(crate) fn pause(&mut self, now: Time) {
        self.nonce = self.mining.take().map_or(self.nonce, |mining| mining.nonce(now));
        self.announce_at = None;
    }

    /// Stops, and loses everything but the best chain.
    pub(crate) fn crash(&mut self, now: Time) {
        self.pause(now);
        self.mempool.clear();
        self.watched.clear();
        self.tree.forget_spare_blocks();
    }

    pub(crate) fn config(&self) -> &NodeConfig {
        &self.config
    }

    pub(crate) fn tree(&self) -> &Tree {
        &self.tree
    }

    pub(crate) fn mempool(&self) -> &[Transaction] {
        &self.mempool
    }

    pub(crate) fn next_wake(&self) -> Option<Time> {
        Some(self.mining.as_ref()?.due().min(self.announce_at?))
    }

    pub(crate) fn wake(&mut self, now: Time, output: &mut Output) {
        let due = self.mining.as_mut().filter(|mining| mining.due() <= now);
        if let Some(block) = due.and_then(Mining::finish_slice) {
            self.add_own_block(block, now, output);
        }
        if self.announce_at.is_some_and(|at| at <= now) {
            self.announce_at = Some(now + self.config.retry);
            self.announce(output);
        }
    }

    pub(crate) fn receive(
        &mut self,
        from: Endpoint,
        message: &Message,
        now: Time,
        output: &mut Output,
    ) {
        match message {
            Message::Request(request) => self.serve(request, now, output),
            Message::Payment(payment) => self.accept(*payment, from, now, output),
            Message::Blocks(blocks) => self.add_blocks(blocks, Some(from), now, output),
            Message::Tip(height) if *height > self.tree.tip().height() => {
                output.sends.push((from, Message::GetBlocks(self.tree.locator())));
            }
            Message::GetBlocks(locator) => {
                output.sends.push((from, Message::Blocks(self.tree.blocks_after(locator))));
            }
            Message::Tip(_) | Message::Accepted(_) | Message::Reply(_) => {}
        }
    }

    /// Answers a client if the answer is known. Otherwise tells it that its payment is under way.
    fn serve(&mut self, request: &Request, now: Time, output: &mut Output) {
        let id = request.id;
        let client = Endpoint::Client(id.client);
        let (_, ledger) = self.tree.at_depth(1);
        // A request is invalid, or a balance check (which is no transaction), or a payment.
        let verdict = match (ledger.vet(request), Transaction::from_request(request)) {
            (Err(reason), _) => Some(Verdict::Invalid { reason }),
            (Ok(()), None) => Some(self.balance(id)),
            (Ok(()), Some(payment)) => {
                self.accept(payment, client, now, output);
                self.confirmed(id)
            }
        };
        if let Some(verdict) = verdict {
            output.sends.push((client, Message::Reply(Reply { id, verdict })));
        } else if self.knows(id) {
            if self.watched.len() < WATCHED_MAX {
                self.watched.insert(id);
            }
            output.sends.push((client, Message::Accepted(id)));
        }
    }

    /// Reads a balance from this server's own chain, at the confirmed block and at the tip (depth
    /// 1). Unlike Raft's answer, it may be out of date.
    fn balance(&self, id: RequestId) -> Verdict {
        let read = |ledger: &Ledger| ledger.balance(id.client.account()).unwrap_or_default();
        let (block, confirmed) = self.tree.at_depth(self.config.confirmations);
        let pending = read(self.tree.at_depth(1).1);
        Verdict::Balance { committed: read(confirmed), pending, height: block.height() }
    }

    /// Returns a payment's outcome, if its block is deep enough.
    fn confirmed(&self, id: RequestId) -> Option<Verdict> {
        let deep_enough = self.tree.at_depth(self.config.confirmations).0.height();
        let executed = self.tree.executed(id).filter(|executed| executed.height <= deep_enough)?;
        Some(executed.outcome.verdict(executed.height))
    }

    fn knows(&self, id: RequestId) -> bool {
        self.tree.executed(id).is_some() || self.mempool.iter().any(|payment| payment.id == id)
    }

    /// Puts a new payment into the mempool, and passes it on.
    fn accept(&mut self, payment: Transaction, from: Endpoint, now: Time, output: &mut Output) {
        if self.knows(payment.id) || self.mempool.len() >= MEMPOOL_MAX {
            return;
        }
        self.mempool.push(payment);
        self.broadcast(&Message::Payment(payment), Some(from), output);
        if self.config.hash_rate.is_none() {
            // In the comparison without consensus, nothing is mined. Each payment at once becomes a
            // block of this server's own chain, with the nonce 0.
            self.add_own_block(self.candidate().into_block(0), now, output);
        } else if self.mempool.len() <= MAX_TRANSACTIONS {
            // The payment fits into the block that is being mined.
            self.renew_candidate(now);
        }
    }

    fn add_own_block(&mut self, block: Block, now: Time, output: &mut Output) {
        self.add_blocks(std::slice::from_ref(&block), None, now, output);
        output.mined = Some(block);
    }

    /// Adds blocks that a peer has sent, or that this node has mined if `from` is `None`.
    fn add_blocks(
        &mut self,
        blocks: &[Block],
        from: Option<Endpoint>,
        now: Time,
        output: &mut Output,
    ) {
        let before = self.tree.tip().height();
        let result = self.tree.add(blocks, &mut output.dropped);

        // If the peer's chain is longer but does not connect, ask for the blocks in between.
        let is_longer = blocks.last().is_some_and(|block| block.height() > before);
        let lacks_ancestors = result == Err(Rejected::Orphan) && is_longer;
        if lacks_ancestors && let Some(peer) = from {
            output.sends.push((peer, Message::GetBlocks(self.tree.locator())));
        }
        if self.tree.tip().height() == before {
            return;
        }

        // The tip has changed: pass it on, mine on top of it, and answer what it has confirmed.
        if self.config.hash_rate.is_some() {
            self.broadcast(&Message::Blocks(vec![self.tree.tip().clone()]), from, output);
        }
        self.update_mempool(output);
        self.renew_candidate(now);
        self.answer_watched(output);
    }

    /// Removes what the best chain has executed, and puts back the payments of dropped blocks. The
    /// other side of a partition has never seen those, so they are passed on again.
    fn update_mempool(&mut self, output: &mut Output) {
        self.mempool.retain(|payment| self.tree.executed(payment.id).is_none());
        let mut returned: Vec<Transaction> = Vec::new();
        for payment in output.dropped.iter().flat_map(|block| &block.body().transactions) {
            let is_new = !self.knows(payment.id) && !returned.contains(payment);
            if is_new && self.mempool.len() + returned.len() < MEMPOOL_MAX {
                returned.push(*payment);
            }
        }
        for payment in &returned {
            self.broadcast(&Message::Payment(*payment), None, output);
        }
        self.mempool.splice(..0, returned);
    }

    /// Answers the clients whose watched payments are confirmed.
    fn answer_watched(&mut self, output: &mut Output) {
        let mut watched = std::mem::take(&mut self.watched);
        watched.retain(|&id| {
            let Some(verdict) = self.confirmed(id) else { return true };
            output.sends.push((Endpoint::Client(id.client), Message::Reply(Reply { id, verdict })));
            false
        });
        self.watched = watched;
    }

    fn renew_candidate(&mut self, now: Time) {
        if let Some(mut mining) = self.mining.take() {
            mining.replace(self.candidate(), now);
            self.mining = Some(mining);
        }
    }

    /// Builds the block to be mined: the mempool's oldest payments, on top of the tip.
    fn candidate(&self) -> Candidate {
        let (tip, ledger) = self.tree.at_depth(1);
        Candidate::build(tip, TERM, self.config.difficulty, ledger, self.mempool.iter().copied())
    }

    fn broadcast(&self, message: &Message, except: Option<Endpoint>, output: &mut Output) {
        let peers = ServerId::first(self.config.servers).filter(|peer| *peer != self.id);
        let peers = peers.map(Endpoint::Server).filter(|peer| Some(*peer) != except);
        output.sends.extend(peers.map(|peer| (peer, message.clone())));
    }
}
