//! Reduces the events of a run to one hash, so that two runs can be compared.
//!
//! A saved run carries that hash as its seal. Its [`Revision`] decides how its events are hashed.

use super::{Event, encoding};
use crate::legacy::frozen_text;
use raftbank_bank::base::{Digest, Hash, Revision};

/// The first engine revision whose seals hash event data instead of event text.
const FIRST_DATA_REVISION: Revision = Revision(3);

/// A running SHA-256 over events. Two runs with the same digest had the same events in the same
/// order at the same times, whatever machine they ran on.
#[derive(Clone, Debug)]
pub struct RunDigest {
    digest: Digest,
    hashes_data: bool,
    /// The bytes of the last event, kept to reuse the allocation.
    buffer: Vec<u8>,
}

impl RunDigest {
    /// Creates an empty digest that hashes events as the seals of this engine revision do.
    pub fn for_revision(revision: Revision) -> Self {
        let hashes_data = revision >= FIRST_DATA_REVISION;
        Self { digest: Digest::default(), hashes_data, buffer: Vec::new() }
    }

    pub fn add(&mut self, event: &Event) {
        self.buffer.clear();
        if self.hashes_data {
            encoding::write_event(&mut self.buffer, event);
        } else {
            frozen_text::write_event(&mut self.buffer, event);
        }
        self.digest.bytes(&self.buffer);
    }

    pub fn finish(&self) -> Hash {
        self.digest.finish()
    }
}
