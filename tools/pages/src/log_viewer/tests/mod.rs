//! Tests of the log viewer's view models, from log text to sidebar, diagrams and timeline.

mod drawing;
mod reported;

use super::*;
use raftbank_logs::{Examination, FileSet, Options, Outcome};
use raftbank_ui::features::logs::{CellState, LogRows};
use raftbank_ui::features::timeline::TrackMarker;
use raftbank_ui::features::workspace::axis::drawing::{Size, TimeView};
use raftbank_ui::features::workspace::spacetime::MarkKind;
use raftbank_ui::model::command::Seek;
use raftbank_ui::model::selection::Pane;

const DESKTOP: Pane = Pane::new(1000, 400);

/// Opens an analysis as the page does, unless it has no events.
fn load(analysis: Rc<Analysis>) -> Option<LoadedLog> {
    let replay = Replay::new(&analysis.report.log, analysis.main_run()?);
    LoadedLog::new(analysis, replay)
}

fn analyze(files: &[(&str, &str)]) -> Rc<Analysis> {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name);
        set.push(text.as_bytes());
    }
    Rc::new(Examination::new(set.finish().expect("the files are text")).analyze())
}

fn open(text: &str) -> LoadedLog {
    load(analyze(&[("raft.log", text)])).expect("the log has events")
}

/// Returns the label above the headline, and the line numbers cited as proof.
fn label_and_proof(log: &LoadedLog) -> (&str, Vec<u32>) {
    let proof = log.sidebar.sections.iter().filter(|section| section.title == "Proof");
    let sources =
        proof.flat_map(|section| &section.evidence).filter_map(|evidence| evidence.source.as_ref());
    let label = log.sidebar.outcome.as_ref().map_or("", |(_, label)| label);
    (label, sources.map(|source| log.log().events[source.event].line).collect())
}

/// Returns the logs of two etcd members: the leader's file ends, and the other's pre-votes go
/// unanswered.
fn outage() -> LoadedLog {
    let leader = "a1b2c3d4e5f60718";
    let member = "b7e1f00d12345678";
    let absent = "c0ffee0011223344";
    let line =
        |second: u32, text: String| format!("raft2031/05/06 09:10:{second:02} INFO: {text}\n");
    let one = line(1, format!("{leader} became leader at term 2"));
    let mut two = line(1, format!("raft.node: {member} elected leader {leader} at term 2"));
    for second in (10..50).step_by(5) {
        two += &line(second, format!("{member} became pre-candidate at term 2"));
        for peer in [leader, absent] {
            let asks = format!(
                "{member} [logterm: 2, index: 61] sent MsgPreVote request to {peer} at term 2"
            );
            two += &line(second, asks);
        }
    }
    load(analyze(&[("one.log", &one), ("two.log", &two)])).expect("the log has events")
}

#[test]
fn an_outage_marks_silent_servers_as_unknown() {
    let log = outage();
    let cluster = log.cluster(DESKTOP);
    assert_eq!(
        cluster.summaries,
        [
            "a1b2: Unknown since 09:10:01, a1b2c3d4e5f60718, one.log",
            "b7e1: Asks for pre-votes, 8 rounds, no reply found, b7e1f00d12345678, two.log",
            "c0ff: No own lines found, c0ffee0011223344",
        ]
    );
    assert_eq!(cluster.svg.matches(" unknown\"").count(), 2);
    assert_eq!(log.clock().0, "09:10:45");
    assert!(
        log.timeline().leader_spans[0].name.as_ref().is_some_and(|name| name.starts_with("a1b2"))
    );
    assert!(log.timeline().leaderless.is_empty(), "the other two may have had a leader");
}

