//! Checks each [`ReplicationFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.

use super::recording::{arrived, reported, sent};
use super::{CheckResult, GroundTruth};
use crate::facts::{Hold, Rejection, ReplicationFact};
use raftbank_bank::base::ServerId;
use raftbank_bank::chain::Block;
use raftbank_bank::server::Fact;
use raftbank_raft::Message;
use raftbank_sim::trace::{Event, EventKind};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "syncing",
    "uncounted",
    "withheld: own disk",
    "withheld: probing",
    "withheld: sent",
    "rejected: log mismatch",
    "refused",
    "altered",
];

impl GroundTruth<'_> {
    pub(super) fn replication(&self, fact: &ReplicationFact<'_>) -> CheckResult {
        let recording = self.recording;
        match *fact {
            ReplicationFact::Syncing { server, block, .. } => (
                "syncing",
                recording.now(server).logs(block) && !recording.now(server).stores(block),
            ),
            ReplicationFact::Uncounted { leader, voter, block } => {
                let state = recording.now(voter);
                // A snapshot only stands for the block if the block is committed.
                let in_snapshot = state.stored_base() >= Some(block.height())
                    && recording.now(leader).commit >= block.height();
                let progress =
                    self.world.server(leader).and_then(|server| server.raft().progress(voter));
                let is_behind = progress.is_some_and(|known| known.match_index() < block.height());
                ("uncounted", (state.stores(block) || in_snapshot) && is_behind)
            }
            ReplicationFact::Withheld { leader, voter, block, never_sent, hold } => {
                let was_sent = self.was_sent(leader, voter, block);
                let is_writing =
                    self.world.node(leader).is_some_and(|node| node.disk().staged().len() > 0);
                let (kind, is_true) = match hold {
                    Hold::OwnDisk => ("withheld: own disk", is_writing),
                    Hold::Snapshot(height) => {
                        ("withheld: snapshot", recording.now(voter).commit >= height)
                    }
                    Hold::Probing => ("withheld: probing", true),
                    Hold::Window(appends) => ("withheld: window", appends > 0),
                    Hold::Sent => (
                        "withheld: sent",
                        was_sent || is_writing || recording.liars.contains(&leader),
                    ),
                };
                (kind, is_true && !(never_sent && was_sent))
            }
            ReplicationFact::Rejected { voter, block, arrival, rejection } => {
                let Some((_, _, Message::AppendEntries(append))) = arrived(arrival) else {
                    return ("rejected", false);
                };
                let before = recording.before(voter, arrival);
                let previous = append.prev_log;
                let mut positions = before.log.iter().map(|entry| (entry.height(), entry.term()));
                let fits = positions.any(|position| position == (previous.index, previous.term));
                let (kind, is_true) = match rejection {
                    Rejection::LogMismatch { .. } => {
                        ("rejected: log mismatch", !fits && before.term <= append.term)
                    }
                    Rejection::StaleTerm(term) => {
                        ("rejected: stale term", before.term == term && append.term < term)
                    }
                    Rejection::Unknown => ("rejected: unknown", true),
                };
                (kind, is_true && !recording.now(voter).logs(block))
            }
            ReplicationFact::Refused { server, refused, height, times, .. } => {
                // Collect the server's refusals, newest first, back to the last block that it took.
                let facts =
                    recording.back_from(refused).filter_map(|event| reported(event, server));
                let in_a_row = facts.take_while(|fact| !matches!(fact, Fact::Appended(_)));
                let refusals = in_a_row.filter_map(|fact| match fact {
                    Fact::BlockRefused { height, .. } | Fact::SnapshotRefused { height, .. } => {
                        Some(*height)
                    }
                    _ => None,
                });
                let refusals: Vec<_> = refusals.collect();
                ("refused", refusals.first() == Some(&height) && refusals.len() >= times)
            }
            ReplicationFact::Altered { refused, altered } => {
                let is_same_turn = recording.turn(altered) == recording.turn(refused);
                ("altered", matches!(altered.kind, EventKind::Tampered(_)) && is_same_turn)
            }
            ReplicationFact::Reinstalled { follower, ref installs, .. } => {
                let installs_one = |event: &&Event| {
                    recording.after(follower, event).base > recording.before(follower, event).base
                };
                ("reinstalled", installs.iter().all(installs_one))
            }
        }
    }

    /// True if a leader has sent a block to a voter in its present term.
    fn was_sent(&self, leader: ServerId, voter: ServerId, block: &Block) -> bool {
        let term = self.recording.now(leader).term;
        self.recording.events.iter().rev().any(|event| {
            matches!(sent(event), Some((from, to, Message::AppendEntries(append)))
                if (from, to, append.term) == (leader, voter, term) && append.entries.iter().any(|entry| entry.hash() == block.hash()))
        })
    }
}
