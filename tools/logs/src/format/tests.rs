//! Tests of Raftbank's own line format, user patterns and unread-line shapes, and helpers shared
//! with the free-text tests.

use crate::{Content, Event, EventKind, FileSet, KINDS, Log, Options, Pattern, Position, Value};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

pub(super) fn read_with(patterns: &[&str], text: &str) -> Log {
    let patterns = patterns.iter().map(|pattern| pattern.parse().expect(pattern)).collect();
    let mut files = FileSet::new(&Options { patterns, ..Options::default() });
    files.begin_file("file.log");
    files.push(text.as_bytes());
    files.push(b"\n.\n");
    files.finish().expect("the input is text")
}

pub(super) fn read(text: &str) -> Log {
    read_with(&[], text)
}

pub(crate) fn seeded() -> ProptestConfig {
    ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() }
}

/// Describes the events briefly, with `?` after a guess.
pub(super) fn summary(log: &Log) -> String {
    let describe = |event: &Event| match event.kind {
        EventKind::Sent(message) => format!("-> {} {:?}", log.name(message.peer), message.content),
        EventKind::Received(message) => {
            format!("<- {} {:?}", log.name(message.peer), message.content)
        }
        EventKind::Apply { index, value } => {
            format!("Apply {index}{}", value.map_or("", |_| " value"))
        }
        kind => format!("{kind:?}"),
    };
    let events = log.events.iter().zip(log.contexts()).map(|(event, context)| {
        let detail = match context.detail {
            Some(crate::Detail::Refused { reason, .. }) => format!(" {reason:?}"),
            Some(crate::Detail::LeaderIs { leader, term }) => {
                format!(" LeaderIs({}, {term})", log.name(leader))
            }
            Some(detail) => format!(" {detail:?}"),
            None => String::new(),
        };
        let guess = if context.is_guess { "?" } else { "" };
        format!("{} {}{detail}{guess}", log.name(event.server), describe(event))
    });
    let mut text = events.collect::<Vec<_>>().join("; ");
    for noise in ["{ ", " }", ",", "term: ", " last: None", " value: None", "Note "] {
        text = text.replace(noise, "");
    }
    text
}

fn only_event(line: &str) -> EventKind {
    let log = read(line);
    let [event] = log.events[..] else { panic!("{line}: {}", summary(&log)) };
    event.kind
}

#[test]
fn a_pattern_that_matches_a_prefix_finds_the_leading_time_all_the_same() {
    let text = "n1 | 000500 won term 4\nn2 | 009500 won term 5";
    let events = read_with(&["LEAD={server} | {_} won term {term}"], text).events;
    assert_eq!(events[1].at_us - events[0].at_us, 9_000_000);

    // Here the leading number is the server's name, so the lines keep their order.
    let text = "box | 3 won term 4\nbox | 1 won term 4";
    let events = read_with(&["LEAD=box | {server} won term {term}"], text).events;
    assert_eq!(events.iter().map(|event| event.line).collect::<Vec<_>>(), [1, 2]);
}

#[test]
fn every_example_is_read_in_either_case() {
    for (_, example) in KINDS {
        assert_eq!(only_event(example), only_event(&example.to_lowercase()));
    }
}

#[test]
fn a_malformed_line_reports_what_it_lacks() {
    for (line, expected) in [
        ("000412 VOTE S1 -> S2", "VOTE needs 'term=', as in '000412 VOTE S1 -> S2 term=4'"),
        ("000412 VOTE S1 term=4", "VOTE needs '->' and the other server"),
        ("000412 VOTE", "VOTE needs a server"),
        ("VOTE S1 -> S2 term=4", "VOTE needs a time before it"),
        ("000412 STORE S1 term=4", "STORE needs 'index='"),
        ("000412 LEAD S1 term=four", "LEAD has 'term=four', which is not a number"),
        ("000412 LEAD S1 term=4294967296", "LEAD has 'term=4294967296', which is too large"),
    ] {
        let log = read(line);
        assert!(log.faults.iter().any(|fault| fault.why.starts_with(expected)), "{line}: {log:?}");
    }
}

#[test]
fn unrelated_lines_give_no_events() {
    for line in [
        "PASS",
        "we LEAD the way",
        "000412 something else",
        "VOTE for me",
        "=== =",
        "10:00:00 start worker-1",
        "10:00:00 timeout 30",
        "10:00:00 commit log index=3",
        "000412 COMMIT S1 index=-1",
        "[ worker 3 ] START New Job",
    ] {
        let log = read(line);
        assert_eq!((summary(&log), log.fault_count), (String::new(), 0), "{line}");
    }
}

#[test]
fn fields_may_be_written_in_several_ways() {
    for (line, expected) in [
        ("2024/06/13 10:00:00.250 INFO [LEAD] node-a term=4 votes=3", "node-a Lead 4"),
        ("7 FOLLOW S1 term=-1", "S1 Follow 0"),
        ("7 LEAD S1 term: 4", "S1 Lead 4"),
        ("7 lead s1 Term:4,", "s1 Lead 4"),
        ("7 LEAD S1 term=4 (3 votes)", "S1 Lead 4"),
        ("7 LEAD S1 term=4 perhaps", "S1 Lead 4?"),
        ("7 COMMIT S1 up to index=4", "S1 Commit index: 4"),
        ("7 COMMIT S1 index=4 failed", "S1 Commit index: 4?"),
        ("7 ACK a -> b term=2 index=-1", "a -> b Ack 2 index: 0"),
        ("7 APPEND a -> b term=2 prev=-1 n=3", "a -> b Append 2 index: 2 is_heartbeat: false"),
    ] {
        assert_eq!(summary(&read(line)), expected, "{line}");
    }
    let empty = Some(Position::default());
    let EventKind::Sent(vote) = only_event("7 VOTE a -> b term=2 last=-1 lastterm=-1") else {
        panic!()
    };
    assert_eq!(vote.content, Content::Vote { term: 2, last: empty });
}

