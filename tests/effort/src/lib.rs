//! The size of a slow test, such as its number of seeds.
//!
//! Tests are small unless `RAFTBANK_EFFORT` is `full`, which `cargo xtask test --all` sets.

use std::env;

/// Returns `full` if `RAFTBANK_EFFORT` asks for it, and otherwise `small`.
///
/// # Panics
///
/// If the variable has another value, so that a misspelling cannot pass for a full run.
pub fn effort<T>(small: T, full: T) -> T {
    match env::var_os("RAFTBANK_EFFORT") {
        None => small,
        Some(value) if value == "small" => small,
        Some(value) if value == "full" => full,
        Some(value) => panic!("RAFTBANK_EFFORT must be `small` or `full`, and is {value:?}"),
    }
}
