//! Bounds each server's log from above and below, and checks its replies and vote requests.
//!
//! Only the RPCs of a student's Go lab are recorded, and no follower's log. The upper bound is
//! every entry that may have reached it, and the lower bound is what it has acknowledged and nobody
//! may have removed since. A server is accused only if it claims more than the first, or shows less
//! than the second.

use super::leaders::Leaders;
use super::{Context, Rule, entry};
use crate::go_lab::message::{Append, Kind};
use crate::go_lab::recording::{Call, EventId, Stage};
use crate::infer::rpc::Position;
use crate::protocol::Node;
use std::collections::{BTreeMap, BTreeSet};

const CHECK_PREVIOUS: &str =
    "Refuse unless your log has PrevLogTerm at PrevLogIndex, and do so for heartbeats too.";
const TRUNCATE: &str =
    "Truncate the log only where an entry conflicts: requests arrive out of order.";
const STATE_LAST: &str = "Truncate the log only where an entry conflicts, and keep the entries after \
    a snapshot. Check how you compute LastLogIndex and LastLogTerm.";
const PERSIST_LOG: &str = "Persist the log before you reply, and restore it in Make. Check how you \
    compute LastLogIndex and LastLogTerm.";
const COMPARE_LOGS: [&str; 2] = [
    "Compare the last terms first, and the last indexes only if those are equal (section 5.4.1). \
     If you do, check that the log is truncated only where an entry conflicts.",
    "Check the comparison of logs in RequestVote (section 5.4.1), and that the log is persisted \
     before every reply.",
];

pub(super) struct Followers {
    logs: Vec<Bounds>,
    /// For each term, the last entry of that term that each follower may have got from its leader.
    replicated: BTreeMap<u32, BTreeMap<Node, i64>>,
    /// The highest index that any leader can have committed by counting replicas.
    pub committable: Option<i64>,
    /// The highest index in any append that has been sent.
    highest_index: Option<i64>,
}

#[derive(Clone, Default)]
struct Bounds {
    /// The entries that have reached the server in requests that it did not refuse.
    received: BTreeSet<(i64, u32)>,
    /// The terms that it may have led, even without sending an append. It may have had their entries.
    led: BTreeSet<u32>,
    /// The last index that a snapshot may have brought it.
    snapshot: Option<i64>,
    /// The latest term from which an append or a snapshot has reached it.
    leader_term: u32,
    /// The last entry that it acknowledged in that term. Only a later leader may remove it.
    acknowledged: Option<Held>,
    /// The last committed entry that it acknowledged. Nobody may remove it.
    committed: Option<Held>,
    /// The end of a shorter append that it accepted after `acknowledged`, and its reply to that.
    shorter: Option<(i64, EventId)>,
    latest_reply: Option<EventId>,
}

/// An entry that a server is known to have, because it acknowledged it.
#[derive(Clone, Copy)]
struct Held {
    position: Position,
    /// The term and the event of the acknowledgement.
    term: u32,
    event: EventId,
}

impl Followers {
    pub(super) fn new(node_count: u8) -> Self {
        let logs = vec![Bounds::default(); node_count.into()];
        Self { logs, replicated: BTreeMap::new(), committable: None, highest_index: None }
    }

    /// Counts the servers, `leader` included, that may have its entry at `index`.
    pub(super) fn holders(&self, index: i64, term: Option<u32>, leader: Node) -> usize {
        let was_sent = Some(index) <= self.highest_index;
        1 + self.others(leader).filter(|log| was_sent && log.may_have(index, term)).count()
    }

    pub(super) fn latest_replies(&self, leader: Node) -> impl Iterator<Item = EventId> {
        self.others(leader).filter_map(|log| log.latest_reply)
    }