#[test]
fn a_quiet_majority_keeps_its_leader_while_a_member_is_cut_off() {
    let folder = "../../tests/data/production-logs/cut-off-member-blames-leader";
    let texts = ["n1.log", "n2.log", "n3.log"]
        .map(|name| (name, std::fs::read_to_string(format!("{folder}/{name}")).unwrap()));
    let log = load(analyze(&texts.each_ref().map(|(name, text)| (*name, &**text))));
    let mut log = log.expect("the log has events");
    log.go_to(log.log().events.len() - 1);
    let summaries = log.cluster(DESKTOP).summaries;
    let states: Vec<_> = summaries.iter().filter_map(|summary| summary.split(',').next()).collect();
    assert_eq!(states, ["n1: Asks for pre-votes", "n2: Follows n3", "n3: Leads term 3"]);
    assert_eq!(log.timeline().leader_spans.len(), 2);
    let (title, details) = log.sidebar.title_and_details();
    assert_eq!(title, "The cluster could not commit for between 700 ms and 2.3 s.");
    assert!(details.starts_with("n1 was cut off"), "{details}");
}

#[test]
fn the_logs_distinguish_unknown_from_missing_entries() {
    let log = open("1 STORE S1 index=2 term=1\n2 STORE S2 index=1 term=1\n3 FOLLOW S3 term=1\n");
    let rows = LogRows::of_parsed(&log.moment().view, (900, 250)).rows;
    let hatched = rows.iter().map(|row| {
        row.cells.iter().map(|cell| cell.state == CellState::Unknown).collect::<Vec<_>>()
    });
    assert_eq!(hatched.collect::<Vec<_>>(), [vec![true, false], vec![false], vec![true, true]]);
}

#[test]
fn evidence_cites_its_line_and_jumps_to_it() {
    let mut log = outage();
    let sidebar = log.sidebar.clone();
    assert_eq!(sidebar.about, "2 etcd logs");
    let evidence = sidebar.sections.iter().flat_map(|section| &section.evidence);
    let mut sources = evidence.filter_map(|evidence| evidence.source.as_ref());
    let source =
        sources.find(|source| source.location == "one.log:1").expect("the election is cited");
    assert_eq!((&*source.time, &*source.reading), ("09:10:01", "a1b2 becomes leader in term 2"));
    log.go_to(source.event);
    assert!(log.cluster(DESKTOP).summaries[0].starts_with("a1b2: Leads term 2"));
    let row = log.rows().into_iter().find(|row| row.is_current).expect("the text follows");
    assert_eq!((&*row.location, row.role, row.ends_file), ("one.log:1", Some("cited"), true));
}

#[test]
fn a_failed_test_is_reported_even_if_no_invariant_can_be_checked() {
    let failed =
        "--- FAIL: TestElect (4.20s)\n    config.go:9: expected one leader, got none\nFAIL\n";
    let log = open(&format!("=== RUN   TestElect\n1 NOTE S1 waiting\n{failed}"));
    let without_events = Sidebar::without_run(&analyze(&[("raft.log", failed)]));
    for sidebar in [&*log.sidebar, &without_events] {
        let tester = sidebar.tester.as_ref().expect("there is a verdict");
        assert!(tester.has_failed && tester.verdict.contains("TestElect"), "{tester:?}");
        assert_eq!(sidebar.outcome.as_ref().map(|outcome| outcome.0), Some(Outcome::CannotTell));
        assert_eq!((sidebar.checked.len(), sidebar.unchecked.len()), (0, 8));
    }
}

#[test]
fn free_text_holds_no_invariant_and_is_told_how_to_get_a_verdict() {
    let log = open("S1 T1 starts election\nS0 T1 votes for S1\nS1 T1 became leader\n");
    assert_eq!((log.sidebar.checked.len(), &*log.sidebar.headline), (0, "S1 leads term 1."));
    assert!(log.sidebar.doubt.as_ref().is_some_and(|doubt| doubt.contains("give a pattern")));
    assert_eq!(log.log().unread_shapes()[0].line, 3);
}

