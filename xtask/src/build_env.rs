//! The build environment: the clone, its target folder, the user's cache and the tools on PATH.

use crate::child::output;
use crate::error::{Result, TaskError};
use serde_json::Value;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};

/// Paths and tools that all child processes share.
#[derive(Clone)]
pub(crate) struct BuildEnv {
    /// The clone's top folder.
    pub root: PathBuf,
    /// Cargo's target folder.
    pub target: PathBuf,
    /// Folders that children search before PATH: the tools that were found in the cache.
    folders: Vec<PathBuf>,
}

impl BuildEnv {
    /// Opens the environment of the clone that this program was built from.
    pub(crate) fn open() -> Result<Self> {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let root = root.parent().expect("xtask is a folder of the clone").to_owned();
        let mut build_env = Self { root, target: PathBuf::new(), folders: Vec::new() };

        // A variable or any of the user's configuration files can move the target folder.
        let metadata =
            output(build_env.cargo().args(["metadata", "--no-deps", "--format-version=1"]))?;
        let metadata: Value = serde_json::from_str(&metadata).unwrap_or_default();
        let target = metadata["target_directory"].as_str();
        build_env.target = target.ok_or(TaskError::NotReported("its target folder".into()))?.into();
        Ok(build_env)
    }

    /// Puts a folder ahead of PATH, and of the folders added earlier, for child processes.
    pub(crate) fn add_folder(&mut self, folder: PathBuf) {
        if !self.folders.contains(&folder) {
            self.folders.insert(0, folder);
        }
    }

    /// Returns the path of a file or folder of xtask's own, inside the target folder.
    pub(crate) fn work(&self, name: &str) -> PathBuf {
        self.target.join("xtask").join(name)
    }

    /// Returns the folder in which the tests build the published page.
    pub(crate) fn dist(&self) -> PathBuf {
        self.work("dist")
    }

    /// A command in the clone's top folder, with the tools on its PATH and no standard input.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.root).stdin(Stdio::null()).env("PATH", self.path());
        command
    }

    /// The cargo that runs this program.
    pub(crate) fn cargo(&self) -> Command {
        let cargo = env::var("CARGO").unwrap_or_else(|_| "cargo".to_owned());
        self.command(&cargo)
    }

    /// Like [`Self::cargo`], but at low priority where the system has `nice`.
    pub(crate) fn low_priority_cargo(&self) -> Command {
        let Some(nice) = find_on_path("nice") else { return self.cargo() };
        let mut command = self.command(nice);
        command.args(["-n", "19"]).arg(self.cargo().get_program());
        command
    }

    fn path(&self) -> OsString {
        let inherited = env::var_os("PATH").unwrap_or_default();
        let folders = self.folders.iter().cloned().chain(env::split_paths(&inherited));
        env::join_paths(folders).unwrap_or(inherited)
    }
}

/// Finds a program on PATH.
pub(crate) fn find_on_path(name: &str) -> Option<PathBuf> {
    let file = format!("{name}{}", env::consts::EXE_SUFFIX);
    env::split_paths(&env::var_os("PATH")?)
        .map(|folder| folder.join(&file))
        .find(|path| path.is_file())
}

/// Whether a program is a snap, or Ubuntu's script that starts one. A snap cannot read the temporary
/// folder, in which the tests keep a browser's profile.
pub(crate) fn is_snap(program: &Path) -> bool {
    let is_short = fs::metadata(program).is_ok_and(|file| file.len() < 100_000);
    let starts_snap = || fs::read_to_string(program).is_ok_and(|text| text.contains("/snap/bin/"));
    program.starts_with("/snap") || is_short && starts_snap()
}

/// Returns the compiler flags that keep the builder's home folder out of a published file.
/// Panic messages would otherwise hold the path of each dependency's source.
pub(crate) fn flags_without_home() -> Vec<String> {
    let cargo_home = env::var_os("CARGO_HOME").map(PathBuf::from);
    // The last prefix that matches applies.
    let folders = [(env::home_dir(), "~"), (cargo_home, "~/.cargo")];
    let flags = folders.into_iter().filter_map(|(folder, name)| {
        Some(format!("--remap-path-prefix={}={name}", folder?.display()))
    });
    flags.collect()
}

/// Returns cargo's argument that adds compiler flags to those of a table in `.cargo/config.toml`.
pub(crate) fn adding_rustflags(table: &str, flags: Vec<String>) -> String {
    // TOML reads a JSON array of strings.
    format!("--config={table}.rustflags={}", Value::from(flags))
}

/// Returns the tool cache, in which each tool has a folder.
pub(crate) fn tools_folder() -> Result<PathBuf> {
    Ok(cache_folder()?.join("tools"))
}

/// The user's cache folder for Raftbank, outside any clone.
pub(crate) fn cache_folder() -> Result<PathBuf> {
    let under = |name: &str, rest: &str| {
        env::var_os(name)
            .filter(|path| !path.is_empty())
            .map(|folder| PathBuf::from(folder).join(rest))
    };
    let folder = under("XDG_CACHE_HOME", "").or_else(|| match env::consts::OS {
        "windows" => under("LOCALAPPDATA", ""),
        "macos" => under("HOME", "Library/Caches"),
        _ => under("HOME", ".cache"),
    });
    let folder = folder.ok_or(TaskError::NoCache)?;
    Ok(folder.join("raftbank"))
}
