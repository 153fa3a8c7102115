//! Drives a simulation and turns violations, livelocks and panics into failures. The swarm
//! (randomized testing) and the shrinker, which shortens a failing run, share it.
//!
//! A [`SwarmRun`] steps and acts like the simulation that it wraps, and [`SwarmRun::verdict`] says
//! at any time whether the run has failed. After a simulated page reload it also feeds the events
//! to the previous world's checkers, the *witness*, which know what was promised before.

use super::super::{Action, Simulation, World};
use super::closure::{Closure, is_damage};
use super::progress::{Breach, ProgressChecks};
use super::situation::{Observer, Situation};
use crate::check::{Accountability, Checkers, Property, RuleEffect};
use crate::trace::{EventId, RunDigest};
use raftbank_bank::base::{Set, Span, Time};
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// The number of steps at one instant that counts as a livelock. If nine paused servers resume at
/// once with full buffers, they make fewer than 5,000.
const STEPS_AT_ONCE_MAX: u32 = 20_000;

/// The reason why a swarm run failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureReason {
    pub kind: FailureKind,
    /// A one-sentence description.
    pub why: String,
}

/// The ways in which a swarm run can fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailureKind {
    /// A checker found a violation of this invariant.
    Broken(Property),
    /// Accountability failed: an honest server was convicted, or a conflict convicted nobody.
    Unjust,
    /// After healing, the cluster did not recover; or an invariant of progress was violated.
    Stuck,
    /// After recovery, an operation took longer than the settings allow.
    Late,
    /// At the end, a request, disk key or client record had leaked.
    LeftOver,
    /// The engine panicked, made steps without time passing, flooded the network, or gave a reply
    /// that contradicts the commit order although every safety rule is on.
    Assertion,
}

impl FailureKind {
    /// Whether this kind of failure concerns progress, and not safety.
    pub(crate) fn is_liveness(self) -> bool {
        matches!(self, Self::Stuck | Self::Late | Self::LeftOver)
    }

    /// Returns the name shown to users.
    pub fn name(self) -> &'static str {
        match self {
            Self::Broken(property) => property.name(),
            Self::Unjust => "Accountability",
            Self::Stuck => "Liveness",
            Self::Late => "Promptness",
            Self::LeftOver => "Tidiness",
            Self::Assertion => "Assertion",
        }
    }
}

impl fmt::Display for FailureReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // The text of a violation begins with its invariant's name already.
        if let FailureKind::Broken(_) = self.kind {
            return f.write_str(&self.why);
        }
        write!(f, "{}: {}", self.kind.name(), self.why)
    }
}

/// Calls `run`, and turns a panic of the engine into a failure. The actions that led to it are in
/// the run by then. In a build with `panic = "abort"`, the process still aborts.
pub(in crate::sim) fn guarded(
    run: impl FnOnce() -> Result<(), FailureReason>,
) -> Result<(), FailureReason> {
    // After a panic, only the world's list of actions is read, so a broken state does no harm.
    catch_unwind(AssertUnwindSafe(run)).unwrap_or_else(|panic| {
        let text = panic.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
        let why = text.unwrap_or("no message").to_owned();
        Err(FailureReason { kind: FailureKind::Assertion, why })
    })
}

/// A simulation that is being driven and checked.
pub struct SwarmRun {
    pub(in crate::sim) simulation: Simulation,
    /// The hash of the events, if requested: it costs as much as the run itself.
    digest: Option<RunDigest>,
    seen: EventId,
    /// The number of consecutive steps that took no time.
    steps_at_once: u32,
    /// The event count and duration of the previous world, whose disks this one started from.
    former: (u64, Span),
    /// The previous world's checkers, which keep checking, since they know what it had committed
    /// and acknowledged.
    witness: Option<Box<Checkers>>,
    /// The only invariant that is checked, if not all of them are.
    sought: Option<Property>,
    /// The start of the liveness phase, once it has started.
    pub(in crate::sim) healed_at: Option<Time>,
    /// The number of steps after which the run fails as [`FailureKind::Stuck`].
    pub(in crate::sim) steps_max: u64,
    /// Whether disk damage excuses a bank that can never elect a leader again.
    pub(super) closure: Closure,
    /// The observer of rare situations, if they were requested.
    pub(super) observer: Option<Box<Observer>>,
    pub(in crate::sim) progress: ProgressChecks,
}

