//! The work that all links share: each lesson is played once, and each distinct solution is
//! replayed once. A job that is under way is continued by whichever link needs it next.

use crate::task::{Finished, Playing, Solving, Task};
use crate::work::Lesson;
use crate::{Entry, GradeError, Verdict, cost, legacy};
use raftbank_bank::base::Hash;
use raftbank_engine::scenario::library::LIBRARY;
use raftbank_engine::scenario::{Scenario, Submission};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The reason why a result is not there yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pending {
    /// The slice is used up.
    Steps,
    /// The text of a lesson of the course has not been supplied.
    Text,
}

pub struct Lessons {
    /// The most that a foreign lesson or a solution may cost.
    pub cost_max: u64,
    wanted: Vec<&'static Entry>,
    /// The supplied texts of the course's lessons, by name.
    texts: BTreeMap<&'static str, Result<Scenario, GradeError>>,
    course: BTreeMap<&'static str, Playing>,
    /// The lessons that links have brought, by their text.
    brought: BTreeMap<Rc<str>, Brought>,
    /// The solutions, by their lesson's name and their digest.
    solutions: BTreeMap<(String, Hash), Solving>,
}

/// The identity of a lesson whose text came in a link.
enum Brought {
    Course(&'static Entry),
    Foreign(Box<Playing>),
    Invalid(GradeError),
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
    pub fn wanted(&self) -> &[&'static Entry] {
        &self.wanted
    }

    /// Asks for a lesson's text, unless it is there.
    pub fn want(&mut self, entry: &'static Entry) {
        if !self.texts.contains_key(entry.name) && !self.wanted.contains(&entry) {
            self.wanted.push(entry);
        }
    }

    pub fn supply(&mut self, entry: &Entry, text: Result<&str, &str>) {
        self.wanted.retain(|wanted| wanted.name != entry.name);
        let text = text.map_err(|why| GradeError::Unavailable(why.to_owned()));
        self.texts.entry(entry.name).or_insert_with(|| Ok(Scenario::parse(text?)?));
    }

    /// Plays a lesson. One of the course is played for the whole class, and so costs a link nothing.
    pub fn play(
        &mut self,
        lesson: &Lesson,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        let text = match lesson {
            Lesson::Course(entry) => return self.play_course(entry, steps),
            Lesson::Text(text) => text,
        };
        if !self.brought.contains_key(text) {
            *steps = steps.saturating_sub(text.len() as u64 / cost::BYTES_PER_STEP);
            let brought = self.identify(text)?;
            self.brought.insert(text.clone(), brought);
        }
        match self.brought.get_mut(text).expect("it has been identified") {
            &mut Brought::Course(entry) => self.play_course(entry, steps),
            Brought::Foreign(playing) => playing.advance(steps).ok_or(Pending::Steps),
            Brought::Invalid(why) => Ok(Finished { result: Err(why.clone()), cost: 0 }),
        }
    }

    /// Replays a solution, whose JSON has this digest.
    pub fn solve(
        &mut self,
        task: &Task,
        solution: &Submission,
        digest: Hash,
        steps: &mut u64,
    ) -> Result<Finished<Verdict>, Pending> {
        let solving = self.solutions.entry((task.name(), digest));
        let solving = solving.or_insert_with(|| Solving::new(task, solution, steps));
        solving.advance(self.cost_max, steps).ok_or(Pending::Steps)
    }

    fn play_course(
        &mut self,
        entry: &'static Entry,
        steps: &mut u64,
    ) -> Result<Finished<Rc<Task>>, Pending> {
        if !self.course.contains_key(entry.name) {
            let playing = match self.scenario(entry)? {
                Ok(scenario) => Playing::course(entry, scenario.clone()),
                Err(why) => return Ok(Finished { result: Err(why.clone()), cost: 0 }),
            };
            self.course.insert(entry.name, playing);
        }
        let playing = self.course.get_mut(entry.name).expect("it has been started");
        Ok(Finished { cost: 0, ..playing.advance(steps).ok_or(Pending::Steps)? })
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
        Ok(Brought::Foreign(Box::new(Playing::foreign(scenario, difference, self.cost_max))))
    }
}
