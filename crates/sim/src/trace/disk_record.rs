//! Summarizes a server's disk writes for the trace, by parsing the bytes that were written.
//!
//! The checkers build their copy of each disk from these [`DiskRecord`]s. The small structs here
//! read only the fields that they need, without the server's own decoding.

use crate::action::Action;
use raftbank_bank::base::{Hash, Index, ServerId, Term};
use raftbank_bank::disk::Write;
use raftbank_bank::disk::layout::ServerKey;
use serde::Deserialize;

/// A durable write, reduced to what the checkers need: the hard state, or the position and hash of
/// a block or of a snapshot's last block.
///
/// It is parsed from the bytes, not taken from what the server meant to write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskRecord {
    /// The current term, the vote in it, and the commit index.
    State {
        term: Term,
        vote: Option<ServerId>,
        /// The index and hash of the last block that the record calls committed.
        committed: Option<(Index, Hash)>,
    },
    /// A block.
    Block {
        /// The index in the key.
        height: Index,
        term: Term,
        /// The hash in the stored value.
        hash: Hash,
    },
    /// The block at this index was removed.
    Removed(Index),
    /// A snapshot of all blocks up to this one.
    Snapshot { height: Index, term: Term, hash: Hash },
    /// Anything that this version does not write.
    Other,
}

/// A record, without its checksum.
#[derive(Deserialize)]
struct Record<T> {
    value: T,
}

#[derive(Deserialize)]
struct State {
    term: Term,
    vote: Option<ServerId>,
    committed: Option<Committed>,
}

#[derive(Deserialize)]
struct Committed {
    height: Index,
    hash: Hash,
}

/// The fields of a stored block that identify it. The others are skipped.
#[derive(Deserialize)]
struct Head {
    height: Index,
    term: Term,
    hash: Hash,
}

#[derive(Deserialize)]
struct Snapshot {
    block: Head,
}

impl DiskRecord {
    /// Summarizes one write.
    pub fn of(write: &Write) -> Self {
        let Ok(key) = write.key().parse::<ServerKey>() else { return Self::Other };
        let read = match write {
            Write::Remove { .. } => Self::removed(key),
            Write::Put { value, .. } => Self::read(key, value),
        };
        read.unwrap_or(Self::Other)
    }

    fn removed(key: ServerKey) -> Option<Self> {
        match key {
            ServerKey::Block(height) => Some(Self::Removed(height)),
            ServerKey::State | ServerKey::Snapshot | ServerKey::Change => None,
        }
    }

    /// Returns the server and the index of the block that an action writes to a disk, if any.
    pub(crate) fn forged_block(action: &Action) -> Option<(ServerId, Index)> {
        let Action::Edit { server, key, value: Some(value) } = action else { return None };
        match Self::read(key.parse().ok()?, value)? {
            Self::Block { height, .. } => Some((*server, height)),
            _ => None,
        }
    }

    /// Parses the value of a key on a server's disk. The checksum is not verified.
    pub fn read(key: ServerKey, value: &str) -> Option<Self> {
        match key {
            ServerKey::State => {
                let record: Record<State> = serde_json::from_str(value).ok()?;
                let State { term, vote, committed } = record.value;
                let committed = committed.map(|last| (last.height, last.hash));
                Some(Self::State { term, vote, committed })
            }
            ServerKey::Block(height) => {
                let Head { term, hash, .. } = serde_json::from_str(value).ok()?;
                Some(Self::Block { height, term, hash })
            }
            ServerKey::Snapshot => {
                let record: Record<Snapshot> = serde_json::from_str(value).ok()?;
                let Head { height, term, hash } = record.value.block;
                Some(Self::Snapshot { height, term, hash })
            }
            // This key announces a replacement of the log's tail. The writes of that replacement
            // follow one by one, and are summarized then.
            ServerKey::Change => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::bank::Ledger;
    use raftbank_bank::base::{AccountId, Membership};
    use raftbank_bank::chain;
    use raftbank_bank::disk::record;
    use raftbank_bank::server::Checkpoint;

    #[test]
    fn summarizes_each_kind_of_write() {
        let s1 = ServerId::new(1);
        let opening = AccountId::first(2).map(|account| (account, 10)).collect();
        let ledger = Ledger::open(&opening).unwrap();
        let block = chain::genesis(&ledger);
        let (height, term, hash) = (block.height(), block.term(), block.hash());
        let text = serde_json::to_string(&block).unwrap();
        let membership = Membership::of(s1);
        let checkpoint = record::write(&Checkpoint { block, ledger, membership, proof: None });
        let state = |committed| DiskRecord::State { term: Term(3), vote: s1, committed };
        let former = serde_json::json!({"term": 3, "vote": "S1"});
        let last = serde_json::json!({"height": 7, "hash": hash});
        let present = serde_json::json!({"term": 3, "vote": "S1", "committed": last});
        for (write, expected) in [
            (Write::put("state", record::write(&former)), state(None)),
            (Write::put("state", record::write(&present)), state(Some((Index(7), hash)))),
            (Write::put("block/7", text), DiskRecord::Block { height: Index(7), term, hash }),
            (Write::remove("block/7"), DiskRecord::Removed(Index(7))),
            (Write::put("snapshot", checkpoint), DiskRecord::Snapshot { height, term, hash }),
            (Write::put("block/7", "{}"), DiskRecord::Other),
            (Write::put("state", "rubbish"), DiskRecord::Other),
            (Write::remove("state"), DiskRecord::Other),
            (Write::remove("block/07"), DiskRecord::Other),
        ] {
            assert_eq!(DiskRecord::of(&write), expected, "{write:?}");
        }
    }
}
