//! Goals: what a reader is asked to achieve, and how an attempt is graded.
//!
//! ```text
//! goal "Make S1 lose its leadership." reach not S1 leads within 10s
//! forbid crash S1
//! forbid more than 2 cut
//! solution
//! isolate S1
//! run until not S1 leads
//! ```
//!
//! An [`Attempt`] only reads the world and its actions, whoever plays.

use super::condition::{Condition, condition};
use super::statement::time;
use super::{Moment, Past, ScenarioError};
use crate::action::cursor::Cursor;
use crate::action::values::{A_SPAN, number};
use crate::action::{Chaos, parse_action};
use crate::base::{Span, Time};
use crate::sim::{Action, ActionKind, Stamped, World};
use std::fmt;

/// What the reader must achieve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The task in a sentence.
    pub sentence: String,
    /// What must become so.
    pub reach: Condition,
    /// How long the condition must hold without a break.
    pub lasting: Span,
    /// The time limit.
    pub within: Span,
    pub forbidden: Vec<Forbidden>,
    /// Helps who asks.
    pub hint: Option<String>,
    /// Why the solution works.
    pub success: Option<String>,
}

/// `forbid crash S1`, `forbid more than 2 cut`: an action that the reader may not take, or only a
/// few times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forbidden {
    /// The words with which the action begins.
    pub words: String,
    /// How often it is allowed.
    pub at_most: usize,
}

/// Reads what follows the sentence of a `goal`.
pub(super) fn goal(sentence: String, cursor: &mut Cursor<'_>) -> Result<Goal, ScenarioError> {
    cursor.require("reach")?;
    let reach = condition(cursor)?;
    let lasting = if cursor.take("for") { time(cursor, A_SPAN)? } else { Span::ZERO };
    cursor.require("within")?;
    let at = cursor.at();
    let within = time(cursor, A_SPAN)?;
    if lasting > within {
        return Err(cursor.error(at, format!("it cannot last {lasting} within {within}")));
    }
    let (forbidden, hint, success) = (Vec::new(), None, None);
    Ok(Goal { sentence, reach, lasting, within, forbidden, hint, success })
}

/// Reads what follows the word `forbid`.
pub(super) fn forbidden(cursor: &mut Cursor<'_>) -> Result<Forbidden, ScenarioError> {
    let mut at_most = 0;
    if cursor.take("more") {
        cursor.require("than")?;
        let expected = "how often it may be done, in plain digits";
        let most = cursor.peek().and_then(|word| usize::try_from(number(word.text)?).ok());
        at_most = most.ok_or_else(|| cursor.unexpected(expected))?;
        cursor.word(expected)?;
    }
    let expected = "an action, or the words that it begins with, such as 'crash S1' or 'cut'";
    // A word with which no action begins is refused at its first letter.
    let known = |word: &str| parse_action(word).err().is_none_or(|error| error.column > 1);
    if !cursor.peek().is_some_and(|word| known(word.text)) {
        return Err(cursor.unexpected(expected));
    }
    let mut words: Vec<&str> = Vec::new();
    while cursor.peek().is_some() {
        words.push(cursor.word(expected)?.text);
    }
    Ok(Forbidden { words: words.join(" "), at_most })
}

impl Goal {
    /// False for what no reader may do: lies, and chaos where it could do something forbidden in the
    /// reader's place.
    pub fn is_fair(&self, action: &Action) -> bool {
        match action.kind() {
            ActionKind::Lie { .. } => false,
            ActionKind::Chaos { strength } => strength == Chaos::Off || self.forbidden.is_empty(),
            _ => true,
        }
    }
}

impl Forbidden {
    /// True for an action whose text begins with the words.
    pub fn covers(&self, action: &Action) -> bool {
        let text = action.to_string();
        let rest = text.strip_prefix(&self.words);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    }
}

/// As in a scenario, without the word `forbid`.
impl fmt::Display for Forbidden {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.at_most {
            0 => f.write_str(&self.words),
            most => write!(f, "more than {most} {}", self.words),
        }
    }
}

/// The state of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Open,
    /// The goal was reached at this time.
    Met(Time),
    /// The attempt failed. A sentence says why.
    Failed(String),
}

