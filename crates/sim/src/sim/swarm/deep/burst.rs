//! The faults of a deep search. They come in bursts of one to three, without a step between them.

use super::super::plan::FaultKind;
use super::super::{FailureReason, Swarm};
use super::corpus::{Corpus, Milestone};
use super::pick;
use crate::sim::{Action, World};
use crate::trace::{EventId, EventKind};
use raftbank_bank::base::random::{CERTAIN, Ppm, happens, span_between};
use raftbank_bank::base::{Endpoint, Map, Rule, ServerId, Span, reached_by_quorum};
use raftbank_bank::channel::Groups;
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::Server;
use rand::RngExt;
use std::iter::repeat_n;

/// The longest wait for a milestone. It is a little above the longest election timeout.
const PAUSE_MAX: Span = Span::ms(700);

/// The number of faults to draw until one is possible.
const DRAWS_MAX: u32 = 5;

/// A fault that takes no time.
#[derive(Clone, Copy, Debug)]
enum Fault {
    Swarm(FaultKind),
    /// Sends the leader a valid payment.
    Payment,
    Crash,
    /// Crashes a server, and restarts it.
    Reboot,
    RebootOthers,
    /// Heals the network and reboots the others, so that they forget their leader. The server then
    /// campaigns first, and may meanwhile get late messages of the former leader.
    Takeover,
    /// Partitions the leader and one other server from the rest, and gives them a payment.
    PairWithLeader,
    /// Restarts or resumes every server.
    ReviveAll,
    /// Adds the server to the voters, or removes it.
    ToggleVoter,
    /// Delays the messages that are in flight to the server.
    HoldMessages,
    DiskSpeed,
    Damage,
}

/// The faults of every run.
const ALWAYS: [Fault; 6] = [
    Fault::Takeover,
    Fault::PairWithLeader,
    Fault::ReviveAll,
    Fault::ToggleVoter,
    Fault::Swarm(FaultKind::Heal),
    Fault::Payment,
];

/// The faults for which each run draws a weight. As in the swarm, half of them are absent.
const SOMETIMES: [Fault; 24] = [
    Fault::Crash,
    Fault::Reboot,
    Fault::RebootOthers,
    Fault::Takeover,
    Fault::Takeover,
    Fault::ReviveAll,
    Fault::ToggleVoter,
    Fault::HoldMessages,
    Fault::DiskSpeed,
    Fault::Damage,
    Fault::Swarm(FaultKind::Submit),
    Fault::Swarm(FaultKind::Pause),
    Fault::Swarm(FaultKind::Nudge),
    Fault::Swarm(FaultKind::Partition),
    Fault::Swarm(FaultKind::Isolate),
    Fault::Swarm(FaultKind::OneWay),
    Fault::Swarm(FaultKind::Cut),
    Fault::Swarm(FaultKind::DegradeLink),
    Fault::Swarm(FaultKind::Drop),
    Fault::Swarm(FaultKind::Duplicate),
    Fault::Swarm(FaultKind::ChangeMembership),
    Fault::Swarm(FaultKind::TransferLeadership),
    Fault::Swarm(FaultKind::Stop),
    Fault::Swarm(FaultKind::Snapshot),
];

impl Swarm {
    /// Injects bursts at milestones, and offers the run to the corpus at every milestone.
    pub(super) fn inject_bursts(
        &mut self,
        bursts: u32,
        corpus: &mut Corpus,
    ) -> Result<(), FailureReason> {
        let faults = self.draw_faults();
        let mut chances = Map::new();
        // The shrinker can repeat a burst only after all steps of its instant.
        self.driver.run_until(self.driver.now())?;
        for _ in 0..bursts {
            self.inject_burst(&faults)?;
            self.run_to_milestone(&mut chances, corpus)?;
        }
        // The last burst may need more than one milestone to have an effect.
        self.run_to_milestone(&mut chances, corpus)
    }

    fn inject_burst(&mut self, faults: &[Fault]) -> Result<(), FailureReason> {
        // A block can seldom be overwritten, so that is tried first.
        if happens(&mut self.rng, CERTAIN / 4) && self.overwrite_last_block() {
            return self.driver.verdict();
        }
        let at_milestone = self.target;
        for _ in 0..self.rng.random_range(1..=3u32) {
            self.target = self.draw_target(at_milestone);
            self.inject_one_of(faults)?;
        }
        self.target = at_milestone;
        Ok(())
    }

