//! Splits a log into independent sections: at each new test, and between files that each hold a
//! whole cluster.
//!
//! A *test marker* is a line of a test harness, such as `=== RUN` or `--- FAIL`. A *title* is the
//! line with which the course's tester introduces a test, and a *verdict* says whether it passed.

mod test_facts;

use crate::context::Servers;
use crate::course::TestFacts;
use crate::event::{Event, EventKind};
use crate::log::{Log, Test};
use crate::read::Records;
use crate::read::tester::TestMarker;
use std::ops::Range;

/// The maximum number of test-harness lines kept for one test.
const TESTER_LINES_KEPT: usize = 6;

const UNTITLED: &str = "A test without a title";
/// Reasons, shown to the user, why a section may be more than one cluster.
const PARALLEL: &str = "tests ran in parallel, so their lines may be mixed";
const SHARDED: &str = "the test runs several Raft groups, whose servers have the same numbers";

/// A test marker, and the position of the first event after it.
pub(super) struct PositionedMarker {
    pub before: usize,
    pub line: u32,
    pub mark: TestMarker,
}

/// A group of events that is independent of all other sections.
#[derive(Default)]
pub(super) struct Section {
    /// Positions in the records, in the order of the lines.
    pub events: Vec<u32>,
    pub name: Option<String>,
    pub test: Option<usize>,
    /// Whether the test is one of those of MIT's Raft course, which never replace their cluster.
    pub is_one_cluster: bool,
    /// Whether the previous section is an earlier test of the same process.
    pub follows_test: bool,
    /// The position of the first event after the test's title. Earlier events are from its setup.
    pub title_at: usize,
    pub ambiguity: Option<&'static str>,
}

/// Returns the non-empty sections, and records the tests in `log`.
pub(super) fn split(
    records: &Records,
    marks: &[Vec<PositionedMarker>],
    log: &mut Log,
) -> Vec<Section> {
    let (mut sections, mut tests) = (Vec::new(), Vec::new());
    let mut shared = Section::default();
    let mut shared_speakers = Servers::default();
    let mut shared_has_cluster = false;
    let mut start = 0;
    for (file, marks) in log.files.iter().zip(marks) {
        let end = records.count_before(file.lines.end);
        let range = std::mem::replace(&mut start, end)..end;
        let is_production =
            records.contexts[range.clone()].iter().any(|context| context.format.is_production());
        // A panic among the files of separate servers is no sign of a test.
        let is_test = |marker: &PositionedMarker| match marker.mark {
            TestMarker::Panic => !is_production && log.files.len() == 1,
            _ => true,
        };
        if marks.iter().any(is_test) {
            let splitter = Splitter::new(records, range, &mut tests);
            sections.extend(splitter.split(marks, log, file.lines.end));
            continue;
        }
        // Files with one server each form one cluster. A file with several servers is a cluster by
        // itself.
        let speakers: Servers =
            records.events[range.clone()].iter().map(|event| event.server).collect();
        let has_cluster = speakers.len() > 1 && !is_production;
        // So a new section begins if this file repeats a server of the files in `shared`, and
        // either side holds a whole cluster.
        let repeats = speakers.iter().any(|server| shared_speakers.contains(server));
        if repeats && (has_cluster || shared_has_cluster) {
            let name = Some(file.name.clone());
            sections.push(std::mem::replace(&mut shared, Section { name, ..Section::default() }));
            shared_speakers = Servers::default();
            shared_has_cluster = false;
        }
        shared.events.extend(range.start as u32..range.end as u32);
        shared_speakers.extend(speakers.iter());
        shared_has_cluster |= has_cluster;
    }
    log.tests = tests;
    sections.push(shared);
    sections.retain(|section| !section.events.is_empty());
    sections
}

/// Splits one file into sections at its test markers.
struct Splitter<'a> {
    records: &'a Records,
    range: Range<usize>,
    tests: &'a mut Vec<Test>,
    /// The file's first test in `tests`.
    first_test: usize,
    /// Each section's start position, and the section with its events not yet filled in.
    sections: Vec<(usize, Section)>,
    /// The position of the current test's verdict.
    verdict_at: Option<usize>,
    /// Whether `=== RUN` began the current section and no title has followed yet.
    awaits_title: bool,
    /// Whether the file marks each new cluster with `=== RUN`.
    has_runs: bool,
    /// The position of the last title, and the last term with a leader before it in the current
    /// section.
    title_at: usize,
    led_term: Option<u32>,
    /// The position up to which the events after a verdict were searched for an election.
    searched: usize,
}