/// An attempt at a goal.
#[derive(Clone, Debug)]
pub struct Attempt {
    goal: Goal,
    began: Time,
    /// How many of the world's actions have been checked.
    seen: usize,
    /// How often each forbidden action was taken.
    used: Vec<usize>,
    /// Since when the condition has held without a break.
    since: Option<Time>,
    outcome: Outcome,
}

impl Attempt {
    /// Begins now.
    pub fn begin(goal: Goal, world: &World) -> Self {
        let (at, steps, actions) = (world.now(), world.steps(), world.actions().len());
        Self::begin_at(goal, Moment { at, steps, actions })
    }

    pub(super) fn begin_at(goal: Goal, from: Moment) -> Self {
        let used = vec![0; goal.forbidden.len()];
        Self { goal, began: from.at, seen: from.actions, used, since: None, outcome: Outcome::Open }
    }

    /// Updates the attempt. Call this after every step of the world.
    pub fn look(&mut self, world: &World, past: &Past) {
        if self.outcome != Outcome::Open {
            return;
        }
        if let Some(why) = self.transgression(world) {
            self.outcome = Outcome::Failed(why);
            return;
        }
        let (now, ends) = (world.now(), self.began + self.goal.within);
        // Up to this moment the condition held without a break, whatever is true from now on.
        let lasted = self.since.map(|since| since + self.goal.lasting).filter(|due| *due <= now);
        if let Some(due) = lasted.filter(|due| *due <= ends) {
            self.outcome = Outcome::Met(due);
        } else if now > ends {
            let why = match self.goal.reach.holds(world, past) {
                true => format!("It has to last for {}.", self.goal.lasting),
                false => self.goal.reach.obstacle(world, past),
            };
            self.outcome = Outcome::Failed(format!("Time's up. {why}"));
        } else if !self.goal.reach.holds(world, past) {
            self.since = None;
        } else {
            let since = *self.since.get_or_insert(now);
            if self.goal.lasting == Span::ZERO {
                self.outcome = Outcome::Met(since);
            }
        }
    }

    /// Names the first new action that is forbidden, or that was taken too often.
    fn transgression(&mut self, world: &World) -> Option<String> {
        let seen = std::mem::replace(&mut self.seen, world.actions().len());
        self.count(world.actions().get(seen..).unwrap_or_default())
    }

    /// Counts actions against what is forbidden, and names the first that is not allowed.
    pub(super) fn count(&mut self, actions: &[Stamped]) -> Option<String> {
        for stamped in actions {
            for (forbidden, used) in self.goal.forbidden.iter().zip(&mut self.used) {
                if forbidden.covers(&stamped.action) {
                    *used += 1;
                    if *used > forbidden.at_most {
                        let action = &stamped.action;
                        return Some(match forbidden.at_most {
                            0 => format!("'{action}' isn't allowed here."),
                            most => format!("'{action}' is one too many: at most {most} here."),
                        });
                    }
                }
            }
        }
        None
    }

    /// How it stands.
    pub fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    pub fn goal(&self) -> &Goal {
        &self.goal
    }

    /// What stands in the way of the goal now, in a sentence.
    pub fn obstacle(&self, world: &World, past: &Past) -> String {
        match self.goal.reach.holds(world, past) {
            true => format!("So far, so good. It has to last for {}.", self.goal.lasting),
            false => self.goal.reach.obstacle(world, past),
        }
    }

    /// Whether this may be done now. The page switches off what may not.
    pub fn allows(&self, action: &Action) -> bool {
        self.allows_all(std::slice::from_ref(action))
    }

    /// Whether all of these may be done, one after the other.
    pub fn allows_all(&self, actions: &[Action]) -> bool {
        self.used().all(|(forbidden, used)| {
            let more = actions.iter().filter(|action| forbidden.covers(action)).count();
            more <= forbidden.at_most.saturating_sub(used)
        })
    }

    /// The forbidden actions, each with how often it was taken.
    pub fn used(&self) -> impl Iterator<Item = (&Forbidden, usize)> {
        self.goal.forbidden.iter().zip(self.used.iter().copied())
    }

    /// The time that is left.
    pub fn left(&self, now: Time) -> Span {
        (self.began + self.goal.within).since(now)
    }

    /// How long the condition has held without a break; `None` if it does not hold.
    pub fn held(&self, now: Time) -> Option<Span> {
        self.since.map(|since| now.since(since))
    }
}
