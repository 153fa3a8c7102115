//! Fails a test of Raftbank whose scenario passes only on an older engine revision.
//!
//! The fallback keeps users' old scenarios playing, but in a test it would hide a regression. Tests
//! reach it through the library, the page's controller, the grader and the program, so it is
//! guarded here and not in each test.
//!
//! The guard needs the feature `fallback-guard`, which only dev-dependencies ask for, and a
//! variable that `.cargo/config.toml` sets. So a program that was built with the tests falls back
//! as usual when it is run by hand.

use super::ScenarioError;
use std::{env, thread};

const VARIABLE: &str = "RAFTBANK_FALLBACK_GUARD";

/// Reports that an older revision has played a scenario which fails with `failure` on its own.
///
/// # Panics
///
/// In a test, unless that is in a module named `released`.
pub(super) fn check(failure: &ScenarioError) {
    if cfg!(any(test, feature = "fallback-guard")) && env::var_os(VARIABLE).is_some() {
        let thread = thread::current();
        let test = thread.name().unwrap_or_default();
        assert!(
            test.split("::").any(|module| module == "released"),
            "the scenario passes only on an older engine revision: {failure}"
        );
    }
}
