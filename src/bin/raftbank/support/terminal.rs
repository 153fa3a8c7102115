//! All output of the program. What it prints may quote users' files, so control characters are escaped.

#![expect(clippy::disallowed_types, reason = "progress is shown by the user's clock")]

use std::fs::File;
use std::io::{self, ErrorKind, Write};
use std::time::{Duration, Instant};

/// The status that shells report for a program that SIGPIPE ended.
const BROKEN_PIPE: i32 = 141;

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

/// Like `println!`, but ends the program quietly if nobody reads any more, as after `| head`.
macro_rules! outln {
    ($($format:tt)*) => { $crate::support::terminal::print(&(format!($($format)*) + "\n")) };
}

/// Like `eprintln!`, but never panics.
macro_rules! errln {
    ($($format:tt)*) => { $crate::support::terminal::print_error(&format!($($format)*)) };
}

pub(crate) use {errln, outln};

pub(crate) fn print(text: &str) {
    if !try_print(text) {
        std::process::exit(BROKEN_PIPE);
    }
}

/// Prints to standard output. Returns false if the pipe is closed, so that the caller can still
/// return its exit code.
pub(crate) fn try_print(text: &str) -> bool {
    match io::stdout().write_all(escape(text).as_bytes()) {
        Ok(()) => true,
        Err(error) if error.kind() == ErrorKind::BrokenPipe => false,
        Err(error) => {
            errln!("cannot write the output: {error}");
            std::process::exit(2);
        }
    }
}

/// Whether standard output goes to a file that is still empty.
pub(crate) fn begins_file() -> bool {
    #[cfg(unix)]
    let output = std::os::fd::AsFd::as_fd(&io::stdout()).try_clone_to_owned();
    #[cfg(windows)]
    let output = std::os::windows::io::AsHandle::as_handle(&io::stdout()).try_clone_to_owned();
    let metadata = output.and_then(|output| File::from(output).metadata());
    metadata.is_ok_and(|metadata| metadata.is_file() && metadata.len() == 0)
}

pub(crate) fn print_error(line: &str) {
    // There is nowhere left to report a failure.
    let _ = writeln!(io::stderr(), "{}", escape(line));
}

/// Escapes as JSON does, so that output in JSON keeps its meaning.
fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        // These characters change the direction of text, and could make a line read differently.
        let reorders = matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
        if reorders || (letter.is_control() && !matches!(letter, '\n' | '\t')) {
            escaped += &format!("\\u{:04x}", u32::from(letter));
        } else {
            escaped.push(letter);
        }
    }
    escaped
}

/// Reports the progress of a long task on standard error. A short task prints nothing.
pub(crate) struct Progress {
    task: &'static str,
    shown_at: Instant,
}

impl Progress {
    pub(crate) fn start(task: &'static str) -> Self {
        Self { task, shown_at: Instant::now() }
    }

    /// `done` goes from 0 to 1.
    pub(crate) fn update(&mut self, done: f64) {
        if self.shown_at.elapsed() >= PROGRESS_INTERVAL {
            self.shown_at = Instant::now();
            errln!("{}: {:.0}%", self.task, done * 100.0);
        }
    }
}
