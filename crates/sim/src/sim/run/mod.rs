//! A run as a value that can be saved, shared and replayed.
//!
//! A [`Run`] holds everything that determines what happens: the settings (including the rules that
//! are switched off), the seed, the initial disk contents, and the actions with their times. It
//! also says where the run ends, and may have a name and an [`InitialView`]. It is written as JSON,
//! either as a file or compressed into a [`link`]. A [`Replay`] executes it again.
//!
//! # The seal
//!
//! A run may carry a *seal*, a [`ReplayChecksum`] over all its events. It is not computed during
//! the original run, because hashing the events costs about as much as simulating them. An extra
//! replay computes it when the run is shared or exported, and the recipient computes it again while
//! replaying. If the two differ, the run was altered or comes from another version of the engine:
//! [`Finding`] has both values, and the replay continues as well as it can, by the times of the
//! actions alone.
//!
//! The seal covers the events' data and not their wording, so texts can be improved without
//! breaking shared runs. Only the seals of engine revisions 0 to 2 hash a text, of which the engine
//! keeps a frozen copy.
//!
//! # Versions
//!
//! This engine writes version 4, whose settings name the engine's revision and the bank's identity,
//! a random number from which its keys are derived. It also reads version 3, version 2, in which
//! actions were JSON objects, and version 1, which had no name, initial view or seal either. Newer
//! versions and revisions are rejected.
//!
//! # Caveats
//!
//! - A seal shows that two engines agree. It does not protect against someone who alters a run and
//!   seals it again: that is simply another run.
//! - A run is untrusted input. Its size, steps and texts are bounded, the stamps (time and step
//!   count) of its actions are checked before and during the replay, and its settings when the
//!   world is created.

mod budget;
mod initial_view;
pub mod link;
mod recording;
mod replay;
mod seal;
#[cfg(test)]
mod tests;

pub use initial_view::{InitialView, MAX_CAPTION, Stamp};
pub use replay::{Observer, Replay};
pub use seal::{Finding, ReplayChecksum, Sealer};

pub(super) use recording::{Recording, TurnResult};

use super::{ActError, Config, Disks, Simulation, Stamped, WorldError};
use raftbank_bank::base::{Revision, Time, exact, json};
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The format version that is written.
pub const VERSION: u32 = 4;

/// The oldest format version that is read.
const VERSION_OLDEST: u32 = 1;

/// The maximum size of a run's JSON, in bytes.
pub(crate) const MAX_TEXT: usize = input::MAX_BYTES;

/// The maximum number of steps that are replayed: days of a busy page.
pub(crate) const MAX_STEPS: u64 = 200_000_000;

/// The maximum length of a run's name, in characters.
pub const MAX_NAME: usize = 120;

/// The value of `until` if the end time is unknown: the run then ends with its last step.
pub const OPEN_END: Time = Time(u64::MAX);

/// The latest time of a run: 285 years. Far beyond it, times would overflow.
pub const LATEST: Time = Time(1 << 53);

/// The inputs that determine a run, and the point at which it ends.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Run {
    /// The format version.
    pub version: u32,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The settings, including the rules that are switched off.
    pub config: Config,
    /// The seed of all random draws.
    #[serde(with = "exact")]
    pub seed: u64,
    /// The initial disk contents.
    #[serde(default, skip_serializing_if = "Disks::is_empty")]
    pub disks: Disks,
    /// The actions, in order.
    pub actions: Vec<Stamped>,
    /// The end time.
    pub until: Time,
    /// The number of steps made by the end.
    pub steps: u64,
    /// The view to show when the run is opened.
    #[serde(rename = "look", default, skip_serializing_if = "InitialView::is_plain")]
    pub initial_view: InitialView,
    /// The checksum of the run's events.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seal: Option<ReplayChecksum>,
}

/// The reason why a run cannot be parsed or replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunError {
    /// The text exceeds [`MAX_TEXT`].
    TooLong,
    /// The text is not a run's JSON. This is the parser's message.
    Malformed(String),
    /// The format version is not supported.
    Version(u32),
    /// The run exceeds [`MAX_STEPS`].
    TooManySteps(u64),
    /// The disks grow beyond what any browser stores, or are read too often.
    TooCostly,
    /// Its messages multiply without end.
    Flood(super::Flood),
    /// A text field is too long. These are the field's name and its limit.
    Text(&'static str, usize),
    /// The world cannot be created from the settings and disks.
    World(WorldError),
    /// The times and step counts of the actions contradict each other or the run's end.
    Stamps,
    /// An action was not possible, so the run was altered or comes from another version of the
    /// engine.
    Action(String, ActError),
}

