//! Helpers for the tests of *Why?*, which explains the state of a run. They play a short scenario,
//! ask a question, and assert what the answer says and does not say.

use raftbank::scenario::{Scenario, play_exactly};
use raftbank::sim::Simulation;
use raftbank::trace::Trace;
use raftbank::why::{Answer, answer};

/// Three quiet servers whose messages take 10 ms each, and clients that wait long for a reply.
pub(super) const CLUSTER: &str =
    "cluster servers=3 leader=S1 difficulty=4 timeout=10s delay=10ms-10ms; run until quiet";

/// Plays statements that are separated by semicolons or by line breaks.
pub(super) fn play(statements: &str) -> Simulation {
    let text = format!("# A test of Why.\n{}\n", statements.replace("; ", "\n"));
    let scenario = Scenario::parse(&text).expect("the scenario parses");
    let (_, simulation) =
        play_exactly(&scenario).unwrap_or_else(|error| panic!("{statements}: {error}"));
    simulation
}

/// Asks a question at the end of these statements.
pub(super) fn ask(statements: &str, question: &str) -> Answer {
    let simulation = play(statements);
    let question = question.parse().expect("the question parses");
    answer(simulation.world(), simulation.trace(), &question)
}

/// Like [`ask`], but with a trace that keeps only the latest events.
pub(super) fn ask_with_short_trace(statements: &str, question: &str, kept: usize) -> Answer {
    let simulation = play(statements);
    let mut trace = Trace::new(kept);
    simulation.trace().iter().for_each(|event| trace.push(event.clone()));
    answer(simulation.world(), &trace, &question.parse().expect("the question parses"))
}

#[track_caller]
pub(super) fn assert_says(answer: &Answer, said: &[&str], unsaid: &[&str]) {
    let text = answer.to_string();
    for phrase in said {
        assert!(text.contains(phrase), "'{phrase}' is missing from:\n{text}");
    }
    for phrase in unsaid {
        assert!(!text.contains(phrase), "'{phrase}' should not be in:\n{text}");
    }
}

/// Returns the names of the legs of a request's path.
pub(super) fn parts(answer: &Answer) -> Vec<&'static str> {
    answer.path.iter().map(|leg| leg.kind.name()).collect()
}
