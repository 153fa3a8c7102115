//! Tests of what a first-time author writes: intended answers, lists of servers, comparisons, and
//! the advice for forms that do not parse.

use super::advice::{ANY_STATEMENT, BY_ANY_WORD, BY_FIRST_WORD, BY_WORD_IN_CONDITION};
use super::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use test_effort::effort;

/// A lesson whose second answer is right in the paper's Raft, and wrong with pre-vote.
const TERMS_RISE: &str = "# Terms rise.\ncluster servers=5 leader=S1\ncrash S1 S2 S3\n\
    step \"Three have stopped.\"\npredict \"And the terms?\"\n\
    answer \"They stay\" if S4 term 1\nanswer \"They rise\" if S4 term > 1 intended\n\
    run 2s\nstep \"They rose.\"\nexpect S4 term > 1\n";

fn parsed(lines: &str) -> Result<Scenario, ScenarioError> {
    Scenario::parse(&format!("# A claim.\ncluster servers=3 leader=S1\n{lines}\n"))
}

/// Returns the first line of a text's error, which is the same however the text is played.
fn failure(text: &str) -> String {
    let scenario = Scenario::parse(text).unwrap();
    let mut preparation = Preparation::new(scenario.clone(), 1_000_000);
    let in_slices = loop {
        match preparation.advance(50) {
            Ok(is_done) => assert!(!is_done, "the scenario was accepted:\n{text}"),
            Err(error) => break error.to_string(),
        }
    };
    let at_once = play_exactly(&scenario).map(drop).unwrap_err().to_string();
    assert_eq!(at_once.lines().next(), Some(&*in_slices));
    in_slices
}

/// Returns a lesson with these settings and set-up, whose intended answer has this condition.
fn lesson(settings: &str, set_up: &str, intended: &str) -> String {
    let opposite = intended.replace(" and ", " or not ");
    format!(
        "# A claim.\ncluster servers=3 leader=S1 {settings}\n{set_up}\nstep \"A.\"\n\
         predict \"B?\"\nanswer \"Yes\" if {intended} intended\nanswer \"No\" if not {opposite}\n\
         run 2s"
    )
}

#[test]
fn a_wrong_intended_answer_names_the_right_one_and_the_extension() {
    let error = failure(TERMS_RISE);
    let start = "line 7, column 1: the run makes 'They stay' right, not the intended 'They rise'; ";
    let end = ". The cause is pre-vote, an extension that Figure 2 lacks. With off=pre-vote in the \
               cluster on line 2, the intended answer is right";
    assert!(error.starts_with(start) && error.ends_with(end), "{error}");
}

#[test]
fn the_advised_setting_makes_the_intended_answer_right() {
    let both = "partition S1 | S2 | S3";
    for (settings, set_up, intended, cause, off) in [
        ("", "isolate S1", "S1 leads", "check-quorum", "check-quorum"),
        ("off=pre-vote", "isolate S1", "S1 leads", "check-quorum", "pre-vote,check-quorum"),
        (
            "",
            both,
            "S1 leads and S3 term > 1",
            "pre-vote and check-quorum",
            "pre-vote,check-quorum",
        ),
        ("", "", "S1 log 0", "opening-block", "opening-block"),
    ] {
        let error = failure(&lesson(settings, set_up, intended));
        let setting = format!("off={off} ");
        assert!(error.contains(&format!("The cause is {cause},")), "{error}");
        assert!(error.contains(&setting), "{error}");
        prepare_exactly(&Scenario::parse(&lesson(&setting, set_up, intended)).unwrap()).unwrap();
    }
}

#[test]
fn no_extension_is_blamed_for_an_answer_that_is_wrong_without_it() {
    let error = failure(&lesson("", "crash S1 S2", "a leader"));
    assert!(error.contains("makes 'No' right") && !error.contains("extension"), "{error}");
}

#[test]
fn the_inquiry_changes_only_the_run_of_the_question() {
    let first = "# A claim.\ncluster servers=3 leader=S1\nisolate S3\nrun 2s\nstep \"A.\"\n\
                 expect S3 term 1\n";
    let error = failure(&TERMS_RISE.replace("# Terms rise.\n", first));
    assert!(error.contains("off=pre-vote in the cluster on line 7"), "{error}");
}

