//! Searches through the ways in which a new leader can repair its followers' logs.
//!
//! Some failures need `nextIndex` to go back before the harmful message is sent. A refusal changes
//! no log, so a search by shape drops it, and random runs seldom draw several in a row. This search
//! therefore takes a whole [`Move`] at a time, which is made of ordinary steps. A *repair* is such
//! a move: the leader retries until a follower stops refusing, and then sends each possible number
//! of entries. It does so again from further back, as it would if the last refusal were duplicated.
//!
//! Each move has a cost, and cheap runs come first. Elections and payments are cheap, because they
//! make logs differ. So the search reaches logs of three or four entries, as a Raft with no-op
//! entries needs. In return it leaves out lost votes, stale leaders and delayed replies, which the
//! other methods try.

mod summary;
#[cfg(test)]
mod tests;

use super::shape::Key;
use super::{Outcome, Search, Stop};
use crate::Set;
use crate::model::{Delivery, Label, Servers, Step, UNLIMITED_ROOM, World};
use crate::script::Rpc;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use summary::Summary;

/// The limits of a run. A leader with a long log gets no more payments.
const MAX_TERMS: usize = 5;
const MAX_PAYMENTS: u8 = 5;
const LONG_LOG: usize = 4;

/// The number of times that the last refusal may arrive again.
const MAX_DUPLICATES: usize = 2;

/// The terms whose elections are cheap. Three are enough for one leader to overwrite another's
/// entries, and for a third to meet the result.
const CHEAP_TERMS: usize = 3;

/// The costs of moves. They set only the order in which runs are tried.
const MOVE_COST: i32 = 2;
const REPAIR_COST: i32 = 4;
const LIMITED_ROOM_COST: i32 = 3;
const LATE_ELECTION_COST: i32 = 6;
const RESTART_COST: i32 = 6;

/// The cost of a payment that reaches one of the limits. Such runs are so many that they come after
/// all others.
const LAST_PAYMENT_COST: i32 = 100;

/// The discount for a run in which a leader overestimates a follower's log. That violates no
/// property yet, but may do so a few moves later.
const SUSPICION_DISCOUNT: i32 = 6;

/// The work that a [`Summary`] counts as, in the units of the search's budget.
const SUMMARY_WORK: u64 = 90;

#[derive(Clone, Copy)]
enum Move {
    /// A server asks all others for their votes. A leader restarts first.
    Elect {
        candidate: u8,
    },
    Pay {
        leader: u8,
    },
    Repair(Link),
    /// A repair of a follower that has just restarted, and so forgotten what is committed.
    RepairAfterRestart(Link),
    /// One of the leader's AppendEntries, or a reply to it from any term, arrives again.
    Duplicate {
        leader: u8,
    },
}

/// The cost of the moves that have led to a world.
#[derive(Clone, Copy, Default)]
struct Cost {
    total: i32,
    is_discounted: bool,
}

impl Cost {
    fn plus(self, more: i32) -> Self {
        Self { total: self.total + more, ..self }
    }
}

#[derive(Default)]
struct Frontier {
    /// The moves that are still to be tried, by rank. Each has the cost of the run that it ends.
    moves: BTreeMap<i32, VecDeque<(Rc<World>, Move, Cost)>>,
    /// The keys of the worlds that have been seen.
    clusters: Set<Key>,
    /// The keys of the pairs of logs that have been given a repair, and one after a restart.
    pairs: Set<Key>,
    restarted_pairs: Set<Key>,
}

impl Frontier {
    fn push(&mut self, rank: i32, world: &Rc<World>, next: Move, cost: Cost) {
        self.moves.entry(rank).or_default().push_back((world.clone(), next, cost));
    }

    fn pop(&mut self) -> Option<(Rc<World>, Move, Cost)> {
        let mut lowest = self.moves.first_entry()?;
        let first = lowest.get_mut().pop_front();
        if lowest.get().is_empty() {
            lowest.remove();
        }
        first
    }
}

