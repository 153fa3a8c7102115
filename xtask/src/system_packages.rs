//! Installs the Debian packages that the tests need, with the user's consent.
//!
//! Root and CI install without asking. Anybody else sees the list first. Nothing here starts a
//! system service: apt-get runs with service starts disabled, and etcd, whose package exists to run
//! one, is only unpacked into the user's cache.

use crate::browser::{self, Browser, chrome};
use crate::build_env::{BuildEnv, find_on_path, tools_folder};
use crate::child::{output_of, run};
use crate::consent::{Consent, is_root};
use crate::error::{Result, TaskError, cannot};
use crate::files::remove;
use crate::tools::{NPM, Need};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Settings that stop package scripts from starting or restarting services, under systemd, System V
/// init and needrestart. Unlike a `policy-rc.d` file, they leave nothing behind if we are killed.
const NO_SERVICES: [&str; 4] =
    ["DEBIAN_FRONTEND=noninteractive", "SYSTEMD_OFFLINE=1", "RUNLEVEL=1", "NEEDRESTART_SUSPEND=1"];

/// A missing program.
#[derive(Debug)]
pub(crate) struct Missing {
    /// The program, and how to provide it without apt-get.
    advice: String,
    /// The packages that have the program. There are none if apt-get cannot provide it.
    packages: &'static [&'static str],
}

/// Offers to install, all at once, those of the missing programs that apt-get has.
pub(crate) fn offer(missing: &[Missing], consent: Consent) -> Result<()> {
    let packages: Vec<_> = missing.iter().flat_map(|program| program.packages).copied().collect();
    offer_packages(&["install"], &packages, consent)
}

/// Offers to install what a list asks for, in lines such as `libgtk-3-0 (>= 3.9) | libgtk-4-1`.
pub(crate) fn offer_dependencies(list: &str, consent: Consent) -> Result<()> {
    let dependencies: Vec<_> = list.lines().filter(|line| is_dependency(line)).collect();
    offer_packages(&["satisfy", "--no-remove"], &dependencies, consent)
}

/// Whether a line is only a dependency. A downloaded list must not give apt-get an option or a
/// `Conflicts:`, nor end the quotes in the command that the user is told to type.
fn is_dependency(line: &str) -> bool {
    let is_plain = |letter: char| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    line.starts_with(is_plain)
        && line.chars().all(|letter| is_plain(letter) || " +-.:~()<=>|".contains(letter))
}

/// Offers to run apt-get's `action` on these packages, unless there are none, or there is no apt-get.
fn offer_packages(action: &[&str], packages: &[&str], consent: Consent) -> Result<()> {
    if packages.is_empty() || !has_apt() {
        return Ok(());
    }
    let action = [action, &["--no-install-recommends"]].concat();
    println!("The tests need these Debian packages: {}", packages.join(", "));
    if !consent.allows(&format!("Install them with `sudo apt-get {}`?", action[0])) {
        let arguments = format!("{} '{}'", action.join(" "), packages.join("' '"));
        return Err(TaskError::InstallDeclined(arguments));
    }
    println!("Installing them with apt-get (once; a few minutes).");
    let install = [&action[..], &["-y"], packages].concat();
    for arguments in [vec!["update"], install] {
        let words = apt_command(is_root(), &arguments);
        run(Command::new(words[0]).args(&words[1..]).stdin(Stdio::null()))?;
    }
    Ok(())
}

/// Fails with advice unless the programs for these needs are installed.
pub(crate) fn require(build_env: &BuildEnv, needs: &[Need]) -> Result<()> {
    let missing = find_missing(build_env, needs)?;
    if missing.is_empty() {
        return Ok(());
    }
    Err(TaskError::MissingPrograms(missing.into_iter().map(|program| program.advice).collect()))
}

/// Puts `etcd` on the PATH of child processes. It needs no privileges, and installs nothing.
pub(crate) fn provide_etcd(build_env: &mut BuildEnv) -> Result<()> {
    if !cfg!(target_os = "linux") || find_on_path("etcd").is_some() {
        return Ok(());
    }
    let home = etcd_home()?;
    let programs = home.join("usr").join("bin");
    if !programs.join("etcd").is_file() {
        println!("Unpacking Debian's etcd into {} (once).", home.display());
        unpack(build_env, "etcd-server", &home)?;
    }
    build_env.add_folder(programs);
    Ok(())
}

fn etcd_home() -> Result<PathBuf> {
    Ok(tools_folder()?.join("etcd"))
}

