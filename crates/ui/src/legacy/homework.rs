//! Reads the work that releases 0.4.0 and 0.5.0 stored. Their keys stay as they are.
//!
//! They kept an answer under its step and the fingerprint of its lesson's questions, without the
//! lesson. Only 0.5.0 recorded which lesson has these questions, and only once it was finished.

use crate::features::hand_in::workbook::{Record, Workbook};
use crate::features::learn::progress::Progress;
use crate::features::lesson::player::LessonPlayer;
use crate::platform::work::WorkStore;
use raftbank_bank::base::Revision;
use raftbank_scenario::{FirstAnswer, LessonSource, LessonWork, Submission, library};

/// The key of the answers. Each is a line such as `3fa04c1d 2 1`, or `3fa04c1d 2 skipped`.
pub(crate) const ANSWERS_KEY: &str = "raftbank-answers";

/// The key of the finished lessons, oldest first. `docs/formats.md` lists the fields of a line.
pub(crate) const FINISHED_KEY: &str = "raftbank-homework";

/// Returns the finished lessons, newest first, and the lessons of the course that were begun.
pub(crate) fn records(store: &dyn WorkStore) -> Vec<Record> {
    let answers = Answers::load(store);
    let finished = store.get(FINISHED_KEY).unwrap_or_default();
    let progress = Progress::load(store);
    let begun = COURSE.iter().filter_map(|(name, questions, steps)| {
        let is_done = progress.of(library::find(name)?)?.is_done;
        // Those releases skipped a question without asking, so a skip alone is no sign of work.
        let has_work = is_done || answers.to(questions).any(|(_, first)| first.chosen.is_some());
        Record::of_work(answers.work(LessonSource::Course((*name).to_owned()), questions, steps))
            .filter(|_| has_work)
    });
    finished.lines().rev().filter_map(|line| finished_lesson(line, &answers)).chain(begun).collect()
}

/// Returns the old answers that fit the open lesson, unless a record has claimed them.
pub(crate) fn unclaimed(
    store: &dyn WorkStore,
    workbook: &Workbook,
    player: &LessonPlayer,
) -> Option<Record> {
    let blank = Record::blank(player);
    let questions = &blank.work.questions;
    let asking =
        player.prepared().steps().enumerate().filter(|(_, shown)| shown.step.question.is_some());
    let steps: Vec<usize> = asking.map(|(step, _)| step).collect();
    let answers = Answers::load(store);
    answers.to(questions).next()?;
    let is_claimed = workbook.records().iter().any(|record| record.work.questions == *questions)
        || COURSE.iter().any(|(_, of_course, _)| of_course == questions);
    if is_claimed || !answers.to(questions).all(|(step, _)| steps.contains(&step)) {
        return None;
    }
    let work = answers.work(blank.work.lesson.clone(), questions, &steps);
    Some(Record { work: work.with_revision(blank.work.revision()), ..blank })
}

fn finished_lesson(line: &str, answers: &Answers) -> Option<Record> {
    let fields: Vec<&str> = line.split('\t').collect();
    let &[id, questions, steps, challenge, ref rest @ ..] = fields.as_slice() else { return None };
    let steps: Vec<usize> =
        steps.split_whitespace().map(str::parse).collect::<Result<_, _>>().ok()?;
    let (title, source) = match rest {
        [title, text, ..] => (*title, LessonSource::Text(serde_json::from_str(text).ok()?)),
        _ => (library::find(id)?.title, LessonSource::Course(id.to_owned())),
    };
    let revision = match rest {
        [_, _, number] => Revision(number.parse().ok()?),
        _ => LessonWork::UNNAMED_REVISION,
    };
    let mut work = answers.work(source, questions, &steps).with_revision(revision);
    work.solution = Submission::from_json(challenge).ok();
    Some(Record::new(id.to_owned(), title.to_owned(), !challenge.is_empty(), work))
}

struct Answers(String);

impl Answers {
    fn load(store: &dyn WorkStore) -> Self {
        Self(store.get(ANSWERS_KEY).unwrap_or_default())
    }

    /// Iterates over the answers to the questions with this fingerprint, each after its step.
    fn to(&self, questions: &str) -> impl Iterator<Item = (usize, FirstAnswer)> {
        self.0.lines().filter_map(move |line| {
            let (step, chosen) =
                line.strip_prefix(questions)?.strip_prefix(' ')?.split_once(' ')?;
            Some((step.parse().ok()?, FirstAnswer::undated(chosen.parse().ok())))
        })
    }

