//! Finds or installs the tools that the build and the tests need besides cargo.
//!
//! A tool has a pinned version. It is taken from PATH or from the user's cache, or else it is
//! downloaded or compiled into that cache. Debian's packages are left to `system_packages`.

use crate::browser::Browser;
use crate::build_env::{BuildEnv, find_on_path, is_snap, tools_folder};
use crate::child::{Background, output_of, run, run_with_progress};
use crate::error::{Result, TaskError};
use crate::files::{digest, read_text};
use crate::system_packages;
use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

pub(crate) const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The page's target.
pub(crate) const WASM: &str = "wasm32-unknown-unknown";

/// The trunk with which the tests check `trunk serve` and `trunk build`.
const TRUNK: &str = "0.22.1";

/// A geckodriver version that supports current Firefox releases.
const GECKODRIVER: &str = "0.37.1";

/// The mdBook that makes the manual's pages.
const MDBOOK: &str = "0.5.4";

/// The cargo-about that wrote `www/licences.html`.
const CARGO_ABOUT: &str = "0.9.3";

const BINDGEN_LOCK: &str = include_str!("../bindgen/Cargo.lock");

/// The sources of [`small_bindgen`].
const BINDGEN_SOURCES: [&str; 2] = [include_str!("../bindgen/src/main.rs"), BINDGEN_LOCK];

/// A prerequisite of a command or a test step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Need {
    /// rustfmt and clippy.
    Components,
    /// Rust's standard library for a target.
    Target(&'static str),
    /// Trunk, and the wasm-bindgen that it runs.
    Trunk,
    /// wasm-bindgen's test runner.
    TestRunner,
    /// The generator of the manual's pages.
    MdBook,
    /// The browser of [`Browser::preferred`], and its driver.
    AnyBrowser,
    /// A Chromium or Chrome, and chromedriver.
    Chromium,
    /// Firefox, and geckodriver.
    Firefox,
    /// The fonts with which the tests of the layout were written.
    Fonts,
    /// WebKitGTK, its driver, and a virtual display for it.
    WebKit,
    /// The packages of `package.json`.
    Npm,
    /// Node.js, in a version that `package.json` allows.
    Node,
    /// Python, Java and Go.
    Languages,
    /// The linter of shell scripts.
    ShellCheck,
    /// The etcd server, whose logs a test reads on Linux.
    Etcd,
    /// The generator of the licence notices.
    CargoAbout,
    /// curl, for the tests of downloading a browser.
    Curl,
}

/// Finds or installs a prerequisite, except for its system packages.
pub(crate) fn provide(build_env: &mut BuildEnv, need: Need) -> Result<()> {
    match need {
        Need::Components => provide_components(build_env),
        Need::Target(target) => provide_target(build_env, target),
        Need::Trunk => {
            provide(build_env, Need::TestRunner)?;
            provide_tool(build_env, &trunk())
        }
        Need::TestRunner => {
            let tool = wasm_bindgen(&build_env.root)?;
            provide_tool(build_env, &tool)
        }
        Need::MdBook => provide_tool(build_env, &mdbook()),
        Need::AnyBrowser if Browser::preferred()? == Browser::Chromium => Ok(()),
        Need::AnyBrowser | Need::Firefox => provide_tool(build_env, &geckodriver()),
        // System packages are all that these need.
        Need::Chromium
        | Need::Curl
        | Need::Fonts
        | Need::WebKit
        | Need::Node
        | Need::Languages
        | Need::ShellCheck => Ok(()),
        Need::Npm => {
            let flags = ["--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund"];
            run(build_env.command(NPM).arg("ci").args(flags))
        }
        Need::Etcd => system_packages::provide_etcd(build_env),
        Need::CargoAbout => provide_tool(build_env, &cargo_about()),
    }
}

fn provide_components(build_env: &BuildEnv) -> Result<()> {
    let works = |task| output_of(build_env.cargo().args([task, "--version"])).is_some();
    let arguments = ["component", "add", "rustfmt", "clippy"];
    with_rustup(build_env, &arguments, "rustfmt and clippy", || works("fmt") && works("clippy"))
}

