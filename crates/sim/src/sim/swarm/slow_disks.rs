//! Faults of the swarm (randomized testing) that slow down a disk, in a fifth of the runs.
//!
//! They have their own random stream, so that a seed draws the same plan with and without them.

use super::super::{Action, Config};
use super::Swarm;
use raftbank_bank::base::random::{CERTAIN, Rng, happens, span_between, stream};
use raftbank_bank::base::{Change, ServerId};
use rand::RngExt;

/// Returns the random stream for slow disks, if this run has any. Slow disks came with revision 3
/// of the engine's behaviour, as [`Change::SafeRepair`] did, so runs of older revisions have none.
pub(super) fn draw(seed: u64, config: &Config) -> Option<Rng> {
    let mut rng = stream(seed, "slow disks");
    (config.rules.has(Change::SafeRepair) && happens(&mut rng, CERTAIN / 5)).then_some(rng)
}

impl Swarm {
    /// Occasionally makes a disk slow, often the leader's, or restores its speed.
    pub(super) fn change_disk_speed(&mut self) {
        let Some(rng) = &mut self.slow_disks else { return };
        if !happens(rng, CERTAIN / 8) {
            return;
        }
        let Config { servers, disk_sync: usual, election_timeout_max, .. } = self.plan.config;
        let world = self.driver.world();
        let slow = world.nodes().map(|(id, _)| id).find(|id| world.disk_sync(*id) != usual);
        if let Some(server) = slow
            && happens(rng, CERTAIN / 2)
        {
            self.act(Action::DiskSync { server, sync: usual });
            return;
        }
        let leader = world.leader().filter(|_| happens(rng, CERTAIN / 2));
        let any =
            ServerId::new(rng.random_range(1..=servers)).expect("a plan draws 1 to 9 servers");
        let sync = span_between(rng, usual, election_timeout_max.times(2));
        self.act(Action::DiskSync { server: leader.unwrap_or(any), sync });
    }
}
