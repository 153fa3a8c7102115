//! Handles client requests: validates them, relays or queues transfers, serves balance checks, and
//! replies.
//!
//! A **transfer** goes through the log, so only the leader takes it. Any other server relays it
//! (dissertation §6.2). A retry gets the outcome that the client's session has recorded (§6.3).
//!
//! A **balance check** needs no block, and any server answers it. Raft finds its *read index*: the
//! leader's commit index, confirmed by a majority. The server replies once it has applied that far,
//! so the balance includes every payment that was answered before the check began (§6.4).
//!
//! A server without a leader never answers `Busy`. It keeps the requests that it has room for and
//! ignores the rest, so that clients try another server: it may have been removed from the cluster,
//! and never hear from a leader again.

use super::mempool::Offer;
use super::packet::MAX_HOPS;
use super::{Fact, Packet, Server, Setup};
use crate::bank::{Ledger, Operation, Reply, Request, RequestId, Seen, Transaction, Verdict};
use crate::base::{Change, Endpoint, Map, Span, Time};
use crate::chain::Block;
use raftbank_raft::ReadId;
use std::sync::Arc;

/// The timeout of a balance check, in election timeouts. Confirming a read takes up to three round
/// trips: one already in progress, the leader's to a majority, and the follower's to the leader. If
/// any of them took longer than an election timeout, there would be no stable leader.
const READ_TIMEOUTS: u64 = 4;

impl Setup {
    /// Returns the timeout of a balance check. There is none when a run saved by the first release
    /// is replayed.
    pub fn read_timeout(&self) -> Option<Span> {
        let timeout = self.timing.election_timeout_max.times(READ_TIMEOUTS);
        self.rules.has(Change::ReadTimeout).then_some(timeout)
    }
}

/// Balance checks that are waiting for their read index to be confirmed and applied.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    next: u64,
    /// Ordered oldest first.
    pending: Map<ReadId, PendingRead>,
}

/// A pending balance check.
#[derive(Clone, Copy, Debug)]
struct PendingRead {
    request: RequestId,
    /// The time at which it expires. Its client has retried by then.
    deadline: Option<Time>,
}

impl Reads {
    pub(super) fn len(&self) -> usize {
        self.pending.len()
    }

    /// Iterates over the pending reads, each with its Raft read id.
    pub(super) fn iter(&self) -> impl Iterator<Item = (ReadId, RequestId)> {
        self.pending.iter().map(|(read, waiting)| (*read, waiting.request))
    }

    fn is_waiting(&self, request: RequestId) -> bool {
        self.pending.values().any(|waiting| waiting.request == request)
    }

    fn add(&mut self, request: RequestId, deadline: Option<Time>) -> ReadId {
        let id = ReadId(self.next);
        self.next += 1;
        self.pending.insert(id, PendingRead { request, deadline });
        id
    }

    /// Returns the time at which the oldest read expires.
    pub(super) fn next_deadline(&self) -> Option<Time> {
        self.pending.values().next().and_then(|oldest| oldest.deadline)
    }

    /// Removes and returns the oldest read if it has expired.
    fn take_expired(&mut self, now: Time) -> Option<ReadId> {
        let is_expired = self.next_deadline().is_some_and(|deadline| deadline <= now);
        if is_expired { self.pending.pop_first().map(|(read, _)| read) } else { None }
    }

    /// Removes a read that was answered or aborted. The client retries an aborted one.
    pub(super) fn end(&mut self, id: ReadId) -> Option<RequestId> {
        self.pending.remove(&id).map(|waiting| waiting.request)
    }
}

impl Server {
    /// Handles a request from a client or a relaying server. `hops` counts how often it has been
    /// relayed.
    pub(super) fn admit(&mut self, request: Request, hops: u8, now: Time) {
        // Any server may refuse a request that can never be valid.
        if let Err(reason) = self.ledgers.committed().vet(&request) {
            return self.reply(request.id, Verdict::Invalid { reason });
        }
        if !self.setup.is_signed(&request) {
            return; // The request was forged or altered.
        }

        // Everything else needs a leader: this server, or one to relay to (dissertation §6.2).
        if self.raft.leader().is_none() {
            return self.hold(request);
        }
        match request.operation {
            Operation::Balance if self.may_read() => self.start_read(request.id, now),
            Operation::Transfer { amount, .. } if self.is_leader() => {
                self.accept_transfer(request, amount);
            }
            Operation::Balance | Operation::Transfer { .. } => self.relay(request, hops),
        }
    }

    /// Whether this server answers balance checks itself. It does not while it *abstains*: its disk
    /// did not hold the log that it had saved, so the remaining blocks may be forged. In runs of
    /// revisions before `DistrustDamagedLog`, it answers all the same.
    fn may_read(&self) -> bool {
        !self.raft.is_abstaining() || self.setup.rules.predates(Change::DistrustDamagedLog)
    }

    /// Dispatches held requests once a leader is known: starts the reads for balance checks, and
    /// relays the rest if another server leads.
    pub(super) fn dispatch_held_requests(&mut self, now: Time) {
        if self.mempool.is_empty() || self.raft.leader().is_none() {
            return;
        }
        let may_read = self.may_read();
        let is_read = |request: &Request| may_read && request.operation == Operation::Balance;
        let reads: Vec<_> = self.mempool.iter().copied().filter(is_read).collect();
        self.mempool.retain(|request| !is_read(request));
        for request in reads {
            self.start_read(request.id, now);
        }
        if !self.is_leader() {
            for request in self.mempool.drain() {
                // The mempool keeps no hop count, so the count starts again.
                self.relay(request, 0);
            }
        }
    }

