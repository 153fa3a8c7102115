//! Divides each server's events into lives, one for each time that it was started.

use crate::read::time::SECOND_US;
use crate::{Detail, EventKind, Log, Run};

/// The lines that a server prints while it loads its state come within this time of its start.
const LOADING_US: u64 = 2 * SECOND_US;

/// The events of a server from one start to the next.
#[derive(Clone, Default)]
pub(in crate::diagnosis) struct Life {
    /// Never empty.
    pub events: Vec<usize>,
    /// Whether the log shows the beginning of this life.
    pub is_new: bool,
    /// The event at which Raft had loaded its state, some time after the launch of the process.
    pub start: Option<usize>,
    /// The first event that announces the end.
    pub stop: Option<usize>,
    /// Whether the server has done more than start.
    has_run: bool,
}

impl Life {
    pub(crate) fn first(&self) -> usize {
        self.events[0]
    }

    pub(crate) fn last(&self) -> usize {
        self.events[self.events.len() - 1]
    }

    /// Returns the event from which Raft is known to run.
    pub(crate) fn running_from(&self) -> Option<usize> {
        self.start.or((!self.is_new || self.has_run).then(|| self.first()))
    }

    /// Whether the process was launched, and has done nothing yet.
    fn is_launching(&self) -> bool {
        self.start.is_none() && self.is_new && !self.has_run && self.stop.is_none()
    }

    /// Whether a line that [`announces_member`] would belong to this life.
    fn awaits_announcement(&self, log: &Log) -> bool {
        self.is_launching() && !self.is_announced(log)
    }

    /// Whether this life has a line that [`announces_member`], and so is a process of its own.
    pub(super) fn is_announced(&self, log: &Log) -> bool {
        self.events.iter().any(|at| announces_member(log, *at))
    }
}

/// Whether an etcd member names its cluster, which it does once in each start.
fn announces_member(log: &Log, at: usize) -> bool {
    matches!(log.contexts()[at].detail, Some(Detail::Cluster(_)))
}

/// Returns the lives of each server.
pub(super) fn split(log: &Log, run: &Run, server_count: usize) -> Vec<Vec<Life>> {
    let mut all = vec![Vec::<Life>::new(); server_count];
    for at in run.events.clone() {
        let (event, context) = (&log.events[at], &log.contexts()[at]);
        if context.detail == Some(Detail::Straggler) {
            continue;
        }
        let lives = &mut all[event.server.index()];
        let is_start = matches!(event.kind, EventKind::Start { .. });
        let is_launch = matches!(context.detail, Some(Detail::Launch | Detail::Boot));
        // An excerpt may have no other line of a start than etcd's `restarting member`.
        let is_lone_announcement = announces_member(log, at)
            && !lives.last().is_some_and(|life| life.awaits_announcement(log));
        let is_note = event.kind == EventKind::Note && !is_launch && !is_lone_announcement;
        let has_stopped = lives.last().is_some_and(|life| life.stop.is_some());
        // Skip notes that do not show Raft running. In a product's log, one without a detail may
        // come from another program, such as systemd. One after a stop may come from a Vault that
        // has shut down only its Raft.
        let is_foreign = context.detail.is_none() && context.format.is_production();
        if is_note && (is_foreign || has_stopped) {
            continue;
        }

        // A start begins a life, and takes with it the lines that were printed while loading. A
        // launch or a gap begins one too.
        let current = lives.last_mut();
        if is_start || is_lone_announcement {
            // A lone announcement takes nothing from a life that has a beginning of its own.
            let former = current.filter(|life| is_start || !life.is_new);
            let events = former.map_or_default(|life| take_loading(log, life, at));
            lives.pop_if(|life| life.events.is_empty());
            let start = is_start.then_some(at);
            lives.push(Life { events, is_new: true, start, ..Life::default() });
        } else if is_launch || context.follows_gap || current.is_none() {
            lives.push(Life { is_new: is_launch, ..Life::default() });
        }
        let Some(life) = lives.last_mut() else { continue };
        life.events.push(at);
        match event.kind {
            EventKind::Crash => life.stop = life.stop.or(Some(at)),
            EventKind::Note | EventKind::Start { .. } | EventKind::Follow { .. } => {
                life.has_run |= context.detail.is_some_and(|detail| detail.own_term() > 0);
            }
            _ => life.has_run = true,
        }
    }
    all
}

/// Removes and returns the events at the end of `life` that belong to the start at `start`.
fn take_loading(log: &Log, life: &mut Life, start: usize) -> Vec<usize> {
    // A process that was launched and has done nothing yet belongs to this start as a whole.
    if life.is_launching() {
        return std::mem::take(&mut life.events);
    }
    // A log may begin between the launch of a process and the start of its Raft. Those lines are no
    // life of their own.
    let is_setting = |at: usize| {
        matches!(
            log.contexts()[at].detail,
            Some(Detail::Members(_) | Detail::Cluster(_) | Detail::ElectionTimeout { .. })
        )
    };
    let is_idle = |at: &usize| is_setting(*at) || log.contexts()[*at].detail == Some(Detail::Alive);
    if life.start.is_none() && life.events.iter().all(is_idle) {
        life.events.clear();
    }

    // Otherwise take only the last lines, as far as they report the state that was loaded.
    let start = &log.events[start];
    let is_loading = |at: &&usize| {
        let (event, context) = (&log.events[**at], &log.contexts()[**at]);
        let is_state = match event.kind {
            EventKind::Follow { term } => term > 0 && term == start.kind.term(),
            EventKind::Start { .. } => true,
            _ => is_setting(**at),
        };
        let is_recent = start.at_us.saturating_sub(event.at_us) <= LOADING_US;
        is_state && is_recent && context.format.is_production()
    };
    let mut kept = life.events.len();
    for at in life.events.iter().rev().take_while(is_loading) {
        // A new etcd member announces its start twice.
        if life.start == Some(*at) {
            return std::mem::take(&mut life.events);
        }
        kept -= 1;
    }
    life.events.split_off(kept)
}
