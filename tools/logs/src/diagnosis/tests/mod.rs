//! Tests of diagnoses on short logs: their exact wording, and claims that they must not make.

mod evidence;
mod excerpts;
mod hashicorp_excerpts;
mod production;
mod restarts;
mod slow_requests;
mod timelines;

use super::{Diagnosis, Health};
use crate::{Analysis, CauseKind, Examination, FileSet, Options, Reader};
use expect_test::{Expect, expect};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// The start of a log in which A wins term 1 of a three-server cluster.
const ELECTED: &str = "\
0 START A term=0 last=0 lastterm=0
0 START B term=0 last=0 lastterm=0
0 START C term=0 last=0 lastterm=0
200 TIMEOUT A term=1
200 VOTE A -> B term=1 last=0 lastterm=0
200 VOTE A -> C term=1 last=0 lastterm=0
202 FOLLOW B term=1
202 GRANT B -> A term=1
202 FOLLOW C term=1
202 GRANT C -> A term=1
204 LEAD A term=1
";

fn analyze(text: &str) -> Analysis {
    let mut reader = Reader::new();
    reader.push(text.as_bytes()).unwrap();
    Examination::new(reader.finish().unwrap()).analyze()
}

fn analyze_files<N: AsRef<str>>(files: impl IntoIterator<Item = (N, String)>) -> Analysis {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name.as_ref());
        set.push(text.as_bytes());
    }
    Examination::new(set.finish().unwrap()).analyze()
}

fn kinds(diagnosis: &Diagnosis) -> Vec<CauseKind> {
    diagnosis.causes.iter().map(|cause| cause.kind).collect()
}

/// Returns the least and the greatest length of each outage.
fn outages_ms(diagnosis: &Diagnosis) -> Vec<(u64, Option<u64>)> {
    diagnosis
        .outages
        .iter()
        .map(|outage| (outage.least_us / 1000, outage.most_us.map(|us| us / 1000)))
        .collect()
}

/// Asserts that periods and timelines are in order, and that every statement has evidence.
fn assert_well_formed(analysis: &Analysis) {
    for (run, diagnosis) in analysis.report.log.runs().iter().zip(&analysis.diagnoses) {
        let Diagnosis { periods, account, causes, cluster, outages, .. } = diagnosis;
        assert!(periods.iter().all(|period| period.from_us <= period.until_us));
        assert!(periods.array_windows().all(|[one, next]| one.until_us <= next.from_us));
        assert!(cluster.array_windows().all(|[one, next]| one.until_us == next.from_us));
        assert!(outages.array_windows().all(|[one, next]| one.until_us <= next.from_us));
        assert!(
            outages
                .iter()
                .all(|outage| outage.most_us.is_none_or(|most_us| outage.least_us <= most_us))
        );
        assert!(account.len() <= 12 && causes.iter().all(|cause| !cause.shown.is_empty()));
        for statement in account.iter().chain(causes.iter().flat_map(|cause| &cause.shown)) {
            assert!(!statement.events.is_empty(), "{}", statement.text);
            assert!(statement.events.iter().all(|event| run.events.contains(event)));
        }
    }
}

fn diagnose(text: &str) -> Diagnosis {
    let [diagnosis] = analyze(text).diagnoses.try_into().unwrap();
    diagnosis
}

/// Asserts the full text of a log's diagnosis.
fn check(text: &str, expected: Expect) {
    let Diagnosis { health, headline, account, causes, .. } = diagnose(text);
    let mut lines = vec![format!("{}: {headline}", health.name())];
    lines.extend(account.iter().map(|statement| format!("- {}", statement.text)));
    for cause in causes {
        lines.push(cause.kind.name().to_owned());
        lines.extend(cause.shown.iter().map(|statement| format!("  shows: {}", statement.text)));
        lines.extend(cause.suggests.map(|suggestion| format!("  suggests: {suggestion}")));
        lines.push(format!("  next: {}", cause.next_step));
    }
    expected.assert_eq(&(lines.join("\n") + "\n"));
}

/// Repeats `lines` once for each of `numbers`, substituting it for `#`. Each line begins with its
/// offset in milliseconds from `number * period_ms`.
fn repeat(numbers: std::ops::RangeInclusive<u64>, period_ms: u64, lines: &[&str]) -> String {
    let lines = numbers.flat_map(|number| {
        lines.iter().map(move |line| {
            let (offset, rest) = line.split_once(' ').unwrap();
            let time = number * period_ms + offset.parse::<u64>().unwrap();
            format!("{time} {}\n", rest.replace('#', &number.to_string()))
        })
    });
    lines.collect()
}

