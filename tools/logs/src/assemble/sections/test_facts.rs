//! Collects a test's [`TestFacts`](crate::course::TestFacts) from the lines of its harness.

use super::PositionedMarker;
use crate::log::{Log, Test};
use crate::read::tester::{self, TestMarker};
use std::ops::Range;

/// Leaves out the repetition of a panic that Go's test runner caught, and any line that only looks
/// like a panic, since the test goes on to pass.
pub(super) fn without_false_panics(marks: &[PositionedMarker]) -> Vec<&PositionedMarker> {
    let mut kept: Vec<&PositionedMarker> = Vec::new();
    for next in marks {
        let is_panic = |marker: &PositionedMarker| marker.mark == TestMarker::Panic;
        // The message may end in a line feed, so its repetition may be two lines further on.
        let follows_panic =
            kept.last().is_some_and(|last| is_panic(last) && next.line.abs_diff(last.line) <= 2);
        match next.mark {
            TestMarker::Passed(_) => while kept.pop_if(|last| is_panic(last)).is_some() {},
            TestMarker::Panic if follows_panic => continue,
            _ => {}
        }
        kept.push(next);
    }
    kept
}

/// Adds the facts of one marker. `lines` reaches from its line to that of the next marker.
pub(super) fn observe(test: &mut Test, log: &Log, mark: &TestMarker, lines: Range<u32>) {
    let (text, facts) = (tester::printed(log, lines.start), &mut test.facts);
    facts.is_go |= !text.starts_with("RAFTBANK ");
    facts.is_unreliable |= text.contains("unreliable") || text.contains("Unreliable");
    facts.servers = facts.servers.max(tester::servers(log, lines.start, mark));
    match mark {
        TestMarker::Title { .. } => {
            facts.parts += 1;
            facts.duration_us = None;
        }
        // `... Passed` gives the duration of one part, which is the test's only if there is no
        // other.
        TestMarker::Passed(None) if facts.parts == 1 => {
            facts.duration_us = tester::duration_us(&text);
        }
        TestMarker::Passed(Some(name)) | TestMarker::Failed(Some(name)) => {
            if *name == test.name {
                facts.duration_us = tester::duration_us(&text);
            }
        }
        TestMarker::Package { .. } => {
            facts.duration_us = facts.duration_us.or_else(|| tester::duration_us(&text));
        }
        TestMarker::Failed(None) | TestMarker::Reason | TestMarker::Panic => {
            facts.is_aborted |= *mark != TestMarker::Reason;
            facts.reports.push(lines);
        }
        TestMarker::Run(_) | TestMarker::Passed(None) | TestMarker::Parallel => {}
    }
}
