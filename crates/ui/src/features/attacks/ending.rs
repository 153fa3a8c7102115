//! The end of the sequence, which shows all its results together.

use super::definition::Role;
use super::{Finding, Outcome, Row, SEQUENCE, Sequence};
use crate::text::prose::{count_in_words, number};
use raftbank_text::capitalize;

const ORDINALS: [&str; 8] =
    ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth"];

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
        for &kind in SEQUENCE {
            let Role::Attack { caveat } = kind.definition().role else { continue };
            let Some(finished) = sequence.get(kind) else { continue };
            let Some(mut row) = finished.row.clone() else { continue };
            let sequel =
                SEQUENCE.iter().find(|other| other.definition().role == Role::Sequel(kind));
            let sequel = sequel
                .and_then(|sequel| Some(sequence.get(*sequel)?.row.as_ref()?.result.to_string()));
            let caveat = caveat.filter(|_| row.outcome() == Outcome::Survived).map(str::to_owned);
            let sentences =
                Vec::from_iter([row.result.to_string()].into_iter().chain(caveat).chain(sequel));
            row.result = Finding::Worded(row.outcome(), sentences.join(" "));
            rows.push(row);
            in_sandbox.push(finished.was_in_sandbox);
        }
        Self { headline: headline(&rows), rows, note: note(&in_sandbox, is_saved) }
    }
}

fn headline(rows: &[Row]) -> [String; 2] {
    let has_lost = |row: &Row| row.outcome() == Outcome::Lost;
    let lost = rows.iter().filter(|row| has_lost(row)).count();
    let losers = match lost {
        0 => "None".to_owned(),
        1 if let Some((_, ordinal)) = rows.iter().zip(ORDINALS).find(|(row, _)| has_lost(row)) => {
            format!("Only the {ordinal}")
        }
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
