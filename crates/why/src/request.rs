//! Explains why a client's request is still pending, or how it was answered.
//!
//! For a pending request, [`request_location`] finds where it is. This module adds what surrounds
//! that: a server that cannot reach a majority, the failed attempts, and the client's next retry. A
//! request is a *transfer* of money, which enters a block, or a balance check, which is only read.

use super::commit_prospect::is_within_reach;
use super::context::ExplainContext;
use super::facts::RequestFact;
use super::request_history::RequestHistory;
use super::request_location::{self, Location};
use super::words::took;
use super::{Answer, Claim, Reason, Stage, committed, handover, leader, read, reused_number};
use raftbank_bank::bank::{Operation, Refusal, RequestId, Verdict};
use raftbank_bank::base::{Index, Rule, ServerId, Set};
use raftbank_bank::client::{self, RequestState, Status};
use raftbank_sim::trace::EventKind;

/// The maximum number of failed attempts that an answer lists.
const MAX_LISTED_FAILURES: usize = 3;

/// Explains what a request waits for, or how it was answered.
pub(crate) fn answer(context: &ExplainContext<'_>, id: RequestId) -> Answer {
    let Some(client) = context.world.client(id.client) else {
        return Answer::nothing(format!("There is no client {} in this bank.", id.client));
    };
    let requests = client.requests();
    let Some(state) = requests.iter().find(|state| state.request.id == id) else {
        return unknown(id, &requests);
    };
    let history = RequestHistory::of(context, id);
    let mut answer = match &state.status {
        Status::Done { verdict, at } => {
            let after = took(at.since(state.submitted_at));
            answered(&history, state, verdict, &after)
        }
        Status::Pending => {
            let location = match state.request.operation {
                Operation::Transfer { .. } => request_location::transfer(&history),
                Operation::Balance => request_location::balance(&history),
            };
            waits(&history, state, location)
        }
    };
    answer.reasons.extend(reused_number::describe(context, id));
    answer.path = history.legs(&state.request.operation);
    if history.submitted().is_none() {
        return answer.note_missing("The start of its path", context.trace);
    }
    answer
}

/// Returns the state of a request, if its client still remembers it.
pub(crate) fn state<'a>(context: &ExplainContext<'a>, id: RequestId) -> Option<&'a RequestState> {
    context.world.client(id.client)?.requests().into_iter().find(|state| state.request.id == id)
}

fn unknown(id: RequestId, requests: &[&RequestState]) -> Answer {
    let client = id.client;
    let headline = match (requests.first(), requests.last()) {
        (Some(first), Some(last)) => format!(
            "There is no record of {id}: {client}'s requests go from #{} to #{}.",
            first.request.id.seq, last.request.id.seq
        ),
        _ => format!("{client} has not asked for anything yet."),
    };
    Answer::nothing(headline)
}

/// Builds the answer for a pending request from its location.
fn waits(history: &RequestHistory<'_>, state: &RequestState, location: Location) -> Answer {
    let context = &history.context;
    let id = state.request.id;

    // A server without a majority matters more than the stage, so it gets the headline.
    let stuck = stuck(history, location.stage);
    let headline = match &stuck {
        &Some((server, _)) => {
            let has_it = location.stage != Stage::Nowhere;
            let is_paused = context.is_paused(server);
            context.describe(RequestFact::Stuck { id, server, has_it, is_paused }).text
        }
        None => format!("{id} waits: {}", location.text),
    };
    let stuck_at = stuck.as_ref().map(|(at, _)| *at);
    // The cause of being stuck comes first, and so do its remedies.
    let cause = stuck
        .map(|(_, cause)| cause)
        .filter(|cause| !contains_text(&location.reasons, &cause.text));
    // A failed transfer of leadership explains a wait too, unless the outcome is already decided.
    let handover = handover::failed(context).map(|(_, reason)| reason);
    let handover = handover.filter(|reason| {
        location.stage != Stage::Decided && !contains_text(&location.reasons, &reason.text)
    });
    let members = context.members();
    let remedies = stuck_at.map(|at| leader::remedies(context, &members, &Set::from([at])));

    // The client's side: when it retries, and whether a server has turned it away.
    let client = context.world.client(id.client);
    let resend = client.and_then(|client| client.resend_at(id.seq)).map(|at| {
        let left = took(at.since(context.now()));
        let tries = match state.attempts {
            1 => "once".to_owned(),
            2 => "twice".to_owned(),
            more => format!("{more} times"),
        };
        Reason::new(format!(
            "{} has sent it {tries}, and sends it again in {left} if no answer comes.",
            id.client
        ))
    });
    let busy = history
        .newest(None, |kind| matches!(kind, EventKind::Client(_, client::Event::Busy { .. })));
    let busy = busy.and_then(|heard| match heard.kind {
        EventKind::Client(_, client::Event::Busy { from: server, .. }) => {
            Some(context.describe(RequestFact::Busy { id, server, heard }))
        }
        _ => None,
    });
    Answer::new(headline, Claim::Waits { request: id, stage: location.stage, stuck_at })
        .because(cause)
        .because(location.reasons)
        .because(handover)
        .because(busy)
        .because(history.failed_attempts(MAX_LISTED_FAILURES))
        .because(resend)
        .with_remedies(remedies.into_iter().flatten())
        .with_remedies(location.remedies)
}

