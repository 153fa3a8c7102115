//! Selects a story's *highlights*: the few decisions that matter to somebody who watches.
//!
//! Votes and acknowledgements are left to *Step*. So are the requests of the automatic payments, and
//! whatever random faults do to the servers.

use super::record::{Opening, Story};
use super::shown::Progress;
use crate::features::attacks::Family;
use raftbank_bank::bank::{Reply, RequestId, Verdict};
use raftbank_bank::base::{Endpoint, Index, ServerId, Set, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_raft::Role;
use raftbank_sim::sim::World;
use raftbank_sim::sim::history::{Service, ServiceChanges};
use raftbank_sim::trace::{Event, EventId, EventKind, Trace};
use raftbank_why::decision::{Campaign, Decision, Decisions, Kind};

/// The most events that lie between a commit and the application of one of its blocks.
const APPLICATION_EVENTS_MAX: usize = 256;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Highlight {
    pub topic: Topic,
    /// The event from which on it is told.
    pub event: EventId,
    pub at: Time,
    pub decision: Decision,
}

/// A kind of large sentence. One that the visitor has read before needs less time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Topic {
    /// The sentence before the first highlight of a request.
    Asking,
    /// The same if something holds the request up, such as an election.
    Delay,
    /// The same in any other story that is still going on.
    Opening,
    /// The sentence of a story that needs no highlight.
    Standing,
    Timeout,
    Win,
    StepDown,
    Overwrite,
    CatchUp,
    Snapshot,
    Recovery,
    /// A server that stops, or refuses a block.
    Defect,
    Mining,
    /// A block that its leader cannot commit, however long it waits.
    Stranded,
    Commit,
    Retry,
    Repeat,
    Refusal,
    Balance,
}

impl Highlight {
    /// Whether it takes the large sentence, and does not only add to one of the highlights that are `told`.
    pub(super) fn is_new_after(&self, told: &[Self]) -> bool {
        !self.updates(told.last())
            && !told.iter().any(|highlight| highlight.decision.clone().join_next(&self.decision))
    }

    /// Whether it replaces the highlight before, as a new count of a block's copies or one more retry does.
    pub(super) fn updates(&self, before: Option<&Self>) -> bool {
        matches!(self.topic, Topic::Stranded | Topic::Retry)
            && before.is_some_and(|before| before.topic == self.topic)
    }
}

impl Topic {
    /// Whether it only prepares for a result.
    pub(super) fn is_early(self) -> bool {
        matches!(self, Self::Timeout | Self::Recovery)
    }

    /// Ranks it for a story that has more highlights than lines. The lightest are left out.
    pub(super) fn weight(self) -> u8 {
        match self {
            Self::Asking | Self::Delay | Self::Opening | Self::Standing => 0,
            Self::Timeout | Self::Recovery | Self::Mining => 0,
            Self::CatchUp | Self::Snapshot | Self::Commit => 1,
            _ => 2,
        }
    }
}

/// Returns the highlight that has the large sentence. A restart or a timeout in a bank that has stopped
/// does not, because its server has long moved on, and the news is that it did not help.
pub(super) fn leading<'a>(
    highlights: &'a [Highlight],
    progress: &Progress,
) -> Option<&'a Highlight> {
    highlights.last().filter(|last| !last.topic.is_early() || *progress != Progress::Stuck)
}

/// A run, or a copy of it that is played ahead.
pub(super) struct Source<'a> {
    pub world: &'a World,
    pub trace: &'a Trace,
    pub service: &'a ServiceChanges,
}

/// Finds the highlights among the events of one story.
pub(super) struct Selector<'a> {
    pub source: &'a Source<'a>,
    pub story: &'a Story,
    /// The visitor's requests that have no reply yet, those of earlier stories too.
    pub awaited: &'a Set<RequestId>,
}

