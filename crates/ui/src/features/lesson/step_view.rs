//! Adapts the page to a lesson's step: opens the workspace view that it asks for and restores the
//! workspace afterwards, and tells the diagram which details and gestures the step needs.

use super::player::LessonPlayer;
use crate::features::diagram::SerialNumbers;
use crate::model::workspace::{OpenViews, Tab};
use raftbank_bank::base::ClientId;
use raftbank_scenario::{LessonStep, Target};

/// Decides where the diagram shows serial numbers. Requests have theirs throughout a lesson about
/// them. The servers' sessions wait for a sentence on them, so that they give away no answer.
pub(crate) fn serial_numbers(player: &LessonPlayer) -> SerialNumbers {
    const WORDS: &str = "serial number";
    if step_names(player, &[WORDS]) {
        SerialNumbers::Everywhere
    } else if player.prepared().know().is_some_and(|know| know.contains(WORDS)) {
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

/// Whether the step is about the leader's nextIndex or matchIndex.
pub(crate) fn names_progress(player: &LessonPlayer) -> bool {
    matches!(target(player), Some(Target::NextIndex(_)))
        || step_names(player, &["nextIndex", "matchIndex"])
}

pub(crate) fn names_client(player: &LessonPlayer) -> bool {
    let text = text(player);
    let mut words = text.split(|letter: char| !letter.is_alphabetic());
    matches!(target(player), Some(Target::Balance(_)))
        || words.any(|word| word.parse::<ClientId>().is_ok())
}

fn target(player: &LessonPlayer) -> Option<Target> {
    Some(player.shown_step()?.step.pointer.as_ref()?.target)
}

/// Returns the step's statement, its reason and its question.
fn text(player: &LessonPlayer) -> String {
    let Some(LessonStep { step, .. }) = player.shown_step() else { return String::new() };
    step.question.iter().fold(step.text(), |text, question| format!("{text} {}", question.text))
}

fn step_names(player: &LessonPlayer, phrases: &[&str]) -> bool {
    let text = text(player);
    phrases.iter().any(|phrase| text.contains(phrase))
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
        assert_eq!(page.at(Some((0, Tab::Logs))), [Tab::Logs]);
        assert_eq!(page.at(Some((1, Tab::Chain))), [Tab::Chain]);
        assert_eq!(page.at(None), []);
        assert_eq!(page.2.names(), "charts");
    }

    #[test]
    fn a_workspace_that_the_visitor_opened_stays_open() {
        let mut page = Page::new(true);
        assert_eq!(page.at(Some((0, Tab::Logs))), [Tab::Logs, Tab::Charts]);
        assert_eq!(page.at(None), [Tab::Charts]);

        let mut page = Page::new(false);
        page.at(Some((0, Tab::Logs)));
        page.2.toggle(Tab::Events);
        assert_eq!(page.at(None), [Tab::Logs, Tab::Events]);
    }

    #[test]
    fn a_view_that_the_visitor_closed_stays_closed_until_the_next_step() {
        let mut page = Page::new(false);
        page.at(Some((0, Tab::Logs)));
        page.1 = false;
        assert_eq!(page.at(Some((0, Tab::Logs))), []);
        assert_eq!(page.at(Some((1, Tab::Logs))), [Tab::Logs]);
    }
}
