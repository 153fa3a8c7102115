//! Tests that the diagram's captions, blocks, balances and interactions match the simulated world.

use super::super::controls::{Controls, Sign, signs};
use super::super::moving::{Dial, MarkKind, way};
use super::super::regroup::Goes;
use super::super::{BlockState, Caption, Tone, Way};
use super::*;
use crate::bank::{Operation, RequestId};
use crate::base::{AccountId, ClientId, Endpoint, Rule, Rules};
use crate::raft::Role;
use crate::ui::model::queries;

fn pay(simulation: &mut Simulation, amount: u64) {
    let client = ClientId::new(1).expect("there is a first client");
    let to = AccountId::new(2).expect("there is a second account");
    let operation = Operation::Transfer { to, amount };
    simulation
        .act(Action::Submit { client, operation, via: None })
        .expect("the request is accepted");
}

/// Lists each server with its second line and its caption.
fn words(picture: &Picture) -> Vec<String> {
    let servers = picture.servers.iter().map(|mark| {
        let caption = mark.caption.as_ref().map_or("", |caption| &caption.words);
        format!("{}: {} | {caption}", mark.id, mark.note.as_deref().unwrap_or(""))
    });
    servers.collect()
}

/// Partitions five servers so that the leader keeps one follower. Returns the simulation, that
/// leader and that follower.
fn divided() -> (Simulation, ServerId, ServerId) {
    let mut simulation = simulation(5, 42);
    pass(&mut simulation, 2000);
    let old = leads(&simulation);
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
fn a_leader_says_whom_it_leads() {
    let mut simulation = simulation(5, 42);
    pass(&mut simulation, 2000);
    let place = usize::from(leads(&simulation).number()) - 1;
    assert!(words(&picture(&simulation))[place].ends_with(": term 1 | leader"));
    let (simulation, old, _) = divided();
    let picture = picture(&simulation);
    let mark = picture.servers.iter().find(|mark| mark.id == old).expect("it exists");
    let caption = mark.caption.as_ref().expect("it leads");
    assert_eq!((caption.words.as_str(), caption.tone), ("leader, reaches 2 of 5", Tone::Open));
    assert_eq!(picture.groups.len(), 2);
}

#[test]
fn after_a_cut_the_majority_has_a_leader_and_the_rest_says_how_few_it_is() {
    let (mut simulation, old, with) = divided();
    pass(&mut simulation, 3000);
    let picture = picture(&simulation);
    let captions = picture.servers.iter().filter_map(|it| Some((it.id, it.caption.as_ref()?)));
    let (rest, most): (Vec<_>, Vec<_>) = captions.partition(|(id, _)| [old, with].contains(id));
    let said = |all: &[(ServerId, &Caption)]| {
        all.iter().map(|(_, caption)| caption.words.clone()).collect::<Vec<_>>()
    };
    assert_eq!(
        (said(&rest), said(&most)),
        (vec!["minority: 2 of 5".into()], vec!["leader, reaches 3 of 5".into()])
    );
}

#[test]
fn votes_close_the_hexagon_and_voters_say_whom_they_chose() {
    let mut seen = false;
    for seed in 0..20 {
        let mut simulation = simulation(5, seed);
        for _ in 0..4000 {
            assert!(simulation.step());
            let picture = picture(&simulation);
            for (voter, candidate) in &picture.votes {
                let (voter, mark) = (&picture.servers[*voter], &picture.servers[*candidate]);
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
            if queries::leader(simulation.world()).is_some() {
                break;
            }
        }
    }
    assert!(seen, "nobody voted");
}

#[test]
fn a_block_is_open_until_it_is_committed_and_missing_where_it_is_not() {
    let mut simulation = simulation(5, 42);
    pass(&mut simulation, 2000);
    let leader = usize::from(leads(&simulation).number()) - 1;
    pay(&mut simulation, 10);
    let states = |simulation: &Simulation| {
        let picture = picture(simulation);
        let last = picture.servers[leader].blocks.iter().rfind(|block| block.height == 2).copied();
        let has = |mark: &&crate::ui::features::diagram::ServerMark| {
            mark.blocks.iter().any(|it| it.height == 2 && it.state != BlockState::Missing)
        };
        (last.map(|block| block.state), picture.servers.iter().filter(has).count())
    };
    step_until(&mut simulation, |it| states(it).0 == Some(BlockState::Open));
    assert_eq!(states(&simulation).1, 1, "only the leader has it");
    step_until(&mut simulation, |it| states(it).0 == Some(BlockState::Final));
    assert!(states(&simulation).1 >= 3, "a majority has it");
    pass(&mut simulation, 500);
    // A crashed server still shows the block and its term, from its disk.
    let server = leads(&simulation);
    simulation.act(Action::Crash { server }).expect("it is up");
    let picture = picture(&simulation);
    let mark = &picture.servers[leader];
    assert_eq!((mark.term, mark.note.as_deref()), (1, Some("crashed")));
    assert!(mark.blocks.iter().any(|it| it.height == 2 && it.state == BlockState::Final));
    let client = RequestId { client: ClientId::new(1).expect("it exists"), seq: 1 };
    let look = ViewState { selection: Some(Selection::Request(client)), ..ViewState::default() };
    let picture = Picture::of(&simulation, &look, &Emphasis::default(), None);
    let selected = picture.servers.iter().flat_map(|mark| &mark.blocks).filter(|it| it.is_selected);
    assert!(selected.map(|block| block.height).all(|height| height == 2));
    assert!(picture.clients[0].is_selected);
}

#[test]
fn a_client_has_its_final_balance_and_the_one_to_come() {
    let mut simulation = simulation(5, 42);
    pass(&mut simulation, 2000);
    assert_eq!(picture(&simulation).clients[0].name(), "Alice, 100");
    pay(&mut simulation, 10);
    step_until(&mut simulation, |it| picture(it).clients[0].name() == "Alice, 100, soon 90");
    step_until(&mut simulation, |it| picture(it).clients[0].name() == "Alice, 90");
    for server in ServerId::first(5) {
        simulation.act(Action::Crash { server }).expect("it is up");
    }
    assert_eq!(
        picture(&simulation).clients[0].name(),
        "Alice, 90",
        "the committed balance stays visible"
    );
}

#[test]
fn a_payment_that_waits_at_an_old_leader_is_still_to_come() {
    let (mut simulation, old, _) = divided();
    let client = ClientId::new(1).expect("there is a first client");
    let operation = Operation::Transfer { to: AccountId::new(2).expect("a second"), amount: 10 };
    let pay = Action::Submit { client, operation, via: Some(old) };
    simulation.act(pay).expect("the request is accepted");
    step_until(&mut simulation, |it| leads(it) != old);
    assert_eq!(picture(&simulation).clients[0].name(), "Alice, 100, soon 90");
    step_until(&mut simulation, |it| picture(it).clients[0].name() == "Alice, 90");
}

#[test]
fn a_dragged_server_joins_a_group_or_stands_alone() {
    let (mut simulation, old, with) = divided();
    let before = picture(&simulation);
    let place = |id: ServerId| usize::from(id.number()) - 1;
    let standings = before.standings();
    let at = standings[place(with)].spot.at;
    let own = before.dropped(place(old), at, &standings);
    assert!(
        before.regroup(simulation.world(), place(old), own).is_empty(),
        "it is already in that group"
    );
    let other = before.next_group(place(old), true).expect("there are two");
    let Goes::To(group) = other else { panic!("{other:?}") };
    let there = standings[before.groups[group][0]].spot.at;
    assert_eq!(before.dropped(place(old), there, &standings), other);
    for action in before.regroup(simulation.world(), place(old), other) {
        simulation.act(action).expect("the action is accepted");
    }
    let after = picture(&simulation);
    let sizes: Vec<usize> = after.groups.iter().map(Vec::len).collect();
    assert!(sizes == [1, 4] || sizes == [4, 1], "{sizes:?}");
    // The last server rejoins, which ends the partition.
    let next = after.next_group(place(with), true).expect("there are two");
    for action in after.regroup(simulation.world(), place(with), next) {
        simulation.act(action).expect("the action is accepted");
    }
    assert_eq!(simulation.world().channel().groups(), None);
    // A server isolated by cut links has them restored when it is moved into a group.
    simulation.act(Action::Isolate { server: old }).expect("it exists");
    let alone = picture(&simulation);
    assert_eq!(alone.groups.len(), 2);
    let next = alone.next_group(place(old), true).expect("there are two");
    for action in alone.regroup(simulation.world(), place(old), next) {
        simulation.act(action).expect("the action is accepted");
    }
    assert_eq!(picture(&simulation).groups.len(), 1);
    assert!(queries::can_talk(simulation.world(), old, with));
    let parts = picture(&simulation).regroup(simulation.world(), place(old), Goes::Alone);
    assert!(matches!(&parts[..], [Action::Partition { .. }]), "{parts:?}");
}

#[test]
fn a_press_finds_the_nearest_message_or_a_link() {
    let mut simulation = simulation(5, 42);
    step_until(&mut simulation, |it| it.world().in_flight().count() > 3);
    pass(&mut simulation, 3);
    let picture = picture(&simulation);
    let (moving, standings) = (Moving::of(&simulation, &picture), picture.standings());
    let mark = moving.marks[0];
    let (from, to) = way(&mark, &picture, &standings).expect("both ends are there");
    let at = from.towards(to, mark.part);
    let nearest = |reach| moving.nearest(at, reach, &picture, &standings);
    assert_eq!(nearest(5.0), Some(mark.message));
    let middle = standings[0].spot.at.towards(standings[1].spot.at, 0.5);
    assert_eq!(picture.link_at(middle, 5.0, &standings), Some((server(1), server(2))));
    let outside = super::super::geometry::Point::new(5.0, 5.0);
    assert_eq!(picture.link_at(outside, 5.0, &standings), None);
}

#[test]
fn a_lost_message_leaves_a_cross_except_at_a_cut() {
    let lost = |simulation: &Simulation| {
        let marks = Moving::of(simulation, &picture(simulation)).marks;
        marks.iter().filter(|mark| mark.kind == MarkKind::Lost).count()
    };
    let (mut simulation, old, with) = divided();
    for _ in 0..100 {
        pass(&mut simulation, 5);
        assert_eq!(lost(&simulation), 0);
    }
    // The leader's messages to the crashed follower are dropped on arrival.
    simulation.act(Action::Crash { server: with }).expect("it is up");
    assert!(simulation.world().server(old).is_some());
    step_until(&mut simulation, |it| lost(it) > 0);
}

#[test]
fn one_way_cuts_and_links_of_their_own_kind_are_marked() {
    let mut simulation = simulation(5, 42);
    let ends = |number| Endpoint::Server(server(number));
    simulation.act(Action::Cut { from: ends(2), to: ends(4) }).expect("there is a link");
    let picture = picture(&simulation);
    let links: Vec<_> = picture.links.iter().map(|link| (link.ends, link.ways)).collect();
    assert_eq!(links, [((1, 3), [Way::Cut, Way::Open])]);
    assert_eq!(picture.groups.len(), 1, "they still hear each other by others");
    let signs = signs(simulation.world(), &picture, &Moving::of(&simulation, &picture));
    assert!(signs.contains(&Sign::Cut) && signs.contains(&Sign::Timer), "{signs:?}");
    let controls = Controls::of(simulation.world(), &picture, signs);
    assert!(controls.form.is_none());
}

#[test]
fn the_key_names_what_is_on_its_way() {
    let mut simulation = simulation(5, 42);
    let mut seen = std::collections::BTreeSet::new();
    pay(&mut simulation, 10);
    for _ in 0..400 {
        pass(&mut simulation, 5);
        let picture = picture(&simulation);
        let moving = Moving::of(&simulation, &picture);
        let has = |kind: fn(&MarkKind) -> bool| moving.marks.iter().any(|mark| kind(&mark.kind));
        let signs = signs(simulation.world(), &picture, &moving);
        assert_eq!(signs.contains(&Sign::Block), has(|kind| matches!(kind, MarkKind::Block(_))));
        let mines = moving.dials.iter().any(|dial| matches!(dial, Dial::Mining(_)));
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
    pass(&mut simulation, 2000);
    let old = leads(&simulation);
    let missing = ServerId::first(3).find(|id| *id != old).expect("there are others");
    simulation.act(Action::Isolate { server: missing }).expect("it exists");
    pay(&mut simulation, 10);
    step_until(&mut simulation, |it| picture(it).clients[0].name() == "Alice, 90");
    simulation.act(Action::Crash { server: old }).expect("it is up");
    simulation.act(Action::Heal).expect("it can always be healed");
    pass(&mut simulation, 3000);
    (queries::leader_id(simulation.world()) == Some(missing)).then_some((simulation, old, missing))
}

#[test]
fn a_broken_promise_is_marked_where_it_broke() {
    let (mut simulation, old, missing) =
        (0..50).find_map(overwritten).expect("some seed elects the stale server");
    step_until(&mut simulation, |simulation| {
        simulation.world().server(missing).is_some_and(|it| it.applied().0 >= 2)
    });
    assert!(!simulation.checkers().is_clean());
    let picture = picture(&simulation);
    let broken = |id: ServerId| {
        let mark = &picture.servers[usize::from(id.number()) - 1];
        mark.blocks.iter().any(|block| block.is_broken)
    };
    assert!(broken(missing) && !broken(old), "{:?}", picture.servers);
    let names: Vec<String> = picture.clients.iter().map(|client| client.name()).collect();
    assert_eq!(names, ["Alice, 100, was 90", "Bob, 100, was 110", "Carol, 100"]);
}

#[test]
fn a_carried_server_stands_where_it_would_be_let_go() {
    let mut simulation = simulation(5, 42);
    pass(&mut simulation, 2000);
    let picture = picture(&simulation);
    let standings = picture.standings();
    let groups = |at| picture.carrying(0, at, &standings).groups;
    let far = super::super::geometry::Point::new(0.0, 0.0);
    assert_eq!(groups(far), [vec![1, 2, 3, 4], vec![0]]);
    assert_eq!(groups(standings[1].spot.at), [vec![1, 2, 3, 4, 0]]);
}

#[test]
fn what_differs_between_branches_is_marked() {
    let mut one = simulation(5, 42);
    pass(&mut one, 2000);
    let mut other = one.clone();
    assert_eq!(Emphasis::on_differences(&one, &other), Emphasis::default());
    let server = leads(&other);
    other.act(Action::Crash { server }).expect("it is up");
    pay(&mut one, 10);
    pass(&mut one, 200);
    let unlike = Emphasis::on_differences(&one, &other);
    assert_eq!(unlike.servers_that_differ, [server]);
    let names: Vec<String> = unlike.clients_that_differ.iter().map(ToString::to_string).collect();
    assert_eq!(names, ["Alice", "Bob"]);
    let picture = Picture::of(&one, &ViewState::default(), &unlike, None);
    assert_eq!(picture.servers.iter().filter(|mark| mark.differs).count(), 1);
}
