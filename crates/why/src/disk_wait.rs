//! Finds the periods in which a server's output waited for its disk.
//!
//! A server persists its state before it acts on it. From a write of its term, vote, log or
//! snapshot until the sync of that write, a server sends no Raft message and answers no balance
//! check. The trace has no event for held output, but it shows the write and the sync. An *input*
//! is an event that a server reacts to, such as an arrival or a timer. In the trace, the cause of a
//! sync is the input that led to the last write that it covers.

use super::context::{ExplainContext, goes_down, input_of, reported};
use raftbank_bank::base::{Rule, ServerId};
use raftbank_bank::server::Fact;
use raftbank_sim::trace::{Event, EventId, EventKind};

/// A period throughout which a server held its output back.
#[derive(Clone, Copy)]
pub(crate) struct DiskWait<'a> {
    pub server: ServerId,
    pub from: &'a Event,
    /// The sync or the crash that ended it. `None` if it still lasts.
    pub until: Option<&'a Event>,
}

/// Returns the wait of the output that a server produced together with an event, if it had to wait.
pub(crate) fn starting_at<'a>(
    context: &ExplainContext<'a>,
    server: ServerId,
    from: &'a Event,
) -> Option<DiskWait<'a>> {
    // The input that led to the event may also have led to a write that is reported after it.
    let input = input_of(from);
    let at_once = context.trace.after(from.id).take_while(|event| event.at == from.at);
    let last = at_once.filter(|event| event.cause == Some(input)).map(|event| event.id).max();
    let writes = unsynced_writes(context, server, last.unwrap_or(from.id));

    // Output is released in order, so it waits for the newest write.
    let needed = input_of(writes.first()?);
    let until = context.trace.after(from.id).find(|event| {
        goes_down(&event.kind, server) || synced_up_to(event, server) >= Some(needed)
    });
    Some(DiskWait { server, from, until })
}

/// Returns the wait that ended with a message or a reply, if a sync released it.
pub(crate) fn ending_with<'a>(
    context: &ExplainContext<'a>,
    output: &Event,
) -> Option<DiskWait<'a>> {
    let sync = context.cause(output)?;
    let EventKind::Persisted(server, _) = sync.kind else { return None };
    let from = context.cause(sync)?;
    (!context.has_lied(server)).then_some(DiskWait { server, from, until: Some(sync) })
}

/// Returns the wait that a server is in now.
pub(crate) fn ongoing<'a>(context: &ExplainContext<'a>, server: ServerId) -> Option<DiskWait<'a>> {
    let from = unsynced_writes(context, server, context.trace.last_id()).pop()?;
    Some(DiskWait { server, from, until: None })
}

/// Lists the writes that a server was waiting for just after an event, newest first.
fn unsynced_writes<'a>(
    context: &ExplainContext<'a>,
    server: ServerId,
    at: EventId,
) -> Vec<&'a Event> {
    let mut writes = Vec::new();
    // A Byzantine server need not wait for its disk.
    if context.has_lied(server) {
        return writes;
    }
    let mut synced = None;
    for event in context.before(EventId(at.0 + 1)) {
        if goes_down(&event.kind, server) {
            break;
        }
        synced = synced.or_else(|| synced_up_to(event, server));
        if is_awaited_write(context, event, server) {
            // Writes are synced in order, so all earlier ones are durable too.
            if synced >= Some(input_of(event)) {
                break;
            }
            writes.push(event);
        }
    }
    writes
}

/// If an event is a sync of this server's disk, returns the last input whose writes it covers.
fn synced_up_to(event: &Event, server: ServerId) -> Option<EventId> {
    let is_sync = matches!(event.kind, EventKind::Persisted(whose, _) if whose == server);
    is_sync.then_some(event.cause.unwrap_or(event.id))
}

/// Whether a server reports a change that must be durable before it sends anything.
fn is_awaited_write(context: &ExplainContext<'_>, event: &Event, server: ServerId) -> bool {
    reported(event, server).is_some_and(|fact| match fact {
        Fact::EnteredTerm(_) | Fact::Voted(..) => true,
        Fact::Appended(_)
        | Fact::Truncated(_)
        | Fact::SnapshotTaken(_)
        | Fact::SnapshotInstalled { .. } => context.is_on(Rule::PersistentLog),
        _ => false,
    })
}
