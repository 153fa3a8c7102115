//! Faults of the swarm (randomized testing) that damage disks and repair them, in a quarter of the
//! runs in which no rule is off but the extensions.
//!
//! Only damage that a server can detect is drawn, since anything else may violate any invariant. It
//! is chosen from a random stream of its own. Its waits and its clients come from the swarm's stream,
//! so it changes a seed's later faults.
//!
//! A server that knows that it has lost blocks *abstains*: it does not campaign, and votes at most
//! for a log that reaches its *vote threshold*. A probability such as `CERTAIN / 4` is one in four.

use super::super::{Action, Config, Down, World};
use super::{FailureReason, Swarm, SwarmRun};
use crate::trace::StopReason;
use raftbank_bank::base::random::{CERTAIN, Ppm, Rng, happens, stream};
use raftbank_bank::base::{Change, Index, Membership, ServerId, Set, reached_by_quorum};
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::disk::order::Seat;
use rand::RngExt;
use rand::seq::{IndexedRandom, SliceRandom};

/// The state of a run's disk damage.
#[derive(Clone, Debug)]
pub(super) struct Damage {
    rng: Rng,
    /// Decides when to forge a chain.
    forgeries: Rng,
    /// The number of servers that may be damaged at once. 0 means that the run has no damage.
    at_once: usize,
    /// The servers whose disks were damaged, and that have not tried to start since.
    pub unnoticed: Set<ServerId>,
}

impl Damage {
    pub(super) fn draw(seed: u64, config: &Config) -> Self {
        let mut rng = stream(seed, "damage");
        let rules = config.rules;
        // In runs from before `RecordLogEnd`, servers cannot detect lost blocks.
        let is_on = rules.are_safe() && rules.has(Change::RecordLogEnd);
        // No cluster has more than nine servers, so 9 is no limit.
        let at_once = *[1, 1, 2, 9].choose(&mut rng).expect("there are choices");
        let at_once = if is_on && happens(&mut rng, CERTAIN / 4) { at_once } else { 0 };
        Self { rng, forgeries: stream(seed, "forgeries"), at_once, unnoticed: Set::new() }
    }

    /// Returns a copy that draws from another seed.
    pub(super) fn with_seed(&self, seed: u64) -> Self {
        Self { rng: stream(seed, "damage"), forgeries: stream(seed, "forgeries"), ..self.clone() }
    }

    pub(super) fn is_on(&self) -> bool {
        self.at_once > 0
    }

    /// Draws the edits that damage a disk with these keys. The keys are sorted, so `state` (the
    /// term and vote) is first if it is there.
    fn edits(&mut self, keys: &[ServerKey], may_lose_state: bool) -> Vec<(String, Option<String>)> {
        let removed = |keys: &[ServerKey]| keys.iter().map(|key| (key.to_string(), None)).collect();
        let has_state = keys.first() == Some(&ServerKey::State);
        let log = &keys[usize::from(has_state)..];
        let choice = if may_lose_state && has_state { keys } else { log };
        let any = choice.choose(&mut self.rng).copied();
        let garbage = |key: String| vec![(key, Some("garbage".to_owned()))];
        match self.rng.random_range(0..8_u8) {
            // The end of the log is lost, as if the disk had not really synced it.
            0..3 => {
                let lost = self.rng.random_range(1..=3_u8).into();
                removed(&log[log.len().saturating_sub(lost)..])
            }
            // All keys are lost, or any one of them.
            3 => removed(choice),
            4 => removed(any.as_slice()),
            // A value is garbled, or a key appears that no server writes.
            5 if has_state && may_lose_state => garbage(ServerKey::State.to_string()),
            5 => garbage("stray".to_owned()),
            _ => any.map_or(Vec::new(), |key| garbage(key.to_string())),
        }
    }
}

