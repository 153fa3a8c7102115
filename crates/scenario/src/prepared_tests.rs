//! Tests for lessons that show a view or have several runs.

use super::*;
use crate::{Player, View, play_exactly, prepare_exactly, prepare_within};
use raftbank_bank::base::Rule;

const TWO_RUNS: &str = "\
cluster servers=3 leader=S1 off=check-quorum
isolate S1
step \"Without the rule.\"
  show ledger
predict \"Does S1 lead?\"
answer \"Yes\" if S1 leads
answer \"No\" if not S1 leads
run 2s
cluster servers=3 leader=S1
seek seed 4-9 where S1 leads within 1s
isolate S1
step \"With the rule.\"
predict \"Does S1 lead?\"
answer \"Yes\" if S1 leads
answer \"No\" if not S1 leads
run 2s
step \"S1 has stepped down.\"
  spotlight S1
  show chain
  expect not S1 leads
know \"A leader without a majority steps down.\"";

fn parsed(lines: &str) -> Result<Scenario, ScenarioError> {
    Scenario::parse(&format!("# A claim.\n{lines}\n"))
}

#[test]
fn steps_are_numbered_across_runs_and_evaluated_in_their_own_run() {
    let lesson = prepare_lesson_exactly(&parsed(TWO_RUNS).unwrap()).unwrap();
    let right = |shown: LessonStep<'_>| shown.step.question.as_ref().map(|question| question.right);
    let steps: Vec<_> =
        lesson.steps().map(|shown| (shown.run, shown.step.view, right(shown))).collect();
    let expected =
        [(0, Some(View::Logs), Some(0)), (1, None, Some(1)), (1, Some(View::Chain), None)];
    assert_eq!(steps, expected);
    assert_eq!(lesson.step_count(), 3);
    let setup =
        |played: &Playback| (played.run.config.rules.is_on(Rule::CheckQuorum), played.run.seed);
    assert_eq!(lesson.runs().iter().map(setup).collect::<Vec<_>>(), [(false, 1), (true, 4)]);
    assert_eq!(lesson.know(), Some("A leader without a majority steps down."));
}

#[test]
fn prepare_returns_the_first_run_and_play_ends_in_the_last() {
    let scenario = parsed(TWO_RUNS).unwrap();
    let lesson = prepare_lesson_exactly(&scenario).unwrap();
    assert_eq!(prepare_exactly(&scenario).unwrap().run, lesson.runs()[0].run);
    let (outputs, simulation) = play_exactly(&scenario).unwrap();
    assert_eq!(simulation.to_run(), lesson.last_run().run);

    let mut preparation = Preparation::new(scenario, u64::MAX);
    while !preparation.advance(7).unwrap() {}
    let mut players = preparation.into_players();
    assert_eq!(players.len(), 2);
    assert_eq!(
        outputs.concat(),
        players.iter_mut().flat_map(Player::take_output).collect::<Vec<_>>()
    );
}

#[test]
fn a_lesson_with_questions_does_not_use_its_claim_as_title() {
    let title =
        |lines: &str| prepare_lesson_exactly(&parsed(lines).unwrap()).unwrap().title().to_owned();
    assert_eq!(title(TWO_RUNS), "Untitled lesson");
    assert_eq!(title(&format!("title \"Twice\"\n{TWO_RUNS}")), "Twice");
    assert_eq!(title("cluster servers=3\nrun 1ms"), "A claim.");
}

#[test]
fn every_run_is_checked() {
    let unanswerable = TWO_RUNS.replacen("if S1 leads", "if S1 down", 1);
    let untrue = TWO_RUNS.replace("expect not S1 leads", "expect S1 leads");
    for (lines, line) in [(unanswerable, 6), (untrue, 21)] {
        let scenario = parsed(&lines).unwrap();
        assert_eq!(prepare_exactly(&scenario).unwrap_err().line, line);
        assert_eq!(play_exactly(&scenario).unwrap_err().line, line);
    }
}

#[test]
fn the_step_limit_covers_all_runs_together() {
    let run = "cluster servers=3\nstep \"Wait.\"\nrun 5s\n";
    let (one, two) = (parsed(run).unwrap(), parsed(&run.repeat(2)).unwrap());
    let limit = prepare_exactly(&one).unwrap().run.steps + 10;
    assert!(prepare_within(&one, limit).is_ok());
    assert!(prepare_within(&two, limit).unwrap_err().message.contains("more steps"));
}

#[test]
fn misplaced_lines_are_refused_with_their_line() {
    let (cluster, step) = ("cluster servers=3", "step \"A.\"");
    let run = format!("{cluster}\n{step}\n");
    for (lines, expected) in [
        (format!("{cluster}\nshow ledger"), "line 3, column 1: 'show' must come directly"),
        (format!("{run}run 1s\nshow ledger"), "line 5, column 1: 'show' must come directly"),
        (format!("{run}show ledger\nshow chain"), "line 5, column 1: a step shows one view"),
        (format!("{run}show charts"), "line 4, column 6: expected 'ledger', 'chain', 'compare'"),
        (
            format!("{run}show race 4% 5"),
            "line 4, column 11: expected the attacker's share, from 5%",
        ),
        (format!("{run}show race 30% 11"), "line 4, column 15: expected the confirmations, from 1"),
        (format!("{run}show ledger chain"), "line 4, column 13: "),
        (format!("{cluster}\nrun 1s\n{cluster}"), "line 4, column 1: another 'cluster' begins"),
        (format!("{run}{cluster}\n{cluster}"), "line 5, column 1: another 'cluster' begins"),
        (format!("{run}{cluster}\nrun 1s"), "line 4, column 1: this run has no step"),
        (format!("{run}know \"B.\"\n{run}"), "line 5, column 1: another 'cluster' begins"),
        (run.repeat(9), "line 18, column 1: a lesson has at most 8 runs"),
    ] {
        let error = parsed(&lines).expect_err(&lines).to_string();
        assert!(error.starts_with(expected), "{lines}\n{error}");
    }
}

#[test]
fn a_step_that_shows_compare_has_its_conditions_on_bitcoins_side() {
    let lesson = |show: &str, condition: &str| {
        let text = format!(
            "cluster servers=3\ncrash S1\ncrash S2\nAlice: transfer Bob 10 via S3\nrun 20s\n\
             step \"A.\"\n{show}\nexpect {condition}\n"
        );
        prepare_exactly(&parsed(&text).unwrap()).map(|_| ()).map_err(|error| error.message)
    };
    assert_eq!(lesson("show compare", "Alice #1 committed and Bob 110"), Ok(()));
    let above = lesson("expect no leader\nshow compare", "Bob 110");
    assert!(above.unwrap_err().contains("has no meaning"));
    assert_eq!(lesson("show chain", "Alice #1 pending and Bob 100"), Ok(()));
    assert!(lesson("show compare", "Bob 100").unwrap_err().contains("under Bitcoin's rule"));
    assert!(lesson("show compare", "no leader").unwrap_err().contains("has no meaning"));
}
