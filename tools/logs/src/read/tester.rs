//! Recognises test-harness lines: those of `go test`, of `raftbank test`, and of the testers of
//! MIT's 6.824 and 6.5840 courses.

use super::line::Line;
use super::time::SECOND_US;
use super::{envelope, names};
use crate::Log;
use crate::course::messages;
use regex::Regex;
use std::borrow::Cow;
use std::sync::LazyLock;

/// The prefix of a failure line of `raftbank test`. It is followed by `12,40/57 A sentence.`: the
/// lines of the proof, this line's own number, and a description.
pub(crate) const FAILURE_PREFIX: &str = "RAFTBANK FAILED proof=";

/// The first line of a report of Go's race detector.
pub(crate) const DATA_RACE: &str = "WARNING: DATA RACE";

/// Matches the messages that are the tester's wherever they begin: after a student's logging
/// prefix, or after debug output that lacks a line feed.
static UNMISTAKABLE: LazyLock<Regex> = LazyLock::new(|| {
    let apply = r"apply error: (?:commit [iI]ndex=\d|server \d+ (?:apply out|snapshot doesn))";
    Regex::new(&format!(r"(?-u){apply}|term \d+ has \d+ \(>1\) leaders"))
        .expect("the regex is valid")
});

/// A test-harness line that marks the start, the verdict or a property of a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TestMarker {
    /// `=== RUN TestName`, before the test's servers start.
    Run(String),
    /// `Test (3A): title ...`, printed after the test's servers have started. The form
    /// `Test: title ...` may begin another part of one test, which keeps the same cluster.
    Title { title: String, may_share_cluster: bool },
    /// `... Passed`, or `--- PASS: TestName`.
    Passed(Option<String>),
    /// `--- FAIL: TestName`, or a message with which the tester ends the process.
    Failed(Option<String>),
    /// The reason for a failure, printed before or after the verdict.
    Reason,
    /// `=== PAUSE`: tests run at the same time, so their lines are mixed.
    Parallel,
    /// `ok` or `FAIL`, with a package and the time that all its tests took.
    Package { is_sharded: bool, has_failed: bool },
    /// The first line of a panic or a fatal error. Production servers print these too.
    Panic,
}

/// Parts of the names and titles of the sharded labs' tests.
const SHARDED_TESTS: [&str; 15] = [
    "Test (5",
    "static shards",
    "join then leave",
    "join, and leave",
    "configuration change",
    "more concurrent puts",
    "Test: unreliable 1",
    "Test: unreliable 2",
    "Test: unreliable 3",
    "shard deletion",
    "shard access",
    "TestStaticShards",
    "TestJoinLeave",
    "TestMissChange",
    "TestChallenge",
];

/// Parts of the panics of etcd's Raft. They become events and not markers, even if no other line is
/// etcd's.
const ETCD_PANICS: [&str; 2] = [" is out of range [", " conflict with committed entry"];

/// The testers' files, apart from those that end in `_test.go`.
const TESTER_FILES: [&str; 8] =
    ["config", "test", "testing", "kvtest", "tester", "annotation", "porcupine", "server"];

impl TestMarker {
    /// Whether the test runs several Raft groups, each of which numbers its servers from 0.
    pub(crate) fn is_sharded(&self) -> bool {
        let name = match self {
            Self::Run(name) | Self::Title { title: name, .. } => name,
            Self::Passed(Some(name)) | Self::Failed(Some(name)) => name,
            other => return matches!(other, Self::Package { is_sharded: true, .. }),
        };
        let is_lab_5 = ["5A", "5B", "5C", "5D"].iter().any(|part| name.ends_with(part));
        let is_numbered = ["TestConcurrent", "TestUnreliable"].iter().any(|test| {
            name.strip_prefix(test).is_some_and(|number| matches!(number, "1" | "2" | "3"))
        });
        is_lab_5 || is_numbered || SHARDED_TESTS.iter().any(|part| name.contains(part))
    }
}

/// Returns the marker that a line of a test harness stands for, or `None` for any other line.
pub(super) fn parse(line: &Line) -> Option<TestMarker> {
    let text = with_plain_spaces(line.text);
    let text = text.trim_start();
    if let Some(name) = text.strip_prefix("RAFTBANK TEST ") {
        return Some(TestMarker::Run(name.to_owned()));
    }
    if text.starts_with(FAILURE_PREFIX) {
        return Some(TestMarker::Failed(None));
    }
    if is_panic(text) {
        return (!ETCD_PANICS.iter().any(|part| text.contains(part))).then_some(TestMarker::Panic);
    }
    let mark = match text.as_bytes().first()? {
        // The lines of `go test` begin with `===`, `---`, `...`, `FAIL` or `ok`.
        b'=' | b'-' | b'.' | b'F' | b'o' => go_test(text).or_else(|| course(text, false)),
        b'{' => None,
        // After a date, only `log.Fatalf` lines are the tester's. A student's own line may look
        // like a title, but not at the start of the line.
        _ if line.time.is_some() => fatal(&line.message).or_else(|| course(text, true)),
        _ => course(text, false),
    };
    mark.or_else(|| {
        // `raftbank test` quotes its nodes' own output in notes.
        let is_testers = UNMISTAKABLE.is_match(text) && !text.contains("ms NOTE ");
        is_testers.then_some(TestMarker::Failed(None))
    })
}

