//! The sidebar's contents during a lesson: the current step, its question, and the closing summary.

use super::reader::{Phase, Reader};
use super::{Bet, BetState, Foot, Tone, Voice, Way, WayLook, challenge, rules};
use crate::base::Rule;
use crate::scenario::library::{Chapter, Entry, LIBRARY};
use crate::scenario::{Answer, Question, Step};
use crate::sim::Simulation;
use crate::ui::model::command::{Command, LessonCommand};
use crate::ui::text::typeset::typeset;

/// Builds the narration for the lesson's current step. Returns `None` once the visitor has left the
/// script by acting.
pub fn voice(reader: &Reader, simulation: &Simulation) -> Option<Voice> {
    if reader.is_away() {
        return None;
    }
    let voice = match (reader.step(), reader.trial()) {
        (Some(step), _) => of_step(reader, step),
        (None, Some(trial)) => challenge::voice(reader, trial, simulation),
        (None, None) => the_end(reader),
    };
    Some(Voice { leave: Some(("Leave", Command::Return)), ..voice })
}

/// Builds the projector's version: a short caption and the question, without buttons.
pub fn caption(reader: &Reader, simulation: &Simulation) -> Option<Voice> {
    let caption = reader.step().and_then(|step| step.caption.clone());
    let voice = voice(reader, simulation)?;
    let says = caption.map_or(voice.says, |caption| typeset(&caption));
    let Voice { ask, lit, goal, .. } = voice;
    Some(Voice { comes_first: true, says, ask, lit, goal, ..Voice::default() })
}

fn of_step(reader: &Reader, step: &Step) -> Voice {
    let is_explained = reader.phase() == Phase::Explained;
    let ask = step.question.as_ref().map(|question| ask(reader, question));
    let because = step.question.as_ref().filter(|_| is_explained);
    let is_unanswered = step.question.is_some() && reader.chosen().is_none();
    let is_reading = reader.phase() == Phase::Reading;
    let next = match (is_reading && !is_unanswered) || is_explained {
        true => wish("Next", WayLook::Main, LessonCommand::Next),
        false => wish("Skip", WayLook::Button, LessonCommand::Next),
    };
    let can_go_back = reader.place() > 0 || !is_reading;
    let back = can_go_back.then(|| wish("Back", WayLook::Button, LessonCommand::Back));
    Voice {
        comes_first: true,
        who: typeset(reader.prepared().title()),
        tone: Tone::Name,
        says: typeset(&step.sentence),
        ask,
        because: because.map(|question| because_of(question, reader.chosen())),
        foot: Foot {
            steps: Some((reader.place(), reader.prepared().step_count())),
            ways: back.into_iter().chain([next]).collect(),
            ..Foot::default()
        },
        lit: step.spotlight.clone(),
        ..Voice::default()
    }
}

fn ask(reader: &Reader, question: &Question) -> (String, Vec<Bet>) {
    let bet = |(place, answer): (usize, &Answer)| Bet {
        words: typeset(&answer.text),
        state: match reader.phase() {
            Phase::Reading => BetState::Open,
            Phase::Explained | Phase::Preparing if question.right == place => BetState::Right,
            _ => BetState::Past,
        },
        is_chosen: reader.chosen() == Some(place),
    };
    (typeset(&question.text), question.answers.iter().enumerate().map(bet).collect())
}

fn because_of(question: &Question, chosen: Option<usize>) -> (&'static str, String) {
    let verdict = match chosen {
        Some(chosen) if chosen == question.right => "Right.",
        Some(_) => "Not quite.",
        None => "",
    };
    let answer = &question.answers[chosen.unwrap_or(question.right)];
    (verdict, typeset(answer.because.as_deref().unwrap_or_default()))
}

/// Builds the closing summary, with buttons for where to go next.
fn the_end(reader: &Reader) -> Voice {
    let playback = reader.playback();
    let back = wish("Back", WayLook::Button, LessonCommand::Back);
    let ways = [back, wish("Try it yourself", WayLook::Button, LessonCommand::Free)];
    // Offer to rerun with the missing rule on, unless another run of the lesson already showed
    // that.
    let shown = playback.run.config.rules;
    let runs = reader.prepared().runs();
    let is_never_on = |rule: &Rule| runs.iter().all(|it| !it.run.config.rules.is_on(*rule));
    let rule = rules::missing(shown).find(is_never_on);
    let rule = rule.map(|rule| (rule, Command::Rules(shown.with(rule))));
    Voice {
        comes_first: true,
        who: typeset(reader.prepared().title()),
        tone: Tone::Done,
        says: typeset(playback.know.as_ref().unwrap_or(&playback.claim)),
        rule,
        foot: Foot::new("", ways.into_iter().chain(way_on(reader)).collect()),
        ..Voice::default()
    }
}

/// Returns the next lesson. After the last challenge, it wraps around to the first challenge.
fn next(lesson: &Entry) -> Option<&'static Entry> {
    let place = LIBRARY.iter().position(|entry| entry.name == lesson.name)?;
    LIBRARY.get(place + 1).or_else(|| Chapter::Challenges.lessons().next())
}

pub(super) fn way_on(reader: &Reader) -> Option<Way> {
    let lesson = reader.lesson().and_then(next)?;
    let name = format!("Next: {}", typeset(lesson.title));
    Some(Way::new(name, WayLook::Main, Command::Lesson(lesson.name)))
}

pub(super) fn wish(name: &str, look: WayLook, wish: LessonCommand) -> Way {
    Way::new(name, look, Command::Story(wish))
}

pub fn way_back() -> Foot {
    let back = wish("Back to the lesson", WayLook::Button, LessonCommand::Back);
    Foot::new("This bank is yours now. Break it as you like.", vec![back])
}
