//! Reports on the link of a solved challenge, for the commands that play its run.

use raftbank::scenario::Submission;
use raftbank::sim::Run;
use raftbank::sim::run::link;
use raftbank_grade::Review;
use raftbank_text::time;
use std::error::Error;

pub(crate) struct Graded {
    /// The run up to where the solution was decided.
    pub run: Run,
    /// Output lines: the challenge, the actions and the verdict.
    pub report: Vec<String>,
    pub passes: bool,
}

/// Grades the solution in a link's `code`. `text` is the challenge that the link names or holds.
pub(crate) fn grade(text: &str, code: &str) -> Result<Graded, Box<dyn Error>> {
    let submission = Submission::from_json(&link::read_text(code)?)?;
    let review = raftbank_grade::review(text, &submission)?;
    let verdict = review.summary();
    let Review { title, fingerprint, grade, .. } = review;
    let mut report = vec![match fingerprint {
        None => format!("challenge of the course: {title}"),
        Some(fingerprint) => format!("challenge with fingerprint {fingerprint}: {title}"),
    }];
    for stamped in submission.actions() {
        report.push(format!("  {}: {}", time::seconds(stamped.at.0, 3), stamped.action));
    }
    report.push(verdict);
    Ok(Graded { passes: grade.result.is_ok(), run: grade.playback.run, report })
}
