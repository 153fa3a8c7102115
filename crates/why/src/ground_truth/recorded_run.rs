//! A run that a test drives by hand, with its [`Recording`].

use super::{GroundTruth, Recording};
use raftbank_bank::base::Span;
use raftbank_sim::sim::{Action, Config, Disks, Simulation, World};

pub(super) struct RecordedRun {
    pub simulation: Simulation,
    pub recording: Recording,
}

impl RecordedRun {
    pub(super) fn new(config: Config, seed: u64) -> Self {
        let simulation =
            Simulation::new(config, seed, Disks::default()).expect("the settings are valid");
        Self { recording: Recording::new(&simulation), simulation }
    }

    pub(super) fn truth(&self) -> GroundTruth<'_> {
        let (world, trace) = (self.simulation.world(), self.simulation.trace());
        GroundTruth { recording: &self.recording, world, trace }
    }

    pub(super) fn act(&mut self, action: Action) {
        self.simulation.act(action).expect("the action is allowed");
        self.recording.record(&self.simulation);
    }

    pub(super) fn step(&mut self) {
        self.simulation.step();
        self.recording.record(&self.simulation);
    }

    pub(super) fn wait(&mut self, span: Span) {
        let end = self.simulation.world().now() + span;
        self.until(|world| world.now() >= end);
    }

    pub(super) fn until(&mut self, is_reached: impl Fn(&World) -> bool) {
        for _ in 0..10_000 {
            if is_reached(self.simulation.world()) {
                return;
            }
            self.step();
        }
        panic!("the state is not reached");
    }
}
