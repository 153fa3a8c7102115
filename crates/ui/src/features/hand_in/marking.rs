//! The line in a lesson that says which answer counts, and whether it is saved.

use super::workbook::Record;
use crate::features::lesson::player::LessonPlayer;
use crate::model::command::{Command, LessonCommand};
use crate::model::hand_in::Delivery;
use crate::model::sidebar::{ButtonStyle, FooterButton, Marking};
use crate::text::typeset::typeset;
use raftbank_scenario::FirstAnswer;

/// The place where a student's work is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Keeping {
    Browser,
    /// In the browser, which has not flushed the newest answer, and would lose it in a crash.
    Unflushed,
    /// Only in this tab, because the storage is full or blocked.
    Tab,
    /// Only in this embed, until it is reloaded.
    Embed,
    /// In the storage that a browser gives to a frame in another site.
    ForeignFrame,
}

impl Keeping {
    pub(crate) fn warning(self) -> Option<&'static str> {
        match self {
            Self::Browser | Self::Unflushed => None,
            Self::Tab => {
                Some("This browser can’t save answers. Hand them in before you close this tab.")
            }
            Self::Embed => Some("This frame saves no answers."),
            Self::ForeignFrame => Some("This frame saves answers separately, and may lose them."),
        }
    }

    pub(crate) fn is_frame(self) -> bool {
        matches!(self, Self::Embed | Self::ForeignFrame)
    }
}

/// Words the line for a step with a question, a challenge or the summary. `record` is the lesson's
/// work in the workbook, and `is_reminding` says that the student has tried to go on without an answer.
pub(crate) fn line(
    player: &LessonPlayer,
    record: &Record,
    keeping: Keeping,
    is_reminding: bool,
) -> Option<Marking> {
    let question = match player.step() {
        Some(step) => Some(step.question.as_ref()?),
        None => None,
    };
    let first = player.question_index().and_then(|index| record.work.first_answers()[index]);
    let is_open = first.is_none() && player.is_asking();
    let is_kept = keeping.warning().is_none();
    let standing = match first {
        None if !is_open => missing_work(player, record),
        None if is_reminding => "Choose an answer first.",
        None if is_kept => "Your first answer counts, and is saved.",
        None => "Your first answer counts.",
        Some(FirstAnswer { chosen: None, .. }) => "You skipped this question, so it gets no mark.",
        Some(FirstAnswer { chosen: Some(chosen), .. }) if player.chosen() != Some(chosen) => {
            &format!(
                "Your first answer counts: “{}”.",
                typeset(&question?.answers.get(chosen)?.text)
            )
        }
        Some(_) if keeping == Keeping::Browser => "Your answer is saved in this browser.",
        Some(_) if is_kept => "Your first answer counts.",
        Some(_) => "",
    };

    let link = |name: &str, command| FooterButton::new(name, ButtonStyle::Link, command);
    let marking = Marking {
        standing: standing.to_owned(),
        is_reminder: is_open && is_reminding,
        skip: is_open
            .then(|| link("Skip, and get no mark", Command::Lesson(LessonCommand::GiveUp))),
        warning: keeping.warning(),
        remedy: keeping
            .is_frame()
            .then(|| link("Use a tab of its own", Command::Deliver(Delivery::OwnTab))),
    };
    (!standing.is_empty() || !is_kept).then_some(marking)
}

/// Says what the lesson has passed, although the workbook lacks it. Nothing is recorded in a presentation.
fn missing_work(player: &LessonPlayer, record: &Record) -> &'static str {
    let has_won = !player.has_rounds() && player.submission().is_some();
    match player.step() {
        Some(_) if player.chosen().is_some() => "This answer was not kept. Go back to give yours.",
        Some(_) => "You have not answered this question. Go back to answer it.",
        None if has_won && record.work.solution.is_none() => "This solution was not kept.",
        None if player.is_done() && record.has_open_question() => {
            "You have not answered every question."
        }
        None => "",
    }
}
