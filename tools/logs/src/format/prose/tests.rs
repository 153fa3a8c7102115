//! Tests of the free-text parser, mostly as tables of lines and their expected events.

use crate::format::tests::{read, seeded, summary};
use crate::{Analysis, Examination};
use proptest::prelude::*;
use test_effort::effort;

/// Checks a table whose rows are `line => expected events`. ` ~ ` separates the lines of a longer
/// log, and `?` marks a guess.
fn check(table: &str) {
    let rows = table.lines().filter_map(|row| row.trim().split_once(" =>"));
    let wrong = rows.filter_map(|(line, expected)| {
        let found = summary(&read(&line.replace(" ~ ", "\n")));
        (found != expected.trim()).then(|| format!("{line} => {found}\n    not {expected}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "\n{wrong}");
}

fn analyze(text: &str) -> Analysis {
    Examination::new(read(&text.replace(" ~ ", "\n"))).analyze()
}

#[test]
fn servers_and_terms_have_many_spellings() {
    check(
        "004100 LEAD S2 Achieved Majority for T7 (3), converting to Leader => S2 Lead 7
        004100 LEAD S2(T:7) turn to leader => S2 Lead 7
        004100 T0007 LEAD S2 Become Leader => S2 Lead 7
        004100 LEAD 2 become leader at term 7! => 2 Lead 7
        10:00:00 004100 TERM S2: T: 7 Candidate -> Leader => S2 Lead 7
        S2|T7 is now the leader => S2 Lead 7
        [2](term=7) became leader => 2 Lead 7
        [term 7] peer[2] wins the election => 2 Lead 7
        {Node 2} changes state from Candidate to Leader in term 7 => 2 Lead 7
        [Make] raft-2 is elected as leader, currentTerm: 7, lastLogTerm: 5 => 2 Lead 7
        raft.go:88: Term 7: 2 is elected to be leader => 2 Lead 7
        [raft 2] 2024/01/02 10:00:00.5 term:7 I'm becoming LEADER => 2 Lead 7
        level=info msg=\"became leader\" me=2 term=7 => 2 Lead 7
        {\"msg\":\"became leader\",\"node\":2,\"term\":7} => 2 Lead 7
        Election won for term 7 by 2 => 2 Lead 7
        10.0.0.2:7000 became leader in term 7 => 10.0.0.2:7000 Lead 7
        node-b became leader in term 7 => node-b Lead 7
        web-2  | became leader in term 7 => web-2 Lead 7
        节点2在任期7成为领导者 => 2 Lead 7
        Term: 7 | Server2 获得半数选票，当选 Leader => 2 Lead 7
        [2][7] becomes leader => 2 Lead 7?
        S2 T6 becomes leader of T7 => S2 Lead 6?
        S2 T7 has a majority for term(3), turns into leader => S2 Lead 7?
        S2 T7 C->L => S2 Lead 7
        S2 T7 toLeader => S2 Lead 7
        S2 T7 became leaderr dirty:false => S2 Lead 7?
        S2 got 3/5 votes, now leader, term 7 => S2 Lead 7?
        New leader elected: 2 (term 7) => 2 Lead 7?
        2号节点成为了第7任期的领导者 => 2 Lead 7
        节点2被选举为领导者，任期7 => 2 Lead 7
        2024/01/02 /home/a/6.5840/raft_v2.go:88: node 2 became leader in term 7 => 2 Lead 7
        node 2 got majority votes in term 7 => 2 Lead 7?
        new leader: 2, term 7 => 2 Lead 7?",
    );
}

#[test]
fn only_a_completed_act_of_the_speaker_is_a_victory() {
    check(
        "S2 T5 does not become leader => S2 Term(5)
        S2 T5 needs 2 votes to become leader => S2 Term(5)
        S2 T5 tries to be the new leader => S2 Term(5)
        S2 T5 become leader failed => S2 Term(5)
        S2 T5 is leader: false => S2 Term(5)
        S2 T5 sends its reply to leader => S2 Term(5)
        S2 T5 无法成为leader => S2 Term(5)
        S2 heard that S1 became leader of T5 => S2 LeaderIs(S1 5)?
        [2] new leader is 1, term 5 => 2 LeaderIs(1 5)?
        S2 Didn't win T5, converting to follower => S2 Follow 5
        S2 T5 Leader -> Follower => S2 Follow 5
        S2 converts from leader to follower, term 4 -> 5 => S2 Follow 5
        004100 LEAD S2 steps down, saw term=5 => S2 Follow 5
        S2 starts leader election for term 5 => S2 Timeout 5
        S2 T5 starts election timer => S2 Term(5)
        S2 T5 election timer started => S2 Term(5)
        S2 T5 changes leader to S1 => S2 Term(5)
        S2 T5 election won by S1 => S2 LeaderIs(S1 5)?
        S2 T5 switches leader => S2 Term(5)
        S2 T5 a new leader has been elected => S2 Term(5)
        S2 T5 there is a new leader => S2 Lead 5?
        S2 T5 was leader => S2 Term(5)
        S2 finds a new leader S1 with term 5 and steps down => S2 Follow 5
        alpha became leader in term 5 =>",
    );
}

#[test]
fn votes_have_a_direction_and_an_answer() {
    check(
        "004100 VOTE S3 Granting Vote to S1 at T2 => S3 -> S1 Grant 2
        node 3 voted for 1 in term 2 => 3 -> 1 Grant 2
        004100 T0002 VOTE S3 -> S1, Vote granted => S3 -> S1 Grant 2
        服务器3投票给服务器1, 任期2 => 3 -> 1 Grant 2
        S3 T2 calls vote to S1 => S3 -> S1 Grant 2?
        S3 T2 RequestVote to S1 granted => S3 -> S1 Grant 2?
        S3 T1 grants vote to S1 (T2) => S3 -> S1 Grant 2?
        S3 received vote request from S1 for term 2 and granted it => S3 -> S1 Grant 2?
        004100 VOTE S3 -> S1 asking for a vote in T2 => S3 -> S1 Vote 2?
        [3] term 2 sendRequestVote to [1] => 3 -> 1 Vote 2?
        004100 VOTE S3 <- S1 got a request for T2 => S3 <- S1 Vote 2?
        004100 VOTE S3 <- S1 Got vote => S3 <- S1 Grant 0?
        S3 T2 got RequestVote reply from 1, granted: false => S3 <- S1 Deny 2?
        S3 T2 did not receive vote from S1 => S3 Term(2)
        S3 Not granting vote to S1 at T2 => S3 -> S1 Deny 2 Unstated?
        S3 T2 rejects vote for S1, already voted for S2 => S3 -> S1 Deny 2 AlreadyVoted?
        S3 T2 denied vote to S1: log is not up-to-date => S3 -> S1 Deny 2 OutdatedLog?
        S3 T4 reject vote from S1, its term is lower => S3 -> S1 Deny 4 StaleTerm?
        节点3拒绝给节点1投票, 任期2 => 3 -> 1 Deny 2 Unstated?
        S3 T2 already voted for S2 => S3 AlreadyVoted?
        004100 VOTE S3 -> S1 RequestVote T2, result={2 true} => S3 <- S1 Grant 2?
        004100 VOTE S3 <- S1 RequestVote T2, myTerm=1 => S3 <- S1 Vote 2?
        S3 T2 sets votedFor=1 => S3 -> S1 Grant 2?
        S3 T2 voteFor S1 => S3 -> S1 Grant 2?
        S3 T2 votes no for S1 => S3 -> S1 Deny 2 Unstated?
        S3 T2 votes against S1 => S3 -> S1 Deny 2 Unstated?
        节点3将票投给节点1，任期2 => 3 -> 1 Grant 2
        S3 T2 votes for S1 [RequestVote] => S3 -> S1 Grant 2
        S3 T2 persists votedFor: 1 => S3 Term(2)
        S3 T2 grants prevote to S1 => S3 Term(2)",
    );
}

#[test]
fn entries_starts_and_crashes_are_parsed() {
    check(
        "004100 LOG1 S1 -> S0 Sending PLI: 2 PLT: 1 N: 1 => S1 -> S0 Append 0 index: 3 is_heartbeat: false?
        Server 2 heartbeat from 1 => 2 <- 1 Append 0 index: 0 is_heartbeat: true?
        S2 T3 heartbeat to 1 failed => S2 Term(3)
        S1 updates commitIndex from 3 to 5 => S1 Commit index: 5
        S1 T2 applied index: 4, command: 41 => S1 Apply 4 value Term(2)
        [1] apply log[4]: {2 41} => 1 Apply 4 value
        [1] apply index 4 cmd: 0xc000a0 => 1 Apply 4
        S1 applies entries 2-4 => S1 Apply 4
        S1 applied index=4, entry={2 41} => S1 Apply 4 value
        S1 applied the log up to index of 4 => S1 Apply 4
        S1 applied up to 4 => S1 Apply 4
        S1 applies logs from 2 to 4 => S1 Apply 4?
        S1 applies {true 41 4} => S1 Apply 4 value?
        S1 applies entry 4: 41 => S1 Apply 4 value?
        S1 executes command 41 at index 4 => S1 Apply 4 value?
        S1 lastApplied 3 -> 4 => S1 Apply 4?
        S1 lastApplied=4 commitIndex=6 =>
        节点1将日志4应用到状态机 => 1 Apply 4
        S1 commitIndex updated: 4 => S1 Commit index: 4
        S1 new commitIndex: 4 => S1 Commit index: 4
        节点1提交日志到4 => 1 Commit index: 4
        S1 crashed => S1 Crash?
        S1 initialized matchIndex to 0 =>
        S1 applied 4 entries =>
        S1 waits to apply index 4 =>
        kvserver 1 applied index 4 cmd 41 =>
        S1 killed => S1 Crash Shutdown?
        S1 restarted in term 3 => S1 Start 3?
        S1 Start command 41 =>",
    );
}

#[test]
fn tags_give_roles_and_terms() {
    check(
        "S2 T7 F -> C => S2 Timeout 7?
        S2 T7 L->F => S2 Follow 7
        S2 T7 F->L reply => S2 Term(7)
        S2 T7 F->L => S2 Term(7)
        [VOTE-7] n2(F,7): vote begins => 2 Timeout 7?
        [VOTE-7] n2(L,7): has 3 votes => 2 Lead 7?
        [Leader 2 at 7] tick => 2 Lead 7?
        [Leader 2 at 2] tick => 2 Lead 2?
        [Follower 2 at -1] START Another Election => 2 Timeout 0
        [Leader 2][Term 7] commits index 4 => 2 Lead 7?
        S2 T7 became leader ~ S2 T7 Leader commits index 4 => S2 Lead 7; S2 Commit index: 4 Term(7)
        S2 T7 leader S1 is alive => S2 Term(7)
        S2 T7 leader commit 4 => S2 Commit index: 4 Term(7)
        S2 T7 leader elected: 1 => S2 LeaderIs(S1 7)?
        leader: 2 => 2 Lead 0?
        node 2 timeout, term 7, state follower => 2 Timeout 7?
        [Server 2] new election, term 7 => 2 Timeout 7?
        [Server 2] new election timeout, term 7 => 2 Term(7)",
    );
}

#[test]
fn times_are_not_mistaken_for_terms() {
    check(
        "S2 now:731 became leader => S2 Lead 0
        S2 time=31 became leader => S2 Lead 0
        S2 731 became leader => S2 Lead 0?",
    );
}

#[test]
fn votes_alone_name_no_leader() {
    let text = "Test (3A): one ...\nS0 starts election for term 1\nS1 votes for S0 in term 1\n";
    let log = crate::examine(text.as_bytes()).expect("the log has events").log;
    assert_eq!((&*log.reading(1), log.contexts()[1].detail), ("S1 votes for S0 in term 1", None));
    check("S1 starts election for T3 ~ S1 sends AppendEntries to S2 => S1 Timeout 3; S1 Lead 3?");
}

#[test]
fn other_programs_give_no_events() {
    check(
        "10:00:00 INFO server 1 started on port 8080 =>
        10:00:00 worker 3 timeout, retrying =>
        [1] Killed =>
        successfully acquired lease, became leader =>
        node 2 applied migration 14 =>
        user 7 voted for option 2 =>
        commit 3f2a1 pushed to server 2 =>
        GET /vote?id=3 200 12ms =>
        uploading to S3 failed =>
        thread T4 on node 1 exited =>",
    );
}

#[test]
fn other_lines_give_the_term() {
    check(
        "S1 T3 tick ~ S1 became leader => S1 Term(3); S1 Lead 3?
        1 became leader ~ 2 heartbeat from 1 term 3 => 1 Lead 3?; 2 <- 1 Append 3 index: 0 is_heartbeat: true?
        S1 starts election T2 ~ S1 became leader T3 => S1 Timeout 3?; S1 Lead 3
        S1 starts election T3 ~ S1 became leader T3 => S1 Timeout 3; S1 Lead 3
        S1 starts election for T3 ~ S2 votes for S1 => S1 Timeout 3; S2 -> S1 Grant 3?
        S1 T3 sends heartbeats ~ S1 T3 sends heartbeats => S1 Lead 3?; S1 Term(3)?",
    );
}

#[test]
fn violations_are_found() {
    for (log, expected) in [
        ("node 0 became leader, term 6 ~ [2] T6 wins the election", "0 and 2 both led term 6."),
        ("S1 votes for S0 in T6 ~ S1 votes for 2 in T6", "S1 voted for both S0 and S2 in term 6."),
        (
            "S0 applied index 2, cmd: 8 ~ S1 applied index 2, cmd: 9",
            "S0 and S1 applied different entries at index 2.",
        ),
    ] {
        let findings = analyze(log).report.findings;
        assert_eq!(findings.first().map(|finding| &*finding.text), Some(expected), "{log}");
    }
}

#[test]
fn logs_with_a_benign_explanation_give_no_findings() {
    for log in [
        "S0 applied index 2, cmd: 8 ~ S1 apply log[2]: {1 8}",
        "G100 S0 became leader in T1 ~ G101 S1 became leader in T1",
        "Test: static shards ... ~ S0 became leader in T1 ~ S1 became leader in T1",
        "10:00:00 S0 became leader in T1 ~ 10:00:09 S1 became leader in T1",
        "S0 became leader in T1 ~ S2 became leader in T2 ~ S1 became leader in T1",
        "Test (3A): x ... ~ 001000 LEAD S0 T1 became leader ~ 091000 LEAD S1 T1 became leader",
        "S0 starts election for T2 ~ S1 T2 votes for S0 ~ S2 starts election for T3 ~ S1 T2 votes for S2",
        "a  | voted for 1 in term 2 ~ a  | voted for 0 in term 2",
        "S0 became leader in T1 ~ S1 sends heartbeat to S0 in T1",
    ] {
        let report = analyze(log).report;
        assert!(report.log.events.len() >= 2 && report.findings.is_empty(), "{log}: {report:?}");
    }
}

#[test]
fn a_long_line_is_read_in_linear_time() {
    for filler in ["S1 ", "a/", "(", "->", "票", "LOG1", "A", "7", "-", "1::", "[1", "[1]", "T7 "]
    {
        let line = format!("S2 T7 became leader, log: {}", filler.repeat(1_000_000 / filler.len()));
        assert!(summary(&read(&line)).starts_with("S2 Lead 7"), "{filler}");
    }
}

#[test]
fn a_log_has_one_unit_of_time() {
    let times = |text| read(text).events.iter().map(|event| event.at_us).collect::<Vec<_>>();
    assert_eq!(
        times("001000 LEAD S1 term=1 won the election\n001001 CRASH S1"),
        [1_000_000, 1_001_000]
    );
    assert_eq!(
        times("001000 TIMR S1 a\n001010 LEAD S1 term=1\n001020 TIMR S1 b"),
        [100_000, 101_000, 102_000]
    );
}

const PIECES: &str = "(S[0-2]|T[0-3]|[0-9]{1,11}|term|leader|follower|became|vote|for|to|from|not|is|\
    index|commit|apply|cmd|start|election|heartbeat|won|node|id|new|already|down|成为|票|第|任期|C|L|at|up|true|votedFor|a[.]go:|é|->|<-|\
    [-,:=(){}\\[\\]'.?]|\n| | | )";

proptest! {
    #![proptest_config(ProptestConfig { cases: effort(32, 500), ..seeded() })]

    #[test]
    fn events_stay_within_their_log(text in proptest::string::string_regex(&format!("{PIECES}{{0,40}}")).unwrap()) {
        let log = analyze(&text).report.log;
        for event in &log.events {
            prop_assert!(event.server.index() < log.servers.len());
            prop_assert!(log.line(event.line).is_some());
        }
    }

    #[test]
    fn a_negated_victory_is_ignored(
        negation in "(not|never|cannot|didn't|will|failed to|wants to|should)",
        verb in "(become|convert to|win the election as|be elected)",
    ) {
        let found = summary(&read(&format!("S1 T2 {negation} {verb} leader")));
        prop_assert!(!found.contains("Lead"), "{found}");
    }
}
