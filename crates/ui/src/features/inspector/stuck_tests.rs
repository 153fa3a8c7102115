//! Tests the inspector on a payment that is stuck at a leader without a majority: it must name the
//! cause throughout, and offer an action that ends it.

use super::Inspector;
use crate::model::command::Command;
use crate::model::layers::Layer;
use crate::model::queries::{can_talk, votes_needed};
use crate::model::selection::Selection;
use crate::model::standing;
use crate::model::standing::{Needs, leader_id};
use crate::model::ui_state::UiState;
use crate::testing::{act, new_simulation, run_ms};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::ServerId;
use raftbank_bank::client::{RequestState, Status};
use raftbank_bank::server::Packet;
use raftbank_sim::sim::{Config, Simulation, World};
use raftbank_why::holds;
use test_effort::effort;

const STEP_MS: u64 = 5;

#[test]
fn the_cause_is_named_all_the_time_while_a_payment_is_stuck() {
    for (seed, followers) in (0..effort(2, 12)).flat_map(|seed| [(seed, 0), (seed, 1)]) {
        let mut simulation = new_simulation(Config::default(), seed);
        run_ms(&mut simulation, 1_000);
        while leader_id(simulation.world(), Needs::Role).is_none() {
            run_ms(&mut simulation, STEP_MS);
        }
        let leader = leader_id(simulation.world(), Needs::Role).expect("somebody leads");
        let request = pay_in_minority(&mut simulation, leader, followers);
        let mut stuck_ms = 0;
        while is_pending(simulation.world(), request) {
            if is_stuck(simulation.world(), request) {
                stuck_ms += STEP_MS;
                let now = simulation.world().now();
                let at = format!("seed {seed}, {leader} with {followers}, at {now}");
                check_inspector(&simulation, request, leader, &at);
            }
            run_ms(&mut simulation, STEP_MS);
        }
        assert!(stuck_ms >= 300, "seed {seed}: it was stuck for {stuck_ms} ms alone");
    }
}

/// Partitions the leader off with `followers` others, and sends Alice's payment to it.
fn pay_in_minority(simulation: &mut Simulation, leader: ServerId, followers: usize) -> RequestId {
    let others = simulation.world().nodes().map(|(id, _)| id).filter(|id| *id != leader);
    let others: Vec<String> = others.map(|id| id.to_string()).collect();
    let (with, without) = others.split_at(followers);
    act(simulation, &format!("partition {leader} {} | {}", with.join(" "), without.join(" ")));
    act(simulation, &format!("Alice: transfer Bob 10 via {leader}"));
    let alice = simulation.world().clients().next().expect("Alice");
    alice.requests().last().expect("she has asked").request.id
}

fn state(world: &World, id: RequestId) -> &RequestState {
    let requests = world.client(id.client).expect("the client is there").requests();
    requests.into_iter().find(|state| state.request.id == id).expect("it is still recorded")
}

fn is_pending(world: &World, id: RequestId) -> bool {
    state(world, id).status == Status::Pending
}

/// Whether a request is neither in flight nor held by a server that could commit it.
fn is_stuck(world: &World, id: RequestId) -> bool {
    let in_flight = world.in_flight().any(|(_, flight)| match &*flight.packet {
        Packet::Request(request) | Packet::Relay { request, .. } => request.id == id,
        Packet::Reply(reply, _) => reply.id == id,
        Packet::Raft(..) => false,
    });
    let able = world.nodes().filter_map(|(_, node)| node.server());
    let reached = |id| world.view().reach(id).map_or(0, |reach| reach.counted.len());
    let mut able = able.filter(|server| reached(server.id()) >= votes_needed(world));
    let is_held = able.any(|server| {
        let mined = server.mining().map(|mining| &mining.candidate().body().transactions);
        let mines = mined.is_some_and(|all| all.iter().any(|one| one.id == id));
        let logged = server.raft().log().iter().any(|(_, block)| holds(block, id));
        mines || logged || server.mempool().iter().any(|request| request.id == id)
    });
    !in_flight && !is_held
}

fn check_inspector(simulation: &Simulation, request: RequestId, leader: ServerId, at: &str) {
    let world = simulation.world();
    let selection = Some(Selection::Request(request));
    let watch = UiState::with(selection.map(Layer::inspector));
    let inspector = Inspector::of(simulation, &watch, &|_| None).expect("it was selected");
    // A retry may reach another server of the leader's group.
    let is_first = state(world, request).attempts == 1;
    let group = world.nodes().map(|(id, _)| id);
    let mut group = group.filter(|id| *id == leader || (!is_first && can_talk(world, leader, *id)));
    let names = |id| {
        inspector
            .explanation
            .starts_with(&format!("Alice’s payment is stuck because {id} gets answers from "))
    };
    assert!(group.any(names), "{at}: {inspector:#?}");
    let mut texts = inspector.causes.iter().map(|cause| &cause.text);
    let cut = texts.any(|text| text.contains("cut off") || text.contains("partitioned"));
    assert!(cut, "{at}: {inspector:#?}");
    assert!(inspector.next.is_some_and(|next| next.contains("asks again")), "{at}");

    // The primary action must unblock the payment.
    let best =
        inspector.actions.iter().find(|button| button.is_best).expect("something can be done");
    let mut after = simulation.clone();
    for command in &best.commands {
        let Command::Act(action) = command else { panic!("{at}: '{}' does nothing", best.name) };
        after.act(action.clone()).expect("what is offered can be done");
    }
    run_ms(&mut after, 3_000);
    assert!(!is_pending(after.world(), request), "{at}: '{}' does not help", best.name);
}

#[test]
fn a_block_that_may_still_win_gets_a_conditional_prediction() {
    use crate::testing::sample_random_run;
    let mut seen = [0, 0];
    for seed in 0..30 {
        sample_random_run(seed, 13, |simulation| {
            let world = simulation.world();
            let Some(leader) = standing::leader(world, Needs::Role) else { return };
            for server in world.nodes().filter_map(|(_, node)| node.server()) {
                let index = server.raft().last_index();
                if leader.block_at(index).is_none_or(|theirs| theirs == server.tip()) {
                    continue;
                }
                let watch = UiState::with([Layer::inspector(Selection::Block(server.id(), index))]);
                let inspector =
                    super::Inspector::of(simulation, &watch, &|_| None).expect("it is selected");
                let may = inspector.explanation.contains(" may drop");
                assert_eq!(
                    inspector.next.expect("the leader has another").starts_with("If "),
                    may,
                    "{}",
                    inspector.explanation
                );
                seen[usize::from(may)] += 1;
            }
        });
    }
    assert!(seen.iter().all(|count| *count > 0), "{seen:?}");
}
