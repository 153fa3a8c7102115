//! The notice that `localStorage` has lost the saved bank, and what became of the journal's copy.

use crate::model::command::Command;
use crate::model::selection::Panel;
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton, Notice, Suggestion, Title, Tone};
use crate::widgets::Icon;
use raftbank_text::sentence;

/// The position by which [`Command::Dismiss`] names this notice. No banner has it.
pub(crate) const POSITION: usize = usize::MAX;

/// Says that the copy is in the list of banks, under this name.
pub(crate) fn listed(name: &str) -> Notice {
    let list = Command::Show(Some(Panel::Banks));
    notice(
        "Your saved bank was deleted, but a copy is in Your banks.",
        format!(
            "Something cleared this site’s localStorage, perhaps another page on the same host, \
             or you deleted the bank while IndexedDB was blocked. The copy is named “{name}”."
        ),
        Suggestion::new(Icon::Show, "See your banks", "to open the copy", list),
    )
}

/// Says that the copy could not be added to the list of banks, for this reason.
pub(crate) fn postponed(why: &str) -> Notice {
    notice(
        "An earlier bank can’t be recovered yet. Its copy is unchanged.",
        sentence(why),
        Suggestion::new(Icon::Restart, "Reload", "to try again", Command::Reload),
    )
}

fn notice(headline: &str, explanation: String, suggestion: Suggestion) -> Notice {
    let proceed = FooterButton::new("Continue", ButtonStyle::Main, Command::Dismiss(POSITION));
    Notice {
        title: Title::new(Tone::Name, "Your saved bank"),
        headline: headline.to_owned(),
        explanation: Some(explanation),
        suggestions: vec![suggestion],
        footer: Footer::new("", vec![proceed]),
        is_final: false,
    }
}
