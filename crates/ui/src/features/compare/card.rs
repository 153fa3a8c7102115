//! The view model of a low block card, which Compare and the race share. It has the look of the
//! blockchain strip's card, without the hashes.

use crate::bank::{Outcome, Transaction};
use crate::widgets::Glyph;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct LaneCard {
    /// "Block 7", or only the indexes on a narrow card.
    pub title: String,
    /// The words at the right of the header.
    pub status: String,
    pub look: Look,
    /// The Raft term that tints the card, or 0.
    pub term: u64,
    /// The first line of the body.
    pub detail: String,
    /// The words at the right of that line.
    pub remark: String,
    pub payment: Option<PaymentLine>,
    /// The hash that is being tried, on a block that is being mined.
    pub hash: Option<String>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Look {
    #[default]
    Main,
    /// A block that some server has, but that is uncommitted or off the main chain.
    Undecided,
    Stale,
    /// A stale block that had a confirmed payment.
    Reversed,
    Secret,
    Mining,
}

#[derive(Clone, Debug, PartialEq)]
pub struct PaymentLine {
    pub glyph: Glyph,
    pub parties: String,
    pub amount: u64,
    /// The number of the block's other payments.
    pub others: usize,
}

impl PaymentLine {
    /// Describes a payment. A refused one looks refused, whatever `glyph` is.
    pub fn new((payment, outcome): (&Transaction, Outcome), glyph: Glyph, others: usize) -> Self {
        let glyph = if outcome == Outcome::Applied { glyph } else { Glyph::Refused };
        let parties = format!("{} → {}", payment.from(), payment.to);
        Self { glyph, parties, amount: payment.amount, others }
    }

    pub fn is_struck(&self) -> bool {
        matches!(self.glyph, Glyph::Refused | Glyph::Alert)
    }
}

impl LaneCard {
    /// Returns the accessible name. It omits a running hash.
    pub fn name(&self) -> String {
        let title = match self.title.starts_with("Block") {
            true => self.title.clone(),
            false => format!("Block {}", self.title),
        };
        let payment = self.payment.as_ref().map(|it| {
            let others =
                if it.others > 0 { format!(" and {} more", it.others) } else { String::new() };
            format!("{} {}{others}", it.parties.replace('→', "to"), it.amount)
        });
        let parts = [
            title,
            self.status.clone(),
            self.detail.clone(),
            payment.unwrap_or_default(),
            self.remark.clone(),
        ];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
    }
}
