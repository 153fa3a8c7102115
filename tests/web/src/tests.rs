//! The Rust tests that need a real browser: the `localStorage` disk, the payments reader, and
//! determinism in WebAssembly. They run in headless Chromium or Firefox; a native build of this file
//! is empty.
//!
//! `cargo xtask test --only browser`, or `cargo test --target wasm32-unknown-unknown --test web`

#![cfg(target_arch = "wasm32")]

mod local_storage;
mod payments;
mod same_everywhere;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
