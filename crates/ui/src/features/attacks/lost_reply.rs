//! The last attack of the sequence: the reply to a payment is dropped, so the client asks again.
//! Without the rule that executes each request only once, it then pays twice.

use super::Kind;
use super::finding::Finding;
use crate::model::queries::actions::pay;
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{MessageId, Rule, Span};
use raftbank_bank::server::Packet;
use raftbank_sim::sim::{Action, Simulation, Stamped, World};

/// Returns the payment and the loss of its reply, as they happen in this calm example bank.
pub(super) fn script(bank: &Simulation) -> Vec<Stamped> {
    let mut bank = bank.clone();
    let (_, payment) = pay(bank.world()).expect("there are three clients");
    bank.act(payment).expect("Alice has no other request");
    let limit = bank.world().now() + Span::secs(1);
    while reply_in_flight(bank.world()).is_none() && bank.step_by(limit) {}
    let message = reply_in_flight(bank.world()).expect("a sound bank answers in time");

    // The reply gets halfway, so that the visitor sees it vanish.
    let flight = bank.world().flight(message).expect("the reply is in flight");
    bank.run_until(flight.sent_at + Span::us(flight.arrives_at.since(flight.sent_at).0 / 2));
    bank.act(Action::Drop { message }).expect("the reply is in flight");
    bank.world().actions().to_vec()
}

fn reply_in_flight(world: &World) -> Option<MessageId> {
    world.in_flight().find_map(|(message, flight)| {
        let Packet::Reply(reply, _) = &*flight.packet else { return None };
        matches!(reply.verdict, Verdict::Committed { .. }).then_some(message)
    })
}

pub(super) fn kind(world: &World) -> Kind {
    if world.config().rules.is_on(Rule::ExactlyOnce) { Kind::RuleOn } else { Kind::RuleOff }
}

pub(super) fn description(world: &World) -> &'static str {
    match kind(world) {
        Kind::RuleOn => "You dropped the same reply.",
        _ => "You switched off a rule, and dropped a reply.",
    }
}

/// Finds the result of the dropped reply, once the payment has its answer and has cost no money.
pub(super) fn finding(world: &World) -> Finding {
    let payment =
        world.clients().flat_map(|client| client.requests()).min_by_key(|state| state.submitted_at);
    let has_retried = payment.is_some_and(|state| state.attempts > 1);
    if has_retried && kind(world) == Kind::RuleOn {
        Finding::RetryRecognized
    } else {
        Finding::NoLoss
    }
}
