//! Breadth-first searches through the states of the model, which find short failing runs first.
//!
//! A *world* is one state of the model cluster. All methods try the next steps of each world on
//! copies of it, and go on only from worlds whose key is new. They differ in the key: an exact one,
//! or a coarse *shape*, under which similar worlds count as one. A method that finds a failure, or
//! uses up its work, ends by returning that as an `Err`.

use super::choices::{Choices, election_steps, healings};
use super::shape::{Key, exact, shape_or_stale_effect};
use super::{Outcome, Search};
use crate::Set;
use crate::model::World;
use std::collections::VecDeque;

impl Search<'_> {
    /// Tries every run of at most `max_steps` steps. If it returns `Ok`, none of them fails.
    pub(super) fn every_run(&mut self, start: &World, max_steps: usize) -> Outcome {
        let mut seen = Set::default();
        let mut level = vec![start.clone()];
        for steps_left in (0..max_steps).rev() {
            let mut next_level = Vec::new();
            for world in &level {
                for step in Choices::All.of(world, &self.script) {
                    let next = self.try_step(world, step)?;
                    if steps_left > 0 && self.is_new(&mut seen, exact(&next, &self.script), &next) {
                        next_level.push(next);
                    }
                }
            }
            for world in &level {
                // Healing repairs the network and checks for progress. It ends a run, so the search
                // does not go on from its result.
                for step in healings(world.size()) {
                    self.try_step(world, step)?;
                }
            }
            level = next_level;
        }
        Ok(())
    }

    /// Tries the runs of at most `max_steps` steps that only elect. There are few enough of those
    /// even on five servers, where a candidate can have some votes and still lack a majority.
    pub(super) fn short_elections(&mut self, start: &World, max_steps: usize) -> Outcome {
        let mut seen = Set::default();
        let mut queue = VecDeque::from([start.clone()]);
        while let Some(world) = queue.pop_front() {
            for step in election_steps(&world) {
                let next = self.try_step(&world, step)?;
                let has_steps_left = next.steps.len() < max_steps;
                if has_steps_left && self.is_new(&mut seen, exact(&next, &self.script), &next) {
                    queue.push_back(next);
                }
            }
        }
        Ok(())
    }

    /// Goes on from one world of each shape. That reaches long runs, and may miss any.
    pub(super) fn by_shape(&mut self, start: &World) -> Outcome {
        let mut seen = Set::default();
        let mut queue = VecDeque::from([start.clone()]);
        while let Some(world) = queue.pop_front() {
            for step in Choices::Likely.of(&world, &self.script) {
                let next = self.try_step(&world, step)?;
                let key = shape_or_stale_effect(&world, &next, &self.script);
                if self.is_new(&mut seen, key, &next) {
                    queue.push_back(next);
                }
            }
        }
        Ok(())
    }

    /// Adds a key to `seen`, and charges the budget for the memory of a world that is kept.
    pub(super) fn is_new(&mut self, seen: &mut Set<Key>, key: Key, world: &World) -> bool {
        let key_bytes = 32 + 4 * key.len();
        self.script.charge(super::KEY_WORK);
        let is_new = seen.insert(key);
        if is_new {
            self.script.charge_bytes(key_bytes + world.bytes());
        }
        is_new
    }
}
