//! The end of the report of `raftbank check`: how much of the log was understood and could be
//! checked.

use super::quote::place;
use raftbank::logs::{Analysis, Format, Log, Property};
use raftbank_text::count;

/// The most notices in the default report.
const NOTICES_SHOWN: usize = 2;

/// The most malformed lines, unknown words and shapes of unread lines to show. A shape is a
/// template that similar lines share.
const ITEMS_SHOWN: usize = 10;

/// Returns the end of the default report.
pub(super) fn summary(analysis: &Analysis) -> String {
    let log = &analysis.report.log;
    let mut text = input(log, NOTICES_SHOWN);
    if log.fault_count > 0 {
        text += &format!("Skipped {}. ", count(log.fault_count, "malformed line"));
    }
    // A log in an unsupported format has no events, so there are no checks to count.
    if log.unsupported().is_none() {
        text += &checked(analysis);
        text += " --verbose shows all evidence, and what was not checked or not understood.\n";
    }
    text
}

/// Returns the end of the full report.
pub(super) fn details(analysis: &Analysis) -> String {
    input(&analysis.report.log, usize::MAX) + &unchecked(analysis) + &unread(analysis)
}

/// Describes what was read: the log's size and formats, and the reader's notices about it.
fn input(log: &Log, notices_shown: usize) -> String {
    let formats = log.formats();
    let lines = count(log.line_count(), "line");
    let events = count(log.events.len(), "event");
    let mut text = format!("{lines}, {events}, {}", count(log.server_count(), "server"));
    if formats.iter().any(|format| *format != Format::Own) {
        let names: Vec<_> = formats.iter().map(|format| format.name()).collect();
        text += &format!("; read as {}", names.join(" and "));
    }
    text.push('.');
    text.extend(log.time_zone().map(|zone| format!(" {zone}")));
    text.extend(log.notices().iter().take(notices_shown).map(|notice| format!("\n{notice}")));
    if log.notices().len() > notices_shown {
        text += &format!(" (And {}.)", count(log.notices().len() - notices_shown, "more notice"));
    }
    text + "\n"
}

fn checked(analysis: &Analysis) -> String {
    let checked =
        analysis.report.verdicts.iter().filter(|verdict| analysis.has_checked(verdict)).count();
    format!("{checked} of {} invariants could be checked.", Property::ALL.len())
}

/// Lists the invariants that the log has no evidence for, and the lines that would provide it.
fn unchecked(analysis: &Analysis) -> String {
    let log = &analysis.report.log;
    let verdicts = &analysis.report.verdicts;
    if log.events.is_empty() {
        return String::new();
    }
    let mut text = checked(analysis) + "\n";
    // Advice on what to print helps only those who write the program that made the log.
    let can_print = !log.formats().iter().any(|format| format.is_production());
    for verdict in verdicts.iter().filter(|verdict| !analysis.has_checked(verdict)) {
        text += &format!("  not checked: {}\n", verdict.promise.meaning());
        if can_print {
            text.extend(verdict.missing.iter().map(|need| format!("    print {}\n", need.print())));
        }
    }
    text
}

/// Lists the lines that were malformed or not understood, with the flags that give them a meaning.
fn unread(analysis: &Analysis) -> String {
    let log = &analysis.report.log;
    let faults = log.faults.iter().take(ITEMS_SHOWN);
    let mut text: String =
        faults.map(|fault| format!("{}: {}\n", place(log, fault.line), fault.why)).collect();
    if log.fault_count > ITEMS_SHOWN {
        text += &format!("and {} more lines that almost fit\n", log.fault_count - ITEMS_SHOWN);
    }
    for (word, lines) in log.unknown_words.iter().take(ITEMS_SHOWN) {
        text += &format!(
            "'{word}' is unknown ({lines} lines); --word {word}=LEAD gives it a meaning\n"
        );
    }

    // Unread lines are shown only if an invariant lacks evidence.
    let is_enough = analysis.report.verdicts.iter().all(|verdict| verdict.is_checked());
    if !is_enough && !log.unread_shapes().is_empty() {
        text += "Lines that were not understood for certain; --line \"KIND=PATTERN\" gives one a meaning:\n";
        for shape in log.unread_shapes().iter().take(ITEMS_SHOWN) {
            text += &format!("  {:>7}  {}\n", format!("{}×", shape.count), shape.template);
        }
    }
    text
}
