//! The owner of the simulation: a [`session`] in plain Rust, and the driver that runs it in a browser.

#[cfg(target_arch = "wasm32")]
pub(super) mod driver;
pub mod session;
#[cfg(any(target_arch = "wasm32", test))]
mod write_buffer;
