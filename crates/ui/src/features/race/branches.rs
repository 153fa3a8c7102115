//! The view model of one attack: its two branches, and the chance that such an attack succeeds.

use super::watch::Watch;
use super::{CONFIRMATIONS, RaceOptions};
use crate::features::compare::card::{CardStyle, GridCard, PaymentLine};
use crate::features::compare::grid::{Chains, Grid};
use crate::widgets::Glyph;
use raftbank_nakamoto::{Attack, AttackStage, BlockNumber};
use raftbank_text::count;

/// One moment of an attack, in which Alice tries to spend the money that she paid to Bob again.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RaceView {
    pub options: RaceOptions,
    /// Alice's branch, above the public one.
    pub grid: Grid,
    /// The sentence about Bob's confirmations.
    pub waiting: String,
    pub headline: String,
    /// The chance of success for each number of confirmations, by Grunspan and Pérez-Marco's
    /// formula (`RaceSettings::formula`). The runtime empties it while a lesson asks the user a
    /// question.
    pub chances: Vec<(u32, f64)>,
}

impl RaceView {
    /// Builds the view for a picture that is `width` pixels wide.
    pub(crate) fn of(watch: &Watch, width: f64) -> Self {
        let (record, [secret, public]) = (watch.attack.record(), watch.tips());
        let [mut branch, rival] = record.difference(secret, public);
        branch.reverse();
        // The public row starts with the last block that both branches share. No height is
        // `pinned`: the grid always gives the fork and the tips columns of their own.
        let mut main: Vec<_> = record.chain(public).take(rival.len() + 1).collect();
        main.reverse();
        let chains = Chains { record, branch: &branch, main: &main, pinned: None };
        let describe = |block, row| card(watch, block, row == 0, rival.contains(&block));
        let mut grid = Grid::of(&chains, width, describe);

        // Each row is labelled with its length, and with what has become of it.
        let (above, below) = match watch.attack.stage() {
            AttackStage::Succeeded => ("now published", "now discarded"),
            AttackStage::Published => ("now published", ""),
            AttackStage::Failed => ("given up", ""),
            _ => ("in secret", ""),
        };
        let label = |name: &str, blocks: usize, state: &str| {
            let comma = if state.is_empty() { "" } else { "," };
            (format!("{name}: {}{comma}", count(blocks, "block")), state.to_owned())
        };
        grid.rows[0].label = label("Alice’s branch", branch.len(), above);
        grid.rows[1].label = label("Public branch", rival.len(), below);
        let options = watch.options;
        let chance = |confirmations| RaceOptions { confirmations, ..options }.settings().formula();
        let chances = CONFIRMATIONS.map(|depth| (depth, chance(depth))).collect();
        Self { options, grid, waiting: waiting(watch, &rival), headline: headline(watch), chances }
    }
}

/// Builds a block's card. `is_secret` marks Alice's branch, and `is_rival` the public blocks after
/// the fork.
fn card(watch: &Watch, number: BlockNumber, is_secret: bool, is_rival: bool) -> GridCard {
    let (attack, stage) = (&watch.attack, watch.attack.stage());
    let is_confirmed =
        attack.payment().is_some_and(|payment| payment.confirmed(attack.now()).is_some());
    let (style, status, glyph) = match stage {
        AttackStage::Succeeded if is_secret => (CardStyle::Attacker, "published", Glyph::Paid),
        AttackStage::Succeeded if is_rival => (CardStyle::Discarded, "discarded", Glyph::Alert),
        AttackStage::Published if is_secret => (CardStyle::Attacker, "published", Glyph::Pending),
        AttackStage::Failed if is_secret => (CardStyle::Discarded, "given up", Glyph::Pending),
        _ if is_secret => (CardStyle::Attacker, "secret", Glyph::Pending),
        _ => (CardStyle::Main, "", if is_confirmed { Glyph::Paid } else { Glyph::Pending }),
    };
    // An attack has only Alice's two payments, one on each branch, so a block has 0 others.
    let receipt = attack.record().block(number).block.receipts().next();
    let payment = receipt.map(|receipt| PaymentLine::new(receipt, glyph, 0));
    let (style, status) = match &payment {
        Some(payment) if payment.glyph == Glyph::Alert => (CardStyle::Reversed, "reversed"),
        _ => (style, status),
    };
    GridCard { status: status.to_owned(), style, payment, ..GridCard::default() }
}

/// Says how far Bob is with his confirmations. `public` holds the public branch, newest block first.
fn waiting(watch: &Watch, public: &[BlockNumber]) -> String {
    let (record, needed) = (watch.attack.record(), watch.options.confirmations as usize);
    let has_payment =
        |number: &BlockNumber| !record.block(*number).block.body().transactions.is_empty();
    // A payment's confirmations are its own block and the blocks above it.
    let depth = public.iter().rposition(has_payment).map_or(0, |above| above + 1);
    let confirmations = count(needed, "confirmation");
    if depth < needed {
        format!("Bob waits for {confirmations}, and has {depth}.")
    } else {
        format!("Bob accepted the payment after {confirmations}.")
    }
}

fn headline(watch: &Watch) -> String {
    match watch.attack.stage() {
        AttackStage::Succeeded => {
            "This attack succeeded. Alice’s secret branch overtook the public \
                                   one, and Bob’s payment was reversed."
                .to_owned()
        }
        AttackStage::Failed if watch.lead() <= -(Attack::GIVES_UP_BEHIND as i64) => format!(
            "This attack failed. Alice fell {} blocks behind and gave up, so Bob keeps the payment.",
            Attack::GIVES_UP_BEHIND
        ),
        AttackStage::Failed => {
            "This attack failed. The others caught up while Alice published, so \
                                Bob keeps the payment."
                .to_owned()
        }
        _ => "Alice pays Bob, and mines a secret branch without that payment. She wins if it gets \
              longer than the public one."
            .to_owned(),
    }
}
