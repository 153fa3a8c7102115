//! What kept a client's earlier tries from coming to anything.

use super::letter::{Fate, Letter};
use super::scene::Scene;
use super::trail::Trail;
use super::words::moment;
use super::{Reason, handover, request};
use crate::base::{Endpoint, ServerId};
use crate::channel::DropReason;
use crate::server::Fact;
use crate::trace::{Event, EventId, What};

/// Why a try failed.
pub struct Failure {
    /// The reason as a clause: `S2 was cut off`.
    pub why: String,
    /// The moments behind it.
    pub moments: Vec<EventId>,
}

impl<'a> Trail<'a> {
    /// What became of the tries that failed, the newest first.
    pub fn mishaps(&self, most: usize) -> Vec<Reason> {
        let mut later: Option<&Event> = None;
        let mut reasons = Vec::new();
        for letter in self.attempts() {
            let (from, to) = (letter.passage.from, letter.passage.to);
            let reason = match (letter.fate, later) {
                (Fate::Dropped(..), _) => {
                    self.scene.not_arrived(&letter, &format!("{from}'s request to {to}"))
                }
                (Fate::Arrived(_), Some(later)) => Some(self.told(&letter, later)),
                _ => None,
            };
            reasons.extend(reason);
            later = Some(letter.sent);
        }
        reasons.truncate(most);
        reasons
    }

    fn told(&self, letter: &Letter<'a>, later: &Event) -> Reason {
        let Failure { why, moments } = self.failure(letter, later);
        let (from, to) = (letter.passage.from, letter.passage.to);
        let at = moment(letter.sent.at);
        Reason::new(format!("{from}'s request to {to} at {at} failed: {why}.")).at(moments)
    }

    /// Why nothing had come of a try when the next one was sent.
    pub fn failure(&self, letter: &Letter<'a>, later: &Event) -> Failure {
        let Endpoint::Server(first) = letter.passage.to else { return no_answer() };
        if let Fate::Dropped(event, reason) = letter.fate {
            return Failure { why: dropped(first, reason), moments: vec![event.id] };
        }
        let holder = self.holders(first, letter.sent, later.id).pop().unwrap_or(first);
        let scene = &self.scene;
        if let Some(event) = went_down(scene, holder, letter.sent, later) {
            return Failure { why: format!("{holder} went down"), moments: vec![event.id] };
        }
        let arrived = match letter.fate {
            Fate::Arrived(event) => event,
            _ => letter.sent,
        };
        for (at, how_long) in [(later, ""), (arrived, " at first")] {
            if let Some(change) = scene.cut_off_by(holder, Some(at)) {
                let moments = change.event.into_iter().collect();
                return Failure { why: format!("{holder} was cut off{how_long}"), moments };
            }
        }
        let transfer = handover::newest(scene, holder, later.id);
        if let Some(it) = transfer.filter(|it| it.ended.is_none_or(|end| end.id > arrived.id)) {
            let why = format!("{holder} was handing its leadership over to {}", it.to);
            return Failure { why, moments: vec![it.began.id] };
        }
        let reply = self.replies().find(|reply| reply.sent.id < later.id);
        match reply {
            Some(reply) if request::is_busy(&reply) => Failure {
                why: format!("{} was too busy", reply.passage.from),
                moments: vec![reply.sent.id],
            },
            Some(reply) if matches!(reply.fate, Fate::Dropped(..)) => {
                Failure { why: "the answer was lost".to_owned(), moments: vec![reply.sent.id] }
            }
            _ => no_answer(),
        }
    }

    /// The servers that have had the request since the client last sent it.
    pub fn newest_holders(&self) -> Vec<ServerId> {
        let arrived = self.attempts().next().filter(|try_| matches!(try_.fate, Fate::Arrived(_)));
        match arrived.map(|try_| (try_.passage.to, try_.sent)) {
            Some((Endpoint::Server(first), sent)) => self.holders(first, sent, EventId(u64::MAX)),
            _ => Vec::new(),
        }
    }

    /// The servers that passed the request on, and the one that had it last.
    fn holders(&self, first: ServerId, sent: &Event, until: EventId) -> Vec<ServerId> {
        let mut holders = vec![first];
        for event in self.events.iter().filter(|event| event.id > sent.id && event.id < until) {
            match &event.what {
                What::Server(who, Fact::Relayed(_, to)) if holders.last() == Some(who) => {
                    holders.push(*to);
                }
                _ => {}
            }
        }
        holders
    }
}

fn no_answer() -> Failure {
    Failure { why: "no answer came in time".to_owned(), moments: Vec::new() }
}

fn dropped(to: ServerId, reason: DropReason) -> String {
    match reason {
        DropReason::TargetDown => format!("{to} was down"),
        DropReason::Cut | DropReason::Partition => format!("the link to {to} was cut"),
        _ => "the request was lost".to_owned(),
    }
}

/// The end of a server's life between two events.
fn went_down<'a>(
    scene: &Scene<'a>,
    server: ServerId,
    from: &Event,
    to: &Event,
) -> Option<&'a Event> {
    let mut between = scene.trace.after(from.id).take_while(|event| event.id < to.id);
    between.find(|event| match &event.what {
        What::Crashed { server: it, .. } | What::Stopped(it, _) => *it == server,
        _ => false,
    })
}
