//! The line in a lesson that says which answer counts, and whether it is saved.

use super::{START_AFRESH, whose_work};
use crate::features::lesson::player::LessonPlayer;
use crate::features::sidebar::{ButtonStyle, FooterButton, Marking};
use crate::model::command::{Command, LessonCommand};
use crate::model::hand_in::{Delivery, HandInCommand};
use crate::model::selection::Panel;
use crate::text::typeset::typeset;
use raftbank_engine::scenario::FirstAnswer;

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
/// that counts, `owner` the name that the browser's work has, and `is_reminding` says that the
/// student has tried to go on without an answer.
pub(crate) fn line(
    player: &LessonPlayer,
    first: Option<FirstAnswer>,
    owner: &str,
    keeping: Keeping,
    is_reminding: bool,
) -> Option<Marking> {
    let question = match player.step() {
        Some(step) => Some(step.question.as_ref()?),
        None => None,
    };
    let is_open = first.is_none() && player.is_asking();
    let is_saved = keeping == Keeping::Browser;
    // On a shared computer, the answer that counts may be somebody else's.
    let is_overruled =
        first.is_some_and(|first| player.chosen().is_some_and(|now| first.chosen != Some(now)));
    let standing = match first {
        None if !is_open => "",
        None if is_reminding => "Choose an answer first.",
        None if is_saved => "Your first answer counts, and is saved.",
        None => "Your first answer counts.",
        Some(FirstAnswer { chosen: None, .. }) if is_overruled => {
            "This question was skipped before, so it gets no mark."
        }
        Some(FirstAnswer { chosen: None, .. }) => "You skipped this question, so it gets no mark.",
        Some(FirstAnswer { chosen: Some(chosen), .. }) if player.chosen() != Some(chosen) => {
            let whose = if is_overruled { "An earlier" } else { "Your first" };
            &format!("{whose} answer counts: “{}”.", typeset(&question?.answers.get(chosen)?.text))
        }
        Some(_) if is_saved => "Your answer is saved in this browser.",
        Some(_) => "",
    };
    let is_doubtful = is_overruled || (first.is_some() && player.is_asking() && !owner.is_empty());
    let offers_fresh_start = is_doubtful && keeping != Keeping::Embed;

    let link = |name: &str, command| FooterButton::new(name, ButtonStyle::Link, command);
    let choice = if is_open {
        Some(link("Skip, and get no mark", Command::Story(LessonCommand::GiveUp)))
    } else {
        let ask =
            [Command::Show(Some(Panel::HandIn)), Command::HandIn(HandInCommand::Confirm(true))];
        offers_fresh_start.then(|| link(START_AFRESH, Command::All(ask.into())))
    };
    let marking = Marking {
        standing: if offers_fresh_start {
            format!("{standing} {}", whose_work(owner))
        } else {
            standing.to_owned()
        },
        is_reminder: is_open && is_reminding,
        choice,
        warning: keeping.warning(),
        remedy: keeping
            .is_frame()
            .then(|| link("Use a tab of its own", Command::Deliver(Delivery::OwnTab))),
    };
    (!standing.is_empty() || !is_saved).then_some(marking)
}