impl Swarm {
    /// Occasionally damages a disk, requests a repair, or cancels one.
    pub(super) fn damage(&mut self) -> Result<(), FailureReason> {
        if self.is_forgery_due(CERTAIN / 16) {
            return self.forge_chain();
        }
        if self.damage.at_once == 0 || !happens(&mut self.damage.rng, CERTAIN / 6) {
            return Ok(());
        }
        if happens(&mut self.damage.rng, CERTAIN / 8) {
            return self.damage_behind_a_former_leader();
        }
        if happens(&mut self.damage.rng, CERTAIN / 8) {
            return self.damage_during_an_outage();
        }
        self.damage_any();
        // An administrator may change the membership at any stage of a repair.
        if happens(&mut self.damage.rng, CERTAIN / 4) {
            self.wait_randomly()?;
            self.change_membership();
        }
        Ok(())
    }

    /// Draws whether to forge a chain now. Before `DistrustDamagedLog`, every forgery was committed.
    pub(super) fn is_forgery_due(&mut self, chance: Ppm) -> bool {
        self.plan.config.rules.has(Change::DistrustDamagedLog)
            && happens(&mut self.damage.forgeries, chance)
            && self.may_damage_another()
    }

    /// Whether one more server may be damaged, in a run without lies.
    pub(super) fn may_damage_another(&mut self) -> bool {
        self.damaged_now().len() < self.damage.at_once && !self.liars.has_any()
    }

    /// Crashes some followers, one of which loses its term and vote. Its repair may have to wait,
    /// and the administrator removes some of the crashed servers before the leader steps down.
    fn damage_during_an_outage(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.driver.world().leader() else { return Ok(()) };
        let members = self.members_of(leader).settled();
        let mut crashed: Vec<ServerId> = members.all().collect();
        crashed.retain(|id| *id != leader && happens(&mut self.damage.rng, CERTAIN / 3 * 2));
        crashed.retain(|&server| self.act(Action::Crash { server }));
        let may_damage = self.may_damage_another();
        if let Some(&server) = crashed.choose(&mut self.damage.rng)
            && may_damage
        {
            self.act(Action::Edit { server, key: ServerKey::State.to_string(), value: None });
            self.act(Action::Repair { server });
        }
        let mut removed = crashed.iter().filter(|_| happens(&mut self.damage.rng, CERTAIN / 2));
        let smaller =
            removed.try_fold(members, |members, id| Seat::Outsider.given_to(*id, &members));
        if let Some(membership) = smaller {
            self.act(Action::Members { membership });
        }
        self.wait_randomly()?;
        crashed.into_iter().for_each(|server| _ = self.act(Action::Restart { server }));
        self.driver.verdict()
    }

    /// Pauses the leader while the others continue, perhaps with a new membership. It resumes as a
    /// stale leader just after disks were damaged.
    fn damage_behind_a_former_leader(&mut self) -> Result<(), FailureReason> {
        let Some(former) = self.driver.world().leader() else { return Ok(()) };
        let timeout = self.plan.config.election_timeout_max.times(4);
        let known = self.driver.world().running_server(former).raft().last_index();
        self.act(Action::Pause { server: former });
        if happens(&mut self.damage.rng, CERTAIN / 2) {
            self.act(Action::Isolate { server: former });
        }

        // The others elect a leader, and commit what the paused one knows nothing of.
        self.wait_for(timeout, |world| world.confirmed_leader().is_some());
        self.change_membership();
        self.wait_for(timeout, |world| world.requested_members.is_none());
        let client = self.any_client();
        self.submit_transfer(client, self.driver.world().leader());
        self.wait_randomly()?;

        // A repair that trusted the stale leader could now erase committed blocks.
        let mut others: Vec<ServerId> =
            self.plan.config.server_ids().filter(|id| *id != former).collect();
        others.shuffle(&mut self.damage.rng);
        if self.damage.at_once > 1
            && !self.liars.has_any()
            && happens(&mut self.damage.rng, CERTAIN / 2)
        {
            self.damage_all(&others, known);
        } else {
            let room = self.damage.at_once.saturating_sub(self.damaged_now().len());
            others.into_iter().take(room).for_each(|server| self.damage_disk(server));
        }
        self.act(Action::Resume { server: former });
        self.driver.verdict()
    }

