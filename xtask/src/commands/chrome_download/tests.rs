//! Tests the downloads against a stand-in for Chrome for Testing on loopback.

use super::*;
use crate::bare_machine::{
    install_recorder, install_script, install_stand_in, on_bare_machine, script_printing,
};
use crate::browser::{Browser, LIBRARIES_ADVICE};
use crate::build_env::BuildEnv;
use crate::child::output;
use crate::tools::Need;
use raftbank_host::{Server, Site};
use serde_json::json;
use std::assert_matches;
use std::io::{Cursor, Write};
use tempfile::TempDir;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

const BROWSERS: &str = "last-known-good-versions-with-downloads.json";
const DRIVERS: &str = "latest-versions-per-milestone-with-downloads.json";

const LOADER_ERROR: &str = "error while loading shared libraries: libsound.so.2";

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

    /// Starts a site whose browser fails as the loader does, until `sudo` has been called.
    fn with_browser_that_lacks_libraries() -> Self {
        let site = Self::start();
        let check =
            format!("[ -e \"$PATH/sudo.calls\" ] || {{ echo '{LOADER_ERROR}' >&2; exit 127; }}");
        let script = format!("#!/bin/sh\n{check}\necho 'chrome 150.0'\n");
        fs::write(site.folder.path().join("chrome-150.zip"), archive_of("chrome", &script))
            .unwrap();
        site
    }

    fn offer(&self, consent: Consent) -> Result<(), DownloadError> {
        offer_from(self.server.address(), consent)
    }
}

fn archive(product: &str, milestone: u32) -> Vec<u8> {
    archive_of(product, &script_printing(&format!("{product} {milestone}.0")))
}

/// Returns an archive whose program is behind a link, as the libraries of Chrome for macOS are.
fn archive_of(product: &str, script: &str) -> Vec<u8> {
    let folder = format!("{product}-{}", platform());
    let options = SimpleFileOptions::default().unix_permissions(0o755);
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    zip.add_symlink(format!("{folder}/{product}"), "Current/program", options).unwrap();
    zip.add_symlink(format!("{folder}/Current"), "1.0", options).unwrap();
    zip.start_file(format!("{folder}/1.0/program"), options).unwrap();
    zip.write_all(script.as_bytes()).unwrap();
    zip.start_file(format!("{folder}/deb.deps"), options).unwrap();
    zip.write_all(b"libsound2 (>= 1:1.0~rc1)\n--purge\n\nlibold | libnew\n").unwrap();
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
        assert_matches!(site.offer(Consent::Denied), Err(DownloadError::Declined));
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

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn without_apt_get_a_browser_that_lacks_libraries_gets_advice_on_them() {
    on_bare_machine(&[], || {
        // A driver must not make that browser look usable.
        install_stand_in("chromedriver", "ChromeDriver 150.0");
        let site = StandIn::with_browser_that_lacks_libraries();
        let error = site.offer(Consent::Given).unwrap_err().to_string();
        assert!(error.ends_with(LOADER_ERROR), "{error}");

        let build_env = BuildEnv::open().unwrap();
        for need in [Need::AnyBrowser, Need::Chromium] {
            let error = system_packages::require(&build_env, &[need]).unwrap_err().to_string();
            assert!(error.ends_with(LIBRARIES_ADVICE), "{error}");
        }

        install_stand_in("google-chrome", "Google Chrome 150.0");
        assert!(Browser::Chromium.is_installed().unwrap());
    });
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn a_new_browser_gets_its_libraries_and_then_its_driver() {
    on_debian(|calls| {
        StandIn::with_browser_that_lacks_libraries().offer(Consent::Given).unwrap();
        assert_eq!(versions(), ["chrome 150.0", "chromedriver 150.0"]);

        let calls = fs::read_to_string(calls).unwrap();
        let calls: Vec<_> = calls.lines().map(|call| call.split_once("[-qq]").unwrap().1).collect();
        let satisfy = "[satisfy][--no-remove][--no-install-recommends][-y]\
                       [libsound2 (>= 1:1.0~rc1)][libold | libnew]";
        assert_eq!(calls, ["[update]", satisfy]);
    });
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn a_browser_in_the_cache_gets_its_libraries_but_only_with_consent() {
    on_debian(|calls| {
        let site = StandIn::with_browser_that_lacks_libraries();
        let address = site.server.address().trim_end_matches('/');
        install(Download::Browser, address, &tools_folder().unwrap()).unwrap();
        fs::remove_file(site.folder.path().join("chrome-150.zip")).unwrap();

        let error = site.offer(Consent::Denied).unwrap_err().to_string();
        let command = "sudo apt-get satisfy --no-remove --no-install-recommends \
                       'libsound2 (>= 1:1.0~rc1)' 'libold | libnew'";
        assert!(error.ends_with(command), "{error}");
        assert!(!calls.exists());

        site.offer(Consent::Given).unwrap();
        assert_eq!(versions(), ["chrome 150.0", "chromedriver 150.0"]);
    });
}

#[test]
#[ignore = "needs curl; `cargo xtask test --all` runs it"]
fn a_browser_that_starts_gets_no_packages() {
    on_debian(|calls| {
        StandIn::start().offer(Consent::Given).unwrap();
        assert!(!calls.exists());
    });
}

#[test]
fn a_curl_from_a_snap_is_passed_over() {
    on_bare_machine(&[], || {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("index.json");
        install_script("curl", "#!/bin/sh\n# This stands for /snap/bin/curl.\nexit 23\n");
        assert_matches!(fetch("address", &file), Err(DownloadError::NoClient));

        install_stand_in("wget", "from wget");
        fetch("address", &file).unwrap();
        assert_eq!(fs::read_to_string(file).unwrap(), "from wget\n");
    });
}

#[test]
fn a_rename_outlasts_a_passing_obstacle() {
    let folder = tempfile::tempdir().unwrap();
    let [from, to] = ["from", "to"].map(|name| folder.path().join(name));
    fs::create_dir(&from).unwrap();
    fs::write(&to, "A folder cannot replace a file.").unwrap();
    thread::scope(|scope| {
        scope.spawn(|| rename_patiently(&from, &to).unwrap());
        thread::sleep(Duration::from_millis(100));
        fs::remove_file(&to).unwrap();
    });
    assert!(to.is_dir());
}

/// Runs a test with stand-ins for Debian's programs, and gives it the file of sudo's calls.
fn on_debian(body: impl FnOnce(&Path)) {
    on_bare_machine(&[], || {
        install_recorder("apt-get");
        install_recorder("dpkg");
        body(&install_recorder("sudo"));
    });
}
