//! The clients' cards of one side: each balance, and the two latest requests.

use super::Moment;
use crate::bank::{Operation, Verdict};
use crate::base::{AccountId, ClientId, Set, Span};
use crate::model::queries::refusals;
use crate::nakamoto::{Power, Protocol, RequestRecord, Status};
use crate::widgets::Glyph;
use raftbank_text::{list_with, thousands};

const LINES: usize = 2;

/// The time that a payment gets to reach the other servers without consensus. It is sent only once.
const PASSING_ON: Span = Span::ms(500);

#[derive(Clone, Debug, PartialEq)]
pub struct ClientCard {
    pub client: ClientId,
    /// The balance, or all of them if the servers hold conflicting chains.
    pub balance: String,
    pub lines: Vec<(Glyph, String)>,
}

impl ClientCard {
    pub fn has_reversal(&self) -> bool {
        self.lines.iter().any(|(glyph, _)| *glyph == Glyph::Alert)
    }
}

pub(super) fn cards(moment: &Moment) -> Vec<ClientCard> {
    let card = |client: ClientId| {
        let requests = moment.record.requests(moment.at).iter().rev();
        let lines = requests.filter_map(|request| line(request, client, moment)).take(LINES);
        ClientCard { client, balance: balance(moment, client.account()), lines: lines.collect() }
    };
    ClientId::first(moment.summary.balances.len() as u8).map(card).collect()
}

/// Returns the balances that an account has on the best chain, and on the chains that conflict with
/// it. A server that is merely behind does not count, unless nothing will make it catch up.
pub(super) fn balances(moment: &Moment, account: AccountId) -> Set<u64> {
    let (record, best) = (moment.record, moment.record.best(moment.at));
    let states = record.servers(moment.at).map(|(_, state)| state);
    let is_left_behind =
        moment.protocol == Some(Protocol::NoConsensus) && best.since + PASSING_ON <= moment.at;
    let running = states.filter(|it| it.power == Power::Up);
    let rivals = running.filter(|it| is_left_behind || !record.is_ancestor(it.settled, best.tip));
    rivals.chain([best]).map(|state| state.balances[&account]).collect()
}

pub(super) fn balance(moment: &Moment, account: AccountId) -> String {
    let balances = balances(moment, account);
    match (balances.first(), balances.last()) {
        (Some(low), Some(high)) if balances.len() > 2 => {
            format!("{} to {}", thousands(*low), thousands(*high))
        }
        _ => list_with(balances.iter().map(|it| thousands(*it)), "or"),
    }
}

/// Describes a request to a client, if it concerns that client.
fn line(request: &RequestRecord, client: ClientId, moment: &Moment) -> Option<(Glyph, String)> {
    let (status, is_own) = (request.status(moment.at), request.id.client == client);
    let Operation::Transfer { to, amount } = request.operation else {
        return is_own.then(|| match status {
            Status::Answered(Verdict::Balance { committed, height, .. }) => {
                (Glyph::Balance, format!("balance {committed} at block {height}"))
            }
            _ => (Glyph::Pending, "pending: balance check".to_owned()),
        });
    };
    let (verb, what) = match is_own {
        true => ("paid", format!("{amount} to {to}")),
        false if to == client.account() => {
            ("received", format!("{amount} from {}", request.id.client))
        }
        false => return None,
    };
    let was_reversed = request.reversed(moment.at).is_some();
    match status {
        _ if status.is_confirmed() && was_reversed => {
            Some((Glyph::Paid, format!("{verb} {what} again")))
        }
        _ if status.is_confirmed() => Some((Glyph::Paid, format!("{verb} {what}"))),
        _ if was_reversed => Some((Glyph::Alert, format!("reversed: {what}"))),
        _ if !is_own => None,
        Status::Answered(verdict) => {
            let reason = refusals::of_verdict(verdict).unwrap_or("out of date");
            Some((Glyph::Refused, format!("refused: {what}, {reason}")))
        }
        _ => Some((Glyph::Pending, format!("pending: {what}"))),
    }
}
