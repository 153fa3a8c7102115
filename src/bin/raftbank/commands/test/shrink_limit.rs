//! Limits shrinking by counting attempts. A time limit would give a busy machine another result.
//!
//! Shrinking looks for a shorter plan with the same failure. Each attempt runs one such plan.

const MAX_ATTEMPTS: u32 = 2_000;

/// The limit for a node that needs a new process for each start, which makes an attempt much slower.
const MAX_ATTEMPTS_IN_NEW_PROCESSES: u32 = 100;

/// An attempt in which a node hangs costs seconds of waiting, so only a few are allowed.
const MAX_HANGS: u32 = 5;

/// The attempts that have been spent on shrinking one failure.
pub(super) struct ShrinkLimit {
    max_attempts: u32,
    attempts: u32,
    hangs: u32,
    has_refused: bool,
}

impl ShrinkLimit {
    pub(super) fn new(needs_new_processes: bool) -> Self {
        let max_attempts =
            if needs_new_processes { MAX_ATTEMPTS_IN_NEW_PROCESSES } else { MAX_ATTEMPTS };
        Self { max_attempts, attempts: 0, hangs: 0, has_refused: false }
    }

    /// Counts an attempt, or returns false if no more are allowed.
    pub(super) fn begin_attempt(&mut self) -> bool {
        if self.attempts >= self.max_attempts || self.hangs >= MAX_HANGS {
            self.has_refused = true;
            return false;
        }
        self.attempts += 1;
        true
    }

    pub(super) fn count_hang(&mut self) {
        self.hangs += 1;
    }

    /// Returns the number of attempts that were made, if the limit cut shrinking short.
    pub(super) fn stopped_after(&self) -> Option<u32> {
        self.has_refused.then_some(self.attempts)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn shrinking_counts_as_stopped_only_once_an_attempt_is_refused() {
        for (needs_new_processes, allowed) in [(false, 2_000), (true, 100)] {
            let mut limit = ShrinkLimit::new(needs_new_processes);
            assert!((0..allowed).all(|_| limit.begin_attempt()));
            assert_eq!(limit.stopped_after(), None);
            assert!(!limit.begin_attempt());
            assert_eq!(limit.stopped_after(), Some(allowed));
        }
    }

    #[test]
    fn a_few_hangs_stop_shrinking() {
        let mut limit = ShrinkLimit::new(false);
        while limit.begin_attempt() {
            limit.count_hang();
        }
        assert_eq!(limit.stopped_after(), Some(MAX_HANGS));
    }
}
