//! Finds the browsers and WebDriver servers that the browser tests need.

use crate::build_env::find_on_path;
use crate::error::{Result, TaskError};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// The names of Chromium on PATH, and its places on systems that do not put programs there.
const CHROMIUM_PLACES: [&str; 9] = [
    "chromium",
    "google-chrome",
    "google-chrome-stable",
    "chrome",
    "chromium-browser",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    r"C:\Program Files (x86)\Google\Chrome\Application\chrome.exe",
];

const FIREFOX_PLACES: [&str; 4] = [
    "firefox",
    "firefox-esr",
    "/Applications/Firefox.app/Contents/MacOS/firefox",
    r"C:\Program Files\Mozilla Firefox\firefox.exe",
];

pub const CHROMIUM_ADVICE: &str = "Chromium or Chrome with a chromedriver of the same version \
    (https://googlechromelabs.github.io/chrome-for-testing), on PATH or named in the variables \
    CHROME and CHROMEDRIVER. A snap does not work";

pub const FIREFOX_ADVICE: &str =
    "Firefox, on PATH or named in the variable FIREFOX. A snap does not work";

pub const ANY_ADVICE: &str = "Firefox, or Chrome with a chromedriver of the same version, on PATH \
    or named in the variables FIREFOX, CHROME and CHROMEDRIVER. A snap does not work";

/// A browser in which tests run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Browser {
    Chromium,
    Firefox,
    WebKit,
}

impl Browser {
    /// Returns the browser for the tests that need only one: Chromium if its driver is there too,
    /// and otherwise Firefox, whose driver cargo can install. With neither, Chromium is to be installed.
    pub fn preferred() -> Result<Self> {
        let has_only_firefox = !Self::Chromium.is_installed()? && Self::Firefox.is_installed()?;
        Ok(if has_only_firefox { Self::Firefox } else { Self::Chromium })
    }

    /// Returns the start of the names of this browser's end-to-end tests.
    pub fn prefix(self) -> &'static str {
        match self {
            Self::Chromium => "chromium::",
            Self::Firefox => "firefox::",
            Self::WebKit => "webkit::",
        }
    }

    pub fn is_installed(self) -> Result<bool> {
        Ok(self.programs()?.iter().all(|(_, program)| program.is_some()))
    }

    /// Passes the paths of the browser and its driver to a child process.
    pub fn pass_to(self, command: &mut Command) -> Result<()> {
        for (variable, program) in self.programs()? {
            command.envs(program.map(|program| (variable, program)));
        }
        Ok(())
    }

    /// Returns each program that must be installed: its variable, and its path if it is there.
    pub fn programs(self) -> Result<Vec<(&'static str, Option<PathBuf>)>> {
        let wanted: &[(&str, &[&str])] = match self {
            Self::Chromium => &[("CHROME", &CHROMIUM_PLACES), ("CHROMEDRIVER", &["chromedriver"])],
            Self::Firefox => &[("FIREFOX", &FIREFOX_PLACES)],
            Self::WebKit => &[("WEBKITDRIVER", &["WebKitWebDriver"])],
        };
        wanted.iter().map(|&(variable, places)| Ok((variable, find(variable, places)?))).collect()
    }
}

/// Returns the program that an environment variable names, or else the first in these places. A
/// wrong name in the variable is an error: falling back to another program would hide the mistake.
fn find(variable: &'static str, places: &[&str]) -> Result<Option<PathBuf>> {
    let locate = |place: &str| {
        let path = Path::new(place);
        if path.components().count() > 1 && path.is_file() {
            Some(path.into())
        } else {
            find_on_path(place)
        }
    };
    match env::var(variable) {
        Ok(name) if !name.is_empty() => locate(&name)
            .map(Some)
            .ok_or(TaskError::NoSuchProgram { variable, program: name.into() }),
        _ => Ok(places.iter().filter_map(|place| locate(place)).find(|program| !is_snap(program))),
    }
}

/// Whether a program is a snap, or Ubuntu's script that starts one. A snap cannot read a profile in
/// the temporary folder, and its driver then hangs.
fn is_snap(program: &Path) -> bool {
    let is_short = fs::metadata(program).is_ok_and(|file| file.len() < 100_000);
    let starts_snap = || fs::read_to_string(program).is_ok_and(|text| text.contains("/snap/bin/"));
    program.starts_with("/snap") || is_short && starts_snap()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_that_starts_a_snap_is_passed_over() {
        let folder = tempfile::tempdir().unwrap();
        let [snap, real] = ["snap", "real"].map(|name| folder.path().join(name));
        fs::write(&snap, "#!/bin/sh\nexec /snap/bin/firefox \"$@\"\n").unwrap();
        fs::write(&real, "#!/bin/sh\nexec /usr/lib/firefox/firefox \"$@\"\n").unwrap();
        let places = [snap.to_str().unwrap(), real.to_str().unwrap()];
        assert_eq!(find("RAFTBANK_NO_SUCH_VARIABLE", &places).unwrap(), Some(real.clone()));
    }
}
