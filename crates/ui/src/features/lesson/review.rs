//! The sidebar's verdict on a shared challenge solution, after it was replayed and graded again.

use super::challenge::listed;
use super::narration::lesson_button;
use super::player::{LessonPlayer, Phase, Source};
use crate::features::sidebar::{ButtonStyle, Footer, Narration, Tone};
use crate::model::command::LessonCommand;
use crate::scenario::{Goal, Grade};
use crate::text::typeset::typeset;

/// Builds the verdict. Its headline is fixed text, so that no title or sentence from the link can
/// imitate it.
pub(super) fn narration(player: &LessonPlayer, grade: &Grade, goal: &Goal) -> Narration {
    let task = format!("The task: {}", goal.sentence);
    let (tone, text, because) = match (player.source(), &grade.result) {
        (Source::Altered(difference, _), result) => (
            Tone::Name,
            "This is not the course’s challenge.",
            format!(
                "It has the same name, but {difference}. By its own rules, it is {}solved.",
                if result.is_ok() { "" } else { "not " }
            ),
        ),
        (_, Err(why)) => (Tone::Name, "This link does not solve the challenge.", why.clone()),
        (Source::Course(_), Ok(_)) => {
            (Tone::Done, "This link solves the course’s challenge.", task)
        }
        (Source::Text(_), Ok(_)) => {
            (Tone::Name, "This link solves a challenge that is not in the course.", task)
        }
    };
    let note = match player.source().fingerprint() {
        None => {
            "Raftbank replayed the moves and graded them again, by the course’s rules.".to_owned()
        }
        Some(fingerprint) => format!(
            "The link brings its own rules, with the fingerprint {fingerprint}. If you wrote the \
             challenge, compare that with the one in Share."
        ),
    };
    let watch = match player.phase() {
        Phase::Watching => lesson_button("Skip", ButtonStyle::Button, LessonCommand::Next),
        _ => lesson_button("Watch it", ButtonStyle::Main, LessonCommand::Back),
    };
    Narration {
        comes_first: true,
        who: typeset(player.prepared().title()),
        tone,
        says: text.to_owned(),
        because: Some(("", typeset(&because))),
        moves: listed("The moves", &player.solution_moves()),
        note,
        foot: Footer::new(
            "",
            vec![
                lesson_button("Try it yourself", ButtonStyle::Button, LessonCommand::Again),
                watch,
            ],
        ),
        ..Narration::default()
    }
}
