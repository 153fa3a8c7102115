//! Runs child processes, and counts the tests that they report.

use crate::error::{Result, TaskError};
use crate::process_tree::ProcessTree;
use crate::test_counts::TestCounts;
use std::io::{self, BufRead, BufReader, IsTerminal, Read, Write};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

/// Time between progress lines when the output is not a terminal.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(15);

/// Runs a program to completion, passing its output through.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().map_err(|error| cannot_start(command, error))?;
    check(command, status)
}

/// Like [`run`], but prints a progress line now and then if cargo cannot draw its progress bar. A
/// single crate can take a minute to build.
pub(crate) fn run_with_progress(command: &mut Command, what: &str) -> Result<()> {
    if io::stderr().is_terminal() {
        return run(command);
    }
    let (done, ended) = channel::<()>();
    thread::scope(|scope| {
        scope.spawn(move || {
            let start = Instant::now();
            while ended.recv_timeout(PROGRESS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                eprintln!("    Building {what}: {} s so far", start.elapsed().as_secs());
            }
        });
        let result = run(command);
        drop(done);
        result
    })
}

/// A process that runs in the background, and is killed when dropped. Its output is held back until
/// [`Self::wait`], because a terminal has room for only one progress bar.
pub(crate) struct Background {
    name: String,
    process: ProcessTree,
    lines: Receiver<String>,
}

impl Background {
    pub(crate) fn start(command: &mut Command) -> Result<Self> {
        let mut process = ProcessTree::start(command.stderr(Stdio::piped()))?;
        let lines = lines_of(process.root.stderr.take().expect("its errors are piped"), |_| {});
        Ok(Self { name: shown(command), process, lines })
    }

    pub(crate) fn has_ended(&mut self) -> bool {
        !matches!(self.process.root.try_wait(), Ok(None))
    }

    /// Waits for the process to exit. If it fails, prints the output that was held back.
    pub(crate) fn wait(mut self) -> Result<()> {
        let held_back: Vec<String> = self.lines.try_iter().collect();
        self.lines.iter().for_each(|line| eprintln!("{line}"));
        let failed = |source| TaskError::Spawn { command: self.name.clone(), source };
        let status = self.process.root.wait().map_err(failed)?;
        if status.success() {
            return Ok(());
        }
        held_back.iter().for_each(|line| eprintln!("{line}"));
        Err(TaskError::Exit { command: self.name, status })
    }
}

/// Reads a pipe in a thread, so that its writer never blocks, and a wait for a line can time out.
/// `on_arrival` sees each line at once.
pub(crate) fn lines_of(
    pipe: impl Read + Send + 'static,
    on_arrival: fn(&String),
) -> Receiver<String> {
    let (sender, receiver) = channel();
    let mut lines = BufReader::new(pipe).lines().map_while(Result::ok).inspect(on_arrival);
    thread::spawn(move || lines.try_for_each(|line| sender.send(line)));
    receiver
}

/// Like [`run`], and adds up the summary lines of test runners in its standard output.
pub(crate) fn run_counting(command: &mut Command, test_counts: &mut TestCounts) -> Result<()> {
    let spawned = command.stdout(Stdio::piped()).spawn();
    let mut child = spawned.map_err(|error| cannot_start(command, error))?;
    let mut lines = BufReader::new(child.stdout.take().expect("its standard output is piped"));
    let copied = copy_and_count(&mut lines, &mut io::stdout(), test_counts);
    let status = child.wait().map_err(|error| cannot_start(command, error))?;
    copied.map_err(|error| cannot_start(command, error))?;
    check(command, status)
}

/// Returns a program's standard output. Its errors pass through.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output = command.stderr(Stdio::inherit()).output();
    let output = output.map_err(|error| cannot_start(command, error))?;
    check(command, output.status)?;
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Returns a program's standard output, or `None` if it fails.
pub(crate) fn output_of(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn copy_and_count(
    from: &mut impl BufRead,
    to: &mut impl Write,
    test_counts: &mut TestCounts,
) -> io::Result<()> {
    let mut line = Vec::new();
    while from.read_until(b'\n', &mut line)? > 0 {
        to.write_all(&line)?;
        to.flush()?;
        if let Some(counted) = TestCounts::of_line(&String::from_utf8_lossy(&line)) {
            *test_counts += counted;
        }
        line.clear();
    }
    Ok(())
}

fn check(command: &Command, status: ExitStatus) -> Result<()> {
    if status.success() { Ok(()) } else { Err(TaskError::Exit { command: shown(command), status }) }
}

pub(crate) fn cannot_start(command: &Command, source: io::Error) -> TaskError {
    TaskError::Spawn { command: shown(command), source }
}

pub(crate) fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_background_process_reports_its_exit_status() {
        let start =
            |task| Background::start(Command::new(env!("CARGO")).arg(task)).expect("it starts");
        assert!(start("--version").wait().is_ok());
        assert!(start("no-such-task").wait().is_err());
    }

    #[test]
    fn output_goes_through_unchanged_and_is_counted() {
        let text = b"running 3 tests\ntest result: ok. 3 passed; 0 failed; 0 ignored\n\xff\nno end";
        let (mut copy, mut test_counts) = (Vec::new(), TestCounts::default());
        copy_and_count(&mut text.as_slice(), &mut copy, &mut test_counts)
            .expect("memory does not fail");
        assert_eq!(copy, text);
        assert_eq!(test_counts, TestCounts { passed: 3, failed: 0 });
    }
}
