//! Offline verification of a single excerpt, from its hashes and signatures alone.

use super::error::{BlockFlaw, ExcerptError};
use super::members::KnownMembers;
use super::{ELECTIONS_KEPT, Excerpt};
use crate::bank::{Outcome, Refusal, Transaction};
use crate::base::{Endpoint, Index, Membership};
use crate::chain::{Block, check_proof};
use crate::sign::{CertificateError, ElectionCertificate, Text, Verifier};

/// A membership, and the index from which it applies.
#[derive(Clone, Copy)]
struct Members<'a> {
    since: Index,
    membership: &'a Membership,
}

impl Excerpt {
    /// Verifies the whole excerpt, and returns the highest block that it proves committed.
    pub fn verify(&self) -> Result<Option<&Block>, String> {
        Ok(self.committed_block()?)
    }

    /// Verifies the blocks from the first upwards, and then finds the highest that the commit
    /// certificate proves.
    fn committed_block(&self) -> Result<Option<&Block>, ExcerptError> {
        let verifier = self.bank.checked_verifier()?;
        let first = self.verify_first_block(&verifier)?;

        // Each block is checked against its parent's membership, so keep the one after each block.
        let membership = self.first_members();
        let mut members = vec![Members { since: first.height(), membership }];
        for (parent, block) in self.blocks.iter().zip(&self.blocks[1..]) {
            let after = self.verify_next(parent, block, members[members.len() - 1], &verifier);
            members.push(after.map_err(|flaw| ExcerptError::Block(block.id(), flaw))?);
        }
        let Some(commit) = &self.commit else { return Ok(None) };
        commit.verify(&verifier).map_err(ExcerptError::CommitCertificate)?;
        let downwards = self.blocks.iter().zip(&members).rev();
        let committed =
            commit.commits(downwards.map(|(block, members)| (block.id(), members.membership)));
        Ok(self.blocks.iter().find(|block| Some(block.id()) == committed))
    }

    /// Verifies a receipt, and returns its transfer, the outcome and the containing block. Fails if
    /// the receipt claims a membership that it does not prove.
    pub fn verify_receipt(&self) -> Result<(Transaction, Outcome, &Block), String> {
        let payment = self.payment(self.verify()?)?;
        KnownMembers::default().check(self).map_err(|error| error.to_string())?;
        Ok(payment)
    }

    /// Returns the membership that the excerpt claims for its first block.
    pub(super) fn first_members(&self) -> &Membership {
        self.members.as_ref().unwrap_or(&self.bank.members)
    }

    /// Returns a receipt's transfer, if its block is at or below the `committed` one.
    fn payment(
        &self,
        committed: Option<&Block>,
    ) -> Result<(Transaction, Outcome, &Block), ExcerptError> {
        let request = self.request.ok_or(ExcerptError::NotAReceipt)?;
        let committed = committed.map(Block::height);
        let (block, transaction, outcome) = self.find_transfer(request)?;
        if committed.is_none_or(|committed| committed < block.height()) {
            return Err(ExcerptError::Uncommitted(block.id()));
        }
        Ok((*transaction, outcome, block))
    }

    /// Verifies the excerpt, and describes what it proves in one sentence without a full stop.
    pub fn describe(&self) -> Result<String, String> {
        let proved = self.summary(self.verify()?)?;
        Ok(match &self.members {
            Some(members) => format!("{proved}, if {members} were the members by then"),
            None => proved,
        })
    }

    /// Describes what the excerpt shows, given that its chain is committed up to this block.
    pub(super) fn summary(&self, committed: Option<&Block>) -> Result<String, ExcerptError> {
        Ok(match self.request {
            Some(_) => {
                let (transaction, outcome, block) = self.payment(committed)?;
                let Transaction { to, amount, .. } = transaction;
                let from = transaction.from();
                match outcome {
                    Outcome::Applied => format!("{from} paid {to} {amount}, in {block}"),
                    Outcome::Refused(Refusal::InsufficientFunds { balance }) => {
                        format!("{from} had {balance} and could not pay {to} {amount}, in {block}")
                    }
                }
            }
            None => match committed {
                Some(block) => format!("its chain is committed up to {block}"),
                None => "nothing in it is proved to be committed".to_owned(),
            },
        })
    }

