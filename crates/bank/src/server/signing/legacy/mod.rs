//! The certificates in the runs and banks of earlier releases.

mod mixed_certificates;
mod stalled_change;

pub use stalled_change::mend_stalled_change;
