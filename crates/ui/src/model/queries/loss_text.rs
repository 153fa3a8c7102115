//! Words a [`Loss`], for the alarm, the attacks, the challenge, the tracker and the cards.

use crate::model::standing::{Loss, LossKind, Promise};
use crate::text::prose::{block, count_in_words};
use raftbank_text::thousands;

impl Loss {
    /// Says in a few words what became of the payment.
    pub(crate) fn status(&self) -> &'static str {
        match self.kind {
            _ if self.payment.promise == Promise::Refused => "refused, then paid",
            _ if self.is_repeated() => "paid twice",
            _ if self.is_overcharge() => "overpaid",
            LossKind::Moved(1..) => "underpaid",
            LossKind::Moved(0) | LossKind::NoCopy(_) => "paid, then lost",
        }
    }

    /// Says who lost how much, and how many `others` losses there are.
    pub(crate) fn describe(&self, others: usize) -> String {
        let payment = self.payment;
        let (payer, payee) = (payment.id.client, payment.to);
        let (sent, lost) = (thousands(payment.amount), thousands(self.amount()));
        let how = match self.kind {
            LossKind::Moved(_) if payment.promise == Promise::Refused => {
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
                let is_told = matches!(payment.promise, Promise::Paid(_));
                let was = if is_told { "reported as paid" } else { "committed" };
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
        };
        match others {
            0 => how,
            _ => format!("{how} It also hit {}.", count_in_words(others, "other payment")),
        }
    }

    fn is_repeated(&self) -> bool {
        Some(self.kind) == self.payment.amount.checked_mul(2).map(LossKind::Moved)
    }
}
