//! Decides whether a bank is right to stay *closed*: unable ever to elect a leader again, because
//! too many disks are damaged.
//!
//! Only damage may close a bank. So the swarm (randomized testing) checks the disks at the moment
//! of each damage. If enough were intact every time, then no repair or membership request may close
//! the bank afterwards.

use super::super::{Action, World};
use crate::sim::repair::Fitness;
use raftbank_bank::base::{Map, Membership, ServerId, reached_by_quorum};
use raftbank_bank::server::Server;

/// Whether the damage so far explains a closed bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Closure {
    /// Every damage left enough intact disks.
    Forbidden,
    /// Some damage left too few, so the bank may stay closed.
    Excused,
    /// The bank was already closed when further damage came, so that is no excuse.
    Unexcused,
}

impl Closure {
    /// Classifies a world whose disks have just been damaged, or that has just started.
    pub(super) fn of(world: &World) -> Self {
        if is_too_damaged(world) { Self::Excused } else { Self::Forbidden }
    }

    /// Looks at a world that is about to be damaged. Returns whether to check it again afterwards.
    pub(super) fn before_damage(&mut self, world: &World) -> bool {
        if *self == Self::Forbidden && is_closed(world) {
            *self = Self::Unexcused;
        }
        *self == Self::Forbidden
    }

    /// Whether no leader can ever be elected again, although no damage was enough for that.
    pub(super) fn is_without_cause(self, world: &World) -> bool {
        self != Self::Excused && is_closed(world)
    }
}

fn is_closed(world: &World) -> bool {
    !world.can_elect(&world.fitness_of_all())
}

/// Whether an action may take a vote from a server. Besides an edit, that is a request to repair an
/// empty disk, which declares that the disk has lost its content.
pub(super) fn is_damage(world: &World, action: &Action) -> bool {
    match *action {
        Action::Edit { .. } => true,
        Action::Repair { server } => {
            world.node(server).is_some_and(|node| node.disk().image().is_empty())
        }
        _ => false,
    }
}

/// Whether some membership that is in effect, or already requested, has too few intact disks.
///
/// The only intact copy of a block may be unsynced, and a crash may yet lose it. So the disks must
/// suffice as well as the running servers. `tests/data/scenarios/last_copy_is_unsynced.txt` shows
/// that a bank which closes in this way stays safe.
fn is_too_damaged(world: &World) -> bool {
    let running = world.fitness_of_all();
    let on_disk = running.keys().map(|id| (*id, world.fitness_on_disk(*id))).collect();
    [&running, &on_disk].into_iter().any(|servers| {
        let in_logs = running.values().filter_map(Fitness::candidacy).map(|(_, members)| members);
        let requested = world.leaders().filter_map(Server::requested_membership);
        let mut memberships = in_logs.chain(requested).chain(&world.requested_members);
        !world.can_elect(servers) || !memberships.all(|members| has_quorum(members, servers))
    })
}

/// Whether a quorum is able to vote for the best intact log among the voters.
///
/// A server's *fitness* says whether its log is intact and, if not, for which logs it still votes.
fn has_quorum(members: &Membership, servers: &Map<ServerId, Fitness>) -> bool {
    let voters = servers.iter().filter(|(id, _)| members.is_voter(**id));
    let best = voters.filter_map(|(_, fitness)| fitness.sound_end()).max();
    reached_by_quorum(members, |id| servers.get(&id).is_some_and(|voter| voter.has_vote(best)))
}

#[cfg(test)]
mod tests {
    use super::super::SwarmRun;
    use super::*;
    use crate::sim::Simulation;

    /// Plays lines in a bank of two servers.
    fn play(lines: &[&str]) -> SwarmRun {
        let mut driver = SwarmRun::small(2, 0);
        driver.play(lines);
        driver
    }

    fn edit(driver: &mut SwarmRun, key: &str, value: Option<&str>) {
        let server = "S1".parse().unwrap();
        assert!(driver.act(Action::Edit {
            server,
            key: key.to_owned(),
            value: value.map(str::to_owned)
        }));
    }

    /// S1 loses block 2. If S2 crashes too, no log reaches the end that S1 has recorded.
    #[test]
    fn an_unsynced_block_does_not_count_as_a_copy() {
        for (disk, expected) in
            [("disk S2 1ms", Closure::Forbidden), ("disk S2 2s", Closure::Excused)]
        {
            let pay = "Alice: transfer Bob 1 via S1";
            let mut driver = play(&["nudge S1", "1000", disk, pay, "150", "crash S1"]);
            let follower = driver.simulation.world().server("S2".parse().unwrap());
            assert_eq!(follower.map(|server| server.raft().last_index().0), Some(2));
            edit(&mut driver, "block/2", None);
            assert_eq!(driver.closure, expected, "{disk}");
        }
    }

    /// S3 has block 4, but could only campaign if a crash made it forget that it is removed.
    #[test]
    fn a_removed_leader_does_not_make_up_for_an_unsynced_block() {
        for (disk, expected) in
            [("disk S2 1ms", Closure::Forbidden), ("disk S2 2s", Closure::Excused)]
        {
            let mut driver = SwarmRun::small(3, 0);
            driver.play(&["network delay=10ms-10ms loss=0% duplication=0%", "nudge S3", "1000"]);
            driver.play(&["members S1-S2", "26", "Alice: transfer Bob 10 via S3", "13"]);
            driver.play(&[disk, "disk S3 2s", "15", "crash S1"]);
            let follower = driver.simulation.world().server("S2".parse().unwrap());
            assert_eq!(follower.map(|server| server.raft().last_index().0), Some(4));
            edit(&mut driver, "block/4", None);
            assert_eq!(driver.closure, expected, "{disk}");
        }
    }

    #[test]
    fn a_bank_may_stay_closed_if_a_reload_hides_that_a_damaged_disk_was_unused() {
        let mut driver = play(&["crash S1"]);
        edit(&mut driver, "stray", Some("garbage"));
        assert_eq!(driver.closure, Closure::Forbidden);

        let world = driver.simulation.world();
        let reloaded = Simulation::new(world.config().clone(), 1, world.disks()).unwrap();
        driver.continue_in(reloaded);
        assert_eq!(driver.closure, Closure::Excused);
        assert_eq!(driver.heal_and_check_liveness(), Ok(()));
        assert_eq!(driver.simulation.world().leader(), None);
    }
}
