//! The `TryFrom<Fields>` conversions that earlier releases had, now forwarded to serde.

use crate::audit::{Bank, Excerpt};
use crate::bank::{Recorded, Request, RequestId, Session, Transaction};
use crate::base::Fields;
use crate::chain::BlockProof;
use crate::channel::{LinkSettings, Settings};
use crate::server::Checkpoint;
use crate::sim::run::{InitialView, ReplayChecksum, Stamp};
use crate::sim::{Config, Disks, Run, Stamped};

macro_rules! from_fields {
    ($($type:ty),*) => {$(
        impl TryFrom<Fields<'_>> for $type {
            type Error = String;

            fn try_from(fields: Fields<'_>) -> Result<Self, String> {
                fields.parse().map_err(|error| error.to_string())
            }
        }
    )*};
}

from_fields!(Bank, Excerpt, Recorded, Request, RequestId, Session, Transaction, BlockProof);
from_fields!(
    LinkSettings,
    Settings,
    Checkpoint,
    InitialView,
    ReplayChecksum,
    Stamp,
    Config,
    Disks,
    Run,
    Stamped
);
