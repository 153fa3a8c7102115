//! Decides when the leader mines, and what goes into the block.
//!
//! A leader mines one block at a time, on the tip of its own log, and proposes it to Raft. It does
//! not wait for the previous block to commit, up to a limit. There are three reasons to mine: a
//! waiting transfer, the start of a term, and a change of membership.
//!
//! One block may both change the membership and contain transfers. The membership applies as soon
//! as the block is in the log, committed or not (dissertation §4.1). Voters change through joint
//! consensus (paper §6), which takes two blocks.

use super::{Fact, Mining, Server};
use crate::bank::{Request, RequestId, Seen, Transaction};
use crate::base::{Change, Index, Map, Membership, Rule, Set, Time};
use crate::chain::{Block, Candidate};

impl Server {
    /// Starts mining if there is work, and cancels it if Raft would reject the block.
    pub(super) fn update_mining(&mut self, now: Time) {
        // A requested membership change (`target`) ends with the leadership.
        if !self.is_leader() {
            self.target = None;
        }
        // A leader that is handing over must not grow its log any further (dissertation §3.10).
        let may_propose = self.is_leader() && self.raft.transferee().is_none();
        // A leader reaches a later term only if `Rule::StepDown` is switched off.
        let is_current_term =
            |mining: &Mining| mining.candidate().header().term == self.raft.term();
        if !may_propose || !self.mining.as_ref().is_none_or(is_current_term) {
            self.cancel_mining(now);
        }
        if may_propose && self.mining.is_none() {
            self.maybe_start_mining(now);
        }
    }

    /// Proposes a mined block to Raft.
    pub(super) fn propose(&mut self, block: Block, now: Time) {
        let mining = self.mining.take().expect("a mined block comes from the mining under way");
        assert!(self.is_leader(), "mining ends with leadership");
        let attempts = mining.attempts_by(now);
        let height = block.height();

        // Raft appends the block to the leader's log, and will replicate it (paper §5.3).
        let block = self.signed(&block);
        let proposed = self.raft.propose(block.clone());
        let index = proposed.expect("`update_mining` cancels a block that Raft would reject");
        assert_eq!(index, height, "a block is at its own index");
        self.output.facts.push(Fact::Mined { block: block.clone(), attempts });

        // Its requests leave the mempool, and so does any other that the ledger has already
        // executed.
        let ledger = mining.candidate().ledger_after();
        let mined: Set<RequestId> =
            block.body().transactions.iter().map(|transaction| transaction.id).collect();
        self.mempool.retain(|request| {
            !mined.contains(&request.id) && ledger.seen(request.id) == Seen::Fresh
        });

        // The leader executed the block to build it, and need not verify it.
        self.verified = Map::from([(block.hash(), ledger.clone())]);
        self.flush(now);
    }

    /// Cancels the mining job, if any.
    pub(super) fn cancel_mining(&mut self, now: Time) {
        if let Some(mining) = self.mining.take() {
            let attempts = mining.attempts_by(now);
            self.output.facts.push(Fact::MiningDropped { height: mining.height(), attempts });
        }
    }

    /// Starts the next block if one is needed. A term's first block is mined even if empty: until
    /// it commits, no older block can commit and no read is served (paper §5.4.2, §8).
    fn maybe_start_mining(&mut self, now: Time) {
        let opens_term = self.raft.last_term() < self.raft.term() && self.needs_opening_block();
        let has_transfers =
            !self.mempool.is_empty() && self.blocks_ahead() < self.setup.limits.uncommitted_blocks;

        // The block that leaves joint consensus comes before any new change, and has no transfers.
        let after_joint = self.raft.due_membership().filter(|_| self.may_certify_change());
        let leaves_joint = after_joint.is_some();
        let membership = after_joint.or_else(|| self.planned_membership());
        let is_needed_if_empty = opens_term || membership.is_some();
        if !has_transfers && !is_needed_if_empty {
            return;
        }

        // The candidate is empty if all waiting requests turn out to be in earlier blocks.
        let candidate = self.candidate(!leaves_joint).with_membership(membership);
        if is_needed_if_empty || !candidate.body().transactions.is_empty() {
            self.start_mining(candidate, now);
        }
    }

    /// Whether a term's first block is mined without waiting for a transfer. Even with the rule
    /// off, an inherited change of members gets that block, since it may be unable to end otherwise.
    fn needs_opening_block(&self) -> bool {
        let rules = self.setup.rules;
        let is_changing =
            self.raft.membership().is_joint() || self.raft.membership_index() > self.raft.commit();
        rules.is_on(Rule::OpeningBlock) || (is_changing && rules.has(Change::OpenTermForChange))
    }

    /// Starts mining an empty block, if this server leads and is not already mining.
    pub fn mine_empty(&mut self, now: Time) {
        if self.is_leader() && self.raft.transferee().is_none() && self.mining.is_none() {
            self.start_mining(self.candidate(false), now);
        }
    }

    fn start_mining(&mut self, candidate: Candidate, now: Time) {
        let height = candidate.header().height;
        let transactions = candidate.body().transactions.len();
        self.output.facts.push(Fact::MiningBegan { height, transactions });
        self.mining = Some(Mining::begin(candidate, self.setup.work.attempts_per_second, now));
    }

    /// Returns the membership for the next block, on the way to the requested one. The request is
    /// dropped once its block is in the log, or once it has become impossible.
    fn planned_membership(&mut self) -> Option<Membership> {
        let planned = self.raft.plan_change(self.target.as_ref()?).ok();
        if planned.is_none() {
            self.target = None;
        }
        planned
    }

    /// Builds the block after the tip, without its nonce, from the oldest waiting transfers.
    /// Without `with_transactions`, the block is empty.
    fn candidate(&self, with_transactions: bool) -> Candidate {
        let work = &self.setup.work;
        let ledger = self.pending_ledger();
        // A request held during an election may already be in a block, and must not take up room.
        let is_fresh = |request: &&Request| {
            ledger.seen(request.id) == Seen::Fresh
                || self.setup.rules.predates(Change::SkipMinedRequests)
        };
        let waiting = self.mempool.iter().filter(is_fresh).filter_map(Transaction::from_request);
        let room = if with_transactions { work.block_capacity } else { 0 };
        let chosen = waiting.take(room);
        let matches_tip = ledger.state_root() == self.tip().body().state_root;
        assert!(
            matches_tip || !self.setup.all_blocks_verified(),
            "the ledger is the one after the tip"
        );
        Candidate::build(self.tip(), self.raft.term(), work.difficulty, &ledger, chosen)
    }

    /// Counts this leader's uncommitted blocks of its own term.
    fn blocks_ahead(&self) -> u64 {
        let uncommitted = self.raft.commit().0 + 1..=self.raft.last_index().0;
        let own = |height: &u64| self.block(Index(*height)).term() == self.raft.term();
        uncommitted.rev().take_while(own).count() as u64
    }
}
