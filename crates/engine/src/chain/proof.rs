//! What proves who made a block, where servers sign what they say.

use super::Block;
use crate::base::{Endpoint, Membership, ServerId};
use crate::sign::{CommitCertificate, ElectionCertificate, Signature, Text, Verifier};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The signatures that come with a block. They are not part of what is hashed: each proves itself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BlockProof {
    /// Who made the block.
    pub leader: ServerId,
    /// The leader's signature for it.
    pub signature: Signature,
    /// In the first block of a term: the votes that made the leader.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election: Option<Arc<ElectionCertificate>>,
    /// In a block that changes the members: that the change before it is committed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub change: Option<Arc<CommitCertificate>>,
    /// For each transaction, the signature of the client who pays.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub transfers: Vec<Signature>,
}

/// Checks the signatures of a block: that whoever leads its term made it, and that whoever pays
/// wanted to. `members` are those at its parent.
pub fn verify_proof(
    parent: &Block,
    block: &Block,
    members: &Membership,
    verifier: &Verifier,
) -> Result<(), String> {
    let proof = block.proof().ok_or("nobody has signed it")?;
    let leader = proof.leader;
    if !verifier.verify(Endpoint::Server(leader), &Text::Block(block.id()), &proof.signature) {
        return Err(format!("the signature of {leader} is wrong"));
    }
    match &proof.election {
        Some(_) if block.term() == parent.term() => {
            return Err("it brings votes in the middle of a term".to_owned());
        }
        Some(election) => verify_election(election, parent, block, members, verifier)?,
        None if block.term() > parent.term() => {
            return Err(format!("nothing proves that {leader} was elected"));
        }
        None if parent.proof().map(|proof| proof.leader) != Some(leader) => {
            return Err(format!("{leader} does not lead term {}", block.term()));
        }
        None => {}
    }
    verify_transfers(block, &proof.transfers, verifier)
}

fn verify_election(
    election: &ElectionCertificate,
    parent: &Block,
    block: &Block,
    members: &Membership,
    verifier: &Verifier,
) -> Result<(), String> {
    let leader = block.proof().map(|proof| proof.leader);
    if (election.term, Some(election.candidate)) != (block.term(), leader) {
        let (candidate, term) = (election.candidate, election.term);
        return Err(format!("its votes are for {candidate} in term {term}"));
    }
    if election.last != parent.id() {
        return Err(format!("its votes are for a log that ends with {}", election.last));
    }
    if election.maker.map(|maker| maker.0) != parent.proof().map(|proof| proof.leader) {
        return Err("its votes name another maker of the block before it".to_owned());
    }
    election.verify(verifier, members).map_err(|error| format!("its votes: {error}"))
}

fn verify_transfers(
    block: &Block,
    signatures: &[Signature],
    verifier: &Verifier,
) -> Result<(), String> {
    let transactions = &block.body().transactions;
    let is_signed = |(place, transaction): (usize, &crate::bank::Transaction)| {
        let payer = Endpoint::Client(transaction.id.client);
        let signature = signatures.get(place);
        signature.is_some_and(|it| verifier.verify(payer, &transaction.text(), it))
    };
    let unsigned = transactions.iter().enumerate().find(|it| !is_signed(*it));
    match unsigned {
        Some((_, transaction)) => {
            Err(format!("{} has not signed {}", transaction.id.client, transaction.id))
        }
        None if signatures.len() > transactions.len() => {
            Err("it has more signatures than transactions".to_owned())
        }
        None => Ok(()),
    }
}

#[cfg(test)]
#[path = "proof_tests.rs"]
mod tests;
