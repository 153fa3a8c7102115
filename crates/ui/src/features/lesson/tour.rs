//! The tour, in which the visitor makes each step's moves.
//!
//! The tour's text is an ordinary lesson, which a projector and the terminal play by themselves. On
//! the page, each step starts where the text does, and then waits until its task is done.

use super::narration::lesson_button;
use super::player::LessonPlayer;
use crate::bank::Verdict;
use crate::base::{Index, ServerId, Term, Time};
use crate::client::Status;
use crate::features::sidebar::{Actions, ButtonStyle, FooterButton, Narration};
use crate::model::command::{Command, LessonCommand};
use crate::model::queries::actions::{is_cut, pay};
use crate::model::queries::{leader, most_advanced};
use crate::model::tamper::TamperCommand;
use crate::sim::{Action, Simulation, World};

/// The tasks of the steps, in their order.
const TASKS: [Task; 8] = [
    Task::Pay,
    Task::Crash,
    Task::Pay,
    Task::PayWithTwoDown,
    Task::Election,
    Task::PayInPartition,
    Task::Heal,
    Task::Forge,
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Task {
    Pay,
    Crash,
    PayWithTwoDown,
    Election,
    PayInPartition,
    Heal,
    Forge,
}

/// The visitor's progress in one step.
#[derive(Clone, Copy, Debug, Default)]
pub struct TourProgress {
    /// The time and the leader's term when the step began.
    start: Option<(Time, Term)>,
    pub is_done: bool,
}

impl TourProgress {
    /// Checks whether the task of a step has been done. Once it has, it stays done.
    pub fn observe(&mut self, step: usize, world: &World, has_forged: bool) {
        let term = || leader(world).map_or(Term::default(), |leader| leader.raft().term());
        let (since, first_term) = *self.start.get_or_insert_with(|| (world.now(), term()));
        let is_paid = || {
            world.clients().flat_map(|client| client.requests()).any(|state| {
                let is_committed = matches!(state.status, Status::Done { verdict: Verdict::Committed { .. }, at } if at == world.now());
                is_committed && state.submitted_at >= since
            })
        };
        self.is_done = self.is_done
            || match TASKS.get(step) {
                Some(Task::Pay) => is_paid(),
                Some(Task::Crash) => down(world) > 0,
                Some(Task::PayWithTwoDown) => down(world) >= 2 && is_paid(),
                Some(Task::Election) => term() > first_term,
                Some(Task::PayInPartition) => is_cut(world) && is_paid(),
                Some(Task::Heal) => !is_cut(world) && do_all_agree(world),
                Some(Task::Forge) => has_forged,
                None => true,
            };
    }
}

fn down(world: &World) -> usize {
    world.nodes().filter(|(_, node)| node.server().is_none()).count()
}

fn do_all_agree(world: &World) -> bool {
    let mut servers = world.nodes().filter_map(|(_, node)| node.server());
    leader(world).is_some_and(|leader| servers.all(|server| server.tip() == leader.tip()))
}

/// Adapts a step's narration: it offers the next move, and *Next* once the task is done.
pub(super) fn narration(
    mut narration: Narration,
    player: &LessonPlayer,
    progress: TourProgress,
    simulation: &Simulation,
) -> Narration {
    let (world, step) = (simulation.world(), player.step_index());
    let position = |wanted: Task| TASKS.iter().position(|task| *task == wanted).unwrap_or_default();
    let next = match progress.is_done {
        true => lesson_button("Next", ButtonStyle::Main, LessonCommand::Next),
        false => lesson_button("Skip", ButtonStyle::Button, LessonCommand::Next),
    };
    narration.foot.ways.pop();
    narration.foot.ways.push(next);
    let task = TASKS.get(step).filter(|_| !progress.is_done);
    let title = player.step().and_then(|step| step.caption.as_deref()).unwrap_or_default();
    Narration {
        who: format!("{}. {}", step + 1, title.trim_end_matches('.')),
        prompt: task.and_then(|task| next_move(*task, world)),
        actions: Some(Actions::of(world, simulation.trace())),
        has_tracker: TASKS
            .get(step)
            .is_some_and(|task| !matches!(task, Task::Crash | Task::Election | Task::Forge)),
        hides_terms: step < position(Task::Election),
        hides_hashes: step < position(Task::Forge),
        ..narration
    }
}

/// Returns the button for a move that the three actions do not offer, or whose turn it is.
fn next_move(task: Task, world: &World) -> Option<FooterButton> {
    let button = |name: String, command| Some(FooterButton::new(name, ButtonStyle::Main, command));
    let crash = |server: ServerId| {
        button(format!("Crash {server}"), Command::Act(Action::Crash { server }))
    };
    let leader = leader(world).map(|leader| leader.id());
    let is_waiting = world.clients().any(|client| client.unanswered() > 0);
    match task {
        Task::Crash | Task::Election => crash(leader.filter(|_| down(world) == 0)?),
        Task::PayWithTwoDown if down(world) < 2 => {
            let up = world.nodes().filter(|(_, node)| node.server().is_some()).map(|(id, _)| id);
            crash(up.filter(|id| Some(*id) != leader).last()?)
        }
        Task::PayInPartition if !is_cut(world) => {
            let server = leader?;
            button(format!("Cut {server} off"), Command::Act(Action::Isolate { server }))
        }
        Task::Pay | Task::PayWithTwoDown | Task::PayInPartition => {
            let (name, action) = pay(world).filter(|_| !is_waiting)?;
            button(name, Command::Act(action))
        }
        Task::Heal if is_cut(world) => {
            button("Heal the network".to_owned(), Command::Act(Action::Heal))
        }
        Task::Heal => None,
        Task::Forge => {
            // The block needs a payment, and a successor whose link can break.
            let server = most_advanced(world)?;
            let has_payment = |index: &Index| {
                server.block_at(*index).is_some_and(|block| !block.body().transactions.is_empty())
            };
            let index = (1..server.raft().last_index().0).rev().map(Index).find(has_payment)?;
            let open = Command::Tamper(TamperCommand::Begin(server.id(), index));
            button(format!("Open {}’s copy of block {index}", server.id()), open)
        }
    }
}
