//! The parts from which every feature builds its text for the sidebar: titles, notices, buttons.

use crate::model::command::Command;
use crate::widgets::Icon;
use raftbank_bank::base::{Rule, ServerId};

/// The line above the headline.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Title {
    pub tone: Tone,
    pub text: String,
    /// The command of the button at its end: *Leave* for [`Command::LeaveRun`], and otherwise *Close*.
    pub exit: Option<Command>,
}

impl Title {
    pub(crate) fn new(tone: Tone, text: impl Into<String>) -> Self {
        Self { tone, text: text.into(), exit: None }
    }

    pub(crate) fn closed_by(self, command: Command) -> Self {
        Self { exit: Some(command), ..self }
    }
}

/// A message about the page: a load in progress, a banner, or the cover of a shared run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Notice {
    pub title: Title,
    pub headline: String,
    pub explanation: Option<String>,
    pub suggestions: Vec<Suggestion>,
    pub footer: Footer,
    /// Whether nothing goes on until it is answered. A selection does not hide that.
    pub is_final: bool,
}

impl Notice {
    /// Builds the cover that introduces a shared run until it is played. Its headline is the run's
    /// `name`, or the bank's `state` if that is blank.
    pub(crate) fn cover(title: Title, name: &str, caption: &str, state: &str) -> Self {
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let watch = FooterButton::new("Watch", ButtonStyle::Main, Command::Play(true));
        Self {
            title,
            headline: filled(name).unwrap_or_else(|| state.to_owned()),
            explanation: filled(caption),
            footer: Footer::new("", vec![watch]),
            ..Self::default()
        }
    }
}

/// The report of a violated invariant or a proved lie.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Alarm {
    pub title: Title,
    pub headline: String,
    /// The rule that would have prevented a violation, with the command that switches it on.
    pub rule: Option<(Rule, Command)>,
    /// The two statements that prove a lie.
    pub signed: Vec<Signed>,
    pub explanation: Option<String>,
    pub suggestions: Vec<Suggestion>,
    pub footer: Footer,
}

/// The result of checking a receipt.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Receipt {
    pub title: Title,
    /// The fact that the receipt proves, if any.
    pub headline: String,
    /// The two statements that prove a lie, if the receipt contradicts this bank.
    pub signed: Vec<Signed>,
    /// The bold words before the explanation. They may be empty.
    pub lead_in: &'static str,
    pub explanation: String,
    pub footer: Footer,
}

/// The verdict on a student's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AnswerVerdict {
    Right,
    Wrong,
}

impl AnswerVerdict {
    pub(crate) fn as_str(self) -> &'static str {
        if self == Self::Right { "Right." } else { "Not quite." }
    }
}

/// The homework status of a lesson's question: which answer counts, and whether it may get lost.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Marking {
    /// A sentence on the answer that counts. It may be empty.
    pub(crate) standing: String,
    /// Whether that sentence is the reason why a press was refused.
    pub(crate) is_reminder: bool,
    /// The way past an open question.
    pub(crate) skip: Option<FooterButton>,
    /// The reason why answers may get lost.
    pub(crate) warning: Option<&'static str>,
    pub(crate) remedy: Option<FooterButton>,
}

/// The style of the title line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tone {
    #[default]
    Plain,
    /// The state of the user's own bank, which needs no title.
    Live,
    /// The name of a lesson or run.
    Name,
    /// The name of a completed lesson.
    Done,
    /// A violated invariant or a proved lie.
    Alarm,
}

/// A card that shows a statement signed by a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Signed {
    /// The recipients of the statement, or the term in which it was made.
    pub to: String,
    /// The statement in words.
    pub text: String,
    /// The signed fields and the signature.
    pub rows: Vec<(&'static str, String)>,
    pub signer: ServerId,
    pub check: Check,
}

/// The state of a signature in the step-by-step check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Check {
    Waits,
    /// The signature that the current step checks.
    Now,
    Done,
    /// The signature is invalid.
    Failed,
}

/// An action that the sidebar suggests.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Suggestion {
    pub icon: Icon,
    pub name: String,
    /// The action's effect, how to perform it, or why it is impossible.
    pub about: String,
    pub key: Option<&'static str>,
    /// `None` if the action is performed in the diagram, or is impossible.
    pub command: Option<Command>,
}

impl Suggestion {
    pub(crate) fn new(
        icon: Icon,
        name: impl Into<String>,
        about: impl Into<String>,
        command: Command,
    ) -> Self {
        let (name, about) = (name.into(), about.into());
        Self { icon, name, about, key: None, command: Some(command) }
    }
}

/// An invitation to see a lesson's run under another protocol.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Offer {
    pub(crate) text: &'static str,
    pub(crate) buttons: Vec<FooterButton>,
}

/// One possible answer to a lesson's question.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct AnswerOption {
    pub words: String,
    pub state: AnswerState,
    pub is_chosen: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AnswerState {
    Open,
    Right,
    /// The answer was wrong, or can no longer be chosen.
    Past,
}

/// The sidebar's footer: a remark or a lesson's progress, and buttons.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Footer {
    /// A lesson's progress: steps done, and steps in total.
    pub steps: Option<(usize, usize)>,
    /// The remark.
    pub text: String,
    pub buttons: Vec<FooterButton>,
}

impl Footer {
    pub(crate) fn new(text: impl Into<String>, buttons: Vec<FooterButton>) -> Self {
        Self { text: text.into(), buttons, ..Self::default() }
    }

    /// Whether it has neither a remark nor a button, and so is not shown.
    pub(crate) fn is_empty(&self) -> bool {
        self.text.is_empty() && self.buttons.is_empty()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FooterButton {
    pub name: String,
    pub style: ButtonStyle,
    pub command: Command,
}

impl FooterButton {
    pub(crate) fn new(name: impl Into<String>, style: ButtonStyle, command: Command) -> Self {
        Self { name: name.into(), style, command }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ButtonStyle {
    /// The primary button.
    Main,
    Button,
    /// A borderless, secondary button.
    Bare,
    Link,
}
