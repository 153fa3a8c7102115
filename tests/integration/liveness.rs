//! Liveness tests for a graceful stop of the leader and for a slow follower, with several seeds
//! each.

use raftbank::base::{ServerId, Span};
use raftbank::raft::MAX_RETAINED_ENTRIES;
use raftbank::scenario::{Scenario, play_exactly};
use raftbank::server::{Fact, Server};
use raftbank::sim::{Action, Simulation};
use raftbank::trace::EventKind;
use std::ops::Range;
use test_effort::effort;

const FAR: &str = "link S1 -> S3 delay=500ms-500ms\nlink S3 -> S1 delay=500ms-500ms";

fn seeds() -> Range<u64> {
    0..effort(4, 12)
}

fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("the number of a server")
}

/// Plays `steps` in a quiet cluster that S1 leads.
fn cluster(settings: &str, steps: &str) -> Simulation {
    let text = format!("# A test.\ncluster leader=S1 {settings}\nrun until quiet\n{steps}\n");
    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{text}{error}"));
    play_exactly(&scenario).unwrap_or_else(|error| panic!("{text}{error}")).1
}

fn server(simulation: &Simulation, number: u8) -> &Server {
    simulation.world().server(id(number)).expect("it is up")
}

/// Stops S1. Returns the next leader, and the time without one.
fn stop_leader(simulation: &mut Simulation) -> (ServerId, Span) {
    simulation.act(Action::Stop { server: id(1) }).expect("S1 is up");
    next_leader(simulation)
}

fn next_leader(simulation: &mut Simulation) -> (ServerId, Span) {
    let limit = simulation.world().now() + Span::secs(10);
    let mut led_until = simulation.world().now();
    loop {
        let was_leading = simulation.world().leader() == Some(id(1));
        assert!(simulation.step_by(limit), "nobody takes over");
        let now = simulation.world().now();
        if was_leading {
            led_until = now;
        }
        if let Some(leader) = simulation.world().leader().filter(|leader| *leader != id(1)) {
            return (leader, now.since(led_until));
        }
    }
}

#[test]
fn a_stopped_leader_hands_over_to_a_voter_that_answers() {
    for fault in [
        "crash S5\nrun 10s",
        "crash S5",
        "stop S5",
        "pause S5",
        "isolate S5",
        "cut S1 -> S5",
        "cut S5 -> S1",
        "link S1 -> S5 delay=200ms-200ms\nrun 1s",
        "members S1-S2-S3-S4 learners S5\nrun until members S1-S2-S3-S4 learners S5",
        "members S1-S2-S3-S4\nrun until S1 has 2",
        "crash S5\ntransfer leadership S5\nrun 200ms",
        "load 100/s\nrun 500ms\ncrash S5",
        "crash S5\nrun 10s\nrestart S5\ncut S5 -> S1",
    ] {
        for seed in seeds() {
            let signs = if seed % 4 == 0 { "on=signatures" } else { "" };
            let mut simulation = cluster(&format!("servers=5 seed={seed} {signs}"), fault);
            let began = simulation.world().now();
            let (leader, _) = stop_leader(&mut simulation);
            let took = simulation.world().now().since(began);
            assert_ne!(leader, id(5), "{fault}, seed {seed}");
            assert!(took <= Span::ms(250), "{fault}, seed {seed}: it took {took}");
            simulation.run_until(began + Span::secs(1));
            assert!(simulation.world().server(id(1)).is_none(), "{fault}, seed {seed}: S1 is up");
        }
    }
}

#[test]
fn a_successor_that_dies_is_replaced_before_the_leader_stops() {
    for seed in seeds() {
        let mut simulation = cluster(&format!("servers=5 seed={seed}"), "stop S1");
        let successor = loop {
            match server(&simulation, 1).raft().transferee() {
                Some(successor) => break successor,
                None => assert!(simulation.step()),
            }
        };
        simulation.act(Action::Crash { server: successor }).expect("it is up");
        let began = simulation.world().now();
        let (_, leaderless) = next_leader(&mut simulation);
        let took = simulation.world().now().since(began);
        assert!(leaderless <= Span::ms(60), "seed {seed}: no leader for {leaderless}");
        assert!(took <= Span::ms(400), "seed {seed}: it took {took}");
    }
}

