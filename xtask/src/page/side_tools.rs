//! Adds the side tools' module to a page that was built without it, for `serve` and for Trunk.

use super::module::{Bound, SIDE_TOOLS, compilation, compile};
use super::{PUBLISHED, write};
use crate::build_env::BuildEnv;
use crate::child::Background;
use crate::error::{Result, TaskError, cannot};
use crate::tools::{Need, provide};
use std::path::Path;
use std::{env, fs};

/// The file names in `www/js/tools.js`. The published names also have digests.
pub const SCRIPT: &str = "raftbank-tools.js";
pub const WASM: &str = "raftbank-tools_bg.wasm";

/// The file that tells the page why the module is missing: [`BUILDING`], or a sentence.
pub const STATUS: &str = "raftbank-tools.status";
pub const BUILDING: &str = "building";

/// Builds the module into Trunk's staging folder.
pub fn for_trunk(mut build_env: BuildEnv) -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or(TaskError::NotInTrunk)?;
    provide(&mut build_env, Need::WasmBindgen)?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let profile = if is_release { PUBLISHED } else { "dev" };
    compile(&build_env, profile, &[SIDE_TOOLS])?;
    add(&build_env, profile, Path::new(&folder))
}

/// Starts compiling the module on the cores that other work leaves idle.
pub fn start(build_env: &BuildEnv, profile: &str) -> Result<Background> {
    Background::start(&mut compilation(build_env.low_priority_cargo(), profile, &[SIDE_TOOLS]))
}

/// Waits for the compilation, and adds the module to the page in `dist`, or else the reason why not.
pub fn finish(
    compilation: Background,
    build_env: &BuildEnv,
    profile: &str,
    dist: &Path,
) -> Result<()> {
    let result = compilation.wait().and_then(|()| add(build_env, profile, dist));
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
