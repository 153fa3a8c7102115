//! Checks Raft's invariants on the recorded RPCs of a student's Go lab, in a way that holds for
//! every order of concurrent handlers.
//!
//! A handler takes effect at some moment between its request's arrival and its reply. A request's
//! arguments were read at any moment before it was sent. So the checks use only:
//!
//! - contradictions between messages, whatever their order: two votes in one term;
//! - upper bounds: a server can have only the votes and entries that have reached it;
//! - the order of terms: a server acts in an earlier term before it acts in a later one;
//! - real time, where one handler had replied before the other's request arrived.
//!
//! A refusal alone proves nothing, because killed servers and overloaded ones refuse anything.

mod elections;
mod followers;
mod leaders;

use super::message::{Append, Kind};
use super::recording::{EventId, EventKind, Stage};
use super::{Check, Recording};
use crate::checker::Property;
use crate::infer::rpc::Position;
use crate::protocol::Node;
use raftbank_logs::Property as Raft;
use raftbank_text::list;
use std::collections::{BTreeMap, BTreeSet};

const FULL: &str = "The end of a test was not checked: the recording reached its size limit.";
const STRAY: &str = "The end of a test was checked only for terms and votes: the test reconnected a \
    server that it had killed, and that server still acted as leader.";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rule {
    OneLeader,
    OneVote,
    MajorityElects,
    TermsRise,
    CompleteLogWins,
    LogMatching,
    LeaderKeeps,
    LeaderHasCommitted,
    MajorityCommits,
    PreviousEntry,
    FollowerKeeps,
}

impl Rule {
    const ABOUT_LOGS: [Self; 7] = [
        Self::LogMatching,
        Self::LeaderKeeps,
        Self::LeaderHasCommitted,
        Self::MajorityCommits,
        Self::PreviousEntry,
        Self::FollowerKeeps,
        Self::CompleteLogWins,
    ];

    fn name(self) -> &'static str {
        match self {
            Self::OneLeader => Raft::OneLeader.name(),
            Self::OneVote => Raft::OneVote.name(),
            Self::MajorityElects => Property::MajorityElects.name(),
            Self::TermsRise => Raft::MonotonicTermsAndIndexes.name(),
            Self::CompleteLogWins => Raft::CompleteLogWins.name(),
            Self::LogMatching => Raft::LogMatching.name(),
            Self::LeaderKeeps => Raft::LeaderKeeps.name(),
            Self::LeaderHasCommitted => Raft::LeaderHasCommitted.name(),
            Self::MajorityCommits => "majority-commits",
            Self::PreviousEntry => Property::PreviousEntry.name(),
            Self::FollowerKeeps => "follower-keeps",
        }
    }
}

/// The state that all checks share.
struct Context<'a> {
    recording: &'a Recording,
    numbering: Numbering,
    /// The event that is being checked.
    now: EventId,
    /// The latest start of each server.
    starts: BTreeMap<Node, EventId>,
    skipped: BTreeSet<Rule>,
    result: Check,
}

impl Recording {
    /// Checks Raft's invariants, up to the first violation.
    pub fn check(&self) -> Check {
        let mut context = Context::new(self);
        let mut elections = elections::Elections::default();
        let mut leaders = leaders::Leaders::default();
        let mut followers = followers::Followers::new(self.node_count);
        // A killed server persists nothing, so Raft guarantees nothing about what it replicates.
        // From the first such request (a stray) that may have changed a log, the rules about logs
        // are skipped.
        let strays = self.strays.values().filter(|stray| stray.may_change_log);
        let first_stray = strays.map(|stray| stray.before).min();
        for (id, event) in self.events.iter().enumerate() {
            context.now = id;
            if Some(id) == first_stray {
                context.skipped.extend(Rule::ABOUT_LOGS);
                context.result.limits.insert(STRAY.to_owned());
            }
            match event.kind {
                EventKind::Start(node) => _ = context.starts.insert(node, id),
                EventKind::Call(call, stage) => {
                    let call = &self.calls[call];
                    elections.observe(call, stage, &mut context);
                    if stage == Stage::Sent {
                        leaders.send(call, &followers, &mut context);
                    }
                    followers.observe(call, stage, &leaders, &mut context);
                }
                _ => {}
            }
            if context.result.violation.is_some() {
                break;
            }
        }
        context.result
    }
}

impl<'a> Context<'a> {
    fn new(recording: &'a Recording) -> Self {
        let (now, starts, skipped, result) = Default::default();
        let numbering = Numbering::of(recording);
        let mut context = Self { recording, numbering, now, starts, skipped, result };
        context.skip_unsupported_rules();
        context.result.limits.extend(recording.is_full.then(|| FULL.to_owned()));
        context
    }

