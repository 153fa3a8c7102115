//! Signatures, an optional layer around the server
//! ([`Rule::Signatures`](crate::base::Rule::Signatures)). Skip this folder on a first reading.
//!
//! Raft trusts its servers. With signatures it still does, but a server that lies leaves evidence
//! for an [audit](crate::audit). The Raft core sees no signature: the server calls the helpers in
//! this folder before and after it. With signatures off, they accept everything and attach nothing.
//!
//! | file | what it signs or verifies |
//! |---|---|
//! | [`messages`] | votes and acknowledgements |
//! | [`blocks`] | a client's transfer, and a leader's block |
//! | [`certificate`] | a majority's acknowledgements, which prove a commit |
//! | [`snapshots`] | the certificates that outlive compacted blocks |
//! | [`persistence`] | the part of all this that must survive a crash |
//! | [`excerpt`] | receipts and exported chains |
//! | [`legacy`] | the certificates in runs and banks of earlier releases |
//!
//! # Three rules beyond Raft
//!
//! With signatures, a log's end never moves back, a commit needs a majority's signatures of one
//! block, and a disk's log changes in one step. Raft is safe without these rules. They ensure that
//! no honest server can be proved to lie, and [`audit`](crate::audit) has the argument.

mod blocks;
mod certificate;
#[cfg(test)]
mod certificate_tests;
mod excerpt;
mod legacy;
mod messages;
mod persistence;
mod snapshots;
#[cfg(test)]
mod tests;

pub use excerpt::excerpt_of_disk;
pub use legacy::mend_stalled_change;
pub(crate) use persistence::Replacement;
pub use snapshots::CheckpointProof;

use super::Setup;
use crate::base::{Endpoint, Hash, Index, Map, ServerId, Term};
use crate::sign::{Answer, BlockId, CommitCertificate, Keyring, Signature, Signer, Text, Verifier};
use certificate::Certificates;
use std::sync::Arc;

/// The key material for signing and verifying.
#[derive(Clone, Debug)]
pub struct Keys {
    /// The seed that all private keys derive from. Each server and client uses only its own key.
    seed: u64,
    genesis: Hash,
    /// Verifies the signatures of all servers and clients.
    pub verifier: Verifier,
}

impl Keys {
    /// Creates the keys for the chain with this genesis hash, which commits to `keyring`.
    pub fn new(seed: u64, keyring: Keyring, genesis: Hash) -> Self {
        Self { seed, genesis, verifier: Verifier::new(keyring, genesis) }
    }

    /// Returns the signer for one server or client.
    pub fn signer(&self, owner: Endpoint) -> Signer {
        Signer::new(self.seed, owner, self.genesis)
    }
}

/// The signature or certificate attached to a Raft message.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MessageProof {
    /// The message needs no proof, or signatures are disabled.
    #[default]
    None,
    /// The sender votes for a candidate whose log ends with this block.
    Vote(BlockId, Signature),
    /// The sender has this block on its disk.
    Answer(Answer),
    /// The leader's proof of its commit index.
    Commit(Arc<CommitCertificate>),
}

/// The statement that each message of a batch will sign when it is sent, in the same order.
pub(super) type Statements = Vec<Option<Text>>;

/// A server's keys, and the signatures that it has collected.
#[derive(Clone, Debug)]
pub(super) struct Signing {
    signer: Signer,
    verifier: Verifier,
    /// The latest term in which it voted, and that candidate's last block.
    voted_for: Option<(Term, BlockId)>,
    /// The votes that it received in that term.
    votes: Map<ServerId, Signature>,
    /// The followers' signed acknowledgements in that term, from the commit index upwards.
    answers: Map<ServerId, Map<Index, Answer>>,
    /// The last block for which it built a commit certificate as leader.
    certified: Option<BlockId>,
    certificates: Certificates,
    /// A newer certificate whose block has not arrived yet.
    early: Option<Arc<CommitCertificate>>,
}

impl Signing {
    /// Returns the last block of the candidate that it voted for in this term.
    fn last_voted_for(&self, term: Term) -> Option<BlockId> {
        self.voted_for.filter(|(voted, _)| *voted == term).map(|(_, last)| last)
    }

    /// Signs an acknowledgement of this block.
    fn answer(&self, block: BlockId) -> Answer {
        let signature = self.signer.sign(&Text::Answer(block));
        Answer { height: block.height, hash: block.hash, signature }
    }
}

impl Setup {
    /// Returns whether the servers and clients of this cluster sign.
    pub(super) fn signs(&self) -> bool {
        self.keys.is_some()
    }
}