/// Returns the server that holds or last held the request and cannot reach a majority, with the
/// reason.
fn stuck(history: &RequestHistory<'_>, stage: Stage) -> Option<(ServerId, Reason)> {
    let context = &history.context;
    let holders = match stage {
        // A follower needs no majority of its own for a read, only a leader that has one.
        Stage::Reading(at) if read::reaches_able_leader(context, at) => Vec::new(),
        Stage::InLog(at, height) if is_within_reach(context, at, height) => Vec::new(),
        Stage::Held(at)
        | Stage::InLine(at)
        | Stage::Mining(at, _)
        | Stage::InLog(at, _)
        | Stage::Reading(at) => vec![at],
        Stage::Nowhere => history.newest_holders(),
        Stage::OnItsWay(_) | Stage::SentAway(_) | Stage::Decided => Vec::new(),
    };
    holders
        .into_iter()
        .find_map(|at| Some((at, leader::lacks_quorum(context, context.server(at)?)?)))
}

/// Whether a tree of reasons already contains this sentence.
fn contains_text(reasons: &[Reason], text: &str) -> bool {
    reasons.iter().any(|reason| reason.text == text || contains_text(&reason.because, text))
}

/// Builds the answer for a request whose client got its reply `after` this much time.
fn answered(
    history: &RequestHistory<'_>,
    state: &RequestState,
    verdict: &Verdict,
    after: &str,
) -> Answer {
    let context = &history.context;
    let id = state.request.id;
    let headline = format!("{id} was answered after {after}: {verdict}.");
    let answer = Answer::new(headline, Claim::Answered { request: id });

    // First comes what makes the verdict trustworthy. If that rule is switched off, nothing does.
    let reason = match verdict {
        Verdict::Committed { height } => committed_at(context, *height),
        Verdict::Refused { .. } if !context.is_on(Rule::ReceiptsInLog) => None,
        Verdict::Balance { .. } if !context.is_on(Rule::ReadConfirmation) => None,
        Verdict::Refused { height, refusal } => Some(refused_at(context, *height, *refusal)),
        Verdict::Balance { .. } => Some(Reason::new(
            "Before it was read, a majority confirmed the leader (Ongaro's dissertation, §6.4).",
        )),
        Verdict::Invalid { .. } => {
            Some(Reason::new("It could never be valid, so the first server refused it at once."))
        }
        Verdict::Stale { .. } => Some(reused_number::unknown_outcome(context, id)),
        Verdict::Busy => None,
    };

    // Then who sent the reply, and what delayed it: a relay, a slow disk or failed attempts.
    let by = history.accepted_reply().and_then(|sent| {
        let server = sent.kind.envelope()?.from;
        Some(context.describe(RequestFact::Answered { id, server, sent }))
    });
    let mut answer = answer.because(reason);
    if state.request.operation == Operation::Balance {
        answer = answer.because(read::relay(history)).because(read::slow_syncs(history));
    }
    answer.because(by).because(history.failed_attempts(MAX_LISTED_FAILURES))
}

/// Explains why the committed block at an index refuses a transfer.
pub(crate) fn refused_at(context: &ExplainContext<'_>, height: Index, refusal: Refusal) -> Reason {
    Reason::new(format!(
        "At its position in block {height}, the account had {refusal}, so no money moved."
    ))
    .because(committed_at(context, height))
}

/// Explains how the block at an index was committed.
pub(crate) fn committed_at(context: &ExplainContext<'_>, height: Index) -> Option<Reason> {
    let knows = context
        .up()
        .find(|server| server.raft().commit() >= height && server.block_at(height).is_some())?;
    let inner = committed::answer(context, knows.id(), knows.block_at(height)?);
    Some(inner.into_reason())
}
