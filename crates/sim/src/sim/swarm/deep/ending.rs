//! The end of a deep search's run: the bank must work with as little healing as Raft needs.
//!
//! Healing everything hides the bugs that last only as long as some fault does. So here load and
//! slow disks stay, and one server may receive nothing, or send nothing. A server is revived only
//! if some membership has no quorum without it. The bank must recover, carry out one more request
//! of its administrator, and recover again.

use super::super::{FailureReason, Swarm, SwarmRun};
use super::burst::toggle_voter;
use super::pick;
use crate::sim::{Action, Stamped, World, fault};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{CERTAIN, happens};
use raftbank_bank::base::{Endpoint, Membership, Rule, ServerId, Set, Span};
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;

/// The time for which a recovered bank must bear its load.
const LOAD_TIME: Span = Span::secs(1);

/// The random choices of an ending. They are drawn beforehand, so that a shrunk run ends alike.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ending {
    /// Whether to end as the swarm does, which also checks for slowness and leaks.
    pub heals_all: bool,
    one_way: Option<OneWay>,
    last_request: AdminRequest,
    /// The server that the last request is about.
    server: ServerId,
}

/// A server that receives nothing from the others if it is deaf, and otherwise sends them nothing.
#[derive(Clone, Copy, Debug)]
struct OneWay {
    server: ServerId,
    is_deaf: bool,
}

#[derive(Clone, Copy, Debug)]
enum AdminRequest {
    Stop,
    TransferLeadership,
    ToggleVoter,
}

impl Ending {
    pub(super) fn draw(swarm: &mut Swarm) -> Self {
        use AdminRequest::{Stop, ToggleVoter, TransferLeadership};
        let Swarm { rng, plan, .. } = swarm;
        let servers: Vec<ServerId> = plan.config.server_ids().collect();
        let one_way = OneWay { server: pick(rng, &servers), is_deaf: happens(rng, CERTAIN / 2) };
        let has_one_way = happens(rng, CERTAIN / 2) && plan.config.rules.are_safe();
        Self {
            heals_all: happens(rng, CERTAIN / 8),
            one_way: has_one_way.then_some(one_way),
            last_request: pick(rng, &[Stop, TransferLeadership, ToggleVoter]),
            server: pick(rng, &servers),
        }
    }

    pub(super) fn check(self, driver: &mut SwarmRun) -> Result<(), FailureReason> {
        // Only the swarm's own ending repairs disks, and knows when damage excuses a stall.
        let is_edit = |stamped: &Stamped| matches!(stamped.action, Action::Edit { .. });
        if self.heals_all || driver.world().actions().iter().any(is_edit) {
            driver.audit()?;
            return driver.heal_and_check_liveness();
        }

        driver.healed_at = Some(driver.now());
        driver.act(Action::Heal);
        if let Some(OneWay { server, is_deaf }) = self.one_way {
            let servers = driver.world().config().server_ids();
            for (from, to) in fault::one_way(server, is_deaf, servers) {
                driver.act(Action::Cut { from, to });
            }
        }
        self.recover(driver)?;
        if driver.world().load().is_on() {
            driver.run_until(driver.now() + LOAD_TIME)?;
        }

        let server = self.server;
        let request = match self.last_request {
            AdminRequest::Stop => Some(Action::Stop { server }),
            AdminRequest::TransferLeadership => Some(Action::TransferLeadership { to: server }),
            AdminRequest::ToggleVoter => toggle_voter(driver.world(), server),
        };
        if request.is_some_and(|request| driver.act(request)) {
            self.recover(driver)?;
        }
        Ok(())
    }

    /// Checks that the bank finishes what it was asked for, and then serves its clients.
    fn recover(self, driver: &mut SwarmRun) -> Result<(), FailureReason> {
        self.wait(driver, "a voter leads, and every stop and change has ended", |world| {
            self.is_administration_done(world)
        })?;

        // Under load there are always unanswered requests, so only those made by now count.
        let clients: Vec<_> = driver.world().config().client_ids().collect();
        let payment = Operation::Transfer { to: clients[clients.len() - 1].account(), amount: 1 };
        let via = driver.world().leader();
        for operation in [payment, Operation::Balance] {
            driver.act(Action::Submit { client: clients[0], operation, via });
        }
        let asked_by = driver.now();
        self.wait(driver, "every request is answered", |world| {
            let mut requests = world.clients().flat_map(|client| client.requests());
            requests.all(|state| state.status != Status::Pending || state.submitted_at > asked_by)
        })?;

        let committed = driver.simulation.checkers().committed().height();
        self.wait(driver, "every working member has applied the committed blocks", |world| {
            self.leader(world).is_some_and(|leader| {
                let members = leader.raft().membership().all();
                let mut working = members.filter_map(|id| self.working(world, id));
                working.all(|member| member.applied() >= committed)
            })
        })
    }

