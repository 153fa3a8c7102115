//! Counts tests by parsing the summary lines of test runners.

use std::fmt;
use std::ops::AddAssign;

/// Tests that passed and tests that failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct TestCounts {
    pub passed: u64,
    pub failed: u64,
}

impl TestCounts {
    /// Parses a line such as `test result: ok. 12 passed; 0 failed; …` (libtest and
    /// wasm-bindgen-test) or `3 passed, 0 failed` (ours). Returns `None` for other lines.
    pub(crate) fn of_line(line: &str) -> Option<Self> {
        let line = line.trim();
        let counts = match line.strip_prefix("test result: ") {
            Some(rest) => rest.split_once(". ")?.1,
            None => line,
        };
        let mut parts = counts.split([';', ',']);
        let passed = counted(parts.next()?, "passed")?;
        let failed = counted(parts.next()?, "failed")?;
        Some(Self { passed, failed })
    }
}

fn counted(part: &str, what: &str) -> Option<u64> {
    part.trim().strip_suffix(what)?.trim_end().parse().ok()
}

impl AddAssign for TestCounts {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

impl fmt::Display for TestCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summary_lines_are_read_and_others_are_not() {
        let cases = [
            (
                "test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out\n",
                Some((12, 0)),
            ),
            ("test result: FAILED. 3 passed; 2 failed; 0 ignored", Some((3, 2))),
            ("7 passed, 1 failed", Some((7, 1))),
            ("test base::hash::tests::known_answer ... ok", None),
            ("the swarm passed, none failed", None),
            ("3 passed", None),
            ("12 passed over, 0 failed", None),
            ("", None),
        ];
        for (line, expected) in cases {
            let expected = expected.map(|(passed, failed)| TestCounts { passed, failed });
            assert_eq!(TestCounts::of_line(line), expected, "{line}");
        }
    }

    #[test]
    fn the_printed_total_can_be_parsed() {
        let test_counts = TestCounts { passed: 40, failed: 2 };
        assert_eq!(TestCounts::of_line(&test_counts.to_string()), Some(test_counts));
    }
}
