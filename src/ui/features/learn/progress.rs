//! How far somebody is in the course, as the browser keeps it.

use crate::scenario::library::{self, Entry};

/// The lessons that were begun, the latest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress(Vec<Begun>);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Begun {
    pub lesson: &'static Entry,
    /// The step at which it was left, from 0 on, and how many there are.
    pub step: usize,
    pub steps: usize,
    pub is_done: bool,
}

impl Progress {
    /// Takes note of a step that is read. True if that is news.
    pub fn note(
        &mut self,
        lesson: &'static Entry,
        step: usize,
        steps: usize,
        is_end: bool,
    ) -> bool {
        let is_done = is_end || self.is_done(lesson);
        // Who reads it again begins at its beginning.
        let step = if is_end { 0 } else { step };
        let begun = Begun { lesson, step, steps, is_done };
        if self.latest() == Some(begun) {
            return false;
        }
        self.0.retain(|begun| begun.lesson.name != lesson.name);
        self.0.insert(0, begun);
        true
    }

    pub fn of(&self, lesson: &Entry) -> Option<Begun> {
        self.0.iter().copied().find(|begun| begun.lesson.name == lesson.name)
    }

    pub fn is_done(&self, lesson: &Entry) -> bool {
        self.of(lesson).is_some_and(|begun| begun.is_done)
    }

    pub fn latest(&self) -> Option<Begun> {
        self.0.first().copied()
    }

    /// A line for each lesson: `terms 2 5 done`.
    pub fn to_text(&self) -> String {
        let line = |Begun { lesson, step, steps, is_done }: &Begun| {
            let done = if *is_done { " done" } else { "" };
            format!("{} {step} {steps}{done}\n", lesson.name)
        };
        self.0.iter().map(line).collect()
    }

    /// Reads the same. Lessons that are no longer there are left out.
    pub fn parse(text: &str) -> Self {
        let read = |line: &str| {
            let mut words = line.split(' ');
            let lesson = library::find(words.next()?)?;
            let (step, steps) = (words.next()?.parse().ok()?, words.next()?.parse().ok()?);
            Some(Begun { lesson, step, steps, is_done: words.next() == Some("done") })
        };
        Self(text.lines().filter_map(read).collect())
    }
}
