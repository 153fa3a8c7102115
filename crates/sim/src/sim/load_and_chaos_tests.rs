//! Tests of automatic load and chaos on whole simulations: they act as specified, end cleanly, and
//! replay exactly.

use super::swarm::SwarmRun;
use super::{Action, Chaos, Config, Disks, LoadRate, Run, Simulation, TRUE_RATE};
use crate::trace::{EventKind, RunDigest};
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{Endpoint, MAX_CLIENTS, MAX_SERVERS, Revision, ServerId, Span, Time};
use raftbank_bank::client;
use rand::RngExt;
use std::collections::BTreeMap;
use test_effort::effort;

fn start(config: Config, seed: u64) -> Simulation {
    Simulation::new(config, seed, Disks::default()).expect("the settings are valid")
}

fn load(requests: u32) -> Action {
    Action::Load { rate: LoadRate::per_second(requests) }
}

fn chaos(strength: Chaos) -> Action {
    Action::Chaos { strength }
}

fn end(server: ServerId) -> Endpoint {
    Endpoint::Server(server)
}

fn run(simulation: &mut Simulation, span: Span) {
    simulation.run_until(simulation.world().now() + span);
}

/// Counts the actions in the trace by their first word.
fn action_counts(simulation: &Simulation) -> BTreeMap<String, usize> {
    let mut counted = BTreeMap::new();
    for event in simulation.trace().iter() {
        if let EventKind::Acted(action) = &event.kind {
            let word = action.to_string().split(' ').next().unwrap_or_default().to_owned();
            *counted.entry(word).or_default() += 1;
        }
    }
    counted
}

/// Asserts that no fault is left: the network is connected and has its initial settings, and all
/// servers run.
fn assert_calm(simulation: &Simulation, label: &str) {
    let world = simulation.world();
    let channel = world.channel();
    assert!(channel.groups().is_none() && channel.cuts().next().is_none(), "{label}: cut");
    assert_eq!(*channel.settings(), world.config().network, "{label}");
    for from in world.config().server_ids() {
        for to in world.config().server_ids().filter(|to| *to != from) {
            assert!(channel.own_settings(end(from), end(to)).is_none(), "{label}: slow");
        }
        let node = world.node(from).expect("the server is in the cluster");
        assert!(node.server().is_some() && !node.is_paused(), "{label}: {from} does not run");
        assert_eq!(node.clock().rate(), TRUE_RATE);
    }
}

#[test]
fn switched_off_load_and_chaos_change_nothing() {
    let mut plain = start(Config::default(), 3);
    let mut switched = plain.clone();
    switched.act(load(0)).expect("off is possible");
    switched.act(chaos(Chaos::Off)).expect("off is possible");
    run(&mut plain, Span::secs(3));
    run(&mut switched, Span::secs(3));
    assert_eq!(plain.world().steps(), switched.world().steps());
    assert_eq!(plain.trace().last_id().0 + 2, switched.trace().last_id().0);
}

#[test]
fn load_sends_requests_at_its_rate() {
    let mut simulation = start(Config::default(), 5);
    run(&mut simulation, Span::secs(2));
    simulation.act(load(20)).expect("the rate is valid");
    let on = simulation.trace().last_id();
    run(&mut simulation, Span::secs(30));
    let (mut asked, mut committed, mut refused, mut read) = (0, 0, 0, 0);
    for event in simulation.trace().iter() {
        match &event.kind {
            EventKind::Acted(action) if matches!(**action, Action::Submit { .. }) => {
                assert_eq!(event.cause, Some(on), "the load action is the cause");
            }
            EventKind::Client(_, client::Event::Submitted { .. }) => asked += 1,
            EventKind::Client(_, client::Event::Answered { verdict, .. }) => match verdict {
                Verdict::Committed { .. } => committed += 1,
                Verdict::Refused { .. } => refused += 1,
                Verdict::Balance { .. } => read += 1,
                other => panic!("load asks for nothing that is never valid: {other:?}"),
            },
            _ => {}
        }
    }
    assert!((500..700).contains(&asked), "{asked} of about 600 requests");
    assert!(committed > 300 && refused > 10 && read > 80, "{committed} {refused} {read}");
    assert_eq!(simulation.world().actions().len(), 1, "it follows from one action");
    simulation.act(load(0)).expect("off is possible");
    run(&mut simulation, Span::secs(2));
    assert!(simulation.world().clients().all(|client| client.unanswered() == 0));
    let before = simulation.world().steps();
    run(&mut simulation, Span::secs(1));
    assert!(simulation.world().steps() - before < 700, "it is quiet again");
    assert_eq!(simulation.checkers().violations().next(), None);
}

