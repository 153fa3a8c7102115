//! The `TryFrom<Fields>` conversions that earlier releases had, now forwarded to serde.

use crate::sim::run::{InitialView, ReplayChecksum, Stamp};
use crate::sim::{Config, Disks, Run, Stamped};

raftbank_bank::from_fields!(InitialView, ReplayChecksum, Stamp, Config, Disks, Run, Stamped);
