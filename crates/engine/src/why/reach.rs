//! Explains which servers can reach each other, and why not.

use super::Reason;
use super::scene::{Scene, is_quorum};
use super::words::{moment, percent};
use crate::action::Action;
use crate::base::{Endpoint, ServerId, Set, Time};
use crate::channel::DropReason;
use crate::sim::{Down, Stamped};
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
        let (why, at) = self.severed(from, to, reason, self.now());
        Some((from, why, at))
    }

    /// Why a link was severed at a time, with the action that did it.
    fn severed(
        &self,
        from: Endpoint,
        to: Endpoint,
        reason: DropReason,
        until: Time,
    ) -> (String, Option<EventId>) {
        match self.severed_by(from, to, reason, until) {
            Some(stamped) => {
                let event = self.acted(stamped).map(|event| event.id);
                (format!("since `{}` at {}.", stamped.action, moment(stamped.at)), event)
            }
            None => match self.severed_by_chaos(from, to, reason, until) {
                Some((words, event)) => (words, Some(event)),
                None => (format!("because {reason}."), None),
            },
        }
    }

    /// Does the same for a link that chaos severed, whose actions are only in the trace.
    fn severed_by_chaos(
        &self,
        from: Endpoint,
        to: Endpoint,
        reason: DropReason,
        until: Time,
    ) -> Option<(String, EventId)> {
        let mut events = self.trace.iter().rev().filter(|event| event.at <= until);
        events.find_map(|event| match &event.what {
            What::Acted(action)
                if event.cause.is_some() && severs(action, from, to, reason) == Some(true) =>
            {
                let words = format!("since chaos did `{action}` at {}.", moment(event.at));
                Some((words, event.id))
            }
            _ => None,
        })
    }

    /// The action that began to keep a server from its majority, if one did at this time.
    pub fn cut_off_by(&self, id: ServerId, at: Time) -> Option<&'a Stamped> {
        let members = self.members();
        let own = Endpoint::Server(id);
        let mut reached = Set::from([id]);
        let mut first: Option<&Stamped> = None;
        for other in members.all().filter(|other| *other != id) {
            let end = Endpoint::Server(other);
            let barriers = [
                (own, end, DropReason::Partition),
                (own, end, DropReason::Cut),
                (end, own, DropReason::Cut),
            ];
            let mut barriers = barriers.into_iter();
            match barriers.find_map(|(from, to, reason)| self.severed_by(from, to, reason, at)) {
                Some(action) => first = first.or(Some(action)),
                None => _ = reached.insert(other),
            }
        }
        first.filter(|_| !is_quorum(&members, &reached))
    }

    /// The action that severed a link: the first since it was last whole.
    fn severed_by(
        &self,
        from: Endpoint,
        to: Endpoint,
        reason: DropReason,
        until: Time,
    ) -> Option<&'a Stamped> {
        let mut since = None;
        for stamped in self.world.actions().iter().take_while(|stamped| stamped.at <= until) {
            match severs(&stamped.action, from, to, reason) {
                Some(true) => since = since.or(Some(stamped)),
                Some(false) => since = None,
                None => {}
            }
        }
        since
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
                let (why, at) = self.severed(from, to, reason, event.at);
                moments.extend(at);
                let what = if reason == DropReason::Cut {
                    "the link is cut"
                } else {
                    "a partition lies between"
                };
                format!("{what}, {}", why.trim_end_matches('.'))
            }
            DropReason::Loss => {
                let rate = percent(self.world.channel().link(from, to).loss);
                format!("the network loses {rate} of all messages, by chance")
            }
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
            DropReason::Backlog | DropReason::Corrupted => reason.to_string(),
        };
        Reason::new(why).at(moments)
    }
}

/// What an action does to a link in one direction: `true` if it severs the link for this reason,
/// `false` if it removes the reason.
fn severs(action: &Action, from: Endpoint, to: Endpoint, reason: DropReason) -> Option<bool> {
    let divided = reason == DropReason::Partition;
    let is_it = |sender: &Endpoint, receiver: &Endpoint| (*sender, *receiver) == (from, to);
    match action {
        Action::Heal => Some(false),
        Action::Partition { groups } => divided.then(|| !groups.connect(from, to)),
        Action::Unite => divided.then_some(false),
        Action::Cut { from, to } => (!divided && is_it(from, to)).then_some(true),
        Action::Mend { from, to } => (!divided && is_it(from, to)).then_some(false),
        Action::Isolate { server } => {
            let between_servers = matches!((from, to), (Endpoint::Server(_), Endpoint::Server(_)));
            let concerns = [from, to].contains(&Endpoint::Server(*server));
            (!divided && between_servers && concerns).then_some(true)
        }
        Action::Crash { .. }
        | Action::Restart { .. }
        | Action::Submit { .. }
        | Action::Network { .. }
        | Action::Link { .. }
        | Action::Tamper { .. }
        | Action::Pause { .. }
        | Action::Resume { .. }
        | Action::Clock { .. }
        | Action::Members { .. }
        | Action::TransferLeadership { .. }
        | Action::Stop { .. }
        | Action::Snapshot { .. }
        | Action::Drop { .. }
        | Action::Delay { .. }
        | Action::Duplicate { .. }
        | Action::Nudge { .. }
        | Action::Edit { .. }
        | Action::Load { .. }
        | Action::Chaos { .. }
        | Action::FillDisk { .. }
        | Action::Lie { .. } => None,
    }
}
