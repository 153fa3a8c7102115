//! Test fixtures that feed hand-written events and blocks to the checkers, without an engine.

use super::{Checkers, Property};
use crate::action::Action;
use crate::trace::{DiskRecord, Envelope, Event, EventId, EventKind};
use raftbank_bank::bank::{
    Ledger, Operation, Outcome, Refusal, Request, RequestId, Transaction, Verdict,
};
use raftbank_bank::base::{
    AccountId, ClientId, Endpoint, Hash, Index, Membership, MessageId, ServerId, Term, Time,
};
use raftbank_bank::chain::{self, Block, Body, Header};
use raftbank_bank::client;
use raftbank_bank::server::{Checkpoint, Fact, MessageProof, Packet};
use raftbank_raft::{Message, RequestVoteReply};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The opening balances of Alice, Bob and Carol.
pub(super) const OPENING: [u64; 3] = [100, 100, 100];

/// A transaction with its recorded outcome.
pub(super) type Receipt = (Transaction, Outcome);

/// A hand-written trace. Each method feeds events to the checkers, one millisecond apart.
pub(super) struct TestTrace {
    pub checkers: Checkers,
    pub genesis: Block,
    events: u64,
    /// The latest term that each server has written.
    terms: BTreeMap<u8, Term>,
}

impl TestTrace {
    /// Starts a trace of a bank at difficulty 0, in which Alice, Bob and Carol have 100 each.
    pub(super) fn new() -> Self {
        Self::with_difficulty(0)
    }

    /// Like [`Self::new`], at the given difficulty.
    pub(super) fn with_difficulty(difficulty: u8) -> Self {
        let opening = AccountId::first(3).zip(OPENING).collect();
        let opening = Ledger::open(&opening).expect("a bank");
        let genesis = chain::genesis(&opening);
        LEDGERS.with_borrow_mut(|ledgers| ledgers.insert(genesis.hash(), opening.clone()));
        let initial_members = Membership::of(ServerId::first(3));
        let checkers = Checkers::new(&opening, &genesis, &initial_members, difficulty);
        Self { checkers, genesis, events: 0, terms: BTreeMap::new() }
    }

    /// Starts a trace in which S1 leads term 1 and has applied one block with these receipts.
    pub(super) fn after_first_block(receipts: &[Receipt], balances: [u64; 3]) -> (Self, Block) {
        let mut trace = Self::new();
        let first = block(&trace.genesis, 1, receipts);
        trace.asked(receipts);
        (1..=3).for_each(|id| _ = trace.recovers(id, 0, &[]));
        trace.leads(1, 1).appends(1, &[&first]).persists(1, &[&first]).persists(2, &[&first]);
        trace.commits(1, 1).applies(1, &first, balances);
        (trace, first)
    }

    /// Starts a trace in which S1's first block sets this membership. S1 commits it once it is on
    /// the disks of `holders`.
    pub(super) fn with_members(membership: &Membership, holders: &[u8]) -> Self {
        let mut trace = Self::new();
        let first = block_with_members(&trace.genesis, 1, &[], Some(membership.clone()));
        for id in membership.all() {
            trace.recovers(id.number(), 0, &[]);
        }
        trace.leads(1, 1).appends(1, &[&first]);
        for holder in holders {
            trace.persists(*holder, &[&first]);
        }
        trace.commits(1, 1);
        trace
    }

    pub(super) fn event(&mut self, kind: EventKind) -> &mut Self {
        self.events += 1;
        let (id, at) = (EventId(self.events), Time(self.events * 1000));
        self.checkers.observe(&Event { id, at, cause: None, kind });
        self
    }

    pub(super) fn fact(&mut self, server: u8, fact: Fact) -> &mut Self {
        self.event(EventKind::Server(self::server(server), fact))
    }

    pub(super) fn recovers(&mut self, server: u8, term: u64, blocks: &[&Block]) -> &mut Self {
        let blocks = blocks.iter().map(|block| (*block).clone()).collect();
        self.terms.insert(server, Term(term));
        self.fact(server, Fact::Recovered { term: Term(term), vote: None, snapshot: None, blocks })
    }

