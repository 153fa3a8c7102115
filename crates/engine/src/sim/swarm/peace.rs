//! Peace: everything is mended, and then everything must be well, and soon.
//!
//! First the cluster has to come to itself: every request is answered, and all members hold the
//! same committed log. That may take a while, since clients have grown patient. From there on
//! nothing is amiss any more, so that the settings alone say how long things may take
//! ([`Bounds`]), and the cluster is examined:
//!
//! - Whichever member is asked, it answers in time, or has the leader answer.
//! - What an administrator asks for is accepted, and happens: another leader, other members.
//! - If the leader crashes, there is another one.
//! - Every disk says how much is committed.
//! - Nothing is left over: no server keeps a request that nobody waits for, or anything on its disk
//!   that is not its log, and what clients have saved is what they know.
//!
//! Nothing is drawn here, so that a shorter run ends in the same way.

use super::super::{Action, Chaos, Config, Down, LoadRate, Node, TRUE_RATE};
use super::bounds::Bounds;
use super::{FailureKind, FailureReason, SwarmRun};
use crate::bank::Operation;
use crate::base::{AccountId, Change, ClientId, Index, Membership, ServerId, Set, Span, Term};
use crate::channel::Settings;
use crate::disk::layout::ServerKey;
use crate::disk::record;
use crate::server::Server;
use crate::trace::{DiskRecord, StopReason};

/// How long a healed cluster may take to come to itself.
const PATIENCE: Span = Span::secs(120);

/// How finely that is looked at.
const GLANCE: Span = Span::ms(50);

impl SwarmRun {
    /// Mends everything, and shows that the cluster then does all that it promised.
    pub fn heal_and_check_liveness(&mut self) -> Result<(), FailureReason> {
        self.peace_at = Some(self.now());
        self.mend();
        if !self.repair_all() {
            return self.run_until(self.now() + self.bounds().election());
        }
        self.wait("every request is answered", Self::all_answered)?;
        self.wait("all members' logs agree and are committed", Self::is_settled)?;
        if self.bounds().is_steady() {
            self.drop_what_is_late();
            // Whoever was cut off hears the leader again, before its timer runs out.
            self.run_until(self.now() + self.bounds().clearance())?;
            self.ask_everybody()?;
            self.hand_over()?;
            self.change_members()?;
            self.lose_the_leader()?;
        }
        self.wait("the disks say how much is committed", Self::are_commits_recorded)?;
        self.run_until(self.now() + self.bounds().clearance())?;
        self.left_over()
            .map_or(Ok(()), |why| Err(FailureReason { kind: FailureKind::LeftOver, why }))
    }

    pub(super) fn mend(&mut self) {
        let network = self.config().network;
        let calm = Settings { loss: 0, duplication: 0, corruption: 0, ..network };
        let world = self.simulation.world();
        let (load, chaos) = (world.load().is_on(), world.chaos() != Chaos::Off);
        if load {
            self.act(Action::Load { rate: LoadRate::OFF });
        }
        if chaos {
            self.act(Action::Chaos { strength: Chaos::Off });
        }
        self.act(Action::Heal);
        self.act(Action::Network { settings: calm });
        let servers: Vec<ServerId> = self.config().server_ids().collect();
        for server in servers {
            let node = self.simulation.world().node(server).expect("it is one of the cluster's");
            let (down, paused) = (node.server().is_none(), node.is_paused());
            let rate = node.clock().rate();
            if rate != TRUE_RATE {
                self.act(Action::Clock { server, rate: TRUE_RATE });
            }
            let usual = self.config().disk_sync;
            if self.simulation.world().disk_sync(server) != usual {
                self.act(Action::disk_sync(server, usual));
            }
            if paused {
                self.act(Action::Resume { server });
            }
            if down {
                self.act(Action::Restart { server });
            }
        }
    }

    /// Takes off their links the messages that somebody has held back for long: what is under way
    /// from here on is as quick as the network.
    fn drop_what_is_late(&mut self) {
        let latest = self.now() + self.config().network.delay_max;
        let in_flight = self.simulation.world().in_flight();
        let late = in_flight.filter(|(_, flight)| flight.arrives_at > latest);
        for message in late.map(|(message, _)| message).collect::<Vec<_>>() {
            self.act(Action::Drop { message });
        }
    }

    /// Every client asks for its balance and pays the next one, each by way of another member, the
    /// followers first. No more pay at once than a server has room for.
    fn ask_everybody(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.leader() else { return Ok(()) };
        let members: Vec<ServerId> = leader.raft().membership().all().collect();
        let first = members.iter().position(|member| *member > leader.id()).unwrap_or(0);
        let mut asked = members.into_iter().cycle().skip(first);
        let Config { clients, mempool_capacity, .. } = *self.config();
        for client in ClientId::first(clients) {
            let to = AccountId::new(client.number() % clients + 1);
            let to = to.expect("there are as many accounts as clients");
            if u64::from(client.number()) <= mempool_capacity {
                let operation = Operation::Transfer { to, amount: 1 };
                self.act(Action::Submit { client, operation, via: asked.next() });
            }
            self.act(Action::Submit { client, operation: Operation::Balance, via: asked.next() });
        }
        let bound = self.bounds().answers(clients.into());
        self.within(bound, "new requests are answered", Self::all_answered)?;
        self.settle()
    }

