//! The limits at which the reader leaves out a part of its input.
//!
//! That part may hold a violation, so a log that has hit a limit is never found to be safe.

use super::names::{MAX_NAMES, MAX_SERVERS};
use super::output::MAX_GROUPS;
use super::records::{MAX_INDEX, MAX_SOURCES};
use super::{MAX_BYTES, MAX_LINE_BYTES, MAX_LINES};
use crate::log::Log;
use raftbank_text::thousands;
use std::collections::BTreeMap;

const MEGABYTE: usize = 1 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Limit {
    Bytes,
    Lines,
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
        (!self.0.is_empty()).then(|| Vec::from_iter(sentences).join("\n"))
    }
}

impl Limit {
    fn amount(self) -> String {
        match self {
            Self::Bytes => format!("{} MB", MAX_BYTES / MEGABYTE),
            Self::Lines => format!("{} lines", thousands(MAX_LINES as u64)),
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
            Self::Bytes | Self::Lines => "the rest was not read",
            Self::LineBytes => "longer lines were skipped",
            Self::Servers | Self::Names | Self::Groups => "further ones were not checked",
            Self::Sources => "further ones were not told apart",
            Self::Index => "lines with a higher one were skipped",
        }
    }
}