    /// Starts a server from a snapshot and the blocks after it.
    pub(super) fn recovers_from(
        &mut self,
        server: u8,
        term: u64,
        snapshot: &Arc<Checkpoint>,
        blocks: &[&Block],
    ) -> &mut Self {
        let blocks = blocks.iter().map(|block| (*block).clone()).collect();
        let snapshot = Some(snapshot.clone());
        self.terms.insert(server, Term(term));
        self.fact(server, Fact::Recovered { term: Term(term), vote: None, snapshot, blocks })
    }

    /// Elects a server with the votes of all others.
    pub(super) fn leads(&mut self, server: u8, term: u64) -> &mut Self {
        let others: Vec<u8> = (1..=5).filter(|other| *other != server).collect();
        self.wins(server, term, &others)
    }

    /// Elects a server with the votes of `voters`.
    pub(super) fn wins(&mut self, server: u8, term: u64, voters: &[u8]) -> &mut Self {
        self.fact(server, Fact::BecameCandidate(Term(term)));
        for voter in voters {
            self.event(EventKind::Arrived(vote(*voter, term, server)));
        }
        self.fact(server, Fact::BecameLeader(Term(term)))
    }

    /// Sends a vote.
    pub(super) fn votes(&mut self, voter: u8, term: u64, candidate: u8) -> &mut Self {
        self.event(EventKind::Sent(vote(voter, term, candidate)))
    }

    pub(super) fn follows(&mut self, server: u8, term: u64) -> &mut Self {
        self.fact(server, Fact::BecameFollower(Term(term), None))
    }

    pub(super) fn crashes(&mut self, server: u8) -> &mut Self {
        self.event(EventKind::Crashed { server: self::server(server), kept: [].into(), lost: 0 })
    }

    pub(super) fn appends(&mut self, server: u8, blocks: &[&Block]) -> &mut Self {
        for block in blocks {
            self.fact(server, Fact::Appended((*block).clone()));
        }
        self
    }

    /// Makes blocks durable on a server's disk, each preceded by its term if that is new.
    pub(super) fn persists(&mut self, server: u8, blocks: &[&Block]) -> &mut Self {
        let mut records = Vec::new();
        for block in blocks {
            let (height, term, hash) = (block.height(), block.term(), block.hash());
            if self.terms.insert(server, term).is_none_or(|previous| previous < term) {
                records.push(DiskRecord::State { term, vote: None, committed: None });
            }
            records.push(DiskRecord::Block { height, term, hash });
        }
        self.writes(server, &records)
    }

    /// Makes writes durable on a server's disk.
    pub(super) fn writes(&mut self, server: u8, records: &[DiskRecord]) -> &mut Self {
        self.event(EventKind::Persisted(self::server(server), records.into()))
    }

    pub(super) fn truncates(&mut self, server: u8, from: u64) -> &mut Self {
        self.fact(server, Fact::Truncated(Index(from)))
    }

    pub(super) fn commits(&mut self, server: u8, height: u64) -> &mut Self {
        self.fact(server, Fact::Committed(Index(height)))
    }

    /// Applies a block that leads to these balances of Alice, Bob and Carol.
    pub(super) fn applies(&mut self, server: u8, block: &Block, balances: [u64; 3]) -> &mut Self {
        let balances = AccountId::first(3).zip(balances).collect();
        self.fact(server, Fact::Applied { block: block.clone(), balances })
    }

    /// Submits these transfers from their clients.
    pub(super) fn asked(&mut self, receipts: &[Receipt]) -> &mut Self {
        for (transaction, _) in receipts {
            self.submits(transaction.to_request());
        }
        self
    }

    /// Submits a balance check.
    pub(super) fn asks_balance(&mut self, client: u8, seq: u64) -> &mut Self {
        let (id, operation) = (request(client, seq), Operation::Balance);
        self.submits(Request { id, lowest_unanswered: 1, operation, signature: None })
    }

    fn submits(&mut self, request: Request) -> &mut Self {
        let asked = client::Event::Submitted { request, to: server(1) };
        self.event(EventKind::Client(request.id.client, asked))
    }

    pub(super) fn answered(&mut self, client: u8, seq: u64, verdict: Verdict) -> &mut Self {
        let id = request(client, seq);
        let answer = client::Event::Answered { id, from: server(1), verdict, attempts: 1 };
        self.event(EventKind::Client(id.client, answer))
    }

