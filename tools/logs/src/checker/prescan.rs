//! A first pass over a run that collects what the checkers need in advance: the order of checking,
//! the votes, the kinds of lines printed, and signs of missing lines.
//!
//! A term of 0 is unknown.

use crate::context::{Context, Detail, Servers};
use crate::event::{Content, Event, EventKind, Message, Position, Server};
use crate::read::names::MAX_SERVERS;
use std::collections::{BTreeMap, BTreeSet};

/// The facts about a whole run that are known before its first event is checked.
#[derive(Clone, Debug, Default)]
pub(super) struct Prescan {
    /// The positions of the events in the order in which they are checked.
    pub order: Vec<u32>,
    /// For each event, the next term that its server mentions.
    pub next_terms: Vec<NextTerm>,
    pub latest_term: u32,
    /// The end of each candidate's log when it asked for votes, and the line that shows it.
    pub asked: BTreeMap<(u32, Server), (Position, u32)>,
    /// The voters for each candidate and term, excluding the candidate.
    pub voters: BTreeMap<(Server, u32), Servers>,
    /// The votes that candidates reported receiving, as (term, voter, candidate).
    pub received: BTreeSet<(u32, Server, Server)>,
    /// For each server, the servers that its lines mention, including itself.
    pub contacts: [Servers; MAX_SERVERS],
    /// The lines whose interpretation is a guess.
    pub guesses: BTreeSet<u32>,
    /// Whether servers print when they become followers, so that a leader without such a line still
    /// leads.
    pub prints_followers: bool,
    /// Whether followers print the entries that they store.
    pub followers_store: bool,
    /// Whether servers print the entries that they send or acknowledge.
    pub prints_replication: bool,
    /// Whether there are signs that lines were dropped.
    pub has_missing_lines: bool,
    /// The servers whose applies leave out more than a no-op, so that a restart may be missing too.
    pub with_missing_applies: Servers,
}

/// The next term that a server mentions after some event.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct NextTerm {
    /// 0 if there is none.
    pub term: u32,
    /// Whether the line shows the server entering the term, so that it was not in it before.
    pub is_entered: bool,
    /// The entry that the server stores in its very next line.
    pub stored: Option<Position>,
}

impl Prescan {
    pub(super) fn of(events: &[Event], contexts: &[Context]) -> Self {
        let mut prescan = Self::default();
        let mut terms = [0; MAX_SERVERS];
        let mut keys = Vec::with_capacity(events.len());
        let (mut led, mut stored) = (BTreeSet::new(), BTreeSet::new());
        let mut gaps = GapDetector::default();
        for (event, context) in events.iter().zip(contexts) {
            let server = event.server;

            // An event's sort key is the highest term that its server has mentioned so far.
            let term = &mut terms[server.index()];
            *term = context.own_term(event).max(*term);
            keys.push(*term);
            if context.is_guess {
                prescan.guesses.insert(event.line);
            }
            prescan.contacts[server.index()].extend(context.named(event).iter());
            gaps.observe(event, context);
            match event.kind {
                EventKind::Follow { term: 1.. } => prescan.prints_followers = true,
                EventKind::Lead { term } => _ = led.insert((server, term)),
                EventKind::Store { term: term @ 1.., .. } => _ = stored.insert((server, term)),
                EventKind::Sent(Message { peer, content, .. }) => {
                    prescan.message(server, peer, content, event.line);
                }
                EventKind::Received(Message { peer, content, .. }) => {
                    prescan.message(peer, server, content, event.line);
                    if let Content::Grant { term } = content {
                        prescan.received.insert((term, peer, server));
                    }
                }
                _ => {}
            }
        }
        prescan.latest_term = terms.into_iter().max().unwrap_or_default();

        // An entry that its server stored without having led its term is a follower's.
        prescan.followers_store = !led.is_empty() && !stored.is_subset(&led);
        prescan.has_missing_lines = gaps.found(prescan.followers_store);
        prescan.with_missing_applies = gaps.with_missing_applies();
        // Terms order the servers' events without any clock. The sort is stable and each server's
        // keys only rise, so its own order is kept.
        prescan.order = (0..events.len() as u32).collect();
        prescan.order.sort_by_key(|position| keys[*position as usize]);
        prescan.next_terms = next_terms(events, contexts);
        prescan
    }

    fn message(&mut self, from: Server, to: Server, content: Content, line: u32) {
        match content {
            Content::Append { .. } | Content::Ack { .. } => self.prints_replication = true,
            Content::Vote { term, last: Some(last) } => {
                // Of several requests in one term, keep the most up-to-date log, which favours the
                // voter.
                let known = self.asked.entry((term, from)).or_insert((last, line));
                if last > known.0 {
                    *known = (last, line);
                }
            }
            Content::Grant { term } if from != to => {
                self.voters.entry((to, term)).or_default().insert(from)
            }
            _ => {}
        }
    }
}

