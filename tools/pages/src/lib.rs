//! The pages of the side tools. This is Raftbank's own code, not a library API.
//!
//! They are a second WebAssembly module, so that a visitor who came for the bank does not download
//! them. The module shares widgets with the page at compile time, and no memory at run time: the
//! page sends a [`ToolView`](raftbank_ui::model::tool::ToolView) as JSON, and gets
//! [`ToolRequest`](raftbank_ui::model::tool::ToolRequest)s back. The page keeps the top bar, the
//! menu and the address.
//!
//! The tools' logic is in `raftbank-change`, `raftbank-grade`, `raftbank-lab` and `raftbank-logs`,
//! which the program uses too.

// Components are not compiled natively, so only the browser's build can tell what is unused.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unreachable_pub, unused_imports))]

pub mod change;
mod grade;
pub(crate) mod lab;
pub(crate) mod log_viewer;
#[cfg(target_arch = "wasm32")]
pub mod root;
#[cfg(target_arch = "wasm32")]
mod styles;
