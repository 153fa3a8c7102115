//! Splits a text into lines, and those into the cells of a table.

use super::amount::is_error_value;
use super::currency::Currencies;
use super::error::{PaymentFileError, Problem};
use super::unicode;

/// The most bytes in a line. A spreadsheet may add 16,384 empty cells.
pub(super) const LINE_BYTES_MAX: usize = 20_000;

/// The characters that separate cells, besides spaces.
const DELIMITERS: [char; 4] = ['\t', ';', '|', ','];

/// The characters that a reader does not see, such as marks of direction and DOS's end of file.
const INVISIBLE: &str =
    "\u{1a}\u{ad}\u{200b}\u{200e}\u{200f}\u{202a}\u{202b}\u{202c}\u{2060}\u{feff}";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Separator {
    Delimiter(char),
    /// One space, or several if the line's names have single ones.
    Spaces,
}
use Separator::Delimiter;

/// A line that is not blank.
pub(super) struct Line<'a> {
    /// The line's number, starting at 1.
    pub number: usize,
    pub written: &'a str,
    /// The line without brackets around it.
    pub content: String,
    /// Whether the line begins with a `#` that may make it a comment. It may still be the header.
    pub has_hash: bool,
}

/// The cells of a line, or of several if a quoted cell runs over them.
#[derive(Clone)]
pub(super) struct Row<'a> {
    pub lines: &'a [Line<'a>],
    pub separator: Separator,
    /// The cells, empty ones too.
    pub cells: Vec<String>,
}

impl Separator {
    pub(super) const COMMA: Self = Self::Delimiter(',');

    /// The comma comes after the other delimiters, because an amount or a name may contain one.
    pub(super) const ALL: [Self; 5] =
        [Delimiter('\t'), Delimiter(';'), Delimiter('|'), Self::COMMA, Self::Spaces];
}

/// Iterates over the lines of a text, without empty rows, rules such as `|---|`, and Excel's `sep=;`.
pub(super) fn lines(text: &str) -> impl Iterator<Item = Result<Line<'_>, PaymentFileError>> {
    let is_blank = |line: &str| {
        let is_filling =
            |letter: char| letter.is_whitespace() || ",;|-=_:+()[]#\u{1a}".contains(letter);
        line.chars().all(is_filling) || line.trim_start_matches('"').starts_with("sep=")
    };
    let lines = (1..).zip(text.lines()).filter(move |(_, written)| !is_blank(written));
    lines.map(|(number, written)| {
        let mut line = Line { number, written, content: String::new(), has_hash: false };
        if written.len() > LINE_BYTES_MAX {
            return Err(Problem::LongLine.at(&line));
        }
        line.content = without_brackets(&plain(written)).to_owned();
        line.has_hash = line.text().starts_with('#');
        Ok(line)
    })
}

/// Writes each letter in one way: `ë` as one character, quotes straight, and full-width forms narrow.
fn plain(text: &str) -> String {
    // In a table with ASCII separators, a full-width comma is part of a cell.
    let has_delimiter = text.contains(DELIMITERS);
    let composed = if text.is_ascii() { text.to_owned() } else { unicode::composed(text) };
    let letters = composed.chars().filter(|letter| !INVISIBLE.contains(*letter));
    let narrow = |letter| match letter {
        '“' | '”' | '„' if !text.contains('"') => '"',
        '‘' | '’' => '\'',
        '，' | '；' | '｜' if has_delimiter => letter,
        '！'..='～' => char::from((u32::from(letter) - u32::from('！')) as u8 + b'!'),
        '\u{3000}' => ' ',
        _ => letter,
    };
    letters.map(narrow).collect()
}

/// Removes a comment that follows an amount, as in `3 1 2  # rent`. The `#` of `Shop #2` stays.
fn without_comment(text: &str) -> &str {
    let follows_amount = |before: &str| {
        let before = before.strip_suffix(", ").unwrap_or(before);
        let before = before.trim_end().trim_end_matches([')', ']', '}', '"', '\'']);
        let unit = before.rsplit(|letter: char| letter.is_ascii_digit()).next().unwrap_or_default();
        unit.len() < before.len() && (unit.is_empty() || Currencies::of(unit).is_some())
    };
    let comment = text.find('#').map(|start| text.split_at(start)).filter(|(before, comment)| {
        let is_quoted = before.matches('"').count() % 2 == 1;
        let is_cell = comment[1..].starts_with(char::is_numeric)
            || comment.split([' ', '\t', ',', ';']).take(1).any(is_error_value);
        follows_amount(before) && !is_quoted && !is_cell
    });
    comment.map_or(text, |(before, _)| before.trim_end())
}

/// Removes the brackets of `(B, C, 5),`, or the quotes of a spreadsheet with whole rows in one column.
fn without_brackets(text: &str) -> &str {
    let listed = text.trim().trim_end_matches([',', ';']);
    let mut brackets = [('(', ')'), ('[', ']'), ('{', '}')].into_iter();
    let bracketed = brackets.find_map(|(open, close)| listed.strip_circumfix(open, close));
    let quoted = text.trim().strip_circumfix('"', '"');
    bracketed.or(quoted.filter(|inner| !inner.is_empty() && !inner.contains('"'))).unwrap_or(text)
}