#[test]
fn load_skips_clients_with_many_unanswered_requests() {
    let mut simulation = start(Config::default(), 5);
    for server in simulation.world().config().server_ids() {
        simulation.act(Action::Crash { server }).expect("the server is up");
    }
    simulation.act(load(200)).expect("the rate is valid");
    run(&mut simulation, Span::secs(10));
    for client in simulation.world().clients() {
        assert_eq!(client.unanswered(), 16);
        assert_eq!(client.may_submit(None), Ok(()), "the user can still submit");
    }
}

#[test]
fn an_invalid_rate_changes_nothing() {
    let mut simulation = start(Config::default(), 5);
    for rate in [LoadRate(1), LoadRate(99), LoadRate(200_001), LoadRate(u32::MAX)] {
        let refused = simulation.act(Action::Load { rate });
        assert!(refused.is_err(), "{rate}");
    }
    assert_eq!(simulation.world().load(), LoadRate::OFF);
    assert!(simulation.world().actions().is_empty());
}

#[test]
fn each_strength_has_its_faults_and_undoes_them() {
    let hostile = ["partition", "unite", "cut", "mend", "crash", "restart", "pause", "resume"];
    for (strength, does, does_not) in [
        (Chaos::Calm, &["link"][..], &[&["network"][..], &hostile].concat()[..]),
        (Chaos::Lossy, &["link", "network"], &hostile),
        (Chaos::Hostile, &[&["link", "network"][..], &hostile].concat(), &["heal"]),
    ] {
        let mut simulation = start(Config::default(), 11);
        simulation.act(chaos(strength)).expect("chaos can always be set");
        let mut counted: BTreeMap<String, usize> = BTreeMap::new();
        for _ in 0..24 {
            run(&mut simulation, Span::secs(10));
            // The trace keeps more events than there are in ten seconds.
            action_counts(&simulation).into_iter().for_each(|(word, count)| {
                let most = counted.entry(word).or_default();
                *most = count.max(*most);
            });
        }
        does.iter().for_each(|word| assert!(counted.contains_key(*word), "{strength:?}: {word}"));
        does_not
            .iter()
            .for_each(|word| assert!(!counted.contains_key(*word), "{strength:?}: {word}"));
        assert_eq!(simulation.world().actions().len(), 1);
        simulation.act(chaos(Chaos::Off)).expect("off is possible");
        assert_calm(&simulation, strength.word());
        let steps = simulation.world().steps();
        run(&mut simulation, Span::secs(10));
        assert_calm(&simulation, "ten seconds later");
        assert!(simulation.world().steps() > steps);
    }
}

#[test]
fn chaos_undoes_only_its_own_faults() {
    let mut simulation = start(Config::default(), 11);
    simulation.act(chaos(Chaos::Hostile)).expect("chaos can always be set");
    // These faults are the user's, so chaos must leave them in place.
    let [one, other] = [1, 2].map(|number| ServerId::new(number).expect("a valid server number"));
    let settings =
        raftbank_bank::channel::Settings { loss: 1_234, ..simulation.world().config().network };
    let mut kept = 0;
    for round in 0..40 {
        run(&mut simulation, Span::secs(1));
        simulation.act(Action::Network { settings }).expect("they are valid");
        let _ = simulation.act(Action::Cut { from: end(one), to: end(other) });
        if round % 2 == 1 {
            simulation.act(chaos(Chaos::Off)).expect("off is possible");
            assert_eq!(*simulation.world().channel().settings(), settings);
            kept += usize::from(simulation.world().channel().is_cut(end(one), end(other)));
            simulation.act(chaos(Chaos::Hostile)).expect("chaos can always be set");
        }
    }
    assert!(kept >= 15, "a cut that chaos had made first is its own; {kept} of 20 stayed");
}

