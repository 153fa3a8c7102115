//! What the tests need from other ecosystems: npm packages, compilers for the log helpers, and etcd.

use crate::browser::install_packages;
use crate::build_env::{BuildEnv, find_on_path};
use crate::child::run;

pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// Installs what `package.json` lists: ESLint, TypeScript and axe-core.
pub fn provide_node_modules(build_env: &BuildEnv) -> Result<(), String> {
    provide(build_env, if cfg!(windows) { "node" } else { "npm" }, "npm")?;
    run(build_env.command(NPM).args([
        "ci",
        "--prefer-offline",
        "--ignore-scripts",
        "--no-audit",
        "--no-fund",
    ]))
}

pub fn provide_languages(build_env: &BuildEnv) -> Result<(), String> {
    provide(build_env, "python3", "python3")?;
    provide(build_env, "javac", "default-jdk-headless")?;
    provide(build_env, "go", "golang-go")
}

pub fn provide_etcd(build_env: &BuildEnv) -> Result<(), String> {
    if cfg!(target_os = "linux") { provide(build_env, "etcd", "etcd-server") } else { Ok(()) }
}

fn provide(build_env: &BuildEnv, program: &str, debian_package: &str) -> Result<(), String> {
    if find_on_path(program).is_some() {
        return Ok(());
    }
    install_packages(build_env, &[debian_package])
        .map_err(|reason| format!("{reason}. The tests need `{program}` on PATH"))
}
