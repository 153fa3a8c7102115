//! Checkpoints: periodic copies of a simulation, from which a *seek* replays the run up to a past
//! moment that the user wants to see. Their number is bounded, so old ones are thinned out.

use super::Moment;
use crate::check::Checkers;
use crate::sim::metrics::Metrics;
use crate::sim::{Simulation, TRACE_CAPACITY, World};
use crate::trace::{EventId, Trace};
use raftbank_bank::base::{Span, Time};
use std::sync::Arc;

/// The minimum number of turns (steps and actions) between checkpoints. A busy run has larger gaps.
pub const TURNS_BETWEEN: u64 = 4_096;

/// The maximum number of checkpoints of a run. They take most of its memory: about 0.7 MB each,
/// with five servers and signatures on.
pub const CHECKPOINTS_MAX: usize = 96;

/// The period before the end of a run in which a seek is quick. Further back there are fewer
/// checkpoints.
pub const RECENT: Span = Span::secs(3600);

/// The approximate number of events that a seek leaves in the trace before its target.
pub const LEAD_IN: u64 = 2_500;

/// The checkpoint spacing: the minimum turns between checkpoints, and the events to replay before a
/// seek's target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    pub between: u64,
    pub lead_in: u64,
}

impl Pace {
    /// The spacing that the page uses.
    pub(crate) const USUAL: Self = Self { between: TURNS_BETWEEN, lead_in: LEAD_IN };
}

/// A copy of a simulation's world, checkers and metrics. Of the run's actions it keeps only the
/// count. Its trace is rebuilt by replaying from an earlier checkpoint.
#[derive(Clone, Debug)]
pub struct Checkpoint {
    /// The world, without its list of actions.
    world: World,
    checkers: Checkers,
    metrics: Metrics,
    /// Empty, except at the beginning of a run: no replay repeats the events before the first turn.
    trace: Trace,
    /// The number of actions that the run had executed.
    actions: usize,
    /// The turn in which the newest event happened.
    event_turn: u64,
}

impl Checkpoint {
    fn of(simulation: &Simulation) -> Self {
        let trace = if simulation.world().turn() == 0 {
            simulation.trace().clone()
        } else {
            Trace::starting_after(TRACE_CAPACITY, simulation.trace().last_id())
        };
        Self {
            trace,
            world: simulation.world().without_actions(),
            checkers: simulation.checkers().clone(),
            metrics: simulation.metrics().clone(),
            actions: simulation.world().actions().len(),
            event_turn: simulation.event_turn(),
        }
    }

    /// Rebuilds the simulation at this checkpoint. `tip` is a later state of the same run.
    pub fn resume(&self, tip: &Simulation) -> Simulation {
        let mut world = self.world.clone();
        world.actions = Arc::new(tip.world().actions()[..self.actions].to_vec());
        world.circumstances = Arc::new(tip.world().circumstances[..self.actions].to_vec());
        let (checkers, metrics) = (self.checkers.clone(), self.metrics.clone());
        tip.resume(world, checkers, metrics, self.trace.clone(), self.event_turn)
    }

    /// Returns the number of turns that the run had made.
    pub fn turn(&self) -> u64 {
        self.world.steps() + self.actions as u64
    }

    pub fn at(&self) -> Time {
        self.world.now()
    }

    fn last_event(&self) -> EventId {
        self.world.last_event
    }

    /// Whether a replay from this checkpoint reaches `moment`.
    fn leads_to(&self, moment: Moment) -> bool {
        match moment {
            Moment::Turn(turn) => self.turn() <= turn,
            Moment::Time(time) => self.at() <= time,
            Moment::Event(event) => self.last_event() < event,
        }
    }
}

/// The checkpoints of one run, in order. The first is its beginning.
///
/// Branches of a run share the checkpoints from before their fork.
#[derive(Clone, Debug)]
pub struct Checkpoints {
    kept: Vec<Arc<Checkpoint>>,
    pace: Pace,
}

