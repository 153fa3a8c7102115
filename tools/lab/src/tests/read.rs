//! Tests of the reader, on logs as exams print them and as people save them.

use super::server;
use crate::{Givens, Layout, Notation, Occurrence, ReadError, Safety, Table, words};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use raftbank_raft::base::Term;
use test_effort::effort;

/// Reads a text, and returns its logs and layout as in a link.
fn read(text: &str, choices: &[Notation]) -> Result<String, ReadError> {
    let logs = Table::read(text, choices)?.logs()?;
    Ok(logs.to_code() + &logs.layout().to_link())
}

#[track_caller]
fn assert_read(cases: &[(&str, &str)]) {
    let wrong = |(text, expected): &(&str, &str)| {
        let found = read(text, &[]).unwrap_or_else(|error| error.to_string());
        let is_right =
            found == *expected || (expected.contains(' ') && found.starts_with(expected));
        (!is_right).then(|| format!("{text:?}: {found}"))
    };
    assert_eq!(cases.iter().filter_map(wrong).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn every_notation_gives_the_same_logs() {
    let texts = [
        "1.1 3.2 3.3; 1.1 3.2; 1.1",
        "1.1 2.3 3.3; 1.1 2.3; 1.1",
        "1.1 3.1 3.2; 1.1 3.1; 1.1",
        "1/1, 3/2, 3/3; 1/1, 3/2; 1/1",
        "(1,1) (2,3) (3,3); (1,1) (2,3); (1,1)",
        "S1: [1,1] [3,2] [3,3]; S2: [1,1] [3,2]; S3: [1,1]",
        "[1,1] [3,2] [3,3]\n[1,1] [3,2]\n[1,1]",
        "S1 = [(1, 1), (2, 3), (3, 3)]\nS2 = [(1, 1), (2, 3)]\nS3 = [(1, 1)]",
        "S1: [[1,1],[3,2],[3,3]]\nS2: [[1,1],[3,2]]\nS3: [[1,1]]",
        "1,1 3,2 3,3; 1,1 3,2; 1,1",
        "1:40 3:41 3:42; 1:40 3:41; 1:40",
        "S1 1:40 3:41 3:42\nS2 1:40 3:41\nS3 1:40",
        "1:1 2:3 3:3; 1:1 2:3; 1:1",
        "1:add 3:cmp 3:ret; 1:add 3:cmp; 1:add",
        "<1,1,inc> <3,2,dec> <3,3,nop>; <1,1,inc> <3,2,dec>; <1,1,inc>",
        "⟨1, x←3⟩ ⟨3, y←1⟩ ⟨3, x←9⟩; ⟨1, x←3⟩ ⟨3, y←1⟩; ⟨1, x←3⟩",
        "(1, x=3) (3, y=1) (3, x=9); (1, x=3) (3, y=1); (1, x=3)",
        "1 k←5, 3 m←2, 3 k←8; 1 k←5, 3 m←2; 1 k←5",
        "1 a <- 5 3 b <- 2 3 a <- 8; 1 a <- 5 3 b <- 2; 1 a <- 5",
        "1 add | 3 put y 2 | 3 get x\n1 add | 3 put y 2 |\n1 add | |",
        "1(add) 3(cmp) 3(ret); 1(add) 3(cmp); 1(add)",
        "1 add 3 cmp 3 ret; 1 add 3 cmp; 1 add",
        "S1: (term=1, index=1) (term=3, index=2) (term=3, index=3)\nS2: (index 1, term 1) (index 2, term 3)\nS3: (term=1, index=1)",
        "S1: [{\"term\": 1}, {\"term\": 3}, {\"term\": 3}]\nS2: [{term: 1}, {term: 3}]\nS3: [{term: 1}]",
        "S1: term 1, term 3, term 3\nS2: term 1, term 3\nS3: term 1",
        "S1: [1] [3] [3]\nS2: [1] [3]\nS3: [1]",
        "[1,3,3] [1,3] [1]",
        "{\"S1\": [1, 3, 3], \"S2\": [1, 3], \"S3\": [1]}",
        "[\n [\n  1,\n  3,\n  3\n ],\n [\n  1,\n  3\n ],\n [\n  1\n ]\n]",
        "S1: 1 3 3, S2: 1 3, S3: 1",
        "- S1: 1 3 3\n- S2: 1 3\n- S3: 1.",
        "1. 1 3 3\n2. 1 3\n3. 1",
        "Log of S1: 1 3 3\nS2's log: 1 3\nS3 log = [1]",
        "S1\nindex: 1 2 3\nterm: 1 3 3\ncommand: a b c\nS2\nterm: 1 3\nS3\nterm: 1",
    ];
    assert_read(&texts.map(|text| (text, "1.3.3-1.3-1")));
}

#[test]
fn tables_are_read_as_editors_save_them() {
    let texts = [
        "| index | 1 | 2 | 3 |\n|:-:|:-:|:-:|:-:|\n| **S1** | 1 | 3 | 3 |\n| **S2** | 1 | 3 |   |\n| **S3** | `1` | - | - |",
        "| |1|2|3|\n|-|-|-|-|\n|S1|1|3|3|\n|S2|1|3| |\n|S3|1| | |",
        "| 1 | 2 | 3 |\n|---|---|---|\n| 1 | 3 | 3 |\n| 1 | 3 |   |\n| 1 | | |",
        "| S1 | 1 | 3 | 3 |\n|---|---|---|---|\n| S2 | 1 | 3 |   |\n| S3 | 1 | | |",
        "+----+---+---+---+\n| S1 | 1 | 3 | 3 |\n+----+---+---+---+\n| S2 | 1 | 3 |\n+----+---+---+\n| S3 | 1 |\n+----+---+",
        "| Server | Log | commitIndex |\n|---|---|---|\n| S1 | 1, 3, 3 | 2 |\n| S2 | 1, 3 | 1 |\n| S3 | 1 | 1 |",
        "server,1,2,3\r\nS1,1,3,3\r\nS2,1,3,\r\nS3,1,,\r\n,,,\r\n",
        "sep=;\nserver;1;2;3;currentTerm\nS1;1;3;3;5\nS2;1;3;;5\nS3;1;;;4\n;;;;",
        "\"\",\"1\",\"2\",\"3\"\n\"S1\",\"1\",\"3\",\"3\"\n\"S2\",\"1\",\"3\",\"\"\n\"S3\",\"1\",\"\",\"\"",
        "name,log\nS1,\"1,3,3\"\nS2,\"1,3\"\nS3,1",
        "\t1\t2\t3\nS1\t1.0\t3.0\t3.0\nS2\t1.0\t3.0\t\nS3\t1.0\t\t",
        "index,S1,S2,S3\n1,1,1,1\n2,3,3,\n3,3,,",
        "index,S1,S2,S3\n1,1,1,1\n2,3,3,\n3,3,,\ncommitIndex,2,1,1\nrole,leader,follower,\ntotal,3,2,1",
        "| | S1 | S2 | S3 |\n|-|-|-|-|\n| log | 1 3 3 | 1 3 | 1 |\n| currentTerm | 5 | 5 | 4 |",
        "index,S1,S2,S3,remark,\n1,1,1,1,7,\n2,3,3,,,\n3,3,,,new leader,",
        ",S1,S2,S3\n,1,1,1\n,3,3,\n,3,,",
        "Server/Index,1,2,3\nS1,1,3,3\nS2,1,3,\nS3,1,,",
        "host,port,1,2,3\nS1,81,1,3,3\nS2,82,1,3,\nS3,83,1,,",
        "\t1\t3\t3\n\t1\t3\n\t1",
    ];
    assert_read(&texts.map(|text| (text, "1.3.3-1.3-1")));
}

#[test]
fn no_note_becomes_a_server() {
    let texts = [
        "S1: [1,3,3] (leader); S2: [1,3]; S3: [1]",
        "S1: [1,3,3] commitIndex=2; S2: [1,3] commitIndex=1; S3: [1] commitIndex=1",
        "S1: [1,3,3], currentTerm=5; S2: [1,3], currentTerm=5; S3: [1], currentTerm=4",
        "S1: [1,3,3]; currentTerm=5; S2: [1,3]; term=5; S3: [1]; votedFor=S1",
        "S1: 1 3 3 commit index 2\nS2: 1 3 (follower, term 5, votedFor: S1)\nS3: 1 <- crashed twice",
        "S1 (leader, term 5): 1 3 3\ncommitIndex: 2\nS2: 1 3 # 2 entries\nS3: 1 // 1 entry",
        "# Question 4\nS1: term=5, log=[1,3,3], nextIndex=[4,3,2]\nS2: [1,3] slow, colour=7\nS3: [1] - down",
        "# Quiz 2\n# Spring term\nServer,1,2,3\nS1,1,3,3\nS2,1,3,\nS3,1,,",
        "Logs:\n1 3 3 leader\n1 3\n1",
        "S1: 1, (leader) 3, (crash + leader) 3,\nS2: 1    (leader) 3\nS3: 1",
        "S1: 1, leader 3, leader 3\nS2: 1 3\nS3: 1",
        "S1: 1 3 3 [leader]\nS2: 1 3 [down]\nS3: 1",
        "S1: [1,3,3] matchIndex=[3,2,1], votes=[1,2]\nS2: [1,3]\nS3: [1]",
        "S1: 1 3 3\nnextIndex: 4, 3\nS2: 1 3 matchIndex 2 2\nS3: 1",
        "1 3 3\n1 3\n1\ncommitIndex: 2 1 1",
        "1 3 3\n1 3\n1\ncommit index 2, 1, 1",
        "1 3 3\n1 3\n1\ncommitIndex: 2 1 1 # per server",
        "1 3 3\n1 3\n1\ncommitIndex: 2, 1, 1. (per server)",
        "1 3 3\n1 3\n1\ncommitIndex: 2 - -\nvotedFor: - 1 1\nvotedFor S1 S1 S2",
        "currentTerm: 5, 1 3 3\ncurrentTerm: 5, 1 3\ncurrentTerm=4, 1",
        "Term: 3\nS1: 1 3 3\nS2: 1 3\nS3: 1\nTerm: 4\nLeader: S2",
        "S1: 1 r1 3 r2 3 r3\nS2: 1 r1 3 r2\nS3: 1 r1",
    ];
    assert_read(&texts.map(|text| (text, "1.3.3-1.3-1")));
    assert_read(&[
        ("Consider these 2 logs\n1 1\n1", "row 1: “Consider these 2 log” is not a log"),
        ("Question 3:\nS1: 1 1\nS2: 1", "row 1: “Question 3:” is not a log"),
        ("Example:\nAlice: 1\nBob: 1", "row 1: “Example:” is not a log"),
        ("S1: 1 1\r\nS2: 1\r\nMajority: 2", "row 3: “Majority: 2” is not a log"),
        ("1 1\n1\npoints 5", "row 3: “points 5” is not a log"),
        ("S1: 1 3 3, leader: 1\nS2: 1", "S1, index 4: “:” is not a term"),
        ("1 2:5 3", "S1, index 2: “:” is not a term"),
        ("S1: 1 1\nS1: 1 1 2", "two logs are named S1"),
    ]);
}

#[test]
fn names_and_first_indexes_are_kept() {
    assert_read(&[
        ("S0: 1 1; S1: 3; S2: 3", "1.1-3-3&names=S0.S1.S2"),
        ("Leader: 1 1\n(a) 1\nb) -", "1.1-1-0&names=Leader.a.b"),
        ("leader for term 4  1 2\nfollowers 1 1\n1", "1.2-1.1-1&names=leader"),
        ("Leader: 1 1, S2: 1 (a) 1", "1.1-1-1&names=Leader.S2.a"),
        ("Alice 1 1\nBob 1", "1.1-1&names=Alice.Bob"),
        ("Node 1: 1 1; Node 2: 1", "1.1-1&names=Node+1.Node+2"),
        ("leader: 1 1\nfollower: 1\nfollower: 1", "1.1-1-1&names=leader.follower+1.follower+2"),
        ("Leader S2: 1 1\nFollower S4: 1", "1.1-1&names=S2.S4"),
        ("30 31 32\nS1: 1 3 3\nS2: 1 3", "1.3.3-1.3&first=30"),
        ("(30,1) (31,3) (32,3); (30,1)", "1.3.3-1&first=30"),
        ("index 0 1\nS1: 1 2", "1.2&first=0"),
        ("index 0 1 2\nS1: 0 1 2\nS2: 0", "1.2-0"),
        ("servers: 5,\nS1,1,1\nS2,1,", "1.1-1&servers=5"),
        ("servers: 5\nS1: 1\nS2: 1", "1-1&servers=5"),
    ]);
}

#[test]
fn notes_give_the_leader_the_terms_and_who_is_down() {
    let table = Table::read(
        "S0 (down): 1\nLeader for term 8 : 1 4 commitIndex=1\nS2: 1 currentTerm=7 (slow)",
        &[],
    )
    .unwrap();
    assert_eq!(
        words::reading(&table),
        "Read as 3 logs from index 1: each number is a term. Noted: Leader leads, S0 is down, \
         Leader is in term 8 and S2 is in term 7. Not used: “commitIndex” and “slow”."
    );
    let find = |name| table.layout.find(name, 3);
    assert_eq!(
        ["s0", "leader", "S2", "S3", "S4"].map(find),
        [Some(1), Some(2), Some(3), Some(3), None].map(|number| number.map(server))
    );
    assert_eq!(table.givens.current_terms[&server(2)], Term(8));

    let givens = Table::read("S1: 1\nS2: 1\nTerm: 4\nLeader: S2", &[]).unwrap().givens;
    assert_eq!(givens.to_link(), "&leader=S2&terms=S2-4");

    let givens = Table::read("index,S1,S2\n1,1,1\ncurrentTerm,5,4", &[]).unwrap().givens;
    assert_eq!(givens.to_link(), "&terms=S1-5.S2-4");

    let table = Table::read("S1: 1\nS2: 1\ncurrentTerm: 5 4", &[]).unwrap();
    assert_eq!((table.givens, table.unused), (Givens::default(), vec!["currentTerm".to_owned()]));
}

#[test]
fn an_ambiguous_text_offers_two_readings_that_both_work() {
    for (text, readings) in [
        ("133; 13; 1", ["1.3.3-1.3-1", "133-13-1"]),
        ("133 13 1", ["1.3.3-1.3-1", "133.13.1"]),
        ("7 8 9; 2; 2 2 3; 2 2 6", ["2-2.2.3-2.2.6&first=7", "7.8.9-2-2.2.3-2.2.6"]),
        ("[1,1] [3,2] [3,3]", ["1.1-3.2-3.3", "1.3.3"]),
        ("(4,7) (5,8)", ["7.8&first=4", "4.5&first=7"]),
        ("S1: 1 3\n  40 41\nS2: 1", ["1.3-1", "1.3-40.41-1&names=S1..S2"]),
        ("1:40 2:41", ["40.41", "1.2"]),
        ("1.1 2.1 3.1; 1.1 2.1", ["1.1.1-1.1", "1.2.3-1.2"]),
        ("Box,1,2\nAnn,1,1\nBen,1,", ["1.1-1&names=Ann.Ben", "1.2-1.1-1&names=Box.Ann.Ben"]),
        ("1,2,3\n1,1,2\n1,1,", ["1.1.2-1.1", "1.2.3-1.1.2-1.1"]),
        ("Ann,1,1\nBen,1,\nAll,2,1", ["1.1-1&names=Ann.Ben", "1.1-1-2.1&names=Ann.Ben.All"]),
        ("Ann: 1 1\nTotal: 1 1", ["1.1&names=Ann", "1.1-1.1&names=Ann.Total"]),
    ] {
        let Err(ReadError::Ambiguous(offered)) = read(text, &[]) else { panic!("{text}") };
        assert_eq!(
            offered.map(|reading| read(text, &[reading.notation]).unwrap()),
            readings,
            "{text}"
        );
    }
}

#[test]
fn different_commands_at_one_index_and_term_cannot_occur() {
    for (text, [same, other]) in [
        ("1 a←2, 3 b←5; 1 a←2, 3 C", ["b <- 5", "b←8"]),
        ("1:40 3:41; 1:40 3:C", ["41", "42"]),
        ("1:add 3:ret; 1:add 3:C", ["RET", "jmp"]),
        ("1 put x 1 | 3 put y 2\n1 put x 1 | 3 put y C", ["2", "3"]),
        ("1(add) 3(ret); 1(add) 3(C)", ["ret", "jmp"]),
        ("<1,1,inc> <3,2,x+1>; <1,1,inc> <3,2,C>", ["x+1", "x-1"]),
        ("S1: {term: 1} {term: 3, cmd: 7}\nS2: {term: 1} {term: 3, cmd: C}", ["7", "8"]),
        ("S1: 1 3\ncommand: a b\nS2: 1 3\ncommand: a C", ["b", "c"]),
    ] {
        let reasons = |command| {
            let logs = Table::read(&text.replace('C', command), &[]).unwrap().logs().unwrap();
            // The answer survives a link.
            let link = logs.layout().to_link();
            let layout = Layout::from_link(|key| link.strip_prefix(&format!("&{key}=")));
            let logs = logs.with_layout(layout);
            (words::reasons(&logs, &Occurrence::of(&logs)).concat(), Safety::of(&logs).is_ok())
        };
        assert_eq!(reasons(same), ("Here is one history that ends with these logs.".into(), true));
        let (reason, has_answer) = reasons(other);
        assert!(reason.contains("different commands in t3 at index 2") && !has_answer, "{text}");
    }
}

#[test]
fn noted_current_terms_bound_the_past_and_begin_the_future() {
    let logs = |text| {
        let table = Table::read(text, &[]).unwrap();
        table.logs().unwrap().with_current_terms(table.givens.current_terms)
    };
    let ahead = logs("S1: 2 2 currentTerm=9; S2: 2; S3: 2 currentTerm=8");
    assert!(words::assumption(&ahead).contains("in term 9"));
    let future = Safety::of(&ahead).unwrap().overwrite(crate::last(&ahead[server(1)])).unwrap();
    assert_eq!(future[0].term, Term(10));

    // Only S1 has reached term 3, so it cannot have won that term.
    let alone = logs("S1: 1 3; S2: 1 currentTerm=2; S3: 1 currentTerm=2");
    assert_eq!(Occurrence::of(&alone).history(), None);
    let helped = Occurrence::of(&logs("S1: 1 3; S2: 1 currentTerm=2; S3: 1"));
    assert_eq!(helped.history().unwrap()[1].voters, [server(1), server(3)]);
}

#[test]
fn errors_use_the_typed_names_and_indexes() {
    assert_read(&[
        ("server,1,2,3\nS1,,2,4\nS2,1,2,", "S1, index 1: a log has no gaps"),
        ("index 7 8 9\nS0: 1 x 2", "S0, index 8: “x” is not a term"),
        ("(1,1) (2,1) (4,1)", "the indexes must count up"),
        ("(1,1) (2,1); (2,1) (3,1)", "the indexes must count up"),
        ("index 1 2 4\nS1: 1 1 1", "the indexes must count up"),
        ("server,1e0,2\nS1,1,1", "the indexes must count up"),
        ("server,,2\nS1,1,1", "the indexes must count up"),
        ("server,NaN,2\nS1,1,1", "the indexes must count up"),
        ("index,S1,S2\nn/a,1,1\n2,3,3", "the indexes must count up"),
        ("server,１,2\nS1,1,1", "the indexes must count up"),
        ("index 99999999999\nS1: 1", "the first index is at most"),
        (&"(".repeat(30_001), "the text is longer than 30 KB"),
    ]);
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, cases: effort(32, 3000), ..Config::default() })]

    #[test]
    fn any_text_is_read_or_refused(
        text in r#"([0-3 ,;:|.=#\t\n()<>"é←\[\]{}-]|S[12]|a|term|index|leader|log|server|commitIndex|18446744073709551615){0,25}"#,
        choices in prop::sample::subsequence(Notation::ALL, 0..=2),
    ) {
        for table in [Table::read(&text, &choices), Table::read_rows(&[&text, "1"], &choices)].iter().flatten() {
            let link = table.layout.to_link() + &table.givens.to_link();
            let value = |key: &str| link.split('&').find_map(|pair| pair.strip_prefix(key)?.strip_prefix('='));
            prop_assert_eq!(Layout::from_link(value).to_link(), table.layout.to_link());
            prop_assert_eq!(&Givens::from_link(value), &table.givens);
            prop_assert!(words::reading(table).starts_with("Read as"));
        }
    }

    #[test]
    fn printed_logs_are_read_back(
        mut logs in prop::collection::vec(prop::collection::vec(1..=9u64, 3..6), 1..5),
        entry in prop::sample::select(&["T", "tT", "T.I", "I.T", "(I,T)", "[T, I]", "<T,I,inc>", "T x←I", "T:put", "T,I"][..]),
        label in prop::sample::select(&["SN: ", "Server N = ", "nodeN ", "SN (follower):\t"][..]),
        note in prop::sample::select(&["", " (leader)", " commitIndex=2", ", currentTerm: 9", " # 1 2 3"][..]),
        separator in prop::sample::select(&["\n", "\r\n", "; ", "\n\n"][..]),
    ) {
        logs.iter_mut().for_each(|log| log.sort());
        let row = |(log, number): (&Vec<u64>, u64)| {
            let entries = log.iter().zip(1..).map(|(term, index): (_, u64)| entry.replace('T', &term.to_string()).replace('I', &index.to_string()));
            label.replace('N', &number.to_string()) + &entries.collect::<Vec<_>>().join(" ") + note
        };
        let text = logs.iter().zip(1..).map(row).collect::<Vec<_>>().join(separator);
        let read = Table::read(&text, &[]).and_then(|table| table.logs());
        let terms = read.map(|logs| logs.iter().map(|(_, log)| log.iter().map(|term| term.0).collect()).collect());
        prop_assert_eq!(terms, Ok(logs), "{}", text);
    }
}