    /// Draws the faults of one run. Each occurs in the list as often as its weight says.
    fn draw_faults(&mut self) -> Vec<Fault> {
        let mut faults = ALWAYS.to_vec();
        for fault in SOMETIMES {
            faults.extend(repeat_n(fault, pick(&mut self.rng, &[0, 0, 1, 3])));
        }
        if happens(&mut self.rng, CERTAIN / 8) {
            faults.push(Fault::Swarm(FaultKind::Load));
        }
        faults
    }

    /// Draws the server at the milestone, the leader, the one that is furthest behind, one that is
    /// about to gain or lose its vote, or none.
    fn draw_target(&mut self, at_milestone: Option<ServerId>) -> Option<ServerId> {
        let world = self.driver.world();
        let commit = |id: &ServerId| world.server(*id).map(|server| server.raft().commit());
        let laggard = world.config().server_ids().min_by_key(commit);
        let is_changing = |server: &&Server| {
            let raft = server.raft();
            let (_, committed) = raft.membership_at(raft.commit());
            committed.is_voter(server.id()) != raft.membership().is_voter(server.id())
        };
        let mut running = world.nodes().filter_map(|(_, node)| node.server());
        let changing = running.find(is_changing).map(Server::id).or(at_milestone);
        pick(&mut self.rng, &[at_milestone, changing, changing, world.leader(), laggard, None])
    }

    fn inject_one_of(&mut self, faults: &[Fault]) -> Result<(), FailureReason> {
        let target = self.target;
        let turn = self.driver.world().turn();
        for _ in 0..DRAWS_MAX {
            self.target = target;
            let fault = pick(&mut self.rng, faults);
            self.inject_at_once(fault)?;
            if self.driver.world().turn() > turn {
                break;
            }
        }
        self.driver.verdict()
    }

    fn inject_at_once(&mut self, fault: Fault) -> Result<(), FailureReason> {
        let server = self.any_server();
        let all = self.plan.config.server_ids();
        let others = self.plan.config.server_ids().filter(|other| *other != server);
        match fault {
            Fault::Swarm(kind) => {
                self.target = Some(server);
                return self.inject_fault(kind);
            }
            Fault::Payment => self.pay_next_client(self.driver.world().leader().unwrap_or(server)),
            Fault::Crash => _ = self.act(Action::Crash { server }),
            Fault::Reboot => self.reboot(server),
            Fault::RebootOthers => others.for_each(|other| self.reboot(other)),
            Fault::Takeover => {
                self.act(Action::Heal);
                self.driver.revive(server);
                if happens(&mut self.rng, CERTAIN / 2) {
                    self.hold_messages(server);
                }
                others.for_each(|other| self.reboot(other));
                self.act(Action::Nudge { server });
            }
            Fault::PairWithLeader => self.pair_with_leader(),
            Fault::ReviveAll => all.for_each(|server| self.driver.revive(server)),
            Fault::ToggleVoter => {
                if let Some(change) = toggle_voter(self.driver.world(), server) {
                    self.act(change);
                }
            }
            Fault::HoldMessages => self.hold_messages(server),
            Fault::DiskSpeed => self.draw_disk_speed(server),
            // With signatures, a forged block is as unreadable as any other damage.
            Fault::Damage
                if !self.plan.config.rules.is_on(Rule::Signatures)
                    && self.is_forgery_due(CERTAIN / 8) =>
            {
                self.crash_and_forge(server);
                self.act(Action::Restart { server });
            }
            Fault::Damage => self.damage_any(),
        }
        Ok(())
    }

