//! The dimensions of the logs' grid, and the choice of the words that fit into it. All lengths are in
//! CSS pixels at the browser's default font size.

use super::{Options, Place, Progress};
use crate::features::diagram::text_width::{TEXT_MIN, tight_width};
use raftbank_view::ClusterView;

/// The width below which the notes get only what the columns leave, as on a phone.
const NARROW: f64 = 560.0;

/// The height of the headings.
const HEADINGS: f64 = 22.0;

/// The least height of a row, and the least one at which a cell has two lines.
const ROW_MIN: f64 = 16.0;
const TALL_ROW: f64 = 38.0;

/// The least width of a column that holds only a term, and of one that holds a few letters more.
const TERM_COLUMN: f64 = 24.0;
const BRIEF_COLUMN: f64 = 52.0;

/// The fewest columns that are shown.
const COLUMNS_MIN: u64 = 3;

/// The room of a cell's gap and padding.
const CELL_MARGIN: f64 = 16.0;

/// The room of a short term beside a cell's contents, and that of a symbol.
const TERM_WIDTH: f64 = 22.0;
const GLYPH_WIDTH: f64 = 15.0;

/// The width of the notes on a phone, and the space before them.
const NARROW_NOTES: f64 = 92.0;
const NOTE_INDENT: f64 = 14.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Shape {
    pub columns: u64,
    /// The widths of the names, of a column and of the notes, which may have none.
    pub name_width: f64,
    pub column_width: f64,
    pub note_width: f64,
    pub row_height: f64,
    /// The font size of the cells' contents and of the notes.
    pub text: f64,
}

impl Shape {
    /// Divides a pane among the servers and the indexes up to `newest`.
    pub(super) fn new(view: &ClusterView, options: &Options, newest: u64) -> Self {
        let (width, height) = (f64::from(options.pane.size.0), f64::from(options.pane.size.1));
        let (is_main, is_narrow) = (options.place == Place::Main, width < NARROW);
        let row_max = match options.place {
            Place::Strip => 30.0,
            Place::Workspace => 48.0,
            Place::Main if is_narrow => 50.0,
            Place::Main => 84.0,
        };
        let share = (height - HEADINGS) / view.servers.len().max(1) as f64;
        let row_height = share.clamp(ROW_MIN, row_max).floor();
        let text = match row_height {
            _ if is_narrow || !is_main => TEXT_MIN,
            ..TALL_ROW => 13.0,
            _ => 15.0,
        };

        // A name stands in a badge, with its label beside it.
        let names = view.servers.iter().map(|server| tight_width(&server.name, text + 1.0));
        let labels = options.labels.values().map(|label| tight_width(label, text + 3.0) + 4.0);
        let name_width = (names.fold(0.0, f64::max) + labels.fold(0.0, f64::max) + 22.0).ceil();

        // The main picture widens its columns to fill the pane. Elsewhere they have one width.
        let wanted =
            if is_main { options.reserved_columns.max(newest).max(COLUMNS_MIN) } else { u64::MAX };
        let note_width = if is_narrow {
            let is_roomy = width - name_width - NARROW_NOTES >= wanted as f64 * BRIEF_COLUMN;
            if is_roomy && row_height >= 2.0 * ROW_MIN { NARROW_NOTES } else { 0.0 }
        } else if !is_main && options.progress == Progress::Shown && row_height < TALL_ROW {
            290.0_f64.min(width / 3.0)
        } else {
            13.5 * text + NOTE_INDENT
        };
        let room = (width - name_width - note_width).max(TERM_COLUMN);
        let fitting = |column_width: f64| ((room / column_width) as u64).max(1);
        let columns = match options.place {
            // Only the columns of a lesson's own logs get narrower than their contents need.
            Place::Main => {
                let reserved = options.reserved_columns.min(fitting(TERM_COLUMN));
                wanted.min(fitting(BRIEF_COLUMN).max(reserved))
            }
            _ if row_height >= TALL_ROW || is_narrow => fitting(76.0),
            Place::Strip => fitting(124.0).max(COLUMNS_MIN),
            Place::Workspace => fitting(84.0),
        };
        let column_width = (room / columns as f64).min(176.0).floor();
        Self { columns, name_width, column_width, note_width, row_height, text }
    }

    /// Whether a cell has its term on a line of its own, above its contents.
    pub(crate) fn is_tall(self) -> bool {
        self.row_height >= TALL_ROW
    }

    pub(crate) fn has_notes(self) -> bool {
        self.note_width > 0.0
    }

    /// Whether a column has room for a symbol beside its term or its index.
    pub(crate) fn has_glyphs(self) -> bool {
        self.column_width >= 40.0
    }

    pub(super) fn term(self, term: u64) -> String {
        let is_in_full = self.is_tall() && self.column_width >= 72.0;
        if is_in_full { format!("term {term}") } else { format!("t{term}") }
    }

    /// Returns the first wording that fits into a cell that is `span` columns wide, beside its term
    /// and so many symbols. Returns an empty text if none does.
    pub(super) fn fit_contents(self, wordings: Vec<String>, span: u64, glyphs: u8) -> String {
        let term = if self.is_tall() { 0.0 } else { TERM_WIDTH };
        let taken = CELL_MARGIN + term + GLYPH_WIDTH * f64::from(glyphs);
        let room = self.column_width * span as f64 - taken;
        let fits = |wording: &String| tight_width(wording, self.text) <= room;
        wordings.into_iter().find(fits).unwrap_or_default()
    }

    pub(super) fn fit_heading(self, [long, short]: [String; 2]) -> String {
        let fits = tight_width(&long, self.text) + 2.0 * GLYPH_WIDTH <= self.column_width;
        if fits { long } else { short }
    }

    /// Keeps a note's first phrase, and as many of the next ones as its lines have room for.
    pub(super) fn fit_note(self, mut phrases: Vec<String>) -> Vec<String> {
        let line_width = self.note_width - NOTE_INDENT;
        let lines_max = (self.row_height / (1.2 * self.text)).floor().max(1.0);
        let (mut lines, mut used) = (1.0, 0.0);
        let fitting = phrases.iter().take_while(|phrase| {
            let width = tight_width(phrase, self.text);
            if used > 0.0 && used + width > line_width {
                lines += 1.0;
                used = 0.0;
            }
            // A phrase that is wider than a line wraps, and leaves no room beside it.
            lines += (width / line_width).ceil() - 1.0;
            used += width + self.text / 2.0;
            lines <= lines_max
        });
        let count = if self.has_notes() { fitting.count().max(1) } else { 0 };
        phrases.truncate(count);
        phrases
    }
}
