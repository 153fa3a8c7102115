//! Spreads the seeds of `raftbank swarm` over threads.

use super::{Arguments, Seeds};
use crate::support::interrupt::Interrupt;
use crate::support::seed_thread::with_seed;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::channel;
use std::thread;
use std::time::{Duration, Instant};

pub(super) struct Workers<'a> {
    arguments: &'a Arguments,
    interrupt: &'a Interrupt,
    is_stopped: AtomicBool,
}

impl<'a> Workers<'a> {
    pub(super) fn new(arguments: &'a Arguments, interrupt: &'a Interrupt) -> Self {
        Self { arguments, interrupt, is_stopped: AtomicBool::new(false) }
    }

    /// Calls `run_seed` for each seed, in parallel. Whatever it reports is passed to `receive`, on
    /// the calling thread.
    pub(super) fn run<T: Send>(
        &self,
        run_seed: impl Fn(u64, &dyn Fn(T)) + Sync,
        mut receive: impl FnMut(T),
    ) {
        let Seeds { first, end } = self.arguments.seeds;
        let next = AtomicU64::new(first);
        // The counter stops at the end, which may be the largest number.
        let advance = |seed: u64| (seed < end).then(|| seed + 1);
        let take_seed = &|| next.try_update(Ordering::Relaxed, Ordering::Relaxed, advance).ok();
        let run_seed = &run_seed;
        let began = Instant::now();
        let limit = self.arguments.minutes.map(|limit| Duration::from_micros(limit.0));
        thread::scope(|scope| {
            let (sender, reports) = channel();
            for _ in 0..self.arguments.jobs.map_or_else(processors, usize::from).max(1) {
                let sender = sender.clone();
                let report = move |report| sender.send(report).unwrap_or_else(|_| self.stop());
                scope.spawn(move || {
                    while !self.must_stop()
                        && let Some(seed) = take_seed()
                    {
                        with_seed(seed, || run_seed(seed, &report));
                    }
                });
            }

            // The loop below ends when the last sender is gone, so only the workers may hold one.
            drop(sender);
            for report in reports {
                if limit.is_some_and(|limit| began.elapsed() >= limit) {
                    self.stop();
                }
                receive(report);
            }
        });
    }

    /// Starts no further seed.
    pub(super) fn stop(&self) {
        self.is_stopped.store(true, Ordering::Relaxed);
    }

    /// Whether the work was stopped, has run out of time, or got a Ctrl-C.
    pub(super) fn must_stop(&self) -> bool {
        self.is_stopped.load(Ordering::Relaxed) || self.interrupt.has_come()
    }
}

fn processors() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}
