//! The page: Yew components over view models.
//!
//! Each feature has a folder: the picture ([`stage`]), the column ([`story`], [`inspect`]), the clock
//! ([`clock`]), [`palette`], [`settings`], the [`search`] for a failure, the course ([`learn`]), the Log [`lab`] and the workspace ([`dock`]); `app` puts
//! them together. A folder's components are in `component` and exist in a browser
//! alone. Everything else there are plain values, made from the world by pure functions, compiled
//! natively and tested there.
//!
//! A click goes one way. A component, which decides nothing, asks for a [`command::Command`]; the one
//! owner of the world, the runtime, carries it out; from the world come new view models; components
//! draw them. Time goes another way: an animation frame lets some virtual time pass, within a budget,
//! and what moves is written straight to the picture.
//!
//! The past is looked at in a world of its own, and what is done there begins a branch: the runtime
//! holds a [`Branches`](crate::sim::history::Branches), and shows what that says is looked at. Which run
//! is shown and which is saved is decided in [`session`], without a browser.

pub mod address;
#[cfg(target_arch = "wasm32")]
mod api;
#[cfg(target_arch = "wasm32")]
pub mod app;
pub mod branches;
#[cfg(target_arch = "wasm32")]
mod browser;
pub mod clock;
pub mod command;
#[cfg(target_arch = "wasm32")]
mod deflate;
pub mod dock;
pub mod form;
pub mod inspect;
#[cfg(target_arch = "wasm32")]
mod journal;
pub mod keys;
pub mod kit;
pub mod lab;
pub mod learn;
pub mod look;
pub mod own_raft;
pub mod palette;
pub mod reading;
#[cfg(target_arch = "wasm32")]
mod runtime;
pub mod search;
pub mod session;
pub mod settings;
pub mod share;
pub mod share_options;
pub mod stage;
pub mod state;
pub mod story;
pub mod tamper;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod testing;
pub mod turn;
pub mod workspace;

/// Gets ready what the page keeps, before it is drawn.
#[cfg(target_arch = "wasm32")]
pub use runtime::prepare;
