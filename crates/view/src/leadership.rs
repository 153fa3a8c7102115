//! Who leads, who the members are, and who reaches a majority.

use crate::{ClusterView, LinkFault, ServerView, Status, Tally};
use raftbank_raft::Role;
use raftbank_raft::base::{Membership, ServerId, Term, shared_sort};

#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Leadership<'a> {
    /// Of the servers that are up and in the leader's role, the one with the highest term. A later
    /// term without a leader does not depose it: an isolated candidate stops no majority.
    Leader(&'a ServerView),
    Nobody,
    /// Nobody is known to lead, but some role is unknown.
    Unknown,
}

/// Whether a server in the leader's role can commit.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Authority {
    /// The voters that it reaches and that are in no later term.
    pub supporters: Tally,
    /// `None` if it can commit.
    pub obstacle: Option<Obstacle>,
}

/// Why a leader cannot commit. The first that applies is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Obstacle {
    Paused,
    /// This server leads this later term.
    Replaced(ServerId, Term),
    /// It reaches no quorum.
    Isolated,
    /// It reaches a quorum, but too many of those are in a later term and reject its entries.
    Outdated,
}

impl ClusterView {
    pub fn leadership(&self) -> Leadership<'_> {
        let is_unknown = |it: &ServerView| it.status.is_none() || (it.is_up() && it.role.is_none());
        match self.up().filter(|it| it.role == Some(Role::Leader)).max_by_key(|it| it.term) {
            Some(leader) => Leadership::Leader(leader),
            None if self.servers.iter().any(is_unknown) => Leadership::Unknown,
            None => Leadership::Nobody,
        }
    }

    /// The leader, if one is known.
    pub fn leader(&self) -> Option<&ServerView> {
        let Leadership::Leader(leader) = self.leadership() else { return None };
        Some(leader)
    }

    /// The highest term of any server that is up.
    pub fn latest_term(&self) -> Option<Term> {
        self.up().filter_map(|server| server.term).max()
    }

    /// The leader's membership, or else that of the most up-to-date log among the servers that are up.
    pub fn members(&self) -> Option<&Membership> {
        let best =
            self.leader().or_else(|| self.up().max_by_key(|it| (it.log.last_term, it.log.last)));
        best.map_or(self.founders.as_ref(), |server| server.members.as_ref())
    }

    /// What is known to be wrong with one direction of a link.
    pub fn link_fault(&self, from: ServerId, to: ServerId) -> Option<LinkFault> {
        self.faulty_links.as_ref()?.get(&(from, to)).copied()
    }

    /// Whether a link is known to be cut in at least one direction.
    pub fn is_cut(&self, one: ServerId, other: ServerId) -> bool {
        [self.link_fault(one, other), self.link_fault(other, one)].contains(&Some(LinkFault::Cut))
    }

    /// Whether there are other servers, and this one talks both ways with none of them.
    pub fn is_cut_off(&self, id: ServerId) -> bool {
        let mut others = self.servers.iter().filter(|other| other.id != id);
        self.servers.len() > 1 && others.all(|other| self.is_cut(id, other.id))
    }

    /// The servers in groups between which nothing passes in either direction.
    pub fn groups(&self) -> Vec<Vec<ServerId>> {
        let passes = |from, to| self.link_fault(from, to) != Some(LinkFault::Cut);
        let mut groups: Vec<Vec<ServerId>> = Vec::new();
        for id in self.servers.iter().map(|server| server.id) {
            let hears = |other: &ServerId| passes(id, *other) || passes(*other, id);
            let joined = groups.extract_if(.., |group| group.iter().any(hears));
            let mut group: Vec<ServerId> = joined.flatten().chain([id]).collect();
            shared_sort::sort(&mut group);
            groups.push(group);
        }
        shared_sort::sort(&mut groups);
        groups
    }

    /// A server itself and the running voters that it talks with both ways, by its own membership.
    pub fn reach(&self, id: ServerId) -> Option<Tally> {
        let members = self.server(id)?.members.as_ref()?;
        let has_status = |id| self.server(id).is_some_and(|server| server.status.is_some());
        let reaches = |other| other == id || (self.is_running(other) && !self.is_cut(id, other));
        (self.faulty_links.is_some() && members.all().all(has_status))
            .then(|| Tally::of(members, reaches))
    }

    /// The running voters that are known to reach a quorum of servers that may vote for them. Only
    /// these can be elected.
    pub fn connected_voters(&self) -> Vec<ServerId> {
        self.connected_among(|voter, candidate| {
            !self.abstains(candidate) && !self.withholds(voter, candidate)
        })
    }

    /// The voters that abstain, if nobody can be elected only because they do.
    pub fn blocking_abstainers(&self) -> Vec<ServerId> {
        let is_blocked =
            self.connected_voters().is_empty() && !self.connected_among(|_, _| true).is_empty();
        let members = self.members().filter(|_| is_blocked).into_iter();
        members.flat_map(|members| Tally::of(members, |id| self.abstains(id)).counted).collect()
    }

    /// The voters that no known damage keeps from voting. One that lost entries counts if an undamaged
    /// voter has a log that it would vote for, or is down and may have one. Without a quorum of them,
    /// nobody is elected.
    pub fn sound_voters(&self) -> Option<Tally> {
        let members = self.members()?;
        let is_damaged =
            |it: &ServerView| it.abstains || matches!(it.status, Some(Status::Unreadable(_)));
        let candidates =
            self.servers.iter().filter(|it| members.is_voter(it.id) && !is_damaged(it));
        let may_vote = |voter: &ServerView| {
            let is_acceptable = |it: &ServerView| !it.is_up() || !voter.withholds_vote_from(it);
            !is_damaged(voter)
                || voter.vote_threshold.is_some() && candidates.clone().any(is_acceptable)
        };
        Some(Tally::of(members, |id| self.server(id).is_none_or(may_vote)))
    }

    fn withholds(&self, voter: ServerId, candidate: ServerId) -> bool {
        let both = self.server(voter).zip(self.server(candidate));
        both.is_some_and(|(voter, candidate)| voter.withholds_vote_from(candidate))
    }

    fn abstains(&self, id: ServerId) -> bool {
        self.server(id).is_some_and(|server| server.abstains)
    }

    fn connected_among(&self, votes_for: impl Fn(ServerId, ServerId) -> bool) -> Vec<ServerId> {
        let is_connected = |id| {
            self.is_running(id)
                && self.reach(id).is_some_and(|mut reach| {
                    reach.counted.retain(|voter| votes_for(*voter, id));
                    reach.is_quorum()
                })
        };
        self.members()
            .into_iter()
            .flat_map(|members| Tally::of(members, is_connected).counted)
            .collect()
    }

    /// The votes that a candidate has received, by its own membership.
    pub fn votes(&self, id: ServerId) -> Option<Tally> {
        let server = self.server(id).filter(|server| server.role == Some(Role::Candidate))?;
        Some(Tally::of(server.members.as_ref()?, |voter| server.votes.contains(&voter)))
    }

    /// `None` if the server is not in the leader's role, or too little is known.
    pub fn authority(&self, id: ServerId) -> Option<Authority> {
        let term = self.server(id).filter(|server| server.role == Some(Role::Leader))?.term?;
        let (reach, leader) = (self.reach(id)?, self.leader()?);
        let mut supporters = reach.clone();
        for voter in &reach.counted {
            if self.server(*voter)?.term? > term {
                supporters.counted.remove(voter);
            }
        }
        let obstacle = match leader.term? {
            _ if !self.is_running(id) => Some(Obstacle::Paused),
            later if later > term => Some(Obstacle::Replaced(leader.id, later)),
            _ if !reach.is_quorum() => Some(Obstacle::Isolated),
            _ if !supporters.is_quorum() => Some(Obstacle::Outdated),
            _ => None,
        };
        Some(Authority { supporters, obstacle })
    }

    /// Whether a server is known to lead without an [`Obstacle`].
    pub fn can_commit(&self, id: ServerId) -> bool {
        self.authority(id).is_some_and(|authority| authority.obstacle.is_none())
    }
}
