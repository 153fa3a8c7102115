//! Tests of paused servers, drifting clocks, tampered blocks and disk usage, on whole simulations.

use super::pause::MAX_WAITING;
use super::{ActError, Action, Config, Disks, RATE_FASTEST, RATE_SLOWEST, Simulation};
use crate::trace::{EventKind, RunDigest};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{AccountId, ClientId, Endpoint, Revision, ServerId, Span, Time};
use raftbank_bank::channel::{DropReason, LinkSettings};
use raftbank_bank::server::Fact;

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("a server's number")
}

/// Returns a cluster of three that has run for two seconds.
fn cluster(seed: u64) -> Simulation {
    let config = Config { servers: 3, difficulty: 0, ..Config::default() };
    let mut simulation =
        Simulation::new(config, seed, Disks::default()).expect("the settings are valid");
    simulation.run_until(Time::ZERO + Span::secs(2));
    simulation
}

fn leader(simulation: &Simulation) -> ServerId {
    let leaders = simulation.world().nodes().filter_map(|(id, node)| {
        let raft = node.server()?.raft();
        (raft.role() == raftbank_raft::Role::Leader).then_some((raft.term(), id))
    });
    leaders.max().expect("there is a leader after two seconds").1
}

fn run(simulation: &mut Simulation, span: Span) {
    simulation.run_until(simulation.world().now() + span);
}

fn pay(simulation: &mut Simulation) {
    let client = ClientId::new(1).expect("Alice");
    let to = AccountId::new(2).expect("Bob");
    let operation = Operation::Transfer { to, amount: 1 };
    simulation.act(Action::Submit { client, operation, via: None }).expect("Alice can submit");
}

fn assert_healthy(simulation: &Simulation) {
    assert_eq!(simulation.checkers().violations().next(), None);
    let world = simulation.world();
    assert!(world.clients().all(|client| client.unanswered() == 0), "everything is answered");
    let tips = world.nodes().map(|(_, node)| node.server().expect("all are up").tip().hash());
    assert_eq!(tips.collect::<raftbank_bank::base::Set<_>>().len(), 1, "all logs agree");
    let counted = world.channel().counters().in_flight();
    assert_eq!(
        counted,
        world.in_flight().count() as u64,
        "the counters match the messages in flight"
    );
}

#[test]
fn a_paused_server_does_nothing_until_it_resumes() {
    let mut simulation = cluster(1);
    let paused = leader(&simulation);
    simulation.act(Action::Pause { server: paused }).expect("the server is up");
    let at = simulation.trace().last_id();
    pay(&mut simulation);
    run(&mut simulation, Span::secs(20));
    let did = simulation.trace().after(at).find(|event| event.kind.server() == Some(paused));
    assert!(did.is_none(), "{did:?}");
    assert_ne!(leader(&simulation), paused);
    let action = Action::Nudge { server: paused };
    assert_eq!(simulation.act(action), Err(ActError::IsPaused(paused)));
    simulation.act(Action::Resume { server: paused }).expect("the server is paused");
    let action = Action::Resume { server: paused };
    assert_eq!(simulation.act(action), Err(ActError::IsNotPaused(paused)));
    run(&mut simulation, Span::secs(5));
    assert_healthy(&simulation);
}

#[test]
fn timers_of_paused_servers_fire_when_they_resume() {
    let mut simulation = cluster(7);
    let servers: Vec<_> = simulation.world().config().server_ids().collect();
    let crashed = leader(&simulation);
    simulation.act(Action::Crash { server: crashed }).expect("the server is up");
    let others: Vec<_> = servers.into_iter().filter(|server| *server != crashed).collect();
    for server in &others {
        simulation.act(Action::Pause { server: *server }).expect("the server is up");
    }
    run(&mut simulation, Span::secs(5));
    for server in &others {
        simulation.act(Action::Resume { server: *server }).expect("the server is paused");
    }
    run(&mut simulation, Span::secs(5));
    assert_ne!(leader(&simulation), crashed);
}