    /// If this server leads, replies to the clients of a block that was just applied.
    pub(super) fn answer_transfers(&mut self, block: &Block) {
        if !self.is_leader() {
            return;
        }
        for (transaction, outcome) in block.receipts() {
            self.reply(transaction.id, outcome.verdict(block.height()));
        }
    }

    /// Answers confirmed balance checks from the applied ledger.
    pub(super) fn answer_reads(&mut self, reads: &[ReadId]) {
        if reads.is_empty() {
            return;
        }
        let height = self.ledgers.applied();
        let pending = self.pending_ledger();
        for read in reads {
            let id = self.reads.end(*read).expect("Raft confirms no read that it has forgotten");
            let account = id.client.account();
            let known = "a vetted client has an account";
            let balance = |ledger: &Ledger| ledger.balance(account).expect(known);
            let verdict = Verdict::Balance {
                committed: balance(self.ledgers.committed()),
                pending: balance(&pending),
                height,
            };
            self.reply(id, verdict);
        }
    }

    /// Queues a transfer unless it is a retry (dissertation §6.3).
    fn accept_transfer(&mut self, request: Request, amount: u64) {
        // A retry of a committed transfer gets the same outcome again.
        if let Some(verdict) = self.known_verdict(&request) {
            return self.reply(request.id, verdict);
        }
        // An uncommitted block can still be truncated, so a transfer in one must wait for its
        // commit, which sends the reply.
        if self.pending_ledger().seen(request.id) != Seen::Fresh {
            return;
        }
        match self.speculative_refusal(request.id.client.account(), amount) {
            Some(verdict) => self.reply(request.id, verdict),
            None => self.queue(request),
        }
    }

    /// Returns the committed outcome of this request, if any.
    ///
    /// If the client's saved state was rolled back, it may reuse the sequence number of a different
    /// transfer. That gives [`Verdict::Stale`], as long as the block is still there to compare
    /// with.
    fn known_verdict(&self, request: &Request) -> Option<Verdict> {
        let id = request.id;
        let ledger = self.ledgers.committed();
        let seen = ledger.seen(id);
        if let Seen::Recorded { height, .. } = seen
            && let Some(session) = ledger.session(id.client)
            && let Some(block) = self.block_at(height)
            && let Some(executed) =
                block.body().transactions.iter().find(|transaction| transaction.id == id)
            && executed.to_request().operation != request.operation
        {
            return Some(Verdict::Stale { lowest_accepted: session.first_unseen() });
        }
        seen.verdict()
    }

    /// Returns the outcome of exactly this transfer, if an applied block that the server still has
    /// contains it. A damaged log is not trusted.
    pub fn look_up(&self, request: &Request) -> Option<Verdict> {
        if self.raft.is_abstaining() {
            return None;
        }
        let asked = Transaction::from_request(request)?;
        let applied = self.raft.log().between(self.base(), self.applied());
        std::iter::once(self.base_block()).chain(applied).find_map(|block| {
            let (_, outcome) = block.receipts().find(|(executed, _)| **executed == asked)?;
            Some(outcome.verdict(block.height()))
        })
    }

    /// Holds a request until a leader is known. If the mempool is full there is no reply.
    fn hold(&mut self, request: Request) {
        if self.mempool.offer(request) == Offer::Queued {
            self.output.facts.push(Fact::Held(request.id));
        }
    }

    /// Adds a transfer to the mempool, from which the next block is filled.
    fn queue(&mut self, request: Request) {
        match self.mempool.offer(request) {
            Offer::Queued => self.output.facts.push(Fact::Queued(request)),
            Offer::Known => {}
            Offer::Full => self.reply(request.id, Verdict::Busy),
        }
    }

    /// Drops balance checks that have timed out, because this server was removed or is isolated.
    /// They would otherwise fill the read queue forever.
    pub(super) fn expire_reads(&mut self, now: Time) {
        while let Some(read) = self.reads.take_expired(now) {
            self.raft.forget_read(read);
        }
    }

    /// Asks Raft for a balance check's read index. [`Server::answer_reads`] replies later.
    fn start_read(&mut self, id: RequestId, now: Time) {
        if self.reads.is_waiting(id) {
            return;
        }
        if self.reads.len() >= self.setup.limits.reads {
            return self.reply(id, Verdict::Busy);
        }
        let deadline = self.setup.read_timeout().map(|timeout| now + timeout);
        let read = self.reads.add(id, deadline);
        self.raft.read(read).expect("only a server that knows a leader reads");
    }

    /// Relays a request to the leader. After [`MAX_HOPS`] it is dropped, and the client must retry.
    fn relay(&mut self, request: Request, hops: u8) {
        let leader = self.raft.leader().expect("only a server that knows a leader relays");
        assert_ne!(leader, self.id, "a leader relays nothing");
        if hops < MAX_HOPS {
            self.output.facts.push(Fact::Relayed(request.id, leader));
            let packet = Packet::Relay { request, hops: hops + 1 };
            self.output.sends.push((Endpoint::Server(leader), packet));
        }
    }

    fn reply(&mut self, id: RequestId, verdict: Verdict) {
        let reply = Reply { id, verdict };
        self.output.facts.push(Fact::Replied(reply));
        let receipt = self.receipt(id, &verdict).map(Arc::new);
        self.output.sends.push((Endpoint::Client(id.client), Packet::Reply(reply, receipt)));
    }
}
