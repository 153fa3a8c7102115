//! Tests of the queries on small cluster views.

use super::*;
use raftbank_raft::reached_by_quorum;

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Returns three running servers, with S1 as the leader of term 2.
fn healthy() -> ClusterView {
    let server = |id: ServerId| ServerView {
        status: Some(Status::Running),
        role: Some(if id.number() == 1 { Role::Leader } else { Role::Follower }),
        term: Some(Term(2)),
        members: Some(Membership::of(ServerId::first(3))),
        ..ServerView::new(id, id.to_string())
    };
    let servers = ServerId::first(3).map(server).collect();
    ClusterView { servers, faulty_links: Some(Map::new()), ..ClusterView::default() }
}

#[test]
fn a_leader_needs_a_running_quorum_in_its_term() {
    let mut view = healthy();
    let obstacle = |view: &ClusterView| view.authority(id(1)).unwrap().obstacle;
    view.servers[2].term = Some(Term(9));
    assert_eq!(obstacle(&view), None);
    view.servers[1].status = Some(Status::Paused);
    assert_eq!(obstacle(&view), Some(Obstacle::Outdated));
    view.faulty_links = Some(Map::from([((id(3), id(1)), LinkFault::Cut)]));
    assert_eq!(obstacle(&view), Some(Obstacle::Isolated));
    view.servers[2].role = Some(Role::Leader);
    assert_eq!(obstacle(&view), Some(Obstacle::Replaced(id(3), Term(9))));
}

#[test]
fn unknown_facts_give_unknown_answers() {
    let mut view = ClusterView { faulty_links: None, ..healthy() };
    assert_eq!(view.authority(id(1)), None);
    view.servers[0].role = None;
    assert_eq!(view.leadership(), Leadership::Unknown);
    view.servers[0].status = Some(Status::Down);
    assert_eq!(view.leadership(), Leadership::Nobody);
}

#[test]
fn a_snapshot_is_a_copy_of_the_committed_entry_only() {
    let mut view = healthy();
    let [stale, committed] = [1, 2].map(|term| Entry::new(Term(term), None, None));
    let slots = [Slot::Compacted, Slot::Entry(committed), Slot::Entry(stale)];
    for (server, slot) in view.servers.iter_mut().zip(slots) {
        server.log.window.insert(Index(1), slot);
    }
    view.servers[1].commit = Some(Index(1));
    assert_eq!(view.copies(Index(1), committed).unwrap().counted, [id(1), id(2)].into());
    assert_eq!(view.copies(Index(1), stale).unwrap().counted, [id(3)].into());
    assert!(view.conflicts_with_leader(Index(1), stale));
}

#[test]
fn missing_counts_the_fewest_servers_that_complete_a_quorum() {
    let has = |bits: u32| move |id: ServerId| bits >> (id.number() - 1) & 1 == 1;
    let voters = |bits| Membership::of(ServerId::first(5).filter(|id| has(bits)(*id)));
    for (old, new) in (1..32).flat_map(|old| (1..32).map(move |new| (old, new))) {
        let joint = voters(old).joint_with(&voters(new));
        for counted in 0..32 {
            let enough = (0..32).filter(|more| reached_by_quorum(&joint, has(counted | more)));
            let fewest = enough.map(u32::count_ones).min().unwrap() as usize;
            assert_eq!(Tally::of(&joint, has(counted)).missing(), fewest, "{joint}: {counted:b}");
        }
    }
}
