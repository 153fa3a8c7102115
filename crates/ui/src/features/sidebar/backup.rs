//! The question that comes before a forgery or a lie, if no copy of the bank can be kept.

use crate::model::command::Command;
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton, Notice, Title, Tone};
use raftbank_text::sentence;

pub(crate) fn refused(why: &str, go_on: Command) -> Notice {
    let buttons = vec![
        FooterButton::new("Go on without a copy", ButtonStyle::Button, go_on),
        FooterButton::new("Cancel", ButtonStyle::Main, Command::Select(None)),
    ];
    Notice {
        title: Title::new(Tone::Name, "Your saved bank"),
        headline: "A copy of your bank could not be saved, so nothing was changed.".to_owned(),
        explanation: Some(format!(
            "{} A forgery or a lie can destroy the bank for good.",
            sentence(why)
        )),
        suggestions: Vec::new(),
        footer: Footer::new("", buttons),
        is_final: true,
    }
}
