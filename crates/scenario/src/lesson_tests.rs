//! Tests for lesson steps, questions, goals and seed searches, and for their error messages.

use super::library::LIBRARY;
use super::*;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::Simulation;
use std::assert_matches;

const CLUSTER: &str = "cluster servers=3 seed=1 leader=S1 Alice=10 Bob=0";

fn parsed(lines: &str) -> Result<Scenario, ScenarioError> {
    Scenario::parse(&format!("# A claim.\n{lines}\n"))
}

fn prepared(lines: &str) -> Playback {
    prepare_exactly(&parsed(lines).unwrap_or_else(|error| panic!("{error}"))).unwrap()
}

fn error(lines: &str) -> String {
    match parsed(lines).and_then(|scenario| prepare_exactly(&scenario)) {
        Ok(_) => panic!("the scenario was accepted:\n{lines}"),
        Err(error) => error.to_string(),
    }
}

#[test]
fn statements_in_the_wrong_place_are_refused() {
    let cluster = "cluster servers=3";
    for (lines, expected) in [
        (
            format!("title \"A\"\ntitle \"B\"\n{cluster}"),
            "line 3, column 1: 'title' must come once",
        ),
        (format!("{cluster}\ntitle \"A\""), "line 3, column 1: 'title' must come once"),
        ("title \"A\"".to_owned(), "line 2, column 1: there is no cluster"),
        (
            format!("{cluster}\nrun 1s\nseek seed 1-2 where S1 leads within 1s"),
            "line 4, column 1: 'seek' must come once",
        ),
        (format!("{cluster}\npredict \"Who?\""), "line 3, column 1: 'predict' must come once"),
        (
            format!("{cluster}\nstep \"A.\"\nrun 1s\npredict \"Who?\""),
            "line 5, column 1: 'predict' must come once",
        ),
        (
            format!("{cluster}\nstep \"A.\"\nanswer \"S1\" if S1 leads"),
            "line 4, column 1: 'answer' must come directly after",
        ),
        (
            format!("{cluster}\nstep \"A.\"\npredict \"Who?\"\nanswer \"S1\" if S1 leads\nrun 1s"),
            "line 6, column 1: a question has at least two answers",
        ),
        (
            format!("{cluster}\nstep \"A.\"\npredict \"Who?\"\nanswer \"S1\" if S1 leads"),
            "line 4, column 1: a question has at least two answers",
        ),
        (format!("{cluster}\nlater"), "line 3, column 1: 'later' must come once in a step"),
        (format!("{cluster}\nspotlight S1"), "line 3, column 1: 'spotlight' must come directly"),
        (format!("{cluster}\nknow \"It.\""), "line 3, column 1: 'know' must come after"),
        (
            format!("{cluster}\nhint \"Try.\""),
            "line 3, column 1: 'hint' must come directly after 'goal'",
        ),
        (
            format!("{cluster}\nstep \"A.\"\nknow \"It.\"\nrun 1s"),
            "line 5, column 1: 'know' ends a lesson",
        ),
        (
            format!("{cluster}\nforbid crash"),
            "line 3, column 1: 'forbid' must come directly after 'goal'",
        ),
        (format!("{cluster}\nsolution"), "line 3, column 1: 'solution' must come directly"),
        (
            format!("{cluster}\ngoal \"Do it.\" reach S2 leads within 1s"),
            "line 3, column 1: a goal needs its solution",
        ),
        (
            format!("{cluster}\ngoal \"Do it.\" reach S2 leads within 1s\nrun 1s"),
            "line 4, column 1: a goal needs its solution",
        ),
        (
            format!(
                "{cluster}\ngoal \"Do it.\" reach S2 leads within 1s\nsolution\nstep \"More.\""
            ),
            "line 5, column 1: the goal is the last part",
        ),
    ] {
        let error = parsed(&lines).expect_err(&lines).to_string();
        assert!(error.starts_with(expected), "{lines}\n{error}");
    }
}

