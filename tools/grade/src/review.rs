//! Grades one solution and keeps its run, for the commands that go on to inspect that run.

use crate::lessons::Lessons;
use crate::work::Lesson;
use crate::{GradeError, row};
use raftbank_bank::base::Revision;
use raftbank_scenario::{Grade, Regrading, Scenario, Submission};

/// A replayed solution.
#[derive(Clone, Debug)]
pub struct Review {
    pub title: String,
    /// The digest of the challenge's text, unless it is a challenge of the course.
    pub fingerprint: Option<String>,
    pub grade: Grade,
}

impl Review {
    /// Describes the verdict in one line, as a row of a class does.
    pub fn summary(&self) -> String {
        let revision = self.grade.playback.run.config.rules.revision;
        match &self.grade.result {
            Ok(at) => row::solved(*at, (revision < Revision::CURRENT).then_some(revision)),
            Err(why) => format!("not solved: {why}"),
        }
    }
}

/// Plays the challenge in `text`, and replays a solution of it. Only the steps are limited.
pub fn review(text: &str, solution: &Submission) -> Result<Review, GradeError> {
    let mut lessons = Lessons::default();
    lessons.cost_max = u64::MAX;
    let lesson = Lesson::Text(text.into());
    let newest = solution.revisions().next().unwrap_or_default();
    let task = loop {
        let mut steps = u64::MAX;
        if let Ok(played) = lessons.play(&lesson, newest, &mut steps) {
            break played.result?;
        }
        while let Some(&entry) = lessons.wanted().first() {
            lessons.supply(entry, Ok(entry.text()));
        }
    };

    let scenario = Scenario::parse(task.entry.map_or(text, |entry| entry.text()))?;
    let mut grading = Regrading::new(scenario, solution.clone());
    let mut grade = loop {
        if let Some(grade) = grading.advance(u64::MAX)? {
            break grade;
        }
    };
    if let Some(objection) = task.objection() {
        grade.result = Err(objection);
    }
    let fingerprint = task.entry.is_none().then(|| task.fingerprint.clone());
    Ok(Review { title: task.title.clone(), fingerprint, grade })
}
