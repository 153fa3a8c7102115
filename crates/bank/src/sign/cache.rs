//! A cache of valid signatures, which avoids signing or verifying the same statement again.
//!
//! The cache is thread-local and direct-mapped: a new entry evicts the one in its slot.

use super::{PublicKey, Signature, Text};
use crate::base::Hash;
use std::cell::RefCell;

/// Number of cache slots per thread, about 800 kB in total.
const SLOTS: usize = 4096;

thread_local! {
    static TABLE: RefCell<Vec<Option<(Subject, Signature)>>> = const { RefCell::new(Vec::new()) };
}

/// Everything that a signature depends on.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Subject {
    pub key: PublicKey,
    pub genesis: Hash,
    pub text: Text,
}

/// Returns the cached signature, or calls `make` and caches the result.
pub(super) fn signature(subject: &Subject, make: impl FnOnce() -> Signature) -> Signature {
    lookup(subject).unwrap_or_else(|| {
        let signature = make();
        insert(subject, signature);
        signature
    })
}

/// Returns whether a signature is valid, calling `check` only on a cache miss.
pub(super) fn is_valid(
    subject: &Subject,
    signature: &Signature,
    check: impl FnOnce() -> bool,
) -> bool {
    if lookup(subject).as_ref() == Some(signature) {
        return true;
    }
    let valid = check();
    if valid {
        insert(subject, *signature);
    }
    valid
}

/// Chooses a slot without hashing, because the last bytes of keys and block hashes are random.
fn slot(subject: &Subject) -> usize {
    let tail = |bytes: &[u8; 32]| usize::from(u16::from_le_bytes([bytes[30], bytes[31]]));
    // The low bits differ by kind, so that the statements about one block get different slots.
    let statement = match &subject.text {
        Text::Transfer { number, .. } => *number as usize,
        Text::Vote { term, last, .. } => tail(&last.hash.0) ^ (term.0 << 1) as usize,
        Text::Block(block) => tail(&block.hash.0) ^ 1,
        Text::Answer(block) => tail(&block.hash.0),
    };
    (tail(&subject.key.0) ^ statement) % SLOTS
}

fn lookup(subject: &Subject) -> Option<Signature> {
    TABLE.with_borrow(|table| {
        let (stored, signature) = table.get(slot(subject))?.as_ref()?;
        (stored == subject).then_some(*signature)
    })
}

fn insert(subject: &Subject, signature: Signature) {
    TABLE.with_borrow_mut(|table| {
        table.resize(SLOTS, None);
        table[slot(subject)] = Some((*subject, signature));
    });
}
