//! The size of a slow test, such as its number of seeds.
//!
//! Tests are small unless `RAFTBANK_EFFORT` is `full`, which `cargo xtask test --all` sets.

use std::fs::File;
use std::io::Write;
use std::{env, thread};

/// Returns `full` if `RAFTBANK_EFFORT` asks for it, and otherwise `small`.
///
/// # Panics
///
/// If the variable has another value, so that a misspelling cannot pass for a full run. Also
/// outside the test's own thread, whose name says which test has two sizes.
pub fn effort<T>(small: T, full: T) -> T {
    note_caller();
    match env::var_os("RAFTBANK_EFFORT") {
        None => small,
        Some(value) if value == "small" => small,
        Some(value) if value == "full" => full,
        Some(value) => panic!("RAFTBANK_EFFORT must be `small` or `full`, and is {value:?}"),
    }
}

/// Adds the running test to the list of those that `cargo xtask test --all --rest` runs again.
fn note_caller() {
    let thread = thread::current();
    let test = thread.name().expect("`effort` is called on the test's own thread");
    if let Some(list) = env::var_os("RAFTBANK_SIZED_TESTS") {
        let mut list = File::options().append(true).open(list).expect("xtask has created the list");
        // One write, so that the lines of two tests do not mix.
        list.write_all(format!("{test}\n").as_bytes()).expect("the list is writable");
    }
}