fn heartbeats(numbers: std::ops::RangeInclusive<u64>, answering: &[&str]) -> String {
    let acks: Vec<_> =
        answering.iter().map(|follower| format!("2 ACK {follower} -> A term=1 index=0")).collect();
    let mut lines = vec!["0 APPEND A -> B term=1 n=0", "0 APPEND A -> C term=1 n=0"];
    lines.extend(acks.iter().map(String::as_str));
    repeat(numbers, 50, &lines)
}

/// Builds an etcd log from (second, message) pairs.
fn etcd(lines: &[(u32, &str)]) -> String {
    let line =
        |(second, text): &(u32, &str)| format!("raft2031/05/06 07:00:{second:02} INFO: {text}\n");
    lines.iter().map(line).collect()
}

#[test]
fn a_first_election_is_steady() {
    check(
        &(ELECTED.to_owned() + &heartbeats(5..=20, &["B", "C"])),
        expect![[r#"
        steady: A leads term 1.
        - A became leader of term 1.
    "#]],
    );
}

#[test]
fn periods_cover_leaders_and_the_time_between() {
    let text = format!(
        "{ELECTED}500 CRASH A\n800 TIMEOUT B term=2\n810 LEAD B term=2\n900 FOLLOW C term=2\n"
    );
    let periods = diagnose(&text).periods.into_iter();
    let periods = periods.map(|period| {
        (period.leader.map(|leader| leader.1), period.from_us / 1000, period.until_us / 1000)
    });
    let expected = [(None, 200, 204), (Some(1), 204, 500), (None, 500, 810), (Some(2), 810, 900)];
    assert_eq!(periods.collect::<Vec<_>>(), expected);
    check(
        &text,
        expect![[r#"
            recovered: The leader changed once, and B leads term 2 at the end. A stopped while it led term 1.
            - A became leader of term 1.
            - A stopped while it led.
            - B became leader of term 2, after 310 ms without a working leader.
            leader-stopped
              shows: A stopped while it led term 1.
              next: Nothing, if the test stopped it. Otherwise, read its last lines.
        "#]],
    );
}

#[test]
fn a_leader_that_nobody_answers_has_lost_its_majority() {
    let text = ELECTED.to_owned() + &heartbeats(5..=10, &["B", "C"]) + &heartbeats(11..=30, &[]);
    check(
        &text,
        expect![[r#"
            stuck: A leads term 1, but seems unable to commit. It seems to have lost its majority in term 1.
            - A became leader of term 1.
            majority-lost
              shows: A kept sending in term 1 for 1 s; no answer from B and C was recognised.
              suggests: The leader was cut off, or most of its followers were down or too slow.
              next: If the test did not disconnect or stop those servers, look for a deadlock in the AppendEntries handler.
        "#]],
    );
}

#[test]
fn missing_replies_are_not_evidence_if_replies_are_never_printed() {
    let diagnosis = diagnose(&(ELECTED.to_owned() + &heartbeats(5..=30, &[])));
    assert_eq!((diagnosis.health, diagnosis.causes), (Health::Steady, Vec::new()));
    let rounds = ["0 TIMEOUT A term=#", "0 VOTE A -> B term=#", "0 VOTE A -> C term=#"];
    check(
        &repeat(1..=6, 300, &rounds),
        expect![[r#"
            stuck: A had no leader for the last 1.5 s. No cause was recognised.
            - A started 6 elections in terms 1 to 6; no win was recognised.
        "#]],
    );
}

#[test]
fn refusals_without_a_reason_point_to_the_voter() {
    let round = [
        "0 TIMEOUT B term=#",
        "0 VOTE B -> C term=# last=0 lastterm=0",
        "2 FOLLOW C term=#",
        "2 DENY C -> B term=#",
    ];
    check(
        &format!("{ELECTED}300 CRASH A\n{}", repeat(2..=6, 300, &round)),
        expect![[r#"
            stuck: No leader was recognised for the last 1.5 s. B asked for votes 5 times and got refusals; no valid reason was recognised.
            - A became leader of term 1.
            - A stopped while it led.
            - B started 5 elections in terms 2 to 6; no win was recognised.
            votes-refused
              shows: B asked for votes 5 times in terms 2 to 6 and got refusals.
              shows: C refused 5 times; neither an earlier vote in that term nor a more up-to-date log than the candidate's was recognised.
              suggests: The voters may keep their vote from an earlier term, or compare logs wrongly.
              next: Check that votedFor is cleared whenever the term rises, and that a log that is equally up to date gets the vote (Raft paper, §5.4.1).
            leader-stopped
              shows: A stopped while it led term 1.
              next: Nothing, if the test stopped it. Otherwise, read its last lines.
        "#]],
    );
    let ahead = "250 STORE C index=1 term=1\n300 CRASH A\n";
    check(
        &format!("{ELECTED}{ahead}{}", repeat(2..=6, 300, &round)),
        expect![[r#"
            stuck: No leader was recognised for the last 1.5 s. B asked for votes 5 times and got refusals: the candidate's log was behind.
            - A became leader of term 1.
            - A stopped while it led.
            - B started 5 elections in terms 2 to 6; no win was recognised.
            votes-refused
              shows: B asked for votes 5 times in terms 2 to 6 and got refusals.
              shows: C refused 5 times: the candidate's log was behind.
              next: A server with the newer log must be able to time out: reset the election timer when a vote is granted, and not when one is refused.
            leader-stopped
              shows: A stopped while it led term 1.
              next: Nothing, if the test stopped it. Otherwise, read its last lines.
        "#]],
    );
}

#[test]
fn simultaneous_candidates_split_the_votes() {
    let round = [
        "0 TIMEOUT A term=#",
        "0 VOTE A -> B term=#",
        "1 TIMEOUT B term=#",
        "1 VOTE B -> A term=#",
        "3 DENY A -> B term=#",
        "3 DENY B -> A term=#",
    ];
    check(
        &repeat(1..=5, 300, &round),
        expect![[r#"
            stuck: No leader was recognised for the last 1.2 s. The votes were split in terms 1 to 5.
            - A and B started 10 elections in terms 1 to 5; no win was recognised.
            split-votes
              shows: Terms 1 to 5 had rival candidates and no known winner: A and B.
              shows: B refused because it had already voted.
              suggests: The election timeouts are too similar, or too short for the network's delay.
              next: Draw a new random timeout for every election, from a range much wider than a round trip, and with a different seed on each server.
        "#]],
    );
}

#[test]
fn votes_that_elect_nobody_are_uncounted() {
    let round = ["0 TIMEOUT B term=#", "0 VOTE B -> C term=#", "2 GRANT C -> B term=#"];
    check(
        &(ELECTED.to_owned() + &repeat(2..=6, 300, &round)),
        expect![[r#"
            stuck: No leader was recognised for the last 1.2 s. A majority voted for B 4 times, but no win was recognised.
            - A became leader of term 1.
            - B stopped following A.
            - B started 5 elections in terms 2 to 6; no win was recognised.
            votes-uncounted
              shows: B had the votes of a majority in terms 2 to 5; no win was recognised.
              suggests: The answers are lost, come after the next timeout, or are not counted; or the win is not logged.
              next: Check that the candidate counts its own vote, acts on each answer as it arrives, and waits longer than a round trip.
        "#]],
    );
}

#[test]
fn many_leaderships_are_summarised() {
    let mut text = String::new();
    for term in 1..=20 {
        let (leader, follower) = if term % 2 == 0 { ("A", "B") } else { ("B", "A") };
        let ack = format!("0 ACK {follower} -> {leader} term={term} index=0");
        let time = term * 200;
        text += &format!("{time} TIMEOUT {leader} term={term}\n{time} LEAD {leader} term={term}\n");
        text += &repeat(term * 5..=term * 5 + 4, 40, &[&ack]);
    }
    check(
        &text,
        expect![[r#"
            unstable: 20 leaderships in 4 s. No cause was recognised.
            - B became leader of term 1.
            - 18 more leaderships followed in 3.6 s: A (9 terms from 2 to 18) and B (9 terms from 3 to 19).
            - A became leader of term 20.
        "#]],
    );
}

#[test]
fn a_server_that_returns_with_a_high_term_disrupts() {
    let mut text = ELECTED.to_owned() + &heartbeats(5..=8, &["B", "C"]);
    for term in 2..=5 {
        text += &heartbeats(term * 6 - 3..=term * 6 + 2, &["B"]);
        text += &format!("{} TIMEOUT C term={term}\n", term * 300 + 110);
    }
    text += "1700 FOLLOW A term=5\n1900 TIMEOUT B term=6\n1910 LEAD B term=6\n";
    check(
        &text,
        expect![[r#"
            recovered: The leader changed once, and B leads term 6 at the end. C deposed a working leader.
            - A became leader of term 1.
            - C started 4 elections in terms 2 to 5; no win was recognised.
            - A learned of term 5 and stepped down.
            - B became leader of term 6, after between 300 ms and 308 ms without a working leader.
            disruptive-server
              shows: C was a candidate in terms 2 to 5 while A led the others.
              shows: Its term made A step down.
              suggests: C may have missed the leader's heartbeats.
              next: Find out whether heartbeats reached that server. If the test cut it off, this is normal for plain Raft; pre-vote prevents it (Raft dissertation, §9.6).
        "#]],
    );
}

#[test]
fn an_acknowledged_entry_that_is_not_committed_is_stalled() {
    let stored = "210 STORE A index=1 term=1\n220 COMMIT A index=1\n230 STORE A index=2 term=1\n";
    let round = ["0 APPEND A -> B term=1 index=2 n=0", "2 ACK B -> A term=1 index=2"];
    check(
        &format!("{ELECTED}{stored}{}", repeat(3..=20, 100, &round)),
        expect![[r#"
            stuck: A leads term 1, but seems unable to commit. No commit beyond entry 1 was recognised for 1.8 s.
            - A became leader of term 1.
            commit-stalled
              shows: A stored entry 2, and was still running 1.8 s later.
              shows: No commit beyond entry 1 was recognised.
              shows: B acknowledged it, which makes a majority.
              suggests: The leader may not get the acknowledgements, or may not count them.
              next: Print nextIndex and matchIndex after each answer, and check the rule that advances commitIndex (Raft paper, figure 2).
        "#]],
    );
}

#[test]
fn a_leader_alone_shows_the_stall_but_not_its_cause() {
    let stored = "10 LEAD A term=1\n20 COMMIT A index=1\n30 STORE A index=2 term=1\n";
    check(
        &(stored.to_owned() + &heartbeats(1..=30, &[])),
        expect![[r#"
            stuck: A leads term 1, but seems unable to commit. No commit beyond entry 1 was recognised for 1.5 s; the followers' logs would show why.
            - A became leader of term 1.
        "#]],
    );
}

#[test]
fn advice_is_specific_to_the_product() {
    let hashicorp = |lines: &[&str]| {
        let line =
            |(second, text)| format!("2031-05-06T07:00:{second}.000Z [WARN]  raft: {text}\n");
        (10..).zip(lines).map(line).collect::<String>()
    };
    let follower =
        r#"entering follower state: follower="Node at 10.9.0.1:8300 [Follower]" leader="#;
    let stepped_down = [
        r#"entering leader state: leader="Node at 10.9.0.1:8300 [Leader]""#,
        "failed to contact quorum of nodes, stepping down",
        follower,
    ];
    check(
        &hashicorp(&stepped_down),
        expect![[r#"
            unknown: The log reader cannot tell how long the cluster could not commit. 10.9.0.1:8300 lost its majority.
            - 10.9.0.1:8300 became leader.
            - 10.9.0.1:8300 lost its majority and stepped down.
            majority-lost
              shows: 10.9.0.1:8300 stepped down because no majority answered it.
              suggests: The leader was cut off, or most of its followers were down or too slow.
              next: Check that the other servers ran then, and that their advertised Raft addresses could be reached. Servers that are gone for good still count while they are in the Raft peer list (`operator raft list-peers` in Consul, Nomad and Vault).
        "#]],
    );
    check(
        &hashicorp(&[follower, "no known peers, aborting election"]),
        expect![[r#"
            unknown: The log reader cannot tell whether the cluster could commit. 10.9.0.1:8300 declined to start an election (not a voter, or no known peers).
            not-a-voter
              shows: 10.9.0.1:8300 declined to start an election (not a voter, or no known peers).
              suggests: The server had not joined a cluster as a voter, or was removed from it.
              next: Compare its ID and address with the Raft peer list (`operator raft list-peers` in Consul, Nomad and Vault), and check how it joins.
        "#]],
    );
}

#[test]
fn a_leadership_transfer_is_steady() {
    let lines = [
        (1, "a1 became leader at term 3"),
        (9, "a1 [term 3] starts to transfer leadership to b2"),
        (9, "a1 became follower at term 4"),
        (9, "raft.node: a1 elected leader b2 at term 4"),
    ];
    check(
        &etcd(&lines),
        expect![[r#"
            steady: The cluster could not commit for up to 1 s in a planned handover. a1 led term 3 and started a planned leadership transfer. b2 leads term 4 at the end.
            - a1 became leader of term 3.
            - a1 started a leadership transfer.
            - b2 led term 4, according to a1.
            planned-transfer
              shows: a1 led term 3 and started a planned leadership transfer.
              next: If the transfer was not intended, find out who requested it.
        "#]],
    );
}

#[test]
fn an_empty_start_after_a_term_is_a_lost_disk() {
    let restart = |state| format!("{ELECTED}300 CRASH B\n400 START B {state}\n");
    check(
        &restart("term=0 last=0 lastterm=0"),
        expect![[r#"
            recovered: A leads term 1. B restarted with an empty disk.
            - A became leader of term 1.
            - B stopped.
            - B restarted with term 0 and no entries.
            empty-disk
              shows: B had reached term 1, and restarted with term 0 and no entries.
              suggests: The saved state was lost. A server that has forgotten its votes and entries can help to elect a second leader, or one without committed entries.
              next: Check that currentTerm, votedFor and the log are saved before every answer, and read back at the start.
        "#]],
    );
    assert_eq!(diagnose(&restart("term=1 last=0 lastterm=0")).causes, []);
    assert_eq!(diagnose(&restart("")).causes, []);
}

#[test]
fn an_excerpt_with_repeated_pre_votes_speaks_only_of_its_server() {
    let mut lines = vec![(1, "raft.node: a1 elected leader b2 at term 7")];
    for second in [10, 12, 14] {
        lines.extend([
            (second, "a1 became pre-candidate at term 7"),
            (second, "a1 [logterm: 7, index: 90] sent MsgPreVote request to b2 at term 7"),
            (second, "a1 [logterm: 7, index: 90] sent MsgPreVote request to c3 at term 7"),
        ]);
    }
    check(
        &etcd(&lines),
        expect![[r#"
            unknown: The log reader cannot tell whether the cluster could commit: a1 had no leader for the last 4 s. a1 asked for pre-votes 3 times; no answer was recognised.
            - b2 led term 7, according to a1.
            - a1 stopped following b2.
            - a1 asked for pre-votes 3 times in 4 s, which leaves the term at 7.
            unanswered
              shows: a1 asked for pre-votes 3 times; no answer was recognised.
              next: Read the logs of both sides at that time, and check that their peer URLs (port 2380 by default) can be reached.
        "#]],
    );
    lines.push((15, "raft.node: a1 elected leader b2 at term 7"));
    assert!(diagnose(&etcd(&lines)).health < Health::Unstable);
}

#[test]
fn leaders_are_ordered_by_term_not_by_clock() {
    let lines = [(1, "b2 became leader at term 4"), (30, "a1 became leader at term 3")];
    assert!(diagnose(&etcd(&lines)).headline.contains("b2 leads term 4 at the end"));
}

fn line() -> impl Strategy<Value = String> {
    let kinds = prop::sample::select(crate::KINDS.map(|kind| kind.0).to_vec());
    (0..3000, kinds, 0..4, 0..4, 0..6, 0..4).prop_map(|(ms, kind, own, peer, term, index)| {
        format!("{ms} {kind} S{own} -> S{peer} term={term} index={index} last={index} lastterm={index}\n")
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

    #[test]
    fn any_log_gets_a_well_formed_diagnosis(mut lines in prop::collection::vec(line(), 1..120), is_sorted: bool) {
        if is_sorted {
            lines.sort_by_key(|line| line.split(' ').next().unwrap().parse::<u32>().unwrap());
        }
        let analysis = analyze(&format!("0 FOLLOW S0 term=1\n{}", lines.concat()));
        assert_well_formed(&analysis);
    }
}
