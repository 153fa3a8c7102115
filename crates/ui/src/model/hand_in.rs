//! The state and the commands of students' workbooks, and of the panel in which they are handed in.

/// The name of a workbook in the store. The default is the one of releases up to 0.8.0.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub(crate) struct WorkbookId(String);

impl WorkbookId {
    pub(crate) fn new(stored: &str) -> Self {
        Self(stored.to_owned())
    }

    pub(crate) fn random(number: u64) -> Self {
        Self(format!("{number:x}"))
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }
}

impl Default for WorkbookId {
    fn default() -> Self {
        Self::new("first")
    }
}

/// The question whose work this is, or an answer to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WorkbookCommand {
    Ask,
    Continue(WorkbookId),
    /// Begins another workbook with this name, which may be empty.
    Begin(String),
}

/// The contents of the panel.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct HandInForm {
    /// The student's name, as it is typed.
    pub(crate) name: String,
    /// The name on the workbook.
    pub(crate) owner: String,
    /// Whether the workbook is getting its first name, which is saved as it is typed.
    pub(crate) is_naming: bool,
    /// The label of the button for a student whose workbook this is not.
    pub(crate) other_student: Option<String>,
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
    /// A sentence on the link that was just restored.
    pub(crate) restored: Option<String>,
    /// Whether the page is in a frame, which is no safe place for work.
    pub(crate) is_in_frame: bool,
    pub(crate) can_delete: bool,
    /// Whether the panel asks to confirm the deletion of the workbook.
    pub(crate) is_confirming: bool,
    /// Whether Learn opened the panel, so that its Close button returns there.
    pub(crate) is_from_learn: bool,
    /// Whether Learn opened it only to ask whose work this is.
    pub(crate) is_only_asking: bool,
}

/// A change in the panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum HandInCommand {
    Name(String),
    /// The name's field was left. Any other name after that may be another student's.
    NameTyped,
    /// Puts the typed name on the workbook, in the place of a misspelt one.
    CorrectName,
    /// The link was copied from its field by hand.
    Copied,
    /// Shows or hides the question whether to delete the workbook.
    Confirm(bool),
    /// Deletes the open workbook: its name, answers, solutions and progress.
    Delete,
    /// Opens the panel, and restores the work in this JSON of the student's own link.
    Restore(String),
}

/// A way to pass the link on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Delivery {
    Copy,
    /// The browser's share dialog.
    Send,
    /// A text file that holds the link.
    File,
    /// A new tab, in which a frame opens the link, or else its lesson.
    OwnTab,
}
