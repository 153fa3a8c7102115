//! Undoes what mail programs do to a link: wrapping, quoting, quoted-printable, HTML, and the
//! encodings of redirects.
//!
//! A line may break anywhere, even inside an escape such as `&amp;`. So the lines are joined first,
//! into one stream without whitespace, in which each byte remembers its line and the gap before it.
//! The escapes are then undone from the outermost to the innermost.
//!
//! The rules are applied whether or not the text declares an encoding, because pasted mail does
//! not. They may garble prose, but leave a link that needs none of them as it is.

use super::links::KEYS;

/// Characters that only mark where a line may break.
const INVISIBLE: [char; 6] = ['\u{ad}', '\u{200b}', '\u{200c}', '\u{200d}', '\u{2060}', '\u{feff}'];

/// The escapes of quoted-printable that can occur in or beside a link.
const QUOTED_PRINTABLE: [(&str, Put); 11] = [
    ("=3D", Put::Byte(b'=')),
    ("=2E", Put::Byte(b'.')),
    ("=23", Put::Byte(b'#')),
    ("=3E", Put::Byte(b'>')),
    ("=20", Put::Gap(Gap::Space)),
    ("=09", Put::Gap(Gap::Space)),
    ("=C2=A0", Put::Gap(Gap::Space)),
    ("=0D", Put::Gap(Gap::Line)),
    ("=0A", Put::Gap(Gap::Line)),
    ("=C2=AD", Put::Gap(Gap::None)),
    ("=E2=80=8B", Put::Gap(Gap::None)),
];

const ENTITIES: [(&str, Put); 8] = [
    ("&amp;amp;", Put::Byte(b'&')),
    ("&amp;", Put::Byte(b'&')),
    ("&lt;", Put::Byte(b'<')),
    ("&gt;", Put::Byte(b'>')),
    ("&quot;", Put::Byte(b'"')),
    ("&nbsp;", Put::Gap(Gap::Space)),
    ("&shy;", Put::Gap(Gap::None)),
    ("&zwnj;", Put::Gap(Gap::None)),
];

/// The tags that can interrupt a link. A program that makes links clickable ends its anchor where
/// the line was wrapped.
const TAGS: [(&str, Gap); 9] = [
    ("<wbr", Gap::None),
    ("</a", Gap::AnchorEnd),
    ("<span", Gap::None),
    ("</span", Gap::None),
    ("<br", Gap::Line),
    ("<div", Gap::Line),
    ("</div", Gap::Line),
    ("<p", Gap::Line),
    ("</p", Gap::Line),
];

const ATTRIBUTES: [&str; 5] = ["class", "style", "dir", "lang", "clear"];

/// The longest tag that is removed, in bytes.
const TAG_MAX: usize = 300;

/// The number of redirect services that may have wrapped a link, one around the other.
const WRAPPERS_MAX: usize = 3;

/// One byte of the stream.
#[derive(Clone, Copy, Debug)]
pub(super) struct Cell {
    pub byte: u8,
    pub gap: Gap,
    /// The position of its line, from 0.
    pub line: u32,
}

/// The whitespace that stood before a byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    None,
    Space,
    Line,
    /// A line break after `=`. That is quoted-printable's mark, or the `=` after a link's key.
    SoftLine,
    /// The end of an anchor in HTML.
    AnchorEnd,
}

/// The replacement of an escape.
#[derive(Clone, Copy)]
enum Put {
    Byte(u8),
    Gap(Gap),
}

/// A rule, which sees the cells before and from a position. It returns the length of the escape
/// that begins there, and its replacement.
type Rule = fn(&[Cell], &[Cell]) -> Option<(usize, Put)>;

/// Joins lines into a stream, and undoes their escapes.
pub(super) fn of<'a>(lines: impl Iterator<Item = &'a str>) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (line, text) in (0..).zip(lines) {
        let mut gap = Gap::Line;
        for letter in text.chars().filter(|letter| !INVISIBLE.contains(letter)) {
            // No link has other characters than ASCII, so one stand-in serves for them all.
            let byte = if letter.is_ascii() { letter as u8 } else { b'?' };
            if letter.is_whitespace() {
                gap = gap.max(Gap::Space);
            } else if !is_quote_mark(byte, gap) {
                cells.push(Cell { byte, gap: std::mem::replace(&mut gap, Gap::None), line });
            }
        }
    }
    rewrite(&mut cells, b'=', soft_break);
    rewrite(&mut cells, b'=', quoted_printable);
    rewrite(&mut cells, b'<', tag);
    rewrite(&mut cells, b'&', entity);
    rewrite(&mut cells, b'\\', markdown);
    for _ in 0..WRAPPERS_MAX {
        undo_proofpoint_v2(&mut cells);
        rewrite(&mut cells, b'*', proofpoint_v3);
        rewrite(&mut cells, b'%', percent);
    }
    cells
}

pub(super) fn starts_with(cells: &[Cell], text: &str) -> bool {
    cells.len() >= text.len()
        && cells.iter().zip(text.bytes()).all(|(cell, byte)| cell.byte == byte)
}

pub(super) fn ends_with(cells: &[Cell], text: &str) -> bool {
    cells.len().checked_sub(text.len()).is_some_and(|start| starts_with(&cells[start..], text))
}

pub(super) fn contains(cells: &[Cell], text: &str) -> bool {
    (0..cells.len()).any(|start| starts_with(&cells[start..], text))
}

pub(super) fn text(cells: &[Cell]) -> String {
    cells.iter().map(|cell| char::from(cell.byte)).collect()
}

