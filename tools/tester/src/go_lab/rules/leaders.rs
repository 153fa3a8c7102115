//! Checks what leaders say about their logs and their commit indexes, in the recorded RPCs of a
//! student's Go lab. The constants are advice to the student.
//!
//! Every append shows a part of its leader's log. These parts must agree within a term, agree
//! between terms wherever index and term are equal, and contain what earlier leaders committed. A
//! new commit index needs a majority that may have the entry.

use super::followers::Followers;
use super::{Context, Rule, entry};
use crate::go_lab::message::{Command, Request};
use crate::go_lab::recording::{Call, EventId};
use crate::infer::rpc::Position;
use std::collections::BTreeMap;

const COPY_ENTRIES: &str = "Fill in all arguments under one lock while you still lead, and copy the \
    entries: a slice of the log changes with the log. Check the arithmetic of PrevLogIndex.";
const MATCH_LOGS: &str = "Check how a follower compares PrevLogTerm and where it puts the entries, \
    and that a leader sends a copy of them.";
const KEEP_COMMITTED: &str = "Check the comparison of logs in RequestVote, and that a follower \
    persists its log and truncates it only at a conflict.";
const COUNT_REPLICAS: &str = "Reset matchIndex when you are elected. Set it only from the arguments \
    of an accepted request of the current term, and commit what a majority has.";
const OWN_TERM: &str =
    "Commit by counting replicas only if the entry is of the current term (the paper's Figure 8).";

#[derive(Default)]
pub(super) struct Leaders {
    /// The terms of the entries that each term's leader has shown, by index.
    logs: BTreeMap<u32, BTreeMap<i64, Shown>>,
    /// The first sighting of each entry, by term and index.
    entries: BTreeMap<(u32, i64), Content>,
    /// The entry at each commit index that a leader has announced.
    committed: BTreeMap<i64, Commit>,
    /// The number of times that each request was sent. The parser gives equal requests one
    /// allocation, so the address identifies a request without a comparison of its entries.
    sendings: BTreeMap<*const Request, usize>,
    /// The highest announced commit index.
    pub commit_index: Option<i64>,
}

/// The term of an entry in a leader's log, and the first append that showed it.
#[derive(Clone, Copy)]
struct Shown {
    term: u32,
    event: EventId,
}

/// The part of an entry that Log Matching compares, and the append that carried it.
#[derive(Clone, Copy)]
struct Content {
    command: Command,
    previous_term: Option<u32>,
    event: EventId,
}

/// A committed entry, with the term and the append in which a leader announced the commit.
#[derive(Clone, Copy)]
struct Commit {
    entry: Shown,
    leader_term: u32,
    event: EventId,
}

impl Leaders {
    /// Returns the entry at `index` in the log of a term's leader, if that has shown it.
    pub(super) fn position(&self, leader_term: u32, index: i64) -> Option<Position> {
        self.shown(leader_term, index).map(|shown| Position { index, term: shown.term })
    }

    /// Checks an append when it is sent: first its entries, and then its commit index.
    pub(super) fn send(&mut self, call: &Call, followers: &Followers, context: &mut Context) {
        let Some(append) = call.request.append() else { return };
        // Some leaders resend a request without a pause, so only its first two sendings are
        // examined. The first may contradict another request. The second is compared with the
        // first, so that the report lists the rules as checked even if no other request has these
        // entries.
        let sendings = self.sendings.entry(&raw const *call.request).or_default();
        *sendings += 1;
        if *sendings > 2 {
            return;
        }
        let mut previous =
            Some(append.previous).filter(|position| context.numbering.is_entry(*position));
        // The previous entry is part of the leader's log too, unless it stands for the start of the
        // log in the student's numbering. Some heartbeats have a placeholder there, so a
        // heartbeat's previous entry counts only if an append has carried that entry.
        let is_real = |position: &Position| {
            !append.entries.is_empty()
                || self.entries.contains_key(&(position.term, position.index))
        };
        if let Some(previous) = previous.filter(is_real) {
            self.show(call, previous, context);
        }
        for (position, command) in append.positions() {
            self.show(call, position, context);
            let previous_term = previous.replace(position).map(|before| before.term);
            self.compare(position, Content { command, previous_term, event: context.now }, context);
        }
        // A commit index is checked when it is the highest so far. The committed entry is kept,
        // because every later leader must have it.
        let Some(index) = context.numbering.committed(append) else { return };
        if Some(index) > self.commit_index {
            self.commit_index = Some(index);
            self.check_commit(call, index, followers, context);
        }
        if let Some(entry) = self.shown(call.request.term, index) {
            let commit = Commit { entry, leader_term: call.request.term, event: context.now };
            self.committed.entry(index).or_insert(commit);
        }
    }

