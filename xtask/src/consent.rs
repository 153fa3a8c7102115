//! Asks the user before a command installs system packages or downloads a browser.

use crate::child::output_of;
use std::env;
use std::io::{self, BufRead, IsTerminal};
use std::process::Command;

/// The way in which a command gets the user's consent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Consent {
    Given,
    Ask,
    /// There is no terminal to ask on.
    Denied,
}

impl Consent {
    /// Root, CI and the flag `--yes`, which is `is_approved`, consent in advance.
    pub(crate) fn of_user(is_approved: bool) -> Self {
        Self::of(is_approved || is_ci() || is_root(), io::stdin().is_terminal())
    }

    fn of(is_given: bool, has_terminal: bool) -> Self {
        match (is_given, has_terminal) {
            (true, _) => Self::Given,
            (_, true) => Self::Ask,
            _ => Self::Denied,
        }
    }

    /// Whether the user agrees to what a question proposes.
    pub(crate) fn allows(self, question: &str) -> bool {
        match self {
            Self::Given => true,
            Self::Ask => {
                eprint!("{question} [y/N] ");
                is_yes(&mut io::stdin().lock())
            }
            Self::Denied => false,
        }
    }
}

/// Whether the variable `CI` says that nobody is watching.
pub(crate) fn is_ci() -> bool {
    env::var("CI").is_ok_and(|value| !["", "0", "false"].contains(&&*value))
}

pub(crate) fn is_root() -> bool {
    output_of(Command::new("id").arg("-u")).as_deref() == Some("0")
}

/// Reads an answer. Anything but a clear yes is a no.
fn is_yes(input: &mut impl BufRead) -> bool {
    let mut answer = String::new();
    input.read_line(&mut answer).is_ok() && ["y", "yes"].contains(&&*answer.trim().to_lowercase())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_consent_in_advance_installs_without_asking() {
        for has_terminal in [false, true] {
            assert!(Consent::of(true, has_terminal).allows("Install?"));
        }
        assert_eq!(Consent::of(false, true), Consent::Ask);
        assert!(!Consent::of(false, false).allows("Install?"));
    }

    #[test]
    fn only_a_clear_yes_is_consent() {
        for (answer, expected) in
            [("y\n", true), (" Yes\r\n", true), ("\n", false), ("n\n", false), ("", false)]
        {
            assert_eq!(is_yes(&mut answer.as_bytes()), expected, "{answer:?}");
        }
    }
}
