//! The steps of `cargo xtask test` that read the code without running it. The table in `steps.rs`
//! describes each.

use super::Context;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::files::{empty, write};
use crate::tools::{NPM, WASM};
use std::process::Command;

pub(super) const WINDOWS: &str = "x86_64-pc-windows-gnu";
pub(super) const MACOS: &str = "aarch64-apple-darwin";

/// The generator of the page's JavaScript glue, which is outside the workspace.
const BINDGEN_MANIFEST: &str = "xtask/bindgen/Cargo.toml";

/// The arguments with which Clippy and rustdoc read the same dependencies, and so compile them once.
/// `--all-targets` would skip the program `pictures` without its feature.
const WORKSPACE: [&str; 3] = ["--workspace", "--features", "e2e/pictures"];

pub(super) fn fmt(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(build_env.cargo().args(["fmt", "--all", "--check"]))?;
    run(build_env.cargo().args(["fmt", "--check", "--manifest-path", BINDGEN_MANIFEST]))
}

pub(super) fn scripts(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(build_env.command(NPM).args(["run", "--silent", "check"]))
}

pub(super) fn styles(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(build_env.command(NPM).args(["run", "--silent", "check-styles"]))
}

pub(super) fn shell(Context { build_env, .. }: &mut Context) -> Result<()> {
    run(build_env.command("shellcheck").arg("src/bin/raftbank/commands/completions/files.bash"))
}

pub(super) fn clippy(Context { build_env, .. }: &mut Context) -> Result<()> {
    deny_warnings(lint(build_env).args(WORKSPACE).arg("--all-targets"))?;
    // Naming a test keeps the features of the first command, so only the program is read again.
    let mut with_page = lint(build_env);
    with_page.args(WORKSPACE).args(["--bin", "raftbank", "--test", "e2e"]);
    add_page(build_env, &mut with_page)?;
    deny_warnings(&mut with_page)
}

pub(super) fn clippy_glue(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut cargo = lint(build_env);
    cargo.args(["--manifest-path", BINDGEN_MANIFEST, "--target-dir"]).arg(&build_env.target);
    deny_warnings(&mut cargo)?;
    deny_warnings(lint(build_env).args(["--package", "xtask", "--no-default-features"]))
}

pub(super) fn clippy_wasm(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut cargo = lint(build_env);
    cargo.args(["--target", WASM, "--lib", "--bins"]).env_remove("RUSTFLAGS");
    for package in ["raftbank", "raftbank-page", "raftbank-ui", "raftbank-tools", "web"] {
        cargo.args(["--package", package]);
    }
    // Not --tests: unit tests and their dependencies only build natively.
    deny_warnings(cargo.args(["--test", "web"]))
}

pub(super) fn windows(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut cargo = lint(build_env);
    cargo.args(["--target", WINDOWS, "--all-targets"]);
    // The other crates touch no system. Clippy reads them as dependencies, without their unit tests.
    for package in ["raftbank", "raftbank-host", "raftbank-tester", "xtask", "e2e", "incidents"] {
        cargo.args(["--package", package]);
    }
    // Porcupine brings Criterion, which compiles a C file. Nothing is linked, so any compiler will do.
    cargo.envs([("TARGET_CC", "cc"), ("TARGET_AR", "ar"), ("CRATE_CC_NO_DEFAULTS", "1")]);
    add_page(build_env, &mut cargo)?;
    deny_warnings(&mut cargo)
}

pub(super) fn macos(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut cargo = build_env.cargo();
    cargo.args(["check", "--quiet", "--target", MACOS]);
    cargo.args(["--package", "raftbank", "--package", "xtask"]);
    add_page(build_env, &mut cargo)?;
    run(&mut cargo)
}

pub(super) fn docs(Context { build_env, .. }: &mut Context) -> Result<()> {
    let mut cargo = build_env.cargo();
    cargo.args(["doc", "--quiet", "--no-deps", "--document-private-items"]).args(WORKSPACE);
    // Naming an example adds the features that the tests ask for.
    cargo.args(["--lib", "--example", "three_servers"]);
    // These docs are for contributors, so they may link to private modules.
    run(cargo.env("RUSTDOCFLAGS", "-D warnings -A rustdoc::private_intra_doc_links"))
}

fn lint(build_env: &BuildEnv) -> Command {
    let mut cargo = build_env.cargo();
    cargo.args(["clippy", "--quiet"]);
    cargo
}

fn deny_warnings(clippy: &mut Command) -> Result<()> {
    run(clippy.args(["--", "-D", "warnings"]))
}

/// Switches on the program's feature `page`. Nothing runs, so the embedded page can be empty.
fn add_page(build_env: &BuildEnv, cargo: &mut Command) -> Result<()> {
    let folder = build_env.work("empty-page");
    if !folder.join("index.html").is_file() {
        empty(&folder)?;
        write(&folder.join("index.html"), b"")?;
    }
    cargo.args(["--features", "page"]).env("RAFTBANK_PAGE", folder);
    Ok(())
}
