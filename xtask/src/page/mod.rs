//! Building the page from `index.html`, cargo and wasm-bindgen.
//!
//! `index.html` says with `data-trunk` what belongs to the page, so that `trunk serve` builds it as
//! well. Trunk takes minutes to install, though, and knows no Content-Security-Policy: what is
//! published is built here. The tests open both.

mod document;
pub mod lessons;
pub mod log_worker;
mod policy;

use crate::build_env::BuildEnv;
use crate::child::{run, run_with_signs_of_life};
use crate::tools::{Need, WASM, provide, provide_wasm_bindgen_during};
use document::{Code, File, assemble};
use std::fs;
use std::path::Path;

/// The program that is the page.
const PROGRAM: &str = "raftbank-page";

/// The script in `www` that runs that program in a Web Worker.
const SEARCH_WORKER: &str = "search-worker.js";

/// The profile of the published page.
pub const PUBLISHED: &str = "page";

/// Builds the page, and installs meanwhile what that needs.
pub fn build_first(build_env: &mut BuildEnv, profile: &str, dist: &Path) -> Result<(), String> {
    provide(build_env, Need::WasmTarget)?;
    provide_wasm_bindgen_during(build_env, |build_env| compile(build_env, profile))?;
    bundle(build_env, profile, dist)
}

/// Builds the page with what is there.
pub fn build(build_env: &BuildEnv, profile: &str, dist: &Path) -> Result<(), String> {
    compile(build_env, profile)?;
    bundle(build_env, profile, dist)
}

/// Compiles the page's WebAssembly, as trunk would: each finds what the other has built.
pub fn compile(build_env: &BuildEnv, profile: &str) -> Result<(), String> {
    compile_programs(build_env, profile, &[("raftbank", PROGRAM), log_worker::PROGRAM])
}

/// Each program is given with its package.
fn compile_programs(
    build_env: &BuildEnv,
    profile: &str,
    programs: &[(&str, &str)],
) -> Result<(), String> {
    let mut command = build_env.cargo();
    command.args(["build", "--target", WASM, "--profile", profile]);
    for (package, program) in programs {
        command.args(["--package", package, "--bin", program]);
    }
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them.
    run_with_signs_of_life(command.env_remove("RUSTFLAGS"), "the page")
}

/// The script and the module that wasm-bindgen makes of a compiled program, for one of its targets.
fn bind(
    build_env: &BuildEnv,
    profile: &str,
    program: &str,
    target: &str,
) -> Result<(Vec<u8>, Vec<u8>), String> {
    let built = build_env.target.join(WASM).join(if profile == "dev" { "debug" } else { profile });
    let glue = build_env.target.join("xtask").join("glue");
    empty(&glue)?;
    let mut command = build_env.command("wasm-bindgen");
    command.args(["--target", target, "--no-typescript", "--out-dir"]).arg(&glue);
    run(command.arg(built.join(program).with_extension("wasm")))?;
    if glue.join("snippets").exists() {
        return Err("a crate brings JavaScript of its own, which the page does not publish".into());
    }
    let script = read(&glue.join(format!("{program}.js")))?;
    Ok((script, read(&glue.join(format!("{program}_bg.wasm")))?))
}

/// Puts the compiled page into a folder, in place of all that was there.
pub fn bundle(build_env: &BuildEnv, profile: &str, dist: &Path) -> Result<(), String> {
    let (script, wasm) = bind(build_env, profile, PROGRAM, "web")?;
    let code = Code {
        script: File::named_by_digest(PROGRAM, ".js", script),
        wasm: File::named_by_digest(PROGRAM, "_bg.wasm", wasm),
    };
    let lessons =
        File::named_by_digest("lessons", ".json", lessons::texts(build_env)?.into_bytes());
    let (script, wasm) = log_worker::files(build_env, profile)?;
    let search_worker = read(&build_env.root.join("www").join(SEARCH_WORKER))?;
    // What the page's scripts fetch later, by the names that they have there.
    let on_demand = [
        (lessons::FILE, lessons),
        (SEARCH_WORKER, File::named_by_digest("search-worker", ".js", search_worker)),
        (log_worker::SCRIPT, File::named_by_digest(log_worker::PROGRAM.1, ".js", script)),
        (log_worker::WASM, File::named_by_digest(log_worker::PROGRAM.1, "_bg.wasm", wasm)),
    ];
    let source = |name: &str| -> Result<String, String> {
        let text = read_text(&build_env.root.join(name))?;
        Ok(on_demand.iter().fold(text, |text, (plain, file)| text.replace(plain, &file.name)))
    };
    let page = assemble(&read_text(&build_env.root.join("index.html"))?, &code, source)?;

    // Made beside the old one, which is served until the new one is whole.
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
        fs::remove_dir_all(dist).map_err(|error| cannot("empty", dist, &error))?;
    }
    fs::rename(&new, dist).map_err(|error| cannot("write", dist, &error))
}

fn empty(folder: &Path) -> Result<(), String> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(|error| cannot("empty", folder, &error))?;
    }
    fs::create_dir_all(folder).map_err(|error| cannot("make", folder, &error))
}

fn read(file: &Path) -> Result<Vec<u8>, String> {
    fs::read(file).map_err(|error| cannot("read", file, &error))
}

fn read_text(file: &Path) -> Result<String, String> {
    fs::read_to_string(file).map_err(|error| cannot("read", file, &error))
}

fn write(file: &Path, content: &[u8]) -> Result<(), String> {
    fs::write(file, content).map_err(|error| cannot("write", file, &error))
}

fn cannot(what: &str, path: &Path, error: &std::io::Error) -> String {
    format!("cannot {what} {}: {error}", path.display())
}
