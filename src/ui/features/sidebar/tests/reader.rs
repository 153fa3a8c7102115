//! Tests stepping through a lesson and attempting a challenge.

use crate::base::{Rule, Span};
use crate::scenario::{
    Difference, Grading, Moment, Scenario, Submission, library, parse_action, prepare_lesson,
};
use crate::sim::{Simulation, Stamped};
use crate::ui::features::sidebar::reader::{Course, Phase, Reader, Source};
use crate::ui::features::sidebar::{BetState, Tone, Voice, lesson};
use crate::ui::features::timeline::{SPEED_DEFAULT, SPEEDS};
use crate::ui::model::workspace::Tab;
use std::rc::Rc;

/// Longest real time that a step may play for, in milliseconds.
const STEP_MS: u64 = 4_000;

const LESSON: &str = "# A claim.\ntitle \"A name\"\n\
    cluster servers=3 seed=1 leader=S1 Alice=10 Bob=0\n\
    step \"One.\"\nspotlight S1 Alice\ncaption \"A few words.\"\nrun 60ms\nlater\nrun 100ms\n\
    step \"Two.\"\npredict \"Who leads?\"\nanswer \"S1\" if S1 leads\n\
    because \"S1 is down.\"\nanswer \"Others\" if not S1 leads\n\
    crash S1\nrun until a leader\n\
    know \"Others take over.\"\n";

const CHALLENGE: &str = "# A claim.\ncluster servers=3 seed=1 leader=S1 Alice=10 Bob=0\nrun 100ms\n\
    goal \"Depose S1.\" reach not S1 leads within 5s\nhint \"Alone.\"\nsuccess \"It was alone.\"\n\
    forbid crash S1\nforbid more than 2 cut\n\
    solution\nisolate S1\nrun 3s\n";

fn reader(text: &str) -> Reader {
    let scenario = Scenario::parse(text).expect("the scenario parses");
    Reader::new(
        Rc::new(prepare_lesson(&scenario).expect("the scenario plays")),
        Source::Text(scenario.fingerprint()),
        0,
    )
}

/// Replays the lesson up to a moment.
fn world_at(reader: &Reader, moment: Moment) -> Simulation {
    let mut replay = moment.part_of(&reader.playback().run).replay().expect("the run exists");
    while !replay.advance(1_000).expect("the replay advances") {}
    replay.into_simulation()
}

fn voice(reader: &Reader) -> Voice {
    let simulation = world_at(reader, reader.from());
    lesson::voice(reader, &simulation).expect("the lesson is open")
}

fn ways(voice: &Voice) -> Vec<&str> {
    voice.foot.ways.iter().map(|way| way.name.as_str()).collect()
}

#[test]
fn a_lesson_is_read_step_by_step() {
    let mut reader = reader(LESSON);
    let steps = reader.playback().steps.clone();
    let one = voice(&reader);
    assert_eq!((one.who.as_str(), one.says.as_str(), one.lit.len()), ("A name", "One.", 2));
    assert_eq!(ways(&one), ["Next"]);
    assert_eq!(reader.go_on(), Course::Play);
    assert_eq!(reader.stop(), Some(steps[0].stop));
    assert_eq!(reader.arrive(), Course::Rush, "what only prepares the next step is not watched");
    assert_eq!(reader.stop(), Some(steps[0].to));
    assert_eq!(reader.arrive(), Course::Stay, "the next sentence is read");

    let (_, bets) = voice(&reader).ask.expect("it asks");
    assert!(bets.iter().all(|bet| bet.state == BetState::Open), "nothing is given away");
    assert_eq!(ways(&voice(&reader)), ["Back", "Skip"]);
    assert_eq!(reader.answer(0), Course::Play, "an answer lets time pass");
    assert_eq!(reader.answer(1), Course::Stay);
    assert_eq!(reader.chosen(), Some(0), "the first answer stands");
    assert_eq!(voice(&reader).because, None, "it is not decided yet");
    assert_eq!(reader.arrive(), Course::Stay);
    let two = voice(&reader);
    assert_eq!(two.because, Some(("Not quite.", "S1 is down.".to_owned())));
    assert_eq!(two.ask.as_ref().expect("it asked").1[1].state, BetState::Right);
    assert_eq!(ways(&two), ["Back", "Next"]);

    assert_eq!(reader.go_on(), Course::Rush);
    assert_eq!((reader.arrive(), reader.is_done()), (Course::Stay, true));
    let end = voice(&reader);
    assert_eq!((end.tone, end.says.as_str()), (Tone::Done, "Others take over."));
    assert_eq!(ways(&end), ["Back", "Try it yourself"]);
    assert_eq!((reader.stop(), reader.go_on()), (None, Course::Stay), "there is no more");
}

