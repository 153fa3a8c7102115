//! The marks inside a Ledger block that show whether its payments are paid, pending or refused.

use crate::model::standing::logs::Logs;
use crate::model::workspace::requests::refused;
use raftbank_bank::bank::refusals;
use raftbank_bank::base::{Index, ServerId};
use raftbank_text::count;

/// Distance in pixels between the centres of two marks.
const STEP: u64 = 10;

/// The payments of one block.
pub(super) struct Payments {
    all: usize,
    /// The reason for each refusal. Empty until the block is committed, since its outcomes are not
    /// final before then.
    refusals: Vec<&'static str>,
    is_committed: bool,
}

impl Payments {
    /// Reads the outcomes of a server's block from `logs`, if there are any.
    pub(super) fn of(
        logs: Option<&Logs>,
        (server, index): (ServerId, Index),
        all: usize,
        is_committed: bool,
    ) -> Self {
        let has_outcomes = is_committed && all > 0;
        let read = |logs: &Logs| logs.block_of(server, index);
        let block = if has_outcomes { logs.and_then(read) } else { None };
        let outcomes = block.iter().flat_map(|block| &block.body().outcomes);
        let refusals = outcomes.filter_map(|outcome| refusals::of_outcome(*outcome)).collect();
        Self { all, refusals, is_committed }
    }

    /// Describes the payments, such as `3 payments, 1 refused: insufficient funds`.
    pub(super) fn name(&self) -> String {
        let all = count(self.all, "payment");
        match self.refusals.first() {
            Some(reason) => format!("{all}, {} {}", self.refusals.len(), refused(reason)),
            None => all,
        }
    }

    /// Draws the marks from `x` on, in the space of `max` marks. A block with both outcomes gets
    /// one mark for each.
    pub(super) fn draw(&self, svg: &mut String, (x, y): (u64, u64), max: usize) {
        match self.refusals.len() {
            _ if self.all == 0 => {}
            _ if !self.is_committed => draw_marks(svg, PENDING, (x, y), self.all, max),
            0 => draw_payments(svg, x, y, self.all, max),
            refusals if refusals == self.all => draw_marks(svg, REFUSED, (x, y), self.all, max),
            _ => {
                draw_payments(svg, x - 1, y, 1, 1);
                draw_marks(svg, REFUSED, (x + STEP - 1, y), 1, 1);
            }
        }
    }
}

/// The CSS class of each kind of mark, and its SVG path relative to its centre.
const PAID: (&str, &str) = ("payment-mark", "m0-4 4 4-4 4-4-4z");
const PENDING: (&str, &str) = ("pending-mark", "m0-3.5 3.5 3.5-3.5 3.5-3.5-3.5z");
pub(super) const REFUSED: (&str, &str) =
    ("refused-mark", "m0-4a4 4 0 1 0 0 8a4 4 0 1 0 0-8m-2.8 6.8 5.6-5.6");

/// Draws a diamond per payment, or one diamond and the count if there are more than `max`.
pub(crate) fn draw_payments(svg: &mut String, x: u64, y: u64, count: usize, max: usize) {
    draw_marks(svg, PAID, (x, y), count, max);
}

fn draw_marks(
    svg: &mut String,
    (class, shape): (&str, &str),
    (x, y): (u64, u64),
    count: usize,
    max: usize,
) {
    let shown = if count > max { 1 } else { count as u64 };
    let marks: String = (0..shown).map(|at| format!("M{} {y}{shape}", x + at * STEP)).collect();
    *svg += &format!("<path class=\"{class}\" d=\"{marks}\"/>");
    if count > max {
        *svg += &format!("<text x=\"{}\" y=\"{}\">{count}</text>", x + 7, y + 4);
    }
}