/// Runs a cluster of random size under random load and chaos, which change a few times.
fn random_load_and_chaos(seed: u64) -> SwarmRun {
    let mut rng = stream(seed, "restless");
    let servers = rng.random_range(1..=MAX_SERVERS);
    let config = Config {
        servers,
        spares: rng.random_range(0..=servers / 3),
        clients: rng.random_range(1..=MAX_CLIENTS),
        difficulty: rng.random_range(0..=6),
        opening_balance: rng.random_range(0..=200),
        ..Config::default()
    };
    let mut driver = SwarmRun::new(start(config, seed), false, None);
    for _ in 0..6 {
        let rate = LoadRate(rng.random_range(100..=40_000));
        assert!(driver.act(Action::Load { rate }), "seed {seed}: {rate}");
        let strength = Chaos::ALL[rng.random_range(0..4_usize)];
        assert!(driver.act(chaos(strength)));
        let until = driver.now() + Span::ms(rng.random_range(1..=8_000));
        driver.run_until(until).unwrap_or_else(|reason| panic!("seed {seed}: {reason}"));
    }
    driver
}

/// No invariant is violated under any load and chaos, and the cluster recovers once they are off.
#[test]
fn hostile_runs_are_safe_and_recover() {
    for seed in 0..effort(8, 24) {
        let mut driver = random_load_and_chaos(seed);
        assert!(driver.act(chaos(Chaos::Off)));
        assert_calm(&driver.simulation, &format!("seed {seed}"));
        driver.heal_and_check_liveness().unwrap_or_else(|reason| panic!("seed {seed}: {reason}"));
    }
}

#[test]
fn a_run_with_load_and_chaos_replays_exactly() {
    for seed in 0..effort(3, 8) {
        let live = random_load_and_chaos(seed).simulation;
        let run = Run::from_json(&live.to_run().to_json()).expect("the run parses");
        let mut replay = run.replay().expect("the replay starts");
        while !replay.advance(1000).unwrap_or_else(|error| panic!("seed {seed}: {error}")) {}
        let again = replay.into_simulation();
        assert_eq!(again.trace().last_id(), live.trace().last_id(), "seed {seed}");
        let digest = |simulation: &Simulation| {
            let mut digest = RunDigest::for_revision(Revision::CURRENT);
            simulation.trace().iter().for_each(|event| digest.add(event));
            digest.finish()
        };
        assert_eq!(digest(&again), digest(&live), "seed {seed}");
    }
}

/// An hour of hostile chaos under load, followed by the liveness checks.
#[test]
fn an_hour_of_chaos_under_load_is_safe() {
    let mut driver =
        SwarmRun::new(start(Config { servers: 3, ..Config::default() }, 1), false, None);
    assert!(driver.act(load(2)) && driver.act(chaos(Chaos::Hostile)));
    let minutes = effort(3, 60);
    for minute in 1..=minutes {
        let until = Time::ZERO + Span::secs(60 * minute);
        driver.run_until(until).unwrap_or_else(|reason| panic!("minute {minute}: {reason}"));
    }
    let committed = |driver: &SwarmRun| {
        let nodes = driver.simulation.world().nodes();
        nodes.filter_map(|(_, node)| Some(node.server()?.applied().0)).max().unwrap_or(0)
    };
    assert!(
        committed(&driver) * 60 > 1_000 * minutes,
        "much was committed: {}",
        committed(&driver)
    );
    assert!(driver.act(chaos(Chaos::Off)));
    assert_calm(&driver.simulation, "after an hour");
    driver.heal_and_check_liveness().unwrap_or_else(|reason| panic!("{reason}"));
}
