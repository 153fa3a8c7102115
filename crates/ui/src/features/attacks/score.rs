//! The list of attacks and their count. Faults and losses are those that the challenge *Try to make
//! the bank lose money* counts.

use super::attack::{self, Attack};
use super::{Kind, Sandbox, lost_reply, result};
use crate::features::sidebar::{Headline, rules, violation};
use crate::model::queries::{faults, losses};
use raftbank_sim::check::{Property, Violation};
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{ActionKind, Simulation};
use raftbank_text::thousands;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The length of the list. The stylesheet shows as many rows as fit.
const ROWS_MAX: usize = 5;

const LOST_EARLIER: &str = "An earlier attack has cost the bank money.";

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Score {
    /// The newest attacks, oldest first.
    pub rows: Vec<Row>,
    /// The number of attacks that lost no money, listed or not.
    pub survived: u64,
    pub has_lost: bool,
    /// The sum that is lost, or 0 if only the invariant checkers know of the loss.
    pub lost: u64,
}

/// An attack and its result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Row {
    /// The turn of the attack, which is its position among the run's steps and actions. `None` if
    /// it belongs to an earlier run.
    #[serde(skip)]
    pub id: Option<u64>,
    /// The part of the sequence that this attack has shown to its end.
    #[serde(skip)]
    pub completes: Option<Kind>,
    /// Whether it is a lie, whose harm may show only after its run has ended.
    #[serde(default)]
    pub is_lie: bool,
    pub description: String,
    /// The result, or what it waits for.
    pub result: String,
    pub outcome: Outcome,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Outcome {
    /// The result is not known yet.
    Open,
    Survived,
    Lost,
}

/// The facts about a run's attacks that the run itself does not have.
pub(super) struct Scope {
    /// The person who made them: `You`.
    pub subject: &'static str,
    pub sandbox: Option<Sandbox>,
    /// The attacks that were made in sandboxes meanwhile, each with its turn in this run.
    pub elsewhere: Vec<(u64, Row)>,
}

impl Score {
    /// Writes the count: `2 survived, no money lost`.
    pub(crate) fn summary(&self) -> String {
        let money = match (self.has_lost, self.lost) {
            (false, _) => "no money lost".to_owned(),
            (true, 0) => "money lost".to_owned(),
            (true, 1) => "1 coin lost".to_owned(),
            (true, sum) => format!("{} coins lost", thousands(sum)),
        };
        match self.survived {
            _ if self.rows.is_empty() => "none yet".to_owned(),
            0 => money,
            survived => format!("{} survived, {money}", thousands(survived)),
        }
    }

    pub(super) fn add(&mut self, row: Row) {
        if row.completes.is_none_or(Kind::is_counted) {
            self.count(row.outcome);
        }
        self.rows.push(row);
        self.rows.drain(..self.rows.len().saturating_sub(ROWS_MAX));
    }

    fn count(&mut self, outcome: Outcome) {
        self.survived = self.survived.saturating_add(u64::from(outcome == Outcome::Survived));
        self.has_lost |= outcome == Outcome::Lost;
    }

