//! The events that a server reports to the trace.
//!
//! The trace is the record of a run. It feeds the checkers, the log and the diagram, and no server
//! or client acts on it. The Raft core has no events, so [`Server::report`] derives those about
//! elections and commits by comparing its state with the last one reported.

use super::{Checkpoint, Server};
use crate::bank::{Reply, Request, RequestId};
use crate::base::{AccountId, Change, Index, Membership, ServerId, Term};
use crate::chain::Block;
use raftbank_raft::{Raft, Role};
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

/// The Raft state last reported to the trace, used to detect changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReportedState {
    pub term: Term,
    pub vote: Option<ServerId>,
    pub role: Role,
    pub leader: Option<ServerId>,
    /// The target of a leadership transfer in progress.
    pub transferee: Option<ServerId>,
    pub commit: Index,
}

impl ReportedState {
    pub(super) fn of(raft: &Raft<Block>) -> Self {
        Self {
            term: raft.term(),
            vote: raft.vote(),
            role: raft.role(),
            leader: raft.leader(),
            transferee: raft.transferee(),
            commit: raft.commit(),
        }
    }
}

impl Server {
    /// Reports changes of term, vote, role, leadership transfer and commit index to the trace.
    pub(super) fn report(&mut self) {
        let before = self.reported;
        let after = ReportedState::of(&self.raft);
        let is_new_term = after.term != before.term;
        let facts = &mut self.output.facts;

        // A vote for the same candidate in a new term is a new vote.
        if is_new_term {
            facts.push(Fact::EnteredTerm(after.term));
        }
        if is_new_term || after.vote != before.vote {
            facts.extend(after.vote.map(|candidate| Fact::Voted(after.term, candidate)));
        }

        // A single-server cluster passes through the candidate role within one call.
        let was_elected = after.role == Role::Leader && before.role != Role::Leader;
        if was_elected && (is_new_term || before.role != Role::Candidate) {
            facts.push(Fact::BecameCandidate(after.term));
        }
        if is_new_term || after.role != before.role || after.leader != before.leader {
            facts.push(match after.role {
                Role::Follower => Fact::BecameFollower(after.term, after.leader),
                Role::PreCandidate => Fact::BecamePreCandidate(after.term),
                Role::Candidate => Fact::BecameCandidate(after.term),
                Role::Leader => Fact::BecameLeader(after.term),
            });
        }

        // A leadership transfer has failed if it ends while this server still leads. Runs saved by
        // the first release lack that event, and must replay without it.
        if after.transferee != before.transferee {
            let still_leads = after.role == Role::Leader && !is_new_term;
            if still_leads && self.setup.rules.has(Change::ReportFailedTransfer) {
                facts.extend(before.transferee.map(Fact::TransferGivenUp));
            }
            facts.extend(after.transferee.map(Fact::TransferBegan));
        }

        if after.commit != before.commit {
            facts.push(Fact::Committed(after.commit));
        }
        self.reported = after;
    }
}
