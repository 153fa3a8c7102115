//! Tests stepping through a lesson and attempting a challenge.

use super::page::{ChallengePage, LessonPage, StepPage, SummaryPage};
use crate::features::lesson::narration;
use crate::features::lesson::player::{LessonPlayer, Phase, PlaybackRequest, Source};
use crate::model::sidebar::{AnswerState, AnswerVerdict, Footer, Tone};
use crate::testing::end_of;
use raftbank_bank::base::{Rule, Span};
use raftbank_scenario::View;
use raftbank_scenario::{
    Difference, Grading, Moment, Scenario, Submission, library, parse_action,
    prepare_lesson_exactly,
};
use raftbank_sim::sim::{Simulation, Stamped};
use std::rc::Rc;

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

fn open(text: &str) -> LessonPlayer {
    let scenario = Scenario::parse(text).expect("the scenario parses");
    let lesson = Rc::new(prepare_lesson_exactly(&scenario).expect("the scenario plays"));
    LessonPlayer::new(lesson, Source::Text(scenario.fingerprint()), 0)
}

/// Replays the lesson up to a moment.
fn world_at(player: &LessonPlayer, moment: Moment) -> Simulation {
    end_of(moment.part_of(&player.playback().run))
}

fn narration(player: &LessonPlayer) -> LessonPage {
    let simulation = world_at(player, player.from());
    narration::narration(player, &simulation).expect("the lesson is open")
}

fn buttons(footer: &Footer) -> Vec<&str> {
    footer.buttons.iter().map(|button| button.name.as_str()).collect()
}

#[test]
fn a_lesson_is_read_step_by_step() {
    let mut player = open(LESSON);
    let steps = player.playback().steps.clone();
    let one = narration(&player).into_step();
    assert_eq!(
        (one.title.text.as_str(), one.explanation.headline.as_str(), one.spotlight.len()),
        ("A name", "One.", 2)
    );
    assert_eq!(buttons(&one.footer), ["Next"]);
    assert_eq!(player.proceed(), PlaybackRequest::Play);
    assert_eq!(player.stop(), Some(steps[0].stop));
    assert_eq!(
        player.on_stop_reached(),
        PlaybackRequest::Rush,
        "what only prepares the next step is not watched"
    );
    assert_eq!(player.stop(), Some(steps[0].to));
    assert_eq!(player.on_stop_reached(), PlaybackRequest::Stay, "the next sentence is read");

    let (_, options) = narration(&player).into_step().question.expect("it asks");
    assert!(
        options.iter().all(|option| option.state == AnswerState::Open),
        "nothing is given away"
    );
    assert_eq!(buttons(&narration(&player).into_step().footer), ["Back", "Next"]);
    assert_eq!(player.answer(0), PlaybackRequest::Play, "an answer lets time pass");
    assert_eq!(player.answer(1), PlaybackRequest::Stay);
    assert_eq!(player.chosen(), Some(0), "the first answer stands");
    assert_eq!(narration(&player).into_step().verdict, None, "it is not decided yet");
    assert_eq!(player.on_stop_reached(), PlaybackRequest::Stay);
    let two = narration(&player).into_step();
    assert_eq!(two.verdict, Some((Some(AnswerVerdict::Wrong), "S1 is down.".to_owned())));
    assert_eq!(two.question.as_ref().expect("it asked").1[1].state, AnswerState::Right);
    assert_eq!(buttons(&two.footer), ["Back", "Next"]);

    assert_eq!(player.proceed(), PlaybackRequest::Rush);
    assert_eq!((player.on_stop_reached(), player.is_done()), (PlaybackRequest::Stay, true));
    let end = narration(&player).into_summary();
    assert_eq!((end.title.tone, end.headline.as_str()), (Tone::Done, "Others take over."));
    assert_eq!(buttons(&end.footer), ["Back", "Try it yourself"]);
    assert_eq!(
        (player.stop(), player.proceed()),
        (None, PlaybackRequest::Stay),
        "there is no more"
    );
}

#[test]
fn back_goes_to_the_beginning_of_the_step_and_then_to_the_one_before() {
    let mut player = open(LESSON);
    let steps = player.playback().steps.clone();
    let simulation = world_at(&player, player.from());
    while player.step_index() == 0 {
        let _ = (player.proceed(), player.on_stop_reached());
    }
    player.answer(1);
    assert_eq!(player.back(&simulation), PlaybackRequest::From(steps[1].from));
    assert_eq!((player.chosen(), player.phase()), (None, Phase::Reading), "it asks again");
    assert_eq!(player.back(&simulation), PlaybackRequest::From(steps[0].from));
    assert_eq!(
        player.back(&simulation),
        PlaybackRequest::From(steps[0].from),
        "there is no earlier step"
    );
}

