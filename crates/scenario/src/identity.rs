//! Compares lessons that were received as text, in a link or a file: with the course's challenge of
//! the same name, and with their own earlier wordings.

use super::library::{Chapter, Entry};
use super::{Scenario, Statement};
use crate::legacy;
use raftbank_bank::base::Hash;

/// The number of hexadecimal digits in a fingerprint.
const FINGERPRINT_DIGITS: usize = 16;

/// The part in which two challenges set different tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Difference {
    #[error("its cluster has different settings")]
    Settings,
    #[error("it starts from a different state")]
    Start,
    #[error("it has a different goal or time limit")]
    Goal,
    #[error("it forbids different actions")]
    Forbidden,
}

impl Scenario {
    /// Returns the course's challenge that has this scenario's title or claim, or had it in an
    /// earlier release.
    pub fn namesake(&self) -> Option<&'static Entry> {
        let title = self.title().unwrap_or_default().trim();
        let released = legacy::challenge_with_former_claim(&self.claim);
        let fits = |entry: &&Entry| {
            entry.title.eq_ignore_ascii_case(title)
                || entry.summary == self.claim
                || Some(entry.name) == released
        };
        Chapter::Challenges.lessons().find(fits)
    }

    /// Returns the first part in which the task differs from the original's. Wording and the
    /// solution are ignored.
    pub fn difference_from(&self, original: &Self) -> Option<Difference> {
        use Difference::{Forbidden, Goal, Settings, Start};
        let differs = |part: &Difference| self.task(*part) != original.task(*part);
        [Settings, Start, Goal, Forbidden].into_iter().find(differs)
    }

    /// Returns the statements that determine one part of the task.
    fn task(&self, part: Difference) -> Vec<Statement> {
        use Statement::*;
        let statements = self.statements().map(|(_, statement)| statement);
        let statements = statements.take_while(|statement| **statement != Solution);
        let of_part = statements.filter_map(|statement| match (part, statement) {
            (Difference::Goal, Goal(_)) => without_wording(statement),
            (Difference::Settings, Cluster(_) | Seek(_))
            | (
                Difference::Start,
                Act(_)
                | ActOnLeader(_)
                | Change { .. }
                | Run(_)
                | RunSteps { .. }
                | RunUntil { .. },
            )
            | (Difference::Forbidden, Forbid(_)) => Some(statement.clone()),
            _ => None,
        });
        of_part.collect()
    }

    /// Returns a digest that all wordings of a lesson share. It covers the runs, the steps, the
    /// options' conditions in their order, and the challenge. It covers the title too, so that a
    /// teacher can set the same questions again. Do not store it: it may change with any release.
    pub fn outline(&self) -> Hash {
        let statements = self.statements().map(|(_, statement)| statement);
        let statements = statements.take_while(|statement| **statement != Statement::Solution);
        let statements: Vec<_> = statements.filter_map(without_wording).collect();
        // Without its `revision=`, a challenge could be solved on another engine.
        let pins: Vec<bool> = self.revision_pins().collect();
        Hash::of(format!("{statements:?} {pins:?}").as_bytes())
    }

    /// Returns a digest of the text, by which authors recognise their own challenge. Indentation
    /// and blank lines are ignored.
    pub fn fingerprint(&self) -> String {
        let lines = self.blocks.iter().flat_map(|block| &block.source).map(|line| line.trim());
        let text = lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n");
        Hash::of(text.as_bytes()).to_string().chars().take(FINGERPRINT_DIGITS).collect()
    }
}

/// Returns the part of a statement that tells one lesson from another.
fn without_wording(statement: &Statement) -> Option<Statement> {
    use Statement::*;
    match statement {
        Spotlight(_) | Point(_) | Label(..) | Caption(_) | Because(_) | Know(_) | Hint(_)
        | Success(_) | Expect(_) | Check | Why(_) => None,
        Step(_) => Some(Step(String::new())),
        Predict(_) => Some(Predict(String::new())),
        Answer { condition, .. } => {
            Some(Answer { text: String::new(), condition: condition.clone(), is_intended: false })
        }
        Goal(goal) => {
            Some(Goal(Box::new(super::Goal { sentence: String::new(), ..(**goal).clone() })))
        }
        other => Some(other.clone()),
    }
}
