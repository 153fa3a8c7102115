//! Collects a run's [`History`] in one pass over its events.
//!
//! A server's state is changed only by its own lines, in their order, so clock skew does not
//! matter.
//!
//! `at` is always the position of the event that is being scanned.

mod elections;
mod leaders;
mod lives;
mod reports;

pub(super) use lives::Life;
pub(super) use reports::is_closed_connection;

use super::history::{EndKind, History, Member, PrintedKinds, Restart, Size, Warning, WarningKind};
use crate::{
    Content, Context, Detail, Event, EventKind, Format, Log, Position, Run, Server, Servers,
};
use std::collections::BTreeMap;

/// Scans the run's events and returns its history.
pub(super) fn history(log: &Log, run: &Run) -> History {
    let events = || {
        let all = run.events.clone().map(|at| (at, &log.events[at], &log.contexts()[at]));
        all.filter(|(_, _, context)| context.detail != Some(Detail::Straggler))
    };

    // Some facts are needed before the scan: the format of the first real event, and the kinds of
    // lines that the run prints.
    let format = log.contexts()[run.events.start].format;
    let first_action = events().find(|(_, event, _)| event.kind != EventKind::Note);
    let format = first_action.map_or(format, |(.., context)| context.format);
    let server_count = run.servers.iter().last().map_or(0, |server| server.index() + 1);
    let mut shows = PrintedKinds::default();
    events().for_each(|(_, event, context)| shows.observe(event, context));
    // A student's excerpt may name fewer servers than the smallest usual cluster has.
    let size = (!format.is_production()).then(|| Size::of(run.servers.len().max(3)));
    let lives = lives::split(log, run, server_count).into_iter();
    let mut scan = Scan {
        log,
        speakers: run.speakers,
        history: History {
            format,
            shows,
            leaderships: Vec::new(),
            campaigns: Vec::new(),
            answers: Vec::new(),
            restarts: Vec::new(),
            warnings: Vec::new(),
            members: lives.map(|lives| Member { lives, ..Member::default() }).collect(),
            configurations: Vec::new(),
            size,
            commit: None,
        },
        states: vec![State::default(); server_count],
        leaderships: BTreeMap::new(),
        down: Servers::default(),
        has_reconfigured: false,
    };
    events().for_each(|(at, event, context)| scan.observe(at, event, context));

    for member in &mut scan.history.members {
        member.terms.sort_unstable();
    }

    // Answers are matched last, because with clock skew one may come before its campaign.
    elections::attach_answers(log, &mut scan.history);
    scan.history
}

/// The state of a scan in progress.
struct Scan<'a> {
    log: &'a Log,
    speakers: Servers,
    history: History,
    states: Vec<State>,
    /// The latest leadership by term and leader.
    leaderships: BTreeMap<(u32, Server), usize>,
    down: Servers,
    has_reconfigured: bool,
}

/// Per-server state that is needed only during the scan.
#[derive(Clone, Default)]
struct State {
    leading: Option<usize>,
    /// The last leadership that the server won since it started.
    last_won: Option<usize>,
    /// The event at which a leader, not yet named in the log, transferred leadership to this
    /// server.
    transfer: Option<usize>,
    /// The server's current campaign, and its latest campaign even if that is over.
    campaign: Option<usize>,
    last_campaign: Option<usize>,
    /// The server's campaigns since it last accepted a leader.
    open_campaigns: Vec<usize>,
    /// The last term in which the server voted, was a candidate or accepted a leader, and for whom.
    vote: Option<(u32, Server)>,
    log_end: Option<Position>,
    /// The time and the log index of the last message from a leader.
    last_append: Option<(u64, u64)>,
    /// Whether the server has printed more than the lines that may precede its start line.
    has_run: bool,
    /// The peers whose connections it has reported as working, and not as broken since.
    connected: Servers,
    /// The event at which the server began to shut down.
    shutdown: Option<usize>,
    /// The server's last restart and its term before that, kept until its next term shows whether
    /// the term was persisted.
    unconfirmed: Option<(usize, (u32, usize))>,
}

impl PrintedKinds {
    fn observe(&mut self, event: &Event, context: &Context) {
        self.times |= context.time.is_some();
        self.roles |= matches!(context.detail, Some(Detail::PreCandidate { .. }))
            || !matches!(event.kind, EventKind::Note | EventKind::Crash | EventKind::Sent(_));
        match event.kind {
            EventKind::Lead { .. } => self.victories = true,
            EventKind::Follow { term: 1.. } => self.follower_terms = true,
            EventKind::Store { .. } => self.stores = true,
            EventKind::Sent(message) => {
                self.grants_sent |= matches!(message.content, Content::Grant { .. });
                self.denials_sent |= matches!(message.content, Content::Deny { .. });
            }
            EventKind::Received(message) if message.peer != event.server => {
                self.grants_received |= matches!(message.content, Content::Grant { .. });
                self.denials_received |= matches!(message.content, Content::Deny { .. });
            }
            _ => {}
        }
    }
}

