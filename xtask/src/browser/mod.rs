//! Finds the browsers and WebDriver servers that the browser tests need.

pub(crate) mod chrome;

use crate::build_env::{find_on_path, is_snap};
use crate::error::{Result, TaskError};
use crate::files::absolute;
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

const FIREFOX_PLACES: [&str; 4] = [
    "firefox",
    "firefox-esr",
    "/Applications/Firefox.app/Contents/MacOS/firefox",
    r"C:\Program Files\Mozilla Firefox\firefox.exe",
];

pub(crate) const CHROMIUM_ADVICE: &str = "Chromium or Chrome with a chromedriver of the same version \
    (https://googlechromelabs.github.io/chrome-for-testing), on PATH or named in the variables \
    CHROME and CHROMEDRIVER. A snap does not work";

pub(crate) const FIREFOX_ADVICE: &str =
    "Firefox, on PATH or named in the variable FIREFOX. A snap does not work";

pub(crate) const ANY_ADVICE: &str = "Firefox, or Chrome with a chromedriver of the same version, on PATH \
    or named in the variables FIREFOX, CHROME and CHROMEDRIVER. A snap does not work";

pub(crate) const LIBRARIES_ADVICE: &str = "the system libraries of the downloaded Chrome, which the file \
    deb.deps beside it lists. On Debian and Ubuntu, repeat the command with --yes";

/// A browser in which tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Browser {
    Chromium,
    Firefox,
    WebKit,
}

impl Browser {
    /// Returns the browser for the tests that need only one. If only one of `CHROME` and `FIREFOX` is
    /// set, that decides. Otherwise it is Chromium if its driver is there too, or else Firefox, whose
    /// driver cargo can install. With neither, Chromium is to be installed.
    pub(crate) fn preferred() -> Result<Self> {
        let is_firefox = match (named_in("CHROME")?, named_in("FIREFOX")?) {
            (Some(_), None) => false,
            (None, Some(_)) => true,
            _ => !Self::Chromium.is_installed()? && Self::Firefox.is_installed()?,
        };
        Ok(if is_firefox { Self::Firefox } else { Self::Chromium })
    }

    /// Returns the start of the names of this browser's end-to-end tests.
    pub(crate) fn prefix(self) -> &'static str {
        match self {
            Self::Chromium => "chromium::",
            Self::Firefox => "firefox::",
            Self::WebKit => "webkit::",
        }
    }

    pub(crate) fn is_installed(self) -> Result<bool> {
        let lacks_libraries = self == Self::Chromium && chrome::loader_error()?.is_some();
        Ok(!lacks_libraries && self.programs()?.iter().all(|(_, program)| program.is_some()))
    }

    /// Passes the paths of the browser and its driver to a child process.
    pub(crate) fn pass_to(self, command: &mut Command) -> Result<()> {
        for (variable, program) in self.programs()? {
            command.envs(program.map(|program| (variable, program)));
        }
        Ok(())
    }

    /// Returns the browser's path, if it is installed. For WebKit, that is its driver's.
    pub(crate) fn program(self) -> Result<Option<PathBuf>> {
        Ok(match self {
            Self::Chromium => chrome::find_browser()?,
            Self::Firefox => named_in("FIREFOX")?.or_else(|| installed(&FIREFOX_PLACES)),
            Self::WebKit => named_in("WEBKITDRIVER")?.or_else(|| installed(&["WebKitWebDriver"])),
        })
    }

    /// Returns each program that must be installed: its variable, and its path if it is there.
    fn programs(self) -> Result<Vec<(&'static str, Option<PathBuf>)>> {
        let program = self.program()?;
        Ok(match self {
            Self::Chromium => {
                let driver = chrome::find_driver(program.as_deref())?;
                vec![("CHROME", program), ("CHROMEDRIVER", driver)]
            }
            Self::Firefox => vec![("FIREFOX", program)],
            Self::WebKit => vec![("WEBKITDRIVER", program)],
        })
    }
}

/// Returns the program that an environment variable names. A wrong name is an error: falling back to
/// another program would hide the mistake.
fn named_in(variable: &'static str) -> Result<Option<PathBuf>> {
    let Some(name) = env::var(variable).ok().filter(|name| !name.is_empty()) else {
        return Ok(None);
    };
    let program = locate(&name).ok_or(TaskError::NoSuchProgram { variable, program: name.into() });
    absolute(&program?).map(Some)
}

/// Returns the first usable program in these places.
fn installed(places: &[&str]) -> Option<PathBuf> {
    places.iter().filter_map(|place| locate(place)).find(|program| !is_snap(program))
}

/// Finds a program by its path, or by its name on PATH.
fn locate(place: &str) -> Option<PathBuf> {
    let path = Path::new(place);
    if path.components().count() > 1 && path.is_file() {
        Some(path.into())
    } else {
        find_on_path(place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn a_script_that_starts_a_snap_is_passed_over() {
        let folder = tempfile::tempdir().unwrap();
        let [snap, real] = ["snap", "real"].map(|name| folder.path().join(name));
        fs::write(&snap, "#!/bin/sh\nexec /snap/bin/firefox \"$@\"\n").unwrap();
        fs::write(&real, "#!/bin/sh\nexec /usr/lib/firefox/firefox \"$@\"\n").unwrap();
        let places = [snap.to_str().unwrap(), real.to_str().unwrap()];
        assert_eq!(installed(&places), Some(real.clone()));
    }
}
