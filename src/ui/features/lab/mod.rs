//! The Log lab: a student enters Raft logs, answers a question about them, and gets an explanation.
//!
//! `raftbank_lab` computes the answers. This module holds the student's input and choices
//! ([`Lab`]), the logs as they are typed ([`Cells`]), and each question with its explanations
//! ([`Quiz`]).

mod cells;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod edit;
mod quiz;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use cells::{Cell, Cells};
pub use edit::{Caret, Edit, InputKind, Key};
pub use quiz::{Choice, Explanation, Question, Quiz, Step};

use crate::base::ServerId;
use crate::sim::run::link::parameter;
use crate::ui::platform::address;
use raftbank_lab::{Logs, ParseError};
use std::collections::BTreeSet;

/// The state of an exercise.
pub struct Lab {
    pub cells: Cells,
    pub question: Question,
    /// The leader and follower chosen for the repair question.
    pair: (Option<ServerId>, Option<ServerId>),
    /// The current question, or the parse error in the logs.
    pub quiz: Result<Quiz, ParseError>,
    pub ticked: BTreeSet<usize>,
    /// The choice being explained and its explanation. Set once the answer is checked.
    pub explained: Option<(usize, Explanation)>,
    /// Index of the explanation step whose logs are shown instead of the student's.
    pub step: Option<usize>,
}

/// A user action in the lab.
pub enum Change {
    Logs(Cells),
    Ask(Question),
    Leader(ServerId),
    Follower(ServerId),
    /// Toggles a choice, or explains it if the answer is already checked.
    Choose(usize),
    Check,
    TryAgain,
    Step(Option<usize>),
}

impl Lab {
    /// Opens the exercise in a URL fragment. Invalid entries are kept, so that they can be
    /// highlighted.
    pub fn open(fragment: &str) -> Self {
        let address = format!("#{fragment}");
        let value = |key| parameter(&address, key).filter(|value| !value.is_empty());
        let server = |key| value(key).and_then(|name| ServerId::of_bank(name).ok());
        let mut lab = Self {
            cells: value(address::LAB)
                .map_or_else(|| Cells::of(&Logs::figure_8()), Cells::from_code),
            question: value("ask").and_then(Question::from_key).unwrap_or(Question::Election),
            pair: (server("leader"), server("follower")),
            quiz: Err(ParseError::NoLogs),
            ticked: BTreeSet::new(),
            explained: None,
            step: None,
        };
        lab.rebuild_quiz();
        lab
    }

    /// Returns the URL fragment for this exercise, without the student's answer.
    pub fn fragment(&self) -> Option<String> {
        let quiz = self.quiz.as_ref().ok()?;
        let (code, question) = (quiz.logs.to_code(), self.question.key());
        let pair =
            quiz.pair.map(|(leader, follower)| format!("&leader={leader}&follower={follower}"));
        Some(format!("{}={code}&ask={question}{}", address::LAB, pair.unwrap_or_default()))
    }

    pub fn apply(&mut self, change: Change) {
        match change {
            Change::Logs(cells) => {
                self.cells = cells;
                // Keep the answer if the logs are unchanged, as after adding an empty cell.
                if self.cells.logs().ok().as_ref() == self.logs() && self.logs().is_some() {
                    return self.step = None;
                }
            }
            Change::Ask(question) => self.question = question,
            Change::Leader(server) => self.pair.0 = Some(server),
            Change::Follower(server) => self.pair.1 = Some(server),
            Change::TryAgain => {}
            Change::Choose(choice) => return self.choose(choice),
            Change::Check => return self.explain(self.first_mistake().unwrap_or_default()),
            Change::Step(step) => return self.step = step,
        }
        self.rebuild_quiz();
    }

    pub fn logs(&self) -> Option<&Logs> {
        self.quiz.as_ref().ok().map(|quiz| &quiz.logs)
    }

    /// Whether the student was right about a choice; `None` where the lab cannot tell.
    pub fn is_right(&self, choice: usize) -> Option<bool> {
        let is_true = self.quiz.as_ref().ok()?.choices.get(choice)?.is_true?;
        Some(is_true == self.ticked.contains(&choice))
    }

    pub fn first_mistake(&self) -> Option<usize> {
        let choices = self.quiz.as_ref().map_or(0, |quiz| quiz.choices.len());
        let mistakes = || (0..choices).filter(|choice| self.is_right(*choice) == Some(false));
        mistakes().find(|choice| self.ticked.contains(choice)).or_else(|| mistakes().next())
    }

    pub fn explanation(&self) -> Option<&Explanation> {
        self.explained.as_ref().map(|(_, explanation)| explanation)
    }

    pub fn shown_step(&self) -> Option<&Step> {
        self.explanation()?.steps.get(self.step?)
    }

    /// Returns the logs to start a cluster from, and the candidate that should time out first.
    pub fn playable(&self) -> Option<(Logs, Option<ServerId>)> {
        let quiz = self.quiz.as_ref().ok().filter(|it| it.logs.check_consistency().is_ok())?;
        let explained = self.explanation().and_then(|explanation| explanation.candidate);
        Some((quiz.logs.clone(), explained.or(quiz.pair.map(|(leader, _)| leader))))
    }

    fn rebuild_quiz(&mut self) {
        self.quiz = self.cells.logs().map(|logs| Quiz::new(logs, self.question, self.pair));
        (self.ticked, self.explained, self.step) = (BTreeSet::new(), None, None);
    }

    fn choose(&mut self, choice: usize) {
        if self.explained.is_some() {
            self.explain(choice);
        } else if !self.question.is_multi_select() {
            self.ticked.insert(choice);
            self.explain(choice);
        } else if !self.ticked.remove(&choice) {
            self.ticked.insert(choice);
        }
    }

    fn explain(&mut self, choice: usize) {
        let explanation = self.quiz.as_ref().ok().and_then(|quiz| quiz.explain(choice));
        (self.explained, self.step) = (explanation.map(|it| (choice, it)), None);
    }
}
