//! Tests that the diagram's captions, blocks, balances and interactions match the simulated world.

use super::super::controls::Controls;
use super::super::motion::{Dial, MarkKind, endpoints};
use super::super::symbols::{Sign, signs};
use super::super::{BlockState, Caption, Destination, LinkState, Tone};
use super::*;
use crate::model::standing::Needs;
use crate::model::{queries, standing};
use raftbank_bank::bank::{Operation, RequestId};
use raftbank_bank::base::{AccountId, ClientId, Endpoint, Rule, Rules};
use raftbank_raft::Role;
use std::assert_matches;

fn pay(simulation: &mut Simulation, amount: u64) {
    let client = ClientId::new(1).expect("there is a first client");
    let to = AccountId::new(2).expect("there is a second account");
    let operation = Operation::Transfer { to, amount };
    simulation
        .act(Action::Submit { client, operation, via: None })
        .expect("the request is accepted");
}

/// Lists each server with its second line and its caption.
fn words(diagram: &ClusterDiagram) -> Vec<String> {
    let servers = diagram.servers.iter().map(|mark| {
        let caption = mark.caption.as_ref().map_or("", |caption| &caption.words);
        format!("{}: {} | {caption}", mark.id, mark.note.as_deref().unwrap_or(""))
    });
    servers.collect()
}

/// Partitions five servers so that the leader keeps one follower. Returns the simulation, that
/// leader and that follower.
fn partitioned() -> (Simulation, ServerId, ServerId) {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2000);
    let old = leader_of(&simulation);
    let with = ServerId::first(5).find(|id| *id != old).expect("there are others");
    let others: Vec<String> = ServerId::first(5)
        .filter(|id| *id != old && *id != with)
        .map(|id| id.to_string())
        .collect();
    let groups = format!("{old}-{with};{}", others.join("-")).parse().expect("groups");
    simulation.act(Action::Partition { groups }).expect("the groups fit");
    (simulation, old, with)
}

#[test]
fn a_partitioned_leader_shows_how_many_servers_it_reaches() {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2000);
    let position = usize::from(leader_of(&simulation).number()) - 1;
    assert!(words(&diagram(&simulation))[position].ends_with(": term 1 | leader"));
    let (simulation, old, _) = partitioned();
    let diagram = diagram(&simulation);
    let mark = diagram.servers.iter().find(|mark| mark.id == old).expect("it exists");
    let caption = mark.caption.as_ref().expect("it leads");
    assert_eq!((caption.words.as_str(), caption.tone), ("leader, reaches 2 of 5", Tone::Open));
    assert_eq!(diagram.groups.len(), 2);
}

#[test]
fn a_partition_labels_the_new_leader_and_the_minority() {
    let (mut simulation, old, with) = partitioned();
    run_ms(&mut simulation, 3000);
    let diagram = diagram(&simulation);
    let captions =
        diagram.servers.iter().filter_map(|mark| Some((mark.id, mark.caption.as_ref()?)));
    let (rest, most): (Vec<_>, Vec<_>) = captions.partition(|(id, _)| [old, with].contains(id));
    let labels = |all: &[(ServerId, &Caption)]| {
        all.iter().map(|(_, caption)| caption.words.clone()).collect::<Vec<_>>()
    };
    assert_eq!(
        (labels(&rest), labels(&most)),
        (
            vec!["reaches only S2".to_owned(), "reaches only S1".to_owned()],
            vec!["leader, reaches 3 of 5".to_owned()]
        )
    );
}

#[test]
fn votes_show_on_the_candidate_and_on_its_voters() {
    let mut seen = false;
    for seed in 0..20 {
        let mut simulation = simulation(5, seed);
        for _ in 0..4000 {
            assert!(simulation.step());
            let diagram = diagram(&simulation);
            for (voter, candidate) in &diagram.votes {
                let (voter, mark) = (&diagram.servers[*voter], &diagram.servers[*candidate]);
                let raft = simulation.world().server(mark.id).expect("it asks").raft();
                assert_eq!(raft.role(), Role::Candidate);
                assert_eq!(raft.votes().get(&voter.id), Some(&true));
                assert!(mark.won.is_some_and(|won| won > 0.3 && won < 1.0), "{:?}", mark.won);
                let chose = format!("voted {}", mark.id);
                if voter.term == mark.term && voter.condition.is_up() {
                    assert_eq!(voter.note.as_deref(), Some(chose.as_str()));
                }
                seen = true;
            }
            if standing::leader(simulation.world(), Needs::Role).is_some() {
                break;
            }
        }
    }
    assert!(seen, "nobody voted");
}

