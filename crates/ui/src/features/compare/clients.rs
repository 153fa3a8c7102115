//! The accounts under one side of Compare: each balance, and what has become of the latest
//! payments.
//!
//! A side's *best* chain is the committed one under Raft, and otherwise the longest on a running
//! server.

use super::Moment;
use raftbank_bank::bank::{Operation, Verdict};
use raftbank_bank::base::{AccountId, ClientId, Set, Span, Time};
use raftbank_nakamoto::{Power, Protocol, RequestRecord, Status};
use raftbank_text::{list_with, thousands};

/// The time allowed for a payment to reach the other servers in the bank without consensus. It is
/// sent only once, so a server that lacks it after this time stays behind.
const PASSING_ON: Span = Span::ms(500);

/// A client's account, as one side sees it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Account {
    pub client: ClientId,
    /// The balance, or all of them if the servers hold conflicting chains.
    pub balance: String,
    /// The balance that a reversal has taken away.
    pub was: Option<String>,
    pub line: String,
    /// Whether the account has received a payment that is reversed.
    pub has_lost: bool,
}

pub(super) fn accounts(moment: &Moment) -> Vec<Account> {
    let clients = moment.record.best(moment.at).balances.len();
    ClientId::first(clients as u8).map(|client| account(moment, client)).collect()
}

fn account(moment: &Moment, client: ClientId) -> Account {
    let account = client.account();
    let now = moment.at;
    let is_own = |request: &RequestRecord| request.id.client == client;
    let concerns = |request: &&RequestRecord| is_own(request) || receiver(request) == Some(account);
    let mut newest_first = moment.record.requests(now).iter().rev().filter(concerns);
    let latest = newest_first.next();
    let previous_own = newest_first.next().filter(|request| is_own(request));

    let line = match latest {
        Some(request) if is_own(request) => payers_line(request, previous_own, now),
        Some(payment) => receivers_line(payment, now),
        None => String::new(),
    };

    // Only a receiver loses by a reversal, and only until the payment is confirmed again.
    let reversed_at = latest
        .filter(|payment| !is_own(payment) && !payment.status(now).is_confirmed())
        .and_then(|payment| payment.reversed(now));

    // The highest balance just before the reversal is shown if no chain has as much any more.
    let before_reversal = reversed_at.and_then(|reversed_at| {
        let states = moment.record.servers(Time(reversed_at.0.saturating_sub(1)));
        states.map(|(_, state)| state.balances[&account]).max()
    });
    let was = before_reversal.filter(|was| balances(moment, account).last() < Some(was));
    let has_lost = reversed_at.is_some();
    Account { client, balance: balance(moment, account), was: was.map(thousands), line, has_lost }
}

fn receiver(request: &RequestRecord) -> Option<AccountId> {
    let Operation::Transfer { to, .. } = request.operation else { return None };
    Some(to)
}

/// Describes a client's own request. Two payments that were under way together share the line.
fn payers_line(last: &RequestRecord, before: Option<&RequestRecord>, at: Time) -> String {
    let Operation::Transfer { to, amount } = last.operation else {
        return match last.status(at) {
            Status::Answered(Verdict::Balance { committed, .. }) => format!("was told {committed}"),
            _ => "no reply yet".to_owned(),
        };
    };
    let twin =
        before.filter(|request| request.is_payment() && request.status(last.at) == Status::Pending);
    match twin.map(|twin| [fate(last, at), fate(twin, at)]) {
        None => format!("{amount} to {to}: {}", fate(last, at)),
        Some([one, other]) if one == other => format!("both {one}"),
        Some([one, "paid"]) => format!("one paid, one {one}"),
        Some([one, other]) => format!("one {one}, one {other}"),
    }
}

fn fate(payment: &RequestRecord, at: Time) -> &'static str {
    match (payment.status(at), payment.reversed(at)) {
        (status, None) if status.is_confirmed() => "paid",
        (status, Some(_)) if status.is_confirmed() => "paid after a reversal",
        (_, Some(_)) => "reversed",
        (Status::Answered(_), None) => "refused",
        _ => "pending",
    }
}

fn receivers_line(payment: &RequestRecord, at: Time) -> String {
    let Operation::Transfer { amount, .. } = payment.operation else { return String::new() };
    match (payment.status(at), payment.reversed(at)) {
        (status, None) if status.is_confirmed() => format!("received {amount}"),
        (status, Some(_)) if status.is_confirmed() => "reversed, then received".to_owned(),
        (_, Some(_)) => "confirmed, then reversed".to_owned(),
        (Status::Answered(_), None) => "never told “paid”".to_owned(),
        _ => "not paid yet".to_owned(),
    }
}

/// Returns the balances that an account has on the best chain, and on the chains that conflict with
/// it. A server that is merely behind does not count, unless nothing will make it catch up.
pub(super) fn balances(moment: &Moment, account: AccountId) -> Set<u64> {
    let (record, best) = (moment.record, moment.record.best(moment.at));
    let states = record.servers(moment.at).map(|(_, state)| state);
    let is_left_behind =
        moment.protocol == Some(Protocol::NoConsensus) && best.since + PASSING_ON <= moment.at;
    let running = states.filter(|state| state.power == Power::Up);
    // `settled` is a server's newest block that is committed, or has enough confirmations.
    let rivals =
        running.filter(|state| is_left_behind || !record.is_ancestor(state.settled, best.tip));
    rivals.chain([best]).map(|state| state.balances[&account]).collect()
}

/// Words an account's balance: `100`, `100 or 200`, or a range if there are more than two.
pub(super) fn balance(moment: &Moment, account: AccountId) -> String {
    let balances = balances(moment, account);
    match (balances.first(), balances.last()) {
        (Some(low), Some(high)) if balances.len() > 2 => {
            format!("{} to {}", thousands(*low), thousands(*high))
        }
        _ => list_with(balances.iter().map(|balance| thousands(*balance)), "or"),
    }
}
