//! The sentence that sums up a comparison, and its explanation. Both report what the records show.

use super::blocks::reversals_of;
use super::fork::Fork;
use super::{Moment, clients, rival_name};
use crate::model::standing::is_paid_in;
use crate::text::prose::count_in_words;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::Time;
use raftbank_nakamoto::{Power, Protocol, RequestRecord, Settings, Status};
use raftbank_sim::sim::{Action, World};
use raftbank_text::time::{duration, seconds};
use raftbank_text::{capitalize, count, list, plural, thousands};

const TRADE_OFF: &str = "Raft commits a block once a majority of its members has it. That is fast, and final, but \
    without a majority it stops. Bitcoin’s rule needs no majority and no list of members, and with enough \
    confirmations it withstands a dishonest minority of the hash rate. In return it is slower, it mines all the time, and no payment is ever final.";

const NO_ORDER: &str = "Without consensus, nothing makes the servers execute the same payments in the same order. Each \
    answers from its own ledger, and no server ever takes anything back.";

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Explanation {
    pub headline: String,
    /// The paragraphs behind "Why?".
    pub why: Vec<String>,
}

impl Explanation {
    /// Tells the most striking thing: reversals, else conflicting balances, else the end of a
    /// partition's fork, else the progress of the latest payment, or under load that of all payments.
    pub(super) fn of(
        moments: &[Moment; 2],
        forks: &[Fork; 2],
        settings: Settings,
        world: &World,
    ) -> Self {
        let [raft, other] = moments;
        let has_load = world.load().is_on();

        // Reversals stay the news until the user pays again. Under load, no single payment is news.
        let paid = world.actions().iter().rfind(|stamped| {
            matches!(stamped.action, Action::Submit { operation: Operation::Transfer { .. }, .. })
        });
        let since = paid.filter(|_| !has_load).map_or(Time::ZERO, |stamped| stamped.at);

        // The headline follows the picture, in which a new partition displaces an old reversal.
        let new_conflict = || conflict(other).filter(|_| forks[1].reversal.is_none());
        let news = reversal(raft, other, since)
            .or_else(new_conflict)
            .or_else(|| reversal(other, raft, since))
            .or_else(|| conflict(other))
            .or_else(|| healed(moments, &forks[1], since, settings).filter(|_| !has_load));
        let mut explanation = news.unwrap_or_else(|| {
            let headline = if has_load { totals(moments) } else { progress(moments, settings) };
            Self { headline, why: Vec::new() }
        });
        let is_mined = settings.protocol() == Protocol::LongestChain;
        explanation.why.push(if is_mined { TRADE_OFF } else { NO_ORDER }.to_owned());
        explanation
    }
}

/// Tells of a side's reversals, unless the latest came before `since`.
fn reversal(side: &Moment, rival: &Moment, since: Time) -> Option<Explanation> {
    let (at, payment) = (side.record.reversed_payments(side.at))
        .filter_map(|payment| Some((reversals_of(payment, side.at).last()?.0, payment)))
        .max_by_key(|(at, _)| *at)
        .filter(|(at, _)| *at >= since)?;

    // Several reversals are counted, and the latest serves as their example.
    let (headline, example) = match side.totals.reversed {
        1 => (one_reversal(side, rival, payment), String::new()),
        _ => (several_reversals(side, rival), format!("The latest was {}. ", describe(payment))),
    };

    // The explanation gives the cause, and what has happened to the payment since.
    let cause = match side.protocol {
        None => {
            "a committed block was replaced, which takes tampering or a rule that is switched off"
        }
        Some(_) => {
            "the servers that had its block had all stopped, or switched to a chain with more work"
        }
    };
    let afterwards = match payment.status(side.at) {
        status if status.is_confirmed() => {
            "It has since been executed again, successfully, in another block."
        }
        Status::Answered(_) => {
            "It has since been executed again, and was refused: the money was spent."
        }
        _ => "It has no new answer yet.",
    };
    let [confirmed, reversed] = [payment.confirmed(at)?, at].map(|time| seconds(time.0, 1));
    let why =
        format!("{example}The payer was told at {confirmed}. By {reversed}, {cause}. {afterwards}");
    let why = [why].into_iter().chain(paid_again(side)).collect();
    Some(Explanation { headline, why })
}

/// Contrasts a side's only reversal with what the other side did with the same payment.
fn one_reversal(side: &Moment, rival: &Moment, payment: &RequestRecord) -> String {
    let rival_did = match rival.record.request(payment.id) {
        None => "never got it".to_owned(),
        Some(theirs) if theirs.reversed(side.at).is_some() => "reversed it too".to_owned(),
        Some(theirs) => match theirs.status(side.at) {
            status if status.is_confirmed() => format!("{} it and kept it", rival.totals.word),
            Status::Answered(_) => "refused it".to_owned(),
            _ => format!("has not {} it", rival.totals.word),
        },
    };
    let again =
        if payment.status(side.at).is_confirmed() { ", and confirmed it again" } else { "" };
    format!(
        "{} {} {}, then reversed it{again}. {} {rival_did}.",
        capitalize(name(side)),
        side.totals.word,
        describe(payment),
        capitalize(name(rival))
    )
}

fn several_reversals(side: &Moment, rival: &Moment) -> String {
    let theirs = match rival.totals.reversed {
        0 => "none".to_owned(),
        reversed => thousands(reversed as u64),
    };
    format!(
        "{} has reversed {} that it had {}. {} has reversed {theirs}.",
        capitalize(name(side)),
        payments(side.totals.reversed),
        side.totals.word,
        capitalize(name(rival))
    )
}

