//! Describes the failures that Go itself reports: panics, fatal errors, timeouts and data races.

use super::stack::{self, Frame, Stack};
use super::{TesterFinding, TesterFindingKind, excerpt};
use crate::Log;
use crate::read::tester;
use raftbank_text::{count, list};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::ops::Range;

const DEADLOCK_ADVICE: &str = "Look for a lock that is taken twice, not released before a return, \
    or held during an RPC or a send on a channel.";

const RACE_ADVICE: &str =
    "Hold the same lock at both places. Copy log entries before passing them to an RPC.";

/// A sentence, and the stack frames that it cites. The caller puts the test's name in front as its
/// subject.
type Description<'a> = (String, Vec<&'a Frame>);

/// Describes the report that begins at the first of `lines`, if it is one of Go's.
pub(super) fn finding(log: &Log, test: usize, lines: Range<u32>) -> Option<TesterFinding> {
    use TesterFindingKind::{DataRace, Panic, Timeout};
    let report = &*tester::printed(log, lines.start);
    if report != tester::DATA_RACE && !tester::is_panic(report) {
        return None;
    }
    let stacks = stack::parse(log, lines.start + 1..lines.end);
    let (label, reason) = report.split_once(": ").unwrap_or(("", report));
    let hang = |kind, opening: &str| {
        let (text, frames) = blocked(opening, &stacks);
        (kind, (!frames.is_empty()).then_some(DEADLOCK_ADVICE), (text, frames))
    };

    // The first line tells a race, a hang and a crash apart, and the stacks below it show where.
    let (kind, advice, (text, frames)) = if report == tester::DATA_RACE {
        (DataRace, Some(RACE_ADVICE), race(&stacks))
    } else if let Some(limit) = reason.strip_prefix("test timed out after ") {
        let limit = excerpt(limit);
        hang(Timeout, &format!("was still running when go test timed out after {limit}."))
    } else if reason == "test interrupted" {
        hang(Timeout, "was still running when it was interrupted.")
    } else if report.starts_with("*** Test killed") {
        hang(Timeout, "was still running when go test killed the process.")
    } else if reason.starts_with("all goroutines are asleep") {
        hang(Panic, "deadlocked: every goroutine was blocked.")
    } else {
        let verb = if label == "panic" { "panicked" } else { "died of a fatal error" };
        (Panic, None, crash(verb, reason, &stacks))
    };
    let mut cited: Vec<_> = frames.iter().map(|frame| frame.line).chain([lines.start]).collect();
    cited.sort_unstable();
    Some(TesterFinding {
        kind,
        test,
        text,
        source: frames.first().map(|frame| frame.source.clone()),
        lines: cited,
        property: None,
        next_step: advice.map(str::to_owned),
    })
}

/// Cites the place of a panic, and its caller, because the place is often a small helper.
fn crash<'a>(verb: &str, reason: &str, stacks: &'a [Stack]) -> Description<'a> {
    let frames: Vec<_> = stacks.iter().take(1).flat_map(Stack::own_frames).take(2).collect();
    let place = match frames[..] {
        [] => String::new(),
        [place] => format!(" at {place}"),
        [place, caller, ..] => format!(" at {place}, called from {caller}"),
    };
    let reason = reason.split_once(" [recovered").map_or(reason, |(reason, _)| reason);
    let reason = reason.trim_start_matches("runtime error: ").trim_end_matches('.');
    (format!("{verb}{place}: {}.", excerpt(reason)), frames)
}

/// Cites the places at which most goroutines wait for a lock, and to send on a channel.
fn blocked<'a>(opening: &str, stacks: &'a [Stack]) -> Description<'a> {
    let waits = [("for a lock", &["[semacquire", "Mutex."][..]), ("to send", &["[chan send"])];
    let (mut text, mut frames) = (opening.to_owned(), Vec::new());
    for (purpose, states) in waits {
        let is_waiting = |stack: &&Stack| {
            !stack.is_in_wait_group && states.iter().any(|state| stack.header.contains(state))
        };
        let mut places: BTreeMap<&str, (usize, &Frame)> = BTreeMap::new();
        for frame in stacks.iter().filter(is_waiting).filter_map(Stack::students_frame) {
            places.entry(&frame.source).or_insert((0, frame)).0 += 1;
        }
        let most =
            places.into_values().max_by_key(|(number, frame)| (*number, Reverse(frame.line)));
        if let Some((number, frame)) = most {
            text += &format!(" {} waited {purpose} at {frame}.", count(number, "goroutine"));
            frames.push(frame);
        }
    }
    (text, frames)
}

/// Cites the two accesses of a data race.
fn race(stacks: &[Stack]) -> Description<'_> {
    let accesses = stacks.iter().take(2).filter(|stack| stack.header.contains(" by "));
    let accesses = accesses.filter_map(|stack| {
        let frame = stack.own_frames().next()?;
        let access = if stack.header.to_lowercase().contains("write") { "write" } else { "read" };
        Some((format!("a {access} at {frame}"), frame))
    });
    let (accesses, frames): (Vec<_>, Vec<_>) = accesses.unzip();
    let link = ["", " in ", " between "][accesses.len()];
    (format!("has a data race{link}{}.", list(accesses)), frames)
}
