//! Cuts the logs of an incident, as a person does who pastes only a part of them.

use super::collection::{Logs, ServerLog};
use crate::cluster::log_name;
use std::fmt;
use std::num::NonZeroUsize;

/// The length of an excerpt that is cut at both ends: about one election, as one server prints it.
const PASTED_LINES: usize = 20;

/// Consecutive lines of the logs, counted from 0 and without line `until`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Excerpt {
    pub source: Source,
    pub from: usize,
    pub until: usize,
}

/// The lines that an [`Excerpt`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Source {
    /// Those of this server. The other files are left out.
    Server(usize),
    /// Those of all servers by time, so that the files are cut at one moment, as by `--since`.
    Merged,
    /// Those of each file, so that the files are cut at different moments, as by `head`.
    EachFile,
}

impl Excerpt {
    /// Returns, for a cut at every `step` lines, all lines before it, all after it, and a few after
    /// it.
    pub(super) fn all(logs: &[ServerLog], step: NonZeroUsize) -> Vec<Self> {
        let lengths = || logs.iter().map(|(_, text)| text.lines().count());
        let servers = logs.iter().map(|(server, _)| Source::Server(*server)).zip(lengths());
        let longest = lengths().max().unwrap_or(0);
        let together = [(Source::Merged, lengths().sum()), (Source::EachFile, longest)];
        let mut all = Vec::new();
        for (source, length) in servers.chain(together) {
            for cut in (1..length).step_by(step.get()) {
                all.push(Self { source, from: 0, until: cut });
                all.push(Self { source, from: cut, until: length });
                if cut + PASTED_LINES < length {
                    all.push(Self { source, from: cut, until: cut + PASTED_LINES });
                }
            }
        }
        all
    }

    /// Returns the name and the text of each file that has a line in the excerpt.
    pub(super) fn files(self, Logs { by_server, merged }: &Logs) -> Vec<(String, String)> {
        let files = by_server.iter().map(|(own, text)| {
            let own_lines = |cut: usize| match self.source {
                Source::Server(server) if server != *own => 0,
                Source::Server(_) | Source::EachFile => cut,
                Source::Merged => merged[..cut].iter().filter(|(server, _)| server == own).count(),
            };
            let lines = text.split_inclusive('\n').take(own_lines(self.until));
            (log_name(*own), lines.skip(own_lines(self.from)).collect::<String>())
        });
        files.filter(|(_, text)| !text.is_empty()).collect()
    }
}

impl fmt::Display for Excerpt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "lines {} to {} of ", self.from + 1, self.until)?;
        match self.source {
            Source::Server(server) => f.write_str(&log_name(server)),
            Source::Merged => f.write_str("the merged files"),
            Source::EachFile => f.write_str("each file"),
        }
    }
}
