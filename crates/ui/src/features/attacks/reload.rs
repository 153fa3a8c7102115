//! A reload of the page, which counts as a power cut.
//!
//! The bank restarts from its disks as a new run, which has neither the old actions nor the clients'
//! answers. So a note carries the score across, with the balances that the bank must recover.

use super::Sequence;
use super::result::{recovered, standstill};
use super::score::{Outcome, Row, Score};
use crate::compat::stored;
use crate::features::sidebar::Headline;
use crate::text::prose::block;
use raftbank_bank::base::{Identity, Index};
use raftbank_sim::check::Balances;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Simulation, World};
use serde::{Deserialize, Serialize};

/// The id of the power cut's row: other rows have the turn of their attack (its position among the
/// run's steps and actions), which is never 0.
pub(crate) const ROW_ID: u64 = 0;

/// The visitor's attacks and the bank's balances, as they are stored across the reload.
#[derive(Serialize, Deserialize)]
pub(crate) struct Note {
    /// The identity of the bank, because the reload may open another one.
    bank: Option<Identity>,
    pub score: Score,
    pub before: Before,
    /// Releases up to 0.6.0 had other fields for this.
    pub progress: Option<Sequence>,
}

/// The last committed block before the power cut, and the balances after it.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Before {
    height: Index,
    balances: Vec<u64>,
}

impl Note {
    pub(crate) fn write(score: Score, sequence: Sequence, simulation: &Simulation) -> String {
        let committed = simulation.checkers().committed();
        let before = Before { height: committed.height(), balances: amounts(committed.balances()) };
        let bank = simulation.world().config().rules.identity;
        serde_json::to_string(&Self { bank, score, before, progress: Some(sequence) })
            .unwrap_or_default()
    }

    /// Returns `None` unless the text is a note about this bank.
    pub(crate) fn read(text: &str, world: &World) -> Option<Self> {
        let mut note: Self = serde_json::from_str(text).ok()?;
        note.progress = note.progress.or_else(|| stored::attacks::progress(text));
        (note.bank == world.config().rules.identity).then_some(note)
    }
}

impl Before {
    /// Builds the power cut's row, by comparing the restarted bank's balances with these.
    pub(crate) fn compare(&self, branches: &Branches) -> Row {
        let world = branches.shown().world();
        let committed = branches.shown().checkers().committed();

        // The commit index on the disks may be behind, so a shorter committed chain is no loss yet.
        // Once a leader has committed a block of its own term, everything that survived is
        // committed, and the comparison need not wait for the old height.
        let first_leader = branches.viewed().history().leader_spans().iter().next();
        let tip = committed.block(committed.height());
        let has_committed = first_leader.zip(tip).is_some_and(|(led, tip)| tip.term() >= led.term);
        let height = if has_committed { self.height.min(committed.height()) } else { self.height };

        // The balances at that height are unknown until the restarted bank has committed that far.
        let (outcome, result) = match committed.balances_at(height).map(amounts) {
            Some(balances) if balances == self.balances => {
                (Outcome::Survived, recovered(committed, height))
            }
            Some(_) => {
                let last = block(self.height);
                (Outcome::Lost, format!("The disks did not keep the balances of {last}."))
            }
            None => {
                let waiting = || "The servers have not confirmed their chain yet.".to_owned();
                (Outcome::Open, standstill(world, &Headline::of(world)).unwrap_or_else(waiting))
            }
        };
        let description = "You cut the power with a reload.".to_owned();
        Row { id: Some(ROW_ID), completes: None, is_lie: false, description, result, outcome }
    }
}

fn amounts(balances: &Balances) -> Vec<u64> {
    balances.iter().map(|(_, amount)| *amount).collect()
}