#[test]
fn a_block_goes_from_uncommitted_to_committed() {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2000);
    let leader = usize::from(leader_of(&simulation).number()) - 1;
    pay(&mut simulation, 10);
    let states = |simulation: &Simulation| {
        let diagram = diagram(simulation);
        let last = diagram.servers[leader].blocks.iter().rfind(|block| block.height == 2).copied();
        let has = |mark: &&crate::features::diagram::ServerMark| {
            mark.blocks.iter().any(|block| block.height == 2 && block.state != BlockState::Missing)
        };
        (last.map(|block| block.state), diagram.servers.iter().filter(has).count())
    };
    step_until(&mut simulation, |simulation| states(simulation).0 == Some(BlockState::Open));
    assert_eq!(states(&simulation).1, 1, "only the leader has it");
    step_until(&mut simulation, |simulation| states(simulation).0 == Some(BlockState::Committed));
    assert!(states(&simulation).1 >= 3, "a majority has it");
    run_ms(&mut simulation, 500);
    // A crashed server still shows the block and its term, from its disk.
    let server = leader_of(&simulation);
    simulation.act(Action::Crash { server }).expect("it is up");
    let diagram = diagram(&simulation);
    let mark = &diagram.servers[leader];
    assert_eq!((mark.term, mark.caption.as_ref().unwrap().words.as_str()), (1, "crashed"));
    assert!(
        mark.blocks.iter().any(|block| block.height == 2 && block.state == BlockState::Committed)
    );
    let client = RequestId { client: ClientId::new(1).expect("it exists"), seq: 1 };
    let diagram_state =
        DiagramState { selection: Some(Selection::Request(client)), ..DiagramState::default() };
    let diagram = ClusterDiagram::of(&simulation, &diagram_state, &Emphasis::default(), None);
    let selected =
        diagram.servers.iter().flat_map(|mark| &mark.blocks).filter(|block| block.is_selected);
    assert!(selected.map(|block| block.height).all(|height| height == 2));
    assert!(diagram.clients[0].is_selected);
}

#[test]
fn a_payment_at_a_deposed_leader_still_counts_as_pending() {
    let (mut simulation, old, _) = partitioned();
    let client = ClientId::new(1).expect("there is a first client");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("a second"), amount: 10 };
    let pay = Action::Submit { client, operation, via: Some(old) };
    simulation.act(pay).expect("the request is accepted");
    step_until(&mut simulation, |simulation| leader_of(simulation) != old);
    assert_eq!(crate::model::queries::pending_balance(simulation.world(), client), Some(90));
    step_until(&mut simulation, |simulation| diagram(simulation).clients[0].balance == Some(90));
}