    pub(super) fn observe(
        &mut self,
        call: &Call,
        stage: Stage,
        leaders: &Leaders,
        context: &mut Context,
    ) {
        let (sender, receiver) = (call.from.index(), call.to.index());
        match (stage, &call.request.kind) {
            // A server that sends an append leads that term, and one that gets a vote may lead it.
            // A vote request shows where the sender's log ends.
            (Stage::Sent, Kind::Append(append)) => {
                self.highest_index = self.highest_index.max(Some(append.last().index));
                self.logs[sender].led.insert(call.request.term);
            }
            (Stage::Sent, Kind::Vote { last: Some(last), .. }) => {
                self.logs[sender].campaign(call, *last, context);
            }
            (Stage::Returned, Kind::Vote { .. }) if !call.is_refused() => {
                self.logs[sender].led.insert(call.request.term);
            }

            // A request may change the receiver's log as soon as it arrives. Only the reply shows
            // what the receiver made of it.
            (Stage::Arrived, Kind::Append(_) | Kind::OpaqueAppend { .. } | Kind::Snapshot(_)) => {
                self.arrive(call, context);
            }
            (Stage::Answered, Kind::Vote { last: Some(last), .. }) if call.is_accepted() => {
                self.logs[receiver].grant(call, *last, context);
            }
            (Stage::Answered, Kind::Append(append)) => {
                let log = &mut self.logs[receiver];
                log.latest_reply = Some(context.now);
                if call.is_accepted() {
                    log.accept(call, append, leaders, context);
                } else if call.is_refused() {
                    log.refuse(call, append.previous, leaders, context);
                }
            }
            _ => {}
        }
    }

    fn others(&self, node: Node) -> impl Iterator<Item = &Bounds> {
        self.logs[..node.index()].iter().chain(&self.logs[node.index() + 1..])
    }

    /// Raises the receiver's upper bound by what an append or a snapshot may have brought it.
    fn arrive(&mut self, call: &Call, context: &Context) {
        let (log, term) = (&mut self.logs[call.to.index()], call.request.term);

        // A later leader may remove what the follower acknowledged to an earlier one. A request
        // whose term cannot be read has term 0, and may come from such a leader.
        if term > log.leader_term || term == 0 {
            log.leader_term = term.max(log.leader_term);
            log.acknowledged = None;
        }
        if let Kind::Snapshot(_) = call.request.kind {
            log.snapshot = self.highest_index;
        }
        let Some(append) = call.request.append() else { return };
        if call.is_refused() {
            return;
        }
        log.received
            .extend(append.positions().map(|(position, _)| (position.index, position.term)));

        // Entries of the leader's own term are committable once they may be on a majority.
        // `i64::MAX` stands for the leader, which has them all.
        if append.entries.last().is_some_and(|entry| entry.term == term) {
            let replicated = self.replicated.entry(term).or_default();
            let index = replicated.entry(call.to).or_default();
            *index = append.last().index.max(*index);
            let mut indexes: Vec<i64> = replicated.values().copied().chain([i64::MAX]).collect();
            indexes.sort_unstable();
            let on_majority = indexes.into_iter().nth_back(context.recording.majority() - 1);
            self.committable = self.committable.max(on_majority);
        }
    }
}

/// Quotes what a vote request says about its log, which need not be true of that log.
fn stated_end(call: &Call, Position { index, term }: Position) -> String {
    let term = if term == 0 && call.request.has_negative_last_term { -1 } else { i64::from(term) };
    format!("last index {index} and last term {term}")
}

impl Bounds {
    /// Whether the server may ever have had an entry. Without `term`, any entry at `index` counts.
    fn may_have(&self, index: i64, term: Option<u32>) -> bool {
        let (low, high) = term.map_or((0, u32::MAX), |term| (term, term));
        Some(index) <= self.snapshot
            || self.led.range(low..=high).next().is_some()
            || self.received.range((index, low)..=(index, high)).next().is_some()
    }

    /// Returns the most up-to-date entry that the server must have when it enters `term`.
    fn must_have(&self, term: u32) -> Option<Held> {
        let held =
            self.committed.into_iter().chain(self.acknowledged).filter(|held| held.term < term);
        held.max_by_key(|held| (held.position.term, held.position.index))
    }

    /// Checks that a candidate's log, which ends at `last`, is not behind what it must have.
    fn campaign(&self, call: &Call, last: Position, context: &mut Context) {
        let Some(held) = self.must_have(call.request.term) else { return };
        let is_behind = context.numbering.is_behind(last, held.position);
        if context.check_fails(Rule::FollowerKeeps, !is_behind) {
            let node = call.from;
            let had = entry(held.position);
            let has = stated_end(call, last);
            let text = format!("{node} acknowledged {had}, but later asked for votes with {has}.");
            let next = [STATE_LAST, PERSIST_LOG];
            context.report_forgotten(Rule::FollowerKeeps, text, next, (node, held.event));
        }
    }

