//! Runs the log reader for the page, in a Web Worker.
//!
//! The page sends files and a [`Wording`], and its [`Receiver`] takes the reply. A long log thus never
//! blocks the page. `www/log-worker.js` drives a [`Job`], which `raftbank-tools` exports.
//!
//! The *page* is Raftbank's browser app, and the *log reader* is `raftbank_logs`, which checks and
//! diagnoses the logs of a Raft cluster.

mod reply;

pub use reply::{Receiver, Reply};

use raftbank_logs::{Examination, FileSet, Options, Pattern};
use serde::{Deserialize, Serialize};

/// User-defined keywords and patterns for a log's own wording.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Wording {
    /// Keywords, each with the line kind that it maps to.
    pub words: Vec<(String, String)>,
    /// Patterns in the syntax of `raftbank check --line`.
    pub patterns: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Failure {
    #[error("The pattern '{pattern}' cannot be used: {reason}")]
    Pattern { pattern: String, reason: String },
    #[error("{0}")]
    Unusable(String),
    #[error("The page and its log reader do not match. Load the page again.")]
    Protocol,
}

/// The reading and analysis of one set of files.
pub struct Job(Result<FileSet, Failure>);

impl Wording {
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("strings are valid JSON")
    }

    pub fn from_json(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }

    fn options(self) -> Result<Options, Failure> {
        let mut options = Options::default();
        options.words = self.words;
        for pattern in self.patterns {
            match pattern.parse::<Pattern>() {
                Ok(parsed) => options.patterns.push(parsed),
                Err(error) => return Err(Failure::Pattern { pattern, reason: error.to_string() }),
            }
        }
        Ok(options)
    }
}

impl Job {
    /// Starts a job from a [`Wording`] in JSON. If that is invalid, nothing is read and the reply
    /// holds the error.
    pub fn new(wording: &str) -> Self {
        let wording = Wording::from_json(wording).ok_or(Failure::Protocol);
        Self(wording.and_then(Wording::options).map(|options| FileSet::new(&options)))
    }

    pub fn begin_file(&mut self, name: &str) {
        if let Ok(files) = &mut self.0 {
            files.begin_file(name);
        }
    }

    /// Takes the next chunk. Returns false if the rest of the file is not needed.
    pub fn push(&mut self, piece: &[u8]) -> bool {
        self.0.as_mut().is_ok_and(|files| files.push(piece))
    }

    /// Ends the input, and parses a small part of it. Returns the fraction that is parsed, or `None`
    /// once all is.
    pub fn advance(&mut self) -> Option<f64> {
        self.0.as_mut().ok()?.advance()
    }

    /// Analyses the log and returns the parts of the reply. A log without events is not a failure,
    /// because the user can still write patterns for its unread lines.
    pub fn finish(self) -> impl Iterator<Item = Vec<u8>> {
        let log = self
            .0
            .and_then(|files| files.finish().map_err(|why| Failure::Unusable(why.to_string())));
        reply::parts(log.map(|log| Box::new(Reply::new(Examination::new(log).analyze()))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_logs::{Analysis, Outcome};
    use std::assert_matches;

    fn run(wording: &Wording, files: &[&str]) -> Result<Analysis, Failure> {
        let mut job = Job::new(&wording.to_json());
        for (number, text) in files.iter().enumerate() {
            job.begin_file(&format!("{number}.log"));
            job.push(text.as_bytes());
        }
        let mut receiver = Receiver::default();
        Ok(job.finish().find_map(|part| receiver.receive(&part)).unwrap()?.analysis)
    }

    #[test]
    fn an_analysis_round_trips_through_the_reply() {
        let words = vec![("Elected".to_owned(), "LEAD".to_owned())];
        let wording = Wording { words, ..Wording::default() };
        let analysis = run(&wording, &["1 Elected S1 term=1\n", "2 LEAD S2 term=1\n"]).unwrap();
        assert_eq!(analysis.outcome, Outcome::Broken);
        let (file, line) = analysis.report.log.locate(2).unwrap();
        assert_eq!((&*file.name, line), ("1.log", 1));
    }

    #[test]
    fn each_failure_has_its_own_variant() {
        let wording = Wording { patterns: vec!["no kind".to_owned()], ..Wording::default() };
        let failure = run(&wording, &["1 LEAD S1 term=1\n"]).unwrap_err();
        assert_matches!(failure, Failure::Pattern { pattern, .. } if pattern == "no kind");
        assert_matches!(run(&Wording::default(), &[" \n"]), Err(Failure::Unusable(_)));
        assert_eq!(run(&Wording::default(), &["hello\n"]).unwrap().outcome, Outcome::CannotTell);
    }
}