    /// Switches off the rules that a message of unknown meaning could make wrong.
    fn skip_unsupported_rules(&mut self) {
        use Rule::*;

        // Collect the gaps by method and reason, so that each is reported once.
        let mut gaps = BTreeMap::<(&str, &str), &[Rule]>::new();
        let mut first_variant = None;
        let mut first_flags = None;
        for call in &self.recording.calls {
            let is_unclear = call.reply.as_ref().is_some_and(|reply| reply.is_yes.is_none());
            let flags = call.reply.as_ref().map_or(0, |reply| reply.flags);
            let (reason, rules): (_, &[Rule]) = match &call.request.kind {
                Kind::Unknown if call.arrived.is_some() => (
                    "has no positive term, or fields that are not recognised",
                    &[
                        MajorityElects,
                        MajorityCommits,
                        PreviousEntry,
                        FollowerKeeps,
                        CompleteLogWins,
                    ],
                ),
                Kind::OpaqueAppend { has_payload: true } => {
                    ("has entries in a form that is not recognised", &Rule::ABOUT_LOGS)
                }
                Kind::Vote { variant, .. } if *first_variant.get_or_insert(variant) != variant => (
                    "asks for a second kind of vote",
                    &[OneVote, TermsRise, FollowerKeeps, CompleteLogWins],
                ),
                Kind::Vote { .. } if is_unclear => (
                    "has a reply without the exported fields Term and VoteGranted",
                    &[OneVote, CompleteLogWins],
                ),
                Kind::Append(_) if is_unclear => (
                    "has a reply without the exported fields Term and Success",
                    &[PreviousEntry, FollowerKeeps, CompleteLogWins],
                ),
                Kind::Append(_)
                    if call.is_accepted() && *first_flags.get_or_insert(flags) != flags =>
                {
                    (
                        "has successful replies that differ in another flag",
                        &[PreviousEntry, FollowerKeeps, CompleteLogWins],
                    )
                }
                _ => continue,
            };
            gaps.insert((&call.request.method, reason), rules);
        }
        for ((method, reason), rules) in gaps {
            let names = list(rules.iter().map(|rule| rule.name()));
            self.result.limits.insert(format!("Not checked where {method} {reason}: {names}."));
            self.skipped.extend(rules);
        }
    }

    /// Checks a rule, given the condition that should hold, and notes that the rule had something
    /// to compare. Returns true if the caller is to report a violation: the condition is false, the
    /// rule is not skipped, and no violation has been reported yet.
    fn check_fails(&mut self, rule: Rule, holds: bool) -> bool {
        if self.skipped.contains(&rule) {
            return false;
        }
        self.result.checked.insert(rule.name());
        !holds && self.result.violation.is_none()
    }

    /// Reports a violation by the current event. `next` is the advice on where to look, and
    /// `earlier` the rest of the evidence.
    fn report(
        &mut self,
        rule: Rule,
        text: String,
        next: &'static str,
        earlier: impl IntoIterator<Item = EventId>,
    ) {
        let events = earlier.into_iter().chain([self.now]);
        self.result.violation =
            Some(self.recording.statement(rule.name(), text, Some(next), events));
    }

    /// Reports that a server contradicts an earlier event of its own. A restart between the two
    /// joins the evidence, and selects the second piece of advice.
    fn report_forgotten(
        &mut self,
        rule: Rule,
        text: String,
        next: [&'static str; 2],
        (node, earlier): (Node, EventId),
    ) {
        let restart = self.restart_since(node, earlier);
        let next = next[usize::from(restart.is_some())];
        self.report(rule, text, next, restart.into_iter().chain([earlier]));
    }

    fn restart_since(&self, node: Node, event: EventId) -> Option<EventId> {
        self.starts.get(&node).copied().filter(|start| *start > event)
    }
}

/// The student's index bases, learnt from the messages about an empty log.
///
/// Some students count entries in one field, and number them from 0 in another. An index is only
/// ever corrected in the student's favour.
#[derive(Clone, Copy)]
pub(super) struct Numbering {
    /// The previous index of an append that carries the first entry.
    pub empty: i64,
    /// 1 if the commit index of an empty log is above `empty`, and otherwise 0.
    commit_excess: i64,
    /// 1 if a vote request puts the end of an empty log below `empty`, and otherwise 0.
    vote_deficit: i64,
}

impl Numbering {
    pub(super) fn of(recording: &Recording) -> Self {
        let appends = || recording.calls.iter().filter_map(|call| call.request.append());
        let with_entries = appends().filter(|append| !append.entries.is_empty());
        let empty = with_entries.map(|append| append.previous.index).min();
        let empty =
            empty.or_else(|| appends().next().map(|append| append.previous.index)).unwrap_or(0);
        let commit = appends().find_map(|append| append.commit);
        let vote = recording.calls.iter().find_map(|call| match call.request.kind {
            Kind::Vote { last, .. } => last,
            _ => None,
        });
        Self {
            empty,
            commit_excess: i64::from(commit.is_some_and(|index| index > empty)),
            vote_deficit: i64::from(vote.is_some_and(|last| last.index < empty)),
        }
    }

    /// Returns the index of the last committed entry, if there is one.
    pub(super) fn committed(self, append: &Append) -> Option<i64> {
        append.commit.map(|index| index - self.commit_excess).filter(|index| *index > self.empty)
    }

    /// Whether a position names an entry, and not the start of the log.
    fn is_entry(self, position: Position) -> bool {
        position.index > self.empty && position.term > 0
    }

    /// Whether the log of a vote request that ends at `last` is less up to date than `other`.
    fn is_behind(self, last: Position, other: Position) -> bool {
        (last.term, last.index + self.vote_deficit) < (other.term, other.index)
    }
}

fn entry(Position { index, term }: Position) -> String {
    format!("entry {index} of term {term}")
}
