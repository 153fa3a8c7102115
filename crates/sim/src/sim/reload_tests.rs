//! Tests of reloading: a new world starts from the disks that an earlier one left.

use super::{Action, Config, Disks, Down, Simulation};
use crate::audit::ELECTIONS_KEPT;
use crate::bank::{Operation, RequestId, Verdict};
use crate::base::{AccountId, ClientId, Index, Membership, Rule, Rules, ServerId, Span, Time};
use crate::client::Status;
use crate::server::Server;
use crate::trace::StopReason;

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

/// An older copy of Alice's record was restored, so her next sequence numbers belong to finished
/// transfers. No new transfer may be mistaken for one of those.
#[test]
fn a_reused_sequence_number_is_never_reported_as_committed() {
    let alice = ClientId::new(1).expect("Alice");
    let config = Config { servers: 3, difficulty: 0, ..Config::default() };
    let mut former =
        Simulation::new(config.clone(), 1, Disks::default()).expect("the settings are valid");
    former.run_until(Time::ZERO + Span::secs(2));
    let mut records = Vec::new();
    for amount in 1..=4 {
        let record = former.world().client_record(alice).expect("Alice has a record");
        records.push(record.clone());
        pay(&mut former, amount);
    }
    for record in records {
        let mut disks = former.world().disks();
        disks.clients.insert(alice, record);
        let mut simulation =
            Simulation::new(config.clone(), 2, disks).expect("the settings are valid");
        simulation.run_until(Time::ZERO + Span::secs(2));
        let (first, verdict) = pay(&mut simulation, 9);
        assert_eq!(verdict, Verdict::Stale { lowest_accepted: 5 }, "{first}");
        let (second, verdict) = pay(&mut simulation, 9);
        assert!(matches!(verdict, Verdict::Committed { .. }), "{second}: {verdict:?}");
        let mut violations = simulation.checkers().violations();
        assert_eq!(violations.next(), None);
        let leader = simulation.world().leader().expect("there is a leader");
        let leader = simulation.world().server(leader).expect("the server is up");
        let left = leader.committed_ledger().balance(alice.account());
        assert_eq!(left, Some(former_balance(&config) - 1 - 2 - 3 - 4 - 9));
    }
}

fn former_balance(config: &Config) -> u64 {
    let alice = AccountId::new(1).expect("Alice");
    config.setup(1).opening.balance(alice).expect("Alice has an account")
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
