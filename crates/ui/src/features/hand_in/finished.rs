//! The record of a finished lesson or challenge, and its text format in localStorage.
//!
//! A record is one line, with tabs between its fields. Lines are only ever added, and a later one
//! takes the place of an earlier one for the same lesson, unless it would lose a solution. The
//! revision stays that of the first line, because the first answers count.

use crate::features::lesson::first_answers::FirstAnswers;
use crate::features::lesson::player::{LessonPlayer, Source};
use raftbank_bank::base::Revision;
use raftbank_engine::scenario::library::{self, Entry, LIBRARY};
use raftbank_engine::scenario::{LessonSource, LessonWork, PreparedLesson, Submission};
use raftbank_sim::sim::World;

const UNSOLVED: &str = "unsolved";

/// A lesson whose steps the student has finished, or whose challenge they have solved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FinishedLesson {
    /// The name of a lesson of the course, or else the fingerprint of the lesson's text.
    pub(crate) id: String,
    pub(super) title: String,
    pub(super) source: LessonSource,
    /// The fingerprint of the questions, and the steps that ask them.
    pub(super) questions: String,
    asking_steps: Vec<usize>,
    /// The engine revision of the answers. It matters, and is stored, only outside the course.
    pub(super) revision: Revision,
    pub(super) challenge: Challenge,
}

/// The state of the challenge that a lesson may end in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Challenge {
    None,
    Unsolved,
    Solved(Submission),
}

impl Challenge {
    pub(super) fn into_solution(self) -> Option<Submission> {
        if let Self::Solved(solution) = self { Some(solution) } else { None }
    }
}

impl FinishedLesson {
    /// Returns the record of the open lesson, if the student has something to hand in. `world` is
    /// the end of the lesson's run.
    pub(crate) fn of(player: &LessonPlayer, world: &World, answers: &FirstAnswers) -> Option<Self> {
        if !player.is_homework() || player.step().is_some() {
            return None;
        }
        let lesson = player.prepared();
        let mut record = match player.source() {
            Source::Course(entry) => Self::of_course(entry, lesson),
            Source::Text(fingerprint) | Source::Altered(_, fingerprint) => {
                let source = LessonSource::Text(player.text.to_string());
                Self::new(fingerprint, lesson.title(), source, lesson)
            }
        };
        if let Some(solution) = player.own_solution(world) {
            record.challenge = Challenge::Solved(solution);
        }

        // The answers before a challenge count, even if the student cannot solve it.
        let has_answers = record.answers(answers).iter().any(Option::is_some);
        (record.challenge != Challenge::Unsolved || has_answers).then_some(record)
    }

    /// Returns the record of a lesson of the course, without a solution.
    pub(crate) fn of_course(entry: &Entry, lesson: &PreparedLesson) -> Self {
        Self::new(entry.name, entry.title, LessonSource::Course(entry.name.to_owned()), lesson)
    }

    fn new(id: &str, title: &str, source: LessonSource, lesson: &PreparedLesson) -> Self {
        let asking = lesson.steps().enumerate().filter(|(_, shown)| shown.step.question.is_some());
        Self {
            id: id.to_owned(),
            title: title.replace('\t', " "),
            source,
            questions: lesson.questions_fingerprint(),
            asking_steps: asking.map(|(step, _)| step).collect(),
            revision: lesson.revision(),
            challenge: lesson.challenge().map_or(Challenge::None, |_| Challenge::Unsolved),
        }
    }

    /// Returns the first answer to each question, if it has one.
    pub(super) fn answers(&self, answers: &FirstAnswers) -> Vec<Option<usize>> {
        self.asking_steps.iter().map(|step| answers.chosen(&self.questions, *step)).collect()
    }

    /// Whether this record adds to the others, or takes the place of one.
    pub(crate) fn is_news(&self, records: &[Self]) -> bool {
        let is_solved = |record: &Self| matches!(record.challenge, Challenge::Solved(_));
        let earlier = records.iter().find(|record| record.id == self.id);
        earlier.is_none_or(|earlier| {
            let successor = Self { revision: earlier.revision, ..self.clone() };
            *earlier != successor && (is_solved(self) || !is_solved(earlier))
        })
    }

    pub(crate) fn to_line(&self) -> String {
        let steps: Vec<_> = self.asking_steps.iter().map(usize::to_string).collect();
        let challenge = match &self.challenge {
            Challenge::None => String::new(),
            Challenge::Unsolved => UNSOLVED.to_owned(),
            Challenge::Solved(solution) => solution.to_json(),
        };
        let mut line = format!("{}\t{}\t{}\t{challenge}", self.id, self.questions, steps.join(" "));
        if let LessonSource::Text(text) = &self.source {
            let text = serde_json::to_string(text).expect("a string can be written as JSON");
            line += &format!("\t{}\t{text}\t{}", self.title, self.revision);
        }
        line + "\n"
    }

    fn from_line(line: &str) -> Option<Self> {
        let mut fields = line.split('\t');
        let id = fields.next()?.to_owned();
        let questions = fields.next()?.to_owned();
        let mut asking_steps = Vec::new();
        for step in fields.next()?.split_whitespace() {
            asking_steps.push(step.parse().ok()?);
        }
        let challenge = match fields.next()? {
            "" => Challenge::None,
            UNSOLVED => Challenge::Unsolved,
            json => Challenge::Solved(Submission::from_json(json).ok()?),
        };
        let (title, source) = match fields.next() {
            Some(title) => (title, LessonSource::Text(serde_json::from_str(fields.next()?).ok()?)),
            None => (library::find(&id)?.title, LessonSource::Course(id.clone())),
        };
        let revision = match fields.next() {
            Some(number) => Revision(number.parse().ok()?),
            None => LessonWork::UNNAMED_REVISION,
        };
        let title = title.to_owned();
        Some(Self { id, title, source, questions, asking_steps, revision, challenge })
    }

    /// Reads one record for each lesson, and skips malformed lines. The course's lessons come first,
    /// in its order.
    pub(crate) fn parse_all(text: &str) -> Vec<Self> {
        let place = |record: &Self| {
            LIBRARY.iter().position(|entry| entry.name == record.id).unwrap_or(LIBRARY.len())
        };
        let mut records: Vec<Self> = Vec::new();
        for mut record in text.lines().filter_map(Self::from_line) {
            if record.is_news(&records) {
                if let Some(earlier) = records.iter().position(|earlier| earlier.id == record.id) {
                    record.revision = records.remove(earlier).revision;
                }
                let before = records.iter().filter(|other| place(other) <= place(&record)).count();
                records.insert(before, record);
            }
        }
        records
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn any_text_is_read_back_and_a_cut_line_harms_no_other(
            text in "(?s).{0,40}",
            asking_steps in prop::collection::vec(0..20_usize, 0..4),
            cut in 2..40_usize,
        ) {
            let record = FinishedLesson {
                id: "f00d".to_owned(),
                title: "A title".to_owned(),
                source: LessonSource::Text(text),
                questions: "5b5f991b".to_owned(),
                asking_steps,
                revision: Revision(12),
                challenge: Challenge::Solved(Submission::new(Vec::new())),
            };
            let line = record.to_line();
            let torn: String = line.chars().take(line.chars().count() - cut).collect();
            prop_assert_eq!(FinishedLesson::parse_all(&format!("{line}{torn}\n")), [record]);
        }
    }
}