    /// Simulates a failure of shared storage: the first server loses its term and vote, and all
    /// others their blocks above an index.
    fn damage_all(&mut self, servers: &[ServerId], above: Index) {
        servers.iter().for_each(|&server| _ = self.act(Action::Crash { server }));
        for (place, &server) in servers.iter().enumerate() {
            let is_lost = |key: &ServerKey| match key {
                ServerKey::State => place == 0,
                ServerKey::Block(height) => place > 0 && *height > above,
                ServerKey::Snapshot | ServerKey::Change => false,
            };
            for key in self.keys_of(server).into_iter().filter(is_lost) {
                self.act(Action::Edit { server, key: key.to_string(), value: None });
            }
            self.damage.unnoticed.insert(server);
            self.act(Action::Repair { server });
        }
    }

    /// Returns the keys on a server's disk, in order.
    fn keys_of(&self, server: ServerId) -> Vec<ServerKey> {
        let node = self.driver.world().node(server).expect("the server is in the cluster");
        let mut keys: Vec<ServerKey> =
            node.disk().image().keys().filter_map(|key| key.parse().ok()).collect();
        keys.sort();
        keys
    }

    /// Returns the servers with a damaged disk, whether they have noticed it or not.
    fn damaged_now(&mut self) -> Set<ServerId> {
        let world = self.driver.world();
        self.damage.unnoticed.retain(|id| world.server(*id).is_none());
        let mut damaged = damaged(world);
        damaged.extend(self.damage.unnoticed.iter().copied());
        damaged
    }

    /// Damages a random disk or, if it is damaged already, usually requests or cancels its repair.
    pub(super) fn damage_any(&mut self) {
        let damaged = self.damaged_now();
        let is_full = damaged.len() >= self.damage.at_once;
        let servers = self.plan.config.server_ids().filter(|id| !is_full || damaged.contains(id));
        let servers: Vec<ServerId> = servers.collect();
        let Some(&server) = servers.choose(&mut self.damage.rng) else { return };
        if !damaged.contains(&server) || happens(&mut self.damage.rng, CERTAIN / 4) {
            return self.damage_disk(server);
        }
        let cancels = happens(&mut self.damage.rng, CERTAIN / 6);
        self.act(if cancels { Action::CancelRepair { server } } else { Action::Repair { server } });
    }

    /// Crashes a server and damages its disk. It is then repaired, restarted or left down.
    fn damage_disk(&mut self, server: ServerId) {
        self.act(Action::Crash { server });
        let keys = self.keys_of(server);
        // With lying servers, the term and vote are spared: a repair takes the new term from the
        // other disks, and liars may have hidden a term from all of them.
        for (key, value) in self.damage.edits(&keys, !self.liars.has_any()) {
            self.act(Action::Edit { server, key, value });
        }
        self.damage.unnoticed.insert(server);
        // After a power cut, nothing shows that an empty disk was ever used, so always repair one.
        let node = self.driver.world().node(server).expect("the server is in the cluster");
        if node.disk().image().is_empty() || happens(&mut self.damage.rng, CERTAIN / 3) {
            self.act(Action::Repair { server });
        } else if happens(&mut self.damage.rng, CERTAIN / 4 * 3) {
            self.act(Action::Restart { server });
        }
    }
}

impl SwarmRun {
    /// Requests the repair of every server that could not start. Returns false if too few undamaged
    /// servers may be left for that, so that the bank is right to stay unavailable.
    pub(super) fn repair_all(&mut self) -> bool {
        let world = self.simulation.world();
        let down = damaged(world).into_iter().filter(|id| world.server(*id).is_none());
        for server in down.collect::<Vec<_>>() {
            self.act(Action::Repair { server });
        }

        // Every membership that is or may come into effect must be able to elect a leader.
        let world = self.simulation.world();
        let damaged = damaged(world);
        let undamaged = world.nodes().filter(|(id, _)| !damaged.contains(id));
        let memberships = undamaged.filter_map(|(_, node)| node.server()).flat_map(|server| {
            let raft = server.raft();
            [raft.membership(), raft.membership_at(raft.commit()).1]
        });
        let mut memberships = memberships.chain(&world.requested_members).peekable();
        damaged.is_empty()
            || memberships.peek().is_some()
                && memberships.all(|members| self.can_elect(members, &damaged))
    }

