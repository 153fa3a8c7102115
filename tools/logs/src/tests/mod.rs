//! Tests of the checkers on short logs, and of the handling of unusable or malformed input.

mod assembly;
mod errors;
mod gaps;
mod go_test;
mod harness;
mod limits;
mod quotes;
mod shares;
mod students;

use super::*;

fn analyze(text: &str) -> Analysis {
    let mut set = FileSet::new(&Options::default());
    set.begin_file("failure.log");
    set.push(text.as_bytes());
    Examination::new(set.finish().expect("the input is text")).analyze()
}

fn report(text: &str) -> Report {
    examine(text.as_bytes()).unwrap_or_else(|why| panic!("{why}\n{text}"))
}

/// Returns the texts of all findings, joined by spaces.
fn finding_texts(text: &str) -> String {
    let finding_texts = report(text).findings;
    finding_texts.iter().map(|finding| finding.text.as_str()).collect::<Vec<_>>().join(" ")
}

/// A log in which S2 restarts, forgets its vote and helps elect a second leader of term 4.
const FORGOTTEN_VOTE: &str = "\
003101 START S2 term=3
003131 GRANT S2 -> S1 term=4
003133 LEAD S1 term=4
003140 CRASH S2
003152 START S2 term=4
003171 GRANT S2 -> S3 term=4
003173 LEAD S3 term=4
";

#[test]
fn a_forgotten_vote_is_reported_with_the_two_leaders_it_elected() {
    let report = report(FORGOTTEN_VOTE);
    let [finding] = report.findings.as_slice() else { panic!("{:?}", report.findings) };
    assert_eq!(
        finding.text,
        "S1 and S3 both led term 4. S2 forgot its vote when it restarted, and voted twice."
    );
    assert_eq!((finding.line, finding.proof.as_slice()), (7, [2, 3, 6, 7].as_slice()));
    assert_eq!(report.verdicts[Property::OneVote as usize].broken, 1);
}

#[test]
fn a_conflict_with_a_committed_entry_is_a_violation() {
    let text = "raft2031/05/06 09:10:01 INFO: a1b2c3d4e5f60718 became follower at term 7\n\
                panic: entry 9 conflict with committed entry [committed(12)]\n";
    let [finding] = report(text).findings.try_into().unwrap();
    assert_eq!((finding.promise, finding.proof), (Property::CommittedAgree, vec![2]));
}

/// Common implementation bugs, each with the sentence that should identify it.
#[test]
fn findings_name_the_underlying_bug() {
    for (log, expected) in [
        (
            // A deposed leader keeps sending in its successor's term.
            "1 LEAD S1 term=1\n2 APPEND S1 -> S2 term=1 n=0\n3 LEAD S3 term=2\n\
             4 FOLLOW S1 term=2\n5 APPEND S1 -> S2 term=2 n=0\n6 APPEND S1 -> S2 term=2 n=0\n",
            "S1 sent entries in term 2, which S3 led. S1 had led term 1.",
        ),
        (
            // A candidate counts late votes from an earlier term.
            "1 VOTE S1 -> S2 term=1\n1 VOTE S1 -> S3 term=1\n2 VOTE S1 -> S2 term=2\n\
             3 GRANT S2 -> S1 term=1\n3 GRANT S3 -> S1 term=1\n4 LEAD S1 term=2\n\
             5 VOTE S2 -> S3 term=2\n6 GRANT S3 -> S2 term=2\n7 LEAD S2 term=2\n",
            "S1 and S2 both led term 2. The recognised lines give S1 1 of 3 votes, \
             which is not a majority. With those of \
             term 1 it had 3.",
        ),
        (
            // A leader counts itself and a follower that refused.
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1 value=a\n3 COMMIT S1 index=1\n\
             4 LEAD S2 term=2\n5 STORE S2 index=1 term=2 value=b\n6 STORE S3 index=1 term=2 value=b\n\
             7 COMMIT S2 index=1\n",
            "S1 and S2 committed different entries at index 1. S1 committed it when 1 of 3 servers \
             are known to have stored it.",
        ),
        (
            // A stale message makes a follower drop newer entries.
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n2 STORE S1 index=2 term=1\n\
             3 STORE S2 index=1 term=1\n3 STORE S2 index=2 term=1\n4 ACK S2 -> S1 term=1 index=2\n\
             5 COMMIT S1 index=2\n6 TRUNCATE S2 index=2\n7 LEAD S2 term=2\n",
            "S2 led term 2 without entry 2, which S1 had committed. S2 had acknowledged it, and \
             dropped it.",
        ),
        (
            // A leader commits what it has sent, before any follower has stored it.
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 STORE S2 index=1 term=1\n\
             4 STORE S1 index=2 term=1\n5 COMMIT S1 index=2\n6 LEAD S2 term=2\n",
            "S2 led term 2 without entry 2, which S1 had committed. S1 committed it when 1 of 2 \
             servers are known to have stored it.",
        ),
    ] {
        assert_eq!(finding_texts(log), expected, "{log}");
    }
}

