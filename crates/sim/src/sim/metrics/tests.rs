//! Tests of the metrics: they agree with an independent recount of all events, and their size is
//! bounded.

use super::*;
use crate::sim::swarm::hostile_run;
use crate::sim::{Action, Chaos, Config, Disks, LoadRate, Run, Simulation};
use raftbank_bank::base::random::stream;
use rand::RngExt;
use std::collections::BTreeMap;

/// Returns a run under load and chaos.
fn run_with_chaos(seed: u64, seconds: u64) -> Run {
    let config = Config { difficulty: 2, ..Config::default() };
    let mut simulation =
        Simulation::new(config, seed, Disks::default()).expect("the settings are valid");
    simulation.act(Action::Load { rate: LoadRate::per_second(8) }).expect("the rate is valid");
    simulation.act(Action::Chaos { strength: Chaos::Hostile }).expect("chaos can always be set");
    simulation.run_until(Time::ZERO + Span::secs(seconds));
    simulation.to_run()
}

/// An event, and each disk's usage after its step.
type Observed = (Event, Vec<u32>);

/// Replays a run, and returns all its events and the final simulation.
fn observe_all(run: Run) -> (Vec<Observed>, Simulation) {
    let mut replay = run.replay().expect("the replay starts");
    let (mut observed, mut seen) = (Vec::new(), crate::trace::EventId(0));
    loop {
        let simulation = replay.simulation();
        let disks: Vec<u32> =
            simulation.world().nodes().map(|(_, node)| node.disk().used() as u32).collect();
        let events = simulation.trace().after(seen).map(|event| (event.clone(), disks.clone()));
        observed.extend(events);
        seen = simulation.trace().last_id();
        if replay.advance_once().expect("the replay is exact") {
            return (observed, replay.into_simulation());
        }
    }
}

/// Recomputes the bucket of an interval from the events up to its end.
fn recount(observed: &[Observed], from: Time, to: Time) -> Bucket {
    let mut bucket = Bucket::default();
    let mut waiting: BTreeMap<RequestId, Option<Time>> = BTreeMap::new();
    let mut leads: BTreeMap<ServerId, Term> = BTreeMap::new();
    let mut mines: BTreeMap<ServerId, Time> = BTreeMap::new();
    bucket.leaderless = true;
    for (event, disks) in observed.iter().take_while(|(event, _)| event.at < to) {
        let inside = event.at >= from;
        let counts = u32::from(inside);
        match &event.kind {
            EventKind::Sent(envelope) => {
                let sort = Sort::ALL
                    .iter()
                    .position(|sort| *sort == Sort::from_packet(envelope.packet.kind()));
                bucket.sent[sort.expect("every kind has a sort")] += counts;
            }
            EventKind::Dropped(..) => bucket.dropped += counts,
            EventKind::Client(_, client::Event::Submitted { request, .. }) => {
                bucket.asked += counts;
                waiting.insert(request.id, Some(event.at));
            }
            EventKind::Client(_, client::Event::Resent { id, .. }) => {
                waiting.entry(*id).or_insert(None);
            }
            EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => {
                let since = waiting.remove(id).flatten();
                let mut took = || {
                    if let (Some(since), true) = (since, inside) {
                        bucket.latency.add(event.at.since(since));
                    }
                };
                match verdict {
                    Verdict::Committed { .. } => {
                        took();
                        bucket.committed += counts;
                    }
                    Verdict::Refused { .. } => {
                        took();
                        bucket.refused += counts;
                    }
                    Verdict::Balance { .. } => bucket.read += counts,
                    _ => bucket.refused += counts,
                }
            }
            EventKind::Server(id, fact) => match fact {
                Fact::BecameLeader(term) => {
                    leads.insert(*id, *term);
                    bucket.term = bucket.term.max(*term);
                    bucket.elections += counts;
                }
                Fact::EnteredTerm(term) => {
                    leads.remove(id);
                    bucket.term = bucket.term.max(*term);
                }
                Fact::Recovered { .. }
                | Fact::BecameFollower(..)
                | Fact::BecameCandidate(_)
                | Fact::BecamePreCandidate(_) => _ = leads.remove(id),
                Fact::MiningBegan { .. } => _ = mines.insert(*id, event.at),
                Fact::Mined { attempts, .. } if inside => {
                    bucket.mined += 1;
                    bucket.attempts += attempts;
                    bucket.mining = bucket.mining + event.at.since(mines[id]);
                }
                _ => {}
            },
            EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => {
                _ = leads.remove(server)
            }
            _ => {}
        }
        // Earlier events only determine the state at the start of the interval.
        let nobody = leads.is_empty();
        bucket.leaderless = if inside { bucket.leaderless || nobody } else { nobody };
        bucket.leader = leads.iter().max_by_key(|(_, term)| **term).map(|(id, _)| *id);
        let waits = waiting.len() as u32;
        bucket.waiting = if inside { bucket.waiting.max(waits) } else { waits };
        disks.iter().zip(&mut bucket.disk).for_each(|(used, reported)| *reported = *used);
    }
    bucket
}

