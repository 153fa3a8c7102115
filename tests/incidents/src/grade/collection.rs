//! The forms in which the logs of an incident may reach the person who reads them.
//!
//! `Collection::files` turns the servers' complete logs into one such form, for example rotated
//! files, warnings only, or one server's clock being wrong. The log reader must say nothing false
//! about any of them.

use super::excerpt::Excerpt;
use crate::cluster::log_name;
use jiff::SignedDuration;
use jiff::civil::DateTime;
use regex::{Captures, Regex};
use std::fmt;
use std::sync::LazyLock;

/// The errors of one server's clock that are tried, in seconds.
const SKEWS: [i64; 4] = [-40, -3, 3, 40];

/// The marks of a warning or worse in each logger's lines.
const WARNINGS: [&str; 11] = [
    r#""level":"warn""#,
    r#""level":"error""#,
    r#""level":"fatal""#,
    r#""level":"panic""#,
    " W | ",
    " E | ",
    " C | ",
    " WARN: ",
    "[WARN]",
    "[ERROR]",
    "panic: ",
];

/// A timestamp in a log. Its groups are the year, the date's separator, the month, the day, the
/// separator before the time, and the time of day.
static TIME: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?-u)(\d{4})([-/])(\d\d)[-/](\d\d)([T ])(\d\d:\d\d:\d\d(?:\.\d+)?)")
        .expect("the regex is valid")
});

/// A server and the text of its log.
pub(super) type ServerLog = (usize, String);

/// The complete logs of an incident.
pub(super) struct Logs<'a> {
    pub by_server: &'a [ServerLog],
    /// Every line with its server, by time.
    pub merged: Vec<(usize, &'a str)>,
}

/// One form in which the logs are given to the log reader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Collection {
    /// One file for each server, as it was written.
    Plain,
    /// Only this server's file.
    Alone(usize),
    /// Three files for each server, in the order of their names.
    Rotated,
    /// One file for all, with the pod and the container before each line.
    Stern,
    /// Only warnings and errors.
    Warnings,
    /// All files, but this server's clock is off by so many seconds.
    Skewed {
        server: usize,
        seconds: i64,
    },
    Excerpt(Excerpt),
}

impl Collection {
    pub(super) fn all(logs: &[ServerLog]) -> Vec<Self> {
        let mut all = vec![Self::Plain, Self::Rotated, Self::Stern, Self::Warnings];
        for &(server, _) in logs {
            all.push(Self::Alone(server));
            all.extend(SKEWS.map(|seconds| Self::Skewed { server, seconds }));
        }
        all
    }

    /// Whether it has every line with its true time, so that a report must be right.
    pub(super) fn is_complete(self) -> bool {
        matches!(self, Self::Plain | Self::Rotated | Self::Stern)
    }

    /// Returns the name and the text of each file.
    pub(super) fn files(self, logs: &Logs) -> Vec<(String, String)> {
        match self {
            Self::Stern => return vec![("stern.txt".to_owned(), with_prefixes(logs))],
            Self::Excerpt(excerpt) => return excerpt.files(logs),
            _ => {}
        }
        let files = logs.by_server.iter().flat_map(|(own, text)| {
            let name = log_name(*own);
            match self {
                Self::Alone(server) if server != *own => Vec::new(),
                Self::Rotated => rotate(&name, text),
                Self::Warnings => vec![(name, warnings(text))],
                Self::Skewed { server, seconds } if server == *own => {
                    vec![(name, shift(text, seconds))]
                }
                _ => vec![(name, text.clone())],
            }
        });
        files.collect()
    }
}

impl fmt::Display for Collection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Plain => f.write_str("all files"),
            Self::Alone(server) => write!(f, "{} alone", log_name(*server)),
            Self::Excerpt(excerpt) => excerpt.fmt(f),
            Self::Rotated => f.write_str("rotated"),
            Self::Stern => f.write_str("with stern's prefixes"),
            Self::Warnings => f.write_str("warnings only"),
            Self::Skewed { server, seconds } => {
                write!(f, "{} at {seconds:+} s", log_name(*server))
            }
        }
    }
}

impl<'a> Logs<'a> {
    pub(super) fn new(by_server: &'a [ServerLog]) -> Self {
        let mut lines = Vec::new();
        for (server, text) in by_server {
            // A line without a time, or with an earlier one, stays behind the line before it.
            let mut latest = None;
            for line in text.lines() {
                latest = latest.max(TIME.captures(line).map(|found| parse(&found)));
                lines.push((latest, (*server, line)));
            }
        }
        lines.sort_by_key(|(time, _)| *time);
        Self { by_server, merged: lines.into_iter().map(|(_, line)| line).collect() }
    }
}

pub(super) fn pod_name(server: usize) -> String {
    format!("raft-{server}")
}

/// Splits a log into three files, as log rotation does. The highest suffix has the oldest lines.
fn rotate(name: &str, text: &str) -> Vec<(String, String)> {
    let lines: Vec<_> = text.split_inclusive('\n').collect();
    // The first half of a log is mostly its server's start.
    let half = lines.len() / 2;
    let three_quarters = lines.len() * 3 / 4;
    let parts = [("", three_quarters..lines.len()), (".1", half..three_quarters), (".2", 0..half)];
    parts.map(|(suffix, part)| (format!("{name}{suffix}"), lines[part].concat())).into()
}

/// Merges the logs by time, with the prefixes of stern, which follows the logs of Kubernetes pods.
fn with_prefixes(logs: &Logs) -> String {
    logs.merged
        .iter()
        .map(|(server, line)| format!("{} server {line}\n", pod_name(*server)))
        .collect()
}

fn warnings(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|line| WARNINGS.iter().any(|mark| line.contains(mark))).collect()
}

/// Adds seconds to every timestamp, and keeps its format.
fn shift(text: &str, seconds: i64) -> String {
    let shifted = TIME.replace_all(text, |found: &Captures| {
        let time = parse(found) + SignedDuration::from_secs(seconds);
        let format = format!("%Y{0}%m{0}%d{1}%H:%M:%S", &found[2], &found[5]);
        let fraction = found[6].find('.').map_or("", |at| &found[6][at..]);
        format!("{}{fraction}", time.strftime(&format))
    });
    shifted.into_owned()
}

fn parse(found: &Captures) -> DateTime {
    let text = format!("{}-{}-{}T{}", &found[1], &found[3], &found[4], &found[6]);
    text.parse().expect("servers print valid times")
}
