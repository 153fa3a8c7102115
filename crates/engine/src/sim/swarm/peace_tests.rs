use super::*;
use crate::base::Time;
use crate::sim::{Disks, Simulation};

/// Three servers at rest, and their leader.
fn settled(config: Config) -> (SwarmRun, ServerId) {
    let config = Config { servers: 3, difficulty: 2, ..config };
    let simulation = Simulation::new(config, 1, Disks::default()).expect("a valid world");
    let mut play = SwarmRun::new(simulation, false, None);
    play.run_until(Time::ZERO + Span::secs(2)).expect("all is well");
    assert!(play.is_settled());
    let leader = play.leader().expect("it is settled").id();
    (play, leader)
}

/// The logs agree until the leader has mined the change. The timed checks must not begin meanwhile.
#[test]
fn a_cluster_is_not_settled_while_a_change_of_members_is_pending() {
    let (mut play, leader) = settled(Config::default());
    let membership = Membership::of(ServerId::first(3).filter(|server| *server != leader));
    assert!(play.act(Action::Members { membership }));
    assert!(!play.leader().expect("it still leads").raft().membership().is_joint());
    assert!(!play.is_settled());
    assert_eq!(play.heal_and_check_liveness(), Ok(()));
}

/// A follower stops only when its disk has written the commit record.
#[test]
fn a_cluster_is_not_settled_while_a_stop_is_pending() {
    let (mut play, _) = settled(Config { disk_sync: Span::ms(20), ..Config::default() });
    let client = ClientId::new(1).expect("Alice");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount: 1 };
    assert!(play.act(Action::Submit { client, operation, via: None }));
    let is_applied =
        |play: &SwarmRun| play.is_settled() && play.leader().unwrap().applied() > Index(1);
    assert_eq!(play.within(Span::secs(2), "the transfer is applied", is_applied), Ok(()));
    assert!(!play.are_commits_recorded(), "the last follower has only just heard of the commit");
    let mut nodes = play.simulation.world().nodes();
    let writing = nodes.find(|(id, node)| {
        node.disk().staged().len() > 0 && Some(*id) != play.simulation.world().leader()
    });
    let (server, _) = writing.expect("a follower writes its commit record");
    drop(nodes);
    assert!(play.act(Action::Stop { server }));
    assert!(play.simulation.world().server(server).is_some());
    assert!(!play.is_settled());
    assert_eq!(play.heal_and_check_liveness(), Ok(()));
    assert!(play.are_commits_recorded());
}

#[test]
fn a_spare_that_never_heard_from_anybody_needs_no_state() {
    let (play, _) = settled(Config { spares: 1, ..Config::default() });
    let spare = play.simulation.world().nodes().last().expect("there are three").1;
    assert!(spare.disk().image().is_empty());
    assert_eq!(play.left_over(), None);
}