#[test]
fn errors_in_lesson_statements_give_the_column() {
    for (line, expected) in [
        ("step", "column 5: expected a sentence, in quotes, found the end of the line"),
        ("step \" \"", "column 6: expected a sentence, not empty text"),
        ("step \"A", "column 6: this quote is never closed"),
        ("spotlight", "column 10: expected servers and clients, such as S1 Alice, found the end"),
        ("know it", "column 6: expected the lesson's conclusion, in quotes, found 'it'"),
        ("predict who", "column 9: expected a question, in quotes, found 'who'"),
        ("answer \"S1\" S1 leads", "column 13: expected 'if', found 'S1'"),
        ("goal \"A\" reach S1 leads", "column 24: expected 'within', found the end of the line"),
        ("goal \"A\" reach S1 leads for 9s within 1s", "column 39: it cannot last 9s within 1s"),
        ("goal \"A\" S1 leads", "column 10: expected 'reach', found 'S1'"),
        (
            "forbid explode",
            "column 8: expected an action, or the words that it begins with, such as 'crash S1' or 'cut', found 'explode'",
        ),
        (
            "forbid more than cut",
            "column 18: expected the number of times allowed, in plain digits, found 'cut'",
        ),
        (
            "seek seed 9-1 where a leader within 1s",
            "column 11: expected a range of seeds such as 1-500, found '9-1'",
        ),
        ("seek seed 1-5000 where a leader within 1s", "column 11: at most 1000 seeds are tried"),
        ("seek seed 1-5 where a leader within 61s", "column 37: 61s is too long: at most 60s"),
        ("seek seed 1-5 a leader", "column 15: expected 'where', found 'a'"),
        ("run 2s in", "column 10: expected the number of steps, found the end of the line"),
        ("run 2s in 4", "column 12: expected 'steps', found the end of the line"),
        ("expect S1 leads and", "column 20: expected a condition"),
        ("expect S1 dropped", "column 18: expected an index"),
    ] {
        let error = parsed(line).expect_err(line).to_string();
        assert!(error.starts_with(&format!("line 2, {expected}")), "{line}: {error}");
    }
}

#[test]
fn and_binds_more_tightly_than_or() {
    let text = "expect S1 up and S2 up or not S3 up and S3 down or quiet";
    let scenario = parsed(&format!("cluster\n{text}")).unwrap();
    let Some((_, Statement::Expect(Condition::Any(any)))) = scenario.statements().nth(1) else {
        panic!("expected an 'or': {scenario:?}");
    };
    assert_eq!(any.len(), 3);
    assert_matches!(&any[0], Condition::All(all) if all.len() == 2);
    assert_matches!(&any[1], Condition::All(all) if matches!(all[0], Condition::Not(_)));
    assert_eq!(any[2], Condition::Quiet);
    assert_eq!(Condition::Any(any.clone()).to_string(), &text["expect ".len()..]);
}

#[test]
fn a_lesson_has_its_steps_and_right_answers() {
    let playback = prepared(&format!(
        "title \"A name\"\n{CLUSTER}\nstep \"One.\"\nrun 100ms\nstep \"Two.\"\n\
         predict \"Who leads?\"\nanswer \"S1\" if S1 leads\nanswer \"Others\" if not S1 leads\n\
         crash S1\nrun until a leader\nrun until all agree"
    ));
    assert_eq!((playback.title.as_str(), playback.claim.as_str()), ("A name", "A claim."));
    let [one, two] = &playback.steps[..] else { panic!("there are two steps") };
    assert_eq!((one.sentence.as_str(), one.question.as_ref()), ("One.", None));
    assert_eq!(one.to, two.from, "one step begins where the other ends");
    assert_eq!(one.to.at.since(one.from.at), Span::ms(100));
    assert_eq!((one.from.actions, two.to.actions), (1, 2), "the nudge, the crash");
    assert_eq!(two.to, playback.end);
    assert_eq!(two.question.as_ref().expect("the step has a question").right, 1);

    // Replaying the run up to a moment reproduces that moment.
    let replay = one.to.part_of(&playback.run).replay().unwrap();
    let world = replayed(replay);
    assert_eq!(Moment::of(&world), one.to);
    assert!(world.world().server(raftbank_bank::base::ServerId::new(1).unwrap()).is_some());
}

fn replayed(mut replay: raftbank_sim::sim::Replay) -> Simulation {
    while !replay.advance(1_000).unwrap() {}
    replay.into_simulation()
}

