//! What each step of the tour asks for: its next move, and what can be in the way.
//!
//! A *stranded* leader believes that it leads, but reaches no majority. A *fork* is its block for a
//! payment that the majority has committed in another.

use super::evidence::{Fork, count_down, forgeable, is_stopped, is_waiting, stranded_leader};
use crate::model::command::Command;
use crate::model::queries::actions::{can_afford, is_cut, pay};
use crate::model::queries::client_ids;
use crate::model::sidebar::{ButtonStyle, FooterButton};
use crate::model::standing::{Needs, leader_id, members, running};
use crate::model::tamper::TamperCommand;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{Membership, ServerId};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, Chaos, LoadRate, TRUE_RATE, World};

/// The tasks of the steps, in their order.
pub(super) const TASKS: [Task; 8] = [
    Task::PayOnOneServer,
    Task::Crash,
    Task::Pay,
    Task::PayWithTwoDown,
    Task::Election,
    Task::PayInPartition,
    Task::Heal,
    Task::Forge,
];

/// The task of a step. An earlier one compares as less.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Task {
    PayOnOneServer,
    Crash,
    Pay,
    PayWithTwoDown,
    Election,
    PayInPartition,
    Heal,
    Forge,
}

impl Task {
    /// Returns the membership that this step needs, if the bank has another. The tour begins with
    /// one server, and from `Pay` on all of them are voters.
    pub(crate) fn missing_members(self, world: &World) -> Option<Membership> {
        let all = Membership::of(world.nodes().map(|(id, _)| id));
        (self >= Self::Pay && members(world) != all).then_some(all)
    }

    /// Returns the server to which this step's payment goes first.
    pub(crate) fn payment_target(self, world: &World) -> Option<ServerId> {
        let stranded = if self == Self::PayInPartition { stranded_leader(world) } else { None };
        stranded.or_else(|| leader_id(world, Needs::Role))
    }

    /// Returns the button for the next move, unless the bank has to do something first.
    pub(crate) fn next_move(self, world: &World) -> Option<FooterButton> {
        let crash = |server: ServerId| (format!("Crash {server}"), Action::Crash { server });
        let leader = leader_id(world, Needs::Role);
        let (name, action) = match self {
            Self::Crash | Self::Election => crash(leader?),
            Self::PayWithTwoDown if count_down(world) < 2 => {
                let leader = leader?;
                crash(running(world).map(Server::id).filter(|id| *id != leader).last()?)
            }
            Self::PayInPartition if !is_cut(world) => {
                let server = leader?;
                (format!("Cut {server} off"), Action::Isolate { server })
            }
            Self::PayOnOneServer | Self::Pay | Self::PayWithTwoDown | Self::PayInPartition => {
                if is_waiting(world) {
                    return None;
                }
                self.payment(world)?
            }
            Self::Heal if is_cut(world) => ("Heal the network".to_owned(), Action::Heal),
            Self::Heal => return None,
            Self::Forge => {
                let (server, index) = forgeable(world)?;
                let open = Command::Tamper(TamperCommand::Begin(server, index));
                let name = format!("Open {server}’s copy of block {index}");
                return Some(FooterButton::new(name, ButtonStyle::Main, open));
            }
        };
        Some(FooterButton::new(name, ButtonStyle::Main, Command::Act(action)))
    }

    /// Returns the default payment and its label. If its payer cannot afford it, the payee pays the
    /// payer instead.
    pub(crate) fn payment(self, world: &World) -> Option<(String, Action)> {
        let via = self.payment_target(world);
        let (name, Action::Submit { client, operation, .. }) = pay(world)? else { return None };
        if can_afford(world, client) {
            return Some((name, Action::Submit { client, operation, via }));
        }
        let Operation::Transfer { to, amount } = operation else { return None };
        let payee = client_ids(world).into_iter().find(|id| id.account() == to)?;
        let operation = Operation::Transfer { to: client.account(), amount };
        let name = format!("Let {payee} pay {client} {amount}");
        Some((name, Action::Submit { client: payee, operation, via }))
    }

