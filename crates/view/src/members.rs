//! Queries about who belongs to the cluster.
//!
//! A server uses the latest membership in its own log, which may be outdated or uncommitted. So no
//! one server's membership is the cluster's. During a change, a server has the highest place that
//! the committed membership or a pending one gives it: one that is being added already gets
//! entries, and one that is being removed can still be needed as a voter, or as the leader
//! (dissertation §4.2.2).

use crate::{ClusterView, ServerView};
use raftbank_raft::Position;
use raftbank_raft::base::{Membership, ServerId, Set};

/// The newest membership that any server has known to be committed, even if that server is down now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommittedMembers {
    pub members: Membership,
    /// The last entry that any server has known to be committed.
    pub as_of: Position,
    /// The servers that are known to have been in this or an earlier committed membership.
    pub ever: Set<ServerId>,
}

impl CommittedMembers {
    /// Starts with the membership of an empty log.
    pub fn initial(members: Membership) -> Self {
        Self { ever: members.all().collect(), members, as_of: Position::default() }
    }

    /// Records that a server has committed an entry, at which `members` are in effect.
    pub fn note(&mut self, committed: Position, members: &Membership) {
        if *members != self.members {
            self.ever.extend(members.all());
            if committed > self.as_of {
                self.members = members.clone();
            }
        }
        self.as_of = self.as_of.max(committed);
    }
}

impl ClusterView {
    /// Returns the membership by which the cluster counts: the leader's, or else that of the most
    /// up-to-date server that is up. If that server lacks committed entries, it is the committed one.
    pub fn members(&self) -> Option<&Membership> {
        let current = self.up().filter(|server| self.has_committed_entries(server));
        let newest = || current.max_by_key(|server| (server.log.last_term, server.log.last));
        match self.leader().or_else(newest) {
            Some(server) => server.members.as_ref(),
            None => self.committed_members.as_ref().map(|committed| &committed.members),
        }
    }

    /// Iterates over the committed membership, and the later ones that may still be committed.
    pub fn possible_members(&self) -> impl Iterator<Item = &Membership> {
        let committed = self.committed_members.iter().map(|committed| &committed.members);
        let current = self.up().filter(|server| self.has_committed_entries(server));
        committed.chain(current.filter_map(|server| server.members.as_ref()))
    }

    /// Whether a server is in one of the [possible memberships](Self::possible_members).
    pub fn is_member(&self, id: ServerId) -> bool {
        self.possible_members().any(|members| members.contains(id))
    }

    /// Whether a server votes in one of the [possible memberships](Self::possible_members).
    pub fn is_voter(&self, id: ServerId) -> bool {
        self.possible_members().any(|members| members.is_voter(id))
    }

    /// Whether a server's log has every entry that is known to be committed, so that its membership
    /// is not outdated. A log that is as up to date as the last of them has them all (paper §5.4).
    pub fn has_committed_entries(&self, server: &ServerView) -> bool {
        let end = server.log.last_term.zip(server.log.last);
        let as_of = self.committed_members.as_ref().map(|committed| committed.as_of);
        end >= as_of.map(|position| (position.term, position.index))
    }
}
