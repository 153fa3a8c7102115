//! Hides from a step the programs that it has not declared.
//!
//! The machine, or an earlier step, may have installed them. A step that used one would pass there,
//! and fail in a fresh clone. So each is shadowed on the step's PATH by a script that fails.

use crate::build_env::BuildEnv;
use crate::error::{Result, cannot};
use crate::files::{empty, write};
use crate::tools::Need;
use std::fs;
use std::os::unix::fs::PermissionsExt;

/// The programs that steps find on PATH, and the needs that provide them.
const PROGRAMS: [(&[&str], &[Need]); 10] = [
    (&["node"], &[Need::Node, Need::Npm]),
    (&["npm", "npx"], &[Need::Npm]),
    (&["python", "python3", "java", "javac", "go"], &[Need::Languages]),
    (&["curl", "wget"], &[Need::Curl]),
    (&["shellcheck"], &[Need::ShellCheck]),
    (&["etcd"], &[Need::Etcd]),
    (&["trunk"], &[Need::Trunk]),
    (&["wasm-bindgen", "wasm-bindgen-test-runner"], &[Need::TestRunner, Need::Trunk]),
    (&["geckodriver"], &[Need::Firefox, Need::AnyBrowser]),
    (&["Xvfb"], &[Need::WebKit]),
];

/// Returns an environment without the programs that none of a step's `needs` provides.
pub(super) fn hide(mut build_env: BuildEnv, step: &str, needs: &[Need]) -> Result<BuildEnv> {
    let folder = build_env.work("undeclared").join(step);
    empty(&folder)?;
    for (programs, providers) in PROGRAMS {
        if providers.iter().any(|provider| needs.contains(provider)) {
            continue;
        }
        for program in programs {
            let reason = format!("the step {step} uses {program} without Need::{:?}", providers[0]);
            let script = folder.join(program);
            write(&script, format!("#!/bin/sh\necho '{reason}' >&2\nexit 127\n").as_bytes())?;
            fs::set_permissions(&script, fs::Permissions::from_mode(0o755))
                .map_err(cannot("write", &script))?;
        }
    }
    build_env.add_folder(folder);
    Ok(build_env)
}