    /// Says why the step cannot go on from here. `fork` is the one with which it began.
    pub(crate) fn obstacle(self, world: &World, fork: Option<&Fork>) -> Option<&'static str> {
        let is_working = |id: ServerId| {
            world.node(id).is_some_and(|node| node.server().is_some() && !node.is_paused())
        };
        let count_absent = world.nodes().filter(|(id, _)| !is_working(*id)).count();
        let needs_leader_gone = matches!(self, Self::Election | Self::PayInPartition);
        Some(match self {
            Self::Crash => return None,
            Self::Forge if forgeable(world).is_some() => return None,
            Self::Forge => "No running server has a payment with a block after it.",
            Self::Heal if fork.is_none() => "No old leader has a block to discard.",
            Self::Heal if is_cut(world) => return None,
            Self::Heal if fork.is_some_and(|fork| !is_working(fork.server)) => {
                "The old leader is not running."
            }
            _ if is_stopped(world) => "The bank cannot commit anything now.",
            _ if self.missing_members(world).is_some() => "Not all five servers have a vote.",
            _ if !changed_settings(world).is_empty() => "The bank’s settings have been changed.",
            Self::PayInPartition if is_cut(world) => match stranded_leader(world) {
                Some(_) => return None,
                None => "No leader is cut off from the majority.",
            },
            _ if is_cut(world) => "The network has a cut.",
            _ if needs_leader_gone
                && count_absent >= 2
                && leader_id(world, Needs::Role).is_some() =>
            {
                "Without the leader, no majority would be left."
            }
            _ => return None,
        })
    }

    /// Points out an action that this step does not ask for. `world` is the state just after it.
    /// Putting something right is never pointed out.
    pub(crate) fn detour(self, action: &Action, world: &World) -> Option<String> {
        use Action as Kind;

        // The right kind of action is a detour too if it comes too early, or hits the wrong server.
        let (is_asked, description) = match *action {
            Kind::Submit { operation: Operation::Transfer { .. }, client, .. } => {
                let is_asked = match self {
                    Self::PayOnOneServer | Self::Pay => true,
                    Self::PayWithTwoDown => count_down(world) >= 2,
                    Self::PayInPartition => {
                        let target = world.client(client)?.requests().last()?.last_target;
                        target == stranded_leader(world)
                    }
                    _ => false,
                };
                (is_asked, "sent a payment".to_owned())
            }
            Kind::Submit { .. } => (false, "checked a balance".to_owned()),
            Kind::Crash { server } => {
                // A crash that leaves no leader is taken to have hit the leader.
                let has_leader = leader_id(world, Needs::Role).is_some();
                let is_asked = match self {
                    Self::Crash | Self::Election => !has_leader,
                    Self::PayWithTwoDown => has_leader && count_down(world) <= 2,
                    _ => false,
                };
                (is_asked, format!("crashed {server}"))
            }
            Kind::Isolate { .. } | Kind::Partition { .. } | Kind::Cut { .. } => {
                let is_asked = self == Self::PayInPartition && stranded_leader(world).is_some();
                (is_asked, "cut the network".to_owned())
            }
            Kind::Restart { .. }
            | Kind::Resume { .. }
            | Kind::Repair { .. }
            | Kind::Heal
            | Kind::Unite
            | Kind::Mend { .. } => return None,
            _ => (false, "did something else".to_owned()),
        };
        (!is_asked)
            .then(|| format!("You {description}, but this step asks you to {}.", self.request()))
    }

    fn request(self) -> &'static str {
        match self {
            Self::PayOnOneServer | Self::Pay => "pay",
            Self::Crash => "crash the bank’s only server",
            Self::PayWithTwoDown => "crash two followers and then pay",
            Self::Election => "crash the leader",
            Self::PayInPartition => "cut the leader off and then pay through it",
            Self::Heal => "heal the network",
            Self::Forge => "change an amount",
        }
    }
}

/// Returns the actions that reset the settings that the run has changed, such as a load, a lossy
/// network or a lying server.
pub(super) fn changed_settings(world: &World) -> Vec<Action> {
    let config = world.config();
    let mut resets: Vec<Action> = Vec::new();
    for stamped in world.actions() {
        let reset = match stamped.action {
            Action::Load { .. } => Action::Load { rate: LoadRate::OFF },
            Action::Chaos { .. } => Action::Chaos { strength: Chaos::Off },
            Action::Network { .. } => Action::Network { settings: config.network },
            Action::Link { from, to, .. } => Action::Link { from, to, settings: None },
            Action::Clock { server, .. } => Action::Clock { server, rate: TRUE_RATE },
            Action::DiskSync { server, .. } => Action::DiskSync { server, sync: config.disk_sync },
            Action::Lie { server, .. } => Action::Lie { server, trick: None },
            _ => continue,
        };
        // Only the last change of a setting counts. If that was itself the reset, none is needed.
        resets.retain(|earlier| *earlier != reset);
        if reset != stamped.action {
            resets.push(reset);
        }
    }
    resets
}
