//! Builds the page from `index.html` with cargo and wasm-bindgen.
//!
//! The `data-trunk` links in `index.html` list the page's files, so that `trunk serve` can build it
//! too. The published page is built here instead, because Trunk takes minutes to install and cannot
//! write a Content-Security-Policy. The tests open both builds.

mod document;
pub mod lessons;
pub mod link_preview;
pub mod log_worker;
mod policy;

use crate::build_env::BuildEnv;
use crate::child::{Background, run, run_with_progress};
use crate::error::{Result, TaskError, cannot};
use crate::tools::{Need, WASM, provide, provide_wasm_bindgen_during};
use document::{Code, File, assemble};
use std::fs;
use std::path::Path;
use std::process::Command;
use std::thread;

/// The binary target that contains the page.
const PROGRAM: &str = "raftbank-page";

/// The script in `www` that runs that program in a Web Worker.
const SEARCH_WORKER: &str = "search-worker.js";

/// The profile of the published page.
pub const PUBLISHED: &str = "page";

/// The profile of a page that only this machine loads, so that its size does not matter.
pub const LOCAL: &str = "local";

/// Builds the page, installing missing tools in parallel.
pub fn build_first(build_env: &mut BuildEnv, profile: &str, dist: &Path) -> Result<()> {
    provide(build_env, Need::WasmTarget)?;
    provide_wasm_bindgen_during(build_env, |build_env| compile(build_env, profile))?;
    bundle(build_env, profile, dist)
}

/// Builds the page with the tools that are already installed.
pub fn build(build_env: &BuildEnv, profile: &str, dist: &Path) -> Result<()> {
    compile(build_env, profile)?;
    bundle(build_env, profile, dist)
}

/// Compiles the page's WebAssembly with the same flags as Trunk, so that the two share build
/// results.
pub fn compile(build_env: &BuildEnv, profile: &str) -> Result<()> {
    run_with_progress(&mut compilation(build_env.cargo(), profile), "the page")
}

/// Starts compiling the published page on the cores that other work leaves idle.
pub fn compile_in_background(build_env: &BuildEnv) -> Result<Background> {
    Background::start(&mut compilation(build_env.low_priority_cargo(), PUBLISHED))
}

/// Adds the arguments that compile the page and its log worker to a cargo command.
fn compilation(mut command: Command, profile: &str) -> Command {
    command.args(["build", "--target", WASM, "--profile", profile]);
    for (package, program) in [("raftbank-ui", PROGRAM), log_worker::PROGRAM] {
        command.args(["--package", package, "--bin", program]);
    }
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them.
    command.env_remove("RUSTFLAGS");
    command
}

/// Runs wasm-bindgen on a compiled program, and returns the JavaScript glue and the module.
fn bind(
    build_env: &BuildEnv,
    profile: &str,
    program: &str,
    target: &str,
) -> Result<(Vec<u8>, Vec<u8>)> {
    let built = build_env.target.join(WASM).join(if profile == "dev" { "debug" } else { profile });
    let glue = build_env.target.join("xtask").join("glue").join(program);
    empty(&glue)?;
    let mut command = build_env.command(build_env.bindgen);
    command.args(["--target", target, "--no-typescript", "--out-dir"]).arg(&glue);
    run(command.arg(built.join(program).with_extension("wasm")))?;
    if glue.join("snippets").exists() {
        return Err(TaskError::Snippets);
    }
    let script = read(&glue.join(format!("{program}.js")))?;
    Ok((script, read(&glue.join(format!("{program}_bg.wasm")))?))
}

/// Writes the compiled page to `dist`, replacing that folder's content.
pub fn bundle(build_env: &BuildEnv, profile: &str, dist: &Path) -> Result<()> {
    let (page_files, worker_files) = thread::scope(|scope| {
        let worker = scope.spawn(|| log_worker::files(build_env, profile));
        (bind(build_env, profile, PROGRAM, "web"), worker.join().expect("binding does not panic"))
    });
    let (script, wasm) = page_files?;
    let code = Code {
        script: File::named_by_digest(PROGRAM, ".js", script),
        wasm: File::named_by_digest(PROGRAM, "_bg.wasm", wasm),
    };
    let lessons =
        File::named_by_digest("lessons", ".json", lessons::texts(build_env)?.into_bytes());
    let (script, wasm) = worker_files?;
    let search_worker = read(&build_env.root.join("www").join(SEARCH_WORKER))?;
    // Files that the page's scripts fetch on demand, keyed by the names that the scripts use.
    let on_demand = [
        (lessons::FILE, lessons),
        (SEARCH_WORKER, File::named_by_digest("search-worker", ".js", search_worker)),
        (log_worker::SCRIPT, File::named_by_digest(log_worker::PROGRAM.1, ".js", script)),
        (log_worker::WASM, File::named_by_digest(log_worker::PROGRAM.1, "_bg.wasm", wasm)),
    ];
    let source = |name: &str| -> Result<String> {
        let text = read_text(&build_env.root.join(name))?;
        Ok(on_demand.iter().fold(text, |text, (plain, file)| text.replace(plain, &file.name)))
    };
    let page = assemble(&read_text(&build_env.root.join("index.html"))?, &code, source)?;

    // Build in a new folder, so that the old page can be served until the new one is complete.
    let new = dist.with_extension("new");
    empty(&new)?;
    // Trunk copies the search worker as it is. Here it has a digest in its name.
    for name in page.copies.iter().filter(|name| !name.ends_with(SEARCH_WORKER)) {
        let from = build_env.root.join(name);
        write(&new.join(from.file_name().unwrap_or_default()), &read(&from)?)?;
    }
    for file in on_demand.iter().map(|(_, file)| file).chain([&code.script, &code.wasm]) {
        write(&new.join(&file.name), &file.content)?;
    }
    write(&new.join("index.html"), page.html.as_bytes())?;
    if dist.exists() {
        fs::remove_dir_all(dist).map_err(cannot("empty", dist))?;
    }
    fs::rename(&new, dist).map_err(cannot("write", dist))
}

fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(cannot("empty", folder))?;
    }
    fs::create_dir_all(folder).map_err(cannot("create", folder))
}

fn read(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).map_err(cannot("read", file))
}

fn read_text(file: &Path) -> Result<String> {
    fs::read_to_string(file).map_err(cannot("read", file))
}

fn write(file: &Path, content: &[u8]) -> Result<()> {
    fs::write(file, content).map_err(cannot("write", file))
}
