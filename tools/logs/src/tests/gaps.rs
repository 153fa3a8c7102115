//! Tests the all-clear from the other end: a log with two leaders loses one win, in some way, and is
//! never found to be safe.

use super::*;
use crate::format::tests::seeded;
use proptest::prelude::*;
use proptest::sample::select;

/// The lines of a server in each format: its candidacy and its win. `@` is the server's number.
const FORMATS: [[&str; 2]; 7] = [
    ["S@ T4 starts election", "S@ T4 became leader"],
    ["节点@在任期4发起选举", "节点@在任期4成为领导者"],
    ["00001@ TIMEOUT S@ term=4", "00002@ LEAD S@ term=4"],
    ["00001@ FOLLOW S@ term=3", "00002@ LEAD S@ term=4"],
    [
        "raft2031/05/06 07:00:00 INFO: 8e9e05c52164694@ became candidate at term 4",
        "raft2031/05/06 07:00:01 INFO: 8e9e05c52164694@ became leader at term 4",
    ],
    [
        r#"{"level":"info","ts":"2031-05-06T07:00:00.1Z","caller":"raft/raft.go:712","msg":"8e9e05c52164694@ became candidate at term 4"}"#,
        r#"{"level":"info","ts":"2031-05-06T07:00:0@.2Z","caller":"raft/raft.go:771","msg":"8e9e05c52164694@ became leader at term 4"}"#,
    ],
    [
        r#"2031-05-06T07:00:00.100Z [INFO]  raft: entering candidate state: node="Node at 10.0.0.@:8300 [Candidate]" term=4"#,
        r#"2031-05-06T07:00:0@.200Z [INFO]  raft: entering leader state: leader="Node at 10.0.0.@:8300 [Leader]""#,
    ],
];

fn lines(format: [&str; 2], server: u8) -> [String; 2] {
    format.map(|line| line.replace('@', &server.to_string()) + "\n")
}

fn of_files(patterns: &[&str], files: &[(&str, &[u8])]) -> Analysis {
    let patterns = patterns.iter().map(|pattern| pattern.parse().unwrap()).collect();
    let mut set = FileSet::new(&Options { patterns, ..Options::default() });
    for (name, content) in files {
        set.begin_file(name);
        set.push(content);
    }
    Examination::new(set.finish().unwrap()).analyze()
}

fn is_found_safe(analysis: &Analysis) -> bool {
    let verdict = &analysis.report.verdicts[Property::OneLeader as usize];
    analysis.outcome == Outcome::Holds || verdict.broken == 0 && analysis.has_checked(verdict)
}

/// Whether the log is found to be safe with this in place of the second win, in one file or in two.
fn hides_win(format: [&str; 2], instead: &[u8]) -> bool {
    let (first, [candidacy, _]) = (lines(format, 1).concat(), lines(format, 2));
    let second = [candidacy.as_bytes(), instead].concat();
    let both = [first.as_bytes(), &second].concat();
    is_found_safe(&of_files(&[], &[("all.log", &both)]))
        || is_found_safe(&of_files(&[], &[("a.log", first.as_bytes()), ("b.log", &second)]))
}

