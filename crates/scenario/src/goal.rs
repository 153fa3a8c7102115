//! Challenge goals: what a reader must achieve, and how an attempt is graded.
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
//! An [`Attempt`] only observes the world and its actions, so it grades a reader and a scripted
//! solution alike.

use super::condition::{Condition, condition};
use super::leader_line::LeaderLine;
use super::statement::time;
use super::{Moment, Past, ScenarioError};
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::values::{A_SPAN, number};
use raftbank_sim::action::{Chaos, parse_action};
use raftbank_sim::sim::{Action, Stamped, World};
use std::fmt;

/// The task of a challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The task in a sentence.
    pub sentence: String,
    /// The condition to reach.
    pub reach: Condition,
    /// The time for which the condition must hold without interruption.
    pub lasting: Span,
    /// The time limit.
    pub within: Span,
    pub forbidden: Vec<Forbidden>,
    /// A hint, shown on request.
    pub hint: Option<String>,
    /// An explanation, shown once the goal is reached.
    pub success: Option<String>,
}

/// `forbid crash S1`, `forbid more than 2 cut`: an action that the reader may not take, or only a
/// few times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forbidden {
    /// The first words of the action's text.
    pub words: String,
    /// The number of times that the action is allowed.
    pub at_most: usize,
}

/// Parses the rest of a `goal` statement, after its sentence.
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
    // The lines below the goal fill in the last three fields.
    Ok(Goal { sentence, reach, lasting, within, forbidden: Vec::new(), hint: None, success: None })
}

/// Parses the rest of a `forbid` statement.
pub(super) fn forbidden(cursor: &mut Cursor<'_>) -> Result<Forbidden, ScenarioError> {
    let mut at_most = 0;
    if cursor.take("more") {
        cursor.require("than")?;
        let expected = "the number of times allowed, in plain digits";
        let most = cursor.peek().and_then(|word| usize::try_from(number(word.text)?).ok());
        at_most = most.ok_or_else(|| cursor.unexpected(expected))?;
        cursor.word(expected)?;
    }
    let expected = "an action, or the words that it begins with, such as 'crash S1' or 'cut'";
    // The action parser fails in column 1 exactly if no action begins with the word.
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
    /// Whether a reader may ever take this action. Making a server lie is never allowed, and chaos
    /// mode (random faults) is not if anything is forbidden, since it could take that action on the
    /// reader's behalf.
    pub fn is_fair(&self, action: &Action) -> bool {
        match *action {
            Action::Lie { .. } => false,
            Action::Chaos { strength } => strength == Chaos::Off || self.forbidden.is_empty(),
            _ => true,
        }
    }
}

impl Forbidden {
    /// Whether the action's text begins with the forbidden words.
    pub fn covers(&self, action: &Action) -> bool {
        begins_with(action, &self.words)
    }

    /// Like [`Self::covers`], but the word `leader` stands for this server.
    fn covers_while_led_by(&self, leader: Option<ServerId>, action: &Action) -> bool {
        match LeaderLine::find(&self.words).zip(leader) {
            Some((words, leader)) => begins_with(action, &words.with_name(leader)),
            None => self.covers(action),
        }
    }

    pub(super) fn names_leader(&self) -> bool {
        LeaderLine::find(&self.words).is_some()
    }
}

fn begins_with(action: &Action, words: &str) -> bool {
    let text = action.to_string();
    text.strip_prefix(words).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
}

/// Writes the scenario syntax, without the keyword `forbid`.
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
    /// The attempt failed, for the reason in this sentence.
    Failed(String),
}

/// An attempt at a goal.
#[derive(Clone, Debug)]
pub struct Attempt {
    goal: Goal,
    began: Time,
    /// The number of the world's actions that have been checked.
    seen: usize,
    /// The number of uses of each restricted action.
    used: Vec<usize>,
    /// Whether a restriction has the word `leader`.
    names_leader: bool,
    /// The server that led at the last update, and so when the next action is taken. `None` unless
    /// a restriction asks for it.
    leader: Option<ServerId>,
    /// The time since which the condition has held without interruption.
    since: Option<Time>,
    outcome: Outcome,
}

impl Attempt {
    /// Starts an attempt at the world's current moment.
    pub fn begin(goal: Goal, world: &World) -> Self {
        let from = Moment { at: world.now(), steps: world.steps(), actions: world.actions().len() };
        let mut attempt = Self::begin_at(goal, from);
        attempt.note_leader(world);
        attempt
    }