impl<'a> Splitter<'a> {
    fn new(records: &'a Records, range: Range<usize>, tests: &'a mut Vec<Test>) -> Self {
        let first_test = tests.len();
        let sections = vec![(range.start, Section::default())];
        Self {
            records,
            range,
            tests,
            first_test,
            sections,
            verdict_at: None,
            awaits_title: false,
            has_runs: false,
            title_at: 0,
            led_term: None,
            searched: 0,
        }
    }

    /// Returns the file's sections, and records its tests. `end_line` is the line after the file.
    fn split(mut self, marks: &[PositionedMarker], log: &Log, end_line: u32) -> Vec<Section> {
        let marks = test_facts::without_false_panics(marks);
        for (offset, PositionedMarker { before, line, mark }) in marks.iter().enumerate() {
            if !matches!(mark, TestMarker::Run(_) | TestMarker::Title { .. }) {
                self.begin_untitled(*before);
            }
            match mark {
                TestMarker::Run(name) => {
                    self.begin(*before, *before, name);
                    self.awaits_title = true;
                    self.has_runs = true;
                }
                TestMarker::Title { title, may_share_cluster } => {
                    let next = marks.get(offset + 1).map_or(self.range.end, |next| next.before);
                    self.title(*before..next, title, *may_share_cluster);
                }
                TestMarker::Passed(name) => {
                    self.verdict(*before, *line, name.as_deref(), Some(true))
                }
                TestMarker::Failed(name) => {
                    self.verdict(*before, *line, name.as_deref(), Some(false))
                }
                TestMarker::Reason => self.verdict(*before, *line, None, None),
                TestMarker::Panic => self.panic(*before, *line),
                // After `log.Fatal`, no other line says that a test has failed.
                TestMarker::Package { has_failed: true, .. } if !self.has_failed_test() => {
                    self.panic(*before, *line)
                }
                TestMarker::Parallel | TestMarker::Package { .. } => {}
            }

            // The lines up to the next marker may hold the details of this one, such as a stack
            // trace.
            let next_line = marks.get(offset + 1).map_or(end_line, |next| next.line).max(line + 1);
            if let Some(test) = self.tests[self.first_test..].last_mut() {
                test_facts::observe(test, log, mark, *line..next_line);
            }
        }
        self.begin_untitled(self.range.end);

        // Each section ends where the next begins.
        let is_parallel = marks.iter().any(|marker| marker.mark == TestMarker::Parallel);
        let is_sharded = marks.iter().any(|marker| marker.mark.is_sharded());
        let ends: Vec<_> = self.sections.iter().skip(1).map(|(start, _)| *start).collect();
        let sections = self.sections.into_iter().zip(ends.into_iter().chain([self.range.end]));
        let complete = |((start, section), end): ((usize, Section), usize)| Section {
            events: (start as u32..end as u32).collect(),
            ambiguity: is_parallel.then_some(PARALLEL).or(is_sharded.then_some(SHARDED)),
            is_one_cluster: section.test.is_some_and(|test| self.tests[test].facts.parts > 0),
            ..section
        };
        sections.map(complete).collect()
    }

    fn has_failed_test(&self) -> bool {
        self.tests[self.first_test..].iter().rev().any(|test| test.passed == Some(false))
    }

    fn current(&mut self) -> &mut (usize, Section) {
        self.sections.last_mut().expect("there is always a section")
    }

    fn begin(&mut self, start: usize, title_at: usize, name: &str) {
        let follows_test = start > self.range.start;
        let (test, name) = (Some(self.tests.len()), name.to_owned());
        let facts = TestFacts::default();
        self.tests.push(Test { name: name.clone(), passed: None, lines: Vec::new(), facts });
        let section =
            Section { name: Some(name), test, follows_test, title_at, ..Section::default() };
        self.sections.push((start, section));
        self.verdict_at = None;
        self.led_term = None;
    }

    /// Begins an untitled test if a leader is elected after a verdict.
    fn begin_untitled(&mut self, until: usize) {
        let Some(start) = self.verdict_at else { return };
        let events = &self.records.events[start.max(self.searched)..until];
        self.searched = until;
        if events.iter().any(|event| matches!(event.kind, EventKind::Lead { .. })) {
            self.begin(start, start, UNTITLED);
        }
    }

