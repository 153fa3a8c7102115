//! A tokenizer that reads one line of a scenario word by word, and reports errors with their
//! column.

use super::{TextError, TextErrorKind};
use raftbank_bank::base::{ServerId, quote};
use std::str::FromStr;

/// The separator of partition groups. It is a word by itself, with or without spaces around it.
const BAR: char = '|';

/// The quotation marks that word processors substitute for straight ones.
const CURLY_DOUBLE: [char; 3] = ['“', '”', '„'];
const CURLY_SINGLE: [char; 3] = ['‘', '’', '‚'];

/// A read position in a line.
#[derive(Clone, Debug)]
pub struct Cursor<'a> {
    line: usize,
    text: &'a str,
    /// The byte offset of the next word.
    at: usize,
}

/// A word and its byte offset in the line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Word<'a> {
    pub text: &'a str,
    pub at: usize,
}

impl<'a> Cursor<'a> {
    /// Creates a cursor at the start of `text`, which is line number `line`.
    pub fn new(line: usize, text: &'a str) -> Self {
        let mut cursor = Self { line, text, at: 0 };
        cursor.skip_blanks();
        cursor
    }

    /// Returns the rest of the line, trimmed.
    pub fn rest(&self) -> &'a str {
        self.text[self.at..].trim_end()
    }

    /// Returns the next word without consuming it, or `None` at the end of the line.
    pub fn peek(&self) -> Option<Word<'a>> {
        let rest = &self.text[self.at..];
        let ends = |character: char| character.is_whitespace() || character == BAR;
        let length = match rest.chars().next()? {
            BAR => BAR.len_utf8(),
            _ => rest.find(ends).unwrap_or(rest.len()),
        };
        Some(Word { text: &rest[..length], at: self.at })
    }

    /// Consumes the next word. `expected` describes it for the error at the end of the line.
    pub fn word(&mut self, expected: &str) -> Result<Word<'a>, TextError> {
        let word = self.peek().ok_or_else(|| self.unexpected(expected))?;
        self.advance(word.text.len());
        Ok(word)
    }

    /// Consumes the next word if it equals `wanted`.
    pub fn take(&mut self, wanted: &str) -> bool {
        let there = self.peek().is_some_and(|word| word.text == wanted);
        if there {
            self.advance(wanted.len());
        }
        there
    }

    /// Consumes `prefix` if the rest of the line starts with it, even in the middle of a word.
    pub fn take_prefix(&mut self, prefix: &str) -> bool {
        let there = self.rest().starts_with(prefix);
        if there {
            self.advance(prefix.len());
        }
        there
    }

    /// Consumes the word `wanted`, or fails.
    pub fn require(&mut self, wanted: &str) -> Result<(), TextError> {
        if self.take(wanted) { Ok(()) } else { Err(self.unexpected(&format!("'{wanted}'"))) }
    }

    /// Consumes and parses the next word. `expected` describes it for the error.
    pub fn parse<T: FromStr>(&mut self, expected: &str) -> Result<T, TextError> {
        let value = self.peek().and_then(|word| word.text.parse().ok());
        let value = value.ok_or_else(|| self.unexpected(expected))?;
        self.word(expected)?;
        Ok(value)
    }

    /// Consumes the next word as a server id.
    pub fn server(&mut self) -> Result<ServerId, TextError> {
        const EXPECTED: &str = "a server, S1 to S9";
        let server = self.peek().and_then(|word| ServerId::of_bank(word.text).ok());
        let server = server.ok_or_else(|| self.unexpected(EXPECTED))?;
        self.word(EXPECTED)?;
        Ok(server)
    }

    /// Consumes a string: in double quotes with Rust's escapes, or in single quotes verbatim. Curly
    /// quotes count as straight ones.
    pub fn quoted(&mut self, expected: &str) -> Result<String, TextError> {
        let rest = self.rest();
        let (text, length) = match rest.chars().next() {
            Some(character) if is_double_quote(character) => self.unescape(rest)?,
            Some(character) if CURLY_SINGLE.contains(&character) => curly_single(rest)
                .ok_or_else(|| self.error(self.at, "this curly quote is never closed"))?,
            Some('\'') => match rest[1..].find('\'') {
                Some(length) => (rest[1..=length].to_owned(), length + 2),
                None => return Err(self.error(self.at, "this quote is never closed")),
            },
            _ => return Err(self.unexpected(expected)),
        };
        self.advance(length);
        Ok(text)
    }

    /// Whether a quoted string comes next.
    pub fn at_quote(&self) -> bool {
        self.rest().starts_with(|first| is_double_quote(first) || is_single_quote(first))
    }

    /// Fails unless the whole line has been consumed.
    pub fn end(&self) -> Result<(), TextError> {
        if self.rest().is_empty() { Ok(()) } else { Err(self.unexpected("the end of the line")) }
    }

    /// Builds an "expected …, found …" error at the current position.
    pub fn unexpected(&self, expected: &str) -> TextError {
        let found = match self.peek() {
            Some(word) => format!("'{}'", quote(word.text)),
            None => "the end of the line".to_owned(),
        };
        self.expected(self.at, &format!("{expected}, found {found}"))
    }

    /// Builds an "expected …" error at a byte offset of the line.
    pub fn expected(&self, at: usize, what: &str) -> TextError {
        TextError { kind: TextErrorKind::Unexpected, ..self.error(at, format!("expected {what}")) }
    }

    /// Builds an error at a byte offset of the line.
    pub fn error(&self, at: usize, message: impl Into<String>) -> TextError {
        let column = self.text[..at].chars().count() + 1;
        TextError { column, ..TextError::of_line(self.line, message.into()) }
    }

    /// Returns the byte offset of the next word.
    pub fn at(&self) -> usize {
        self.at
    }

    fn advance(&mut self, bytes: usize) {
        self.at += bytes;
        self.skip_blanks();
    }

    fn skip_blanks(&mut self) {
        let rest = &self.text[self.at..];
        self.at += rest.len() - rest.trim_start().len();
    }

    /// Parses a string in double quotes. Returns its content and the number of bytes consumed.
    fn unescape(&self, quoted: &str) -> Result<(String, usize), TextError> {
        let mut text = String::new();
        let mut chars = quoted.char_indices().skip(1);
        // Between two straight quotes, curly ones are text. Otherwise a curly quote may end the
        // string, and pairs of them may be nested in it.
        let is_curly = !quoted.starts_with('"') || !quoted[1..].contains('"');
        let mut nested = 0;
        while let Some((at, character)) = chars.next() {
            match character {
                '"' => return Ok((text, at + 1)),
                character if is_curly && CURLY_DOUBLE.contains(&character) => {
                    // An opening mark before a letter or digit opens an inner quotation. Any other
                    // mark closes an inner quotation or, if none is open, the string.
                    let opens = character != '”'
                        && quoted[at + character.len_utf8()..].starts_with(char::is_alphanumeric);
                    nested += if opens { 1 } else { -1 };
                    if nested < 0 {
                        return Ok((text, at + character.len_utf8()));
                    }
                    text.push(character);
                }
                '\\' => {
                    let escaped = chars.next().and_then(|(_, kind)| match kind {
                        'n' => Some('\n'),
                        'r' => Some('\r'),
                        't' => Some('\t'),
                        '0' => Some('\0'),
                        '\\' | '"' | '\'' => Some(kind),
                        kind if CURLY_DOUBLE.contains(&kind) => Some('"'),
                        'u' => unicode(&mut chars),
                        _ => None,
                    });
                    let known = "an escape: \\n, \\r, \\t, \\0, \\\\, \\\", \\' or \\u{…}";
                    text.push(escaped.ok_or_else(|| self.expected(self.at + at, known))?);
                }
                other => text.push(other),
            }
        }
        Err(self.error(self.at, "this quote is never closed"))
    }
}

