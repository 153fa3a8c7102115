//! The answers that an author has marked as `intended`, and the search for the extension of Raft
//! that makes a run disagree with one.
//!
//! A mark never decides which answer is right: it only makes the scenario fail if the run makes
//! another one right. An [`Inquiry`] then plays the scenario again without each extension. It names
//! one only if the intended answer is right in that run.

use super::error::PlayError;
use super::{Preparation, Scenario, ScenarioError, Statement};
use raftbank_bank::base::{Rule, Rules};
use raftbank_sim::sim::Simulation;

/// The sets of extensions that an inquiry switches off, in this order.
const SUSPECTS: [&[Rule]; 5] = [
    &[Rule::PreVote],
    &[Rule::CheckQuorum],
    &Rule::EXTENSIONS,
    &[Rule::OpeningBlock],
    &[Rule::Verification],
];

impl Scenario {
    /// Rejects a question with more than one intended answer.
    pub(super) fn check_marks(&self) -> Result<(), ScenarioError> {
        let mut first = None;
        for (line, statement) in self.statements() {
            if matches!(statement, Statement::Predict(_)) {
                first = None;
            } else if matches!(statement, Statement::Answer { is_intended: true, .. })
                && let Some(first) = first.replace(line)
            {
                return Err(PlayError::SecondMark { first }.at(line));
            }
        }
        Ok(())
    }

    /// Returns the scenario up to the end of the step that has this line.
    fn until_end_of_step(&self, line: usize) -> Self {
        use Statement::{Cluster, Goal, Know, Step};
        let mut later = self.statements().filter(|(later, _)| *later > line);
        let end = later.find(|(_, next)| matches!(next, Step(_) | Know(_) | Goal(_) | Cluster(_)));
        let end = end.map_or(usize::MAX, |(end, _)| end);
        let mut part = self.clone();
        for block in &mut part.blocks {
            block.statements.retain(|(line, _)| *line < end);
        }
        part
    }

    /// Returns the line and the rules of the last `cluster`.
    fn last_rules(&mut self) -> (usize, &mut Rules) {
        let statements = self.blocks.iter_mut().flat_map(|block| &mut block.statements);
        let mut clusters = statements.filter_map(|(line, statement)| match statement {
            Statement::Cluster(opening) => Some((*line, &mut opening.config.rules)),
            _ => None,
        });
        clusters.next_back().expect("a parsed scenario sets up a cluster")
    }
}

/// The search for the extension that keeps an intended answer from being right.
#[derive(Clone, Debug)]
pub(super) struct Inquiry {
    error: ScenarioError,
    /// The runs that remain to be played, the next one last. Each has the sentences that the error
    /// gains if it passes.
    trials: Vec<(Preparation, String)>,
}

impl Inquiry {
    /// Prepares the inquiry into the `error` of the question that has the mark on `line`. Each of
    /// its runs takes at most `max_steps` simulation steps.
    pub(super) fn new(
        scenario: &Scenario,
        line: usize,
        error: ScenarioError,
        max_steps: u64,
    ) -> Self {
        let part = scenario.until_end_of_step(line);
        let trial = |suspects: &[Rule]| {
            let mut changed = part.clone();
            let (cluster, rules) = changed.last_rules();
            if !suspects.iter().all(|rule| rules.is_on(*rule)) {
                return None;
            }
            *rules = suspects.iter().copied().fold(*rules, Rules::without);
            let names: Vec<&str> = suspects.iter().copied().map(Rule::name).collect();
            let off: Vec<&str> = rules.off().map(Rule::name).collect();
            let finding = format!(
                ". The cause is {}, {} that Figure 2 lacks. With off={} in the cluster on line \
                 {cluster}, the intended answer is right",
                names.join(" and "),
                if names.len() == 1 { "an extension" } else { "extensions" },
                off.join(","),
            );
            Some((Preparation::new(changed, max_steps).without_inquiry(), finding))
        };
        Self { error, trials: SUSPECTS.into_iter().rev().filter_map(trial).collect() }
    }

    /// Plays about this many steps. Returns the error, with its cause if one was found, at the end.
    pub(super) fn advance(&mut self, steps: u64) -> Option<ScenarioError> {
        let Some((trial, finding)) = self.trials.last_mut() else {
            return Some(self.error.clone());
        };
        match trial.advance(steps) {
            Ok(false) => {}
            Ok(true) => {
                self.error.message += finding;
                self.trials.clear();
            }
            Err(_) => drop(self.trials.pop()),
        }
        None
    }

    /// Returns the simulation that is being stepped, if there is one.
    pub(super) fn simulation(&self) -> Option<&Simulation> {
        let (trial, _) = self.trials.last()?;
        trial.simulation()
    }

    /// Plays all of the inquiry at once.
    pub(super) fn finish(mut self) -> ScenarioError {
        loop {
            if let Some(error) = self.advance(u64::MAX) {
                return error;
            }
        }
    }
}
