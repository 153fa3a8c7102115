//! A student's work, with one record for each lesson, and its stored form.
//!
//! Records are only ever merged. The earlier answer to a question counts, so it does not matter in
//! which order tabs, devices and old releases add theirs.

use crate::features::lesson::player::{LessonPlayer, Source};
use crate::legacy;
use crate::platform::work::WorkStore;
use raftbank_bank::base::Hash;
use raftbank_scenario::library::{self, Chapter, Entry, LIBRARY};
use raftbank_scenario::{LessonSource, LessonWork, Scenario, Statement};
use serde::{Deserialize, Serialize};

/// The key of the records, each of which is a line of JSON.
pub(super) const KEY: &str = "raftbank-work";

/// The records in the course's order, and then those of other lessons by their titles.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Workbook(Vec<Record>);

/// The work on one lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Record {
    /// The name of a lesson of the course, or else the fingerprint of the lesson's text.
    pub id: String,
    pub title: String,
    pub has_challenge: bool,
    pub work: LessonWork,
    /// The digest that all wordings of a teacher's lesson share.
    #[serde(skip)]
    pub outline: Option<Hash>,
}

impl Workbook {
    /// The keys under which any release has stored answers or solutions.
    pub(crate) const KEYS: [&str; 3] =
        [KEY, legacy::homework::ANSWERS_KEY, legacy::homework::FINISHED_KEY];

    /// Reads the stored records, with those of earlier releases.
    pub(crate) fn load(store: &dyn WorkStore) -> Self {
        let text = store.get(KEY).unwrap_or_default();
        text.lines().filter_map(Record::from_line).chain(legacy::homework::records(store)).collect()
    }

    pub(crate) fn save(&self, store: &dyn WorkStore) {
        // A line that cannot be read may be from a newer release, and stays.
        let stored = store.get(KEY).unwrap_or_default();
        let foreign =
            stored.lines().filter(|line| Record::from_line(line).is_none()).map(str::to_owned);
        let own = self.0.iter().map(|record| serde_json::to_string(record).expect("it has no map"));
        store.set(KEY, &own.chain(foreign).collect::<Vec<_>>().join("\n"));
    }

    pub(crate) fn records(&self) -> &[Record] {
        &self.0
    }

    /// Returns the record of the same lesson as `other`.
    pub(crate) fn find(&self, other: &Record) -> Option<&Record> {
        self.0.iter().find(|record| record.is_of_same_lesson(other))
    }
}

/// Merges records. Of two solutions to one challenge, that of the first record is kept.
impl FromIterator<Record> for Workbook {
    fn from_iter<I: IntoIterator<Item = Record>>(all: I) -> Self {
        let mut records: Vec<Record> = Vec::new();
        for mut record in all {
            record.work.update_questions();
            match records.iter_mut().find(|known| known.is_of_same_lesson(&record)) {
                Some(known) => known.merge(record.work),
                None => records.push(record),
            }
        }
        records.sort_by_cached_key(|record| {
            let place = LIBRARY.iter().position(|entry| entry.name == record.id);
            (place.unwrap_or(LIBRARY.len()), record.title.clone(), record.id.clone())
        });
        Self(records)
    }
}

impl Record {
    /// Returns the record of the open lesson, with every question open and no solution.
    pub(crate) fn blank(player: &LessonPlayer) -> Self {
        let (id, source) = match player.source() {
            Source::Course(entry) => (entry.name, LessonSource::Course(entry.name.to_owned())),
            Source::Text(fingerprint) | Source::Altered(_, fingerprint) => {
                (fingerprint.as_str(), LessonSource::Text(player.text.to_string()))
            }
        };
        let lesson = player.prepared();
        let mut work = LessonWork::new(source, lesson, Vec::new(), None);
        work.set_first_answers(&vec![None; lesson.questions().count()]);
        Self {
            id: id.to_owned(),
            title: lesson.title().to_owned(),
            has_challenge: lesson.challenge().is_some(),
            work,
            outline: player.outline.filter(|_| player.source().course().is_none()),
        }
    }

