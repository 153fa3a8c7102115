//! Support library for the end-to-end tests: starts a browser through WebDriver, finds elements by
//! role and accessible name, and operates them as a user would.

// Timeouts use the wall clock. No simulation depends on it.
#![allow(clippy::disallowed_types)]

mod axe;
mod cluster;
mod driver;
mod files;
mod locator;
mod page;
mod touch;

pub use driver::{Browser, Driver};
pub use files::Download;
pub use locator::{FINDER, Locator};
pub use page::{Frames, Page, WAIT_TIMEOUT};
pub use touch::Point;

/// Returns the root folder of the repository.
pub fn repository() -> std::path::PathBuf {
    std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}