#[test]
fn the_failing_run_opens_first_and_the_others_are_listed() {
    let mut log = open(
        "Test (3A): calm ...\n1 LEAD S1 term=1\n2 FOLLOW S5 term=1\n  ... Passed\n\
         Test (3A): split ...\n7 LEAD S1 term=1\n8 LEAD S2 term=1\n",
    );
    let runs: Vec<_> = log.sidebar.runs.iter().map(|(run, _)| *run).collect();
    assert_eq!((log.sidebar.run, runs), (Some(1), vec![1, 0]));
    assert_eq!(log.labels, ["S1", "S2"]);
    log.show_run(0);
    assert_eq!(log.labels, ["S1", "S5"]);
    assert_eq!(log.sidebar.outcome.as_ref().map(|outcome| outcome.0), Some(Outcome::Broken));
    assert!(log.timeline().signs.is_empty() && log.diagram().lanes.len() == 2);
    log.seek(Seek::Step);
    assert_eq!(log.sidebar.run, Some(0), "a step stays in its run");
    log.next_finding();
    assert_eq!(label_and_proof(&log), ("The first violation", vec![6, 7]));
}

#[test]
fn servers_do_not_overlap_or_leave_the_pane() {
    for servers in 1..=25 {
        let text: String =
            (1..=servers).map(|number| format!("{number} FOLLOW S{number} term=1\n")).collect();
        let log = open(&text);
        for pane in [DESKTOP, Pane::new(944, 325), Pane::new(390, 320)] {
            let svg = log.cluster(pane).svg;
            let origins = svg.split("class=\"server ").skip(1).map(|server| {
                let origin = server.split(['(', ')']).nth(1).expect("it is translated");
                let (x, y) = origin.split_once(' ').expect("it has two coordinates");
                (x.parse::<f64>().expect("a number"), y.parse::<f64>().expect("a number"))
            });
            let origins: Vec<_> = origins.collect();
            assert_eq!(origins.len(), servers);
            for (at, (x, y)) in origins.iter().enumerate() {
                assert!((12.0..f64::from(pane.width - 12)).contains(x), "{servers} in {pane:?}");
                assert!((12.0..f64::from(pane.height - 12)).contains(y), "{servers} in {pane:?}");
                let nearest =
                    origins[..at].iter().map(|earlier| (earlier.0 - x).hypot(earlier.1 - y));
                assert!(nearest.fold(99.0, f64::min) > 20.0, "{servers} in {pane:?}");
            }
        }
    }
}

#[test]
fn thousands_of_leader_changes_leave_no_gap_in_the_timeline() {
    let lead = |term: usize| format!("{} LEAD S{} term={term}\n", term * 10, term % 3 + 1);
    let spans = open(&(1..5_000).map(lead).collect::<String>()).timeline().leader_spans;
    let covered: f64 = spans.iter().map(|span| (span.until - span.from) / span.rows as f64).sum();
    assert!(spans.len() < 1_000 && covered > 0.99, "{} cover {covered}", spans.len());
}

#[test]
fn file_names_are_escaped() {
    let files = [("<img src=x>", "1 LEAD S1 term=1\n"), ("b", "1 FOLLOW S2 term=1\n")];
    let svg = load(analyze(&files)).expect("the log has events").cluster(DESKTOP).svg;
    assert!(svg.contains("&lt;img") && !svg.contains("<img"));
}

#[test]
fn the_first_violation_is_selected_and_visible() {
    let log = open(EXAMPLE);
    let finding = log.finding().expect("the example has violations");
    assert!(finding.text.contains("S2 forgot its vote"), "{}", finding.text);
    assert_eq!(label_and_proof(&log), ("The first violation", finding.proof.clone()));
    for line in &finding.proof {
        assert!(log.axis().window.holds(log.time_of(*line)), "line {line} is visible");
    }
    assert!(log.diagram().messages.iter().any(|message| message.is_selected));
}

