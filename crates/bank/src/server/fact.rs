//! The events that a server reports to the trace.
//!
//! They feed the checkers, the log and the diagram. No server or client acts on them.

use super::Checkpoint;
use crate::bank::{Reply, Request, RequestId};
use crate::base::{AccountId, Index, Membership, ServerId, Term};
use crate::chain::Block;
use std::sync::Arc;

/// An event on one server.
#[derive(Clone, Debug)]
pub enum Fact {
    /// The server started with this state from its disk.
    Recovered {
        /// Its current term.
        term: Term,
        /// Its vote in that term.
        vote: Option<ServerId>,
        /// Its snapshot, which covers only committed blocks.
        snapshot: Option<Arc<Checkpoint>>,
        /// Its log, starting at index 1 or after the snapshot.
        blocks: Arc<[Block]>,
    },
    /// The server entered a higher term.
    EnteredTerm(Term),
    /// The server became a follower in this term, of this leader if known.
    BecameFollower(Term, Option<ServerId>),
    /// The server started a pre-vote. The term is its current one, not the proposed one.
    BecamePreCandidate(Term),
    /// The server started an election in this term.
    BecameCandidate(Term),
    /// The server won the election of this term.
    BecameLeader(Term),
    /// The server voted for this candidate in this term.
    Voted(Term, ServerId),
    /// The leader started mining the block at this index.
    MiningBegan {
        height: Index,
        /// The number of transactions, which can be 0, as in a term's opening block (paper §8).
        transactions: usize,
    },
    /// The leader found a valid nonce.
    Mined {
        block: Block,
        /// The number of nonces tried.
        attempts: u64,
    },
    /// The server abandoned a block, because it lost or is transferring its leadership.
    MiningDropped {
        height: Index,
        /// The number of nonces tried.
        attempts: u64,
    },
    /// The server removed its blocks from this index on, because they conflict with the leader's.
    Truncated(Index),
    /// The server appended a block to its log.
    Appended(Block),
    /// The server rejected a block from a leader.
    BlockRefused {
        from: ServerId,
        /// The index that the block would have had.
        height: Index,
        /// The verification error.
        why: String,
    },
    /// The server compacted its log up to this checkpoint. As with [`Fact::Appended`], the disk
    /// write follows later.
    SnapshotTaken(Arc<Checkpoint>),
    /// The server installed a leader's snapshot, because the blocks that it needed were compacted.
    /// Its log now starts after the checkpoint's block. Earlier blocks are discarded, and so are
    /// later ones that do not follow from it. As with [`Fact::Appended`], the disk write follows
    /// later.
    SnapshotInstalled {
        from: ServerId,
        /// The installed snapshot.
        checkpoint: Arc<Checkpoint>,
    },
    /// The server rejected a snapshot from a leader.
    SnapshotRefused {
        from: ServerId,
        /// The last index that the snapshot claims to cover.
        height: Index,
        /// The verification error.
        why: String,
    },
    /// The effective membership changed, because a block with a membership was appended or
    /// truncated.
    MembershipChanged(Membership),
    /// The leader started to transfer its leadership to this server.
    TransferBegan(ServerId),
    /// The leader aborted the transfer, because this server did not take over in time or is no
    /// longer a voter.
    TransferGivenUp(ServerId),
    /// The server's commit index advanced to this value.
    Committed(Index),
    /// The server applied a committed block to its ledger.
    Applied {
        block: Block,
        /// All balances after the block.
        balances: Arc<[(AccountId, u64)]>,
    },
    /// The leader added a request to its mempool.
    Queued(Request),
    /// The server relayed a request to this leader.
    Relayed(RequestId, ServerId),
    /// The server is holding a request until it knows a leader.
    Held(RequestId),
    /// The server replied to a client.
    Replied(Reply),
}
