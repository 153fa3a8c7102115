//! Tests for grading submitted solutions, both honest and altered.

use super::*;
use crate::library::{self, Chapter};
use crate::{Difference, Scenario, parse_action, prepare_exactly};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use test_effort::effort;

const CHALLENGE: &str = "# A claim.\ntitle \"Depose\"\ncluster servers=3 leader=S1\nrun 100ms\n\
    goal \"Depose S1.\" reach not S1 leads within 3s\nforbid crash S1\nforbid more than 1 pause\n\
    solution\nisolate S1\nrun 3s\n";

fn playback(text: &str) -> Playback {
    prepare_exactly(&Scenario::parse(text).unwrap()).unwrap()
}

fn grade(playback: &Playback, submission: &Submission) -> Result<Grade, SubmissionError> {
    let mut grading = Grading::new(playback, &Submission::from_json(&submission.to_json())?)?;
    loop {
        if let Some(grade) = grading.advance(100)? {
            return Ok(grade);
        }
    }
}

/// Builds a submission that takes all these actions as soon as the challenge starts.
fn at_once(playback: &Playback, actions: &[&str]) -> Submission {
    let from = playback.challenge.as_ref().unwrap().from;
    let stamp = |text: &&str| Stamped {
        at: from.at,
        after_steps: from.steps,
        action: parse_action(text).unwrap(),
    };
    Submission::new(actions.iter().map(stamp).collect())
}

#[test]
fn every_solution_of_the_course_passes_and_no_empty_one_does() {
    // That challenge has several rounds, and no solution to submit.
    let graded = Chapter::Challenges.lessons().filter(|entry| entry.name != library::LOSE_MONEY);
    for entry in graded {
        let playback = playback(entry.text());
        let from = playback.challenge.as_ref().unwrap().from;
        let solution = Submission::new(playback.run.actions[from.actions..].to_vec());
        let solved = grade(&playback, &solution).unwrap();
        assert!(solved.result.is_ok(), "{}: {:?}", entry.name, solved.result);
        let idle = grade(&playback, &Submission::new(Vec::new())).unwrap();
        assert!(idle.result.unwrap_err().starts_with("Time's up. "), "{}", entry.name);
    }
}

#[test]
fn a_solution_that_breaks_a_rule_or_misses_the_goal_says_why() {
    let playback = playback(CHALLENGE);
    for (actions, why) in [
        (&["crash S1"][..], "'crash S1' isn't allowed here."),
        (&["pause S2", "pause S3"], "'pause S3' is one too many: at most 1 here."),
        (&["chaos hostile"], "'chaos hostile' isn't allowed here."),
        (&["isolate S2"], "Time's up. S1 still leads."),
        (&["isolate S7"], "'isolate S7' is not possible: "),
        // The goal is reached before the forbidden action comes.
        (&["crash S2", "stop S1", "fill disk S1", "crash S1"], "'crash S1' isn't allowed here."),
    ] {
        let message = grade(&playback, &at_once(&playback, actions)).unwrap().result.unwrap_err();
        assert!(message.starts_with(why), "{actions:?}: {message}");
    }
}

#[test]
fn actions_cannot_be_moved_before_the_challenge_or_between_its_steps() {
    let playback = playback(CHALLENGE);
    let mut early = at_once(&playback, &["isolate S1"]);
    early.actions[0].after_steps -= 1;
    assert_eq!(grade(&playback, &early).unwrap_err(), SubmissionError::Stamps);
    let mut shifted = at_once(&playback, &["isolate S1"]);
    shifted.actions[0].after_steps += 50;
    assert!(grade(&playback, &shifted).unwrap().result.unwrap_err().contains("do not fit"));
}