#[test]
fn a_leader_that_nobody_answers_stops_all_the_same() {
    for settings in ["servers=1", "servers=3", "servers=3 off=check-quorum"] {
        cluster(settings, "isolate S1\nstop S1\nrun until S1 down within 1300ms");
    }
}

#[test]
fn only_revision_1_is_without_a_leader_for_an_election_timeout() {
    for seed in seeds() {
        let leaderless = |revision| {
            let settings = format!("servers=5 seed={seed} revision={revision}");
            stop_leader(&mut cluster(&settings, "crash S5\nrun 10s")).1
        };
        let (before, after) = (leaderless(1), leaderless(2));
        println!("seed {seed}: no leader for {before} in revision 1, for {after} in revision 2");
        assert!(before >= Span::ms(250), "seed {seed}: {before}");
        assert!(after <= Span::ms(60), "seed {seed}: {after}");
    }
}

/// Runs for a while. Returns how many snapshots S3 installs, and calls `inspect` after each step.
fn snapshots_installed(
    simulation: &mut Simulation,
    span: Span,
    mut inspect: impl FnMut(&Simulation),
) -> usize {
    let limit = simulation.world().now() + span;
    let mut seen = simulation.trace().last_id();
    let mut installed = 0;
    while simulation.step_by(limit) {
        let events = simulation.trace().after(seen).map(|event| &event.kind);
        installed += events
            .filter(|kind| matches!(kind, EventKind::Server(who, Fact::SnapshotInstalled { .. }) if *who == id(3)))
            .count();
        seen = simulation.trace().last_id();
        inspect(simulation);
    }
    installed
}

#[test]
fn a_distant_follower_is_fed_from_the_log_after_one_snapshot() {
    for (settings, link) in [
        ("", "delay=500ms-500ms"),
        ("", "delay=400ms-600ms"),
        ("compact=8", "delay=450ms-550ms loss=10%"),
        ("on=signatures", "delay=400ms-600ms"),
        ("quota=100000", "delay=500ms-500ms"),
        ("duplication=30%", "delay=1s-1s"),
    ] {
        let steps = format!(
            "link S1 -> S3 {link}\nlink S3 -> S1 {link}\nload 200/s\ncrash S3\nrun 6s\nrestart S3"
        );
        // The same rate of blocks as by default, for less real work.
        let work = "difficulty=6 attempts=1600";
        let mut simulation = cluster(&format!("servers=3 {work} {settings}"), &steps);
        let installed = snapshots_installed(&mut simulation, Span::secs(12), |_| {});
        assert_eq!(installed, 1, "{settings} {link}");
        let committed = server(&simulation, 1).raft().commit();
        assert_eq!(snapshots_installed(&mut simulation, Span::secs(4), |_| {}), 0);
        assert!(server(&simulation, 3).raft().last_index() >= committed, "{settings} {link}");
    }
}

/// Returns the number of blocks that S1 keeps although its snapshot covers them.
fn retained(simulation: &Simulation) -> u64 {
    let leader = server(simulation, 1);
    leader.base().0 - leader.raft().retained_log().base().index.0
}

#[test]
fn nothing_is_retained_for_a_dead_follower() {
    let steps = format!("{FAR}\nload 200/s\nrun 3s");
    let mut simulation = cluster("servers=3 compact=8 difficulty=4", &steps);
    assert!(retained(&simulation) > 0, "S3 is behind");
    simulation.act(Action::Crash { server: id(3) }).expect("it is up");
    simulation.run_until(simulation.world().now() + Span::ms(1200));
    snapshots_installed(&mut simulation, Span::secs(2), |bank| assert_eq!(retained(bank), 0));
}

#[test]
fn what_is_retained_for_a_hopelessly_slow_follower_is_bounded() {
    let steps = "link S1 -> S3 delay=20s-20s\nrun 21s\nload 200/s";
    let mut simulation = cluster("servers=3 difficulty=0 block=1 quota=100000", steps);
    let mut most = 0;
    snapshots_installed(&mut simulation, Span::secs(20), |bank| most = most.max(retained(bank)));
    assert!(server(&simulation, 1).base().0 > MAX_RETAINED_ENTRIES + 64, "the bound was reached");
    assert!((MAX_RETAINED_ENTRIES - 64..=MAX_RETAINED_ENTRIES).contains(&most), "{most}");
}
