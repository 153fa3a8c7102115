//! Reports the seed when a run crashes the whole process.
//!
//! `raftbank swarm` makes one random run for each seed. It catches panics, but a release build
//! aborts at one, and nothing catches a stack overflow. Rust names the thread in both cases, so
//! each seed runs on a thread that is named after it.

use crate::support::interrupt::Interrupt;
use crate::support::terminal::{errln, outln};
use raftbank::sim::swarm::FailureKind;
use serde_json::json;
use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::Duration;
use std::{panic, process, thread};

const NAME_PREFIX: &str = "seed ";

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Does the work for a seed on a thread with its name, and waits for the result.
pub(crate) fn with_seed<T: Send>(seed: u64, work: impl FnOnce() -> T + Send) -> T {
    thread::scope(|scope| {
        let worker = builder(seed).spawn_scoped(scope, work).expect("a thread can be started");
        worker.join().unwrap_or_else(|panic| panic::resume_unwind(panic))
    })
}

/// Like [`with_seed`], but stops waiting at Ctrl-C. The work then goes on until the program ends.
pub(crate) fn unless_interrupted<T: Send + 'static>(
    seed: u64,
    interrupt: &Interrupt,
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    if interrupt.has_come() {
        return None;
    }
    // Nothing is sent: the channel closes when the work returns or panics.
    let (running, ended) = channel::<()>();
    let worker = builder(seed).spawn(move || {
        let _running = running;
        work()
    });
    let worker = worker.expect("a thread can be started");
    while ended.recv_timeout(POLL_INTERVAL) == Err(RecvTimeoutError::Timeout) {
        if interrupt.has_come() {
            return None;
        }
    }
    Some(worker.join().unwrap_or_else(|panic| panic::resume_unwind(panic)))
}

fn builder(seed: u64) -> thread::Builder {
    thread::Builder::new().name(format!("{NAME_PREFIX}{seed}"))
}

/// Prints each place that panics once: shrinking a run repeats its panic hundreds of times. Where
/// panics abort, the first one is reported as the failure of its seed, with exit code 1.
pub(crate) fn report_panics(as_json: bool) {
    let reported = Mutex::new(BTreeSet::new());
    let print = panic::take_hook();
    panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(|place| (place.file().to_owned(), place.line()));
        if reported.lock().map_or(true, |mut reported| reported.insert(place)) {
            print(panic);
        }
        if cfg!(panic = "abort")
            && let Some(seed) = current_seed()
        {
            let kind = FailureKind::Assertion.name();
            let why = panic.payload_as_str().unwrap_or_default();
            if as_json {
                let line = json!({ "seed": seed, "passed": false, "property": kind, "why": why });
                outln!("{line}");
            } else {
                outln!("seed {seed} failed: {kind}: {why}");
            }
            errln!(
                "This build cannot go on after a panic. To shrink the run, repeat it with the same \
                 options: cargo run -- swarm --seeds {seed}..{}",
                seed.saturating_add(1)
            );
            process::exit(1);
        }
    }));
}

fn current_seed() -> Option<u64> {
    thread::current().name()?.strip_prefix(NAME_PREFIX)?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_runs_on_a_thread_that_is_named_after_its_seed() {
        assert_eq!(with_seed(u64::MAX, current_seed), Some(u64::MAX));
        assert_eq!(current_seed(), None);
    }
}
