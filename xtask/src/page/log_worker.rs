//! The Web Worker that reads logs: a second WebAssembly module, which runs once a log is opened.

use super::{PUBLISHED, bind, compile_programs, read, write};
use crate::build_env::BuildEnv;
use crate::tools::{Need, provide};
use std::env;
use std::path::Path;

/// Its package and its program.
pub const PROGRAM: (&str, &str) = ("raftbank-log-worker", "log-worker");

/// Its files, as `www/js/own_log.js` asks for them. The published page has digests in their names.
pub const SCRIPT: &str = "log-worker.js";
pub const WASM: &str = "log-worker_bg.wasm";

/// Builds it, and puts it beside the page that trunk is about to finish.
pub fn for_trunk(mut build_env: BuildEnv) -> Result<(), String> {
    let folder = env::var_os("TRUNK_STAGING_DIR").ok_or("trunk alone asks for this")?;
    provide(&mut build_env, Need::WasmBindgen)?;
    let is_release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let profile = if is_release { PUBLISHED } else { "dev" };
    compile_programs(&build_env, profile, &[PROGRAM])?;
    let (script, wasm) = files(&build_env, profile)?;
    write(&Path::new(&folder).join(SCRIPT), &script)?;
    write(&Path::new(&folder).join(WASM), &wasm)
}

/// The script and the module of the compiled worker. The script is a classic one, in one piece, so
/// that it has no file to import.
pub fn files(build_env: &BuildEnv, profile: &str) -> Result<(Vec<u8>, Vec<u8>), String> {
    let (mut script, wasm) = bind(build_env, profile, PROGRAM.1, "no-modules")?;
    script.extend(read(&build_env.root.join("www").join(SCRIPT))?);
    Ok((script, wasm))
}