    /// Whether some undamaged voter has a quorum among the undamaged servers and those that would
    /// vote for its log despite their loss. One with a forged chain could not follow that leader.
    fn can_elect(&self, members: &Membership, damaged: &Set<ServerId>) -> bool {
        let world = self.world();
        let undamaged = members.all().filter(|id| members.is_voter(*id) && !damaged.contains(id));
        let best = undamaged.filter_map(|id| Some(world.server(id)?.raft().log().last())).max();
        let votes_despite_loss = |id| {
            let threshold = world.server(id).and_then(|server| server.raft().vote_threshold());
            threshold.is_some() && threshold <= best && !self.progress.watched(id).is_forged
        };
        reached_by_quorum(members, |id| !damaged.contains(&id) || votes_despite_loss(id))
    }
}

/// Returns the servers that cannot start, abstain or are being repaired.
fn damaged(world: &World) -> Set<ServerId> {
    let damaged = world.nodes().filter(|(id, node)| {
        matches!(node.down(), Some(Down::Stopped(StopReason::Unreadable(_))))
            || node.server().is_some_and(|server| server.raft().is_abstaining())
            || world.repair_stage(*id).is_some()
    });
    damaged.map(|(id, _)| id).collect()
}

#[cfg(test)]
mod tests {
    use super::super::{FailureKind, Options, run_with};
    use super::*;
    use crate::check::Property;
    use crate::sim::{RepairStage, Run};
    use raftbank_bank::base::{Revision, Rules};

    #[test]
    #[ignore = "slow; `cargo xtask test --all` runs it"]
    fn the_swarm_finds_both_faults_of_the_repair_in_revision_2() {
        let mut rules = Rules::ALL_ON;
        rules.revision = Revision(2);
        let config = Config { rules, ..Config::default() };
        for (property, fault) in
            [(Property::ValidChain, "nobody requested"), (Property::Durability, "the last copy")]
        {
            let options = Options { rules, digest: false, sought: Some(property) };
            let mut seeds = (0..5_000).filter(|seed| Damage::draw(*seed, &config).at_once > 1);
            let failure = seeds.find_map(|seed| run_with(seed, &options).err()).expect(fault);
            assert!(failure.wrong.why.contains(fault), "{}", failure.wrong);
            let today = Options { rules: Rules::ALL_ON, digest: false, sought: None };
            assert!(run_with(failure.seed, &today).is_ok(), "seed {}", failure.seed);
        }
    }

    #[test]
    fn the_swarm_finds_that_members_during_a_repair_close_the_bank_in_revision_3() {
        let mut rules = Rules::ALL_ON;
        rules.revision = Revision(3);
        let config = Config { rules, ..Config::default() };
        let options = Options { rules, digest: false, sought: None };
        let seeds = (0..5_000).filter(|seed| Damage::draw(*seed, &config).is_on());
        let mut failures = seeds.filter_map(|seed| run_with(seed, &options).err());
        let failure = failures.find(|failure| is_closed_by_members_during_a_repair(&failure.run));
        let failure = failure.expect("some seed finds it");
        println!("seed {}: {}", failure.seed, failure.wrong);
        assert_eq!(failure.wrong.kind, FailureKind::Stuck);
        let today = Options { rules: Rules::ALL_ON, ..options };
        assert!(run_with(failure.seed, &today).is_ok(), "seed {}", failure.seed);
    }

    /// Whether a run requests a membership that needs the vote of a server whose repair waits.
    fn is_closed_by_members_during_a_repair(run: &Run) -> bool {
        let mut replay = run.clone().replay().unwrap();
        let mut was_requested = false;
        while !replay.advance_once().unwrap() {
            let world = replay.simulation().world();
            let new = world.requested_members.as_ref().filter(|_| !was_requested);
            let waits = |id| world.repair_stage(id) == Some(RepairStage::NeedsLeader);
            if new.is_some_and(|members| !reached_by_quorum(members, |id| !waits(id))) {
                return true;
            }
            was_requested = world.requested_members.is_some();
        }
        false
    }
}
