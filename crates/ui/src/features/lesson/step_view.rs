//! Adapts the page to a lesson's step: opens the workspace view that it asks for and restores the
//! workspace afterwards, and tells the diagram which details and gestures the step needs.

use super::player::LessonPlayer;
use crate::features::diagram::SerialNumbers;
use crate::model::workspace::{OpenViews, Tab};
use crate::platform::screen_size::ScreenSize;
use raftbank_sim::sim::Action;

/// Decides where the diagram shows serial numbers. Requests have theirs throughout a lesson about
/// them. The servers' sessions wait for a sentence on them, so that they give away no answer.
pub(crate) fn serial_numbers(player: &LessonPlayer) -> SerialNumbers {
    let mentions = |text: &str| text.contains("serial number");
    if player.shown_step().is_some_and(|shown| mentions(&shown.step.sentence)) {
        SerialNumbers::Everywhere
    } else if player.prepared().know().is_some_and(mentions) {
        SerialNumbers::OnRequests
    } else {
        SerialNumbers::Hidden
    }
}

/// Whether the step is about the consistency check of AppendEntries.
pub(crate) fn names_prev_log(player: &LessonPlayer) -> bool {
    step_names(player, &["a condition", "prevLog", "must be from term"])
}

pub(crate) fn names_mining(player: &LessonPlayer) -> bool {
    step_names(player, &["Mining", "mining", "starts an empty block"])
}

/// Returns the view of the workspace that the step opens.
///
/// On a narrow screen a view takes the diagram's place, and with it the messages, the votes and the
/// partitions. In a lesson about Raft alone the disks show the logs too, so the diagram stays
/// unless the step needs what only the Ledger has.
pub(crate) fn workspace_view(player: &LessonPlayer, size: ScreenSize) -> Option<Tab> {
    let view = player.view()?;
    let mut actions = player.playback().run.actions.iter();
    let has_members = actions.any(|stamped| matches!(stamped.action, Action::Members { .. }));
    let names_variable = step_names(player, &["nextIndex", "matchIndex", "commitIndex"]);
    let diagram_suffices =
        view == Tab::Ledger && player.is_about_raft() && !has_members && !names_variable;
    (size == ScreenSize::Wide || !diagram_suffices).then_some(view)
}

fn step_names(player: &LessonPlayer, phrases: &[&str]) -> bool {
    player
        .shown_step()
        .is_some_and(|shown| phrases.iter().any(|phrase| shown.step.sentence.contains(phrase)))
}

/// The changes that a lesson has made to the workspace.
#[derive(Clone, Debug, Default)]
pub(crate) struct StepView {
    /// The last step applied, and its view.
    step: Option<(usize, Tab)>,
    borrowed: Option<Borrowed>,
}

/// The workspace before the lesson changed it, and the views that the lesson left open.
#[derive(Clone, Debug)]
struct Borrowed {
    was_open: bool,
    /// The open views, as [`OpenViews::names`] writes them.
    before: String,
    after: String,
}

impl StepView {
    /// Adjusts the workspace to `step`, and returns true if it may have changed. If the visitor
    /// closes the workspace or chooses other views, it stays as they left it.
    pub(crate) fn follow(
        &mut self,
        step: Option<(usize, Tab)>,
        is_open: &mut bool,
        views: &mut OpenViews,
    ) -> bool {
        // Once the visitor has changed the workspace, there is nothing to restore.
        self.borrowed.take_if(|borrowed| !*is_open || borrowed.after != views.names());
        if std::mem::replace(&mut self.step, step) == step {
            return false;
        }

        // The step has changed. The old step's view goes, and then the new one's is opened.
        if let Some(borrowed) = self.borrowed.take() {
            *is_open = borrowed.was_open;
            set(views, &borrowed.before);
        }
        if let Some((_, tab)) = step {
            let was_open = std::mem::replace(is_open, true);
            let before = views.names();
            if was_open {
                views.show(tab)
            } else {
                set(views, tab.name())
            }
            self.borrowed = Some(Borrowed { was_open, before, after: views.names() });
        }
        true
    }
}

/// Opens exactly the named views, and keeps the room that the workspace has for them.
fn set(views: &mut OpenViews, names: &str) {
    let room = views.room;
    *views = OpenViews::named(names);
    views.room = room;
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Page(StepView, bool, OpenViews);

    impl Page {
        fn new(is_open: bool) -> Self {
            Self(StepView::default(), is_open, OpenViews::named("charts"))
        }

        /// Applies a step and returns the visible views.
        fn at(&mut self, step: Option<(usize, Tab)>) -> Vec<Tab> {
            self.0.follow(step, &mut self.1, &mut self.2);
            if self.1 { self.2.shown() } else { Vec::new() }
        }
    }

    #[test]
    fn a_view_is_open_for_its_step_only() {
        let mut page = Page::new(false);
        assert_eq!(page.at(Some((0, Tab::Ledger))), [Tab::Ledger]);
        assert_eq!(page.at(Some((1, Tab::Chain))), [Tab::Chain]);
        assert_eq!(page.at(None), []);
        assert_eq!(page.2.names(), "charts");
    }

    #[test]
    fn a_workspace_that_the_visitor_opened_stays_open() {
        let mut page = Page::new(true);
        assert_eq!(page.at(Some((0, Tab::Ledger))), [Tab::Ledger, Tab::Charts]);
        assert_eq!(page.at(None), [Tab::Charts]);

        let mut page = Page::new(false);
        page.at(Some((0, Tab::Ledger)));
        page.2.toggle(Tab::Log);
        assert_eq!(page.at(None), [Tab::Ledger, Tab::Log]);
    }

    #[test]
    fn a_view_that_the_visitor_closed_stays_closed_until_the_next_step() {
        let mut page = Page::new(false);
        page.at(Some((0, Tab::Ledger)));
        page.1 = false;
        assert_eq!(page.at(Some((0, Tab::Ledger))), []);
        assert_eq!(page.at(Some((1, Tab::Ledger))), [Tab::Ledger]);
    }
}