    /// Checks that the candidate that this server votes for is not behind what this server must
    /// have.
    fn grant(&self, call: &Call, last: Position, context: &mut Context) {
        let Some(held) = self.must_have(call.request.term) else { return };
        let is_behind = context.numbering.is_behind(last, held.position);
        if context.check_fails(Rule::CompleteLogWins, !is_behind) {
            let Call { from: candidate, to: voter, .. } = *call;
            let own = entry(held.position);
            let other = stated_end(call, last);
            let text = format!(
                "{voter} acknowledged {own}, but then voted for {candidate}, who asked with {other}."
            );
            let earlier = (voter, held.event);
            context.report_forgotten(Rule::CompleteLogWins, text, COMPARE_LOGS, earlier);
        }
    }

    /// Checks an accepted append against the upper bound, and raises the lower bound by it.
    fn accept(&mut self, call: &Call, append: &Append, leaders: &Leaders, context: &mut Context) {
        let (term, last) = (call.request.term, append.last());

        // A reply that claims less than the whole request acknowledges nothing for certain.
        let stored = call.reply.as_ref().and_then(|reply| reply.stored);
        if stored.is_some_and(|stored| stored < last.index) {
            return;
        }
        let committed = context.numbering.committed(append);
        let committed = committed.and_then(|index| leaders.position(term, index.min(last.index)));
        // Find the entry that the follower must have had. For a heartbeat that is the entry which
        // it commits, since accepting one without the consistency check can do no other harm.
        let relied_on = if append.entries.is_empty() { committed } else { Some(append.previous) };
        if let Some(position) = relied_on.filter(|position| context.numbering.is_entry(*position)) {
            self.check_previous(call, position, context);
        }

        // The acknowledgement binds the follower only if no later leader has reached it.
        let held = |position| Held { position, term, event: context.now };
        let exceeds =
            |new: Position, old: Option<Held>| old.is_none_or(|old| new.index > old.position.index);
        let mut end = None;
        if term == self.leader_term {
            if !append.entries.is_empty() && exceeds(last, self.acknowledged) {
                self.acknowledged = Some(held(last));
            }
            end = self.acknowledged.map(|acknowledged| acknowledged.position.index);
            self.shorter = (Some(last.index) < end).then_some((last.index, context.now));
        }
        if let Some(position) = committed
            .filter(|position| Some(position.index) <= end && exceeds(*position, self.committed))
        {
            self.committed = Some(held(position));
        }
    }

    fn check_previous(&self, call: &Call, position: Position, context: &mut Context) {
        let has_it = self.may_have(position.index, Some(position.term));
        if context.check_fails(Rule::PreviousEntry, has_it) {
            let (node, required) = (call.to, entry(position));
            let text = format!(
                "{node} accepted a request that requires {required}, which it had never stored."
            );
            context.report(Rule::PreviousEntry, text, CHECK_PREVIOUS, [call.sent]);
        }
    }

    /// Checks a refused append, to recognise a log that a late request has truncated: the follower
    /// acknowledged an entry, accepted a shorter append, and then denies having that entry.
    fn refuse(&self, call: &Call, previous: Position, leaders: &Leaders, context: &mut Context) {
        let Some((held, (end, shorter))) = self.acknowledged.zip(self.shorter) else { return };
        let terms = [call.request.term, call.reply.as_ref().map_or(0, |reply| reply.term)];
        // A follower may refuse a request that is outdated, or that starts within its snapshot. A
        // snapshot ends at the commit index at most.
        let is_current = terms == [held.term; 2]
            && shorter < call.sent
            && previous == held.position
            && Some(previous.index) >= leaders.commit_index
            && context.restart_since(call.to, held.event).is_none();
        if context.check_fails(Rule::FollowerKeeps, !is_current) {
            let text = format!(
                "{} acknowledged {}, accepted a request that ends at entry {end}, and then refused \
                 one that follows the acknowledged entry.",
                call.to,
                entry(previous)
            );
            context.report(Rule::FollowerKeeps, text, TRUNCATE, [held.event, shorter]);
        }
    }
}
