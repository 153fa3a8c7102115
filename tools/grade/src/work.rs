//! Unpacks a link into a student's name and work. Nothing is played yet.
//!
//! `#homework=` holds any number of lessons. `#lesson=` and `#run=` hold one, with its answers in
//! `work=` and its solution in `solution=`.

use crate::{Entry, GradeError, code};
use raftbank_bank::base::{Revision, quote};
use raftbank_scenario::{
    FirstAnswer, HandIn, HomeworkParts, LessonSource, LessonWork, MalformedWork, Submission,
    library,
};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The longest text of a lesson, in bytes. The page puts far less into a link.
const LESSON_BYTES_MAX: usize = 512 << 10;

/// The values in a link that matter for grading. All but `lesson` are codes.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Link {
    pub homework: Option<String>,
    pub lesson: Option<String>,
    pub run: Option<String>,
    pub work: Option<String>,
    pub solution: Option<String>,
}

/// The contents of a link.
pub(crate) struct Contents {
    pub name: String,
    pub works: Vec<Result<Work, Rejected>>,
    /// The size of the unpacked codes.
    pub bytes: usize,
}

/// A student's work on one lesson.
pub(crate) struct Work {
    pub lesson: Lesson,
    /// The engine revision of the answers, or else the newest that the solution may have.
    pub revision: Revision,
    /// The fingerprint of the questions, and the answers. A shared solution has neither.
    pub answers: Option<(String, Vec<Option<FirstAnswer>>)>,
    pub solution: Option<Submission>,
}

/// A lesson as a link gives it.
pub(crate) enum Lesson {
    Course(&'static Entry),
    Text(Rc<str>),
}

/// Work that counts for nothing, whatever playing its lesson would show.
pub(crate) struct Rejected {
    /// The lesson, if it is one of the course.
    pub entry: Option<&'static Entry>,
    pub why: GradeError,
}

impl Link {
    /// Whether it has a code that may hold a student's work.
    pub(crate) fn has_work(&self) -> bool {
        self.homework.is_some() || self.work.is_some() || self.solution.is_some()
    }

    pub(crate) fn has_lesson(&self) -> bool {
        self.homework.is_some() || self.lesson.is_some() || self.run.is_some()
    }

    /// Whether this link is the other one, or what is left of that after a cut.
    pub(crate) fn is_start_of(&self, other: &Self) -> bool {
        other.joined().starts_with(&self.joined())
    }

    pub(crate) fn is_start_of_any(&self, others: &BTreeSet<Self>) -> bool {
        others.range(self..).next().is_some_and(|next| self.is_start_of(next))
    }

    fn joined(&self) -> String {
        let values = [&self.homework, &self.lesson, &self.run, &self.work, &self.solution];
        values.into_iter().flatten().map(String::as_str).collect()
    }

    pub(crate) fn open(&self) -> Result<Contents, GradeError> {
        match &self.homework {
            Some(code) => open_homework(code),
            None => self.open_one_lesson(),
        }
    }

    fn open_one_lesson(&self) -> Result<Contents, GradeError> {
        let mut bytes = 0;
        let mut read = |code: &str| code::read(code).inspect(|text| bytes += text.len());
        let source = match (&self.run, &self.lesson) {
            (Some(code), _) => LessonSource::Text(read(code)?),
            (None, Some(name)) => LessonSource::Course(name.clone()),
            (None, None) => return Err(GradeError::NoLesson),
        };
        if !self.has_work() {
            return Err(GradeError::NoWork);
        }
        let lesson = Lesson::of(source)?;
        let hand_in = self.work.as_deref().map(&mut read).transpose()?;
        let hand_in = hand_in.map(|json| HandIn::from_json(&json)).transpose()?;
        let solution = self.solution.as_deref().map(&mut read).transpose()?;
        let solution = solution.map(|json| Submission::from_json(&json)).transpose()?;
        let name = hand_in.as_ref().map_or("", HandIn::name).to_owned();
        let revision = hand_in.as_ref().map(HandIn::revision);
        let revision =
            revision.or_else(|| solution.as_ref()?.revisions().next()).unwrap_or_default();
        let answers = hand_in.map(HandIn::into_answers).map(|(questions, chosen)| {
            (questions, chosen.into_iter().map(FirstAnswer::undated).map(Some).collect())
        });
        let work = Work { lesson, revision, answers, solution };
        Ok(Contents { name, works: vec![Ok(work)], bytes })
    }
}

fn open_homework(code: &str) -> Result<Contents, GradeError> {
    let json = code::read(code)?;
    let HomeworkParts { name, lessons } = HomeworkParts::from_json(&json)?;
    let works = lessons.into_iter().map(|work| match work {
        Ok(work) => {
            let revision = work.revision();
            let answers = work.first_answers();
            let LessonWork { lesson, questions, solution, .. } = work;
            let lesson = Lesson::of(lesson).map_err(|why| Rejected { entry: None, why })?;
            Ok(Work { lesson, revision, answers: Some((questions, answers)), solution })
        }
        Err(MalformedWork { lesson: Some(LessonSource::Course(name)), error }) => {
            Err(Rejected { entry: library::find(&name), why: error.into() })
        }
        Err(MalformedWork { error, .. }) => Err(Rejected { entry: None, why: error.into() }),
    });
    Ok(Contents { name, works: works.collect(), bytes: json.len() })
}

impl Lesson {
    fn of(source: LessonSource) -> Result<Self, GradeError> {
        match source {
            LessonSource::Course(name) => {
                let unknown = || GradeError::UnknownLesson(quote(&name));
                library::find(&name).map(Self::Course).ok_or_else(unknown)
            }
            LessonSource::Text(text) if text.len() > LESSON_BYTES_MAX => {
                Err(GradeError::LongLesson)
            }
            LessonSource::Text(text) => Ok(Self::Text(text.into())),
        }
    }
}
