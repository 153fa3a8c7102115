//! The engine revision on which a student's work is graded.
//!
//! A solution's actions fit one exact run, and a lesson's run decides its right answers. So work
//! names the [`Revision`] that it was done on, and its lesson is played on that one again.
//!
//! Solutions from before that rule are tried on each revision that made such solutions, newest
//! first. The page shares only solutions that have won, so one that wins on any of them is solved.
//! Otherwise the first result counts.
//!
//! # Caveats
//!
//! A link can name an older revision, and so win by a bug of an earlier release. It cannot change a
//! cluster that says `revision=`.

use super::{PreparedLesson, Scenario, Statement, SubmissionError};
use raftbank_bank::base::Revision;
use raftbank_sim::sim::{ConfigError, RunError, WorldError};

/// The revision of release 0.2.0, the first that graded anything.
pub(super) const FIRST_GRADED: Revision = Revision(2);

/// The revision of release 0.4.0, the only one whose page wrote a [`HandIn`](super::HandIn).
pub(super) const OF_HAND_INS: Revision = Revision(4);

/// The last revision whose work did not name it.
pub(super) const LAST_UNNAMED: Revision = Revision(5);

impl Scenario {
    /// Returns the scenario for grading work of this revision, as that revision's release read it.
    /// A cluster that names its own revision keeps it. Fails if the revision is newer than this
    /// engine.
    pub fn for_work_of(&self, revision: Revision) -> Result<Self, SubmissionError> {
        // A lesson that needs a still older revision gets there by falling back, as it did then.
        let revision = check(revision)?.max(FIRST_GRADED);
        let mut scenario = self.clone();
        let mut pins = self.revision_pins();
        for (_, statement) in scenario.blocks.iter_mut().flat_map(|block| &mut block.statements) {
            if let Statement::Cluster(opening) = statement
                && pins.next() != Some(true)
            {
                let rules = &mut opening.config.rules;
                rules.revision = rules.revision.min(revision);
            }
        }
        Ok(scenario)
    }

    /// Tells for each `cluster` line whether it names its revision.
    pub(super) fn revision_pins(&self) -> impl Iterator<Item = bool> {
        let is_cluster = |line: &&str| line.split_whitespace().next() == Some("cluster");
        self.written_lines().filter(is_cluster).map(|line| line.contains("revision="))
    }
}

impl PreparedLesson {
    /// Returns the revision that work on this lesson names, which is the newest of its runs.
    pub fn revision(&self) -> Revision {
        let revisions = self.runs().iter().map(|playback| playback.run.config.rules.revision);
        revisions.fold(Revision::OLDEST, Revision::max)
    }
}

/// Refuses a revision that is newer than this engine, with the error that a run of it gets.
pub(super) fn check(revision: Revision) -> Result<Revision, SubmissionError> {
    revision.check().map_err(|newer| {
        let error = ConfigError { field: "revision", why: newer.to_string() };
        SubmissionError::Run(RunError::World(WorldError::Config(vec![error])))
    })
}
