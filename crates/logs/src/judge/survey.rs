//! What the judges need to know of a whole run before they begin.

use crate::context::{Context, Detail, Servers};
use crate::event::{Content, Event, EventKind, Message, Position, Server};
use crate::read::names::MAX_SERVERS;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default)]
pub(super) struct Survey {
    /// The positions of the events in the order in which they are judged.
    pub order: Vec<u32>,
    /// For each event, the next term that its server mentions.
    pub next_terms: Vec<NextTerm>,
    pub latest_term: u32,
    /// Where a candidate's log ended when it asked for votes, and the line that says so.
    pub asked: BTreeMap<(u32, Server), (Position, u32)>,
    /// Who voted for each candidate in each term, apart from itself.
    pub voters: BTreeMap<(Server, u32), Servers>,
    /// The votes that their candidates say they received, by term, voter and candidate.
    pub received: BTreeSet<(u32, Server, Server)>,
    /// Whom each server names in its lines, with itself.
    pub contacts: [Servers; MAX_SERVERS],
    /// The lines whose reading is a guess.
    pub guesses: BTreeSet<u32>,
    /// Servers say so when they follow in a new term, so that one that does not still leads.
    pub prints_followers: bool,
    /// Servers print what they store even if they do not lead.
    pub followers_store: bool,
    /// Servers print the entries that they send or acknowledge.
    pub prints_replication: bool,
    /// There are signs that lines were dropped.
    pub has_holes: bool,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct NextTerm {
    /// 0 if there is none.
    pub term: u32,
    /// The server says that it enters the term, so it was not in it before.
    pub is_entered: bool,
}

impl Survey {
    pub fn of(events: &[Event], contexts: &[Context]) -> Self {
        let mut survey = Self::default();
        let mut terms = [0; MAX_SERVERS];
        let mut keys = Vec::with_capacity(events.len());
        let (mut led, mut stored) = (BTreeSet::new(), BTreeSet::new());
        let mut holes = Holes::default();
        for (event, context) in events.iter().zip(contexts) {
            let server = event.server;
            let term = &mut terms[server.place()];
            *term = context.own_term(event).max(*term);
            keys.push(*term);
            if context.is_guess {
                survey.guesses.insert(event.line);
            }
            survey.contacts[server.place()].extend(context.named(event).iter());
            holes.observe(event, context);
            match event.what {
                EventKind::Follow { term: 1.. } => survey.prints_followers = true,
                EventKind::Lead { term } => _ = led.insert((server, term)),
                EventKind::Store { term: term @ 1.., .. } => _ = stored.insert((server, term)),
                _ => {}
            }
            if let EventKind::Received(Message { peer, content: Content::Grant { term }, .. }) =
                event.what
            {
                survey.received.insert((term, peer, server));
            }
            match event.what {
                EventKind::Sent(message) => {
                    survey.message(server, message.peer, message, event.line)
                }
                EventKind::Received(message) => {
                    survey.message(message.peer, server, message, event.line)
                }
                _ => {}
            }
        }
        survey.latest_term = terms.into_iter().max().unwrap_or_default();
        survey.followers_store = !led.is_empty() && !stored.is_subset(&led);
        survey.has_holes = holes.found(survey.followers_store);
        // Terms order the servers' events without any clock. The sort is stable, and keys only rise
        // for each server, so its own order stays.
        survey.order = (0..events.len() as u32).collect();
        survey.order.sort_by_key(|position| keys[*position as usize]);
        survey.next_terms = next_terms(events, contexts);
        survey
    }

