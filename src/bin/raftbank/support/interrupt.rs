//! Holds back the first Ctrl-C, so that a long command can print its result so far.
//!
//! A command catches it after reading its input, since a read from the terminal would go on
//! waiting. It then asks [`Interrupt::has_come`] between steps, prints what it has, and calls [`exit`].

use signal_hook::consts::SIGINT;
use signal_hook::{flag, low_level};
use std::io::{self, Write};
use std::process;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};

/// The sentence that marks a result as incomplete.
pub const PARTIAL: &str = "Interrupted, so this result is partial.";

/// What shells report for a program that SIGINT ended.
const INTERRUPTED: i32 = 130;

/// A guard that records the first Ctrl-C. A second one, or one after the guard is dropped, ends the
/// program at once. A program therefore makes only one guard.
pub struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    /// Starts to catch Ctrl-C. If the system refuses, Ctrl-C ends the program as usual.
    pub fn catch() -> Self {
        let has_come = Arc::new(AtomicBool::new(false));
        // The order matters: the first handler ends the program only if the flag is set already,
        // and the second sets it.
        let first = if cfg!(unix) {
            flag::register_conditional_default(SIGINT, has_come.clone())
        } else {
            flag::register_conditional_shutdown(SIGINT, INTERRUPTED, has_come.clone())
        };
        let _ = first.and_then(|_| flag::register(SIGINT, has_come.clone()));
        Self(has_come)
    }

    pub fn has_come(&self) -> bool {
        self.0.load(SeqCst)
    }

    /// Stops catching Ctrl-C, and calls [`exit`] if it has come.
    pub fn finish(self) {
        if self.0.swap(true, SeqCst) {
            exit();
        }
    }
}

impl Drop for Interrupt {
    fn drop(&mut self) {
        self.0.store(true, SeqCst);
    }
}

/// Ends the program as Ctrl-C would have, without running destructors. A shell reports 130.
pub fn exit() -> ! {
    let _ = io::stdout().flush();
    // A shell stops its loop or script only if the signal itself ended the program.
    if cfg!(unix) {
        let _ = low_level::emulate_default_handler(SIGINT);
    }
    process::exit(INTERRUPTED)
}
