//! The steps of one part of the sequence, from the press on *Next* to its result.
//!
//! A plan is asked for its next step whenever the page is refreshed, however much virtual time lies
//! in between. So it waits only for states that last, never for a moment. A picture in which nothing
//! moves, such as the dark servers, stays for some real time.

use super::Kind;
use super::result::has_payments;
use crate::features::sidebar::Headline;
use crate::model::queries::actions::{can_afford, is_cut, minority_partition, pay, remedy};
use crate::model::queries::awaited::settled_leader;
use crate::model::queries::{members, running};
use crate::model::tamper::{TamperCommand, Tampering};
use raftbank_bank::base::{Index, ServerId, Span, Time};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, ActionKind, Simulation, Trick, World};

/// The most steps of one plan. A server that keeps stopping would otherwise be restarted for ever.
const STEPS_MAX: u32 = 10;

/// The number of election and client timeouts for which a plan waits after the last action.
const TIMEOUTS_MAX: u64 = 20;

/// The number of blocks for whose mining it also waits.
const BLOCKS_MAX: u64 = 10;

/// Something that the page must do for a plan.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Step {
    Act(Vec<Action>),
    Tamper(Vec<TamperCommand>),
    Finish,
    /// Tell the visitor that the bank takes too long.
    GiveUp,
}

