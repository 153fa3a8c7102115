//! Parses the links in a [`stream`].
//!
//! Gaps do not end a link, because mail may have wrapped it anywhere. A code ends where its
//! compressed data does, and the link goes on only if an `&` comes next.

use super::stream::{self, Cell, Gap, contains, ends_with, starts_with};
use crate::code;
use crate::work::Link;
use raftbank_sim::sim::run::link::LinkError;

/// The keys of the page's links. A student may hand in a link of the wrong kind.
pub(super) const KEYS: [&str; 14] = [
    "homework", "lesson", "run", "work", "solution", "step", "view", "theme", "with", "compare",
    "example", "lab", "change", "race",
];

/// The keys whose values are codes.
const CODE_KEYS: [&str; 4] = ["homework", "run", "work", "solution"];

/// The longest stretch before the `#`, or between two `&`, that is not a code. Outlook's redirects
/// have a few hundred characters there.
const STRETCH_MAX: usize = 600;

/// A link, and its place in the stream.
pub(super) struct Located {
    pub link: Link,
    /// Whether it has a lesson and work, and none of its codes is cut.
    pub is_whole: bool,
    /// The positions of its first and last line.
    pub lines: (usize, usize),
    /// Whether nothing but an address stands before it on its first line.
    pub begins_line: bool,
}

/// Finds the links in a text.
pub(super) fn find_in(text: &str) -> Vec<Located> {
    find(&stream::of(text.lines()))
}

/// Finds the links. One that a program has written twice, as an address and as its label, counts
/// once.
fn find(cells: &[Cell]) -> Vec<Located> {
    let mut found: Vec<Located> = Vec::new();
    let mut previous_end = 0;
    let mut is_in_anchor = false;
    let mut position = 0;
    while position < cells.len() {
        let Some(first_key) = first_key_at(cells, position) else {
            position += 1;
            continue;
        };
        let mut parser =
            Parser { cells, position: first_key, link: Link::default(), is_cut: false };
        parser.pairs();
        let between = &cells[previous_end..position];
        let start = &cells[previous_end + address_start(between)];
        let located = Located {
            is_whole: !parser.is_cut && parser.link.has_work() && parser.link.has_lesson(),
            link: parser.link,
            lines: (start.line as usize, cells[parser.position - 1].line as usize),
            begins_line: start.gap >= Gap::Line,
        };

        // HTML repeats a link inside its anchor, and plain text in brackets right after it. The
        // label may be shortened.
        let opens_anchor = contains(between, "href");
        let is_bracketed =
            ["<http", "](http", "(http"].iter().any(|open| starts_with(between, open));
        let closes_anchor =
            cells[previous_end..=position].iter().any(|cell| cell.gap == Gap::AnchorEnd);
        is_in_anchor &= !opens_anchor && !closes_anchor;
        let may_repeat = is_bracketed || is_in_anchor;
        match found.last_mut().filter(|_| may_repeat) {
            Some(last) if located.link.is_start_of(&last.link) => last.lines.1 = located.lines.1,
            Some(last) if last.link.is_start_of(&located.link) => {
                *last = Located { lines: (last.lines.0, located.lines.1), ..located };
            }
            _ => {
                is_in_anchor = opens_anchor;
                found.push(located);
            }
        }
        position = parser.position;
        previous_end = position;
    }
    found
}

/// Returns the position of a link's first key, if its fragment begins here.
fn first_key_at(cells: &[Cell], position: usize) -> Option<usize> {
    let rest = &cells[position..];
    if rest[0].byte == b'#' {
        return key_at(&rest[1..]).map(|_| position + 1);
    }
    // A code shows that there is a link, even if its `#` was lost.
    let key =
        CODE_KEYS.into_iter().find(|key| starts_with(rest, key)).and_then(|_| key_at(rest))?;
    let value = &rest[key.len()..];
    (starts_with(value, "=2.") || starts_with(value, code::PREFIX)).then_some(position)
}

fn key_at(cells: &[Cell]) -> Option<&'static str> {
    let ends_key = |next: &Cell| next.byte == b'=' || next.gap == Gap::SoftLine;
    KEYS.into_iter()
        .find(|key| starts_with(cells, key) && cells.get(key.len()).is_some_and(ends_key))
}

/// Returns the position at which the address begins that ends with these cells.
fn address_start(before: &[Cell]) -> usize {
    let mut start = before.len();
    for position in (0..before.len()).rev().take(STRETCH_MAX) {
        if starts_with(&before[position..], "http") {
            start = position;
            // A redirect has the real address as a parameter, and so begins further back.
            if !["=", "?url", "?q"].iter().any(|end| ends_with(&before[..position], end)) {
                break;
            }
        }
        if before[position].gap == Gap::Space {
            break;
        }
    }
    start
}

struct Parser<'a> {
    cells: &'a [Cell],
    position: usize,
    link: Link,
    is_cut: bool,
}

