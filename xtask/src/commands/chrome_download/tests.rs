//! Tests the downloads against a stand-in for Chrome for Testing on loopback.

use super::*;
use crate::bare_machine::{install_stand_in, on_bare_machine, script_printing};
use crate::browser::Browser;
use crate::child::output;
use raftbank_host::{Server, Site};
use serde_json::json;
use std::io::{Cursor, Write};
use std::thread;
use tempfile::TempDir;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const BROWSERS: &str = "last-known-good-versions-with-downloads.json";
const DRIVERS: &str = "latest-versions-per-milestone-with-downloads.json";

/// A site whose stable browser is 150, with drivers for 149 and 150.
struct StandIn {
    folder: TempDir,
    server: Server,
}

impl StandIn {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let server = Server::local(Site::folder(folder.path())).unwrap();
        let write =
            |name: &str, content: &[u8]| fs::write(folder.path().join(name), content).unwrap();
        let publish = |product: &str, milestone: u32| {
            let name = format!("{product}-{milestone}.zip");
            write(&name, &archive(product, milestone));
            json!({ "downloads": { product: [
                { "platform": "win32", "url": format!("{}other.zip", server.address()) },
                { "platform": platform(), "url": format!("{}{name}", server.address()) },
            ] } })
        };
        let browsers = json!({ "channels": { "Stable": publish("chrome", 150) } });
        write(BROWSERS, browsers.to_string().as_bytes());
        let drivers =
            json!({ "149": publish("chromedriver", 149), "150": publish("chromedriver", 150) });
        write(DRIVERS, json!({ "milestones": drivers }).to_string().as_bytes());
        Self { folder, server }
    }

    fn offer(&self, consent: Consent) -> Result<(), DownloadError> {
        offer_from(self.server.address(), consent)
    }
}

/// Returns an archive whose program is behind a link, as the libraries of Chrome for macOS are.
fn archive(product: &str, milestone: u32) -> Vec<u8> {
    let folder = format!("{product}-{}", platform());
    let options = SimpleFileOptions::default().unix_permissions(0o755);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    zip.add_symlink(format!("{folder}/{product}"), "Current/program", options).unwrap();
    zip.add_symlink(format!("{folder}/Current"), "1.0", options).unwrap();
    zip.start_file(format!("{folder}/1.0/program"), options).unwrap();
    zip.write_all(script_printing(&format!("{product} {milestone}.0")).as_bytes()).unwrap();
    zip.finish().unwrap().into_inner()
}

/// Returns the versions of the browser and the driver that a test would be given.
fn versions() -> Vec<String> {
    let mut test = Command::new("test");
    Browser::Chromium.pass_to(&mut test).unwrap();
    let programs = test.get_envs().filter_map(|(_, program)| program);
    programs.map(|program| output(&mut Command::new(program)).unwrap()).collect()
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn a_machine_without_a_browser_gets_both_programs_but_only_with_consent() {
    on_bare_machine(&[], || {
        let site = StandIn::start();
        assert!(matches!(site.offer(Consent::Denied), Err(DownloadError::Declined)));
        assert!(!tools_folder().unwrap().exists());

        thread::scope(|scope| {
            let address = site.server.address();
            scope.spawn(|| offer_from(address, Consent::Given).unwrap());
            site.offer(Consent::Given).unwrap();
        });
        assert_eq!(versions(), ["chrome 150.0", "chromedriver 150.0"]);
    });
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn an_installed_browser_gets_the_driver_of_its_version_after_each_update() {
    on_bare_machine(&[], || {
        let site = StandIn::start();
        install_stand_in("chromedriver", "ChromeDriver 120.0");
        for milestone in [149, 150] {
            let browser = format!("Google Chrome {milestone}.0");
            install_stand_in("google-chrome", &browser);
            assert!(!Browser::Chromium.is_installed().unwrap());
            site.offer(Consent::Given).unwrap();
            assert_eq!(versions(), [browser, format!("chromedriver {milestone}.0")]);
        }
        assert_eq!(Download::Browser.find_in(&tools_folder().unwrap()), None);

        install_stand_in("google-chrome", "Google Chrome 99.0");
        let error = site.offer(Consent::Given).unwrap_err().to_string();
        assert!(error.contains("has no chromedriver-99 for linux"), "{error}");
    });
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn a_failed_download_names_its_cause_and_does_not_spoil_the_next() {
    on_bare_machine(&[], || {
        let whole = archive("chrome", 150);
        for (name, content, cause) in [
            (BROWSERS, None, BROWSERS),
            (BROWSERS, Some(&b"<p>Log in to this network"[..]), "is no index"),
            (BROWSERS, Some(b"{}"), "has no chrome for"),
            ("chrome-150.zip", None, "chrome-150.zip"),
            ("chrome-150.zip", Some(&whole[..whole.len() / 2]), "cannot unpack"),
            ("chrome-150.zip", Some(&archive("other", 150)), "does not hold"),
        ] {
            let site = StandIn::start();
            let file = site.folder.path().join(name);
            match content {
                Some(content) => fs::write(file, content).unwrap(),
                None => fs::remove_file(file).unwrap(),
            }
            let error = site.offer(Consent::Given).unwrap_err().to_string();
            assert!(error.contains(cause), "{error}");
            assert_eq!(versions(), [""; 0]);
        }
        StandIn::start().offer(Consent::Given).unwrap();
        assert_eq!(versions(), ["chrome 150.0", "chromedriver 150.0"]);
    });
}