#[test]
fn a_step_keeps_its_spotlight_caption_and_explanations() {
    let playback = prepared(&format!(
        "{CLUSTER}\nstep \"S1 *leads*.\"\n  spotlight S1 Alice\n  caption \"S1.\"\n  \
         expect S1 leads\npredict \"Who leads?\"\nanswer \"S1\" if S1 leads\n  because \"Yes.\"\n\
         answer \"S2\" if S2 leads\nrun 100ms\nknow \"It leads.\"\ncheck"
    ));
    let [step] = &playback.steps[..] else { panic!("there is one step") };
    assert_eq!(step.spotlight.iter().map(ToString::to_string).collect::<Vec<_>>(), ["S1", "Alice"]);
    assert_eq!(step.caption.as_deref(), Some("S1."));
    let answers = &step.question.as_ref().expect("the step has a question").answers;
    assert_eq!(
        (answers[0].because.as_deref(), answers[1].because.as_deref()),
        (Some("Yes."), None)
    );
    assert_eq!(playback.know.as_deref(), Some("It leads."));
    let untrue = error(&format!("{CLUSTER}\nstep \"S2 leads.\"\nexpect S2 leads"));
    assert!(untrue.starts_with("line 4, column 1: 'S2 leads' does not hold"), "{untrue}");
    let unknown_server = error(&format!("{CLUSTER}\nstep \"One.\"\nspotlight S7"));
    assert_eq!(unknown_server, "line 4, column 1: there is no S7 in this cluster");
}

#[test]
fn a_step_has_one_reason_and_points_with_words_that_it_has() {
    let step = format!("{CLUSTER}\nlabel S2 \"(a)\"\nstep \"S1 leads.\"");
    let playback = prepared(&format!(
        "{step}\npoint \"votes\" at S2\nbecause \"It got two *votes*.\"\npredict \"Who?\"\n\
         answer \"S1\" if S1 leads\nbecause \"Yes.\"\nanswer \"S2\" if S2 leads\nrun 100ms"
    ));
    let (played, second) = (&playback.steps[0], "S2".parse().unwrap());
    assert_eq!(played.text(), "S1 leads. It got two *votes*.");
    assert_eq!(played.pointer, Some(crate::Pointer::new("votes", crate::Target::Server(second))));
    assert_eq!((playback.labels[&second].as_str(), playback.longest_log.0), ("(a)", 1));
    for (lines, complaint) in [
        ("point \"lead\" at S1", "line 5, column 1: neither the step's sentence nor its reason"),
        ("point \"S1\" at S7 log", "line 5, column 1: there is no S7"),
        ("point \"S1\" at the leader", "line 5, column 15: expected a thing in the picture"),
        ("point \"S1\" at S1\npoint \"S1\" at S1", "line 6, column 1: 'point' must come once"),
        ("because \"A.\"\nbecause \"B.\"", "line 6, column 1: 'because' must come once"),
        ("run 1s\nbecause \"A.\"", "line 6, column 1: 'because' must come once"),
        ("label S1 \"a\"", "line 5, column 1: 'label' must come after 'cluster'"),
        ("label S1 \"the top\"", "line 5, column 10: a label has at most 4 characters"),
    ] {
        let found = error(&format!("{step}\n{lines}"));
        assert!(found.starts_with(complaint), "{lines}: {found}");
    }
}

#[test]
fn a_step_ends_with_its_last_wait_or_with_later() {
    let question = "predict \"Is it up?\"\nanswer \"Yes\" if S1 up\nanswer \"No\" if S1 down";
    let steps = |rest: &str| {
        prepared(&format!("{CLUSTER}\nstep \"One.\"\n{question}\n{rest}\nstep \"Two.\"")).steps
    };
    let right = |steps: &[Step]| steps[0].question.as_ref().expect("the step has a question").right;

    let after = steps("run 100ms\ncrash S1");
    assert_eq!(right(&after), 0, "the crash belongs to the next sentence");
    assert_eq!(after[0].stop.actions + 1, after[0].to.actions);
    assert_eq!(after[0].to, after[1].from);

    assert_eq!(right(&steps("run 100ms\ncrash S1\nrun 100ms")), 1);
    assert_eq!(right(&steps("crash S1")), 1, "there is nothing else to ask about");

    let later = steps("run 100ms\nlater\ncrash S1\nrun 500ms");
    assert_eq!(right(&later), 0);
    assert_eq!(later[0].to.at.since(later[0].stop.at), Span::ms(500));
}

#[test]
fn a_scenario_without_steps_is_shown_as_one() {
    let playback = prepared(&format!("{CLUSTER}\ncrash S1\nrun 1s"));
    let [step] = &playback.steps[..] else { panic!("there is one step") };
    assert_eq!((step.sentence.as_str(), step.to), ("A claim.", playback.end));
    assert_eq!(playback.title, "A claim.");
    assert!(step.from.at > Time::ZERO, "the leader has been elected before");
}

