//! The list of the tests that have two sizes, which `--rest` runs again.
//!
//! Nobody keeps it by hand: at the small size, `test_effort::effort` notes each test that calls it.

use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError, cannot};
use crate::files::{empty, read_text, write};
use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// The list of one step.
pub struct SizedTests {
    folder: PathBuf,
}

impl SizedTests {
    pub fn of(build_env: &BuildEnv, step: &str) -> Self {
        Self { folder: build_env.work("sized-tests").join(step) }
    }

    /// Makes the list anew while `run` runs the tests. A failed or interrupted run leaves none,
    /// because it may not have reached every test.
    pub fn record(
        &self,
        tests: &mut Command,
        run: impl FnOnce(&mut Command) -> Result<()>,
    ) -> Result<()> {
        let partial = self.folder.join("partial");
        empty(&self.folder)?;
        write(&partial, b"")?;
        run(tests.env("RAFTBANK_SIZED_TESTS", &partial))?;
        fs::rename(partial, self.file()).map_err(cannot("write", &self.file()))
    }

    /// Returns the full names of the tests.
    pub fn read(&self) -> Result<BTreeSet<String>> {
        if !self.file().is_file() {
            return Err(TaskError::NothingToContinue);
        }
        Ok(read_text(&self.file())?.lines().map(str::to_owned).collect())
    }

    fn file(&self) -> PathBuf {
        self.folder.join("names")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::child::output;

    #[test]
    fn the_full_size_is_chosen_by_its_variable() {
        let is_full = std::env::var("RAFTBANK_EFFORT").is_ok_and(|effort| effort == "full");
        assert_eq!(test_effort::effort(false, true), is_full);
    }

    #[test]
    fn a_whole_run_lists_the_tests_that_ask_for_their_size() {
        let sized = "commands::test::sized_tests::tests::the_full_size_is_chosen_by_its_variable";
        let folder = tempfile::tempdir().unwrap();
        let list = SizedTests { folder: folder.path().join("list") };
        for threads in ["--test-threads=1", "--test-threads=2"] {
            let mut tests = Command::new(std::env::current_exe().unwrap());
            tests.args([threads, sized, "test_counts::"]);
            list.record(&mut tests, |tests| output(tests).map(drop)).unwrap();
            assert_eq!(Vec::from_iter(list.read().unwrap()), [sized]);
        }

        let mut failing = Command::new("no-such-program");
        assert!(list.record(&mut failing, crate::child::run).is_err());
        assert!(matches!(list.read(), Err(TaskError::NothingToContinue)));
    }
}
