//! Builds the cards of one side of Compare: each block's state, and the fate of its payment. Under
//! Raft a block is committed or not. Under Bitcoin's rule it has confirmations, and may be
//! discarded even after its payment was confirmed. Compare is the page that shows one run under
//! both rules, and a `protocol` of `None` means Raft.

use super::Moment;
use super::card::{CardStyle, GridCard, PaymentLine};
use crate::widgets::Glyph;
use raftbank_bank::bank::refusals;
use raftbank_bank::base::{Index, Time};
use raftbank_nakamoto::{BlockNumber, MinedBlock, Protocol, RequestRecord, Status};
use raftbank_text::count;

/// Builds the card of a block in the chain that ends with `tip`.
pub(super) fn card(moment: &Moment, number: BlockNumber, tip: BlockNumber) -> GridCard {
    let (record, mined) = (moment.record, moment.record.block(number));
    let (style, status) = state(moment, number, tip == moment.main);
    let term = if moment.protocol.is_none() { mined.block.term().0 } else { 0 };
    let card = GridCard { status, style, term, ..GridCard::default() };

    // Of several payments, show the one that was reversed.
    let reversed = if tip == moment.main { None } else { reversals_in(moment, mined).next() };
    let reversed = reversed.map(|(_, payment)| payment);
    let is_shown = |id| reversed.is_none_or(|request| request.id == id);
    let receipt = mined.block.receipts().find(|(payment, _)| is_shown(payment.id));
    let Some(receipt) = receipt else { return card };

    // A payment looks paid only if its client was told so, or Raft has committed its block.
    let counts = match record.request(receipt.0.id) {
        Some(request) => is_confirmed_in(moment, request, number),
        // It was made before the run began.
        None => matches!(style, CardStyle::Main | CardStyle::Committed),
    };
    let glyph = if reversed.is_some() {
        Glyph::Alert
    } else if counts || style == CardStyle::Committed {
        Glyph::Paid
    } else {
        Glyph::Pending
    };
    let payment = PaymentLine::new(receipt, glyph, mined.block.body().transactions.len() - 1);

    // A block's confirmations are itself and the blocks on top of it.
    let depth = record.block(tip).block.height().0 + 1 - mined.block.height().0;
    let confirmations = count(depth as usize, "confirmation");
    let is_gone = style == CardStyle::Discarded || reversed.is_some();
    let remark = match (refusals::of_outcome(receipt.1), moment.protocol, style) {
        (Some(reason), ..) => reason.to_owned(),
        (None, None, CardStyle::Discarded) if reversed.is_none() => "never committed".to_owned(),
        (None, Some(Protocol::LongestChain), _) if is_gone => format!("had {confirmations}"),
        (None, Some(Protocol::LongestChain), _) => confirmations,
        _ => String::new(),
    };
    let card = GridCard { payment: Some(payment), remark, ..card };
    match reversed {
        Some(_) => GridCard { style: CardStyle::Reversed, status: "reversed".to_owned(), ..card },
        None => card,
    }
}

/// Returns a block's style, and its state in words.
fn state(moment: &Moment, number: BlockNumber, is_main: bool) -> (CardStyle, String) {
    let (record, holders) = (moment.record, moment.holders(number).count());
    let copies = || format!("on {holders} of {}", record.servers(moment.at).count());
    match moment.protocol {
        None if record.is_ancestor(number, record.best(moment.at).tip) => {
            (CardStyle::Committed, "committed".to_owned())
        }
        _ if holders == 0 => (CardStyle::Discarded, "discarded".to_owned()),
        Some(Protocol::LongestChain) if is_main => (CardStyle::Main, String::new()),
        Some(Protocol::LongestChain) => (CardStyle::Undecided, String::new()),
        Some(_) if is_main => (CardStyle::Main, copies()),
        _ => (CardStyle::Undecided, copies()),
    }
}

/// Whether a client was told that its payment is made in this block. The answer names only the
/// height, so the block must also have been settled (committed, or confirmed deeply enough) on some
/// server at that time.
pub(super) fn is_confirmed_in(
    moment: &Moment,
    request: &RequestRecord,
    number: BlockNumber,
) -> bool {
    let (record, height) = (moment.record, moment.record.block(number).block.height());
    request.changes.iter().any(|(at, status)| {
        *at <= moment.at
            && status.confirmed_height() == Some(height)
            && record.servers(*at).any(|(_, state)| record.is_ancestor(number, state.settled))
    })
}

/// Iterates over the payments that were confirmed in this block and reversed since, each with the
/// time of that reversal.
pub(super) fn reversals_in<'a>(
    moment: &Moment<'a>,
    mined: &'a MinedBlock,
) -> impl Iterator<Item = (Time, &'a RequestRecord)> + use<'a> {
    let (record, now) = (moment.record, moment.at);
    mined.block.receipts().filter_map(move |(payment, _)| {
        let request = record.request(payment.id)?;
        let is_here =
            |(at, height): &(Time, Index)| *height == mined.block.height() && *at >= mined.at;
        let (at, _) = reversals_of(request, now).find(is_here)?;
        Some((at, request))
    })
}

/// Iterates over a payment's reversals up to a time, oldest first, each with the height at which
/// the payment had been confirmed.
pub(super) fn reversals_of(
    payment: &RequestRecord,
    by: Time,
) -> impl Iterator<Item = (Time, Index)> {
    payment.changes.array_windows().filter_map(move |pair| match pair {
        [(_, before), (at, Status::Reversed)] if *at <= by => {
            Some((*at, before.confirmed_height()?))
        }
        _ => None,
    })
}