    fn shown(&self, leader_term: u32, index: i64) -> Option<Shown> {
        self.logs.get(&leader_term)?.get(&index).copied()
    }

    /// Records an entry of a leader's log. Checks it against what that leader showed before or, the
    /// first time, against what an earlier leader committed.
    fn show(&mut self, call: &Call, Position { index, term }: Position, context: &mut Context) {
        let (leader, leader_term) = (call.from, call.request.term);
        let log = self.logs.entry(leader_term).or_default();
        let first = *log.entry(index).or_insert(Shown { term, event: context.now });
        if first.event != context.now {
            if context.check_fails(Rule::LeaderKeeps, first.term == term) {
                let text = format!(
                    "As the leader of term {leader_term}, {leader} gave its entry {index} first \
                     term {} and then term {term}.",
                    first.term
                );
                context.report(Rule::LeaderKeeps, text, COPY_ENTRIES, [first.event]);
            }
        } else if let Some(commit) = self.committed.get(&index)
            && commit.leader_term < leader_term
            && context.check_fails(Rule::LeaderHasCommitted, commit.entry.term == term)
        {
            let text = format!(
                "{leader} led term {leader_term} without the committed {}: its own entry there has term {term}.",
                entry(Position { index, term: commit.entry.term })
            );
            let earlier = [commit.entry.event, commit.event];
            context.report(Rule::LeaderHasCommitted, text, KEEP_COMMITTED, earlier);
        }
    }

    /// Checks Log Matching: an index and a term always come with the same command and the same
    /// previous term.
    fn compare(&mut self, position: Position, new: Content, context: &mut Context) {
        let old = *self.entries.entry((position.term, position.index)).or_insert(new);
        let fork = old.previous_term.zip(new.previous_term).filter(|(old, new)| old != new);
        let is_same = old.command == new.command && fork.is_none();
        if old.event != new.event && context.check_fails(Rule::LogMatching, is_same) {
            let difference = match fork {
                Some((old, new)) => format!("the entry before it has term {old} or {new}"),
                None => format!("its command is {} or {}", old.command, new.command),
            };
            let text = format!("Two requests disagree about {}: {difference}.", entry(position));
            context.report(Rule::LogMatching, text, MATCH_LOGS, [old.event]);
        }
    }

    /// Checks that a leader was entitled to commit up to `index`.
    fn check_commit(&self, call: &Call, index: i64, followers: &Followers, context: &mut Context) {
        let leader = call.from;
        let term = call.request.term;
        let servers = context.recording.node_count;
        let shown = self.shown(term, index);
        let holders = followers.holders(index, shown.map(|shown| shown.term), leader);
        // `committable` is the highest index at which an entry may have reached a majority in its
        // own term. Beyond it, an entry that every server has is still safe, whatever its term
        // (section 5.4.2).
        let is_safe = Some(index) <= followers.committable || holders == usize::from(servers);
        if !context.check_fails(Rule::MajorityCommits, is_safe) {
            return;
        }
        let name = self.position(term, index).map_or(format!("entry {index}"), entry);
        let (reason, next) = if holders < context.recording.majority() {
            (format!("at most {holders} of {servers} servers had it"), COUNT_REPLICAS)
        } else {
            let is_old = shown.is_some_and(|shown| shown.term < term);
            let reason = "neither it nor a later entry had reached a majority in its own term";
            (reason.to_owned(), if is_old { OWN_TERM } else { COUNT_REPLICAS })
        };
        let text = format!("{leader}, the leader of term {term}, committed {name} when {reason}.");
        let earlier = followers.latest_replies(leader).chain(shown.map(|shown| shown.event));
        context.report(Rule::MajorityCommits, text, next, earlier);
    }
}
