//! Infers the terms of free-text events whose lines omit the term, or print it before it changes.
//!
//! A *candidacy* is a server's start of an election (`EventKind::Timeout`). A term of 0 is unknown.
//!
//! An inferred term is marked as a *guess*, so that it cannot prove a violation. A candidacy with
//! `Detail::Term(0)` printed term 0, and the parser has already raised it to 1.

use super::{Lines, demote, is_prose, prose};
use crate::context::Detail;
use crate::event::{Content, Event, EventKind, Message, Server};
use crate::read::names::MAX_SERVERS;

/// Runs all term inferences, in order.
pub(super) fn complete(lines: &mut Lines) {
    use_timeouts(lines);
    raise_old_terms(lines);
    merge_candidacies(lines);
    complete_victories(lines);
    complete_messages(lines);
}

/// Returns the candidate or leader whose term an event carries, and that term.
fn campaign(event: &Event) -> Option<(Server, u32)> {
    use Content::{Append, Grant, Vote};
    let server = match event.kind {
        EventKind::Lead { .. } => event.server,
        EventKind::Sent(Message { content: Vote { .. } | Append { .. }, .. }) => event.server,
        EventKind::Received(Message { content: Grant { .. }, .. }) => event.server,
        EventKind::Sent(Message { peer, content: Grant { .. }, .. }) => peer,
        EventKind::Received(Message { peer, content: Vote { .. } | Append { .. }, .. }) => peer,
        _ => return None,
    };
    Some((server, event.kind.term()))
}

/// Treats an election timeout as the start of an election, if no line announces elections.
fn use_timeouts(lines: &mut Lines) {
    let has_candidacies =
        lines.iter().any(|(event, _)| matches!(event.kind, EventKind::Timeout { .. }));
    let mut is_leading = [false; MAX_SERVERS];
    for (event, context) in prose(lines) {
        let is_leading = &mut is_leading[event.server.index()];
        match (event.kind, context.detail) {
            (EventKind::Lead { .. }, _) => *is_leading = true,
            (EventKind::Follow { .. } | EventKind::Timeout { .. }, _) => *is_leading = false,
            // A leader's timer expires too, and is ignored.
            (_, Some(Detail::LostLeader { .. })) if *is_leading => context.detail = None,
            (_, Some(Detail::LostLeader { .. })) if !has_candidacies => {
                event.kind = EventKind::Timeout { term: 0 };
                context.detail = None;
            }
            _ => {}
        }
    }
}

/// Corrects the terms of candidacies. `starts election, term 4` may be printed before or after the
/// term is incremented; the following lines show which.
fn raise_old_terms(lines: &mut Lines) {
    // Count how often the candidate's next line has the printed term (`new`), or the one after it
    // (`old`).
    let (mut old, mut new) = (0_usize, 0_usize);
    let mut printed = [None; MAX_SERVERS];
    for (event, context) in prose(lines) {
        let shown = match event.kind {
            EventKind::Timeout { .. } if context.detail == Some(Detail::Term(0)) => {
                old += 1;
                continue;
            }
            EventKind::Timeout { term } if context.is_guess => {
                printed[event.server.index()] = Some(term).filter(|term| *term > 0);
                continue;
            }
            EventKind::Timeout { term } => Some((event.server, term)),
            _ => campaign(event).filter(|(server, _)| *server == event.server),
        };
        if let Some((server, term @ 1..)) = shown
            && let Some(printed) = printed[server.index()].take()
        {
            new += usize::from(term == printed);
            old += usize::from(term - 1 == printed);
        }
    }

    // Raise the printed terms if the program mostly prints the old one. No server is a candidate in
    // a term in which it has already followed or led.
    let mut settled = [0; MAX_SERVERS];
    for (event, context) in prose(lines) {
        let settled = &mut settled[event.server.index()];
        match &mut event.kind {
            EventKind::Timeout { .. } if context.detail == Some(Detail::Term(0)) => {}
            EventKind::Timeout { term: term @ 1.. } if context.is_guess => {
                // The term remains a guess unless the later lines confirmed the printed terms and
                // never contradicted them.
                let is_old = old > new || *term == *settled && (old > 0 || new == 0);
                *term = term.saturating_add(is_old.into());
                context.is_guess = old > 0 || new == 0;
            }
            EventKind::Follow { term }
            | EventKind::Lead { term }
            | EventKind::Sent(Message { content: Content::Grant { term }, .. })
            | EventKind::Received(Message { content: Content::Append { term, .. }, .. }) => {
                *settled = *term;
            }
            _ => {}
        }
    }
}

