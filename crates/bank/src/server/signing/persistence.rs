//! The state that a signing server stores and recovers beyond Raft's own state.
//!
//! Its `state` record, which holds the term and vote, also names the last block of the log that it
//! voted for, so that it cannot sign a second vote after a crash, and holds the certificate (a
//! majority's signed acknowledgements) of the stored commit index.
//!
//! In the usual [order of writes](crate::server::storage), the log's end briefly moves backwards.
//! A server that crashed there could vote for a log that ends before a block that it has signed
//! for, which an audit counts as a lie. So the new blocks and any snapshot are first written under
//! a single key, as a [`Replacement`]. That write is the atomic switch: after it, recovery
//! completes the remaining steps. The key is removed at the end.

use super::{Certificates, Signing};
use crate::base::{Endpoint, Index, Map, Rule, Rules, ServerId};
use crate::chain::Block;
use crate::disk::layout::ServerKey;
use crate::disk::{Write, record};
use crate::server::recovered::Recovered;
use crate::server::storage::{Changes, State, removal};
use crate::server::{Checkpoint, Setup};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

impl Signing {
    /// Restores a server's signing state from its disk. Returns `None` if signatures are disabled.
    pub(in crate::server) fn recover(
        setup: &Setup,
        id: ServerId,
        disk: &Recovered,
    ) -> Option<Self> {
        let keys = setup.keys.as_ref()?;
        Some(Self {
            signer: keys.signer(Endpoint::Server(id)),
            verifier: keys.verifier.clone(),
            voted_for: disk.voted_for.map(|last| (disk.hard_state.term, last)),
            votes: Map::new(),
            answers: Map::new(),
            certified: None,
            certificates: Certificates::recover(disk),
            early: None,
        })
    }

    /// Adds the log that the stored vote is for to a `state` record.
    pub(in crate::server) fn add_to(&self, state: &mut State) {
        state.voted_for = state.vote.and(self.voted_for).map(|(_, last)| last);
    }
}

impl Setup {
    /// Returns whether a log's end never moves backwards, not even between two writes.
    pub(in crate::server) fn log_end_only_advances(&self) -> bool {
        self.rules.is_on(Rule::Signatures)
    }
}

/// An atomic replacement of the log's tail, stored under the key `change` while in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Replacement {
    /// The new snapshot, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub snapshot: Option<Checkpoint>,
    /// The blocks above this index are replaced.
    pub after: Index,
    /// The new blocks.
    pub blocks: Vec<Block>,
}

impl Replacement {
    /// Returns the replacement for these changes, if they truncate the log of a signing server.
    pub(in crate::server) fn of(changes: &Changes, rules: Rules) -> Option<Self> {
        if !rules.is_on(Rule::Signatures) {
            return None;
        }
        let last_kept = changes.truncate_from?.previous()?;
        let base = changes.snapshot.map_or(Index::ZERO, Checkpoint::height);
        let blocks = changes.append.iter().map(|(_, block)| block.clone()).collect();
        Some(Self { snapshot: changes.snapshot.cloned(), after: last_kept.max(base), blocks })
    }

    /// Applies an interrupted replacement to the snapshot and the blocks that were read from the
    /// disk. Returns the writes that do the same to the disk.
    pub(in crate::server) fn finish(
        self,
        checkpoint: &mut Option<Checkpoint>,
        block_texts: &mut Map<Index, Arc<str>>,
    ) -> Vec<Write> {
        let Self { snapshot, after, blocks } = self;
        let mut writes: Vec<Write> = Vec::new();
        if let Some(snapshot) = snapshot {
            writes.push(Write::put(ServerKey::Snapshot.to_string(), record::write(&snapshot)));
            *checkpoint = Some(snapshot);
        }

        // Remove the old blocks beyond the new end, and overwrite the others.
        let replaced = block_texts.split_off(&after.next());
        let new_last = after.0 + blocks.len() as u64;
        writes.extend(replaced.into_keys().rev().filter(|height| height.0 > new_last).map(removal));
        for (height, block) in (after.0 + 1..).map(Index).zip(&blocks) {
            writes.push(Write::put(ServerKey::Block(height).to_string(), block.text()));
            block_texts.insert(height, block.text());
        }

        // The record goes last, so that another crash only repeats these writes.
        writes.push(Write::remove(ServerKey::Change.to_string()));
        writes
    }
}
