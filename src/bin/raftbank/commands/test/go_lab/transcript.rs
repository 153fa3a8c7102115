//! Splits the output of `go test -v` into tests while they run.
//!
//! Go marks the start and the verdict of each test with a line. The *recorder* is a Go file that
//! Raftbank adds to `labrpc`, the lab's simulated network. It writes each network's RPCs to a file,
//! a *recording*, and prints the file's name in a line that begins with `RAFTBANK`.

use std::collections::VecDeque;
use std::io::{self, BufRead, Read};
use std::path::{Path, PathBuf};

/// A longer line is split.
const MAX_LINE_BYTES: u64 = 64 << 10;

/// Only this much of the end of a test's output is kept.
const MAX_OUTPUT_BYTES: usize = 8 << 20;

/// Go's reason for ending the process begins like this, and every goroutine's stack may follow.
const DUMPS: [&str; 2] = ["panic: ", "fatal error: "];

/// The markers with which Go ends a test. A parallel test pauses at once. That counts as skipped,
/// and the test is counted when it continues.
const VERDICTS: [(&str, Ending); 4] = [
    ("--- PASS: ", Ending::Passed),
    ("--- FAIL: ", Ending::Failed),
    ("--- SKIP: ", Ending::Skipped),
    ("=== PAUSE ", Ending::Skipped),
];

/// One run of a top-level test.
#[derive(Debug, Default)]
pub(super) struct Test {
    pub name: String,
    pub ending: Ending,
    /// A recording for each `labrpc` network that the test created.
    pub recordings: Vec<PathBuf>,
    output: VecDeque<u8>,
    /// The size of the dump with which the process has ended.
    dump_bytes: Option<usize>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Ending {
    Passed,
    Skipped,
    Failed,
    /// The test has no verdict. While the output is being read, that means that it is still
    /// running. Afterwards, it means that the process ended first, as after a panic or `log.Fatal`.
    #[default]
    Aborted,
}

impl Test {
    pub(super) fn output(&mut self) -> String {
        String::from_utf8_lossy(self.output.make_contiguous()).into_owned()
    }

    fn is_running(&self) -> bool {
        !self.name.is_empty() && self.ending == Ending::Aborted
    }

    /// Adds a line to the output, and drops the oldest bytes beyond the limit.
    fn push(&mut self, text: &str) {
        // Of a dump, the start is kept, because it has the reason.
        let begins_dump = DUMPS.iter().any(|words| text.starts_with(words));
        if begins_dump || self.dump_bytes.is_some() {
            *self.dump_bytes.get_or_insert(0) += text.len();
        }
        if self.dump_bytes > Some(MAX_OUTPUT_BYTES / 2) {
            return;
        }
        self.output.extend(text.as_bytes());
        self.output.drain(..self.output.len().saturating_sub(MAX_OUTPUT_BYTES));
    }
}

/// Passes each test to `finished` when the next one starts, because a panic follows its test's
/// verdict. The last test is passed at the end of the input, and a skipped one not at all. Returns
/// the output after the last test's verdict, or all of it if no test started, as after a build
/// error.
pub(super) fn split(
    mut input: impl BufRead,
    folder: &Path,
    mut finished: impl FnMut(Test),
) -> io::Result<String> {
    let mut test = Test::default();
    // This one only collects the output that belongs to no running test.
    let mut outside = Test::default();
    let mut bytes = Vec::new();
    let mut finish = |test: Test| {
        if !test.name.is_empty() && test.ending != Ending::Skipped {
            finished(test);
        }
    };
    while input.by_ref().take(MAX_LINE_BYTES).read_until(b'\n', &mut bytes)? > 0 {
        let line = String::from_utf8_lossy_owned(std::mem::take(&mut bytes));
        // A student's line may lack its line feed, so a marker can be anywhere.
        let after = |marker: &str| line.split_once(marker)?.1.split_whitespace().next();
        if let Some((_, error)) = line.split_once("RAFTBANK CANNOT RECORD ") {
            return Err(io::Error::other(error.trim_end()));
        }
        if let Some(file) = after("RAFTBANK RECORDING ").filter(|file| file.parse::<u64>().is_ok())
        {
            test.recordings.push(folder.join(file));
            continue;
        }

        // A top-level test that starts or continues ends the one before it. A subtest has a slash
        // in its name, and belongs to its parent.
        let started = after("=== RUN   ").or(after("=== CONT  ").filter(|name| *name != test.name));
        if let Some(name) = started.filter(|name| !name.contains('/') && !test.is_running()) {
            finish(std::mem::replace(&mut test, Test { name: name.to_owned(), ..Test::default() }));
            outside.output.clear();
        }
        test.push(&line);
        if !test.is_running() {
            outside.push(&line);
        }
        let verdict = VERDICTS.iter().find(|(marker, _)| after(marker) == Some(&test.name));
        test.ending = verdict.map_or(test.ending, |(_, ending)| *ending);
    }
    finish(test);
    Ok(outside.output())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_dump_does_not_displace_its_reason() {
        let dump = "goroutine 7 [select]:\n".repeat(MAX_OUTPUT_BYTES / 20);
        let text = format!("=== RUN   TestA\npanic: test timed out after 8s\n{dump}");
        let mut output = String::new();
        split(text.as_bytes(), Path::new("d"), |mut test| output = test.output()).unwrap();
        assert!(output.contains("timed out"));
    }

    #[test]
    fn tests_are_split_at_top_level_markers() {
        let text = "=== RUN   TestP\n=== PAUSE TestP\n=== RUN   TestA\nRAFTBANK RECORDING 7\n\
            === RUN   TestA/part\nRAFTBANK RECORDING ../x\nterm 3--- FAIL: TestA (1s)\n\
            --- PASS: TestA/part (0s)\n=== RUN   TestS\n--- SKIP: TestS (0s)\n=== CONT  TestP\n\
            --- PASS: TestP (0s)\n=== RUN   TestA\npanic: no\n";
        let mut tests = Vec::new();
        let describe =
            |test: Test| format!("{} {:?} {:?}", test.name, test.ending, test.recordings);
        split(text.as_bytes(), Path::new("d"), |test| tests.push(describe(test))).unwrap();
        assert_eq!(tests, [r#"TestA Failed ["d/7"]"#, "TestP Passed []", "TestA Aborted []"]);
    }
}
