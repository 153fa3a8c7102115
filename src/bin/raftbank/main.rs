//! The `raftbank` command-line program.

#[cfg(not(target_arch = "wasm32"))]
mod commands;
#[cfg(not(target_arch = "wasm32"))]
mod support;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    commands::main()
}

/// Does nothing: Cargo also builds this program when it builds the browser tests.
#[cfg(target_arch = "wasm32")]
fn main() {}