#[test]
fn the_backlog_of_a_paused_server_is_bounded_and_ends_with_a_crash() {
    let mut simulation = cluster(2);
    let paused = server(if leader(&simulation) == server(1) { 2 } else { 1 });
    simulation.act(Action::Pause { server: paused }).expect("the server is up");
    run(&mut simulation, Span::secs(60));
    let counters = simulation.world().channel().counters();
    assert!(counters.dropped_for(DropReason::Backlog) > 0, "{counters:?}");
    let waiting = |simulation: &Simulation| {
        let now = simulation.world().now();
        simulation.world().in_flight().filter(|(_, flight)| flight.arrives_at < now).count()
    };
    assert!((MAX_WAITING - 2..=MAX_WAITING).contains(&waiting(&simulation)));
    simulation.act(Action::Crash { server: paused }).expect("a paused server can crash");
    run(&mut simulation, Span::secs(1));
    assert_eq!(waiting(&simulation), 0);
    simulation.act(Action::Restart { server: paused }).expect("the server is down");
    run(&mut simulation, Span::secs(5));
    assert_healthy(&simulation);
}

#[test]
fn a_paused_server_misses_the_end_of_its_sync() {
    let mut simulation = cluster(3);
    let paused = leader(&simulation);
    pay(&mut simulation);
    while simulation.world().node(paused).expect("it exists").syncing.is_none() {
        assert!(simulation.step());
    }
    simulation.act(Action::Pause { server: paused }).expect("the server is up");
    run(&mut simulation, Span::secs(5));
    let node = simulation.world().node(paused).expect("it exists");
    assert!(node.syncing.is_some(), "the sync completion is still waiting");
    simulation.act(Action::Resume { server: paused }).expect("the server is paused");
    run(&mut simulation, Span::secs(5));
    assert_healthy(&simulation);
}

/// A replay peeks at the schedule at other times than the original run did, so peeking must have no
/// effect.
#[test]
fn peeking_at_the_schedule_does_not_change_the_run() {
    let simulate = |peek: fn(&mut Simulation)| {
        let mut simulation = cluster(5);
        let servers = [1, 2, 3].map(server);
        for round in 0..60 {
            pay(&mut simulation);
            let server = servers[round % servers.len()];
            for action in [Action::Pause { server }, Action::Resume { server }] {
                peek(&mut simulation);
                simulation.act(action).unwrap();
                peek(&mut simulation);
            }
            simulation.act(Action::Pause { server }).unwrap();
            peek(&mut simulation);
            run(&mut simulation, Span::us(1_500 * round as u64));
            peek(&mut simulation);
            simulation.act(Action::Resume { server }).unwrap();
            run(&mut simulation, Span::ms(7));
        }
        (simulation.world().steps(), lines(&simulation))
    };
    let with_peeking = simulate(|simulation| {
        let world = simulation.world_mut();
        let next = world.next_due();
        assert_eq!(world.next_due(), next);
        world.next_sync();
    });
    assert!(simulate(|_| {}) == with_peeking);
}

fn lines(simulation: &Simulation) -> Vec<String> {
    simulation.trace().iter().map(ToString::to_string).collect()
}

#[test]
fn a_server_knows_only_its_own_clock() {
    for rate in [RATE_SLOWEST, 999_000, 1_050_000, RATE_FASTEST] {
        let mut simulation = cluster(4);
        let drifting = leader(&simulation);
        let action = |rate| Action::Clock { server: drifting, rate };
        let refused = simulation.act(action(RATE_SLOWEST - 1));
        assert_eq!(refused, Err(ActError::Clock(RATE_SLOWEST - 1)));
        simulation.act(action(rate)).expect("the rate is within bounds");
        pay(&mut simulation);
        run(&mut simulation, Span::secs(10));
        let shown = simulation.world().local_time(drifting);
        assert_eq!(shown, Time::ZERO + Span::secs(2) + Span(10 * u64::from(rate)));
        simulation.act(Action::Crash { server: drifting }).expect("the server is up");
        run(&mut simulation, Span::secs(1));
        simulation.act(Action::Restart { server: drifting }).expect("the server is down");
        assert_eq!(simulation.world().local_time(drifting).since(shown), Span(u64::from(rate)));
        run(&mut simulation, Span::secs(10));
        assert_healthy(&simulation);
    }
}

