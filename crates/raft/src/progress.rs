//! A leader's replication progress and flow control for one follower (paper §5.3; dissertation
//! §10.2.2).
//!
//! The leader keeps two indexes. `match_index` is what the follower has proved that it holds, and
//! decides what is committed. `next_index` is a guess at what it needs next, and only decides what
//! is sent. A wrong guess costs a round trip, but never safety.
//!
//! The follower is in one of three modes, its [`Flow`]:
//! - **Probe**: the guess is unconfirmed, so the leader sends one append and waits. A rejection
//!   moves the guess back, and an acceptance ends the search.
//! - **Replicate**: the logs match, so the leader sends several appends without waiting. A
//!   rejection or a loss leads back to probing.
//! - **Snapshot**: the entries that the follower needs are compacted, so it is sent the snapshot.
//!   Replication continues after that.
//!
//! No message has a timer. Each records the heartbeat [`Round`] in which it was sent, and counts as
//! lost when the follower answers a sufficiently later round first.

use super::Entry;
use super::config::Config;
use super::log::Log;
use super::message::Round;
use super::snapshot::Snapshot;
use super::switches::Switches;
use crate::base::{Index, Set, Term, Time};
use std::collections::VecDeque;

/// An unacknowledged append counts as lost once the follower replies to a message this many rounds
/// later.
///
/// One round would be enough if messages were never reordered.
const ROUNDS_UNTIL_LOST: u64 = 2;

/// A leader's replication progress for one follower.
///
/// Replies may be late, duplicated or reordered. The state changes only as far as a reply proves
/// something new, so such replies are harmless.
#[derive(Clone, Debug)]
pub struct Progress {
    /// The paper's `matchIndex`. It only falls if the follower's disk loses entries.
    match_index: Index,
    /// The paper's `nextIndex`. While replicating, it is ahead by the appends in flight.
    next_index: Index,
    /// The uncommitted indexes that the follower's acknowledgements have named. They are kept only
    /// with the switch `commit_by_same_entry`.
    pub(super) named: Set<Index>,
    flow: Flow,
    /// The unacknowledged chunks of the snapshot being sent, oldest first.
    chunks: VecDeque<SentChunk>,
    /// The latest round that the follower has answered.
    acknowledged_round: Round,
    /// The leader's latest round when `match_index` last rose.
    matched_in: Round,
    /// The time of the follower's last reply.
    heard: Time,
}

/// The replication mode for a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Flow {
    /// The leader is searching for the point where the logs match, one append at a time.
    Probe {
        /// The round of the unanswered probe, if there is one.
        sent_in: Option<Round>,
    },
    /// The logs match up to `match_index`, and appends are pipelined.
    Replicate {
        /// The unacknowledged appends, oldest first.
        in_flight: VecDeque<InFlight>,
    },
    /// The follower needs compacted entries, and is sent a snapshot in pipelined chunks. Once part
    /// of a snapshot has arrived, the leader finishes sending it even if it compacts again.
    /// Otherwise a slow follower would never receive a whole one.
    Snapshot {
        snapshot: Snapshot,
        /// The number of leading bytes that the follower is known to have.
        offset: u64,
        /// The leader's latest round when `offset` last changed.
        moved_in: Round,
        /// The round of the oldest unacknowledged chunk.
        sent_in: Option<Round>,
    },
}

/// An unacknowledged append.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The last index that it carries.
    pub last: Index,
    /// The round in which it was sent.
    pub sent_in: Round,
}

/// An unacknowledged snapshot chunk.
#[derive(Clone, Copy, Debug)]
struct SentChunk {
    offset: u64,
    sent_in: Round,
}

/// The next message for a follower.
#[derive(Clone, Debug)]
pub(super) enum Outgoing {
    /// A batch of entries.
    Append(Batch),
    /// The snapshot chunk at this offset.
    Chunk(Snapshot, u64),
}

/// A range of entries to send: above `previous`, up to and including `last`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Batch {
    pub previous: Index,
    pub last: Index,
}

