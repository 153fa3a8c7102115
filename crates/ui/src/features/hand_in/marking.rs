//! The line in a lesson that says which answer counts, and whether it is saved.

use crate::features::lesson::player::LessonPlayer;
use crate::features::sidebar::{ButtonStyle, FooterButton, Marking};
use crate::model::command::{Command, LessonCommand};
use crate::model::hand_in::Delivery;
use crate::text::typeset::typeset;
use raftbank_scenario::FirstAnswer;

/// The place where a student's work is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Keeping {
    Browser,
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
            Self::Browser => None,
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

/// Words the line for a step with a question, a challenge or the summary. `first` is the answer
/// that counts, and `is_reminding` says that the student has tried to go on without one.
pub(crate) fn line(
    player: &LessonPlayer,
    first: Option<FirstAnswer>,
    keeping: Keeping,
    is_reminding: bool,
) -> Option<Marking> {
    let question = match player.step() {
        Some(step) => Some(step.question.as_ref()?),
        None => None,
    };
    let is_open = first.is_none() && player.is_asking();
    let is_saved = keeping == Keeping::Browser;
    let standing = match first {
        None if !is_open => "",
        None if is_reminding => "Choose an answer first.",
        None if is_saved => "Your first answer counts, and is saved.",
        None => "Your first answer counts.",
        Some(FirstAnswer { chosen: None, .. }) => "You skipped this question, so it gets no mark.",
        Some(FirstAnswer { chosen: Some(chosen), .. }) if player.chosen() != Some(chosen) => {
            &format!(
                "Your first answer counts: “{}”.",
                typeset(&question?.answers.get(chosen)?.text)
            )
        }
        Some(_) if is_saved => "Your answer is saved in this browser.",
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
    (!standing.is_empty() || !is_saved).then_some(marking)
}
