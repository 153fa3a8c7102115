//! The description of a bank that the list shows. It is stored beside the bank, so that listing
//! opens none of them.

use crate::model::command::BankId;
use crate::model::queries::rules::missing;
use crate::model::standing::BankChain;
use crate::model::standing::repair::is_ruined;
use raftbank_bank::bank::Outcome;
use raftbank_bank::base::Index;
use raftbank_sim::sim::Simulation;
use raftbank_text::{plural, thousands};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The maximum length of a bank's name, in characters.
pub(crate) const NAME_MAX: usize = 60;

/// A bank's name and a summary of its committed chain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Entry {
    pub id: BankId,
    pub name: String,
    /// The number of times that the bank was archived, that is, stored among the banks that are not
    /// open. A bank may overwrite its archived copy only if the copy has no higher number, because
    /// the copy is then an earlier state of this bank.
    pub version: u64,
    /// Whether somebody has done something in the bank. Otherwise it is dropped when it is left.
    pub is_used: bool,
    /// The time at which the bank was added, in Unix milliseconds, or 0 if that is unknown.
    pub created_ms: u64,
    /// The time at which the bank was left, likewise. The open bank has none.
    pub used_ms: u64,
    pub servers: u8,
    /// The number of Raft's and the bank's rules that are switched off.
    pub rules_off: usize,
    /// Whether those are exactly the extensions that the Raft paper lacks.
    pub is_as_in_paper: bool,
    /// The committed balances. A bank that cannot be read has none.
    pub balances: Vec<(String, u64)>,
    pub payments: PaymentCount,
    /// Whether every disk is damaged. The balances are then the last that were known.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_ruined: bool,
    /// The bank of which this is a copy from before a forgery or a lie, until the copy is opened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copy_of: Option<BankId>,
}

/// The number of committed payments that moved money.
///
/// A snapshot does not say how many payments it replaces, so they are counted as they are committed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct PaymentCount {
    pub count: u64,
    /// The index of the last block that was counted.
    pub up_to: u64,
    /// Whether some blocks were compacted before they could be counted.
    pub has_gap: bool,
}

/// A name that a bank cannot have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("write a name of 1 to {NAME_MAX} characters, on one line")]
pub(crate) struct NameError;

/// Returns a name without the spaces around it, if a bank can have it.
pub(crate) fn checked_name(typed: &str) -> Result<&str, NameError> {
    let name = typed.trim();
    let fits = (1..=NAME_MAX).contains(&name.chars().count());
    if fits && !name.chars().any(char::is_control) { Ok(name) } else { Err(NameError) }
}

impl Entry {
    /// Catches up with the blocks that a bank has committed. Returns whether anything has changed.
    pub(crate) fn update(&mut self, simulation: &Simulation) -> bool {
        let chain = BankChain::of(simulation);
        let height = chain.height().0;
        // Servers that have just restarted may know fewer commits than the entry does. But in a
        // broken bank, another chain of any length may have replaced the one that was summarised.
        let is_sound = simulation.checkers().is_clean();
        let was_ruined = std::mem::replace(&mut self.is_ruined, is_ruined(simulation.world()));
        let has_other_state = was_ruined != self.is_ruined;
        if is_sound && height <= self.payments.up_to && !self.balances.is_empty() {
            return has_other_state;
        }
        let before = self.clone();
        let config = simulation.world().config();
        self.servers = config.servers;
        self.rules_off = missing(config.rules).count();
        self.is_as_in_paper = config.rules.are_as_in_paper();
        self.balances =
            chain.balances().iter().map(|(account, held)| (account.to_string(), *held)).collect();

        // Only the blocks since the last update are counted. A snapshot may have replaced some.
        let payments = &mut self.payments;
        // The blocks that were counted may not be those of the chain that a broken bank goes on with.
        if chain.diverged().is_some() && chain.base() == Index::ZERO {
            *payments = PaymentCount::default();
        }
        let uncounted = payments.up_to.saturating_add(1);
        let base = chain.base().0;
        payments.has_gap |= uncounted < base;
        let indexes = uncounted.max(base)..=height;
        let blocks = indexes.filter_map(|index| chain.block(Index(index)));
        let outcomes = blocks.flat_map(|block| &block.body().outcomes);
        let applied = outcomes.filter(|outcome| **outcome == Outcome::Applied).count();
        payments.count = payments.count.saturating_add(applied as u64);
        payments.up_to = payments.up_to.max(height);
        self.is_used |= payments.count > 0;
        has_other_state || *self != before
    }
}

impl fmt::Display for PaymentCount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let noun = plural(self.count.min(2) as usize, "payment", "payments");
        match (self.count, self.has_gap) {
            (0, false) => f.write_str("no payments"),
            (0, true) => f.write_str("an unknown number of payments"),
            (count, false) => write!(f, "{} {noun}", thousands(count)),
            (count, true) => write!(f, "at least {} {noun}", thousands(count)),
        }
    }
}