/// Adds Rust's standard library for a target, unless it is installed.
pub(crate) fn provide_target(build_env: &BuildEnv, target: &str) -> Result<()> {
    let what = format!("Rust's {target} target");
    with_rustup(build_env, &["target", "add", target], &what, || has_target(build_env, target))
}

/// Whether Rust's standard library for a target is installed.
pub(crate) fn has_target(build_env: &BuildEnv, target: &str) -> bool {
    let mut rustc = build_env.command("rustc");
    let libraries = output_of(rustc.args(["--print", "target-libdir", "--target", target]));
    libraries.is_some_and(|folder| Path::new(&folder).is_dir())
}

/// Adds a part of Rust with these arguments of rustup, unless it is installed.
fn with_rustup(
    build_env: &BuildEnv,
    arguments: &[&str],
    what: &str,
    is_installed: impl Fn() -> bool,
) -> Result<()> {
    if is_installed() {
        return Ok(());
    }
    if find_on_path("rustup").is_none() {
        return Err(TaskError::NoRustup(what.to_owned()));
    }
    println!("Adding {what} with rustup (once; less than a minute).");
    run(build_env.command("rustup").args(arguments))?;
    if is_installed() { Ok(()) } else { Err(TaskError::OtherRust(what.to_owned())) }
}

/// A tool that cargo can install.
#[derive(Debug)]
struct Tool {
    /// The cargo package.
    package: &'static str,
    version: String,
    /// The binaries that we use from it.
    programs: &'static [&'static str],
    /// The cargo features that we use. The default ones are off.
    features: &'static str,
    /// The approximate installation time on a small machine.
    duration: &'static str,
    source: Source,
    /// Most tools run only for seconds, so a quick build matters more than optimisation.
    is_optimised: bool,
}

/// The place from which a tool is installed.
#[derive(Debug, PartialEq, Eq)]
enum Source {
    Registry,
    RegistryOrCondaForge,
    Folder(PathBuf),
}

fn trunk() -> Tool {
    // Trunk does not compile without one of its TLS libraries.
    Tool { features: "rustls", duration: "about 4 minutes", ..Tool::new(&["trunk"], TRUNK) }
}

fn geckodriver() -> Tool {
    Tool::new(&["geckodriver"], GECKODRIVER)
}

fn mdbook() -> Tool {
    Tool { features: "search", ..Tool::new(&["mdbook"], MDBOOK) }
}

fn cargo_about() -> Tool {
    let tool = Tool::new(&["cargo-about"], CARGO_ABOUT);
    Tool { features: "cli", duration: "about 3 minutes", source: Source::Registry, ..tool }
}

/// The wasm-bindgen CLI must have exactly the version of the crate in `Cargo.lock`.
fn wasm_bindgen(root: &Path) -> Result<Tool> {
    let lock = read_text(&root.join("Cargo.lock"))?;
    let version = locked_version(&lock, "wasm-bindgen").ok_or(TaskError::NoWasmBindgen)?;
    let tool = Tool::new(&["wasm-bindgen", "wasm-bindgen-test-runner"], version);
    Ok(Tool { package: "wasm-bindgen-cli", source: Source::Registry, ..tool })
}

/// The part of wasm-bindgen that building the page needs.
fn small_bindgen(root: &Path) -> Result<Tool> {
    Ok(Tool {
        package: "raftbank-bindgen",
        programs: &["raftbank-bindgen"],
        duration: "half a minute",
        source: Source::Folder(root.join("xtask").join("bindgen")),
        ..wasm_bindgen(root)?
    })
}

/// The same, optimised. It takes longer to compile, and then saves most of each rebuild's time.
fn fast_bindgen(root: &Path) -> Result<Tool> {
    Ok(Tool { duration: "two minutes", is_optimised: true, ..small_bindgen(root)? })
}

