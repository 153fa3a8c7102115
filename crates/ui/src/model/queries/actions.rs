//! The default actions behind buttons and shortcuts, worked out for the current world.

use super::client_ids;
use crate::model::standing::repair::{is_damaged, needs_repair};
use crate::model::standing::{Needs, leader_id, most_advanced};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{ClientId, Endpoint, ServerId, majority};
use raftbank_bank::channel::Groups;
use raftbank_sim::sim::{Action, World};
use raftbank_text::capitalize;

/// The amount of the default payment.
pub(crate) const AMOUNT: u64 = 10;

/// Returns the default payment and its label (`Pay Bob 10`): the second client is paid by the first
/// other client who can afford it. If nobody can, the first one tries. Returns `None` if there is
/// only one client.
pub(crate) fn pay(world: &World) -> Option<(String, Action)> {
    default_payment(world).map(|(words, action)| (capitalize(&words), action))
}

/// Like [`pay`], with words that fit inside a sentence.
pub(crate) fn default_payment(world: &World) -> Option<(String, Action)> {
    let clients = client_ids(world);
    let [first, to, ..] = clients[..] else { return None };
    let mut payers = clients.iter().copied().filter(|client| *client != to);
    let client = payers.find(|client| can_afford(world, *client)).unwrap_or(first);
    let operation = Operation::Transfer { to: to.account(), amount: AMOUNT };
    Some((format!("pay {to} {AMOUNT}"), Action::Submit { client, operation, via: None }))
}

/// Whether a client's committed balance covers the default payment, or is unknown.
pub(crate) fn can_afford(world: &World, client: ClientId) -> bool {
    let Some(server) = most_advanced(world) else { return true };
    server.committed_ledger().balance(client.account()).is_some_and(|balance| balance >= AMOUNT)
}

/// The action that brings a server back.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Remedy {
    pub(crate) server: ServerId,
    /// `Restart`, `Resume` or `Repair`.
    pub(crate) verb: &'static str,
    pub(crate) about: String,
    pub(crate) action: Action,
}

/// Returns the remedy for a server that is down, paused or damaged, if there is one.
pub(crate) fn remedy(world: &World, server: ServerId) -> Option<Remedy> {
    let node = world.node(server)?;
    let (verb, how, action) = if needs_repair(world, server) {
        ("Repair", "from the other servers’ copies", Action::Repair { server })
    } else if node.is_paused() {
        ("Resume", "where it stopped", Action::Resume { server })
    } else if node.server().is_none()
        && world.repair_stage(server).is_none()
        && !is_damaged(world, server)
    {
        ("Restart", "from its disk", Action::Restart { server })
    } else {
        return None;
    };
    Some(Remedy { server, verb, about: format!("{verb} {server} {how}"), action })
}

/// Whether the network has a partition or a cut link.
pub(crate) fn is_cut(world: &World) -> bool {
    world.channel().groups().is_some() || world.channel().cuts().next().is_some()
}

