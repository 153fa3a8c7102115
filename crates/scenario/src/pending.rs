//! Executes the statements that take simulated time (`run`, `seek`, `leader=`) in slices, so that
//! the page stays responsive. The slice size does not affect the result.
//!
//! Starting such a statement only stores a [`PendingStep`] in the player. [`Player::resume`] then
//! makes simulation steps until the statement is done or the slice, `steps`, is used up. Each
//! statement's function returns what is left of it, or `None` once it is done.
//!
//! Here, `steps` are simulation steps. To *nudge* a server is to make its election timeout expire
//! at once. An *opening block* is the block with which a new leader starts its term.

use super::condition::Condition;
use super::error::PlayError;
use super::obstacle::has_connected_majority;
use super::opening::Opening;
use super::runner::Player;
use super::seek::Seek;
use super::slow_election;
use super::statement::PATIENCE;
use raftbank_bank::base::{Index, Rule, ServerId, Span, Time};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, Simulation};

/// The cost of setting up a world, counted in simulation steps.
const STEPS_TO_SET_UP: u64 = 100;

/// The unfinished part of a statement that takes time.
#[derive(Clone, Debug)]
pub(super) enum PendingStep {
    /// Runs until `limit`. With a condition, stops as soon as it holds, and fails if it never does.
    Run { limit: Time, until: Option<(Condition, Span)> },
    /// Makes exactly `steps` steps, of which `made` are done, and then advances the clock to
    /// `limit`.
    RunSteps { limit: Time, span: Span, steps: u64, made: u64 },
    /// Forces a server's election timeout until it is leader and every member has committed its
    /// opening block (if that rule is on).
    Elect { leader: ServerId, begun: Time, limit: Option<Time> },
    /// Restarts the run with the first seed for which a condition comes true.
    Seek(Box<Search>),
}

/// A search for a seed.
#[derive(Clone, Debug)]
pub(super) struct Search {
    seek: Seek,
    /// The seed to try next.
    next: u64,
    attempt: Option<SeedAttempt>,
}

/// A run with one candidate seed.
#[derive(Clone, Debug)]
struct SeedAttempt {
    player: Player,
    /// A copy of the player from when its cluster was set up, and this trial's deadline. `None`
    /// until then.
    ready: Option<(Player, Time)>,
}

/// The way in which a wait for a condition has ended.
enum Wait {
    Met,
    TimedOut,
    /// The slice is used up, and the wait has to go on in the next one.
    Suspended,
}

impl PendingStep {
    pub(super) fn elect(leader: ServerId, simulation: &Simulation) -> Self {
        Self::Elect { leader, begun: simulation.world().now(), limit: None }
    }

    pub(super) fn seek(seek: &Seek) -> Self {
        Self::Seek(Box::new(Search { seek: seek.clone(), next: seek.first, attempt: None }))
    }
}

impl Player {
    /// Executes the rest of the current statement.
    pub(super) fn finish_pending(&mut self) -> Result<(), PlayError> {
        let done = self.resume(&mut u64::MAX.clone())?;
        assert!(done, "no statement takes u64::MAX steps");
        Ok(())
    }

    /// Continues the current statement within a budget of steps. Returns whether it is done.
    pub(super) fn resume(&mut self, steps: &mut u64) -> Result<bool, PlayError> {
        self.pending = match self.pending.take() {
            None => None,
            Some(PendingStep::Run { limit, until }) => self.run(limit, until, steps)?,
            Some(PendingStep::RunSteps { limit, span, steps: all, made }) => {
                self.run_steps((limit, span), all, made, steps)?
            }
            Some(PendingStep::Elect { leader, begun, limit }) => {
                self.elect(leader, begun, limit, steps)?
            }
            Some(PendingStep::Seek(search)) => self.search(search, steps)?,
        };
        Ok(self.pending.is_none())
    }

    /// Returns the simulation that is being stepped, which during `seek` is the trial's.
    pub(super) fn stepped_simulation(&self) -> &Simulation {
        match &self.pending {
            Some(PendingStep::Seek(search)) => {
                search.attempt.as_ref().map_or(&self.simulation, |trial| &trial.player.simulation)
            }
            _ => &self.simulation,
        }
    }

