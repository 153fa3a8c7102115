//! Follows a run, and divides it into stories.
//!
//! Each event is read once, at the end of its branch. The trace discards old events, so a story from
//! long before the page looked has its press and its outcome, but no highlights.

use super::highlight::{Highlight, Selector, Source, Topic, ends_failed_election};
use crate::features::attacks::{Attacker, Family, Presses as RunPresses};
use crate::model::explanation::Explanation;
use raftbank_bank::bank::{Request, RequestId, Verdict};
use raftbank_bank::base::{Map, ServerId, Set, Time};
use raftbank_bank::client::{self, RequestState, Status};
use raftbank_bank::server::Fact;
use raftbank_sim::sim::history::{BranchId, Branches, History, Service, ServiceChanges};
use raftbank_sim::sim::{Action, Chaos, World};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// The number of stories that are kept of a branch.
pub(super) const STORIES_MAX: usize = 100;

/// The number of highlights after which a story that never ends goes on as a new one.
const HIGHLIGHTS_MAX: usize = 40;

/// The number of failed elections that a story counts.
pub(super) const FAILURES_MAX: usize = 999;

/// The longest election timeouts after which nothing more is expected of a press or a highlight.
const FADING_TIMEOUTS: u64 = 2;

/// The stories of a run's branches.
#[derive(Debug, Default)]
pub(crate) struct StoryRecord {
    branches: Map<BranchId, BranchStories>,
    /// The report of what the bank has recovered from its disks, which opens the first story.
    pub recovery: Option<Explanation>,
}

#[derive(Clone, Debug)]
struct BranchStories {
    /// Oldest first, and never empty.
    all: Vec<Story>,
    /// The last event that has been read, and the number of actions up to it.
    read: EventId,
    actions: usize,
}

#[derive(Clone, Debug)]
pub(crate) struct Story {
    /// Its place among all stories of its branch.
    pub number: usize,
    pub first: EventId,
    /// The time of its latest press, or of its first highlight if it has none.
    pub begun_at: Time,
    pub opening: Opening,
    pub highlights: Vec<Highlight>,
    /// The highlights that are left over from earlier presses, and so never take the large sentence.
    pub asides: Vec<Highlight>,
    /// The events at which an election has turned out to have failed.
    pub failures: Vec<EventId>,
    /// Whether random faults are on.
    pub is_chaotic: bool,
}

/// The occasion of a story.
#[derive(Clone, Debug)]
pub(crate) enum Opening {
    /// The run has begun, with a new bank or from the disks.
    Start,
    Presses(Presses),
    Request(Box<Asked>),
    /// Something has been decided long after the last press.
    Later,
}

/// One or more actions, with nothing decided between them.
#[derive(Clone, Debug)]
pub(crate) struct Presses {
    /// The position of the first among the run's actions.
    pub first: usize,
    pub family: Family,
    /// The event of each, and the words for all up to that one.
    pub titles: Vec<(EventId, String)>,
}

/// A request of the visitor's.
#[derive(Clone, Debug)]
pub(crate) struct Asked {
    pub request: Request,
    /// The server of the first attempt, if that is still known.
    pub to: Option<ServerId>,
    /// The leader to which that server has passed it on.
    pub forwarded: Option<(EventId, ServerId)>,
    /// The reply's event, and the request as of then. It stays pending if its reply is no longer known.
    pub end: Option<(EventId, RequestState)>,
}

impl Story {
    /// Whether its last press or highlight before this time lies so far back that nothing more is expected.
    pub(super) fn has_faded(&self, at: Time, world: &World) -> bool {
        let told = self.highlights.iter().rfind(|highlight| highlight.at <= at);
        let last = told.map_or(self.begun_at, |highlight| highlight.at.max(self.begun_at));
        at > last + world.config().election_timeout_max.times(FADING_TIMEOUTS)
    }

    /// Whether a highlight would be misread as the result of its press, as in "Carol's balance check:
    /// S1 overwrites block 8".
    pub(super) fn sets_aside(&self, highlight: &Highlight, changes: &ServiceChanges) -> bool {
        match highlight.topic {
            Topic::Win => {
                let has_only_restarts =
                    self.highlights.iter().all(|told| told.topic == Topic::Recovery);
                let was_under_way =
                    self.service_before(changes) == Some(Service::Electing) && has_only_restarts;
                self.asked().is_some() || (self.is_about(Family::Repair) && was_under_way)
            }
            Topic::StepDown | Topic::Snapshot => self.asked().is_some(),
            Topic::Overwrite | Topic::CatchUp => {
                self.asked().is_some()
                    || (self.is_about(Family::Fault) && self.highlights.is_empty())
                    || self.has_only_restarted_others(&highlight.decision.servers)
            }
            _ => false,
        }
    }