impl SwarmRun {
    /// Wraps a simulation that has not run yet.
    pub fn new(simulation: Simulation, with_digest: bool, sought: Option<Property>) -> Self {
        let revision = simulation.world().config().rules.revision;
        let digest = with_digest.then(|| RunDigest::for_revision(revision));
        Self {
            closure: Closure::of(simulation.world()),
            simulation,
            digest,
            seen: EventId(0),
            steps_at_once: 0,
            former: (0, Span::ZERO),
            witness: None,
            sought,
            healed_at: None,
            steps_max: u64::MAX,
            observer: None,
            progress: ProgressChecks::default(),
        }
    }

    /// Returns a copy that continues the run, without its past events, digest and situations.
    pub(super) fn fork(&self) -> Self {
        Self {
            simulation: self.simulation.without_past_events(),
            digest: None,
            witness: self.witness.clone(),
            observer: None,
            progress: self.progress.clone(),
            ..*self
        }
    }

    /// Starts to collect the situations that the run reaches. Call it before the first step.
    pub(super) fn observe_situations(&mut self) {
        self.observer = Some(Box::new(Observer::new(self.simulation.world())));
    }

    /// Returns the situations that were reached so far, if they are collected.
    pub(super) fn situations(&self) -> Set<Situation> {
        self.observer.as_ref().map_or_default(|observer| observer.reached().clone())
    }

    /// Adds the checkers of a previous world, which then check this one too.
    pub(crate) fn with_witness(mut self, witness: Option<Box<Checkers>>) -> Self {
        self.start_with(witness);
        self
    }

    /// Shows the start of a new world to the checkers of the previous one, if any.
    fn start_with(&mut self, witness: Option<Box<Checkers>>) {
        self.witness = witness;
        if let Some(witness) = &mut self.witness {
            let world = self.simulation.world();
            witness.take_up(world.unanswered_requests(), world.config().rules);
        }
        self.observe_events();
    }

    /// Continues in a new world that was started from this one's disks.
    pub(super) fn continue_in(&mut self, simulation: Simulation) {
        // A reload is damage too: nothing shows any more that a disk was never used.
        if self.closure.before_damage(self.simulation.world()) {
            self.closure = Closure::of(simulation.world());
        }
        self.former = self.totals();
        let witness = Box::new(self.simulation.checkers().clone());
        self.simulation = simulation;
        self.seen = EventId(0);
        self.start_with(Some(witness));
    }

    /// Whether a violation of this invariant fails the run.
    fn is_checked(&self, property: Property) -> bool {
        // A forged block has the index and the term of the real one, whatever the servers do.
        let is_excused = property == Property::LogMatching && self.progress.has_forgery;
        !is_excused && self.sought.is_none_or(|sought| sought == property)
    }

    pub(super) fn world(&self) -> &World {
        self.simulation.world()
    }

    pub fn now(&self) -> Time {
        self.simulation.world().now()
    }

    /// Runs until `time`, and returns the first failure.
    pub fn run_until(&mut self, time: Time) -> Result<(), FailureReason> {
        while self.step(time) {}
        if self.is_out_of_steps() {
            let why = format!("the run takes more than {} steps", self.steps_max);
            return self.verdict().and(Err(FailureReason { kind: FailureKind::Stuck, why }));
        }
        if self.runaway().is_none() {
            self.simulation.set_clock(time);
        }
        self.verdict()
    }

    /// Makes one step if one is due by `limit`. Returns false if none is, or after a livelock, a
    /// flood or the step limit.
    pub fn step(&mut self, limit: Time) -> bool {
        let before = self.now();
        if self.is_out_of_steps() || self.runaway().is_some() || !self.simulation.step_by(limit) {
            return false;
        }
        self.steps_at_once = if self.now() == before { self.steps_at_once + 1 } else { 0 };
        self.observe_events();
        true
    }

    /// Describes the livelock or the flood of messages that would keep this run from ending.
    fn runaway(&self) -> Option<String> {
        let now = self.now();
        if self.steps_at_once >= STEPS_AT_ONCE_MAX {
            Some(format!("livelock: time did not advance from {now} for {STEPS_AT_ONCE_MAX} steps"))
        } else {
            self.world().flood().map(|flood| flood.to_string())
        }
    }

    pub(super) fn is_out_of_steps(&self) -> bool {
        self.simulation.world().steps() >= self.steps_max
    }