#[test]
fn back_goes_to_the_beginning_of_the_step_and_then_to_the_one_before() {
    let mut reader = reader(LESSON);
    let steps = reader.playback().steps.clone();
    let simulation = world_at(&reader, reader.from());
    while reader.place() == 0 {
        let _ = (reader.go_on(), reader.arrive());
    }
    reader.answer(1);
    assert_eq!(reader.back(&simulation), Course::From(steps[1].from));
    assert_eq!((reader.chosen(), reader.phase()), (None, Phase::Reading), "it asks again");
    assert_eq!(reader.back(&simulation), Course::From(steps[0].from));
    assert_eq!(reader.back(&simulation), Course::From(steps[0].from), "there is no earlier step");
}

#[test]
fn next_and_back_cross_from_one_run_into_the_other() {
    let mut reader = reader(
        "# A claim.\ncluster servers=3 off=persistent-vote\nstep \"Off.\"\nshow chain\nrun 1s\n\
         cluster servers=3\nrun 200ms\nstep \"On.\"\nrun 1s\nknow \"Both.\"\n",
    );
    let runs = reader.prepared().runs().to_vec();
    let state =
        |it: &Reader| (voice(it).foot.steps, it.playback().run.config.rules.all_on(), it.view());
    assert_eq!(state(&reader), (Some((0, 2)), false, Some(Tab::Chain)));
    assert_eq!((reader.go_on(), reader.arrive()), (Course::Play, Course::Rush));
    assert_eq!(reader.arrive(), Course::From(runs[1].steps[0].from));
    assert_eq!(state(&reader), (Some((1, 2)), true, None));
    let simulation = world_at(&reader, reader.from());
    assert_eq!(reader.back(&simulation), Course::From(runs[0].steps[0].from));
    assert_eq!(state(&reader), (Some((0, 2)), false, Some(Tab::Chain)));
}

#[test]
fn the_end_offers_only_a_rule_that_the_lesson_never_showed() {
    let offer = |clusters: &[&str]| {
        let run = |off: &&str| format!("cluster servers=3 {off}\nstep \"A.\"\n");
        let text = format!("# A claim.\n{}", clusters.iter().map(run).collect::<String>());
        let end =
            Reader::new(reader(&text).prepared().clone(), Source::Text(String::new()), usize::MAX);
        voice(&end).rule.map(|(rule, _)| rule)
    };
    assert_eq!(offer(&["off=pre-vote"]), Some(Rule::PreVote));
    assert_eq!(offer(&["off=pre-vote,check-quorum"]), None);
    assert_eq!(offer(&["off=pre-vote,check-quorum,exactly-once"]), Some(Rule::ExactlyOnce));
    assert_eq!(offer(&["off=exactly-once", ""]), None);
    assert_eq!(offer(&["", "off=exactly-once"]), None);
}

#[test]
fn who_acts_leaves_the_lesson_until_he_goes_back() {
    let mut reader = reader(LESSON);
    let simulation = world_at(&reader, reader.from());
    reader.go_on();
    reader.act();
    assert_eq!((reader.stop(), reader.go_on()), (None, Course::Stay));
    assert!(lesson::voice(&reader, &simulation).is_none());
    assert_eq!(reader.back(&simulation), Course::From(reader.playback().steps[0].from));
    assert!(!reader.is_away());
}