    fn message(&mut self, from: Server, to: Server, message: Message, line: u32) {
        match message.content {
            Content::Append { .. } | Content::Ack { .. } => self.prints_replication = true,
            Content::Vote { term, last: Some(last) } => {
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

fn next_terms(events: &[Event], contexts: &[Context]) -> Vec<NextTerm> {
    let mut next = [NextTerm::default(); MAX_SERVERS];
    let mut all = vec![NextTerm::default(); events.len()];
    for (position, (event, context)) in events.iter().zip(contexts).enumerate().rev() {
        let next = &mut next[event.server.place()];
        all[position] = *next;
        match (event.what, context.own_term(event)) {
            // An entry's term may be older than its server's, and so may a vote that waited for the disk.
            (
                EventKind::Store { term, .. }
                | EventKind::Snapshot { term, .. }
                | EventKind::Sent(Message {
                    content: Content::Grant { term } | Content::Deny { term },
                    ..
                }),
                _,
            ) => {
                if (1..term).contains(&next.term) {
                    *next = NextTerm { term, is_entered: false };
                }
            }
            (_, 0) => {}
            (what, term) => {
                *next = NextTerm {
                    term,
                    is_entered: matches!(
                        what,
                        EventKind::Follow { .. } | EventKind::Timeout { .. }
                    ),
                };
            }
        }
    }
    all
}

/// Looks for what neither a correct nor a faulty Raft prints, unless lines are missing in between.
#[derive(Default)]
struct Holes {
    servers: [Progress; MAX_SERVERS],
    is_found: bool,
    /// A server used an entry that it never said it stored.
    has_unstored: bool,
    /// Who applied each index.
    applied: BTreeMap<u64, Servers>,
    /// Indexes that a server passed over when it applied.
    passed_over: Vec<(Server, u64)>,
}

#[derive(Clone, Copy, Default)]
struct Progress {
    stored: Option<u64>,
    /// The highest index that it acknowledged, sent or applied since it last stored or removed one.
    used: u64,
    applied: Option<u64>,
    is_down: bool,
}

impl Progress {
    fn has_unstored(&self) -> bool {
        self.stored.is_some_and(|last| self.used > last)
    }
}

impl Holes {
    fn observe(&mut self, event: &Event, context: &Context) {
        let server = event.server;
        let own = &mut self.servers[server.place()];
        if context.follows_gap {
            *own = Progress::default();
        }
        match event.what {
            EventKind::Start { last, .. } => {
                self.has_unstored |= own.has_unstored();
                *own = Progress { stored: last.map(|last| last.index), ..Progress::default() };
            }
            EventKind::Sent(Message {
                content: Content::Ack { index, .. } | Content::Append { index, .. },
                ..
            }) => {
                own.used = own.used.max(index);
            }
            EventKind::Lead { .. } => self.has_unstored |= own.has_unstored(),
            EventKind::Truncate { from } => {
                self.has_unstored |= own.has_unstored();
                (own.stored, own.used) =
                    (own.stored.map(|last| last.min(from.saturating_sub(1))), 0);
            }
            EventKind::Snapshot { .. } => (own.stored, own.applied) = (None, None),
            EventKind::Crash => own.is_down = context.detail != Some(Detail::Shutdown),
            EventKind::Timeout { .. } | EventKind::Follow { .. } => self.is_found |= own.is_down,
            EventKind::Store { index, .. } => {
                own.used = 0;
                self.is_found |= own.stored.replace(index).is_some_and(|last| index > last + 1);
            }
            EventKind::Apply { index, .. } => {
                own.used = own.used.max(index);
                self.applied.entry(index).or_default().insert(server);
                if own.applied.replace(index).is_some_and(|last| index > last + 1) {
                    self.passed_over.push((server, index - 1));
                }
            }
            _ => {}
        }
    }

    fn found(&self, followers_store: bool) -> bool {
        let has_unstored = self.has_unstored || self.servers.iter().any(Progress::has_unstored);
        // Nobody applies a no-op, and a server that applies out of order makes up for it.
        let is_missing = |(server, index): &(Server, u64)| {
            self.applied.get(index).is_some_and(|servers| !servers.contains(*server))
        };
        self.is_found || followers_store && has_unstored || self.passed_over.iter().any(is_missing)
    }
}
