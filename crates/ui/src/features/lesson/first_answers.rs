//! The first answer that the visitor gave to each question, and their text format in localStorage.
//!
//! They are kept by the fingerprint of a lesson's questions, so they never count for reworded ones.
//! Each is one line, such as `3fa04c1d 2 1`, or `3fa04c1d 2 skipped`.

use super::player::{LessonPlayer, Phase};

/// The first answers, oldest first.
#[derive(Debug)]
pub(crate) struct FirstAnswers(Vec<FirstAnswer>);

#[derive(Debug)]
struct FirstAnswer {
    /// The fingerprint of the lesson's questions: a digest of their texts and options.
    questions: String,
    step: usize,
    /// `None` if the visitor skipped the question, and so saw its answer.
    chosen: Option<usize>,
}

impl FirstAnswers {
    /// Reads the lines that [`Self::new_line`] has written, and skips malformed ones.
    pub(crate) fn parse(text: &str) -> Self {
        let parse = |line: &str| {
            let mut words = line.split(' ');
            let (questions, step) = (words.next()?.to_owned(), words.next()?.parse().ok()?);
            Some(FirstAnswer { questions, step, chosen: words.next()?.parse().ok() })
        };
        Self(text.lines().filter_map(parse).collect())
    }

    /// Returns the line for the answer of a step that has begun to play, if that is the first one.
    pub(crate) fn new_line(&self, player: &LessonPlayer) -> Option<String> {
        player.step()?.question.as_ref()?;
        let questions = player.prepared().questions_fingerprint();
        let step = player.step_index();
        if player.phase() == Phase::Reading || self.find(&questions, step).is_some() {
            return None;
        }
        let chosen = player.chosen().map_or("skipped".to_owned(), |chosen| chosen.to_string());
        Some(format!("{questions} {step} {chosen}\n"))
    }

    /// Returns the option that was chosen first at a step of the lesson with these questions.
    pub(crate) fn chosen(&self, questions: &str, step: usize) -> Option<usize> {
        self.find(questions, step)?.chosen
    }

    fn find(&self, questions: &str, step: usize) -> Option<&FirstAnswer> {
        self.0.iter().find(|answer| answer.questions == questions && answer.step == step)
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::features::lesson::player::Source;
    use raftbank_engine::scenario::{Scenario, library, prepare_lesson_exactly};
    use std::rc::Rc;

    #[test]
    fn only_the_first_answer_counts() {
        let entry = library::find("who_may_lead").unwrap();
        let lesson =
            Rc::new(prepare_lesson_exactly(&Scenario::parse(entry.text()).unwrap()).unwrap());
        let mut stored = "nonsense\n1 x 2\n".to_owned();
        let mut take = |step, chosen: Option<usize>| {
            let answers = FirstAnswers::parse(&stored);
            let mut player = LessonPlayer::new(lesson.clone(), Source::Course(entry), step);
            assert!(player.is_asking() && answers.new_line(&player).is_none());
            match chosen {
                Some(chosen) => player.answer(chosen),
                None => player.proceed(),
            };
            answers.new_line(&player).inspect(|line| stored += line).is_some()
        };
        assert!(take(0, Some(1)) && !take(0, Some(0)));
        assert!(take(3, None) && !take(3, Some(1)), "a skipped question has shown its answer");

        let answers = FirstAnswers::parse(&stored);
        let chosen = [0, 3].map(|step| answers.chosen(&lesson.questions_fingerprint(), step));
        assert_eq!(chosen, [Some(1), None]);
    }
}
