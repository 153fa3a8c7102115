//! Faults of the swarm (randomized testing) that target machines: crashes at critical moments,
//! restarts, pauses and clock drift.
//!
//! A crash at a random time rarely falls into the millisecond in which it would expose a bug. So
//! most crashes first draw one of the [`MOMENTS`], and step the world until some server is in it.

use super::super::{Action, Flight, Node, RATE_FASTEST, RATE_SLOWEST, World};
use super::{FailureReason, Swarm};
use raftbank_bank::base::random::{CERTAIN, happens, span_between};
use raftbank_bank::base::{Endpoint, MessageId, ServerId, Span};
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::PacketKind;
use raftbank_raft::Role;
use rand::RngExt;

/// The number of steps that a targeted crash waits for its moment.
const TARGET_STEPS_MAX: u32 = 200;

/// The longest time that it waits.
const TARGET_WAIT_MAX: Span = Span::ms(300);

/// A condition under which crashing a server may expose a particular bug.
type Moment = fn(&World, ServerId, &Node) -> bool;

/// The critical moments, in order: between a write and its sync; mining; leading; in an election;
/// between a snapshot and its sync; sending one; receiving one; in a joint membership; transferring
/// leadership; waiting for a read index.
const MOMENTS: [Moment; 10] = [
    |_, _, node| node.disk().staged().len() > 0,
    |_, _, node| node.server().is_some_and(|server| server.mining().is_some()),
    |_, _, node| role(node) == Some(Role::Leader),
    |_, _, node| role(node) == Some(Role::Candidate),
    |_, _, node| node.disk().staged().any(|write| **write.key() == *SNAPSHOT.to_string()),
    |world, id, _| in_flight(world, PacketKind::Snapshot).any(|(_, flight)| is(flight.from, id)),
    |world, id, _| in_flight(world, PacketKind::Snapshot).any(|(_, flight)| is(flight.to, id)),
    |_, _, node| node.server().is_some_and(|server| server.raft().membership().is_joint()),
    |_, _, node| node.server().is_some_and(|server| server.raft().transferee().is_some()),
    |world, id, _| {
        in_flight(world, PacketKind::ReadIndexReply).any(|(_, flight)| is(flight.to, id))
    },
];

const SNAPSHOT: ServerKey = ServerKey::Snapshot;

fn role(node: &Node) -> Option<Role> {
    Some(node.server()?.raft().role())
}

/// Returns the messages of one kind that are in flight.
pub(super) fn in_flight(
    world: &World,
    kind: PacketKind,
) -> impl Iterator<Item = (MessageId, &Flight)> {
    world.in_flight().filter(move |(_, flight)| flight.packet.kind() == kind)
}

fn is(end: Endpoint, server: ServerId) -> bool {
    end == Endpoint::Server(server)
}

impl Swarm {
    /// Crashes a random server, or waits for a critical moment and crashes a server that is in it.
    pub(super) fn crash(&mut self) {
        let is_targeted = happens(&mut self.rng, CERTAIN / 4 * 3);
        let any = self.any_server();
        let server = if is_targeted { self.await_critical_moment().unwrap_or(any) } else { any };
        self.act(Action::Crash { server });
    }

    /// Draws a critical moment, and steps until some server is in it.
    fn await_critical_moment(&mut self) -> Option<ServerId> {
        let moment = MOMENTS[self.rng.random_range(0..MOMENTS.len() as u64) as usize];
        let limit = self.driver.now() + TARGET_WAIT_MAX;
        for _ in 0..TARGET_STEPS_MAX {
            let world = self.driver.world();
            let found = world
                .nodes()
                .find(|(id, node)| node.server().is_some() && moment(world, *id, node));
            if let Some((id, _)) = found {
                return Some(id);
            }
            if !self.driver.step(limit) {
                return None;
            }
        }
        None
    }

    /// Crashes a server and restarts it quickly, so that it comes back within the same term.
    pub(super) fn bounce(&mut self) -> Result<(), FailureReason> {
        let any = self.any_server();
        let server = self.await_critical_moment().unwrap_or(any);
        self.act(Action::Crash { server });
        let pause = span_between(&mut self.rng, Span::ZERO, Span::ms(20));
        self.driver.run_until(self.driver.now() + pause)?;
        self.act(Action::Restart { server });
        Ok(())
    }

    /// Crashes all servers at once, or most of them, and restarts them.
    pub(super) fn power_cut(&mut self) -> Result<(), FailureReason> {
        _ = self.await_critical_moment();
        let servers: Vec<ServerId> = self.plan.config.server_ids().collect();
        let spared = happens(&mut self.rng, CERTAIN / 2).then(|| self.any_server());
        for server in servers.iter().copied().filter(|server| Some(*server) != spared) {
            self.act(Action::Crash { server });
        }
        let pause = span_between(&mut self.rng, Span::ZERO, Span::ms(200));
        self.driver.run_until(self.driver.now() + pause)?;
        for server in servers {
            self.act(Action::Restart { server });
        }
        Ok(())
    }

    /// Fills the disk of a server, preferably at a critical moment.
    pub(super) fn fill_disk(&mut self) {
        let any = self.any_server();
        let server = self.await_critical_moment().unwrap_or(any);
        self.act(Action::FillDisk { server });
    }

    /// Crashes a server, and restarts it at once.
    pub(super) fn reboot(&mut self, server: ServerId) {
        self.act(Action::Crash { server });
        self.act(Action::Restart { server });
    }

    pub(super) fn restart(&mut self) {
        self.one_of(|node| node.server().is_none(), |server| Action::Restart { server });
    }

    pub(super) fn pause_or_resume(&mut self) {
        if happens(&mut self.rng, CERTAIN / 2) {
            let server = self.any_server();
            self.act(Action::Pause { server });
        } else {
            self.one_of(Node::is_paused, |server| Action::Resume { server });
        }
    }

    /// Fires a random server's election timeout.
    pub(super) fn nudge(&mut self) {
        let server = self.any_server();
        self.act(Action::Nudge { server });
    }

    /// Sets a random clock rate: usually within 5%, sometimes anywhere in the allowed range.
    pub(super) fn drift(&mut self) {
        let server = self.any_server();
        let wild = happens(&mut self.rng, CERTAIN / 4);
        let bounds = if wild { RATE_SLOWEST..=RATE_FASTEST } else { 950_000..=1_050_000 };
        let rate = self.rng.random_range(bounds);
        self.act(Action::Clock { server, rate });
    }

    /// Applies an action to a random server that satisfies `fits`, if there is one.
    fn one_of(&mut self, fits: impl Fn(&Node) -> bool, action: impl Fn(ServerId) -> Action) {
        let nodes = self.driver.world().nodes();
        let fitting: Vec<_> = nodes.filter(|(_, node)| fits(node)).map(|(id, _)| id).collect();
        if !fitting.is_empty() {
            let chosen = self.rng.random_range(0..fitting.len() as u64) as usize;
            self.act(action(fitting[chosen]));
        }
    }
}
