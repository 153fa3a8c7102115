//! Scripted races that need several faults at exact moments, which random injection almost never
//! produces.
//!
//! Each needs a working cluster. So about one run in three of the swarm (randomized testing) is
//! healed after its random faults, and then goes through one of them.

use super::super::{Action, RATE_SLOWEST, World};
use super::machines::in_flight;
use super::{FailureReason, Swarm, signs_by_default};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{CERTAIN, happens};
use raftbank_bank::base::{Endpoint, Membership, Rule, ServerId, Span, Time};
use raftbank_bank::disk::Write;
use raftbank_bank::server::{PacketKind, Server};
use rand::RngExt;

/// The number of election timeouts that a race waits for each of its preconditions.
const TIMEOUTS_MAX: u64 = 4;

impl Swarm {
    /// Heals the cluster and sets up one race around its leader, in some runs without disk damage.
    pub(super) fn race(&mut self) -> Result<(), FailureReason> {
        // Two of the races test certificates (sets of a quorum's signatures). Few seeds switch
        // signatures on by themselves, so all of those get one of these two races, as does one in
        // sixteen of the other seeds.
        let is_for_certificates =
            happens(&mut self.rng, CERTAIN / 16) || signs_by_default(self.driver.world().seed());
        if self.damage.is_on() || !(is_for_certificates || happens(&mut self.rng, CERTAIN / 3)) {
            return Ok(());
        }
        self.driver.heal_all();
        let Some(leader) = self.established_leader() else { return self.driver.verdict() };
        // Some races need two servers beside a majority.
        let is_large = self.plan.config.servers >= 5;
        let signs = self.plan.config.rules.is_on(Rule::Signatures);
        match self.rng.random_range(0..3u32) {
            _ if is_for_certificates && is_large => self.commit_while_new_voters_lag(leader)?,
            _ if is_for_certificates => self.interrupt_snapshot(leader)?,
            0 => self.read_during_round(leader)?,
            1 if signs && is_large => self.reelect_after_truncation(leader)?,
            1 => self.truncate_during_write(leader)?,
            _ => self.strand_removal(leader)?,
        }
        self.driver.verdict()
    }

    /// Delays the acknowledgements of a heartbeat round until another leader has committed a
    /// transfer. They must not confirm a read that reaches the old leader just before them.
    fn read_during_round(&mut self, former: ServerId) -> Result<(), FailureReason> {
        let Some(next) = self.other_voter(former) else { return Ok(()) };
        let config = &self.plan.config;
        let delay = self.driver.world().channel().settings().delay_max;
        // With its clock at half speed, the old leader stays in office for two of the longest
        // election timeouts. The acknowledgements are released before that, after 7/4 of one.
        // `answered` allows for the round trip that produces them.
        let release = self.driver.now() + Span(config.election_timeout_max.0 / 4 * 7);
        let answered = self.driver.now() + delay.times(2) + config.disk_sync.times(2);
        self.act(Action::Clock { server: former, rate: RATE_SLOWEST });
        self.read_balance_via(former);
        while self.driver.step(answered) {
            self.delay_answers(former, release);
        }

        // The others move on without it.
        self.act(Action::Isolate { server: former });
        self.elect_and_pay(next)?;

        // New reads reach it just before the old acknowledgements do. The reads are sent a little
        // more than the longest delay before the release, and the links heal a microsecond before
        // it.
        self.driver.run_until(Time(release.0.saturating_sub(delay.0 + 2)))?;
        for client in self.plan.config.client_ids() {
            self.submit(client, Operation::Balance, Some(former));
        }
        self.driver.run_until(Time(release.0 - 1))?;
        self.act(Action::Heal);
        self.driver.run_until(release + delay)
    }

    /// Delays the append acknowledgements in flight to a leader until `until`.
    fn delay_answers(&mut self, leader: ServerId, until: Time) {
        let answers = in_flight(self.driver.world(), PacketKind::AppendReply);
        let early = answers
            .filter(|(_, flight)| {
                flight.to == Endpoint::Server(leader) && flight.arrives_at < until
            })
            .map(|(message, flight)| Action::Delay { message, by: until.since(flight.arrives_at) });
        for delay in early.collect::<Vec<_>>() {
            self.act(delay);
        }
    }

