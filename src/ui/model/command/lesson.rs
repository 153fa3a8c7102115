//! What the reader of a lesson or a challenge can ask for.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonCommand {
    /// On: the step, the rest of it, or the next one.
    Next,
    /// Back to the beginning of this step, or of the one before.
    Back,
    Answer(usize),
    /// The same bank, to do with it whatever one likes.
    Free,
    /// Another attempt at the challenge.
    Again,
    Hint,
    Solve,
}
