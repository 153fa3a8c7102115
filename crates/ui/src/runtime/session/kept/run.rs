//! A run with its branches, written down as its start and its actions.

use crate::features::lesson::player::LessonPlayer;
use crate::features::lesson::tour;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::command::RunId;
use crate::model::hand_in::WorkbookId;
use crate::runtime::session::OpenRun;
use raftbank_bank::base::{Revision, Time};
use raftbank_scenario::{Moment, Outcome};
use raftbank_sim::sim::history::Branch;
use raftbank_sim::sim::{Run, Stamped};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const EARLIER_CAPTION: &str = "These moves are not part of your saved bank, so they go on here.";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct KeptRun {
    pub id: RunId,
    pub subject: Subject,
    /// The first goes on from the subject's start, and each other forks from one before it.
    pub branches: Vec<KeptBranch>,
    /// The positions of the viewed and the live branch.
    pub viewed: usize,
    pub live: usize,
    pub is_playing: bool,
    pub way_back: WayBack,
}

/// The way in which the visitor gets a kept run back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum WayBack {
    /// An entry of the history names it, so Back, Forward or a reload opens it.
    Entry,
    /// A branch of the user's bank that was on screen. The next page opens it.
    Reload,
    /// The footer of the user's bank offers it.
    Offer,
}

/// The kind of a kept run, and its start. Each names its engine revision: a [`Run`] in its settings.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Subject {
    /// `script` has the actions that the run has yet to play by itself.
    Run {
        description: ImportedRun,
        start: Box<Run>,
        script: Vec<Stamped>,
    },
    Lesson(KeptLesson),
}

/// A lesson, which starts at the beginning of a step or of its challenge.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct KeptLesson {
    /// The name in the course, which is empty for any other lesson.
    pub name: String,
    pub text: Rc<str>,
    /// Releases up to 0.8.0 did not store it.
    pub revision: Option<Revision>,
    pub step: usize,
    /// The visitor's bank in the tour, which takes the place of the lesson's own.
    pub tour_bank: Option<Box<Run>>,
    /// Whether that bank has been set up for the step.
    pub is_set_up: bool,
    /// Whether the moves are an attempt at a challenge that is neither won nor lost.
    pub is_undecided: bool,
    pub student: Option<WorkbookId>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct KeptBranch {
    pub name: String,
    /// The position of its parent, and the last turn that the two share.
    pub fork: Option<(usize, u64)>,
    /// The actions after its fork, or after the start.
    pub actions: Vec<Stamped>,
    /// The time and the number of steps at its end.
    pub until: Time,
    pub steps: u64,
    pub has_moves: bool,
}