    pub(super) fn begin_at(goal: Goal, from: Moment) -> Self {
        let used = vec![0; goal.forbidden.len()];
        Self {
            names_leader: goal.forbidden.iter().any(Forbidden::names_leader),
            goal,
            began: from.at,
            seen: from.actions,
            used,
            leader: None,
            since: None,
            outcome: Outcome::Open,
        }
    }

    /// Updates the attempt. Call this after every step of the world.
    pub fn update(&mut self, world: &World, past: &Past) {
        if self.outcome != Outcome::Open {
            return;
        }
        if past.former_meanings.forbid_ignores_leader {
            self.leader = None;
        }
        if let Some(why) = self.check_new_actions(world) {
            self.outcome = Outcome::Failed(why);
            return;
        }
        self.note_leader(world);
        let now = world.now();
        let deadline = self.began + self.goal.within;

        // The world changes only in steps, so a condition that held after the last step has held
        // until now, whatever this step changed.
        let met_at = self.since.map(|since| since + self.goal.lasting);
        if let Some(due) = met_at.filter(|due| *due <= now && *due <= deadline) {
            self.outcome = Outcome::Met(due);
        } else if now > deadline {
            let why = if self.goal.reach.holds(world, past) {
                format!("It has to last for {}.", self.goal.lasting)
            } else {
                self.goal.reach.obstacle(world, past)
            };
            self.outcome = Outcome::Failed(format!("Time's up. {why}"));
        } else if !self.goal.reach.holds(world, past) {
            self.since = None;
        } else {
            // The condition holds. Unless it has to last, that is enough.
            let since = *self.since.get_or_insert(now);
            if self.goal.lasting == Span::ZERO {
                self.outcome = Outcome::Met(since);
            }
        }
    }

    fn note_leader(&mut self, world: &World) {
        if self.names_leader {
            self.leader = world.view().leader().map(|leader| leader.id);
        }
    }

    /// Checks the actions since the last call, and describes the first that is not allowed.
    fn check_new_actions(&mut self, world: &World) -> Option<String> {
        let seen = std::mem::replace(&mut self.seen, world.actions().len());
        self.count(world.actions().get(seen..).unwrap_or_default())
    }

    /// Counts actions against the goal's restrictions, and describes the first that is not allowed.
    pub(super) fn count(&mut self, actions: &[Stamped]) -> Option<String> {
        for stamped in actions {
            for (forbidden, used) in self.goal.forbidden.iter().zip(&mut self.used) {
                if forbidden.covers_while_led_by(self.leader, &stamped.action) {
                    *used += 1;
                    if *used > forbidden.at_most {
                        let action = &stamped.action;
                        return Some(match forbidden.at_most {
                            0 if forbidden.names_leader() => {
                                format!("'{action}' isn't allowed here while that server leads.")
                            }
                            0 => format!("'{action}' isn't allowed here."),
                            most => format!("'{action}' is one too many: at most {most} here."),
                        });
                    }
                }
            }
        }
        None
    }

    /// Returns the current state of the attempt.
    pub fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    pub fn goal(&self) -> &Goal {
        &self.goal
    }

    /// Returns a sentence on why the goal has not been reached yet.
    pub fn obstacle(&self, world: &World, past: &Past) -> String {
        if self.goal.reach.holds(world, past) {
            return format!("So far, so good. It has to last for {}.", self.goal.lasting);
        }
        self.goal.reach.obstacle(world, past)
    }

    /// Whether an action is allowed now. The page disables the controls of those that are not.
    pub fn allows(&self, action: &Action) -> bool {
        self.allows_all(std::slice::from_ref(action))
    }

    /// Whether all of these actions are allowed, one after the other.
    pub fn allows_all(&self, actions: &[Action]) -> bool {
        self.used().all(|(forbidden, used)| {
            let is_covered = |action: &&Action| forbidden.covers_while_led_by(self.leader, action);
            let more = actions.iter().filter(is_covered).count();
            more <= forbidden.at_most.saturating_sub(used)
        })
    }

    /// Iterates over the restrictions, each with the number of matching actions so far.
    pub fn used(&self) -> impl Iterator<Item = (&Forbidden, usize)> {
        self.goal.forbidden.iter().zip(self.used.iter().copied())
    }

    /// Returns the time left.
    pub fn left(&self, now: Time) -> Span {
        (self.began + self.goal.within).since(now)
    }

    /// Returns how long the condition has held without interruption; `None` if it does not hold.
    pub fn held(&self, now: Time) -> Option<Span> {
        self.since.map(|since| now.since(since))
    }
}