impl Scan<'_> {
    fn observe(&mut self, at: usize, event: &Event, context: &Context) {
        let server = event.server;

        // A new life ends the server's leadership. The roles that it prints while loading its state
        // are not news.
        let life = self.history.member(server).life_at(at).filter(|life| life.is_new);
        let is_loading = life.is_some_and(|life| life.start > Some(at));
        if life.is_some_and(|life| life.first() == at) {
            self.end_leadership(at, server, EndKind::Restarted);
            self.state(server).shutdown = None;
            if context.format.is_production() {
                self.launch(at, server);
            }
        }
        if is_loading && event.kind != EventKind::Note {
            return;
        }
        if context.follows_gap {
            let state = self.state(server);
            state.campaign = None;
            state.log_end = None;
        }
        if let Some(Detail::LogEnd(end)) = context.detail {
            self.state(server).log_end = Some(end);
            // A log with at most one entry is empty, or holds only the initial configuration.
            if end.index <= 1 {
                self.find_wipe(at, server);
            }
        }

        // Each part of the scan takes what concerns it.
        self.observe_leaders(at, event, context);
        self.observe_elections(at, event, context);
        self.observe_log(at, event);
        match event.kind {
            EventKind::Start { term, last } => self.start(at, server, term, last),
            EventKind::Crash => self.stop(at, server),
            EventKind::Note => {}
            _ => self.state(server).has_run = true,
        }
        // HashiCorp's followers call nobody, so they would not report that a peer is back. Forget
        // the refused connections that this server reported.
        if context.format == Format::HashiCorp && matches!(event.kind, EventKind::Follow { .. }) {
            for member in &mut self.history.members {
                member.last_refusal.take_if(|refusal| self.log.events[*refusal].server == server);
            }
        }
        if let Some(detail) = context.detail {
            self.observe_detail(at, server, detail);
        }
        // An entry's term is not its server's current term.
        if !matches!(event.kind, EventKind::Store { .. } | EventKind::Start { .. }) {
            self.enter_term(at, server, context.own_term(event));
        }
        self.member(server).last_event = Some(at);
        if let Some(sender) = sender(event, context).filter(|sender| *sender != server) {
            self.member(sender).sightings.push(at);
        }
    }

    /// Tracks where each log ends, and the entries that nobody has committed.
    fn observe_log(&mut self, at: usize, event: &Event) {
        let server = event.server;
        if matches!(event.kind, EventKind::Commit { .. }) {
            self.member(server).last_commit = Some(at);
        }
        match event.kind {
            EventKind::Store { index, term, .. } => {
                self.state(server).log_end = Some(Position { term, index });
                self.truncate(server, index);
                self.member(server).uncommitted.push_back((index, term, at));
            }
            EventKind::Truncate { from } => {
                self.state(server).log_end = None;
                self.truncate(server, from);
            }
            EventKind::Snapshot { .. } => self.state(server).log_end = None,
            EventKind::Commit { index, .. } | EventKind::Apply { index, .. }
                if self.history.commit.is_none_or(|(highest, _)| highest < index) =>
            {
                self.history.commit = Some((index, at));
                for member in &mut self.history.members {
                    let committed = member.uncommitted.partition_point(|entry| entry.0 <= index);
                    member.uncommitted.drain(..committed);
                }
            }
            _ => {}
        }
    }

    fn truncate(&mut self, server: Server, from: u64) {
        let entries = &mut self.member(server).uncommitted;
        entries.truncate(entries.partition_point(|entry| entry.0 < from));
    }

    /// Records the restart of a new process, if the log lacks the line with which its Raft starts.
    fn launch(&mut self, at: usize, server: Server) {
        let member = self.history.member(server);
        let Some(life) = member.life_at(at).filter(|life| life.start.is_none()) else { return };
        let is_raft = |event: &usize| {
            !matches!(self.log.events[*event].kind, EventKind::Note | EventKind::Crash)
        };
        if life.running_from().is_some() || life.events.iter().any(is_raft) {
            return self.start(at, server, 0, None);
        }

        // A slow process may print a second launch line, which must not count as a second restart.
        let is_last = member.lives.last().is_some_and(|last| last.first() == at);
        let is_process = |life: &Life| {
            life.running_from().or(life.stop).is_some() || life.is_announced(self.log)
        };
        let has_ended = |former: &Life| former.last() < at && is_process(former);
        if (is_last || is_process(life)) && member.lives.first().is_some_and(has_ended) {
            self.history.restarts.push(Restart { server, event: at, term: 0, lost: None });
        }
    }

    /// Records a start, and whether it is a restart that lost the server's state.
    fn start(&mut self, at: usize, server: Server, term: u32, last: Option<Position>) {
        let format = self.history.format;
        let member = self.history.member(server);
        let former = (member.term, if member.term > 0 { member.term_event } else { at });
        let was_stopped = member.stopped.is_some();
        // A new production cluster is in term 1 before anything has happened.
        let had_state =
            former.0 > u32::from(format.is_production()) || self.had_entries(at, server);
        let is_past = |life: &Life| life.last() < at && life.running_from().is_some();
        let has_lived = format.is_production() && member.lives.first().is_some_and(is_past);
        let state = &self.states[server.index()];
        let mut unconfirmed = None;
        // A quiet server's two start lines are two starts if a leader was elected in between.
        let former_start = at.checked_sub(1).and_then(|before| member.life_at(before)?.start);
        let elected = self.history.leaderships.last().map(|leadership| leadership.begin);
        let has_idled = former_start.is_some_and(|start| start < at && Some(start) < elected);
        if was_stopped || state.has_run || has_lived || has_idled {
            // Students often print the start before they read the saved state.
            let is_empty = term == 0 && last.is_some_and(|last| last.index == 0);
            // A production server's term 0 may be unknown and term 1 is a new cluster's, so only a
            // later one shows older state.
            let is_older = format.is_production() && (2..former.0).contains(&term);
            let lost =
                (had_state && is_empty && format != Format::Prose || is_older).then_some(former);
            if had_state && term == 0 && !format.is_production() {
                unconfirmed = Some((self.history.restarts.len(), former));
            }
            self.history.restarts.push(Restart { server, event: at, term, lost });
        }

        // Whatever the old process was doing is over, and its volatile state is gone.
        self.end_leadership(at, server, EndKind::Restarted);
        self.close_campaign(server);
        self.down.set(server, false);
        let state = self.state(server);
        // The server may have voted in its saved term.
        state.vote = Some((term, server));
        state.log_end = last;
        state.unconfirmed = None;
        state.has_run = false;
        state.last_won = None;
        state.last_append = None;
        let member = self.member(server);
        member.stopped = None;
        member.unreachable = Servers::default();
        member.term = 0;
        member.uncommitted.clear();
        self.enter_term(at, server, term);
        self.state(server).unconfirmed = unconfirmed;
    }

    fn stop(&mut self, at: usize, server: Server) {
        self.end_leadership(at, server, EndKind::Stopped);
        self.state(server).campaign = None;
        self.down.insert(server);
        if self.member(server).stopped.is_none() {
            self.member(server).stopped = Some(at);
            self.history.warnings.push(Warning { kind: WarningKind::Stopped, server, event: at });
        }
    }

    /// Records a higher term. The first after a restart shows whether the server had kept its term.
    fn enter_term(&mut self, at: usize, server: Server, term: u32) {
        if term <= self.member(server).term {
            return;
        }
        if let Some((restart, former)) = self.state(server).unconfirmed.take()
            && term < former.0
        {
            self.history.restarts[restart].lost = Some(former);
        }
        let member = self.member(server);
        member.term = term;
        member.term_event = at;
        member.terms.push(term);
    }

    fn state(&mut self, server: Server) -> &mut State {
        &mut self.states[server.index()]
    }

    fn member(&mut self, server: Server) -> &mut Member {
        &mut self.history.members[server.index()]
    }
}

/// Returns the sender of the message that this line receives or answers.
fn sender(event: &Event, context: &Context) -> Option<Server> {
    use Content::{Ack, Deny, Grant, Reject};
    match (event.kind, context.detail) {
        (EventKind::Received(message), _) => Some(message.peer),
        (EventKind::Sent(message), _) => {
            matches!(message.content, Grant { .. } | Deny { .. } | Ack { .. } | Reject { .. })
                .then_some(message.peer)
        }
        (_, Some(Detail::HigherTerm { from, .. })) => from,
        (_, Some(Detail::Refused { candidate, .. })) => candidate,
        (_, Some(Detail::PreVoteAnswer { to, .. })) => to,
        (_, Some(Detail::PreVoteAnswerReceived { from, .. })) => Some(from),
        _ => None,
    }
}