#[test]
fn a_value_may_contain_spaces() {
    for (fields, value) in [
        ("index=1 value={Set a=1 index=9} took=3ms", "{Set a=1 index=9}"),
        (r#"value="a \" } b" index=1"#, r#""a \" } b""#),
        ("value=Set a 1, index=1", "Set a 1"),
        ("index: 1 value: Set a 1", "Set a 1"),
        ("index=1 value=x took=3ms", "x"),
        ("index=1 value=x (as leader)", "x"),
        ("value={x index=1", "{x"),
        ("value= index=1", ""),
    ] {
        let expected = EventKind::Apply { index: 1, value: Some(Value::of(value)) };
        assert_eq!(only_event(&format!("7 APPLY S1 {fields}")), expected, "{fields}");
    }
}

#[test]
fn a_pattern_maps_a_line_to_an_event() {
    for (pattern, line, expected) in [
        ("LEAD=chef {server} ab {term}", "10:00:00 x: chef  a-1\tab 12!", "a-1 Lead 12"),
        ("lead = Runde {term} gewonnen", "Runde 3 gewonnen", "file Lead 3?"),
        ("GRANT={server} , {peer} {{{term}}}", "ja b,c {7}", "b -> c Grant 7"),
        ("COMMIT=<{server}>{_}bis {index}", "<4> fest (x) bis 9", "4 Commit index: 9"),
        ("CRASH=tot {server}", "untot 3", ""),
    ] {
        assert_eq!(summary(&read_with(&[pattern], line)), expected, "{pattern}");
    }
    let log = read_with(&["APPLY={time}: {server} #{index} {value}"], "25ms: a #2 Set k 1");
    let kind = EventKind::Apply { index: 2, value: Some(Value::of("Set k 1")) };
    assert_eq!((log.events[0].at_us, log.events[0].kind), (25_000, kind));
}

#[test]
fn a_wrong_pattern_is_explained() {
    for (pattern, expected) in [
        ("node {server} term={term}", "begin with a kind"),
        ("BOSS={server}", "'BOSS' is not a line kind; use one of VOTE, GRANT"),
        ("LEAD= ", "write the text"),
        ("LEAD={node}", "'{node}' is not a placeholder; use {server}, {peer}"),
        ("LEAD={term} {term}", "{term} appears twice"),
        ("LEAD={server} won", "LEAD needs {term}"),
        ("GRANT={server} {term}", "GRANT needs {peer}"),
        ("APPLY={server}", "APPLY needs {index}"),
        ("LEAD={term", "a brace is unmatched"),
        (&format!("NOTE={}", "x".repeat(1000)), "it is longer than 1000 bytes"),
    ] {
        let error = pattern.parse::<Pattern>().expect_err(pattern).to_string();
        assert!(error.starts_with(expected), "{pattern}: {error}");
    }
    let error = Pattern::parse_all("# mine\n\nCRASH=tot\nLEAD=x").unwrap_err();
    assert_eq!(error.to_string(), "line 4: LEAD needs {term}");
}

#[test]
fn frequent_shapes_survive_many_rare_ones() {
    let line = |number: u32| {
        format!("{}\nKnoten S{} {{Wahl}} T{number} nach 3 ms\n", letters(number), number % 3)
    };
    let log = read(&(0..3000).map(line).collect::<String>());
    let first = &log.shapes[0];
    assert_eq!(first.template, "Knoten S{server} {{Wahl}} T{term} nach {_} ms");
    assert_eq!((first.count, first.line, log.shapes.len()), (3000, 2, 20));
}

#[test]
fn a_shape_omits_the_line_header() {
    for (line, expected) in [
        ("004100 LOG1 Knoten 12 ruht", "LOG1 Knoten {_} ruht"),
        ("2024/01/02 /src/6.5840/raft.go:88: NODE1 ruht", "NODE{server} ruht"),
        ("10:00:00 raft.go:88: Knoten ruht", "Knoten ruht"),
    ] {
        assert_eq!(read(line).shapes[0].template, expected);
    }
}

#[test]
fn the_summary_of_go_test_is_not_an_unread_shape() {
    assert_eq!(read("PASS\nok  \tlab/raft\t1.0s\nFAIL\nexit status 1").shapes, []);
}

fn letters(number: u32) -> String {
    number.to_string().bytes().map(|digit| char::from(digit - b'0' + b'k')).collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, ..seeded() })]

    #[test]
    fn a_shape_is_a_pattern_for_its_line(line in "x(S|T|index|[0-9]{1,3}|é|[-a-f {}\\[.*=\t]){1,150}") {
        for shape in &read(&line).shapes {
            let log = read_with(&[&format!("NOTE={}", shape.template)], &line);
            prop_assert!(log.events.len() + log.fault_count == 1, "{}", shape.template);
        }
    }

    #[test]
    fn a_pattern_is_refused_or_keeps_its_text(text in "NOTE=(\\{server\\}|\\{_\\}|[{} a(\\\\é]){0,8}") {
        if let Ok(pattern) = text.parse::<Pattern>() {
            prop_assert_eq!(pattern.to_string(), text);
        }
    }
}
