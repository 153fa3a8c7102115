//! A fixture that builds signed blocks, certificates and excerpts for a bank of three servers.

use crate::audit::{Bank, Excerpt};
use crate::bank::{Ledger, RequestId, Transaction};
use crate::base::{AccountId, ClientId, Endpoint, Membership, ServerId, Term};
use crate::chain::{Block, BlockProof, Candidate, genesis_with_keys};
use crate::sign::{
    Answer, CommitCertificate, ElectionCertificate, Keyring, Signature, Signer, Text,
};
use std::sync::Arc;

/// A bank of three servers, with access to all their private keys.
pub(super) struct Fixture(pub Arc<Bank>);

pub(super) fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server")
}

pub(super) fn opening() -> Ledger {
    Ledger::open(&AccountId::first(3).map(|account| (account, 100)).collect()).expect("a bank")
}

pub(super) fn alice(seq: u64) -> RequestId {
    RequestId { client: ClientId::new(1).expect("Alice"), seq }
}

impl Fixture {
    pub(super) fn new() -> Self {
        let keys = Keyring::new(1);
        let members = Membership::of(ServerId::first(3));
        let genesis = genesis_with_keys(&opening(), &keys, &members);
        Self(Arc::new(Bank { genesis, keys, members }))
    }

    pub(super) fn sign(&self, owner: Endpoint, text: Text) -> Signature {
        Signer::new(1, owner, self.0.genesis.hash()).sign(&text)
    }

    /// Builds the block after `parent` in which Alice's request `seq` pays Bob `amount`.
    pub(super) fn block(
        &self,
        parent: &Block,
        (term, leader): (u64, u8),
        seq: u64,
        amount: u64,
    ) -> Block {
        let to = AccountId::new(2).expect("Bob");
        let payment = Transaction { id: alice(seq), lowest_unanswered: 1, to, amount };
        let block = Candidate::build(parent, Term(term), 0, &opening(), [payment]).into_block(0);
        self.signed(
            block,
            leader,
            vec![self.sign(Endpoint::Client(alice(seq).client), payment.text())],
        )
    }

    /// Builds a block by S3 that changes the membership, with a certificate for the change
    /// `before`.
    pub(super) fn change(
        &self,
        parent: &Block,
        members: &Membership,
        before: Option<&Block>,
    ) -> Block {
        let candidate = Candidate::build(parent, Term(1), 0, &opening(), []);
        let block = candidate.with_membership(Some(members.clone())).into_block(0);
        let block = self.signed(block, 3, Vec::new());
        let change = before.map(|before| self.commit(&[(1, before), (3, before)]));
        with(&block, |proof| proof.change = change)
    }

    pub(super) fn signed(&self, block: Block, leader: u8, transfers: Vec<Signature>) -> Block {
        let leader = server(leader);
        let signature = self.sign(Endpoint::Server(leader), Text::Block(block.id()));
        block.with_proof(BlockProof { leader, signature, election: None, change: None, transfers })
    }

    /// Makes `block` the first of its term by attaching the votes of `voters`.
    pub(super) fn opens(&self, block: &Block, parent: &Block, voters: [u8; 2]) -> Block {
        let term = block.term();
        let candidate = block.proof().expect("it is signed").leader;
        let last = parent.id();
        let text = Text::Vote { term, candidate, last };
        let votes = voters
            .map(server)
            .map(|voter| (voter, self.sign(Endpoint::Server(voter), text)))
            .into();
        let maker = parent.proof().map(|proof| (proof.leader, proof.signature));
        let election = ElectionCertificate { term, candidate, last, maker, votes };
        with(block, |proof| proof.election = Some(election.into()))
    }

    pub(super) fn commit(&self, answers: &[(u8, &Block)]) -> Arc<CommitCertificate> {
        let answer = |(number, block): &(u8, &Block)| {
            let signature = self.sign(Endpoint::Server(server(*number)), Text::Answer(block.id()));
            (server(*number), Answer { height: block.height(), hash: block.hash(), signature })
        };
        let term = answers[0].1.term();
        CommitCertificate { term, answers: answers.iter().map(answer).collect() }.into()
    }

    /// Builds an excerpt of genesis and these blocks.
    pub(super) fn excerpt(&self, blocks: &[&Block], commit: Arc<CommitCertificate>) -> Excerpt {
        let blocks = [&self.0.genesis].into_iter().chain(blocks.iter().copied()).cloned();
        Excerpt {
            bank: self.0.clone(),
            request: None,
            members: None,
            elections: Vec::new(),
            blocks: blocks.collect(),
            commit: Some(commit),
        }
    }

    /// Builds a chain of three blocks by S3 in term 1, and one by S1 in term 2.
    pub(super) fn two_terms(&self) -> Excerpt {
        let genesis = &self.0.genesis;
        let first = self.opens(&self.block(genesis, (1, 3), 1, 5), genesis, [2, 3]);
        let second = self.block(&first, (1, 3), 2, 6);
        let third = self.block(&second, (1, 3), 3, 7);
        let last = self.opens(&self.block(&third, (2, 1), 4, 101), &third, [1, 2]);
        self.excerpt(&[&first, &second, &third, &last], self.commit(&[(1, &last), (2, &last)]))
    }
}

pub(super) fn with(block: &Block, change: impl FnOnce(&mut BlockProof)) -> Block {
    let mut proof = block.proof().expect("it is signed").clone();
    change(&mut proof);
    block.with_proof(proof)
}

/// Extracts and verifies the receipt for Alice's request `seq`.
pub(super) fn receipt(chain: &Excerpt, seq: u64) -> Result<Excerpt, String> {
    let receipt = chain.receipt(alice(seq))?;
    receipt.verify_receipt()?;
    Ok(receipt)
}