impl fmt::Display for RunError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLong => write!(f, "it is longer than {} MB", MAX_TEXT >> 20),
            Self::Malformed(why) => write!(f, "it is not a Raftbank run: {why}"),
            Self::Version(version) if *version > VERSION => write!(
                f,
                "it is written in version {version}, and this Raftbank reads versions up to \
                 {VERSION}. Open it with a newer one: loading this page again may bring it"
            ),
            Self::Version(version) => write!(f, "there is no format version {version}"),
            Self::TooManySteps(steps) => {
                write!(f, "it says that it has {steps} steps; at most {MAX_STEPS} are replayed")
            }
            Self::TooCostly => f.write_str(
                "it takes more time or memory than a run may: its servers' disks grow too large, \
                 or are read too often",
            ),
            Self::Flood(flood) => flood.fmt(f),
            Self::Text(what, most) => write!(f, "its {what} is longer than {most} characters"),
            Self::World(error) => error.fmt(f),
            Self::Stamps => f.write_str(
                "the times of its actions contradict what happens: it was altered, or exported by \
                 another version of Raftbank",
            ),
            Self::Action(action, error) => write!(
                f,
                "its action '{action}' is not possible ({error}): it was altered, or exported by \
                 another version of Raftbank"
            ),
        }
    }
}

impl std::error::Error for RunError {}

impl Run {
    /// Reads a run from JSON.
    pub fn from_json(text: &str) -> Result<Self, RunError> {
        if text.len() > MAX_TEXT {
            return Err(RunError::TooLong);
        }
        let text = &input::json(text);
        let malformed = |error: serde_json::Error| RunError::Malformed(error.to_string());
        let version: u32 = input::format_version(text).map_err(malformed)?;
        if !(VERSION_OLDEST..=VERSION).contains(&version) {
            return Err(RunError::Version(version));
        }
        let run: Self = json::parse(text).map_err(malformed)?;
        run.check()?;
        Ok(run.migrated())
    }

    /// Converts the run to the current format version.
    pub(super) fn migrated(mut self) -> Self {
        // Files of versions 1 and 2 name no revision, and belong to the oldest.
        if self.version <= 2 {
            self.config.rules.revision = Revision::OLDEST;
        }
        Self { version: VERSION, ..self }
    }

    /// Checks everything that can be checked without a replay.
    fn check(&self) -> Result<(), RunError> {
        let in_order =
            |[one, next]: &[Stamped; 2]| one.at <= next.at && one.after_steps <= next.after_steps;
        let is_before_end =
            |last: &Stamped| last.at <= self.until.min(LATEST) && last.after_steps <= self.steps;
        let has_valid_end = self.until == OPEN_END || self.until <= LATEST;
        if !self.actions.array_windows().all(in_order)
            || !self.actions.last().is_none_or(is_before_end)
            || !has_valid_end
        {
            return Err(RunError::Stamps);
        }
        if self.steps > MAX_STEPS {
            return Err(RunError::TooManySteps(self.steps));
        }
        if self.name.as_ref().is_some_and(|name| name.chars().count() > MAX_NAME) {
            return Err(RunError::Text("name", MAX_NAME));
        }
        self.initial_view.check()
    }

    /// Serializes the run as JSON.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a run can be written as JSON")
    }

    /// Splits a run into its part before `from` and the later actions. A moment beyond the end
    /// means the end.
    pub fn split_at(mut self, from: Stamp) -> (Self, Vec<Stamped>) {
        let from = from.min(Stamp { at: self.until, after_steps: self.steps });
        let earlier =
            |stamped: &Stamped| Stamp { at: stamped.at, after_steps: stamped.after_steps } < from;
        let later = self.actions.split_off(self.actions.partition_point(earlier));
        (Self { until: from.at, steps: from.after_steps, ..self }, later)
    }

    /// Returns the fraction of this run that a simulation has replayed, from 0 to 1.
    fn fraction_replayed(&self, simulation: &Simulation) -> f64 {
        (simulation.world().steps() as f64 / self.steps.max(1) as f64).min(1.0)
    }

    /// Creates a simulation in the run's initial state.
    pub(super) fn begin(&self) -> Result<Simulation, RunError> {
        let Self { config, seed, disks, .. } = self;
        Simulation::new(config.clone(), *seed, disks.clone()).map_err(RunError::World)
    }

    /// Starts a replay.
    pub fn replay(self) -> Result<Replay, RunError> {
        Replay::begin(self, false)
    }

    /// Starts a replay that also computes the seal.
    pub fn replay_sealing(self) -> Result<Replay, RunError> {
        Replay::begin(self, true)
    }

    /// Like [`Run::replay_sealing`], for an imported run.
    ///
    /// Two engines wrote version 3 without naming their revision. If the run does not replay
    /// exactly on the newer one, the replay starts again on the older one, and keeps that result if
    /// it is exact.
    pub fn open(self) -> Result<Replay, RunError> {
        self.replay_sealing().map(Replay::with_retry)
    }
}

impl Simulation {
    /// Returns the run so far, as a value.
    pub fn to_run(&self) -> Run {
        let world = self.world();
        Run {
            version: VERSION,
            name: None,
            config: world.config().clone(),
            seed: world.seed(),
            disks: self.initial_disks().clone(),
            actions: world.actions().to_vec(),
            until: world.now(),
            steps: world.steps(),
            initial_view: InitialView::default(),
            seal: None,
        }
    }
}
