//! The view model of a block's card in a [`Grid`](super::grid::Grid), the picture of two competing
//! chains. It looks like a card of the blockchain strip under the diagram, without the hashes.

use crate::widgets::Glyph;
use raftbank_bank::bank::{Outcome, Transaction};
use raftbank_bank::base::AccountId;

/// A card for one block, or for several consecutive ones.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct GridCard {
    /// The words at the right of the header.
    pub status: String,
    pub style: CardStyle,
    /// The Raft term that tints the card, or 0.
    pub term: u64,
    pub payment: Option<PaymentLine>,
    /// The line below the payment.
    pub remark: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum CardStyle {
    /// A block of the main chain, under a rule other than Raft.
    #[default]
    Main,
    /// A block that is committed under Raft.
    Committed,
    /// A block that some server has, but that is uncommitted or off the main chain.
    Undecided,
    Discarded,
    /// A discarded block that had a confirmed payment.
    Reversed,
    /// A block of the attacker.
    Attacker,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PaymentLine {
    pub glyph: Glyph,
    pub from: AccountId,
    pub to: AccountId,
    pub amount: u64,
    /// The number of the block's other payments.
    pub others: usize,
}

impl PaymentLine {
    /// Describes a payment. A refused one looks refused, whatever `glyph` is.
    pub(crate) fn new(
        (payment, outcome): (&Transaction, Outcome),
        glyph: Glyph,
        others: usize,
    ) -> Self {
        let glyph = if outcome == Outcome::Applied { glyph } else { Glyph::Refused };
        Self { glyph, from: payment.from(), to: payment.to, amount: payment.amount, others }
    }

    /// Whether the amount is struck out, because the payment was refused or reversed.
    pub(crate) fn is_struck(&self) -> bool {
        matches!(self.glyph, Glyph::Refused | Glyph::Alert)
    }
}

impl GridCard {
    /// Returns the accessible name, which begins with a title such as "Block 3".
    pub(crate) fn name(&self, title: &str) -> String {
        let payment =
            self.payment.as_ref().map(|PaymentLine { from, to, amount, others, .. }| {
                let more = if *others > 0 { format!(" and {others} more") } else { String::new() };
                format!("{from} to {to} {amount}{more}")
            });
        let parts = [title, &self.status, &payment.unwrap_or_default(), &self.remark];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
    }
}
