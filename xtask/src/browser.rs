//! Finds the browsers and WebDriver servers that the browser tests need.

use crate::build_env::find_on_path;
use crate::error::{Result, TaskError};
use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

const NAMES: [&str; 5] =
    ["chromium", "google-chrome", "google-chrome-stable", "chrome", "chromium-browser"];

/// Install locations of Chrome on systems that do not put programs on PATH.
const USUAL_PLACES: [&str; 4] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    r"C:\Program Files (x86)\Google\Chrome\Application\chrome.exe",
];

const FIREFOX_ON_MACS: &str = "/Applications/Firefox.app/Contents/MacOS/firefox";

pub const CHROMIUM_ADVICE: &str = "Chromium or Chrome with a chromedriver of the same version \
    (https://googlechromelabs.github.io/chrome-for-testing), on PATH or named in the variables \
    CHROME and CHROMEDRIVER";

/// A browser and its driver.
pub struct Browser {
    pub chrome: PathBuf,
    pub driver: PathBuf,
}

impl Browser {
    /// Passes the paths of the browser and its driver to a child process.
    pub fn pass_to(&self, command: &mut Command) {
        command.env("CHROME", &self.chrome).env("CHROMEDRIVER", &self.driver);
    }
}

/// Whether Firefox is installed. Its driver finds it by itself, unless FIREFOX names it.
pub fn has_firefox() -> Result<bool> {
    let is_on_path = find_on_path("firefox").is_some() || find_on_path("firefox-esr").is_some();
    Ok(named("FIREFOX")?.is_some() || is_on_path || Path::new(FIREFOX_ON_MACS).is_file())
}

/// Finds Chromium or Chrome, and chromedriver.
pub fn find_chromium() -> Result<Option<Browser>> {
    let chrome = match named("CHROME")? {
        Some(chrome) => Some(chrome),
        None => NAMES
            .iter()
            .find_map(|name| find_on_path(name))
            .or_else(|| USUAL_PLACES.iter().map(PathBuf::from).find(|program| program.is_file())),
    };
    let driver = match named("CHROMEDRIVER")? {
        Some(driver) => Some(driver),
        None => find_on_path("chromedriver"),
    };
    Ok(chrome.zip(driver).map(|(chrome, driver)| Browser { chrome, driver }))
}

/// Returns the program that an environment variable names. A name that does not exist is an error:
/// falling back to another program would hide the mistake.
fn named(variable: &'static str) -> Result<Option<PathBuf>> {
    let Some(value) = env::var_os(variable).filter(|value| !value.is_empty()) else {
        return Ok(None);
    };
    let program = PathBuf::from(&value);
    if program.is_file() {
        return Ok(Some(program));
    }
    find_on_path(&value.to_string_lossy())
        .map(Some)
        .ok_or(TaskError::NoSuchProgram { variable, program })
}
