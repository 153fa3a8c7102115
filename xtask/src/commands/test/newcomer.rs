//! The steps that run the documented commands as a newcomer would: with only Rust on PATH, and with a
//! tool cache that is empty, or that an earlier release has left.
//!
//! The target folder stays the clone's, so a command installs its tools, but compiles only what no
//! earlier run has compiled.

use super::{Context, browsers};
use crate::browser::Browser;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::commands::history;
use crate::commands::server::{SERVE, Server};
use crate::error::{Result, TaskError, cannot};
use crate::files::{copy_folder, empty, files_in, read, remove, temporary_folder};
use crate::page::module::GLUE;
use crate::tools::WASM;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};
use tempfile::TempDir;

/// Release 0.4.0. Its offline worker keeps no side tools that were never opened, and its tool cache
/// has a `raftbank-bindgen` that cannot bind the published page.
const OLD_RELEASE: &str = "46b5c647e456ab826dd73c9783970494953d8365";

pub(super) fn serve(context: &mut Context) -> Result<()> {
    let machine = Machine::new(&context.build_env)?;
    let (_server, address) = Server::start(machine.cargo().arg("xtask").args(SERVE))?;
    browsers::run_at(context, Browser::preferred()?, browsers::PAYMENT, &address)
}

pub(super) fn build(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(Machine::new(build_env)?.cargo().args(["xtask", "build"]).arg(build_env.dist()))?;
    check_for_home_folder(&build_env.dist())
}

pub(super) fn build_with_old_cache(context: &mut Context) -> Result<()> {
    let machine = Machine::new(&context.build_env)?;
    let cache = context.result_of("old-release", old_page()?.with_file_name("cache"));
    copy_folder(&cache, &machine.cache())?;
    run(machine.cargo().args(["xtask", "build"]).arg(machine.folder.path().join("site")))
}

pub(super) fn dist(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(Machine::new(build_env)?.cargo().args(["xtask", "dist", "--check"]))
}

pub(super) fn install(Context { build_env, .. }: &mut Context) -> Result<()> {
    let machine = Machine::new(build_env)?;
    let root = machine.folder.path().join("installed");
    let mut install = machine.cargo();
    install.args(["install", "--locked", "--path", ".", "--features", "page", "--root"]);
    run(install.arg(&root))?;
    let mut program = Command::new(root.join("bin").join("raftbank"));
    Server::start(program.args(SERVE).current_dir(&root)).map(drop)
}

/// Builds the page of [`OLD_RELEASE`] with that release's own commands, once for each user.
pub(super) fn old_release(Context { build_env, .. }: &mut Context) -> Result<()> {
    let page = old_page()?;
    if page.is_dir() {
        return Ok(());
    }
    let sources = history::export(build_env, OLD_RELEASE)?;
    let cache = page.with_file_name("cache");
    empty(&cache)?;
    let machine = Machine::new(build_env)?;
    let mut cargo = machine.cargo();
    cargo.current_dir(&sources).env("XDG_CACHE_HOME", &cache).env("CARGO_TARGET_DIR", "target");
    // The test only opens this page, so it is built as quickly as possible.
    let flags = format!("CARGO_TARGET_{}_RUSTFLAGS", WASM.to_uppercase().replace('-', "_"));
    cargo.env(flags, "-C opt-level=0").env("CARGO_INCREMENTAL", "0");
    run(cargo.args(["xtask", "build", "--local"]).arg(&page))
}

/// Returns the folder in which [`old_release`] keeps its page.
pub(super) fn old_page() -> Result<PathBuf> {
    Ok(history::cache_of(OLD_RELEASE)?.join("page"))
}

/// Prints the size of each file of the published page, and fails if a first visit is too large.
pub(crate) fn weigh(build_env: &BuildEnv, page: &Path) -> Result<()> {
    run(build_env.command("node").arg("xtask/weigh.mjs").arg(page))
}

/// Fails if a published module names the folder in which its builder's cargo keeps sources.
fn check_for_home_folder(site: &Path) -> Result<()> {
    let Some(cargo_home) = env::var_os("CARGO_HOME") else { return Ok(()) };
    let cargo_home = cargo_home.as_encoded_bytes();
    for file in files_in(site)? {
        if read(&file)?.windows(cargo_home.len()).any(|bytes| bytes == cargo_home) {
            return Err(TaskError::HomeFolderPublished(file));
        }
    }
    Ok(())
}

/// A newcomer's PATH and tool cache, which are removed when this is dropped.
struct Machine {
    build_env: BuildEnv,
    folder: TempDir,
}

impl Machine {
    fn new(build_env: &BuildEnv) -> Result<Self> {
        // Glue from an earlier build would hide a tool that cannot make it.
        remove(&build_env.work(GLUE))?;
        let machine = Self { build_env: BuildEnv::open()?, folder: temporary_folder()? };
        fs::create_dir(machine.programs()).map_err(cannot("create", &machine.programs()))?;

        // Rust, and the C linker that it needs.
        #[cfg(target_os = "linux")]
        for name in ["cargo", "rustc", "rustdoc", "rustup", "cc", "ld"] {
            if let Some(program) = crate::build_env::find_on_path(name) {
                let link = machine.programs().join(name);
                std::os::unix::fs::symlink(program, &link).map_err(cannot("create", &link))?;
            }
        }
        Ok(machine)
    }

    fn programs(&self) -> PathBuf {
        self.folder.path().join("bin")
    }

    fn cache(&self) -> PathBuf {
        self.folder.path().join("cache")
    }

    fn cargo(&self) -> Command {
        let mut cargo = self.build_env.cargo();
        cargo.env("XDG_CACHE_HOME", self.cache());
        // Links need a privilege on Windows, and the linker of macOS calls other programs on PATH.
        if cfg!(target_os = "linux") {
            cargo.env("PATH", self.programs());
        }
        cargo
    }
}
