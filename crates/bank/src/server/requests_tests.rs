//! Tests of the requests that a server refuses or ignores, from clients and from an administrator.

use super::packet::MAX_HOPS;
use super::testing::{TestServer, balance, id, setup, transfer};
use super::*;
use crate::bank::{Invalid, Verdict};
use crate::base::random::stream;
use crate::base::{ClientId, Rule, Rules, Span};
use crate::chain::Candidate;
use crate::chain::testing::mine;
use crate::disk::Disk;
use raftbank_raft::{AppendEntriesReply, AppendOutcome, Message, RequestVoteReply, Round};

/// Returns S1 of three servers, with room for one transfer and one balance check.
fn without_leader() -> TestServer {
    let rules = Rules::ALL_ON.without(Rule::PreVote).without(Rule::CheckQuorum);
    let limits = Limits { mempool: 1, reads: 1, ..Limits::default() };
    TestServer::with_setup(Setup { limits, ..Setup::clone(&setup(3, rules)) }.into())
}

/// Returns S1 as a leader that has committed its opening block, and then hears from nobody.
fn isolated_leader() -> TestServer {
    let mut leader = without_leader();
    leader.server.nudge(leader.now);
    leader.run(Span::ZERO);
    let term = Term(1);
    let vote = RequestVoteReply { term, granted: true, pre_vote: false };
    leader.receive(2, Message::RequestVoteReply(vote));
    leader.run(Span::ms(100));
    let outcome = AppendOutcome::Accepted { match_index: Index(1) };
    let reply = AppendEntriesReply { term, outcome, round: Round(1) };
    leader.receive(2, Message::AppendEntriesReply(reply));
    assert_eq!(leader.server.applied(), Index(1));
    leader
}

/// Returns a sole server that has committed Alice's request 1, which pays 5, in block 2.
fn paid_once() -> TestServer {
    let mut alone = TestServer::new(1, Rules::ALL_ON);
    alone.run(Span::secs(1));
    alone.request_transfer(1, 5);
    alone
}

#[test]
fn an_invalid_request_is_refused_even_without_a_leader() {
    let mut server = without_leader();
    server.request(transfer(1, 0));
    assert_eq!(server.verdicts(), [Verdict::Invalid { reason: Invalid::ZeroAmount }]);
    assert!(server.server.mempool().is_empty());
}

#[test]
fn a_request_from_the_wrong_sender_is_ignored() {
    let request = transfer(1, 5);
    let [alice, bob] = [1, 2].map(|number| Endpoint::Client(ClientId::new(number).unwrap()));
    let peer = Endpoint::Server(id(2));
    for (from, packet, held) in [
        (alice, Packet::Request(request), 1),
        (bob, Packet::Request(request), 0),
        (peer, Packet::Request(request), 0),
        (peer, Packet::Relay { request, hops: 1 }, 1),
        (alice, Packet::Relay { request, hops: 1 }, 0),
    ] {
        let mut server = without_leader().server;
        server.receive(from, &packet, Time::ZERO);
        assert_eq!(server.mempool().len(), held, "{packet:?} from {from}");
    }
}

#[test]
fn a_request_is_dropped_after_its_last_hop() {
    for (hops, relays) in [(MAX_HOPS - 1, 1), (MAX_HOPS, 0)] {
        let mut follower = without_leader();
        let Setup { genesis, opening, .. } = follower.server.setup();
        follower.receive_block(&mine(Candidate::build(genesis, Term(1), 4, opening, [])));
        let relay = Packet::Relay { request: transfer(1, 5), hops };
        follower.server.receive(Endpoint::Server(id(3)), &relay, follower.now);
        assert_eq!(follower.server.take_output().sends.len(), relays);
    }
}

#[test]
fn only_a_leader_answers_busy_when_its_mempool_is_full() {
    for (mut server, verdicts) in
        [(isolated_leader(), vec![Verdict::Busy]), (without_leader(), vec![])]
    {
        for seq in [1, 1, 2] {
            server.request(transfer(seq, 5));
        }
        assert_eq!(server.verdicts(), verdicts);
        let taken = |fact: &&Fact| matches!(fact, Fact::Queued(_) | Fact::Held(_));
        assert_eq!(server.facts.iter().filter(taken).count(), 1);
    }
}

#[test]
fn a_retry_of_an_uncommitted_transfer_is_neither_queued_nor_answered() {
    let mut leader = isolated_leader();
    leader.request_transfer(1, 5);
    leader.request(transfer(1, 5));
    assert!(leader.server.mempool().is_empty());
    assert_eq!(leader.verdicts(), []);
}

#[test]
fn another_transfer_with_a_used_number_is_stale() {
    let mut alone = paid_once();
    alone.request(transfer(1, 6));
    assert_eq!(alone.verdicts()[1..], [Verdict::Stale { lowest_accepted: 2 }]);
}

#[test]
fn balance_checks_are_limited_until_they_expire() {
    let mut leader = isolated_leader();
    for seq in [1, 1, 2] {
        leader.request(balance(seq));
    }
    assert_eq!(leader.verdicts(), [Verdict::Busy], "the retry takes no room");
    leader.run(leader.server.setup().read_timeout().unwrap());
    assert_eq!(leader.server.waiting_reads().count(), 0);
    assert_eq!(leader.server.raft().read_stage(ReadId(0)), None);
}

#[test]
fn an_outcome_is_looked_up_only_for_the_same_transfer_in_an_undamaged_log() {
    let mut alone = paid_once();
    alone.request_transfer(2, 5);
    let outcomes = [transfer(1, 5), transfer(1, 6), balance(1)];
    let outcomes = outcomes.map(|request| alone.server.look_up(&request));
    assert_eq!(outcomes, [Some(Verdict::Committed { height: Index(2) }), None, None]);

    assert!(alone.server.compact_now(alone.now));
    alone.request_transfer(3, 5);
    assert!(alone.server.look_up(&transfer(2, 5)).is_some(), "it is in the snapshot's block");
    alone.disk.remove("block/4").unwrap();
    let setup = setup(1, Rules::ALL_ON);
    let damaged = Server::recover(setup, id(1), &alone.disk, stream(1, "test"), alone.now);
    assert_eq!(damaged.unwrap().look_up(&transfer(2, 5)), None);
}

#[test]
fn a_refused_change_or_transfer_of_leadership_changes_nothing() {
    let mut leader = isolated_leader();
    let [two, three, four] = [2, 3, 4].map(|count| Membership::of(ServerId::first(count)));
    let now = leader.now;
    let mut change = |target: &Membership| leader.server.change_membership(target.clone(), now);
    assert_eq!(change(&three), Err(ChangeRefused::Unchanged));
    assert_eq!([change(&four), change(&four)], [Ok(()), Ok(())]);
    assert_eq!(change(&two), Err(ChangeRefused::UnderWay(Index(2))));
    assert_eq!(leader.server.transfer_leadership(id(1), now), Err(TransferRefused::ToItself));
    assert_eq!(leader.server.requested_membership(), Some(&four));
    assert!(leader.server.mining().is_some());
}