#[derive(Debug)]
pub(crate) struct Plan {
    pub kind: Kind,
    stage: Stage,
    steps: u32,
    begun_at: Time,
    /// The real time of the last step, in milliseconds.
    stepped_at_ms: f64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Stage {
    /// The bank has to settle, with every member up and connected.
    Preparing,
    /// The power is off for these servers.
    Dark(Vec<ServerId>),
    /// The Tamper panel shows the real block, which is to get this amount.
    RealBlock(&'static str),
    ForgedBlock,
    /// This server has been told to lie about a payment's block.
    Lying(ServerId),
    /// Everything is done, and the result is awaited.
    Watching,
}

impl Plan {
    pub(crate) fn new(kind: Kind, world: &World) -> Self {
        // The sandbox of a lost reply plays its actions by itself.
        let is_scripted = matches!(kind, Kind::RuleOff | Kind::RuleOn);
        let stage = if is_scripted { Stage::Watching } else { Stage::Preparing };
        Self { kind, stage, steps: 0, begun_at: world.now(), stepped_at_ms: 0.0 }
    }

    /// Says what is going on, in the words of the button.
    pub(super) fn activity(&self) -> &'static str {
        match (&self.stage, self.kind) {
            (Stage::Preparing, _) => "Waiting for the servers…",
            (Stage::Dark(_), _) => "The power is off…",
            (Stage::RealBlock(_), _) => "Changing the amount…",
            (Stage::ForgedBlock, _) => "Writing it to the disk…",
            (Stage::Lying(_), _) => "It pretends to store a block…",
            (Stage::Watching, Kind::Lie) => "Asking the liar to lead…",
            (Stage::Watching, Kind::PowerCut | Kind::Forgery) => "Starting from the disks…",
            (Stage::Watching, _) => "Following the payment…",
        }
    }

    /// Whether the plan can go on after an action of the visitor. It would undo anything but a
    /// request. The power comes back in any case.
    pub(crate) fn tolerates(&self, action: &Action) -> bool {
        matches!(action.kind(), ActionKind::Submit { .. }) || matches!(self.stage, Stage::Dark(_))
    }

    /// Whether dropping the plan would leave a part of the attack undone.
    pub(crate) fn has_steps_left(&self) -> bool {
        self.stage != Stage::Watching
    }

    pub(crate) fn uses_tamper_panel(&self) -> bool {
        matches!(self.stage, Stage::RealBlock(_) | Stage::ForgedBlock)
    }

    /// Returns the real time until which a still picture stays, in milliseconds.
    pub(crate) fn still_until_ms(&self) -> Option<f64> {
        let duration_ms = match self.stage {
            Stage::RealBlock(_) => 2_000.0,
            Stage::Dark(_) => 3_000.0,
            Stage::ForgedBlock => 5_000.0,
            Stage::Preparing | Stage::Lying(_) | Stage::Watching => return None,
        };
        Some(self.stepped_at_ms + duration_ms)
    }

    /// Returns the step that is due at the real time `now_ms`. The caller must carry it out at once.
    pub(crate) fn advance(
        &mut self,
        simulation: &Simulation,
        has_result: bool,
        now_ms: f64,
    ) -> Option<Step> {
        if self.still_until_ms().is_some_and(|until_ms| now_ms < until_ms) {
            return None;
        }
        let world = simulation.world();
        let Some(step) = self.due(simulation, has_result) else {
            let acted_at = world.actions().last().map_or(Time::ZERO, |last| last.at);
            let waited = world.now().since(acted_at.max(self.begun_at));
            return (waited > patience(world)).then_some(Step::GiveUp);
        };
        self.steps += 1;
        self.stepped_at_ms = now_ms;
        let is_going_round = self.stage == Stage::Preparing && self.steps > STEPS_MAX;
        Some(if is_going_round { Step::GiveUp } else { step })
    }

    /// Returns the plan's next step, or `None` while it waits for the bank.
    fn due(&mut self, simulation: &Simulation, has_result: bool) -> Option<Step> {
        let world = simulation.world();
        let (stage, step) = match &self.stage {
            Stage::Preparing => match remedies(world) {
                none if none.is_empty() => strike(self.kind, simulation)?,
                actions => (Stage::Preparing, Step::Act(actions)),
            },
            Stage::Dark(servers) => {
                let down = servers.iter().copied().filter(|id| world.server(*id).is_none());
                (
                    Stage::Watching,
                    Step::Act(down.map(|server| Action::Restart { server }).collect()),
                )
            }
            Stage::RealBlock(amount) => {
                (Stage::ForgedBlock, Step::Tamper(vec![TamperCommand::Amount(0, (*amount).into())]))
            }
            Stage::ForgedBlock => {
                (Stage::Watching, Step::Tamper(vec![TamperCommand::Write, TamperCommand::Restart]))
            }
            Stage::Lying(liar) => (Stage::Watching, Step::Act(vec![ask_to_lead(world, *liar)?])),
            Stage::Watching => {
                let is_over = match self.kind {
                    Kind::Payment => is_answered(world),
                    // The server has reacted at once, and the Tamper panel holds the clock.
                    Kind::Forgery => true,
                    Kind::Crash | Kind::Partition => has_result && is_answered(world),
                    Kind::PowerCut | Kind::Lie | Kind::RuleOff | Kind::RuleOn => has_result,
                };
                return is_over.then_some(Step::Finish);
            }
        };
        self.stage = stage;
        Some(step)
    }
}

/// Returns the actions that heal the network, and bring back every member that is down or paused.
/// A repair discards data, so it is left to the visitor.
pub(super) fn remedies(world: &World) -> Vec<Action> {
    let members = members(world);
    let actions = members.all().filter_map(|id| remedy(world, id)).map(|remedy| remedy.action);
    let heal = is_cut(world).then_some(Action::Heal);
    heal.into_iter().chain(actions.filter(|action| action.repaired().is_none())).collect()
}

/// Attacks a bank that has settled, or makes the payment that the attack needs first.
fn strike(kind: Kind, simulation: &Simulation) -> Option<(Stage, Step)> {
    let world = simulation.world();
    let (_, payment) = pay(world)?;
    if kind == Kind::Payment {
        return Some((Stage::Watching, Step::Act(vec![payment])));
    }
    let leader = settled_leader(world, None).filter(|_| has_all_members(world))?;
    let voters = leader.raft().membership().voters();
    let follower = voters.iter().copied().find(|id| *id != leader.id())?;

    // A payment is at stake only if it goes to the leader that is attacked.
    let mut at_stake = payment.clone();
    if let Action::Submit { via, .. } = &mut at_stake {
        *via = Some(leader.id());
    }
    let (stage, actions) = match kind {
        Kind::Crash => (Stage::Watching, vec![Action::Crash { server: leader.id() }, at_stake]),
        Kind::Partition => (
            Stage::Watching,
            vec![Action::Partition { groups: minority_partition(world)? }, at_stake],
        ),
        Kind::PowerCut if has_payments(simulation) || !can_pay(world, &payment) => {
            let servers: Vec<ServerId> = running(world).map(Server::id).collect();
            let crashes = servers.iter().map(|server| Action::Crash { server: *server }).collect();
            (Stage::Dark(servers), crashes)
        }
        Kind::Forgery if let Some(edit) = block_to_forge(world, follower) => {
            // Any amount will do, as long as it differs from the original.
            let amount = if edit.amounts[0] == "50" { "5" } else { "50" };
            let open = TamperCommand::Begin(follower, edit.height());
            return Some((Stage::RealBlock(amount), Step::Tamper(vec![open])));
        }
        // A lie needs a new block to lie about, so it starts together with a payment.
        Kind::Lie => {
            let lie = Action::Lie { server: follower, trick: Some(Trick::ForgetBlocks) };
            (Stage::Lying(follower), vec![lie, at_stake])
        }
        _ => (Stage::Preparing, vec![payment]),
    };
    Some((stage, Step::Act(actions)))
}

fn can_pay(world: &World, payment: &Action) -> bool {
    matches!(payment, Action::Submit { client, .. } if can_afford(world, *client))
}

/// Hands the leadership to the liar, once the honest servers have the block that it lacks. It then
/// votes for its own, shorter chain, which contradicts its acknowledgement.
fn ask_to_lead(world: &World, liar: ServerId) -> Option<Action> {
    let leader = settled_leader(world, Some(liar)).filter(|_| has_all_members(world))?.raft();
    let is_believed = leader.progress(liar)?.match_index() == leader.last_index();
    let is_behind = world.server(liar)?.raft().last_index() < leader.last_index();
    let transfer = Action::TransferLeadership { to: liar };
    (is_believed && is_behind && world.check(&transfer).is_ok()).then_some(transfer)
}

fn has_all_members(world: &World) -> bool {
    Headline::of(world).absent.is_empty()
}

fn is_answered(world: &World) -> bool {
    world.clients().all(|client| client.unanswered() == 0)
}

/// Finds the newest payment that has a block after it, so that a forgery breaks a link.
fn block_to_forge(world: &World, server: ServerId) -> Option<Tampering> {
    let victim = world.server(server)?;
    let mut newest_first = (victim.base().0 + 1..victim.raft().last_index().0).rev();
    newest_first.find_map(|index| Tampering::begin(world, server, Index(index)))
}

/// Returns the virtual time for which a plan waits.
fn patience(world: &World) -> Span {
    let config = world.config();
    let attempts = BLOCKS_MAX << config.difficulty;
    let mining = Span::secs(attempts / config.attempts_per_second.max(1));
    (config.election_timeout_max + config.client_timeout).times(TIMEOUTS_MAX) + mining
}