    fn is_administration_done(self, world: &World) -> bool {
        let Some(raft) = self.leader(world).map(Server::raft) else { return false };
        let is_stopping = world.nodes().any(|(_, node)| node.is_stopping() && !node.is_paused());
        raft.membership().is_voter(raft.id())
            && !raft.membership().is_joint()
            && !raft.is_handing_over()
            && world.requested_members.is_none()
            && !is_stopping
    }

    /// Runs until `done` holds, and keeps a quorum working meanwhile.
    fn wait(
        self,
        driver: &mut SwarmRun,
        description: &str,
        done: impl Fn(&World) -> bool,
    ) -> Result<(), FailureReason> {
        let description = format!("with a quorum working, {description}");
        driver.wait_with(&description, |driver| done(driver.world()), |driver| self.revive(driver))
    }

    /// Revives one server that some quorum needs, if there is one.
    fn revive(self, driver: &mut SwarmRun) {
        let world = driver.world();
        let Some(server) = self.deaf_leader(world).or_else(|| self.needed_server(world)) else {
            return;
        };
        driver.revive(server);
        if self.is_cut_off(driver.world(), server) {
            driver.act(Action::Heal);
        }
    }

    /// Returns the leader if it hears nobody and CheckQuorum is off. Its heartbeats then prevent
    /// every election, and it commits nothing. That stall is Raft's own, and
    /// `tests/data/scenarios/leader_that_hears_nobody.txt` shows that the bank stays safe.
    fn deaf_leader(self, world: &World) -> Option<ServerId> {
        let OneWay { server, is_deaf } = self.one_way?;
        let stays = !world.config().rules.is_on(Rule::CheckQuorum);
        let leads = world.leader() == Some(server) && !world.nodes[&server].is_paused();
        (is_deaf && stays && leads && self.is_cut_off(world, server)).then_some(server)
    }

    fn needed_server(self, world: &World) -> Option<ServerId> {
        // A membership counts if it was requested, or if any running server may be using it.
        let running = world.nodes().filter_map(|(_, node)| node.server());
        let mut in_use = running.flat_map(memberships_in_use).peekable();
        if in_use.peek().is_none() {
            return world.config().server_ids().next();
        }
        let memberships = in_use.chain(&world.requested_members);
        let is_missing = |id: &&ServerId| self.working(world, **id).is_none();
        let is_lost = |id: &&ServerId| is_missing(id) || self.refuses_all_candidates(world, **id);
        let lacks_majority =
            |voters: &&Set<ServerId>| 2 * voters.iter().filter(is_lost).count() >= voters.len();
        memberships
            .flat_map(|members| [members.voters(), members.outgoing()])
            .filter(lacks_majority)
            .find_map(|voters| voters.iter().find(is_missing).copied())
    }

    /// Whether a server's log is newer than that of every working server that may campaign.
    ///
    /// A learner can get there, while another server still has an overwritten block that promotes
    /// it. Raft lets it neither lead nor vote for an older log, so it is of no use to a quorum.
    /// `tests/data/scenarios/learner_with_the_newest_log.txt` shows that the bank stays safe.
    fn refuses_all_candidates(self, world: &World, id: ServerId) -> bool {
        let last = world.running_server(id).raft().log().last();
        let working = world.config().server_ids().filter_map(|other| self.working(world, other));
        let mut candidates = working.filter(|server| {
            memberships_in_use(server).iter().any(|members| members.is_voter(server.id()))
        });
        candidates.all(|candidate| candidate.raft().log().last() < last)
    }

    fn leader(self, world: &World) -> Option<&Server> {
        self.working(world, world.leader()?)
    }

    /// Returns a server if it is up, not paused, and connected in both directions.
    fn working(self, world: &World, id: ServerId) -> Option<&Server> {
        let is_hindered = world.node(id)?.is_paused() || self.is_cut_off(world, id);
        if is_hindered { None } else { world.server(id) }
    }

    fn is_cut_off(self, world: &World, id: ServerId) -> bool {
        let has_end = |(from, to)| [from, to].contains(&Endpoint::Server(id));
        self.one_way.is_some_and(|one_way| one_way.server == id)
            && world.channel().cuts().any(has_end)
    }
}

/// Returns a server's latest membership, and the last that it knows to be committed.
fn memberships_in_use(server: &Server) -> [&Membership; 2] {
    let raft = server.raft();
    [raft.membership(), raft.membership_at(raft.commit()).1]
}
