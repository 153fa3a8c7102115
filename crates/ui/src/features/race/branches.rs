//! The view model of one attack: its two branches, with a column for each height.

use super::watch::Watch;
use crate::base::{ServerId, Set};
use crate::features::compare::card::{LaneCard, Look, PaymentLine};
use crate::nakamoto::{Attack, AttackStage, BlockNumber};
use crate::widgets::Glyph;
use raftbank_text::count;

/// The number of columns at which further heights are merged.
const COLUMNS: usize = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct Branches {
    pub columns: Vec<Column>,
    /// The attacker's position, such as "2 blocks behind".
    pub lead: String,
    pub headline: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    pub height: u64,
    /// The secret card and the public one.
    pub cards: [Option<LaneCard>; 2],
    /// The confirmation that the public block gives to Bob's payment.
    pub note: String,
    pub confirms: bool,
}

impl Branches {
    pub fn of(watch: &Watch) -> Self {
        let (record, [secret, public]) = (watch.attack.record(), watch.tips());
        let height = |number: BlockNumber| record.block(number).block.height().0;
        let fork = height(secret) - record.difference(secret, public)[0].len() as u64;
        let ends = [secret, public].map(|tip| height(tip) + u64::from(!watch.has_ended()));
        let needed = u64::from(watch.options.confirmations);
        let last = ends[0].max(ends[1]);
        let mut shown: Set<u64> =
            [fork, fork + 1, ends[0], ends[1], last.min(fork + needed)].into_iter().collect();
        for height in (fork..last).rev() {
            let gaps =
                shown.iter().filter(|it| **it > fork && !shown.contains(&(**it - 1))).count();
            if shown.len() + gaps < COLUMNS {
                shown.insert(height);
            }
        }
        let mut columns = Vec::new();
        let mut from = fork;
        for &height in &shown {
            let ranges = [(from, height.max(1) - 1), (height, height)]
                .into_iter()
                .skip(usize::from(from == height));
            columns.extend(ranges.map(|(low, high)| {
                let cards = [0, 1].map(|row| {
                    (low > fork || row == 1).then(|| card(watch, row == 0, low, high, fork))?
                });
                let is_mined =
                    low == high && low > fork && high <= record.block(public).block.height().0;
                let depth = high - fork;
                let note = if is_mined && depth <= needed { ordinal(depth) } else { String::new() };
                Column { height: low, cards, note, confirms: is_mined && depth == needed }
            }));
            from = height + 1;
        }
        Self { columns, lead: lead(watch.lead()), headline: headline(watch) }
    }
}

/// Builds the card of one branch for a range of heights, if the branch reaches it.
fn card(watch: &Watch, is_secret: bool, low: u64, high: u64, fork: u64) -> Option<LaneCard> {
    let (attack, tip) = (&watch.attack, watch.tips()[usize::from(!is_secret)]);
    let chain = attack.record().chain(tip).map(|number| attack.record().block(number));
    let newest = attack.record().block(tip).block.height().0;
    let title =
        if low == high { format!("Block {low}") } else { format!("{low}–{}", high.min(newest)) };
    if low == newest + 1 && !watch.has_ended() {
        let miner = if is_secret { attack.attacker() } else { ServerId::first(1).next()? };
        let hash = Some(attack.current_hash(miner).to_string()[..6].to_owned());
        return Some(LaneCard {
            title,
            look: Look::Mining,
            detail: "mining".to_owned(),
            hash,
            ..LaneCard::default()
        });
    }
    let mined = chain.into_iter().find(|it| it.block.height().0 == low)?;
    let has_won = attack.stage() == AttackStage::Succeeded;
    let (look, status) = match (is_secret, has_won) {
        _ if low == fork => (Look::Main, ""),
        (true, true) => (Look::Main, "published"),
        (true, false) if watch.has_ended() => (Look::Stale, "given up"),
        (true, false) => (Look::Secret, "secret"),
        (false, true) => (Look::Stale, "stale"),
        (false, false) => (Look::Main, ""),
    };
    if low < high {
        return Some(LaneCard { title, look, ..LaneCard::default() });
    }
    let detail = mined.miner.map_or("opening".to_owned(), |id| format!("by {id}"));
    let card = LaneCard { title, look, detail, ..LaneCard::default() };
    let Some(receipt) = mined.block.receipts().next() else { return Some(card) };
    let is_confirmed = attack.payment().is_some_and(|it| it.confirmed(attack.now()).is_some());
    let (glyph, look, remark) = match (is_secret, has_won) {
        (false, true) => (Glyph::Alert, Look::Reversed, "reversed"),
        (true, true) => (Glyph::Paid, look, ""),
        (false, false) if is_confirmed => (Glyph::Paid, look, ""),
        (_, false) => (Glyph::Pending, look, ""),
    };
    let payment = Some(PaymentLine::new(receipt, glyph, 0));
    Some(LaneCard { status: status.to_owned(), remark: remark.to_owned(), look, payment, ..card })
}

fn lead(blocks: i64) -> String {
    match blocks {
        0 => "level".to_owned(),
        1.. => format!("{} ahead", count(blocks as usize, "block")),
        _ => format!("{} behind", count(blocks.unsigned_abs() as usize, "block")),
    }
}

fn headline(watch: &Watch) -> String {
    let attacker = watch.attack.attacker();
    match watch.attack.stage() {
        AttackStage::Succeeded => {
            let confirmations = count(watch.options.confirmations as usize, "confirmation");
            format!(
                "{attacker} published its longer branch. Bob waited for {confirmations}, and lost the payment."
            )
        }
        AttackStage::Failed if watch.lead() <= -(Attack::GIVES_UP_BEHIND as i64) => {
            format!(
                "{attacker} fell {} blocks behind and gave up. Bob keeps the payment.",
                Attack::GIVES_UP_BEHIND
            )
        }
        AttackStage::Failed => {
            format!("The others caught up while {attacker} published. Bob keeps the payment.")
        }
        _ => format!(
            "{attacker} mines in secret to undo Alice’s payment to Bob. It wins if its branch gets longer."
        ),
    }
}

/// Names one of the first ten confirmations.
fn ordinal(number: u64) -> String {
    let suffix = ["st", "nd", "rd"].get(number as usize - 1).unwrap_or(&"th");
    format!("{number}{suffix}")
}
