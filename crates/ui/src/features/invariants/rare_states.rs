//! Tests the answers of *Why?* in states that random runs seldom reach.

use crate::model::standing::{Needs, leader};
use crate::testing::{act, new_simulation, play, run_ms};
use raftbank_bank::base::{Rule, Rules};
use raftbank_sim::sim::Config;
use raftbank_why::{Question, answer, awaits_signatures};

/// Plays a scenario, and checks that the answer about S3 has all these phrases.
fn assert_says(statements: &str, phrases: &[&str]) {
    let branches = play(statements);
    let simulation = branches.shown();
    let question = Question::Server("S3".parse().expect("a server's name"));
    let text = answer(simulation.world(), simulation.trace(), &question).to_string();
    assert!(phrases.iter().all(|phrase| text.contains(phrase)), "{text}");
}

#[test]
fn the_own_vote_of_a_server_that_is_being_removed_does_not_count() {
    assert_says(
        "cluster servers=3 leader=S1 delay=20ms-20ms; run until quiet; members S1-S2; \
         run until S3 has 3; run 5ms; crash S1 S2; run 50ms; restart S1 S2; nudge S3; \
         run until S3 leads",
        &[
            "That made two of two, a majority; its own vote did not count, since it is leaving",
            "with the votes of S1 and S2.",
        ],
    );
}

#[test]
fn a_leader_of_revision_5_can_know_of_its_removal() {
    assert_says(
        "cluster servers=3 leader=S1 delay=20ms-20ms on=signatures revision=5; run until quiet; \
         members S1-S2; run until S3 has 3; link S1 -> S3 delay=80ms-80ms; run until S1 commits 3; \
         run 1ms; link S1 -> S3 like the others; crash S1 S2; restart S1 S2; nudge S3; run 2s",
        &["knows it, but has not stepped down"],
    );
}

#[test]
fn a_stopping_server_says_what_it_waits_for() {
    for (settings, awaited) in [
        ("leader=S1", "has synced its earlier writes"),
        ("leader=S1 revision=5", "its disk is idle"),
        ("leader=S3", "its transfer of leadership ends"),
    ] {
        let statements = format!(
            "cluster servers=3 difficulty=6 {settings}; disk S3 100ms; load 100/s; run 500ms; stop S3"
        );
        assert_says(&statements, &["It is stopping.", awaited]);
    }
}

#[test]
fn an_acknowledged_block_can_wait_for_signatures() {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    let config = Config { servers: 5, difficulty: 0, rules, ..Config::default() };
    let mut simulation = new_simulation(config, 1);
    run_ms(&mut simulation, 2000);
    act(&mut simulation, "load 100/s");
    let waiting = (0..5000).find_map(|_| {
        run_ms(&mut simulation, 1);
        let leader = leader(simulation.world(), Needs::Role)?;
        let height = leader.raft().commit().next();
        awaits_signatures(rules, leader, height)
            .then_some(Question::Block { server: leader.id(), height })
    });
    let question = waiting.expect("followers sign different blocks under load");
    let headline = answer(simulation.world(), simulation.trace(), &question).headline;
    assert!(headline.ends_with("until a majority has signed the same block."), "{headline}");
}
