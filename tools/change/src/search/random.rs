//! Searches for a failure by random runs, each with its own mix of steps.
//!
//! Runs from the start keep meeting the same states. So the search counts how often it has met each
//! shape of a world, and some runs go on from a world of a rare shape.

use super::choices::healings;
use super::shape::{Key, shape};
use super::{KEY_WORK, Outcome, Search};
use crate::Map;
use crate::model::{Delivery, Servers, Step, UNLIMITED_ROOM, World};
use crate::script::Script;
use rand::seq::{IndexedRandom, IteratorRandom};
use rand::{Rng, RngExt};

/// A kind of random run. Each kind gets the same work, so there are far more short runs than long
/// ones: a long run soon leaves the states for which the handlers' outcomes are cached, and so is
/// slow.
#[derive(Clone, Copy)]
struct Lane {
    /// Whether a run goes on from a world of a rare shape.
    resumes: bool,
    steps: usize,
    /// Whether a run ends with a working network and a check of progress.
    heals: bool,
}

const LANES: [Lane; 6] = [
    Lane { resumes: false, steps: 5, heals: false },
    Lane { resumes: false, steps: 9, heals: false },
    Lane { resumes: false, steps: 14, heals: false },
    Lane { resumes: true, steps: 3, heals: false },
    Lane { resumes: true, steps: 7, heals: false },
    Lane { resumes: true, steps: 2, heals: true },
];

/// The limits for the worlds that are kept to resume from: their number, and their steps.
const MAX_SHAPES: usize = 4_000;
const MAX_STEPS_TO_RESUME: usize = 16;

/// A leader with this many entries gets no more payments.
const LONG_LOG: usize = 3;

/// A world to resume from, and how often runs have passed through its shape.
struct Visited {
    world: World,
    visits: u32,
}

impl Search<'_> {
    /// Makes random runs until the work is used up.
    pub(super) fn at_random(&mut self, start: &World) -> Outcome {
        let mut shapes: Map<Key, Visited> = Map::default();
        let mut work = [0; LANES.len()];
        loop {
            // The lane that has had the least work makes the next run.
            let least_worked = (0..LANES.len()).min_by_key(|lane| work[*lane]).unwrap_or_default();
            let Lane { resumes, steps, heals } = LANES[least_worked];
            let work_before = self.script.work();
            let resumed = if resumes { self.resume(&mut shapes) } else { None };
            let mut world = resumed.unwrap_or(start).clone();
            let mix = Mix::draw(&mut self.random);
            self.searched.runs += 1;
            for _ in 0..steps {
                let step = mix.step(&world, &self.script, &mut self.random);
                self.take(&mut world, step)?;
                if world.steps.len() <= start.steps.len() + MAX_STEPS_TO_RESUME {
                    self.visit(&mut shapes, &world);
                }
            }
            if heals && self.checks_progress() {
                let step = healings(world.size()).choose(&mut self.random).expect("all may run");
                self.take(&mut world, step)?;
            }
            work[least_worked] += self.script.work() - work_before;
        }
    }

    /// Picks the rarest of a few shapes.
    fn resume<'a>(&mut self, shapes: &'a mut Map<Key, Visited>) -> Option<&'a World> {
        if shapes.is_empty() {
            return None;
        }
        let drawn = (0..4).map(|_| self.random.random_range(0..shapes.len() as u32) as usize);
        let rarest = drawn.min_by_key(|position| shapes[*position].visits)?;
        shapes[rarest].visits += 1;
        Some(&shapes[rarest].world)
    }

    /// Counts a visit to a world's shape, and keeps the world to resume from.
    fn visit(&mut self, shapes: &mut Map<Key, Visited>, world: &World) {
        self.script.charge(KEY_WORK);
        let key = shape(world, &self.script);
        let has_room = shapes.len() < MAX_SHAPES;
        match shapes.get_mut(&key) {
            Some(visited) => {
                visited.visits += 1;
                // Replacing the kept world varies the details that its shape leaves out. It is
                // never replaced by one with more steps, so that room remains to add some.
                if world.steps.len() <= visited.world.steps.len() {
                    visited.world = world.clone();
                }
            }
            None if has_room => {
                self.script.charge_bytes(world.bytes());
                shapes.insert(key, Visited { world: world.clone(), visits: 0 });
            }
            None => {}
        }
    }
}

#[derive(Clone, Copy)]
enum Kind {
    Elect,
    Replicate,
    Pay,
    Restart,
    Late,
}

/// The kinds of steps, each as often as a run favours it.
struct Mix(Vec<Kind>);

impl Mix {
    fn draw(random: &mut impl Rng) -> Self {
        let weights = [
            (Kind::Elect, 2..=6),
            (Kind::Replicate, 2..=8),
            (Kind::Pay, 1..=4),
            (Kind::Restart, 0..=2),
            (Kind::Late, 0..=5),
        ];
        let kinds = weights.map(|(kind, range)| {
            std::iter::repeat_n(kind, random.random_range::<u8, _>(range).into())
        });
        Self(kinds.into_iter().flatten().collect())
    }

    fn step(&self, world: &World, script: &Script, random: &mut impl Rng) -> Step {
        use Delivery::{Full, Once, RepliesDelayed, RequestsDelayed};
        let everyone = Servers::all(world.size());
        let anyone = random.random_range(0..world.size());
        // A changed script may let other servers act as leaders, so they are asked now and then.
        let leaders = everyone.iter().filter(|server| world.server(*server).is_leader());
        let leader = if random.random_ratio(1, 16) { Some(anyone) } else { leaders.choose(random) };
        let mut others = |server| Servers(random.random::<u8>() & everyone.without(server).0);
        let (voters, followers) = (others(anyone), others(leader.unwrap_or(anyone)));

        // If the kind that is drawn is impossible in this world, a payment or an election stands
        // in.
        match (pick(&self.0, random), leader) {
            (Kind::Replicate, Some(leader)) if followers.len() > 0 => {
                let delivery = pick(
                    &[Full, Full, Full, Once, Once, Once, RepliesDelayed, RequestsDelayed],
                    random,
                );
                let room = if delivery == Full {
                    UNLIMITED_ROOM
                } else {
                    pick(&[0, 1, 1, 2, UNLIMITED_ROOM, UNLIMITED_ROOM], random)
                };
                Step::Replicate { leader, followers, delivery, room }
            }
            (Kind::Pay | Kind::Replicate, Some(server))
                if world.server(server).log(&script.values()).len() < LONG_LOG =>
            {
                Step::Pay { server }
            }
            (Kind::Restart, _) => Step::Restart { server: anyone },
            (Kind::Late, _) if !world.sent.is_empty() => Step::Late {
                message: pick(&world.sent, random).label,
                is_answered: random.random_ratio(3, 4),
            },
            _ => {
                let delivery = pick(&[Full, Full, Full, Full, Once, RepliesDelayed], random);
                Step::Elect { candidate: anyone, voters, delivery }
            }
        }
    }
}

fn pick<T: Copy>(items: &[T], random: &mut impl Rng) -> T {
    *items.choose(random).expect("there is something to pick")
}
