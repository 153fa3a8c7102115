//! What end-to-end tests of the page need: a driven browser, and the means to find
//! things by role and accessible name and to act on them as a person does.

// Deadlines are measured on the clock; no run of the engine depends on it.
#![allow(clippy::disallowed_types)]

mod axe;
mod cluster;
mod driver;
mod files;
mod fingers;
mod locator;
mod page;

pub use driver::{Browser, Driver};
pub use files::Download;
pub use fingers::Spot;
pub use locator::{FINDER, Locator};
pub use page::{PATIENCE, Page};

/// The top folder of the clone.
pub fn repository() -> std::path::PathBuf {
    std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
