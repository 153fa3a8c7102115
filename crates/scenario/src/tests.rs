//! Tests for parsing and playing scenarios, and for their error messages.

use super::*;
use expect_test::{Expect, expect};

/// Returns the parse error of a scenario whose second line is this one, without the advice that
/// `author_tests` checks.
fn error_of_line(line: &str) -> String {
    let text = format!("# A claim.\n{line}\n");
    let error = Scenario::parse(&text).expect_err(line).to_string();
    error.split(". Write ").next().unwrap().to_owned()
}

/// Returns the error of a scenario that parses, but fails when it is played.
fn error_of_play(lines: &str) -> String {
    let text = format!("# A claim.\ncluster servers=3 clients=2 leader=S1\n{lines}\n");
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{lines}: {error}"));
    play_exactly(&scenario).map(drop).expect_err(lines).to_string()
}

#[test]
fn syntax_errors_give_line_and_column() {
    for (line, expected) in [
        (
            "run",
            "line 2, column 4: expected a time such as 150ms, 0.5s or 2min, or 'until', found the end of the line",
        ),
        (
            "run fast",
            "line 2, column 5: expected a time such as 150ms, 0.5s or 2min, or 'until', found 'fast'",
        ),
        (
            "run 2d",
            "line 2, column 5: expected a time such as 150ms, 0.5s or 2min, or 'until', found '2d'",
        ),
        ("run 3601s", "line 2, column 5: 3601s is too long: at most 3600s"),
        ("run 2s now", "line 2, column 8: expected the end of the line, found 'now'"),
        (
            "run until a leader within",
            "line 2, column 26: expected a time such as 150ms, 0.5s or 2min, found the end of the line",
        ),
        ("run until a server", "line 2, column 13: expected 'leader', found 'server'"),
        ("expect all happy", "line 2, column 12: expected 'answered' or 'agree', found 'happy'"),
        (
            "expect Alice",
            "line 2, column 13: expected a balance, 'answered', 'retries', or a request such as #1, found the end of the line",
        ),
        (
            "expect Alice #1x committed",
            "line 2, column 14: expected a balance, 'answered', 'retries', or a request such as #1, found '#1x'",
        ),
        (
            "expect Alice #1 lost",
            "line 2, column 17: expected a request's status: pending, retries, answered, committed, refused or balance 6, found 'lost'",
        ),
        (
            "expect S1 wins",
            "line 2, column 11: expected a server's state: up, down, leads, campaigns, follows S2, term 2, voted S2, commits 3, has 3, log 3, mined 3, dropped 3, mining, convicted or a balance such as Alice 6, found 'wins'",
        ),
        ("expect S1 has many", "line 2, column 15: expected an index, found 'many'"),
        (
            "expect not",
            "line 2, column 11: expected a condition: 'S1 leads', 'a leader', 'no leader', 'Alice answered', 'all answered', 'all agree', 'quiet', 'members S1-S2', 'broken \"Election Safety\"', 'total 20', 'Alice 6' or the like, found the end of the line",
        ),
        ("change S1 block/2 '4' '5'", "line 2, column 23: expected 'to', found ''5''"),
        ("  crash S77", "line 2, column 9: expected a server, S1 to S9, found 'S77'"),
        ("cluster servers=0", "line 2, column 9: servers: write a whole number from 1 to 9, not 0"),
        (
            "cluster servers=many",
            "line 2, column 17: expected a whole number up to 255, found 'many'",
        ),
        ("cluster servers=3 servers=5", "line 2, column 19: 'servers=' is written twice"),
        ("cluster servers=3 leader=S4", "line 2, column 9: there is no server S4 in this cluster"),
        (
            "cluster heartbeat=1s",
            "line 2, column 9: heartbeat: it must be below the shortest election timeout, 300ms, or leaders are deposed while they are well",
        ),
        (
            "cluster sync=300ms",
            "line 2, column 9: election: nobody could ever be elected: an election takes at least 620ms (two writes to a disk take 300ms each, two messages 10ms or more). Set it well above that, or make disks and network faster",
        ),
        ("cluster loss=95%", "line 2, column 9: network: the loss must be 0% to 90%; it is 95%"),
        (
            "cluster loss=much",
            "line 2, column 14: expected a rate such as 5%, 0.25% or 2500ppm, found 'much'",
        ),
        ("cluster clients=1 Bob=3", "line 2, column 9: clients: Bob is not among the clients"),
        ("cluster 3", "line 2, column 9: expected a setting such as delay=10ms-30ms, found '3'"),
    ] {
        assert_eq!(error_of_line(line), expected, "{line}");
    }
    let check = |line, expected: Expect| expected.assert_eq(&error_of_line(line));
    check(
        "explode",
        expect![
            "line 2, column 1: expected a statement such as 'Alice: transfer Bob 4', 'crash S1', 'run 2s' or 'check', found 'explode'"
        ],
    );
    check(
        "cluster Mallory=3",
        expect![
            "line 2, column 9: expected servers=, clients=, seed=, leader=, an account's opening balance such as Alice=10, balance=, history=, difficulty=, attempts=, block=, mempool=, delay=, loss=, duplication=, corruption=, election=, heartbeat=, timeout=, sync=, quota=, spares=, compact=, revision=, identity=, off= or on=, found 'Mallory='"
        ],
    );
}

