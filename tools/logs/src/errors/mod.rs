//! Finds the errors in a log that its diagnosis does not explain.
//!
//! **An error or fatal line is either explained or quoted.** No list of known messages can be
//! complete, so this is the net under all formats. Its lines are only quoted, grouped by kind and
//! counted. One thing is concluded from them: the diagnosis gives no all-clear.
//!
//! `line` decides whether a line reports an error, and `explained` whether the diagnosis accounts
//! for it.

mod explained;
mod line;
mod milestones;

use crate::{Detail, Diagnosis, EventKind, Log};
use explained::Explained;
use line::{ErrorLine, Severity};
use milestones::Milestones;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most kinds of one severity that are told apart. All further ones are counted together.
const KINDS_MAX: usize = 100;

/// The lines of one kind of error that no diagnosis explains. They differ at most in their numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnexplainedError {
    /// The message of the first such line, shortened and without control characters.
    pub text: String,
    /// The number of that line.
    pub line: u32,
    pub count: usize,
}

/// All unexplained errors of a log.
pub(crate) struct Errors {
    /// The gravest first, and then the most frequent.
    pub kinds: Vec<UnexplainedError>,
    /// Whether each is followed in its server's log by a leader or a change of members, which shows
    /// that Raft went on working.
    pub are_overcome: bool,
}

/// Returns the errors that these diagnoses do not explain.
pub(crate) fn unexplained(log: &Log, diagnoses: &[Diagnosis]) -> Errors {
    let explained = Explained::new(log, diagnoses);
    let numbers = (1..=log.line_count() as u32).filter(|number| !explained.has_line(*number));
    let errors = numbers.filter_map(|number| ErrorLine::at(log, number));

    // An empty key stands for the kinds beyond the limit.
    let mut by_severity: BTreeMap<Severity, BTreeMap<String, UnexplainedError>> = BTreeMap::new();
    let progress = Milestones::new(log, is_progress);
    let mut are_overcome = true;
    for error in errors.filter(|error| !explained.has_error(error)) {
        are_overcome &= progress.follows(error.number);
        let kinds = by_severity.entry(error.severity).or_default();
        let (kind, text) = if kinds.len() < KINDS_MAX || kinds.contains_key(&error.kind) {
            (error.kind, error.text)
        } else {
            (String::new(), format!("other kinds, such as: {}", error.text))
        };
        let first = UnexplainedError { text, line: error.number, count: 0 };
        kinds.entry(kind).or_insert(first).count += 1;
    }

    let ranked = by_severity.into_values().flat_map(|kinds| {
        let mut kinds: Vec<_> = kinds.into_values().collect();
        kinds.sort_by_key(|kind| (Reverse(kind.count), kind.line));
        kinds
    });
    Errors { kinds: ranked.collect(), are_overcome }
}

fn is_progress(event: EventKind, detail: Option<Detail>) -> bool {
    use Detail::{LeaderIs, MemberAdded, MemberRemoved};
    matches!(event, EventKind::Lead { .. })
        || matches!(detail, Some(LeaderIs { .. } | MemberAdded { .. } | MemberRemoved { .. }))
}