impl KeptRun {
    /// Writes a run down. Returns `None` for a sandbox, and for somebody else's work that is only
    /// being looked at.
    pub(super) fn of(run: &OpenRun, id: RunId) -> Option<Self> {
        let scripted = run.script.branch.and_then(|id| run.branches.get(id));
        let first = scripted.unwrap_or(run.branches.live());
        let tip = first.history().tip();
        let end = Moment::of(tip);
        let plain = |description, script| {
            (Subject::Run { description, start: Box::new(tip.to_run()), script }, end, end)
        };
        let script = || run.script.steps.iter().cloned().collect();

        // The first branch is kept from the subject's start to its end.
        let (subject, start, end) = match &run.kind {
            RunKind::Sandbox(_) => return None,
            RunKind::Own => {
                let caption = Some(EARLIER_CAPTION.into());
                plain(ImportedRun { caption, ..ImportedRun::new(Origin::Earlier, None) }, script())
            }
            RunKind::Imported(description) | RunKind::Compare(description, _) => {
                plain(description.clone(), script())
            }
            RunKind::Lesson(player) => {
                // Somebody else's work, or the lesson's solution, must not return as the student's.
                let has_moves = run.moved.contains(&first.id());
                let shows_solution = player.progress().is_some_and(|tried| tried.shows_solution);
                if !player.is_reviewing() && !(shows_solution && has_moves) && scripted.is_some() {
                    let (lesson, start) = KeptLesson::of(player, run, first);
                    // A step that was only watched begins again.
                    let end = if has_moves || lesson.is_set_up { end } else { start };
                    (Subject::Lesson(lesson), start, end)
                } else if run.has_moves() {
                    plain(ImportedRun::new(Origin::Lesson, run.kind.name()), Vec::new())
                } else {
                    return None;
                }
            }
        };

        let others = run.branches.iter().filter(|branch| branch.id() != first.id());
        let others = others.map(|branch| (branch, Moment::of(branch.history().tip())));
        let order: Vec<_> = [(first, end)].into_iter().chain(others).collect();
        let write = |(position, &(branch, end)): (usize, &(&Branch, Moment))| {
            let shared = order[..position].iter().map(|&other| shared_part((branch, end), other));
            let fork = shared.enumerate().rev().max_by_key(|(_, (turn, _))| *turn);
            let skipped = fork.map_or(start.actions, |(_, (_, actions))| actions);
            KeptBranch {
                name: branch.name().to_owned(),
                fork: fork.map(|(parent, (turn, _))| (parent, turn)),
                actions: actions_up_to(branch, end).iter().skip(skipped).cloned().collect(),
                until: end.at,
                steps: end.steps,
                has_moves: run.moved.contains(&branch.id()),
            }
        };
        let position = |wanted: &Branch| order.iter().position(|(one, _)| one.id() == wanted.id());
        Some(Self {
            id,
            subject,
            branches: order.iter().enumerate().map(write).collect(),
            viewed: position(run.branches.viewed())?,
            live: position(run.branches.live())?,
            is_playing: run.playing,
            way_back: if run.kind.is_own() { WayBack::Offer } else { WayBack::Entry },
        })
    }

    pub(crate) fn has_moves(&self) -> bool {
        self.branches.iter().any(|branch| branch.has_moves)
    }

    pub(crate) fn lesson(&self) -> Option<&KeptLesson> {
        if let Subject::Lesson(lesson) = &self.subject { Some(lesson) } else { None }
    }
}

impl KeptLesson {
    /// Writes down the lesson that plays in a branch, and returns it with the moment of its start.
    fn of(player: &LessonPlayer, run: &OpenRun, branch: &Branch) -> (Self, Moment) {
        let tip = branch.history().tip();
        let set_up_at = tour::set_up_at(player);
        let (tour_bank, start) = if tour::is_tour(player) && player.is_hands_on() {
            let start = set_up_at.unwrap_or(Moment::of(tip));
            (Some(start.part_of(&tip.to_run())), start)
        } else {
            (tour::kept_bank(player), player.from())
        };
        let attempt = player.progress().and_then(|progress| progress.attempt());
        let is_open = attempt.is_some_and(|attempt| *attempt.outcome() == Outcome::Open);
        let lesson = Self {
            name: player.source().course().map_or("", |entry| entry.name).to_owned(),
            text: player.text.clone(),
            revision: Some(player.prepared().revision()),
            step: player.step_index(),
            tour_bank: tour_bank.map(Box::new),
            is_set_up: set_up_at.is_some(),
            is_undecided: run.has_moves() && (is_open || player.has_rounds()) && !player.is_done(),
            student: run.student.clone(),
        };
        (lesson, start)
    }

    pub(crate) fn may_be_of(&self, student: &WorkbookId) -> bool {
        self.student.as_ref().is_none_or(|owner| owner == student)
    }
}

fn actions_up_to(branch: &Branch, end: Moment) -> &[Stamped] {
    let actions = branch.history().tip().world().actions();
    &actions[..end.actions.min(actions.len())]
}

/// Returns the numbers of turns and of actions that two branches share up to their given ends.
fn shared_part(one: (&Branch, Moment), other: (&Branch, Moment)) -> (u64, usize) {
    let pairs = actions_up_to(one.0, one.1).iter().zip(actions_up_to(other.0, other.1));
    let actions = pairs.take_while(|(one, other)| one == other).count();
    let steps_until_own_action = |(branch, end): (&Branch, Moment)| {
        actions_up_to(branch, end).get(actions).map_or(end.steps, |next| next.after_steps)
    };
    let steps = steps_until_own_action(one).min(steps_until_own_action(other));
    (steps + actions as u64, actions)
}
