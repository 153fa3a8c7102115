//! Tests of reloading: a new world starts from the disks that an earlier one left.

use super::{Action, Config, Disks, Down, Simulation};
use crate::check::Property;
use crate::trace::StopReason;
use raftbank_bank::audit::ELECTIONS_KEPT;
use raftbank_bank::bank::{Operation, RequestId, Verdict};
use raftbank_bank::base::{AccountId, ClientId, Index, Membership, Revision, Rule, Rules};
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use std::assert_matches;

/// The number of servers was lowered, but the disks were left as they were.
#[test]
fn disks_with_unknown_members_stop_their_servers() {
    let config = Config { servers: 4, spares: 1, difficulty: 0, ..Config::default() };
    let mut former =
        Simulation::new(config.clone(), 1, Disks::default()).expect("the settings are valid");
    former.run_until(Time::ZERO + Span::secs(2));
    let membership = Membership::of(ServerId::first(4));
    former.act(Action::Members { membership }).expect("there is a leader");
    former.run_until(Time::ZERO + Span::secs(4));
    for compacted in [false, true] {
        if compacted {
            for server in ServerId::first(4) {
                former.act(Action::Snapshot { server }).expect("the server is up");
            }
            former.run_until(former.world().now() + Span::secs(1));
        }
        let fewer = Config { servers: 3, spares: 0, ..config.clone() };
        let simulation = Simulation::new(fewer, 1, former.world().disks());
        let mut simulation = simulation.expect("a damaged disk stops only its server");
        simulation.run_until(Time::ZERO + Span::secs(2));
        for (id, node) in simulation.world().nodes() {
            let Some(Down::Stopped(StopReason::Unreadable(unreadable))) = node.down() else {
                panic!("{id} is up")
            };
            let message = unreadable.to_string();
            assert!(
                message.contains("it names S4 as a member, and there are but 3 servers"),
                "{id}: {message}"
            );
        }
    }
}

/// Makes Alice pay Bob, and returns the request's id and result.
fn pay(simulation: &mut Simulation, amount: u64) -> (RequestId, Verdict) {
    let client = ClientId::new(1).expect("Alice");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount };
    simulation.act(Action::Submit { client, operation, via: None }).expect("Alice can submit");
    simulation.run_until(simulation.world().now() + Span::secs(3));
    let alice = simulation.world().client(client).expect("Alice is a client");
    let newest = alice.requests().into_iter().next_back().expect("Alice has a request");
    let Status::Done { verdict, .. } = newest.status else { panic!("it is not answered") };
    (newest.request.id, verdict)
}

/// Starts three servers from these disks, and lets them elect a leader.
fn start(revision: Revision, disks: Disks) -> Simulation {
    let mut config = Config { servers: 3, difficulty: 0, ..Config::default() };
    config.rules.revision = revision;
    let mut simulation = Simulation::new(config, 1, disks).expect("the settings are valid");
    simulation.run_until(Time::ZERO + Span::secs(2));
    simulation
}

fn alice() -> ClientId {
    ClientId::new(1).expect("Alice")
}

fn committed_balance(simulation: &Simulation) -> Option<u64> {
    let committed = simulation.checkers().committed();
    committed.balance_at(alice().account(), committed.height())
}

/// Returns the disks after Alice has paid 10 this many times, once for each older record of hers
/// and once without any.
fn disks_with_old_records(payments: u64, is_compacted: bool) -> Vec<Disks> {
    let mut former = start(Revision::CURRENT, Disks::default());
    let mut records = vec![None];
    for _ in 0..payments {
        records.push(former.world().client_record(alice()).cloned());
        pay(&mut former, 10);
    }
    if is_compacted {
        ServerId::first(3).for_each(|server| former.act(Action::Snapshot { server }).unwrap());
        former.run_until(former.world().now() + Span::secs(1));
    }
    let with_record = |record| {
        let mut disks = former.world().disks();
        match record {
            Some(record) => disks.clients.insert(alice(), record),
            None => disks.clients.remove(&alice()),
        };
        disks
    };
    records.into_iter().map(with_record).collect()
}

#[test]
fn a_client_with_a_lost_or_outdated_record_pays_under_an_unused_number() {
    for (payments, is_compacted) in [(1, false), (1, true), (4, false), (4, true)] {
        for disks in disks_with_old_records(payments, is_compacted) {
            let mut simulation = start(Revision::CURRENT, disks);
            let (id, verdict) = pay(&mut simulation, 10);
            assert_eq!(id.seq, payments + 1);
            assert_matches!(verdict, Verdict::Committed { .. });
            assert_eq!(committed_balance(&simulation), Some(90 - 10 * payments));
            assert_eq!(simulation.checkers().violations().next(), None);
        }
    }
}