#[test]
fn a_projector_shows_a_few_words() {
    let reader = reader(LESSON);
    let simulation = world_at(&reader, reader.from());
    let voice = lesson::caption(&reader, &simulation).expect("the lesson is open");
    assert_eq!((voice.says.as_str(), voice.lit.len(), ways(&voice).len()), ("A few words.", 2, 0));
}

fn run(reader: &mut Reader, simulation: &mut Simulation, span: Span) -> bool {
    let limit = simulation.world().now() + span;
    while simulation.step_by(limit) {
        if reader.look(simulation) {
            return true;
        }
    }
    simulation.set_clock(limit);
    reader.look(simulation)
}

/// Returns a player and a simulation at the start of the challenge.
fn challenged() -> (Reader, Simulation) {
    let mut reader = reader(CHALLENGE);
    let simulation = world_at(&reader, reader.from());
    assert_eq!(reader.script(reader.from()), [], "no actions are scripted");
    reader.begin_attempt(&simulation);
    (reader, simulation)
}

#[test]
fn a_challenge_lets_nobody_do_what_it_forbids() {
    let (mut reader, mut simulation) = challenged();
    let trial = reader.trial().expect("it is a challenge");
    assert!(!trial.allows(&parse_action("crash S1").unwrap()));
    assert!(trial.allows(&parse_action("crash S2").unwrap()));
    for cut in ["cut S1 -> S2", "cut S1 -> S3"] {
        assert!(reader.trial().unwrap().allows(&parse_action(cut).unwrap()));
        simulation.act(parse_action(cut).unwrap()).unwrap();
        reader.act();
        reader.look(&simulation);
    }
    assert!(!reader.is_away(), "a challenge expects actions");
    assert!(!reader.trial().unwrap().allows(&parse_action("cut S2 -> S1").unwrap()));
    let says = lesson::voice(&reader, &simulation).unwrap().note;
    assert_eq!(says, "You have no cuts left.");
}

#[test]
fn attempts_leave_a_sentence_and_success_says_why() {
    let (mut reader, mut simulation) = challenged();
    assert!(run(&mut reader, &mut simulation, Span::secs(6)), "its time is up");
    let says =
        |reader: &Reader, simulation: &Simulation| lesson::voice(reader, simulation).unwrap();
    assert_eq!(says(&reader, &simulation).tries, ["Time’s up. S1 still leads."]);
    assert_eq!(reader.restart(&simulation), Course::From(reader.from()));

    let mut simulation = world_at(&reader, reader.from());
    reader.begin_attempt(&simulation);
    assert_eq!(ways(&says(&reader, &simulation)), ["Give me a hint", "Start again"]);
    reader.hint();
    assert_eq!(says(&reader, &simulation).because, Some(("", "Alone.".to_owned())));
    for action in ["pause S3", "isolate S1"] {
        simulation.act(parse_action(action).unwrap()).unwrap();
        reader.act();
    }
    assert!(run(&mut reader, &mut simulation, Span::secs(3)));
    let won = says(&reader, &simulation);
    assert_eq!((won.tone, won.because), (Tone::Done, Some(("", "It was alone.".to_owned()))));
    assert_eq!(won.says, "You did it. It took you two moves.");
    let moves: Vec<String> = won.moves.unwrap().1.into_iter().map(|(_, what)| what).collect();
    assert_eq!(moves, ["S3 pauses", "S1 is cut off"]);
    assert_eq!(won.note, "There is a solution with only one move.");

    // Actions after the win are not part of the solution.
    simulation.act(parse_action("heal").unwrap()).unwrap();
    reader.look(&simulation);
    assert_eq!(reader.submission().unwrap().actions().len(), 2);
}