    /// Handles a test title that precedes the events in `part`.
    fn title(&mut self, part: Range<usize>, title: &str, may_share_cluster: bool) {
        // `=== RUN` has already begun this test's section.
        if std::mem::take(&mut self.awaits_title) {
            self.current().1.title_at = part.start;
            return;
        }
        let (current_start, has_test) = (self.current().0, self.current().1.test.is_some());
        let before = &self.records.events[current_start.max(self.title_at)..part.start];
        self.title_at = part.start;
        // The servers start before the title is printed.
        let is_setup =
            |event: &&Event| matches!(event.kind, EventKind::Start { .. } | EventKind::Note);
        let starts = before.iter().rev().take_while(is_setup);
        self.led_term = before.iter().fold(self.led_term, |last, event| match event.kind {
            EventKind::Lead { term } => Some(term),
            _ => last,
        });

        // The test begins after the previous verdict. Without one, it begins with its servers'
        // starts.
        let start = match self.verdict_at {
            Some(verdict_at) => verdict_at,
            None if !has_test && self.led_term.is_none() => current_start,
            None => part.start - starts.count(),
        };

        // A further part of the same test stays in its section, and reopens a verdict of passed.
        if may_share_cluster && has_test && self.continues_cluster(current_start, start..part.end) {
            self.verdict_at = None;
            if let Some(test) = self.tests.last_mut() {
                test.passed.take_if(|passed| *passed);
            }
            return;
        }
        self.begin(start, part.start, title);
    }

    /// Whether the previous cluster continues: a new one would be visible, and the terms do not
    /// restart.
    fn continues_cluster(&self, section_start: usize, after: Range<usize>) -> bool {
        let (events, last_term) = (&self.records.events, self.led_term);
        let first = events.get(section_start).map(|event| event.kind);
        let prints_starts = matches!(first, Some(EventKind::Start { .. }));
        let restarts_terms = events[after].iter().any(|event| match event.kind {
            EventKind::Start { term, .. } => term == 0,
            EventKind::Timeout { term } | EventKind::Lead { term } => Some(term) <= last_term,
            _ => false,
        });
        (self.has_runs || prints_starts) && last_term.is_some() && !restarts_terms
    }

    /// Records a failure that ended the process.
    fn panic(&mut self, before: usize, line: u32) {
        // The next test starts its servers before it prints its title.
        let has_passed = self.tests.last().is_some_and(|test| test.passed == Some(true));
        if has_passed
            && !self.has_runs
            && let Some(start) = self.verdict_at
        {
            self.begin(start, start, UNTITLED);
        }
        self.verdict(before, line, None, Some(false));
    }

    /// Records a verdict, or with `passed` of `None`, the reason for one. `before` is the position
    /// of the next event.
    fn verdict(&mut self, before: usize, line: u32, name: Option<&str>, passed: Option<bool>) {
        // Go prints the verdicts of subtests and parallel tests at the end.
        let recent = self.tests[self.first_test..].iter().rev().take(1000);
        let by_name = name.and_then(|name| recent.into_iter().position(|test| test.name == name));
        let is_another = name.is_some() && by_name.is_none() && self.has_own_verdict_line();
        if self.current().1.test.is_none() || is_another {
            // Without titles, a verdict is all that ends a test.
            let start = match self.verdict_at {
                Some(verdict_at) if is_another => verdict_at,
                _ => self.current().0,
            };
            self.begin(start, start, name.unwrap_or(UNTITLED));
        }

        // A failure is final, and only the lines that explain one are kept.
        let offset = self.tests.len() - 1 - by_name.unwrap_or_default();
        let test = &mut self.tests[offset];
        if test.passed != Some(false) {
            test.passed = passed.or(test.passed);
        }
        if passed == Some(false)
            && let Some(name) = name
        {
            name.clone_into(&mut test.name);
        }
        if passed != Some(true) && test.lines.len() < TESTER_LINES_KEPT {
            test.lines.push(line);
        }
        if passed.is_some() {
            self.verdict_at = Some(before);
        }
    }

    /// Whether the current test already has its named verdict line, so that a further `--- FAIL`
    /// belongs to another test.
    fn has_own_verdict_line(&self) -> bool {
        let test = self.tests[self.first_test..].last();
        // A Go test's name has no spaces, unlike a title.
        test.is_some_and(|test| test.passed.is_some() && !test.name.contains(' '))
    }
}
