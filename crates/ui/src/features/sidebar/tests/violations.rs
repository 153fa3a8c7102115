//! Tests the sidebar's narration of violated invariants.

use super::super::violation;
use crate::model::command::Command;
use crate::testing::play_to_end;
use expect_test::expect;
use raftbank_bank::base::Rule;
use raftbank_sim::trace::EventId;

/// Returns the narration of the violation that occurs without a rule, with its suggested jump.
fn narrated(rule: Rule) -> String {
    let name = rule.name().replace('-', "_");
    let text = std::fs::read_to_string(format!("../../tests/data/rules/{name}.txt"))
        .expect("the run exists");
    let simulation = play_to_end(&text);
    let found = violation::first(&simulation).expect("an invariant is violated");
    let narration = violation::alarm(&simulation, found, &Default::default());
    assert_eq!(narration.rule.as_ref().map(|(rule, _)| *rule), Some(rule));
    let [go, again] = narration.suggestions.as_slice() else {
        panic!("{:?}", narration.suggestions)
    };
    assert_eq!(again.name, "Run it again with the rule on");
    let Some(Command::Jump(event)) = go.command else { panic!("{go:?}") };
    assert!(simulation.trace().get(EventId(event)).is_some(), "the event is not in the trace");
    format!("{}\n- {}: {}\n  {}\n", narration.headline, go.name, go.about, narration.footer.text)
}

#[test]
fn a_violation_names_those_affected_and_links_to_its_cause() {
    let rules = [
        Rule::ElectionRestriction,
        Rule::PersistentVote,
        Rule::ExactlyOnce,
        Rule::ReadConfirmation,
        Rule::Verification,
        Rule::CommitCurrentTerm,
        Rule::StepDown,
        Rule::AppendConsistency,
    ];
    let output: String = rules.into_iter().map(narrated).collect();
    expect![[r#"
        Bob lost 4. S3 became leader without the committed block 2 and wrote another in its place.
        - Go to the vote that did it: S2 voted for S3 at 0.885 s
          15 of 19 invariants still hold.
        S3 voted twice in term 1: for S1 and for S2.
        - Go to the moment: an invariant was violated at 0.33 s
          17 of 19 invariants still hold.
        Alice was charged twice: the payment was 4, but 8 left the account.
        - Go to the moment: an invariant was violated at 1.087 s
          18 of 19 invariants still hold.
        S1 told Bob a balance from an outdated chain.
        - Go one step back: at 0.75 s
          18 of 19 invariants still hold.
        A server has accepted an invalid block.
        - Go to the moment: an invariant was violated at 0.486 s
          15 of 19 invariants still hold.
        S5 became leader without the committed block 2.
        - Go to the moment: an invariant was violated at 6.003 s
          18 of 19 invariants still hold.
        S2 and S1 have both led term 2.
        - Go to the moment: an invariant was violated at 0.777 s
          18 of 19 invariants still hold.
        The bank no longer guarantees this: “If two chains have a block with the same index and term, they are the same up to that block.”
        - Go to the moment: an invariant was violated at 1.269 s
          13 of 19 invariants still hold.
    "#]]
    .assert_eq(&output.replace('\u{a0}', " "));
}