    /// Asks the leader to hand over to the next voter.
    fn hand_over(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.leader() else { return Ok(()) };
        let voters = leader.raft().membership().voters();
        let mut others = voters.iter().filter(|voter| **voter != leader.id());
        let next = others.clone().find(|voter| **voter > leader.id()).or_else(|| others.next());
        let Some(to) = next.copied() else { return Ok(()) };
        self.must(Action::TransferLeadership { to })?;
        let leads = |play: &Self| play.simulation.world().leader() == Some(to);
        self.within(self.bounds().succession(), &format!("{to} leads, as it was asked to"), leads)?;
        self.settle()
    }

    /// Makes all servers voters; or, if they are, takes the leader out.
    fn change_members(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.leader() else { return Ok(()) };
        let (all, id) = (Membership::of(self.config().server_ids()), leader.id());
        let (height, term) = (leader.raft().last_index(), leader.raft().term());
        let others = self.config().server_ids().filter(|server| *server != id);
        let membership = match *leader.raft().membership() == all {
            true if self.config().servers == 1 => return Ok(()),
            true => Membership::of(others),
            false => all,
        };
        self.must(Action::Members { membership: membership.clone() })?;
        let is_so = |play: &Self| {
            let leader = play.leader();
            leader.is_some_and(|it| *it.raft().membership() == membership) && play.is_settled()
        };
        // A server with an emptied disk joins as a learner first, which may cost an election.
        let staged = self.simulation.world().repair_orders().count() as u64;
        let (change, election) = (self.bounds().change(height, term), self.bounds().election());
        let bound = change + (change + election).times(staged);
        self.within(bound, &format!("the members are {membership}, as asked"), is_so)
    }

    /// Crashes the leader, if the others can do without it.
    fn lose_the_leader(&mut self) -> Result<(), FailureReason> {
        let Some(leader) = self.leader() else { return Ok(()) };
        let server = leader.id();
        if leader.raft().membership().voters().len() > 2 {
            self.act(Action::Crash { server });
            let leads = |play: &Self| play.simulation.world().leader().is_some();
            self.within(self.bounds().election(), "there is another leader", leads)?;
            self.act(Action::Restart { server });
        }
        self.wait("all members' logs agree and are committed", Self::is_settled)
    }

    /// Does what must be possible while all is well.
    fn must(&mut self, action: Action) -> Result<(), FailureReason> {
        let text = action.to_string();
        self.simulation.act(action).map_err(|why| FailureReason {
            kind: FailureKind::Stuck,
            why: format!("all is well, yet '{text}' is refused: {why}"),
        })?;
        self.note_events();
        Ok(())
    }

    fn settle(&mut self) -> Result<(), FailureReason> {
        let bound = self.bounds().answers(1);
        self.within(bound, "all members' logs agree and are committed", Self::is_settled)
    }

    /// Goes on until something is so that the settings allow to take so long.
    fn within(
        &mut self,
        bound: Span,
        what: &str,
        done: impl Fn(&Self) -> bool,
    ) -> Result<(), FailureReason> {
        // Healing does not disarm a `tamper`. Each costs one append, which has to be sent again.
        let armed = self.simulation.world().network.tampers.iter().count() as u64;
        let bound = bound + self.bounds().clearance().times(armed);
        let limit = self.now() + bound;
        while !done(self) {
            if !self.step(limit) {
                self.verdict()?;
                let why = format!("all is well, yet after {bound} it is still not so that {what}");
                return Err(FailureReason { kind: FailureKind::Late, why });
            }
        }
        self.verdict()
    }

    fn wait(&mut self, what: &str, done: fn(&Self) -> bool) -> Result<(), FailureReason> {
        let deadline = self.now() + PATIENCE;
        while !done(self) {
            if self.now() >= deadline {
                let why = format!("{PATIENCE} after healing it is still not so that {what}");
                return Err(FailureReason { kind: FailureKind::Stuck, why });
            }
            self.run_until(self.now() + GLANCE)?;
            self.restart_stopped();
        }
        Ok(())
    }

    /// A server that was asked to stop may do so only after everything was mended.
    fn restart_stopped(&mut self) {
        let planned = Down::Stopped(StopReason::Planned);
        let nodes = self.simulation.world().nodes();
        let stopped = nodes.filter(|(_, node)| node.down() == Some(&planned)).map(|(id, _)| id);
        for server in stopped.collect::<Vec<_>>() {
            self.act(Action::Restart { server });
        }
    }

