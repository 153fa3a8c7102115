//! Creates a workspace with a copy of the engine, the planted bugs and the driver.
//!
//! Each bug replaces one text in a source file by a version with a switch, so the clone's own files
//! stay as they are. An environment variable turns one switch on at run time.

use super::bugs::Bug;
use super::{PlantedError, SWITCH, all_bugs};
use crate::files::{copy, copy_folder, read_text, remove, write};
use std::path::Path;

/// The crates with bugs, and those that they depend on.
const CRATES: [&str; 9] =
    ["bank", "input", "nakamoto", "raft", "scenario", "sim", "text", "view", "why"];

/// The start of the copy's manifest. The release profile has all checks on, and panics unwind.
const MANIFEST: &str = r#"[workspace]
members = ["crates/*"]
resolver = "3"

[profile.dev]
debug = false

[profile.dev.package.raftbank-nakamoto]
opt-level = 1

[profile.dev.package.sha2]
opt-level = 3
debug-assertions = false

[profile.release]
opt-level = 2
debug-assertions = true
overflow-checks = true

[profile.release.package.sha2]
debug-assertions = false

"#;

const EFFORT: &str = "tests/effort";

const DRIVER: &str = "src/commands/planted/driver.rs";

/// Copies the engine of the checkout `sources` to `folder`, and plants all bugs there.
pub(super) fn plant(sources: &Path, folder: &Path) -> Result<(), PlantedError> {
    let crates = folder.join("crates");
    remove(&crates)?;
    // A checkout of an earlier release lacks `scenario`, which only the directed tests need.
    for name in CRATES.into_iter().filter(|name| sources.join("crates").join(name).is_dir()) {
        copy_folder(&sources.join("crates").join(name), &crates.join(name))?;
    }
    // The crates' tests use this one, except in a checkout of an earlier release.
    let effort = sources.join(EFFORT);
    if effort.is_dir() {
        copy_folder(&effort, &folder.join(EFFORT))?;
    }

    // The copy is a workspace of its own, with the same versions of its dependencies.
    let shared = workspace_tables(&read_text(&sources.join("Cargo.toml"))?);
    write(&folder.join("Cargo.toml"), format!("{MANIFEST}{shared}").as_bytes())?;
    copy(&sources.join("Cargo.lock"), &folder.join("Cargo.lock"))?;
    copy(
        &Path::new(env!("CARGO_MANIFEST_DIR")).join(DRIVER),
        &crates.join("sim/src/bin/driver.rs"),
    )?;
    all_bugs().try_for_each(|bug| {
        let path = crates.join(bug.file);
        Ok(write(&path, with_bug(&read_text(&path)?, bug)?.as_bytes())?)
    })
}

/// The text of a source file with a bug in it.
fn with_bug(source: &str, bug: &Bug) -> Result<String, PlantedError> {
    let Bug { name, file, old, new, .. } = bug;
    let count = source.matches(old).count();
    if count != 1 {
        return Err(PlantedError::Stale { bug: name, file, count });
    }
    // In the bug's new text, `BUG` stands for this condition, and `OLD` for the text that it
    // replaces.
    let switch = format!(
        "std::convert::identity({{ static ON: std::sync::LazyLock<bool> = std::sync::LazyLock::new(|| \
         std::env::var({SWITCH:?}).is_ok_and(|bug| bug == {name:?})); *ON }})"
    );
    Ok(source.replace(old, &new.replace("BUG", &switch).replace("OLD", old)))
}

/// The tables `[workspace.*]` of a manifest, from which the crates inherit.
fn workspace_tables(manifest: &str) -> String {
    let mut is_wanted = false;
    let lines = manifest.split_inclusive('\n').filter(|line| {
        if line.starts_with('[') {
            is_wanted = line.starts_with("[workspace.");
        }
        is_wanted
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build_env::BuildEnv;
    use std::assert_matches;

    #[test]
    fn every_bug_replaces_a_text_that_occurs_once_in_the_sources() {
        let folder = tempfile::tempdir().unwrap();
        plant(&BuildEnv::open().unwrap().root, folder.path())
            .unwrap_or_else(|error| panic!("{error}"));
        for Bug { name, file, .. } in all_bugs() {
            let planted = read_text(&folder.path().join("crates").join(file)).unwrap();
            assert!(planted.contains(&format!("bug == {name:?}")), "{name} has no switch");
        }
    }

    #[test]
    fn a_text_that_is_missing_or_ambiguous_is_an_error() {
        let bug = all_bugs().next().unwrap();
        for times in [0, 2] {
            let planted = with_bug(&bug.old.repeat(times), bug);
            assert_matches!(planted, Err(PlantedError::Stale { count, .. }) if count == times);
        }
    }
}
