//! The Share panel: exports the run as a link, an embedded frame or a file, or a moment as an
//! image.
//!
//! The timeline's position sets where a shared run opens. A preview replaces the cluster diagram.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
#[cfg(target_arch = "wasm32")]
pub(crate) mod image;
pub(crate) mod lesson;
pub(crate) mod print;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::model::queries::rules::missing;
use crate::model::share_options::{Form, SHAPES, Shape, ShareEdit, ShareOptions, Theme};

use crate::text::prose::bytes;

use crate::features::diagram::figure::Figure;
use crate::model::selection::{DiagramState, Emphasis, Pane};
use crate::model::sidebar::{Notice, Title, Tone};
use crate::platform::address::{self, Display, EmbedParts, LinkTarget};
use crate::text::markup::escaped;
use crate::text::time::format_time;
use lesson::LessonShare;
use raftbank_bank::base::{Rules, Span, Time};
use raftbank_sim::action::Action;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::run::link::{LONGEST, SHORT};
use raftbank_sim::sim::{Run, Simulation, Stamped};
use raftbank_text::thousands;
use std::rc::Rc;

/// View model of the Share panel and its preview.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Share {
    pub options: ShareOptions,
    pub link: Link,
    /// Whether the link, embed code or image has been copied.
    pub is_copied: bool,
    /// Set while a lesson is open, in which case the link points to the lesson.
    pub lesson: Option<LessonShare>,
    /// Named moments at which the shared run can open, with their times.
    pub openings: Vec<(&'static str, Time)>,
    /// Index of the opening that matches the displayed time, if any.
    pub opening: Option<usize>,
    /// The displayed time, such as `2.841 s`.
    pub moment: String,
    /// The preview. `None` on a phone, which has no space for it.
    pub preview: Option<Preview>,
}

/// Progress of encoding the run as a link.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Link {
    /// The simulation is running. The link is built once it pauses.
    Waiting,
    /// The run is being replayed to compute its seal (replay checksum). Holds the progress from 0
    /// to 1.
    Sealing(f64),
    Ready(LinkReady),
}

/// The finished link. `address` is `None` if the run is too long for a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LinkReady {
    pub address: Option<String>,
    /// Length of the URL, even if it is too long.
    pub characters: usize,
    pub file_bytes: usize,
}

/// A preview of what recipients will see.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Preview {
    pub title: String,
    pub width: u32,
    pub height: u32,
    /// The cluster diagram, as SVG markup.
    pub picture: Rc<str>,
    /// Whether the preview includes the timeline.
    pub has_clock: bool,
    /// The sidebar, if the preview includes it.
    pub sidebar: Option<PreviewSidebar>,
}

/// The sidebar of a preview, which shows the run's cover.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PreviewSidebar {
    pub cover: Notice,
    pub width: u32,
}

impl LinkReady {
    /// Wraps the URL of a run or of its lesson, discarding it if it is too long.
    pub(crate) fn at(link: String, run: &Run) -> Self {
        let characters = link.len();
        let address = (characters <= LONGEST).then_some(link);
        Self { address, characters, file_bytes: run.to_json().len() }
    }

    /// Tells the user how long the link is, and whether apps may truncate it.
    pub(crate) fn length_note(&self) -> String {
        let characters = thousands(self.characters as u64);
        match self.address {
            None => format!(
                "This run is too long for a link: it takes {characters} characters, and most apps \
                 carry {} at most. Send it as a file.",
                thousands(LONGEST as u64)
            ),
            Some(_) if self.characters > SHORT => format!(
                "{characters} characters. Some apps cut links beyond {}; a file is safer.",
                thousands(SHORT as u64)
            ),
            Some(_) => format!("{characters} characters: short enough for any app."),
        }
    }

