//! The end of the sequence, which shows all its results together.

use super::{Kind, Outcome, Row, Sequence};
use crate::text::prose::{count_in_words, number};
use raftbank_text::capitalize;

/// The caveat beside a lie that has done no harm.
const ABOUT_LIES: &str = "Raft does not prevent lies: with crashes too, money can be lost.";

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Ending {
    pub headline: [String; 2],
    pub rows: Vec<Row>,
    /// A sentence on the attacks that took place in a sandbox.
    pub note: Option<String>,
}

impl Ending {
    pub(crate) fn of(sequence: &Sequence, is_saved: bool) -> Self {
        let mut rows = Vec::new();
        let mut in_sandbox = Vec::new();
        for kind in Kind::ATTACKS {
            let Some(finished) = sequence.get(kind) else { continue };
            let Some(mut row) = finished.row.clone() else { continue };
            let cure = sequence.get(Kind::RuleOn).and_then(|cure| cure.row.as_ref());
            let sequel = match kind {
                Kind::Lie if row.outcome == Outcome::Survived => Some(ABOUT_LIES),
                Kind::RuleOff => cure.map(|cure| cure.result.as_str()),
                _ => None,
            };
            row.result.extend(sequel.map(|sentence| format!(" {sentence}")));
            rows.push(row);
            in_sandbox.push(finished.was_in_sandbox);
        }
        Self { headline: headline(&rows), rows, note: note(&in_sandbox, is_saved) }
    }
}

fn headline(rows: &[Row]) -> [String; 2] {
    let has_lost = |row: &Row| row.outcome == Outcome::Lost;
    let lost = rows.iter().filter(|row| has_lost(row)).count();
    let losers = match lost {
        0 => "None".to_owned(),
        1 if rows.get(5).is_some_and(has_lost) => "Only the sixth".to_owned(),
        _ => capitalize(&count_in_words(lost, "other")),
    };
    let survived = count_in_words(rows.len() - lost, "attack");
    [format!("The bank survived {survived}."), format!("{losers} lost money.")]
}

fn note(in_sandbox: &[bool], is_saved: bool) -> Option<String> {
    let attacks = match in_sandbox.iter().filter(|was_there| **was_there).count() {
        0 => return None,
        all if all == in_sandbox.len() => "They".to_owned(),
        some if in_sandbox.is_sorted() => format!("The last {}", number(some)),
        some => format!("{} of them", capitalize(&number(some))),
    };
    Some(format!("{attacks} did not touch your {} bank.", if is_saved { "saved" } else { "own" }))
}