#[test]
fn applies_out_of_order_are_a_violation_if_none_is_missing() {
    let applies = [1, 4, 2, 3].map(|index| format!("2 APPLY S1 index={index}\n")).concat();
    assert_eq!(
        finding_texts(&format!("1 START S1 term=0\n{applies}")),
        "S1 applied entry 2 after entry 4."
    );
}

/// Information that servers omit never leads to a finding.
#[test]
fn incomplete_logs_give_no_findings() {
    for (why, text) in [
        (
            "a follower that does not print what it stores may have it",
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1 value=a\n3 COMMIT S1 index=1\n\
             4 LEAD S2 term=2\n",
        ),
        (
            "a server may step down without printing it",
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1 value=a\n3 LEAD S2 term=2\n\
             4 STORE S1 index=1 term=2 value=b\n5 ACK S1 -> S2 term=2 index=1\n",
        ),
        (
            "a deposed leader may print a commit before the entry that replaces its own",
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 LEAD S2 term=2\n\
             4 STORE S2 index=1 term=2\n5 COMMIT S2 index=1\n6 COMMIT S1 index=1\n\
             7 STORE S1 index=1 term=2\n",
        ),
        (
            "a restart may be missing where applies are",
            "1 START S1 term=0\n2 APPLY S1 index=1\n3 APPLY S1 index=5\n4 APPLY S1 index=2\n",
        ),
        (
            "a commit index may reset if starts are not printed",
            "1 COMMIT S1 index=7\n2 COMMIT S1 index=1\n",
        ),
        (
            "entries may be printed in different ways by different lines",
            "1 STORE S1 index=1 term=1 value=a\n2 STORE S2 index=1 term=1 value=a\n\
             3 COMMIT S1 index=1 value=a\n4 APPLY S2 index=1 value=hash\n",
        ),
        (
            "entries of a snapshot are not stored one by one",
            "1 LEAD S1 term=1\n2 STORE S1 index=1 term=1\n3 STORE S1 index=2 term=1\n\
             4 STORE S3 index=1 term=1\n5 COMMIT S1 index=2\n6 SNAPSHOT S2 index=2 term=1\n\
             7 LEAD S2 term=2\n",
        ),
        (
            "each of Go's tests has a cluster of its own",
            "Test (3A): initial election ...\n1 LEAD S1 term=1\n  ... Passed\n\
             Test (3A): election after network failure ...\n2 LEAD S2 term=1\n",
        ),
        (
            "a server that was killed may still print",
            "1 START S1 term=1\n2 CRASH S1\n3 START S1 term=1\n4 FOLLOW S1 term=3\n\
             5 FOLLOW S1 term=2\n6 VOTE S1 -> S2 term=3\n7 GRANT S1 -> S3 term=3\n8 APPLY S1 index=9\n\
             9 APPLY S1 index=1\n",
        ),
        (
            "a leader may print the terms of the entries that it sends",
            "1 LEAD S1 term=1\n2 LEAD S2 term=2\n3 APPEND S2 -> S1 term=1 index=1\n",
        ),
        (
            "all servers start empty, so it is another cluster",
            "1 START a term=0\n1 START b term=0\n2 LEAD a term=1\n\
             3 START a term=0\n3 START b term=0\n4 LEAD b term=1\n",
        ),
    ] {
        assert_eq!(finding_texts(text), "", "{why}");
    }
}