    /// Whether all that it has so far is a restart for each press, and none of those is of these servers.
    fn has_only_restarted_others(&self, servers: &[ServerId]) -> bool {
        let is_other = |told: &Highlight| {
            told.topic == Topic::Recovery
                && !servers.iter().any(|id| told.decision.servers.contains(id))
        };
        matches!(&self.opening, Opening::Presses(presses) if presses.titles.len() == self.highlights.len())
            && self.highlights.iter().all(is_other)
    }

    /// Returns the service just before it began, if the run's history reaches back that far.
    pub(super) fn service_before(&self, changes: &ServiceChanges) -> Option<Service> {
        changes.at(EventId(self.first.0.saturating_sub(1)))
    }

    pub(super) fn is_about(&self, family: Family) -> bool {
        matches!(&self.opening, Opening::Presses(presses) if presses.family == family)
    }

    pub(super) fn asked(&self) -> Option<&Asked> {
        if let Opening::Request(asked) = &self.opening { Some(asked) } else { None }
    }
}

impl StoryRecord {
    /// Reads the viewed branch's new events. A new branch begins with its parent's stories.
    pub(crate) fn update(&mut self, branches: &Branches, attacker: Attacker) {
        let branch = branches.viewed();
        if !self.branches.contains_key(&branch.id()) {
            self.branches.retain(|id, _| branches.get(*id).is_some());
            let inherited = branch.fork().and_then(|fork| {
                self.branches.get(&fork.parent)?.up_to(fork.event, branch.history())
            });
            self.branches.insert(
                branch.id(),
                inherited.unwrap_or_else(|| BranchStories::new(branch.history())),
            );
        }
        let stories = self.branches.get_mut(&branch.id()).expect("it was just added");
        stories.read(branch.history(), attacker);
    }

    /// Lists the stories of the viewed branch up to its end, oldest first.
    pub(super) fn stories(&self, branches: &Branches) -> &[Story] {
        self.branches.get(&branches.viewed().id()).map_or(&[], |stories| &stories.all)
    }
}

/// Lists the visitor's requests that had no reply after an event.
pub(super) fn awaited(stories: &[Story], event: EventId) -> Set<RequestId> {
    let asked = stories.iter().filter(|story| story.first <= event).filter_map(Story::asked);
    let open = asked.filter(|asked| asked.end.as_ref().is_none_or(|(end, _)| *end > event));
    open.map(|asked| asked.request.id).collect()
}

impl BranchStories {
    fn new(history: &History) -> Self {
        let mut stories = Self { all: Vec::new(), read: EventId(0), actions: 0 };

        // A client sends again what had no reply when the page was closed.
        let world = history.tip().world();
        let asks_at_once = |client| {
            let mut at_once = world.actions().iter().take_while(|stamped| stamped.at == Time::ZERO);
            at_once.any(|stamped| matches!(stamped.action, Action::Submit { client: id, .. } if id == client))
        };
        for client in world.clients().filter(|client| !asks_at_once(client.id())) {
            for state in
                client.requests().into_iter().filter(|state| state.submitted_at == Time::ZERO)
            {
                let asked = Box::new(Asked::new(state.request, None));
                stories.begin(Opening::Request(asked), EventId(0), Time::ZERO);
            }
        }
        stories.begin(Opening::Start, EventId(0), Time::ZERO);
        stories
    }

    /// Returns the stories as they were after an event, unless all of those are forgotten.
    fn up_to(&self, event: EventId, history: &History) -> Option<Self> {
        let mut all = Vec::from_iter(self.all.iter().filter(|story| story.first <= event).cloned());
        for story in &mut all {
            story.highlights.retain(|highlight| highlight.event <= event);
            story.asides.retain(|aside| aside.event <= event);
            story.failures.retain(|failure| *failure <= event);
            match &mut story.opening {
                Opening::Presses(presses) => presses.titles.retain(|(press, _)| *press <= event),
                Opening::Request(asked) => {
                    asked.forwarded.take_if(|(at, _)| *at > event);
                    asked.end.take_if(|(at, _)| *at > event);
                }
                Opening::Start | Opening::Later => {}
            }
        }
        let read = self.read.min(event);
        let actions = history.action_events().partition_point(|action| *action <= read);
        (!all.is_empty()).then_some(Self { all, read, actions })
    }