fn is_double_quote(character: char) -> bool {
    character == '"' || CURLY_DOUBLE.contains(&character)
}

fn is_single_quote(character: char) -> bool {
    character == '\'' || CURLY_SINGLE.contains(&character)
}

/// Parses a string in curly single quotes. Returns its content and the number of bytes consumed. An
/// editor that curls single quotes also curls the double quotes between them, so those are made
/// straight again.
fn curly_single(quoted: &str) -> Option<(String, usize)> {
    let inner = quoted.strip_prefix(CURLY_SINGLE)?;
    let (end, mark) = inner.match_indices(is_single_quote).find(|(at, mark)| {
        // Within a word it is an apostrophe.
        !inner[at + mark.len()..].starts_with(char::is_alphanumeric)
    })?;
    Some((inner[..end].replace(CURLY_DOUBLE, "\""), quoted.len() - inner.len() + end + mark.len()))
}

/// Parses the part of `\u{1f600}` after the `u`.
fn unicode(chars: &mut impl Iterator<Item = (usize, char)>) -> Option<char> {
    let (_, '{') = chars.next()? else { return None };
    let mut code: u32 = 0;
    for digits in 0..=6 {
        match chars.next()?.1 {
            '}' if digits > 0 => return char::from_u32(code),
            digit => code = code * 16 + digit.to_digit(16)?,
        }
    }
    None
}