/// Splits the servers into a minority with the leader, and the rest. Returns `None` if the network
/// already has a partition or a cut link, or if there is only one server.
///
/// The minority is the leader and its neighbours in the ring, so that it is one island in the
/// diagram. It takes no neighbour that the rest needs in order to elect a new leader.
pub(crate) fn minority_partition(world: &World) -> Option<Groups> {
    let servers: Vec<ServerId> = world.nodes().map(|(id, _)| id).collect();
    if is_cut(world) || servers.len() < 2 {
        return None;
    }

    // List the servers backwards around the diagram's ring, starting with the leader.
    let leader = leader_id(world, Needs::Role).unwrap_or(servers[0]);
    let position = servers.iter().position(|id| *id == leader).unwrap_or_default();
    let (up_to_leader, after_leader) = servers.split_at(position + 1);
    let ring: Vec<ServerId> = after_leader.iter().chain(up_to_leader).rev().copied().collect();

    // The leader's side grows for as long as the running servers outside it are a majority.
    let rest_can_elect = |size: &usize| {
        let running = ring[*size..].iter().filter(|id| world.server(**id).is_some());
        running.count() >= majority(servers.len())
    };
    let size = (2..servers.len()).take_while(rest_can_elect).last().unwrap_or(1);
    let with_leader = &ring[..size];
    let group = |is_minority: bool| {
        let members = servers.iter().filter(|id| with_leader.contains(id) == is_minority);
        members.map(|id| Endpoint::Server(*id)).collect::<Vec<_>>()
    };
    Groups::new(vec![group(true), group(false)]).ok()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::model::standing::Needs;
    use crate::testing::{act, new_simulation, play, run_ms};
    use raftbank_sim::sim::Config;
    use std::assert_matches;

    fn world(servers: u8, clients: u8) -> World {
        let mut simulation = new_simulation(Config { servers, clients, ..Config::default() }, 7);
        run_ms(&mut simulation, 2_000);
        simulation.world().clone()
    }

    #[test]
    fn the_partition_leaves_the_leader_without_a_majority() {
        for servers in 2..=9 {
            let world = world(servers, 2);
            let leader = leader_id(&world, Needs::Role).expect("there is a leader by now");
            let groups = minority_partition(&world).expect("the network is not partitioned yet");
            let with_leader = groups.iter().find(|group| group.contains(&Endpoint::Server(leader)));
            let minority = with_leader.expect("it is in a group").len();
            assert!(2 * minority <= usize::from(servers), "{servers}: {groups}");
            assert!(
                2 * (minority + 1) > usize::from(servers) || minority == 1 || servers % 2 == 0,
                "{groups}"
            );
        }
        assert!(minority_partition(&world(1, 2)).is_none());
    }

    #[test]
    fn the_other_side_elects_a_leader_although_a_server_is_down() {
        for down in ServerId::first(5) {
            let mut simulation = new_simulation(Config::default(), 7);
            act(&mut simulation, &format!("crash {down}"));
            run_ms(&mut simulation, 2_000);
            let old = leader_id(simulation.world(), Needs::Role).expect("there is a leader by now");
            let groups = minority_partition(simulation.world()).expect("nothing is cut");
            simulation.act(Action::Partition { groups }).expect("the action is accepted");
            run_ms(&mut simulation, 3_000);
            assert!(
                leader_id(simulation.world(), Needs::Role).is_some_and(|new| new != old),
                "{down}"
            );
        }
    }

    #[test]
    fn the_minority_is_a_row_of_neighbours_although_a_server_is_down() {
        for (cluster, expected) in [
            ("cluster leader=S1", "S1-S5;S2-S3-S4"),
            ("cluster leader=S1; crash S2", "S1;S2-S3-S4-S5"),
            ("cluster leader=S1; crash S3", "S1;S2-S3-S4-S5"),
            ("cluster leader=S1; crash S5", "S1-S5;S2-S3-S4"),
            ("cluster servers=9 leader=S1; crash S4", "S1-S8-S9;S2-S3-S4-S5-S6-S7"),
        ] {
            let groups = minority_partition(play(cluster).shown().world());
            assert_eq!(groups, expected.parse::<Groups>().ok(), "{cluster}");
        }
    }

    #[test]
    fn the_payee_stays_when_the_payer_runs_out_of_money() {
        let mut simulation = new_simulation(Config::default(), 7);
        for (spender, payer) in [("Alice", "Carol"), ("Carol", "Alice")] {
            act(&mut simulation, &format!("{spender}: transfer Bob 95"));
            run_ms(&mut simulation, 3_000);
            let (label, action) = pay(simulation.world()).expect("there are three clients");
            assert_eq!(label, "Pay Bob 10");
            assert_matches!(action, Action::Submit { client, .. } if client.to_string() == payer);
        }
    }

    #[test]
    fn a_payment_needs_two_clients() {
        assert_eq!(pay(&world(3, 2)).expect("there are two clients").0, "Pay Bob 10");
        assert!(pay(&world(3, 1)).is_none());
    }
}