    fn read(&mut self, history: &History, attacker: Attacker) {
        let (world, trace) = (history.tip().world(), history.tip().trace());
        if trace.last_id() == self.read {
            return;
        }
        let source = Source { world, trace, service: history.service() };
        let presses = RunPresses::of(history, attacker);
        let action_events = history.action_events();

        // Of a file with thousands of payments, only the last could be kept.
        let first_kept = action_events.len().saturating_sub(STORIES_MAX).max(self.actions);
        let skipped = action_events.get(first_kept).filter(|_| first_kept > self.actions);
        let unread = skipped.map_or(0, |event| event.0 - 1).max(trace.forgotten());
        let has_gap = unread > self.read.0;
        world.actions()[self.actions..first_kept]
            .iter()
            .for_each(|old| self.note_chaos(&old.action));
        self.actions = first_kept;

        let mut awaited = awaited(&self.all, self.read);
        for event in trace.after(self.read.max(EventId(unread))) {
            while action_events.get(self.actions).is_some_and(|action| *action <= event.id) {
                self.press(history, &presses, &mut awaited);
            }
            self.follow_request(event, &mut awaited);
            self.follow_decision(event, &source, &awaited);
        }
        self.read = trace.last_id();
        if has_gap {
            self.ask_clients(world, EventId(unread));
        }
    }

    /// Lets the next action begin a story, or join the current one.
    fn press(&mut self, history: &History, run: &RunPresses, awaited: &mut Set<RequestId>) {
        let position = self.actions;
        self.actions += 1;
        let (stamped, event) =
            (&history.tip().world().actions()[position], history.action_events()[position]);
        if matches!(stamped.action, Action::Submit { .. }) {
            if let Some(asked) = Asked::by_action(history, position) {
                awaited.insert(asked.request.id);
                self.begin(Opening::Request(Box::new(asked)), event, stamped.at);
            }
            return;
        }

        let story = self.current();
        let first =
            if let Opening::Presses(presses) = &story.opening { presses.first } else { position };
        let has_only = |is_allowed: fn(Topic) -> bool| {
            story.highlights.iter().all(|told| is_allowed(told.topic))
        };
        // A story that has stopped the bank has had its ending.
        let is_stopped = |service| service == Some(Service::Stopped);
        let has_ended = is_stopped(history.service().at(EventId(event.0 - 1)))
            && !is_stopped(story.service_before(history.service()))
            && stamped.at > story.begun_at;
        let is_undecided =
            has_only(|topic| topic == Topic::Recovery) && story.failures.is_empty() && !has_ended;
        // A server that is cut off times out before anybody can let a second one join it.
        let completes_split = run.split(first, position).is_some() && has_only(Topic::is_early);
        if let Opening::Presses(presses) = &mut story.opening
            && (completes_split || (is_undecided && run.continues(presses.family, position)))
        {
            presses.titles.push((event, run.describe(presses.first..position + 1)));
            story.begun_at = stamped.at;
            return;
        }
        let titles = vec![(event, run.describe(position..position + 1))];
        let presses = Presses { first: position, family: run.family(position), titles };
        self.begin(Opening::Presses(presses), event, stamped.at);
        self.note_chaos(&stamped.action);
    }

    fn note_chaos(&mut self, action: &Action) {
        if let Action::Chaos { strength } = action {
            self.current().is_chaotic = *strength != Chaos::Off;
        }
    }

    fn follow_request(&mut self, event: &Event, awaited: &mut Set<RequestId>) {
        match event.kind {
            EventKind::Server(server, Fact::Relayed(id, leader)) if awaited.contains(&id) => {
                if let Some(asked) = self.asked(id).filter(|asked| asked.to == Some(server)) {
                    asked.forwarded.get_or_insert((event.id, leader));
                }
            }
            EventKind::Client(_, client::Event::Answered { id, verdict, attempts, .. })
                if awaited.remove(&id) =>
            {
                if let Some(asked) = self.asked(id) {
                    asked.end = Some((event.id, asked.state(Some((verdict, event.at)), attempts)));
                }
            }
            _ => {}
        }
    }

