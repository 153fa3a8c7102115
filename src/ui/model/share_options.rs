//! What somebody chooses who shares.

use crate::sim::Run;
use crate::sim::run::Stamp;
use crate::ui::platform::address::Beside;

/// All choices. Each form keeps its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShareOptions {
    pub form: Form,
    /// The run's name; empty for none.
    pub name: String,
    /// What to watch for; empty for nothing.
    pub caption: String,
    /// What a frame in another page shows beside the picture.
    pub beside: Beside,
    /// The frame's size in CSS pixels.
    pub width: u32,
    pub height: u32,
    /// True if it is as wide as the page allows, instead.
    pub fills_page: bool,
    pub frame_theme: Theme,
    /// The picture's place among [`SHAPES`].
    pub shape: usize,
    pub picture_theme: Theme,
    pub has_clients: bool,
    pub has_key: bool,
    pub has_caption: bool,
    /// True if a lesson's link opens at the step that is read.
    pub opens_at_step: bool,
    /// True if a solved challenge's link holds the solution.
    pub has_solution: bool,
    /// True if a lesson is printed with its answers.
    pub has_answers: bool,
}

/// A new value for one of the [`ShareOptions`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareEdit {
    Form(Form),
    Name(String),
    Caption(String),
    Beside(Beside),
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

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    Link,
    Embed,
    File,
    Picture,
    /// A lesson, printed.
    Paper,
}

/// The name of a theme; nothing if it is the reader's choice.
pub type Theme = Option<&'static str>;

pub struct Shape {
    pub name: &'static str,
    pub width: u32,
    pub height: u32,
    /// How wide it is laid out: the smaller it is shown, the larger its text.
    pub(crate) laid_out: u32,
}

pub const SHAPES: [Shape; 3] = [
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
            beside: Beside::Clock,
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
    pub fn edit(&mut self, edit: ShareEdit) {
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

    /// The run with its name, its caption, and the moment at which it opens; `None` is its end. What
    /// else it asks to look at stays.
    pub fn apply(&self, run: &Run, from: Option<Stamp>) -> Run {
        let filled = |text: &str| Some(text.trim().to_owned()).filter(|text| !text.is_empty());
        let mut run = run.clone();
        run.name = filled(&self.name);
        run.look.caption = filled(&self.caption);
        run.look.from = from;
        run
    }

    /// The colours of what others will see.
    pub fn theme(&self) -> Theme {
        match self.form {
            Form::Embed => self.frame_theme,
            Form::Picture => self.picture_theme,
            Form::Link | Form::File | Form::Paper => None,
        }
    }
}