fn assert_recounts(observed: &[Observed], metrics: &Metrics, label: &str) {
    let width = metrics.width();
    for (at, reported) in metrics.buckets().enumerate() {
        let from = Time::ZERO + width.times(at as u64);
        let mut counted = recount(observed, from, from + width);
        // Fault flags are read from the world, so they cannot be recounted from the trace.
        counted.faults = reported.faults;
        counted.faults_at_end = reported.faults_at_end;
        assert_eq!(*reported, counted, "{label}, bucket {at} of {width}");
    }
}

#[test]
fn metrics_agree_with_a_recount() {
    for (run, label) in [
        (run_with_chaos(1, 8), "load and chaos"),
        (hostile_run(2), "hostile 2"),
        (hostile_run(7), "hostile 7"),
        (run_with_chaos(2, 70), "merged buckets"),
    ] {
        let (observed, simulation) = observe_all(run);
        let buckets = simulation.metrics().buckets().len();
        assert!(buckets > 8 && buckets <= BUCKETS_MAX);
        assert_recounts(&observed, simulation.metrics(), label);
    }
}

#[test]
fn the_size_of_the_metrics_is_bounded() {
    let mut metrics = Metrics::default();
    let world =
        Simulation::new(Config::default(), 1, Disks::default()).expect("the settings are valid");
    let mut rng = stream(1, "a day");
    let mut now = Time::ZERO;
    for id in 1.. {
        now += Span::us(rng.random_range(0..2_000_000));
        if now > Time::ZERO + Span::secs(24 * 3600) {
            break;
        }
        let kind = EventKind::Acted(Action::Heal.into());
        let event = Event { id: crate::trace::EventId(id), at: now, cause: None, kind };
        metrics.observe(&event, world.world());
        assert!(metrics.buckets().len() <= BUCKETS_MAX);
    }
    assert!(metrics.buckets().len() > BUCKETS_MAX / 4);
    assert_eq!(metrics.width().0 % WIDTH_LEAST.0, 0);
    assert!((metrics.width().0 / WIDTH_LEAST.0).is_power_of_two());
}

#[test]
fn metrics_show_faults_while_they_last() {
    let config = Config { servers: 3, ..Config::default() };
    let mut simulation =
        Simulation::new(config, 4, Disks::default()).expect("the settings are valid");
    let act = |simulation: &mut Simulation, at: u64, text: &str| {
        simulation.run_until(Time::ZERO + Span::ms(at));
        let action = match text {
            "crash" => Action::Crash { server: ServerId::new(3).expect("S3") },
            "restart" => Action::Restart { server: ServerId::new(3).expect("S3") },
            "isolate" => Action::Isolate { server: ServerId::new(2).expect("S2") },
            _ => Action::Heal,
        };
        simulation.act(action).expect("the action is possible");
    };
    act(&mut simulation, 1_010, "crash");
    act(&mut simulation, 1_250, "isolate");
    act(&mut simulation, 1_310, "restart");
    act(&mut simulation, 1_460, "heal");
    simulation.run_until(Time::ZERO + Span::secs(2));
    let reported: Vec<u8> =
        simulation.metrics().buckets().skip(9).take(7).map(|bucket| bucket.faults.0).collect();
    let (down, cut) = (FaultFlags::DOWN.0, FaultFlags::CUT.0);
    assert_eq!(reported, [0, down, down, down | cut, down | cut, cut, 0]);
}
