//! Describes one side's blocks on cards: their state, and the fate of their payments.

use super::Moment;
use super::card::{LaneCard, Look, PaymentLine};
use crate::base::Time;
use crate::model::queries::refusals;
use crate::nakamoto::{BlockNumber, MinedBlock, Protocol, RequestRecord, Status};
use crate::widgets::Glyph;
use raftbank_text::count;
use raftbank_text::time::seconds;

/// Returns the index of a block, or the lowest and highest of several.
pub(super) fn indexes(moment: &Moment, blocks: &[BlockNumber]) -> String {
    let heights = blocks.iter().map(|number| moment.record.block(*number).block.height().0);
    match (heights.clone().min().unwrap_or_default(), heights.max().unwrap_or_default()) {
        (low, high) if low == high => low.to_string(),
        (low, high) => format!("{low}–{high}"),
    }
}

/// Builds a card that has only the indexes of one or several blocks. With `has_room`, it also
/// counts them.
pub(super) fn brief_card(
    moment: &Moment,
    blocks: &[BlockNumber],
    is_main: bool,
    has_room: bool,
) -> LaneCard {
    let number = blocks[blocks.len() - 1];
    let mined = moment.record.block(number);
    let detail = match (blocks.len(), mined.miner) {
        (1, Some(miner)) => miner.to_string(),
        (2.., _) if has_room => count(blocks.len(), "block"),
        _ => String::new(),
    };
    let (title, look) = (indexes(moment, blocks), state(moment, number, is_main).0);
    LaneCard { title, look, term: term(moment, mined), detail, ..LaneCard::default() }
}

/// Builds a block's own card, and the line that says when its payment was answered.
pub(super) fn card(
    moment: &Moment,
    number: BlockNumber,
    is_main: bool,
) -> (LaneCard, Option<String>) {
    let mined @ MinedBlock { block, miner, .. } = moment.record.block(number);
    let ((look, status), term) = (state(moment, number, is_main), term(moment, mined));
    let detail = match miner {
        _ if term > 0 => format!("term {term}"),
        Some(id) => format!("by {id}"),
        None => "opening".to_owned(),
    };
    let mut card = LaneCard {
        title: format!("Block {}", block.height()),
        look,
        term,
        detail,
        ..LaneCard::default()
    };
    let reversed = reversed_payment(moment, mined).filter(|_| look == Look::Stale);
    let mut receipts = block.receipts();
    let Some(receipt) = receipts.find(|(it, _)| reversed.is_none_or(|request| request.id == it.id))
    else {
        return (card, None);
    };
    let request = moment.record.request(receipt.0.id);
    let confirmed = request.and_then(|request| confirmation_in(moment, request, number));
    let glyph = match (reversed, confirmed) {
        (Some(_), _) => Glyph::Alert,
        (None, Some(_)) => Glyph::Paid,
        (None, None) if request.is_none() && look == Look::Main => Glyph::Paid,
        (None, None) => Glyph::Pending,
    };
    let payment = PaymentLine::new(receipt, glyph, block.body().transactions.len() - 1);
    match payment.glyph {
        Glyph::Alert => (card.look, card.remark) = (Look::Reversed, "reversed".to_owned()),
        Glyph::Refused => {
            card.detail.clear();
            card.remark =
                format!("refused: {}", refusals::of_outcome(receipt.1).unwrap_or_default());
        }
        _ => {}
    }
    let note = confirmed.map(|at| format!("{} told at {}", receipt.0.from(), seconds(at.0, 1)));
    (LaneCard { status, payment: Some(payment), ..card }, note)
}

/// Returns a block's Raft term, or 0 on the other side.
fn term(moment: &Moment, mined: &MinedBlock) -> u64 {
    if moment.protocol.is_none() { mined.block.term().0 } else { 0 }
}

/// Returns a block's look, and its state in words.
fn state(moment: &Moment, number: BlockNumber, is_main: bool) -> (Look, String) {
    let (record, holders) = (moment.record, moment.holders(number).count());
    let height = record.block(number).block.height().0;
    let confirmations = || {
        let tips = record.servers(moment.at).map(|(_, state)| state.tip);
        let tips = tips.filter(|tip| record.is_ancestor(number, *tip));
        let highest = tips.map(|tip| record.block(tip).block.height().0).max().unwrap_or(height);
        count((highest + 1 - height) as usize, "confirmation")
    };
    let copies = || format!("{holders} of {} copies", record.servers(moment.at).count());
    let undecided = if is_main { Look::Main } else { Look::Undecided };
    match moment.protocol {
        None if record.is_ancestor(number, record.best(moment.at).tip) => {
            (Look::Main, "committed".to_owned())
        }
        None if holders == 0 => (Look::Stale, "overwritten".to_owned()),
        None => (Look::Undecided, copies()),
        Some(_) if holders == 0 => (Look::Stale, "stale".to_owned()),
        Some(Protocol::LongestChain) => (undecided, confirmations()),
        Some(_) => (undecided, copies()),
    }
}

/// Returns when a client was told that its payment is made in this block. The answer names only
/// the height, so the block must also have been on some server's settled chain at that time.
fn confirmation_in(moment: &Moment, request: &RequestRecord, number: BlockNumber) -> Option<Time> {
    let (record, height) = (moment.record, moment.record.block(number).block.height());
    let answers = request
        .changes
        .iter()
        .filter(|(at, status)| *at <= moment.at && status.confirmed_height() == Some(height));
    answers
        .map(|it| it.0)
        .find(|at| record.servers(*at).any(|(_, state)| record.is_ancestor(number, state.settled)))
}

/// Returns a payment that was confirmed in this block, and reversed since.
pub(super) fn reversed_payment<'a>(
    moment: &Moment<'a>,
    mined: &MinedBlock,
) -> Option<&'a RequestRecord> {
    if moment.summary.reversed == 0 {
        return None;
    }
    let mut requests = mined.block.receipts().filter_map(|(it, _)| moment.record.request(it.id));
    requests.find(|request| {
        let mut pairs = request.changes.windows(2).filter(|pair| pair[1].0 <= moment.at);
        pairs.any(|pair| {
            pair[1].1 == Status::Reversed
                && pair[0].1.confirmed_height() == Some(mined.block.height())
        })
    })
}
