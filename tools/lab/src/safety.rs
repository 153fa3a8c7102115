//! Finds the entries that no future leader can overwrite.
//!
//! An entry is safe if every server that can ever lead has it. That is not just those that can win
//! the next election. A leader may replace a follower's last entries by older ones and crash before
//! it sends the rest. The follower is then less up to date than before, and votes for servers that
//! it would have refused.
//!
//! Take a server that cannot win. Call the logs that are more up to date than its log *ahead*, and
//! the part of such a log that is not yet ahead its *stem*.
//!
//! - If all logs ahead have the same stem, no leader ever changes a stem. They all stay ahead, and
//!   neither this server nor a less up-to-date one ever wins.
//! - If two servers that can lead have different stems, they can truncate all logs ahead but one
//!   (`Future::cut_back`). Then the server wins.
//!
//! So the servers that can ever lead are found by going from the most up-to-date log downwards,
//! until the first case holds.
//!
//! If some logs are unknown, only two simpler arguments are used: see `safe_in_any_cluster` and
//! [`Safety::verdict`]. For an entry that neither covers, the lab cannot tell.

use crate::logs::{Logs, entries, has, last, shared};
use crate::{Round, Violation};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId, Term};
use std::cmp::Reverse;

/// The safe prefix of a set of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Safety {
    pub(crate) logs: Logs,
    /// The servers that can lead with the log that they have now, the most up-to-date one first.
    leaders: Vec<ServerId>,
    safe: Vec<Term>,
}

/// The answer to "Is this entry safe?".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SafetyVerdict {
    Safe,
    /// A server can lead without the entry.
    Overwritable,
    /// The answer depends on the logs that are not known.
    Unknown,
}

impl SafetyVerdict {
    /// Returns the answer as yes or no, unless it is unknown.
    pub fn is_safe(self) -> Option<bool> {
        (self != Self::Unknown).then_some(self == Self::Safe)
    }
}

impl Safety {
    /// Analyses the logs.
    ///
    /// # Errors
    /// If the logs are inconsistent, so that an index and a term do not identify an entry.
    pub fn of(logs: &Logs) -> Result<Self, Violation> {
        logs.check_consistency()?;
        if !logs.is_whole_cluster() {
            let leaders =
                ranking(logs).into_iter().filter(|server| logs.can_win(*server)).collect();
            return Ok(Self { logs: logs.clone(), safe: safe_in_any_cluster(logs), leaders });
        }
        let can_lead =
            |server: &ServerId| logs.can_win(*server) || different_stems(logs, *server).is_some();
        let leaders: Vec<_> = ranking(logs).into_iter().take_while(can_lead).collect();
        let top = &logs[leaders[0]];
        let length =
            leaders.iter().map(|leader| shared(top, &logs[*leader])).min().unwrap_or_default();
        Ok(Self { logs: logs.clone(), safe: top[..length].to_vec(), leaders })
    }

    /// Returns the index of the last safe entry, or 0 if there is none.
    pub fn index(&self) -> Index {
        last(&self.safe).index
    }

    pub fn is_safe(&self, entry: Position) -> bool {
        has(&self.safe, entry)
    }

    /// Returns what the known logs show about an entry's future.
    pub fn verdict(&self, entry: Position) -> SafetyVerdict {
        if self.leaders.iter().any(|leader| !has(&self.logs[*leader], entry)) {
            SafetyVerdict::Overwritable
        } else if self.is_safe(entry) {
            SafetyVerdict::Safe
        } else {
            SafetyVerdict::Unknown
        }
    }

    /// Returns a server that can lead with this entry, and so commit it.
    pub(crate) fn committer(&self, entry: Position) -> Option<ServerId> {
        self.leaders.iter().copied().find(|leader| has(&self.logs[*leader], entry))
    }

    /// Whether some future commits this entry; `None` if the known logs do not show it.
    pub fn can_be_committed(&self, entry: Position) -> Option<bool> {
        let conflicts = entry.index <= self.index() && !self.is_safe(entry);
        let can = self.committer(entry).is_some();
        (can || conflicts || self.logs.is_whole_cluster()).then_some(can)
    }

    /// Returns a future after which no known log has this entry, or `None` unless the entry is
    /// certainly unsafe.
    pub fn overwrite(&self, entry: Position) -> Option<Vec<Round>> {
        let leader = *self.leaders.iter().find(|leader| !has(&self.logs[**leader], entry))?;
        let term = self.logs.current_term();
        let mut future = Future { logs: self.logs.clone(), term, rounds: Vec::new() };
        future.make_electable(leader);
        let end = future.logs[leader].len() + 1;
        let holders = future.logs.holders(entry);
        future.lead(leader, 1, holders.into_iter().map(|holder| (holder, end)).collect());
        Some(future.rounds)
    }
}