#[test]
fn only_the_courses_own_challenge_is_shown_as_solved() {
    let course = Source::Course(library::find("unseat_the_leader").unwrap());
    let altered = Source::Altered(Difference::Goal, "f00d".to_owned());
    let lesson = reader(CHALLENGE).prepared().clone();
    let from = lesson.challenge().unwrap().from;
    for (source, action, tone, says) in [
        (course.clone(), "isolate S1", Tone::Done, "This link solves the course’s challenge."),
        (course, "crash S1", Tone::Name, "This link does not solve the challenge."),
        (altered, "isolate S1", Tone::Name, "This is not the course’s challenge."),
        (
            Source::Text("f00d".to_owned()),
            "isolate S1",
            Tone::Name,
            "This link solves a challenge that is not in the course.",
        ),
    ] {
        let action = parse_action(action).unwrap();
        let submission =
            Submission::new(vec![Stamped { at: from.at, after_steps: from.steps, action }]);
        let mut grading = Grading::new(lesson.last_run(), &submission).unwrap();
        let grade = grading.advance(u64::MAX).unwrap().unwrap();
        let mut reader = Reader::new(lesson.clone(), source, 0).reviewing(submission, grade);
        let said = voice(&reader);
        assert_eq!((said.tone, said.says.as_str(), reader.is_done()), (tone, says, false));

        let simulation = world_at(&reader, from);
        assert_eq!(reader.back(&simulation), Course::From(from));
        assert_eq!((reader.script(from).len(), voice(&reader).says), (1, said.says));
        reader.restart(&simulation);
        assert_eq!((reader.script(from).len(), voice(&reader).says.as_str()), (0, "Depose S1."));
    }
}

#[test]
fn a_solution_can_be_watched() {
    let (mut reader, simulation) = challenged();
    let from = reader.from();
    assert_eq!(reader.solve(&simulation), Course::From(from));
    assert_eq!((reader.stop(), reader.script(from).len()), (Some(reader.playback().end), 1));
    assert_eq!(reader.go_on(), Course::Rush);
    assert_eq!((reader.arrive(), reader.go_on()), (Course::Stay, Course::Stay));
    assert_eq!(reader.restart(&simulation), Course::From(from));
    assert_eq!(reader.stop(), None, "the visitor is in control again");
}

/// The tour is for first-time visitors, who will not wait long.
#[test]
fn the_tour_takes_two_to_three_minutes() {
    const WORDS_A_MINUTE: f64 = 130.0;
    // Time to look at the diagram and decide.
    const SECONDS_A_STEP: f64 = 8.0;
    let tour = reader(library::find(library::TOUR).expect("it exists").text());
    let playback = tour.playback();
    let mut waited_ms = 0;
    for (place, step) in playback.steps.iter().enumerate() {
        let reader = Reader::new(tour.prepared().clone(), tour.source().clone(), place);
        assert!(reader.pace() >= SPEED_DEFAULT);
        let wait_ms = step.stop.at.since(step.from.at).0 / SPEEDS[reader.pace()].1;
        assert!(wait_ms <= STEP_MS, "{wait_ms} ms: {}", step.sentence);
        waited_ms += wait_ms;
    }
    let questions = playback.steps.iter().filter_map(|step| step.question.as_ref());
    let asked = questions.flat_map(|question| {
        let because = question.answers[question.right].because.as_deref();
        let answers = question.answers.iter().map(|answer| answer.text.as_str());
        answers.chain([question.text.as_str()]).chain(because)
    });
    let said = playback.steps.iter().map(|step| step.sentence.as_str());
    let said = said.chain(playback.know.as_deref()).chain(asked);
    let words: usize = said.map(|text| text.split_whitespace().count()).sum();
    let minutes = words as f64 / WORDS_A_MINUTE
        + playback.steps.len() as f64 * SECONDS_A_STEP / 60.0
        + waited_ms as f64 / 60_000.0;
    assert!((2.0..3.0).contains(&minutes), "{minutes} minutes");
}
