//! Formats a log analysis for the terminal: test results, violated invariants, the diagnosis, and
//! how much of the log was understood.
//!
//! The default report should fit one screen, so it is rendered with ever tighter [`Limits`] until
//! it does. `--verbose` prints the full one. The tests are those of a course's tester, whose output
//! may be part of the log.

mod coverage;
mod diagnosis;
mod errors;
mod quote;
mod verdict;

use raftbank::logs::{Analysis, Outcome};

/// The size of the screen that the default report should fit.
const ROWS: usize = 30;
const COLUMNS: usize = 120;

/// The most kinds of unexplained errors in the default report, however tight its [`Limits`] are.
const ERRORS_SHOWN: usize = 5;

/// The most items of each kind that a report shows. The first violation's proof is never cut.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Limits {
    /// Failed tests, later violations, suspicions (unproven violations) and other runs.
    items: usize,
    /// Steps in the account of what happened.
    steps: usize,
    causes: usize,
    /// Quoted lines for each statement.
    quotes: usize,
}

const FULL: Limits =
    Limits { items: 100, steps: usize::MAX, causes: usize::MAX, quotes: usize::MAX };

/// The limits to try for the default report, from the longest report to the shortest.
const BRIEF: [Limits; 6] = [
    Limits { items: 3, steps: 12, causes: 3, quotes: 1 },
    Limits { items: 3, steps: 8, causes: 2, quotes: 1 },
    Limits { items: 3, steps: 8, causes: 1, quotes: 1 },
    Limits { items: 2, steps: 4, causes: 1, quotes: 1 },
    Limits { items: 1, steps: 0, causes: 1, quotes: 0 },
    Limits { items: 1, steps: 0, causes: 0, quotes: 0 },
];

/// Returns the longest report that fits a screen, or else the shortest.
pub(super) fn brief(analysis: &Analysis) -> String {
    let summary = coverage::summary(analysis);
    let mut text = String::new();
    for limits in BRIEF {
        text = render(analysis, limits, summary.clone());
        let rows = text.lines().map(|line| line.chars().count().div_ceil(COLUMNS).max(1));
        if rows.sum::<usize>() <= ROWS {
            break;
        }
    }
    text
}

pub(super) fn full(analysis: &Analysis) -> String {
    render(analysis, FULL, coverage::details(analysis))
}

fn render(analysis: &Analysis, limits: Limits, coverage: String) -> String {
    let mut paragraphs =
        vec![verdict::tests(analysis, limits), verdict::violations(analysis, limits)];
    if let Some(run) = analysis.main_run() {
        paragraphs.extend(diagnosis::paragraphs(analysis, run, limits));
    }
    let errors_shown = if limits == FULL { usize::MAX } else { ERRORS_SHOWN };
    paragraphs.push(errors::paragraph(analysis, errors_shown));
    paragraphs.extend(verdict::suspicions(analysis, limits));
    paragraphs.extend(analysis.recording_advice.iter().map(|advice| format!("{advice}\n")));

    // The last paragraph says what the log shows about safety, and claims no more than was checked.
    // A violation has been described above.
    let has_failed = analysis.report.log.tests().iter().any(|test| test.passed == Some(false));
    let has_checks = analysis.report.verdicts.iter().any(|verdict| analysis.has_checked(verdict));
    let safety = match analysis.outcome {
        Outcome::Broken => "",
        _ if has_failed => {
            "The log reader checks less than the tester, and proved nothing further.\n"
        }
        Outcome::Holds if !analysis.suspicions.is_empty() => "No violation was proved.\n",
        Outcome::Holds => "No violation was found in the lines that were recognised.\n",
        // Only a limit leaves the verdict open after a check. The first notice names it.
        Outcome::CannotTell if has_checks || analysis.report.log.is_cut => {
            "Cannot tell whether it was safe: a part of the log is beyond a limit.\n"
        }
        Outcome::CannotTell => {
            "Cannot tell whether it was safe: too little was recognised to check an invariant.\n"
        }
    };
    paragraphs.push(format!("{safety}{coverage}"));
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n")
}
