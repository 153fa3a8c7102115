//! The Web Worker that reads logs: a second WebAssembly module, which runs once a log is opened.

use super::{PUBLISHED, bind, compile, read, write};
use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError};
use crate::tools::{Need, provide};
use std::env;
use std::path::Path;

/// The worker's package and binary.
pub const PROGRAM: (&str, &str) = ("raftbank-log-worker", "log-worker");

/// The worker's file names in `www/js/own_log.js`. The published names also have digests.
pub const SCRIPT: &str = "log-worker.js";
pub const WASM: &str = "log-worker_bg.wasm";

/// Builds the worker into Trunk's staging folder.
pub fn for_trunk(mut build_env: BuildEnv) -> Result<()> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or(TaskError::NotInTrunk)?;
    provide(&mut build_env, Need::WasmBindgen)?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let profile = if is_release { PUBLISHED } else { "dev" };
    // Trunk has just built the page. Alone, the worker would get other features and share no crate.
    compile(&build_env, profile)?;
    let (script, wasm) = files(&build_env, profile)?;
    write(&Path::new(&folder).join(SCRIPT), &script)?;
    write(&Path::new(&folder).join(WASM), &wasm)
}

/// Returns the worker's script and module. The script is a single classic script, so it imports
/// nothing.
pub fn files(build_env: &BuildEnv, profile: &str) -> Result<(Vec<u8>, Vec<u8>)> {
    let (mut script, wasm) = bind(build_env, profile, PROGRAM.1, "no-modules")?;
    script.extend(read(&build_env.root.join("www").join(SCRIPT))?);
    Ok((script, wasm))
}
