//! Reads running text: a list of links, or mail.

use super::links::{self, KEYS, Located};
use super::mail::{self, Line, LineKind};
use super::{Found, Reading, passed_over, stream};
use crate::{GradeError, code};
use raftbank_bank::base::quote;
use std::collections::BTreeMap;

/// The length from which a word of mixed letters and digits is taken for a piece of a code.
const CODE_WORD_MIN: usize = 30;

pub struct Prose {
    pub reading: Reading,
    /// The number of links that are not cut.
    pub whole_links: usize,
}

pub fn read(text: &str) -> Prose {
    let lines = mail::lines(text);
    let located = links::find(&stream::of(lines.iter().map(|line| &*line.text)));
    let whole_links = located.iter().filter(|located| located.is_whole).count();

    // A mail often has the same text twice, plain and as HTML. Its first part with a link counts.
    let mut reading = Reading::default();
    let mut has_link = vec![false; lines.len()];
    let mut first_parts = BTreeMap::new();
    for Located { link, lines: (first, last), .. } in located {
        has_link[first..=last].fill(true);
        let Line { number, message, part, .. } = lines[first];
        if *first_parts.entry((message, link.clone())).or_insert(part) == part {
            reading.found.push(Found { line: number, link: Ok(link), cells: Vec::new() });
        }
    }

    // Neighbouring lines of letters are judged together: they are one piece of a link, or one block
    // of base64, such as a signature.
    let others = lines.iter().zip(has_link).filter(|(_, has_link)| !has_link).map(|(line, _)| line);
    let others: Vec<&Line> = others.collect();
    let is_letters = |line: &Line| {
        let text = unquoted(&line.text);
        mail::is_base64_line(text) || (!text.is_empty() && text.bytes().all(code::is_letter))
    };
    let continues = |line: &&Line, next: &&Line| {
        next.number == line.number + 1 && is_letters(line) && is_letters(next)
    };
    let mut skipped = Vec::new();
    for block in others.chunk_by(continues) {
        let Line { number, kind, .. } = *block[0];
        match (kind, piece_of_link(block)) {
            (LineKind::Attachment, _) => {
                reading.remarks.push(format!("the attachment on line {number} was not read."));
            }
            (LineKind::Body, Some(piece)) => {
                let link = Err(GradeError::Piece(quote(piece)));
                reading.found.push(Found { line: number, link, cells: Vec::new() });
            }
            _ => {
                let written = block.iter().filter(|line| !unquoted(&line.text).is_empty());
                skipped.extend(written.map(|line| line.number));
            }
        }
    }
    reading.found.sort_by_key(|found| found.line);
    skipped.dedup();
    reading.remarks.extend(passed_over(&skipped, "headers or prose"));
    Prose { reading, whole_links }
}

fn unquoted(line: &str) -> &str {
    line.trim_start_matches(['>', ' ', '\t']).trim_end()
}

/// Returns the word in these lines that looks like the beginning or the middle of a link.
fn piece_of_link<'a>(block: &[&'a Line]) -> Option<&'a str> {
    if block.len() > 1 && block.iter().any(|line| line.text.contains(['+', '/'])) {
        return None;
    }
    block.iter().find_map(|line| {
        let text = unquoted(&line.text);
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
    // Proofpoint's older redirects have an encoding of their own, which is not undone.
    let is_garbled = word.contains("work-3D2.");
    let is_cut = word.split_once('#').is_some_and(|(address, rest)| {
        let is_address = address.contains('/') || KEYS[..2].contains(&rest);
        is_address && KEYS[..2].iter().any(|key| key.starts_with(rest))
    });
    is_garbled || is_cut
}

fn is_part_of_code(word: &str) -> bool {
    let word = word.trim_matches(['<', '>', '"', '.', ',', '=']);
    let letters = word.strip_prefix(code::PREFIX).unwrap_or(word);
    // Names in camel case or with underscores are long too, but have few capitals.
    let share =
        |is_kind: fn(&u8) -> bool| letters.bytes().filter(is_kind).count() * 100 / letters.len();
    letters.len() >= CODE_WORD_MIN
        && letters.bytes().all(code::is_letter)
        && share(u8::is_ascii_uppercase) >= 20
        && share(u8::is_ascii_lowercase) >= 20
}
