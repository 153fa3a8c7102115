//! The report's paragraph on the errors that the diagnosis does not explain.

use super::quote::place;
use raftbank::logs::Analysis;
use raftbank_text::{count, thousands};

/// Lists up to `most` kinds of error, each with its count and the place of its first line.
pub(super) fn paragraph(analysis: &Analysis, most: usize) -> String {
    let errors = &analysis.unexplained_errors;
    if errors.is_empty() {
        return String::new();
    }
    let mut text = "Errors that the log reader cannot explain:\n".to_owned();
    for error in errors.iter().take(most) {
        let times = thousands(error.count as u64);
        let place = place(&analysis.report.log, error.line);
        text += &format!("  {times:>3}×  {} ({place})\n", error.text);
    }
    if let Some(more @ 1..) = errors.len().checked_sub(most) {
        text += &format!("  … and {}, which --verbose lists\n", count(more, "more kind"));
    }
    text
}
