//! Tests that span all production formats: telling their lines from free text, field lookup, and
//! robustness against arbitrary input.

mod identity;
mod lifecycle;
mod reports;
mod unsupported;

use super::RULES;
use super::template::field;
use super::testing::read;
use crate::context::Format;
use crate::{Examination, Outcome};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use test_effort::effort;

#[test]
fn students_lines_are_left_to_other_formats() {
    for line in [
        "node 2 became leader at term 3",
        "S1 became leader at term 3",
        "2024/03/01 10:00:00 raft.go:88: 1 became leader at term 3",
        "[INFO] raft: server-1 became candidate at term 3",
        "127.0.0.1:7001 became follower at term 3",
        "2 received vote from 1 at term 3",
        "S2 election won",
        "S2 entering leader state",
        "[S2] election timeout reached, restarting election",
        "S1 vote granted from S2",
        "S1 failed to contact S2 in term 3",
        "S1 starting a new election term=3",
        "peer 2 became inactive",
        "S1 shutting down server",
    ] {
        let formats = read(line).map_or_default(|log| log.formats());
        assert!(!formats.into_iter().any(Format::is_production), "{line}");
    }
}

#[test]
fn other_production_lines_are_not_parsed_as_free_text() {
    for prefix in [
        "2024-03-01 10:00:00.000001 I | etcdserver: {}",
        "raft2024/03/01 10:00:00 INFO: {}",
        "2024-03-01T10:00:00.000Z\tinfo\tetcdserver/server.go:9\t{}",
        "Mar 01 10:00:00 host k3s[7]: {}",
        "2024-03-01T10:00:00.000Z [INFO]  agent.server: {}",
        "[2024/03/01 10:00:00.000 +00:00] [INFO] [peer.rs:9] [\"{}\"]",
        "[2024-03-01 10:00:00,000] INFO {} (kafka.server.ReplicaManager)",
    ] {
        let line = prefix.replace("{}", "server 2 becomes leader for term 3");
        assert!(read(&line).is_none(), "{line}");
    }
}

#[test]
fn a_field_is_found_by_its_whole_name() {
    for (text, value) in [
        ("last-term=1 term=2", Some("2")),
        (r#"["last term"=1] [term=2]"#, Some("2")),
        (", msg term: 1, term: 2, id: 3", Some("2")),
        (r#": term="a b" id=3"#, Some("a b")),
        (" term=[::1]:7 id=3", Some("[::1]:7")),
        (" term= id=3", Some("")),
        ("[logterm: 1]", None),
    ] {
        assert_eq!(field(text, "term"), value, "{text}");
    }
}

/// Generates a rule's template with arbitrary placeholder values, and a prefix and fields that the
/// parsers look for.
fn any_line() -> impl Strategy<Value = String> {
    let templates = RULES.iter().flat_map(|(_, rules)| rules.iter().map(|rule| rule.template));
    let prefix = prop::sample::select(
        &[
            "",
            "é",
            "[INFO] raft: ",
            "[region 2] ",
            "[RaftManager id=1] ",
            "[n1,r2/1:] ",
            "pre-",
            "10:00:00 C | etcdmain: ",
            "10:00:07 [INFO]  nomad: ",
            "panic: ",
        ][..],
    );
    let value = "[0-3]|[0-9]{20}|a11ce001|MsgVote|MsgApp|leader|Leader\\(epoch=1[,)]|[é(){}\\[\\] \"=:,]{1,5}";
    let suffix = "(: | |, )((raft_id|term|tally|from|peer|servers|type|error|name|addr|payload)(=|: )[1é\"\\[\\]{}]{0,3},? ){0,4}";
    let values = prop::collection::vec(value, 10);
    (prefix, prop::sample::select(Vec::from_iter(templates)), values, suffix).prop_map(
        |(prefix, template, values, suffix)| {
            let template = template.replace("{*}", "{}");
            let mut pieces = template.split("{}");
            let first = pieces.next().unwrap_or_default();
            let rest = values.iter().zip(pieces).flat_map(|(value, piece)| [&**value, piece]);
            [prefix, first].into_iter().chain(rest).chain([&*suffix]).collect()
        },
    )
}

proptest! {
    #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, cases: effort(32, 256), ..Config::default() })]

    #[test]
    fn arbitrary_lines_are_parsed_and_checked(lines in prop::collection::vec(any_line(), 1..12)) {
        if let Some(log) = read(&lines.join("\n")) {
            prop_assert!(log.events.iter().all(|event| event.server.index() < log.servers.len()));
            let errors = (0..log.events.len()).filter_map(|event| log.error_text(event));
            prop_assert!(!String::from_iter(errors).contains(char::is_control));
            let analysis = Examination::new(log).analyze();
            prop_assert_eq!(analysis.diagnoses.len(), analysis.report.log.runs().len());
        }
    }

    #[test]
    fn pre_votes_never_give_a_violation(votes in prop::collection::vec((0..3, 0..3, 1..4, 0..9), 1..20)) {
        let lines = votes.iter().map(|(voter, candidate, term, index)| {
            format!(
                "a11ce00{voter} [logterm: 1, index: 5, vote: 0] cast MsgPreVote for \
                 a11ce00{candidate} [logterm: 1, index: {index}] at term {term}\n\
                 a11ce00{candidate} received MsgPreVoteResp from a11ce00{voter} at term {term}\n"
            )
        });
        let analysis = Examination::new(read(&String::from_iter(lines)).unwrap()).analyze();
        prop_assert_ne!(analysis.outcome, Outcome::Broken);
        prop_assert_eq!(analysis.suspicions, []);
    }
}