impl Progress {
    /// Starts probing at the end of the leader's log (paper §5.3).
    pub(super) fn new(last_index: Index, now: Time) -> Self {
        Self {
            match_index: Index::ZERO,
            next_index: last_index.next(),
            named: Set::new(),
            flow: Flow::Probe { sent_in: None },
            chunks: VecDeque::new(),
            acknowledged_round: Round(0),
            matched_in: Round(0),
            heard: now,
        }
    }

    /// Returns the highest index known to be durable on the follower and to match the leader's log.
    pub fn match_index(&self) -> Index {
        self.match_index
    }

    /// Returns whether an acknowledgement has named exactly this uncommitted index. That is known
    /// only if the servers sign.
    #[doc(hidden)]
    pub fn has_named(&self, index: Index) -> bool {
        self.named.contains(&index)
    }

    /// Returns the next index to send.
    pub fn next_index(&self) -> Index {
        self.next_index
    }

    /// Returns the replication mode.
    pub fn flow(&self) -> &Flow {
        &self.flow
    }

    /// Returns the latest round that the follower has acknowledged.
    pub fn acknowledged_round(&self) -> Round {
        self.acknowledged_round
    }

    /// Returns the time of the follower's last reply, or the time at which tracking began.
    pub fn heard(&self) -> Time {
        self.heard
    }

    /// Records that the follower replied at `now`.
    pub(super) fn record_reply(&mut self, now: Time) {
        self.heard = self.heard.max(now);
    }

    /// Whether the follower has replied within the maximum election timeout before `now`.
    pub(super) fn is_live(&self, now: Time, config: &Config) -> bool {
        now < self.heard + config.election_timeout_max
    }

    /// Returns the index after which the follower may still need entries from a log with this
    /// `base`. Returns `None` if that log starts too late for the follower anyway.
    pub(super) fn needs_entries_after(&self, base: Index) -> Option<Index> {
        match &self.flow {
            Flow::Snapshot { snapshot, .. } => {
                (snapshot.last.index >= base).then_some(snapshot.last.index)
            }
            _ => (self.next_index > base).then(|| self.match_index.max(base)),
        }
    }

    /// Switches to the newest snapshot if no byte of the current one has arrived. Otherwise a
    /// follower that was down for long would first install an outdated snapshot.
    pub(super) fn renew_snapshot(&mut self, newest: Option<&Snapshot>) {
        if let (Flow::Snapshot { snapshot, offset: 0, .. }, Some(newest)) = (&mut self.flow, newest)
        {
            snapshot.clone_from(newest);
        }
    }

    /// Returns the next append or snapshot chunk that flow control allows the leader of `term` to
    /// send, and records it as sent in `round`.
    pub(super) fn take_outgoing<E: Entry>(
        &mut self,
        log: &Log<E>,
        snapshot: Option<&Snapshot>,
        config: &Config,
        switches: &Switches,
        (term, round): (Term, Round),
    ) -> Option<Outgoing> {
        // An append must name the entry before its first. If that is compacted, only the snapshot
        // can bring the follower up to date (paper §7).
        let previous = Index(self.next_index.0 - 1);
        let lacks_entries = previous < log.base().index;
        if lacks_entries && !matches!(self.flow, Flow::Snapshot { .. }) {
            let snapshot = snapshot.expect("a log with a base has a snapshot that ends there");
            let snapshot = snapshot.clone();
            self.flow = Flow::Snapshot { snapshot, offset: 0, moved_in: round, sent_in: None };
        }

        match &mut self.flow {
            // One probe at a time: if it is rejected, any append after it would be too.
            Flow::Probe { sent_in } if sent_in.is_none() => {
                *sent_in = Some(round);
                let last = batch_end(log, previous, config, switches, term);
                Some(Outgoing::Append(Batch { previous, last }))
            }
            // `next_index` moves on without waiting for the reply, which pipelines the appends.
            Flow::Replicate { in_flight } if in_flight.len() < config.max_inflight_appends => {
                let last = batch_end(log, previous, config, switches, term);
                if last == previous {
                    return None;
                }
                in_flight.push_back(InFlight { last, sent_in: round });
                self.next_index = last.next();
                Some(Outgoing::Append(Batch { previous, last }))
            }
            // Chunks are pipelined too. If none is in flight, or the oldest is lost, sending starts
            // again at the first byte that the follower lacks.
            Flow::Snapshot { snapshot, offset, sent_in, .. } => {
                if sent_in.is_none() {
                    self.chunks.clear();
                }
                let chunk_bytes = config.snapshot_chunk_bytes as u64;
                let next = self
                    .chunks
                    .back()
                    .map_or(*offset, |last| last.offset.saturating_add(chunk_bytes));
                if self.chunks.len() >= snapshot_window(config, switches)
                    || next >= snapshot.data.len() as u64
                {
                    return None;
                }
                self.chunks.push_back(SentChunk { offset: next, sent_in: round });
                sent_in.get_or_insert(round);
                Some(Outgoing::Chunk(snapshot.clone(), next))
            }
            _ => None,
        }
    }

