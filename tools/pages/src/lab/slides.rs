//! The lab on a projector, where two keys lead through an exercise: the question, its answer, the
//! steps of that explanation, and then the explanation of each further choice.

use super::{Change, Lab};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    Forward,
    Back,
}

impl Lab {
    pub(crate) fn turn(&mut self, direction: Direction) {
        if let Some(change) = self.change_for(direction) {
            self.apply(change);
        }
    }

    /// Returns the change that leads to the next or the previous slide, if there is one.
    pub(crate) fn change_for(&self, direction: Direction) -> Option<Change> {
        let choices = self.quiz.as_ref().map_or(0, |quiz| quiz.choices.len());
        let Some((choice, explanation)) = &self.explained else {
            return (direction == Direction::Forward && choices > 0).then_some(Change::Reveal);
        };
        // Where only one choice is right, all have the same explanation.
        let explained_choices = if self.question.is_multi_select() { 0..choices } else { 0..0 };
        let other_choice =
            |other: usize| explained_choices.contains(&other).then_some(Change::Choose(other));
        match (direction, self.step) {
            (Direction::Forward, step) => match step.map_or(0, |step| step + 1) {
                next if next < explanation.steps.len() => Some(Change::Step(Some(next))),
                _ => other_choice(choice + 1),
            },
            (Direction::Back, Some(step)) => Some(Change::Step(step.checked_sub(1))),
            (Direction::Back, None) => {
                Some(choice.checked_sub(1).and_then(other_choice).unwrap_or(Change::TryAgain))
            }
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use raftbank_lab::{Logs, Question};

    /// Turns the slides to their end, and returns the explained choice and the step of each.
    fn slides(lab: &mut Lab, direction: Direction) -> Vec<(Option<usize>, Option<usize>)> {
        let next = || {
            lab.change_for(direction)?;
            lab.turn(direction);
            Some((lab.explained.as_ref().map(|(choice, _)| *choice), lab.step))
        };
        std::iter::from_fn(next).take(1_000).collect()
    }

    #[test]
    fn an_election_is_explained_for_each_candidate_in_turn() {
        let mut lab = Lab::of(&Logs::figure_7());
        let candidates: Vec<_> = (0..7).map(|choice| (Some(choice), None)).collect();
        assert_eq!(slides(&mut lab, Direction::Forward), candidates);
        assert_eq!(slides(&mut lab, Direction::Back).len(), 7);
    }

    #[test]
    fn every_question_has_a_last_slide_and_a_way_back() {
        for question in Question::ALL {
            let mut lab = Lab::of(&Logs::figure_7());
            lab.apply(Change::Ask(question));
            let shown = slides(&mut lab, Direction::Forward);
            assert!((1..100).contains(&shown.len()), "{}", question.text());
            let steps = lab.explanation().unwrap().steps.len();
            assert_eq!(lab.step, steps.checked_sub(1), "{}", question.text());
            assert_eq!(slides(&mut lab, Direction::Back).last(), Some(&(None, None)));
        }
    }
}