    /// Returns the record of proven lies. The previous world's checkers are preferred, since its
    /// lies explain conflicts in this one.
    pub(super) fn accountability(&self) -> Option<&Accountability> {
        self.witness.as_deref().unwrap_or(self.simulation.checkers()).accountability()
    }

    /// Returns the earliest violation that no lie excuses, or another failure so far.
    pub fn verdict(&self) -> Result<(), FailureReason> {
        if let Some(why) = self.runaway() {
            return Err(FailureReason { kind: FailureKind::Assertion, why });
        }
        if let Some(why) = self.accountability().and_then(Accountability::broken) {
            return Err(FailureReason { kind: FailureKind::Unjust, why: why.to_owned() });
        }
        // This world's checkers know nothing of lies in the previous one.
        let witness = self.witness.as_deref();
        let was_lied_to = witness.is_some_and(Checkers::has_heard_lie);
        let own = if was_lied_to { None } else { Some(self.simulation.checkers()) };
        let all = || own.into_iter().chain(witness);
        let first = all()
            .flat_map(Checkers::unexcused)
            .filter(|violation| self.is_checked(violation.property))
            .min_by_key(|violation| violation.event);
        if let Some(violation) = first {
            let kind = FailureKind::Broken(violation.property);
            return Err(FailureReason { kind, why: violation.to_string() });
        }
        if !self.checks_everything() {
            return Ok(());
        }
        // With every safety rule on, each reply must also fit the order of the commits. Clients
        // cannot notice most stale reads, so this finds such bugs far sooner than Linearizability
        // does.
        if let Some(why) = all().find_map(Checkers::commit_order_objection) {
            return Err(FailureReason { kind: FailureKind::Assertion, why: why.to_owned() });
        }
        match self.progress.first_breach() {
            Some((_, why)) => Err(FailureReason { kind: FailureKind::Stuck, why: why.clone() }),
            None => Ok(()),
        }
    }

    /// Returns the invariant of progress that makes the run fail, if one does.
    pub(in crate::sim) fn breach(&self) -> Option<Breach> {
        let (breach, _) = self.progress.first_breach()?;
        (self.verdict().err()?.kind == FailureKind::Stuck).then_some(*breach)
    }

    /// Whether every safety rule is on, and every kind of failure counts.
    fn checks_everything(&self) -> bool {
        let mut off = self.simulation.world().config().rules.off();
        self.sought.is_none()
            && !off.any(|rule| matches!(RuleEffect::of(rule), RuleEffect::Safety(_)))
    }

    /// Executes an action, and returns whether it was possible. An impossible action is no failure.
    pub fn act(&mut self, action: Action) -> bool {
        let world = self.simulation.world();
        let needs_recheck = is_damage(world, &action) && self.closure.before_damage(world);
        let done = self.simulation.act(action).is_ok();
        self.observe_events();
        if needs_recheck {
            self.closure = Closure::of(self.simulation.world());
        }
        done
    }

    /// Passes the new events to the checks of progress, and to the digest, the witness and the
    /// observer, where those exist.
    pub(super) fn observe_events(&mut self) {
        let Self { simulation, digest, witness, observer, progress, seen, .. } = self;
        for event in simulation.trace().after(*seen) {
            if let Some(digest) = digest {
                digest.add(event);
            }
            if let Some(checkers) = witness {
                checkers.observe(event);
            }
            if let Some(observer) = observer {
                observer.observe(event);
            }
        }
        let checkers = witness.as_deref().unwrap_or(simulation.checkers());
        let is_trusted = |id| {
            let liars = checkers.accountability().map(Accountability::liars);
            !checkers.has_heard_lie() && liars.is_none_or(|liars| !liars.contains(&id))
        };
        progress.observe(simulation.world(), simulation.trace().after(*seen), is_trusted);
        *seen = simulation.trace().last_id();
    }

    /// Returns the event count and the elapsed time, including previous worlds.
    pub(super) fn totals(&self) -> (u64, Span) {
        let (events, time) = self.former;
        (events + self.seen.0, time + self.now().since(Time::ZERO))
    }

    /// Returns the number of events in the current world.
    pub fn events(&self) -> u64 {
        self.seen.0
    }

    /// Returns the hash of all events, if it was requested.
    pub fn digest(&self) -> Option<raftbank_bank::base::Hash> {
        self.digest.as_ref().map(RunDigest::finish)
    }
}
