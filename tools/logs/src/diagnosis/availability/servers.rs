//! Finds when a server was up and when it was down.
//!
//! *Down* needs a logged stop, a restart, or refused connections after the server's last line. A
//! proxy closes connections too, so a closed one only tells when such a downtime began.

use super::ranges::{Ranges, TimeRange};
use crate::diagnosis::history::Life;
use crate::diagnosis::run_context::RunContext;
use crate::{Detail, Format, Server};

/// The times at which a server is known to have been up or down.
pub(in crate::diagnosis) struct Presence {
    pub up: Ranges,
    pub down: Ranges,
    /// The times at which the server was down or still starting.
    pub absent: Ranges,
    pub downtimes: Vec<Downtime>,
}

/// One time that a server went down.
#[derive(Clone, Copy)]
pub(in crate::diagnosis) struct Downtime {
    /// The server's last event before it.
    pub last_sign: usize,
    /// The server's own announcement of the stop.
    pub stop: Option<usize>,
    /// The time for which the server was certainly down.
    pub known: Option<TimeRange>,
    /// The first event of the server's next life.
    pub restart: Option<usize>,
}

impl Presence {
    pub(super) fn of(cx: &RunContext, server: Server) -> Self {
        let lives = &cx.history.member(server).lives;

        // A downtime may follow each life, which is the server's events from one start to the next.
        let downtimes = lives.iter().enumerate().filter_map(|(number, life)| {
            let next = lives.get(number + 1);
            // Lines are missing before a life that does not begin with a start.
            if next.is_some_and(|next| !next.is_new) {
                return None;
            }
            let restart = next.map(Life::first);
            let known = known_down(cx, server, life, restart);
            let downtime = Downtime { last_sign: life.last(), stop: life.stop, known, restart };
            (known.is_some() || restart.is_some()).then_some(downtime)
        });
        let downtimes: Vec<_> = downtimes.collect();
        let down: Ranges = downtimes.iter().filter_map(|downtime| downtime.known).collect();
        // If only warnings are logged, no line would show a restart, so a life does not prove that
        // the server stayed up.
        let whole_lives = if cx.history.shows.roles { lives.as_slice() } else { &[] };
        let up =
            whole_lives.iter().filter_map(|life| Some(cx.range(life.running_from()?, life.last())));

        // From its launch until its Raft runs, a restarted server is no more use than one that is
        // down.
        let starting = lives.iter().skip(1).filter(|life| life.is_new);
        let starting = starting
            .filter_map(|life| Some(cx.range(life.first(), life.running_from().or(life.stop)?)));
        Self { up: up.collect(), absent: down.iter().chain(starting).collect(), down, downtimes }
    }

    /// Returns the first downtime that began at `event` or later.
    pub(crate) fn downtime_after(&self, event: usize) -> Option<&Downtime> {
        self.downtimes.get(self.downtimes.partition_point(|downtime| downtime.last_sign < event))
    }
}

/// Returns the time after `life` for which the server was certainly down. `restart` begins its next
/// life.
fn known_down(
    cx: &RunContext,
    server: Server,
    life: &Life,
    restart: Option<usize>,
) -> Option<TimeRange> {
    let member = cx.history.member(server);
    let (last, until) = (life.last(), restart.unwrap_or(cx.run.events.end));
    let seen = between(&member.sightings, last, until).last().copied();
    // A sighting just after the server's last line may be a message that was still in flight. A
    // later one comes from a life that the log lacks, and so does a new connection after a stop.
    let seen = seen.filter(|seen| {
        let has_reconnected =
            life.stop.is_some() && matches!(cx.detail(*seen), Some(Detail::Reachable { .. }));
        has_reconnected || cx.elapsed_us(last, *seen) > cx.timelines.timing.timeout_us
    });
    // etcd reports a lost peer once, and again when it is back. So the peer stayed down for as long
    // as the reporter's log goes on.
    let watched_until = |report: usize| {
        let reporter = cx.history.member(cx.log.events[report].server).life_at(report);
        if cx.history.format == Format::Etcd { reporter.map_or(report, Life::last) } else { report }
    };

    // Without an announced stop, the downtime begins when a peer reports a closed connection. It
    // needs a restart or a refused connection to confirm it.
    let Some(stop) = life.stop else {
        let reports = between(&member.closed_connections, seen.unwrap_or(last), until);
        let first = *reports.first()?;
        let refusal = member.last_refusal.filter(|refusal| *refusal >= first);
        return Some(cx.range(first, restart.or(refusal.map(watched_until))?));
    };
    // Without a restart, a student's server stays down to the end. The next life of a product's
    // server may be in a missing file, so it is down only as far as there is evidence.
    let report = between(&member.closed_connections, stop, until).last();
    let until = match restart {
        Some(restart) => restart,
        None if seen.is_some() => last,
        None if !cx.is_production() => cx.last_event(),
        None => report.map(|report| watched_until(*report)).max(member.last_event).unwrap_or(last),
    };
    Some(cx.range(last, until))
}

/// Returns those of the sorted `events` that lie strictly between two others.
fn between(events: &[usize], after: usize, before: usize) -> &[usize] {
    let later = &events[events.partition_point(|event| *event <= after)..];
    &later[..later.partition_point(|event| *event < before)]
}
