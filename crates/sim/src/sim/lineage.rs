//! Derives a world's [`Lineage`], with which an audit tells its files from those of another run.
//!
//! A run's inputs are its settings, its seed, the disks that it started from, and its actions. A
//! reload begins another run, which continues the lineage that was stored with the bank.

use super::{Config, Disks, Simulation, World};
use raftbank_bank::audit::Lineage;
use raftbank_bank::base::Hash;
use serde::Serialize;
use std::sync::Arc;

/// The key of the lineage, in a stored bank and in the file of a disk.
pub const LINEAGE_KEY: &str = "raftbank/lineage";

impl World {
    /// Returns the history that has led to this moment. It is unknown if nobody signs, since such a
    /// bank has no evidence.
    pub fn lineage(&self) -> Lineage {
        let Some(mut inputs) = self.origin.digest else { return Lineage::default() };
        let mut lineage = Lineage::clone(&self.earlier_runs);
        for stamped in self.actions() {
            lineage.push(inputs, stamped.after_steps);
            inputs = digest(&(inputs, stamped));
        }
        lineage.push(inputs, self.steps());
        lineage
    }

    /// Returns the value of [`LINEAGE_KEY`], unless the lineage is unknown.
    pub fn lineage_text(&self) -> Option<String> {
        let lineage = Some(self.lineage()).filter(|lineage| !lineage.is_unknown())?;
        Some(serde_json::to_string(&lineage).expect("a lineage can be JSON"))
    }
}

impl Simulation {
    /// Declares that the disks from which this run has started are a result of the `earlier` history.
    #[must_use]
    pub fn continuing(mut self, earlier: Lineage) -> Self {
        self.world_mut().earlier_runs = Arc::new(earlier);
        self
    }
}

/// Returns the digest of a run's inputs before its first action.
pub(super) fn digest_of_start(config: &Config, seed: u64, disks: &Disks) -> Hash {
    digest(&(config, seed, disks))
}

fn digest(inputs: &impl Serialize) -> Hash {
    Hash::of(&serde_json::to_vec(inputs).expect("the inputs of a run can be JSON"))
}