/// Whether a byte marks quoted mail. That may be after a space, since a browser turns the line
/// breaks of a pasted link into spaces.
fn is_quote_mark(byte: u8, gap: Gap) -> bool {
    gap != Gap::None && matches!(byte, b'>' | b'|')
}

/// Applies a rule wherever the stream has the byte `first`. The stream only shrinks, so this works
/// in place.
fn rewrite(cells: &mut Vec<Cell>, first: u8, rule: Rule) {
    let mut kept = 0;
    let mut next = 0;
    let mut gap = Gap::None;
    while let Some(&cell) = cells.get(next) {
        let escape = (cell.byte == first).then(|| rule(&cells[..kept], &cells[next..])).flatten();
        let (length, put) = escape.unwrap_or((1, Put::Byte(cell.byte)));
        next += length;
        gap = gap.max(cell.gap);
        match put {
            Put::Gap(wider) => gap = gap.max(wider),
            Put::Byte(byte) if is_quote_mark(byte, gap) => {}
            Put::Byte(byte) => {
                cells[kept] = Cell { byte, gap: std::mem::replace(&mut gap, Gap::None), ..cell };
                kept += 1;
            }
        }
    }
    cells.truncate(kept);
}

/// Whether these cells end in a link's key, so that a following `=` belongs to the link.
fn ends_in_key(cells: &[Cell]) -> bool {
    KEYS.iter().any(|key| {
        ends_with(cells, key)
            && ["#", "&", ";"].iter().any(|mark| ends_with(&cells[..cells.len() - key.len()], mark))
    })
}

fn soft_break(before: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    // Mail that was wrapped after it was encoded may have a line break inside `=3D`.
    let is_escape = starts_with(from, "=3D") && ends_in_key(before);
    (from.get(1)?.gap == Gap::Line && !is_escape).then_some((1, Put::Gap(Gap::SoftLine)))
}

fn quoted_printable(before: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    // In `&step=20`, the digits are a value.
    let escapes = if ends_in_key(before) { &QUOTED_PRINTABLE[..1] } else { &QUOTED_PRINTABLE };
    listed(escapes, from)
}

fn tag(_: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    let (name, gap) = TAGS.iter().find(|(name, _)| starts_with(from, name))?;
    let rest = &from[name.len()..];
    let slash = usize::from(starts_with(rest, "/"));
    let length = match rest.get(slash) {
        Some(next) if next.byte == b'>' => slash + 1,
        _ if ATTRIBUTES.iter().any(|attribute| starts_with(rest, attribute)) => {
            let end = rest.iter().take(TAG_MAX).position(|cell| b"<>".contains(&cell.byte))?;
            (rest[end].byte == b'>').then_some(end + 1)?
        }
        // After a gap, the tag's `>` was taken for a quote mark.
        Some(next) if next.gap != Gap::None => slash,
        _ => return None,
    };
    Some((name.len() + length, Put::Gap(*gap)))
}

fn entity(_: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    const NUMERIC_MAX: usize = "&#x200B;".len();
    if !starts_with(from, "&#") {
        return listed(&ENTITIES, from);
    }
    let end = from.iter().take(NUMERIC_MAX).position(|cell| cell.byte == b';')?;
    let digits = text(&from[2..end]);
    let number = match digits.strip_prefix(['x', 'X']) {
        Some(hexadecimal) => u32::from_str_radix(hexadecimal, 16),
        None => digits.parse(),
    };
    Some((end + 1, put(char::from_u32(number.ok()?)?)))
}

fn markdown(_: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    let escaped = from.get(1)?.byte;
    b"_-&#=.".contains(&escaped).then_some((2, Put::Byte(escaped)))
}

/// Turns the address in Proofpoint's older redirect into a percent-encoded one. It has `-` for `%`,
/// and `_` for `/`.
fn undo_proofpoint_v2(cells: &mut [Cell]) {
    let mut is_inside = false;
    for position in 0..cells.len() {
        match cells[position].byte {
            b'?' => is_inside = ends_with(&cells[..position], "/v2/url"),
            b'-' if is_inside => cells[position].byte = b'%',
            b'_' if is_inside => cells[position].byte = b'/',
            byte => is_inside &= byte.is_ascii_alphanumeric() || b"=.".contains(&byte),
        }
    }
}

/// Reads the `*` that Proofpoint's newer redirect has for `#` and for `%`.
fn proofpoint_v3(before: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    let begins_fragment = KEYS.iter().any(|key| starts_with(&from[1..], key));
    if begins_fragment { Some((1, Put::Byte(b'#'))) } else { percent(before, from) }
}

fn percent(_: &[Cell], from: &[Cell]) -> Option<(usize, Put)> {
    let digit = |position: usize| char::from(from.get(position)?.byte).to_digit(16);
    let letter = char::from_u32(digit(1)? * 16 + digit(2)?)?;
    letter.is_ascii().then(|| (3, put(letter)))
}

fn listed(escapes: &[(&str, Put)], from: &[Cell]) -> Option<(usize, Put)> {
    let (escape, put) = escapes.iter().find(|(escape, _)| starts_with(from, escape))?;
    Some((escape.len(), *put))
}

fn put(letter: char) -> Put {
    match letter {
        '\n' | '\r' => Put::Gap(Gap::Line),
        _ if letter.is_whitespace() => Put::Gap(Gap::Space),
        _ if INVISIBLE.contains(&letter) => Put::Gap(Gap::None),
        _ => Put::Byte(if letter.is_ascii() { letter as u8 } else { b'?' }),
    }
}
