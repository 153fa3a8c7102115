//! The parts of an answer.

use super::words::{list, took};
use crate::bank::RequestId;
use crate::base::{Hash, Index, ServerId, Set, Span, Term};
use crate::sim::Action;
use crate::trace::{Event, EventId, Trace};
use serde::Serialize;
use std::fmt;

/// An explanation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// The answer in a sentence.
    pub headline: String,
    /// What the headline claims, for programs.
    pub claim: Claim,
    /// The reasons, most important first.
    pub reasons: Vec<Reason>,
    /// A request's path so far, in parts.
    pub path: Vec<Leg>,
    /// What would change it, the best first.
    pub remedies: Vec<Remedy>,
    /// What is missing because the trace has forgotten it.
    pub forgotten: Option<String>,
}

/// Something that can be done now, and helps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "String")]
pub struct Remedy {
    /// An instruction: `Restart S2.`
    pub text: String,
    /// What carries it out, in this order.
    pub actions: Vec<Action>,
}

/// What an answer claims, so that programs can check it and tests do.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "is", rename_all = "snake_case")]
pub enum Claim {
    /// The question names something that does not exist.
    Nothing,
    /// No server leads the latest term.
    NoLeader,
    /// The server leads, in this term.
    Leads { server: ServerId, term: Term },
    /// The server follows a leader, or waits for one.
    Follows { server: ServerId, leader: Option<ServerId> },
    /// The server asks for votes or pre-votes.
    Campaigns { server: ServerId, term: Term },
    /// The server is down.
    Down { server: ServerId },
    /// The voter gave the candidate its vote.
    Voted { voter: ServerId, candidate: ServerId },
    /// The candidate does not have this vote.
    NoVote { voter: ServerId, candidate: ServerId },
    /// The block is being mined.
    Mining { server: ServerId, height: Index },
    /// The block is in a log, but no server knows it as committed.
    NotCommitted {
        height: Index,
        hash: Hash,
        /// The voters whose disks hold it.
        have: Set<ServerId>,
    },
    /// The block is committed.
    Committed {
        height: Index,
        /// `None` if a snapshot replaces the block.
        hash: Option<Hash>,
    },
    /// The server had the block, but dropped it.
    Dropped { server: ServerId, height: Index, hash: Hash },
    /// The server refused the block.
    Refused { server: ServerId, height: Index },
    /// The request waits for its answer.
    Waits {
        request: RequestId,
        /// How far it has come.
        #[serde(skip)]
        stage: Stage,
        /// The server that has it, or had it last, if that one reaches no majority.
        #[serde(skip_serializing_if = "Option::is_none")]
        stuck_at: Option<ServerId>,
    },
    /// The request was answered.
    Answered { request: RequestId },
}

/// How far a request that waits has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// No server has it, and no message.
    #[default]
    Nowhere,
    /// A message takes it to this server.
    OnItsWay(ServerId),
    /// This server had no room for it.
    SentAway(ServerId),
    /// This server keeps it until it knows a leader.
    Held(ServerId),
    /// It is in line at this leader.
    InLine(ServerId),
    /// This server is mining a block with it.
    Mining(ServerId, Index),
    /// It stands in a block of this server's log that is not committed.
    InLog(ServerId, Index),
    /// This server is finding out whether it may tell the balance.
    Reading(ServerId),
    /// The bank is done with it, and its client does not know.
    Decided,
}

/// A reason, with the reasons behind it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// A sentence.
    pub text: String,
    /// The events on which it is based.
    pub moments: Vec<EventId>,
    /// The reasons behind it.
    pub because: Vec<Reason>,
    /// How to merge it with the same reason for other servers.
    #[serde(skip)]
    alike: Option<Alike>,
}

/// The text before and after the name of a server. Reasons with the same text can be merged.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Alike {
    before: String,
    names: Vec<String>,
    after: String,
}

/// A part of a request's path.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Leg {
    /// Where the request was: `client`, `channel`, `mempool`, `mining`, `replication`, …
    pub part: &'static str,
    pub took: Span,
    /// True if it is still there.
    pub under_way: bool,
    /// What happened there.
    pub text: String,
    /// The events at its beginning and its end.
    pub moments: Vec<EventId>,
}

impl Answer {
    pub(super) fn new(headline: impl Into<String>, claim: Claim) -> Self {
        Self {
            headline: headline.into(),
            claim,
            reasons: Vec::new(),
            path: Vec::new(),
            remedies: Vec::new(),
            forgotten: None,
        }
    }

    /// The answer to a question about something that does not exist.
    pub(super) fn nothing(headline: impl Into<String>) -> Self {
        Self::new(headline, Claim::Nothing)
    }

    pub(super) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.reasons.extend(reasons);
        self
    }

    pub(super) fn try_this(mut self, remedies: impl IntoIterator<Item = Remedy>) -> Self {
        self.remedies.extend(remedies);
        self
    }

    /// Removes duplicate remedies and moments, and moments that the trace has forgotten.
    pub(super) fn settle(&mut self, trace: &Trace) {
        let mut seen = Set::new();
        self.remedies.retain(|remedy| seen.insert(remedy.text.clone()));
        self.reasons = fold(std::mem::take(&mut self.reasons));
        let mut missing = false;
        for reason in &mut self.reasons {
            missing |= reason.settle(trace);
        }
        // Parts that took no time are left out.
        self.path.retain(|leg| leg.took > Span::ZERO || leg.under_way);
        for leg in &mut self.path {
            missing |= settle(&mut leg.moments, trace);
        }
        if missing && self.forgotten.is_none() {
            self.forgotten = Some("Some of the moments are no longer in the trace.".to_owned());
        }
    }

    /// Notes that something is missing, if the trace has forgotten anything at all.
    pub(super) fn lacking(mut self, what: &str, trace: &Trace) -> Self {
        if trace.forgotten() > 0 && self.forgotten.is_none() {
            let kept = trace.iter().len();
            self.forgotten = Some(format!(
                "{what} is no longer in the trace, which keeps the last {kept} events."
            ));
        }
        self
    }
}

