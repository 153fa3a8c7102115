//! Diagnoses a run: who led when, what went wrong, and why. It keeps what the log shows separate
//! from what the log merely suggests.
//!
//! 1. `scan` collects a `history` of leaderships and elections in one pass.
//! 2. `periods` divides it into leader periods, one for each leadership.
//! 3. `availability` builds a timeline for each server and one for the cluster.
//! 4. `account` describes those in sentences, `causes` explains the failures, and `summary` derives
//!    the health and the headline. `lengths` words the durations for all of them.
//!
//! # Caveats
//!
//! - Only the order of each server's own lines is exact. Leaderships and replies are matched by
//!   term where the log has terms, and by time only where it has none.
//! - A missing line counts as evidence only if the run shows that such lines are printed.
//! - An election soon after a heartbeat is no evidence of a faulty timer. A handover looks the same
//!   in a log that does not print it.
//! - Any line may have gone unrecognised. So a sentence for "nothing found" speaks of what the
//!   reader recognised, and not of what the log contains or of what a server failed to do.
//!
//! # Terms
//!
//! The types in `history` define leaderships and campaigns, and [`Format`](crate::Format) defines
//! production logs and free text. A `usize` that denotes an event is its position in the log, and
//! `cx` is always the run's `RunContext`.

mod account;
mod availability;
mod causes;
mod history;
mod lengths;
mod periods;
mod run_context;
mod scan;
mod summary;
#[cfg(test)]
mod tests;
mod voters;

pub use availability::{ClusterState, Interval, Outage, ServerState, ServerTimeline};

use crate::{EventKind, Log, Report, Run, Server, UnexplainedError, errors};
use run_context::RunContext;
use serde::{Deserialize, Serialize};
use summary::Headline;

/// The diagnosis of one run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    pub health: Health,
    /// A few short sentences: the state at the end, and its main cause. For a production log, the
    /// time for which the cluster could not commit comes first.
    pub headline: String,
    /// The periods with and without a leader, in order and without overlap. Times for which the
    /// leader is unknown are left out.
    pub periods: Vec<Period>,
    /// A chronological description of the run. Long runs are summarised.
    pub account: Vec<Statement>,
    /// The causes, most important first. Empty if nothing went wrong, or if the log does not show
    /// why.
    pub causes: Vec<Cause>,
    /// The timeline of each server. A log without timestamps gives no intervals.
    pub servers: Vec<ServerTimeline>,
    /// The timeline of the cluster, without gaps from the run's first event to its last.
    pub cluster: Vec<Interval<ClusterState>>,
    /// The outages in order, without a new cluster's first election and a final shutdown.
    pub outages: Vec<Outage>,
    /// Whether the servers that the log shows end without a leader or commits. Unlike with
    /// [`Health::Stuck`], the others may be working.
    pub(crate) is_failing: bool,
}

/// The state in which a run ends, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Health {
    /// The log does not show the state.
    Unknown,
    /// The run had no failures and ends with a leader, and the log has no unexplained error.
    Steady,
    /// The run had failures but ends with a leader.
    Recovered,
    /// Leaders keep changing.
    Unstable,
    /// The cluster ends without a leader, or no longer commits entries.
    Stuck,
}

/// A time interval with one leader, or with none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    /// The leader and its term.
    pub leader: Option<(Server, u32)>,
    pub from_us: u64,
    pub until_us: u64,
    /// The line at which the period begins.
    pub line: u32,
}

/// A sentence about the run, with the events that support it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    pub text: String,
    /// A few positions in [`Log::events`](crate::Log::events), the main evidence first.
    pub events: Vec<usize>,
}

/// One cause of a run's failures, with its evidence and advice.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    pub kind: CauseKind,
    /// The facts that the log shows.
    pub shown: Vec<Statement>,
    /// A likely explanation that the log does not prove.
    pub suggests: Option<String>,
    /// Advice on what to investigate next.
    pub next_step: String,
}

/// The category of a [`Cause`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum CauseKind {
    Unanswered,
    VotesRefused,
    SplitVotes,
    TimeoutsDespiteHeartbeats,
    MajorityLost,
    DisruptiveServer,
    EmptyDisk,
    CommitStalled,
    /// A majority voted for a candidate that did not become leader.
    VotesUncounted,
    LeaderStopped,
    /// Messages to a server failed, or it seems to have lost contact with the others.
    Unreachable,
    PlannedTransfer,
    SlowServer,
    ClusterMismatch,
    NotAVoter,
    FatalError,
    /// A disk or quota is full, or a write failed.
    StorageFailure,
    MembershipChange,
    /// A follower went down.
    ServerDown,
    /// A server kept running without a leader while the others had one.
    CutOff,
    /// A server reports that a peer's clock differs from its own.
    ClockDifference,
    SnapshotFailed,
}

