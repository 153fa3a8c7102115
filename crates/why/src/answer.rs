//! The types that make up an answer: headline, claim, reasons and request path.
//!
//! An [`Answer`] is one sentence with a tree of [`Reason`]s below it. Each reason cites the trace
//! events that prove it, its *moments*. The other modules build answers without regard to
//! repetition, and `Answer::normalize` merges and tidies them at the end. For a request, an answer
//! also has its *path*: the places in which the request has spent time, each a [`Leg`].

use super::Remedy;
use super::words::took;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Hash, Index, Rule, ServerId, Set, Span, Term};
use raftbank_sim::trace::{Event, EventId, Trace};
use raftbank_text::list;
use serde::Serialize;
use std::fmt;

/// The answer to a [`Question`](super::Question).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// A one-sentence summary.
    pub headline: String,
    /// The headline in machine-readable form.
    pub claim: Claim,
    /// The reasons, most important first.
    pub reasons: Vec<Reason>,
    /// The legs of a request's path so far. Empty for other questions.
    pub path: Vec<Leg>,
    /// Suggested fixes, best first.
    pub remedies: Vec<Remedy>,
    /// A note on evidence that is missing because the trace has discarded old events.
    pub forgotten: Option<String>,
}

/// The machine-readable claim of an answer, which tests and programs can check.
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
    /// The server is requesting votes or pre-votes.
    Campaigns { server: ServerId, term: Term },
    /// The server is down.
    Down { server: ServerId },
    /// The voter gave the candidate its vote.
    Voted { voter: ServerId, candidate: ServerId },
    /// The candidate does not have this vote.
    NoVote { voter: ServerId, candidate: ServerId },
    /// The block is being mined.
    Mining { server: ServerId, height: Index },
    /// The block is in a log, but no server knows it to be committed.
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
    /// The request has not been answered yet.
    Waits {
        request: RequestId,
        /// The request's progress.
        #[serde(skip)]
        stage: Stage,
        /// The server that holds the request, or held it last, if it cannot reach a majority.
        #[serde(skip_serializing_if = "Option::is_none")]
        stuck_at: Option<ServerId>,
    },
    /// The request was answered.
    Answered { request: RequestId },
}

/// The progress of a pending request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// The request is neither at a server nor in flight.
    #[default]
    Nowhere,
    /// The request is in flight to this server.
    OnItsWay(ServerId),
    /// This server rejected the request because its queue was full.
    SentAway(ServerId),
    /// This server is holding the request until it knows a leader.
    Held(ServerId),
    /// The request is in this leader's queue.
    InLine(ServerId),
    /// This server is mining a block that contains the request.
    Mining(ServerId, Index),
    /// The request is in an uncommitted block in this server's log.
    InLog(ServerId, Index),
    /// This server is confirming that it may serve the read.
    Reading(ServerId),
    /// The outcome is decided, but the client has not received it.
    Decided,
}

/// A node in an answer's tree of reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Reason {
    /// The reason as a sentence.
    pub text: String,
    /// The trace events that are its evidence.
    pub moments: Vec<EventId>,
    /// The reasons that explain this one.
    pub because: Vec<Reason>,
    /// The template for merging this reason with the same one about other servers.
    #[serde(skip)]
    template: Option<MergeTemplate>,
    #[serde(skip)]
    extension: Option<Extension>,
    /// Whether it names a [`Hindrance`](super::Hindrance).
    #[serde(skip)]
    pub is_hindrance: bool,
}

/// The mark of a reason that names an extension of Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Extension {
    /// The rule that switches it off, if there is one.
    rule: Option<Rule>,
}

/// A sentence split around its server names. Reasons with equal `before` and `after` are merged.
#[derive(Clone, Debug, PartialEq, Eq)]
struct MergeTemplate {
    before: String,
    names: Vec<String>,
    after: String,
}

/// A stretch of time that a request spent in one place, such as the leader's queue.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Leg {
    #[serde(rename = "part")]
    pub kind: LegKind,
    pub took: Span,
    /// Whether the request is still in this leg.
    pub under_way: bool,
    /// A short description of the leg.
    pub text: String,
    /// The events that started and ended the leg.
    pub moments: Vec<EventId>,
}

