//! Says what happened in a run and why, keeping what the log shows apart from what it suggests.
//!
//! `scan` collects a `history` in one pass. `timeline` cuts it into eras, one for each leadership.
//! `account` tells them, `causes` explains them, and `summary` gives the health and the headline.
//!
//! # Caveats
//!
//! - Only each server's own order is exact. Leaderships and answers are matched by term wherever the
//!   log has terms, and by time only where it has none.
//! - A missing line is evidence only if the run shows that such lines are printed.

mod account;
mod case;
mod causes;
mod history;
mod scan;
mod summary;
#[cfg(test)]
mod tests;
mod timeline;

use crate::{EventKind, Log, Report, Run, Server};
use case::Case;
use serde::{Deserialize, Serialize};

/// The account of one run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Diagnosis {
    pub health: Health,
    /// One or two short sentences: how it ended, and the main cause.
    pub headline: String,
    /// Who led when and when nobody did, in order and without overlap. Unknown times are left out.
    pub periods: Vec<Period>,
    /// What happened, in order. Long runs are summarised.
    pub account: Vec<Statement>,
    /// The most important first. Empty if there was no trouble, or if the log does not tell why.
    pub causes: Vec<Cause>,
}

/// How a run ends, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Health {
    /// The log does not tell.
    Unknown,
    /// It ends with a leader, and had no trouble.
    Steady,
    /// It had trouble, and ends with a leader.
    Recovered,
    /// Leaders keep changing.
    Unstable,
    /// It ends without a leader, or commits nothing any more.
    Stuck,
}

/// A time with one leader, or with none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Period {
    /// The leader and its term.
    pub leader: Option<(Server, u32)>,
    pub from_us: u64,
    pub until_us: u64,
    /// The line at which it begins.
    pub line: u32,
}

/// Something that the log shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Statement {
    pub text: String,
    /// Positions in [`Log::events`](crate::Log::events) that show it: a few, the main one first.
    pub events: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Cause {
    pub kind: CauseKind,
    /// What the log shows.
    pub shown: Vec<Statement>,
    /// What that suggests, but does not prove.
    pub suggests: Option<String>,
    /// What to look at next.
    pub next_step: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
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
    /// Messages to a server failed, or it stopped answering its leader.
    Unreachable,
    PlannedTransfer,
    SlowServer,
    ClusterMismatch,
    NotAVoter,
}

impl Health {
    /// Its name for programs.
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
    /// Its name for programs.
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
        }
    }
}

pub(crate) fn of_runs(report: &Report) -> Vec<Diagnosis> {
    let log = &report.log;
    let has_victories = log.events.iter().any(|event| matches!(event.what, EventKind::Lead { .. }));
    log.run_details().iter().map(|run| diagnose(log, run, has_victories)).collect()
}

fn diagnose(log: &Log, run: &Run, has_victories: bool) -> Diagnosis {
    let history = scan::history(log, run);
    let eras = timeline::eras(&history, run);
    let case = Case::new(log, run, &history, &eras, has_victories);
    let downfalls = causes::downfalls(&case);
    let causes = causes::explain(&case, &downfalls);
    let (health, headline) = summary::summarize(&case, &downfalls, &causes);
    let mut periods = timeline::periods(log, run, &eras);
    periods.retain(|period| period.leader.is_some() || !case.may_miss_victories);
    Diagnosis {
        health,
        headline: case::sentence(headline),
        periods,
        account: account::account(&case),
        causes: causes.into_iter().filter(|it| !it.is_symptom).map(|it| it.cause).collect(),
    }
}
