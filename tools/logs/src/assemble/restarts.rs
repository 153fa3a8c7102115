//! Tracks server restarts and terms, in order to:
//!
//! - give an election win without a term the term of the server's earlier lines,
//! - split a run where the whole cluster is replaced by a new one,
//! - ignore stragglers: lines from the killed servers of an earlier test.
//!
//! `part` lists event positions in timeline order.

use super::sections::Section;
use crate::context::{Context, Detail, Format, Servers};
use crate::event::{Content, Event, EventKind, Message, Position};
use crate::read::Records;
use crate::read::names::MAX_SERVERS;
use crate::read::time::SECOND_US;
use std::ops::Range;

/// If a win follows a candidacy within this time, no other election can lie between them.
const SHORTEST_ELECTION_US: u64 = SECOND_US / 2;

/// A server more than this many terms ahead of a new cluster belongs to an earlier test.
const TERM_MARGIN: u32 = 2;

/// Reasons, shown to the user, why a run may be more than one cluster.
const REBUILT: &str = "every server came back empty, so this may be a new cluster";
const RESTORED: &str = "a member was restored from a backup, which begins a new cluster";
const TERMS_RESTART: &str = "the terms begin again, so this may be another test";

/// Fills in the term of wins that lack one, and merges the lines of one start into a single event.
pub(super) fn normalize(part: &[u32], records: &mut Records) {
    let mut terms: [Option<Event>; MAX_SERVERS] = [None; MAX_SERVERS];
    let mut previous: [Option<usize>; MAX_SERVERS] = [None; MAX_SERVERS];
    for position in part.iter().map(|position| *position as usize) {
        let (event, context) = (&mut records.events[position], &mut records.contexts[position]);
        let own = event.server.index();
        let is_production = context.format.is_production();

        // `terms` holds the event that last showed each server's term. It is void after a gap, a
        // start or a crash.
        if context.follows_gap || matches!(event.kind, EventKind::Start { .. } | EventKind::Crash) {
            terms[own] = None;
        }

        // The win takes that term. This is a guess if another election could lie between them.
        if let (EventKind::Lead { term: 0 }, Some(source)) = (event.kind, terms[own]) {
            let is_near = event.at_us - source.at_us < SHORTEST_ELECTION_US;
            let is_certain = is_production && context.time.is_some() && is_near;
            context.is_guess |= !is_certain && !matches!(source.kind, EventKind::Lead { .. });
            event.kind = EventKind::Lead { term: source.kind.term() };
        }
        match (event.kind, context.own_term(event)) {
            (EventKind::Lead { .. }, 1..) if !context.is_guess => terms[own] = Some(*event),
            // The server has moved to a later, unknown term, or soon will.
            (EventKind::Follow { .. } | EventKind::Timeout { .. }, 0) => terms[own] = None,
            (_, 0) => {}
            (EventKind::Timeout { .. }, _) => terms[own] = Some(*event),
            (_, term) if !is_production => {
                terms[own] = Some(Event { kind: EventKind::Timeout { term }, ..*event })
            }
            _ => {}
        }
        if event.kind == EventKind::Note {
            continue;
        }
        // etcd's Raft prints its first role before its initial state.
        let (kind, format) = (event.kind, context.format);
        if let (EventKind::Start { term, .. }, Some(before)) =
            (kind, previous[own].replace(position))
            && is_production
            && format != Format::HashiCorp
            && matches!(records.events[before].kind, EventKind::Follow { term: same } | EventKind::Start { term: same, .. } if same == term)
        {
            records.events[before].kind = EventKind::Note;
        }
    }
}

/// Returns the term in which a new cluster starts. In etcd that is term 1, which holds only the
/// initial configuration; a cluster restored from a backup starts there again, with the same IDs.
fn first_term(context: &Context) -> u32 {
    u32::from(context.format == Format::Etcd)
}

/// Whether the event is a start without saved state. Only in students' formats is a term of 0
/// enough to show that.
fn starts_empty(event: &Event, context: &Context) -> bool {
    match event.kind {
        EventKind::Start { term: 1, last: Some(Position { term: 1, .. }) } => {
            first_term(context) == 1
        }
        EventKind::Start { term: 0, last: Some(last) } => last.index == 0,
        EventKind::Start { term: 0, last: None } => {
            matches!(context.format, Format::Own | Format::Pattern | Format::Prose)
        }
        _ => false,
    }
}

