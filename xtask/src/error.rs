//! The errors that the commands share.

use std::io;
use std::path::{Path, PathBuf};
use std::process::ExitStatus;

pub(crate) type Result<T, E = TaskError> = std::result::Result<T, E>;

#[derive(Debug, thiserror::Error)]
pub(crate) enum TaskError {
    #[error("cannot {verb} {}: {source}", path.display())]
    File { verb: &'static str, path: PathBuf, source: io::Error },
    #[error("could not run `{command}`: {source}")]
    Spawn { command: String, source: io::Error },
    #[error("`{command}` ended with {status}")]
    Exit { command: String, status: ExitStatus },
    #[error("cargo did not report {0}")]
    NotReported(String),
    #[error("some steps did not pass. To repeat them: cargo xtask test --only {}", .0.join(" --only "))]
    StepsFailed(Vec<&'static str>),

    #[error("no place for tools: set HOME or XDG_CACHE_HOME to a folder")]
    NoCache,
    #[error("{variable} names {}, and there is no such program", program.display())]
    NoSuchProgram { variable: &'static str, program: PathBuf },
    #[error(
        "{0} is missing, and so is rustup, which would add it: get rustup at https://rustup.rs, \
         or install it with your system's Rust"
    )]
    NoRustup(String),
    #[error(
        "rustup has added {0}, but not to the Rust that is on PATH. Put rustup's folder first on \
         PATH, or add it in the way that you installed that Rust"
    )]
    OtherRust(String),
    #[error("{0} was installed but does not run")]
    BrokenTool(&'static str),
    #[error("Cargo.lock names no wasm-bindgen")]
    NoWasmBindgen,
    #[error("these programs are missing, and must be installed:\n  {}", .0.join("\n  "))]
    MissingPrograms(Vec<String>),
    #[error(
        "nothing was installed. Install the packages yourself, or repeat the command with --yes:\n  \
         sudo apt-get update && sudo apt-get {0}"
    )]
    InstallDeclined(String),
    #[error("this shallow clone lacks commit {0}, which is a release. Run `git fetch --unshallow`")]
    ShallowClone(&'static str),
    #[error("git cannot find commit {0}, which is a release. That takes a clone with the history")]
    NoHistory(&'static str),

    #[error("{} holds other files, which a build would delete", .0.display())]
    FolderInUse(PathBuf),
    #[error("this command is a Trunk hook, and TRUNK_STAGING_DIR is not set")]
    NotInTrunk,
    #[error("a crate brings JavaScript of its own, which the page does not publish")]
    Snippets,
    #[error("index.html has a directive that xtask/src/page does not understand: {0}")]
    Directive(String),
    #[error("{} holds no page that `cargo xtask build` has made", .0.display())]
    NoPage(PathBuf),
    #[error("the page has a site address already. To change it, leave out --built")]
    HasSiteUrl,
    #[error("the tag is {0}, but Cargo.toml has version {version}", version = env!("CARGO_PKG_VERSION"))]
    WrongTag(String),
    #[error("{} contains the builder's home folder", .0.display())]
    HomeFolderPublished(PathBuf),

    #[error("{} no longer contains '{text}', which the benchmark edits", file.display())]
    MissingText { text: &'static str, file: PathBuf },
    #[error("`{command}` failed before it printed '{awaited}'")]
    ServerFailed { command: String, awaited: &'static str },
    #[error("{address} does not serve the page: {reason}")]
    NotServed { address: String, reason: String },
}

/// Returns a function that wraps an I/O error with what was attempted: `cannot read PATH: …`.
pub(crate) fn cannot(verb: &'static str, path: &Path) -> impl Fn(io::Error) -> TaskError {
    move |source| TaskError::File { verb, path: path.to_owned(), source }
}