#[test]
fn the_first_advice_follows_from_the_violation() {
    let log = open(EXAMPLE);
    let advice = log.sidebar.sections.iter().filter(|section| section.title.contains("to look at"));
    let advice: Vec<_> =
        advice.map(|section| (section.title, section.text.as_deref().unwrap_or(""))).collect();
    assert_eq!(advice[0].0, "What to look at next");
    assert!(advice[0].1.starts_with("Persist votedFor"), "{advice:?}");
    assert!(advice[1..].iter().all(|later| later.0 == "What else to look at"), "{advice:?}");
}

#[test]
fn next_violation_wraps_around() {
    let mut log = open(
        "1 LEAD S1 term=1\n2 LEAD S2 term=1\n3 GRANT S3 -> S1 term=2\n4 GRANT S3 -> S2 term=2\n",
    );
    assert_eq!(label_and_proof(&log), ("The first violation", vec![1, 2]));
    log.next_finding();
    assert_eq!(label_and_proof(&log), ("Violation 2 of 2", vec![3, 4]));
    log.next_finding();
    assert_eq!(label_and_proof(&log).1, [1, 2]);
}

#[test]
fn text_and_diagram_share_the_selection() {
    let mut log = open(EXAMPLE);
    let window = log.axis().window;
    let drawing = log.diagram().draw(Size { width: 1000.0, height: 600.0 }, None);
    let spot = drawing.spots.first().expect("there are messages");
    let Target::Event(line) = spot.target else { panic!("{spot:?}") };
    log.on_axis(AxisCommand::Press(spot.target));
    assert_eq!(log.axis().window, window, "a click does not scroll the diagram");
    let chosen = log.rows().into_iter().find(|row| row.is_current);
    assert_eq!(chosen.map(|row| u64::from(row.line)), Some(line));

    log.choose(1);
    assert!(log.axis().window.holds(Time::ZERO), "the diagram follows the text");
    assert_eq!(log.rows()[0].line, 1);
}

#[test]
fn a_log_without_violations_is_shown_whole() {
    let log =
        open("1 LEAD S1 term=1\n2 APPEND S1 -> S2 term=1 index=1\n5 ACK S2 -> S1 term=1 index=1\n");
    assert_eq!(log.finding(), None);
    assert!(log.axis().is_whole());
    assert_eq!(log.rows().len(), 3, "all lines are listed");
    let diagram = log.diagram();
    let fates: Vec<_> =
        diagram.messages.iter().map(|message| (message.kind, message.is_loose)).collect();
    assert_eq!(
        fates,
        [(Kind::Block, false), (Kind::Block, true)],
        "the log does not show that the reply arrived"
    );
}

#[test]
fn the_timeline_covers_the_whole_log_and_seeks_to_its_lines() {
    let mut log = open(EXAMPLE);
    let timeline = log.timeline();
    let broken = timeline.signs.iter().find(|(_, sign)| *sign == TrackMarker::Violation);
    let (at, _) = broken.expect("the violation is marked");
    assert!((timeline.head - at).abs() < 1e-6, "the playhead is at the first violation");
    assert!(
        timeline.leader_spans.iter().any(|span| span.rows == 2),
        "two led at once: {timeline:?}"
    );
    assert!(timeline.leader_spans.array_windows().all(|[one, next]| one.from <= next.from));
    let begin = timeline.time_at(0.0).expect("it has a beginning");
    log.seek(Seek::To(begin));
    assert_eq!((log.timeline().head, log.now), (0.0, begin));
    assert!(log.axis().window.holds(begin), "the diagram follows the timeline");
    let first = log.line;
    log.seek(Seek::Step);
    assert!(log.line > first);
    log.seek(Seek::StepBack);
    assert_eq!(log.line, first);
    log.seek(Seek::NextMark);
    assert_eq!((log.line, log.timeline().head), (None, timeline.head), "its proof is shown again");
    log.seek(Seek::End);
    log.seek(Seek::Step);
    assert_eq!(log.timeline().head, 1.0);
}

