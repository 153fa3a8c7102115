//! Decides which errors a log's diagnoses account for.

use super::line::{ErrorLine, Severity};
use super::milestones::Milestones;
use crate::context::Failure;
use crate::{CauseKind, Detail, Diagnosis, EventKind, Log, Run, Server, Servers};
use std::collections::{BTreeMap, BTreeSet};

/// What a Vault server prints until it has been unsealed, and the leader has let it join.
const JOIN_RETRIES: [&str; 2] =
    ["failed to get raft challenge", "failed to retry join raft cluster"];

/// The loggers of Raft's transport in etcd and in HashiCorp's products.
const TRANSPORTS: [&str; 2] = ["rafthttp: ", "raft-net"];

/// The errors of a transport whose connection has ended, or whose own server stops.
const ENDED_CONNECTIONS: [&str; 4] =
    ["broken pipe", "connection reset", "Raft RPC layer closed", "transport shutdown"];

/// A shorter name or ID may be any number in a message.
const NAME_BYTES_MIN: usize = 4;

/// What the report says about a log's errors.
pub(super) struct Explained<'a> {
    log: &'a Log,
    /// For each line, by its number, how far its events account for it.
    lines: Vec<Reading>,
    /// The kinds of error of which a cause quotes one line.
    quoted_kinds: BTreeSet<String>,
    /// The names and IDs of the servers that the report shows down, cut off or otherwise in trouble.
    blamed_names: BTreeSet<&'a str>,
    /// Whether a cause is a fault or a change that ends connections.
    expects_disconnects: bool,
    /// The lines at which a server's Raft starts.
    starts: Milestones,
}

/// What a line's events say about its error, if it has one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reading {
    /// The line has no event, or one that only shows that its server was running.
    Nothing,
    /// The line may report a failure, which the diagnosis may have left out.
    Failure,
    /// The report tells what the line means, or the tester's verdict has it.
    Told,
}

impl<'a> Explained<'a> {
    pub(super) fn new(log: &'a Log, diagnoses: &[Diagnosis]) -> Self {
        let mut explained = Self {
            log,
            lines: vec![Reading::Nothing; log.line_count() + 1],
            quoted_kinds: BTreeSet::new(),
            blamed_names: BTreeSet::new(),
            expects_disconnects: (diagnoses.iter().flat_map(|diagnosis| &diagnosis.causes))
                .any(|cause| ends_connections(cause.kind)),
            starts: Milestones::new(log, |event, _| matches!(event, EventKind::Start { .. })),
        };
        for (run, diagnosis) in log.runs().iter().zip(diagnoses) {
            let blamed = explained.add_diagnosis(run, diagnosis);
            explained.add_events(run, blamed);
        }
        for line in log.tests().iter().flat_map(|test| &test.lines) {
            explained.lines[*line as usize] = Reading::Told;
        }
        explained
    }

    /// Whether the line is explained, whatever it says.
    pub(super) fn has_line(&self, number: u32) -> bool {
        self.lines[number as usize] == Reading::Told
    }

    pub(super) fn has_error(&self, error: &ErrorLine) -> bool {
        // A format knows routine messages too, such as those of a server that closes its
        // connections. The failures that it knows are left to the diagnosis, unless they are grave.
        let is_failure = self.lines[error.number as usize] == Reading::Failure;
        let is_routine = error.has_rule && (!is_failure || error.severity > Severity::Error);
        is_routine
            || self.quoted_kinds.contains(&error.kind)
            || self.is_about_blamed_peer(error)
            || (self.expects_disconnects && is_ended_connection(error))
            || self.is_before_joining(error)
    }

