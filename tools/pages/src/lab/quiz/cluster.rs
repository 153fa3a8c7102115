//! The Log lab's questions about all logs: who can win, what is safe, and whether the logs can
//! occur. Each `on_…` method fills in a quiz, and each `explain_…` method gives the reasons for a
//! choice.
//!
//! An entry is *safe* if no future leader can overwrite it. A *stretch* is a run of entries that
//! share a term and are in the same logs, given by its first and last entry.

use super::{Choice, Explanation, Quiz, Solution, Step, one_of};
use raftbank_bank::base::{Index, ServerId};
use raftbank_lab::{Election, Givens, Occurrence, Round, Safety, Violation, words};
use raftbank_raft::Position;
use raftbank_text::{count, plural};

impl Quiz {
    /// Returns the next election, without the servers that this question takes to be down.
    pub(crate) fn election(&self) -> Election<'_> {
        Election::new(&self.logs, &self.givens.down)
    }

    pub(super) fn on_election(mut self, givens: Givens) -> Self {
        self.givens.down = givens.down;
        let (election, down) = (self.election(), &self.givens.down);
        let choice = |server: ServerId| Choice {
            label: self.logs.name(server),
            is_true: election.can_win(server),
            detail: if election.is_down(server) {
                "down".to_owned()
            } else {
                count(election.voters(server).len(), "vote")
            },
            fact: if election.can_win(server) == Some(true) { "it can" } else { "it can’t" },
        };
        let mut prompt = "Choose every server that can win if it asks first.".to_owned();
        if !down.is_empty() {
            let names = words::names(self.logs.layout(), down);
            prompt = format!("{names} {} down. {prompt}", plural(down.len(), "is", "are"));
        }
        Self {
            prompt,
            choices: self.logs.servers().map(choice).collect(),
            answer: words::election_verdict(&election),
            solution: Solution::Election,
            ..self
        }
    }

    pub(super) fn explain_votes(&self, candidate: ServerId) -> Explanation {
        let reasons = vec![words::votes(&self.election(), candidate)];
        Explanation { reasons, candidate: Some(candidate), ..Explanation::default() }
    }

    pub(super) fn on_safety(self) -> Self {
        let layout = self.logs.layout();
        let safety = match Safety::of(&self.logs) {
            Ok(safety) => safety,
            Err(why) => return Self { prompt: words::no_answer(layout, &why), ..self },
        };
        let stretches = self.logs.stretches();
        let choice = |stretch: &[Position; 2]| Choice {
            label: words::stretch(layout, *stretch),
            is_true: safety.verdict(stretch[0]).is_safe(),
            detail: String::new(),
            fact: if safety.is_safe(stretch[0]) { "it’s safe" } else { "it’s not safe" },
        };
        let prompt = if stretches.is_empty() {
            "These logs have no entries yet."
        } else {
            "Choose every entry that no future leader can overwrite."
        };
        Self {
            prompt: prompt.to_owned(),
            choices: stretches.iter().map(choice).collect(),
            answer: words::safe_entries(&safety),
            solution: Solution::Safety(safety, stretches),
            ..self
        }
    }

    pub(super) fn explain_safety(&self, safety: &Safety, stretch: [Position; 2]) -> Explanation {
        let [first, last] = stretch;
        // If the stretch is not safe, these are the terms of a future run that overwrites it.
        let future = safety.overwrite(first);
        let indexes =
            |server| (first.index.0..=last.index.0).map(move |index| (server, Index(index)));
        Explanation {
            reasons: vec![words::outlook(safety, stretch)],
            candidate: future.as_ref().map(|future| future[0].leader),
            marked: self.logs.holders(first).into_iter().flat_map(indexes).collect(),
            steps: future.iter().flatten().map(step).collect(),
        }
    }

    pub(super) fn on_occurrence(self) -> Self {
        let occurrence = Occurrence::of(&self.logs);
        // This is the position of the right answer among the three choices below.
        let right = match occurrence {
            Occurrence::Possible(_) => Some(0),
            Occurrence::OnlyLater(..) => Some(1),
            Occurrence::Impossible(_) => Some(2),
            Occurrence::Unknown => None,
        };
        let later = format!("Only with an election after term {}", self.logs.current_term());
        Self {
            prompt: "Is there a history, under Raft’s rules, that ends with these logs?".to_owned(),
            choices: one_of(["Yes".to_owned(), later, "No".to_owned()], right),
            answer: words::verdict(&occurrence),
            solution: Solution::Occurrence(occurrence),
            ..self
        }
    }

    pub(super) fn explain_occurrence(&self, occurrence: &Occurrence) -> Explanation {
        let logs = &self.logs;
        // The answer may be another in a larger cluster, which the explanation then says first.
        let caveat = occurrence.larger_cluster(logs).map(|size| words::size_caveat(logs, size));
        Explanation {
            reasons: caveat.into_iter().chain(words::reasons(logs, occurrence)).collect(),
            candidate: None,
            marked: occurrence.violations(logs).iter().flat_map(Violation::entries).collect(),
            steps: occurrence.history().into_iter().flatten().map(step).collect(),
        }
    }
}

fn step(round: &Round) -> Step {
    let (title, text) = (format!("Term {}", round.term), words::round(round));
    Step { title, text, leader: Some(round.leader), after: round.after.clone(), marked: Vec::new() }
}
