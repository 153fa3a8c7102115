//! Splits a text into rows of cells.
//!
//! A file has one separator, which most of its first lines use. People also type lines such as
//! `(B, C, 5)` between the others, so a line that this separator does not fit may have its own.

use super::{accounts, amount};
use csv_core::{ReadFieldResult, Reader, ReaderBuilder};

/// The number of lines that choose the file's separator.
const VOTING_LINES: usize = 50;

/// The number of lines over which a quoted cell may run, as a wrapped heading does.
const CELL_LINES_MAX: usize = 5;

/// The number of characters that are read in a line. A spreadsheet may add 16,384 empty cells.
const LINE_LENGTH_MAX: usize = 20_000;

/// The characters that separate cells, besides spaces.
const DELIMITERS: [char; 4] = ['\t', ';', '|', ','];

/// The quotes and brackets around a cell. Round brackets can mean a negative amount, and are not here.
const WRAPPERS: &str = "[]{}<>\"'`‘’";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Separator {
    Tab,
    Semicolon,
    Bar,
    Space,
    Comma,
}

/// A line that has more than a comment.
#[derive(Debug)]
pub(super) struct Row {
    /// The line's number, starting at 1.
    pub line: usize,
    /// The line as it was written.
    pub text: String,
    /// The line without its comment.
    pub content: String,
    /// The cells, empty ones too.
    pub cells: Vec<String>,
    pub separator: Separator,
    /// Whether the line is not separated as the rest of the file is.
    pub is_irregular: bool,
}

impl Separator {
    /// The comma is last, because an amount may contain one.
    const ALL: [Self; 5] = [Self::Tab, Self::Semicolon, Self::Bar, Self::Space, Self::Comma];

    fn byte(self) -> u8 {
        match self {
            Self::Tab => b'\t',
            Self::Semicolon => b';',
            Self::Bar => b'|',
            Self::Space => b' ',
            Self::Comma => b',',
        }
    }

    /// Reads the line `sep=;`, by which a file tells Excel its separator.
    fn declared_by(content: &str) -> Option<Self> {
        let declared = content.trim_start_matches('"').strip_prefix("sep=")?.bytes().next();
        Self::ALL.into_iter().find(|separator| separator.byte() == declared.unwrap_or(b'\t'))
    }
}

impl Row {
    /// Returns the cells that are not empty.
    pub(super) fn filled(&self) -> Vec<&str> {
        filled(&self.cells)
    }

    /// Returns the positions of the cells that are not empty.
    pub(super) fn positions(&self) -> Vec<usize> {
        (0..self.cells.len()).filter(|position| !self.cells[*position].is_empty()).collect()
    }

    /// Returns the words of the line, whatever its cells are.
    pub(super) fn words(&self) -> Vec<&str> {
        let is_gap = |letter: char| letter.is_whitespace() || ",;|:()[]{}<>\"".contains(letter);
        let words = self.content.split(is_gap).map(|word| word.trim_matches(is_padding));
        words.filter(|word| !word.is_empty()).collect()
    }

    /// Whether the row has cells as a spreadsheet saves them, so that one can be empty.
    pub(super) fn is_delimited(&self) -> bool {
        self.separator != Separator::Space
    }
}

/// Returns the first `count` rows of a text whose line endings are normalized.
pub(super) fn rows(text: &str, count: usize) -> Vec<Row> {
    let mut splitter = Splitter::default();
    let mut lines = Vec::new();
    let mut declared = None;
    for (line, text) in records(text) {
        if lines.len() == count {
            break;
        }
        let content = splitter.content(&text);
        match Separator::declared_by(&content) {
            Some(separator) if lines.is_empty() => declared = Some(separator),
            // An empty row of a spreadsheet, or a rule below a header.
            _ if content.chars().all(|letter| is_padding(letter) || "()-=_:+".contains(letter)) => {
            }
            _ => lines.push((line, text, content)),
        }
    }

    let contents = lines.iter().map(|(_, _, content)| content.as_str());
    let usual = declared.unwrap_or_else(|| splitter.most_used(contents.take(VOTING_LINES)));
    let row = |(line, text, content): (usize, String, String)| {
        let (separator, cells, is_irregular) = match splitter.usual_or_other(&content, usual) {
            Split::Usual(cells) => (usual, cells, false),
            Split::Other(separator, cells) => (separator, cells, true),
        };
        Row { line, text, content, cells, separator, is_irregular }
    };
    lines.into_iter().map(row).collect()
}

