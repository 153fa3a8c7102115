//! The digest that vouches for a run.

use crate::base::Hash;
use crate::sim::Simulation;
use crate::trace::{EventId, RunDigest};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The digest of all events of a run. Engines that agree compute the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReplayChecksum {
    /// How many events there were.
    pub events: u64,
    /// The hash of their text.
    pub hash: Hash,
}

/// `812 events, digest 1f3a5c7e`
impl fmt::Display for ReplayChecksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { events, hash } = self;
        write!(f, "{events} events, digest {}", hash.short())
    }
}

/// How a replay compares with the run's seal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The run has no seal.
    Unsealed,
    /// Every event is as it was.
    Same(ReplayChecksum),
    /// The events are others.
    Differs {
        /// What the run says.
        said: Option<ReplayChecksum>,
        /// What this replay computed.
        seen: ReplayChecksum,
        /// How many of its actions were not possible in this replay.
        skipped: u64,
    },
}

impl Finding {
    /// Compares a run's seal with the one that a replay computed. `skipped` counts the actions that
    /// were not possible, if only the times were followed.
    pub fn of(said: Option<ReplayChecksum>, seen: ReplayChecksum, skipped: Option<u64>) -> Self {
        match (said, skipped) {
            (None, None) => Self::Unsealed,
            (Some(said), None) if said == seen => Self::Same(seen),
            (said, skipped) => Self::Differs { said, seen, skipped: skipped.unwrap_or(0) },
        }
    }
}

/// Computes a seal. It must see every event before the trace forgets it.
#[derive(Clone, Debug, Default)]
pub struct Sealer {
    digest: RunDigest,
    seen: EventId,
}

impl Sealer {
    /// Adds the events since it last looked.
    pub fn look(&mut self, simulation: &Simulation) {
        let trace = simulation.trace();
        trace.after(self.seen).for_each(|event| self.digest.add(event));
        self.seen = trace.last_id();
    }

    /// The digest of the events so far.
    pub fn seal(&self) -> ReplayChecksum {
        ReplayChecksum { events: self.seen.0, hash: self.digest.finish() }
    }
}
