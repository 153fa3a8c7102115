//! Translates keyboard shortcuts into commands, depending on the current state.

use super::Controller;
use super::subject::Subject;
use crate::features::narrator::Narration;
use crate::model::command::{Command, LessonCommand, Travel};
use crate::model::queries::actions;
use crate::model::selection::{Panel, Selection};
use crate::model::server_actions::{self, ServerAction};
use crate::model::shortcuts::{Press, Shortcut};
use crate::model::standing::{Needs, leader_id};
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::platform::address::Display;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::Action;
use raftbank_why::{self as why, Question};

impl Controller {
    /// Returns the command for a shortcut, or `None` if it has no effect now.
    pub(super) fn command_for(
        &self,
        shortcut: Shortcut,
        server: Option<ServerId>,
    ) -> Option<Command> {
        let world = self.simulation().world();
        Some(match shortcut {
            _ if self.projected_options().is_some() && !shortcut.keeps_slide() => return None,
            Shortcut::PlayOrPause => Command::Play(!self.is_playing()),
            Shortcut::Step(stride) => Command::Step(stride),
            Shortcut::StepBack(stride) => Command::Travel(Travel::StepBack(stride)),
            Shortcut::PreviousMark => Command::Travel(Travel::PreviousMark),
            Shortcut::NextMark => Command::Travel(Travel::NextMark),
            Shortcut::Now => Command::Travel(Travel::Now),
            Shortcut::Slower => Command::Speed(self.session.run.speed.slower(world)),
            Shortcut::Faster => Command::Speed(self.session.run.speed.faster(world)),
            Shortcut::Pay => Command::Act(actions::pay(world)?.1),
            Shortcut::Cut => {
                Command::Act(Action::Partition { groups: actions::minority_partition(world)? })
            }
            Shortcut::Heal => Command::Act(Action::Heal),
            Shortcut::Select => {
                let server = server.filter(|id| world.node(*id).is_some())?;
                Command::Select(Some(Selection::Server(server)))
            }
            // Without a marked server, the key stands for *Crash the leader*.
            Shortcut::Power
                if self.marked_server().is_none()
                    && let Some(server) = leader_id(world, Needs::Role) =>
            {
                Command::Act(Action::Crash { server })
            }
            Shortcut::Power => self.server_command(server_actions::power)?,
            Shortcut::Isolate => self.server_command(server_actions::isolation)?,
            Shortcut::Why if self.can_explain() => Command::Explain(true),
            Shortcut::Why => Command::Why(Some(self.question())),
            Shortcut::Workspace => Command::ShowWorkspace(!self.screen.state.shows_workspace),
            Shortcut::Events => Command::Workspace(WorkspaceCommand::Open(Tab::Events)),
            Shortcut::Back => self.escape_command()?,
            Shortcut::Keys => Command::Show(Some(Panel::Keys)),
            Shortcut::NextSlide => self.page().slide?.next.clone()?.1,
            Shortcut::PreviousSlide => self.page().slide?.back.clone()?.1,
            // The app opens the palette itself.
            Shortcut::Find => return None,
        })
    }

    /// Returns the command for a key that works wherever the focus is: Escape while Share or the menu
    /// lies over a tool, and the number of an option until the projector's question is answered.
    pub(crate) fn command_for_any_focus(&self, press: Press) -> Option<Command> {
        if press.key == "Escape" && self.navigation.tool.is_some() {
            return self.layers().panel().map(|_| Command::Show(None));
        }
        let option = press.option()?;
        let is_offered = option < self.projected_options()? && self.is_asking();
        let answer = Command::Lesson(LessonCommand::Answer(option));
        is_offered.then(|| Command::All(vec![Command::Select(None), answer]))
    }

    /// Counts the options of the question that the projector shows, if it shows one.
    fn projected_options(&self) -> Option<usize> {
        let question = self.followed_lesson()?.step()?.question.as_ref()?;
        (self.screen.display == Display::Lecture).then_some(question.answers.len())
    }

    /// Returns the question behind the sidebar's "Why?" button.
    fn sidebar_question(&self) -> Option<Question> {
        if let Narration::Bank(bank) = self.narration() { Some(bank.why.question) } else { None }
    }

    /// Whether the short answer to the headline's "Why?" would be in view, and is not open yet.
    fn can_explain(&self) -> bool {
        let narration = self.narration();
        let subject = self.subject_below_panels(&narration);
        matches!(subject, Subject::Narration | Subject::Guide)
            && matches!(narration, Narration::Bank(bank) if !bank.why.is_open)
            && self.layers().selection().is_none()
    }

    /// Picks the question for the Why shortcut: about the selection, a stuck payment, or the
    /// sidebar's subject.
    fn question(&self) -> Question {
        let (world, trace) = (self.simulation().world(), self.simulation().trace());
        match self.layers().selection() {
            Some(Selection::Server(server)) => Question::Server(server),
            Some(Selection::Request(id)) => Question::Request(id),
            Some(Selection::Block(server, height)) => Question::Block { server, height },
            _ => match why::stuck_request(world, trace) {
                Some(id) => Question::Request(id),
                None => self.sidebar_question().unwrap_or(Question::NoLeader),
            },
        }
    }

    fn marked_server(&self) -> Option<ServerId> {
        if let Selection::Server(server) = self.marked_selection()? { Some(server) } else { None }
    }

    /// Picks an action of the marked server, or else of the leader, or else of a server that is down.
    fn server_command(
        &self,
        pick: fn(&[ServerAction]) -> Option<&ServerAction>,
    ) -> Option<Command> {
        let world = self.simulation().world();
        let down = || world.nodes().find(|(_, node)| node.server().is_none()).map(|(id, _)| id);
        let server = self.marked_server().or(leader_id(world, Needs::Role)).or_else(down)?;
        Some(self.keeping_server_menu(pick(&self.server_actions(server))?.command()))
    }
}
