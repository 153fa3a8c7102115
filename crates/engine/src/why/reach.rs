//! Explains which servers can reach each other, and why not.

use super::Reason;
use super::links::{Link, LinkChange};
use super::scene::Scene;
use super::words::{moment, percent};
use crate::action::Action;
use crate::base::{Endpoint, ServerId, Time};
use crate::channel::DropReason;
use crate::sim::Down;
use crate::trace::{Event, EventId, What};

impl<'a> Scene<'a> {
    /// Why a server cannot talk to another: the other is not running, or the link is broken in at
    /// least one direction.
    pub fn apart(&self, one: ServerId, other: ServerId) -> Option<Reason> {
        self.halted(other).or_else(|| self.link_broken(one, other))
    }

    /// Why a link does not carry messages in both directions; `None` if it does.
    pub fn link_broken(&self, one: ServerId, other: ServerId) -> Option<Reason> {
        let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
        let (there, back) = (self.gap(one, other), self.gap(other, one));
        match (there, back) {
            (Some(there), Some(back)) => {
                let before = format!("{one} is cut off from ");
                Some(Reason::of(before, other, format!(", {}", there.1)).at(there.2).at(back.2))
            }
            (Some((from, why, at)), None) => {
                let before = format!("{from}'s messages do not reach ");
                Some(Reason::of(before, other, format!(", {why}")).at(at))
            }
            (None, Some((from, why, at))) => {
                Some(Reason::new(format!("{from}'s messages do not reach {one}, {why}")).at(at))
            }
            (None, None) => None,
        }
    }

    /// Why nothing passes in one direction: the sender, the end of the sentence, and the event that
    /// caused it.
    fn gap(&self, from: Endpoint, to: Endpoint) -> Option<(Endpoint, String, Option<EventId>)> {
        let reason = self.world.channel().passes(from, to).err()?;
        Some(match self.link_history().severed_by((from, to), reason, None) {
            Some(change) => (from, format!("since {change}."), change.event),
            None => (from, format!("because {reason}."), None),
        })
    }

    /// Why a server is not running: it is down or paused.
    pub fn halted(&self, id: ServerId) -> Option<Reason> {
        let node = self.world.node(id)?;
        if let Some(down) = node.down() {
            let ended = self.ended(id);
            let when = ended
                .map_or("some time ago".to_owned(), |event| format!("at {}", moment(event.at)));
            let text = match down {
                Down::Crashed => format!("{id} is down: it crashed {when}."),
                Down::Stopped(reason) => format!("{id} is down: it stopped {when}, {reason}."),
            };
            return Some(Reason::new(text).at(ended.map(|event| event.id)));
        }
        node.is_paused().then(|| {
            let (since, event) = match self.paused_by(id) {
                Some((at, event)) => (format!(" since {}", moment(at)), event),
                None => (String::new(), None),
            };
            Reason::new(format!("{id} has been paused{since}: what reaches it waits.")).at(event)
        })
    }

    /// The event in which a server went down.
    pub fn ended(&self, id: ServerId) -> Option<&'a Event> {
        self.newest(|what| match what {
            What::Crashed { server, .. } | What::Stopped(server, _) => *server == id,
            _ => false,
        })
    }

    /// Since when a server has been paused, by somebody or by chaos.
    fn paused_by(&self, id: ServerId) -> Option<(Time, Option<EventId>)> {
        let action = Action::Pause { server: id };
        let event = self.newest(|what| matches!(what, What::Acted(it) if **it == action));
        let acted = || self.world.actions().iter().rev().find(|stamped| stamped.action == action);
        let seen = event.map(|event| (event.at, Some(event.id)));
        seen.or_else(|| acted().map(|stamped| (stamped.at, None)))
    }

    /// Why a message was dropped, as the end of a sentence.
    pub fn why_dropped(
        &self,
        event: &Event,
        from: Endpoint,
        to: Endpoint,
        reason: DropReason,
    ) -> Reason {
        let mut moments = vec![event.id];
        let why = match reason {
            DropReason::Cut | DropReason::Partition => {
                return self.why_severed(event, (from, to), reason).at(moments);
            }
            DropReason::Loss => return self.why_lost(event, (from, to)).at(moments),
            DropReason::TargetDown => {
                let ended = self.before(event.id).find(|earlier| match &earlier.what {
                    What::Crashed { server, .. } | What::Stopped(server, _) => {
                        Endpoint::Server(*server) == to
                    }
                    _ => false,
                });
                moments.extend(ended.map(|ended| ended.id));
                let since =
                    ended.map_or(String::new(), |ended| format!(", since {}", moment(ended.at)));
                format!("{to} was down{since}")
            }
            DropReason::Removed => {
                moments.extend(event.cause);
                "somebody took it off the link".to_owned()
            }
            DropReason::Backlog => format!("{to} was paused, and its buffer was full"),
            DropReason::Corrupted => reason.to_string(),
        };
        Reason::new(why).at(moments)
    }

    /// What kept a message from passing a link, and whether that is over.
    fn why_severed(&self, dropped: &Event, link: Link, reason: DropReason) -> Reason {
        let history = self.link_history();
        let began = history.severed_by(link, reason, Some(dropped));
        let since = |change: Option<LinkChange<'_>>| {
            change.map_or(String::new(), |change| format!(" since {change}"))
        };
        let is_whole = self.world.channel().passes(link.0, link.1).is_ok();
        let (text, ended) = match history.mended_by(link, reason, dropped) {
            _ if is_whole => {
                let ended = history.whole_since(link);
                (format!("the link was broken then, but has worked again{}", since(ended)), ended)
            }
            Some(ended) => (
                format!("the link was broken then, by a fault that lasted until {ended}"),
                Some(ended),
            ),
            None if began.is_some() => (format!("{reason},{}", since(began)), None),
            None => (reason.to_string(), None),
        };
        Reason::new(text).at([began, ended].into_iter().filter_map(|change| change?.event))
    }

    /// How lossy a link was when it lost a message, and whether that has changed.
    fn why_lost(&self, dropped: &Event, link: Link) -> Reason {
        let initial = self.world.config().network.loss;
        let (rate, changed) = self.link_history().loss(link, initial, dropped);
        let now = self.world.channel().link(link.0, link.1).loss;
        let text = match changed {
            Some(change) if rate > 0 => {
                format!("the link lost {} of its messages by chance, until {change}", percent(rate))
            }
            None if rate == now => {
                format!("the network loses {} of all messages, by chance", percent(rate))
            }
            // The trace has forgotten what chaos had set.
            _ => "it was lost by chance".to_owned(),
        };
        Reason::new(text).at(changed.and_then(|change| change.event))
    }
}
