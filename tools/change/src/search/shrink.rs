//! Shortens a failing run, and makes its steps simple to tell.
//!
//! It deletes or replaces steps, and replays the result. A variant is kept if it still reaches the
//! search's goal, a violation or a loss of money, in fewer steps or in simpler ones. A `World` is a
//! state of the model cluster together with the steps that led to it, so it also stands for a run.

use super::choices::{Choices, healings};
use super::{Outcome, Search, Stop};
use crate::model::{Delivery, Label, Servers, Step, UNLIMITED_ROOM, World};

impl Search<'_> {
    /// Replaces `best` by better runs that reach the goal too, until none is found or the work is
    /// used up. The steps that have led to `start` stay as they are.
    pub(super) fn shrink(&mut self, start: &World, best: &mut World) -> Outcome {
        while let Some(better) = self.improve(start, best)? {
            *best = better;
        }
        Ok(())
    }

    /// Returns the first variant of `best` that is better, if there is one.
    fn improve(&mut self, start: &World, best: &World) -> Result<Option<World>, Stop> {
        let first = start.steps.len();
        let last = best.steps.len();
        // Plain deletions are cheap to try, so they come first, and the longest of them first.
        for length in [8, 4, 2, 1] {
            for from in (first..last).filter(|from| from + length <= last) {
                let steps = (0..length).fold(best.steps.clone(), |steps, _| without(&steps, from));
                if let Some(better) = self.replay_if_better(start, &steps, best)? {
                    return Ok(Some(better));
                }
            }
        }
        // Then one step is replaced, with or without the deletion of another.
        for deleted in (first..last).map(Some).chain([None]) {
            let mut steps =
                deleted.map_or(best.steps.clone(), |position| without(&best.steps, position));
            // `world` keeps pace with `position`, so that a variant is replayed only from there.
            let mut world = start.clone();
            for position in first..steps.len() {
                let original = steps[position];
                let choices = match original {
                    Step::Heal { .. } => healings(world.size()).collect(),
                    _ => Choices::All.of(&world, &self.script),
                };
                for step in choices {
                    steps[position] = step;
                    if deleted.is_none() && complexity(step) >= complexity(original) {
                        continue;
                    }
                    if let Some(better) = self.replay_if_better(&world, &steps, best)? {
                        return Ok(Some(better));
                    }
                }
                steps[position] = original;
                world.take(&mut self.script, original)?;
            }
        }
        Ok(None)
    }

    /// Takes the steps that `start` hasn't taken yet, until the goal is reached.
    pub(super) fn replay(&mut self, start: &World, steps: &[Step]) -> Result<Option<World>, Stop> {
        let mut world = self.copy(start);
        for &step in steps.iter().skip(start.steps.len()) {
            match self.take(&mut world, step) {
                Err(Stop::Found(world)) => return Ok(Some(*world)),
                other => other?,
            }
        }
        Ok(None)
    }

    fn replay_if_better(
        &mut self,
        start: &World,
        steps: &[Step],
        best: &World,
    ) -> Result<Option<World>, Stop> {
        let cost = |world: &World| {
            (world.steps.len(), world.steps.iter().copied().map(complexity).sum::<u32>())
        };
        Ok(self.replay(start, steps)?.filter(|world| cost(world) < cost(best)))
    }
}

/// Removes a step, and keeps the later ones pointing at their messages.
fn without(steps: &[Step], position: usize) -> Vec<Step> {
    let mut steps = steps.to_vec();
    steps.remove(position);
    for step in &mut steps[position..] {
        if let Step::Late { message: Label { step, .. }, .. } = step
            && usize::from(*step) > position
        {
            *step -= 1;
        }
    }
    steps
}

/// Returns how much a reader has to keep in mind about a step.
fn complexity(step: Step) -> u32 {
    let exchange = |servers: Servers, delivery| {
        let delivery = match delivery {
            Delivery::Full => 0,
            Delivery::Once | Delivery::RequestsDelayed => 2,
            Delivery::RepliesDelayed => 4,
        };
        u32::from(servers.len()) + delivery
    };
    match step {
        Step::Elect { voters, delivery, .. } => exchange(voters, delivery),
        Step::Replicate { followers, delivery, room, .. } => {
            exchange(followers, delivery) + u32::from(room != UNLIMITED_ROOM)
        }
        Step::Pay { .. } => 0,
        Step::Restart { .. } => 2,
        Step::Late { is_answered, .. } => 10 + u32::from(!is_answered),
        Step::Heal { down, room } => u32::from(down.len()) + u32::from(room != UNLIMITED_ROOM),
    }
}

/// Renames the servers in the order in which they first act.
pub(super) fn in_order_of_appearance(world: &World) -> Vec<Step> {
    let actors = world.steps.iter().filter_map(|step| match *step {
        Step::Elect { candidate: server, .. }
        | Step::Replicate { leader: server, .. }
        | Step::Pay { server }
        | Step::Restart { server } => Some(server),
        Step::Late { .. } | Step::Heal { .. } => None,
    });
    let order: crate::Set<u8> = actors.chain(0..world.size()).collect();
    let name = |server| order.get_index_of(&server).expect("every server is in the order") as u8;
    world.steps.iter().map(|step| step.renamed(name)).collect()
}
