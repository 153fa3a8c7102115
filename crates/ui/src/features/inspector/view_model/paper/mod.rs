//! Builds the inspector's *In the paper* section for a server or a message.
//!
//! The section shows them under the Raft paper's names. A [`Delivery`] is what the trace, or a
//! forecast, says about one message. Its `envelope` is the message with its sender and receiver.

mod checks;
mod fields;
mod state;

pub(crate) use state::of_server;

use crate::features::inspector::paper::{InPaper, Receiver, Reply};
use crate::model::queries::messages::drop_reason;
use raftbank_bank::base::Endpoint;
use raftbank_bank::server::Fact;
use raftbank_sim::sim::World;
use raftbank_sim::trace::Envelope;
use raftbank_why::{Checked, Delivery, DeliveryOutcome, Handling, Response};

/// Builds the section for a message, and highlights the fields for which it is refused.
pub(crate) fn of_message(world: &World, delivery: &Delivery) -> InPaper {
    let mut paper = fields::of(&delivery.envelope);
    if let DeliveryOutcome::Handled(handling) = &delivery.outcome {
        let deciding = checks::deciding_fields(&handling.checked);
        let rows = paper.tables.iter_mut().flat_map(|table| &mut table.rows);
        rows.for_each(|row| row.decides = deciding.contains(&row.name));
    }
    InPaper { receiver: receiver(world, delivery), ..paper }
}

/// Describes what a message's receiver does with it: its checks and its reply.
fn receiver(world: &World, delivery: &Delivery) -> Option<Receiver> {
    let (to, is_forecast) = (delivery.envelope.to, delivery.is_forecast);
    let title = format!("What {to} {} with it", if is_forecast { "will do" } else { "does" });
    let only = |note: &str| {
        Some(Receiver { title: title.clone(), note: Some(note.to_owned()), ..Receiver::default() })
    };

    // A message that is not handled gets only a note on why not.
    let handling = match &delivery.outcome {
        DeliveryOutcome::Handled(handling) => handling,
        DeliveryOutcome::Lost(reason) if is_forecast => {
            let why = drop_reason(to, *reason);
            return only(&format!("Nothing. Unless something changes, it will be lost: {why}."));
        }
        DeliveryOutcome::Lost(_) => {
            return only("Nothing. It never arrived, so there is no check and no reply.");
        }
        DeliveryOutcome::Paused => {
            let note =
                format!("Nothing yet. {to} is paused, and reads no message until it resumes.");
            return only(&note);
        }
        _ => return only("Nothing yet. It has not arrived."),
    };
    let checks = checks::of(world.config().rules, &delivery.envelope, handling);
    let note = if checks.is_empty() { Some(without_checks(to, handling)?) } else { None };
    let forecast =
        is_forecast.then(|| "A forecast: this happens if nothing intervenes.".to_owned());
    let note = forecast.into_iter().chain(note).reduce(|one, other| format!("{one} {other}"));
    let reply =
        handling.response.as_ref().map(|response| reply(&delivery.envelope, response, is_forecast));
    Some(Receiver { title, note, checks, reply })
}

/// Describes the handling of a message for which no checks can be listed.
fn without_checks(to: Endpoint, handling: &Handling) -> Option<String> {
    let effect = handling.facts.iter().find_map(|fact| match fact {
        Fact::Queued(_) => Some("queues it for the next block".to_owned()),
        Fact::Relayed(_, leader) => Some(format!("passes it on to the leader, {leader}")),
        Fact::Held(_) => Some("keeps it until it knows a leader".to_owned()),
        Fact::Replied(reply) => Some(format!("answers {}", reply.id.client)),
        Fact::BecameCandidate(term) => Some(format!("starts an election in term {term}")),
        _ => None,
    });
    Some(match &handling.checked {
        Checked::Lying => {
            format!("{to} is made to lie, so its checks cannot be told from what it says.")
        }
        Checked::Unknown => {
            format!("Cannot tell: the events that are kept do not show what {to} decided.")
        }
        Checked::Ignored => format!(
            "{to} drops it. It lacks a valid signature, or contradicts what {to} knows for certain."
        ),
        Checked::StaleTerm(term) => {
            format!("{to} ignores it, because it has reached term {term}.")
        }
        Checked::Invalid(index, why) => format!("{to} refuses block {index}: {why}."),
        Checked::NotWaiting => format!("{to} ignores it, because its role has changed."),
        _ => format!("{to} {}.", effect?),
    })
}

/// Describes the receiver's reply, or says why there is none yet.
fn reply(request: &Envelope, response: &Response, is_forecast: bool) -> Reply {
    let to = request.to;
    let note = |note: String| Reply { note: Some(note), ..Reply::default() };
    let rows = |reply| fields::of(reply).tables.into_iter().flat_map(|table| table.rows).collect();
    match response {
        Response::Sent(reply) => {
            Reply { rows: rows(reply), note: None, message: Some(reply.message) }
        }
        Response::Due(reply) if is_forecast => Reply { rows: rows(reply), ..Reply::default() },
        Response::Due(reply) => Reply {
            rows: rows(reply),
            ..note(format!("It leaves once {to}'s disk has saved the state that it reports."))
        },
        Response::Pending => note(format!("None yet. Replies wait for {to}'s disk.")),
        Response::WentDown => note(format!("None: {to} goes down before a reply leaves.")),
        Response::Nothing => note(format!("None: {to} does not answer.")),
        _ => note("Cannot tell: the events that would show it are no longer kept.".to_owned()),
    }
}
