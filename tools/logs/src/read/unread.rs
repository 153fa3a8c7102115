//! Groups and counts the lines that no format understood, and the wins in free text, so that the user
//! can write patterns for them.

use super::line::Line;
use crate::event::{FNV_START, fnv1a};
use crate::format;
use crate::log::UnknownWords;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of unknown keywords kept.
const WORDS_KEPT: usize = 100;

/// The maximum numbers of shapes counted at once and of shapes reported.
const SHAPES_COUNTED: usize = 1024;
const SHAPES_REPORTED: usize = 20;

/// The maximum length of a shape, where a number counts as one byte.
const SHAPE_BYTES: usize = 120;

/// The maximum number of bytes examined in a line.
const SAMPLE_BYTES: usize = 512;

/// A word with at least this many hexadecimal digits is an ID or a hash.
const ID_DIGITS: usize = 8;

/// The minimum length of a leading time counter. A shorter number may be a server.
const COUNTER_DIGITS: usize = 4;

/// Words after which a number is probably a server.
const SERVER_WORDS: [&str; 14] = [
    "s",
    "n",
    "server",
    "node",
    "peer",
    "raft",
    "replica",
    "instance",
    "id",
    "me",
    "leader",
    "follower",
    "candidate",
    "节点",
];

/// A group of unread lines that differ only in their numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shape {
    /// A [`Pattern`](crate::Pattern) without its kind, in which each number is a placeholder.
    pub template: String,
    pub count: usize,
    /// The first such line.
    pub line: u32,
}

/// Counts of the unknown keywords and the shapes of unread lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Unread {
    words: BTreeMap<String, usize>,
    /// The first line that has one of `words`.
    pub first_unknown_word: Option<u32>,
    /// The shapes, keyed by a hash of their pieces.
    shapes: BTreeMap<u64, Sample>,
}

/// The first line of a shape.
#[derive(Clone, Debug)]
struct Sample {
    text: String,
    is_cut: bool,
    /// Whether it was read as a win. Wins are rare, but their pattern is the one that gives a verdict.
    is_win: bool,
    count: usize,
    line: u32,
}

impl Unread {
    pub(crate) fn add(&mut self, number: u32, line: &Line) {
        if is_summary(line.text) {
            return;
        }
        self.add_shape(number, &line.message);
        let Some(word) = format::unknown_word(line.text) else { return };
        self.first_unknown_word.get_or_insert(number);
        if let Some(count) = self.words.get_mut(word) {
            *count += 1;
        } else if self.words.len() < WORDS_KEPT {
            self.words.insert(word.to_owned(), 1);
        }
    }

    pub(crate) fn add_win(&mut self, number: u32, line: &Line) {
        self.count(number, &line.message, true);
    }

    pub(crate) fn add_shape(&mut self, line: u32, message: &str) {
        self.count(line, message, false);
    }

    fn count(&mut self, line: u32, message: &str, is_win: bool) {
        let message = without_header(message.trim_ascii());
        let text = &message[..message.floor_char_boundary(SAMPLE_BYTES)];

        // Hash the line with each number replaced, so that a known shape needs no allocation.
        let mut hash = FNV_START;
        let mut length = 0;
        let mut end = 0;
        let mut has_words = false;
        for (piece, source) in pieces(text) {
            let bytes = match piece {
                Piece::Word | Piece::Symbol => source.as_bytes(),
                Piece::Blank => b" ",
                Piece::Number => b"0",
                Piece::Id => b"1",
            };
            length += bytes.len();
            if length > SHAPE_BYTES {
                break;
            }
            hash = fnv1a(hash, bytes);
            has_words |= piece == Piece::Word;
            end += source.len();
        }
        if !has_words {
            return;
        }
        let is_cut = end < message.len();
        if let Some(sample) = self.shapes.get_mut(&hash) {
            sample.count += 1;
            sample.is_cut |= is_cut;
            return;
        }
        if self.shapes.len() == SHAPES_COUNTED {
            self.drop_rare_shapes();
        }
        self.shapes
            .insert(hash, Sample { text: text[..end].to_owned(), is_cut, is_win, count: 1, line });
    }

    /// Keeps the more frequent half of the shapes. Among equally frequent ones, the newer stay.
    fn drop_rare_shapes(&mut self) {
        let rank = |sample: &Sample| (sample.is_win, sample.count, sample.line);
        let mut ranks: Vec<_> = self.shapes.values().map(rank).collect();
        let median = *ranks.select_nth_unstable(SHAPES_COUNTED / 2).1;
        self.shapes.retain(|_, sample| rank(sample) > median);
    }

    /// Returns the unknown keywords and the shapes, most frequent first, but wins before all others.
    pub(crate) fn finish(&mut self) -> (UnknownWords, Vec<Shape>) {
        let mut words: Vec<_> = std::mem::take(&mut self.words).into_iter().collect();
        words.sort_by_key(|(_, count)| Reverse(*count));
        let mut samples: Vec<_> = std::mem::take(&mut self.shapes).into_values().collect();
        samples.sort_by_key(|sample| (!sample.is_win, Reverse(sample.count), sample.line));
        let shape = |sample: &Sample| Shape {
            template: sample.template(),
            count: sample.count,
            line: sample.line,
        };
        (words, samples.iter().take(SHAPES_REPORTED).map(shape).collect())
    }
}

