//! Checks the facts about a leader that is no voter, which few swarm runs have.

use super::{GroundTruth, Recording, Report, check_moment};
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{Membership, ServerId, Span};
use raftbank_sim::sim::{Action, Config, Disks, Simulation, World};
use std::cell::RefCell;

struct RecordedRun {
    simulation: Simulation,
    recording: Recording,
}

#[test]
fn votes_are_counted_among_the_voters_of_their_time() {
    let mut config = Config { servers: 3, difficulty: 0, ..Config::default() };
    config.network.delay_max = config.network.delay_min;
    let simulation = Simulation::new(config, 1, Disks::default()).expect("the settings are valid");
    let mut run = RecordedRun { recording: Recording::new(&simulation), simulation };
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
    let world = run.simulation.world();
    let truth = GroundTruth { recording: &run.recording, world, trace: run.simulation.trace() };
    // Each check draws anew how much of the trace is kept.
    (0..8).for_each(|seed| check_moment(&truth, &mut stream(seed, "questions"), &report));
    let Report { facts, errors, .. } = report.into_inner();
    assert!(facts.contains_key("won"));
    assert!(errors.is_empty(), "{errors:#?}");
}

impl RecordedRun {
    fn act(&mut self, action: Action) {
        self.simulation.act(action).expect("the action is allowed");
        self.recording.record(&self.simulation);
    }

    fn wait(&mut self, span: Span) {
        let end = self.simulation.world().now() + span;
        self.until(|world| world.now() >= end);
    }

    fn until(&mut self, is_reached: impl Fn(&World) -> bool) {
        for _ in 0..10_000 {
            if is_reached(self.simulation.world()) {
                return;
            }
            self.simulation.step();
            self.recording.record(&self.simulation);
        }
        panic!("the state is not reached");
    }
}
