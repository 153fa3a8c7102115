//! The options of the Share panel.

use crate::platform::address::EmbedParts;
use raftbank_sim::sim::Run;
use raftbank_sim::sim::run::Stamp;

/// The options for all share formats. Switching the format keeps the others' values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ShareOptions {
    pub form: Form,
    /// The run's name, or empty.
    pub name: String,
    /// A hint for the recipient on what to watch, or empty.
    pub caption: String,
    /// The parts that an embed shows besides the diagram.
    pub beside: EmbedParts,
    /// The size of the embed, in CSS pixels.
    pub width: u32,
    pub height: u32,
    /// Whether the embed takes the full width of its page instead.
    pub fills_page: bool,
    /// The theme of the embed.
    pub frame_theme: Theme,
    /// The image's index in [`SHAPES`].
    pub shape: usize,
    pub picture_theme: Theme,
    pub has_clients: bool,
    /// Whether the image has a legend.
    pub has_key: bool,
    pub has_caption: bool,
    /// Whether a lesson's link opens at the current step.
    pub opens_at_step: bool,
    /// Whether a solved challenge's link includes the solution.
    pub has_solution: bool,
    /// Whether a lesson is printed with its answers.
    pub has_answers: bool,
}

/// A new value for one of the [`ShareOptions`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShareEdit {
    Form(Form),
    Name(String),
    Caption(String),
    Beside(EmbedParts),
    Width(u32),
    Height(u32),
    FillsPage(bool),
    FrameTheme(Theme),
    Shape(usize),
    PictureTheme(Theme),
    HasClients(bool),
    HasKey(bool),
    HasCaption(bool),
    OpensAtStep(bool),
    HasSolution(bool),
    HasAnswers(bool),
}

/// A format in which a run can be shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Form {
    Link,
    Embed,
    File,
    Picture,
    /// A printed lesson.
    Paper,
}

/// The name of a theme, or `None` to use the recipient's.
pub(crate) type Theme = Option<&'static str>;

/// A preset size for an exported image.
pub(crate) struct Shape {
    pub name: &'static str,
    pub width: u32,
    pub height: u32,
    /// The layout width. A smaller one gives larger text once the image is scaled to `width`.
    pub(crate) laid_out: u32,
}

pub(crate) const SHAPES: [Shape; 3] = [
    Shape { name: "A slide", width: 1920, height: 1080, laid_out: 914 },
    Shape { name: "A figure for a page", width: 1600, height: 1000, laid_out: 800 },
    Shape { name: "A post", width: 1080, height: 1080, laid_out: 540 },
];

impl Default for ShareOptions {
    fn default() -> Self {
        Self {
            form: Form::Link,
            name: String::new(),
            caption: String::new(),
            beside: EmbedParts::Timeline,
            width: 720,
            height: 440,
            fills_page: false,
            frame_theme: None,
            shape: 0,
            picture_theme: Some("light"),
            has_clients: true,
            has_key: false,
            has_caption: false,
            opens_at_step: false,
            has_solution: true,
            has_answers: false,
        }
    }
}

impl ShareOptions {
    pub(crate) fn edit(&mut self, edit: ShareEdit) {
        match edit {
            ShareEdit::Form(value) => self.form = value,
            ShareEdit::Name(value) => self.name = value,
            ShareEdit::Caption(value) => self.caption = value,
            ShareEdit::Beside(value) => self.beside = value,
            ShareEdit::Width(value) => self.width = value,
            ShareEdit::Height(value) => self.height = value,
            ShareEdit::FillsPage(value) => self.fills_page = value,
            ShareEdit::FrameTheme(value) => self.frame_theme = value,
            ShareEdit::Shape(value) => self.shape = value,
            ShareEdit::PictureTheme(value) => self.picture_theme = value,
            ShareEdit::HasClients(value) => self.has_clients = value,
            ShareEdit::HasKey(value) => self.has_key = value,
            ShareEdit::HasCaption(value) => self.has_caption = value,
            ShareEdit::OpensAtStep(value) => self.opens_at_step = value,
            ShareEdit::HasSolution(value) => self.has_solution = value,
            ShareEdit::HasAnswers(value) => self.has_answers = value,
        }
    }

    /// Returns the run with the chosen name and caption, set to open at `from` (`None` is its end).
    /// The rest of its initial view is unchanged.
    pub(crate) fn apply(&self, run: &Run, from: Option<Stamp>) -> Run {
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let mut run = run.clone();
        run.name = filled(&self.name);
        run.initial_view.caption = filled(&self.caption);
        run.initial_view.from = from;
        run
    }

    /// Returns the theme of the chosen format.
    pub(crate) fn theme(&self) -> Theme {
        match self.form {
            Form::Embed => self.frame_theme,
            Form::Picture => self.picture_theme,
            Form::Link | Form::File | Form::Paper => None,
        }
    }
}
