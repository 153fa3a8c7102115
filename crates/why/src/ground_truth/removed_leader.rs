//! Checks the facts about a leader that is no voter, which few swarm runs have.

use super::recorded_run::RecordedRun;
use super::{Report, check_moment};
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{Membership, ServerId, Span};
use raftbank_sim::sim::{Action, Config};
use std::cell::RefCell;

#[test]
fn votes_are_counted_among_the_voters_of_their_time() {
    let mut config = Config { servers: 3, difficulty: 0, ..Config::default() };
    config.network.delay_max = config.network.delay_min;
    let mut run = RecordedRun::new(config, 1);
    run.wait(Span::secs(2));
    let leader = run.simulation.world().leader();
    let removed = ServerId::first(3).find(|id| Some(*id) != leader).expect("there is a follower");
    let others = || ServerId::first(3).filter(|id| *id != removed);

    // The others restart before its removal is committed, and then elect it.
    run.act(Action::Members { membership: Membership::of(others()) });
    run.until(|world| {
        let mut servers = world.nodes().filter_map(|(_, node)| node.server());
        servers.all(|server| !server.raft().membership().contains(removed))
    });
    for server in others() {
        run.act(Action::Crash { server });
        run.act(Action::Restart { server });
    }
    run.act(Action::Nudge { server: removed });
    run.until(|world| world.leader() == Some(removed));

    let report = RefCell::new(Report::default());
    // Each check draws anew how much of the trace is kept.
    (0..8).for_each(|seed| check_moment(&run.truth(), &mut stream(seed, "questions"), &report));
    let Report { facts, errors, .. } = report.into_inner();
    assert!(facts.contains_key("won"));
    assert!(errors.is_empty(), "{errors:#?}");
}
