//! Formats an audit report for the terminal: the verdict first, and at most one screen.
//!
//! An audit verifies files of signed evidence that blocks were committed, and compares them.

use super::accusation;
use raftbank::audit::{Conflict, Conviction, Report};
use raftbank::base::verdict::Verdict;
use std::collections::BTreeSet;

/// The target length of the report. Verified files are listed in whatever room is left.
const SCREEN_LINES: usize = 20;

/// The most unverifiable files to list.
const FAILURES_SHOWN: usize = 3;

/// Returns the report's first line: the verdict, or the reason why there is none.
pub(super) fn headline(report: &Report) -> String {
    let all = report.files.len();
    let failed = report.files.iter().filter(|file| file.is_err()).count();
    let why = match report.verdict() {
        Verdict::Holds if all == 1 => return "Holds: the file is proved.".to_owned(),
        Verdict::Holds => return format!("Holds: the {all} files are proved, and they agree."),
        Verdict::Broken => {
            return "Broken: signed statements in these files contradict each other.".to_owned();
        }
        _ if failed == 1 && all == 1 => "the file proves nothing".to_owned(),
        _ if failed > 0 => format!("nothing is proved by {failed} of the {all} files"),
        _ if report.banks > 1 => format!("the files are of {} different banks", report.banks),
        _ if !report.diverging.is_empty() => {
            "the files differ, but may come from two honest runs".to_owned()
        }
        _ if !report.apart.is_empty() => {
            "each file is proved, but not all can be compared".to_owned()
        }
        _ => "no file has a committed block".to_owned(),
    };
    format!("Cannot tell: {why}.")
}

/// Formats the report. `names` has the name of each of its files, and `shows_all` lifts the limits.
pub(super) fn render(names: &[String], report: &Report, shows_all: bool) -> String {
    let mut text = Text { lines: vec![headline(report)], shows_all };
    text.lines.extend(report.caveat().map(str::to_owned));

    // First come the proved lies: statements that one key has signed, and that contradict each
    // other.
    let liars = report.convictions.iter().map(|proved| proved.lie.liar.to_string());
    let signers = Vec::from_iter(BTreeSet::from_iter(liars));
    if signers.len() > 1 {
        text.lines.push(format!("Keys that signed a contradiction: {}.", signers.join(", ")));
    }
    text.list(report.convictions.iter().map(|proved| conviction(report, proved)), 1);

    // Then come the pairs of files that disagree, and those that cannot be compared.
    let conflict = |Conflict { excerpts, blocks: [first, second] }: &Conflict| {
        let [one, other] = excerpts.map(|place| &names[place]);
        format!(
            "{one} and {other} contradict each other: {first}, and {second}, are both committed, but not in one chain."
        )
    };
    text.list(report.conflicts.iter().map(conflict), 1);
    let diverging = |places: &[usize; 2]| {
        let [one, other] = places.map(|place| &names[place]);
        format!(
            "{one} and {other} differ, which proves no lie: they may come from two runs with the same keys, such as a bank and its branch."
        )
    };
    text.list(report.diverging.iter().map(diverging), 1);
    let apart = |places: &[usize; 2]| {
        let [one, other] = places.map(|place| &names[place]);
        format!(
            "Cannot tell whether {one} and {other} agree: add a chain that has the blocks between them."
        )
    };
    text.list(report.apart.iter().map(apart), 1);

    // Single files come last, and the verified ones get only the lines that are left.
    let files = || names.iter().zip(&report.files);
    let failed = files().filter_map(|(name, file)| {
        Some(format!("{name} proves nothing: {}", file.as_ref().err()?))
    });
    text.list(failed, FAILURES_SHOWN);
    let proved =
        files().filter_map(|(name, file)| Some(format!("{name}: {}", file.as_ref().ok()?.summary)));
    text.list(proved, SCREEN_LINES.saturating_sub(text.lines.len()));
    if report.files.iter().flatten().any(|proof| proof.assumes_first_members) {
        text.lines.push("Earlier blocks are missing, so signatures were counted against the bank's first members.".to_owned());
    }
    if report.convictions.is_empty() && report.banks > 0 {
        text.lines.push("No lie is proved.".to_owned());
    }
    text.lines.join("\n")
}

fn conviction(report: &Report, Conviction { lie, signatures }: &Conviction) -> String {
    let mut text = format!("{}.\n", accusation(report, lie));
    for (statement, signature) in lie.texts.iter().zip(signatures) {
        text += &format!("  signed: {} {statement}\n          {signature}\n", lie.liar);
    }
    text + "  " + lie.pair.reason()
}

/// The lines of a report while it is being written.
struct Text {
    lines: Vec<String>,
    shows_all: bool,
}

impl Text {
    /// Adds the first paragraphs, and counts the others.
    fn list(&mut self, mut paragraphs: impl Iterator<Item = String>, limit: usize) {
        for paragraph in paragraphs.by_ref().take(if self.shows_all { usize::MAX } else { limit }) {
            self.lines.extend(paragraph.lines().map(str::to_owned));
        }
        if let more @ 1.. = paragraphs.count() {
            self.lines.push(format!("  and {more} more (--all lists them)"));
        }
    }
}
