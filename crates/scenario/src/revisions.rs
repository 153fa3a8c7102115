//! The engine revision on which a text is played, and on which a student's work is graded.
//!
//! Text is played on the revision that it names, or else on today's. Only what an earlier release
//! stored without a revision looks for its engine: see [`TextOrigin`].
//!
//! A solution's actions fit one exact run, and a lesson's run decides its right answers. So work
//! names the [`Revision`] that it was done on, and its lesson is played on that one again.
//!
//! Solutions from before that rule are tried on each revision that made such solutions, newest
//! first. The page shares only solutions that have won, so one that wins on any of them is solved.
//! Otherwise the first result counts.
//!
//! The revision only replays the moves. Today's rules judge them: what `forbid` covers, and what
//! the goal's condition means, are the same on every revision.
//!
//! Nothing tells an honest old solution from a new one that names an old revision. So `recheck`
//! refuses a win that needs an old bug, unless the challenge is known to have been set on that revision.

use super::{PreparedLesson, Scenario, Statement, SubmissionError};
use raftbank_bank::base::Revision;
use raftbank_sim::sim::{ConfigError, RunError, WorldError};

/// The revision of release 0.2.0, the first that graded anything.
pub(super) const FIRST_GRADED: Revision = Revision(2);

/// The revision of release 0.4.0, the only one whose page wrote a [`HandIn`](super::HandIn).
pub(super) const OF_HAND_INS: Revision = Revision(4);

/// The last revision whose work did not name it.
pub(super) const LAST_UNNAMED: Revision = Revision(5);

/// The place that a scenario's text comes from. It decides the revision of each `cluster` that names none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextOrigin {
    /// A file, the editor or the course. It is played on today's revision, and an older one can only
    /// add advice to its error.
    Written,
    /// A link or a tab that names this revision.
    Shared(Revision),
    /// A link or a tab from before they named one. It is played on the newest revision on which it
    /// passes, as it was then.
    SharedUnnamed,
    /// A student's work of this revision.
    Work(Revision),
}

/// The meaning of a pass on an older revision, after a failure on the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum OlderPass {
    IsAdvice,
    Counts,
}

/// The value of a link's `revision=` that is no number.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("its 'revision=' is not a number. Copy the link again, whole, from where it was made")]
pub struct NoRevision;

impl TextOrigin {
    /// Returns the origin of the text in a link, from the value of its `revision=`.
    pub fn of_link(revision: Option<&str>) -> Result<Self, NoRevision> {
        let Some(revision) = revision else { return Ok(Self::SharedUnnamed) };
        revision.parse().map(|number| Self::Shared(Revision(number))).map_err(|_| NoRevision)
    }

    /// Returns the scenario on the revision that is tried first.
    pub(super) fn date(self, scenario: &Scenario) -> Result<Scenario, SubmissionError> {
        let scenario = match self {
            Self::Written | Self::SharedUnnamed => scenario.clone(),
            Self::Shared(revision) => scenario.on_revision(check(revision)?, |_| true),
            Self::Work(revision) => scenario.for_work_of(revision)?,
        };
        if self.older_pass() == Some(OlderPass::Counts) {
            return Ok(scenario.on_revision(Revision::UNSTATED, is_early_export));
        }
        Ok(scenario)
    }

    pub(super) fn older_pass(self) -> Option<OlderPass> {
        match self {
            Self::Written => Some(OlderPass::IsAdvice),
            Self::SharedUnnamed => Some(OlderPass::Counts),
            Self::Work(revision) if revision <= LAST_UNNAMED => Some(OlderPass::Counts),
            Self::Shared(_) | Self::Work(_) => None,
        }
    }
}

impl Scenario {
    /// Returns the scenario for grading work of this revision, as that revision's release read it.
    /// A cluster that names its own revision keeps it. Fails if the revision is newer than this
    /// engine.
    pub fn for_work_of(&self, revision: Revision) -> Result<Self, SubmissionError> {
        // A lesson that needs a still older revision looks for it, as it did then.
        Ok(self.on_revision(check(revision)?.max(FIRST_GRADED), |_| true))
    }

    /// Sets back each `cluster` that names no revision, and whose line is chosen.
    fn on_revision(&self, revision: Revision, is_chosen: impl Fn(&str) -> bool) -> Self {
        let mut scenario = self.clone();
        let mut lines = self.cluster_lines();
        for (_, statement) in scenario.blocks.iter_mut().flat_map(|block| &mut block.statements) {
            if let Statement::Cluster(opening) = statement
                && lines.next().is_none_or(|line| !line.contains("revision=") && is_chosen(line))
            {
                let rules = &mut opening.config.rules;
                rules.revision = rules.revision.min(revision);
            }
        }
        scenario
    }

    /// Tells for each `cluster` line whether it names its revision.
    pub(super) fn revision_pins(&self) -> impl Iterator<Item = bool> {
        self.cluster_lines().map(|line| line.contains("revision="))
    }

    fn cluster_lines(&self) -> impl Iterator<Item = &str> {
        let is_cluster = |line: &&str| line.split_whitespace().next() == Some("cluster");
        self.written_lines().filter(is_cluster)
    }
}

impl PreparedLesson {
    /// Returns the revision that work on this lesson names, which is the newest of its runs.
    pub fn revision(&self) -> Revision {
        let revisions = self.runs().iter().map(|playback| playback.run.config.rules.revision);
        revisions.fold(Revision::OLDEST, Revision::max)
    }
}

/// Whether a `cluster` line has every setting that releases 0.1.1 and 0.2.0 exported, without a revision.
fn is_early_export(line: &str) -> bool {
    let mut settings =
        "servers spares clients seed balance difficulty attempts block mempool compact \
                        election heartbeat timeout sync"
            .split(' ');
    settings.all(|setting| line.contains(&format!(" {setting}=")))
}

/// Refuses a revision that is newer than this engine, with the error that a run of it gets.
pub(super) fn check(revision: Revision) -> Result<Revision, SubmissionError> {
    revision.check().map_err(|newer| {
        let error = ConfigError { field: "revision", why: newer.to_string() };
        SubmissionError::Run(RunError::World(WorldError::Config(vec![error])))
    })
}
