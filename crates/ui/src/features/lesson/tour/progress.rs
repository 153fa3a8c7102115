//! Follows the visitor through one step of the tour, and words its result.

use super::evidence::{Fork, count_down, is_waiting, payments};
use super::stops::{Stop, StopKind};
use super::task::{TASKS, Task};
use crate::features::chain_strip::hash::ShortHash;
use crate::model::standing::{Needs, leader, members};
use crate::text::prose::{block, count_in_words};
use raftbank_bank::base::{Term, Time};
use raftbank_scenario::Moment;
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::EventId;
use raftbank_text::thousands;

/// Whether the bank has been set up for a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Stage {
    /// The step has yet to be set up.
    #[default]
    Due,
    Ready,
    Failed,
}

/// The visitor's progress in one step. Its sentences are about the past, so they stay true.
#[derive(Clone, Debug, Default)]
pub(crate) struct TourProgress {
    pub(super) stage: Stage,
    /// The moment at which the bank was ready for the step.
    pub(super) set_up_at: Option<Moment>,
    /// The time from which payments count for the task.
    since: Time,
    /// The leader's term when the step began, or 0 if there was no leader.
    term: Term,
    /// The old leader's conflicting block with which the step began, if its task is to heal the
    /// network.
    pub(super) fork: Option<Fork>,
    /// The latest turn (the count of steps and actions) that was observed, and the number of
    /// actions up to it.
    turn: u64,
    actions: usize,
    /// The latest event that was observed.
    event: EventId,
    /// The latest stop, which the step shows until the next one.
    pub(super) stop: Option<Stop>,
    /// A sentence on how the step was set up, or on the visitor's last action if the step did not
    /// ask for it.
    pub(super) remark: Option<String>,
    /// What happened, once the task is done.
    pub(super) result: Option<String>,
}

impl TourProgress {
    /// Starts a step in the bank of the tour's text, which has none of the visitor's payments.
    pub(crate) fn in_new_bank(step: usize) -> Self {
        let remark = "This is a new bank, in which the tour has played the earlier steps.";
        Self { remark: (step > 0).then(|| remark.to_owned()), ..Self::default() }
    }

    /// Starts a step in a bank that has been set up for it.
    pub(super) fn begin(task: Task, simulation: &Simulation, remark: Option<String>) -> Self {
        let world = simulation.world();
        let mut progress = Self {
            stage: Stage::Ready,
            set_up_at: Some(Moment::of(simulation)),
            since: world.now(),
            term: leader(world, Needs::Role).map(|leader| leader.raft().term()).unwrap_or_default(),
            fork: if task == Task::Heal { Fork::find(simulation, Time::ZERO) } else { None },
            turn: world.turn(),
            actions: world.actions().len(),
            event: simulation.trace().last_id(),
            stop: None,
            remark,
            result: None,
        };
        progress.result = progress.result_of(task, simulation);
        progress
    }

    /// Whether the bank could not be set up for the step.
    pub(crate) fn has_failed(&self) -> bool {
        self.stage == Stage::Failed
    }

    /// Whether the step shows a stop, and no longer its own text.
    pub(crate) fn has_stopped(&self) -> bool {
        self.stop.is_some()
    }

    /// Whether the step is at or after a stop, and needs only time to reach the next or its result.
    pub(super) fn is_under_way(&self) -> bool {
        self.has_stopped() && self.result.is_none()
    }

    /// Whether `world` is a past moment, as the timeline shows it.
    pub(super) fn is_later_than(&self, world: &World) -> bool {
        world.turn() < self.turn
    }

