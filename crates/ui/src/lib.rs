//! The page: Yew components over view models. This is Raftbank's own code, not a library API.
//!
//! The folders are layers. Each imports only from those listed before it:
//!
//! | layer | contains |
//! |---|---|
//! | [`platform`] | browser APIs, compression, the crash journal, the page's address |
//! | [`text`] | formatting and parsing of numbers, times and names |
//! | [`widgets`] | buttons, icons and geometry |
//! | [`model`] | commands, the selection, queries about a bank, shortcuts, the render schedule |
//! | [`features`] | one folder for each part of the page |
//! | [`runtime`] | the session and the controller, which are plain Rust, and the driver that runs them in a browser |
//! | `app` | the root component and `window.raftbank` |
//!
//! `legacy` stands beside them, and reads what earlier releases left in the browser.
//!
//! Data flows one way. A component sends a [`Command`](model::command::Command) and decides nothing.
//! The runtime, which owns the simulation, executes it. Pure functions then build new view models,
//! and components render them. Each animation frame advances virtual time within a budget, and
//! writes moving shapes straight to the SVG.
//!
//! A feature's components are in its `component` module and compile for the browser only. Its view
//! models are plain structs, which are tested natively.

// Components are not compiled natively, so only the browser's build can tell what is unused.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unreachable_pub, unused_imports))]

#[cfg(target_arch = "wasm32")]
pub mod app;
pub mod features;
mod legacy;
pub mod model;
pub mod platform;
mod runtime;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod testing;
pub mod text;
pub mod widgets;

#[cfg(target_arch = "wasm32")]
pub use runtime::driver::{prepare, worker};
