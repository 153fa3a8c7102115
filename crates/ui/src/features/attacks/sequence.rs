//! The part that *Next* offers, and the results so far.

use super::definition::Role;
use super::result::has_payments;
use super::{Kind, Outcome, Row, SEQUENCE};
use crate::model::queries::actions::pay;
use raftbank_bank::bank::Operation;
use raftbank_sim::sim::Simulation;
use serde::{Deserialize, Serialize};

/// The parts that are finished. An attack that the visitor has made by hand counts too.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Sequence {
    finished: Vec<Finished>,
    /// Whether a plan has waited in vain for the visitor's bank.
    #[serde(skip)]
    pub has_stalled: bool,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Finished {
    kind: Kind,
    /// `None` if release 0.5.0 has made the attack, and has not kept its result.
    pub row: Option<Row>,
    pub was_in_sandbox: bool,
    /// The turn at which the visitor left their own run for the sandbox. After a reload, the row is
    /// among the earlier attacks.
    #[serde(skip)]
    left_at: Option<u64>,
}

impl Sequence {
    /// Adds a part that was finished before the page was loaded.
    pub(crate) fn restore(&mut self, kind: Kind, row: Option<Row>, was_in_sandbox: bool) {
        self.finished.push(Finished { kind, row, was_in_sandbox, left_at: None });
    }

    /// Returns the part to offer, given the visitor's `own` bank. `None` means the ending.
    pub(crate) fn next(&self, own: &Simulation) -> Option<Kind> {
        let mut requests = own.world().clients().flat_map(|client| client.requests());
        let needs_payment = self.finished.is_empty()
            && !self.has_stalled
            && pay(own.world()).is_some()
            && requests.all(|state| state.request.operation == Operation::Balance)
            && !has_payments(own);
        if needs_payment { Some(Kind::Payment) } else { self.next_attack() }
    }

    fn next_attack(&self) -> Option<Kind> {
        let mut attacks =
            SEQUENCE.iter().copied().filter(|kind| kind.definition().role != Role::Opening);
        attacks.find(|kind| self.get(*kind).is_none())
    }

    pub(super) fn get(&self, kind: Kind) -> Option<&Finished> {
        self.finished.iter().find(|finished| finished.kind == kind)
    }

    /// Records a result, and returns whether it is news. One from a sandbox comes with the turn at
    /// which the visitor's own run was left.
    pub(crate) fn record(&mut self, kind: Kind, row: Row, left_at: Option<u64>) -> bool {
        let row = Some(Row { id: None, completes: None, ..row });
        let new = Finished { kind, row, was_in_sandbox: left_at.is_some(), left_at };
        match self.finished.iter_mut().find(|old| old.kind == kind) {
            // A sandbox's result is kept nowhere else, so an attack by hand does not replace it.
            Some(old) if *old == new || old.was_in_sandbox != new.was_in_sandbox => return false,
            Some(old) => *old = new,
            None => self.finished.push(new),
        }
        true
    }

    /// Takes a reload for the power cut, if that is on offer. An earlier one may be an accident.
    pub(super) fn record_reload(&mut self, row: Row) {
        if self.next_attack() == Some(Kind::PowerCut) {
            self.record(Kind::PowerCut, row, None);
        }
    }

    /// Returns the rows that sandboxes add to the list of the visitor's own run, each with its turn
    /// there. Money that a sandbox has lost is not that bank's.
    pub(super) fn survived_elsewhere(&self) -> Vec<(u64, Row)> {
        let attacks = self.finished.iter().filter(|finished| finished.kind.is_counted());
        let listed = attacks.filter_map(|finished| {
            let turn = finished.left_at?;
            let mut row = finished.row.clone().filter(|row| row.outcome == Outcome::Survived)?;
            row.result += " That was in another, unsaved bank.";
            Some((turn, row))
        });
        listed.collect()
    }
}
