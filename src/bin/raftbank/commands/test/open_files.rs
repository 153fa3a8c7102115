//! Fits the number of jobs to the limit of open files, which is only 256 by default on macOS.
//!
//! A job runs one cluster at a time, and holds pipes to all its nodes.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use std::os::fd::AsFd;
use std::{io, iter};

/// The `OPEN_MAX` of macOS. It may refuse a higher soft limit, even if there is no hard one.
const SOFT_LIMIT: u64 = 10_240;

/// A node's three pipes, and that of the guard of its process group.
const FILES_PER_NODE: usize = 4;

/// The further files while a node starts: its own ends of the three pipes, and both ends of the one
/// through which `Command` may learn of an error.
const FILES_PER_START: usize = 5;

#[derive(Debug, thiserror::Error)]
#[error(
    "the nodes of one run need {needed} open files, but the limit leaves room for only {free}. \
     Raise the hard limit (ulimit -Hn), or use fewer nodes"
)]
pub(super) struct TooFewFiles {
    needed: usize,
    free: usize,
}

/// Raises the limit, and returns how many of these jobs fit within it: at least one.
pub(super) fn make_room(jobs: usize, node_count: u8) -> Result<usize, TooFewFiles> {
    raise_limit();
    let needed = FILES_PER_NODE * usize::from(node_count) + FILES_PER_START;
    match count_free(jobs * needed) {
        free if free < needed => Err(TooFewFiles { needed, free }),
        free => Ok(free / needed),
    }
}

fn raise_limit() {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let wanted = maximum.map_or(SOFT_LIMIT, |maximum| maximum.min(SOFT_LIMIT));
    if current.is_some_and(|current| current < wanted) {
        // If the system refuses, fewer jobs run.
        let _ = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum });
    }
}

/// Counts the files that can still be opened, up to `most`. It opens them, because the limit does
/// not say how many this program has inherited.
fn count_free(most: usize) -> usize {
    let open = || io::stderr().as_fd().try_clone_to_owned().ok();
    let files: Vec<_> = iter::from_fn(open).take(most).collect();
    files.len()
}
