//! What a key asks for, as things are now.

use super::Inner;
use crate::base::ServerId;
use crate::sim::Action;
use crate::ui::address::Display;
use crate::ui::clock::SPEEDS;
use crate::ui::command::{Command, SearchCommand, Travel, Wish};
use crate::ui::dock::{Ask, Tab};
use crate::ui::keys::Deed;
use crate::ui::look::{Panel, Selection};
use crate::ui::reading::isolation::is_cut_off;
use crate::ui::reading::{deeds, leader_id};
use crate::why::{self, Question};

impl Inner {
    /// The command that a key stands for; nothing if there is nothing to do.
    pub(super) fn meaning(&self, deed: Deed, server: Option<ServerId>) -> Option<Command> {
        let world = self.simulation().world();
        Some(match deed {
            Deed::PlayOrPause => Command::Play(!self.session.scene.playing),
            Deed::Step => Command::Step,
            Deed::StepBack => Command::Travel(Travel::StepBack),
            Deed::PreviousMark => Command::Travel(Travel::PreviousMark),
            Deed::NextMark => Command::Travel(Travel::NextMark),
            Deed::Now => Command::Travel(Travel::Now),
            Deed::Slower => Command::Speed(self.session.scene.speed.saturating_sub(1)),
            Deed::Faster => Command::Speed((self.session.scene.speed + 1).min(SPEEDS.len() - 1)),
            Deed::Pay => Command::Act(deeds::pay(world)?.1),
            Deed::Cut => Command::Act(Action::Partition { groups: deeds::cut_in_two(world)? }),
            Deed::Heal => Command::Act(Action::Heal),
            Deed::Select => {
                let server = server.filter(|id| world.node(*id).is_some())?;
                Command::Select(Some(Selection::Server(server)))
            }
            Deed::Power => {
                let server = self.at_hand()?;
                Command::Act(match world.server(server) {
                    Some(_) => Action::Crash { server },
                    None => Action::Restart { server },
                })
            }
            Deed::Isolate => {
                let server = self.at_hand()?;
                if is_cut_off(world, server) {
                    Command::Rejoin(server)
                } else {
                    Command::Act(Action::Isolate { server })
                }
            }
            Deed::Why => Command::Why(Some(self.question())),
            Deed::Workspace => Command::Work(!self.screen.watch.look.workspace),
            Deed::Log => Command::Dock(Ask::Open(Tab::Log)),
            Deed::Back => self.way_back()?,
            Deed::Keys => Command::Show(Some(Panel::Keys)),
            Deed::Beat => Command::Beat,
            Deed::BeatBack if self.is_read() => Command::Story(Wish::Back),
            Deed::BeatBack => Command::Travel(Travel::PreviousMark),
            // The page does that.
            Deed::Find => return None,
        })
    }

    /// What the story's own "Why?" asks.
    fn said_question(&self) -> Option<Question> {
        self.screen.shown.as_ref()?.voice.why.clone()
    }

    /// What is worth asking: about what is selected, a payment that is stuck, or what is said.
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

    /// The server that is selected, or else the leader, or else one that is down.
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
