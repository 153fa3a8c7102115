//! Test helpers that parse production log lines and describe the resulting events.

use crate::context::{Detail, Format};
use crate::event::EventKind;
use crate::{Analysis, Examination, FileSet, Log, Options, Reader};
use expect_test::Expect;

/// Reads and analyses a log of these lines.
pub(in crate::format) fn analyze(lines: &[&str]) -> Analysis {
    Examination::new(read(&lines.join("\n")).expect("a line has an event")).analyze()
}

/// Asserts that `line` has this format and yields the expected events.
#[track_caller]
pub(in crate::format) fn check(format: Format, line: &str, expected: Expect) {
    let log = read(line).unwrap_or_else(|| panic!("no event in {line}"));
    assert_eq!(Vec::from_iter(log.formats()), [format], "{line}");
    expected.assert_eq(&describe(&log));
}

pub(super) fn read(text: &str) -> Option<Log> {
    let mut reader = Reader::new();
    reader.push(text.as_bytes()).ok()?;
    reader.finish().ok().filter(|log| !log.events.is_empty())
}

/// Reads files, each given as its name and its text.
pub(super) fn read_files(files: &[(&str, &str)]) -> Log {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name);
        set.push(text.as_bytes());
    }
    set.finish().unwrap()
}

/// Asserts how a log is read: each event with its line number and its error.
#[track_caller]
pub(super) fn check_readings(text: &str, expected: Expect) {
    let log = read(text).expect("a line has an event");
    let readings = log.events.iter().enumerate().map(|(position, event)| {
        let error = log.error_text(position).map_or_default(|error| format!(" <{error}>"));
        format!("{}: {}{error}\n", event.line, log.reading(position))
    });
    expected.assert_eq(&String::from_iter(readings));
}

/// Describes a one-line log: the group, the speaker (with `?` for a guess), and the events in a
/// shortened `Debug` form.
fn describe(log: &Log) -> String {
    let events = log.events.iter().zip(log.contexts()).map(|(event, context)| {
        let detail = context.detail.map(|detail| match detail {
            Detail::Members(members) => format!("Members {:?}", Vec::from_iter(members.iter())),
            detail => format!("{detail:?}"),
        });
        match (event.kind, detail) {
            (EventKind::Note, Some(detail)) => detail,
            (kind, Some(detail)) => format!("{kind:?} + {detail}"),
            (kind, None) => format!("{kind:?}"),
        }
    });
    let mut text = Vec::from_iter(events).join("; ");
    for (number, name) in log.ids().iter().enumerate() {
        text = text.replace(&format!("Server({number})"), name);
    }
    for noise in ["Message { peer: ", "id: 0, content: ", "Some", "Position", ", value: None"] {
        text = text.replace(noise, "");
    }
    let text = text.replace(": ", "=").replace(['(', ')', '{', '}', ','], " ");
    let text =
        Vec::from_iter(text.split_whitespace()).join(" ").replace("= ", "=").replace(" ;", ";");
    let group = log.runs()[0].name.as_ref().map_or(String::new(), |name| format!("{name}, "));
    let guess = if log.contexts()[0].is_guess { "?" } else { "" };
    format!("{group}{}{guess}: {text}", log.ids()[log.events[0].server.index()])
}
