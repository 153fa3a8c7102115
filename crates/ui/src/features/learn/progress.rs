//! The user's progress through the course, and its text format in localStorage.

use crate::platform::work::{PROGRESS_KEY, WorkStore};
use raftbank_scenario::library::{self, Entry, TOUR};

/// The lessons that the user has started.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress {
    /// The lessons of the course, most recent first.
    lessons: Vec<LessonProgress>,
}

/// The user's progress in one lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LessonProgress {
    pub lesson: &'static Entry,
    /// The zero-based step at which the user left the lesson, out of `steps`.
    pub step: usize,
    pub steps: usize,
    pub is_done: bool,
}

impl Progress {
    pub(crate) fn load(store: &dyn WorkStore) -> Self {
        Self::parse(&store.get(PROGRESS_KEY).unwrap_or_default())
    }

    /// Records that the user has reached a step. Returns true if the progress changed.
    pub(crate) fn note(
        &mut self,
        lesson: &'static Entry,
        step: usize,
        steps: usize,
        is_end: bool,
    ) -> bool {
        let is_done = is_end || self.is_done(lesson);
        // A finished lesson reopens at its first step.
        let step = if is_end { 0 } else { step };
        let record = LessonProgress { lesson, step, steps, is_done };
        if self.latest() == Some(record) {
            return false;
        }
        self.lessons.retain(|record| record.lesson.name != lesson.name);
        self.lessons.insert(0, record);
        true
    }

    pub(crate) fn of(&self, lesson: &Entry) -> Option<LessonProgress> {
        self.lessons.iter().copied().find(|record| record.lesson.name == lesson.name)
    }

    pub(crate) fn is_done(&self, lesson: &Entry) -> bool {
        self.of(lesson).is_some_and(|record| record.is_done)
    }

    /// Whether the user has finished any lesson but the tour.
    pub(crate) fn has_finished_homework(&self) -> bool {
        self.lessons.iter().any(|record| record.is_done && record.lesson.name != TOUR)
    }

    pub(crate) fn latest(&self) -> Option<LessonProgress> {
        self.lessons.first().copied()
    }

    /// Serializes the progress as one line per lesson, such as `terms 2 5 done`.
    pub(crate) fn to_text(&self) -> String {
        let line = |LessonProgress { lesson, step, steps, is_done }: &LessonProgress| {
            let done = if *is_done { " done" } else { "" };
            format!("{} {step} {steps}{done}\n", lesson.name)
        };
        self.lessons.iter().map(line).collect()
    }

    /// Parses the output of [`Self::to_text`], skipping malformed lines and unknown lessons.
    pub(crate) fn parse(text: &str) -> Self {
        let read = |line: &str| {
            let mut words = line.split(' ');
            let lesson = library::find(words.next()?)?;
            let (step, steps) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
            Some(LessonProgress { lesson, step, steps, is_done: words.next() == Some("done") })
        };
        // After a merge in the store a lesson can have two lines, of which the first is the newer.
        let mut lessons: Vec<LessonProgress> = Vec::new();
        for record in text.lines().filter_map(read) {
            match lessons.iter_mut().find(|newer| newer.lesson.name == record.lesson.name) {
                Some(newer) => newer.is_done |= record.is_done,
                None => lessons.push(record),
            }
        }
        Self { lessons }
    }
}
