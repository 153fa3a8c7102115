//! Commands for moving through a lesson, or a challenge: a lesson in which the user must reach a
//! goal.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LessonCommand {
    /// Plays the current step, skips to its end, or moves to the next one.
    Next,
    /// Returns to the start of this step, or of the previous one.
    Back,
    Answer(usize),
    /// Leaves the lesson or the guide, and keeps its bank for free play.
    Free,
    /// Restarts the challenge, or plays a file of payments from its start.
    Again,
    Hint,
    /// Plays the challenge's solution.
    Solve,
    /// Shows or hides the choice of a rule to switch off.
    ChooseRule(bool),
    /// Starts the challenge's round with this index.
    Round(usize),
    /// Shows the answer to a question, which then gets no mark.
    GiveUp,
}
