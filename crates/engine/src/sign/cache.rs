//! A cache of valid signatures, which avoids signing or verifying the same statement again.
//!
//! The cache is thread-local and direct-mapped: a new entry evicts the one in its slot.

use super::{PublicKey, Signature};
use crate::base::{Digest, Hash};
use std::cell::RefCell;

/// Number of cache slots per thread, about 400 kB in total.
const SLOTS: usize = 4096;

thread_local! {
    static TABLE: RefCell<Vec<Option<(Hash, Signature)>>> = const { RefCell::new(Vec::new()) };
}

/// Returns the cache key for a signer and a statement.
pub fn entry_key(key: &PublicKey, text: &[u8]) -> Hash {
    Digest::new().bytes(&key.0).bytes(text).finish()
}

/// Returns the cached signature, or calls `make` and caches the result.
pub fn signature(entry_key: Hash, make: impl FnOnce() -> Signature) -> Signature {
    lookup(&entry_key).unwrap_or_else(|| {
        let signature = make();
        insert(entry_key, signature);
        signature
    })
}

/// Returns whether a signature is valid, calling `check` only on a cache miss.
pub fn is_valid(entry_key: Hash, signature: &Signature, check: impl FnOnce() -> bool) -> bool {
    if lookup(&entry_key).as_ref() == Some(signature) {
        return true;
    }
    let valid = check();
    if valid {
        insert(entry_key, *signature);
    }
    valid
}

fn slot(entry_key: &Hash) -> usize {
    usize::from(u16::from_le_bytes([entry_key.0[0], entry_key.0[1]])) % SLOTS
}

fn lookup(entry_key: &Hash) -> Option<Signature> {
    TABLE.with_borrow(|table| match table.get(slot(entry_key)) {
        Some(Some((stored, signature))) if stored == entry_key => Some(*signature),
        _ => None,
    })
}

fn insert(entry_key: Hash, signature: Signature) {
    TABLE.with_borrow_mut(|table| {
        table.resize(SLOTS, None);
        table[slot(&entry_key)] = Some((entry_key, signature));
    });
}
