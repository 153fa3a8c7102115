//! Released names of `sim`.

use crate::check::Checkers;
use crate::sim::Simulation;
use crate::sim::swarm::{FailureReason, SwarmRun};

pub(crate) mod history {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `BranchSummary`")]
    pub use crate::sim::history::BranchSummary as Standing;
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `LeaderSpan`")]
    pub use crate::sim::history::LeaderSpan as Reign;
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `LeaderSpans`")]
    pub use crate::sim::history::LeaderSpans as Reigns;
}

pub(crate) mod metrics {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `FaultFlags`")]
    pub use crate::sim::metrics::FaultFlags as Trouble;
}

pub(crate) mod run {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `InitialView`")]
    pub use crate::sim::run::InitialView as Look;
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `ReplayChecksum`")]
    pub use crate::sim::run::ReplayChecksum as Seal;
}

pub(crate) mod swarm {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `FailureKind`")]
    pub use crate::sim::swarm::FailureKind as Kind;
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `FailureReason`")]
    pub use crate::sim::swarm::FailureReason as Wrong;
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `SwarmRun`")]
    pub use crate::sim::swarm::SwarmRun as Play;
}

impl Simulation {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `checkers`")]
    pub fn judges(&self) -> &Checkers {
        self.checkers()
    }
}

impl SwarmRun {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `heal_and_check_liveness`")]
    pub fn make_peace(&mut self) -> Result<(), FailureReason> {
        self.heal_and_check_liveness()
    }
}
