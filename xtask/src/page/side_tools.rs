//! Adds the side tools' module to a page that was built without it, for `serve` and for Trunk.
//!
//! The side tools are Change Raft, grading, the Log lab and the log viewer: a second WebAssembly
//! module, which the page fetches when one of them opens. Building it afterwards lets the bank open
//! sooner.

use super::module::{Bound, SIDE_TOOLS, compile};
use super::{LOCAL, PUBLISHED};
use crate::build_env::BuildEnv;
use crate::child::cannot_start;
use crate::error::{Result, TaskError, cannot};
use crate::files::{lock, read_text, write};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, thread};

/// The file names in `www/js/tools.js`. The published names also have digests.
pub(crate) const SCRIPT: &str = "raftbank-tools.js";
pub(crate) const WASM: &str = "raftbank-tools_bg.wasm";

/// The file that tells the page why the module is missing: [`BUILDING`], or a sentence.
pub(crate) const STATUS: &str = "raftbank-tools.status";
pub(crate) const BUILDING: &str = "building";

/// The line that a server prints when it has the module.
pub(crate) const BUILT: &str = "Change Raft, grading, the Log lab and the log viewer are built.";

/// A text in the script with which `trunk serve` reloads its page. `trunk build` adds no such script.
const TRUNK_RELOAD: &str = ".well-known/trunk/ws";

/// Trunk's hook. For `trunk build` it builds the module into the staging folder. `trunk serve` serves
/// nothing until its hooks end, so there it leaves the work to [`after_trunk`] in another process.
pub(crate) fn for_trunk(build_env: &BuildEnv) -> Result<()> {
    let staging = trunk_folder("TRUNK_STAGING_DIR")?;
    if !read_text(&staging.join("index.html"))?.contains(TRUNK_RELOAD) {
        compile(build_env, trunk_profile(), &[SIDE_TOOLS])?;
        return add(build_env, trunk_profile(), &staging);
    }
    write(&staging.join(STATUS), BUILDING.as_bytes())?;
    let xtask = env::current_exe().map_err(cannot("find", Path::new("xtask")))?;
    let mut later = build_env.command(xtask);
    later.args(["side-tools", "--after-trunk"]);
    later.spawn().map(drop).map_err(|error| cannot_start(&later, error))
}

/// Adds the module to the page that `trunk serve` is serving.
pub(crate) fn after_trunk(build_env: &BuildEnv) -> Result<()> {
    // Trunk removes the staging folder once its files are in place. If its build fails, it does not.
    let staging = trunk_folder("TRUNK_STAGING_DIR")?;
    for _ in (0..600).take_while(|_| staging.exists()) {
        thread::sleep(Duration::from_millis(100));
    }

    // Each rebuild starts one of these processes, and an older one must not finish last.
    let _lock = lock(&build_env.target.join("side-tools.lock"))?;

    let compiled = compile(build_env, trunk_profile(), &[SIDE_TOOLS]);
    finish(compiled, build_env, trunk_profile(), &trunk_folder("TRUNK_DIST_DIR")?)?;
    println!("{BUILT}");
    Ok(())
}

fn trunk_folder(variable: &str) -> Result<PathBuf> {
    env::var_os(variable).map(PathBuf::from).ok_or(TaskError::NotInTrunk)
}

/// Returns the profile that `index.html` gives Trunk for the page.
fn trunk_profile() -> &'static str {
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    if is_release { PUBLISHED } else { LOCAL }
}

/// Adds the compiled module to the page in `dist`, or else the reason why there is none.
pub(crate) fn finish(
    compiled: Result<()>,
    build_env: &BuildEnv,
    profile: &str,
    dist: &Path,
) -> Result<()> {
    let result = compiled.and_then(|()| add(build_env, profile, dist));
    if let Err(reason) = &result {
        let status = format!("Its build failed: {reason}. The terminal has the details.");
        write(&dist.join(STATUS), status.as_bytes())?;
    }
    result
}

fn add(build_env: &BuildEnv, profile: &str, dist: &Path) -> Result<()> {
    let Bound { script, wasm } = SIDE_TOOLS.bind(build_env, profile)?;
    write(&dist.join(SCRIPT), &script)?;
    // The page takes this file to mean that the tools are ready, so it appears last, and at once.
    let (partial, whole) = (dist.join("partial"), dist.join(WASM));
    write(&partial, &wasm)?;
    fs::rename(partial, &whole).map_err(cannot("write", &whole))
}