    /// Asserts that no invariant was violated so far.
    pub(super) fn assert_clean(&mut self) {
        self.assert_violates(&[]);
    }

    /// Asserts that exactly these invariants were violated so far. Returns the first one's message.
    pub(super) fn assert_violates(&mut self, expected: &[Property]) -> String {
        // A pending commit index is checked only at the next event.
        self.event(EventKind::Acted(Action::Heal.into()));
        let found: Vec<_> = self.checkers.violations().collect();
        let properties: Vec<_> = found.iter().map(|violation| violation.property).collect();
        assert_eq!(properties, expected, "{found:#?}");
        found.first().map_or(String::new(), |violation| violation.text.clone())
    }
}

/// The numbers of the first two clients, and of their accounts.
pub(super) const ALICE: u8 = 1;
pub(super) const BOB: u8 = 2;

pub(super) fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server's number")
}

pub(super) fn request(client: u8, seq: u64) -> RequestId {
    RequestId { client: ClientId::new(client).expect("a client's number"), seq }
}

/// Builds a transfer that was applied.
pub(super) fn paid(from: u8, seq: u64, to: u8, amount: u64) -> Receipt {
    let to = AccountId::new(to).expect("an account's number");
    (Transaction { id: request(from, seq), lowest_unanswered: 1, to, amount }, Outcome::Applied)
}

/// Builds a transfer that was refused for insufficient funds.
pub(super) fn refused(from: u8, seq: u64, to: u8, amount: u64, balance: u64) -> Receipt {
    let refusal = Refusal::InsufficientFunds { balance };
    (paid(from, seq, to, amount).0, Outcome::Refused(refusal))
}

/// Builds a message that grants a vote.
fn vote(voter: u8, term: u64, candidate: u8) -> Envelope {
    let term = Term(term);
    let reply =
        Message::RequestVoteReply(RequestVoteReply { term, granted: true, pre_vote: false });
    let [from, to] = [voter, candidate].map(|id| Endpoint::Server(server(id)));
    Envelope {
        message: MessageId(1),
        from,
        to,
        packet: Packet::Raft(reply, MessageProof::None).into(),
    }
}

/// Builds a snapshot at `block` whose ledger has executed these transfers, one per index from 1.
pub(super) fn checkpoint(block: &Block, receipts: &[Receipt]) -> Arc<Checkpoint> {
    let opening = AccountId::first(3).zip(OPENING).collect();
    let mut ledger = Ledger::open(&opening).expect("a bank");
    for ((transaction, _), height) in receipts.iter().zip(1..) {
        ledger.execute(transaction, Index(height)).expect("the transfer is admissible");
    }
    let membership = Membership::of(ServerId::first(3));
    Arc::new(Checkpoint { block: block.clone(), ledger, membership, proof: None })
}

thread_local! {
    /// The ledger after each test block, from which the next block's state root is computed.
    static LEDGERS: RefCell<BTreeMap<Hash, Ledger>> = const { RefCell::new(BTreeMap::new()) };
}

/// Builds a block of difficulty 0 with a valid header. Its state root comes from executing the
/// transactions, whatever outcomes it records.
pub(super) fn block(parent: &Block, term: u64, receipts: &[Receipt]) -> Block {
    block_with_members(parent, term, receipts, None)
}

/// Builds a block that changes the membership.
pub(super) fn block_with_members(
    parent: &Block,
    term: u64,
    receipts: &[Receipt],
    membership: Option<Membership>,
) -> Block {
    let (transactions, outcomes) = receipts.iter().copied().unzip();
    LEDGERS.with_borrow_mut(|ledgers| {
        let mut ledger = ledgers.get(&parent.hash()).expect("the parent is a test block").clone();
        for (transaction, _) in receipts {
            // An inadmissible transaction leaves the ledger unchanged.
            let _ = ledger.execute(transaction, parent.height().next());
        }
        let body = Body { transactions, outcomes, state_root: ledger.state_root(), membership };
        let block = Block::seal(header(parent, term, &body), body);
        ledgers.insert(block.hash(), ledger);
        block
    })
}

pub(super) fn header(parent: &Block, term: u64, body: &Body) -> Header {
    Header {
        parent: parent.hash(),
        body_root: body.root(),
        height: parent.height().next(),
        term: Term(term),
        difficulty: 0,
        nonce: 0,
    }
}