#[test]
fn next_and_back_cross_from_one_run_into_the_other() {
    let mut player = open(
        "# A claim.\ncluster servers=3 off=persistent-vote\nstep \"Off.\"\nshow chain\nrun 1s\n\
         cluster servers=3\nrun 200ms\nstep \"On.\"\nrun 1s\nknow \"Both.\"\n",
    );
    let runs = player.prepared().runs().to_vec();
    let state = |player: &LessonPlayer| {
        (
            narration(player).into_step().footer.steps,
            player.playback().run.config.rules.all_on(),
            player.step_view(),
        )
    };
    assert_eq!(state(&player), (Some((0, 2)), false, Some(View::Chain)));
    assert_eq!(
        (player.proceed(), player.on_stop_reached()),
        (PlaybackRequest::Play, PlaybackRequest::Rush)
    );
    assert_eq!(player.on_stop_reached(), PlaybackRequest::From(runs[1].steps[0].from));
    assert_eq!(state(&player), (Some((1, 2)), true, None));
    let simulation = world_at(&player, player.from());
    assert_eq!(player.back(&simulation), PlaybackRequest::From(runs[0].steps[0].from));
    assert_eq!(state(&player), (Some((0, 2)), false, Some(View::Chain)));
}

#[test]
fn the_end_offers_only_a_rule_that_the_lesson_never_showed() {
    let offer = |clusters: &[&str]| {
        let run = |off: &&str| format!("cluster servers=3 {off}\nstep \"A.\"\n");
        let text = format!("# A claim.\n{}", clusters.iter().map(run).collect::<String>());
        let prepared = open(&text).prepared().clone();
        let end = LessonPlayer::new(prepared, Source::Text(String::new()), usize::MAX);
        narration(&end).into_summary().rule.map(|(rule, _)| rule)
    };
    assert_eq!(offer(&["off=pre-vote"]), Some(Rule::PreVote));
    assert_eq!(offer(&["off=pre-vote,check-quorum"]), None);
    assert_eq!(offer(&["off=pre-vote,check-quorum,exactly-once"]), Some(Rule::ExactlyOnce));
    assert_eq!(offer(&["off=exactly-once", ""]), None);
    assert_eq!(offer(&["", "off=exactly-once"]), None);
}

#[test]
fn acting_suspends_the_lesson_until_back_is_pressed() {
    let mut player = open(LESSON);
    let simulation = world_at(&player, player.from());
    player.proceed();
    player.act();
    assert_eq!((player.stop(), player.proceed()), (None, PlaybackRequest::Stay));
    assert!(narration::narration(&player, &simulation).is_none());
    assert_eq!(player.back(&simulation), PlaybackRequest::From(player.playback().steps[0].from));
    assert!(!player.is_away());
}

#[test]
fn a_projector_shows_a_few_words() {
    let player = open(LESSON);
    let simulation = world_at(&player, player.from());
    let narration = narration::caption(&player, &simulation).unwrap().into_step();
    assert_eq!(
        (narration.explanation.headline.as_str(), narration.spotlight.len()),
        ("A few words.", 2)
    );
}

#[test]
fn a_lesson_on_raft_alone_says_so_at_every_step() {
    for (text, is_about_raft) in [
        (library::find("terms").unwrap().text(), true),
        (library::find("stop_the_bank").unwrap().text(), true),
        (library::find(library::TOUR).unwrap().text(), false),
        (LESSON, false),
    ] {
        let first = open(text);
        for step in 0..=first.prepared().step_count() {
            let player = LessonPlayer::new(first.prepared().clone(), first.source().clone(), step);
            assert_eq!(
                player.is_about_raft(),
                is_about_raft,
                "{}, step {step}",
                first.prepared().title()
            );
        }
    }
}

fn run(player: &mut LessonPlayer, simulation: &mut Simulation, span: Span) -> bool {
    let limit = simulation.world().now() + span;
    while simulation.step_by(limit) {
        if player.observe(simulation) {
            return true;
        }
    }
    simulation.set_clock(limit);
    player.observe(simulation)
}

/// Returns a player and a simulation at the start of the challenge.
fn challenged() -> (LessonPlayer, Simulation) {
    let mut player = open(CHALLENGE);
    let simulation = world_at(&player, player.from());
    assert_eq!(player.script(player.from()), [], "no actions are scripted");
    player.begin_attempt(&simulation);
    (player, simulation)
}

#[test]
fn a_challenge_rejects_forbidden_actions() {
    let (mut player, mut simulation) = challenged();
    let progress = player.progress().expect("it is a challenge");
    assert!(!progress.allows(&parse_action("crash S1").unwrap()));
    assert!(progress.allows(&parse_action("crash S2").unwrap()));
    for (cut, left) in [("cut S1 -> S2", "link"), ("cut S1 -> S3", "direction of a link")] {
        let note = narration::narration(&player, &simulation).unwrap().into_challenge().note;
        assert_eq!(note, format!("You can cut one more {left}."));
        assert!(player.progress().unwrap().allows(&parse_action(cut).unwrap()));
        simulation.act(parse_action(cut).unwrap()).unwrap();
        player.act();
        player.observe(&simulation);
    }
    assert!(!player.is_away(), "a challenge expects actions");
    assert!(!player.progress().unwrap().allows(&parse_action("cut S2 -> S1").unwrap()));
    let narrate = narration::narration(&player, &simulation).unwrap().into_challenge().note;
    assert_eq!(narrate, "You can cut no more links.");
}

