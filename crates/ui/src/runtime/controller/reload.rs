//! Decides what a tab carries across a reload, beside the saved bank. The driver stores it.

use super::Controller;
use crate::features::attacks::Campaign;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use raftbank_bank::base::{Revision, Time};
use raftbank_sim::sim::Stamped;
use serde::{Deserialize, Serialize};

/// The longest time for which repeating a challenge's moves may block. The rest plays on screen.
const REPEAT_MS_MAX: f64 = 2_000.0;

/// The stored form of the run on screen.
#[derive(Serialize, Deserialize)]
pub(crate) enum SavedScreen {
    /// A run, as JSON.
    #[serde(rename = "Run")]
    Run(String),
    /// A run that was started from the Log lab, as JSON.
    #[serde(rename = "LabRun")]
    LabRun(String),
    /// A run that began with a file of payments, as JSON.
    #[serde(rename = "Payments")]
    Payments(String),
    /// Compare's copy of the user's own bank, as JSON.
    #[serde(rename = "OwnCopy")]
    OwnCopy(String),
    /// A scenario's text, the current step, its engine revision, and an open attempt at its
    /// challenge. Releases up to 0.8.0 left the last two out.
    #[serde(rename = "Story")]
    Lesson(String, usize, #[serde(default)] Option<Revision>, #[serde(default)] Option<Moves>),
    /// The tour's text, the current step, and the visitor's run in it as JSON.
    #[serde(rename = "Tour")]
    Tour(String, usize, String),
    /// The unsaved bank of an attack, which a reload throws away.
    #[serde(rename = "Sandbox")]
    Sandbox,
}

/// An undecided attempt at a challenge.
#[derive(Serialize, Deserialize)]
pub(crate) struct Moves {
    actions: Vec<Stamped>,
    until: Time,
}

impl Controller {
    /// Returns the run that is on screen, unless a reload is to open the user's own bank.
    pub(crate) fn saved_screen(&self) -> Option<SavedScreen> {
        Some(match &self.session.run.kind {
            RunKind::Own => return None,
            // Somebody else's work must not come back as a lesson that this user has finished.
            RunKind::Lesson(player) if player.is_reviewing() => return None,
            RunKind::Lesson(player) => {
                let (text, step) = (player.text.to_string(), player.step_index());
                match self.tour_bank() {
                    Some(run) => SavedScreen::Tour(text, step, run.to_json()),
                    None => SavedScreen::Lesson(
                        text,
                        step,
                        Some(player.prepared().revision()),
                        self.open_moves(),
                    ),
                }
            }
            RunKind::Sandbox(_) => SavedScreen::Sandbox,
            RunKind::Imported(imported) | RunKind::Compare(imported, _) => {
                let run = self.run_for_export().to_json();
                match imported.origin {
                    Origin::Payments => SavedScreen::Payments(run),
                    Origin::Lab => SavedScreen::LabRun(run),
                    Origin::OwnCopy => SavedScreen::OwnCopy(run),
                    _ => SavedScreen::Run(run),
                }
            }
        })
    }

    /// Returns the student's moves in the open challenge, unless they have won it already.
    fn open_moves(&self) -> Option<Moves> {
        let player =
            self.homework_player().filter(|player| !player.is_done() && self.is_recording())?;
        player.progress().filter(|progress| !progress.shows_solution)?;
        let graded = self.branches().get(self.session.run.script.branch?)?;
        let world = graded.history().tip().world();
        let actions = world.actions().get(player.from().actions..)?.to_vec();
        (!actions.is_empty()).then(|| Moves { actions, until: world.now() })
    }

    /// Brings the challenge that has just opened back to where it was before the reload.
    pub(super) fn repeat_moves(&mut self, Moves { actions, until }: Moves) {
        self.session.run.script.steps = actions.into();
        // The student has seen the pauses on the way.
        self.lessons.scripted_runs += 1;
        self.run_until(until, REPEAT_MS_MAX);
        self.lessons.scripted_runs -= 1;
        self.play(false);
        self.skip_announcements();
    }

    /// Returns the open lesson's name in the course. It is empty for any other lesson.
    pub(crate) fn saved_lesson_name(&self) -> Option<&'static str> {
        let player = self.lesson()?;
        Some(player.source().course().map_or("", |entry| entry.name))
    }

    /// Writes down the attacks on the user's own bank, also while another run covers it.
    pub(crate) fn attacks_note(&self) -> Option<String> {
        let own = self.session.own_run();
        own.attacks.note(own.branches.live().history().tip()).filter(|_| self.session.can_save())
    }

    pub(crate) fn report_lost_sandbox(&mut self) {
        self.show_notice("the unsaved bank is gone, and you are back at your own bank");
    }

    /// Continues the list of attacks from before the reload. The own bank must be shown.
    pub(crate) fn restore_attacks(&mut self, note: &str) {
        if self.session.saves_live_branch() {
            self.session.run.attacks = Campaign::after_reload(note, self.simulation().world());
        }
    }
}
