//! The Log lab: a student enters Raft logs, answers a question about them, and gets an explanation.
//!
//! `raftbank_lab` computes the answers. This module holds the student's input and choices
//! ([`Lab`]), the logs as they are typed ([`Cells`]), and each question with its explanations
//! ([`Quiz`]).

mod cells;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod edit;
mod own_logs;
mod quiz;
mod slides;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use cells::{Cell, Cells};
pub(crate) use edit::{Caret, Edit, InputKind, Key};
pub(crate) use quiz::{Choice, Explanation, Quiz, Step};
use raftbank_lab::Question;
pub(crate) use slides::Direction;

use raftbank_bank::base::{ServerId, Term};
use raftbank_input::Fragment;
use raftbank_lab::{
    Backup, Givens, Layout, Logs, MAX_FIRST_INDEX, Notation, ParseError, ReadError, Table, words,
};
use raftbank_ui::model::tool::LabStart;
use raftbank_ui::platform::address;
use std::collections::BTreeSet;

/// The state of an exercise.
pub(crate) struct Lab {
    pub cells: Cells,
    /// The server names, first index and cluster size that the student uses.
    pub layout: Layout,
    /// The text in the field for the first index.
    pub first_index: String,
    /// The facts that the student has chosen or pasted, for all questions.
    pub givens: Givens,
    /// The description of how pasted logs were read, until they are edited.
    pub reading: Option<String>,
    pub question: Question,
    /// The current question, or the parse error in the logs.
    pub quiz: Result<Quiz, ReadError>,
    /// The positions of the choices that the student has ticked.
    pub ticked: BTreeSet<usize>,
    /// The choice being explained and its explanation. Set once the answer is checked.
    pub explained: Option<(usize, Explanation)>,
    /// Index of the explanation step whose logs are shown instead of the student's.
    pub step: Option<usize>,
}

/// A user action in the lab.
pub(crate) enum Change {
    /// Replaces the whole exercise, and keeps the question.
    Load(Box<Lab>),
    Logs(Cells),
    ClusterSize(Option<usize>),
    FirstIndex(String),
    Ask(Question),
    Leader(ServerId),
    Follower(ServerId),
    ToggleDown(ServerId),
    CurrentTerm(ServerId, Option<Term>),
    Backup(Backup),
    /// Sets the text of one field of the AppendEntries.
    Field(usize, String),
    /// Toggles a choice, or explains it if the answer is already checked.
    Choose(usize),
    Check,
    /// Shows the answer to an audience, and explains the first choice.
    Reveal,
    TryAgain,
    Step(Option<usize>),
}

impl Lab {
    /// Opens the exercise in a URL fragment. Invalid entries are kept, so that they can be
    /// highlighted.
    pub(crate) fn open(fragment: &str) -> Self {
        let value = |key: &str| Fragment::new(fragment).get(key).filter(|text| !text.is_empty());
        let cells =
            value(address::LAB).map_or_else(|| Cells::of(&Logs::figure_8()), Cells::from_code);
        let question = value("ask").and_then(Question::from_key).unwrap_or(Question::Election);
        Self::new(cells, Layout::from_link(value), Givens::from_link(value), question)
    }

    pub(crate) fn of(logs: &Logs) -> Self {
        Self::new(Cells::of(logs), logs.layout().clone(), Givens::default(), Question::Election)
    }

    /// Reads pasted logs. `choices` are the notations that the student has picked where the text
    /// was ambiguous.
    pub(crate) fn paste(text: &str, choices: &[Notation]) -> Result<Self, ReadError> {
        let table = Table::read(text, choices)?;
        let cells = Cells::from_words(&table.rows);
        let cells = cells.map_err(|error| ReadError::in_layout(error, &table.layout))?;
        let reading = Some(words::reading(&table));
        Ok(Self { reading, ..Self::new(cells, table.layout, table.givens, Question::Election) })
    }

    fn new(cells: Cells, layout: Layout, givens: Givens, question: Question) -> Self {
        let mut lab = Self {
            cells,
            first_index: layout.first_index().to_string(),
            layout,
            givens,
            reading: None,
            question,
            quiz: Err(ReadError::Logs(ParseError::NoLogs)),
            ticked: BTreeSet::new(),
            explained: None,
            step: None,
        };
        lab.rebuild_quiz();
        lab
    }

    /// Returns the URL fragment for this exercise, without the student's answer. It has every cell,
    /// whether or not that is a valid term.
    pub(crate) fn fragment(&self) -> String {
        let givens = self.quiz.as_ref().map_or(&self.givens, |quiz| &quiz.givens);
        let (code, question) = (self.cells.to_code(), self.question.key());
        let (layout, givens) = (self.layout.to_link(), givens.to_link());
        format!("{}={code}{layout}&ask={question}{givens}", address::LAB)
    }