/// Returns a line as the program printed it, without the envelope of `go test -json` or the like.
pub(crate) fn printed(log: &Log, number: u32) -> String {
    extract(log, number, |line| line.text.trim_start().to_owned())
}

/// Returns the tester's message in a line, without timestamp and source location.
pub(crate) fn message(log: &Log, number: u32) -> String {
    extract(log, number, |line| {
        let text = line.text;
        let message = (UNMISTAKABLE.find(text).map(|found| &text[found.start()..]))
            .or_else(|| text.strip_prefix("Fatal: "))
            .or_else(|| location(text).map(|(_, message)| message));
        message.unwrap_or_else(|| without_prefix(&line.message)).to_owned()
    })
}

/// Replaces the no-break spaces of output that was copied from a web page.
fn with_plain_spaces(text: &str) -> Cow<'_, str> {
    if text.is_ascii() { text.into() } else { text.replace('\u{a0}', " ").into() }
}

/// Strips the envelope from the line with this number, and returns the `part` of what remains.
fn extract(log: &Log, number: u32, part: impl FnOnce(&Line) -> String) -> String {
    let whole = log.plain_line(number).unwrap_or_default();
    let mut text = String::new();
    envelope::open(with_plain_spaces(&whole).trim(), &mut Default::default(), |line, _| {
        text = part(line)
    });
    text
}

/// Returns the duration in a verdict or in a package's summary.
pub(crate) fn duration_us(text: &str) -> Option<u64> {
    let words = text.split_whitespace().map(|word| word.trim_matches(['(', ')', 's']));
    let seconds: f64 =
        words.filter(|word| word.contains('.')).find_map(|word| word.parse().ok())?;
    Some((seconds * SECOND_US as f64) as u64)
}

/// Returns the number of servers in a line such as `... Passed --   3.0  3   60`.
pub(crate) fn servers(log: &Log, number: u32, mark: &TestMarker) -> Option<usize> {
    let text = (*mark == TestMarker::Passed(None)).then(|| printed(log, number))?;
    let mut words = text.strip_prefix("... Passed --")?.split_whitespace();
    let count: usize = words.find_map(|word| word.parse().ok())?;
    (1..=names::MAX_SERVERS).contains(&count).then_some(count)
}

fn go_test(text: &str) -> Option<TestMarker> {
    let name = |rest: &str| rest.split_whitespace().next().map(str::to_owned);
    if let Some(rest) = text.strip_prefix("=== RUN") {
        return Some(TestMarker::Run(name(rest).unwrap_or_default()));
    }
    if let Some(rest) = text.strip_prefix("--- FAIL:") {
        return Some(TestMarker::Failed(name(rest)));
    }
    if let Some(rest) = text.strip_prefix("--- PASS:") {
        return Some(TestMarker::Passed(name(rest)));
    }
    if text.starts_with("... Passed") {
        return Some(TestMarker::Passed(None));
    }
    if text.starts_with("=== PAUSE") {
        return Some(TestMarker::Parallel);
    }
    let package = text.strip_prefix("ok").or_else(|| text.strip_prefix("FAIL"))?;
    let package = package.strip_prefix([' ', '\t'])?.split_whitespace().next()?;
    let is_sharded = package.contains("shardkv");
    let is_summary = text.ends_with('s') && text.split_whitespace().count() == 3;
    (is_sharded || is_summary && duration_us(text).is_some())
        .then_some(TestMarker::Package { is_sharded, has_failed: text.starts_with("FAIL") })
}

/// Recognises a line of the MIT course's tester. `has_time` tells whether the line has a timestamp.
fn course(text: &str, has_time: bool) -> Option<TestMarker> {
    // A title may follow debug output that lacks a line feed.
    let start = if !has_time && text.ends_with("...") { text.rfind("Test (") } else { None };
    let text =
        start.map(|start| &text[start..]).filter(|title| title.contains("): ")).unwrap_or(text);
    let title = text.trim_end_matches(['.', ' ']);
    let is_title = text.starts_with("Test (") && text.contains("):") || text.starts_with("Test:");
    // Since 2025, a title ends like this and may begin with anything.
    if is_title || text.ends_with("reliable network)...") {
        let may_share_cluster = text.starts_with("Test:");
        return Some(TestMarker::Title { title: title.to_owned(), may_share_cluster });
    }
    if text.starts_with("Fatal: ") || text == DATA_RACE {
        return Some(TestMarker::Reason);
    }
    let is_reason = match location(text) {
        // In most labs, `server.go` is the student's.
        Some(("server", _)) => return fatal(text),
        // `t.Logf` has the same prefix, and its lines name a server where the tester's do not.
        Some((_, message)) => is_complaint(message) || (!has_time && !is_debug_output(message)),
        None => return fatal(text),
    };
    is_reason.then_some(TestMarker::Reason)
}

