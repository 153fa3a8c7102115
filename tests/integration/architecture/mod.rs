//! Enforces the import rules between crates, and between the modules of one crate.
//!
//! [`rules`] checks each file against the layers, and [`cycles`] checks the imports within each
//! layer of the page. [`features`] lists those between its features. All work on the paths that
//! [`scan`] finds in the source text.

mod cycles;
mod features;
mod rules;
mod scan;

use rules::Part;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[test]
fn the_bank_and_the_simulation_keep_their_layers() {
    check("crates/bank/src", Part::Engine);
    check("crates/sim/src", Part::Engine);
}

/// Lists the crates that are compiled for a package's product.
fn dependencies(package: &str, target: &str) -> Vec<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--edges=normal", "--prefix=none", "--package", package]);
    cargo.args(["--target", target]);
    let output = cargo.output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8(output.stdout).unwrap();
    tree.lines().filter_map(|line| line.split(' ').next()).map(str::to_owned).collect()
}

#[test]
fn nobody_compiles_what_they_did_not_come_for() {
    const LINUX: &str = "x86_64-unknown-linux-gnu";
    const BROWSER: &str = "wasm32-unknown-unknown";
    for (package, target, unwanted) in [
        ("raftbank-bank", LINUX, ["raftbank-sim", "raftbank-ui", "raftbank-logs"]),
        ("raftbank-page", BROWSER, ["raftbank-tools", "raftbank-lab", "raftbank-logs"]),
        ("raftbank-page", BROWSER, ["raftbank-change", "rhai", "similar"]),
        ("raftbank-page", BROWSER, ["raftbank-grade", "mailparse", "flate2"]),
        ("raftbank", LINUX, ["raftbank-ui", "raftbank-tools", "criterion"]),
    ] {
        let found = dependencies(package, target);
        assert!(found.iter().any(|name| name == "raftbank-raft"), "{package}: {found:?}");
        for name in unwanted {
            assert!(!found.iter().any(|found| found == name), "{package} depends on {name}");
        }
    }
}

#[test]
fn nothing_in_crates_depends_on_a_tool() {
    let manifests = |folder: &str| {
        let packages = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join(folder)).unwrap();
        packages
            .filter_map(|entry| fs::read_to_string(entry.unwrap().path().join("Cargo.toml")).ok())
    };
    let tools: Vec<_> =
        manifests("tools").map(|text| text.split('"').nth(1).unwrap().to_owned()).collect();
    assert!(tools.contains(&"raftbank-logs".to_owned()), "{tools:?}");
    for manifest in manifests("crates") {
        let is_used = |tool: &&String| manifest.lines().any(|line| line.starts_with(tool.as_str()));
        assert_eq!(tools.iter().find(is_used), None, "{manifest}");
    }
}

#[test]
fn the_page_keeps_its_layers() {
    check("crates/ui/src", Part::Page);
    check("tools/pages/src", Part::Tools);
}

#[test]
fn no_layer_of_the_page_has_an_import_cycle() {
    if let Some(cycle) = cycles::find(&sources("crates/ui/src")) {
        panic!("import cycle:\n{cycle}");
    }
}

fn check(root: &str, part: Part) {
    let violations: Vec<String> = sources(root)
        .iter()
        .flat_map(|(file, source)| rules::violations(part, file, source))
        .map(|violation| format!("{root}/{violation}"))
        .collect();
    assert!(violations.is_empty(), "{} violations:\n{}", violations.len(), violations.join("\n"));
}

/// Reads the Rust files under `root`. Returns each one's path relative to `root`, and its text.
fn sources(root: &str) -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(root);
    let files = rust_files(&root);
    assert!(files.len() > 10, "only {} sources were found", files.len());
    let read = |file: &PathBuf| {
        let source = fs::read_to_string(file).expect("a source is readable text");
        let name = file.strip_prefix(&root).expect("the file is below the root");
        (name.to_string_lossy().replace('\\', "/"), source)
    };
    files.iter().map(read).collect()
}

fn rust_files(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).expect("the sources are readable") {
        let path = entry.expect("the sources are readable").path();
        if path.is_dir() {
            files.extend(rust_files(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            files.push(path);
        }
    }
    files.sort();
    files
}
