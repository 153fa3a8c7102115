//! Grades the lessons of one link, in slices.

use crate::lessons::{Lessons, Pending};
use crate::row::{LessonOrigin, one_line};
use crate::task::Task;
use crate::work::{Contents, Lesson, Rejected, Work};
use crate::{Entry, GradeError, GradedLesson, Verdict};
use raftbank_bank::base::{Hash, Revision};
use raftbank_scenario::FirstAnswer;
use std::collections::VecDeque;
use std::fmt::Display;
use std::sync::Arc;

/// The number of jobs at their limit after which a link gets no further one. So a single costly
/// lesson spoils no other.
const COSTLY_JOBS_MAX: u64 = 2;

/// A link that is being graded.
pub(crate) struct Marking {
    /// The work that is left, each with the digest of its solution.
    remaining: VecDeque<(Work, Hash)>,
    graded: Vec<GradedLesson>,
    /// The cost of the graded lessons. A job counts even if another link has done it, so that no
    /// grade depends on the rest of the class.
    spent: u64,
}

impl Marking {
    /// Starts grading, and asks for the texts that it will need.
    pub(crate) fn new(contents: Contents, lessons: &mut Lessons) -> Self {
        let mut remaining = Vec::new();
        let mut graded = Vec::new();
        for work in contents.works {
            match work {
                Ok(work) => {
                    if let Lesson::Course(entry) = work.lesson {
                        lessons.want(entry);
                    }
                    let json = work.solution.as_ref().map(|solution| solution.to_json());
                    remaining.push((work, Hash::of(json.unwrap_or_default().as_bytes())));
                }
                Err(Rejected { entry, why }) => graded.push(unreadable_entry(entry, &why)),
            }
        }
        // The course comes first, so that other lessons cannot use up its share of the work.
        remaining.sort_by_key(|(work, _)| matches!(work.lesson, Lesson::Text(_)));
        Self { remaining: remaining.into(), graded, spent: 0 }
    }

    /// Grades on. At the end, returns the lessons in the course's order.
    pub(crate) fn advance(
        &mut self,
        lessons: &mut Lessons,
        steps: &mut u64,
    ) -> Result<Vec<GradedLesson>, Pending> {
        while let Some((work, digest)) = self.remaining.front() {
            let (graded, cost) = self.grade(work, *digest, lessons, steps)?;
            self.graded.push(graded);
            self.spent += cost;
            self.remaining.pop_front();
            *steps = steps.saturating_sub(1);
        }
        let mut graded = std::mem::take(&mut self.graded);
        graded.sort_by_cached_key(GradedLesson::place);
        Ok(graded)
    }

    /// Grades the work on one lesson, and returns its cost too. A call that is cut short is
    /// repeated, and then finds the jobs where it left them.
    fn grade(
        &self,
        work: &Work,
        digest: Hash,
        lessons: &mut Lessons,
        steps: &mut u64,
    ) -> Result<(GradedLesson, u64), Pending> {
        let may_spend = self.spent < COSTLY_JOBS_MAX * lessons.cost_max;
        let entry = match work.lesson {
            Lesson::Course(entry) => Some(entry),
            Lesson::Text(_) if may_spend => None,
            Lesson::Text(_) => return Ok((unreadable_entry(None, &GradeError::CostlyLink), 0)),
        };
        let played = lessons.play(&work.lesson, work.revision, steps)?;
        let task = match &played.result {
            Ok(task) => task,
            Err(why) => return Ok((unreadable_entry(entry, why), played.cost)),
        };
        let name = one_line(&task.name());
        let title = one_line(&task.title);
        let origin = task.entry.map_or(LessonOrigin::Outside, |_| LessonOrigin::Course);

        // The answers are checked first, because a lesson that counts for nothing needs no replay.
        let answers = match self.answers(work, task, &name) {
            Ok(answers) => answers,
            Err(why) => return Ok((unreadable(name, title, origin, &why), played.cost)),
        };

        // The solution is replayed, so that the verdict does not depend on what the link claims.
        let mut cost = played.cost;
        let mut older_engine = None;
        let verdict = match (&work.solution, task.objection()) {
            (None, _) if task.challenge.is_none() => Ok(Verdict::Answered),
            (None, _) => Ok(Verdict::NotSolved("the link has no solution".to_owned())),
            (Some(_), Some(objection)) => Ok(Verdict::NotSolved(objection)),
            (Some(_), None) if !may_spend => Err(GradeError::CostlyLink),
            (Some(solution), None) => {
                let solved = lessons.solve(work, solution, digest, steps)?;
                cost += solved.cost;
                if let Ok((Verdict::Solved(_), revision)) = solved.result {
                    older_engine = (revision < Revision::CURRENT).then_some(revision);
                }
                solved.result.map(|(verdict, _)| verdict)
            }
        };
        let verdict = match verdict {
            Ok(Verdict::NotSolved(why)) => Verdict::NotSolved(one_line(&why)),
            Ok(verdict) => verdict,
            Err(why) => return Ok((unreadable(name, title, origin, &why), cost)),
        };
        let quiz = task.quiz.clone();
        Ok((
            GradedLesson {
                name,
                title,
                marks: quiz.marks(&answers),
                verdict,
                origin,
                older_engine,
                outline: task.outline,
                quiz,
                answers,
            },
            cost,
        ))
    }

    /// Checks the answers, and returns them as options of the lesson that was played.
    fn answers(
        &self,
        work: &Work,
        task: &Task,
        name: &str,
    ) -> Result<Vec<Option<FirstAnswer>>, GradeError> {
        if self.graded.iter().any(|earlier| earlier.name == name && earlier.is_read()) {
            return Err(GradeError::Repeated);
        }
        let Some((fingerprint, answers)) = &work.answers else { return Ok(Vec::new()) };
        let chosen: Vec<_> = answers.iter().map(|answer| answer.as_ref()?.chosen).collect();
        let pairs = answers.iter().zip(task.answer_key.chosen_options(fingerprint, &chosen)?);
        Ok(pairs
            .map(|(answer, chosen)| answer.map(|answer| FirstAnswer { chosen, ..answer }))
            .collect())
    }
}

/// Reports a lesson that was not played. Only one of the course then has a name.
pub(crate) fn unreadable_entry(entry: Option<&Entry>, why: &dyn Display) -> GradedLesson {
    let unknown = (GradedLesson::UNKNOWN, "Unknown lesson", LessonOrigin::Unknown);
    let (name, title, origin) =
        entry.map_or(unknown, |entry| (entry.name, entry.title, LessonOrigin::Course));
    unreadable(name.to_owned(), title.to_owned(), origin, why)
}

fn unreadable(
    name: String,
    title: String,
    origin: LessonOrigin,
    why: &dyn Display,
) -> GradedLesson {
    let verdict = Verdict::Unreadable(one_line(&why.to_string()));
    GradedLesson {
        name,
        title,
        marks: Vec::new(),
        verdict,
        origin,
        older_engine: None,
        outline: None,
        quiz: Arc::default(),
        answers: Vec::new(),
    }
}
