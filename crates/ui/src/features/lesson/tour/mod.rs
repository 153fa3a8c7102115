//! The tour, which keeps one bank from its first payment to its last.
//!
//! Its text is an ordinary lesson. A projector plays that text as slides, each of which waits on its
//! result. On the page the visitor makes the moves, so the bank soon differs from the text's. Next
//! and Back therefore replay nothing. They [`set_up`] the step in the bank that is there, with
//! ordinary actions, and the step then waits until its task is done.
//!
//! A step's *task* is what the visitor must do in it. The text states only rules and instructions.
//! Whatever is said about this particular bank is derived from it, and stands below the text.
//!
//! Two steps also pause at [`stops`]. Those have no step numbers, which links and saved progress name.

mod evidence;
mod preparation;
mod progress;
mod slides;
mod stops;
mod task;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(super) use progress::TourProgress;
pub(crate) use slides::forgery;

use super::narration::{lesson_button, next_or_skip};
use super::page::{StepPage, TourGuidance};
use super::player::{LessonPlayer, Mode};
use crate::model::command::{Command, LessonCommand, Travel};
use crate::model::explanation::Explanation;
use crate::model::sidebar::{ButtonStyle, FooterButton};
use crate::model::standing::members;
use evidence::{forgeable, stranded_leader};
use progress::Stage;
use raftbank_bank::disk::Disk;
use raftbank_scenario::library::TOUR;
use raftbank_scenario::{Moment, Pointer, Target};
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Action, Mirror, Run, Simulation, World};
use std::rc::Rc;
use task::{TASKS, Task};

const BEYOND_REPAIR: &str = "The tour could not get this bank ready for this step.";

/// Whether this is the tour. A link may hold an earlier text of it, with a new bank for some steps,
/// which plays as any other lesson does.
pub(crate) fn is_tour(player: &LessonPlayer) -> bool {
    let has_one_bank = matches!(player.prepared().runs(), [run] if run.steps.len() == TASKS.len());
    has_one_bank && player.lesson().is_some_and(|lesson| lesson.name == TOUR)
}

/// Makes the viewed branch ready for the visitor's step, unless that is done. The branch must show
/// its end. It only grows, so every committed payment stays.
pub(crate) fn set_up(
    player: &mut LessonPlayer,
    branches: &mut Branches,
    mirror: &mut Mirror<impl Disk>,
) {
    let Some(task) = TASKS.get(player.step_index()).copied() else { return };
    let Mode::Tour(progress @ TourProgress { stage: Stage::Due, .. }) = &mut player.mode else {
        return;
    };
    let actions_before = branches.shown().world().actions().len();
    if preparation::prepare(task, branches, mirror).is_none() {
        progress.stage = Stage::Failed;
        return;
    }
    let simulation = branches.shown();
    let report = preparation::report(&simulation.world().actions()[actions_before..]);
    *progress = TourProgress::begin(task, simulation, progress.remark.take().or(report));
}

/// Begins the visitor's step again in another branch, which the tour goes on with.
pub(crate) fn enter_branch(player: &mut LessonPlayer, tip: &Simulation) {
    if player.tour().is_some()
        && let Some(task) = TASKS.get(player.step_index())
    {
        player.mode = Mode::Tour(TourProgress::begin(*task, tip, None));
    }
}

/// Returns the moment at which the bank was ready for the visitor's step.
pub(crate) fn set_up_at(player: &LessonPlayer) -> Option<Moment> {
    player.tour()?.set_up_at
}

/// Keeps the visitor's bank while it is not shown: during a reload, or behind the slides.
pub(crate) fn keep_bank(player: &mut LessonPlayer, run: Run) {
    if is_tour(player) {
        player.mode = Mode::Slides { kept_bank: Some(Rc::new(run)) };
    }
}

/// Returns the bank that the visitor's next step goes on with, if it is not the one that is shown.
pub(crate) fn kept_bank(player: &LessonPlayer) -> Option<Run> {
    if let Mode::Slides { kept_bank } = &player.mode { kept_bank.as_deref().cloned() } else { None }
}

/// Whether *Next* stays within the visitor's step, and leads to its next stop or its result.
pub(crate) fn is_under_way(player: &LessonPlayer) -> bool {
    player.tour().is_some_and(TourProgress::is_under_way)
}

