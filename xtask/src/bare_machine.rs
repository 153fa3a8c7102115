//! Runs a test as on a machine that has no browser, no apt-get and an empty tool cache.
//!
//! The environment belongs to the whole process, so the test starts itself again in another.

use crate::build_env::find_on_path;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, thread};

/// The variable by which the second process knows itself.
const INSIDE: &str = "RAFTBANK_BARE_MACHINE";

/// Runs the body of the calling test with these environment variables.
pub(crate) fn on_bare_machine(variables: &[(&str, &str)], body: impl FnOnce()) {
    if env::var_os(INSIDE).is_some() {
        return body();
    }
    let folder = tempfile::tempdir().unwrap();
    for name in ["curl", "rustc"] {
        if let Some(program) = find_on_path(name) {
            symlink(program, folder.path().join(name)).unwrap();
        }
    }
    let mut test = Command::new(env::current_exe().unwrap());
    test.args(["--include-ignored", "--exact", thread::current().name().unwrap()]);
    test.envs(["PATH", "XDG_CACHE_HOME", INSIDE].map(|name| (name, folder.path())));
    test.env_remove("CHROME").env_remove("CHROMEDRIVER").env_remove("FIREFOX");
    let output =
        test.env("no_proxy", "127.0.0.1").envs(variables.iter().copied()).output().unwrap();
    let report = String::from_utf8_lossy(&output.stdout);
    assert!(report.contains("test result: ok. 1 passed"), "{report}");
}

/// Puts a program on that machine's PATH, which only prints this version.
pub(crate) fn install_stand_in(name: &str, version: &str) -> PathBuf {
    install_script(name, &script_printing(version))
}

/// Puts a script on that machine's PATH.
pub(crate) fn install_script(name: &str, script: &str) -> PathBuf {
    let program = Path::new(&env::var_os(INSIDE).unwrap()).join(name);
    // Writing through a link would overwrite the real program.
    if program.is_symlink() {
        fs::remove_file(&program).unwrap();
    }
    fs::write(&program, script).unwrap();
    fs::set_permissions(&program, fs::Permissions::from_mode(0o755)).unwrap();
    program
}

/// Puts a program on that machine's PATH, which only records its arguments. Returns the file in
/// which each call adds a line, with each argument in brackets.
pub(crate) fn install_recorder(name: &str) -> PathBuf {
    let script = "#!/bin/sh\n{ printf '[%s]' \"$@\"; echo; } >> \"$0.calls\"\n";
    install_script(name, script).with_extension("calls")
}

pub(crate) fn script_printing(version: &str) -> String {
    format!("#!/bin/sh\necho '{version}'\n")
}
