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

use raftbank::logs::{Analysis, Doubt, Outcome};

const HOW_TO_GET_A_VERDICT: &str = "For a verdict, print Raftbank's lines, or give your wording of a \
    win: --line \"LEAD=node {server} won term {term}\"\n";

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
    let safety = match &analysis.doubt {
        _ if analysis.outcome == Outcome::Broken => String::new(),
        _ if has_failed => {
            "The log reader checks less than the tester, and proved nothing further.\n".to_owned()
        }
        None => "No violation was found in the lines that were recognised.\n".to_owned(),
        Some(doubt) => format!("Cannot tell whether it was safe: {doubt}.\n"),
    };
    let advice = if analysis.doubt == Some(Doubt::FreeText) { HOW_TO_GET_A_VERDICT } else { "" };
    paragraphs.push(format!("{safety}{advice}{coverage}"));
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n")
}
