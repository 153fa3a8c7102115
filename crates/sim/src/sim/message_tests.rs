//! Tests of the actions that drop, delay or duplicate a single message, on whole simulations.

use super::{ActError, Action, Config, Disks, Flight, Simulation};
use crate::trace::{EventKind, RunDigest};
use raftbank_bank::base::{Endpoint, MessageId, Revision, ServerId, Span, Time};
use raftbank_bank::channel::{DELAY_LONGEST, DELAY_SHORTEST};
use raftbank_bank::server::PacketKind;

/// Returns a cluster of three that has run for two seconds, and a heartbeat that is in flight.
fn heartbeat(seed: u64) -> (Simulation, MessageId) {
    let config = Config { servers: 3, difficulty: 0, ..Config::default() };
    let mut simulation =
        Simulation::new(config, seed, Disks::default()).expect("the settings are valid");
    simulation.run_until(Time::ZERO + Span::secs(2));
    loop {
        let found = simulation.world().in_flight().find(|(_, flight)| {
            flight.packet.kind() == PacketKind::Heartbeat
                && matches!(flight.to, Endpoint::Server(_))
        });
        match found.map(|(message, _)| message) {
            Some(message) => return (simulation, message),
            None => assert!(simulation.step(), "a leader sends heartbeats"),
        }
    }
}

fn flight(simulation: &Simulation, message: MessageId) -> Flight {
    simulation.world().flight(message).expect("the message is in flight").clone()
}

/// Returns each time at which a message arrived.
fn arrivals(simulation: &Simulation, message: MessageId) -> Vec<Time> {
    let arrived = simulation.trace().iter().filter(
        |event| matches!(&event.kind, EventKind::Arrived(envelope) if envelope.message == message),
    );
    arrived.map(|event| event.at).collect()
}

fn run_for(simulation: &mut Simulation, span: Span) {
    simulation.run_until(simulation.world().now() + span);
}

fn assert_counters_match(simulation: &Simulation) {
    let world = simulation.world();
    assert_eq!(world.channel().counters().in_flight(), world.in_flight().count() as u64);
}

#[test]
fn a_delayed_message_arrives_once_and_later() {
    let (mut simulation, message) = heartbeat(1);
    let due = flight(&simulation, message).arrives_at;
    for by in [Span::ms(30), Span::ms(200)] {
        simulation.act(Action::Delay { message, by }).expect("the message is in flight");
    }
    assert_eq!(flight(&simulation, message).arrives_at, due + Span::ms(230));
    run_for(&mut simulation, Span::secs(2));
    assert_eq!(arrivals(&simulation, message), [due + Span::ms(230)]);
    assert_counters_match(&simulation);
}

#[test]
fn a_duplicate_has_the_delay_of_the_original() {
    let (mut simulation, message) = heartbeat(2);
    let original = flight(&simulation, message);
    simulation.act(Action::Duplicate { message }).expect("the message is in flight");
    let (copy, flight) = simulation.world().in_flight().last().expect("the copy");
    assert_eq!((flight.from, flight.to), (original.from, original.to));
    let now = simulation.world().now();
    let arrives_at = now + original.arrives_at.since(original.sent_at);
    assert_eq!((flight.sent_at, flight.arrives_at), (now, arrives_at));
    assert_counters_match(&simulation);
    simulation.act(Action::Duplicate { message: copy }).expect("a copy can be copied");
    simulation.act(Action::Drop { message }).expect("the message is in flight");
    run_for(&mut simulation, Span::secs(1));
    assert_eq!(arrivals(&simulation, message), []);
    assert_eq!(arrivals(&simulation, copy), [arrives_at]);
    assert_counters_match(&simulation);
    assert_eq!(simulation.checkers().violations().next(), None);
}

#[test]
fn missing_messages_were_either_delivered_or_never_sent() {
    let (mut simulation, message) = heartbeat(3);
    simulation.act(Action::Drop { message }).expect("the message is in flight");
    let unsent = MessageId(1_000_000);
    for action in [
        |message| Action::Drop { message },
        |message| Action::Delay { message, by: Span::ms(1) },
        |message| Action::Duplicate { message },
    ] {
        assert_eq!(simulation.act(action(message)), Err(ActError::Gone(message)));
        assert_eq!(simulation.act(action(unsent)), Err(ActError::NoMessage(unsent)));
        assert_eq!(simulation.act(action(MessageId(0))), Err(ActError::NoMessage(MessageId(0))));
    }
}

