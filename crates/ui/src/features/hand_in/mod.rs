//! Homework, on the student's side: one link that holds every first answer and solved challenge.
//!
//! Each student has a [`workbook`] of their own in the [`store`], and an answer joins its lesson's
//! record there as soon as it is given. The link holds those records, and no grade: whoever grades
//! it plays the lessons, and replays the solutions.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod marking;
pub(crate) mod restoring;
pub(crate) mod store;
pub(crate) mod whose;
pub(crate) mod workbook;

use crate::model::command::Command;
use crate::model::hand_in::HandInForm;
use crate::text::typeset::typeset;
use raftbank_scenario::library::{Entry, LOSE_MONEY};
use raftbank_scenario::{HandIn, Homework};
use raftbank_sim::sim::run::link::SHORT;
use raftbank_text::{count, thousands};
use workbook::Record;

/// The reason why most wins of [`LOSE_MONEY`] are not in the link: only its last round has a goal
/// that a grader can check.
pub(crate) const LAST_ROUND_ONLY: &str = "Only its last round can be graded: choose the last rule \
    under “Switch off a rule”, and lose a payment within 10\u{a0}s on the bank’s clock.";

impl HandInForm {
    pub(crate) fn close(&self) -> Command {
        if self.is_from_learn { Command::Learn } else { Command::Show(None) }
    }

    pub(crate) fn show_owner(&mut self, owner: String) {
        self.is_naming = owner.is_empty();
        self.name.clone_from(&owner);
        self.owner = owner;
    }

    /// Whether the typed name is not the one on the workbook. There is no link meanwhile.
    pub(crate) fn has_other_name(&self) -> bool {
        HandIn::comparable_name(&self.name) != HandIn::comparable_name(&self.owner)
    }

    pub(crate) fn deletion_question(&self) -> String {
        let of_owner = match self.owner.as_str() {
            "" => String::new(),
            owner => format!(" of “{owner}”"),
        };
        format!(
            "Delete the name, the answers, the solutions and the progress{of_owner} from this \
             browser? What was not handed in is lost. Other students’ work stays."
        )
    }

    /// Lists the lessons, and returns the JSON for their link if it can be made. `missing` are the
    /// challenges that are marked as done, but have no solution.
    pub(crate) fn fill(&mut self, records: &[Record], missing: &[&Entry]) -> Option<String> {
        self.warnings = missing.iter().map(|entry| why_missing(entry)).collect();
        self.rows = records.iter().map(|record| (typeset(&record.title), status(record))).collect();

        let lessons: Vec<_> = records.iter().map(|record| record.work.clone()).collect();
        let holds = contents(records);
        self.summary = if lessons.is_empty() {
            "There is nothing to hand in yet. Answer a question or solve a challenge, outside \
             presentation mode."
                .to_owned()
        } else {
            format!("It holds {holds}. Your first answer to each question counts.")
        };
        let is_complete = self.has_name() && !self.has_other_name() && !lessons.is_empty();
        is_complete.then(|| Homework::new(&self.name, lessons).to_json())
    }

    pub(crate) fn has_name(&self) -> bool {
        !self.name.trim().is_empty()
    }

    /// Warns of a link that some apps would cut.
    pub(crate) fn length_warning(&self) -> Option<String> {
        let characters = self.link.as_ref().map(String::len).filter(|length| *length > SHORT)?;
        let characters = thousands(characters as u64);
        Some(format!("{characters} characters. Some apps cut such a link; a file is safer."))
    }
}

/// Counts the lessons and the solved challenges, in words.
fn contents(records: &[Record]) -> String {
    let solved = records.iter().filter(|record| record.work.solution.is_some()).count();
    match (records.len() - solved, solved) {
        (read, 0) => count(read, "lesson"),
        (0, solved) => count(solved, "challenge"),
        (read, solved) => [count(read, "lesson"), count(solved, "challenge")].join(" and "),
    }
}

fn why_missing(challenge: &Entry) -> String {
    let why = match challenge.name {
        LOSE_MONEY => LAST_ROUND_ONLY,
        _ => "Your moves were not stored, so solve it again to include it.",
    };
    format!("“{}” is not in the link. {why}", typeset(challenge.title))
}

/// Says how many questions were answered, and whether the challenge was solved. It gives no marks.
fn status(record: &Record) -> String {
    let chosen = &record.work.answers;
    let answered = chosen.iter().flatten().count();
    let skipped = record.work.first_answers().iter().flatten().count() - answered;
    let mut parts = Vec::new();
    parts.extend((!chosen.is_empty()).then(|| format!("{answered} of {} answered", chosen.len())));
    parts.extend((skipped > 0).then(|| format!("{skipped} skipped")));
    match record.work.solution {
        Some(_) => parts.push("solved".to_owned()),
        None if record.has_challenge => parts.push("not solved".to_owned()),
        None => {}
    }
    if parts.is_empty() { "finished".to_owned() } else { parts.join(", ") }
}
