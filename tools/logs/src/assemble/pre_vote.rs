//! Tells a pre-vote of HashiCorp's Raft from an election.
//!
//! Both begin with `entering candidate state: term=N`. With pre-vote, the server stays in term
//! N - 1 until it prints `pre-vote successful`. A leadership transfer skips the pre-vote.

use crate::context::{Detail, Format};
use crate::event::{Content, EventKind, Message};
use crate::read::Records;
use crate::read::output::Cue;

/// Turns the candidacies among one server's events into pre-votes where the log shows that they
/// were. A round without evidence of its own counts as one if the cluster uses pre-vote.
pub(super) fn refine(lane: &[u32], records: &mut Records) {
    let round = |(offset, position): (usize, &u32)| {
        let (event, context) = records.at(*position);
        let EventKind::Timeout { term: term @ 1.. } = event.kind else { return None };
        (context.format == Format::HashiCorp && !shows_pre_vote(*position, records))
            .then(|| (*position as usize, term, is_pre_vote(&lane[offset..], term, records)))
    };
    // Each round is a candidacy's position, its term, and the evidence on whether it was a
    // pre-vote.
    let rounds: Vec<_> = lane.iter().enumerate().filter_map(round).collect();
    let uses_pre_vote = rounds.iter().any(|(.., evidence)| *evidence == Some(true))
        || !rounds.is_empty() && records.cues.values().any(|cue| *cue == Cue::PreVote);
    for (position, term, evidence) in rounds {
        if evidence.unwrap_or(uses_pre_vote) {
            records.events[position].kind = EventKind::Note;
            records.contexts[position].detail = Some(Detail::PreCandidate { term: term - 1 });
        }
    }
}

/// Whether the candidacy that begins `events` was a pre-vote, if the lines up to the next one tell.
fn is_pre_vote(events: &[u32], term: u32, records: &Records) -> Option<bool> {
    let began = records.at(events[0]).1.time;
    let mut is_candidate = true;
    for position in &events[1..] {
        let (event, context) = records.at(*position);

        // A server that repeats the term, or is still in the one before, had not entered it. One
        // that asks for votes, wins or campaigns in another term had.
        match event.kind {
            _ if is_candidate && shows_pre_vote(*position, records) => return Some(true),
            // A line with the same time is a copy.
            EventKind::Timeout { term: next } if next == term => {
                return (began.is_none() || began != context.time).then_some(true);
            }
            EventKind::Timeout { .. }
            | EventKind::Lead { .. }
            | EventKind::Sent(Message { content: Content::Vote { .. }, .. }) => {
                return is_candidate.then_some(false);
            }
            EventKind::Start { last: Some(_), .. } => return None,
            EventKind::Start { .. } | EventKind::Follow { .. } => is_candidate = false,
            _ if context.detail == Some(Detail::Term(term - 1)) => return Some(true),
            _ => {}
        }
    }
    None
}

/// Whether the line is one that a server prints only with pre-vote.
fn shows_pre_vote(position: u32, records: &Records) -> bool {
    let (event, context) = records.at(position);
    matches!(context.detail, Some(Detail::PreVoteRequest { .. }))
        || records.cues.get(&event.line) == Some(&Cue::PreVote)
}