#[test]
fn playback_stops_at_the_end() {
    let mut log = open("1 LEAD S1 term=1\n3 CRASH S1\n5 LEAD S2 term=2\n");
    log.rewind_at_end();
    assert!(log.play(Span::ms(1)));
    assert_eq!(
        (log.line, log.timeline().head),
        (Some(1), 0.25),
        "the playhead is between two events"
    );
    assert!(log.play(Span::ms(1)));
    assert_eq!(log.line, Some(2));
    assert!(!log.play(Span::ms(9)), "there is no more");
    assert_eq!((log.line, log.timeline().head), (Some(3), 1.0));
}

#[test]
fn search_matches_words_in_any_order() {
    let mut log =
        open("1 LEAD S1 term=1\nprose\n2 GRANT S2 -> S1 term=10\n3 grant S2 -> S3 term=1\n");
    let mut find = |text: &str| {
        log.search = Search::new(text.to_owned());
        while !log.search.advance(&log.analysis.report.log, 1) {}
        log.search.found.clone()
    };
    assert_eq!(find("s2 Grant"), [3, 4], "in any order, in capitals or not");
    assert_eq!(find("term=1"), [1, 4], "10 is not 1");
    assert_eq!(find("prose"), [2]);
    assert!(find("S4").is_empty() && find(" ").is_empty());
    find("grant");
    log.choose(1);
    log.next_found();
    let lines: Vec<u32> = log.rows().iter().map(|row| row.line).collect();
    assert_eq!((log.line, lines), (Some(3), vec![3, 4]));
    log.next_found();
    log.next_found();
    assert_eq!(log.line, Some(3), "after the last comes the first");
}

#[test]
fn only_the_visible_part_of_a_long_log_is_drawn() {
    let beat = |at: u64| {
        format!("{at} APPEND S1 -> S2 term=1 n=0\n{} ACK S2 -> S1 term=1 index=0\n", at + 2)
    };
    let text: String = (0..20_000).map(|round| beat(round * 50)).collect();
    let mut log = open(&("0 LEAD S1 term=1\n".to_owned() + &text));
    let size = Size { width: 960.0, height: 352.0 };
    assert!(!log.diagram().is_crowded, "the initial window is small enough to draw");
    log.on_axis(AxisCommand::Show(log.axis().toggled()));
    let drawing = log.diagram().draw(size, None);
    assert!(drawing.spots.is_empty(), "too many messages to draw");
    assert!(drawing.words.iter().any(|words| words.text.starts_with("Zoom in")));
    log.on_axis(AxisCommand::Show(log.axis().zoomed(0.001)));
    let diagram = log.diagram();
    assert!(!diagram.is_crowded);
    assert!((10..100).contains(&diagram.messages.len()), "{}", diagram.messages.len());
    assert!(diagram.messages.iter().all(|message| message.kind == Kind::Heartbeat));
    assert!(diagram.draw(size, None).paths.len() < 20, "shapes of one style share a path");
}

/// In this log the leader n2 is isolated at 350 ms, and serves a read after n0 has accepted a
/// write.
#[test]
fn a_tests_failure_is_shown_with_its_clients_and_faults() {
    let log = open(include_str!("../../../../../tests/data/tester/stale_read.log"));
    assert_eq!(label_and_proof(&log), ("The test’s failure", vec![41, 52, 120, 133, 134, 143]));
    let diagram = log.diagram();
    let lanes: Vec<_> = diagram.lanes.iter().map(|lane| &*lane.name).collect();
    assert_eq!(lanes, ["n0", "n1", "n2", "c1"]);
    let [cut] = &diagram.faults.faults[..] else { panic!("four links are one cut") };
    assert_eq!((&*cut.server, cut.from, cut.to), ("n2", Time(350_000), Time(750_000)));
    let broken = diagram.marks.iter().find(|mark| mark.kind == MarkKind::Violation);
    assert_eq!(broken.map(|mark| &*mark.text), Some("read key=0: value 1"));
    assert_eq!(diagram.messages.iter().filter(|message| message.is_lost).count(), 25);
}
