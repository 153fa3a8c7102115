//! Holds back the first Ctrl-C, so that a long command can print its result so far.
//!
//! A command catches it after reading its input, since a read from the terminal would go on
//! waiting. It then asks [`Interrupt::has_come`] between steps, prints what it has, and calls [`exit`].

use signal_hook::consts::SIGINT;
use signal_hook::{flag, low_level};
use std::io::{self, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::time::Duration;
use std::{process, thread};

/// The sentence that marks a result as incomplete.
pub(crate) const PARTIAL: &str = "Interrupted, so this result is partial.";

/// The status that shells report for a program that SIGINT ended.
const INTERRUPTED: i32 = 130;

/// Signals that come within this time count as one Ctrl-C. `timeout -s INT` sends two: to the program,
/// and to its process group.
const SAME_PRESS: Duration = Duration::from_millis(50);

/// A guard that records the first Ctrl-C. A second one, or one after the guard is dropped, ends the
/// program at once. A program therefore makes only one guard.
pub(crate) struct Interrupt {
    has_come: Arc<AtomicBool>,
    /// Whether the next Ctrl-C ends the program.
    is_fatal: Arc<AtomicBool>,
}

impl Interrupt {
    /// Starts to catch Ctrl-C. If the system refuses, Ctrl-C ends the program as usual.
    pub(crate) fn catch() -> Self {
        let has_come = Arc::new(AtomicBool::new(false));
        let is_fatal = Arc::new(AtomicBool::new(false));
        let guard = Self { has_come: has_come.clone(), is_fatal: is_fatal.clone() };
        let _ = flag::register(SIGINT, has_come.clone()).and_then(|_| {
            if cfg!(unix) {
                flag::register_conditional_default(SIGINT, is_fatal.clone())
            } else {
                flag::register_conditional_shutdown(SIGINT, INTERRUPTED, is_fatal.clone())
            }
        });

        // A thread of its own arms the second Ctrl-C, because the command may be stuck.
        thread::spawn(move || {
            while !has_come.load(SeqCst) && !is_fatal.load(SeqCst) {
                thread::sleep(SAME_PRESS);
            }
            thread::sleep(SAME_PRESS);
            is_fatal.store(true, SeqCst);
        });
        guard
    }

    pub(crate) fn has_come(&self) -> bool {
        self.has_come.load(SeqCst)
    }

    /// Stops catching Ctrl-C, and calls [`exit`] if it has come.
    pub(crate) fn finish(self) {
        self.is_fatal.store(true, SeqCst);
        if self.has_come() {
            exit();
        }
    }
}

impl Drop for Interrupt {
    fn drop(&mut self) {
        self.is_fatal.store(true, SeqCst);
    }
}

/// Ends the program as Ctrl-C would have, without running destructors. A shell reports 130.
pub(crate) fn exit() -> ! {
    let _ = io::stdout().flush();
    // A shell stops its loop or script only if the signal itself ended the program.
    if cfg!(unix) {
        let _ = low_level::emulate_default_handler(SIGINT);
    }
    process::exit(INTERRUPTED)
}