    /// Checks that the first block is genesis, or is signed by the elected leader of its term.
    fn verify_first_block(&self, verifier: &Verifier) -> Result<&Block, ExcerptError> {
        let first = self.blocks.first().ok_or(ExcerptError::Empty)?;
        let genesis = self.bank.genesis.id();
        self.verify_elections(verifier)?;
        let last = self.elections.last();
        if first.height() == Index::ZERO {
            let is_genesis = first.id() == genesis && last.is_none() && self.members.is_none();
            return is_genesis.then_some(first).ok_or(ExcerptError::WrongGenesis);
        }

        // The latest election must be that of the block's leader and term, and precede the block.
        let proof = first.proof().ok_or(ExcerptError::Unsigned(first.id()))?;
        let leader = proof.leader;
        let elected = last.filter(|last| last.last.height < first.height());
        if elected.map(|election| (election.term, election.candidate))
            != Some((first.term(), leader))
        {
            return Err(ExcerptError::UnprovenLeader(leader, first.term()));
        }
        if !verifier.verify(Endpoint::Server(leader), &Text::Block(first.id()), &proof.signature) {
            return Err(ExcerptError::LeaderSignature(leader, first.id()));
        }
        Ok(first)
    }

    /// Checks that each leader was elected on a block of the previous leader, and the first on
    /// genesis, unless the oldest certificates were pruned.
    fn verify_elections(&self, verifier: &Verifier) -> Result<(), ExcerptError> {
        let mut before: Option<&ElectionCertificate> = None;
        let is_cut = self.elections.len() >= ELECTIONS_KEPT;
        for election in &self.elections {
            let term = election.term;
            let last = &election.last;
            // `last` is the block that the candidate's log ended with, and `maker` the leader that
            // mined it.
            let maker = election.maker.map(|(maker, _)| maker);
            let follows = match before {
                None => is_cut || (*last == self.bank.genesis.id() && maker.is_none()),
                Some(before) => {
                    last.term == before.term
                        && last.height > before.last.height
                        && maker == Some(before.candidate)
                }
            };
            if !follows || term <= last.term {
                return Err(ExcerptError::MissingElection(term));
            }
            match election.verify(verifier, &self.bank.members) {
                Ok(()) => {}
                // The members have changed since genesis, so those at this election are unknown.
                // Its signatures are valid, but cannot be counted.
                Err(CertificateError::NoMajority) if self.members.is_some() => {}
                Err(error) => return Err(ExcerptError::Votes(term, error)),
            }
            before = Some(election);
        }
        Ok(())
    }

    /// Checks that a block follows its parent. Returns the membership after it.
    fn verify_next<'a>(
        &self,
        parent: &Block,
        block: &'a Block,
        members: Members<'a>,
        verifier: &Verifier,
    ) -> Result<Members<'a>, BlockFlaw> {
        let header = block.header();
        if (header.parent, header.height) != (parent.hash(), parent.height().next()) {
            return Err(BlockFlaw::Link(parent.id()));
        }
        if block.term() < parent.term() {
            return Err(BlockFlaw::Term(parent.id()));
        }
        check_proof(parent, block, members.membership, verifier)?;
        let Some(changed) = &block.body().membership else { return Ok(members) };
        if !changed.may_follow(members.membership) {
            let change = Box::new([members.membership.clone(), changed.clone()]);
            return Err(BlockFlaw::MembershipStep(change));
        }
        self.verify_change(block, members, verifier)?;
        Ok(Members { since: block.height(), membership: changed })
    }

    /// Checks that the previous membership change is committed, unless the excerpt starts after it.
    fn verify_change(
        &self,
        block: &Block,
        before: Members,
        verifier: &Verifier,
    ) -> Result<(), BlockFlaw> {
        if self.blocks.first().is_some_and(|first| before.since <= first.height()) {
            return Ok(());
        }
        // The block must carry a valid certificate that commits the previous change or a later
        // block.
        let change = block.proof().and_then(|proof| proof.change.as_ref());
        let change = change.filter(|change| change.verify(verifier).is_ok());
        let since = |earlier: &&Block| (before.since..block.height()).contains(&earlier.height());
        let downwards =
            self.blocks.iter().rev().filter(since).map(|earlier| (earlier.id(), before.membership));
        match change.and_then(|change| change.commits(downwards)) {
            Some(_) => Ok(()),
            None => Err(BlockFlaw::PreviousChange(before.since)),
        }
    }
}
