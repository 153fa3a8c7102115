//! Running other programs, and listening to those that count tests.

use crate::test_counts::TestCounts;
use std::io::{self, BufRead, BufReader, IsTerminal, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

/// How often something that takes long says that it goes on, where no bar can move.
const SIGN_INTERVAL: Duration = Duration::from_secs(15);

/// Runs a program to its end; what it prints goes straight through.
pub fn run(command: &mut Command) -> Result<(), String> {
    let status = command.status().map_err(|error| cannot_start(command, &error))?;
    check(command, status)
}

/// Like [`run`], for cargo's builds: where it draws no bar, a line tells now and then that it goes
/// on, since one crate may take a minute.
pub fn run_with_signs_of_life(command: &mut Command, what: &str) -> Result<(), String> {
    if io::stderr().is_terminal() {
        return run(command);
    }
    let (done, ended) = channel::<()>();
    thread::scope(|scope| {
        scope.spawn(move || {
            let start = Instant::now();
            while ended.recv_timeout(SIGN_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                eprintln!("    Building {what}: {} s so far", start.elapsed().as_secs());
            }
        });
        let result = run(command);
        drop(done);
        result
    })
}

/// A program that runs beside others. It is silent until somebody waits for it, since a terminal
/// has room for one bar; if it is dropped before, it ends.
pub struct Background {
    name: String,
    child: Child,
    is_heard: Arc<AtomicBool>,
    lines: Option<JoinHandle<Vec<String>>>,
}

impl Background {
    pub fn start(command: &mut Command) -> Result<Self, String> {
        let spawned = command.stderr(Stdio::piped()).spawn();
        let mut child = spawned.map_err(|error| cannot_start(command, &error))?;
        let lines = BufReader::new(child.stderr.take().expect("its errors are piped")).lines();
        let is_heard = Arc::new(AtomicBool::new(false));
        let heard = is_heard.clone();
        let lines = thread::spawn(move || {
            let mut silent = Vec::new();
            for line in lines.map_while(Result::ok) {
                if heard.load(Ordering::SeqCst) {
                    eprintln!("{line}");
                } else {
                    silent.push(line);
                }
            }
            silent
        });
        Ok(Self { name: shown(command), child, is_heard, lines: Some(lines) })
    }

    /// Waits for its end, and passes on what it says meanwhile. If it fails, it has said why.
    pub fn wait(mut self) -> Result<(), String> {
        self.is_heard.store(true, Ordering::SeqCst);
        let status = self.child.wait().map_err(|error| format!("lost `{}`: {error}", self.name))?;
        let silent =
            self.lines.take().map_or_else(Vec::new, |lines| lines.join().unwrap_or_default());
        if status.success() {
            return Ok(());
        }
        silent.iter().for_each(|line| eprintln!("{line}"));
        Err(format!("`{}` ended with {status}", self.name))
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // One that has ended by itself needs no ending.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Like [`run`], and adds up the summary lines of test runners in its standard output.
pub fn run_counting(command: &mut Command, test_counts: &mut TestCounts) -> Result<(), String> {
    let spawned = command.stdout(Stdio::piped()).spawn();
    let mut child = spawned.map_err(|error| cannot_start(command, &error))?;
    let mut lines = BufReader::new(child.stdout.take().expect("its standard output is piped"));
    let copied = copy_and_count(&mut lines, &mut io::stdout(), test_counts);
    let status = child.wait().map_err(|error| cannot_start(command, &error))?;
    copied.map_err(|error| format!("lost the output of `{}`: {error}", shown(command)))?;
    check(command, status)
}

/// What a program prints, if it ends well.
pub fn output_of(command: &mut Command) -> Option<String> {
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

fn check(command: &Command, status: ExitStatus) -> Result<(), String> {
    if status.success() { Ok(()) } else { Err(format!("`{}` ended with {status}", shown(command))) }
}

fn cannot_start(command: &Command, error: &io::Error) -> String {
    format!("could not run `{}`: {error}", shown(command))
}

fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_runs_in_the_background_succeeds_or_fails_as_it_does_alone() {
        let start =
            |task| Background::start(Command::new(env!("CARGO")).arg(task)).expect("it starts");
        assert_eq!(start("--version").wait(), Ok(()));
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
