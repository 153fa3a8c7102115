//! A caller of `raftbank-view`.

use raftbank_raft::Role;
use raftbank_raft::base::{Index, Map, Membership, ServerId, Term};
use raftbank_view::{ClusterView, Entry, Leadership, Obstacle, ServerView, Slot, Status, Tally};

#[test]
fn a_view_is_built_and_queried() {
    let (members, entry) = (Membership::of(ServerId::first(3)), Entry::new(Term(2), None, None));
    let leader = ServerId::new(1).unwrap();
    let mut view = ClusterView::default();
    view.faulty_links = Some(Map::new());
    for id in ServerId::first(3) {
        let mut server = ServerView::new(id, id.to_string());
        server.status = Some(Status::Running);
        server.role = Some(if id == leader { Role::Leader } else { Role::Follower });
        server.term = Some(Term(2));
        server.members = Some(members.clone());
        server.commit = Some(Index(1));
        server.log.window.insert(Index(1), Slot::Entry(entry));
        view.servers.push(server);
    }
    assert!(matches!(view.leadership(), Leadership::Leader(server) if server.id == leader));
    assert!(view.can_commit(leader) && view.is_committed(Index(1), entry));
    assert_eq!(view.copies(Index(1), entry), Some(Tally::of(&members, |_| true)));

    view.servers[0].status = Some(Status::Paused);
    assert_eq!(view.authority(leader).unwrap().obstacle, Some(Obstacle::Paused));
    assert_eq!(Tally::of(&members, |id| id == leader).missing(), 1);
}
