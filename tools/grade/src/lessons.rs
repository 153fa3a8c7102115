//! The work that all links share: on each engine revision that is needed, a lesson is played once,
//! and each distinct solution is replayed once. A job that is under way is continued by whichever
//! link needs it next.

use crate::task::{Finished, Playing, Solving, Task};
use crate::work::{Lesson, Work};
use crate::{Entry, GradeError, Verdict, cost, legacy};
use raftbank_bank::base::{Hash, Revision};
use raftbank_scenario::library::LIBRARY;
use raftbank_scenario::{Difference, Scenario, Submission, SubmissionError};
use std::collections::{BTreeMap, btree_map};
use std::rc::Rc;

/// The reason why a result is not there yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pending {
    /// The slice is used up.
    Steps,
    /// The text of a lesson of the course has not been supplied.
    Text,
}

pub(crate) struct Lessons {
    /// The most that a foreign lesson or a solution may cost.
    pub cost_max: u64,
    wanted: Vec<&'static Entry>,
    /// The supplied texts of the course's lessons, by name.
    texts: BTreeMap<&'static str, Result<Scenario, GradeError>>,
    course: BTreeMap<(&'static str, Revision), Playing>,
    /// The lessons that links have brought, by their text.
    brought: BTreeMap<Rc<str>, Brought>,
    /// The solutions, by their lesson's name, their digest and the revision that is tried.
    solutions: BTreeMap<(String, Hash, Revision), Solving>,
}

/// The identity of a lesson whose text came in a link.
enum Brought {
    Course(&'static Entry),
    Foreign(Foreign),
    Invalid(GradeError),
}

/// A lesson from outside the course.
struct Foreign {
    scenario: Scenario,
    outline: Hash,
    difference: Option<Difference>,
    playing: BTreeMap<Revision, Box<Playing>>,
}

impl Default for Lessons {
    fn default() -> Self {
        Self {
            cost_max: cost::JOB_MAX,
            wanted: Vec::new(),
            texts: BTreeMap::new(),
            course: BTreeMap::new(),
            brought: BTreeMap::new(),
            solutions: BTreeMap::new(),
        }
    }
}

impl Lessons {
    pub(crate) fn wanted(&self) -> &[&'static Entry] {
        &self.wanted
    }

    /// Asks for a lesson's text, unless it is there.
    pub(crate) fn want(&mut self, entry: &'static Entry) {
        if !self.texts.contains_key(entry.name) && !self.wanted.contains(&entry) {
            self.wanted.push(entry);
        }
    }

    pub(crate) fn supply(&mut self, entry: &Entry, text: Result<&str, &str>) {
        self.wanted.retain(|wanted| wanted.name != entry.name);
        let text = text.map_err(|why| GradeError::Unavailable(why.to_owned()));
        self.texts.entry(entry.name).or_insert_with(|| Ok(Scenario::parse(text?)?));
    }

    /// Plays a lesson for marking answers of this revision. Those of the course are right on every
    /// revision, and its texts are written for the current one.
    pub(crate) fn play(
        &mut self,
        lesson: &Lesson,
        revision: Revision,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        let is_course = match lesson {
            Lesson::Course(_) => true,
            Lesson::Text(text) => matches!(self.brought(text, steps)?, Brought::Course(_)),
        };
        self.play_on(lesson, if is_course { Revision::CURRENT } else { revision }, steps)
    }

    /// Replays the solution of `work`, whose JSON has this digest, and returns the verdict with the
    /// engine revision that gave it. That is the verdict of
    /// [`Regrading`](raftbank_scenario::Regrading), but the jobs are shared and limited.
    pub(crate) fn solve(
        &mut self,
        work: &Work,
        solution: &Submission,
        digest: Hash,
        steps: &mut u64,
    ) -> Result<Finished<(Verdict, Revision)>, Pending> {
        let mut first_result = None;
        let mut cost = 0;
        for revision in solution.revisions() {
            // All revisions share one limit, so that a costly solution is not given up four times.
            if cost > self.cost_max {
                break;
            }

            // The caller has paid for playing the lesson on the revision of its answers.
            let played = self.play_on(&work.lesson, revision, steps)?;
            if revision != work.revision {
                cost += played.cost;
            }
            let result = match played.result {
                Ok(task) => {
                    let solving = self.solutions.entry((task.name(), digest, revision));
                    let solving = solving.or_insert_with(|| Solving::new(&task, solution, steps));
                    let solved = solving.advance(self.cost_max, steps).ok_or(Pending::Steps)?;
                    cost += solved.cost;
                    solved.result.map(|verdict| (verdict, task.revision))
                }
                // Nobody has solved a challenge on a revision that cannot play it.
                Err(GradeError::Lesson(_)) => continue,
                Err(why) => Err(why),
            };
            if matches!(result, Ok((Verdict::Solved(_), _))) {
                return Ok(Finished { result, cost });
            }
            first_result.get_or_insert(result);
        }
        Ok(Finished { result: first_result.unwrap_or(Err(SubmissionError::Stamps.into())), cost })
    }

