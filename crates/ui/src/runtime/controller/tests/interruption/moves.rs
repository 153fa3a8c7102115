//! The promise that no move is lost: what the visitor did outside the saved bank can be shown again.

use super::super::tab::Tab;
use crate::features::lesson::tour;
use crate::model::command::Command;
use raftbank_sim::sim::Stamped;
use raftbank_sim::sim::history::Branch;

/// The runs in which the visitor has acted, as far as they were when that happened.
#[derive(Default)]
pub(super) struct Moves(Vec<Acted>);

struct Acted {
    actions: Vec<Stamped>,
    is_in_lesson: bool,
}

impl Acted {
    fn is_in(&self, branch: &Branch) -> bool {
        branch.history().tip().world().actions().starts_with(&self.actions)
    }
}

impl Moves {
    /// Notes a press that has just been made.
    pub(super) fn note_press(&mut self, tab: &Tab, command: &Command) {
        let kind = &tab.controller.session.run.kind;
        match command {
            Command::Act(_) if kind.sandbox().is_none() => self.0.push(Acted {
                actions: tab.controller.tip().world().actions().to_vec(),
                is_in_lesson: kind.lesson().is_some_and(|player| !tour::is_tour(player)),
            }),
            // A lesson's own buttons begin its step again, and another student gets no earlier moves.
            Command::Lesson(_) | Command::Workbook(_) | Command::HandIn(_) => {
                self.0.retain(|acted| !acted.is_in_lesson)
            }
            _ => {}
        }
    }

    /// Forgets what the saved bank holds, of which `checks::stored` takes care.
    pub(super) fn forget_saved(&mut self, tab: &Tab) {
        let saved = tab.controller.session.own_run().branches.live();
        self.0.retain(|acted| !acted.is_in(saved));
    }

    /// Reloads, and looks for every move: along the history, and then in what the user's bank offers.
    pub(super) fn find_all(mut self, tab: &mut Tab) -> Result<(), String> {
        if self.0.is_empty() {
            return Ok(());
        }
        tab.reload();
        self.forget_shown(tab);
        while tab.go_forward() {
            self.forget_shown(tab);
        }
        while tab.go_back() {
            self.forget_shown(tab);
        }
        while let Some(id) = tab.controller.session.kept.offered().filter(|_| !self.0.is_empty()) {
            tab.send(Command::OpenKept(id));
            self.forget_shown(tab);
            tab.send(Command::DeleteKept(id));
        }
        let lost = self.0.iter().find_map(|acted| acted.actions.last());
        lost.map_or(Ok(()), |last| Err(format!("the move “{}” is lost", last.action)))
    }

    fn forget_shown(&mut self, tab: &Tab) {
        self.0.retain(|acted| !tab.controller.branches().iter().any(|branch| acted.is_in(branch)));
    }
}