#[test]
fn verdicts_list_the_missing_line_kinds() {
    let report = report("1 LEAD S1 term=1\n2 GRANT S2 -> S1 term=1\n");
    let checked = |verdict: &&Verdict| verdict.is_checked();
    let checked: Vec<_> =
        report.verdicts.iter().filter(checked).map(|verdict| verdict.promise).collect();
    assert_eq!(checked, [Property::OneLeader, Property::OneVote]);
    let missing = &report.verdicts[Property::LeaderHasCommitted as usize].missing;
    assert_eq!(missing, &[Need::Store, Need::CommittedValue]);
}

#[test]
fn lines_out_of_order_are_put_in_order() {
    let mut lines: Vec<_> = FORGOTTEN_VOTE.lines().collect();
    let expected = finding_texts(FORGOTTEN_VOTE);
    lines.reverse();
    assert_eq!(finding_texts(&lines.join("\n")), expected);
}

/// Chunks may have any size, and may split a UTF-8 character.
#[test]
fn chunk_size_does_not_affect_the_result() {
    let text = format!("prose: grüße\r\n{FORGOTTEN_VOTE}");
    let whole = report(&text);
    for size in [1, 2, 7, 50] {
        let mut reader = Reader::new();
        text.as_bytes().chunks(size).for_each(|piece| reader.push(piece).unwrap());
        let log = reader.finish().unwrap();
        assert_eq!(log.line(1).unwrap(), "prose: grüße");
        assert_eq!(log.line_count(), 8);
        let mut examination = Examination::new(log);
        while !examination.advance(1) {}
        assert_eq!(examination.finish().findings, whole.findings);
    }
}

#[test]
fn utf16_from_powershell_is_read() {
    let text = format!("\u{feff}prose: 🦀\r\n{FORGOTTEN_VOTE}");
    let expected = finding_texts(FORGOTTEN_VOTE);
    for to_bytes in [u16::to_le_bytes, u16::to_be_bytes] {
        let bytes: Vec<u8> = text.encode_utf16().flat_map(to_bytes).collect();
        let mut reader = Reader::new();
        bytes.chunks(3).for_each(|piece| reader.push(piece).unwrap());
        let log = reader.finish().unwrap();
        assert_eq!(log.line(1).unwrap(), "prose: 🦀");
        assert_eq!(Examination::new(log).finish().findings[0].text, expected);
    }
}

#[test]
fn unusable_input_gets_a_helpful_error() {
    let cases: [(&[u8], &str); 7] = [
        (b"connection lost\n", "No line was recognised as a Raft event. Raftbank reads the"),
        (b"", "The log is empty."),
        (b" \n\n", "The log is empty."),
        (b"\x1f\x8b\x08\x00\x00", "This is not a text file."),
        (b"PASS\nok\n", "No line was recognised as a Raft event. A Raft of your own"),
        (
            b"12 RequestVote S1 -> S2 term=4\n",
            "No line was recognised as a Raft event. 'RequestVote' is no keyword",
        ),
        (
            b"12 LEAD S1\n",
            "No line was recognised as a Raft event. The closest is line 1: LEAD needs 'term='",
        ),
    ];
    for (text, expected) in cases {
        let why = examine(text).expect_err("the input is unusable").to_string();
        assert!(why.starts_with(expected), "{why}");
    }
}

/// Huge numbers must not make a checker overflow or loop up to them, wherever the log is truncated.
#[test]
fn huge_numbers_and_truncation_do_not_panic() {
    for huge in [u64::MAX, u64::MAX / 4] {
        read_with_huge_numbers(huge);
    }
}

fn read_with_huge_numbers(huge: u64) {
    let text = format!(
        "{huge} STORE S1 index={huge} term=4294967295 value=x\n1 COMMIT S1 index={huge}\n\
         1 STORE S1 index=0 term=0\n1 TRUNCATE S1 index=0\n1 SNAPSHOT S1 index={huge}\n\
         1 START S1 term=4294967295 last={huge} lastterm=1\n1 ACK S1 -> S1 term=1 index={huge}\n\
         1 APPEND S1 -> S2 term=1 prev={huge} n={huge}\n1 STORE S1 index={huge} term=1\n\
         1 LEAD S1 term=1\n1 STORE S1 index=5 term=1\n1 COMMIT S1 index={huge}\n{FORGOTTEN_VOTE}"
    );
    for end in 0..text.len() {
        let _ = examine(&text.as_bytes()[..end]);
    }
}

