//! Finds Chrome or Chromium, and a chromedriver of the same version.

use super::{installed, named_in};
use crate::build_env::tools_folder;
use crate::child::output_of;
use crate::error::Result;
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The names of Chromium on PATH, and its places on systems that do not put programs there.
const PLACES: [&str; 9] = [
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

/// Returns the browser that `CHROME` names, or else an installed one, or else the downloaded one.
pub(crate) fn find_browser() -> Result<Option<PathBuf>> {
    let downloaded = Download::Browser.find_in(&tools_folder()?);
    Ok(named_in("CHROME")?.or_else(|| installed(&PLACES)).or(downloaded))
}

/// Returns the driver that `CHROMEDRIVER` names, or else one that can drive this browser.
pub(crate) fn find_driver(browser: Option<&Path>) -> Result<Option<PathBuf>> {
    if let Some(driver) = named_in("CHROMEDRIVER")? {
        return Ok(Some(driver));
    }
    let on_path = installed(&["chromedriver"]);
    let Some(milestone) = browser.and_then(milestone_of_browser) else { return Ok(on_path) };
    // Chrome updates itself, and the driver on PATH does not.
    let on_path = on_path.filter(|driver| printed_milestone(driver) == Some(milestone));
    Ok(on_path.or(Download::Driver { milestone }.find_in(&tools_folder()?)))
}

/// Returns the loader's error if the browser is the downloaded one, and does not start. The archive
/// for Linux relies on system libraries, which a machine without a desktop lacks.
pub(crate) fn loader_error() -> Result<Option<String>> {
    let downloaded = Download::Browser.find_in(&tools_folder()?).filter(|_| OS == "linux");
    let browser = find_browser()?.filter(|browser| Some(browser) == downloaded.as_ref());
    Ok(browser.and_then(|browser| match Command::new(browser).arg("--version").output() {
        Ok(output) if output.status.success() => None,
        Ok(output) => Some(String::from_utf8_lossy(&output.stderr).trim().to_owned()),
        Err(error) => Some(error.to_string()),
    }))
}

/// Returns a browser's milestone: the first number of its version, which its driver must share.
pub(crate) fn milestone_of_browser(browser: &Path) -> Option<u32> {
    if !cfg!(windows) {
        return printed_milestone(browser);
    }
    // Here `--version` would open a window. In a variable, the path needs no quoting.
    let script = "(Get-Item -LiteralPath $env:CHROME).VersionInfo.ProductVersion";
    let mut powershell = Command::new("powershell");
    powershell.args(["-NoProfile", "-Command", script]).env("CHROME", browser);
    milestone_in(&output_of(powershell.stdin(Stdio::null()))?)
}

fn printed_milestone(program: &Path) -> Option<u32> {
    milestone_in(&output_of(Command::new(program).arg("--version").stdin(Stdio::null()))?)
}

fn milestone_in(version: &str) -> Option<u32> {
    version.split_whitespace().find_map(|word| word.split_once('.')?.0.parse().ok())
}

/// An archive of Chrome for Testing, the builds that Google publishes for automated tests.
#[derive(Clone, Copy)]
pub(crate) enum Download {
    /// The current stable browser.
    Browser,
    Driver {
        milestone: u32,
    },
}

impl Download {
    /// Returns the name of the folder in the tool cache into which the archive is unpacked.
    pub(crate) fn name(self) -> String {
        match self {
            Self::Browser => "chrome".to_owned(),
            Self::Driver { milestone } => format!("chromedriver-{milestone}"),
        }
    }

    /// Returns the path of the program within the archive.
    pub(crate) fn program(self) -> PathBuf {
        const MACOS_APP: &str = "Google Chrome for Testing";
        let (product, file) = match self {
            Self::Browser if OS == "macos" => {
                ("chrome", format!("{MACOS_APP}.app/Contents/MacOS/{MACOS_APP}"))
            }
            Self::Browser => ("chrome", format!("chrome{EXE_SUFFIX}")),
            Self::Driver { .. } => ("chromedriver", format!("chromedriver{EXE_SUFFIX}")),
        };
        Path::new(&format!("{product}-{}", platform())).join(file)
    }

    /// Returns the program, if it has been downloaded into this tool cache.
    pub(crate) fn find_in(self, tools: &Path) -> Option<PathBuf> {
        Some(tools.join(self.name()).join(self.program())).filter(|program| program.is_file())
    }
}

/// Returns this machine's name in Chrome for Testing. Only its index knows whether a build exists.
pub(crate) fn platform() -> String {
    match (OS, ARCH) {
        ("linux", "x86_64") => "linux64".to_owned(),
        ("linux", "aarch64") => "linux-arm64".to_owned(),
        ("macos", "x86_64") => "mac-x64".to_owned(),
        ("macos", "aarch64") => "mac-arm64".to_owned(),
        ("windows", "x86") => "win32".to_owned(),
        // Windows on Arm emulates it.
        ("windows", _) => "win64".to_owned(),
        _ => format!("{OS}-{ARCH}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_milestone_is_the_first_number_of_the_version() {
        for (version, milestone) in [
            ("Chromium 156.0.8078.73 built on Debian 12.9 (bookworm)", Some(156)),
            ("Google Chrome for Testing 131.0.6778.85", Some(131)),
            ("ChromeDriver 99.0.4844.51 (d537ec02-refs/branch-heads/4844@{#875})", Some(99)),
            ("140.0.7339.80", Some(140)),
            ("Opening in existing browser session.", None),
            ("", None),
        ] {
            assert_eq!(milestone_in(version), milestone, "{version}");
        }
    }
}
