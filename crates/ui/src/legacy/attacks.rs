//! Reads the progress of *Next* from the note that release 0.5.0 or 0.6.0 wrote before a reload.
//!
//! The lists are frozen: they stay as they are when the sequence changes.

use crate::features::attacks::{Kind, Row, Sequence};
use serde::Deserialize;

/// The attacks of 0.5.0 in the order of their bits, each with the first words of its row.
const BITS: [(Kind, &str); 6] = [
    (Kind::Crash, "You crashed"),
    (Kind::Partition, "You cut off"),
    (Kind::PowerCut, "You cut the power"),
    (Kind::Forgery, "You forged"),
    (Kind::Lie, "You let"),
    (Kind::RuleOff, "You switched"),
];

/// The parts of 0.6.0, each with its stored name.
const NAMES: [(Kind, &str); 7] = [
    (Kind::Crash, "Crash"),
    (Kind::Partition, "Partition"),
    (Kind::PowerCut, "PowerCut"),
    (Kind::Forgery, "Forgery"),
    (Kind::Lie, "Lie"),
    (Kind::RuleOff, "RuleOff"),
    (Kind::RuleOn, "RuleOn"),
];

pub(crate) fn progress(note: &str) -> Option<Sequence> {
    let note: serde_json::Value = serde_json::from_str(note).ok()?;
    let mut sequence = Sequence::default();
    if let Some(tried) = note["score"]["tried"].as_u64() {
        let rows = Vec::<Row>::deserialize(&note["score"]["rows"]).ok()?;
        for (_, (kind, opening)) in
            BITS.iter().enumerate().filter(|(bit, _)| tried & (1 << bit) != 0)
        {
            let row = rows.iter().rfind(|row| row.description.starts_with(opening));
            sequence.restore(*kind, row.cloned(), false);
        }
    }
    for part in note["sequence"]["finished"].as_array().into_iter().flatten() {
        let (kind, _) = NAMES.iter().find(|(_, name)| part["kind"] == *name)?;
        sequence.restore(
            *kind,
            Row::deserialize(&part["row"]).ok(),
            part["was_in_sandbox"] == true,
        );
    }
    Some(sequence)
}
