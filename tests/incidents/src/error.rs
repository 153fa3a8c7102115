//! The reasons why an incident cannot be staged or graded.

use std::io;

pub type Result<T> = std::result::Result<T, Error>;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("cannot start {0}, which must be on PATH: {1}")]
    Start(String, io::Error),
    #[error("gave up waiting until {0}")]
    Timeout(&'static str),
    #[error("cannot send SIG{0} to a server")]
    Signal(&'static str),
    #[error("no port is free")]
    NoPort,
    #[error("cannot read the logs: {0}")]
    Logs(#[from] raftbank_logs::Unusable),
    #[error(transparent)]
    Json(#[from] serde_json::Error),
    #[error(transparent)]
    Io(#[from] io::Error),
}
