//! The parts of a scenario that its statements do not hold: `show` lines and `intended` marks.
//!
//! [`Statement`] is released and cannot grow, so these are handed to the player beside it.

use super::view::Show;
use super::{Player, Scenario, Statement};
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Annotations {
    /// The views that the remaining steps of the lesson open.
    views: VecDeque<Option<Show>>,
    /// The lines of the intended answers.
    marks: Vec<usize>,
    is_lesson: bool,
}

impl Annotations {
    pub(super) fn of(scenario: &Scenario) -> Self {
        Self {
            views: scenario.views().into(),
            marks: scenario.marks(),
            is_lesson: scenario.is_lesson(),
        }
    }

    /// Gives the player what belongs to the statement that it is about to execute.
    pub(super) fn hand_over(
        &mut self,
        player: &mut Option<Player>,
        line: usize,
        statement: &Statement,
    ) {
        let Some(player) = player else { return };
        // Only a lesson's marks depend on the balances that an older release read.
        player.past.former_meanings.balances_ignore_stopped &= self.is_lesson;
        match statement {
            Statement::Step(_) => player.lesson.next_view = self.views.pop_front().flatten(),
            Statement::Answer { .. } if self.marks.contains(&line) => {
                player.lesson.intend_next_answer(line);
            }
            _ => {}
        }
    }
}
