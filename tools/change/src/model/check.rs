//! The properties of the paper's Figure 3 and the bank's promises, checked after every call of a
//! handler in the user's Raft script. The log's commands are payments, and each server applies them
//! to its own bank.
//!
//! Two entries count as the same if their commands are, except in Log Matching. A change that gives
//! an entry a new term is therefore judged by what becomes of its payment.
//!
//! Servers forget and overwrite, so a [`History`] keeps what the checks need of the past: who led
//! each term, and what was committed, applied and answered. It records the first [`Violation`] of a
//! property, and separately the first [`Loss`] of money that follows from it.

use super::server::Server;
use crate::script::{COMMIT_INDEX, Crash, Handler, LOG, LogEntry, Payment, ValueId, Values};
use serde::{Deserialize, Serialize};

/// Something that must hold in every run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Property {
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    /// A bank applies every committed payment once, in order.
    AppliedInOrder,
    /// A payment that was answered with "paid" is not lost.
    Durability,
    /// A majority with a working network gets a new payment done.
    Progress,
    /// No handler stops with an error.
    ScriptError,
}

/// The evidence that a property doesn't hold. Indexes are counted from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Violation {
    TwoLeaders { term: i32, first: u8, second: u8 },
    LeaderDeletes { leader: u8, index: usize },
    LogsDiffer { servers: [u8; 2], agree_at: usize, differ_at: usize },
    LeaderLacks { leader: u8, term: i32, index: usize, committed: Committed },
    AppliedDiffer { earlier: Applied, later: Applied },
    Skipped { server: u8, payment: Payment },
    AppliedTwice { server: u8, payment: Payment },
    LeaderLacksAnswered { leader: u8, term: i32, answer: Answer },
    Stalled(Stall),
    Crashed { server: u8, handler: Handler, crash: Crash },
}

/// The point at which a healed cluster is stuck.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stall {
    NoLeader,
    NotAnswered,
    NotApplied { server: u8 },
}

