//! Tests of what a demonstration needs: one server's balances, `leader`, and faults in
//! the transcript.

use super::statement::statements;
use super::*;
use proptest::prelude::*;
use proptest::sample::select;
use raftbank_bank::base::ServerId;
use test_effort::effort;

fn scenario(lines: &str) -> Scenario {
    Scenario::parse(&format!("cluster servers=3 leader=S2 difficulty=0\n{lines}")).unwrap()
}

fn transcript(lines: &str) -> String {
    play_exactly(&scenario(lines)).unwrap().0.concat().join("\n")
}

fn failure(scenario: &Scenario) -> String {
    play_exactly(scenario).map(drop).unwrap_err().message
}

#[test]
fn a_failed_line_says_what_is_the_case() {
    for (lines, expected) in [
        ("run until S3 Alice < 100 within 1s", "within 1s; Alice has 100 on S3, after block 1"),
        ("crash S3\nexpect S3 Alice 100", "S3 is down, so it has no balances"),
        ("run until S4 Alice 100", "there is no S4 in this cluster"),
        ("expect not S1 Dave > 0", "there is no Dave in this cluster"),
        ("crash leader\npause leader", "there is no leader; S1 follows S2"),
        ("restart leader", "this needs a server that is down"),
        ("crash leader S2", "the leader is S2: S2 is named twice"),
    ] {
        let scenario = scenario(lines);
        let message = failure(&scenario);
        assert!(message.contains(expected), "{lines}: {message}");
        let older = scenario.for_older_engine(None);
        assert!(older.is_none_or(|older| older.opening().config.rules.revision.0 >= 7));
    }
}

#[test]
fn a_lesson_with_the_word_leader_equals_one_with_its_name() {
    let text = "step \"A.\"\npredict \"B?\"\nanswer \"Old\" if S3 Alice 100 intended\n\
        answer \"New\" if S3 Alice < 100\nisolate S3\nAlice: transfer Bob 1 via leader\n\
        run until all answered\npause leader\nstep \"C.\"\n\
        goal \"D.\" reach S3 Alice 99 within 5s\nsolution\nresume leader\nheal\nrun 1s";
    let [by_role, by_name] =
        [text, &text.replace("leader", "S2")].map(|text| prepare_exactly(&scenario(text)).unwrap());
    assert_eq!(by_role.steps, by_name.steps);
    assert_eq!(by_role.run.actions, by_name.run.actions);
}

#[test]
fn a_server_has_balances_under_bitcoins_rule() {
    transcript(
        "crash S3\nrun 100ms\nstep \"A.\"\nshow compare\n\
         expect S1 Alice 100 and S1 Bob > 99 and not S3 Alice 100 and not S3 Bob > 0",
    );
}

#[test]
fn of_two_leaders_the_later_one_is_meant() {
    transcript("pause leader\nrun until S1 leads or S3 leads\ncrash leader\nexpect S2 leads");
}

#[test]
fn leader_stands_only_for_a_server() {
    let edit = "edit S1 leader \"the leader is gone\"";
    assert_eq!(statements(1, edit), Ok(vec![Statement::Act(parse_action(edit).unwrap())]));
    for (line, column, expected) in [
        ("Alice: transfer leader 4", 17, "found 'leader'"),
        ("crash leaders", 7, "found 'leaders'"),
        ("  crash leader now", 16, "found 'now'"),
        ("clock leader", 13, "found the end of the line"),
        ("cut leader -> leader", 5, "the leader is named twice"),
        ("partition leader | S1 S1", 11, "S1"),
    ] {
        let error = statements(1, line).unwrap_err();
        assert!(error.column == column && error.message.contains(expected), "{line}: {error}");
    }
}

#[test]
fn a_slow_election_gets_a_timeout_that_works() {
    for text in ["cluster original delay=5s leader=S1", "cluster servers=3 delay=250ms leader=S1"] {
        let message = failure(&Scenario::parse(text).unwrap());
        assert!(message.contains("The election timeout, "), "{message}");
        let setting =
            message.split(' ').find(|word| word.starts_with("election=")).expect(&message);
        play_exactly(&Scenario::parse(&format!("{text} {setting}")).unwrap()).unwrap();
    }
    let message = failure(
        &Scenario::parse("cluster original delay=5s\nrun until a leader within 1s").unwrap(),
    );
    assert!(!message.contains("election timeout"), "{message}");
}

#[test]
fn a_block_that_waits_for_a_heal_is_committed_after_it() {
    let lines = "partition leader\nAlice: transfer Bob 1 via S2\nrun 100ms\nheal\nrun until quiet";
    let expected = "the network is partitioned: S2 | S1 | S3\nAlice #1 → S2: pays Bob 1\n\
        S2 mines block 2 [Alice→Bob 1], not committed\nthe network heals\nS2 commits block 2";
    let printed = transcript(lines);
    assert!(printed.contains(expected), "{printed}");
}

const WITH_LEADER: &[&str] = &[
    "crash leader",
    "pause S1,leader and S3",
    "fill disk leader",
    "isolate leader",
    "partition leader|S1 S3",
    "partition 1-leader;3",
    "cut leader -> S1",
    "link Alice -> leader delay=1s",
    "tamper leader -> S3",
    "members S1-leader learners S3",
    "transfer leadership leader",
    "clock leader 105%",
    "disk leader 5ms",
    "lie leader off",
    "Alice: balance via leader",
];

#[test]
fn every_kind_of_action_takes_the_leader() {
    for line in WITH_LEADER {
        let parsed = statements(1, line).unwrap();
        let [Statement::ActOnLeader(action)] = &parsed[..] else { panic!("{line}: {parsed:?}") };
        let resolved = action.resolve(1, ServerId::new(2).unwrap());
        let (before, after) = line.rsplit_once("leader").unwrap();
        assert_eq!(resolved.unwrap(), statements(1, &format!("{before}S2{after}")).unwrap());
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(128, 1024)))]

    #[test]
    fn a_damaged_line_with_leader_parses_if_it_does_with_a_name(
        line in select(WITH_LEADER),
        at in any::<prop::sample::Index>(),
        inserted in "[ ,;|éİ\"-]{1,2}| S[1-4] ",
    ) {
        let mut line = line.to_owned();
        line.insert_str(at.index(line.len() + 1), &inserted);
        let named = line.replace("leader", "S9").replace("S9ship", "leadership");
        let parsed = statements(1, &line);
        prop_assert_eq!(parsed.is_ok(), statements(1, &named).is_ok(), "{}", line);
        prop_assert!(parsed.err().is_none_or(|error| error.column <= line.chars().count() + 1));
    }
}