#[test]
fn each_format_shows_two_leaders_and_only_an_exact_one_holds() {
    for (position, format) in FORMATS.into_iter().enumerate() {
        let (first, second) = (lines(format, 1).concat(), lines(format, 2));
        let both = analyze(&(first + &second.concat()));
        assert_eq!(both.report.findings.len() + both.suspicions.len(), 1, "{format:?}");
        assert_eq!(hides_win(format, b""), position > 1, "{format:?}");
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn a_win_that_is_replaced_by_any_text_is_not_ruled_out(
        format in select(&FORMATS[..]),
        text in "(S2 |000022 |T4 |2031/05/06 07:00:02 ){0,2}[a-zé→][a-z0-9é→:=, ]{2,30}",
    ) {
        prop_assert!(!hides_win(format, text.as_bytes()));
    }

    #[test]
    fn a_damaged_win_is_not_ruled_out(
        format in select(&FORMATS[..]),
        place in any::<prop::sample::Index>(),
        byte in select(vec![None, Some(0), Some(0xff), Some(b'~')]),
    ) {
        let mut win = lines(format, 2)[1].trim_end().as_bytes().to_vec();
        let place = 1 + place.index(win.len() - 1);
        match byte {
            Some(byte) => win[place] = byte,
            None => win.truncate(place),
        }
        prop_assert!(!hides_win(format, &win), "{}", String::from_utf8_lossy(&win));
    }
}

#[test]
fn a_file_that_was_not_read_may_have_a_win() {
    for format in FORMATS {
        let (first, second) = (lines(format, 1).concat(), lines(format, 2).concat());
        let utf16: Vec<_> = second.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        std::io::Write::write_all(&mut encoder, second.as_bytes()).unwrap();
        let packed = encoder.finish().unwrap();
        for file in [
            ("b.log", &utf16[..]),
            ("b.log.gz", &packed[..20]),
            ("b.log.xz", b"\xfd7zXZ\0\0\x04\0"),
            ("b.log", b"<html>Sign in to download this file</html>"),
            ("b.log", b"2031-05-06 07:00:01,000 [myid:2] - INFO  [QuorumPeer] - LEADING"),
        ] {
            let analysis = of_files(&[], &[("a.log", first.as_bytes()), file]);
            assert!(!is_found_safe(&analysis), "{} beside {first}", file.0);
        }
    }
}

#[test]
fn what_cannot_be_evidence_costs_a_product_no_verdict() {
    for format in &FORMATS[4..] {
        let log = lines(*format, 1).concat();
        for stray in
            ["hello", "error: disk is slow", "S7 became leader in term 9", "30 LEAD S2 trem=4"]
        {
            assert_eq!(
                analyze(&format!("{stray}\n{log}{stray}")).outcome,
                Outcome::Holds,
                "{stray}"
            );
        }
        let files =
            [("a.log", log.as_bytes()), ("notes.md", b"It froze."), ("graph.PNG", b"\x89\0P\0")];
        assert_eq!(of_files(&[], &files).outcome, Outcome::Holds);
    }
}

#[test]
fn a_stray_line_among_raftbanks_matters_only_during_a_rivals_campaign() {
    let log = "1 TIMEOUT S1 term=4\n2 TIMEOUT S2 term=4\n3 LEAD S1 term=4\n4 FOLLOW S2 term=4\n";
    for (before, doubt) in [("1 ", None), ("3 ", Some("line 3")), ("4 ", Some("line 4"))] {
        let text =
            format!("{}ok\n", log.replace(&format!("\n{before}"), &format!("\nhello\n{before}")));
        let found = analyze(&format!("{text}hello")).doubt.map(|doubt| doubt.to_string());
        assert_eq!(found.as_ref().map(|doubt| &doubt[..6]), doubt, "{text}");
    }
    for (line, doubt) in [
        ("5 APPLY S2 index=x", "line 5 is malformed"),
        ("5 APLY S2 index=1", "line 5 is malformed"),
        ("S3 became leader in term 5", "line 5 was not understood for certain, and may be a win"),
    ] {
        assert_eq!(analyze(&format!("{log}{line}")).doubt, Some(Doubt::Gap(doubt.to_owned())));
    }
}

#[test]
fn a_pattern_gives_free_text_a_verdict() {
    let log = "S1 T1 starts election\nS2 T1 starts election\nhello\nS1 T1 Candidate → Leader\n";
    let pattern = ["LEAD={server} T{term} Candidate → Leader"];
    assert_eq!(analyze(log).doubt, Some(Doubt::FreeText));
    let offered = format!("LEAD={}", analyze(log).report.log.unread_shapes()[0].template);
    assert_eq!(of_files(&[&offered], &[("a", log.as_bytes())]).outcome, Outcome::Holds);
    assert_eq!(of_files(&pattern, &[("a", log.as_bytes())]).outcome, Outcome::Holds);

    // One byte makes the decoder take a code page, in which the arrow is none.
    let garbled = [b"\xff\n", "S2 T1 Candidate → Leader\n".as_bytes()].concat();
    for other in [&garbled, &b"S2 T2 became leader"[..]] {
        assert!(!is_found_safe(&of_files(&pattern, &[("a", log.as_bytes()), ("b", other)])));
    }
    for damaged in ["node 2 won term x", "node 2 won term"] {
        let log = format!("node 1 won term 3\n{damaged}\n");
        let analysis = of_files(&["LEAD=node {server} won term {term}"], &[("a", log.as_bytes())]);
        assert_eq!(analysis.doubt, Some(Doubt::Gap("line 2 is malformed".to_owned())));
    }
    // Two servers must not pass for one that is named after their file.
    let nameless = b"[north] won term 5\n[south] won term 5\n";
    assert!(!is_found_safe(&of_files(&["LEAD=won term {term}"], &[("a", nameless)])));
}

#[test]
fn a_guessed_win_is_kept_for_each_server_and_term() {
    for [first, second] in [
        ["S1 T1 takes over as leader", "S2 T1 takes over as leader"],
        ["S1 T1 became leader", "S2 T1 takes over as leader"],
        ["S1 T1 became leader", "S2 T1 got majority votes"],
        ["Node 1: leader (term 1)", "Node 2: leader (term 1)"],
        ["p1(L,1): counted 2 ballots", "p2(L,1): counted 2 ballots"],
    ] {
        let analysis = analyze(&format!("{first}\n{second}\n{second}\n"));
        let [suspicion] = &analysis.suspicions[..] else {
            panic!("{second}: {:?}", analysis.suspicions)
        };
        assert_eq!(suspicion.finding.text.replace('S', ""), "1 and 2 both led term 1.");
        assert_eq!(analysis.outcome, Outcome::CannotTell);
    }
}

#[test]
fn a_server_whose_name_was_not_read_gets_none() {
    for text in [
        "[Raft north] became leader for term 5\n[Raft south] became leader for term 5\n",
        "14:02:10.118 [main-0-7101] DEBUG org.example.raft - Transitioned to state LEADER in term 2\n",
        "Term of this member is 7. Election timeout 00:00:00.2100000\n",
        "The term of this node: 7\n",
    ] {
        let analysis = analyze(text);
        assert_eq!(
            (analysis.report.log.server_count(), analysis.outcome),
            (0, Outcome::CannotTell),
            "{text}"
        );
    }
    let voters = "Node 2 votes for 1 in term 4\nNode 3 votes for 1 in term 4\n";
    let log = analyze(&format!("{voters}became leader for term 4\n")).report.log;
    assert_eq!((log.events.len(), log.skipped, log.unread_shapes()[0].line), (2, 1, 3));

    // With a file for each server, the files name them.
    let win = b"became leader for term 5\n";
    let analysis = of_files(&[], &[("north.log", win), ("south.log", win)]);
    assert_eq!(analysis.report.findings[0].text, "north and south both led term 5.");
}

#[test]
fn an_arrow_before_a_name_gives_its_line_to_no_other_server() {
    for arrow in ["==>", "[raft] --->", "->", "→", "<--", "[T6] =>"] {
        let win = |server| format!("{arrow} Node {server} is the new leader for term 6 <---\n");
        let text = format!("Node 3 votes for 1 in term 6\n{}{}", win(1), win(2));
        assert_eq!(finding_texts(&text), "1 and 2 both led term 6.", "{arrow}");
    }
    let log = analyze("[Node 3] ---> Node 1 became leader for term 6").report.log;
    assert!(log.events.iter().all(|event| event.kind == EventKind::Note), "{:?}", log.events);
}
