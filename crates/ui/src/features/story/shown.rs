//! Reads one story as of the moment that is shown: its highlights, what became of the bank, and whether
//! more is to come.

use super::highlight::{Highlight, Topic};
use super::record::{Opening, Story, StoryRecord, awaited};
use crate::features::attacks::{Attacks, Family, Finding, turn_of};
use crate::model::standing::{Awaited, Claim, Headline, running};
use raftbank_bank::bank::{Operation, Request, RequestId};
use raftbank_bank::base::{Endpoint, Rule, ServerId, Span};
use raftbank_bank::client::RequestState;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::sim::World;
use raftbank_sim::sim::history::{Branches, Service};
use raftbank_sim::trace::EventId;

/// The moment that is shown, with all that is known of its run.
#[derive(Clone, Copy)]
pub(crate) struct Scene<'a> {
    pub branches: &'a Branches,
    pub record: &'a StoryRecord,
    pub attacks: &'a Attacks,
}

/// A story, up to the next one or to the moment that is shown.
pub(crate) struct ShownStory<'a> {
    pub(super) scene: Scene<'a>,
    pub story: &'a Story,
    /// Its last event.
    pub last: EventId,
    pub(super) is_current: bool,
}

/// The bank's availability during a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Availability {
    pub before: Service,
    pub after: Service,
    /// The whole length of the closures that have ended in it.
    pub closed_for: Option<Span>,
}

/// The state of the current story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// Time will bring more.
    Going(Expected),
    /// It cannot end before a fault does.
    Stuck,
    Over,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Expected {
    Reply,
    Election,
    /// The result of this server's campaign against a leader that works.
    Campaign(ServerId),
    /// The election timeouts of these followers, which cannot hear the leader.
    Timeout(Vec<ServerId>),
    /// A server in the leader's reach has yet to follow it, or is behind.
    CatchUp,
}

impl Progress {
    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self, Self::Going(Expected::Timeout(_)))
    }
}

impl<'a> Scene<'a> {
    pub(super) fn world(self) -> &'a World {
        self.branches.shown().world()
    }

    pub(super) fn now(self) -> EventId {
        self.branches.shown().trace().last_id()
    }

    /// Returns the story with this number, or else the current one.
    pub(crate) fn shown(self, opened: Option<usize>) -> Option<ShownStory<'a>> {
        let is_opened = |shown: &ShownStory| Some(shown.story.number) == opened;
        self.stories().find(is_opened).or_else(|| self.stories().next())
    }

    /// Iterates over the stories that have begun, newest first.
    pub(crate) fn stories(self) -> impl Iterator<Item = ShownStory<'a>> {
        let (stories, now) = (self.record.stories(self.branches), self.now());
        let begun = &stories[..stories.partition_point(|story| story.first <= now)];
        begun.iter().enumerate().rev().map(move |(position, story)| {
            let next = begun.get(position + 1);
            let last = next.map_or(now, |next| EventId(next.first.0.saturating_sub(1)));
            ShownStory { scene: self, story, last, is_current: next.is_none() }
        })
    }
}

