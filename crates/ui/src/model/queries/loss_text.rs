//! Words a [`Loss`], for the alarm, the attacks, the challenge, the tracker and the cards.

use crate::model::standing::{Expected, Loss, LossKind, Losses};
use crate::text::prose::{block, count_in_words};
use raftbank_text::thousands;

impl Loss {
    /// Says in a few words what became of the payment.
    pub(crate) fn status(&self) -> &'static str {
        match self.kind {
            _ if self.payment.expected == Expected::Refused => "refused, then paid",
            _ if self.is_repeated() => "paid twice",
            _ if self.is_overcharge() => "overpaid",
            LossKind::Moved(1..) => "underpaid",
            LossKind::Moved(0) | LossKind::NoCopy(_) => "paid, then lost",
        }
    }

    /// Says who lost how much.
    pub(crate) fn describe(&self) -> String {
        let payment = self.payment;
        let (payer, payee) = (payment.id.client, payment.to);
        let (sent, lost) = (thousands(payment.amount), thousands(self.amount()));
        match self.kind {
            LossKind::Moved(_) if payment.expected == Expected::Refused => {
                format!("{payer} was charged {lost} for a payment that was reported as refused.")
            }
            LossKind::Moved(moved @ 1..) => {
                let charged = if self.is_repeated() { "twice" } else { "wrongly" };
                let moved = thousands(moved);
                format!(
                    "{payer} was charged {charged}: the payment was {sent}, but {moved} left the account."
                )
            }
            LossKind::Moved(0) => {
                let was = self.evidence();
                format!(
                    "{payee} lost {lost}. {payer}’s payment of {sent} was {was}, but the chain went on without it."
                )
            }
            LossKind::NoCopy(index) => {
                let place = block(index);
                format!(
                    "{payee} lost {lost}. No server still has {payer}’s payment of {sent} in {place}."
                )
            }
        }
    }

    /// Says what the payment was known to be, before it was lost.
    pub(crate) fn evidence(&self) -> &'static str {
        if matches!(self.payment.expected, Expected::Paid(_)) {
            "reported as paid"
        } else {
            "committed"
        }
    }

    pub(crate) fn is_repeated(&self) -> bool {
        Some(self.kind) == self.payment.amount.checked_mul(2).map(LossKind::Moved)
    }
}

impl Losses {
    pub(crate) fn describe(&self) -> String {
        let (first, total) = (self.first.describe(), thousands(self.total));
        match self.count {
            1 => first,
            count => format!(
                "The loss is {total}, in {}. In the first, {first}",
                count_in_words(count, "payment")
            ),
        }
    }
}