/// Splits the events wherever all servers restart with empty state. A range comes with a reason if
/// it could still hold more than one cluster.
pub(super) fn split(
    part: &[u32],
    records: &Records,
    section: &Section,
) -> Vec<(Range<usize>, Option<&'static str>)> {
    let at = |offset: usize| records.at(part[offset]);
    let is_empty_start = |offset: usize| starts_empty(at(offset).0, at(offset).1);

    // Index the events by server, and note whom each server mentions and when each is last
    // mentioned.
    let mut lanes = vec![Vec::new(); MAX_SERVERS];
    let mut last_named = [None; MAX_SERVERS];
    let mut contacts = [Servers::default(); MAX_SERVERS];
    for offset in 0..part.len() {
        let (event, context) = at(offset);
        let named = context.named(event);
        if !matches!(event.kind, EventKind::Note | EventKind::Crash) {
            lanes[event.server.index()].push(offset as u32);
            named.iter().for_each(|server| last_named[server.index()] = Some(offset));
        }
        contacts[event.server.index()].extend(named.iter());
    }
    // A production server whose first line comes after `offset` is no replacement if a server that
    // ran before then mentions it. Its clock may merely be ahead.
    let is_same_cluster = |start: usize, offset: usize| {
        let (Event { server, .. }, context) = at(start);
        let has_run =
            |lane: &Vec<u32>| lane.first().is_some_and(|first| (*first as usize) < offset);
        let mut peers = lanes.iter().zip(contacts);
        context.format.is_production()
            && !has_run(&lanes[server.index()])
            && peers.any(|(lane, contacts)| has_run(lane) && contacts.contains(*server))
    };

    // The cluster is replaced at `offset` if every server either starts empty next, or is never
    // mentioned again. After a crash, that may be an ordinary restart instead.
    let replaces_cluster = |offset: usize, has_crashes: bool| {
        let (mut starts, mut silent) = (0, 0);
        let members = lanes.iter().zip(last_named).filter(|(_, last_named)| last_named.is_some());
        for (lane, last_named) in members {
            match lane.get(lane.partition_point(|earlier| (*earlier as usize) < offset)) {
                Some(next) if is_same_cluster(*next as usize, offset) => return false,
                Some(next) if is_empty_start(*next as usize) => starts += 1,
                None if last_named < Some(offset) => silent += 1,
                _ => return false,
            }
        }
        let is_restart = has_crashes && (section.test.is_some() || silent > 0);
        // One empty start may be a single wiped server. It suffices only in a student's log in
        // which no server has fallen silent.
        !is_restart && (starts > 1 || silent == 0 && !at(offset).1.format.is_production())
    };

    // Split at each empty start that replaces a cluster which had reached a term.
    let mut pieces = Vec::new();
    let (mut start, mut signs) = (0, ReplacementSigns::default());
    for offset in 0..part.len() {
        let (event, context) = at(offset);
        if !section.is_one_cluster
            && is_empty_start(offset)
            && !signs.with_term.is_empty()
            && replaces_cluster(offset, signs.has_crashes)
        {
            pieces.push((start..offset, signs.ambiguity(section)));
            start = offset;
            signs = ReplacementSigns::default();
        }
        signs.observe(event, context, section);
    }
    pieces.push((start..part.len(), signs.ambiguity(section)));
    pieces
}

/// Evidence that the cluster was replaced at a point where the run could not be split.
#[derive(Default)]
struct ReplacementSigns {
    terms: [u32; MAX_SERVERS],
    /// The servers that have got beyond a new cluster's term.
    with_term: Servers,
    /// Those of them that later started empty.
    emptied: Servers,
    /// The servers whose term fell, in a student's free text.
    gone_back: Servers,
    has_crashes: bool,
    /// Whether an etcd member started as new after the cluster had got beyond its first term.
    has_restore: bool,
}

impl ReplacementSigns {
    fn observe(&mut self, event: &Event, context: &Context, section: &Section) {
        let server = event.server;
        self.has_crashes |= event.kind == EventKind::Crash;
        if starts_empty(event, context) && self.with_term.contains(server) {
            self.emptied.insert(server);
            if section.is_one_cluster {
                self.terms[server.index()] = 0;
            }
        }
        self.has_restore |=
            starts_empty(event, context) && event.kind.term() > 0 && !self.with_term.is_empty();
        let term = context.own_term(event);
        if term <= first_term(context) {
            return;
        }
        self.with_term.insert(server);
        let before = std::mem::replace(&mut self.terms[server.index()], term);
        let is_role = matches!(
            event.kind,
            EventKind::Timeout { .. } | EventKind::Lead { .. } | EventKind::Follow { .. }
        );
        if context.format == Format::Prose && is_role && term < before {
            self.gone_back.insert(server);
        }
    }