    /// Builds the `<iframe>` code that embeds the run in another page.
    pub(crate) fn frame(&self, options: &ShareOptions) -> Option<String> {
        let link = self.address.as_ref()?;
        let ShareOptions { beside, height, frame_theme, .. } = options;
        let mut source = address::write(link, LinkTarget::of(link), Display::Embed);
        // Keep the parameters after the first, which hold a lesson's step or solution.
        let fragment = &link[address::base(link).len()..];
        source += fragment.find('&').map_or("", |rest| &fragment[rest..]);
        source += &format!("&with={}", beside.word());
        source += &frame_theme.map_or(String::new(), |theme| format!("&theme={theme}"));
        let name = options.name.trim();
        let title = escaped(if name.is_empty() { "A run in Raftbank" } else { name });
        let width = options.width.to_string();
        let width = if options.fills_page { "100%" } else { &width };
        Some(format!(
            "<iframe width=\"{width}\" height=\"{height}\" title=\"{title}\" src=\"{}\" \
             style=\"border:0;max-width:100%\" loading=\"lazy\" allow=\"clipboard-write\"></iframe>",
            escaped(&source)
        ))
    }
}

/// Builds a run's file name from its name and the rules that are switched off.
pub(crate) fn file_name(name: Option<&str>, rules: Rules) -> String {
    // Lower-case ASCII only, because the Unicode case tables would add too much to the download.
    let is_kept = |letter: char| {
        letter.is_ascii_alphanumeric() || (!letter.is_ascii() && !letter.is_whitespace())
    };
    let letters = name.unwrap_or("run").chars().map(|letter| letter.to_ascii_lowercase());
    let plain: String = letters.map(|letter| if is_kept(letter) { letter } else { '-' }).collect();
    let words: Vec<&str> = plain.split('-').filter(|word| !word.is_empty()).collect();
    let slug: String = words.join("-").chars().take(60).collect();
    let slug = if slug.is_empty() { "run" } else { &slug };
    let off: Vec<&str> = missing(rules).map(|rule| rule.name()).collect();
    match off.as_slice() {
        [] => format!("raftbank-{slug}.json"),
        few @ ([_] | [_, _]) => format!("raftbank-{slug}-without-{}.json", few.join("-and-")),
        many => format!("raftbank-{slug}-without-{}-rules.json", many.len()),
    }
}

/// Builds the window title from the run's name and the rules that are switched off.
pub(crate) fn window_title(name: Option<&str>, rules: Rules) -> String {
    let off: Vec<&str> = missing(rules).map(|rule| rule.name()).collect();
    let mark = match off.as_slice() {
        [] => String::new(),
        [one] => format!("[without {one}] "),
        many => format!("[without {} rules] ", many.len()),
    };
    match name {
        Some(name) => format!("{mark}{name} · Raftbank"),
        None => format!("{mark}Raftbank: a bank to break"),
    }
}

/// Height of the preview's timeline and width of its sidebar, in CSS pixels.
const TIMELINE_HEIGHT: u32 = 64;
const SIDEBAR_WIDTH: u32 = 308;

/// Margins in CSS pixels around an embedded frame in its mock page, and around the whole preview.
const FRAME_MARGIN: (u32, u32) = (48, 168);
const PREVIEW_MARGIN: (u32, u32) = (64, 96);

impl Share {
    /// Builds the view model for the displayed moment. `headline` is the sidebar's, and `pane` is
    /// the space for a preview, if there is any.
    pub(crate) fn of(
        options: &ShareOptions,
        link: Link,
        branches: &Branches,
        headline: &str,
        pane: Option<Pane>,
    ) -> Self {
        let shown = branches.shown();
        let openings = openings(branches);
        let now = shown.world().now();
        Self {
            opening: openings.iter().position(|(_, at)| *at == now),
            openings,
            moment: format_time(now).replace(' ', "\u{a0}"),
            preview: pane.map(|pane| Preview::of(options, shown, headline, pane)),
            options: options.clone(),
            link,
            is_copied: false,
            lesson: None,
        }
    }

    /// Adapts the panel to share a lesson.
    pub(crate) fn in_lesson(mut self, lesson: LessonShare) -> Self {
        let title = if lesson.is_challenge { "Challenge" } else { "Lesson" };
        self.lesson = Some(lesson);
        if self.options.form != Form::File
            && let Some(Preview { sidebar: Some(sidebar), .. }) = &mut self.preview
        {
            sidebar.cover.title = Title::new(Tone::Name, title);
        }
        self
    }
}