    /// Checks the visitor's last action, and whether the step's task is done. It then stays done.
    /// `has_forged` says that the visitor is tampering with a block. Returns true at a new stop.
    pub(crate) fn observe(
        &mut self,
        step: usize,
        simulation: &Simulation,
        has_forged: bool,
    ) -> bool {
        let world = simulation.world();
        let Some(task) = TASKS.get(step).copied() else { return false };
        if self.stage != Stage::Ready {
            return false;
        }
        if task == Task::Forge && has_forged {
            self.result = Some("Your edit gave that copy of the block another hash.".to_owned());
        }
        if self.is_later_than(world) {
            return false;
        }
        self.turn = world.turn();
        if self.result.is_some() {
            return false;
        }
        if let Some(latest) = world.actions().get(self.actions..).and_then(<[_]>::last) {
            self.remark = task.detour(&latest.action, world);
            self.actions = world.actions().len();
        }

        // A payment counts only if two servers were down for its whole journey.
        if task == Task::PayWithTwoDown && count_down(world) < 2 {
            self.since = world.now();
            return false;
        }
        self.result = self.result_of(task, simulation);
        self.follow_stops(task, simulation)
    }

    /// Looks for a stop among the new events, and returns whether there is one.
    fn follow_stops(&mut self, task: Task, simulation: &Simulation) -> bool {
        let (world, trace) = (simulation.world(), simulation.trace());
        let previous = self.stop.as_ref().map(|stop| stop.kind);
        let mut events = trace.after(std::mem::replace(&mut self.event, trace.last_id()));
        let reached = events.find_map(|event| Stop::at(&event.kind, task, previous, simulation));
        if previous.is_none() && reached.is_none() {
            return false;
        }

        // If time alone will bring no result, the step asks for its task again. Otherwise it would
        // stop at each of a minority's endless elections.
        let was_refused = matches!(previous, Some(StopKind::Mining(_))) && !is_waiting(world);
        if self.result.is_none() && (was_refused || task.obstacle(world, None).is_some()) {
            self.stop = None;
            return false;
        }

        let Some(stop) = reached else { return false };
        if stop.kind == StopKind::Majority {
            self.result = Some(stop.report.clone());
        }
        self.remark = None;
        self.stop = Some(stop);
        true
    }

    /// Says what has happened, if that completes the task.
    fn result_of(&self, task: Task, simulation: &Simulation) -> Option<String> {
        let world = simulation.world();
        match task {
            Task::PayOnOneServer | Task::Pay | Task::PayWithTwoDown => {
                let (payment, paid_in) = *payments(simulation, self.since).first()?;
                let (payer, place) = (payment.id.client, block(paid_in.height()));
                let despite =
                    if task == Task::PayWithTwoDown { ", with two servers down" } else { "" };
                let mut result =
                    format!("{payer} paid {} {} in {place}{despite}.", payment.to, payment.amount);
                if task == Task::PayOnOneServer {
                    let header = paid_in.header();
                    let hash = ShortHash::new(paid_in.hash(), header.difficulty);
                    result +=
                        &format!(" Nonce {} gave it the hash {hash}…", thousands(header.nonce));
                }
                Some(result)
            }
            // The step is about a bank of one server. After Back, the others may have joined.
            Task::Crash => {
                let members = members(world);
                let count = members.voters().len();
                if count > 1 {
                    let size = count_in_words(count, "server");
                    return Some(format!("This bank has grown to {size}, so this step is over."));
                }
                let only = *members.voters().first()?;
                let is_down = world.server(only).is_none();
                is_down.then(|| format!("{only} went down, and the bank stopped."))
            }
            Task::Election => {
                let leader = leader(world, Needs::Role)?;
                let term = leader.raft().term();
                (term > self.term).then(|| format!("{} was elected for term {term}.", leader.id()))
            }
            Task::PayInPartition => {
                let Fork { server, block: stale, paid_in } = Fork::find(simulation, self.since)?;
                let (stale, paid_in) = (block(stale.height()), block(paid_in));
                Some(format!(
                    "{server}’s {stale} reached no majority. The other side committed the payment in its {paid_in}."
                ))
            }
            Task::Heal => {
                let fork = self.fork.as_ref().filter(|fork| fork.is_resolved(world))?;
                let (stale, paid_in) = (block(fork.block.height()), block(fork.paid_in));
                Some(format!(
                    "{} discarded its {stale}. The payment in it counted once, in the committed {paid_in}.",
                    fork.server
                ))
            }
            // A forgery is an edit on the page, which the world does not show: see `observe`.
            Task::Forge => None,
        }
    }
}