/// Merges several announcements of one election into one event, with the term that any of them
/// gives.
fn merge_candidacies(lines: &mut Lines) {
    // `latest` holds each server's open candidacy, which ends when it wins, follows or restarts.
    let mut latest: [Option<usize>; MAX_SERVERS] = [None; MAX_SERVERS];
    for offset in 0..lines.len() {
        let event = *lines[offset].0;
        let (server, term) = match event.kind {
            _ if !is_prose(lines[offset].1) => continue,
            EventKind::Timeout { term } => (event.server, term),
            EventKind::Follow { .. } | EventKind::Start { .. } => {
                latest[event.server.index()] = None;
                continue;
            }
            _ => match campaign(&event) {
                Some(shown) => shown,
                None => continue,
            },
        };
        let is_candidacy = matches!(event.kind, EventKind::Timeout { .. });
        let latest = &mut latest[server.index()];

        // Of two announcements, keep the one with a term, or else the first. A message can supply a
        // missing term too.
        match latest.map(|earlier| (earlier, lines[earlier].0.kind.term())) {
            Some((earlier, 0)) if term > 0 && is_candidacy => {
                lines[earlier].0.kind = EventKind::Note
            }
            Some((earlier, 0)) if term > 0 => {
                lines[earlier].0.kind = EventKind::Timeout { term };
                lines[earlier].1.is_guess = true;
            }
            Some((_, known)) if is_candidacy && term > 0 && known == term => {
                let (event, context) = &mut lines[offset];
                demote(event, context);
                continue;
            }
            _ => {}
        }
        match event.kind {
            EventKind::Timeout { .. } => *latest = Some(offset),
            EventKind::Lead { .. } => *latest = None,
            _ => {}
        }
    }
}

/// Gives a win without a term the server's last term, or the first term in which it sends entries.
fn complete_victories(lines: &mut Lines) {
    let mut terms = [0; MAX_SERVERS];

    // `open` holds each server's win whose term a later line may still correct.
    let mut open: [Option<usize>; MAX_SERVERS] = [None; MAX_SERVERS];
    for offset in 0..lines.len() {
        let (event, context) = (*lines[offset].0, *lines[offset].1);
        let (own, own_term) = (event.server.index(), context.own_term(&event));
        let (server, term) = match event.kind {
            EventKind::Lead { term: 0 } if is_prose(&context) => {
                open[own] = Some(offset);
                lines[offset].0.kind = EventKind::Lead { term: terms[own] };
                lines[offset].1.is_guess |= terms[own] > 0;
                continue;
            }
            EventKind::Follow { .. }
            | EventKind::Timeout { .. }
            | EventKind::Start { .. }
            | EventKind::Crash => {
                terms[own] = own_term;
                open[own] = None;
                continue;
            }
            _ => campaign(&event).unwrap_or((event.server, own_term)),
        };
        terms[own] = terms[own].max(own_term);
        let known = &mut terms[server.index()];
        *known = term.max(*known);

        // The first later line with a term settles that win.
        let Some(victory) = open[server.index()].take_if(|_| term > 0) else { continue };
        let (lead, context) = &mut lines[victory];
        if lead.kind.term() == 0 || campaign(&event).is_some() && term > lead.kind.term() {
            lead.kind = EventKind::Lead { term };
            context.is_guess = true;
        }
    }
}

/// Gives a message without a term the term of the candidate or leader involved.
fn complete_messages(lines: &mut Lines) {
    let mut terms = [0; MAX_SERVERS];
    for (event, context) in prose(lines) {
        let (own, is_sent) = (event.server, matches!(event.kind, EventKind::Sent(_)));
        let message = match &mut event.kind {
            EventKind::Timeout { term } | EventKind::Lead { term } => {
                terms[own.index()] = *term;
                continue;
            }
            EventKind::Sent(message) | EventKind::Received(message) => message,
            _ => continue,
        };
        let (term, is_from_campaigner) = match &mut message.content {
            Content::Vote { term, .. } | Content::Append { term, .. } => (term, true),
            Content::Grant { term } | Content::Deny { term } => (term, false),
            _ => continue,
        };
        if *term == 0 {
            // The server itself is the candidate or leader if it sends a request or receives a
            // reply.
            let campaigner = if is_sent == is_from_campaigner { own } else { message.peer };
            *term = terms[campaigner.index()];
            context.is_guess = true;
        }
    }
}
