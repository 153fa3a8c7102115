//! Finds the point in the trace at which a balance check timed out, which has no event of its own.
//!
//! A server drops a balance check if it cannot answer it in time. The deadline is on the server's
//! own clock, which may run faster or slower than the world's.

use super::visit::pending_read;
use crate::past;
use crate::request_history::RequestHistory;
use raftbank_bank::base::{Endpoint, ServerId, Span};
use raftbank_sim::sim::Action;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// Returns the id of the first event after the timeout of the read that began in `started`,
/// assuming that nothing else ended the read. That may be the id of the next event, which has not
/// happened yet. `None` if the read's time is not up.
pub(super) fn expiry(
    history: &RequestHistory<'_>,
    server: ServerId,
    started: &Event,
    timeout: Span,
) -> Option<EventId> {
    let context = &history.context;
    let local = past::clock(context, server);
    let deadline = local(started.at) + timeout;
    let mut is_paused = false;
    let mut resumed_at = None;
    for event in context.trace.after(started.id) {
        // A running server is woken at the deadline. A paused one notices it only when it resumes.
        let now = local(event.at);
        if now > deadline && !is_paused && resumed_at != Some(event.at) {
            return Some(event.id);
        }
        // A server handles an input first, and drops its overdue reads afterwards.
        if now >= deadline && is_input(event, server) {
            return Some(EventId(event.id.0 + 1));
        }
        let EventKind::Acted(action) = &event.kind else { continue };
        match **action {
            Action::Pause { server: who } if who == server => is_paused = true,
            Action::Resume { server: who } if who == server => {
                is_paused = false;
                resumed_at = Some(event.at);
            }
            _ => {}
        }
    }

    // No event has followed the deadline, so only the server's state can tell.
    let is_gone = context.server(server).and_then(|up| pending_read(up, history.id)).is_none();
    (is_gone && local(context.now()) >= deadline).then(|| EventId(context.trace.last_id().0 + 1))
}

/// Whether a server handles a message, a timer or a sync in this event.
fn is_input(event: &Event, server: ServerId) -> bool {
    match &event.kind {
        EventKind::Arrived(envelope) => envelope.to == Endpoint::Server(server),
        EventKind::Timer(whose) => *whose == Endpoint::Server(server),
        EventKind::Persisted(whose, _) => *whose == server,
        _ => false,
    }
}