/// Downloads a package and extracts its files into `home`, without running its scripts.
fn unpack(build_env: &BuildEnv, package: &str, home: &Path) -> Result<()> {
    let work = home.with_extension("download");
    let (lists, files) = (work.join("lists"), work.join("files"));
    // An interrupted download may have left either folder behind.
    remove(&work)?;
    remove(home)?;
    fs::create_dir_all(lists.join("partial")).map_err(cannot("create", &lists))?;
    for arguments in [&["update"][..], &["download", package]] {
        // Private package lists, because only root may update the system's.
        let mut apt = build_env.command("apt-get");
        apt.args(["-qq", "-o", "APT::Sandbox::User=root"]).current_dir(&work);
        apt.arg("-o").arg(format!("Dir::State::Lists={}", lists.display()));
        apt.arg("-o").arg(format!("Dir::Cache={}", work.display()));
        run(apt.args(arguments))?;
    }
    for entry in fs::read_dir(&work).map_err(cannot("read", &work))? {
        let path = entry.map_err(cannot("read", &work))?.path();
        if path.extension().is_some_and(|extension| extension == "deb") {
            run(build_env.command("dpkg-deb").arg("--extract").args([&path, &files]))?;
        }
    }
    fs::rename(&files, home).map_err(cannot("write", home))?;
    remove(&work)
}

/// Returns the programs that these needs require, and that are not installed.
pub(crate) fn find_missing(build_env: &BuildEnv, needs: &[Need]) -> Result<Vec<Missing>> {
    // Being on PATH proves little: macOS has a `javac` without Java, and Windows a `python` without
    // Python.
    let output = |program, argument| output_of(build_env.command(program).arg(argument));
    let fails = |program, argument| output(program, argument).is_none();
    let is_absent = |program| find_on_path(program).is_none();
    let is_needed = |need| needs.contains(&need);

    let mut missing = Vec::new();
    let mut add =
        |advice: &str, packages| missing.push(Missing { advice: advice.to_owned(), packages });
    if is_needed(Need::Chromium) && !Browser::Chromium.is_installed()? {
        add(unless_downloaded(browser::CHROMIUM_ADVICE)?, chromium_packages()?);
    } else if is_needed(Need::AnyBrowser) && !Browser::preferred()?.is_installed()? {
        add(unless_downloaded(browser::ANY_ADVICE)?, chromium_packages()?);
    }
    if is_needed(Need::Firefox) && !Browser::Firefox.is_installed()? {
        add(browser::FIREFOX_ADVICE, unless_ubuntu(&["firefox-esr"]));
    }
    if is_needed(Need::WebKit) && (!Browser::WebKit.is_installed()? || is_absent("Xvfb")) {
        add("WebKitWebDriver and Xvfb, on PATH", webkit_packages(build_env));
    }
    if is_needed(Need::Fonts) && cfg!(target_os = "linux") {
        let fonts = output("fc-list", ":family=Liberation Sans").unwrap_or_default();
        if fonts.is_empty() {
            add("the Liberation fonts, and fontconfig", &["fonts-liberation", "fontconfig"]);
        }
    }
    // Debian's Node.js is too old, and its npm would bring it.
    if (is_needed(Need::Node) || is_needed(Need::Npm))
        && let Some(advice) = node_advice(output("node", "--version").as_deref())
    {
        add(&advice, &[]);
    } else if is_needed(Need::Npm) && fails(NPM, "--version") {
        add("npm, which comes with Node.js, on PATH", &[]);
    }
    if is_needed(Need::ShellCheck) && is_absent("shellcheck") {
        add("ShellCheck, on PATH", &["shellcheck"]);
    }
    if is_needed(Need::Curl) && is_absent("curl") {
        add("curl, on PATH", &["curl"]);
    }
    if is_needed(Need::Languages) {
        if fails(if cfg!(windows) { "python" } else { "python3" }, "--version") {
            add("Python 3, on PATH", &["python3"]);
        }
        if fails("javac", "-version") {
            add("a Java compiler, on PATH", &["default-jdk-headless"]);
        }
        if fails("go", "version") {
            add("Go, on PATH", &["golang-go"]);
        }
    }
    // With apt-get, `provide_etcd` unpacks it without installing anything.
    let has_etcd = !is_absent("etcd") || etcd_home()?.is_dir();
    if is_needed(Need::Etcd) && cfg!(target_os = "linux") && !has_etcd && !has_apt() {
        add("etcd 3.4, on PATH", &[]);
    }
    Ok(missing)
}

/// Returns advice unless `version`, as `node --version` prints it, is recent enough.
fn node_advice(version: Option<&str>) -> Option<String> {
    let major = |version: &str| version.strip_prefix('v')?.split('.').next()?.parse::<u32>().ok();
    let required = required_node();
    if version.and_then(major).is_some_and(|major| major >= required) {
        return None;
    }
    let found = version.map_or_default(|version| format!(" (the one there is {version})"));
    Some(format!("Node.js {required} or later, from https://nodejs.org, on PATH{found}"))
}