#[test]
fn failed_attempts_are_listed_and_success_is_explained() {
    let (mut player, mut simulation) = challenged();
    assert!(run(&mut player, &mut simulation, Span::secs(6)), "its time is up");
    let narrate = |player: &LessonPlayer, simulation: &Simulation| {
        narration::narration(player, simulation).unwrap().into_challenge()
    };
    assert_eq!(narrate(&player, &simulation).feedback.unwrap(), "Time’s up. S1 still leads.");
    assert_eq!(player.restart(&simulation), PlaybackRequest::From(player.from()));

    let mut simulation = world_at(&player, player.from());
    player.begin_attempt(&simulation);
    assert_eq!(buttons(&narrate(&player, &simulation).footer), ["Give me a hint", "Start again"]);
    player.hint();
    let ChallengePage { explanation, feedback, tries, .. } = narrate(&player, &simulation);
    assert_eq!(explanation.unwrap(), "Alone.");
    assert_eq!(
        (feedback.unwrap(), tries.len()),
        ("Last attempt: Time’s up. S1 still leads.".into(), 0)
    );
    for action in ["pause S3", "isolate S1"] {
        simulation.act(parse_action(action).unwrap()).unwrap();
        player.act();
        player.observe(&simulation);
    }
    let ChallengePage { feedback, tries, .. } = narrate(&player, &simulation);
    assert_eq!(
        (feedback.unwrap(), tries),
        ("S1 still leads.".into(), vec!["Time’s up. S1 still leads.".into()])
    );
    assert!(run(&mut player, &mut simulation, Span::secs(3)));
    let won = narrate(&player, &simulation);
    assert_eq!((won.title.tone, won.explanation), (Tone::Done, Some("It was alone.".to_owned())));
    assert_eq!(won.headline, "You did it. It took you two moves.");
    let moves: Vec<String> = won.moves.unwrap().1.into_iter().map(|(_, what)| what).collect();
    assert_eq!(moves, ["S3 pauses", "S1 is cut off"]);
    assert_eq!(won.note, "There is a solution with only one move.");

    // Actions after the win are not part of the solution.
    simulation.act(parse_action("heal").unwrap()).unwrap();
    player.observe(&simulation);
    assert_eq!(player.submission().unwrap().actions().len(), 2);
}

#[test]
fn only_the_courses_own_challenge_is_shown_as_solved() {
    let course = Source::Course(library::find("unseat_the_leader").unwrap());
    let altered = Source::Altered(Difference::Goal, "f00d".to_owned());
    let lesson = open(CHALLENGE).prepared().clone();
    let from = lesson.challenge().unwrap().from;
    for (source, action, tone, narrate) in [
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
        let mut player = LessonPlayer::new(lesson.clone(), source, 0).reviewing(submission, grade);
        let verdict = narration(&player).into_summary();
        assert_eq!(
            (verdict.title.tone, verdict.headline.as_str(), player.is_done()),
            (tone, narrate, false)
        );

        let simulation = world_at(&player, from);
        assert_eq!(player.back(&simulation), PlaybackRequest::From(from));
        assert_eq!(
            (player.script(from).len(), narration(&player).into_summary().headline),
            (1, verdict.headline)
        );
        player.restart(&simulation);
        assert_eq!(
            (player.script(from).len(), narration(&player).into_challenge().headline.as_str()),
            (0, "Depose S1.")
        );
    }
}

#[test]
fn a_solution_can_be_watched() {
    let (mut player, simulation) = challenged();
    let from = player.from();
    assert_eq!(player.solve(&simulation), PlaybackRequest::From(from));
    assert_eq!((player.stop(), player.script(from).len()), (Some(player.playback().end), 1));
    assert_eq!(player.proceed(), PlaybackRequest::Rush);
    assert_eq!(
        (player.on_stop_reached(), player.proceed()),
        (PlaybackRequest::Stay, PlaybackRequest::Stay)
    );
    assert_eq!(player.restart(&simulation), PlaybackRequest::From(from));
    assert_eq!(player.stop(), None, "the visitor is in control again");
}

impl LessonPage {
    pub(super) fn into_step(self) -> StepPage {
        if let Self::Step(page) = self { page } else { panic!("{self:?}") }
    }

    pub(super) fn into_challenge(self) -> ChallengePage {
        if let Self::Challenge(page) = self { page } else { panic!("{self:?}") }
    }

    pub(super) fn into_summary(self) -> SummaryPage {
        if let Self::Summary(page) = self { page } else { panic!("{self:?}") }
    }
}
