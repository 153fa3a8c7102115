//! The state and the commands of the panel in which a student hands in finished lessons.

/// The contents of the panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandInForm {
    /// The student's name, as it was typed.
    pub(crate) name: String,
    /// A sentence that counts what the link holds.
    pub(crate) summary: String,
    /// The title of each lesson in the link, and what was done in it.
    pub(crate) rows: Vec<(String, String)>,
    /// Sentences about work that the link lacks, or that the browser does not keep.
    pub(crate) warnings: Vec<String>,
    /// The JSON that the link is to hold. `None` until there is a name and all work is collected.
    pub(crate) json: Option<String>,
    /// The link, once `json` has been compressed.
    pub(crate) link: Option<String>,
    pub(crate) is_copied: bool,
    /// Whether a lesson is being played off screen, to find its questions.
    pub(crate) is_collecting: bool,
    /// The lessons that could not be played since the panel opened.
    pub(crate) unavailable: Vec<&'static str>,
    pub(crate) can_delete: bool,
    /// Whether the panel asks to confirm the deletion of all work.
    pub(crate) is_confirming: bool,
    /// Whether Learn opened the panel, so that its Close button returns there.
    pub(crate) is_from_learn: bool,
}

/// A change in the panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandInCommand {
    Name(String),
    /// Shows or hides the question whether to delete all work.
    Confirm(bool),
    /// Deletes the name, the answers, the solutions and the progress, for the next student.
    Delete,
}

/// A way to pass the link on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Copy,
    /// The browser's share dialog.
    Send,
    /// A text file that holds the link.
    File,
}
