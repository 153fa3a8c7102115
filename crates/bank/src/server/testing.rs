//! A harness that drives a single server, shared by this module's tests.

use super::*;
use crate::bank::{MAX_OUTSTANDING, Operation, Request, RequestId, Verdict};
use crate::base::random::stream;
use crate::base::{AccountId, ClientId, Rule, Rules, Span};
use crate::chain;
use crate::disk::MemoryDisk;
use crate::sign::Keyring;
use raftbank_raft::{AppendEntries, InstallSnapshot, Message, Position, Round, Snapshot};

pub(super) fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a server's number")
}

/// Returns a ledger in which Alice and Bob each have this balance.
pub(super) fn opening(balance: u64) -> Ledger {
    Ledger::open(&AccountId::first(2).map(|account| (account, balance)).collect()).expect("a bank")
}

/// Builds the setup for a bank in which Alice and Bob have 100 each. It has keys if `rules` enables
/// signatures.
pub(super) fn setup(voters: u8, rules: Rules) -> Arc<Setup> {
    let with_sessions = rules.is_on(Rule::ExactlyOnce);
    let ledger = if with_sessions { opening(100) } else { opening(100).without_sessions() };
    let work = Work { difficulty: 4, attempts_per_second: 10_000, block_capacity: 3 };
    let mut setup = Setup { rules, servers: 9, work, ..Setup::new(voters, ledger) };
    if rules.is_on(Rule::Signatures) {
        let keyring = Keyring::new(1);
        setup.genesis = chain::genesis_with_keys(&setup.opening, &keyring, &setup.membership);
        setup.keys = Some(Keys::new(1, keyring, setup.genesis.hash()));
    }
    Arc::new(setup)
}

/// Builds Alice's unsigned request to pay Bob.
pub(super) fn transfer(seq: u64, amount: u64) -> Request {
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount };
    Request { operation, ..balance(seq) }
}

/// Builds Alice's balance check.
pub(super) fn balance(seq: u64) -> Request {
    let id = RequestId { client: ClientId::new(1).expect("Alice"), seq };
    let lowest_unanswered = seq.saturating_sub(MAX_OUTSTANDING) + 1;
    Request { id, lowest_unanswered, operation: Operation::Balance, signature: None }
}

/// Server S1 with its disk, its clock, and everything that it has output.
pub(super) struct TestServer {
    pub server: Server,
    pub disk: MemoryDisk,
    pub now: Time,
    pub syncs: bool,
    pub facts: Vec<Fact>,
    pub sends: Vec<(Endpoint, Packet)>,
}

impl TestServer {
    pub(super) fn new(servers: u8, rules: Rules) -> Self {
        Self::with_setup(setup(servers, rules))
    }

    pub(super) fn with_setup(setup: Arc<Setup>) -> Self {
        let disk = MemoryDisk::new();
        let rng = stream(7, "test");
        let server = Server::recover(setup, id(1), &disk, rng, Time::ZERO).expect("an empty disk");
        let now = Time::ZERO;
        Self { server, disk, now, syncs: true, facts: Vec::new(), sends: Vec::new() }
    }

    /// Executes the server's output. The disk syncs at once unless `syncs` is false.
    fn process_output(&mut self) {
        loop {
            let Output { batches, sends, facts } = self.server.take_output();
            self.facts.extend(facts);
            self.sends.extend(sends);
            let Some(last) = batches.last().map(|batch| batch.ticket) else { return };
            let writes = batches.into_iter().flat_map(|batch| batch.writes);
            writes.for_each(|write| self.disk.stage(write));
            if !self.syncs {
                return;
            }
            self.disk.sync().expect("room");
            self.server.synced(last, self.now);
        }
    }

    pub(super) fn run(&mut self, span: Span) {
        let end = self.now + span;
        self.process_output();
        while let Some(at) = self.server.next_wake().filter(|at| *at <= end) {
            self.now = self.now.max(at);
            self.server.wake(self.now);
            self.process_output();
        }
        self.now = end;
    }

    /// Delivers an unsigned Raft message from another server.
    pub(super) fn receive(&mut self, from: u8, message: Message<Block>) {
        self.receive_signed(from, message, MessageProof::None);
    }

    pub(super) fn receive_signed(
        &mut self,
        from: u8,
        message: Message<Block>,
        proof: MessageProof,
    ) {
        let packet = Packet::Raft(message, proof);
        self.server.receive(Endpoint::Server(id(from)), &packet, self.now);
        self.process_output();
    }

    pub(super) fn request_transfer(&mut self, seq: u64, amount: u64) {
        self.request(transfer(seq, amount));
        self.run(Span::ms(100));
    }

    /// Delivers a request from its client. No time passes.
    pub(super) fn request(&mut self, request: Request) {
        let client = Endpoint::Client(request.id.client);
        self.server.receive(client, &Packet::Request(request), self.now);
        self.process_output();
    }

    pub(super) fn request_balance(&mut self) -> RequestId {
        let request = balance(1);
        self.request(request);
        request.id
    }

    pub(super) fn verdicts(&self) -> Vec<Verdict> {
        let replies = self.facts.iter().filter_map(|fact| match fact {
            Fact::Replied(reply) => Some(reply.verdict),
            _ => None,
        });
        replies.collect()
    }

    /// Returns the reason for the first block or snapshot that the server refused.
    pub(super) fn refusal(&self) -> Option<String> {
        self.facts.iter().find_map(|fact| match fact {
            Fact::BlockRefused { why, .. } | Fact::SnapshotRefused { why, .. } => Some(why.clone()),
            _ => None,
        })
    }

    /// Delivers a snapshot in one chunk from S2, the leader of term 1.
    pub(super) fn receive_snapshot(&mut self, Snapshot { last, membership, data }: Snapshot) {
        let (term, total, round) = (Term(1), data.len() as u64, Round(1));
        let chunk = InstallSnapshot { term, last, membership, total, offset: 0, data, round };
        self.receive(2, Message::InstallSnapshot(chunk));
    }

    /// Delivers the first block from S2, the leader of term 1.
    pub(super) fn receive_block(&mut self, block: &Block) {
        self.receive_blocks(vec![block.clone()]);
    }

    /// Delivers a log from the same leader. Only its first block is committed.
    pub(super) fn receive_blocks(&mut self, entries: Vec<Block>) {
        self.receive(
            2,
            Message::AppendEntries(AppendEntries {
                term: Term(1),
                prev_log: Position::default(),
                entries,
                leader_commit: Index(1),
                round: Round(1),
            }),
        );
    }
}
