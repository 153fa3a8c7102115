//! The lesson editor's logic: the starting template, the drafts, and locating errors in the text.

pub(crate) mod drafts;
pub(crate) mod reference;

use raftbank_scenario::{Scenario, ScenarioError};

/// The editor's initial text. Like the course's lessons, it uses Raft as in the paper.
pub(crate) const TEMPLATE: &str = "\
# A payment is made once, even if its leader crashes.
title \"A crash during a payment\"
cluster servers=3 leader=S1 Alice=10 Bob=0 off=pre-vote,check-quorum revision=9
step \"Alice pays, and the leader crashes.\"
predict \"Is Bob paid twice?\"
answer \"No\" if Bob 4 intended
answer \"Yes\" if Bob 8
Alice: transfer Bob 4
run 100ms
crash S1
run until all answered
check
";

/// An error in a lesson's text, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Problem {
    pub line: usize,
    pub message: String,
    /// The range to select, from the error's column to the end of its line, in UTF-16 code units as
    /// browsers count.
    pub range: (u32, u32),
}

impl Problem {
    /// Locates an error in `text`.
    pub(crate) fn new(text: &str, error: &ScenarioError) -> Self {
        let units = |part: &str| part.encode_utf16().count() as u32;
        let mut before = 0;
        for (number, line) in text.split('\n').enumerate() {
            if number + 1 == error.line {
                let column: String = line.chars().take(error.column.saturating_sub(1)).collect();
                before += units(&column);
                let rest = units(&line[column.len()..]);
                let range = (before, before + rest);
                return Self { line: error.line, message: error.to_string(), range };
            }
            before += units(line) + 1;
        }
        // An error past the last line is placed at the end of the text.
        let (end, line) = (units(text), text.split('\n').count());
        Self { line, message: error.to_string(), range: (end, end) }
    }

    /// Returns the first parse error, without playing the lesson.
    pub(crate) fn check_syntax(text: &str) -> Option<Self> {
        Scenario::parse(text).err().map(|error| Self::new(text, &error))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_template_plays() {
        let scenario = Scenario::parse(TEMPLATE).unwrap();
        let lesson = raftbank_scenario::prepare_lesson_exactly(&scenario).unwrap();
        assert_eq!(lesson.title(), "A crash during a payment");
        assert!(
            TEMPLATE.contains(&format!(" revision={}\n", raftbank_bank::base::Revision::CURRENT))
        );
        assert_eq!(Problem::check_syntax(TEMPLATE), None);
        assert!(scenario.opening().config.rules.are_as_in_paper());

        let wrong = TEMPLATE.replace(" intended", "").replace("Bob 8", "Bob 8 intended");
        let error = raftbank_scenario::prepare_lesson_exactly(&Scenario::parse(&wrong).unwrap());
        assert_eq!(Problem::new(&wrong, &error.unwrap_err()).line, 7);
    }

    #[test]
    fn error_ranges_are_in_utf16_code_units() {
        // The heart is two UTF-16 code units, but one column.
        let text = "# A 💛 claim.\ncluster servers=3\nstep \"💛\" now\nrun 2s";
        let problem = Problem::check_syntax(text).unwrap();
        assert_eq!(problem.line, 3);
        assert!(
            problem.message.starts_with("line 3, column 10: expected the end of the line"),
            "{problem:?}"
        );
        let units: Vec<u16> = text.encode_utf16().collect();
        let (from, to) = problem.range;
        let marked = String::from_utf16(&units[from as usize..to as usize]).unwrap();
        assert_eq!(marked, "now");
    }

    #[test]
    fn a_problem_beyond_the_last_line_is_at_its_end() {
        let problem = Problem::check_syntax("").unwrap();
        assert_eq!((problem.line, problem.range), (1, (0, 0)));
        let text = "# A claim.\ncluster servers=3\ngoal \"A.\" reach S1 leads within 1s";
        assert_eq!(Problem::check_syntax(text).unwrap().line, 3);
    }
}