    /// Notes what the causes quote. Returns the servers that they are about, and those that the
    /// account shows stopping or restarting.
    fn add_diagnosis(&mut self, run: &'a Run, diagnosis: &Diagnosis) -> Servers {
        let log = self.log;
        let steps =
            diagnosis.account.iter().filter_map(|step| Some(&log.events[*step.events.first()?]));
        let stops =
            steps.filter(|event| matches!(event.kind, EventKind::Crash | EventKind::Start { .. }));
        let mut blamed: Servers = stops.map(|event| event.server).collect();
        let statements = diagnosis.causes.iter().flat_map(|cause| &cause.shown);
        for &cited in statements.flat_map(|statement| &statement.events) {
            // A slow request accounts for no error.
            if matches!(log.contexts[cited].detail, Some(Detail::SlowApply | Detail::SlowRead)) {
                continue;
            }
            let event = &log.events[cited];
            blamed.extend(log.contexts[cited].named(event).iter());
            // A line that only shows its server running is not cited for what it says.
            if reading(log.contexts[cited].detail) == Reading::Nothing {
                continue;
            }
            // A line is quoted with the exception or the panic that follows it.
            let sequel = ErrorLine::at(log, event.line + 1).filter(|next| next.is_sequel);
            let quoted = ErrorLine::at(log, event.line).into_iter().chain(sequel);
            self.quoted_kinds.extend(quoted.map(|error| error.kind));
        }
        let names =
            blamed.iter().flat_map(|server| [log.name_in(run, server), log.id_in(run, server)]);
        self.blamed_names.extend(names.filter(|name| name.len() >= NAME_BYTES_MIN));
        blamed
    }

    fn add_events(&mut self, run: &Run, blamed: Servers) {
        // For each new member that has not been reached yet, the lines of the messages to it.
        let mut joining: BTreeMap<Server, Vec<u32>> = BTreeMap::new();
        for position in run.events.clone() {
            let (event, detail) = (&self.log.events[position], self.log.contexts[position].detail);
            let reading = match detail {
                // A message fails while its sender or its receiver is down or cut off.
                Some(Detail::Unreachable { peer })
                    if blamed.contains(peer) || blamed.contains(event.server) =>
                {
                    Reading::Told
                }
                _ => reading(detail),
            };
            let line = &mut self.lines[event.line as usize];
            *line = reading.max(*line);

            // A server is often added just before it listens.
            match detail {
                Some(Detail::MemberAdded { member }) => _ = joining.entry(member).or_default(),
                Some(Detail::Unreachable { peer }) => {
                    joining.entry(peer).and_modify(|lines| lines.push(event.line));
                }
                Some(Detail::Reachable { peer }) => {
                    for line in joining.remove(&peer).unwrap_or_default() {
                        self.lines[line as usize] = Reading::Told;
                    }
                }
                _ => {}
            }
        }
    }

    /// Whether this is only a warning that a server did not answer, and a cause is about that server.
    fn is_about_blamed_peer(&self, error: &ErrorLine) -> bool {
        let Some((failure, peer)) = &error.failed_request else { return false };
        error.severity == Severity::PassedOn
            && matches!(failure, Failure::Refused | Failure::Closed | Failure::Timeout)
            && self.blamed_names.iter().any(|name| peer.contains(name))
    }

    /// Whether this is an attempt to join a cluster, and a later one has worked.
    fn is_before_joining(&self, error: &ErrorLine) -> bool {
        JOIN_RETRIES.iter().any(|retry| error.text.contains(retry))
            && self.starts.follows(error.number)
    }
}

fn reading(detail: Option<Detail>) -> Reading {
    match detail {
        // The account of what happened has the changes of leader and of members.
        Some(Detail::HigherTerm { .. } | Detail::Removed) => Reading::Told,
        None | Some(Detail::Alive | Detail::Launch) => Reading::Nothing,
        Some(_) => Reading::Failure,
    }
}

fn ends_connections(cause: CauseKind) -> bool {
    use CauseKind::*;
    let is_of_network = matches!(cause, CutOff | Unreachable | Unanswered | MajorityLost);
    let is_stop = matches!(cause, LeaderStopped | ServerDown | PlannedTransfer | MembershipChange);
    is_of_network || is_stop
}

fn is_ended_connection(error: &ErrorLine) -> bool {
    let has_any = |signs: &[&str]| signs.iter().any(|sign| error.text.contains(sign));
    has_any(&TRANSPORTS) && has_any(&ENDED_CONNECTIONS)
}
