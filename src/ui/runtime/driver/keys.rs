//! Translates keyboard shortcuts into commands, depending on the current state.

use super::Inner;
use crate::base::ServerId;
use crate::sim::Action;
use crate::ui::features::timeline::SPEEDS;
use crate::ui::features::workspace::{Ask, Tab};
use crate::ui::model::command::{Command, LessonCommand, SearchCommand, Travel};
use crate::ui::model::queries::isolation::is_cut_off;
use crate::ui::model::queries::{actions, leader_id};
use crate::ui::model::selection::{Panel, Selection};
use crate::ui::model::shortcuts::Shortcut;
use crate::ui::platform::address::Display;
use crate::why::{self, Question};

impl Inner {
    /// Returns the command for a shortcut, or `None` if it has no effect now.
    pub(super) fn meaning(&self, deed: Shortcut, server: Option<ServerId>) -> Option<Command> {
        let world = self.simulation().world();
        Some(match deed {
            Shortcut::PlayOrPause => Command::Play(!self.session.scene.playing),
            Shortcut::Step => Command::Step,
            Shortcut::StepBack => Command::Travel(Travel::StepBack),
            Shortcut::PreviousMark => Command::Travel(Travel::PreviousMark),
            Shortcut::NextMark => Command::Travel(Travel::NextMark),
            Shortcut::Now => Command::Travel(Travel::Now),
            Shortcut::Slower => Command::Speed(self.session.scene.speed.saturating_sub(1)),
            Shortcut::Faster => {
                Command::Speed((self.session.scene.speed + 1).min(SPEEDS.len() - 1))
            }
            Shortcut::Pay => Command::Act(actions::pay(world)?.1),
            Shortcut::Cut => {
                Command::Act(Action::Partition { groups: actions::cut_in_two(world)? })
            }
            Shortcut::Heal => Command::Act(Action::Heal),
            Shortcut::Select => {
                let server = server.filter(|id| world.node(*id).is_some())?;
                Command::Select(Some(Selection::Server(server)))
            }
            Shortcut::Power => {
                let server = self.at_hand()?;
                Command::Act(match world.server(server) {
                    Some(_) => Action::Crash { server },
                    None => Action::Restart { server },
                })
            }
            Shortcut::Isolate => {
                let server = self.at_hand()?;
                if is_cut_off(world, server) {
                    Command::Rejoin(server)
                } else {
                    Command::Act(Action::Isolate { server })
                }
            }
            Shortcut::Why => Command::Why(Some(self.question())),
            Shortcut::Workspace => Command::Work(!self.screen.watch.look.workspace),
            Shortcut::Log => Command::Dock(Ask::Open(Tab::Log)),
            Shortcut::Back => self.way_back()?,
            Shortcut::Keys => Command::Show(Some(Panel::Keys)),
            Shortcut::Beat => Command::Beat,
            Shortcut::BeatBack if self.is_read() => Command::Story(LessonCommand::Back),
            Shortcut::BeatBack => Command::Travel(Travel::PreviousMark),
            // The app opens the palette itself.
            Shortcut::Find => return None,
        })
    }

    /// Returns the question behind the sidebar's "Why?" button.
    fn said_question(&self) -> Option<Question> {
        self.screen.shown.as_ref()?.voice.why.clone()
    }

    /// Picks the question for the Why shortcut: about the selection, a stuck payment, or the
    /// sidebar's subject.
    fn question(&self) -> Question {
        let (world, trace) = (self.simulation().world(), self.simulation().trace());
        match self.screen.watch.look.selection {
            Some(Selection::Server(server)) => Question::Server(server),
            Some(Selection::Request(id)) => Question::Request(id),
            Some(Selection::Block(server, height)) => Question::Block { server, height },
            _ => match why::stuck_request(world, trace) {
                Some(id) => Question::Request(id),
                None => self.said_question().unwrap_or(Question::NoLeader),
            },
        }
    }

    fn is_read(&self) -> bool {
        self.session.scene.script.reader.as_ref().is_some_and(|reader| !reader.is_away())
    }

    /// Returns the selected server, or else the leader, or else a server that is down.
    fn at_hand(&self) -> Option<ServerId> {
        if let Some(Selection::Server(server)) = self.screen.watch.look.selection {
            return Some(server);
        }
        let world = self.simulation().world();
        let down = || world.nodes().find(|(_, node)| node.server().is_none()).map(|(id, _)| id);
        leader_id(world).or_else(down)
    }

    fn way_back(&self) -> Option<Command> {
        let look = &self.screen.watch.look;
        Some(match () {
            () if look.paying.is_some() => Command::Pay(None),
            () if look.panel.is_some() => Command::Show(None),
            () if self.screen.watch.why.is_some() => Command::Why(None),
            () if look.selection.is_some() => Command::Select(None),
            () if self.screen.display == Display::Lecture => Command::Display(Display::Page),
            () if look.workspace => Command::Work(false),
            () if self.search_view().is_some() => Command::Search(SearchCommand::Close),
            () => return None,
        })
    }
}
