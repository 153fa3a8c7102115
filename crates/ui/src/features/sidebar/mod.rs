//! The sidebar, which describes the simulation.
//!
//! The sidebar shows one [`Narration`] at a time. A proved lie takes precedence, then a violated
//! invariant, then a lesson, then the state of the bank. That state is a [`Headline`] about the
//! cluster, the [`tracker`](super::tracker) of a payment, and the visitor's attacks.

pub(crate) mod actions;
pub(crate) mod announce;
pub(crate) mod banner;
mod claim;
pub(crate) mod imported_run;
pub(super) mod lie;
pub(crate) mod receipt;
pub(crate) mod recovery;
#[cfg(target_arch = "wasm32")]
pub(crate) mod rescue;
pub(super) mod rules;
pub(crate) mod start;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod violation;
mod wording;

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

pub(crate) use actions::{Actions, Slot};
pub use claim::Claim;
pub(crate) use claim::{Absence, Headline};

use crate::model::command::Command;
use crate::text::string_enum;
use crate::widgets::Icon;
use raftbank_bank::base::{Endpoint, Rule, ServerId};
use raftbank_why::Question;

/// The complete contents of the sidebar.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Narration {
    /// Whether this takes precedence over the inspector, as a proved lie, a violation or a lesson
    /// does.
    pub comes_first: bool,
    /// The title line, such as a lesson's name. It may be empty.
    pub who: String,
    pub tone: Tone,
    /// The button at the end of the title line, with its command.
    pub leave: Option<(&'static str, Command)>,
    /// The main sentence.
    pub says: String,
    /// The short answer to "Why?", and the question whose answer has the trace behind it.
    pub why: Option<(String, Question)>,
    /// The sentences that name the extensions of Raft behind that answer, while it is shown.
    pub extensions: Vec<String>,
    /// The button that starts a bank without those extensions.
    pub without_extensions: Option<FooterButton>,
    /// News about the whole bank: what it has recovered.
    pub news: Option<String>,
    /// Whether the tracker is shown below the text.
    pub has_tracker: bool,
    /// The move that a step of the tour or a challenge is waiting for.
    pub prompt: Option<FooterButton>,
    /// An action that is shown as a link.
    pub way_out: Option<Suggestion>,
    /// A rule that is switched off and allowed a violation, with the command that turns it on.
    pub rule: Option<(Rule, Command)>,
    /// The two signed statements that prove a lie.
    pub signed: Vec<Signed>,
    /// A lesson's question and its possible answers.
    pub ask: Option<(String, Vec<AnswerOption>)>,
    /// An explanation: a bold lead-in, then the text.
    pub because: Option<(&'static str, String)>,
    pub marking: Option<Marking>,
    /// The comparison that a lesson ends with.
    pub offer: Option<Offer>,
    /// The running counts of a challenge, each as a number and its label.
    pub counters: Vec<(String, &'static str)>,
    /// The three actions beside the timeline.
    pub actions: Option<Actions>,
    /// The actions that an alarm, a banner or a challenge suggests.
    pub deeds: Vec<Suggestion>,
    /// Extra information in small print.
    pub note: String,
    /// A heading and a list of moves, each with its time.
    pub moves: Option<(&'static str, Vec<(String, String)>)>,
    /// The state of the current attempt at a challenge, or else the outcome of the last one.
    pub feedback: Option<String>,
    /// Whether the page's announcements include the feedback, so that it is no live region itself.
    pub is_feedback_announced: bool,
    /// Whether the attempt cannot go on until the visitor presses Play.
    pub asks_for_play: bool,
    /// The outcomes of the attempts before that one, oldest first.
    pub tries: Vec<String>,
    pub foot: Footer,
    /// The servers and clients to spotlight in the diagram.
    pub lit: Vec<Endpoint>,
    /// The server that a challenge wants as leader, and whether it leads.
    pub goal: Option<(ServerId, bool)>,
    /// Number of switched-off rules that the top bar reports.
    pub rules_off: usize,
    /// Whether this is a lesson about Raft alone, without the bank's blockchain.
    pub is_about_raft: bool,
    /// Whether terms, and hashes, are hidden because the tour has not introduced them yet.
    pub hides_terms: bool,
    pub hides_hashes: bool,
}

string_enum! {
    /// The lead-in of the explanation that follows a student's answer.
    pub(crate) enum AnswerVerdict {
        Right = "Right.",
        Wrong = "Not quite.",
    }
}

/// The homework status of a lesson's question: which answer counts, and whether it may get lost.
#[derive(Clone, Debug, PartialEq)]
pub struct Marking {
    /// A sentence on the answer that counts. It may be empty.
    pub(crate) standing: String,
    /// Whether that sentence is the reason why a press was refused.
    pub(crate) is_reminder: bool,
    pub(crate) skip: Option<FooterButton>,
    /// The reason why answers may get lost.
    pub(crate) warning: Option<&'static str>,
    pub(crate) remedy: Option<FooterButton>,
}

impl Narration {
    /// Creates a narration with only a title line and a main sentence.
    pub(super) fn titled(tone: Tone, title: &str, says: String) -> Self {
        Self { tone, who: title.to_owned(), says, ..Self::default() }
    }

    /// Whether this belongs to a lesson or a challenge.
    pub fn is_lesson(&self) -> bool {
        self.tone == Tone::Done
            || self.foot.steps.is_some()
            || self.acts_in_diagram()
            || !self.counters.is_empty()
    }

    /// Whether the suggestions are instructions for the diagram rather than buttons.
    pub(crate) fn acts_in_diagram(&self) -> bool {
        self.deeds.first().is_some_and(|suggestion| suggestion.command.is_none())
    }
}

/// The style of the title line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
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
pub struct Signed {
    /// The recipients of the statement, or the term in which it was made.
    pub to: String,
    /// The statement in words.
    pub says: String,
    /// The signed fields and the signature.
    pub rows: Vec<(&'static str, String)>,
    pub signer: ServerId,
    pub check: Check,
}

/// The state of a signature in the step-by-step check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    Waits,
    /// The signature that the current step checks.
    Now,
    Done,
    /// The signature is invalid.
    Failed,
}

/// An action that the sidebar suggests.
#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    pub icon: Icon,
    pub name: String,
    /// The action's effect, or how to perform it.
    pub about: String,
    pub key: Option<&'static str>,
    /// `None` if the action is performed in the diagram.
    pub command: Option<Command>,
}

impl Suggestion {
    pub(super) fn new(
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
pub struct Offer {
    pub(crate) text: &'static str,
    pub(crate) buttons: Vec<FooterButton>,
}

/// One possible answer to a lesson's question.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerOption {
    pub words: String,
    pub state: AnswerState,
    pub is_chosen: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AnswerState {
    Open,
    Right,
    /// The answer was wrong, or can no longer be chosen.
    Past,
}

/// The sidebar's footer: a remark or a lesson's progress, and buttons.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Footer {
    /// A lesson's progress: steps done, and steps in total.
    pub steps: Option<(usize, usize)>,
    /// The remark.
    pub says: String,
    /// The buttons.
    pub ways: Vec<FooterButton>,
}

impl Footer {
    pub(super) fn new(text: impl Into<String>, buttons: Vec<FooterButton>) -> Self {
        Self { says: text.into(), ways: buttons, ..Self::default() }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct FooterButton {
    pub name: String,
    pub look: ButtonStyle,
    pub command: Command,
}

impl FooterButton {
    pub(super) fn new(name: impl Into<String>, style: ButtonStyle, command: Command) -> Self {
        Self { name: name.into(), look: style, command }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonStyle {
    /// The primary button.
    Main,
    Button,
    /// A borderless, secondary button.
    Bare,
    Link,
}
