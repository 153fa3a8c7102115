//! The wording of a failure: the name and the rule of each property, and the sentences that turn
//! the evidence of the checks, a [`Violation`] or a [`Loss`], into English.

use crate::model::{HEALING_ROUNDS, Loss, Property, Stall, Violation};
use crate::script::{LogEntry, Payment, ValueId, Values, server_name};
use raftbank_text::list;

impl Property {
    /// Returns a clause that names the failure, such as "It violates Log Matching".
    pub fn verdict(self) -> &'static str {
        self.words().0
    }

    /// Returns a clause that says what must hold.
    pub fn rule(self) -> &'static str {
        self.words().1
    }

    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::ElectionSafety => {
                ("It violates Election Safety", "a term has at most one leader")
            }
            Self::LeaderAppendOnly => (
                "It violates Leader Append-Only",
                "a leader never deletes or overwrites its entries",
            ),
            Self::LogMatching => (
                "It violates Log Matching",
                "logs with the same term at an index are equal up to there",
            ),
            Self::LeaderCompleteness => (
                "It violates Leader Completeness",
                "every later leader must have every committed entry",
            ),
            Self::StateMachineSafety => (
                "It violates State Machine Safety",
                "no two servers apply different entries at one index",
            ),
            Self::AppliedInOrder => (
                "It corrupts the bank",
                "a server must apply each committed payment once, in order",
            ),
            Self::Durability => (
                "It violates Durability",
                "every later leader must have a payment that was answered",
            ),
            Self::Progress => (
                "It makes no progress",
                "a majority with a working network must get a new payment done",
            ),
            Self::ScriptError => {
                ("The script fails", "a handler must cope with every state that it can meet")
            }
        }
    }
}

/// Returns the property that is violated, and a sentence that says how.
pub(super) fn of_violation(violation: &Violation, values: &Values) -> (Property, String) {
    let name = |server: &u8| server_name(*server);
    match violation {
        Violation::TwoLeaders { term, first, second } => (
            Property::ElectionSafety,
            format!("{} and {} were both elected in term {term}.", name(first), name(second)),
        ),
        Violation::LeaderDeletes { leader, index } => (
            Property::LeaderAppendOnly,
            format!("While it leads, {} removes its entry at index {index}.", name(leader)),
        ),
        Violation::LogsDiffer { servers, agree_at, differ_at } => {
            let servers = list(servers.iter().map(name));
            let sentence = if agree_at == differ_at {
                format!("{servers} have different entries with the same term at index {agree_at}.")
            } else {
                format!(
                    "{servers} have the same term at index {agree_at}, but differ at index {differ_at}."
                )
            };
            (Property::LogMatching, sentence)
        }
        Violation::LeaderLacks { leader, term, index, committed } => {
            let sentence = format!(
                "{} leads term {term} without {} at index {index}, which {} committed in term {}.",
                name(leader),
                command(committed.command, values),
                name(&committed.by),
                committed.term,
            );
            (Property::LeaderCompleteness, sentence)
        }
        Violation::AppliedDiffer { earlier, later } => {
            let sentence = format!(
                "{} applies {} at index {}, where {} applied {}.",
                name(&later.by),
                command(later.command, values),
                later.index,
                name(&earlier.by),
                command(earlier.command, values),
            );
            (Property::StateMachineSafety, sentence)
        }
        Violation::Skipped { server, payment } => (
            Property::AppliedInOrder,
            format!(
                "{} applies a later entry, although its bank lacks {}.",
                name(server),
                payment.name()
            ),
        ),
        Violation::AppliedTwice { server, payment } => (
            Property::AppliedInOrder,
            format!("{} applies {} a second time.", name(server), payment.name()),
        ),
        Violation::LeaderLacksAnswered { leader, term, answer } => {
            let sentence = format!(
                "{} leads term {term} without {}, which {} answered with “paid”.",
                name(leader),
                answer.payment.name(),
                name(&answer.by),
            );
            (Property::Durability, sentence)
        }
        Violation::Stalled(stall) => (Property::Progress, of_stall(*stall)),
        Violation::Crashed { server, handler, crash } => {
            let line = crash.line.map_or_default(|line| format!(", on line {line}"));
            (
                Property::ScriptError,
                format!("{} fails in {}{line}: {}.", name(server), handler.name(), crash.reason),
            )
        }
    }
}

pub(super) fn line_of(violation: &Violation) -> Option<usize> {
    let Violation::Crashed { crash, .. } = violation else { return None };
    crash.line
}

pub(super) fn of_stall(stall: Stall) -> String {
    let what = match stall {
        Stall::NoLeader => "no leader is established".to_owned(),
        Stall::NotAnswered => "no leader answers a new payment".to_owned(),
        Stall::NotApplied { server } => {
            format!("{} doesn’t apply a new payment that was answered", server_name(server))
        }
    };
    format!("In {HEALING_ROUNDS} rounds of heartbeats and timeouts, {what}.")
}

pub(super) fn of_loss(loss: Loss) -> String {
    let payment = payment_of(loss);
    let (payer, payee, amount) = (payment.payer(), payment.payee(), payment.amount());
    match loss {
        Loss::Erased(_) => format!(
            "{payer} was told “paid”, but no log holds that payment now. After a restart, no bank gives {payee} the {amount}."
        ),
        Loss::Missed { server, .. } => {
            format!(
                "{payer} was told “paid”, but {}’s bank has moved on without that payment. There, {payee} never gets the {amount}.",
                server_name(server)
            )
        }
        Loss::PaidTwice { server, .. } => {
            format!("In {}’s bank, {payer} has paid {payee} {amount} twice.", server_name(server))
        }
    }
}

pub(super) fn payment_of(loss: Loss) -> Payment {
    let (Loss::Erased(payment) | Loss::Missed { payment, .. } | Loss::PaidTwice { payment, .. }) =
        loss;
    payment
}

/// Returns a noun phrase for the entry with this command.
pub(super) fn command(command: ValueId, values: &Values) -> String {
    match command.payment() {
        Some(payment) => payment.name(),
        None if command == ValueId::NONE => "an empty entry".to_owned(),
        None => format!("the entry “{}”", values.show(command)),
    }
}

/// Returns a noun phrase for an entry with its term.
pub(super) fn entry(entry: &LogEntry, values: &Values) -> String {
    format!("{} of term {}", command(entry.command, values), entry.term)
}

/// Writes a whole log within a sentence.
pub(super) fn entries(log: &[LogEntry], values: &Values) -> String {
    let name = |logged| entry(logged, values);
    match log {
        [] => "empty".to_owned(),
        _ => format!("[{}]", log.iter().map(name).collect::<Vec<_>>().join(", ")),
    }
}