#[test]
fn a_submission_cannot_contain_settings_or_a_verdict() {
    for extra in ["config", "solved"] {
        let text = format!(r#"{{"version":1,"actions":[],"{extra}":true}}"#);
        let error = Submission::from_json(&text).unwrap_err().to_string();
        assert!(error.contains(&format!("unknown field `{extra}`")), "{error}");
    }
    assert_eq!(Submission::from_json(r#"{"version":2}"#), Err(SubmissionError::Version(2)));
    let lesson = playback("# A claim.\ncluster servers=3\nrun 1ms");
    let error = grade(&lesson, &Submission::new(Vec::new())).unwrap_err();
    assert_eq!(error, SubmissionError::NoChallenge);
}

#[test]
fn an_altered_challenge_is_distinguished_from_its_original() {
    let original = Scenario::parse(CHALLENGE).unwrap();
    for (from, into, difference) in [
        ("Depose S1.", "Other words.", None),
        ("isolate S1", "pause S2", None),
        ("servers=3", "servers=3 off=pre-vote", Some(Difference::Settings)),
        ("run 100ms", "crash S2", Some(Difference::Start)),
        ("reach not S1 leads", "reach S2 down", Some(Difference::Goal)),
        ("within 3s", "within 9s", Some(Difference::Goal)),
        ("forbid crash S1\n", "", Some(Difference::Forbidden)),
    ] {
        let altered = Scenario::parse(&CHALLENGE.replace(from, into)).unwrap();
        assert_eq!(altered.difference_from(&original), difference, "{into}");
        assert_ne!(altered.fingerprint(), original.fingerprint());
    }
    let indented = Scenario::parse(&CHALLENGE.replace('\n', "\r\n\r\n  ")).unwrap();
    assert_eq!(indented.fingerprint(), original.fingerprint());

    let entry = library::find("two_cables").unwrap();
    let namesake = CHALLENGE.replace("\"Depose\"", &format!("\"{}\"", entry.title.to_uppercase()));
    assert_eq!(Scenario::parse(&namesake).unwrap().namesake(), Some(entry));
    assert_eq!(original.namesake(), None);
}

#[test]
fn a_missed_goal_names_the_obstacle() {
    let cluster = "# A claim.\ncluster servers=3 leader=S1\n";
    let drop = "goal \"A.\" reach S1 dropped 2 within 4s\nsolution\nisolate S1\n\
                Alice: transfer Bob 1 via S1\nrun 2s\nheal\nrun 2s";
    let pay = "crash S2\ncrash S3\nAlice: transfer Bob 1\n\
               goal \"A.\" reach Alice #1 committed within 4s\nsolution\nrestart S2\nrun 4s";
    let either = "goal \"A.\" reach S3 leads or S2 term > 1 within 4s\nsolution\ncrash S1\nrun 4s";
    for (task, actions, why) in [
        (drop, &["Alice: transfer Bob 1"][..], "S1 leads, but all its blocks are committed"),
        (drop, &["isolate S1", "Alice: transfer Bob 1 via S2"], "S1 has no block to drop"),
        (drop, &["isolate S1", "Alice: transfer Bob 1 via S1"], "only once it hears from S"),
        (drop, &["crash S1"], "S1 is down"),
        (pay, &[], "Alice is still waiting. There is no leader. No majority"),
        // A comparison has no parts that could hold, so it is no closer than the first alternative.
        (either, &[], "Only S1 leads."),
    ] {
        let playback = playback(&format!("{cluster}{task}"));
        let message = grade(&playback, &at_once(&playback, actions)).unwrap().result.unwrap_err();
        assert!(message.contains(why), "{actions:?}: {message}");
    }
}

#[test]
fn released_titles_and_claims_are_still_recognised() {
    let found = library::find("When is a payment final?").map(|entry| entry.name);
    assert_eq!(found, Some("when_is_a_payment_final"));
    let retitled = CHALLENGE.replace("A claim.", "A block that is not final can be dropped again.");
    assert_eq!(Scenario::parse(&retitled).unwrap().namesake(), library::find("take_a_block_back"));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort(32, 64), rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_submission_is_graded_or_refused(at: prop::sample::Index, patch in "[0-9]{0,19}|[ -~]") {
        let playback = playback(CHALLENGE);
        let mut text = at_once(&playback, &["pause S2", "isolate S1"]).to_json();
        let at = at.index(text.len());
        text.replace_range(at..=at, &patch);
        if let Ok(Ok(grade)) = Submission::from_json(&text).map(|damaged| grade(&playback, &damaged)) {
            let mut replay = grade.playback.run.replay().unwrap();
            while !replay.advance(1_000).unwrap() {}
            let leads = replay.simulation().world().leaders().any(|leader| leader.id().number() == 1);
            prop_assert!(grade.result.is_err() || !leads);
        }
    }
}