/// Returns the oldest major version of Node.js that `package.json` allows.
pub(crate) fn required_node() -> u32 {
    let package: serde_json::Value =
        serde_json::from_str(include_str!("../../package.json")).expect("package.json is JSON");
    let range = package["engines"]["node"].as_str();
    let major = range.and_then(|range| range.strip_prefix(">=")?.parse().ok());
    major.expect("engines.node in package.json is `>=` and a major version")
}

/// Returns this advice on getting a browser, unless the downloaded one only lacks its libraries.
fn unless_downloaded(advice: &'static str) -> Result<&'static str> {
    Ok(if chrome::loader_error()?.is_some() { browser::LIBRARIES_ADVICE } else { advice })
}

/// Returns no packages beside a Chrome from elsewhere, which Debian's driver need not fit.
fn chromium_packages() -> Result<&'static [&'static str]> {
    let browser = Browser::Chromium.program()?;
    let is_from_elsewhere = browser.is_some_and(|browser| !browser.ends_with("bin/chromium"));
    Ok(if is_from_elsewhere { &[] } else { unless_ubuntu(&["chromium", "chromium-driver"]) })
}

/// Returns the packages of WebKit's driver, which newer systems have renamed, and of a display.
pub(crate) fn webkit_packages(build_env: &BuildEnv) -> &'static [&'static str] {
    const RENAMED: &str = "webkitgtk-webdriver";
    let description = output_of(build_env.command("apt-cache").args(["show", RENAMED]));
    let is_renamed = description.is_some_and(|text| !text.is_empty());
    if is_renamed { &[RENAMED, "xvfb"] } else { &["webkit2gtk-driver", "xvfb"] }
}

/// Returns no packages on Ubuntu, whose browsers are snaps.
fn unless_ubuntu(packages: &'static [&'static str]) -> &'static [&'static str] {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    let is_ubuntu = release.lines().any(|line| line.starts_with("ID") && line.contains("ubuntu"));
    if is_ubuntu { &[] } else { packages }
}

/// Whether this is Debian or a relative. A few other systems have an apt-get without dpkg.
fn has_apt() -> bool {
    ["apt-get", "dpkg"].iter().all(|program| find_on_path(program).is_some())
}

/// The settings go through `env`, because sudo drops the caller's environment.
fn apt_command<'a>(is_root: bool, arguments: &[&'a str]) -> Vec<&'a str> {
    let sudo: &[&str] = if is_root { &[] } else { &["sudo"] };
    [sudo, &["env"], &NO_SERVICES, &["apt-get", "-qq"], arguments].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn service_starts_stay_disabled_behind_sudo() {
        let command = apt_command(false, &["install", "curl"]).join(" ");
        assert!(command.starts_with("sudo env ") && command.ends_with(" apt-get -qq install curl"));
        assert!(command.contains(" SYSTEMD_OFFLINE=1 RUNLEVEL=1 "), "{command}");
        assert_eq!(apt_command(true, &["update"])[0], "env");
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn node_must_have_the_version_of_package_json_and_is_never_debians() {
        use crate::bare_machine::{install_stand_in, on_bare_machine};
        on_bare_machine(&[], || {
            let missing = |need| {
                let missing = find_missing(&BuildEnv::open().unwrap(), &[need]).unwrap();
                assert!(missing.iter().all(|program| program.packages.is_empty()), "{missing:?}");
                Vec::from_iter(missing.into_iter().map(|program| program.advice))
            };
            let required = required_node();
            let advice = format!("Node.js {required} or later, from https://nodejs.org, on PATH");
            assert_eq!(missing(Need::Node), [advice.as_str()]);

            for version in ["v8.17.0", &format!("v{}.99.0", required - 1), "unknown"] {
                install_stand_in("node", version);
                let advice = format!("{advice} (the one there is {version})");
                assert_eq!(missing(Need::Node), [advice.as_str()]);
                assert_eq!(missing(Need::Npm), [advice]);
            }
            for major in [required, required + 100] {
                install_stand_in("node", &format!("v{major}.0.0"));
                assert!(missing(Need::Node).is_empty());
                assert_eq!(missing(Need::Npm), ["npm, which comes with Node.js, on PATH"]);
            }
        });
    }

    #[test]
    fn a_dependency_may_have_versions_and_alternatives_but_nothing_else() {
        for line in ["wget", "libstdc++6 (>= 2:4.9-2~rc1)", "libgtk-3-0 (<< 4) | libgtk-4-1"] {
            assert!(is_dependency(line), "{line}");
        }
        for line in ["", "# a note", "--purge", "Conflicts: wget", "a' 'b", "a; b", "a\u{1b}"] {
            assert!(!is_dependency(line), "{line}");
        }
    }
}
