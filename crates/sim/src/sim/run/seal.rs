//! The seal of a run: a checksum over all its events, which shows whether a replay matches the
//! original.

use crate::sim::Simulation;
use crate::trace::{EventId, RunDigest};
use raftbank_bank::base::Hash;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The checksum of all events of a run. Engines that behave the same compute the same one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReplayChecksum {
    /// The number of events.
    pub events: u64,
    /// The [`RunDigest`] of the events, for the run's engine revision.
    pub hash: Hash,
}

/// `812 events, digest 1f3a5c7e`
impl fmt::Display for ReplayChecksum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { events, hash } = self;
        write!(f, "{events} events, digest {}", hash.short())
    }
}

/// The result of comparing a replay with the run's seal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The run has no seal.
    Unsealed,
    /// The replay had the same events.
    Same(ReplayChecksum),
    /// The replay had different events.
    Differs {
        /// The seal recorded in the run.
        said: Option<ReplayChecksum>,
        /// The seal that this replay computed.
        seen: ReplayChecksum,
        /// The number of actions that were not possible in this replay.
        skipped: u64,
    },
}

impl Finding {
    /// Compares a run's seal with the one that a replay computed. `skipped` counts the actions that
    /// were not possible, if the replay gave up the recorded step counts and followed only the
    /// actions' times. Such a replay always differs.
    pub fn of(
        recorded: Option<ReplayChecksum>,
        seen: ReplayChecksum,
        skipped: Option<u64>,
    ) -> Self {
        match (recorded, skipped) {
            (None, None) => Self::Unsealed,
            (Some(recorded), None) if recorded == seen => Self::Same(seen),
            (said, skipped) => Self::Differs { said, seen, skipped: skipped.unwrap_or(0) },
        }
    }
}

/// Computes the seal of one run. It must see every event before the trace discards it.
#[derive(Clone, Debug, Default)]
pub struct Sealer {
    /// `None` until the first simulation is seen, whose revision decides how events are hashed.
    digest: Option<RunDigest>,
    seen: EventId,
}

impl Sealer {
    /// Adds the events since the last call.
    pub fn update(&mut self, simulation: &Simulation) {
        let trace = simulation.trace();
        let revision = simulation.world().config().rules.revision;
        let digest = self.digest.get_or_insert_with(|| RunDigest::for_revision(revision));
        trace.after(self.seen).for_each(|event| digest.add(event));
        self.seen = trace.last_id();
    }

    /// Returns the seal of the events so far.
    pub fn seal(&self) -> ReplayChecksum {
        let hash = self.digest.as_ref().map_or_else(|| Hash::of(&[]), RunDigest::finish);
        ReplayChecksum { events: self.seen.0, hash }
    }
}
