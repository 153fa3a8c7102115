//! The signatures that were made or found correct lately, so that nobody computes them again.
//!
//! Each thread has a table of its own. A signature's place in it follows from its name, and a new one
//! takes the place of the old.

use super::{PublicKey, Signature};
use crate::base::{Digest, Hash};
use std::cell::RefCell;

/// How many signatures a thread remembers at most: 400 kB of them.
const PLACES: usize = 4096;

thread_local! {
    static TABLE: RefCell<Vec<Option<(Hash, Signature)>>> = const { RefCell::new(Vec::new()) };
}

/// What a signature is remembered by: whose it is, and for what.
pub fn name(key: &PublicKey, text: &[u8]) -> Hash {
    Digest::new().bytes(&key.0).bytes(text).finish()
}

/// The signature with this name; it is made if it is not remembered.
pub fn signature(name: Hash, make: impl FnOnce() -> Signature) -> Signature {
    remembered(&name).unwrap_or_else(|| {
        let signature = make();
        remember(name, signature);
        signature
    })
}

/// Whether a signature is correct; it is checked if it is not remembered.
pub fn is_correct(name: Hash, signature: &Signature, check: impl FnOnce() -> bool) -> bool {
    if remembered(&name).as_ref() == Some(signature) {
        return true;
    }
    let correct = check();
    if correct {
        remember(name, *signature);
    }
    correct
}

fn place(name: &Hash) -> usize {
    usize::from(u16::from_le_bytes([name.0[0], name.0[1]])) % PLACES
}

fn remembered(name: &Hash) -> Option<Signature> {
    TABLE.with_borrow(|table| match table.get(place(name)) {
        Some(Some((one, signature))) if one == name => Some(*signature),
        _ => None,
    })
}

fn remember(name: Hash, signature: Signature) {
    TABLE.with_borrow_mut(|table| {
        table.resize(PLACES, None);
        table[place(&name)] = Some((name, signature));
    });
}
