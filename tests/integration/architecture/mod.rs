//! The import rules that Cargo cannot enforce: those between the modules of one crate.

mod rules;
mod scan;

use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn the_engine_keeps_its_layers() {
    check("crates/engine/src", "");
}

#[test]
fn the_page_keeps_its_layers() {
    check("src", "ui");
}

fn check(root: &str, module: &str) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join(root);
    let files = rust_files(&root.join(module));
    assert!(files.len() > 10, "only {} sources were found", files.len());
    let mut violations = Vec::new();
    for file in files {
        let source = fs::read_to_string(&file).expect("a source is readable text");
        let name = file.strip_prefix(&root).expect("it was found below the root");
        let name = name.to_string_lossy().replace('\\', "/");
        violations.extend(rules::violations(&name, &source));
    }
    assert!(violations.is_empty(), "{} violations:\n{}", violations.len(), violations.join("\n"));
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
