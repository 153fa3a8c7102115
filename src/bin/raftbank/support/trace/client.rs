//! The `client` field of a JSON trace line: requests and their answers.
//!
//! `raftbank run --trace` prints a line for each event. Only the events of clients have this field.

use raftbank::bank::{Operation, RequestId, Verdict};
use raftbank::base::ServerId;
use raftbank::client::Event;
use raftbank::trace::EventKind;
use serde::Serialize;

#[derive(Serialize)]
pub(super) struct Client {
    /// `submitted`, `resent`, `busy`, `answered` or `ignored`.
    event: &'static str,
    request: RequestId,
    /// The server that the request was sent to, or that answered.
    server: ServerId,
    /// The operation, on the first submission only.
    #[serde(skip_serializing_if = "Option::is_none")]
    operation: Option<Operation>,
    /// The final answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    verdict: Option<Verdict>,
}

/// Returns the client data of an event, if it is a client event.
pub(super) fn of_event(kind: &EventKind) -> Option<Client> {
    let EventKind::Client(_, event) = kind else { return None };
    let plain =
        |event, request, server| Client { event, request, server, operation: None, verdict: None };
    Some(match event {
        Event::Submitted { request, to } => {
            Client { operation: Some(request.operation), ..plain("submitted", request.id, *to) }
        }
        Event::Resent { id, to, .. } => plain("resent", *id, *to),
        Event::Busy { id, from, .. } => plain("busy", *id, *from),
        Event::Answered { id, from, verdict, .. } => {
            Client { verdict: Some(*verdict), ..plain("answered", *id, *from) }
        }
        Event::Ignored { id, from, .. } => plain("ignored", *id, *from),
    })
}