/// Returns for each event the next term that its server mentions, by going through them backwards.
fn next_terms(events: &[Event], contexts: &[Context]) -> Vec<NextTerm> {
    let mut next = [NextTerm::default(); MAX_SERVERS];
    let mut all = vec![NextTerm::default(); events.len()];
    for (position, (event, context)) in events.iter().zip(contexts).enumerate().rev() {
        let next = &mut next[event.server.index()];
        all[position] = *next;
        let own_term = context.own_term(event);
        match event.kind {
            // An entry's term may be older than its server's, and so may a vote that waited for
            // the disk.
            EventKind::Store { term, .. }
            | EventKind::Snapshot { term, .. }
            | EventKind::Sent(Message {
                content: Content::Grant { term } | Content::Deny { term },
                ..
            }) => {
                // Such a term is only a lower bound, so it replaces the next one only if it is
                // higher.
                if (1..term).contains(&next.term) {
                    *next = NextTerm { term, is_entered: false, stored: None };
                }
            }
            _ if own_term == 0 => {}
            EventKind::Follow { .. } | EventKind::Timeout { .. } => {
                *next = NextTerm { term: own_term, is_entered: true, stored: None };
            }
            _ => *next = NextTerm { term: own_term, is_entered: false, stored: None },
        }
        next.stored = match event.kind {
            EventKind::Store { index, term, .. } => Some(Position { term, index }),
            _ => None,
        };
    }
    all
}

/// Detects missing lines, from sequences that neither a correct nor a faulty Raft would print.
#[derive(Default)]
struct GapDetector {
    servers: [Progress; MAX_SERVERS],
    is_found: bool,
    /// Whether a server used an entry that it never reported storing.
    has_unstored: bool,
    /// The servers that applied each index.
    applied: BTreeMap<u64, Servers>,
    /// Indexes that a server skipped when applying.
    skipped: Vec<(Server, u64)>,
}

/// One server's progress through its log, as [`GapDetector`] tracks it.
#[derive(Clone, Copy, Default)]
struct Progress {
    stored: Option<u64>,
    /// The entry that the server stored last, until it reports another change of its log.
    newest: Option<Position>,
    /// The highest index that the server acknowledged, sent or applied since its log last changed.
    used: u64,
    applied: Option<u64>,
    is_down: bool,
}

impl Progress {
    fn has_unstored(&self) -> bool {
        self.stored.is_some_and(|last| self.used > last)
    }
}

impl GapDetector {
    fn observe(&mut self, event: &Event, context: &Context) {
        let server = event.server;
        let own = &mut self.servers[server.index()];
        if context.follows_gap {
            *own = Progress::default();
        }
        // A last entry that differs from the stored one was written without a line. A vote request
        // that gives the current term for it is a common bug instead.
        let stated = match event.kind {
            EventKind::Start { last, .. } => last,
            EventKind::Sent(Message { content: Content::Vote { term, last }, .. }) => {
                last.filter(|last| last.term < term)
            }
            _ => None,
        };
        self.has_unstored |= stated.zip(own.newest).is_some_and(|(stated, newest)| {
            stated.index == newest.index && stated.term > newest.term && newest.term > 0
        });

        // The other signs of a gap are a skipped index, and a server that acts after its crash
        // without a start.
        match event.kind {
            EventKind::Start { last, .. } => {
                self.has_unstored |= own.has_unstored();
                *own = Progress { stored: last.map(|last| last.index), ..Progress::default() };
            }
            EventKind::Sent(Message {
                content: Content::Ack { index, .. } | Content::Append { index, .. },
                ..
            }) => own.used = own.used.max(index),
            EventKind::Lead { .. } => self.has_unstored |= own.has_unstored(),
            EventKind::Truncate { from } => {
                self.has_unstored |= own.has_unstored();
                own.stored = own.stored.map(|last| last.min(from.saturating_sub(1)));
                own.newest = None;
                own.used = 0;
            }
            EventKind::Snapshot { .. } => {
                own.stored = None;
                own.newest = None;
                own.applied = None;
            }
            EventKind::Crash => own.is_down = context.detail != Some(Detail::Shutdown),
            EventKind::Timeout { .. } | EventKind::Follow { .. } => self.is_found |= own.is_down,
            EventKind::Store { index, term, .. } => {
                own.newest = Some(Position { term, index });
                own.used = 0;
                self.is_found |= own.stored.replace(index).is_some_and(|last| index > last + 1);
            }
            EventKind::Apply { index, .. } => {
                own.used = own.used.max(index);
                self.applied.entry(index).or_default().insert(server);
                if own.applied.replace(index).is_some_and(|last| index > last + 1) {
                    self.skipped.push((server, index - 1));
                }
            }
            _ => {}
        }
    }

    /// Returns the servers that skipped two indexes in a row, and never applied them.
    fn with_missing_applies(&self) -> Servers {
        let lacks = |server, index| {
            self.applied.get(&index).is_none_or(|servers| !servers.contains(server))
        };
        let skips = self
            .skipped
            .iter()
            .filter(|(server, index)| lacks(*server, *index) && lacks(*server, index - 1));
        skips.map(|(server, _)| *server).collect()
    }

    fn found(&self, followers_store: bool) -> bool {
        let has_unstored = self.has_unstored || self.servers.iter().any(Progress::has_unstored);
        // A skipped index is no gap if nobody applies it (a no-op) or if the server applies it
        // later.
        let is_missing = |(server, index): &(Server, u64)| {
            self.applied.get(index).is_some_and(|servers| !servers.contains(*server))
        };
        self.is_found || followers_store && has_unstored || self.skipped.iter().any(is_missing)
    }
}