impl<'a> Parser<'a> {
    fn rest(&self) -> &'a [Cell] {
        &self.cells[self.position..]
    }

    /// Reads `key=value` pairs for as long as an `&` follows.
    fn pairs(&mut self) {
        while self.pair() && starts_with(self.rest(), "&") {
            self.position += 1;
        }
    }

    /// Reads one pair. Returns false if it belongs to another link, whose beginning is lost.
    fn pair(&mut self) -> bool {
        let Some(key) = key_at(self.rest()) else {
            // Without this, a link that is cut inside `&solution=` would be whole, and not solved.
            let word = stream::text(self.word());
            if self.link.work.is_some() && "solution".starts_with(&word) {
                self.link.solution.get_or_insert_default();
                self.is_cut = true;
            }
            self.plain_value(|byte| !b"&#\"<>".contains(&byte));
            return true;
        };
        if self.field(key).is_some_and(|field| field.is_some()) {
            return false;
        }

        self.position += key.len();
        self.skip_equals_signs();
        let value = match key {
            _ if CODE_KEYS.contains(&key) => self.code(),
            "lesson" => self.plain_value(code::is_letter),
            _ => self.plain_value(|byte| !b"&#\"<>".contains(&byte)),
        };
        if let Some(field) = self.field(key) {
            *field = Some(value);
        }
        true
    }

    fn field(&mut self, key: &str) -> Option<&mut Option<String>> {
        match key {
            "homework" => Some(&mut self.link.homework),
            "lesson" => Some(&mut self.link.lesson),
            "run" => Some(&mut self.link.run),
            "work" => Some(&mut self.link.work),
            "solution" => Some(&mut self.link.solution),
            _ => None,
        }
    }

    fn skip_equals_signs(&mut self) {
        self.position += self.rest().iter().take_while(|cell| cell.byte == b'=').count();
    }

    /// Returns the letters from here to the next gap.
    fn word(&self) -> &'a [Cell] {
        let rest = self.rest();
        let letters = rest.iter().take_while(|cell| code::is_letter(cell.byte));
        &rest[..letters.take_while(|cell| cell.gap == Gap::None).count()]
    }

    /// Reads a value that does not mark its own end. It crosses gaps only if an `&` then follows.
    fn plain_value(&mut self, is_allowed: fn(u8) -> bool) -> String {
        let rest = self.rest();
        // The link is cut here, and another one follows.
        if starts_with(rest, "http") && rest[0].gap != Gap::None {
            return String::new();
        }
        let mut length =
            rest.iter().take(STRETCH_MAX).take_while(|cell| is_allowed(cell.byte)).count();
        if !starts_with(&rest[length..], "&") {
            length = first_piece(&rest[..length]);
        }
        self.position += length;
        stream::text(&rest[..length])
    }

    /// Reads a code, with the prefix that names its format.
    fn code(&mut self) -> String {
        let rest = self.rest();
        let has_prefix =
            matches!(rest, [digit, stop, ..] if digit.byte.is_ascii_digit() && stop.byte == b'.');
        let (prefix, body) = rest.split_at(if has_prefix { 2 } else { 0 });
        let letters = body.iter().take_while(|cell| code::is_letter(cell.byte)).count();
        let measured = if starts_with(prefix, code::PREFIX) {
            code::length(&stream::text(&body[..letters]))
        } else {
            Err(LinkError::Damaged)
        };
        let length = match measured {
            Ok(length) => length,
            // Grading will find its end, if it is not too large for that either.
            Err(LinkError::TooLarge) => letters,
            Err(_) => {
                self.is_cut = true;
                whole_lines(body, letters)
            }
        };
        let code = stream::text(&rest[..prefix.len() + length]);
        self.position += code.len();
        self.skip_equals_signs();

        // The rest of a damaged code's word belongs to this link, and is not another one.
        if self.is_cut {
            let belongs = |cell: &&Cell| cell.gap == Gap::None && !b"&#\"<>".contains(&cell.byte);
            self.position += self.rest().iter().take_while(belongs).count();
        }
        code
    }
}

/// Returns the number of cells up to the next gap.
fn first_piece(cells: &[Cell]) -> usize {
    let gap = cells.iter().skip(1).position(|cell| cell.gap != Gap::None);
    gap.map_or(cells.len(), |position| position + 1)
}

/// Guesses the length of a code whose end cannot be measured: its first line, and the following
/// lines that have only its letters. `letters` is the number of cells that could belong to it.
fn whole_lines(cells: &[Cell], letters: usize) -> usize {
    let mut length = first_piece(&cells[..letters]);
    while length < letters && cells[length].gap >= Gap::Line {
        let end = length + first_piece(&cells[length..letters]);
        if !cells.get(end).is_none_or(|next| next.gap >= Gap::Line || b"&\">".contains(&next.byte))
        {
            break;
        }
        length = end;
    }
    length
}
