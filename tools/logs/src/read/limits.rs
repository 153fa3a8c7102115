//! The limits at which the reader leaves out a part of its input.
//!
//! That part may hold a violation, so a log that has hit a limit is never found to be safe.

use super::names::{MAX_NAMES, MAX_SERVERS};
use super::output::MAX_GROUPS;
use super::records::{MAX_INDEX, MAX_SOURCES};
use super::{MAX_BYTES, MAX_FILE_BYTES, MAX_LINE_BYTES, MAX_LINES};
use crate::log::{Log, SourceFile};
use raftbank_text::{count, list, plural, thousands};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

const MEGABYTE: usize = 1 << 20;

/// The most files that a sentence about the size limit names.
const FILES_NAMED: usize = 3;

/// A limit on all files together, at which the largest lose their starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SizeLimit {
    Bytes,
    Lines,
}

/// A limit on what the lines hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Limit {
    LineBytes,
    Servers,
    Names,
    Groups,
    Sources,
    Index,
}

/// The limits that a log has hit, each with the first line that it affected.
#[derive(Clone, Debug, Default)]
pub(crate) struct LimitsHit(BTreeMap<Limit, u32>);

impl LimitsHit {
    pub(crate) fn add(&mut self, limit: Limit, line: u32) {
        let first = self.0.entry(limit).or_insert(line);
        *first = line.min(*first);
    }

    /// Returns one notice that names them all, so that a short report cannot omit any.
    pub(crate) fn notice(&self, log: &Log) -> Option<String> {
        let sentences = self.0.iter().map(|(limit, line)| {
            format!(
                "The limit of {} was hit at {}: {}.",
                limit.amount(),
                log.place(*line),
                limit.effect()
            )
        });
        let sentences = Vec::from_iter(log.size_notice().into_iter().chain(sentences));
        (!sentences.is_empty()).then(|| sentences.join("\n"))
    }
}

impl Log {
    /// Returns the sentence that opens every headline of a log above the size limit.
    pub(crate) fn size_headline(&self) -> Option<String> {
        let limit = self.size_limit?.amount();
        Some(format!("The log is above the limit of {limit}, so a part of it was not read."))
    }

    /// Says which part of each file was read, unless all are whole.
    fn size_notice(&self) -> Option<String> {
        let limit = self.size_limit?.amount();
        let is_cut = |file: &&SourceFile| file.lines_left_out > 0 || file.is_unfinished;
        let cut: Vec<_> = self.files.iter().filter(is_cut).collect();
        let mut parts: Vec<_> = cut.iter().take(FILES_NAMED).map(|file| part_read(file)).collect();
        if let Some(more @ 1..) = cut.len().checked_sub(FILES_NAMED) {
            let were = plural(more, "was", "were");
            parts.push(format!("{} {were} shortened", count(more, "more file")));
        }
        Some(format!("The limit of {limit} was hit: {}.", list(parts)))
    }
}

/// Returns a clause such as `a.log was read from line 1200`.
fn part_read(file: &SourceFile) -> String {
    let name = if file.name.is_empty() { "the log" } else { &file.name };
    let first = u64::from(file.lines_left_out) + 1;
    if file.lines.is_empty() {
        format!("{name} was left out")
    } else if file.is_unfinished {
        format!(
            "{name} was read from line {first} to the end of its first {} GB",
            MAX_FILE_BYTES >> 30
        )
    } else {
        format!("{name} was read from line {first}")
    }
}

impl SizeLimit {
    fn amount(self) -> String {
        match self {
            Self::Bytes => format!("{} MB", MAX_BYTES / MEGABYTE),
            Self::Lines => format!("{} lines", thousands(MAX_LINES as u64)),
        }
    }
}

impl Limit {
    fn amount(self) -> String {
        match self {
            Self::LineBytes => format!("{} MB in a line", MAX_LINE_BYTES / MEGABYTE),
            Self::Servers => format!("{MAX_SERVERS} servers"),
            Self::Names => format!("{MAX_NAMES} names and IDs of servers"),
            Self::Groups => format!("{} Raft groups", thousands(MAX_GROUPS as u64)),
            Self::Sources => format!("{} prefixes in a file", thousands(MAX_SOURCES as u64)),
            Self::Index => format!("{} for a log index", thousands(MAX_INDEX)),
        }
    }

    fn effect(self) -> &'static str {
        match self {
            Self::LineBytes => "longer lines were skipped",
            Self::Servers | Self::Names | Self::Groups => "further ones were not checked",
            Self::Sources => "further ones were not told apart",
            Self::Index => "lines with a higher one were skipped",
        }
    }
}
