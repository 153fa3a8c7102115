//! The result of `raftbank test`, summed over its runs.
//!
//! Besides a failure, it records how much was tested, so that a pass can say what it is worth.

use raftbank::logs::Outcome;
use raftbank_tester::{Coverage, Failure, FaultKind, Plan, Property, Report};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::time::Duration;

const JOINED_LINES: &str = "A node wrote several messages into one line, which was split. Maelstrom \
    would refuse it: let one thread write at a time, with the line feed.";

#[derive(Default)]
pub(super) struct Summary {
    pub found: Option<Found>,
    /// The reason why there is no verdict, if no failure was found.
    pub doubt: Option<String>,
    pub notices: Vec<String>,
    pub is_lockstep: bool,
    pub election_timeout_ms: u64,
    /// The election timeout was neither given nor measured.
    pub is_timeout_assumed: bool,
    /// `None` for a replay.
    pub seeds: Option<Range<u64>>,
    /// The faults that were asked for.
    pub faults: Vec<FaultKind>,
    /// The faults that took effect, with the number of crashes or of affected messages.
    pub effects: BTreeMap<FaultKind, usize>,
    /// `None` if no leader was seen.
    pub leader_changes: Option<usize>,
    /// The invariants that had evidence, and those of them that had it in messages.
    pub checked: BTreeSet<Property>,
    pub inferred: BTreeSet<Property>,
    /// Runs in which only the clients' answers were checked.
    pub answers_only: Limit,
    /// Runs in which elections were checked from messages, but logs were not.
    pub elections_only: Limit,
    /// Runs with an unknown message that cannot have changed a log.
    pub unknown_messages: Limit,
    pub runs: usize,
    pub steps: u64,
    pub requests: usize,
    pub successes: usize,
    /// Time spent on the seeds, without calibrating and shrinking.
    pub elapsed: Duration,
}

/// The runs in which less was checked, and the first reason.
#[derive(Default)]
pub(super) struct Limit {
    pub runs: usize,
    pub reason: Option<String>,
}

/// A failure, with the plan that causes it.
pub(super) struct Found {
    pub failure: Failure,
    pub plan: Plan,
    pub seed: Option<u64>,
    /// The number of requests and faults in the plan before it was shrunk.
    pub items_before: usize,
    /// The plan gave the same output twice.
    pub repeats: bool,
}

impl Limit {
    fn add(&mut self, reason: &str) {
        self.runs += 1;
        self.reason.get_or_insert_with(|| reason.to_owned());
    }

    /// Returns the number of runs and the reason, if any run was limited.
    pub(super) fn get(&self) -> Option<(usize, &str)> {
        let reason = self.reason.as_deref()?;
        (self.runs > 0).then_some((self.runs, reason))
    }
}

impl Summary {
    pub(super) fn outcome(&self) -> Outcome {
        match (&self.found, &self.doubt) {
            (Some(_), _) => Outcome::Broken,
            (None, Some(_)) => Outcome::CannotTell,
            (None, None) => Outcome::Holds,
        }
    }

    /// Withholds the verdict if faults were asked for and none took effect.
    pub(super) fn require_effect(&mut self, is_single_node: bool) {
        let hint = match self.faults[..] {
            [] => return,
            _ if !self.effects.is_empty() => return,
            _ if is_single_node => "A single node has no links",
            [FaultKind::Duplicate] if self.leader_changes.is_none() => {
                "Only messages that are recognised as Raft's are duplicated"
            }
            _ => "No message between nodes met one; try more --seeds or a longer --time-limit",
        };
        self.doubt.get_or_insert_with(|| format!("no fault had an effect. {hint}"));
    }

    /// Adds the report of one run to the totals.
    pub(super) fn add(&mut self, plan: &Plan, report: &Report) {
        self.runs += 1;
        self.steps += report.steps;
        self.requests += report.requests;
        self.successes += report.successes;
        self.checked.extend(&report.checked);
        self.inferred.extend(&report.inferred);
        for (kind, number) in &report.effects {
            *self.effects.entry(*kind).or_default() += number;
        }
        if let Some(changes) = report.leader_changes {
            *self.leader_changes.get_or_insert(0) += changes;
        }
        // A run counts only under the limit that left the most unchecked.
        match (&report.coverage, &report.elections_only, &report.unknown_message) {
            (Coverage::AnswersOnly(reason), ..) => self.answers_only.add(reason),
            (_, Some(reason), _) => self.elections_only.add(reason),
            (.., Some(reason)) => self.unknown_messages.add(reason),
            _ => {}
        }
        if report.has_joined_lines && !self.notices.iter().any(|notice| notice == JOINED_LINES) {
            self.notices.push(JOINED_LINES.to_owned());
        }
        if let Some(doubt) = &report.doubt {
            self.doubt.get_or_insert_with(|| format!("in {}, {doubt}", plan.name()));
        }
    }
}
