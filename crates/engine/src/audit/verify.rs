//! Whether an excerpt proves what it says. It takes nobody's word, and no running bank.

use super::members::KnownMembers;
use super::{ELECTIONS_KEPT, Excerpt};
use crate::bank::{Outcome, Refusal, Transaction};
use crate::base::{Endpoint, Index, Membership};
use crate::chain::{Block, verify_proof};
use crate::sign::{CertificateError, ElectionCertificate, Text, Verifier};

/// The members from some block on.
#[derive(Clone, Copy)]
struct Members<'a> {
    since: Index,
    are: &'a Membership,
}

impl Excerpt {
    /// Checks the whole excerpt, and returns the highest block that it proves committed.
    pub fn verify(&self) -> Result<Option<&Block>, String> {
        let verifier = self.bank.verifier()?;
        let first = self.verify_beginning(&verifier)?;
        let are = self.first_members();
        let mut members = vec![Members { since: first.height(), are }];
        for (parent, block) in self.blocks.iter().zip(&self.blocks[1..]) {
            let after = self.verify_next(parent, block, members[members.len() - 1], &verifier);
            members.push(after.map_err(|why| format!("{block} is not proved: {why}"))?);
        }
        let Some(commit) = &self.commit else { return Ok(None) };
        commit.verify(&verifier).map_err(|error| format!("its commit certificate: {error}"))?;
        let downwards = self.blocks.iter().zip(&members).rev();
        let committed = commit.commits(downwards.map(|(block, members)| (block.id(), members.are)));
        Ok(self.blocks.iter().find(|block| Some(block.id()) == committed))
    }

    /// The transfer that a receipt is for, what became of it, and the block that holds it. It fails if
    /// the receipt only claims who the members were.
    pub fn verify_receipt(&self) -> Result<(Transaction, Outcome, &Block), String> {
        let payment = self.payment(self.verify()?)?;
        KnownMembers::default().check(self).map_err(|error| error.to_string())?;
        Ok(payment)
    }

    /// The members at its first block, by its own word.
    pub(super) fn first_members(&self) -> &Membership {
        self.members.as_ref().unwrap_or(&self.bank.members)
    }

    fn payment(&self, committed: Option<&Block>) -> Result<(Transaction, Outcome, &Block), String> {
        let request = self.request.ok_or("it is no receipt")?;
        let committed = committed.map(Block::height);
        let (block, transaction, outcome) = self.find(request)?;
        match Some(block.height()) <= committed {
            true => Ok((*transaction, outcome, block)),
            false => Err(format!("nothing proves that {block} is committed")),
        }
    }

    /// What it proves, in a sentence without its end.
    pub fn say(&self) -> Result<String, String> {
        let proved = self.summary(self.verify()?)?;
        Ok(match &self.members {
            Some(members) => format!("{proved}, if {members} were the members by then"),
            None => proved,
        })
    }

    /// What it shows if its chain is committed up to this block.
    pub(super) fn summary(&self, committed: Option<&Block>) -> Result<String, String> {
        Ok(match self.request {
            Some(_) => {
                let (transaction, outcome, block) = self.payment(committed)?;
                let (from, to, amount) = (transaction.from(), transaction.to, transaction.amount);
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

    /// That the first block is genesis, or was made by whoever led its term.
    fn verify_beginning(&self, verifier: &Verifier) -> Result<&Block, String> {
        let first = self.blocks.first().ok_or("it has no block")?;
        let genesis = self.bank.genesis.id();
        self.verify_elections(verifier)?;
        let last = self.elections.last();
        if first.height() == Index::ZERO {
            let is_genesis = first.id() == genesis && last.is_none() && self.members.is_none();
            let other = || "it does not begin with the bank's genesis block".to_owned();
            return is_genesis.then_some(first).ok_or_else(other);
        }
        let (leader, signature) = match first.proof() {
            Some(proof) => (proof.leader, &proof.signature),
            None => return Err(format!("nobody has signed {first}")),
        };
        let elected = last.filter(|last| last.last.height < first.height());
        if elected.map(|it| (it.term, it.candidate)) != Some((first.term(), leader)) {
            return Err(format!("nothing proves that {leader} led term {}", first.term()));
        }
        match verifier.verify(Endpoint::Server(leader), &Text::Block(first.id()), signature) {
            true => Ok(first),
            false => Err(format!("{leader} has not signed {first}")),
        }
    }

    /// That each leader was elected on a block of the one before, and the first one on genesis, unless the
    /// votes of that time are no longer kept.
    fn verify_elections(&self, verifier: &Verifier) -> Result<(), String> {
        let mut before: Option<&ElectionCertificate> = None;
        let is_cut = self.elections.len() >= ELECTIONS_KEPT;
        for election in &self.elections {
            let (term, last) = (election.term, &election.last);
            let maker = election.maker.map(|maker| maker.0);
            let follows = match before {
                None => is_cut || (*last == self.bank.genesis.id() && maker.is_none()),
                Some(before) => {
                    last.term == before.term
                        && last.height > before.last.height
                        && maker == Some(before.candidate)
                }
            };
            if !follows || term <= last.term {
                return Err(format!("it leaves out who led before term {term}"));
            }
            match election.verify(verifier, &self.bank.members) {
                Ok(()) => {}
                // Nobody can tell who the members were.
                Err(CertificateError::NoMajority) if self.members.is_some() => {}
                Err(error) => return Err(format!("the votes of term {term}: {error}")),
            }
            before = Some(election);
        }
        Ok(())
    }

    /// That a block follows its parent. Returns the members from it on.
    fn verify_next<'a>(
        &self,
        parent: &Block,
        block: &'a Block,
        members: Members<'a>,
        verifier: &Verifier,
    ) -> Result<Members<'a>, String> {
        let header = block.header();
        if (header.parent, header.height) != (parent.hash(), parent.height().next()) {
            return Err(format!("it does not follow {parent}"));
        }
        if block.term() < parent.term() {
            return Err(format!("it is of an earlier term than {parent}"));
        }
        verify_proof(parent, block, members.are, verifier)?;
        let Some(changed) = &block.body().membership else { return Ok(members) };
        if !changed.may_follow(members.are) {
            return Err(format!("{} cannot become {changed} in one step", members.are));
        }
        self.verify_change(block, members, verifier)?;
        Ok(Members { since: block.height(), are: changed })
    }

    /// That the change of members before this one is committed, unless the excerpt begins after it.
    fn verify_change(
        &self,
        block: &Block,
        before: Members,
        verifier: &Verifier,
    ) -> Result<(), String> {
        if self.blocks.first().is_some_and(|first| before.since <= first.height()) {
            return Ok(());
        }
        let change = block.proof().and_then(|proof| proof.change.as_ref());
        let change = change.filter(|change| change.verify(verifier).is_ok());
        let since = |it: &&Block| (before.since..block.height()).contains(&it.height());
        let downwards = self.blocks.iter().rev().filter(since).map(|it| (it.id(), before.are));
        match change.and_then(|change| change.commits(downwards)) {
            Some(_) => Ok(()),
            None => Err(format!(
                "nothing proves that the change of members in block {} is committed",
                before.since
            )),
        }
    }
}