/// The evidence that money is wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    /// No log holds an answered payment.
    Erased(Payment),
    /// A bank has passed the index of an answered payment without applying it.
    Missed {
        server: u8,
        payment: Payment,
    },
    PaidTwice {
        server: u8,
        payment: Payment,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Committed {
    pub command: ValueId,
    pub by: u8,
    /// The term of that server at the time.
    pub term: i32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Applied {
    pub index: i32,
    pub command: ValueId,
    pub by: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    pub payment: Payment,
    pub by: u8,
    pub term: i32,
    /// Where that server had the payment, or would have appended it.
    pub index: i32,
}

/// What has happened in a run, as far as the checks need it.
#[derive(Clone, Default)]
pub(crate) struct History {
    /// Each term with its first leader.
    pub leaders: Vec<(i32, u8)>,
    /// The entry that was first committed at each index.
    pub committed: Vec<Committed>,
    pub applied: Vec<Applied>,
    pub answers: Vec<Answer>,
    /// The servers whose handlers have stopped with an error.
    pub crashes: Vec<u8>,
    /// The first violation. A run may go on after it, to see whether money is lost.
    pub violation: Option<Violation>,
    pub loss: Option<Loss>,
}

impl History {
    pub(crate) fn violate(&mut self, violation: Violation) {
        self.violation.get_or_insert(violation);
    }

    /// Checks the cluster after the variables of the server `changed` were replaced.
    pub(crate) fn check_change(
        &mut self,
        servers: &[Server],
        changed: u8,
        before: &Server,
        values: &Values,
    ) {
        let server = &servers[usize::from(changed)];
        let differs = |variable: usize| server.variables[variable] != before.variables[variable];
        let term = server.term(values);
        let stays_leader = server.still_leads(before, values);
        let is_new_leader = server.is_leader() && !stays_leader;

        // A new leader may be the second of its term (Election Safety).
        if is_new_leader {
            self.record_leader(term, changed);
        }

        // A changed log may violate Leader Append-Only or Log Matching.
        if differs(LOG) {
            let (old, new) = (before.log(values), server.log(values));
            let kept = common_prefix(old, new);
            if stays_leader && kept < old.len() {
                self.violate(Violation::LeaderDeletes { leader: changed, index: kept + 1 });
            }
            self.check_matching(servers, changed, values);
        }

        // Leader Completeness is checked when there is a new leader, or a new commit.
        let commits =
            (differs(COMMIT_INDEX) || differs(LOG)) && self.record_commits(server, changed, values);
        if is_new_leader || commits {
            self.check_leaders(servers, values);
        }
    }

    pub(crate) fn record_leader(&mut self, term: i32, leader: u8) {
        match self.leaders.iter().find(|(led, _)| *led == term) {
            Some(&(_, first)) if first != leader => {
                self.violate(Violation::TwoLeaders { term, first, second: leader })
            }
            Some(_) => {}
            None => self.leaders.push((term, leader)),
        }
    }

    /// Checks Log Matching: once two logs differ, no index may have the same term in both.
    fn check_matching(&mut self, servers: &[Server], changed: u8, values: &Values) {
        let log = servers[usize::from(changed)].log(values);
        for (other, server) in (0..).zip(servers) {
            let other_log = server.log(values);
            let equal = common_prefix(log, other_log);
            let mut rest = log.iter().zip(other_log).skip(equal);
            if let Some(offset) = rest.position(|(ours, theirs)| ours.term == theirs.term) {
                let servers = [changed.min(other), changed.max(other)];
                let differ_at = equal + 1;
                let agree_at = differ_at + offset;
                self.violate(Violation::LogsDiffer { servers, agree_at, differ_at });
            }
        }
    }

    /// Returns whether an entry is now committed for the first time, or in an earlier term.
    fn record_commits(&mut self, server: &Server, by: u8, values: &Values) -> bool {
        let term = server.term(values);
        let mut is_news = false;
        for (position, entry) in server.committed(values).iter().enumerate() {
            let commit = Committed { command: entry.command, by, term };
            match self.committed.get_mut(position) {
                Some(known) if known.command == commit.command && known.term > term => {
                    *known = commit
                }
                Some(_) => continue,
                None => self.committed.push(commit),
            }
            is_news = true;
        }
        is_news
    }

    /// Checks that each leader has what was committed or answered in earlier terms.
    fn check_leaders(&mut self, servers: &[Server], values: &Values) {
        for (leader, server) in (0..).zip(servers).filter(|(_, server)| server.is_leader()) {
            let (term, log) = (server.term(values), server.log(values));
            let lacks = |(position, committed): &(usize, &Committed)| {
                committed.term < term
                    && log.get(*position).map(|entry| entry.command) != Some(committed.command)
            };
            if let Some((position, &committed)) = self.committed.iter().enumerate().find(lacks) {
                let index = position + 1;
                self.violate(Violation::LeaderLacks { leader, term, index, committed });
            }
            let lacks =
                |answer: &&Answer| answer.term < term && position_of(log, answer.payment).is_none();
            if let Some(&answer) = self.answers.iter().find(lacks) {
                self.violate(Violation::LeaderLacksAnswered { leader, term, answer });
            }
        }
    }

    /// Applies an entry to a server's bank.
    pub(crate) fn apply(&mut self, server: &mut Server, applied: Applied) {
        // State Machine Safety: every server must apply the same command at an index.
        match self.applied.iter().find(|earlier| earlier.index == applied.index) {
            Some(&earlier) if earlier.command != applied.command => {
                self.violate(Violation::AppliedDiffer { earlier, later: applied });
            }
            Some(_) => {}
            None => self.applied.push(applied),
        }
        // A script may leave out entries that are no payments, so only payments count as skipped.
        let before = self.committed.iter().take(applied.index.saturating_sub(1).max(0) as usize);
        let mut payments = before.filter_map(|committed| committed.command.payment());
        if let Some(payment) = payments.find(|payment| !server.has_applied(*payment)) {
            self.violate(Violation::Skipped { server: applied.by, payment });
        }
        if let Some(payment) = applied.command.payment() {
            if server.has_applied(payment) {
                self.violate(Violation::AppliedTwice { server: applied.by, payment });
                self.loss.get_or_insert(Loss::PaidTwice { server: applied.by, payment });
            }
            server.bank |= 1 << payment.0;
        }
        server.last_applied = server.last_applied.max(applied.index);
    }

    /// Records that a server has told a client "paid".
    pub(crate) fn answer(&mut self, servers: &[Server], by: u8, payment: Payment, values: &Values) {
        if !self.is_answered(payment) {
            let server = &servers[usize::from(by)];
            let log = server.log(values);
            let index = position_of(log, payment).unwrap_or(log.len()) as i32 + 1;
            self.answers.push(Answer { payment, by, term: server.term(values), index });
            self.check_leaders(servers, values);
        }
    }

    pub(crate) fn is_answered(&self, payment: Payment) -> bool {
        self.answers.iter().any(|answer| answer.payment == payment)
    }

    /// Looks for an answered payment that is lost. Without a violation there can be none.
    pub(crate) fn check_money(&mut self, servers: &[Server], values: &Values) {
        if self.violation.is_none() || self.loss.is_some() {
            return;
        }
        self.loss = self.answers.iter().find_map(|&Answer { payment, index, .. }| {
            let position = |server: &Server| position_of(server.log(values), payment);
            let has_missed = |server: &Server| {
                // A bank that holds the payment at an index that it has yet to reach may still
                // apply it.
                let comes_later =
                    position(server).is_some_and(|at| at as i32 >= server.last_applied);
                server.last_applied >= index && !server.has_applied(payment) && !comes_later
            };
            if servers.iter().all(|server| position(server).is_none()) {
                return Some(Loss::Erased(payment));
            }
            let server = servers.iter().position(has_missed)? as u8;
            Some(Loss::Missed { server, payment })
        });
    }
}

/// Returns the number of entries with which both logs begin.
pub(crate) fn common_prefix(left: &[LogEntry], right: &[LogEntry]) -> usize {
    let pairs = left.iter().zip(right);
    pairs
        .take_while(|(left, right)| (left.term, left.command) == (right.term, right.command))
        .count()
}

fn position_of(log: &[LogEntry], payment: Payment) -> Option<usize> {
    log.iter().position(|entry| entry.command == ValueId::of_payment(payment))
}
