//! A server's place in the cluster, its *seat*, and how its own log differs from that.

use raftbank_bank::base::ServerId;
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_view::ClusterView;

/// A seat that needs explaining: the server has lost it, or its own log gives it another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatChange {
    /// Its log lacks the change that gives it its seat.
    Unheard { is_committed: bool },
    /// Its log has an uncommitted change that gives it this lower seat.
    Leaving(Seat),
    /// A committed change has removed it.
    Removed(Awareness),
    /// Its log lists it, but no committed membership is known to have done so.
    Unconfirmed,
}

/// What a removed server knows of its removal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Awareness {
    /// Its log still lists it.
    Unaware,
    /// Its log has the change, and it may campaign because it takes that for uncommitted.
    Unsure,
    /// It knows, and still leads or campaigns. Revisions before 6 allow that.
    Persisting,
    /// It only waits.
    Waiting,
}

/// Returns the highest seat that the committed membership or a pending one gives a server. If no
/// membership is known, it counts as a voter.
pub(crate) fn seat(view: &ClusterView, id: ServerId) -> Seat {
    view.possible_members().map(|members| Seat::of(id, members)).max().unwrap_or(Seat::Voter)
}

/// Whether a committed change has removed a server, and no pending one adds it again.
pub(crate) fn is_removed(view: &ClusterView, id: ServerId) -> bool {
    let was_member = view.committed_members.as_ref().is_some_and(|known| known.ever.contains(&id));
    was_member && !view.is_member(id)
}

impl SeatChange {
    /// Compares a running server's own membership with the cluster's.
    pub(crate) fn of(view: &ClusterView, server: &Server) -> Option<Self> {
        let id = server.id();
        if is_removed(view, id) {
            return Some(Self::Removed(Awareness::of(server)));
        }
        let own = Seat::of(id, server.raft().membership());
        let committed = Seat::of(id, &view.committed_members.as_ref()?.members);
        match seat(view, id) {
            seat if seat == own => None,
            Seat::Outsider => Some(Self::Unconfirmed),
            _ if own < committed && view.has_committed_entries(view.server(id)?) => {
                Some(Self::Leaving(own))
            }
            seat => Some(Self::Unheard { is_committed: seat == committed }),
        }
    }
}

impl Awareness {
    fn of(server: &Server) -> Self {
        let raft = server.raft();
        if raft.membership().contains(server.id()) {
            Self::Unaware
        } else if raft.role() == Role::Follower && raft.election_timer().is_none() {
            Self::Waiting
        } else if raft.membership_index() <= raft.commit() {
            Self::Persisting
        } else {
            Self::Unsure
        }
    }
}