/// Says how many of several reversed payments count again.
fn paid_again(side: &Moment) -> Option<String> {
    let reversed = side.record.reversed_payments(side.at);
    let again = reversed.filter(|payment| payment.status(side.at).is_confirmed()).count();
    let (all, verb) = (side.totals.reversed, plural(again, "is", "are"));
    (all > 1).then(|| {
        format!("Of the {all} reversed payments, {again} {verb} {} again.", side.totals.word)
    })
}

/// Tells how a partition's fork ended without a reversal, unless that was before `since`.
fn healed(
    moments: &[Moment; 2],
    fork: &Fork,
    since: Time,
    settings: Settings,
) -> Option<Explanation> {
    let [losers, _] = fork.sides.as_ref()?.groups;
    if fork.reversal.is_some() || fork.lost_at? < since {
        return None;
    }
    let mut headline = format!(
        "The partition has healed. {}, the branch of {} lost its {}.",
        capitalize(rival_name(settings.protocol())),
        list(losers),
        count_in_words(fork.branch.len(), "block")
    );
    if moments.iter().all(|side| side.totals.reversed == 0) {
        headline += " No payment was reversed.";
    }
    let cause = "Both sides kept mining, and then the branch with the most work won. Only a payment \
        that the other branch alone had confirmed would have been reversed.";
    Some(Explanation { headline, why: vec![cause.to_owned()] })
}

/// Tells how many payments each side has made.
fn totals([raft, other]: &[Moment; 2]) -> String {
    format!(
        "Raft has committed {}. {} has {} {}.",
        payments(raft.totals.confirmed),
        capitalize(name(other)),
        other.totals.word,
        thousands(other.totals.confirmed as u64)
    )
}

/// Tells of an account whose balance differs between the running servers' chains.
fn conflict(side: &Moment) -> Option<Explanation> {
    let mut accounts = side.record.best(side.at).balances.keys().copied().rev();
    let account = accounts.find(|account| clients::balances(side, *account).len() > 1)?;
    let balance = clients::balance(side, account);
    Some(match side.protocol {
        Some(Protocol::LongestChain) => Explanation {
            headline: format!("Under Bitcoin’s rule, the chain has forked. Depending on the server, {account} has {balance}."),
            why: vec![
                "Each branch confirms its own payments. When the servers hear of each other’s blocks, they all keep the \
                 branch with the most work. A payment that only the other branch has is then reversed."
                    .to_owned(),
            ],
        },
        _ => Explanation {
            headline: format!("Without consensus, the servers disagree: {account} has {balance}, depending on whom you ask."),
            ..Explanation::default()
        },
    })
}

/// Tells how far each side has got with the latest payment.
fn progress([raft, other]: &[Moment; 2], settings: Settings) -> String {
    let latest = raft.record.requests(raft.at).iter().rfind(|request| request.is_payment());
    let Some(payment) = latest else {
        return "Pay, crash a server or partition the network. Both banks get the same actions."
            .to_owned();
    };

    // Each side has either answered, or is still at work. Under Bitcoin's rule, that work is
    // counted in confirmations.
    let outcome = |side: &Moment| {
        let request = side.record.request(payment.id)?;
        let wait = request.confirmed(side.at).map(|at| duration(at.since(request.at).0, 2));
        match request.status(side.at) {
            status if status.is_confirmed() => Some((side.totals.word, format!(" in {}", wait?))),
            Status::Answered(_) => Some(("refused", String::new())),
            _ => None,
        }
    };
    let first = match outcome(raft) {
        Some((verb, time)) => format!("Raft {verb} {}{time}", describe(payment)),
        None => format!("Under Raft, {} is pending", describe(payment)),
    };
    let needed = settings.confirmations() as usize;
    let has_confirmations = other.protocol == Some(Protocol::LongestChain);
    let depth = if has_confirmations { depth(other, payment) } else { None };
    let second = match (outcome(other), depth) {
        (Some((verb, time)), _) => format!("was {verb}{time}"),
        (None, Some(depth)) if (depth as usize) < needed => {
            format!("has {depth} of the {} it needs", count(needed, "confirmation"))
        }
        _ => "is pending".to_owned(),
    };
    format!("{first}. {}, it {second}.", capitalize(rival_name(settings.protocol())))
}

/// Returns the most confirmations that a payment has on a running server.
fn depth(side: &Moment, payment: &RequestRecord) -> Option<u64> {
    let running = side.record.servers(side.at).filter(|(_, state)| state.power == Power::Up);
    let depths = running.filter_map(|(_, state)| {
        let chain = side.record.chain(state.tip).map(|number| side.record.block(number));
        let mut since = chain.take_while(|mined| mined.at >= payment.at);
        since.position(|mined| is_paid_in(&mined.block, payment.id))
    });
    depths.max().map(|below| below as u64 + 1)
}

/// Counts payments as the totals do: `1,136 payments`.
fn payments(number: usize) -> String {
    format!("{} {}", thousands(number as u64), plural(number, "payment", "payments"))
}

fn describe(payment: &RequestRecord) -> String {
    match payment.operation {
        Operation::Transfer { to, amount } => format!("{}’s {amount} to {to}", payment.id.client),
        Operation::Balance => format!("{}’s balance check", payment.id.client),
    }
}

fn name(side: &Moment) -> &'static str {
    match side.protocol {
        None => "Raft",
        Some(Protocol::LongestChain) => "Bitcoin’s rule",
        Some(_) => "the bank without consensus",
    }
}
