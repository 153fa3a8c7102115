//! The view models of a lesson in the sidebar.

use crate::model::command::Command;
use crate::model::explanation::Explanation;
use crate::model::sidebar::{
    AnswerOption, AnswerVerdict, Footer, FooterButton, Offer, Suggestion, Title, Tone,
};
use raftbank_bank::base::{Endpoint, Rule, ServerId};

/// One page of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LessonPage {
    Step(StepPage),
    Challenge(ChallengePage),
    Summary(SummaryPage),
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct StepPage {
    pub title: Title,
    pub explanation: Explanation,
    /// The question and its possible answers.
    pub question: Option<(String, Vec<AnswerOption>)>,
    /// The verdict on the answer, unless the question was skipped, and the reason for it.
    pub verdict: Option<(Option<AnswerVerdict>, String)>,
    /// The servers and clients to highlight in the diagram.
    pub spotlight: Vec<Endpoint>,
    pub tour: TourGuidance,
    pub footer: Footer,
}

/// The parts that only the tour's steps have.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct TourGuidance {
    /// The state of the step's task.
    pub feedback: Option<String>,
    /// The move that the step is waiting for.
    pub prompt: Option<FooterButton>,
    pub has_tracker: bool,
    /// Whether terms, and hashes, are hidden because the tour has not introduced them yet.
    pub hides_terms: bool,
    pub hides_hashes: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct ChallengePage {
    pub title: Title,
    pub headline: String,
    pub means: Means,
    /// The state of this attempt, or else the outcome of the last one.
    pub feedback: Option<String>,
    /// The outcomes of the attempts before that one, oldest first.
    pub tries: Vec<String>,
    /// Whether the attempt cannot go on until the visitor presses Play.
    pub asks_for_play: bool,
    /// The move that a round is waiting for.
    pub prompt: Option<FooterButton>,
    pub explanation: Option<String>,
    /// The running counts, each as a number and its label.
    pub counters: Vec<(String, &'static str)>,
    pub suggestions: Vec<Suggestion>,
    pub moves: Option<MoveList>,
    pub note: String,
    /// The server that is wanted as leader, and whether it leads.
    pub goal: Option<(ServerId, bool)>,
    pub footer: Footer,
}

/// The way in which the visitor goes on in a challenge.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Means {
    /// By the page's own buttons, because the attempt is decided or a rule must be chosen.
    #[default]
    Buttons,
    /// By moves in the diagram, which the suggestions describe.
    Diagram,
    /// By the three main actions, as in the visitor's own bank.
    Actions,
    /// By watching the solution.
    Watching,
}

/// The last page: a conclusion, or the verdict on the work in a link.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct SummaryPage {
    pub title: Title,
    pub headline: String,
    /// The rule that the lesson has left off, with the command that switches it on.
    pub rule: Option<(Rule, Command)>,
    pub explanation: Option<String>,
    pub offer: Option<Offer>,
    pub suggestions: Vec<Suggestion>,
    pub moves: Option<MoveList>,
    pub note: String,
    pub footer: Footer,
}

/// A heading, and rows of a move's time and its description.
pub(crate) type MoveList = (&'static str, Vec<(String, String)>);

impl LessonPage {
    pub(crate) fn title_mut(&mut self) -> &mut Title {
        match self {
            Self::Step(page) => &mut page.title,
            Self::Challenge(page) => &mut page.title,
            Self::Summary(page) => &mut page.title,
        }
    }
}

impl ChallengePage {
    pub(super) fn new(task: String) -> Self {
        Self { title: Title::new(Tone::Name, "Challenge"), headline: task, ..Self::default() }
    }
}