/// Whether Go ends the process with this line.
pub(crate) fn is_panic(text: &str) -> bool {
    let openings = ["panic: ", "fatal error: ", "*** Test killed", "race: limit on "];
    openings.iter().any(|opening| text.starts_with(opening))
}

/// Recognises the messages with which the tester exits without `--- FAIL`, as when servers apply
/// different commands.
fn fatal(message: &str) -> Option<TestMarker> {
    let message = without_prefix(message);
    let openings =
        ["apply error", "snapshot decode error", "snapshot Decode() error", "get wrong value, key"];
    let is_fatal =
        message == "nil snapshot" || openings.iter().any(|opening| message.starts_with(opening));
    is_fatal.then_some(TestMarker::Failed(None))
}

/// Removes a counter and a source location from the start of a message.
fn without_prefix(message: &str) -> &str {
    let message = message
        .trim_start_matches(|character: char| character.is_ascii_digit() || character == ' ');
    location(message).map_or(message, |(_, message)| message)
}

/// Splits `config.go:12: message` into file and message, if the file is one of the tester's.
fn location(text: &str) -> Option<(&str, &str)> {
    let (word, message) = text.split_once(' ')?;
    let (file, line) = word.strip_suffix(':')?.split_once(".go:")?;
    let file = file.rsplit('/').next()?;
    let is_tester = file.ends_with("_test") || TESTER_FILES.contains(&file);
    (is_tester && line.parse::<u32>().is_ok()).then_some((file, message.trim_start()))
}

fn is_complaint(message: &str) -> bool {
    messages::rule(message).is_some()
}

/// Whether a message begins as students' lines do: with a bracket, a counter or a server.
fn is_debug_output(message: &str) -> bool {
    let mut words = message.split([' ', ':']).filter(|word| !word.is_empty());
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let is_number = |word: &str| word.parse::<u64>().is_ok();
    let is_named = names::number(&format!("{first}{second}")).is_some() && is_number(second);
    let is_counter = is_number(first) && first.len() >= 4;
    let is_server = is_named || (!is_number(first) && names::number(first).is_some());
    let complaints = ["failed", "wrong", "expected", "committed but", "should"];
    let complains = || complaints.iter().any(|word| message.contains(word));
    message.starts_with(['[', '{', '<']) || is_counter || (is_server && !complains())
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn mark(text: &str) -> Option<TestMarker> {
        let mut mark = None;
        envelope::open(text, &mut Default::default(), |line, _| mark = parse(line));
        mark
    }

    #[test]
    fn test_harness_lines_are_recognised() {
        for line in [
            "config.go:448: term 2 has 2 (>1) leaders",
            "test_test.go:61: cmd 7 missing in [1 2]",
            "raft_test.go:9: 3 committed but no majority",
            "testing.go:1399: race detected during execution of test",
            "Fatal: one(7) failed to reach agreement",
        ] {
            assert_eq!(mark(line), Some(TestMarker::Reason), "{line}");
        }
        for line in [
            "2024/01/02 10:00:00 apply error: commit index=3 server=1 7 != server=2 8",
            "2024/01/02 10:00:00.123456 config.go:180: apply error: server 2 apply out of order 4",
            "apply error: server 2 apply out of order 4",
        ] {
            assert_eq!(mark(line), Some(TestMarker::Failed(None)), "{line}");
        }
        for line in ["Test (3A): one (reliable network)...", "Two clients (unreliable network)..."]
        {
            assert_matches!(mark(line), Some(TestMarker::Title { .. }), "{line}");
        }
    }

    #[test]
    fn student_output_is_not_a_test_marker() {
        for line in [
            "raft_test.go:12: S1 became leader in term 3",
            "config.go:80: [2] term 4 applied 7",
            "test_test.go:12: server 1 disconnected",
            "2024/01/02 10:00:00 config.go:12: connect(1)",
            "server.go:40: got a request",
            "raft.go:12: expected one leader",
        ] {
            assert_eq!(mark(line), None, "{line}");
        }
    }

    #[test]
    fn sharded_labs_are_recognised() {
        for (line, expected) in [
            ("Test: static shards ...", true),
            ("--- FAIL: TestSnapshot5B (1.00s)", true),
            ("FAIL\t6.824/shardkv\t3.1s", true),
            ("Test (3C): unreliable agreement ...", false),
            ("=== RUN   TestConcurrent3A", false),
        ] {
            assert_eq!(mark(line).expect(line).is_sharded(), expected, "{line}");
        }
    }
}