#[test]
fn a_delay_has_bounds() {
    let (mut simulation, message) = heartbeat(4);
    for by in [Span::ZERO, DELAY_SHORTEST - Span::us(1), DELAY_LONGEST + Span::us(1)] {
        let refused = simulation.act(Action::Delay { message, by });
        assert_eq!(refused, Err(ActError::Delay(by)));
    }
    for by in [DELAY_SHORTEST, DELAY_LONGEST] {
        simulation.act(Action::Delay { message, by }).expect("it is within the bounds");
    }
}

#[test]
fn a_message_that_waits_for_a_paused_server_cannot_be_delayed() {
    let (mut simulation, message) = heartbeat(5);
    let Endpoint::Server(server) = flight(&simulation, message).to else { unreachable!() };
    simulation.act(Action::Pause { server }).expect("the server is up");
    let delay = Action::Delay { message, by: Span::ms(100) };
    simulation.act(delay.clone()).expect("the message is still in flight");
    run_for(&mut simulation, Span::secs(1));
    assert_eq!(simulation.act(delay), Err(ActError::Waits(message, server)));
    simulation.act(Action::Duplicate { message }).expect("it may be copied");
    simulation.act(Action::Resume { server }).expect("the server is paused");
    run_for(&mut simulation, Span::secs(1));
    assert_eq!(arrivals(&simulation, message).len(), 1);
    assert_counters_match(&simulation);
}

/// When the server resumes, a buffered message is due now, although its arrival time is long past.
#[test]
fn a_message_can_be_delayed_as_soon_as_its_receiver_resumes() {
    let (mut simulation, message) = heartbeat(6);
    let Endpoint::Server(server) = flight(&simulation, message).to else { unreachable!() };
    simulation.act(Action::Pause { server }).expect("the server is up");
    run_for(&mut simulation, Span::secs(1));
    simulation.act(Action::Resume { server }).expect("the server is paused");
    simulation
        .act(Action::Delay { message, by: Span::ms(10) })
        .expect("the message is no longer buffered");
    let due = simulation.world().now() + Span::ms(10);
    run_for(&mut simulation, Span::secs(1));
    assert_eq!(arrivals(&simulation, message), [due]);
    assert_counters_match(&simulation);
}

#[test]
fn actions_on_messages_replay_to_the_same_events() {
    let (mut simulation, _) = heartbeat(7);
    for round in 0..60_u64 {
        run_for(&mut simulation, Span::ms(7 + round));
        let Some((message, _)) = simulation.world().in_flight().last() else { continue };
        let server = ServerId::new(1 + (round % 3) as u8).expect("a server's number");
        let action = match round % 5 {
            0 => Action::Delay { message, by: Span::ms(3 * round + 1) },
            1 | 2 => Action::Duplicate { message },
            3 => Action::Pause { server },
            _ => Action::Drop { message },
        };
        let paused = matches!(action, Action::Pause { .. });
        let _ = simulation.act(action);
        if paused {
            run_for(&mut simulation, Span::ms(40));
            let _ = simulation.act(Action::Duplicate { message });
            let _ = simulation.act(Action::Delay { message, by: Span::ms(50) });
            simulation.act(Action::Resume { server }).expect("the server is paused");
            let _ = simulation.act(Action::Delay { message, by: Span::ms(50) });
        }
    }
    run_for(&mut simulation, Span::secs(5));
    let mut replay = simulation.to_run().replay().expect("the replay starts");
    while !replay.advance(100).expect("every action is possible again") {}
    let digest = |simulation: &Simulation| {
        let mut digest = RunDigest::for_revision(Revision::CURRENT);
        simulation.trace().iter().for_each(|event| digest.add(event));
        digest.finish()
    };
    assert_eq!(digest(&replay.into_simulation()), digest(&simulation));
    assert_eq!(simulation.checkers().violations().next(), None);
    assert_counters_match(&simulation);
}
