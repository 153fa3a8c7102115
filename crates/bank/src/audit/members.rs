//! Establishes which servers were the members when an excerpt begins. An excerpt is a run of signed
//! blocks, and its signatures prove something only if they are a majority of those members.
//!
//! An excerpt that starts in the middle of a chain only claims its membership. Another excerpt may
//! prove it.

use super::Excerpt;
use crate::base::{Hash, Membership};
use std::collections::BTreeMap;

/// The evidence for an excerpt's membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Basis {
    /// All blocks since genesis, or a chain that the caller trusts.
    Chain,
    /// The membership equals the initial one, but the blocks since genesis are missing.
    Genesis,
}

#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum MembersError {
    #[error("it claims without proof that the members were {0}. Add a chain that shows the change")]
    Unproved(Membership),
    #[error("it counts {claimed} as the members, but the chain shows {known}")]
    Contradicted { claimed: Membership, known: Box<Membership> },
}

/// The established membership after each known block.
#[derive(Default)]
pub(super) struct KnownMembers<'a>(BTreeMap<Hash, (&'a Membership, Basis)>);

impl<'a> KnownMembers<'a> {
    /// Checks the membership that a verified excerpt starts with. Only excerpts that start no later
    /// can prove it, so call [`Self::learn`] on those first.
    pub(super) fn check(&self, excerpt: &Excerpt) -> Result<Basis, MembersError> {
        let first = &excerpt.blocks[0];
        let claimed = excerpt.first_members();
        let bank = &excerpt.bank;
        let at_genesis = Some((&bank.members, Basis::Chain));
        let after = |hash| {
            if hash == bank.genesis.hash() { at_genesis } else { self.0.get(&hash).copied() }
        };

        // The members are known if the first block is, or if its parent is and it changes nothing.
        let keeps_members = first.body().membership.is_none();
        let inherited = if keeps_members { after(first.header().parent) } else { None };
        match after(first.hash()).or(inherited) {
            Some((known, basis)) if known == claimed => Ok(basis),
            Some((known, _)) => Err(MembersError::Contradicted {
                claimed: claimed.clone(),
                known: Box::new(known.clone()),
            }),
            // No known block precedes it, but it claims no change since genesis. That is accepted
            // as an assumption, which the report mentions.
            None if excerpt.members.is_none() && keeps_members => Ok(Basis::Genesis),
            None => Err(MembersError::Unproved(claimed.clone())),
        }
    }

    /// Records the membership after each block of a verified excerpt.
    pub(super) fn learn(&mut self, excerpt: &'a Excerpt, basis: Basis) {
        let mut members = excerpt.first_members();
        for block in &excerpt.blocks {
            members = block.body().membership.as_ref().unwrap_or(members);
            self.0.entry(block.hash()).or_insert((members, basis));
        }
    }
}