/// Splits lines into rows, by the rules of CSV.
pub(super) fn rows<'a>(lines: &'a [Line<'a>], separator: Separator) -> Vec<Row<'a>> {
    let delimiter = if let Delimiter(delimiter) = separator { delimiter } else { ' ' };
    // The space keeps the reader from skipping a line that has become empty.
    let mut is_in_quotes = false;
    let line_of_csv = |line: &Line| {
        // A quote in a comment must not swallow the lines below it.
        if line.has_hash && line.content.starts_with("# ") && !is_in_quotes {
            return line.content.replace('"', "") + " \n";
        }
        is_in_quotes ^= line.content.matches('"').count() % 2 == 1;
        as_csv(&line.content, delimiter) + " \n"
    };
    let text: String = lines.iter().map(line_of_csv).collect();
    let mut builder = csv::ReaderBuilder::new();
    builder.delimiter(delimiter as u8).has_headers(false).flexible(true);
    let mut reader = builder.from_reader(text.as_bytes());

    let mut rows = Vec::new();
    let mut record = csv::StringRecord::new();
    let mut start = 0;
    while reader.read_record(&mut record).expect("the text is in memory, and is UTF-8") {
        let end = reader.position().line() as usize - 1;
        let mut cells: Vec<_> = record.iter().map(cleaned).collect();
        if separator == Separator::Spaces {
            cells = words_as_cells(cells);
        }
        if cells.iter().any(|cell| !cell.is_empty()) {
            rows.push(Row { lines: &lines[start..end], separator, cells });
        }
        start = end;
    }
    rows
}

/// Undoes what people type and CSV does not allow: spaces before a quote, and gaps as separators.
fn as_csv(content: &str, delimiter: char) -> String {
    let aligned: Vec<_> =
        content.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
    let without_indent = |part: &str| match part.trim_start() {
        quoted if quoted.starts_with('"') => quoted.to_owned(),
        _ => part.to_owned(),
    };
    let parts: Vec<String> = match delimiter {
        ' ' if aligned.len() >= 3 && !content.contains('"') => {
            aligned.iter().map(|cell| format!("\"{cell}\"")).collect()
        }
        ' ' => content.split_ascii_whitespace().map(str::to_owned).collect(),
        _ => content.split(delimiter).map(without_indent).collect(),
    };
    parts.join(&delimiter.to_string())
}

/// Removes the commas of `Alice, Bob 10`, and keeps a currency with its amount, as in `10 €`.
fn words_as_cells(words: Vec<String>) -> Vec<String> {
    let words = words.iter().map(|word| word.trim_end_matches(DELIMITERS));
    let mut cells: Vec<_> = words.filter(|word| !word.is_empty()).map(str::to_owned).collect();
    // The `#` of a comment is no cell, so that `# to from amount` has three.
    if cells.first().is_some_and(|first| first == "#") {
        cells.remove(0);
    }
    if let [_, _, third, fourth] = &cells[..]
        && Currencies::of(third).or(Currencies::of(fourth)).is_some()
    {
        cells[2] = format!("{third} {fourth}");
        cells.truncate(3);
    }
    cells
}

fn cleaned(cell: &str) -> String {
    let cell = cell.trim();
    let cell = cell.strip_circumfix('\'', '\'').unwrap_or(cell);
    // NumPy writes 10 as `1.000000000000000000e+01`. A spreadsheet's `1.23E+11` has lost digits.
    let has_all_digits = cell.split_once(['e', 'E']).is_some_and(|(digits, power)| {
        power.starts_with('+') && power.parse().is_ok_and(|power: usize| digits.len() > power + 1)
    });
    match cell.parse::<f64>() {
        Ok(number) if has_all_digits && number < 1e15 => number.to_string(),
        _ => cell.split_whitespace().collect::<Vec<_>>().join(" "),
    }
}

impl<'a> Row<'a> {
    pub(super) fn line(&self) -> &'a Line<'a> {
        &self.lines[0]
    }

    pub(super) fn is_delimited(&self) -> bool {
        self.separator != Separator::Spaces
    }

    /// Returns the cells that are not empty.
    pub(super) fn filled(&self) -> Vec<&str> {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty()).collect()
    }
}

impl Line<'_> {
    /// Returns the line without the separators of empty cells around it.
    pub(super) fn text(&self) -> &str {
        self.content.trim().trim_matches(DELIMITERS).trim()
    }

    /// Returns the words of the line, whatever separates them.
    pub(super) fn words(&self) -> Vec<&str> {
        let is_gap = |letter: char| letter.is_whitespace() || ",;|\"".contains(letter);
        let words = self.content.split(is_gap).map(|word| word.trim_matches('\''));
        words.filter(|word| !word.is_empty()).collect()
    }

    /// Removes the comment at its end, if it has one.
    pub(super) fn remove_comment(&mut self) {
        if self.content.contains('#') {
            self.content = without_brackets(without_comment(&plain(self.written))).to_owned();
        }
    }
}