impl Health {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Steady => "steady",
            Self::Recovered => "recovered",
            Self::Unstable => "unstable",
            Self::Stuck => "stuck",
        }
    }
}

impl CauseKind {
    /// Returns the identifier used in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unanswered => "unanswered",
            Self::VotesRefused => "votes-refused",
            Self::SplitVotes => "split-votes",
            Self::TimeoutsDespiteHeartbeats => "timeouts-despite-heartbeats",
            Self::MajorityLost => "majority-lost",
            Self::DisruptiveServer => "disruptive-server",
            Self::EmptyDisk => "empty-disk",
            Self::CommitStalled => "commit-stalled",
            Self::VotesUncounted => "votes-uncounted",
            Self::LeaderStopped => "leader-stopped",
            Self::Unreachable => "unreachable",
            Self::PlannedTransfer => "planned-transfer",
            Self::SlowServer => "slow-server",
            Self::ClusterMismatch => "cluster-mismatch",
            Self::NotAVoter => "not-a-voter",
            Self::FatalError => "fatal-error",
            Self::StorageFailure => "storage-failure",
            Self::MembershipChange => "membership-change",
            Self::ServerDown => "server-down",
            Self::CutOff => "cut-off",
            Self::ClockDifference => "clock-difference",
            Self::SnapshotFailed => "snapshot-failed",
        }
    }
}

/// Diagnoses every run of a log, and returns the errors that this leaves unexplained.
pub(crate) fn of_runs(report: &Report) -> (Vec<Diagnosis>, Vec<UnexplainedError>) {
    let log = &report.log;
    let has_victories = log.events.iter().any(|event| matches!(event.kind, EventKind::Lead { .. }));
    let runs = log.runs();
    let (mut diagnoses, headlines): (Vec<_>, Vec<_>) =
        runs.iter().map(|run| diagnose(log, run, has_victories)).unzip();

    // An error without an event belongs to no run, so it casts doubt on each. A test has a verdict
    // of its own.
    let errors = errors::unexplained(log, &diagnoses);
    let error_count: usize = errors.kinds.iter().map(|error| error.count).sum();
    for ((diagnosis, headline), run) in diagnoses.iter_mut().zip(headlines).zip(runs) {
        let error_count = if run.test.is_none() { error_count } else { 0 };
        let text = run_context::capitalize_anonymous(headline.text(error_count));
        diagnosis.headline =
            Vec::from_iter(log.size_headline().into_iter().chain([text])).join(" ");
        if error_count > 0 && diagnosis.health == Health::Steady {
            diagnosis.health =
                if errors.are_overcome { Health::Recovered } else { Health::Unknown };
        }
    }
    (diagnoses, errors.kinds)
}

/// Returns a run's diagnosis, and apart from it the headline, which depends on the log's errors too.
fn diagnose(log: &Log, run: &Run, has_victories: bool) -> (Diagnosis, Headline) {
    // Collect the facts, and build the timelines from them.
    let history = scan::history(log, run);
    let leader_periods = periods::leader_periods(&history, run);
    let cx = RunContext::new(log, run, &history, &leader_periods, has_victories);

    // Explain the failures. The health and the headline follow from their causes.
    let losses = causes::losses(&cx);
    let causes = causes::explain(&cx, &losses);
    let mut periods = periods::periods(&cx);
    let (health, headline) = causes::course::summarize(&cx, &causes)
        .map(|(health, text)| (health, Headline::new(text)))
        .unwrap_or_else(|| summary::summarize(&cx, &losses, &causes));

    // In free text a win may have gone unrecognised, so claim no time without a leader.
    periods.retain(|period| period.leader.is_some() || !cx.is_free_text());
    let is_failing = health == Health::Stuck;
    let is_unproved = is_failing && !summary::proves_stuck(&cx, &causes);
    let listed = causes.into_iter().filter(|explanation| !explanation.is_symptom);
    let diagnosis = Diagnosis {
        health: if is_unproved { Health::Unknown } else { health },
        is_failing,
        headline: String::new(),
        periods,
        account: account::account(&cx),
        servers: availability::of_servers(&cx),
        cluster: availability::of_cluster(&cx),
        outages: cx.timelines.outages.clone(),
        causes: listed.map(|explanation| explanation.cause).collect(),
    };
    (diagnosis, headline)
}
