//! The steps of `cargo xtask test --quick`, which needs only Rust and skips the slowest tests.

use crate::build_env::BuildEnv;
use crate::child::run_counting;
use crate::error::Result;
use crate::steps::{Step, cargo_test, clippy, fmt};
use crate::test_counts::TestCounts;
use crate::tools::Need;

pub const QUICK_STEPS: &[Step] = &[
    Step {
        name: "fmt",
        about: "the formatting is rustfmt's",
        needs: &[Need::Components],
        run: fmt,
    },
    Step { name: "clippy", about: "no warning natively", needs: &[Need::Components], run: clippy },
    Step { name: "native", about: "the fast native tests", needs: &[], run: fast_tests },
];

/// Tests that take more than about four seconds.
const SLOW_TESTS: &[&str] = &[];

fn fast_tests(build_env: &BuildEnv, test_counts: &mut TestCounts) -> Result<()> {
    let mut command = cargo_test(build_env);
    // Not the doctests, which are compiled again in every run.
    command.args(["--tests", "--"]).args(SLOW_TESTS.iter().flat_map(|name| ["--skip", name]));
    run_counting(&mut command, test_counts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;
    use std::path::Path;

    fn sources(folder: &Path) -> String {
        let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
        let texts = paths.map(|path| match path.extension() {
            _ if path.is_dir() => sources(&path),
            Some(extension) if extension == "rs" => fs::read_to_string(path).unwrap(),
            _ => String::new(),
        });
        texts.collect()
    }

    #[test]
    fn every_skipped_test_exists() {
        let root = BuildEnv::open().root;
        let sources = ["src", "crates", "tests"].map(|name| sources(&root.join(name))).concat();
        for name in SLOW_TESTS {
            assert!(sources.contains(&format!("fn {name}(")), "{name}");
        }
    }
}
