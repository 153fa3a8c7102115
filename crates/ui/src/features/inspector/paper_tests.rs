//! Checks the inspector's *In the paper* section against the engine, in random runs with faults,
//! lying servers and rules switched off.
//!
//! Just before a request arrives, it is delivered to a copy of its receiver. The inspector must
//! show that copy's reply and decision three times: as a forecast, on arrival, and long afterwards.

use super::Inspector;
use super::paper::{CheckState, Field, InPaper};
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::model::standing::{Needs, leader_id};
use crate::model::ui_state::UiState;
use crate::testing::{act, fresh, run_ms};
use raftbank_bank::base::{Endpoint, Map, MessageId, Rule, Rules, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{MessageProof, Packet, Server};
use raftbank_raft::{AppendOutcome, Message, Position, RequestVote, Role};
use raftbank_sim::sim::{Simulation, World, swarm};
use raftbank_sim::trace::{Envelope, EventKind};
use raftbank_why::{Checked, Delivery, DeliveryOutcome, OwnEntry, Response, delivery};
use test_effort::effort;

fn inspect(simulation: &Simulation, selection: Selection) -> Inspector {
    Inspector::of(simulation, &UiState::with([Layer::inspector(selection)]), &|_| None)
        .expect("it is selected")
}

fn raft(packet: &Packet) -> Option<&Message<Block>> {
    if let Packet::Raft(message, _) = packet { Some(message) } else { None }
}

/// Returns the reply that a copy of a server gives to a packet, once its disk has synced.
fn real_reply(
    server: &Server,
    from: Endpoint,
    packet: &Packet,
    now: Time,
) -> Option<Message<Block>> {
    let replies = |mut server: Server| {
        server.synced(u64::MAX, now);
        let sends = server.take_output().sends.into_iter();
        let sends = sends.filter(|(to, packet)| *to == from && packet.kind().is_reply());
        let replies = sends.filter_map(|(_, packet)| raft(&packet).cloned());
        replies.filter(|reply| !matches!(reply, Message::ReadIndexReply(_))).collect::<Vec<_>>()
    };
    let mut receiver = server.clone();
    receiver.receive(from, packet, now);
    replies(receiver).into_iter().nth(replies(server.clone()).len())
}

/// Derives the receiver's decision from its state and reply. Returns `None` if it does not reply.
fn real_decision(
    server: &Server,
    envelope: &Envelope,
    reply: Option<&Message<Block>>,
    now: Time,
) -> Option<Checked> {
    let (state, request) = (server.raft(), raft(&envelope.packet)?);
    Some(match (request, reply?) {
        _ if request.term() < state.term() => Checked::StaleTerm(state.term()),
        (Message::RequestVote(request), Message::RequestVoteReply(reply)) if !reply.granted => {
            if state.withholds_vote_from(request.last_log) {
                return Some(Checked::Abstains);
            }
            // Probe with a pre-vote for a better log: only a voter that still hears its leader
            // refuses it.
            let term = Term(state.term().0 + 1);
            let last_log = Position { term, index: state.last_index().next() };
            let probe =
                Message::RequestVote(RequestVote { term, last_log, pre_vote: true, ..*request });
            let answer =
                real_reply(server, envelope.from, &Packet::Raft(probe, MessageProof::None), now);
            let other =
                state.vote().filter(|candidate| Endpoint::Server(*candidate) != envelope.from);
            match (answer, other) {
                (Some(Message::RequestVoteReply(reply)), _) if !reply.granted => {
                    match state.leader()? {
                        leader if leader == state.id() => Checked::Leads,
                        leader => Checked::HearsLeader(leader),
                    }
                }
                (_, Some(other)) if !request.pre_vote && request.term == state.term() => {
                    Checked::AlreadyVoted(other)
                }
                _ => Checked::LogIsNewer(state.log().last()),
            }
        }
        (_, Message::AppendEntriesReply(reply)) => match reply.outcome {
            AppendOutcome::Rejected { prev_index, .. } => Checked::LogMismatch(
                state.log().term_at(prev_index).map_or(OwnEntry::Missing, OwnEntry::Term),
            ),
            _ => Checked::Accepted,
        },
        _ => Checked::Accepted,
    })
}

struct Expected {
    message: MessageId,
    reply: Option<Message<Block>>,
    decision: Option<Checked>,
}

type Counts = Map<String, usize>;

fn compare(actual: &Delivery, expected: &Expected, counts: &mut Counts, context: &str) {
    let DeliveryOutcome::Handled(handling) = &actual.outcome else {
        panic!("{context}: {actual:?}")
    };
    let name = |variant: &dyn std::fmt::Debug| {
        format!("{variant:?}").split('(').next().unwrap().to_owned()
    };
    let response = handling.response.as_ref().expect("it is a request");
    for key in [name(&handling.checked), format!("reply {}", name(response)), "all".to_owned()] {
        *counts.entry(key).or_default() += 1;
    }
    match response {
        _ if handling.checked == Checked::Lying => return,
        Response::Sent(reply) | Response::Due(reply) => {
            assert_eq!(raft(&reply.packet), expected.reply.as_ref(), "{context}: {actual:?}")
        }
        Response::Nothing if handling.checked != Checked::Unknown => {
            assert_eq!(expected.reply, None, "{context}: {actual:?}")
        }
        _ => {}
    }
    match (&handling.checked, &expected.decision) {
        (Checked::Unknown, _) | (Checked::Ignored | Checked::Invalid(..), None) => {}
        (Checked::LogMismatch(OwnEntry::Unknown), Some(Checked::LogMismatch(_))) => {}
        // A server that abstains may have an earlier reason to refuse, too.
        (
            Checked::Leads
            | Checked::HearsLeader(_)
            | Checked::AlreadyVoted(_)
            | Checked::LogIsNewer(_),
            Some(Checked::Abstains),
        ) => {}
        (actual, expected) => assert_eq!(Some(actual), expected.as_ref(), "{context}"),
    }
}

/// Checks that the section highlights one check, whose answer is "No" exactly if the reply is a
/// refusal.
fn check_words(paper: &InPaper, context: &str) {
    let Some(receiver) = &paper.receiver else { return };
    let deciding: Vec<_> =
        receiver.checks.iter().filter(|check| check.state == CheckState::Deciding).collect();
    assert_eq!(deciding.len(), usize::from(!receiver.checks.is_empty()), "{context}: {paper:#?}");
    let mut rows = receiver.reply.iter().flat_map(|reply| &reply.rows);
    if let Some((check, row)) =
        deciding.first().zip(rows.find(|row| ["success", "voteGranted"].contains(&row.name)))
    {
        assert_eq!(check.answer == "No", row.value == "false", "{context}: {paper:#?}");
    }
    for text in paper.clone().texts() {
        assert!(
            text.split(". ").all(|sentence| sentence.split_whitespace().count() <= 20),
            "{text}"
        );
    }
}

/// Checks that a reply is processed exactly if its receiver is in the same term and in the role
/// that awaits it.
fn check_result(before: &World, simulation: &Simulation, envelope: &Envelope, context: &str) {
    let (Endpoint::Server(id), Some(message)) = (envelope.to, raft(&envelope.packet)) else {
        return;
    };
    let waiting = match message {
        Message::RequestVoteReply(reply) if reply.pre_vote => Role::PreCandidate,
        Message::RequestVoteReply(_) => Role::Candidate,
        Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_) => Role::Leader,
        _ => return,
    };
    let state = before.server(id).expect("it is up").raft();
    let expected = match state.term() {
        own if own > message.term() => Checked::StaleTerm(own),
        own if own < message.term() => Checked::NewerTerm,
        _ if state.role() == waiting => Checked::Accepted,
        _ => Checked::NotWaiting,
    };
    let actual = delivery(simulation.world(), simulation.trace(), envelope.message)
        .expect("it is still recorded");
    let DeliveryOutcome::Handled(handling) = actual.outcome else {
        panic!("{context}: {actual:?}")
    };
    assert!([expected, Checked::Lying].contains(&handling.checked), "{context}: {handling:?}");
}

