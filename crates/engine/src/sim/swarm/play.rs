//! A run that is driven and judged: by the swarm as it draws, by the shrinker as it tries again.

use super::super::{Action, Simulation};
use crate::base::{Span, Time};
use crate::check::{Accountability, Checkers, Property};
use crate::trace::{EventId, RunDigest};
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// So many steps at one time are taken for an endless loop. If nine paused servers resume at once with
/// all that can wait for them, they make fewer than 5,000.
const STEPS_AT_ONCE_MAX: u32 = 20_000;

/// What went wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailureReason {
    /// Which promise was broken.
    pub kind: FailureKind,
    /// How, in one sentence.
    pub why: String,
}

/// The promises of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FailureKind {
    /// A judge objected.
    Broken(Property),
    /// What signatures promise did not hold.
    Unjust,
    /// After healing, something that must happen did not.
    Stuck,
    /// It did not happen as soon as the settings allow.
    Late,
    /// In the end, somebody keeps what is over.
    LeftOver,
    /// The engine broke one of its own assertions, or goes on without time passing.
    Assertion,
}

impl FailureKind {
    /// True if it can be told only of a run that was healed.
    pub fn needs_peace(self) -> bool {
        matches!(self, Self::Stuck | Self::Late | Self::LeftOver)
    }

    /// Its name for people.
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
        write!(f, "{}: {}", self.kind.name(), self.why)
    }
}

/// Does something with a run, and takes a broken assertion of the engine for what is wrong in it:
/// the actions that led there are in the run by then. Where the program is built so that a panic
/// ends it, it does.
pub(in crate::sim) fn guarded(
    what: impl FnOnce() -> Result<(), FailureReason>,
) -> Result<(), FailureReason> {
    // Of a world that broke down, nothing is looked at but what was done to it.
    catch_unwind(AssertUnwindSafe(what)).unwrap_or_else(|panic| {
        let text = panic.downcast_ref::<String>().map(String::as_str);
        let text = text.or_else(|| panic.downcast_ref::<&str>().copied());
        let why = text.unwrap_or("no message").to_owned();
        Err(FailureReason { kind: FailureKind::Assertion, why })
    })
}

/// A simulation under way.
pub struct SwarmRun {
    pub(in crate::sim) simulation: Simulation,
    /// The events' hash, if anybody wants it: it costs as much as the run itself.
    digest: Option<RunDigest>,
    seen: EventId,
    /// How many steps in a row have taken no time.
    steps_at_once: u32,
    /// Events and time of the world before, whose disks this one began with.
    former: (u64, Span),
    /// The judges of that world, who judge on: they know what it had promised.
    witness: Option<Box<Checkers>>,
    /// The only promise that is looked at, if not all of them are.
    sought: Option<Property>,
    /// When everything was mended, if it was.
    pub(in crate::sim) peace_at: Option<Time>,
    /// After so many steps the run is given up as [`FailureKind::Stuck`].
    pub(in crate::sim) steps_max: u64,
}

impl SwarmRun {
    /// Begins with a simulation that has run nothing yet.
    pub fn new(simulation: Simulation, with_digest: bool, sought: Option<Property>) -> Self {
        let digest = with_digest.then(RunDigest::new);
        Self {
            simulation,
            digest,
            seen: EventId(0),
            steps_at_once: 0,
            former: (0, Span::ZERO),
            witness: None,
            sought,
            peace_at: None,
            steps_max: u64::MAX,
        }
    }

    /// The same, where judges of a world before have something to say.
    pub fn with_witness(self, witness: Option<Box<Checkers>>) -> Self {
        let mut play = Self { witness, ..self };
        play.note_events();
        play
    }

    /// Goes on in another world, which knows of this one what the disks hold.
    pub(super) fn go_on_in(&mut self, simulation: Simulation) {
        self.former = self.in_all();
        self.witness = Some(Box::new(self.simulation.checkers().clone()));
        self.simulation = simulation;
        self.seen = EventId(0);
        self.note_events();
    }