    fn all_answered(&self) -> bool {
        self.simulation.world().clients().all(|client| client.unanswered() == 0)
    }

    /// True if a voter leads, and all members follow it and hold what it holds, committed. Who
    /// leads says who belongs to the cluster. Others may lag as they like.
    ///
    /// A pending stop or membership change would take a server away from the checks that follow.
    fn is_settled(&self) -> bool {
        let world = self.simulation.world();
        let Some(leader) = self.leader() else { return false };
        let (tip, members) = (leader.tip().hash(), leader.raft().membership());
        !world.has_pending_administration()
            && !members.is_joint()
            && members.is_voter(leader.id())
            && leader.raft().last_term() == leader.raft().term()
            && leader.raft().transferee().is_none()
            && members.all().all(|member| {
                world.server(member).is_some_and(|server| {
                    let settled = server.applied() == server.raft().last_index();
                    let follows = server.raft().leader() == Some(leader.id());
                    settled && follows && server.tip().hash() == tip
                })
            })
    }

    /// True if every server that has committed all its blocks has that on its disk. Its disk may say
    /// less only while more blocks are to come.
    fn are_commits_recorded(&self) -> bool {
        let is_recorded = |node: &Node| {
            let at_rest =
                node.server().map(Server::raft).filter(|it| it.commit() == it.last_index());
            at_rest.is_none_or(|raft| records_commit(node, raft.commit()))
        };
        !self.config().rules.has(Change::DurableCommit)
            || self.simulation.world().nodes().all(|(_, node)| is_recorded(node))
    }

    /// What somebody keeps although it is over.
    fn left_over(&self) -> Option<String> {
        let world = self.simulation.world();
        let at_server = world.nodes().find_map(|(id, node)| {
            let what = kept_by(node.server()?).or_else(|| kept_on_disk(node))?;
            Some(format!("all is done, yet {id} keeps {what}"))
        });
        let mut clients = world.clients().filter(|client| {
            let record = world.client_record(client.id());
            record.is_none_or(|kept| **kept != record::write(&client.saved()))
        });
        at_server.or_else(|| {
            let client = clients.next()?.id();
            Some(format!("what is saved for {client} is not what it knows"))
        })
    }

    fn leader(&self) -> Option<&Server> {
        let world = self.simulation.world();
        world.leader().and_then(|leader| world.server(leader))
    }

    fn config(&self) -> &Config {
        self.simulation.world().config()
    }

    fn bounds(&self) -> Bounds {
        Bounds::of(self.config())
    }
}

/// A request that a server still keeps.
fn kept_by(server: &Server) -> Option<String> {
    let read = server.waiting_reads().next().map(|(_, id)| format!("a balance check, {id}"));
    let is_member = server.raft().membership().all().any(|member| member == server.id());
    // Who was removed may wait for a leader that never comes.
    let mut transfers = server.mempool().iter().filter(|_| is_member);
    let unconfirmed = server.raft().unconfirmed_reads();
    read.or_else(|| transfers.next().map(|request| format!("a request, {}", request.id)))
        .or_else(|| (unconfirmed > 0).then(|| format!("{unconfirmed} reads that wait for a round")))
}

/// Whether the commit record or the snapshot on a disk says that this height is committed.
fn records_commit(node: &Node, height: Index) -> bool {
    let read = |key: ServerKey| DiskRecord::read(key, node.disk().image().get(&*key.to_string())?);
    let recorded = |key| match read(key) {
        Some(
            DiskRecord::State { committed: Some((height, _)), .. }
            | DiskRecord::Snapshot { height, .. },
        ) => height,
        _ => Index::ZERO,
    };
    recorded(ServerKey::State) >= height || recorded(ServerKey::Snapshot) >= height
}

/// A key on a disk that is not of the server's log, or one that is missing.
fn kept_on_disk(node: &Node) -> Option<String> {
    let server = node.server()?;
    let (base, last) = (server.base(), server.raft().last_index());
    let blocks = (base.0 + 1..=last.0).map(|height| ServerKey::Block(Index(height)));
    let snapshot = server.checkpoint().map(|_| ServerKey::Snapshot);
    // A spare that has never heard from anybody has had nothing to write.
    let state = (server.raft().term() > Term(0)).then_some(ServerKey::State);
    let expected = blocks.chain(snapshot).chain(state).map(|key| key.to_string());
    let expected: Set<String> = expected.collect();
    let found: Set<String> = node.disk().image().keys().map(|key| key.to_string()).collect();
    let strange = found.difference(&expected).next();
    let missing = expected.difference(&found).next();
    strange
        .map(|key| format!("'{key}' on its disk, where its log goes from {base} to {last}"))
        .or_else(|| missing.map(|key| format!("no '{key}' on its disk")))
}

#[cfg(test)]
#[path = "peace_tests.rs"]
mod tests;