#[test]
fn custom_keywords_map_to_kinds() {
    let text = "1 LEAD S1 term=1\n2 Elected S2 term=1\n3 Elected S3 term=2\n4 tick S3 on\n";
    let unknown = report(text).log.unknown_words;
    assert_eq!(unknown, [("Elected".to_owned(), 2)], "free text is not counted");
    let mut reader = Reader::with_words(&[("Elected", "LEAD")]);
    reader.push(text.as_bytes()).unwrap();
    let report = Examination::new(reader.finish().unwrap()).finish();
    assert_eq!(report.findings[0].text, "S1 and S2 both led term 1.");
}

/// Wall-clock times count from midnight or from 1970.
#[test]
fn wall_clock_times_are_shifted_to_start_at_zero() {
    let report = report("10:00:00.250 LEAD S1 term=4\n10:00:00.300 CRASH S1\n");
    let times: Vec<u64> = report.log.events.iter().map(|event| event.at_us).collect();
    assert_eq!(times, [0, 50_000]);
}

/// Many programs print neither that they start an election nor that they become followers.
#[test]
fn roles_are_inferred_from_sent_messages() {
    let report = report(
        "1 LEAD S1 term=1\n2 VOTE S2 -> S1 term=2\n3 GRANT S1 -> S2 term=2\n4 LEAD S2 term=2\n\
         === RUN TestMore\n5 LEAD S3 term=1\n",
    );
    let lane = |server: usize| -> Vec<_> {
        report.diagram.lanes[server].iter().map(|stretch| (stretch.role, stretch.term)).collect()
    };
    assert_eq!(lane(0), [(Role::Leader, 1), (Role::Follower, 2), (Role::Unknown, 0)]);
    assert_eq!(lane(1), [(Role::Candidate, 2), (Role::Leader, 2), (Role::Unknown, 0)]);
}

#[test]
fn each_message_is_matched_with_its_answer() {
    let report = report(
        "1 VOTE S1 -> S2 term=1\n1 VOTE S1 -> S3 term=1\n5 GRANT S2 -> S1 term=1\n\
         9 LEAD S1 term=1\n10 APPEND S1 -> S2 term=1 index=1\n12 APPEND S1 -> S2 term=1 index=2\n\
         14 ACK S2 -> S1 term=1 index=1\n20 CRASH S1\n",
    );
    let ends = |message: &Message| {
        let line = |point: Option<Point>| point.map(|point| point.line);
        (line(message.sent), line(message.received))
    };
    let messages: Vec<_> = report.diagram.messages.iter().map(ends).collect();
    let expected = [(1, 3), (2, 0), (3, 4), (5, 7), (6, 0), (7, 0)];
    let expected =
        expected.map(|(sent, received)| (Some(sent), Some(received).filter(|line| *line > 0)));
    assert_eq!(messages, expected);
    let spans = report.diagram.leader_spans();
    assert_eq!((spans[0].leader, spans[0].until_us), (Server(0), Some(20_000)));
}

#[test]
fn etcds_state_trace_is_read() {
    let line = |at: f64, name: &str, nid: u8, term: u32, msg: &str| {
        format!(
            r#"{{"level":"debug","ts":{at},"msg":"trace","event":{{"name":"{name}","nid":"{nid}","state":{{"term":{term},"vote":"0","commit":3}},"role":"StateFollower","log":3{msg}}}}}"#
        )
    };
    let vote =
        r#","msg":{"type":"MsgVoteResp","term":2,"from":"3","to":"2","entries":0,"reject":false}"#;
    let text = [
        line(1.5, "InitState", 2, 0, ""),
        line(1.6, "SendRequestVoteResponse", 3, 2, vote),
        line(1.7, "BecomeLeader", 2, 2, ""),
        line(1.8, "BecomeLeader", 1, 2, ""),
    ];
    let report = report(&text.join("\n"));
    assert_eq!(report.log.servers, ["1", "2", "3"]);
    assert_eq!(report.log.events[0].at_us, 1_500_000);
    assert!(report.findings[0].text.starts_with("2 and 1 both led term 2."));
}
