//! What clients ask and are answered.

use raftbank::bank::{Operation, RequestId, Verdict};
use raftbank::base::ServerId;
use raftbank::client::Event;
use raftbank::trace::EventKind;
use serde::Serialize;

#[derive(Serialize)]
pub struct Client {
    /// `submitted`, `resent`, `busy`, `answered` or `ignored`.
    event: &'static str,
    request: RequestId,
    /// Whom it was sent to, or who answered.
    server: ServerId,
    /// What is asked, when it is asked for the first time.
    #[serde(skip_serializing_if = "Option::is_none")]
    operation: Option<Operation>,
    /// The final answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    verdict: Option<Verdict>,
}

/// What happened to a client, if an event is about that.
pub fn of_event(what: &EventKind) -> Option<Client> {
    let EventKind::Client(_, event) = what else { return None };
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