#[test]
fn exactly_one_answer_must_be_right() {
    let ask = |answers: &str| {
        format!("{CLUSTER}\nstep \"One.\"\npredict \"Who?\"\n{answers}\nrun 100ms\nstep \"Two.\"")
    };
    let none = error(&ask("answer \"S2\" if S2 leads\nanswer \"S3\" if S3 leads"));
    let expected = "line 4, column 1: one answer must be right at the end of the step; none is; S1 leads in term 1";
    assert!(none.starts_with(expected), "{none}");
    let both = error(&ask("answer \"S1\" if S1 leads\nanswer \"Up\" if S1 up"));
    assert!(both.contains("'S1' and 'Up' are right"), "{both}");
    let unknown_server = error(&ask("answer \"S1\" if S1 leads\nanswer \"S7\" if S7 leads"));
    assert!(
        unknown_server.contains("line 6, column 1: there is no S7 in this cluster"),
        "{unknown_server}"
    );
}

#[test]
fn a_solution_must_reach_its_goal_without_forbidden_actions() {
    let goal =
        |rest: &str| format!("{CLUSTER}\ngoal \"Depose S1.\" reach not S1 leads within 5s\n{rest}");
    let met =
        prepared(&goal("forbid crash S1\nforbid more than 4 cut\nsolution\nisolate S1\nrun 3s"));
    let challenge = met.challenge.as_ref().expect("there is a goal");
    assert_eq!(challenge.goal.forbidden.len(), 2);
    assert_eq!(challenge.actions, 1);
    let world = replayed(challenge.from.part_of(&met.run).replay().unwrap());
    let attempt = Attempt::begin(challenge.goal.clone(), world.world());
    let allows = |action: &str| attempt.allows(&parse_action(action).unwrap());
    assert!(allows("cut S1 -> S2") && allows("crash S2") && !allows("crash S1"));
    assert!(met.steps.is_empty(), "a challenge has no implicit step");
    assert_eq!(met.run.actions.len(), challenge.from.actions + 1);

    for (rest, why) in [
        ("solution\nrun 3s", "'not S1 leads' has not come true."),
        ("solution\nrun 6s", "Time's up. S1 still leads."),
        ("forbid crash S1\nsolution\ncrash S1\nrun 1s", "'crash S1' isn't allowed here."),
        ("forbid crash\nsolution\ncrash S1\nrun 1s", "'crash S1' isn't allowed here."),
        (
            "forbid more than 1 cut\nsolution\ncut S1 -> S2\ncut S1 -> S3",
            "'cut S1 -> S3' is one too many: at most 1 here.",
        ),
    ] {
        let error = error(&goal(rest));
        let expected = format!("line 3, column 1: the solution does not reach the goal: {why}");
        assert_eq!(error, expected, "{rest}");
    }
    let done = error(&format!("{CLUSTER}\ngoal \"A.\" reach S1 leads within 5s\nsolution\nrun 1s"));
    assert_eq!(done, "line 4, column 1: 'S1 leads' already holds before any action");
}

#[test]
fn a_goal_can_require_that_a_condition_lasts() {
    let goal = "goal \"Nobody leads for 2 s.\" reach no leader for 2s within 9s\nsolution\n";
    let partition = "partition S1 | S2 | S3\nrun until no leader\n";
    prepared(&format!("{CLUSTER}\n{goal}{partition}run 2s"));
    for rest in ["run 1999ms", "run 1s\nheal\nrun until a leader\nrun 100ms"] {
        let error = error(&format!("{CLUSTER}\n{goal}{partition}{rest}"));
        assert!(error.contains("'no leader' has not come true"), "{error}");
    }
    let late = error(&format!("{CLUSTER}\n{goal}run 8s\n{partition}run 5s"));
    assert!(late.contains("Time's up. It has to last for 2s."), "{late}");
}

#[test]
fn forbid_matches_whole_words_only() {
    let forbidden = |words: &str| Forbidden { words: words.to_owned(), at_most: 0 };
    let covers =
        |words: &str, action: &str| forbidden(words).covers(&parse_action(action).unwrap());
    assert!(covers("crash", "crash S1"));
    assert!(covers("crash S1", "crash S1"));
    assert!(!covers("crash S1", "crash S2"));
    assert!(!covers("cut S", "cut S1 -> S2"));
    assert!(covers("Alice: transfer", "Alice: transfer Bob 4"));
    assert!(!covers("Alice: transfer", "Alice: balance"));
}