    /// Makes an isolated leader append blocks, and delivers the append that overwrites them while
    /// it writes a snapshot. In half of the cases it then crashes while it removes them.
    fn truncate_during_write(&mut self, server: ServerId) -> Result<(), FailureReason> {
        self.act(Action::Isolate { server });
        for ahead in 1..=self.rng.random_range(1..=4u64) {
            let client = self.any_client();
            self.submit_transfer(client, Some(server));
            self.wait_for(self.plan.config.election_timeout_min, |world| {
                let raft = world.server(server).map(Server::raft);
                raft.is_none_or(|raft| raft.last_index().0 >= raft.commit().0 + ahead)
            });
        }

        // Once there is a new leader, heal, and find out when its first append arrives.
        self.wait_long(|world| world.leader().is_some_and(|leader| leader != server));
        self.act(Action::Heal);
        let arrival = |world: &World| {
            let appends = in_flight(world, PacketKind::Append).map(|(_, flight)| flight);
            let incoming = appends.filter(|append| append.to == Endpoint::Server(server));
            incoming.map(|append| append.arrives_at).min()
        };
        self.wait_long(|world| arrival(world).is_some());
        let Some(arrival) = arrival(self.driver.world()) else { return Ok(()) };

        // The snapshot begins one microsecond earlier, so that both are being written at once.
        self.driver.run_until(Time(arrival.0 - 1))?;
        self.act(Action::Snapshot { server });
        self.driver.run_until(arrival)?;
        let mut staged = self.driver.world().nodes[&server].disk().staged();
        let is_removing = staged.any(|write| matches!(write, Write::Remove { .. }));
        drop(staged);
        if is_removing && happens(&mut self.rng, CERTAIN / 2) {
            self.reboot(server);
        }
        Ok(())
    }

    /// Isolates a leader when it alone has the block that removes it, so that it loses its
    /// leadership. If it was one of two voters, no other server can be elected (dissertation,
    /// figure 4.6).
    fn strand_removal(&mut self, server: ServerId) -> Result<(), FailureReason> {
        let Some(other) = self.other_voter(server) else { return Ok(()) };
        // Usually shrink the cluster to two voters first.
        if happens(&mut self.rng, CERTAIN / 4 * 3) {
            self.act(Action::Members { membership: Membership::of([server, other]) });
            if self.established_leader() != Some(server) {
                return Ok(());
            }
        }

        // Ask the leader to remove itself, and cut it off as soon as that is in its log.
        let members = self.members_of(server);
        let others = members.voters().iter().copied().filter(|voter| *voter != server);
        if !self.act(Action::Members { membership: Membership::of(others.chain([other])) }) {
            return Ok(());
        }
        self.wait_long(|world| {
            world.server(server).is_none_or(|leader| !leader.raft().membership().is_voter(server))
        });
        self.act(Action::Isolate { server });
        self.wait_on(server, |leader| leader.raft().durable() == leader.raft().last_index());
        if happens(&mut self.rng, CERTAIN / 2) {
            self.act(Action::Crash { server });
        } else {
            self.wait_long(|world| world.leader() != Some(server));
        }
        Ok(())
    }

    /// Waits for a leader that has committed its whole log, and has no administrative request
    /// pending.
    pub(super) fn established_leader(&mut self) -> Option<ServerId> {
        let established = |world: &World| {
            let raft = world.server(world.leader()?)?.raft();
            let is_idle = raft.last_term() == raft.term() && raft.commit() == raft.last_index();
            let is_stable = !raft.membership().is_joint() && !world.has_pending_administration();
            (is_idle && is_stable).then_some(raft.id())
        };
        self.wait_long(|world| established(world).is_some());
        established(self.driver.world())
    }

    pub(super) fn other_voter(&mut self, leader: ServerId) -> Option<ServerId> {
        let members = self.members_of(leader);
        let others: Vec<_> = members.voters().iter().filter(|voter| **voter != leader).collect();
        let chosen = self.rng.random_range(0..others.len().max(1) as u64);
        others.get(chosen as usize).map(|voter| **voter)
    }

    /// Steps until `done` holds, for at most [`TIMEOUTS_MAX`] of the longest election timeouts.
    pub(super) fn wait_long(&mut self, done: impl Fn(&World) -> bool) {
        self.wait_for(self.plan.config.election_timeout_max.times(TIMEOUTS_MAX), done);
    }
}
