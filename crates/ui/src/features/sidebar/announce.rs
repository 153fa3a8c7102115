//! Screen-reader announcements of important events: answers to the user's requests, elections,
//! crashes, restarts and violations.

use super::claim::Claim;
use super::recovery::Restart;
use super::{news, payments, violation};
use crate::client::{self, RequestState};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::trace::{Event, EventId, EventKind, StopReason};
use raftbank_text::plural;

const ANNOUNCEMENTS_MAX: usize = 3;

/// Returns an announcement of the events after `last_seen`, or `None` if none of them is important.
pub fn since(simulation: &Simulation, last_seen: EventId) -> Option<String> {
    let requests = payments::watched(simulation.world());
    let mut announcements: Vec<String> =
        simulation.trace().after(last_seen).filter_map(|event| of(event, &requests)).collect();
    let fresh = simulation.checkers().violations().filter(|found| found.event > last_seen).count();
    if fresh > 0 {
        let found = violation::first(simulation).filter(|found| found.event > last_seen);
        let broken = plural(fresh, "An invariant is violated.", "Several invariants are violated.");
        announcements.push(match found {
            Some(found) => {
                format!("An invariant is violated. {}", violation::describe(simulation, found))
            }
            None => broken.to_owned(),
        });
    }
    let newest = &announcements[announcements.len().saturating_sub(ANNOUNCEMENTS_MAX)..];
    (!newest.is_empty()).then(|| newest.join(" "))
}

fn of(event: &Event, requests: &[&RequestState]) -> Option<String> {
    Some(match &event.what {
        EventKind::Server(id, Fact::BecameLeader(term)) => format!("{id} leads term {term}."),
        EventKind::Server(_, Fact::Recovered { .. }) if event.cause.is_some() => {
            Claim::Restarted(Restart::of(event)?).now()
        }
        EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => {
            let state = requests.iter().find(|state| state.request.id == *id)?;
            news::outcome(&state.request, *verdict)?.now()
        }
        EventKind::Crashed { server, .. } => format!("{server} has crashed."),
        EventKind::Stopped(server, why) => match why {
            StopReason::Planned => format!("{server} is shut down."),
            StopReason::DiskFull { .. } => {
                format!("{server} has stopped, because there is no room on disk.")
            }
            StopReason::Unreadable(_) => {
                format!("{server} has stopped, because the disk can’t be trusted.")
            }
        },
        _ => return None,
    })
}