    /// True if it matters whether this is broken.
    fn seeks(&self, property: Property) -> bool {
        self.sought.is_none_or(|sought| sought == property)
    }

    pub fn now(&self) -> Time {
        self.simulation.world().now()
    }

    /// Goes on to a time, with every event judged.
    pub fn run_until(&mut self, time: Time) -> Result<(), FailureReason> {
        while self.step(time) {}
        if self.is_out_of_steps() {
            let why = format!("the run takes more than {} steps", self.steps_max);
            return self.verdict().and(Err(FailureReason { kind: FailureKind::Stuck, why }));
        }
        if !self.is_livelocked() {
            self.simulation.set_clock(time);
        }
        self.verdict()
    }

    /// Goes on by one event if one is due by `limit`; false if none is, or if time has stopped passing.
    pub fn step(&mut self, limit: Time) -> bool {
        let before = self.now();
        if self.is_out_of_steps() || self.is_livelocked() || !self.simulation.step_by(limit) {
            return false;
        }
        self.steps_at_once = if self.now() == before { self.steps_at_once + 1 } else { 0 };
        self.note_events();
        true
    }

    fn is_livelocked(&self) -> bool {
        self.steps_at_once >= STEPS_AT_ONCE_MAX
    }

    pub(super) fn is_out_of_steps(&self) -> bool {
        self.simulation.world().steps() >= self.steps_max
    }

    /// What signatures proved. Whoever heard the world before knows why there are contradictions in
    /// this one.
    pub(super) fn trial(&self) -> Option<&Accountability> {
        self.witness.as_deref().unwrap_or(self.simulation.checkers()).trial()
    }

    /// The first objection of the judges, by the order of events, that no lie excuses.
    pub fn verdict(&self) -> Result<(), FailureReason> {
        if self.is_livelocked() {
            let why = format!("time stands still at {} for {STEPS_AT_ONCE_MAX} steps", self.now());
            return Err(FailureReason { kind: FailureKind::Assertion, why });
        }
        if let Some(why) = self.trial().and_then(Accountability::broken) {
            return Err(FailureReason { kind: FailureKind::Unjust, why: why.to_owned() });
        }
        // The judges of this world know nothing of lies in the one before.
        let witness = self.witness.as_deref();
        let own = Some(self.simulation.checkers())
            .filter(|_| !witness.is_some_and(Checkers::has_heard_lie));
        let first = own
            .into_iter()
            .chain(witness)
            .flat_map(Checkers::unexcused)
            .filter(|violation| self.seeks(violation.property))
            .min_by_key(|violation| violation.event);
        first.map_or(Ok(()), |violation| {
            Err(FailureReason {
                kind: FailureKind::Broken(violation.property),
                why: violation.to_string(),
            })
        })
    }

    /// Acts. What is not possible at the moment is not done; that is no failure.
    pub fn act(&mut self, action: Action) -> bool {
        let done = self.simulation.act(action).is_ok();
        self.note_events();
        done
    }

    pub(super) fn note_events(&mut self) {
        let Self { simulation, digest, witness, seen, .. } = self;
        for event in simulation.trace().after(*seen) {
            if let Some(digest) = digest {
                digest.add(event);
            }
            if let Some(checkers) = witness {
                checkers.observe(event);
            }
        }
        *seen = simulation.trace().last_id();
    }

    /// How many events there were, and how much time passed, worlds before included.
    pub(super) fn in_all(&self) -> (u64, Span) {
        let (events, time) = self.former;
        (events + self.seen.0, time + self.now().since(Time::ZERO))
    }

    /// How many events there were.
    pub fn events(&self) -> u64 {
        self.seen.0
    }

    /// Their hash, if it was wanted.
    pub fn digest(&self) -> Option<crate::base::Hash> {
        self.digest.as_ref().map(RunDigest::finish)
    }
}