impl Checkpoints {
    /// Creates the checkpoints of a new run.
    pub fn new(simulation: &Simulation, pace: Pace) -> Self {
        assert_eq!(simulation.world().turn(), 0, "a history starts at turn 0");
        Self { kept: vec![Arc::new(Checkpoint::of(simulation))], pace }
    }

    /// Takes a checkpoint if one is due. Call this after each turn.
    pub fn offer(&mut self, simulation: &Simulation) {
        let (turn, now) = (simulation.world().turn(), simulation.world().now());
        let last = self.kept[self.kept.len() - 1].turn();
        if turn < last + self.pace.between {
            return;
        }
        // The more turns the recent period has, the wider the gaps between its checkpoints are.
        let recent = self.kept.partition_point(|checkpoint| now.since(checkpoint.at()) > RECENT);
        let first_recent = self.kept.get(recent).map_or(last, |checkpoint| checkpoint.turn());
        if !is_due(self.pace.between, turn, last, first_recent) {
            return;
        }
        self.kept.push(Arc::new(Checkpoint::of(simulation)));
        if self.kept.len() > CHECKPOINTS_MAX {
            let positions: Vec<Position> =
                self.kept.iter().map(|checkpoint| (checkpoint.turn(), checkpoint.at())).collect();
            self.kept.remove(least_useful(&positions));
        }
    }

    /// Returns the checkpoint from which to seek a moment: the last one that leaves enough events
    /// for the trace. `tip` is the end of the run.
    pub fn before(&self, moment: Moment, tip: &Simulation) -> &Checkpoint {
        let enough = self.event_near(moment, tip).saturating_sub(self.pace.lead_in);
        let leads = |checkpoint: &Arc<Checkpoint>| {
            checkpoint.leads_to(moment) && checkpoint.last_event().0 <= enough
        };
        let early = self.kept.partition_point(leads);
        &self.kept[early.saturating_sub(1)]
    }

    /// Estimates the number of the last event before a moment, as if events came evenly between
    /// checkpoints.
    fn event_near(&self, moment: Moment, tip: &Simulation) -> u64 {
        let next = self.kept.partition_point(|checkpoint| checkpoint.leads_to(moment)).max(1);
        let before = &self.kept[next - 1];
        let (after_turn, after_time, after_event) = match self.kept.get(next) {
            Some(after) => (after.turn(), after.at(), after.last_event()),
            None => (tip.world().turn(), tip.world().now(), tip.trace().last_id()),
        };

        // Interpolate between the two, in the unit that the moment is given in.
        let (distance, elapsed) = match moment {
            Moment::Event(event) => return event.0,
            Moment::Turn(turn) => (after_turn - before.turn(), turn.saturating_sub(before.turn())),
            Moment::Time(time) => (after_time.since(before.at()).0, time.since(before.at()).0),
        };
        let events = after_event.0 - before.last_event().0;
        let part = elapsed.min(distance) as f64 / distance.max(1) as f64;
        before.last_event().0 + (events as f64 * part) as u64
    }

