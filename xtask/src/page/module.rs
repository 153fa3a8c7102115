//! Compiles a WebAssembly module, and generates its JavaScript glue.

use super::{PUBLISHED, empty, read, write};
use crate::build_env::BuildEnv;
use crate::child::{run, run_with_progress};
use crate::error::{Result, TaskError, cannot};
use crate::tools::WASM;
use std::fs;
use std::process::Command;

/// A package whose binary of the same name is built for the browser.
#[derive(Clone, Copy)]
pub struct Module {
    pub program: &'static str,
}

pub const PAGE: Module = Module { program: "raftbank-page" };
pub const SIDE_TOOLS: Module = Module { program: "raftbank-tools" };

/// A module after wasm-bindgen.
pub struct Bound {
    pub script: Vec<u8>,
    pub wasm: Vec<u8>,
}

/// Compiles modules with the same flags as Trunk, so that the two share build results.
pub fn compile(build_env: &BuildEnv, profile: &str, modules: &[Module]) -> Result<()> {
    run_with_progress(&mut compilation(build_env.cargo(), profile, modules), "the page")
}

/// Adds the arguments that compile these modules to a cargo command.
pub fn compilation(mut command: Command, profile: &str, modules: &[Module]) -> Command {
    command.args(["build", "--target", WASM, "--profile", profile]);
    for Module { program } in modules {
        command.args(["--package", program, "--bin", program]);
    }
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them.
    command.env_remove("RUSTFLAGS");
    command
}

impl Module {
    /// Runs wasm-bindgen on the compiled module, unless that is unchanged since the last time.
    pub fn bind(self, build_env: &BuildEnv, profile: &str) -> Result<Bound> {
        let program = self.program;
        let folder = if profile == "dev" { "debug" } else { profile };
        let compiled = build_env.target.join(WASM).join(folder).join(format!("{program}.wasm"));
        let glue = build_env.target.join("xtask").join("glue").join(folder).join(program);

        // Cargo writes the module only when it links a new one.
        let modified = fs::metadata(&compiled).and_then(|file| file.modified());
        let stamp = format!("{:?}", modified.map_err(cannot("read", &compiled))?);
        let stamp_file = glue.join("stamp");
        if fs::read_to_string(&stamp_file).ok().as_ref() != Some(&stamp) {
            empty(&glue)?;
            let mut command = build_env.command(&build_env.bindgen);
            // wasm-bindgen names the functions that it adds, even in a stripped module.
            if profile == PUBLISHED {
                command.args(["--remove-name-section", "--remove-producers-section"]);
            }
            command.args(["--target", "web", "--no-typescript", "--out-dir"]);
            run(command.arg(&glue).arg(&compiled))?;
            if glue.join("snippets").exists() {
                return Err(TaskError::Snippets);
            }
            write(&stamp_file, stamp.as_bytes())?;
        }
        let script = read(&glue.join(format!("{program}.js")))?;
        Ok(Bound { script, wasm: read(&glue.join(format!("{program}_bg.wasm")))? })
    }
}