fn locked_version<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let mut lines = lock.lines().skip_while(|line| *line != format!("name = \"{package}\""));
    lines.nth(1)?.strip_circumfix("version = \"", '"')
}

fn provide_tool(build_env: &mut BuildEnv, tool: &Tool) -> Result<()> {
    if !tool.find(build_env)? {
        let what = format!("{} {}", tool.package, tool.version);
        run_with_progress(&mut tool.compilation(build_env)?, &what)?;
        tool.check()?;
    }
    Ok(())
}

/// Compiles [`small_bindgen`], if there is no [`bindgen`], on the cores that `meanwhile` leaves idle.
pub(crate) fn provide_bindgen_during(
    build_env: &BuildEnv,
    meanwhile: impl FnOnce() -> Result<()>,
) -> Result<()> {
    if bindgen(build_env)?.is_file() {
        return meanwhile();
    }
    let tool = small_bindgen(&build_env.root)?;
    let compilation = Background::start(&mut tool.compilation(build_env)?)?;
    meanwhile()?;
    println!("Finishing {} {}.", tool.package, tool.version);
    compilation.wait()?;
    tool.check()
}

/// Returns the path of a program that binds modules. That is the first in the cache of
/// [`fast_bindgen`], [`small_bindgen`] and the whole [`wasm_bindgen`], which the tests install.
/// With none, it is where [`small_bindgen`] will be.
pub(crate) fn bindgen(build_env: &BuildEnv) -> Result<PathBuf> {
    let root = &build_env.root;
    for tool in [fast_bindgen(root)?, small_bindgen(root)?, wasm_bindgen(root)?] {
        if tool.is_in(&tool.home()?) {
            return tool.first_program();
        }
    }
    small_bindgen(root)?.first_program()
}

/// Returns a digest of the sources of [`small_bindgen`]. Its version is wasm-bindgen's, and so does
/// not tell two of our releases apart.
pub(crate) fn bindgen_digest() -> String {
    digest(BINDGEN_SOURCES.concat().as_bytes())[..8].to_owned()
}

/// Starts compiling [`fast_bindgen`] on idle cores, unless it exists.
pub(crate) fn start_fast_bindgen(build_env: &BuildEnv) -> Result<Option<Background>> {
    let tool = fast_bindgen(&build_env.root)?;
    if tool.is_in(&tool.home()?) {
        return Ok(None);
    }
    Background::start(&mut tool.compilation(build_env)?).map(Some)
}

