//! Queries about the leader, and connectivity to a quorum.
//!
//! Having the leader's role does not mean being able to commit: a leader may be paused, cut off or
//! already replaced without knowing it. So `leadership` says who leads, and `authority` whether
//! that server can commit. A server *abstains* if its disk lost entries, which limits whom it votes
//! for.

use crate::{ClusterView, LinkFault, ServerView, Status, Tally};
use raftbank_raft::Role;
use raftbank_raft::base::{ServerId, Set, Term};

/// The cluster's leader, as far as it is known.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Leadership<'a> {
    /// The running or paused leader with the highest term. A candidate in a later term does not
    /// count against it, since an isolated candidate cannot stop a majority.
    Leader(&'a ServerView),
    Nobody,
    /// No server is known to be the leader, but some server's role is unknown.
    Unknown,
}

/// A leader's ability to commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Authority {
    /// The voters that it reaches and that are not in a later term.
    pub supporters: Tally,
    /// The reason why it cannot commit, if any.
    pub obstacle: Option<Obstacle>,
}

/// The reason why a leader cannot commit. The first variant that applies is returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    Paused,
    /// The given server leads the given later term.
    Replaced(ServerId, Term),
    /// The leader cannot reach a quorum.
    Isolated,
    /// The leader reaches a quorum, but too many of those servers are in a later term and reject
    /// its entries.
    Outdated,
}

/// The running voters that are linked to a server, by direction. A voter counts itself in both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contacts {
    /// Those that hear it.
    pub listeners: Tally,
    /// Those that it hears.
    pub heard: Tally,
}

impl Contacts {
    /// Returns the voters that hear the server, but whose answers are lost.
    pub fn unheard(&self) -> Set<ServerId> {
        self.listeners.counted.difference(&self.heard.counted).copied().collect()
    }
}

