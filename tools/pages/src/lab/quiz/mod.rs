//! The choices, answer and explanation of each [`Question`] about given logs.
//!
//! [`cluster`] has the questions about all logs, and [`roles`] those about a leader or a follower.

mod cluster;
mod roles;

use raftbank_bank::base::{Index, ServerId};
use raftbank_lab::{Givens, Logs, Occurrence, Question, Safety};
use raftbank_raft::Position;

/// A question applied to specific logs, with its solution.
pub(crate) struct Quiz {
    pub logs: Logs,
    /// The facts that this question uses, with defaults for those that the student has not chosen.
    pub givens: Givens,
    /// The detailed question, or the reason why it does not apply to these logs.
    pub prompt: String,
    pub choices: Vec<Choice>,
    /// The correct answer as a sentence.
    pub answer: String,
    solution: Solution,
}

pub(crate) struct Choice {
    pub label: String,
    /// Whether the choice is correct; `None` if the lab cannot tell.
    pub is_true: Option<bool>,
    /// Shown after the check, as is `fact`. For example, `5 votes` and `it can`.
    pub detail: String,
    pub fact: &'static str,
}

enum Solution {
    None,
    Election,
    /// With the first and the last entry that each choice stands for.
    Safety(Safety, Vec<[Position; 2]>),
    Occurrence(Occurrence),
    /// The same explanation for every choice.
    Single(Explanation),
}

/// The reason why a choice is right or wrong.
#[derive(Clone, Default)]
pub(crate) struct Explanation {
    /// One paragraph for each reason.
    pub reasons: Vec<String>,
    /// The candidate whose votes are shown beside the logs.
    pub candidate: Option<ServerId>,
    /// The entries to highlight.
    pub marked: Vec<(ServerId, Index)>,
    pub steps: Vec<Step>,
}

/// A step of an explanation: one term of a past or future run, or one AppendEntries.
#[derive(Clone)]
pub(crate) struct Step {
    pub title: String,
    pub text: String,
    pub leader: Option<ServerId>,
    pub after: Logs,
    pub marked: Vec<(ServerId, Index)>,
}

impl Quiz {
    pub(super) fn new(logs: Logs, question: Question, givens: &Givens) -> Self {
        let mut givens = givens.clone();
        // Drop the facts about servers that these logs do not have.
        givens.fit(&logs);
        // The quiz records only the facts that its question uses, and each `on_…` method adds its
        // own. Every answer may depend on the current terms.
        let mut used = Givens::default();
        used.current_terms.clone_from(&givens.current_terms);
        let quiz = Self {
            logs,
            givens: used,
            prompt: String::new(),
            choices: Vec::new(),
            answer: String::new(),
            solution: Solution::None,
        };
        match question {
            Question::Election => quiz.on_election(givens),
            Question::Safety => quiz.on_safety(),
            Question::Occurrence => quiz.on_occurrence(),
            Question::Commit => quiz.on_commit(givens),
            Question::Append => quiz.on_append(givens),
            Question::Repair => quiz.on_repair(givens),
        }
    }

    /// Whether an entry is safe; `None` unless this is the safety question and the lab can tell.
    pub(crate) fn is_safe(&self, entry: Position) -> Option<bool> {
        match &self.solution {
            Solution::Safety(safety, _) => safety.verdict(entry).is_safe(),
            _ => None,
        }
    }

    pub(crate) fn explain(&self, choice: usize) -> Option<Explanation> {
        match &self.solution {
            Solution::None => None,
            Solution::Election => Some(self.explain_votes(self.logs.servers().nth(choice)?)),
            Solution::Safety(safety, all) => Some(self.explain_safety(safety, *all.get(choice)?)),
            Solution::Occurrence(occurrence) => Some(self.explain_occurrence(occurrence)),
            Solution::Single(explanation) => Some(explanation.clone()),
        }
    }
}

/// Builds choices of which only the one at `right` is true. With `None`, the lab cannot tell.
fn one_of(labels: impl IntoIterator<Item = String>, right: Option<usize>) -> Vec<Choice> {
    let choice = |(index, label)| Choice {
        label,
        is_true: right.map(|right| right == index),
        detail: String::new(),
        fact: "",
    };
    labels.into_iter().enumerate().map(choice).collect()
}