impl Tool {
    /// Describes the usual tool: its package has the name of its first program, conda-forge has it
    /// too, and it compiles in about a minute.
    fn new(programs: &'static [&'static str], version: &str) -> Self {
        Self {
            package: programs[0],
            version: version.to_owned(),
            programs,
            features: "",
            duration: "about a minute",
            source: Source::RegistryOrCondaForge,
            is_optimised: false,
        }
    }

    /// Looks on PATH and in the user's cache, then tries to download a prebuilt copy. Returns false
    /// if the tool must be compiled.
    fn find(&self, build_env: &mut BuildEnv) -> Result<bool> {
        if self.is_on_path() {
            return Ok(true);
        }
        let home = self.home()?;
        build_env.add_folder(home.join("bin"));
        if self.is_in(&home) {
            return Ok(true);
        }
        let Self { package, version, .. } = self;
        for mut download in self.downloads(build_env, &home) {
            println!("Fetching {package} {version} into {} (once).", home.display());
            if run(download.current_dir(env::temp_dir())).is_ok() && self.is_in(&home) {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the tool's folder in the user's cache.
    fn home(&self) -> Result<PathBuf> {
        let mut name = format!("{}-{}", self.package, self.version);
        if let Source::Folder(_) = self.source {
            name = format!("{name}-{}", bindgen_digest());
        }
        if self.is_optimised {
            name.push_str("-optimised");
        }
        Ok(tools_folder()?.join(name))
    }

    /// Returns the path that the tool's first program has in the user's cache.
    fn first_program(&self) -> Result<PathBuf> {
        let name = format!("{}{}", self.programs[0], env::consts::EXE_SUFFIX);
        Ok(self.home()?.join("bin").join(name))
    }

    fn is_on_path(&self) -> bool {
        let is_usable = |program: PathBuf| !is_snap(&program) && self.is_version_of(&program);
        self.programs.iter().all(|program| find_on_path(program).is_some_and(is_usable))
    }

    fn is_in(&self, home: &Path) -> bool {
        let folder = home.join("bin");
        self.programs.iter().all(|program| self.is_version_of(&folder.join(program)))
    }

    /// Whether `program --version` reports the pinned version.
    fn is_version_of(&self, program: &Path) -> bool {
        let output = output_of(Command::new(program).arg("--version").stdin(Stdio::null()));
        let version = output.as_deref().and_then(|output| output.split_whitespace().nth(1));
        version.is_some_and(|version| version.trim_start_matches('v') == self.version)
    }

    /// Fails unless the tool in the cache runs, and has the pinned version.
    fn check(&self) -> Result<()> {
        if self.is_in(&self.home()?) { Ok(()) } else { Err(TaskError::BrokenTool(self.package)) }
    }

    /// The ways to get a prebuilt copy with the package managers that are installed.
    fn downloads(&self, build_env: &BuildEnv, home: &Path) -> Vec<Command> {
        let Self { package, version, .. } = self;
        let mut commands = Vec::new();
        if find_on_path("cargo-binstall").is_some() {
            let mut command = build_env.cargo();
            command.args(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
            command.arg(home).arg(format!("{package}@{version}"));
            commands.push(command);
        }
        if self.source == Source::RegistryOrCondaForge
            && let Some(program) = find_on_path("micromamba")
        {
            let mut command = build_env.command(program);
            command.args(["create", "-qy", "--override-channels", "-c", "conda-forge", "-p"]);
            command.arg(home).arg(format!("{package}=={version}"));
            commands.push(command);
        }
        commands
    }

    /// Announces the compilation, and returns its command.
    fn compilation(&self, build_env: &BuildEnv) -> Result<Command> {
        let Self { package, version, duration, .. } = self;
        let home = self.home()?;
        println!("Compiling {package} {version} into {} (once; {duration}).", home.display());
        let mut command = build_env.low_priority_cargo();
        command.args(["install", "--locked", "--no-default-features", "--features", self.features]);
        command.arg("--root").arg(home);
        // A folder of its own, because it would otherwise wait for the build of the page.
        command.arg("--target-dir").arg(build_env.target.join("tools").join(package));
        if let Source::Folder(folder) = &self.source {
            command.arg("--path").arg(folder);
        } else {
            command.args(["--version", version, package]);
        }
        for program in self.programs {
            command.args(["--bin", program]);
        }
        let (level, units) = if self.is_optimised { ("1", "16") } else { ("0", "256") };
        command
            .env("CARGO_PROFILE_RELEASE_LTO", "off")
            .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", units)
            .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", level);
        command.env_remove("CARGO_BUILD_BUILD_DIR");
        // Away from the clone's .cargo and its pinned toolchain.
        command.current_dir(env::temp_dir());
        Ok(command)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_is_read_from_the_lock_file() {
        let lock = "[[package]]\nname = \"wasm-bindgen-futures\"\nversion = \"0.4.1\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.129\"\nsource = \"x\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.129"));
        assert_eq!(locked_version(lock, "wasm"), None);
    }

    #[test]
    fn the_small_bindgen_has_the_version_of_the_workspaces_wasm_bindgen() {
        let tool = small_bindgen(&BuildEnv::open().unwrap().root).unwrap();
        for package in [tool.package, "wasm-bindgen-cli-support"] {
            let locked = locked_version(BINDGEN_LOCK, package);
            assert_eq!(locked, Some(tool.version.as_str()), "update xtask/bindgen");
        }
    }

    #[test]
    fn a_program_that_is_not_there_has_no_version() {
        assert!(!trunk().is_version_of(Path::new("/no/such/program")));
    }
}