impl ClusterView {
    /// Returns who leads. Leaders of several terms can exist at once, and the latest counts.
    pub fn leadership(&self) -> Leadership<'_> {
        let is_unknown = |server: &ServerView| {
            server.status.is_none() || (server.is_up() && server.role.is_none())
        };
        match self
            .up()
            .filter(|server| server.role == Some(Role::Leader))
            .max_by_key(|server| server.term)
        {
            Some(leader) => Leadership::Leader(leader),
            None if self.servers.iter().any(is_unknown) => Leadership::Unknown,
            None => Leadership::Nobody,
        }
    }

    /// Returns the leader, if one is known.
    pub fn leader(&self) -> Option<&ServerView> {
        let Leadership::Leader(leader) = self.leadership() else { return None };
        Some(leader)
    }

    /// Returns the highest term of any server that is up, unless that is known to be no member. A
    /// removed server's term may rise for ever, and the others ignore it.
    pub fn latest_term(&self) -> Option<Term> {
        let counts = |id| self.committed_members.is_none() || self.is_member(id);
        self.up().filter(|server| counts(server.id)).filter_map(|server| server.term).max()
    }

    /// Returns the known fault of one direction of a link.
    pub fn link_fault(&self, from: ServerId, to: ServerId) -> Option<LinkFault> {
        self.faulty_links.as_ref()?.get(&(from, to)).copied()
    }

    /// Whether a link is known to be cut in at least one direction.
    pub fn is_cut(&self, one: ServerId, other: ServerId) -> bool {
        [self.link_fault(one, other), self.link_fault(other, one)].contains(&Some(LinkFault::Cut))
    }

    /// Whether there are other servers, and this one has a two-way link to none of them.
    pub fn is_cut_off(&self, id: ServerId) -> bool {
        let mut others = self.servers.iter().filter(|other| other.id != id);
        self.servers.len() > 1 && others.all(|other| self.is_cut(id, other.id))
    }

    /// Splits the servers into partitions, between which no message passes in either direction.
    pub fn groups(&self) -> Vec<Vec<ServerId>> {
        let passes = |from, to| self.link_fault(from, to) != Some(LinkFault::Cut);
        let mut groups: Vec<Vec<ServerId>> = Vec::new();
        for id in self.servers.iter().map(|server| server.id) {
            // The server joins every group that it has a link to, which merges those groups.
            let is_linked = |other: &ServerId| passes(id, *other) || passes(*other, id);
            let joined = groups.extract_if(.., |group| group.iter().any(is_linked));
            let mut group: Vec<ServerId> = joined.flatten().chain([id]).collect();
            group.sort();
            groups.push(group);
        }
        groups.sort();
        groups
    }

    /// Counts the server itself and the running voters to which it has a two-way link, by its own
    /// membership.
    pub fn reach(&self, id: ServerId) -> Option<Tally> {
        let members = self.server(id)?.members.as_ref()?;
        let has_status = |id| self.server(id).is_some_and(|server| server.status.is_some());
        let reaches = |other| other == id || (self.is_running(other) && !self.is_cut(id, other));
        (self.faulty_links.is_some() && members.all().all(has_status))
            .then(|| Tally::of(members, reaches))
    }

    /// Counts a server's links to running voters in each direction, by its own membership.
    pub fn contacts(&self, id: ServerId) -> Option<Contacts> {
        let members = self.server(id)?.members.as_ref()?;
        let passes = |from, to| self.link_fault(from, to) != Some(LinkFault::Cut);
        let count = |is_linked: &dyn Fn(ServerId) -> bool| {
            Tally::of(members, |other| other == id || (self.is_running(other) && is_linked(other)))
        };
        Some(Contacts {
            listeners: count(&|other| passes(id, other)),
            heard: count(&|other| passes(other, id)),
        })
    }

    /// Returns the leader if it cannot commit although a quorum hears it and is in no later term.
    /// Too few answers reach it, and those that hear it start no election.
    pub fn unanswered_leader(&self) -> Option<ServerId> {
        let leader = self.leader().filter(|leader| self.is_running(leader.id))?;
        let mut listeners = self.contacts(leader.id)?.listeners;
        listeners.counted.retain(|id| self.server(*id).and_then(|voter| voter.term) <= leader.term);
        (listeners.is_quorum() && !self.can_commit(leader.id)).then_some(leader.id)
    }

    /// Returns the running voters that are known to reach a quorum of servers that may vote for
    /// them. Only these can be elected.
    pub fn connected_voters(&self) -> Vec<ServerId> {
        self.connected_among(|voter, candidate| {
            !self.abstains(candidate) && !self.withholds(voter, candidate)
        })
    }

    /// Returns the abstaining voters, if their abstention is the only reason why nobody can be
    /// elected.
    pub fn blocking_abstainers(&self) -> Vec<ServerId> {
        let is_blocked =
            self.connected_voters().is_empty() && !self.connected_among(|_, _| true).is_empty();
        match self.members() {
            Some(members) if is_blocked => {
                Tally::of(members, |id| self.abstains(id)).counted.into_iter().collect()
            }
            _ => Vec::new(),
        }
    }

    /// Counts the voters that no known disk damage keeps from voting. A voter that lost entries
    /// counts if it could vote for some undamaged voter: one whose log is up to date enough, or one
    /// that is down and may have such a log. An election needs a quorum of these.
    pub fn sound_voters(&self) -> Option<Tally> {
        let members = self.members()?;
        let is_damaged = |server: &ServerView| {
            server.abstains || matches!(server.status, Some(Status::Unreadable(_)))
        };
        let candidates =
            self.servers.iter().filter(|server| members.is_voter(server.id) && !is_damaged(server));
        let may_vote = |voter: &ServerView| {
            let is_acceptable = |candidate: &ServerView| {
                !candidate.is_up() || !voter.withholds_vote_from(candidate)
            };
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

    /// Returns the running voters that reach a quorum of servers for which `votes_for(voter,
    /// candidate)` holds.
    fn connected_among(&self, votes_for: impl Fn(ServerId, ServerId) -> bool) -> Vec<ServerId> {
        let is_connected = |id| {
            self.is_running(id)
                && self.reach(id).is_some_and(|mut reach| {
                    reach.counted.retain(|voter| votes_for(*voter, id));
                    reach.is_quorum()
                })
        };
        let servers = self.servers.iter().map(|server| server.id);
        servers.filter(|id| self.is_voter(*id) && is_connected(*id)).collect()
    }

    /// Counts the votes that a candidate has received, by its own membership.
    pub fn votes(&self, id: ServerId) -> Option<Tally> {
        let server = self.server(id).filter(|server| server.role == Some(Role::Candidate))?;
        Some(Tally::of(server.members.as_ref()?, |voter| server.votes.contains(&voter)))
    }

    /// Works out whether a leader can commit. Returns `None` if the server is not a leader, or too
    /// little is known.
    pub fn authority(&self, id: ServerId) -> Option<Authority> {
        let term = self.server(id).filter(|server| server.role == Some(Role::Leader))?.term?;
        let reach = self.reach(id)?;
        let leader = self.leader()?;

        // A voter in a later term rejects this leader's entries, so reaching it does not help.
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