#[test]
fn a_tampered_block_is_refused_even_at_difficulty_0() {
    let mut simulation = cluster(5);
    let from = leader(&simulation);
    let to = server(if from == server(1) { 2 } else { 1 });
    simulation.act(Action::Tamper { from, to }).expect("there is such a link");
    pay(&mut simulation);
    run(&mut simulation, Span::secs(5));
    let altered = |kind: &EventKind| matches!(kind, EventKind::Tampered(envelope) if envelope.to == Endpoint::Server(to));
    let refused = |kind: &EventKind| matches!(kind, EventKind::Server(id, Fact::BlockRefused { .. }) if *id == to);
    let events: Vec<_> = simulation.trace().iter().collect();
    let first = events.iter().position(|event| altered(&event.kind)).expect("it was altered");
    assert_eq!(events.iter().filter(|event| altered(&event.kind)).count(), 1);
    assert!(events[first..].iter().any(|event| refused(&event.kind)));
    assert_healthy(&simulation);
}

#[test]
fn every_fault_replays_to_the_same_events() {
    let mut simulation = cluster(6);
    let clogged =
        LinkSettings { delay_min: Span::ms(200), delay_max: Span::ms(500), loss: 300_000 };
    let (one, two, three) = (server(1), server(2), server(3));
    let actions = [
        Action::Clock { server: one, rate: 1_200_000 },
        Action::Link {
            from: Endpoint::Server(one),
            to: Endpoint::Server(two),
            settings: Some(clogged),
        },
        Action::Pause { server: two },
        Action::Tamper { from: one, to: three },
        Action::Clock { server: one, rate: 700_000 },
        Action::Resume { server: two },
        Action::Link { from: Endpoint::Server(one), to: Endpoint::Server(two), settings: None },
    ];
    for action in actions {
        pay(&mut simulation);
        run(&mut simulation, Span::ms(700));
        simulation.act(action).expect("the action is possible");
    }
    run(&mut simulation, Span::secs(10));
    let mut replay = simulation.to_run().replay().expect("the replay starts");
    while !replay.advance(100).expect("every action is possible again") {}
    let digest = |simulation: &Simulation| {
        let mut digest = RunDigest::for_revision(Revision::CURRENT);
        simulation.trace().iter().for_each(|event| digest.add(event));
        digest.finish()
    };
    assert_eq!(digest(&replay.into_simulation()), digest(&simulation));
    assert_healthy(&simulation);
}

/// The disk usage allowed per server at the default settings. Nine such disks stay below a sixth of
/// the five megabytes that browsers grant a page.
const DISK_BUDGET: u64 = 80_000;

#[test]
fn a_disk_stays_within_its_budget_however_long_the_chain_grows() {
    let config = Config { servers: 3, difficulty: 0, ..Config::default() };
    let mut simulation =
        Simulation::new(config, 7, Disks::default()).expect("the settings are valid");
    run(&mut simulation, Span::secs(2));
    let away = ServerId::first(3).find(|id| *id != leader(&simulation)).expect("there are others");
    let used = |simulation: &Simulation| {
        let nodes = simulation.world().nodes();
        nodes.map(|(_, node)| node.disk().used()).collect::<Vec<_>>()
    };
    let (mut most, mut height) = (0, 0);
    for round in 0..1500 {
        for client in ClientId::first(3) {
            let to = AccountId::new(2).expect("Bob");
            let operation = Operation::Transfer { to, amount: 1 };
            simulation
                .act(Action::Submit { client, operation, via: None })
                .expect("the client can submit");
        }
        // A server that is down must not keep the others from compacting their logs.
        match round {
            500 => simulation.act(Action::Crash { server: away }).expect("the server is up"),
            1000 => simulation.act(Action::Restart { server: away }).expect("the server is down"),
            _ => {}
        }
        run(&mut simulation, Span::ms(150));
        most = most.max(used(&simulation).into_iter().max().expect("there are disks"));
        let servers = simulation.world().nodes().filter_map(|(_, node)| node.server());
        height = servers.map(|server| server.applied().0).max().expect("one is up");
    }
    assert!(height > 1000, "the chain has {height} blocks");
    assert!(most < DISK_BUDGET, "a disk held {most} bytes");
    assert!(most > DISK_BUDGET / 2, "the budget is too loose: {most} bytes");
    run(&mut simulation, Span::secs(5));
    assert_healthy(&simulation);
}