    fn work(&self, source: LessonSource, questions: &str, steps: &[usize]) -> LessonWork {
        let at = |wanted: &usize| Some(self.to(questions).find(|(step, _)| step == wanted)?.1);
        let mut work = LessonWork::from_parts(source, questions.to_owned(), Vec::new(), None);
        work.set_first_answers(&steps.iter().map(at).collect::<Vec<_>>());
        work
    }
}

/// The lessons of those releases, each with the fingerprint of its questions and their steps.
const COURSE: &[(&str, &str, &[usize])] = &[
    ("one_bank_five_servers", "f0521c0f", &[4, 5]),
    ("when_is_a_payment_final", "ae3778b7", &[1, 3]),
    ("why_more_than_half", "81e27950", &[2]),
    ("nobody_is_in_charge", "dc084cab", &[1, 5]),
    ("why_the_timers_are_random", "81222914", &[0, 2]),
    ("choosing_the_timeout", "83350cd4", &[0]),
    ("terms", "5b5f991b", &[2]),
    ("one_vote_each_on_paper", "75910d4b", &[2]),
    ("who_may_lead", "2e86e8a7", &[0, 3]),
    ("a_payments_journey", "089c9aaf", &[0]),
    ("many_at_once", "a63b5a30", &[0]),
    ("repairing_a_chain", "b2a25758", &[4]),
    ("paid_twice", "1187f118", &[2]),
    ("old_blocks_do_not_count", "bee50c35", &[2, 4]),
    ("late_messages", "1ceb0afe", &[1, 3]),
    ("reading_is_harder_than_it_looks", "76f221c0", &[2]),
    ("the_leader_crashes", "c10f1b03", &[1]),
    ("a_follower_catches_up", "13466bc5", &[1]),
    ("two_leaders_at_once", "32ed6142", &[0]),
    ("an_even_split", "58e1fd00", &[0]),
    ("the_majority_is_lost", "80e3d236", &[0]),
    ("a_one_way_link", "ea9aad0c", &[0]),
    ("a_third_gets_lost", "0fafa7cc", &[1]),
    ("a_loose_cable", "b17b12a7", &[1]),
    ("a_slow_disk", "4b6348d4", &[0]),
    ("a_full_disk", "32f5fca3", &[0]),
    ("a_power_cut", "b503d2f7", &[1]),
    ("what_a_server_saves", "d1c307b0", &[0, 1]),
    ("a_damaged_disk", "d9ef2853", &[1]),
    ("restart_them_all", "e7ed2d1d", &[1]),
    ("snapshots", "1d8c7e2b", &[4]),
    ("changing_the_members", "e106f82e", &[2]),
    ("one_server_at_a_time", "01a3ab15", &[0, 5]),
    ("what_a_hash_holds_together", "b2a2400f", &[2]),
    ("nonce_and_difficulty", "eb24a626", &[3]),
    ("why_a_bank_needs_consensus", "fdc8ad4f", &[0]),
    ("forks_and_the_longest_chain", "fc755b1b", &[1, 4]),
    ("confirmations_and_the_double_spend", "54c9f873", &[1, 2, 4]),
    ("what_the_work_is_for", "76d61992", &[3]),
    ("tampering", "6e8de31d", &[4]),
    ("one_lie_can_lose_a_payment", "132649c9", &[3]),
    ("who_signed_what", "7e55c81b", &[1]),
    ("to_forget_is_to_lie", "2fe90fd7", &[1]),
    ("what_nobody_can_prove", "f8e4dd43", &[1]),
    ("election_restriction", "db2eeb52", &[1]),
    ("commit_current_term", "bca60258", &[3]),
    ("append_consistency", "289542c7", &[1]),
    ("persistent_vote", "6cf74b10", &[1]),
    ("persistent_log", "353b196b", &[0]),
    ("step_down", "dd9117a5", &[0]),
    ("term_increase", "1d4bea8c", &[1]),
    ("read_confirmation", "8c770447", &[0]),
    ("exactly_once", "99894ef8", &[1]),
    ("receipts_in_log", "cb3a3807", &[1]),
    ("verification", "16bd0299", &[0]),
    ("joint_consensus", "de05b77e", &[0]),
    ("pre_vote", "23598668", &[0]),
    ("check_quorum", "956c70a2", &[0]),
    ("opening_block", "856a557a", &[0]),
];