/// The place of a request during a [`Leg`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "&'static str")]
pub enum LegKind {
    /// At its client, between attempts.
    Client,
    /// On the way to a server.
    Channel,
    /// At a server that knew no leader. This is part of the time of `Channel`.
    Held,
    /// In the leader's queue.
    Mempool,
    /// In a block that is being mined.
    Mining,
    /// In a block that is being replicated.
    Replication,
    /// A balance check waits for a leader.
    Election,
    /// A balance check waits for the leader's first commit.
    Commit,
    /// A balance check waits for its server's disk.
    Disk,
    /// A balance check waits for a majority to confirm the leader.
    Confirmation,
    /// A balance check waits for its server to apply blocks.
    Apply,
    /// On the way back to its client.
    Reply,
}

impl LegKind {
    /// Returns the name in text and in JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Client => "client",
            Self::Channel => "channel",
            Self::Held => "held",
            Self::Mempool => "mempool",
            Self::Mining => "mining",
            Self::Replication => "replication",
            Self::Election => "election",
            Self::Commit => "commit",
            Self::Disk => "disk",
            Self::Confirmation => "confirmation",
            Self::Apply => "apply",
            Self::Reply => "reply",
        }
    }
}

impl From<LegKind> for &'static str {
    fn from(kind: LegKind) -> Self {
        kind.name()
    }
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

    /// Builds the answer to a question about something that does not exist.
    pub(super) fn nothing(headline: impl Into<String>) -> Self {
        Self::new(headline, Claim::Nothing)
    }

    pub(super) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.reasons.extend(reasons);
        self
    }

    pub(super) fn with_remedies(mut self, remedies: impl IntoIterator<Item = Remedy>) -> Self {
        self.remedies.extend(remedies);
        self
    }

    /// Turns the answer into one reason of a larger answer.
    pub(super) fn into_reason(self) -> Reason {
        Reason::new(self.headline).because(self.reasons)
    }

    /// Merges similar reasons and removes duplicate remedies, duplicate events and discarded
    /// events.
    pub(super) fn normalize(&mut self, trace: &Trace) {
        let mut seen = Set::new();
        self.remedies.retain(|remedy| seen.insert(remedy.text.clone()));

        // An extension is named once, at the end, however many reasons it explains.
        let mut extensions = Vec::new();
        take_extensions(&mut self.reasons, &mut extensions);
        self.reasons.extend(extensions);

        self.reasons = merge_similar(std::mem::take(&mut self.reasons));
        let mut missing = false;
        for reason in &mut self.reasons {
            missing |= reason.normalize(trace);
        }
        // Omit legs that took no time.
        self.path.retain(|leg| leg.took > Span::ZERO || leg.under_way);
        for leg in &mut self.path {
            missing |= normalize(&mut leg.moments, trace);
        }
        if missing && self.forgotten.is_none() {
            self.forgotten = Some("Some of the events are no longer in the trace.".to_owned());
        }
    }

    /// Notes that `subject` is no longer in the trace, if the trace has discarded any events.
    pub(super) fn note_missing(mut self, subject: &str, trace: &Trace) -> Self {
        if trace.forgotten() > 0 && self.forgotten.is_none() {
            let kept = trace.iter().len();
            self.forgotten = Some(format!(
                "{subject} is no longer in the trace, which keeps the last {kept} events."
            ));
        }
        self
    }
}

impl Reason {
    /// Whether the reason names an extension of Raft that the paper's Figure 2 lacks. Such reasons
    /// are the last of [`Answer::reasons`].
    pub fn is_about_extension(&self) -> bool {
        self.extension.is_some()
    }

    /// Returns the rule that switches off the extension that the reason names, if there is one.
    pub fn extension_rule(&self) -> Option<Rule> {
        self.extension?.rule
    }

    pub(super) fn new(text: impl Into<String>) -> Self {
        let text = text.into();
        Self {
            text,
            moments: Vec::new(),
            because: Vec::new(),
            template: None,
            extension: None,
            is_hindrance: false,
        }
    }

    pub(super) fn naming_hindrance(self) -> Self {
        Self { is_hindrance: true, ..self }
    }

    /// Marks the reason as naming an extension, which `rule` switches off.
    pub(super) fn naming_extension(self, rule: Option<Rule>) -> Self {
        Self { extension: Some(Extension { rule }), ..self }
    }

    /// Builds the sentence `{before}{name}{after}` about one server. It can be merged with the same
    /// sentence about other servers.
    pub(super) fn of(before: String, name: impl fmt::Display, after: String) -> Self {
        let text = format!("{before}{name}{after}");
        let template = Some(MergeTemplate { before, names: vec![name.to_string()], after });
        Self { template, ..Self::new(text) }
    }

