//! The lab's four kinds of question, with their choices, answers and explanations for given logs.

use crate::base::{Index, ServerId};
use crate::raft::Position;
use raftbank_lab::{Logs, Occurrence, Repair, RepairError, Round, Safety, words};
use raftbank_text::{count, sentence};

/// Number of choices offered for the repair question.
const REPAIR_CHOICES: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    Election,
    Safety,
    Occurrence,
    Repair,
}

impl Question {
    pub const ALL: [Self; 4] = [Self::Election, Self::Safety, Self::Occurrence, Self::Repair];

    pub fn text(self) -> &'static str {
        match self {
            Self::Election => "Who can win the next election?",
            Self::Safety => "Which entries are safe?",
            Self::Occurrence => "Can these logs occur?",
            Self::Repair => "How does the leader repair a follower?",
        }
    }

    /// Returns the question's value for the URL parameter `ask`.
    pub(super) fn key(self) -> &'static str {
        match self {
            Self::Election => "election",
            Self::Safety => "safe",
            Self::Occurrence => "occur",
            Self::Repair => "repair",
        }
    }

    pub(super) fn from_key(key: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|question| question.key() == key)
    }

    /// Whether any number of choices may be correct, rather than exactly one.
    pub fn is_multi_select(self) -> bool {
        matches!(self, Self::Election | Self::Safety)
    }
}

/// A question applied to specific logs, with its solution.
pub struct Quiz {
    pub logs: Logs,
    /// The detailed question, or the reason why it does not apply to these logs.
    pub prompt: String,
    pub choices: Vec<Choice>,
    /// The correct answer as a sentence.
    pub answer: String,
    /// The leader and follower, for the repair question.
    pub pair: Option<(ServerId, ServerId)>,
    solution: Solution,
}

pub struct Choice {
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
    Safety(Safety, Vec<[Position; 2]>),
    Occurrence(Occurrence),
    Repair(Repair),
}

/// The reason why a choice is right or wrong.
#[derive(Default)]
pub struct Explanation {
    pub reason: String,
    /// The candidate whose votes are shown beside the logs.
    pub candidate: Option<ServerId>,
    /// The entries to highlight.
    pub marked: Vec<(ServerId, Index)>,
    pub steps: Vec<Step>,
}

/// A step of an explanation: one term of a past or future run, or one AppendEntries of a repair.
pub struct Step {
    pub title: String,
    pub text: String,
    pub leader: ServerId,
    pub after: Logs,
    pub marked: Vec<(ServerId, Index)>,
}

impl Quiz {
    pub(super) fn new(
        logs: Logs,
        question: Question,
        pair: (Option<ServerId>, Option<ServerId>),
    ) -> Self {
        let (prompt, answer) = (String::new(), String::new());
        let quiz = Self {
            logs,
            prompt,
            choices: Vec::new(),
            answer,
            pair: None,
            solution: Solution::None,
        };
        match question {
            Question::Election => quiz.on_election(),
            Question::Safety => quiz.on_safety(),
            Question::Occurrence => quiz.on_occurrence(),
            Question::Repair => quiz.on_repair(pair),
        }
    }

    fn on_election(self) -> Self {
        let logs = &self.logs;
        let choice = |server: ServerId| Choice {
            label: server.to_string(),
            is_true: Some(logs.can_win(server)),
            detail: count(logs.voters(server).len(), "vote"),
            fact: if logs.can_win(server) { "it can" } else { "it can’t" },
        };
        Self {
            prompt: "Choose every server that can win if it asks first.".to_owned(),
            choices: logs.servers().map(choice).collect(),
            answer: format!("{} can win.", words::names(&logs.electable())),
            solution: Solution::Election,
            ..self
        }
    }

    fn on_safety(self) -> Self {
        let safety = match Safety::of(&self.logs) {
            Ok(safety) => safety,
            Err(why) => return Self { prompt: words::no_answer(&why), ..self },
        };
        let stretches = self.logs.stretches();
        let choice = |stretch: &[Position; 2]| Choice {
            label: words::stretch(*stretch),
            is_true: Some(safety.is_safe(stretch[0])),
            detail: String::new(),
            fact: if safety.is_safe(stretch[0]) { "it’s safe" } else { "it’s not safe" },
        };
        let prompt = match stretches.is_empty() {
            true => "These logs have no entries yet.",
            false => "Choose every entry that no future leader can overwrite.",
        };
        Self {
            prompt: prompt.to_owned(),
            choices: stretches.iter().map(choice).collect(),
            answer: words::safe_entries(&safety),
            solution: Solution::Safety(safety, stretches),
            ..self
        }
    }