/// Iterates over the numbered lines, and joins those that a quoted cell runs over.
fn records(text: &str) -> impl Iterator<Item = (usize, String)> {
    let has_open_quote = |line: &str| line.matches('"').count() % 2 == 1;
    let mut lines = (1..).zip(text.lines());
    std::iter::from_fn(move || {
        let (number, first) = lines.next()?;
        let mut record = first.to_owned();

        // A payment or a comment with a stray quote must not swallow the lines below it.
        let is_whole = |line: &str| line.contains('#') || ends_with_digit(line);
        if has_open_quote(first) && !is_whole(first) {
            let mut below = (1..=CELL_LINES_MAX).zip(lines.clone().map(|(_, line)| line));
            let last = below.find(|(_, line)| has_open_quote(line) || is_whole(line));
            let closing = last.filter(|(_, line)| has_open_quote(line) && !line.starts_with('"'));
            for (_, line) in lines.by_ref().take(closing.map_or(0, |(count, _)| count)) {
                record = format!("{record} {line}");
            }
        }

        // The ellipsis spoils a line that is cut short, unless it falls into a comment.
        if let Some((end, _)) = record.char_indices().nth(LINE_LENGTH_MAX) {
            record.replace_range(end.., "…");
        }
        Some((number, record))
    })
}

enum Split {
    Usual(Vec<String>),
    Other(Separator, Vec<String>),
}

/// A CSV reader for each separator that has been tried. Building one takes longer than reading a line.
#[derive(Default)]
struct Splitter([Option<Reader>; Separator::ALL.len()]);

impl Splitter {
    /// Returns a line without its comment, and with straight quotes.
    fn content(&mut self, text: &str) -> String {
        let text = text.replace(['“', '”', '„', '«', '»'], "\"");
        let content = match text.find('#') {
            Some(start) if self.begins_comment(&text, start) => &text[..start],
            _ => &text,
        };

        // A stray quote would make one cell of the rest of the line.
        if content.matches('"').count() % 2 == 1 {
            return content.replace('"', "");
        }

        // A spreadsheet that has whole payments in one column quotes each line.
        let is_outside = |letter| letter != '"' && (is_padding(letter) || "()".contains(letter));
        let inner = content.trim_matches(is_outside).strip_prefix('"');
        match inner.and_then(|inner| inner.strip_suffix('"')) {
            Some(inner) if !inner.contains('"') && ends_with_digit(inner) => {
                content.replace('"', "")
            }
            _ => content.to_owned(),
        }
    }

    /// Tells a comment from a `#` in a cell, as in `#REF!` or `Account #`.
    fn begins_comment(&mut self, text: &str, start: usize) -> bool {
        let (before, rest) = text.split_at(start);
        if ends_with_digit(before)
            && before.split(is_padding).filter(|word| !word.is_empty()).count() > 2
        {
            return true;
        }
        let mut has_three_cells = |text: &str| {
            let mut delimited = Separator::ALL.into_iter().filter(|kind| *kind != Separator::Space);
            delimited.any(|separator| filled(&self.split(text, separator)).len() >= 3)
        };
        if amount::begins_with_error_value(rest) {
            return has_three_cells(before);
        }
        let is_quoted = before.matches('"').count() % 2 == 1 && rest.contains('"');
        before.chars().all(is_padding)
            || (!is_quoted && (has_three_cells(before) || !has_three_cells(text)))
    }

    fn most_used<'a>(&mut self, contents: impl Iterator<Item = &'a str>) -> Separator {
        let mut votes = [0; Separator::ALL.len()];
        for content in contents {
            // The spaces of `Alice, Bob, 10` only follow its commas.
            let has_list = content.split('"').step_by(2).any(|unquoted| unquoted.contains(", "));
            let own = Separator::ALL.into_iter().find(|separator| {
                let cells = self.split(content, *separator);
                match separator {
                    Separator::Space => are_three_words(&cells) && !has_list,
                    _ => cells.len() >= 3 && filled(&cells).len() >= 2,
                }
            });
            own.inspect(|separator| votes[*separator as usize] += 1);
        }
        // A title of three words must not outvote a single payment.
        let rank = |separator: &Separator| match votes[*separator as usize] {
            0 => (0, *separator == Separator::Space),
            count => (count, *separator != Separator::Space),
        };
        Separator::ALL.into_iter().rev().max_by_key(rank).unwrap_or(Separator::Space)
    }

    /// Splits a line at the file's separator, unless only another one gives three cells.
    fn usual_or_other(&mut self, content: &str, usual: Separator) -> Split {
        let fits = |separator, cells: &[String]| match separator {
            Separator::Space => are_three_words(cells),
            _ => filled(cells).len() == 3,
        };
        let cells = self.split(content, usual);
        if fits(usual, &cells) {
            return Split::Usual(cells);
        }
        let others = Separator::ALL.map(|other| (other, self.split(content, other)));
        let fitting = others.iter().find(|(other, cells)| fits(*other, cells)).cloned();
        // Any other row with cells is wrong, and its cells let the error say why.
        let has_cells =
            |(other, cells): &(_, Vec<_>)| *other != Separator::Space && cells.len() >= 3;
        let wrong = || others.into_iter().find(has_cells).filter(|_| usual == Separator::Space);
        let Some((separator, other)) = fitting.or_else(|| mixed(content)).or_else(wrong) else {
            return Split::Usual(cells);
        };

        // `Ann Lee,,10` lacks a receiver, and does not pay Lee. `Alice Bob 10,,` is a payment.
        let is_row_of_table = usual != Separator::Space && cells.len() >= 3;
        let of_bank = filled(&other).into_iter().filter(|cell| accounts::is_of_bank(cell)).count();
        if is_row_of_table && of_bank < 2 {
            Split::Usual(cells)
        } else {
            Split::Other(separator, other)
        }
    }

    fn split(&mut self, content: &str, separator: Separator) -> Vec<String> {
        // The reader sees a quote only at the very start of a cell, and people put spaces there.
        let delimiter = char::from(separator.byte());
        let input = match separator {
            Separator::Space => content.split_ascii_whitespace().collect::<Vec<_>>().join(" "),
            _ => {
                let parts = content.split(delimiter).map(|part| {
                    if part.trim_start().starts_with('"') { part.trim_start() } else { part }
                });
                parts.collect::<Vec<_>>().join(&delimiter.to_string())
            }
        };

        let build = || ReaderBuilder::new().delimiter(separator.byte()).build();
        let reader = self.0[separator as usize].get_or_insert_with(build);
        reader.reset();
        let (mut input, mut cells) = (input.as_bytes(), Vec::new());
        let (mut buffer, mut length) = (vec![0; input.len() + 1], 0);
        loop {
            let (result, read, written) = reader.read_field(input, &mut buffer[length..]);
            input = &input[read..];
            length += written;
            match result {
                ReadFieldResult::InputEmpty => {}
                ReadFieldResult::Field { .. } => {
                    cells.push(String::from_utf8_lossy(&buffer[..length]).into_owned());
                    length = 0;
                }
                ReadFieldResult::OutputFull | ReadFieldResult::End => break,
            }
        }
        if separator == Separator::Space { as_words(&cells) } else { cleaned(&cells) }
    }
}

