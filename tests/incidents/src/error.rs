//! The reasons why an incident cannot be staged or graded.

use std::io;
use std::path::PathBuf;

pub(crate) type Result<T> = std::result::Result<T, Error>;

#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error("cannot start {0}, which must be on PATH: {1}")]
    Start(String, io::Error),
    #[error("cannot find etcd's version in the output of `etcd --version`: {0:?}")]
    UnknownVersion(String),
    #[error(
        "etcd-text needs etcd 3.4, but etcd {0} is on PATH, which writes JSON and no text logs. Put \
         etcd 3.4 first on PATH, or name only the product etcd"
    )]
    NoTextLogs(String),
    #[error("cannot unpack {}: {}", .0.display(), .1)]
    Unpack(PathBuf, io::Error),
    #[error("cannot save {}: {}", .0.display(), .1)]
    Save(PathBuf, io::Error),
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