    fn play_on(
        &mut self,
        lesson: &Lesson,
        revision: Revision,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        let cost_max = self.cost_max;
        match lesson {
            Lesson::Course(entry) => self.play_course(entry, revision, steps),
            Lesson::Text(text) => match self.brought(text, steps)? {
                &mut Brought::Course(entry) => self.play_course(entry, revision, steps),
                Brought::Foreign(foreign) => foreign.play(text, revision, cost_max, steps),
                Brought::Invalid(why) => Ok(Finished { result: Err(why.clone()), cost: 0 }),
            },
        }
    }

    /// Plays a lesson of the course. That is done for the whole class, and so costs a link nothing.
    fn play_course(
        &mut self,
        entry: &'static Entry,
        revision: Revision,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        let key = (entry.name, revision);
        if !self.course.contains_key(&key) {
            let scenario = self.scenario(entry)?.as_ref().map_err(GradeError::clone);
            let playing =
                scenario.and_then(|scenario| Ok(Playing::course(entry, scenario, revision)?));
            let playing = match playing {
                Ok(playing) => playing,
                Err(why) => return Ok(Finished { result: Err(why), cost: 0 }),
            };
            self.course.insert(key, playing);
        }
        let playing = self.course.get_mut(&key).expect("it has been started");
        Ok(Finished { cost: 0, ..playing.advance(steps).ok_or(Pending::Steps)? })
    }

    fn brought(&mut self, text: &Rc<str>, steps: &mut u64) -> Result<&mut Brought, Pending> {
        if !self.brought.contains_key(text) {
            *steps = steps.saturating_sub(text.len() as u64 / cost::BYTES_PER_STEP);
            let brought = self.identify(text)?;
            self.brought.insert(text.clone(), brought);
        }
        Ok(self.brought.get_mut(text).expect("it has been identified"))
    }

    fn scenario(
        &mut self,
        entry: &'static Entry,
    ) -> Result<&Result<Scenario, GradeError>, Pending> {
        self.want(entry);
        self.texts.get(entry.name).ok_or(Pending::Text)
    }

    /// Finds out whether a text is a lesson of the course.
    fn identify(&mut self, text: &str) -> Result<Brought, Pending> {
        let scenario = match Scenario::parse(text) {
            Ok(scenario) => scenario,
            Err(error) => return Ok(Brought::Invalid(error.into())),
        };
        let fingerprint = scenario.fingerprint();
        if let Some(entry) = legacy::lesson_with_former_text(&fingerprint) {
            return Ok(Brought::Course(entry));
        }

        // A student could make a challenge easier and keep its name. So one that is named like the
        // course's is compared with that, and only the wording may differ. Any other lesson must
        // have the course's very text.
        let namesake = scenario.namesake();
        let same_title = || LIBRARY.iter().find(|entry| Some(entry.title) == scenario.title());
        let mut difference = None;
        if let Some(entry) = namesake.or_else(same_title) {
            let original = match self.scenario(entry)? {
                Ok(original) => original,
                Err(why) => return Ok(Brought::Invalid(why.clone())),
            };
            difference = namesake.and_then(|_| scenario.difference_from(original));
            if (namesake.is_some() && difference.is_none()) || original.fingerprint() == fingerprint
            {
                return Ok(Brought::Course(entry));
            }
        }
        let outline = scenario.outline();
        Ok(Brought::Foreign(Foreign { scenario, outline, difference, playing: BTreeMap::new() }))
    }
}

impl Foreign {
    fn play(
        &mut self,
        text: &str,
        revision: Revision,
        cost_max: u64,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        let playing = match self.playing.entry(revision) {
            btree_map::Entry::Occupied(started) => started.into_mut(),
            btree_map::Entry::Vacant(place) => match Playing::foreign(
                &self.scenario,
                revision,
                text,
                self.outline,
                self.difference,
                cost_max,
            ) {
                Ok(playing) => place.insert(Box::new(playing)),
                Err(why) => return Ok(Finished { result: Err(why.into()), cost: 0 }),
            },
        };
        playing.advance(steps).ok_or(Pending::Steps)
    }
}