impl Sample {
    /// Returns the text as a pattern, in which the word before a number chooses its placeholder.
    fn template(&self) -> String {
        let (mut template, mut label) = (String::new(), "");
        for (piece, source) in pieces(&self.text) {
            match piece {
                Piece::Word => template.push_str(source),
                Piece::Blank => template.push(' '),
                Piece::Symbol => template.push_str(&source.replace('{', "{{").replace('}', "}}")),
                Piece::Id => template.push_str("{_}"),
                Piece::Number => {
                    // A hyphen is a minus sign unless it joins the number to its label, as in
                    // `node-1`.
                    let is_negative =
                        template.ends_with('-') && !template.ends_with(&format!("{label}-"));
                    let choices = placeholders(label, source, &template);
                    let unused =
                        choices.iter().find(|choice| !is_negative && !template.contains(**choice));
                    template.push_str(unused.unwrap_or(&"{_}"));
                }
            }
            label = match piece {
                Piece::Word => source,
                Piece::Number | Piece::Id => "",
                Piece::Blank | Piece::Symbol => label,
            };
        }
        if self.is_cut {
            template.push_str("{_}");
        }
        template
    }
}

/// Strips the counter, the date and the source path from the start of a message.
fn without_header(mut message: &str) -> &str {
    if let Some((first, rest)) = message.split_once([' ', '\t']) {
        let is_stamp = first.bytes().all(|byte| byte.is_ascii_digit() || b"/-".contains(&byte));
        if is_stamp && first.len() >= COUNTER_DIGITS {
            message = rest.trim_ascii_start();
        }
    }
    let path = format::path_length(message);
    path.map_or(message, |length| message[length..].trim_start_matches([':', ' ', '\t']))
}

/// Whether the line is one of `go test`'s closing summary lines.
pub(crate) fn is_summary(text: &str) -> bool {
    let openings = ["ok  ", "ok\t", "FAIL\t", "FAIL  ", "exit status "];
    matches!(text, "PASS" | "FAIL" | "ok")
        || openings.iter().any(|opening| text.starts_with(opening))
}

/// Returns the placeholders that may fit a number, best first. `label` is the word before the
/// number, and `before` the whole template up to it.
fn placeholders(label: &str, number: &str, before: &str) -> &'static [&'static str] {
    let label = label.to_ascii_lowercase().replace('_', "");
    let is_small = number.len() <= 2;
    match &*label {
        "lastlogterm" | "lastterm" => &["{lastterm}"],
        "lastlogindex" | "lastindex" | "last" => &["{last}"],
        "t" | "term" | "currentterm" | "curterm" | "newterm" | "epoch" | "round" => &["{term}"],
        "index" | "idx" | "entry" | "commitindex" | "commandindex" | "lastapplied" => &["{index}"],
        "to" | "for" | "from" if is_small && before.contains("{server}") => &["{peer}"],
        _ if label.ends_with("任期") => &["{term}"],
        _ if SERVER_WORDS.contains(&&*label) => &["{server}", "{peer}"],
        _ if is_small && matches!(before, "" | "[" | "(" | "<") => &["{server}"],
        _ => &[],
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Piece {
    Word,
    Number,
    Id,
    Blank,
    Symbol,
}

/// Splits text into words, numbers, IDs, blanks and single symbols.
fn pieces(mut text: &str) -> impl Iterator<Item = (Piece, &str)> {
    let is_letter = |byte: &u8| byte.is_ascii_alphabetic() || *byte == b'_' || !byte.is_ascii();
    std::iter::from_fn(move || {
        let bytes = text.as_bytes();
        let first = bytes.first()?;
        let hex = count_while(bytes, u8::is_ascii_hexdigit);
        let (piece, length) = match count_while(bytes, u8::is_ascii_digit) {
            digits if hex >= ID_DIGITS && digits < hex => (Piece::Id, hex),
            digits @ 1.. => (Piece::Number, digits),
            _ if first.is_ascii_whitespace() => {
                (Piece::Blank, count_while(bytes, u8::is_ascii_whitespace))
            }
            _ if is_numbered_topic(text) => {
                (Piece::Word, count_while(bytes, u8::is_ascii_alphanumeric))
            }
            _ if is_letter(first) => (Piece::Word, count_while(bytes, is_letter)),
            _ => (Piece::Symbol, 1),
        };
        let source;
        (source, text) = text.split_at(length);
        Some((piece, source))
    })
}

/// Whether `text` starts with a log category such as `LOG1`, whose digit is part of the word.
fn is_numbered_topic(text: &str) -> bool {
    let letters = count_while(text.as_bytes(), u8::is_ascii_uppercase);
    // Two more bytes show whether the word ends after one digit.
    let head = &text.as_bytes()[..text.len().min(letters + 2)];
    let word = &text[..count_while(head, u8::is_ascii_alphanumeric)];
    let is_label = || !placeholders(&word[..letters], "", " ").is_empty();
    word.len() == letters + 1 && format::is_topic(word) && !is_label()
}

fn count_while(bytes: &[u8], belongs: impl Fn(&u8) -> bool) -> usize {
    bytes.iter().take_while(|byte| belongs(byte)).count()
}