    fn ambiguity(&self, section: &Section) -> Option<&'static str> {
        if self.has_restore {
            return Some(RESTORED);
        }
        let is_one_test = section.is_one_cluster || section.test.is_some() && self.has_crashes;
        if !self.emptied.is_empty() && self.with_term.is_subset(self.emptied) && !is_one_test {
            return Some(REBUILT);
        }
        (!self.gone_back.is_empty()).then_some(TERMS_RESTART)
    }
}

/// A filter for lines from the servers of an earlier test. Test harnesses do not wait for the
/// servers that they kill, so those keep printing into the next test.
#[derive(Default)]
pub(super) struct Stragglers {
    /// For each server of an earlier test, its last term and the term that it led.
    terms: [u32; MAX_SERVERS],
    led: [u32; MAX_SERVERS],
    count: usize,
}

impl Stragglers {
    /// Marks as stragglers the events that fit an earlier test but not this run.
    pub(super) fn mark(&mut self, part: &[u32], records: &mut Records, section: &Section) {
        if !section.follows_test {
            (self.terms, self.led) = Default::default();
        }

        // Only a cluster that begins in a low term can be told from its predecessor.
        let events = part.iter().map(|position| records.at(*position));
        let terms = events.clone().map(|(event, context)| context.own_term(event));
        let is_fresh = terms.filter(|term| *term > 0).min().is_some_and(|term| term <= TERM_MARGIN);
        let (mut terms, mut led) = ([0; MAX_SERVERS], [0; MAX_SERVERS]);
        let (mut latest, mut has_election) = (0_u32, false);
        let has_leaders =
            events.map(|(event, _)| event.kind).any(|kind| matches!(kind, EventKind::Lead { .. }));
        for position in part.iter().map(|position| *position as usize) {
            let (event, context) = (&mut records.events[position], &mut records.contexts[position]);
            let (own, term) = (event.server.index(), context.own_term(event));
            let old_term = self.terms[own];
            let is_early = has_leaders && !has_election;

            // A straggler goes on leading its old term, has a term far ahead of the new cluster or
            // before the test's title, or replicates before any election.
            let is_straggler = old_term > 0
                && is_fresh
                && match event.kind {
                    EventKind::Start { .. } | EventKind::Crash => false,
                    EventKind::Sent(Message { content: Content::Append { .. }, .. })
                        if term == self.led[own] =>
                    {
                        led[own] != term
                    }
                    _ if term >= old_term && term > latest.saturating_add(TERM_MARGIN) => true,
                    _ if term > 0 && position < section.title_at => true,
                    EventKind::Store { .. }
                    | EventKind::Commit { .. }
                    | EventKind::Apply { .. }
                    | EventKind::Sent(Message { content: Content::Ack { .. }, .. }) => is_early,
                    _ => false,
                };
            if is_straggler {
                self.terms[own] = old_term.max(term);
                event.kind = EventKind::Note;
                context.detail = Some(Detail::Straggler);
                self.count += 1;
                continue;
            }

            // Every other event shows how far the new cluster has come.
            latest = latest.max(term);
            terms[own] = terms[own].max(term);
            if matches!(event.kind, EventKind::Lead { .. }) {
                led[own] = term;
                has_election = true;
            }
            if let EventKind::Sent(Message { content: Content::Append { .. }, .. }) = event.kind {
                led[own] = term;
            }
        }

        // This run's servers may straggle into the next.
        for own in (0..MAX_SERVERS).filter(|own| terms[*own] > 0) {
            self.terms[own] = terms[own];
            self.led[own] = led[own];
        }
    }

    pub(super) fn notice(&self) -> Option<String> {
        let lines = match self.count {
            0 => return None,
            1 => "1 event was left out, because it seems".to_owned(),
            count => format!("{count} events were left out, because they seem"),
        };
        Some(format!("{lines} to come from the killed servers of an earlier test."))
    }
}
