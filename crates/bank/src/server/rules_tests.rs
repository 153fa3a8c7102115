//! Tests the effect of switching off each rule that a single server enforces.

use super::testing::{TestServer, id, setup};
use super::*;
use crate::bank::{Operation, Request, RequestId, Verdict};
use crate::base::{AccountId, ClientId, Rule, Rules, Span};
use crate::chain::testing::mine;
use crate::chain::{Candidate, Header};
use raftbank_raft::{AppendEntries, Message, Position, RequestVote, Round};
use std::assert_matches;

/// Returns two rule sets, with `rule` switched on and off.
fn with_and_without(rule: Rule) -> [Rules; 2] {
    [Rules::ALL_ON, Rules::ALL_ON.without(rule)]
}

/// Mines a block with a payment of 5.
fn block(setup: &Setup) -> Block {
    let client = ClientId::new(1).expect("Alice");
    let to = AccountId::new(2).expect("Bob");
    let transaction = crate::bank::Transaction {
        id: RequestId { client, seq: 1 },
        lowest_unanswered: 1,
        to,
        amount: 5,
    };
    mine(Candidate::build(&setup.genesis, Term(1), 4, &setup.opening, [transaction]))
}

#[test]
fn an_opening_block_is_mined_only_with_its_rule() {
    let last = with_and_without(Rule::OpeningBlock).map(|rules| {
        let mut alone = TestServer::new(1, rules);
        alone.run(Span::secs(1));
        assert_eq!(alone.server.raft().role(), Role::Leader);
        alone.server.raft().last_index()
    });
    assert_eq!(last, [Index(1), Index(0)]);
}

#[test]
fn a_resend_is_paid_again_without_sessions() {
    let left = with_and_without(Rule::ExactlyOnce).map(|rules| {
        let mut alone = TestServer::new(1, rules);
        alone.run(Span::secs(1));
        alone.request_transfer(1, 5);
        alone.request_transfer(1, 5);
        assert_eq!(alone.verdicts().len(), 2, "each is answered");
        alone.server.committed_ledger().balance(AccountId::new(1).expect("Alice"))
    });
    assert_eq!(left, [Some(95), Some(90)]);
}

#[test]
fn a_refusal_is_not_logged_without_receipts_in_log() {
    let last = with_and_without(Rule::ReceiptsInLog).map(|rules| {
        let mut alone = TestServer::new(1, rules);
        alone.run(Span::secs(1));
        alone.request_transfer(1, 101);
        assert_matches!(alone.verdicts()[..], [Verdict::Refused { .. }]);
        alone.server.raft().last_index()
    });
    assert_eq!(last, [Index(2), Index(1)]);
}

#[test]
fn a_vote_is_stored_only_with_persistent_vote() {
    let written = with_and_without(Rule::PersistentVote).map(|rules| {
        let mut voter = TestServer::new(3, rules);
        let last_log = Position::default();
        voter.receive(
            2,
            Message::RequestVote(RequestVote {
                term: Term(1),
                last_log,
                pre_vote: false,
                transfer: false,
            }),
        );
        assert_eq!(voter.server.raft().vote(), Some(id(2)), "it gives its vote");
        voter.disk.image()["state"].contains("S2")
    });
    assert_eq!(written, [true, false]);
}

#[test]
fn an_acknowledgement_waits_for_the_disk_only_with_persistent_log() {
    let early = with_and_without(Rule::PersistentLog).map(|rules| {
        let mut follower = TestServer::new(3, rules);
        let heartbeat = AppendEntries {
            term: Term(1),
            prev_log: Position::default(),
            entries: Vec::new(),
            leader_commit: Index(0),
            round: Round(1),
        };
        follower.receive(2, Message::AppendEntries(heartbeat));
        follower.syncs = false;
        let sent = follower.sends.len();
        follower.receive_block(&block(&setup(3, rules)));
        assert_eq!(follower.server.raft().last_index(), Index(1), "it has the block");
        follower.sends.len() - sent
    });
    assert_eq!(early, [0, 1]);
}

#[test]
fn an_invalid_block_is_accepted_without_verification() {
    let held = with_and_without(Rule::Verification).map(|rules| {
        let mut follower = TestServer::new(3, rules);
        let honest = block(&setup(3, rules));
        let mut body = honest.body().clone();
        body.transactions[0].amount = 1_000;
        body.state_root.0[0] ^= 1;
        let header = Header { body_root: body.root(), ..*honest.header() };
        follower.receive_block(&Block::seal(header, body));
        follower.run(Span::ms(10));
        // The block's recorded outcome differs from its execution, which must not corrupt the
        // ledger.
        assert_eq!(follower.server.pending_ledger().total(), 200);
        (follower.server.raft().last_index(), follower.server.applied())
    });
    assert_eq!(held, [(Index(0), Index(0)), (Index(1), Index(1))]);
}

/// A block belongs to the term in which its mining started, and Raft would reject it in a later
/// one.
#[test]
fn a_leader_that_does_not_step_down_restarts_mining_in_the_new_term() {
    let mined = with_and_without(Rule::StepDown).map(|rules| {
        let mut alone = TestServer::new(1, rules);
        alone.run(Span::secs(1));
        let term = Term(alone.server.raft().term().0 + 5);
        let client = ClientId::new(1).expect("Alice");
        let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount: 5 };
        let id = RequestId { client, seq: 1 };
        let request = Request { id, lowest_unanswered: 1, operation, signature: None };
        alone.server.receive(Endpoint::Client(client), &Packet::Request(request), alone.now);
        assert!(alone.server.mining().is_some(), "it has begun");
        let last_log = Position::default();
        alone.receive(
            2,
            Message::RequestVote(RequestVote { term, last_log, pre_vote: false, transfer: true }),
        );
        assert_eq!(alone.server.raft().term(), term);
        alone.run(Span::ms(100));
        alone.server.tip().term() == term
    });
    assert_eq!(mined, [false, true]);
}
