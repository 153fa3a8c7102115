//! Paths that this release had, and that are forwarders now.

use raftbank::base::{Index, Membership, ServerId, Span};
use raftbank::chain::forge::edit_and_mend;
use raftbank::raft::{Conflict, majority, reached_by_quorum};
use raftbank::scenario::library::Group;
use raftbank::scenario::{Scenario, Telling, Told, play, tell, tell_within};
use raftbank::sim::history::{Comparison, ServerStanding, Standing};

fn pays(amount: u64) -> Scenario {
    let start = "# Alice pays.\ncluster servers=3 leader=S1";
    Scenario::parse(&format!("{start}\nAlice: transfer Bob {amount}\nrun until quiet")).unwrap()
}

#[test]
fn a_scenario_is_told() {
    let told: Told = tell(&pays(4)).unwrap();
    let mut telling = Telling::new(pays(4), u64::MAX);
    while !telling.advance(10).unwrap() {}
    assert_eq!(telling.into_told().run, told.run);
    assert!(tell_within(&pays(4), 1).is_err());
    assert_eq!(Group::ALL.map(Group::name)[4], "Rules off");
}

#[test]
fn runs_are_compared_and_blocks_forged() {
    let [one, other] = [4, 5].map(|amount| play(&pays(amount)).unwrap().1);
    let Comparison { left, right, common } = Comparison::of(&one, &other);
    assert_eq!((&left, common), (&Standing::of(&one), Some(Index(1))));
    assert_eq!(right.balances.values().next(), Some(&95));
    let ServerStanding { id, commit, .. } = left.servers[0];
    let block = one.world().server(id).unwrap().block_at(commit).unwrap();
    let mut transaction = block.body().transactions[0];
    transaction.amount = 9;
    let forged = edit_and_mend(block, 0, transaction);
    assert_ne!(forged.hash(), block.hash());
    assert_eq!(forged.header().body_root, forged.body().root());
}

#[test]
fn quorums_are_counted() {
    assert_eq!(majority(5), 3);
    assert_eq!(reached_by_quorum(&Membership::of(ServerId::first(3)), ServerId::number), 2);
    let conflict = Conflict { term: None, index: Index(3) };
    assert_eq!(serde_json::to_string(&conflict).unwrap(), r#"{"term":null,"index":3}"#);
    assert_eq!(raftbank::sim::swarm::PATIENCE, Span::secs(120));
}
