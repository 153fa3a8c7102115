//! Downloads Chrome and chromedriver from Google's Chrome for Testing into the tool cache.
//!
//! curl or wget makes the requests: they know the system's certificates and proxies, and a library
//! for HTTPS would slow the first build of every command.

#[cfg(all(test, target_os = "linux"))]
mod tests;

use super::archive;
use crate::browser::chrome::{self, Download, platform};
use crate::build_env::{find_on_path, is_snap, tools_folder};
use crate::child::run;
use crate::consent::Consent;
use crate::error::{TaskError, cannot};
use crate::files::{empty, lock, read, remove};
use crate::system_packages;
use serde_json::Value;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, io, thread};

/// The site with the indexes of all builds. `RAFTBANK_CHROME_MIRROR` names another.
const SITE: &str = "https://googlechromelabs.github.io/chrome-for-testing";

/// The seconds without progress after which a download is given up.
const STALL_LIMIT: &str = "30";

/// The seconds for which a rename is tried again.
const RENAME_LIMIT: u32 = 30;

#[derive(Debug, thiserror::Error)]
pub(super) enum DownloadError {
    #[error(transparent)]
    Task(#[from] TaskError),
    #[error("nothing was downloaded. To allow it, repeat the command with --yes")]
    Declined,
    #[error("a download needs curl or wget, and neither is on PATH. A snap does not work")]
    NoClient,
    #[error("{url} is no index of Chrome for Testing: {source}")]
    NoIndex { url: String, source: serde_json::Error },
    #[error("Chrome for Testing has no {} for {}", .0, platform())]
    NoBuild(String),
    #[error("{url} does not hold {}", program.display())]
    WrongArchive { url: String, program: PathBuf },
    #[error("the downloaded Chrome does not start: {0}")]
    DoesNotStart(String),
    #[error("{} does not tell its version. Start it by hand: it may lack a library", .0.display())]
    NoVersion(PathBuf),
}

/// Offers to download a driver, and also a browser with its libraries if there is none.
pub(super) fn offer(consent: Consent) -> Result<(), DownloadError> {
    offer_from(env::var("RAFTBANK_CHROME_MIRROR").as_deref().unwrap_or(SITE), consent)
}

fn offer_from(site: &str, consent: Consent) -> Result<(), DownloadError> {
    let site = site.trim_end_matches('/');
    let tools = tools_folder()?;
    let ask = |what: &str| {
        println!("The tests need {what}.");
        let question = format!("Download it from {site} into {}?", tools.display());
        if consent.allows(&question) { Ok(()) } else { Err(DownloadError::Declined) }
    };
    let found = chrome::find_browser()?;
    let browser = match &found {
        Some(browser) => browser.clone(),
        None => {
            ask("Chrome with its driver (about 200 MB)")?;
            install(Download::Browser, site, &tools)?
        }
    };
    offer_libraries(&browser, consent)?;
    if chrome::find_driver(Some(&browser))?.is_none() {
        if found.is_some() {
            ask(&format!("a driver for {}", browser.display()))?;
        }
        let milestone = chrome::milestone_of_browser(&browser);
        let milestone = milestone.ok_or(DownloadError::NoVersion(browser))?;
        install(Download::Driver { milestone }, site, &tools)?;
    }
    Ok(())
}

/// Offers the packages that the archive lists, if its browser does not start without them.
fn offer_libraries(browser: &Path, consent: Consent) -> Result<(), DownloadError> {
    let Some(error) = chrome::loader_error()? else { return Ok(()) };
    println!("Chrome is in the cache, but needs system libraries: {error}");
    // Without a list there is nothing to offer, and the loader's error is all that we know.
    let list = fs::read_to_string(browser.with_file_name("deb.deps")).unwrap_or_default();
    system_packages::offer_dependencies(&list, consent)?;
    chrome::loader_error()?.map_or(Ok(()), |error| Err(DownloadError::DoesNotStart(error)))
}

/// Downloads an archive, unpacks it in the tool cache, and returns its program.
fn install(download: Download, site: &str, tools: &Path) -> Result<PathBuf, DownloadError> {
    // Another command may be fetching the same archive.
    let home = tools.join(download.name());
    fs::create_dir_all(tools).map_err(cannot("create", tools))?;
    let _lock = lock(&home.with_extension("lock"))?;
    if let Some(program) = download.find_in(tools) {
        return Ok(program);
    }

    // The work is done in another folder, so that an interruption leaves no half of a browser.
    let work = home.with_extension("download");
    empty(&work)?;
    let url = archive_url(download, site, &work)?;
    println!("Fetching {url} into {} (once).", home.display());
    let packed = work.join("archive.zip");
    let unpacked = work.join("files");
    fetch(&url, &packed)?;
    archive::unpack(&packed, &unpacked)?;
    if !unpacked.join(download.program()).is_file() {
        return Err(DownloadError::WrongArchive { url, program: download.program() });
    }
    remove(&home)?;
    rename_patiently(&unpacked, &home).map_err(cannot("write", &home))?;
    remove(&work)?;
    Ok(home.join(download.program()))
}

/// Renames a folder. Windows denies that for as long as a virus scanner reads the new files in it.
fn rename_patiently(from: &Path, to: &Path) -> io::Result<()> {
    for _ in 0..RENAME_LIMIT {
        if fs::rename(from, to).is_ok() {
            return Ok(());
        }
        thread::sleep(Duration::from_secs(1));
    }
    fs::rename(from, to)
}

/// Looks up this machine's archive in the site's index, which it saves in the folder `work`.
fn archive_url(download: Download, site: &str, work: &Path) -> Result<String, DownloadError> {
    let (index, pointer) = match download {
        Download::Browser => {
            ("last-known-good-versions", "/channels/Stable/downloads/chrome".to_owned())
        }
        Download::Driver { milestone } => (
            "latest-versions-per-milestone",
            format!("/milestones/{milestone}/downloads/chromedriver"),
        ),
    };
    let url = format!("{site}/{index}-with-downloads.json");
    let file = work.join("index.json");
    fetch(&url, &file)?;
    let index: Value = serde_json::from_slice(&read(&file)?)
        .map_err(|source| DownloadError::NoIndex { url, source })?;
    let mut builds = index.pointer(&pointer).and_then(Value::as_array).into_iter().flatten();
    let build = builds.find(|build| build["platform"] == platform());
    let url = build.and_then(|build| build["url"].as_str());
    url.map(str::to_owned).ok_or_else(|| DownloadError::NoBuild(download.name()))
}

fn fetch(url: &str, file: &Path) -> Result<(), DownloadError> {
    // A snap may not write into a hidden folder, such as the cache.
    let find = |name| find_on_path(name).filter(|program| !is_snap(program));
    let mut client;
    if let Some(curl) = find("curl") {
        client = Command::new(curl);
        client.args(["--fail", "--location", "--progress-bar"]);
        client.args(["--connect-timeout", STALL_LIMIT, "--speed-time", STALL_LIMIT]);
    } else {
        client = Command::new(find("wget").ok_or(DownloadError::NoClient)?);
        client.args(["--no-verbose", "--tries=1", "--output-document=-", "--timeout", STALL_LIMIT]);
    }
    let output = File::create(file).map_err(cannot("create", file))?;
    Ok(run(client.args(["--", url]).stdin(Stdio::null()).stdout(output))?)
}