    /// Returns this exercise as it will be once the student has changed its cells to these.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn with_cells(&self, cells: Cells) -> Self {
        let mut lab =
            Self::new(self.cells.clone(), self.layout.clone(), self.givens.clone(), self.question);
        lab.apply(Change::Logs(cells));
        lab
    }

    /// Applies a user action. One that changes the exercise also clears the student's answer.
    pub(crate) fn apply(&mut self, change: Change) {
        match change {
            Change::Load(lab) => *self = Self { question: self.question, ..*lab },
            Change::Logs(cells) => {
                self.cells = cells;
                // Keep the answer if the logs are unchanged, as after adding an empty cell.
                if self.parse().ok().as_ref() == self.logs() && self.logs().is_some() {
                    return self.step = None;
                }
                self.reading = None;
                // Pasted text may name each entry's command, which no longer applies to edited
                // logs.
                self.layout.forget_commands();
            }
            Change::ClusterSize(size) => self.layout.set_cluster_size(size),
            Change::FirstIndex(text) => self.renumber(text),
            Change::Ask(question) => self.question = question,
            Change::Leader(server) => self.givens.leader = Some(server),
            Change::Follower(server) => self.givens.follower = Some(server),
            Change::ToggleDown(server) if self.givens.down.contains(&server) => {
                self.givens.down.retain(|down| *down != server);
            }
            Change::ToggleDown(server) => self.givens.down.push(server),
            Change::CurrentTerm(server, term) => {
                self.givens.current_terms.remove(&server);
                self.givens.current_terms.extend(term.map(|term| (server, term)));
            }
            Change::Backup(backup) => self.givens.backup = backup,
            Change::Field(at, text) => {
                let quiz = self.quiz.as_ref().ok();
                self.givens.message = quiz.and_then(|quiz| quiz.givens.message.clone());
                if let Some(field) = self.givens.message.iter_mut().flatten().nth(at) {
                    *field = text;
                }
            }
            Change::TryAgain => {}
            Change::Choose(choice) => return self.choose(choice),
            Change::Check => return self.explain(self.first_mistake().unwrap_or_default()),
            Change::Reveal => return self.explain(0),
            Change::Step(step) => return self.step = step,
        }
        self.rebuild_quiz();
    }

    pub(crate) fn logs(&self) -> Option<&Logs> {
        self.quiz.as_ref().ok().map(|quiz| &quiz.logs)
    }

    /// Returns the servers that have a row of cells, and then those with unknown logs.
    pub(crate) fn servers(&self) -> Vec<ServerId> {
        let size = self.layout.cluster_size().unwrap_or_default().max(self.cells.rows().len());
        ServerId::first(size as u8).collect()
    }

    /// Returns what the answer to the current question assumes.
    pub(crate) fn assumptions(&self) -> Option<String> {
        let logs = self.logs()?;
        Some(match self.question {
            Question::Commit | Question::Append => words::cluster(logs),
            _ => format!("{} {}", words::cluster(logs), words::assumption(logs)),
        })
    }

    /// Whether the student was right about a choice; `None` where the lab cannot tell.
    pub(crate) fn is_right(&self, choice: usize) -> Option<bool> {
        let is_true = self.quiz.as_ref().ok()?.choices.get(choice)?.is_true?;
        Some(is_true == self.ticked.contains(&choice))
    }

    /// Returns the first choice that was wrongly ticked, or else the first that was wrongly left
    /// out.
    pub(crate) fn first_mistake(&self) -> Option<usize> {
        let choices = self.quiz.as_ref().map_or(0, |quiz| quiz.choices.len());
        let mistakes = || (0..choices).filter(|choice| self.is_right(*choice) == Some(false));
        mistakes().find(|choice| self.ticked.contains(choice)).or_else(|| mistakes().next())
    }

    pub(crate) fn explanation(&self) -> Option<&Explanation> {
        self.explained.as_ref().map(|(_, explanation)| explanation)
    }

    pub(crate) fn shown_step(&self) -> Option<&Step> {
        self.explanation()?.steps.get(self.step?)
    }

    /// Returns the state to start a cluster from, if all its logs are known and consistent.
    pub(crate) fn playable(&self) -> Option<LabStart> {
        let is_complete = |logs: &Logs| logs.is_whole_cluster() && logs.check_consistency().is_ok();
        let quiz = self.quiz.as_ref().ok().filter(|quiz| is_complete(&quiz.logs))?;
        let explained = self.explanation().and_then(|explanation| explanation.candidate);
        let down = quiz.givens.down.clone();
        let candidate = explained.or(quiz.givens.leader).filter(|server| !down.contains(server));
        let logs = quiz.logs.iter().map(|(_, log)| log.to_vec()).collect();
        Some(LabStart { logs, term: quiz.logs.current_term(), candidate, down })
    }

    /// Sets the first index. Ignores a text that is neither empty nor a valid index.
    fn renumber(&mut self, text: String) {
        let index = if text.trim().is_empty() { Some(1) } else { text.trim().parse().ok() };
        if let Some(index) = index.filter(|index| *index <= MAX_FIRST_INDEX) {
            self.layout.set_first_index(index);
            self.first_index = text;
            self.reading = None;
        }
    }

    fn parse(&self) -> Result<Logs, ReadError> {
        let logs = self.cells.logs().map_err(|error| ReadError::in_layout(error, &self.layout))?;
        let logs = logs.with_layout(self.layout.clone());
        let mut givens = self.givens.clone();
        // Drop the facts about servers that these logs do not have.
        givens.fit(&logs);
        Ok(logs.with_current_terms(givens.current_terms))
    }

    fn rebuild_quiz(&mut self) {
        self.quiz = self.parse().map(|logs| Quiz::new(logs, self.question, &self.givens));
        self.ticked = BTreeSet::new();
        self.explained = None;
        self.step = None;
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
        self.explained = explanation.map(|explanation| (choice, explanation));
        self.step = None;
    }
}