    /// Adds event ids as evidence.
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
        Self { text: format!("{} {}", self.text, next.text), template: None, ..self }
            .at(next.moments)
    }

    /// Whether all of the evidence is older than `effect`, as it must be for a cause.
    pub(super) fn precedes(&self, effect: &Event) -> bool {
        self.moments.iter().all(|moment| *moment < effect.id)
    }

    pub(super) fn because(mut self, reasons: impl IntoIterator<Item = Reason>) -> Self {
        self.because.extend(reasons);
        self
    }

    /// Whether the two reasons differ only in the servers that they name.
    fn is_mergeable_with(&self, other: &Self) -> bool {
        match (&self.template, &other.template) {
            (Some(one), Some(other)) => (&one.before, &one.after) == (&other.before, &other.after),
            _ => false,
        }
    }

    /// Merges the same reason for another server into this one.
    fn merge(&mut self, other: Self) {
        let (Some(template), Some(others)) = (&mut self.template, other.template) else { return };
        for name in others.names {
            if !template.names.contains(&name) {
                template.names.push(name);
            }
        }
        self.text = format!("{}{}{}", template.before, list(&template.names), template.after);
        self.moments.extend(other.moments);
        self.because.extend(other.because);
    }

    /// Tidies the evidence of this reason and of those below it. Returns whether the trace has
    /// discarded any of it.
    fn normalize(&mut self, trace: &Trace) -> bool {
        let missing = normalize(&mut self.moments, trace);
        self.because.iter_mut().fold(missing, |missing, reason| missing | reason.normalize(trace))
    }
}

/// Moves the reasons that name an extension out of a tree, and drops their repetitions.
fn take_extensions(reasons: &mut Vec<Reason>, taken: &mut Vec<Reason>) {
    for mut reason in std::mem::take(reasons) {
        if !reason.is_about_extension() {
            take_extensions(&mut reason.because, taken);
            reasons.push(reason);
        } else if taken.iter().all(|earlier| earlier.text != reason.text) {
            taken.push(reason);
        }
    }
}

/// Merges the reasons that are the same for several servers.
fn merge_similar(reasons: Vec<Reason>) -> Vec<Reason> {
    let mut merged: Vec<Reason> = Vec::new();
    for reason in reasons {
        let same = merged.iter_mut().find(|earlier| earlier.is_mergeable_with(&reason));
        match same {
            Some(earlier) => earlier.merge(reason),
            None => merged.push(reason),
        }
    }
    for reason in &mut merged {
        reason.because = merge_similar(std::mem::take(&mut reason.because));
    }
    merged
}

/// Sorts event ids and removes duplicates and discarded events. Returns whether any was discarded.
fn normalize(moments: &mut Vec<EventId>, trace: &Trace) -> bool {
    let all: Set<EventId> = moments.drain(..).collect();
    moments.extend(all.iter().filter(|moment| trace.get(**moment).is_some()));
    moments.len() < all.len()
}

/// Writes the answer as indented lines. With `{:#}`, each line also lists its event ids.
impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.headline)?;
        self.reasons.iter().try_for_each(|reason| reason.write(f, 1))?;
        for leg in &self.path {
            let yet = if leg.under_way { " so far" } else { "" };
            write!(f, "\n  {} {}{yet}: {}", leg.kind.name(), took(leg.took), leg.text)?;
            moments(f, &leg.moments)?;
        }
        if let Some(forgotten) = &self.forgotten {
            write!(f, "\n  {forgotten}")?;
        }
        self.remedies.iter().try_for_each(|remedy| write!(f, "\n  try: {}.", remedy.text))
    }
}

impl Reason {
    fn write(&self, f: &mut fmt::Formatter<'_>, depth: usize) -> fmt::Result {
        write!(f, "\n{}- {}", "  ".repeat(depth), self.text)?;
        moments(f, &self.moments)?;
        self.because.iter().try_for_each(|reason| reason.write(f, depth + 1))
    }
}

/// Writes the event ids, but only for `{:#}`.
fn moments(f: &mut fmt::Formatter<'_>, moments: &[EventId]) -> fmt::Result {
    if !f.alternate() || moments.is_empty() {
        return Ok(());
    }
    let ids: Vec<String> = moments.iter().map(|id| format!("#{}", id.0)).collect();
    write!(f, " [{}]", ids.join(" "))
}