#[test]
fn a_dragged_server_joins_a_group_or_is_isolated() {
    let (mut simulation, old, with) = partitioned();
    let before = diagram(&simulation);
    let position = |id: ServerId| usize::from(id.number()) - 1;
    let placements = before.placements();
    let at = placements[position(with)].spot.at;
    let own = before.drop_destination(position(old), at, &placements);
    assert!(
        before.regroup(simulation.world(), position(old), own).is_empty(),
        "it is already in that group"
    );
    let other = before.next_group(position(old), true).expect("there are two");
    let Destination::To(group) = other else { panic!("{other:?}") };
    let there = placements[before.groups[group][0]].spot.at;
    assert_eq!(before.drop_destination(position(old), there, &placements), other);
    for action in before.regroup(simulation.world(), position(old), other) {
        simulation.act(action).expect("the action is accepted");
    }
    let after = diagram(&simulation);
    let sizes: Vec<usize> = after.groups.iter().map(Vec::len).collect();
    assert!(sizes == [1, 4] || sizes == [4, 1], "{sizes:?}");
    // The last server rejoins, which ends the partition.
    let next = after.next_group(position(with), true).expect("there are two");
    for action in after.regroup(simulation.world(), position(with), next) {
        simulation.act(action).expect("the action is accepted");
    }
    assert_eq!(simulation.world().channel().groups(), None);
    // A server isolated by cut links has them restored when it is moved into a group.
    simulation.act(Action::Isolate { server: old }).expect("it exists");
    let alone = diagram(&simulation);
    assert_eq!(alone.groups.len(), 2);
    let next = alone.next_group(position(old), true).expect("there are two");
    for action in alone.regroup(simulation.world(), position(old), next) {
        simulation.act(action).expect("the action is accepted");
    }
    assert_eq!(diagram(&simulation).groups.len(), 1);
    assert!(queries::can_talk(simulation.world(), old, with));
    let parts = diagram(&simulation).regroup(simulation.world(), position(old), Destination::Alone);
    assert_matches!(&parts[..], [Action::Partition { .. }], "{parts:?}");
}

#[test]
fn a_press_finds_the_nearest_message_or_a_link() {
    let mut simulation = simulation(5, 42);
    step_until(&mut simulation, |simulation| simulation.world().leader().is_some());
    run_ms(&mut simulation, 3);
    let diagram = diagram(&simulation);
    let (motion, placements) = (Motion::of(&simulation, &diagram), diagram.placements());
    let mark = motion.marks[0];
    let (from, to) = endpoints(&mark, &diagram, &placements).expect("both ends are there");
    let at = from.towards(to, mark.part);
    let nearest = |reach| motion.nearest(at, reach, &diagram, &placements);
    assert_eq!(nearest(5.0), Some(mark.message));
    let middle = placements[0].spot.at.towards(placements[1].spot.at, 0.5);
    assert_eq!(diagram.link_at(middle, 5.0, &placements), Some((server(1), server(2))));
    let outside = super::super::geometry::Point::new(5.0, 5.0);
    assert_eq!(diagram.link_at(outside, 5.0, &placements), None);
}

#[test]
fn a_lost_message_leaves_a_cross_except_at_a_cut() {
    let lost = |simulation: &Simulation| {
        let marks = Motion::of(simulation, &diagram(simulation)).marks;
        marks.iter().filter(|mark| mark.kind == MarkKind::Lost).count()
    };
    let (mut simulation, old, with) = partitioned();
    for _ in 0..100 {
        run_ms(&mut simulation, 5);
        assert_eq!(lost(&simulation), 0);
    }
    // The leader's messages to the crashed follower are dropped on arrival.
    simulation.act(Action::Crash { server: with }).expect("it is up");
    assert!(simulation.world().server(old).is_some());
    step_until(&mut simulation, |simulation| lost(simulation) > 0);
}

#[test]
fn a_one_way_cut_is_marked() {
    let mut simulation = simulation(5, 42);
    let ends = |number| Endpoint::Server(server(number));
    simulation.act(Action::Cut { from: ends(2), to: ends(4) }).expect("there is a link");
    let diagram = diagram(&simulation);
    let links: Vec<_> = diagram.links.iter().map(|link| (link.ends, link.directions)).collect();
    assert_eq!(links, [((1, 3), [LinkState::Cut, LinkState::Open])]);
    assert_eq!(diagram.groups.len(), 1, "they still hear each other by others");
    let signs = signs(simulation.world(), &diagram, &Motion::of(&simulation, &diagram));
    assert!(signs.contains(&Sign::Cut) && signs.contains(&Sign::Timer), "{signs:?}");
    let controls = Controls::of(&simulation, &diagram);
    assert!(controls.form.is_none());
}

