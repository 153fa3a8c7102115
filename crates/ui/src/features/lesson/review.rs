//! The sidebar's verdict on the work in a link: a solution, which is graded again, or first answers.
//!
//! A student hands in work as a link. Its *first answers* are what the student chose at the first
//! attempt at each of a lesson's questions. A lesson that is not from the course is identified by
//! its *fingerprint*, a digest of its text.

use super::challenge::listed;
use super::narration::{last_page, lesson_button};
use super::page::SummaryPage;
use super::player::{LessonPlayer, Phase, Source};
use crate::model::command::LessonCommand;
use crate::model::sidebar::{ButtonStyle, Footer, Tone};
use crate::text::typeset::typeset;
use raftbank_scenario::{Goal, Grade, HandIn, Mark};

/// Builds the verdict. Its headline is fixed text, so that no title or sentence from the link can
/// imitate it.
pub(super) fn narration(player: &LessonPlayer, grade: &Grade, goal: &Goal) -> SummaryPage {
    let task = format!("The task: {}", goal.sentence);

    // Only a solution to the course's own challenge is shown as done, because a link can bring
    // rules that make any challenge easy.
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
        None => "Raftbank replayed the moves and graded them again, by the course’s rules.",
        Some(fingerprint) => &format!(
            "The link brings its own rules, with the fingerprint {fingerprint}. If you wrote the \
             challenge, compare that with the one in Share."
        ),
    };
    let note = format!("{note} {}A link proves a solution, not who found it.", name(player));
    let watch = match player.phase() {
        Phase::Watching => lesson_button("Skip", ButtonStyle::Button, LessonCommand::Next),
        // During a review, Back plays the solution from its start.
        _ => lesson_button("Watch it", ButtonStyle::Main, LessonCommand::Back),
    };
    let again = lesson_button("Try it yourself", ButtonStyle::Button, LessonCommand::Again);
    SummaryPage {
        explanation: Some(typeset(&because)),
        moves: listed("The moves", &player.solution_moves()),
        note,
        footer: Footer::new("", vec![again, watch]),
        ..last_page(player, tone, text.to_owned())
    }
}

/// Quotes the name that the link gives, as a sentence with a space after it.
fn name(player: &LessonPlayer) -> String {
    let work = player.handed_in.as_ref();
    work.map_or(String::new(), |work| format!("The link gives the name “{}”. ", work.name()))
}

/// Marks the first answers in the link that opened the lesson, in place of its summary.
pub(super) fn answers(player: &LessonPlayer, work: &HandIn) -> SummaryPage {
    let marks = work.marks(player.prepared());
    let headline = match &marks {
        Ok(marks) => {
            let right = marks.iter().filter(|mark| **mark == Mark::Right).count();
            format!("First answers in this link: {right} of {} right.", marks.len())
        }
        Err(why) => format!("This link cannot be graded: {why}."),
    };
    let rows = player.prepared().questions().zip(marks.unwrap_or_default());
    let rows: Vec<_> =
        rows.map(|(question, mark)| (mark.to_string(), typeset(&question.text))).collect();
    let origin = player.source().fingerprint().map_or(String::new(), |fingerprint| {
        format!("It brings its own lesson, with the fingerprint {fingerprint}. ")
    });
    // No solution is under review here, so Back returns to the lesson's steps, and drops the link's
    // answers.
    let take = lesson_button("Back", ButtonStyle::Button, LessonCommand::Back);
    let name = name(player);
    SummaryPage {
        moves: (!rows.is_empty()).then_some(("The questions", rows)),
        note: format!("{name}{origin}Anybody can write any name and answers into a link."),
        footer: Footer::new("", vec![take]),
        ..last_page(player, Tone::Name, headline)
    }
}