    /// Has the servers that lack the leader's last block elect one of themselves. Returns false if
    /// they are too few.
    fn overwrite_last_block(&mut self) -> bool {
        let world = self.driver.world();
        let Some(leader) = world.leader() else { return false };
        let end = |id: &ServerId| world.server(*id).map(|server| server.raft().log().last());
        let (behind, ahead): (Vec<_>, Vec<_>) =
            world.config().server_ids().partition(|id| end(id) < end(&leader));
        let Some(rival) = behind.iter().copied().max_by_key(end) else { return false };
        let members = world.server(rival).map(|server| server.raft().membership());
        if !members.is_some_and(|members| reached_by_quorum(members, |id| behind.contains(&id))) {
            return false;
        }

        // The block's holders keep running, and can hear the new leader.
        self.act(Action::Heal);
        for server in behind {
            ahead.iter().for_each(|holder| self.cut_link(*holder, server));
            self.reboot(server);
        }
        self.act(Action::Nudge { server: rival });
        true
    }

    fn pair_with_leader(&mut self) {
        let Some(leader) = self.driver.world().leader() else { return };
        let Some(partner) = self.other_voter(leader) else { return };
        let pair = [leader, partner].map(Endpoint::Server).to_vec();
        let servers = self.plan.config.server_ids().map(Endpoint::Server);
        let rest = servers.filter(|server| !pair.contains(server)).collect();
        if let Ok(groups) = Groups::new([pair, rest]) {
            self.act(Action::Partition { groups });
            self.pay_next_client(leader);
        }
    }

    fn hold_messages(&mut self, server: ServerId) {
        let by = self.plan.config.network.delay_max.times(pick(&mut self.rng, &[1, 2, 3, 10]));
        let in_flight = self.driver.world().in_flight();
        let incoming = in_flight.filter(|(_, flight)| flight.to == Endpoint::Server(server));
        let held: Vec<_> = incoming.map(|(message, _)| message).take(4).collect();
        for message in held {
            self.act(Action::Delay { message, by });
        }
    }

    /// Sets a disk's speed. Even with the slowest, a leader stays in office, so an ending keeps it.
    pub(super) fn draw_disk_speed(&mut self, server: ServerId) {
        let sync = Span::ms(pick(&mut self.rng, &[1, 10, 30, 100]));
        self.act(Action::DiskSync { server, sync });
    }

    /// Runs until a milestone triggers the next burst, or for a random time. `chances` has the
    /// probability of that for each kind of milestone that this run has met.
    fn run_to_milestone(
        &mut self,
        chances: &mut Map<Milestone, Ppm>,
        corpus: &mut Corpus,
    ) -> Result<(), FailureReason> {
        let mut limit = self.driver.now() + span_between(&mut self.rng, Span::us(1), PAUSE_MAX);
        let mut is_triggered = false;
        loop {
            let last_seen = self.driver.simulation.trace().last_id();
            if !self.driver.step(limit) {
                return self.driver.run_until(limit);
            }
            for (milestone, server) in self.milestones_after(last_seen) {
                // A run that has failed must not be saved.
                self.driver.verdict()?;
                corpus.offer(self, milestone, server);
                let draw_chance = || CERTAIN / 10 * pick(&mut self.rng, &[0, 0, 2, 8]);
                let chance = *chances.entry(milestone).or_insert_with(draw_chance);
                if !is_triggered && happens(&mut self.rng, chance) {
                    // The burst comes at once, or just after the write that the milestone began.
                    let sync = self.driver.world().disk_sync(server);
                    limit = self.driver.now() + pick(&mut self.rng, &[Span::ZERO, sync]);
                    self.target = Some(server);
                    is_triggered = true;
                }
            }
        }
    }

    fn milestones_after(&self, last_seen: EventId) -> Vec<(Milestone, ServerId)> {
        let events = self.driver.simulation.trace().after(last_seen);
        let milestones = events.filter_map(|event| {
            let EventKind::Server(id, fact) = &event.kind else { return None };
            Some((Milestone::of(self.driver.world().server(*id)?, fact)?, *id))
        });
        milestones.collect()
    }
}

/// Returns the request that adds a server to the leader's voters, or removes it from them.
pub(super) fn toggle_voter(world: &World, server: ServerId) -> Option<Action> {
    let members = world.running_server(world.leader()?).raft().membership().settled();
    let seat = if members.is_voter(server) { Seat::Outsider } else { Seat::Voter };
    Some(Action::Members { membership: seat.given_to(server, &members)? })
}