    /// Records any reply to a message of `round`. A much older append that is still unacknowledged
    /// counts as lost, and the leader goes back to probing.
    pub(super) fn record_round(&mut self, round: Round) {
        self.acknowledged_round = self.acknowledged_round.max(round);
        let is_lost = |sent_in: Round| round.0 >= sent_in.0 + ROUNDS_UNTIL_LOST;
        match &mut self.flow {
            Flow::Probe { sent_in } | Flow::Snapshot { sent_in, .. } => {
                if sent_in.is_some_and(is_lost) {
                    *sent_in = None;
                }
            }
            Flow::Replicate { in_flight } => {
                if in_flight.front().is_some_and(|oldest| is_lost(oldest.sent_in)) {
                    self.probe_after(self.match_index);
                }
            }
        }
    }

    /// Records that the follower matches up to `index`.
    pub(super) fn record_match(&mut self, index: Index, latest_round: Round) {
        let advanced = index > self.match_index;
        if advanced {
            self.match_index = index;
            self.matched_in = latest_round;
        }

        // A late reply to an older append may prove nothing new, and must not end a probe.
        let probe_answered = index.next() >= self.next_index;
        match &mut self.flow {
            Flow::Probe { .. } => {
                if advanced || probe_answered {
                    self.next_index = self.match_index.next();
                    self.flow = Flow::Replicate { in_flight: VecDeque::new() };
                }
            }
            // The match index covers all earlier appends, so their own replies are not needed.
            Flow::Replicate { in_flight } => {
                while in_flight.front().is_some_and(|oldest| oldest.last <= self.match_index) {
                    in_flight.pop_front();
                }
                self.next_index = self.next_index.max(self.match_index.next());
            }
            Flow::Snapshot { snapshot, .. } => {
                if self.match_index >= snapshot.last.index {
                    self.next_index = self.match_index.next();
                    self.flow = Flow::Replicate { in_flight: VecDeque::new() };
                } else {
                    self.next_index = self.next_index.max(self.match_index.next());
                }
            }
        }
        self.assert_consistent();
    }

    /// Records that the follower has `received` bytes of the snapshot that ends at `last`,
    /// according to its reply to `round`.
    ///
    /// Only new information triggers further chunks. Otherwise a duplicated reply would cause all
    /// later chunks to be sent twice.
    pub(super) fn record_snapshot_bytes(
        &mut self,
        last: Index,
        received: u64,
        round: Round,
        latest_round: Round,
    ) {
        let Flow::Snapshot { snapshot, offset, moved_in, sent_in } = &mut self.flow else { return };
        let total = snapshot.data.len() as u64;
        if snapshot.last.index != last || received > total {
            return;
        }
        // A follower that restarted reports fewer bytes than before. So does a stale reply, but
        // that cannot be for a later round.
        let has_lost_some = received < *offset && round > *moved_in;
        if received == total {
            self.record_match(last, latest_round);
        } else if received > *offset || has_lost_some {
            // Chunks that have arrived leave the window. After a restart, all are sent again.
            self.chunks.retain(|chunk| !has_lost_some && chunk.offset >= received);
            *offset = received;
            *moved_in = latest_round;
            // The oldest chunk that is left is the next to be watched for loss. `None` stays
            // `None`, because it means that sending must start again at `offset`.
            *sent_in = sent_in.and(self.chunks.front()).map(|oldest| oldest.sent_in);
        }
    }

