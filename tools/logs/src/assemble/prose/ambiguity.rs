//! Looks for benign explanations of apparent invariant violations in free-text logs, such as
//! several tests in one file, or a printed number that is not really the term.

use super::{Lines, is_prose, prose};
use crate::context::{Context, Detail};
use crate::event::{Content, Event, EventKind, Message};
use crate::read::names::MAX_SERVERS;
use crate::read::time::SECOND_US;
use std::collections::{BTreeMap, BTreeSet};

/// Two winners of the same election are closer in time than this, even with whole-second
/// timestamps.
const ELECTION_US: u64 = 2 * SECOND_US;

/// The same bound in lines, for a log without timestamps.
const ELECTION_LINES: u32 = 300;

/// Reasons shown to the user with a suspicion.
const SEVERAL_TESTS: &str =
    "the log may hold several tests, without the tester's lines between them";
const CONSTANT: &str = "the printed term never changes, so it may be something else";

/// Discards a vote's term unless its candidate ran in it, because a voter may print its old term.
pub(super) fn check_votes(lines: &mut Lines) {
    let candidacy = |event: &Event| match event.kind {
        EventKind::Timeout { term }
        | EventKind::Lead { term }
        | EventKind::Sent(Message { content: Content::Vote { term, .. }, .. }) => {
            (term > 0).then_some((term, event.server))
        }
        _ => None,
    };
    let candidates: BTreeSet<_> = lines.iter().filter_map(|(event, _)| candidacy(event)).collect();
    if candidates.is_empty() {
        return;
    }
    for (event, _) in prose(lines) {
        if let EventKind::Sent(Message { peer, content: Content::Grant { term }, .. }) =
            &mut event.kind
            && !candidates.contains(&(*term, *peer))
        {
            *term = 0;
        }
    }
}

/// Returns the reason, if any, why these lines cannot prove a violation. `is_one_test` means that
/// test markers enclose them.
pub(super) fn reason(lines: &Lines, is_one_test: bool) -> Option<&'static str> {
    // Without test markers, a second cluster would explain two leaders of one term.
    let has_distant_rivals = has_distant_rivals(lines, is_one_test);
    if !is_one_test && (has_distant_rivals || looks_like_new_cluster(lines)) {
        return Some(SEVERAL_TESTS);
    }

    // A term that stays the same through several elections is probably another number.
    let terms = free_text(lines).map(|(event, context)| context.own_term(event));
    let terms: BTreeSet<_> = terms.filter(|term| *term > 0).collect();
    let starts_at_zero = free_text(lines)
        .any(|(event, context)| is_start(event) && context.detail == Some(Detail::Term(0)));
    let is_constant = terms.len() == 1 && !starts_at_zero;
    (is_constant && (has_distant_rivals || implies_several_terms(lines))).then_some(CONSTANT)
}

/// Like [`prose`], but only for reading.
fn free_text<'a>(lines: &'a Lines) -> impl Iterator<Item = (&'a Event, &'a Context)> {
    let lines = lines.iter().filter(|(_, context)| is_prose(context));
    lines.map(|(event, context)| (&**event, &**context))
}

fn is_start(event: &Event) -> bool {
    matches!(event.kind, EventKind::Start { .. })
}

/// Whether two servers won the same term too far apart to have been in one election. Unless the
/// lines are known to be one test, a commit between the two wins counts as far too.
fn has_distant_rivals(lines: &Lines, is_one_test: bool) -> bool {
    let mut firsts = BTreeMap::new();
    let mut last_commit = 0;
    for (event, context) in free_text(lines) {
        let term = match event.kind {
            EventKind::Lead { term: term @ 1.. } => term,
            EventKind::Commit { index: 1.., .. } | EventKind::Apply { .. } if !is_one_test => {
                last_commit = event.line;
                continue;
            }
            _ => continue,
        };
        let (first, first_time) = *firsts.entry(term).or_insert((event, context.time));
        let is_distant = match first_time.zip(context.time) {
            Some((first, second)) => first.us.abs_diff(second.us) >= ELECTION_US,
            None => first.line.abs_diff(event.line) > ELECTION_LINES,
        };
        if first.server != event.server && (is_distant || last_commit > first.line) {
            return true;
        }
    }
    false
}

/// Whether terms or applied indexes fall back as they would in a new cluster.
fn looks_like_new_cluster(lines: &Lines) -> bool {
    let (mut terms, mut applied) = ([0; MAX_SERVERS], [None; MAX_SERVERS]);
    let (mut latest_led, mut followed) = (0, [0; MAX_SERVERS]);
    free_text(lines).any(|(event, context)| {
        let (own, term) = (event.server.index(), context.own_term(event));

        // A new cluster shows in a term back at 0 or 1, a win in an earlier term, a candidacy in a
        // term already settled, or an index applied again.
        let is_stated = term > 0 || context.detail == Some(Detail::Term(0)) && !is_start(event);
        let is_back = is_stated && term <= 1 && term < terms[own];
        terms[own] = terms[own].max(term);
        is_back
            || match event.kind {
                EventKind::Lead { term: 1.. } => {
                    followed[own] = term;
                    term < std::mem::replace(&mut latest_led, term)
                }
                EventKind::Timeout { term: 1.. } => term <= followed[own],
                EventKind::Follow { term }
                | EventKind::Sent(Message { content: Content::Grant { term }, .. })
                | EventKind::Received(Message { content: Content::Append { term, .. }, .. }) => {
                    followed[own] = term;
                    false
                }
                EventKind::Apply { index, value: Some(_) }
                | EventKind::Commit { index, value: Some(_) } => {
                    applied[own].replace(index).is_some_and(|last| index <= last)
                }
                _ => false,
            }
    })
}

/// Whether the lines imply several terms: the leader keeps changing, or a server starts an election
/// after it has voted or followed.
fn implies_several_terms(lines: &Lines) -> bool {
    let mut has_followed = [false; MAX_SERVERS];
    let (mut leader, mut leaderships) = (None, 0);
    for (event, _) in free_text(lines) {
        let has_followed = &mut has_followed[event.server.index()];
        match event.kind {
            EventKind::Lead { .. } => {
                leaderships += usize::from(leader.replace(event.server) != Some(event.server));
            }
            EventKind::Timeout { .. } if *has_followed => return true,
            EventKind::Start { .. } => *has_followed = false,
            EventKind::Sent(Message { content: Content::Grant { .. }, .. })
            | EventKind::Received(Message { content: Content::Append { .. }, .. }) => {
                *has_followed = true;
            }
            _ => {}
        }
    }
    leaderships > 3
}