    fn on_occurrence(self) -> Self {
        let occurrence = Occurrence::of(&self.logs);
        let right = match occurrence {
            Occurrence::Possible(_) => Some(0),
            Occurrence::OnlyLater(..) => Some(1),
            Occurrence::Impossible(_) => Some(2),
            Occurrence::Unknown => None,
        };
        let later = format!("Only with an election after term {}", self.logs.highest_term());
        Self {
            prompt: "Is there a history, under Raft’s rules, that ends with these logs?".to_owned(),
            choices: one_of(["Yes".to_owned(), later, "No".to_owned()], right),
            answer: words::verdict(&occurrence),
            solution: Solution::Occurrence(occurrence),
            ..self
        }
    }

    /// Builds the repair question. Defaults to the first electable leader and the follower that
    /// needs the most messages.
    fn on_repair(self, (leader, follower): (Option<ServerId>, Option<ServerId>)) -> Self {
        let electable = self.logs.electable();
        let leader = leader.filter(|it| electable.contains(it)).unwrap_or(electable[0]);
        let followers = self.logs.servers().filter(|server| *server != leader);
        let repairs = followers.map(|server| Repair::of(&self.logs, leader, server));
        let best = |repair: &Repair| (Some(repair.follower) == follower, repair.exchanges.len());
        let repair = match repairs.collect::<Result<Vec<_>, _>>() {
            Ok(repairs) => repairs.into_iter().max_by_key(best),
            Err(RepairError::Inconsistent(why)) => {
                return Self { prompt: words::no_answer(&why), ..self };
            }
            Err(error) => return Self { prompt: sentence(&error.to_string()), ..self },
        };
        let Some(repair) = repair else {
            let prompt = "A single server has no follower to repair. Add another one.".to_owned();
            return Self { prompt, ..self };
        };
        let (follower, rejections) = (repair.follower, repair.rejections());
        let least = rejections - rejections % REPAIR_CHOICES;
        Self {
            prompt: format!(
                "{leader} has just won, and goes back one entry after each rejection. How many \
                 AppendEntries does {follower} reject?"
            ),
            choices: one_of(
                (least..least + REPAIR_CHOICES).map(|it| it.to_string()),
                Some(rejections - least),
            ),
            answer: words::rejections(&repair),
            pair: Some((leader, follower)),
            solution: Solution::Repair(repair),
            ..self
        }
    }

    /// Whether an entry is safe; `None` unless this is the safety question.
    pub fn is_safe(&self, entry: Position) -> Option<bool> {
        match &self.solution {
            Solution::Safety(safety, _) => Some(safety.is_safe(entry)),
            _ => None,
        }
    }

    pub fn explain(&self, choice: usize) -> Option<Explanation> {
        let logs = &self.logs;
        Some(match &self.solution {
            Solution::None => return None,
            Solution::Election => {
                let candidate = logs.servers().nth(choice)?;
                let reason = words::votes(logs, candidate);
                Explanation { reason, candidate: Some(candidate), ..Explanation::default() }
            }
            Solution::Safety(safety, stretches) => {
                let [first, last] = *stretches.get(choice)?;
                let future = safety.overwrite(first);
                let indexes =
                    |server| (first.index.0..=last.index.0).map(move |it| (server, Index(it)));
                Explanation {
                    reason: words::fate(logs, [first, last], future.as_deref()),
                    candidate: future.as_ref().map(|future| future[0].leader),
                    marked: logs.holders(first).into_iter().flat_map(indexes).collect(),
                    steps: future.iter().flatten().map(Step::of_round).collect(),
                }
            }
            Solution::Occurrence(occurrence) => Explanation {
                reason: words::reason(occurrence),
                candidate: None,
                marked: occurrence.violation().map(|it| it.entries()).unwrap_or_default(),
                steps: occurrence.history().into_iter().flatten().map(Step::of_round).collect(),
            },
            Solution::Repair(repair) => Explanation {
                reason: format!(
                    "{} begins with nextIndex {}, just after its own last entry.",
                    repair.leader,
                    logs[repair.leader].len() + 1
                ),
                steps: Step::of_repair(repair),
                ..Explanation::default()
            },
        })
    }
}

fn one_of(labels: impl IntoIterator<Item = String>, right: Option<usize>) -> Vec<Choice> {
    let choice = |(index, label)| Choice {
        label,
        is_true: right.map(|it| it == index),
        detail: String::new(),
        fact: "",
    };
    labels.into_iter().enumerate().map(choice).collect()
}

impl Step {
    fn of_round(round: &Round) -> Self {
        let (title, text) = (format!("Term {}", round.term), words::round(round));
        Self { title, text, leader: round.leader, after: round.after.clone(), marked: Vec::new() }
    }

    fn of_repair(repair: &Repair) -> Vec<Self> {
        let steps = repair.exchanges.iter().zip(1..).map(|(exchange, number): (_, usize)| Self {
            title: format!("Message {number}"),
            text: format!("{}. {}", words::request(exchange), words::reply(repair, exchange)),
            leader: repair.leader,
            after: exchange.after.clone(),
            marked: [repair.leader, repair.follower].map(|it| (it, exchange.previous.index)).into(),
        });
        steps.collect()
    }
}
