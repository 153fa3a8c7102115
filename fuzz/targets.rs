//! Fuzz targets: on any input, each parser must not panic and must read back what it prints. The
//! fuzzer and the property tests share this file.

use raftbank::audit::{Evidence, Report};
use raftbank::disk::journal::Mark;
use raftbank::disk::layout::Key;
use raftbank::input::{self, Kind, Link};
use raftbank::logs::{Examination, Reader};
use raftbank::scenario::{Scenario, parse_action, prose};
use raftbank::sim::run::link;
use raftbank::sim::{Run, chain_of_file};
use raftbank::why::Question;

pub(super) type Target = fn(&[u8]);

pub(super) const ALL: [(&str, Target); 7] = [
    ("scenario", scenario),
    ("line", line),
    ("run", run),
    ("link", link),
    ("receipt", receipt),
    ("disk", disk),
    ("log", log),
];

fn text(bytes: &[u8]) -> String {
    input::decode(bytes).unwrap_or_default()
}

fn scenario(bytes: &[u8]) {
    let text = text(bytes);
    if let Err(error) = Scenario::parse(&text) {
        assert!((1..=text.lines().count().max(1)).contains(&error.line), "{error}");
    }
}

/// Everything that is typed into one field, or stored as one line.
fn line(bytes: &[u8]) {
    let text = text(bytes);
    if let Ok(action) = parse_action(&text) {
        assert_eq!(parse_action(&action.to_string()), Ok(action));
    }
    if let Ok(question) = text.parse::<Question>() {
        assert_eq!(question.to_string().parse(), Ok(question));
    }
    assert_eq!(prose::plain(&text).replace('*', ""), text.replace('*', ""));
    let _ = (text.parse::<Key>(), text.parse::<Mark>(), raftbank::bank::history::parse(&text));
}

fn run(bytes: &[u8]) {
    let Ok(run) = Run::from_json(&text(bytes)) else { return };
    if let Ok(mut replay) = run.open() {
        let _ = replay.advance(20);
    }
}

fn link(bytes: &[u8]) {
    if let Kind::Link(Link::Run(code)) = Kind::of(&text(bytes)) {
        let _ = link::read_text(&code);
    }
}

fn receipt(bytes: &[u8]) {
    if let Ok(file) = Evidence::parse(&text(bytes)) {
        let report = Report::of(&[Ok(file.clone()), Ok(file)]);
        assert!(report.conflicts.is_empty(), "a file does not contradict itself");
    }
}

fn disk(bytes: &[u8]) {
    if let Ok(chain) = chain_of_file(&text(bytes)) {
        let _ = Report::of(&[Ok(chain)]);
    }
}

fn log(bytes: &[u8]) {
    let mut reader = Reader::new();
    if let Ok(log) = reader.push(bytes).and_then(|()| reader.finish()) {
        let report = Examination::new(log).finish();
        assert!(report.findings.iter().all(|finding| report.log.line(finding.line).is_some()));
    }
}
