//! Reads running text: a list of links, or the body of a message.

use super::links::{self, KEYS};
use super::{Found, Reading, passed_over};
use crate::{GradeError, code};
use raftbank_bank::base::quote;

/// The length from which a word of mixed letters and digits is taken for a piece of a code.
const CODE_WORD_MIN: usize = 30;

#[derive(Clone)]
pub(super) struct Prose {
    /// The links, and what looks like a piece of one.
    pub found: Vec<Found>,
    /// The numbers of the other lines that are not blank.
    skipped: Vec<usize>,
    /// Whether the text has only links, each on a new line and none of them quoted.
    is_list: bool,
}

struct Line<'a> {
    number: usize,
    text: &'a str,
    has_link: bool,
}

pub(super) fn read(text: &str) -> Prose {
    let mut lines: Vec<_> = (1..)
        .zip(text.lines())
        .map(|(number, text)| Line { number, text, has_link: false })
        .collect();
    let mut prose = Prose { found: Vec::new(), skipped: Vec::new(), is_list: true };
    for located in links::find_in(text) {
        let (first, last) = located.lines;
        lines[first..=last].iter_mut().for_each(|line| line.has_link = true);
        let is_quoted = lines[first].text.starts_with('>');
        prose.is_list &= located.begins_line && !is_quoted;
        prose.found.push(Found { is_quoted, ..Found::new(lines[first].number, &located) });
    }

    // Neighbouring lines of letters are judged together: they are one piece of a link, or one block
    // of base64, such as a signature.
    lines.retain(|line| !line.has_link && !unquoted(line.text).is_empty());
    let is_letters = |line: &Line| {
        unquoted(line.text).bytes().all(|byte| code::is_letter(byte) || b"+/=".contains(&byte))
    };
    let continues = |line: &Line, next: &Line| {
        next.number == line.number + 1 && is_letters(line) && is_letters(next)
    };
    for block in lines.chunk_by(continues) {
        match piece_of_link(block) {
            Some(piece) => {
                prose.found.push(Found::missing(block[0].number, GradeError::Piece(quote(piece))))
            }
            None => prose.skipped.extend(block.iter().map(|line| line.number)),
        }
    }
    prose.is_list &= prose.skipped.is_empty();
    prose.found.sort_by_key(|found| found.line);
    prose
}

impl Prose {
    pub(super) fn whole_links(&self) -> usize {
        self.found.iter().filter(|found| found.is_whole).count()
    }

    /// Returns the submissions of a text without a sender. It may have been pasted together from
    /// several, so a broken link keeps a row of its own: it may be another student's.
    pub(super) fn into_reading(self) -> Reading {
        let Self { mut found, mut skipped, is_list } = self;
        if !is_list && found.iter().any(Found::has_work) {
            let assignments = found.extract_if(.., |found| found.link.is_ok() && !found.has_work());
            skipped.extend(assignments.map(|found| found.line));
            skipped.sort_unstable();
            skipped.dedup();
        }
        let first_whole = found.iter().position(|found| found.is_whole).filter(|_| !is_list);
        let found = found.into_iter().enumerate().map(|(position, found)| {
            (first_whole.filter(|_| found.is_whole).unwrap_or(position), found)
        });
        Reading {
            found: found.collect(),
            remarks: passed_over(&skipped, "prose").into_iter().collect(),
        }
    }
}

pub(super) fn unquoted(line: &str) -> &str {
    line.trim_start_matches(['>', ' ', '\t']).trim_end()
}

/// Returns the word in these lines that looks like the beginning or the middle of a link.
fn piece_of_link<'a>(block: &[Line<'a>]) -> Option<&'a str> {
    if block.len() > 1 && block.iter().any(|line| line.text.contains(['+', '/'])) {
        return None;
    }
    block.iter().find_map(|line| {
        let text = unquoted(line.text);
        // The page's bare address is what is left of a link whose fragment was stripped. In quoted
        // mail or in a sentence, it is more likely the teacher's.
        let is_bare_address = line.text.starts_with("http")
            && !text.contains(' ')
            && text.to_ascii_lowercase().contains("raftbank");
        let mut words = text.split_whitespace();
        let piece = words.find(|word| is_cut_in_key(word) || is_part_of_code(word));
        piece.or(is_bare_address.then_some(text))
    })
}

/// Whether a word is an address that ends before the first `=` of its fragment.
fn is_cut_in_key(word: &str) -> bool {
    word.split_once('#').is_some_and(|(address, rest)| {
        let is_address = address.contains('/') || KEYS[..2].contains(&rest);
        is_address && KEYS[..2].iter().any(|key| key.starts_with(rest))
    })
}

fn is_part_of_code(word: &str) -> bool {
    let word = word.trim_matches(['<', '>', '"', '.', ',', '=']);
    let letters = word.strip_prefix(code::PREFIX).unwrap_or(word);
    // Names in camel case or with underscores are long too, but have few capitals.
    let share =
        |is_kind: fn(&u8) -> bool| letters.bytes().filter(is_kind).count() * 100 / letters.len();
    // A row of hyphens begins the boundary between two parts of a mail.
    letters.len() >= CODE_WORD_MIN
        && !letters.starts_with("----")
        && letters.bytes().all(code::is_letter)
        && share(u8::is_ascii_uppercase) >= 20
        && share(u8::is_ascii_lowercase) >= 20
}
