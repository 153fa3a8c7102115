//! The last attack of the sequence: the reply to a payment is dropped, so the client asks again.
//! Without the rule that executes each request only once, it then pays twice.

use super::result::NO_LOSS;
use super::{Kind, Outcome, Row};
use crate::model::queries::actions::pay;
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{Rule, Span};
use raftbank_bank::client::Status;
use raftbank_bank::server::Packet;
use raftbank_sim::sim::{Action, Simulation, Stamped, World};
use raftbank_sim::trace::MessageId;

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

/// Builds the row of the dropped reply. The caller replaces its result if money `is_lost`.
pub(super) fn row(world: &World, is_lost: bool) -> Row {
    let kind = kind(world);
    let description = match kind {
        Kind::RuleOn => "You dropped the same reply.",
        _ => "You switched off a rule, and dropped a reply.",
    };
    let payment =
        world.clients().flat_map(|client| client.requests()).min_by_key(|state| state.submitted_at);
    let (outcome, result, is_complete) = match payment {
        Some(state) if state.status == Status::Pending => {
            (Outcome::Open, "Alice has no reply, so she asks again.", false)
        }
        Some(state) if kind == Kind::RuleOn && state.attempts > 1 => {
            (Outcome::Survived, "With the rule on, Alice asked again and paid once.", !is_lost)
        }
        _ => (Outcome::Survived, NO_LOSS, is_lost && kind == Kind::RuleOff),
    };
    let completes = is_complete.then_some(kind);
    Row {
        id: None,
        completes,
        is_lie: false,
        description: description.into(),
        result: result.into(),
        outcome,
    }
}
