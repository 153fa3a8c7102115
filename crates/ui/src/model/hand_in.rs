//! The state and the commands of the panel in which a student hands in their work.

/// The contents of the panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HandInForm {
    /// The student's name, as it was typed.
    pub(crate) name: String,
    /// The name that the work in this browser had before anything was typed.
    pub(crate) owner: String,
    /// A sentence that counts what the link holds.
    pub(crate) summary: String,
    /// The title of each lesson in the link, and what was done in it.
    pub(crate) rows: Vec<(String, String)>,
    /// Sentences about work that the link lacks, or that the browser does not keep.
    pub(crate) warnings: Vec<String>,
    /// The JSON that the link is to hold. `None` until there is a name, and some work.
    pub(crate) json: Option<String>,
    /// The link, once `json` has been compressed.
    pub(crate) link: Option<String>,
    pub(crate) is_copied: bool,
    /// A sentence on the link that was just added to this browser's work.
    pub(crate) restored: Option<String>,
    /// A link that waits until the student has said whose the work in this browser is.
    pub(crate) offered: Option<OfferedLink>,
    /// Whether the page is in a frame, which is no safe place for work.
    pub(crate) is_in_frame: bool,
    pub(crate) can_delete: bool,
    /// Whether the panel asks to confirm the deletion of all work.
    pub(crate) is_confirming: bool,
    /// Whether Learn opened the panel, so that its Close button returns there.
    pub(crate) is_from_learn: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OfferedLink {
    pub json: String,
    /// Paragraphs on the work in this browser and in the link, and on what a merge would replace.
    pub forecast: Vec<String>,
}

/// A change in the panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandInCommand {
    Name(String),
    /// Shows or hides the question whether to delete all work.
    Confirm(bool),
    /// Deletes the name, the answers, the solutions and the progress, for the next student. A link
    /// that waits is then restored.
    Delete,
    /// Opens the panel, and adds the work in this JSON of the student's own link. If the browser
    /// has other work, it asks first.
    Restore(String),
    /// Answers the question whether to merge a link with the work in this browser.
    Accept(bool),
}

/// A way to pass the link on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    Copy,
    /// The browser's share dialog.
    Send,
    /// A text file that holds the link.
    File,
    /// A new tab, in which a frame opens the link, or else its lesson.
    OwnTab,
}