impl Search<'_> {
    /// Tries moves in the order of their cost, from one world of each [`Summary`].
    pub(super) fn by_repairs(&mut self, start: &World) -> Outcome {
        let frontier = &mut Frontier::default();
        frontier.push(0, &Rc::new(start.clone()), Move::Elect { candidate: 0 }, Cost::default());
        while let Some((world, next, cost)) = frontier.pop() {
            match next {
                Move::Elect { candidate } => {
                    let after = self.try_election(&world, candidate)?;
                    if after.server(candidate).is_leader() {
                        self.offer(frontier, &after, cost)?;
                    }
                }
                Move::Pay { leader } => {
                    let after = self.try_step(&world, Step::Pay { server: leader })?;
                    self.offer(frontier, &after, cost)?;
                }
                Move::Repair(link) => self.repair(frontier, &world, link, cost)?,
                Move::RepairAfterRestart(link) => {
                    let after = self.try_step(&world, Step::Restart { server: link.follower })?;
                    self.repair(frontier, &after, link, cost)?;
                }
                Move::Duplicate { leader } => {
                    self.duplicate(frontier, &world, leader, cost)?;
                    // A leader that advances `nextIndex` as it sends may take an old reply for that
                    // to a message which was lost.
                    let lost = self.try_step(&world, lost_heartbeats(&world, leader))?;
                    if lost.servers != world.servers {
                        self.duplicate(frontier, &lost, leader, cost)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// Adds the moves from a world to the frontier, unless a similar world has been seen.
    fn offer(&mut self, frontier: &mut Frontier, world: &World, mut cost: Cost) -> Outcome {
        self.script.charge(SUMMARY_WORK);
        let Some(summary) = Summary::of(world, &self.script) else { return Ok(()) };
        if !self.is_new(&mut frontier.clusters, summary.cluster, world) {
            return Ok(());
        }
        if summary.is_suspect && !cost.is_discounted {
            cost = Cost { total: cost.total - SUSPICION_DISCOUNT, is_discounted: true };
        }

        // A server that lacks a committed entry must not win. That is tried at once, because the
        // search may never get to this world's moves.
        for candidate in summary.incomplete.iter() {
            self.try_election(world, candidate)?;
        }

        let (world, leader) = (&Rc::new(world.clone()), summary.leader);
        let mut add = |next, more| frontier.push(cost.total + more, world, next, cost.plus(more));
        let terms = world.history.leaders.len();
        if terms < MAX_TERMS {
            let election = if terms < CHEAP_TERMS { MOVE_COST } else { LATE_ELECTION_COST };
            add(Move::Elect { candidate: leader }, election + RESTART_COST);
            for (candidate, _) in &summary.followers {
                add(Move::Elect { candidate: *candidate }, election);
            }
        }
        let (length, payments) = (self.log_length(world, leader) + 1, world.payments + 1);
        if length <= LONG_LOG && payments <= MAX_PAYMENTS {
            let is_last = length == LONG_LOG || payments == MAX_PAYMENTS;
            add(Move::Pay { leader }, if is_last { LAST_PAYMENT_COST } else { MOVE_COST });
        }
        add(Move::Duplicate { leader }, MOVE_COST);

        // A repair between two logs that have not met before may show something new, so it is tried
        // sooner than one that only leads to further worlds.
        for (follower, pair) in summary.followers {
            let link = Link { leader, follower };
            let knows_commits = !world.server(follower).committed(&self.script.values()).is_empty();
            if knows_commits && frontier.restarted_pairs.insert(pair.clone()) {
                let restart = Move::RepairAfterRestart(link);
                frontier.push(cost.total + MOVE_COST, world, restart, cost.plus(REPAIR_COST));
            }
            let wait = if frontier.pairs.insert(pair) { MOVE_COST } else { REPAIR_COST };
            frontier.push(cost.total + wait, world, Move::Repair(link), cost.plus(REPAIR_COST));
        }
        Ok(())
    }

    fn try_election(&mut self, world: &World, candidate: u8) -> Result<World, Stop> {
        let voters = Servers::all(world.size()).without(candidate);
        let election = Step::Elect { candidate, voters, delivery: Delivery::Full };
        if !world.server(candidate).is_leader() {
            return self.try_step(world, election);
        }
        let mut after = self.try_step(world, Step::Restart { server: candidate })?;
        self.take(&mut after, election)?;
        Ok(after)
    }

    /// Lets `nextIndex` go back as far as it must, and further, and offers what each AppendEntries
    /// from there leads to.
    fn repair(
        &mut self,
        frontier: &mut Frontier,
        start: &World,
        link: Link,
        cost: Cost,
    ) -> Outcome {
        let length = self.log_length(start, link.leader);
        let mut world = self.copy(start);
        let mut last_refusal = None;

        // Going back one entry at a time takes at most one retry for each. A leader that needs more
        // may be stuck, which healing decides.
        let mut after = self.try_step(&world, link.send(UNLIMITED_ROOM))?;
        let mut retries = 0;
        while let Some(refusal) = self.refusal(&world, &after, link) {
            if retries > length {
                let healing = Step::Heal { down: Servers::default(), room: UNLIMITED_ROOM };
                return self.try_step(start, healing).map(drop);
            }
            self.offer(frontier, &after, cost)?;
            last_refusal = Some(refusal);
            retries += 1;
            world = after;
            after = self.try_step(&world, link.send(UNLIMITED_ROOM))?;
        }
        self.offer_each_room(frontier, &world, &after, link, cost)?;

        // A refusal that arrives again takes `nextIndex` back over entries that already match.
        let Some(message) = last_refusal else { return Ok(()) };
        for _ in 0..MAX_DUPLICATES {
            let further = self.try_step(&world, Step::Late { message, is_answered: true })?;
            if further.servers == world.servers {
                break;
            }
            world = further;
            let after = self.try_step(&world, link.send(UNLIMITED_ROOM))?;
            self.offer_each_room(frontier, &world, &after, link, cost)?;
        }
        Ok(())
    }

    /// Offers `unlimited`, which is `world` after an AppendEntries with unlimited room, and then
    /// the worlds after each shorter message.
    fn offer_each_room(
        &mut self,
        frontier: &mut Frontier,
        world: &World,
        unlimited: &World,
        link: Link,
        cost: Cost,
    ) -> Outcome {
        self.offer(frontier, unlimited, cost)?;
        let request = |after: &World| after.sent.get(world.sent.len()).map(|sent| sent.arguments);
        for room in (0..UNLIMITED_ROOM).take(self.log_length(world, link.leader)) {
            let after = self.try_step(world, link.send(room))?;
            if request(&after) == request(unlimited) {
                break;
            }
            self.offer(frontier, &after, cost.plus(LIMITED_ROOM_COST))?;
        }
        Ok(())
    }

    /// Offers the worlds after each [`Move::Duplicate`] that has an effect.
    fn duplicate(
        &mut self,
        frontier: &mut Frontier,
        world: &World,
        leader: u8,
        cost: Cost,
    ) -> Outcome {
        let term = world.server(leader).term(&self.script.values());
        let mut contents = Set::default();
        for sent in world.sent.iter().filter(|sent| sent.label.rpc == Rpc::AppendEntries) {
            let message = sent.label;
            let is_own = if message.is_reply { message.to == leader } else { sent.term == term };
            if is_own && contents.insert((message.from, message.to, sent.arguments, sent.reply)) {
                let after = self.try_step(world, Step::Late { message, is_answered: true })?;
                if after.servers != world.servers {
                    self.offer(frontier, &after, cost)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the follower's last reply between two worlds, if it is a refusal.
    fn refusal(&self, before: &World, after: &World, link: Link) -> Option<Label> {
        let values = &*self.script.values();
        let mut newest_first = after.sent[before.sent.len()..].iter().rev();
        let reply =
            newest_first.find(|sent| sent.label.is_reply && sent.label.from == link.follower)?;

        // A script may have renamed `success`. Any reply then counts that moves only the leader.
        let is_refusal =
            reply.is_granted(values).map(|is_granted| !is_granted).unwrap_or_else(|| {
                before.server(link.follower).log(values) == after.server(link.follower).log(values)
                    && before.server(link.leader) != after.server(link.leader)
            });
        is_refusal.then_some(reply.label)
    }

    fn log_length(&self, world: &World, server: u8) -> usize {
        world.server(server).log(&self.script.values()).len()
    }
}

/// Returns the step in which a leader sends to all its followers, and nothing arrives.
fn lost_heartbeats(world: &World, leader: u8) -> Step {
    let followers = Servers::all(world.size()).without(leader);
    Step::Replicate { leader, followers, delivery: Delivery::RequestsDelayed, room: UNLIMITED_ROOM }
}

/// A leader, and the follower whose log it repairs.
#[derive(Clone, Copy)]
struct Link {
    leader: u8,
    follower: u8,
}

impl Link {
    /// Returns the step of one AppendEntries and its reply.
    fn send(self, room: u8) -> Step {
        let followers = Servers::from_iter([self.follower]);
        Step::Replicate { leader: self.leader, followers, delivery: Delivery::Once, room }
    }
}
