//! Compiles a WebAssembly module, and generates its JavaScript glue.

use super::PUBLISHED;
use crate::build_env::{BuildEnv, adding_rustflags, flags_without_home};
use crate::child::{Background, run, run_with_progress};
use crate::error::{Result, TaskError, cannot};
use crate::files::{empty, read, write};
use crate::tools::{WASM, bindgen, bindgen_digest, provide_bindgen_during, provide_target};
use std::fs;
use std::process::Command;

/// A package whose binary of the same name is built for the browser.
#[derive(Clone, Copy)]
pub(crate) struct Module {
    pub program: &'static str,
}

pub(crate) const PAGE: Module = Module { program: "raftbank-page" };
pub(crate) const SIDE_TOOLS: Module = Module { program: "raftbank-tools" };

/// The folder that keeps the glue of each module that has been bound.
pub(crate) const GLUE: &str = "glue";

/// A module after wasm-bindgen.
pub(crate) struct Bound {
    pub script: Vec<u8>,
    pub wasm: Vec<u8>,
}

/// Compiles modules, and installs what that and [`Module::bind`] need.
pub(crate) fn compile(build_env: &BuildEnv, profile: &str, modules: &[Module]) -> Result<()> {
    provide_target(build_env, WASM)?;
    provide_bindgen_during(build_env, || {
        run_with_progress(&mut compilation(build_env.cargo(), profile, modules), "the page")
    })
}

/// Starts compiling modules on the cores that other work leaves idle.
pub(crate) fn start(build_env: &BuildEnv, profile: &str, modules: &[Module]) -> Result<Background> {
    Background::start(&mut compilation(build_env.low_priority_cargo(), profile, modules))
}

/// Adds the arguments that compile these modules to a cargo command. Trunk gives the same ones for
/// the local page, so the two share that build.
fn compilation(mut command: Command, profile: &str, modules: &[Module]) -> Command {
    command.args(["build", "--target", WASM, "--profile", profile]);
    for Module { program } in modules {
        command.args(["--package", program, "--bin", program]);
    }
    if profile == PUBLISHED {
        command.arg(adding_rustflags(&format!("target.{WASM}"), flags_without_home()));
    }
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them.
    command.env_remove("RUSTFLAGS");
    command
}

impl Module {
    /// Runs wasm-bindgen on the compiled module, unless that is unchanged since the last time.
    pub(crate) fn bind(self, build_env: &BuildEnv, profile: &str) -> Result<Bound> {
        let program = self.program;
        let folder = if profile == "dev" { "debug" } else { profile };
        let compiled = build_env.target.join(WASM).join(folder).join(format!("{program}.wasm"));
        let glue = build_env.work(GLUE).join(folder).join(program);

        // Cargo writes the module only when it links a new one.
        let modified = fs::metadata(&compiled).and_then(|file| file.modified());
        let stamp =
            format!("{:?} {}", modified.map_err(cannot("read", &compiled))?, bindgen_digest());
        let stamp_file = glue.join("stamp");
        if fs::read_to_string(&stamp_file).ok().as_ref() != Some(&stamp) {
            empty(&glue)?;
            let mut command = build_env.command(bindgen(build_env)?);
            command.args(["--target=web", "--no-typescript"]).arg(&compiled);
            command.arg("--out-dir").arg(&glue);
            // wasm-bindgen names the functions that it adds, even in a stripped module.
            if profile == PUBLISHED {
                command.args(["--remove-name-section", "--remove-producers-section"]);
            }
            run(&mut command)?;
            if glue.join("snippets").exists() {
                return Err(TaskError::Snippets);
            }
            write(&stamp_file, stamp.as_bytes())?;
        }
        let script = read(&glue.join(format!("{program}.js")))?;
        Ok(Bound { script, wasm: read(&glue.join(format!("{program}_bg.wasm")))? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::child::output;
    use std::collections::{BTreeMap, BTreeSet};

    /// Returns each crate that a build compiles, with its features. A crate that is compiled both for
    /// the browser and for a macro can have two sets of them.
    fn features(packages: &[&str], edges: &str) -> BTreeMap<String, BTreeSet<String>> {
        let mut tree = BuildEnv::open().unwrap().cargo();
        tree.args(["tree", "--target", WASM, "--prefix=none", "--format={p}|{f}"]);
        tree.args(["--edges", edges]);
        tree.args(packages.iter().flat_map(|package| ["--package", package]));
        let mut crates: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for line in output(&mut tree).unwrap().lines() {
            if let Some((name, features)) = line.trim_end_matches(" (*)").split_once('|') {
                crates.entry(name.to_owned()).or_default().insert(features.to_owned());
            }
        }
        crates
    }

    /// One feature more in a common crate compiles everything above it again, which takes minutes.
    #[test]
    fn the_side_tools_and_the_tests_in_the_browser_reuse_the_build_of_the_page() {
        let web_tests = ["web", PAGE.program];
        for (packages, edges) in [(&[SIDE_TOOLS.program][..], "normal"), (&web_tests, "normal,dev")]
        {
            for kind in ["no-proc-macro", "build"] {
                let page = features(&[PAGE.program], &format!("normal,{kind}"));
                let other = features(packages, &format!("{edges},{kind}"));
                assert!(page.keys().any(|name| name.starts_with("yew ")), "{page:?}");
                for (name, features) in page.iter().filter(|(name, _)| !name.contains(PAGE.program))
                {
                    let others = other.get(name).cloned().unwrap_or_default();
                    assert!(
                        features.is_subset(&others),
                        "{name}: {features:?}, and {others:?} in {packages:?}"
                    );
                }
            }
        }
    }
}