#[test]
fn text_that_is_not_a_scenario_is_refused() {
    for (text, expected) in [
        ("", "line 1, column 1: there is no statement, such as 'cluster servers=3'"),
        ("# A claim.\n\n", "line 2, column 1: there is no statement, such as 'cluster servers=3'"),
        (
            "# A claim.\nrun 2s\n",
            "line 2, column 1: the first statement sets up the cluster, such as 'cluster servers=3 leader=S1 Alice=10 Bob=0'",
        ),
        (
            "# A claim.\ncluster servers=3\n---\n\ncluster servers=3\n",
            "line 5, column 1: another 'cluster' begins another run of a lesson: it must come after \
             a step, and before 'know' or 'goal'",
        ),
    ] {
        let error = Scenario::parse(text).expect_err(text).to_string();
        assert_eq!(error, expected, "{text}");
    }
}

#[test]
fn conditions_round_trip_through_their_text() {
    for text in [
        "a leader",
        "no leader",
        "all answered",
        "all agree",
        "quiet",
        "members S1-S2-S3 learners S4",
        "total 20",
        "Alice 6",
        "Alice answered",
        "Bob retries",
        "not not S2 leads",
        "Alice #1 pending",
        "Alice #1 retries",
        "Alice #2 answered",
        "Alice #3 committed",
        "Alice #4 refused",
        "Bob #5 balance 6",
        "S1 up",
        "S1 down",
        "S1 leads",
        "S1 campaigns",
        "S1 follows S2",
        "S1 term 3",
        "S1 voted S2",
        "S1 commits 3",
        "S1 has 2",
        "S1 log 2",
        "S1 mined 2",
        "S1 dropped 2",
        "S1 leads and not S2 up or a leader",
        "S1 mining",
        "S3 Alice 100",
        "S3 up and Alice 100 or not S1 Bob >= 4 and S2 Carol 0",
        "S1 term > 1 and not Alice <= 10 or total != 20",
        "Bob #5 balance >= 6 and S2 commits = 3 and S2 has < 10 and S2 log == 0",
    ] {
        let mut cursor = raftbank_sim::action::cursor::Cursor::new(1, text);
        let condition =
            condition::condition(&mut cursor).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(condition.to_string(), text);
        cursor.end().expect("the whole line was read");
    }
}

#[test]
fn a_scenario_round_trips_through_its_text() {
    let text =
        "# A claim.\n# A comment.\ncluster servers=1\n\nrun 2s\n---\nout\nput\n\ncheck\n---\nok\n";
    let scenario = Scenario::parse(text).unwrap();
    assert_eq!(scenario.claim, "A claim.");
    let outputs: Vec<Vec<String>> =
        scenario.blocks.iter().map(|block| block.expected.clone().unwrap()).collect();
    assert_eq!(outputs, [vec!["out", "put"], vec!["ok"]]);
    assert_eq!(scenario.print(&outputs), text);

    let open = Scenario::parse("# A claim.\ncluster servers=1\n").unwrap();
    assert_eq!(open.blocks[0].expected, None, "there is no transcript");
}

