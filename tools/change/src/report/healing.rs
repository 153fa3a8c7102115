//! Tells how a run gets stuck.
//!
//! To the search, *healing* is one step: 40 rounds of heartbeats and timeouts on a working network.
//! A reader needs to see what happens in them. So a report has the steps of the first rounds, until
//! they begin to repeat, and then one step that stands for all the other rounds.

use super::steps::they;
use super::{Replay, verdict};
use crate::model::{HEALING_ROUNDS, Label, Servers, Step, UNLIMITED_ROOM, Violation, World};
use crate::script::{COMMIT_INDEX, LOG, Mistake, ROLE, ValueId, server_name};
use raftbank_text::count;

/// The most steps of healing that are told, unless the first round alone has more.
const MAX_TOLD_STEPS: usize = 24;

/// The rounds of healing that a report tells.
pub(super) struct Healing {
    /// The whole run: the steps before healing, those of the told rounds, and a [`Step::Heal`].
    pub steps: Vec<Step>,
    pub down: Servers,
    room: u8,
    /// The position in `steps` at which each told round starts.
    round_starts: Vec<usize>,
    /// Whether every other round repeats a told one.
    repeats: bool,
}

/// The events of a round, without the numbers that keep rising, such as terms.
#[derive(PartialEq)]
struct Pattern {
    steps: Vec<Step>,
    /// Each server's role afterwards, and whether its log and its `commitIndex` have changed.
    servers: Vec<(ValueId, [bool; 2])>,
}

impl Healing {
    /// Adds the first rounds of healing to the replay of a run, if the run gets stuck.
    pub(super) fn unfold(replay: &mut Replay, steps: &[Step]) -> Result<Option<Self>, Mistake> {
        let Some((&last @ Step::Heal { down, room }, earlier)) = steps.split_last() else {
            return Ok(None);
        };
        let first = earlier.len();
        let mut world = replay.worlds[first].clone();
        let mut healed = world.clone();
        let Some(stuck) = healed.heal(&mut replay.script, down, room)? else { return Ok(None) };
        let bounds = [&[first], &stuck.round_ends[..]].concat();

        // Take the steps of healing again, to see the servers between the rounds.
        let mut patterns = Vec::new();
        let mut worlds = Vec::new();
        let max_rounds = stuck.round_ends.partition_point(|end| end - first <= MAX_TOLD_STEPS);
        let max_rounds = max_rounds.max(1);
        for (round, &[start, end]) in bounds.array_windows().enumerate() {
            let before = world.clone();
            for &step in &healed.steps[start..end] {
                world.take(&mut replay.script, step)?;
                worlds.extend((round < max_rounds).then(|| world.clone()));
            }
            patterns.push(Pattern::of(&before, &world));
        }

        // The world after the last round stays the last one.
        let until_repeated = rounds_until_repeated(&patterns, max_rounds);
        let rounds = until_repeated.unwrap_or(max_rounds);
        worlds.truncate(bounds[rounds] - first);
        replay.worlds.splice(first + 1..first + 1, worlds);
        Ok(Some(Self {
            steps: [&healed.steps[..bounds[rounds]], &[last]].concat(),
            down,
            room,
            round_starts: bounds[..rounds].to_vec(),
            repeats: until_repeated.is_some(),
        }))
    }

    /// Whether the step at this position is a part of healing.
    pub(super) fn has_begun(&self, position: usize) -> bool {
        position >= self.round_starts[0]
    }

    /// Adds to the `plain` sentence of a step where in healing it stands, and what it fails to do.
    pub(super) fn sentence(
        &self,
        position: usize,
        plain: &str,
        before: &World,
        after: &World,
    ) -> String {
        let round = self.round_starts.binary_search(&position).ok();
        let mut sentences = Vec::new();
        if round == Some(0) {
            let is_limited = self.room != UNLIMITED_ROOM;
            let room = if is_limited { ", but each has room for only one entry" } else { "" };
            sentences.push(format!("From now on no message is lost{room}."));
            sentences.extend(they(self.down, "crashes for good", "crash for good"));
        }
        sentences.extend(round.map(|round| format!("Round {}:", round + 1)));

        let step = self.steps[position];
        if let Step::Heal { .. } = step {
            let rest = count(usize::from(HEALING_ROUNDS) - self.round_starts.len(), "round");
            sentences.push(match after.history.violation {
                Some(_) if self.repeats => {
                    format!("It goes on like this for the remaining {rest}.")
                }
                Some(_) => format!("The remaining {rest} don’t help."),
                None => "The rounds go on.".to_owned(),
            });
        }
        sentences.push(plain.to_owned());
        match step {
            Step::Elect { candidate, .. } if !after.server(candidate).is_leader() => {
                sentences.push(format!("{} doesn’t become leader.", server_name(candidate)));
            }
            Step::Replicate { .. } if before.servers == after.servers => {
                sentences.push("Nothing changes.".to_owned());
            }
            _ => {}
        }
        sentences.join(" ")
    }
}

/// Says how healing has ended in this world.
pub(super) fn outcome(world: &World) -> String {
    match world.history.violation {
        Some(Violation::Stalled(stall)) => verdict::of_stall(stall),
        _ => "A new payment is answered, and every running server applies it.".to_owned(),
    }
}

impl Pattern {
    fn of(before: &World, after: &World) -> Self {
        let steps = after.steps[before.steps.len()..].iter().map(|&step| match step {
            Step::Late { message, is_answered } => {
                Step::Late { message: Label { step: 0, ..message }, is_answered }
            }
            _ => step,
        });
        let servers = before.servers.iter().zip(&after.servers).map(|(old, new)| {
            let has_changed = |variable: usize| old.variables[variable] != new.variables[variable];
            (new.variables[ROLE], [LOG, COMMIT_INDEX].map(has_changed))
        });
        Self { steps: steps.collect(), servers: servers.collect() }
    }
}

/// Returns the first round that starts a cycle again, if that cycle lasts to the end. Rounds are
/// counted from 1.
fn rounds_until_repeated(patterns: &[Pattern], max_rounds: usize) -> Option<usize> {
    (2..=max_rounds).find(|round| {
        let rest = &patterns[round - 1..];
        (0..round - 1).any(|earlier| patterns[earlier..].starts_with(rest))
    })
}