impl Selector<'_> {
    pub(super) fn highlight(&self, event: &Event) -> Option<Highlight> {
        let Source { world, trace, .. } = self.source;
        let decisive = self.decisive_event(event)?;
        let decision = Decisions::new(world, trace).at(decisive)?;
        let topic = self.topic(&decision, event)?;
        Some(Highlight { topic, event: event.id, at: event.at, decision })
    }

    /// Returns the event whose decision may be a highlight. Deriving one is costly, and this test is not.
    fn decisive_event<'e>(&'e self, event: &'e Event) -> Option<&'e Event> {
        let own =
            self.story.asked().map(|asked| asked.request.id).filter(|id| self.awaited.contains(id));
        let is_own = |id: RequestId| Some(id) == own;
        // An earlier request must not take over the story. Its end is told only where a repair may
        // have let it through, or if it is a refusal, whose reason no other line gives.
        let is_end_told =
            |id: RequestId| is_own(id) || (self.awaited.contains(&id) && self.may_reopen());
        let is_candidate = match &event.kind {
            EventKind::Server(server, Fact::Applied { block, .. }) if has(block, is_end_told) => {
                return self.commit_before(event, *server);
            }
            EventKind::Server(_, Fact::Mined { block, .. }) => has(block, is_own),
            EventKind::Client(_, client::Event::Resent { id, .. }) => is_own(*id),
            EventKind::Server(_, Fact::Replied(Reply { id, verdict: Verdict::Balance { .. } })) => {
                is_own(*id)
            }
            EventKind::Server(
                _,
                Fact::Replied(Reply { id, verdict: Verdict::Committed { .. } }),
            ) => is_end_told(*id),
            EventKind::Server(_, Fact::Replied(reply)) => self.awaited.contains(&reply.id),
            EventKind::Arrived(envelope) if own.is_some() => {
                let Endpoint::Server(receiver) = envelope.to else { return None };
                match self.service(event) {
                    Some(Service::Open(leader)) => receiver != leader && self.has_mined(receiver),
                    _ => true,
                }
            }
            _ if self.story.is_chaotic => false,
            EventKind::Server(server, Fact::Appended(_)) => self.repairs_log(event, *server),
            EventKind::Server(_, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_)) => {
                self.awaits_timeout(event)
            }
            // The servers' first starts have no cause. A reload has a report of its own.
            EventKind::Server(_, Fact::Recovered { .. } | Fact::SnapshotTaken(_)) => {
                event.cause.is_some_and(|cause| self.is_press(cause))
            }
            EventKind::Server(_, Fact::BecameFollower(..) | Fact::BecameLeader(_))
            | EventKind::Server(_, Fact::SnapshotInstalled { .. } | Fact::BlockRefused { .. })
            | EventKind::Stopped(..) => true,
            _ => false,
        };
        is_candidate.then_some(event)
    }

    fn topic(&self, decision: &Decision, event: &Event) -> Option<Topic> {
        let topic = match &decision.kind {
            Kind::Campaigns { cause, .. } => {
                use Campaign::{Nudge, Timeout, Transfer};
                matches!(cause, Timeout(_) | Nudge | Transfer(_)).then_some(Topic::Timeout)?
            }
            Kind::Wins { .. } => Topic::Win,
            Kind::StepsDown { role: Role::Leader, .. } => Topic::StepDown,
            Kind::Stores(store) if store.replaced.is_some() => Topic::Overwrite,
            Kind::Stores(_) => Topic::CatchUp,
            Kind::TakesSnapshot(_) | Kind::InstallsSnapshot { .. } => Topic::Snapshot,
            Kind::Recovers { .. } => Topic::Recovery,
            Kind::Stops(_) | Kind::RefusesBlock { .. } => Topic::Defect,
            Kind::Mines(_) => Topic::Mining,
            Kind::Waits { .. } => Topic::Stranded,
            Kind::Commits { .. } => Topic::Commit,
            // Without a majority, a client asks again for ever.
            Kind::Retries { .. } if self.service(event) != Some(Service::Stopped) => Topic::Retry,
            Kind::Repeats(_) => Topic::Repeat,
            Kind::Replies(reply, _) if matches!(reply.verdict, Verdict::Balance { .. }) => {
                Topic::Balance
            }
            Kind::Replies(..) => Topic::Refusal,
            _ => return None,
        };
        self.is_news(topic, decision).then_some(topic)
    }

    /// Whether a decision adds to the story. Some kinds would otherwise be told again and again.
    fn is_news(&self, topic: Topic, decision: &Decision) -> bool {
        let Some(last) = self.story.highlights.iter().rfind(|highlight| highlight.topic == topic)
        else {
            return true;
        };
        let is_by_another = last.decision.clone().join_next(decision);
        match topic {
            Topic::Timeout | Topic::CatchUp | Topic::Defect | Topic::Snapshot => is_by_another,
            Topic::Repeat => false,
            _ => last.decision.kind != decision.kind || is_by_another,
        }
    }

    fn service(&self, event: &Event) -> Option<Service> {
        self.source.service.at(event.id)
    }

    /// Whether the story began with a closed bank, and with neither a request nor a fault.
    fn may_reopen(&self) -> bool {
        self.story.asked().is_none()
            && !self.story.is_about(Family::Fault)
            && !self.story.service_before(self.source.service).is_some_and(Service::is_open)
    }

    /// Whether a server has mined the story's own payment.
    fn has_mined(&self, server: ServerId) -> bool {
        let mut mined = self.story.highlights.iter().filter(|told| told.topic == Topic::Mining);
        mined.any(|told| told.decision.servers.contains(&server))
    }

    fn is_press(&self, event: EventId) -> bool {
        let event = self.source.trace.get(event);
        event.is_some_and(|event| matches!(event.kind, EventKind::Acted(_)))
    }

    /// Whether a block was committed before a story that is about the end of a fault. A newer one is on
    /// its way to every server, not only to one that has returned.
    fn was_missed(&self, index: Index) -> bool {
        let Opening::Presses(presses) = &self.story.opening else { return false };
        let met = self.source.world.circumstances(presses.first);
        !self.story.is_about(Family::Fault) && met.is_some_and(|met| index <= met.commit_index)
    }

    /// Whether a timeout is the first thing that a press has led to. One that can lead nowhere is not told.
    fn awaits_timeout(&self, event: &Event) -> bool {
        matches!(self.story.opening, Opening::Presses(_))
            && self.story.highlights.iter().all(|highlight| highlight.topic.is_early())
            && !self.story.has_faded(event.at, self.source.world)
            && self.service(event) != Some(Service::Stopped)
    }

    /// Whether a server drops blocks in the turn in which it appends one, or gets one that it had missed.
    fn repairs_log(&self, appended: &Event, server: ServerId) -> bool {
        let so_far = std::iter::once(appended).chain(self.source.trace.back_from(appended.id));
        so_far.take_while(|event| event.cause == appended.cause).any(|event| match &event.kind {
            EventKind::Server(id, Fact::Truncated(_)) => *id == server,
            EventKind::Server(id, Fact::Appended(block)) => {
                *id == server && self.was_missed(block.height())
            }
            _ => false,
        })
    }

    fn commit_before(&self, applied: &Event, server: ServerId) -> Option<&Event> {
        let mut earlier = self.source.trace.back_from(applied.id).take(APPLICATION_EVENTS_MAX);
        earlier.find(
            |event| matches!(event.kind, EventKind::Server(id, Fact::Committed(_)) if id == server),
        )
    }
}

fn has(block: &Block, is_wanted: impl Fn(RequestId) -> bool) -> bool {
    block.body().transactions.iter().any(|payment| is_wanted(payment.id))
}

/// Whether a server begins an election in this event, because its last one had no result for it.
pub(super) fn ends_failed_election(trace: &Trace, event: &Event) -> bool {
    let EventKind::Server(candidate, Fact::BecameCandidate(_)) = event.kind else { return false };
    let was_candidate = trace.back_from(event.id).find_map(|earlier| match &earlier.kind {
        EventKind::Server(server, fact) if *server == candidate => match fact {
            Fact::BecameCandidate(_) => Some(true),
            Fact::BecameFollower(..) | Fact::BecameLeader(_) | Fact::Recovered { .. } => {
                Some(false)
            }
            _ => None,
        },
        _ => None,
    });
    was_candidate == Some(true)
}
