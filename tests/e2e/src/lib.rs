//! Support library for the end-to-end tests: starts a browser through WebDriver, finds elements by
//! role and accessible name, and operates them as a user would.

// Timeouts use the wall clock. No simulation depends on it.
#![allow(clippy::disallowed_types)]

mod axe;
mod cluster;
mod driver;
mod files;
mod locator;
mod origin;
mod page;
mod touch;

use std::path::{Path, PathBuf};
use std::process::Command;

pub use driver::{Browser, Driver};
pub use files::Download;
pub use locator::{FINDER, Locator};
pub use origin::serve;
pub use page::{Frames, Page, WAIT_TIMEOUT};
pub use touch::Point;

/// Returns the root folder of the repository.
pub fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns cargo's target folder, which a variable or the user's configuration can move.
pub fn target_folder() -> PathBuf {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--no-deps", "--format-version=1"]).current_dir(repository());
    let output = cargo.output().expect("cargo runs").stdout;
    let metadata: serde_json::Value = serde_json::from_slice(&output).expect("cargo prints JSON");
    metadata["target_directory"].as_str().expect("cargo names its target folder").into()
}