#[test]
fn a_mark_changes_nothing_in_a_lesson_that_agrees_with_it() {
    let marked = TERMS_RISE.replace("leader=S1", "leader=S1 off=pre-vote,check-quorum");
    let [marked, plain] = [marked.clone(), marked.replace(" intended", "")]
        .map(|text| prepare_lesson_exactly(&Scenario::parse(&text).unwrap()).unwrap());
    assert_eq!(marked.questions_fingerprint(), plain.questions_fingerprint());
    assert_eq!(marked.runs()[0].steps, plain.runs()[0].steps);
}

#[test]
fn a_question_has_at_most_one_mark() {
    let question = |mark: &str| {
        format!(
            "step \"A.\"\npredict \"B?\"\nanswer \"intended\" if a leader intended\n\
             answer \"No\" if no leader {mark}\n"
        )
    };
    let scenario = parsed(&question("").repeat(2)).unwrap();
    let marked = scenario.statements().filter_map(|(line, statement)| {
        matches!(statement, Statement::Answer { is_intended: true, .. }).then_some(line)
    });
    assert_eq!(Vec::from_iter(marked), [5, 9]);
    assert_eq!(
        parsed(&question("intended")).unwrap_err().to_string(),
        "line 6, column 1: a question has one intended answer, and line 5 has it already"
    );
}

#[test]
fn an_action_on_several_servers_is_one_action_on_each() {
    let statements = |lines: &str| -> Vec<Statement> {
        parsed(lines).unwrap().statements().map(|(_, statement)| statement.clone()).collect()
    };
    for verb in ["crash", "restart", "pause", "fill disk", "cancel repair"] {
        let one_by_one = statements(&format!("{verb} S3\n{verb} S1\n{verb} S2"));
        for servers in ["S3 S1 S2", "S3,S1,S2", "S3, S1, and S2", "s3 , s1 and s2"] {
            assert_eq!(statements(&format!("{verb} {servers}")), one_by_one, "{verb} {servers}");
        }
    }
    assert_eq!(parsed("crash S1 S1").unwrap_err().message, "S1 is named twice");
}

#[test]
fn every_number_can_be_compared() {
    let set_up =
        "Alice: transfer Bob 10\nrun until quiet\nAlice: balance\nrun until quiet\ncrash S3";
    let (_, simulation) = play_exactly(&parsed(set_up).unwrap()).unwrap();
    let holds = |text: &str| {
        let scenario = parsed(&format!("expect {text}")).unwrap();
        let Some((_, Statement::Expect(condition))) = scenario.statements().last() else {
            panic!("{text}")
        };
        condition.holds(simulation.world(), &Past::default())
    };
    for (name, actual) in [
        ("S1 term", 1),
        ("S1 commits", 2),
        ("S2 has", 2),
        ("S2 log", 2),
        ("Alice", 90),
        ("S2 Bob", 110),
        ("total", 300),
        ("Alice #2 balance", 90),
    ] {
        for bound in [actual - 1, actual, actual + 1] {
            for (operator, expected) in [
                ("<", actual < bound),
                ("<=", actual <= bound),
                (">", actual > bound),
                (">=", actual >= bound),
                ("=", actual == bound),
                ("==", actual == bound),
                ("!=", actual != bound),
            ] {
                for space in ["", " "] {
                    let text = format!("{name}{space}{operator}{space}{bound}");
                    assert_eq!(holds(&text), expected, "{text}");
                }
            }
        }
    }
    assert!(!holds("S3 term < 9") && !holds("S3 term != 9"), "S3 is down");
    assert!(!holds("S3 Alice 90") && !holds("S3 Alice != 9"), "S3 is down");
}