/// Returns the message that arrives in the world's next step, if any.
fn next_arrival(world: &World) -> Option<Envelope> {
    let mut next = world.clone();
    next.step();
    next.drain_events().into_iter().find_map(|event| match event.kind {
        EventKind::Arrived(envelope) => Some(envelope),
        _ => None,
    })
}

fn examine(seed: u64, rules: Rules, counts: &mut Counts) {
    let mut replay = swarm::sample(seed, rules).replay().expect("the run replays");
    let mut waiting: Vec<(u64, Expected)> = Vec::new();
    for turn in 0..TURNS {
        let before = replay.simulation().world().clone();
        let arrival = next_arrival(&before);
        // Heartbeats make up most of a run, so only some are sampled.
        let arrival = arrival.filter(|arrival| {
            turn % 5 == 0 || !matches!(arrival.packet.kind().name(), "heartbeat" | "append reply")
        });
        let forecast = arrival
            .as_ref()
            .filter(|_| turn % 4 == 0)
            .and_then(|arrival| delivery(&before, replay.simulation().trace(), arrival.message));
        if replay.advance_once().expect("the replay advances") {
            break;
        }
        let simulation = replay.simulation();
        let (world, trace) = (simulation.world(), simulation.trace());
        let context = format!("seed {seed}, {rules:?}, at {}", world.now());
        for (_, expected) in waiting.extract_if(.., |(due, _)| *due <= turn) {
            let actual = delivery(world, trace, expected.message).expect("it is still recorded");
            compare(&actual, &expected, counts, &context);
        }
        // An action may have come before the step.
        let Some(envelope) = arrival.filter(|_| {
            world.actions().len() == before.actions().len() && world.steps() > before.steps()
        }) else {
            continue;
        };
        check_words(
            &inspect(simulation, Selection::Message(envelope.message))
                .paper
                .expect("it is a message"),
            &context,
        );
        *counts.entry(envelope.packet.kind().name().to_owned()).or_default() += 1;
        check_result(&before, simulation, &envelope, &context);
        let (
            Endpoint::Server(id),
            Some(Message::RequestVote(_) | Message::AppendEntries(_) | Message::InstallSnapshot(_)),
        ) = (envelope.to, raft(&envelope.packet))
        else {
            continue;
        };
        let (server, now) = (before.server(id).expect("it is up"), world.local_time(id));
        let reply = real_reply(server, envelope.from, &envelope.packet, now);
        let decision = real_decision(server, &envelope, reply.as_ref(), now);
        let expected = Expected { message: envelope.message, reply, decision };
        if let Some(forecast) = forecast.filter(|forecast| forecast.is_forecast) {
            *counts.entry("forecast".to_owned()).or_default() += 1;
            compare(&forecast, &expected, counts, &context);
        }
        let actual = delivery(world, trace, envelope.message).expect("it is still recorded");
        compare(&actual, &expected, counts, &context);
        waiting.push((turn + 150, expected));
    }
}