impl ShownStory<'_> {
    /// Lists its highlights. Equal decisions of several servers are one, and an update replaces
    /// the highlight before.
    pub(crate) fn highlights(&self) -> Vec<Highlight> {
        self.joined(&self.story.highlights)
    }

    pub(super) fn latest_aside(&self) -> Option<Highlight> {
        self.joined(&self.story.asides).pop()
    }

    fn joined(&self, recorded: &[Highlight]) -> Vec<Highlight> {
        let mut highlights: Vec<Highlight> = Vec::new();
        for highlight in recorded.iter().take_while(|highlight| highlight.event <= self.last) {
            highlights.pop_if(|last| highlight.updates(Some(last)));
            if !highlights.iter_mut().any(|earlier| earlier.decision.join_next(&highlight.decision))
            {
                highlights.push(highlight.clone());
            }
        }
        highlights
    }

    /// Counts the elections that have failed since its last win.
    pub(super) fn failures(&self) -> usize {
        let Story { highlights, failures, .. } = self.story;
        let is_win = |told: &&Highlight| told.topic == Topic::Win && told.event <= self.last;
        let won = highlights.iter().rfind(is_win).map(|win| win.event);
        failures.iter().filter(|event| Some(**event) > won && **event <= self.last).count()
    }

    /// Returns `None` if the run's history no longer reaches back to it.
    pub(crate) fn availability(&self) -> Option<Availability> {
        let changes = self.scene.branches.viewed().history().service();
        let before = self.story.service_before(changes)?;
        let mut closed_for: Option<Span> = None;
        let mut reopened_at = None;
        for change in changes.back_from(self.last) {
            match (change.service.is_open(), reopened_at) {
                (true, _) if change.event < self.story.first => break,
                (true, _) => reopened_at = Some(change.at),
                (false, Some(until)) => {
                    closed_for = Some(closed_for.unwrap_or_default() + until.since(change.at));
                    reopened_at = Some(change.at);
                }
                (false, None) if change.event < self.story.first => break,
                (false, None) => {}
            }
        }
        Some(Availability { before, after: changes.at(self.last)?, closed_for })
    }

    /// Returns its request as of the reply, if that has come by the moment that is shown.
    pub(crate) fn answered(&self) -> Option<&RequestState> {
        let (event, state) = self.story.asked()?.end.as_ref()?;
        (*event <= self.scene.now()).then_some(state)
    }

    /// Whether its request's client has no reply to an earlier one.
    pub(super) fn has_earlier_request(&self, own: RequestId) -> bool {
        let open = awaited(self.scene.record.stories(self.scene.branches), self.scene.now());
        open.iter().any(|id| id.client == own.client && *id < own)
    }

    /// Returns a server that still had the leader's role when a highlight's server won.
    pub(super) fn rival_of(&self, win: &Highlight) -> Option<ServerId> {
        let mut spans = self.scene.branches.viewed().history().leader_spans().iter();
        let rival = spans.find(|led| {
            !win.decision.servers.contains(&led.leader)
                && led.span.from < win.at
                && led.span.until.is_none_or(|until| until > win.at)
        });
        rival.filter(|_| win.topic == Topic::Win).map(|led| led.leader)
    }

    /// Returns the judge's finding on its presses, if that says more than the bank's availability does.
    pub(super) fn finding(&self) -> Option<&Finding> {
        let turns = match &self.story.opening {
            Opening::Start => 0..=0,
            Opening::Presses(presses) => {
                let pressed =
                    presses.titles.iter().filter(|(event, _)| *event <= self.last).count();
                let turn = |position| turn_of(self.scene.world(), position);
                turn(presses.first)..=turn(presses.first + pressed - 1)
            }
            Opening::Request(_) | Opening::Later => return None,
        };
        let rows = self.scene.attacks.score().rows.iter().rev();
        let own = rows.filter(|row| row.id.is_some_and(|turn| turns.contains(&turn)));
        let mut findings =
            own.map(
                |row| if let Finding::SoFar(finding) = &row.result { finding } else { &row.result },
            );
        findings.find(|finding| !finding.is_about_raft())
    }

    /// Works out whether more is to come. An earlier story is over, even if its request is not.
    pub(crate) fn progress(&self) -> Progress {
        let world = self.scene.world();
        let request = self.story.asked().map(|asked| &asked.request);
        if !self.is_current
            || self.answered().is_some()
            || (self.story.is_chaotic && request.is_none())
        {
            return Progress::Over;
        }
        let headline = Headline::of(world);
        let expected = match headline.service {
            Service::Stopped
                if request.is_none_or(|request| needs_open_bank(world, &headline, request)) =>
            {
                return Progress::Stuck;
            }
            Service::Stopped => Some(Expected::Reply),
            _ if request.is_some() => Some(Expected::Reply),
            Service::Electing => Some(Expected::Election),
            Service::Open(leader) => self.expected_of_open_bank(leader),
        };
        expected.map_or(Progress::Over, Progress::Going)
    }

    fn expected_of_open_bank(&self, leader: ServerId) -> Option<Expected> {
        let (world, stories) = (self.scene.world(), self.scene.record.stories(self.scene.branches));
        if !self.story.is_about(Family::Fault) && !awaited(stories, self.last).is_empty() {
            return Some(Expected::Reply);
        }
        let is_pressed = matches!(self.story.opening, Opening::Presses(_));
        if !is_pressed || self.story.has_faded(world.now(), world) {
            return None;
        }
        let view = world.view();
        let voters = || {
            running(world)
                .filter(|server| view.is_running(server.id()) && view.is_voter(server.id()))
        };
        let electable = view.connected_voters();
        let may_win = |server: &Server| {
            server.raft().role() == Role::Candidate && electable.contains(&server.id())
        };
        if let Some(candidate) = voters().find(|server| may_win(server)) {
            return Some(Expected::Campaign(candidate.id()));
        }
        if self.story.is_about(Family::Fault) {
            let silent = Vec::from_iter(
                voters().filter(|server| misses_leader(world, server, leader)).map(Server::id),
            );
            let has_highlights =
                self.story.highlights.first().is_some_and(|highlight| highlight.event <= self.last);
            return (!silent.is_empty() && !has_highlights).then_some(Expected::Timeout(silent));
        }
        // A new leader's first block is no part of the story, and automatic payments never end.
        let has_won =
            self.highlights().last().is_some_and(|highlight| highlight.topic == Topic::Win);
        let is_behind = Awaited::of(world).is_some() && !has_won && !world.load().is_on();
        is_behind.then_some(Expected::CatchUp)
    }
}

/// Whether a server is a follower that the leader's messages do not reach.
fn misses_leader(world: &World, server: &Server, leader: ServerId) -> bool {
    let (from, to) = (Endpoint::Server(leader), Endpoint::Server(server.id()));
    server.raft().role() == Role::Follower && world.channel().passes(from, to).is_err()
}

/// Whether a request gets no reply from a bank that has stopped.
fn needs_open_bank(world: &World, headline: &Headline, request: &Request) -> bool {
    // Any server refuses a request that can never be valid.
    let is_invalid = running(world).any(|server| server.committed_ledger().vet(request).is_err());
    // A leader that ignores payments still reads balances.
    let may_read = matches!(headline.leadership, Claim::Leads(_))
        || !world.config().rules.is_on(Rule::ReadConfirmation);
    !(is_invalid || (request.operation == Operation::Balance && may_read))
}