#[test]
fn the_key_lists_the_messages_in_flight() {
    let mut simulation = simulation(5, 42);
    let mut seen = std::collections::BTreeSet::new();
    pay(&mut simulation, 10);
    for _ in 0..400 {
        run_ms(&mut simulation, 5);
        let diagram = diagram(&simulation);
        let motion = Motion::of(&simulation, &diagram);
        let has = |kind: fn(&MarkKind) -> bool| motion.marks.iter().any(|mark| kind(&mark.kind));
        let signs = signs(simulation.world(), &diagram, &motion);
        assert_eq!(signs.contains(&Sign::Block), has(|kind| matches!(kind, MarkKind::Block(_))));
        let mines = motion.dials.iter().any(|dial| matches!(dial, Dial::Mining(_)));
        assert_eq!(signs.contains(&Sign::Mining), mines);
        assert!(signs.is_sorted());
        seen.extend(signs);
    }
    for sign in [Sign::VoteRequest, Sign::Block, Sign::Stored, Sign::Open, Sign::Payment] {
        assert!(seen.contains(&sign), "{sign:?} in {seen:?}");
    }
}

/// Without the election restriction, a server that missed a payment can become leader. Returns such
/// a run with the old and the new leader, if this seed produces one.
fn overwritten(seed: u64) -> Option<(Simulation, ServerId, ServerId)> {
    let rules = Rules::ALL_ON.without(Rule::ElectionRestriction);
    let config = Config { servers: 3, rules, ..Config::default() };
    let mut simulation = Simulation::new(config, seed, Disks::default()).expect("it is valid");
    run_ms(&mut simulation, 2000);
    let old = leader_of(&simulation);
    let missing = ServerId::first(3).find(|id| *id != old).expect("there are others");
    simulation.act(Action::Isolate { server: missing }).expect("it exists");
    pay(&mut simulation, 10);
    step_until(&mut simulation, |simulation| diagram(simulation).clients[0].balance == Some(90));
    simulation.act(Action::Crash { server: old }).expect("it is up");
    simulation.act(Action::Heal).expect("it can always be healed");
    run_ms(&mut simulation, 3000);
    (standing::leader_id(simulation.world(), Needs::Role) == Some(missing))
        .then_some((simulation, old, missing))
}

#[test]
fn an_overwritten_committed_block_is_marked() {
    let (mut simulation, old, missing) =
        (0..50).find_map(overwritten).expect("some seed elects the stale server");
    step_until(&mut simulation, |simulation| {
        simulation.world().server(missing).is_some_and(|server| server.applied().0 >= 2)
    });
    assert!(!simulation.checkers().is_clean());
    let diagram = diagram(&simulation);
    let broken = |id: ServerId| {
        let mark = &diagram.servers[usize::from(id.number()) - 1];
        mark.blocks.iter().any(|block| block.is_broken)
    };
    assert!(broken(old) && !broken(missing), "{:?}", diagram.servers);
    let names: Vec<String> = diagram.clients.iter().map(|client| client.name()).collect();
    assert_eq!(names, ["Alice, 100, was 90", "Bob, 100, was 110", "Carol, 100"]);
}

#[test]
fn a_drag_previews_the_resulting_groups() {
    let mut simulation = simulation(5, 42);
    run_ms(&mut simulation, 2000);
    let diagram = diagram(&simulation);
    let placements = diagram.placements();
    let groups = |at| diagram.drag_preview(0, at, &placements).groups;
    let far = super::super::geometry::Point::new(0.0, 0.0);
    assert_eq!(groups(far), [vec![0], vec![1, 2, 3, 4]]);
    assert_eq!(groups(placements[1].spot.at), [vec![0, 1, 2, 3, 4]]);
}

#[test]
fn differences_between_branches_are_marked() {
    let mut one = simulation(5, 42);
    run_ms(&mut one, 2000);
    let mut other = one.clone();
    assert_eq!(Emphasis::on_differences(&one, &other), Emphasis::default());
    let server = leader_of(&other);
    other.act(Action::Crash { server }).expect("it is up");
    pay(&mut one, 10);
    run_ms(&mut one, 200);
    let differences = Emphasis::on_differences(&one, &other);
    assert_eq!(differences.servers_that_differ, [server]);
    let names: Vec<String> =
        differences.clients_that_differ.iter().map(ToString::to_string).collect();
    assert_eq!(names, ["Alice", "Bob"]);
    let diagram = ClusterDiagram::of(&one, &DiagramState::default(), &differences, None);
    assert_eq!(diagram.servers.iter().filter(|mark| mark.differs).count(), 1);
}
