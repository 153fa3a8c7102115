//! Finds a lab's packages, and the way in which its year builds them.
//!
//! The MIT course has changed its folders and its build over the years. `labrpc` is its package
//! that simulates the network, and the place where RPCs are recorded.

use super::LabError;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};

/// The places of the Raft package, seen from the current folder.
const PACKAGES: [&str; 5] = [".", "raft1", "raft", "src/raft1", "src/raft"];

pub(super) struct Layout {
    pub package: PathBuf,
    pub labrpc: PathBuf,
    /// Since 2026, each server is a process. This is the source of its program.
    pub daemon: Option<PathBuf>,
    /// The environment that Go needs for a lab from before modules.
    pub environment: Vec<(&'static str, OsString)>,
}

impl Layout {
    pub(super) fn find(folder: &Path) -> Result<Self, LabError> {
        let mut found = PACKAGES.iter().filter_map(|place| folder.join(place).canonicalize().ok());
        let package = found.find(|path| is_raft(path));
        let package = package.ok_or_else(|| LabError::NoLab(folder.to_owned()))?;
        let source = package.parent().unwrap_or(&package);
        let [beside, inside] = [source, &package].map(|parent| parent.join("labrpc/labrpc.go"));
        let labrpc = if inside.is_file() { inside } else { beside };
        if !labrpc.is_file() {
            return Err(LabError::NoLabrpc(labrpc));
        }
        let name = package.file_name().unwrap_or_default().display();
        let daemon = Some(source.join(format!("main/{name}d.go"))).filter(|file| file.is_file());

        // The way in which the package imports `labrpc` shows whether the lab predates Go modules.
        let imports = |path: &str| {
            let has_import = |text: &str| text.lines().any(|line| is_import(line, path));
            let mut files = go_files(&package).filter_map(|file| fs::read(file).ok());
            files.any(|bytes| has_import(&String::from_utf8_lossy(&bytes)))
        };
        let no_modules = ("GO111MODULE", "off".into());
        let environment = if imports("../labrpc") {
            // Go refuses relative imports inside a GOPATH, so this one contains no package.
            vec![no_modules, ("GOPATH", package.clone().into())]
        } else if imports("labrpc") && !labrpc.with_file_name("go.mod").exists() {
            vec![no_modules, ("GOPATH", source.parent().unwrap_or(source).into())]
        } else {
            Vec::new()
        };
        Ok(Self { package, labrpc, daemon, environment })
    }
}

fn is_raft(folder: &Path) -> bool {
    let is_named =
        folder.ends_with("raft") || folder.ends_with("raft1") || folder.join("raft.go").is_file();
    is_named && go_files(folder).any(|file| file.to_string_lossy().ends_with("_test.go"))
}

fn go_files(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths.filter(|path| path.extension().is_some_and(|ending| ending == "go") && path.is_file())
}

fn is_import(line: &str, path: &str) -> bool {
    line.trim_start().trim_start_matches("import").trim_start().starts_with(&format!("\"{path}\""))
}
