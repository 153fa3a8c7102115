//! Compiles for the later steps of `cargo xtask test` while earlier ones leave a core idle.
//!
//! A step's cargo command runs twice: ahead of time at low priority, and then in the step, which
//! finds the work done. Cargo's own lock lets only one of them build at a time.

use crate::build_env::BuildEnv;
use crate::child::Background;
use crate::error::{Result, TaskError};
use crate::harness;
use crate::steps::Step;
use crate::tools::WASM;
use std::process::Command;

/// The generator of the page's JavaScript glue, which is outside the workspace.
pub const BINDGEN_MANIFEST: &str = "xtask/bindgen/Cargo.toml";

/// A function that adds a step's arguments to a cargo command.
type Arguments = fn(Command) -> Command;

/// Each build, with the step after which it starts and the step that needs it.
const BUILDS: [(&str, &str, Arguments); 7] = [
    ("scripts", "harness", harness::compilation),
    ("harness", "clippy", clippy),
    ("harness", "native", |cargo| without_running(native_tests(cargo))),
    ("harness", "clippy-wasm", clippy_wasm),
    ("harness", "clippy-glue", clippy_glue),
    ("harness", "docs", docs),
    ("harness", "browser", |cargo| without_running(web_tests(cargo))),
];

/// The builds that have been started, each with the name of its step.
#[derive(Default)]
pub struct Ahead(Vec<(&'static str, Background)>);

impl Ahead {
    /// Starts the builds that may follow the step `done`, if their step is among `steps`. Fails if
    /// an earlier build has, so that a warning is not reported minutes late.
    pub fn advance(&mut self, build_env: &BuildEnv, done: &str, steps: &[&Step]) -> Result<()> {
        for (name, build) in self.0.extract_if(.., |(_, build)| build.has_ended()) {
            build.wait().map_err(|source| TaskError::Step { name, source: source.into() })?;
        }
        for (after, name, arguments) in BUILDS {
            if after == done && steps.iter().any(|step| step.name == name) {
                let mut command = arguments(build_env.low_priority_cargo());
                self.0.push((name, Background::start(&mut command)?));
            }
        }
        Ok(())
    }
}

fn without_running(mut tests: Command) -> Command {
    tests.arg("--no-run");
    tests
}

pub fn native_tests(mut cargo: Command) -> Command {
    cargo.args(["test", "--quiet", "--no-fail-fast", "--workspace"]);
    cargo
}

pub fn web_tests(mut cargo: Command) -> Command {
    cargo.args(["test", "--target", WASM, "--test", "web"]).env_remove("RUSTFLAGS");
    // These tests run none of this code.
    for package in ["raftbank-lab", "raftbank-logs", "raftbank-why", "regex-automata"] {
        cargo.arg("--config").arg(format!("profile.dev.package.{package}.opt-level=0"));
    }
    cargo
}

pub fn clippy(mut cargo: Command) -> Command {
    cargo.args(["clippy", "--quiet", "--workspace", "--all-targets", "--", "-D", "warnings"]);
    cargo
}

pub fn clippy_wasm(mut cargo: Command) -> Command {
    cargo.args(["clippy", "--quiet", "--target", WASM, "--lib", "--bins"]);
    for package in ["raftbank", "raftbank-page", "raftbank-ui", "raftbank-tools"] {
        cargo.args(["--package", package]);
    }
    // Not --tests: unit tests and their dependencies only build natively.
    cargo.args(["--features", "raftbank/ui", "--test", "web", "--", "-D", "warnings"]);
    cargo.env_remove("RUSTFLAGS");
    cargo
}

pub fn clippy_glue(mut cargo: Command) -> Command {
    let target = BuildEnv::open().target;
    cargo.args(["clippy", "--quiet", "--manifest-path", BINDGEN_MANIFEST, "--target-dir"]);
    cargo.arg(target).args(["--", "-D", "warnings"]);
    cargo
}

pub fn docs(mut cargo: Command) -> Command {
    cargo.args(["doc", "--quiet", "--workspace", "--lib", "--no-deps", "--document-private-items"]);
    // These docs are for contributors, so they may link to private modules.
    cargo.env("RUSTDOCFLAGS", "-D warnings -A rustdoc::private_intra_doc_links");
    cargo
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::steps::STEPS;

    #[test]
    fn each_build_starts_before_its_step() {
        let position = |name| STEPS.iter().position(|step| step.name == name).unwrap();
        for (after, name, _) in BUILDS {
            assert!(position(after) < position(name), "{name}");
        }
    }
}