#[test]
fn a_failed_scenario_reports_the_line_and_the_actual_state() {
    for (lines, expected) in [
        (
            "restart S1",
            expect![[r#"
            line 3, column 1: S1 is up; crash it first
            before that:
              S1 leads term 1
              S1 mines block 1 [], committed"#]],
        ),
        (
            "expect Alice 6",
            expect![[r#"
                line 3, column 1: 'Alice 6' does not hold; Alice 100, Bob 100, total 200
                before that:
                  S1 leads term 1
                  S1 mines block 1 [], committed"#]],
        ),
        (
            "expect Carol 6",
            expect![[r#"
            line 3, column 1: there is no Carol in this cluster
            before that:
              S1 leads term 1
              S1 mines block 1 [], committed"#]],
        ),
        (
            "run until S1 follows S4",
            expect![[r#"
            line 3, column 1: there is no S4 in this cluster
            before that:
              S1 leads term 1
              S1 mines block 1 [], committed"#]],
        ),
        (
            "crash S3\nrun until S2 leads within 100ms",
            expect![[r#"
                line 4, column 1: 'S2 leads' does not hold within 100ms; S1 leads in term 1, log 1, commit 1; S2 follows S1 in term 1, log 1, commit 1; S3 is down
                before that:
                  S1 leads term 1
                  S1 mines block 1 [], committed
                  S3 crashes"#]],
        ),
        (
            "Alice: transfer Bob 4\nexpect Alice #1 committed",
            expect![[r#"
                line 4, column 1: 'Alice #1 committed' does not hold; it was sent once
                before that:
                  S1 leads term 1
                  S1 mines block 1 [], committed
                  Alice #1 → S1: pays Bob 4"#]],
        ),
        (
            "members S1-S2\nmembers S1-S3",
            expect![[r#"
            line 4, column 1: the members are still changing to S1-S2; wait until that is done
            before that:
              S1 leads term 1
              S1 mines block 1 [], committed"#]],
        ),
        (
            "crash S1\nchange S1 block/7 'a' to 'b'",
            expect![[r#"
                line 4, column 1: S1 stores nothing under 'block/7'
                before that:
                  S1 leads term 1
                  S1 mines block 1 [], committed
                  S1 crashes"#]],
        ),
    ] {
        expected.assert_eq(&error_of_play(lines));
    }
    let error = error_of_play("crash S1\nchange S1 block/1 'rubbish' to 'more'");
    let start = "line 4, column 1: 'rubbish' is not in the value that S1 stores there: {";
    assert!(error.starts_with(start), "{error}");
}

/// The invariants assume that disks keep their data. Here one disk is wiped by hand.
#[test]
fn a_violated_invariant_ends_the_scenario() {
    let lines = "Alice: transfer Bob 4\nrun until quiet\ncrash S2\n\
                 edit S2 block/1 removed\nedit S2 block/2 removed\nedit S2 state '{EMPTY}'\n\
                 restart S2\nrun 5s";
    let empty = raftbank_bank::disk::record::write(&serde_json::json!({"term": 0, "vote": null}));
    let lines = &lines.replace("{EMPTY}", &empty);
    let error = error_of_play(lines);
    let expected = "line 9, column 1: an invariant is violated: Nothing Goes Back, at ";
    assert!(error.starts_with(expected), "{error}");
}

/// A deposed leader gives a stale balance, but too many payments are open for the checker to prove it.
#[test]
fn an_undecided_invariant_has_not_held() {
    let open = "Carol: transfer Bob 2 via S1\nBob: transfer Carol 2 via S1\n".repeat(8);
    let text = format!(
        "# A claim.\ncluster servers=3 leader=S1 off=read-confirmation,check-quorum\n\
         partition S1 | S2 S3\nrun 1s\nAlice: transfer Bob 1 via S2\nrun until Alice answered\n\
         {open}Bob: balance via S1\nrun 100ms\ncheck\n"
    );
    let (transcripts, _) = play_exactly(&Scenario::parse(&text).unwrap()).unwrap();
    let expected =
        "cannot tell: Alice 99, Bob 101, Carol 100, total 300; 17 invariants held, 1 undecided";
    assert!(transcripts.concat().iter().any(|line| line == expected), "{transcripts:?}");
}