/// Splits a line that mixes separators, such as `Alice, Bob 10`, unless that would cut a number in two.
fn mixed(content: &str) -> Option<(Separator, Vec<String>)> {
    let cuts_number = content.as_bytes().windows(3).any(|three| {
        three[0].is_ascii_digit() && b",'".contains(&three[1]) && three[2].is_ascii_digit()
    });
    let content = content.replace(")(", ") (");
    let is_gap = |letter| is_padding(letter) && !matches!(letter, '\'' | '’');
    let words = as_words(&content.split(is_gap).map(str::to_owned).collect::<Vec<_>>());
    (!cuts_number && words.len() == 3).then_some((Separator::Space, words))
}

/// Drops the empty cells, and keeps a currency with its amount, as in `10 €`.
fn as_words(cells: &[String]) -> Vec<String> {
    let mut words = cleaned(cells);
    words.retain(|word| !word.is_empty());
    if let [_, _, third, fourth] = &words[..]
        && (amount::is_currency(third) || amount::is_currency(fourth))
    {
        words[2] = format!("{third} {fourth}");
        words.truncate(3);
    }
    words
}

/// Whether a line is three words. `Ann Lee,Bo Ray,10` is not, but `Alice Bob 1,000` is.
fn are_three_words(words: &[String]) -> bool {
    let was_quoted = |word: &str| word.contains(", ") && !word.contains('"');
    let is_whole =
        |word: &String| !word.contains(DELIMITERS) || was_quoted(word) || amount::is_numeric(word);
    words.len() == 3 && words.iter().all(is_whole)
}

/// Removes what surrounds each cell, such as the brackets of `(B, C, 5)`.
fn cleaned(cells: &[String]) -> Vec<String> {
    let is_bracketed = |cell: &str| cell.starts_with('(') && cell.ends_with(')');
    let cells: Vec<_> = cells.iter().map(|cell| cell.trim_matches(is_padding)).collect();
    let are_all_bracketed = cells.iter().all(|cell| cell.is_empty() || is_bracketed(cell));
    let clean = |cell: &str| {
        // A number format may have been applied to the accounts too.
        if let Some((whole, "0" | "00")) = cell.split_once(['.', ','])
            && accounts::is_number(whole)
        {
            return whole.to_owned();
        }
        // A pair of brackets belongs to its cell: `Amount (USD)`, or an accountant's `(10)`.
        if cell.contains('(') && cell.contains(')') && !are_all_bracketed {
            return cell.to_owned();
        }
        cell.trim_matches(|letter| is_padding(letter) || "()".contains(letter)).to_owned()
    };
    cells.into_iter().map(clean).collect()
}

fn filled(cells: &[String]) -> Vec<&str> {
    cells.iter().map(String::as_str).filter(|cell| !cell.is_empty()).collect()
}

fn is_padding(letter: char) -> bool {
    letter.is_whitespace() || DELIMITERS.contains(&letter) || WRAPPERS.contains(letter)
}

fn ends_with_digit(text: &str) -> bool {
    let text = text.trim_end_matches(|letter| is_padding(letter) || letter == ')');
    text.ends_with(|letter: char| letter.is_ascii_digit())
}
