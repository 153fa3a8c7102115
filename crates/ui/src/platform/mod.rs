//! The browser as a platform: its APIs, the page's address and the size of the screen.

pub mod address;
#[cfg(target_arch = "wasm32")]
pub mod browser;
#[cfg(target_arch = "wasm32")]
pub(super) mod compression;
#[cfg(target_arch = "wasm32")]
pub mod crash_journal;
pub(crate) mod deletion;
#[cfg(target_arch = "wasm32")]
pub mod listener;
pub mod screen_size;
#[cfg(target_arch = "wasm32")]
pub(crate) mod tools;
pub mod work;
#[cfg(target_arch = "wasm32")]
pub mod worker;