    /// Returns the simulated time that the current statement may still take.
    pub(super) fn time_left(&self) -> Span {
        match &self.pending {
            Some(PendingStep::Run { limit, .. } | PendingStep::RunSteps { limit, .. }) => {
                limit.since(self.simulation.world().now())
            }
            Some(PendingStep::Seek(search)) => {
                search.seek.within.times(search.seek.last + 1 - search.next)
            }
            Some(PendingStep::Elect { .. }) | None => Span::ZERO,
        }
    }

    /// Executes `run` or `run until`. The span in `until` is only for the error message.
    fn run(
        &mut self,
        limit: Time,
        until: Option<(Condition, Span)>,
        steps: &mut u64,
    ) -> Result<Option<PendingStep>, PlayError> {
        let is_met = |player: &Self| until.as_ref().is_some_and(|(wanted, _)| player.holds(wanted));
        match (self.advance_until(limit, is_met, steps)?, until) {
            (Wait::Suspended, until) => Ok(Some(PendingStep::Run { limit, until })),
            (Wait::TimedOut, Some((condition, within))) => {
                let world = self.simulation.world();
                let mut actual = condition.actual(world, &self.past);
                // The timeout is to blame only if an election had its time and its majority.
                let had_time = within >= world.config().election_timeout_max.times(3);
                if had_time && self.holds(&Condition::NoLeader) && has_connected_majority(world) {
                    actual += &slow_election::explanation(world);
                }
                Err(PlayError::TimedOut { condition, within, actual })
            }
            // A plain `run` has no condition, and is meant to use all its time.
            (Wait::Met, _) | (Wait::TimedOut, None) => Ok(None),
        }
    }

    /// Executes `run … in … steps`: makes the steps from `made` up to `all`, and fails unless
    /// exactly that many fit before `limit`.
    fn run_steps(
        &mut self,
        (limit, span): (Time, Span),
        all: u64,
        made: u64,
        steps: &mut u64,
    ) -> Result<Option<PendingStep>, PlayError> {
        for made in made..all {
            if *steps == 0 {
                return Ok(Some(PendingStep::RunSteps { limit, span, steps: all, made }));
            }
            *steps -= 1;
            if !self.simulation.step_by(limit) {
                return Err(PlayError::TooFewSteps { made, expected: all, span });
            }
            self.observe_events()?;
        }
        if self.simulation.next_due().is_some_and(|due| due < limit) {
            return Err(PlayError::TooManySteps { expected: all, span });
        }
        self.set_clock(limit);
        Ok(None)
    }

    /// Executes `leader=`: nudges the server, waits for one election timeout, and repeats until it
    /// leads. `limit` is the end of a wait that an earlier slice has begun.
    fn elect(
        &mut self,
        leader: ServerId,
        begun: Time,
        mut limit: Option<Time>,
        steps: &mut u64,
    ) -> Result<Option<PendingStep>, PlayError> {
        loop {
            let now = self.simulation.world().now();

            // Continue the wait that is under way. Otherwise nudge the server and begin a new wait,
            // unless the earlier ones have already taken too long.
            let until = match limit {
                Some(limit) => limit,
                None if now.since(begun) >= PATIENCE => return Err(self.failed_election(leader)),
                None => {
                    if !self.is_led_by(leader) {
                        self.act(Action::Nudge { server: leader })?;
                    }
                    now + self.simulation.world().config().election_timeout_max
                }
            };

            // A suspended wait hands its limit to the next slice. After a timeout, it starts over.
            match self.advance_until(until, |player| player.is_ready(leader), steps)? {
                Wait::Suspended => {
                    return Ok(Some(PendingStep::Elect { leader, begun, limit: Some(until) }));
                }
                Wait::Met => {
                    self.lesson.open(&self.simulation);
                    return Ok(None);
                }
                Wait::TimedOut => limit = None,
            }
        }
    }

