//! Counts voters against the majority, or against both majorities of a joint membership.

use raftbank_raft::base::{Membership, ServerId, Set, majority};

/// A subset of a membership's voters, such as those that voted, hold an entry or can be reached.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    pub members: Membership,
    pub counted: Set<ServerId>,
}

/// The count within one set of voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    pub counted: usize,
    pub needed: usize,
    pub voters: usize,
}

impl Tally {
    /// Counts the voters for which `counts` is true.
    pub fn of(members: &Membership, counts: impl Fn(ServerId) -> bool) -> Self {
        let counted = members.all().filter(|id| members.is_voter(*id) && counts(*id)).collect();
        Self { members: members.clone(), counted }
    }

    /// Returns the count among the voters and, in a joint membership, among the outgoing voters.
    pub fn shares(&self) -> Vec<Share> {
        let sets = [self.members.voters(), self.members.outgoing()];
        let share = |voters: &Set<ServerId>| Share {
            counted: voters.intersection(&self.counted).count(),
            needed: majority(voters.len()),
            voters: voters.len(),
        };
        sets.into_iter().filter(|voters| !voters.is_empty()).map(share).collect()
    }

    pub fn is_quorum(&self) -> bool {
        self.missing() == 0
    }

    /// Returns the fewest further servers that would make a quorum. One server may count in both
    /// sets.
    pub fn missing(&self) -> usize {
        let shares = self.shares();
        // Set 0 is the voters, and set 1 the outgoing voters, which only a joint membership has.
        let lack = |set: usize| {
            shares.get(set).map_or(0, |share| share.needed.saturating_sub(share.counted))
        };

        // An uncounted server that is in both sets fills a gap in each, so those are taken first.
        let shared = self.members.voters().intersection(self.members.outgoing());
        let shared = shared.filter(|id| !self.counted.contains(id)).count();
        lack(0) + lack(1) - shared.min(lack(0)).min(lack(1))
    }

    /// Returns the voters that are not counted.
    pub fn absent(&self) -> Set<ServerId> {
        Self::of(&self.members, |id| !self.counted.contains(&id)).counted
    }

    /// Returns the counted voters other than `id`.
    pub fn others(&self, id: ServerId) -> Vec<ServerId> {
        self.counted.iter().copied().filter(|other| *other != id).collect()
    }
}
