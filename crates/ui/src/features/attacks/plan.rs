//! The steps of one part of the sequence, from the press on *Next* to its result.
//!
//! A plan is asked for its next step whenever the page is refreshed, however much virtual time lies
//! in between. So it waits only for states that last, never for a moment. It is not asked while the
//! guide's sentence is being read.

use super::Kind;
use crate::model::queries::actions::{is_cut, remedy};
use crate::model::standing::{self, Needs, members};
use crate::model::tamper::TamperCommand;
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_sim::sim::{Action, Simulation, World};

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
    pub(super) stage: Stage,
    steps: u32,
    begun_at: Time,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Stage {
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
        let is_scripted = kind.definition().first_step.is_none();
        let stage = if is_scripted { Stage::Watching } else { Stage::Preparing };
        Self { kind, stage, steps: 0, begun_at: world.now() }
    }

    /// Whether the plan can go on after an action of the visitor. It would undo anything but a
    /// request. The power comes back in any case.
    pub(crate) fn tolerates(&self, action: &Action) -> bool {
        matches!(*action, Action::Submit { .. }) || matches!(self.stage, Stage::Dark(_))
    }

    /// Whether dropping the plan would leave a part of the attack undone.
    pub(crate) fn has_steps_left(&self) -> bool {
        self.stage != Stage::Watching
    }

    pub(crate) fn uses_tamper_panel(&self) -> bool {
        matches!(self.stage, Stage::RealBlock(_) | Stage::ForgedBlock)
    }

    /// Whether nothing moves in this stage, so that only the guide's sentence makes it last.
    pub(crate) fn is_still(&self) -> bool {
        matches!(self.stage, Stage::Dark(_) | Stage::RealBlock(_) | Stage::ForgedBlock)
    }

    /// Returns the step that is due. The caller must carry it out at once.
    pub(crate) fn advance(&mut self, simulation: &Simulation, has_result: bool) -> Option<Step> {
        let world = simulation.world();
        let Some(step) = self.due(simulation, has_result) else {
            let acted_at = world.actions().last().map_or(Time::ZERO, |last| last.at);
            let waited = world.now().since(acted_at.max(self.begun_at));
            return (waited > patience(world)).then_some(Step::GiveUp);
        };
        self.steps += 1;
        let is_going_round = self.stage == Stage::Preparing && self.steps > STEPS_MAX;
        Some(if is_going_round { Step::GiveUp } else { step })
    }

    /// Returns the plan's next step, or `None` while it waits for the bank.
    fn due(&mut self, simulation: &Simulation, has_result: bool) -> Option<Step> {
        let world = simulation.world();
        let (stage, step) = match &self.stage {
            Stage::Preparing => match remedies(self.kind, world) {
                none if none.is_empty() => self
                    .kind
                    .definition()
                    .first_step
                    .and_then(|first_step| first_step(simulation))?,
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
                let is_over = (self.kind.definition().is_over)(world, has_result);
                return is_over.then_some(Step::Finish);
            }
        };
        self.stage = stage;
        Some(step)
    }
}

/// Returns the actions that heal the network, and bring back every member that is down or paused.
/// They come before a part of this kind. A repair discards data, so it is left to the visitor.
pub(super) fn remedies(kind: Kind, world: &World) -> Vec<Action> {
    if kind.stays_in_bank() {
        return Vec::new();
    }
    let members = members(world);
    let actions = members.all().filter_map(|id| remedy(world, id)).map(|remedy| remedy.action);
    let heal = is_cut(world).then_some(Action::Heal);
    heal.into_iter().chain(actions.filter(|action| action.repaired().is_none())).collect()
}

/// Hands the leadership to the liar, once the honest servers have the block that it lacks. It then
/// votes for its own, shorter chain, which contradicts its acknowledgement.
fn ask_to_lead(world: &World, liar: ServerId) -> Option<Action> {
    let leader = standing::leader(world, Needs::AllMembers { except: Some(liar) })?.raft();
    let is_believed = leader.progress(liar)?.match_index() == leader.last_index();
    let is_behind = world.server(liar)?.raft().last_index() < leader.last_index();
    let transfer = Action::TransferLeadership { to: liar };
    (is_believed && is_behind && world.check(&transfer).is_ok()).then_some(transfer)
}

/// Returns the virtual time for which a plan waits.
fn patience(world: &World) -> Span {
    let config = world.config();
    let attempts = BLOCKS_MAX << config.difficulty;
    let mining = Span::secs(attempts / config.attempts_per_second.max(1));
    (config.election_timeout_max + config.client_timeout).times(TIMEOUTS_MAX) + mining
}