#[test]
fn the_checkers_catch_the_reused_number_of_revision_4() {
    for is_compacted in [false, true] {
        for disks in disks_with_old_records(1, is_compacted) {
            let mut simulation = start(Revision(4), disks);
            let (id, verdict) = pay(&mut simulation, 10);
            assert_eq!((id.seq, verdict), (1, Verdict::Committed { height: Index(2) }));
            assert_eq!(committed_balance(&simulation), Some(90), "no money has moved");
            let violated = simulation.checkers().violations().map(|found| found.property);
            assert_eq!(violated.collect::<Vec<_>>(), [Property::DurableReplies]);
        }
    }
}

/// Only the former leader has Alice's first payment. The others know nothing of it, and yet it is
/// committed once that server leads again.
#[test]
fn a_client_without_its_record_skips_the_number_of_an_uncommitted_payment() {
    let mut former = start(Revision::CURRENT, Disks::default());
    let leader = former.world().leader().expect("there is a leader");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount: 10 };
    former.act(Action::Isolate { server: leader }).unwrap();
    former.act(Action::Submit { client: alice(), operation, via: Some(leader) }).unwrap();
    former.run_until(former.world().now() + Span::ms(100));
    assert_eq!(committed_balance(&former), Some(100));

    let mut disks = former.world().disks();
    disks.clients.clear();
    let mut simulation = Simulation::new(former.world().config().clone(), 1, disks).unwrap();
    simulation.act(Action::Nudge { server: leader }).unwrap();
    let (id, _) = pay(&mut simulation, 10);
    assert_eq!((id.seq, committed_balance(&simulation)), (2, Some(80)));
    assert_eq!(simulation.checkers().violations().next(), None);
}

/// The servers' disks prove Alice's payments, so she need not save her receipts.
#[test]
fn receipts_are_restored_after_a_reload() {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    let config = Config { servers: 3, difficulty: 0, compact_after: 4, rules, ..Config::default() };
    let mut former =
        Simulation::new(config.clone(), 1, Disks::default()).expect("the settings are valid");
    former.run_until(Time::ZERO + Span::secs(2));
    let paid: Vec<RequestId> = (1..=9).map(|amount| pay(&mut former, amount).0).collect();
    let after = Simulation::new(config, 1, former.world().disks()).expect("the settings are valid");
    let receipts: Vec<_> = after.world().receipts(ClientId::new(1).expect("Alice")).collect();
    let kept: Vec<RequestId> = receipts.iter().map(|(id, _)| *id).collect();
    assert!(!kept.is_empty() && paid.ends_with(&kept), "those of pruned blocks are gone: {kept:?}");
    for (id, receipt) in receipts {
        let (transaction, ..) = receipt.verify_receipt().expect("it proves the payment");
        assert_eq!((transaction.id, transaction.amount), (id, id.seq), "she paid 1, then 2, ...");
    }
}

/// However often the leader changes, a disk stays small and its chain stays verifiable.
#[test]
fn a_snapshot_keeps_the_votes_of_the_latest_terms() {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    let config = Config { servers: 3, difficulty: 0, compact_after: 4, rules, ..Config::default() };
    let mut former =
        Simulation::new(config.clone(), 1, Disks::default()).expect("the settings are valid");
    for to in ServerId::first(3).cycle().take(2 * ELECTIONS_KEPT) {
        former.run_until(former.world().now() + Span::secs(1));
        let _ = former.act(Action::TransferLeadership { to });
    }
    // The last opening block gets a certificate of its own, so that no snapshot is late.
    former.run_until(former.world().now() + Span::secs(1));
    let (id, _) = pay(&mut former, 1);
    let after = Simulation::new(config, 1, former.world().disks()).expect("the settings are valid");
    for (server, node) in after.world().nodes() {
        let chain = node.server().and_then(Server::excerpt).expect("it is up, and signs");
        assert_eq!(chain.elections.len(), ELECTIONS_KEPT, "{server}");
        assert!(chain.elections[0].last.height > Index::ZERO, "the first leaders are forgotten");
        assert!(chain.verify().is_ok_and(|committed| committed.is_some()), "{server}");
        let receipt = chain.receipt(id).expect("its block is kept");
        assert!(receipt.verify_receipt().is_ok(), "{server}");
    }
}