/// Sends a request to the server that the visitor's step is about, unless they have chosen one. Left
/// alone, a client may ask any server, even one that is not drawn yet.
pub(crate) fn route_request(player: &LessonPlayer, action: &mut Action, world: &World) {
    if let Action::Submit { via: via @ None, .. } = action
        && player.tour().is_some()
    {
        *via = TASKS[player.step_index()].payment_target(world);
    }
}

/// Adapts a step's narration: it says how the task stands, offers the next move, and *Next* once
/// the task is done.
pub(super) fn narration(
    mut page: StepPage,
    player: &LessonPlayer,
    progress: &TourProgress,
    simulation: &Simulation,
) -> StepPage {
    let (world, step) = (simulation.world(), player.step_index());
    let task = TASKS[step];

    // Whether the step's last button is Next or Skip depends on the task here.
    page.footer.buttons.pop();
    page.footer.buttons.push(next_or_skip(progress.result.is_some() || progress.has_stopped()));
    if progress.stage == Stage::Failed {
        page.explanation = Explanation::plain(BEYOND_REPAIR, "");
    }

    // The spotlight is on the only server. After Back, the others have joined.
    if members(world).voters().len() > 1 {
        page.spotlight.clear();
    }

    let title = player.step().and_then(|step| step.caption.as_deref()).unwrap_or_default();
    page.title.text = format!("{}. {}", step + 1, title.trim_end_matches('.'));
    if let Some(stop) = &progress.stop {
        page.title.text += &format!(": {}", stop.kind.title());
        page.explanation = stop.kind.rule();
    } else if let Some(pointer) = page.explanation.pointer.take() {
        let target = target(task, pointer.target, progress, world);
        page.explanation.pointer = target.map(|target| Pointer { target, ..pointer });
    }

    // Hashes appear with the first payment, whose mining explains them.
    let has_request = world.clients().any(|client| !client.requests().is_empty());
    let (feedback, prompt) = guidance(task, progress, world);
    page.tour = TourGuidance {
        feedback,
        prompt,
        has_tracker: !matches!(task, Task::Crash | Task::Election | Task::Forge),
        hides_terms: task < Task::Election,
        hides_hashes: task == Task::PayOnOneServer && !has_request,
    };
    page
}

/// Finds, in the visitor's bank, the thing that the tour's text points at in its own.
fn target(task: Task, written: Target, progress: &TourProgress, world: &World) -> Option<Target> {
    Some(match task {
        Task::PayInPartition => stranded_leader(world).map_or(Target::Leader, Target::Server),
        Task::Heal => {
            let block = &progress.fork.as_ref()?.block;
            Target::Block(block.height(), block.term())
        }
        Task::Forge => Target::Hash(forgeable(world)?.1),
        _ => written,
    })
}

/// Returns the sentence below the text of the visitor's step, or the result of a slide that has
/// played, if there is one.
pub(crate) fn feedback(player: &LessonPlayer, world: &World) -> Option<String> {
    let task = *TASKS.get(player.step_index())?;
    if slides::is_resting(player) {
        return slides::result(task, world);
    }
    guidance(task, player.tour()?, world).0
}

/// Returns what to say below the step's text, and the button that leads on.
fn guidance(
    task: Task,
    progress: &TourProgress,
    world: &World,
) -> (Option<String>, Option<FooterButton>) {
    let again = |name| Some(lesson_button(name, ButtonStyle::Main, LessonCommand::Again));
    if progress.stage == Stage::Failed {
        return (None, again("Go on with a new bank"));
    }
    if progress.is_later_than(world) {
        let now = FooterButton::new("Back to now", ButtonStyle::Main, Command::Travel(Travel::Now));
        return (Some("This is an earlier moment.".to_owned()), Some(now));
    }
    if progress.result.is_some() {
        return (progress.result.clone(), None);
    }
    if let Some(stop) = &progress.stop {
        return (Some(stop.report.clone()), None);
    }
    let Some(obstacle) = task.obstacle(world, progress.fork.as_ref()) else {
        return (progress.remark.clone(), task.next_move(world));
    };
    let feedback = match &progress.remark {
        Some(remark) => format!("{remark} {obstacle}"),
        None => obstacle.to_owned(),
    };
    (Some(feedback), again("Set this step up again"))
}
