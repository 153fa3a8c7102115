//! Shrinks a failing plan, a list of requests and faults, by delta debugging (`ddmin`).
//!
//! Removing any item changes how many random numbers the nodes draw, and so all later timeouts. A
//! plan without an irrelevant item may therefore pass by chance. While the plan is long, each
//! candidate gets several attempts, with other delays on the links.

use crate::plan::Plan;
use raftbank_sim::sim::shrink::ddmin;

/// The attempts for each candidate, round by round.
const ATTEMPTS: [u64; 4] = [1, 3, 6, 12];

/// A plan of so many items is not worth another round.
const SHORT: usize = 8;

/// Returns a shorter plan that violates the same property as `plan`, which does so at `at_ms`.
/// `fails` runs a candidate, and returns the time of that violation, if it occurs. It can end the
/// search by returning `None` from then on.
pub fn shrink(plan: &Plan, at_ms: u64, fails: impl FnMut(&Plan) -> Option<u64>) -> Plan {
    let mut shrinker = Shrinker { best: plan.clone(), at_ms, fails, link_seed: plan.link_seed };
    // First try without the minimum length of the recovery phase, which prolongs every run.
    shrinker.accepts(Plan { peace_ms: 0, ..plan.clone() }, 1);
    for attempts in ATTEMPTS {
        shrinker.heal_early();
        ddmin(shrinker.best.items.clone(), |items| {
            shrinker.accepts(Plan { items: items.to_vec(), ..shrinker.best.clone() }, attempts)
        });
        if shrinker.best.items.len() <= SHORT {
            break;
        }
    }
    shrinker.heal_early();
    shrinker.best
}

struct Shrinker<F> {
    best: Plan,
    at_ms: u64,
    fails: F,
    /// The last seed for the links' delays that was tried.
    link_seed: u64,
}

impl<F: FnMut(&Plan) -> Option<u64>> Shrinker<F> {
    /// Runs a candidate up to `attempts` times, and makes it the best plan if it fails.
    fn accepts(&mut self, mut plan: Plan, attempts: u64) -> bool {
        for _ in 0..attempts {
            if let Some(at_ms) = (self.fails)(&plan) {
                self.best = plan;
                self.at_ms = at_ms;
                return true;
            }
            self.link_seed = self.link_seed.wrapping_add(1);
            plan.link_seed = self.link_seed;
        }
        false
    }

    /// Tries to end all faults just after the failure, and then with the last item. That drops the
    /// items after the failure, and makes every later run shorter.
    fn heal_early(&mut self) {
        let ends =
            self.best.items.iter().map(|planned| planned.at_ms + planned.action.duration_ms());
        for heal_at_ms in [self.at_ms + 1, ends.max().unwrap_or_default()] {
            if heal_at_ms < self.best.heal_at_ms {
                let mut shorter = Plan { heal_at_ms, ..self.best.clone() };
                shorter.items.retain(|planned| planned.at_ms <= heal_at_ms);
                self.accepts(shorter, 1);
            }
        }
    }
}