    /// Records that the follower rejected `prev_index` in its reply to `round`. The logs match at
    /// most up to `last_agreement`.
    pub(super) fn record_rejection(
        &mut self,
        prev_index: Index,
        last_agreement: Index,
        round: Round,
    ) {
        if prev_index == self.match_index && round > self.matched_in {
            // The follower had acknowledged this entry before the message was sent, so it has lost
            // durable entries. The leader can only send everything again.
            self.match_index = Index::ZERO;
            self.probe_after(last_agreement);
            return;
        }

        // Only a rejection of what the leader currently believes may move it back.
        match &self.flow {
            _ if prev_index <= self.match_index => {} // Stale: the index has matched since.
            // The current probe failed. The next one never starts below what has matched.
            Flow::Probe { .. } if prev_index.next() == self.next_index => {
                self.probe_after(last_agreement.max(self.match_index));
            }
            Flow::Probe { .. } => {} // A reply to an earlier probe.
            Flow::Replicate { .. } if prev_index >= self.next_index => {} // Never sent.
            // An earlier append was lost or reordered.
            Flow::Replicate { .. } => self.probe_after(self.match_index),
            Flow::Snapshot { .. } => {} // The snapshot will cover this index.
        }
        self.assert_consistent();
    }

    /// Starts probing with an append whose previous entry is at `index`.
    fn probe_after(&mut self, index: Index) {
        self.next_index = index.next();
        self.flow = Flow::Probe { sent_in: None };
    }

    fn assert_consistent(&self) {
        assert!(self.match_index < self.next_index, "next_index is above match_index");
        if let Flow::Replicate { in_flight } = &self.flow {
            let last_sent = in_flight.back().map_or(self.match_index, |newest| newest.last);
            assert!(
                last_sent.next() == self.next_index,
                "sent entries are in flight or acknowledged"
            );
        }
    }
}

/// Returns the maximum number of unacknowledged snapshot chunks. Pipelining is off only when
/// replaying a run of an early release, which sent one chunk at a time.
pub(super) fn snapshot_window(config: &Config, switches: &Switches) -> usize {
    if switches.pipeline_snapshots { config.max_inflight_appends } else { 1 }
}

/// Returns the last index of the batch after `previous`: as many entries as the limits allow, and
/// at least one if there is any.
fn batch_end<E: Entry>(
    log: &Log<E>,
    previous: Index,
    config: &Config,
    switches: &Switches,
    term: Term,
) -> Index {
    let Some(least) = least_batch_end(log, previous, switches, term) else { return previous };

    // The first entry always fits, or one above the byte limit would stop replication forever.
    let limit = Index(previous.0.saturating_add(config.max_append_entries as u64));
    let mut bytes = 0_usize;
    let fits = |entry: &&E| {
        let is_first = bytes == 0;
        bytes = bytes.saturating_add(entry.size().max(1));
        is_first || bytes <= config.max_append_bytes
    };
    let count = log.between(previous, limit).iter().take_while(fits).count();
    Index(previous.0 + count as u64).max(least)
}

/// Returns the index that a batch must reach whatever its size, which is normally just `previous`.
///
/// The switch `monotonic_log_end` is on only if servers sign their acknowledgements. A batch must
/// then reach the leader's first entry of `term`, so that it never moves the end of the follower's
/// log backwards. `None` means that there is no such entry yet.
fn least_batch_end<E: Entry>(
    log: &Log<E>,
    previous: Index,
    switches: &Switches,
    term: Term,
) -> Option<Index> {
    if !switches.monotonic_log_end {
        return Some(previous);
    }
    Some(log.first_index_of(term)?.max(previous))
}
