//! Tests of the liveness phase: when a cluster counts as settled, and what counts as a leak.

use super::*;
use crate::sim::{Disks, Simulation};
use crate::trace::EventKind;
use raftbank_bank::base::Time;
use raftbank_bank::server::Fact;

/// Returns a settled cluster of three, and its leader.
fn settled(config: Config) -> (SwarmRun, ServerId) {
    let config = Config { servers: 3, difficulty: 2, ..config };
    let simulation = Simulation::new(config, 1, Disks::default()).expect("a valid world");
    let mut driver = SwarmRun::new(simulation, false, None);
    driver.run_until(Time::ZERO + Span::secs(2)).expect("no invariant is violated");
    assert!(driver.is_settled());
    let leader = driver.leader().expect("it is settled").id();
    (driver, leader)
}

/// The logs agree until the leader has mined the change. The timed checks must not begin meanwhile.
#[test]
fn a_cluster_is_not_settled_while_a_change_of_members_is_pending() {
    let (mut driver, leader) = settled(Config::default());
    let membership = Membership::of(ServerId::first(3).filter(|server| *server != leader));
    assert!(driver.act(Action::Members { membership }));
    assert!(!driver.leader().expect("it still leads").raft().membership().is_joint());
    assert!(!driver.is_settled());
    assert_eq!(driver.heal_and_check_liveness(), Ok(()));
}

/// A follower stops only when its disk has written the commit record.
#[test]
fn a_cluster_is_not_settled_while_a_stop_is_pending() {
    let (mut driver, _) = settled(Config { disk_sync: Span::ms(20), ..Config::default() });
    let client = ClientId::new(1).expect("Alice");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount: 1 };
    assert!(driver.act(Action::Submit { client, operation, via: None }));
    let is_applied =
        |driver: &SwarmRun| driver.is_settled() && driver.leader().unwrap().applied() > Index(1);
    assert_eq!(driver.within(Span::secs(2), "the transfer is applied", is_applied), Ok(()));
    assert!(
        !driver.are_commits_recorded(),
        "the last follower has only just learned of the commit"
    );
    let mut nodes = driver.simulation.world().nodes();
    let writing = nodes.find(|(id, node)| {
        node.disk().staged().len() > 0 && Some(*id) != driver.simulation.world().leader()
    });
    let (server, _) = writing.expect("a follower writes its commit record");
    drop(nodes);
    assert!(driver.act(Action::Stop { server }));
    assert!(driver.simulation.world().server(server).is_some());
    assert!(!driver.is_settled());
    assert_eq!(driver.heal_and_check_liveness(), Ok(()));
    assert!(driver.are_commits_recorded());
}

#[test]
fn a_spare_that_received_no_message_needs_no_state() {
    let (driver, _) = settled(Config { spares: 1, ..Config::default() });
    let spare = driver.simulation.world().nodes().last().expect("there are three").1;
    assert!(spare.disk().image().is_empty());
    assert_eq!(driver.find_leak(), None);
}

/// Returns the number of facts of this kind since the healing began.
fn count_after_healing(driver: &SwarmRun, is_wanted: impl Fn(&Fact) -> bool) -> usize {
    let events =
        driver.simulation.trace().iter().filter(|event| Some(event.at) >= driver.healed_at);
    events
        .filter(|event| matches!(&event.kind, EventKind::Server(_, fact) if is_wanted(fact)))
        .count()
}

#[test]
fn appends_that_are_tampered_with_after_healing_are_no_failure() {
    let (mut driver, from) = settled(Config::default());
    for to in ServerId::first(3).filter(|server| *server != from) {
        assert!(driver.act(Action::Tamper { from, to }));
    }
    assert_eq!(driver.heal_and_check_liveness(), Ok(()));
    assert_eq!(count_after_healing(&driver, |fact| matches!(fact, Fact::BlockRefused { .. })), 2);
}

/// The cluster looks settled, but the follower is about to forget its leader, and any balance
/// check.
#[test]
fn the_timed_checks_wait_for_a_follower_whose_election_timeout_is_due() {
    let (mut driver, leader) = settled(Config::default());
    let server = ServerId::first(3).find(|server| *server != leader).expect("there are three");
    assert!(driver.act(Action::Isolate { server }));
    let timeout = driver.simulation.world().server(server).and_then(Server::next_wake);
    let timeout = timeout.expect("a follower has an election timer");
    driver.run_until(Time(timeout.0 - 1)).expect("no invariant is violated");
    assert!(driver.is_settled());

    assert_eq!(driver.heal_and_check_liveness(), Ok(()));
    let mut events = driver.simulation.trace().iter().filter(|event| event.at == timeout);
    assert!(
        events.any(|event| matches!(event.kind, EventKind::Server(_, Fact::BecamePreCandidate(_))))
    );
}