#[test]
fn a_form_that_does_not_parse_gets_one_that_does() {
    for (line, advice) in [
        ("wait 2s", "no statement begins with 'wait'. Write 'run 2s'"),
        ("run 2 seconds", "Write 'run 2s'"),
        ("run for 2s", "Write 'run 2s'"),
        ("Crash S1", "Write 'crash S1'"),
        ("kill S1", "Write 'crash S1'"),
        ("crash the leader", "naming each server"),
        ("kill leader", "'crash leader'"),
        ("leader crash", "'crash leader'"),
        ("remove leader", "Write 'members S1-S2-S4'"),
        ("balance Alice", "Write 'Alice: balance'"),
        ("printBalance(1)", "Write 'Alice: balance'"),
        ("check balance", "'Alice: balance'"),
        ("moneyTransfer(1,2,10)", "Write 'Alice: transfer Bob 4'"),
        ("A: transfer B 4", "Write 'Alice: transfer Bob 4'"),
        ("(A, B, 4)", "Write 'Alice: transfer Bob 4'"),
        ("0 1 23", "Write 'Alice: transfer Bob 4'"),
        ("failLink(1,2)", "Write 'cut S1 -> S2'"),
        ("fail_process 1", "Write 'crash S1'"),
        ("  puase S1", "Write 'pause S1'"),
        ("expct S1 leads", "Write 'expect S1 leads'"),
        ("expect Alice 90 on S3", "'S3 Alice 90'"),
        ("explode", ANY_STATEMENT),
        ("???", ANY_STATEMENT),
        ("crash S1-S3", "'crash S1 S2'"),
        ("restart all", "'restart S1 S2'"),
        ("S1 crashes", "the action first"),
        ("isolate S1 S2", "'partition S1 S2 | S3 S4 S5'"),
        ("partition S1, S2 | S3", "'partition S1 S2 | S3 S4 S5'"),
        ("heal S1", "'heal' for all links"),
        ("cut S1 S2", "'cut S1 -> S2'"),
        ("Bob pays Alice 10", "'Alice: transfer Bob 4'"),
        ("Alice: transfer 10 to Bob", "'Alice: transfer Bob 4'"),
        ("question \"Who?\"", "'predict \"Who leads?\"'"),
        ("answer \"A\" if a leader correct", "if S1 leads intended'"),
        ("answer \"A\" intended if a leader", "if S1 leads intended'"),
        ("expect S1 is leader", "'S1 leads'"),
        ("run until leader", "'a leader'"),
        ("expect S1 up && S2 up", "and S2 up"),
        ("expect (S1 up)", "without brackets"),
        ("expect Alice has 90", "'Alice 90'"),
        ("expect term > 1", "'S4 term > 1 and S5 term > 1'"),
        ("expect S2 and S3 down", "in each condition"),
        ("expect S2 term > S1 term", "a server and a number"),
        ("expect S1 mined > 2", "'S1 log > 3'"),
        ("crash S1 // the leader", "a comment as #"),
        ("crash S1# the leader", "a space on each side"),
        ("cluster servers = 3", "without spaces"),
        ("cluster off=pre-vote, check-quorum", "without spaces"),
    ] {
        let message = parsed(line).expect_err(line).message;
        assert!(message.contains(advice), "{line}: {message}");
    }
}

#[test]
fn every_example_in_the_advice_parses() {
    for (table, before) in [
        (BY_FIRST_WORD, ""),
        (BY_ANY_WORD, ""),
        (&[("", ANY_STATEMENT)], ""),
        (BY_WORD_IN_CONDITION, "expect "),
    ] {
        let examples = table.iter().flat_map(|(_, advice)| advice.split('\'').skip(1).step_by(2));
        for example in examples {
            let line = format!("{before}{example}");
            if view::show(1, &line).unwrap().is_none() {
                assert_eq!(statement::statements(1, &line).err(), None, "{line}");
            }
        }
    }
}

#[test]
fn every_action_in_capitals_gets_its_own_example() {
    let (_, actions) = raftbank_sim::action::parse::AN_ACTION.split_once(": ").unwrap();
    for action in actions.split(", ").take_while(|action| !action.starts_with("or ")) {
        let message = parsed(&action.to_uppercase()).unwrap_err().message;
        let example = format!("'{}", action.replace("unite", "heal"));
        assert!(message.contains(&example), "{message}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: effort(32, 256), ..ProptestConfig::default() })]

    #[test]
    fn a_line_that_is_no_statement_gets_a_short_example(line in "[A-Z(é|][ -9A-zé“]{0,200}") {
        let message = statement::statements(1, &line).unwrap_err().message;
        let has_example = message.contains(". Write ") || message.contains(ANY_STATEMENT);
        prop_assert!(has_example && message.chars().count() < 250, "{message}");
    }

    #[test]
    fn a_line_gives_an_error_within_it_or_a_condition_that_round_trips(
        line in "(expect|crash|é) (S1|Alice|total|not|é|\\()( ?(term|log|Bob|leader|#1 balance|S2|and|,|é))? ?[<>=!]{0,3} ?[0-9]{0,21}( or quiet)?",
    ) {
        match statement::statements(1, &line).as_deref() {
            Ok([Statement::Expect(condition)]) => {
                let again = statement::statements(1, &format!("expect {condition}"));
                prop_assert_eq!(again, Ok(vec![Statement::Expect(condition.clone())]));
            }
            Ok(_) => {}
            Err(error) => prop_assert!(error.column <= line.chars().count() + 1),
        }
    }
}