    /// Adds the attacks of the run that is shown.
    pub(super) fn with_run(mut self, branches: &Branches, scope: Scope) -> Self {
        let (simulation, world) = (branches.shown(), branches.shown().world());
        let mut attacks = attack::list(simulation);
        attacks
            .retain(|attack| attack.start >= scope.sandbox.map_or(0, Sandbox::inherited_actions));
        if attacks.is_empty() && self.rows.is_empty() && scope.elsewhere.is_empty() {
            return self;
        }
        let loses_reply = scope.sandbox.is_some_and(Sandbox::loses_reply);
        let harm = Harm::of(simulation, &attacks, loses_reply);
        let headline = Headline::of(world);
        if let Some(harm) = &harm {
            self.has_lost = true;
            self.lost = self.lost.saturating_add(harm.sum);
        }

        // The attack that is blamed for a loss, and every later one, counts as lost.
        let mut rows = scope.elsewhere;
        rows.retain(|(turn, _)| *turn <= world.turn());
        for (position, actions) in attacks.iter().enumerate() {
            let harm = harm.as_ref().filter(|harm| harm.blamed <= position);
            // A script can make thousands of faults, so those that are not listed are only counted.
            if position + ROWS_MAX < attacks.len() {
                self.count(if harm.is_some() { Outcome::Lost } else { Outcome::Survived });
                continue;
            }
            let attack = Attack::of(branches, actions.clone());
            let mut row = if loses_reply && position == 0 {
                Row { id: Some(attack.turn), ..lost_reply::row(world, harm.is_some()) }
            } else {
                result::row(
                    &attack,
                    scope.subject,
                    branches,
                    &headline,
                    position + 1 == attacks.len(),
                )
            };
            if let Some(harm) = harm {
                let is_blamed = harm.blamed == position;
                row.outcome = Outcome::Lost;
                row.result = if is_blamed { &harm.sentence } else { LOST_EARLIER }.to_owned();
            }
            rows.push((attack.turn, row));
        }

        // A sandbox was opened after the attack that has the same turn.
        rows.sort_by_key(|(turn, row)| (*turn, row.id.is_none()));
        rows.into_iter().for_each(|(_, row)| self.add(row));
        self
    }

    /// Ends the wait of every open row, because its run ends without a loss.
    pub(super) fn closed(mut self) -> Self {
        for row in &mut self.rows {
            row.id = None;
            row.completes = None;
            if row.outcome == Outcome::Open && row.is_lie {
                row.result = "The page cannot tell what harm that did.".to_owned();
            } else if row.outcome == Outcome::Open {
                row.outcome = Outcome::Survived;
                row.result = result::NO_LOSS.to_owned();
                self.survived = self.survived.saturating_add(1);
            }
        }
        self
    }
}

/// The money that a run has lost.
struct Harm {
    /// The position of the attack behind the loss.
    blamed: usize,
    sentence: String,
    sum: u64,
}

impl Harm {
    fn of(simulation: &Simulation, attacks: &[Range<usize>], loses_reply: bool) -> Option<Self> {
        let actions = simulation.world().actions();

        // Two sources show a loss. `losses` gives the sum, but needs a leader and a client's reply.
        // The invariant checkers give no sum, but know sooner and never forget.
        let losses = losses::losses(simulation.world());
        let is_about_money = |found: &&Violation| {
            matches!(found.property, Property::ExactlyOnce | Property::AcknowledgedStays)
        };
        let violations = simulation.checkers().violations();
        let violation = violations.filter(is_about_money).min_by_key(|found| found.event);
        let mut sentence = match losses.first() {
            Some(first) => losses::describe(first, &losses),
            None => violation::describe(simulation, violation?),
        };

        // Raft tolerates crashes and cuts, so with its rules on, a lie or an edit is to blame.
        // Otherwise the last attack before the violation is.
        let is_in_time = |attack: &Range<usize>| {
            violation.is_none_or(|found| actions[attack.start].at <= found.at)
        };
        let is_lie = |attack: &Range<usize>| {
            matches!(actions[attack.start].action.kind(), ActionKind::Lie { .. })
        };
        let is_untolerated = |attack: &Range<usize>| {
            is_in_time(attack) && (is_lie(attack) || faults::edits_a_disk(&actions[attack.clone()]))
        };
        let blamed = match violation {
            Some(found) if loses_reply && found.property == Property::ExactlyOnce => Some(0),
            Some(_) if !rules::are_safe(simulation.world().config().rules) => {
                attacks.iter().rposition(is_in_time)
            }
            _ => attacks.iter().rposition(is_untolerated),
        };
        if blamed.is_some_and(|position| is_lie(&attacks[position])) {
            sentence += " Raft does not tolerate liars.";
        }
        Some(Self { blamed: blamed.unwrap_or(0), sentence, sum: losses::total(&losses) })
    }
}
