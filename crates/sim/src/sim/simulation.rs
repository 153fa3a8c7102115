//! A world together with its observers: the trace, the invariant checkers and the metrics.
//!
//! A [`World`] only collects its events. A [`Simulation`] drains them after every step and action,
//! and shows each to all three observers. Nothing flows back, so observing never changes a run.

use super::metrics::Metrics;
use super::{ActError, Action, Config, Disks, World, WorldError};
use crate::check::Checkers;
use crate::trace::Trace;
use raftbank_bank::base::Change;
use raftbank_bank::base::Time;
use raftbank_bank::server::{Server, Setup};
use std::sync::Arc;

/// The number of events that a simulation's trace retains.
pub const TRACE_CAPACITY: usize = 50_000;

/// A world whose every event is traced and checked. The page, the swarm (randomized testing) and
/// the scenarios drive simulations.
#[derive(Clone, Debug)]
pub struct Simulation {
    world: World,
    trace: Trace,
    checkers: Checkers,
    metrics: Metrics,
    /// The turn in which the newest event happened.
    event_turn: u64,
    initial_disks: Arc<Disks>,
}

impl Simulation {
    /// Creates a simulation at time 0.
    pub fn new(config: Config, seed: u64, disks: Disks) -> Result<Self, WorldError> {
        let world = World::new(config, seed, disks.clone())?;

        // The checkers are told the bank's starting point, and learn everything else from events.
        let Setup { opening, genesis, membership, work, keys, .. } = world.setup();
        let verifier = keys.as_ref().map(|keys| keys.verifier.clone());
        let mut checkers = Checkers::new(opening, genesis, membership, work.difficulty)
            .with_accountability(verifier);
        // No event shows damage or repairs from before this run, so the checkers are told of them.
        // A server that has lost blocks abstains from elections. In runs from before `RecordLogEnd`
        // it cannot detect the loss, and the checkers make no allowance.
        if world.config().rules.has(Change::RecordLogEnd) {
            let servers = world.nodes().filter_map(|(_, node)| node.server());
            let damaged = servers.filter(|server| server.raft().is_abstaining());
            checkers.allow_damage(damaged.map(Server::id), world.repair_orders());
        }
        checkers.take_up(world.unanswered_requests(), world.config().rules);
        let trace = Trace::new(TRACE_CAPACITY);
        let initial_disks = Arc::new(disks);
        let metrics = Metrics::default();
        let mut simulation = Self { world, trace, checkers, metrics, event_turn: 0, initial_disks };

        // The servers' recoveries have already produced events.
        simulation.observe_events();
        Ok(simulation)
    }

    /// Builds a simulation of the same run from an earlier state's parts.
    pub(super) fn resume(
        &self,
        world: World,
        checkers: Checkers,
        metrics: Metrics,
        trace: Trace,
        event_turn: u64,
    ) -> Self {
        assert_eq!(trace.last_id(), world.last_event, "the trace ends at the world's last event");
        let initial_disks = self.initial_disks.clone();
        Self { world, trace, checkers, metrics, event_turn, initial_disks }
    }

    /// Returns a copy whose trace is empty, which is far cheaper than a clone.
    pub(super) fn without_past_events(&self) -> Self {
        let Self { world, trace, checkers, metrics, event_turn, .. } = self;
        let trace = Trace::starting_after(TRACE_CAPACITY, trace.last_id());
        self.resume(world.clone(), checkers.clone(), metrics.clone(), trace, *event_turn)
    }

    /// Executes an action.
    pub fn act(&mut self, action: Action) -> Result<(), ActError> {
        let result = self.world.act(action);
        self.observe_events();
        result
    }

    /// Makes the next step. Returns false if nothing is scheduled.
    pub fn step(&mut self) -> bool {
        self.step_by(Time(u64::MAX))
    }

    /// Makes the next step if it is due at or before `limit`.
    pub fn step_by(&mut self, limit: Time) -> bool {
        let stepped = self.world.step_by(limit);
        self.observe_events();
        stepped
    }

    /// Makes all steps that are due up to `time`, and sets the clock to it.
    pub fn run_until(&mut self, time: Time) {
        while self.step_by(time) {}
        self.set_clock(time);
    }

    /// Advances the clock to a time before which nothing is due.
    pub fn set_clock(&mut self, time: Time) {
        self.world.set_clock(time);
    }

    /// Returns the time of the next step.
    pub fn next_due(&mut self) -> Option<Time> {
        self.world.next_due()
    }

    /// Returns the disk contents at the start of the run.
    pub fn initial_disks(&self) -> &Disks {
        &self.initial_disks
    }

    pub fn world(&self) -> &World {
        &self.world
    }

    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns the invariant checkers, with the violations that they have found.
    pub fn checkers(&self) -> &Checkers {
        &self.checkers
    }

    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// Returns the turn (the count of steps and actions) in which the newest event happened. Turns
    /// without an event may have followed.
    pub fn event_turn(&self) -> u64 {
        self.event_turn
    }

    pub(super) fn world_mut(&mut self) -> &mut World {
        &mut self.world
    }

    /// Passes the world's new events to the checkers, the metrics and the trace.
    fn observe_events(&mut self) {
        for event in self.world.drain_events() {
            self.event_turn = self.world.turn();
            self.checkers.observe(&event);
            self.metrics.observe(&event, &self.world);
            self.trace.push(event);
        }
    }
}