    /// Returns the record of work from a link, unless its lesson is unknown or invalid.
    pub(crate) fn of_work(work: LessonWork) -> Option<Self> {
        match &work.lesson {
            LessonSource::Course(name) => {
                let entry = library::find(name)?;
                Some(Self {
                    id: entry.name.to_owned(),
                    title: entry.title.to_owned(),
                    has_challenge: entry.chapter == Chapter::Challenges,
                    work,
                    outline: None,
                })
            }
            LessonSource::Text(text) => {
                let scenario = Scenario::parse(text).ok()?;
                let has_goal = scenario
                    .statements()
                    .any(|(_, statement)| matches!(statement, Statement::Goal(_)));
                Some(Self {
                    id: scenario.fingerprint(),
                    title: scenario.title().unwrap_or("Untitled lesson").to_owned(),
                    has_challenge: has_goal,
                    work,
                    outline: Some(scenario.outline()),
                })
            }
        }
    }

    pub(crate) fn new(id: String, title: String, has_challenge: bool, work: LessonWork) -> Self {
        let outline = match &work.lesson {
            LessonSource::Text(text) => {
                Scenario::parse(text).ok().map(|scenario| scenario.outline())
            }
            _ => None,
        };
        Self { id, title, has_challenge, work, outline }
    }

    pub(crate) fn has_open_question(&self) -> bool {
        self.work.first_answers().contains(&None)
    }

    /// Returns the lesson if it is one of the course, and nothing is left to do in it.
    pub(crate) fn completed(&self) -> Option<&'static Entry> {
        let is_complete =
            !self.has_open_question() && (!self.has_challenge || self.work.solution.is_some());
        library::find(&self.id).filter(|_| is_complete)
    }

    fn from_line(line: &str) -> Option<Self> {
        let Self { id, title, has_challenge, work, .. } = serde_json::from_str(line).ok()?;
        Some(Self::new(id, title, has_challenge, work))
    }

    fn is_of_same_lesson(&self, other: &Self) -> bool {
        let is_same_text = self.id == other.id && self.work.questions == other.work.questions;
        // On another revision, another option may be right. Only grading can merge such records.
        let is_reworded = self.outline.is_some()
            && self.outline == other.outline
            && self.id != other.id
            && self.work.revision() == other.work.revision();
        (is_same_text || is_reworded) && self.work.answers.len() == other.work.answers.len()
    }

    fn merge(&mut self, other: LessonWork) {
        // A teacher's lesson keeps the engine revision on which it was first answered.
        let began = |work: &LessonWork| {
            work.first_answers().iter().flatten().map(|answer| answer.unix_seconds).min()
        };
        if began(&other).is_some_and(|time| began(&self.work).is_none_or(|own| time <= own)) {
            self.work = self.work.clone().with_revision(other.revision());
        }

        let mut answers = self.work.first_answers();
        for (known, answer) in answers.iter_mut().zip(other.first_answers()) {
            *known = answer.filter(|answer| answer.precedes(*known)).or(*known);
        }
        self.work.set_first_answers(&answers);
        self.work.solution = self.work.solution.take().or(other.solution);
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use raftbank_scenario::FirstAnswer;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn records_are_read_back_and_merge_to_the_first_answers_in_any_order(
            text in "(?s).{0,40}",
            given in prop::collection::vec((0..3_usize, prop::option::of(0..3_usize)), 6),
            order in Just([0, 1, 2, 3, 4, 5, 0]).prop_shuffle(),
        ) {
            let answer = |turn: usize| FirstAnswer { chosen: given[turn].1, unix_seconds: 1 + turn as u64 };
            let merged: Workbook = order.into_iter().map(|turn| {
                let mut work = LessonWork::from_parts(LessonSource::Text(text.clone()), String::new(), Vec::new(), None);
                work.set_first_answers(&[0, 1, 2].map(|question| (question == given[turn].0).then(|| answer(turn))));
                let record = Record::new("f00d".to_owned(), text.clone(), false, work);
                Record::from_line(serde_json::to_string(&record).unwrap().lines().next().unwrap()).unwrap()
            }).collect();
            let first = [0, 1, 2].map(|question| given.iter().position(|(to, _)| *to == question).map(answer));
            prop_assert_eq!(merged.records().len(), 1);
            prop_assert_eq!(merged.records()[0].work.first_answers(), first);
        }
    }
}