    /// Returns the checkpoints up to a turn, sharing their data.
    pub fn up_to(&self, turn: u64) -> Self {
        let kept = self.kept.partition_point(|checkpoint| checkpoint.turn() <= turn);
        Self { kept: self.kept[..kept].to_vec(), pace: self.pace }
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Arc<Checkpoint>> {
        self.kept.iter()
    }
}

/// The position of a checkpoint in its run: its turn and its time.
type Position = (u64, Time);

/// Whether another checkpoint is due. A busy run needs wider gaps than the minimum, since extra
/// checkpoints would only be dropped again. `last` is the turn of the last checkpoint, and
/// `first_recent` that of the first one in the [`RECENT`] period.
fn is_due(between: u64, turn: u64, last: u64, first_recent: u64) -> bool {
    let usual = (turn - first_recent) / CHECKPOINTS_MAX as u64;
    turn - last >= usual.max(between)
}

/// Picks the checkpoint to drop, which is never the first or the last.
///
/// The cost of dropping one is the number of turns between its neighbours, which a seek to the end
/// of that gap must replay. Beyond [`RECENT`] the cost falls with the square of the age, so the
/// whole older past has about as many checkpoints as the recent part alone.
fn least_useful(positions: &[Position]) -> usize {
    let (_, now) = positions[positions.len() - 1];
    let cost = |place: usize| {
        let turns = positions[place + 1].0 - positions[place - 1].0;
        let (_, at) = positions[place];
        let age = now.since(at).0.max(RECENT.0) as f64 / RECENT.0 as f64;
        turns as f64 / (age * age)
    };
    let cheapest =
        (1..positions.len() - 1).min_by(|left, right| cost(*left).total_cmp(&cost(*right)));
    cheapest.expect("there are more than the first and the last")
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Simulates the thinning for a run with these rates (turns per second, each for a number of
    /// seconds). Returns the positions of the remaining checkpoints, and the most turns made in one
    /// hour.
    fn kept(stretches: &[(u64, u64)]) -> (Vec<Position>, u64) {
        let mut positions = vec![(0, Time::ZERO)];
        let (mut turn, mut at, mut most) = (0, Time::ZERO, 0);
        let portion = TURNS_BETWEEN / 4;
        for (rate, secs) in stretches {
            for _ in 0..rate * secs / portion {
                turn += portion;
                at += Span::us(portion * 1_000_000 / rate);
                let last = positions[positions.len() - 1].0;
                let recent = positions.iter().find(|place| at.since(place.1) <= RECENT);
                let first_recent = recent.map_or(last, |place| place.0);
                most = most.max(turn - first_recent);
                if !is_due(TURNS_BETWEEN, turn, last, first_recent) {
                    continue;
                }
                positions.push((turn, at));
                if positions.len() > CHECKPOINTS_MAX {
                    positions.remove(least_useful(&positions));
                }
            }
        }
        (positions, most)
    }

    /// Returns the widest gap between checkpoints of the last hour, in turns.
    fn widest(positions: &[Position]) -> u64 {
        let (_, now) = positions[positions.len() - 1];
        let pairs = positions.array_windows().filter(|[_, next]| now.since(next.1) <= RECENT);
        pairs.map(|[one, next]| next.0 - one.0).max().unwrap_or(0)
    }

    #[test]
    fn a_short_run_keeps_every_checkpoint() {
        let (positions, _) = kept(&[(TURNS_BETWEEN, CHECKPOINTS_MAX as u64 - 1)]);
        assert_eq!(positions.len(), CHECKPOINTS_MAX);
        assert!(positions.array_windows().all(|[one, next]| next.0 - one.0 == TURNS_BETWEEN));
    }

    #[test]
    fn older_checkpoints_are_sparser() {
        let (positions, _) = kept(&[(1_000, 24 * 3600)]);
        let (_, now) = positions[positions.len() - 1];
        let within = |hours: u64| {
            positions.iter().filter(|(_, at)| now.since(*at) <= RECENT.times(hours)).count()
        };
        let (hour, four, day) = (within(1), within(4), within(24));
        assert!(hour > CHECKPOINTS_MAX / 3, "{hour} of {day} in the last hour");
        assert!(four - hour > day - four, "{hour}, {four}, {day}");
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(24))]
        /// For any run, the bound holds, the first checkpoint is kept, and no gap in the last hour
        /// is much larger than if half of the checkpoints were spread evenly over the run's busiest
        /// hour.
        #[test]
        fn checkpoints_are_bounded_and_cover_the_last_hour(
            stretches in prop::collection::vec((100..4_000_u64, 60..5_000_u64), 1..8),
        ) {
            let (positions, most) = kept(&stretches);
            prop_assert!(positions.len() <= CHECKPOINTS_MAX);
            prop_assert_eq!(positions[0], (0, Time::ZERO));
            let even = most / (CHECKPOINTS_MAX as u64 / 2);
            let gap = widest(&positions);
            prop_assert!(gap <= (2 * even).max(2 * TURNS_BETWEEN), "{} of {} turns", gap, most);
        }
    }
}