    /// Explains why `leader=` has run out of time.
    fn failed_election(&self, leader: ServerId) -> PlayError {
        let world = self.simulation.world();
        let actual = Condition::Leader.instead(world) + &slow_election::explanation(world);
        if leader.number() > world.config().members() {
            PlayError::SpareLeader(leader)
        } else if self.is_led_by(leader) {
            PlayError::NotReady { leader, within: PATIENCE, actual }
        } else {
            PlayError::NotElected { leader, within: PATIENCE, actual }
        }
    }

    fn is_led_by(&self, leader: ServerId) -> bool {
        let server = self.simulation.world().server(leader);
        server.is_some_and(|server| server.raft().leader() == Some(leader))
    }

    /// Whether a server is leader and every member has committed its opening block (if that rule is
    /// on).
    fn is_ready(&self, leader: ServerId) -> bool {
        let world = self.simulation.world();
        let opens = world.config().rules.is_on(Rule::OpeningBlock);
        let is_ready = |server: &Server| {
            let raft = server.raft();
            if opens { raft.commit() > Index::ZERO } else { raft.leader() == Some(leader) }
        };
        let members = world.config().server_ids().take(world.config().members().into());
        self.is_led_by(leader) && members.filter_map(|id| world.server(id)).all(is_ready)
    }

    /// Executes `seek`: makes a trial run with each seed, until the condition comes true in one.
    fn search(
        &mut self,
        mut search: Box<Search>,
        steps: &mut u64,
    ) -> Result<Option<PendingStep>, PlayError> {
        loop {
            if search.attempt.is_none() {
                if search.next > search.seek.last {
                    let Seek { first, last, condition, within } = search.seek;
                    return Err(PlayError::NoSeed { first, last, condition, within });
                }
                let opening = Opening { seed: search.next, ..self.opening.clone() };
                search.attempt = Some(SeedAttempt { player: Self::set_up(&opening)?, ready: None });
                *steps = steps.saturating_sub(STEPS_TO_SET_UP);
            }
            let attempt = search.attempt.as_mut().expect("a trial was just started");
            let wait = self.attempt(attempt, &search.seek, steps)?;
            if matches!(wait, Wait::Suspended) {
                return Ok(Some(PendingStep::Seek(search)));
            }
            // The steps of failed trials count too.
            self.steps_left = attempt.player.steps_left;
            let ready = search.attempt.take().and_then(|attempt| attempt.ready);
            if let (Wait::Met, Some((ready, _))) = (wait, ready) {
                // Go back to before the trial's wait, so that the lesson can show it happen.
                *self = ready;
                self.transcript.add(format!("seed {} is the first that shows it", search.next));
                return Ok(None);
            }
            search.next += 1;
        }
    }

    /// Continues a trial: finishes setting up its cluster, and then waits for the condition.
    fn attempt(
        &self,
        attempt: &mut SeedAttempt,
        seek: &Seek,
        steps: &mut u64,
    ) -> Result<Wait, PlayError> {
        let SeedAttempt { player, ready } = attempt;
        if ready.is_none() {
            if !player.resume(steps)? {
                return Ok(Wait::Suspended);
            }
            player.steps_left = self.steps_left;
            *ready = Some((player.clone(), player.simulation.world().now() + seek.within));
        }
        let end = ready.as_ref().map_or(Time::ZERO, |(_, end)| *end);
        player.advance_until(end, |player| player.holds(&seek.condition), steps)
    }

    /// Runs until `done` holds, `limit` is reached or the slice is used up.
    fn advance_until(
        &mut self,
        limit: Time,
        done: impl Fn(&Self) -> bool,
        steps: &mut u64,
    ) -> Result<Wait, PlayError> {
        loop {
            if done(self) {
                return Ok(Wait::Met);
            }
            if *steps == 0 {
                return Ok(Wait::Suspended);
            }
            *steps -= 1;
            if !self.simulation.step_by(limit) {
                break;
            }
            self.observe_events()?;
        }
        self.set_clock(limit);
        Ok(Wait::TimedOut)
    }
}