    fn follow_decision(&mut self, event: &Event, source: &Source, awaited: &Set<RequestId>) {
        let story = self.current();
        if !story.is_chaotic
            && story.failures.len() < FAILURES_MAX
            && ends_failed_election(source.trace, event)
        {
            story.failures.push(event.id);
        }
        let Some(highlight) = (Selector { source, story, awaited }).highlight(event) else {
            return;
        };

        // An election that takes long belongs to the story in which the bank has closed.
        let before = source
            .service
            .back_from(EventId(event.id.0 - 1))
            .take_while(|change| !change.service.is_open());
        let calm_until = before.last().map_or(event.at, |change| change.at);
        let is_apart = highlight.topic.weight() > 1
            && awaited.is_empty()
            && story.has_faded(calm_until, source.world);
        if is_apart || story.highlights.len() + story.asides.len() == HIGHLIGHTS_MAX {
            self.begin(Opening::Later, event.cause.unwrap_or(event.id), event.at);
        }
        let story = self.current();
        let highlights = if story.sets_aside(&highlight, source.service) {
            &mut story.asides
        } else {
            &mut story.highlights
        };
        // A commit is told once its block is applied, which follows the replies in the same turn.
        highlights.insert(
            highlights.partition_point(|other| other.decision.event <= highlight.decision.event),
            highlight,
        );
    }

    /// Completes the requests whose replies came before the event `gap`, and were not read.
    fn ask_clients(&mut self, world: &World, gap: EventId) {
        for story in &mut self.all {
            let Opening::Request(asked) = &mut story.opening else { continue };
            let state = remembered(world, |state| state.request.id == asked.request.id);
            if asked.end.is_none()
                && state.as_ref().is_none_or(|state| state.status != Status::Pending)
            {
                asked.end = Some((gap, state.unwrap_or(asked.state(None, 1))));
            }
        }
    }

    fn begin(&mut self, opening: Opening, first: EventId, begun_at: Time) {
        let (number, is_chaotic) =
            self.all.last().map_or((0, false), |last| (last.number + 1, last.is_chaotic));
        self.all.push(Story {
            number,
            first,
            begun_at,
            opening,
            highlights: Vec::new(),
            asides: Vec::new(),
            failures: Vec::new(),
            is_chaotic,
        });
        self.all.drain(..self.all.len().saturating_sub(STORIES_MAX));
    }

    fn current(&mut self) -> &mut Story {
        self.all.last_mut().expect("a run begins with a story")
    }

    fn asked(&mut self, id: RequestId) -> Option<&mut Asked> {
        self.all.iter_mut().rev().find_map(|story| match &mut story.opening {
            Opening::Request(asked) if asked.request.id == id => Some(&mut **asked),
            _ => None,
        })
    }
}

impl Asked {
    fn new(request: Request, to: Option<ServerId>) -> Self {
        Self { request, to, forwarded: None, end: None }
    }

    /// Finds the request that the action at this position has made: in the trace, or else at its client.
    fn by_action(history: &History, position: usize) -> Option<Self> {
        let (world, event) = (history.tip().world(), history.action_events()[position]);
        let mut caused =
            history.tip().trace().after(event).take_while(|next| next.cause == Some(event));
        let submitted = caused.find_map(|next| match next.kind {
            EventKind::Client(_, client::Event::Submitted { request, to }) => {
                Some(Self::new(request, Some(to)))
            }
            _ => None,
        });
        let stamped = &world.actions()[position];
        let Action::Submit { client, operation, .. } = stamped.action else { return None };
        let is_it = |state: &RequestState| {
            (state.request.id.client, state.request.operation, state.submitted_at)
                == (client, operation, stamped.at)
        };
        submitted.or_else(|| Some(Self::new(remembered(world, is_it)?.request, None)))
    }

    fn state(&self, reply: Option<(Verdict, Time)>, attempts: u32) -> RequestState {
        let status = reply.map_or(Status::Pending, |(verdict, at)| Status::Done { verdict, at });
        RequestState {
            request: self.request,
            via: None,
            submitted_at: Time::ZERO,
            attempts,
            last_target: None,
            status,
        }
    }
}

/// Finds a request that its client still remembers.
fn remembered(world: &World, is_it: impl Fn(&RequestState) -> bool) -> Option<RequestState> {
    world.clients().flat_map(|client| client.requests()).find(|state| is_it(state)).cloned()
}