/// Lists the named moments at which a run can open: the start, the last fault and now.
fn openings(branches: &Branches) -> Vec<(&'static str, Time)> {
    let tip = branches.viewed().history().tip().world();
    let fault = tip.actions().iter().rev().find_map(|done: &Stamped| {
        let name = match done.action {
            Action::Crash { .. } => "At the crash",
            Action::Isolate { .. } | Action::Partition { .. } | Action::Cut { .. } => {
                "At the partition"
            }
            _ => return None,
        };
        // Open just after the fault, so that it has taken effect.
        Some((name, done.at + Span::us(1)))
    });
    let mut openings = vec![("At the start", Time::ZERO)];
    openings.extend(fault.filter(|(_, at)| *at < tip.now()));
    openings.push(("Now", tip.now()));
    openings
}

impl Preview {
    /// Builds the preview of the chosen format, at a size that fits the pane.
    fn of(options: &ShareOptions, shown: &Simulation, headline: &str, pane: Pane) -> Self {
        let available = |wide: u32, high: u32| {
            (pane.width.saturating_sub(wide).max(1), pane.height.saturating_sub(high).max(1))
        };
        let (max_width, max_height) = available(PREVIEW_MARGIN.0, PREVIEW_MARGIN.1);
        let (page_width, page_height) = (max_width.min(960), max_height.min(576));
        let (title, width, height, beside) = match options.form {
            Form::Picture => {
                return Self::of_picture(options, shown, headline, (max_width, max_height));
            }
            Form::Embed => {
                let (wide, high) =
                    available(PREVIEW_MARGIN.0 + FRAME_MARGIN.0, PREVIEW_MARGIN.1 + FRAME_MARGIN.1);
                let width = if options.fills_page { wide } else { options.width };
                ("On your page", width.min(wide), options.height.min(high), options.beside)
            }
            Form::Paper => ("The lesson", page_width, page_height, EmbedParts::Nothing),
            Form::Link | Form::File => {
                ("What they will see", page_width, page_height, EmbedParts::Sidebar)
            }
        };

        // The sidebar and the timeline take their share first, and the diagram gets the rest.
        let sidebar = (beside == EmbedParts::Sidebar).then(|| {
            let title = Title::new(Tone::Name, "A shared run");
            let cover = Notice::cover(title, &options.name, &options.caption, headline);
            PreviewSidebar { cover, width: SIDEBAR_WIDTH.min(width / 2) }
        });
        let has_clock = beside != EmbedParts::Nothing;
        let sidebar_width = sidebar.as_ref().map_or(0, |sidebar| sidebar.width);
        let timeline_height = if has_clock { TIMELINE_HEIGHT } else { 0 };
        let diagram = Pane::new(width - sidebar_width, height.saturating_sub(timeline_height));
        let state = DiagramState { pane: diagram, ..DiagramState::default() };
        let picture = Figure { state, ..Figure::default() }.svg(shown).into();
        Self { title: title.to_owned(), width, height, picture, has_clock, sidebar }
    }

    /// Builds the preview of an exported image, scaled to fit with its aspect ratio.
    fn of_picture(
        options: &ShareOptions,
        shown: &Simulation,
        headline: &str,
        (max_width, max_height): (u32, u32),
    ) -> Self {
        let Shape { name, width, height, .. } = SHAPES[options.shape];
        let part = (f64::from(max_width.min(960)) / f64::from(width))
            .min(f64::from(max_height) / f64::from(height));
        let scaled = |length: u32| (f64::from(length) * part) as u32;
        Self {
            title: format!("{name}, {width} by {height}"),
            width: scaled(width),
            height: scaled(height),
            picture: options.figure(headline).svg(shown).into(),
            has_clock: false,
            sidebar: None,
        }
    }
}

impl ShareOptions {
    /// Builds the figure to export, with `headline` as its caption if captions are on.
    pub(crate) fn figure(&self, headline: &str) -> Figure {
        let Shape { width, height, laid_out, .. } = SHAPES[self.shape];
        let pane = Pane::new(width, height).enlarged(laid_out);
        Figure {
            state: DiagramState { pane, ..DiagramState::default() },
            emphasis: Emphasis { is_without_clients: !self.has_clients, ..Emphasis::default() },
            has_key: self.has_key,
            caption: if self.has_caption { headline.to_owned() } else { String::new() },
        }
    }
}