impl Remedy {
    pub(super) fn new(text: impl Into<String>, action: Action) -> Self {
        Self { text: text.into(), actions: vec![action] }
    }

    pub(super) fn restart(server: ServerId) -> Self {
        Self::new(format!("Restart {server}."), Action::Restart { server })
    }

    pub(super) fn resume(server: ServerId) -> Self {
        Self::new(format!("Resume {server}."), Action::Resume { server })
    }
}

impl From<Remedy> for String {
    fn from(remedy: Remedy) -> Self {
        remedy.text
    }
}

impl Reason {
    pub(super) fn new(text: impl Into<String>) -> Self {
        Self { text: text.into(), moments: Vec::new(), because: Vec::new(), alike: None }
    }

    /// A reason about a server, which can be merged with the same reason for others: `before`, the
    /// name, `after`.
    pub(super) fn of(before: String, name: impl fmt::Display, after: String) -> Self {
        let text = format!("{before}{name}{after}");
        let alike = Some(Alike { before, names: vec![name.to_string()], after });
        Self { text, moments: Vec::new(), because: Vec::new(), alike }
    }

    /// Adds the events on which it is based.
    pub(super) fn at(mut self, moments: impl IntoIterator<Item = EventId>) -> Self {
        self.moments.extend(moments);
        self
    }

    /// Adds events as evidence.
    pub(super) fn citing<'a>(self, events: impl IntoIterator<Item = &'a Event>) -> Self {
        self.at(events.into_iter().map(|event| event.id))
    }

    /// Appends another sentence, with its evidence.
    pub(super) fn and(self, next: Option<Reason>) -> Self {
        let Some(next) = next else { return self };
        Self { text: format!("{} {}", self.text, next.text), alike: None, ..self }.at(next.moments)
    }

    /// True if all of its evidence is older than an event, as that of a cause must be.
    pub(super) fn precedes(&self, effect: &Event) -> bool {
        self.moments.iter().all(|moment| *moment < effect.id)
    }

    pub(super) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.because.extend(reasons);
        self
    }

    /// True if both say the same of different servers.
    fn is_like(&self, other: &Self) -> bool {
        match (&self.alike, &other.alike) {
            (Some(one), Some(other)) => (&one.before, &one.after) == (&other.before, &other.after),
            _ => false,
        }
    }

    /// Merges the same reason for another server into this one.
    fn take_in(&mut self, other: Self) {
        let (Some(alike), Some(others)) = (&mut self.alike, other.alike) else { return };
        for name in others.names {
            if !alike.names.contains(&name) {
                alike.names.push(name);
            }
        }
        self.text = format!("{}{}{}", alike.before, list(&alike.names), alike.after);
        self.moments.extend(other.moments);
        self.because.extend(other.because);
    }

    fn settle(&mut self, trace: &Trace) -> bool {
        let missing = settle(&mut self.moments, trace);
        self.because.iter_mut().fold(missing, |missing, reason| missing | reason.settle(trace))
    }
}

/// Merges the reasons that are the same for several servers.
fn fold(reasons: Vec<Reason>) -> Vec<Reason> {
    let mut folded: Vec<Reason> = Vec::new();
    for reason in reasons {
        let same = folded.iter_mut().find(|earlier| earlier.is_like(&reason));
        match same {
            Some(earlier) => earlier.take_in(reason),
            None => folded.push(reason),
        }
    }
    for reason in &mut folded {
        reason.because = fold(std::mem::take(&mut reason.because));
    }
    folded
}

/// Sorts moments and removes duplicates; true if the trace has forgotten one.
fn settle(moments: &mut Vec<EventId>, trace: &Trace) -> bool {
    let all: Set<EventId> = moments.drain(..).collect();
    moments.extend(all.iter().filter(|moment| trace.get(**moment).is_some()));
    moments.len() < all.len()
}

/// Indented lines. With `{:#}`, each line has the numbers of its events.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.headline)?;
        self.reasons.iter().try_for_each(|reason| reason.write(f, 1))?;
        for leg in &self.path {
            let yet = if leg.under_way { " so far" } else { "" };
            write!(f, "\n  {} {}{yet}: {}", leg.part, took(leg.took), leg.text)?;
            moments(f, &leg.moments)?;
        }
        if let Some(forgotten) = &self.forgotten {
            write!(f, "\n  {forgotten}")?;
        }
        self.remedies.iter().try_for_each(|remedy| write!(f, "\n  try: {}", remedy.text))
    }
}

impl Reason {
    fn write(&self, f: &mut fmt::Formatter<'_>, depth: usize) -> fmt::Result {
        write!(f, "\n{}- {}", "  ".repeat(depth), self.text)?;
        moments(f, &self.moments)?;
        self.because.iter().try_for_each(|reason| reason.write(f, depth + 1))
    }
}

fn moments(f: &mut fmt::Formatter<'_>, moments: &[EventId]) -> fmt::Result {
    if !f.alternate() || moments.is_empty() {
        return Ok(());
    }
    let ids: Vec<String> = moments.iter().map(|id| format!("#{}", id.0)).collect();
    write!(f, " [{}]", ids.join(" "))
}