const TURNS: u64 = 1_500;

#[test]
fn checks_and_replies_are_those_of_the_engine() {
    let on = Rules::ALL_ON;
    let off = [
        Rule::PreVote,
        Rule::ElectionRestriction,
        Rule::AppendConsistency,
        Rule::StepDown,
        Rule::PersistentVote,
        Rule::PersistentLog,
        Rule::TermIncrease,
    ];
    let plain = on.without(Rule::PreVote).without(Rule::CheckQuorum);
    let all: Vec<Rules> = [on, on, plain, on.with(Rule::Signatures)]
        .into_iter()
        .chain(off.map(|rule| on.without(rule)))
        .collect();
    let mut counts = Counts::new();
    for (seed, rules) in (0..effort(6, 44)).zip(all.into_iter().cycle()) {
        examine(seed, rules, &mut counts);
    }
    println!("{counts:#?}");
    let count = |key: &str| counts.get(key).copied().unwrap_or_default();
    let common = vec!["Accepted", "forecast", "reply Sent"];
    let every_outcome = vec![
        "Accepted",
        "StaleTerm",
        "Leads",
        "HearsLeader",
        "AlreadyVoted",
        "LogIsNewer",
        "LogMismatch",
        "forecast",
        "snapshot",
        "snapshot reply",
        "reply Sent",
        "reply Due",
        "reply Nothing",
    ];
    for key in effort(common, every_outcome) {
        assert!(count(key) > 0, "no {key}");
    }
    let unknown_percent_max = effort(5, 1);
    assert!(
        100 * count("Unknown") < unknown_percent_max * count("all"),
        "it can nearly always tell"
    );
}

fn value(paper: &InPaper, name: &str) -> Option<String> {
    let mut rows = paper.tables.iter().flat_map(|table| &table.rows);
    rows.find(|row: &&Field| row.name == name).map(|row| row.value.replace('\u{a0}', " "))
}

#[test]
fn a_crashed_server_has_only_its_persistent_state() {
    let mut simulation = fresh(3);
    run_ms(&mut simulation, 2_000);
    act(&mut simulation, "Alice: transfer Bob 5");
    run_ms(&mut simulation, 1_000);
    let leader = leader_id(simulation.world(), Needs::Role).expect("somebody leads");
    let values = |simulation: &Simulation, id: ServerId| {
        let paper = inspect(simulation, Selection::Server(id)).paper.expect("it is a server");
        let names = [
            "currentTerm",
            "votedFor",
            "log[]",
            "commitIndex",
            "lastApplied",
            "nextIndex[]",
            "matchIndex[]",
        ];
        names.iter().filter_map(|name| value(&paper, name)).collect::<Vec<_>>().join(" | ")
    };
    assert_eq!(
        values(&simulation, leader),
        "1 | S2 | 1 to 2 | 2 | 2 | S1: 3, S3: 3 | S1: 2, S3: 2"
    );
    act(&mut simulation, &format!("crash {leader}"));
    assert_eq!(values(&simulation, leader), "1 | S2 | 1 to 2");
}

#[test]
fn a_message_that_is_not_handled_says_why() {
    for (fault, expected) in [
        ("crash TO", "it will be lost: TO is down"),
        ("isolate TO", "it will be lost: the link is cut"),
        ("pause TO", "TO is paused"),
        ("drop ID", "It never arrived"),
        ("delay ID 60s", "It has not arrived"),
    ] {
        let mut simulation = fresh(3);
        run_ms(&mut simulation, 2_000);
        while simulation.world().in_flight().next().is_none() {
            simulation.step();
        }
        let (id, flight) = simulation.world().in_flight().next().unwrap();
        let to = flight.to.to_string();
        act(&mut simulation, &fault.replace("TO", &to).replace("ID", &format!("m{}", id.0)));
        let receiver =
            inspect(&simulation, Selection::Message(id)).paper.unwrap().receiver.unwrap();
        assert!(receiver.checks.is_empty() && receiver.reply.is_none(), "{fault}");
        let note = receiver.note.unwrap();
        assert!(note.contains(&expected.replace("TO", &to)), "{fault}: {note}");
    }
    let forgotten = inspect(&fresh(3), Selection::Message(MessageId(77)));
    assert!(forgotten.explanation.starts_with("Cannot tell") && forgotten.paper.is_none());
}