/// Returns a prefix that is safe whatever the unknown logs are.
///
/// Its last entry is on a majority, and in every log that is more up to date. That holds for unknown
/// logs too if every later term appears in a known log, because each term has one leader.
fn safe_in_any_cluster(logs: &Logs) -> Vec<Term> {
    let top = &logs[ranking(logs)[0]];
    let appears = |term| logs.iter().any(|(_, log)| log.contains(&Term(term)));
    let is_safe = |entry: &Position| {
        logs.holders(*entry).len() >= logs.majority()
            && logs.iter().all(|(_, log)| last(log) < *entry || has(log, *entry))
            && (entry.term.0 + 1..=logs.current_term().0).all(appears)
    };
    let length = entries(top).filter(is_safe).last().map_or(0, |entry| entry.index.0);
    top[..length as usize].to_vec()
}

/// Returns all servers, the most up-to-date one first.
fn ranking(logs: &Logs) -> Vec<ServerId> {
    let mut servers: Vec<_> = logs.servers().collect();
    servers.sort_by_key(|server| Reverse(last(&logs[*server])));
    servers
}

/// Iterates over the servers that refuse a candidate, the most up-to-date one first.
fn ahead(logs: &Logs, candidate: ServerId) -> impl Iterator<Item = ServerId> + '_ {
    let limit = last(&logs[candidate]);
    ranking(logs).into_iter().take_while(move |server| last(&logs[*server]) > limit)
}

/// Returns the longest prefix of a server's log that is no more up to date than the candidate's
/// log.
fn stem(logs: &Logs, server: ServerId, candidate: ServerId) -> &[Term] {
    let limit = last(&logs[candidate]);
    &logs[server][..entries(&logs[server]).take_while(|entry| *entry <= limit).count()]
}

/// Returns the most up-to-date server, and the next one that is ahead with a different stem.
fn different_stems(logs: &Logs, candidate: ServerId) -> Option<(ServerId, ServerId)> {
    let mut ahead = ahead(logs, candidate);
    let top = ahead.next()?;
    Some((top, ahead.find(|server| stem(logs, *server, candidate) != stem(logs, top, candidate))?))
}

/// The terms that are simulated after the given logs, and the logs that result.
struct Future {
    logs: Logs,
    term: Term,
    rounds: Vec<Round>,
}

impl Future {
    fn lead(&mut self, leader: ServerId, appended: usize, copies: Vec<(ServerId, usize)>) {
        self.term = self.term.next();
        self.rounds.push(self.logs.lead(self.term, leader, appended, copies));
    }

    /// Adds a term whose leader overwrites the first conflicting entry of some followers, and sends
    /// nothing more.
    fn truncate(&mut self, leader: ServerId, followers: &[ServerId]) {
        let copy = |follower: &ServerId| {
            (*follower, shared(&self.logs[leader], &self.logs[*follower]) + 1)
        };
        let copies: Vec<_> = followers.iter().map(copy).collect();
        if !copies.is_empty() {
            self.lead(leader, 0, copies);
        }
    }

    /// Adds terms until the candidate can win. `cut_back` needs two servers that can win, so the
    /// second of them may have to be made electable first.
    fn make_electable(&mut self, candidate: ServerId) {
        while !self.logs.can_win(candidate) {
            let (top, other) = different_stems(&self.logs, candidate)
                .expect("only servers that can lead some day are made electable");
            if self.logs.can_win(other) {
                self.cut_back(candidate, top, other);
            } else {
                self.make_electable(other);
            }
        }
    }

    /// Truncates enough logs for the candidate to win, using two leaders whose stems differ.
    ///
    /// One of them, the cutter, can truncate every log that lacks its stem. If those are too few,
    /// the other, the helper, first overwrites that stem in some more logs.
    fn cut_back(&mut self, candidate: ServerId, top: ServerId, other: ServerId) {
        let top_cuts = !self.logs[other].starts_with(stem(&self.logs, top, candidate));
        let (cutter, helper) = if top_cuts { (top, other) } else { (other, top) };
        let stem = stem(&self.logs, cutter, candidate).to_vec();

        // Split the logs ahead into those with the cutter's stem, which it cannot truncate, and the
        // rest.
        let split = |logs: &Logs| -> (Vec<_>, Vec<_>) {
            let others = ahead(logs, candidate).filter(|server| *server != cutter);
            others.partition(|server| logs[*server].starts_with(&stem))
        };
        let (with_stem, without) = split(&self.logs);
        let short = self.logs.votes_missing(candidate).saturating_sub(without.len());
        if short > 0 && !top_cuts {
            // With a new entry the cutter can win again, whatever the helper replicates.
            self.lead(cutter, 1, Vec::new());
        }
        self.truncate(helper, &with_stem[..short]);
        let (_, without) = split(&self.logs);
        self.truncate(cutter, &without[..self.logs.votes_missing(candidate)]);
    }
}