#[test]
fn the_seed_that_was_found_gives_the_same_run() {
    let condition = "S3 leads";
    let sought = prepared(&format!(
        "cluster servers=3\nseek seed 1-50 where {condition} within 2s\nrun until {condition} within 2s"
    ));
    let seed = sought.run.seed;
    assert!(seed > 1, "the search must skip at least one seed");
    let plain =
        prepared(&format!("cluster servers=3 seed={seed}\nrun until {condition} within 2s"));
    assert_eq!(plain.run, sought.run);
    // No earlier seed fits.
    for seed in 1..seed {
        error(&format!("cluster servers=3 seed={seed}\nrun until {condition} within 2s"));
    }
    let none = error("cluster servers=3\nseek seed 1-20 where S1 down within 1s");
    assert_eq!(none, "line 3, column 1: no seed from 1 to 20 makes 'S1 down' hold within 1s");
}

#[test]
fn run_with_a_step_count_fails_if_the_count_differs() {
    let few = error(&format!("{CLUSTER}\nrun 1ms in 900 steps"));
    assert!(few.contains("simulation steps happen within 1ms, not 900"), "{few}");
    let many = error(&format!("{CLUSTER}\nrun 1s in 1 steps"));
    assert!(many.contains("more than 1 simulation steps happen within 1s"), "{many}");
}

#[test]
fn a_block_that_was_dropped_is_remembered() {
    let lines = "isolate S1\nAlice: transfer Bob 4 via S1\nrun until S1 mined 2\n\
                 run until S2 commits 2 or S3 commits 2\nexpect not S1 dropped 2\nheal\n\
                 run until S1 dropped 2 within 5s\ncrash S1\nexpect S1 dropped 2\n\
                 expect not S1 dropped 1";
    prepared(&format!("{CLUSTER}\n{lines}"));
}

#[test]
fn the_steps_of_a_scenario_can_be_limited() {
    let long = parsed(&format!("{CLUSTER}\nrun 10s\nrun 10s")).unwrap();
    let steps = prepare_exactly(&long).unwrap().run.steps;
    assert!(prepare_within(&long, steps + 1).is_ok());
    let error = prepare_within(&long, steps / 2).unwrap_err().to_string();
    assert!(error.contains("more steps"), "{error}");
    // Failed seeds count too.
    let seeks = "cluster servers=3\nseek seed 1-1000 where S1 leads and S2 leads within 10s";
    let error = prepare_within(&parsed(seeks).unwrap(), steps).unwrap_err().to_string();
    assert!(error.contains("more steps"), "{error}");
}

/// Prepares a scenario in slices of this many steps.
fn prepared_in(slice: u64, scenario: &Scenario, limit: u64) -> Result<Playback, ScenarioError> {
    let mut preparation = Preparation::new(scenario.clone(), limit);
    let mut before = 0.0;
    while !preparation.advance(slice)? {
        let progress = preparation.progress();
        assert!((before..=1.0).contains(&progress), "{before}, then {progress}");
        before = progress;
    }
    Ok(preparation.into_playback())
}

#[test]
fn the_slice_size_does_not_change_a_playback() {
    for (entry, slice) in LIBRARY.iter().zip([1, 2, 50, 997].into_iter().cycle()) {
        let scenario = Scenario::parse(entry.text()).unwrap();
        let (whole, parts) = (prepare_exactly(&scenario), prepared_in(slice, &scenario, u64::MAX));
        assert!(parts.is_ok(), "{}: {parts:?}", entry.name);
        assert_eq!(format!("{whole:?}"), format!("{parts:?}"), "{}", entry.name);
    }
}

#[test]
fn the_slice_size_does_not_change_errors() {
    for (lines, limit) in [
        ("cluster servers=3\nrun until S1 leads and S2 leads within 3s", u64::MAX),
        ("cluster servers=3\nrun 1s\nrun 2s in 3 steps", u64::MAX),
        ("cluster servers=3\nrun 1ms in 30 steps", u64::MAX),
        ("cluster servers=3 leader=S2\nrun 2s\ncrash S2\ncrash S2", u64::MAX),
        ("cluster servers=3\nseek seed 1-9 where S1 leads and S2 leads within 2s", u64::MAX),
        ("cluster servers=3 leader=S1\nseek seed 1-99 where S9 leads within 2s", u64::MAX),
        ("cluster servers=3 leader=S1\nrun 2s\nrun 60s", 500),
        ("cluster servers=3\nseek seed 1-1000 where S1 leads and S2 leads within 10s", 2_000),
    ] {
        let scenario = parsed(lines).unwrap();
        let whole = prepare_within(&scenario, limit).expect_err(lines);
        for slice in [1, 7, 400] {
            let parts = prepared_in(slice, &scenario, limit).expect_err(lines);
            assert_eq!(whole, parts, "{lines}");
        }
    }
}
