//! Whose majority counts. An excerpt that begins in the middle of a chain only claims its members.

use super::Excerpt;
use crate::base::{Hash, Membership};
use std::collections::BTreeMap;

/// What the members of an excerpt rest on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Basis {
    /// Every block since genesis, or a chain that the caller trusts.
    Chain,
    /// They are the members that genesis names. The blocks in between are missing.
    Genesis,
}

#[derive(Clone, Debug, thiserror::Error)]
pub(super) enum MembersError {
    #[error(
        "it says that the members were {0}, and nothing proves that. It takes a chain that shows the change"
    )]
    Unproved(Membership),
    #[error("it counts {claimed} as the members, but the chain shows {known}")]
    Contradicted { claimed: Membership, known: Box<Membership> },
}

/// The members after each block for which they are established.
#[derive(Default)]
pub(super) struct KnownMembers<'a>(BTreeMap<Hash, (&'a Membership, Basis)>);

impl<'a> KnownMembers<'a> {
    /// Checks the members that a verified excerpt begins with. Only excerpts that begin no later can
    /// prove them, so learn those first.
    pub fn check(&self, excerpt: &Excerpt) -> Result<Basis, MembersError> {
        let (first, claimed) = (&excerpt.blocks[0], excerpt.first_members());
        let bank = &excerpt.bank;
        let after = |hash| match hash == bank.genesis.hash() {
            true => Some((&bank.members, Basis::Chain)),
            false => self.0.get(&hash).copied(),
        };
        let keeps_members = first.body().membership.is_none();
        let inherited = after(first.header().parent).filter(|_| keeps_members);
        match after(first.hash()).or(inherited) {
            Some((known, basis)) if known == claimed => Ok(basis),
            Some((known, _)) => Err(MembersError::Contradicted {
                claimed: claimed.clone(),
                known: Box::new(known.clone()),
            }),
            None if excerpt.members.is_none() && keeps_members => Ok(Basis::Genesis),
            None => Err(MembersError::Unproved(claimed.clone())),
        }
    }

    pub fn learn(&mut self, excerpt: &'a Excerpt, basis: Basis) {
        let mut members = excerpt.first_members();
        for block in &excerpt.blocks {
            members = block.body().membership.as_ref().unwrap_or(members);
            self.0.entry(block.hash()).or_insert((members, basis));
        }
    }
}
