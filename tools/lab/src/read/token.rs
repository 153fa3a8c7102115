//! Splits a text into words, marks, separators and bracketed groups.
//!
//! This is the first stage of reading pasted logs. A group is a single token, whose content
//! [`Token::inner`] splits on demand.

use crate::layout::key;
use crate::parse::is_blank;

/// The marks that join a name or a variable to its value, longest first.
const MARKS: [&str; 9] = ["<--", ":=", "<-", "->", "=>", ":", "=", "←", "→"];

const BRACKETS: [(char, char); 7] =
    [('[', ']'), ('{', '}'), ('(', ')'), ('<', '>'), ('⟨', '⟩'), ('"', '"'), ('“', '”')];

/// The deepest nesting of one kind of bracket. It keeps the search for a closing bracket linear.
const DEPTH_MAX: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Word,
    /// Text in brackets or quotes.
    Group,
    Mark,
    Comma,
    Semicolon,
    /// A tab or a `|`.
    Cell,
    Newline,
    /// The text from `#` or `//` to the end of the row.
    Comment,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    /// Whether the token directly follows the previous one, without a space.
    pub is_attached: bool,
}

impl<'a> Token<'a> {
    /// Makes a token that the text does not contain.
    pub(super) fn new(kind: Kind, text: &'a str) -> Self {
        Self { kind, text, is_attached: false }
    }

    pub(super) fn is(&self, kind: Kind) -> bool {
        self.kind == kind
    }

    pub(super) fn is_separator(&self) -> bool {
        matches!(self.kind, Kind::Comma | Kind::Semicolon | Kind::Cell)
    }

    /// Whether this is a group that opens with one of these brackets.
    pub(super) fn opens_with(&self, brackets: &str) -> bool {
        self.is(Kind::Group) && self.text.starts_with(|letter| brackets.contains(letter))
    }

    /// Whether this is a word such as `3` or `t3`.
    pub(super) fn is_number(&self) -> bool {
        self.is(Kind::Word) && is_number(self.text)
    }

    /// Whether this is a word that begins with a letter, and is neither a term nor `empty`.
    pub(super) fn is_text(&self) -> bool {
        let begins_as_term = self.text.trim_start_matches(['t', 'T']).starts_with(char::is_numeric);
        let is_word = self.is(Kind::Word) && self.text.starts_with(char::is_alphabetic);
        is_word && !begins_as_term && !is_blank(self.text)
    }

    /// Whether this is one of these words, which are given in lowercase and without punctuation.
    pub(super) fn is_one_of(&self, words: &[&str]) -> bool {
        self.is(Kind::Word) && words.contains(&key(self.text).as_str())
    }

    /// Returns the tokens inside a group or a comment.
    pub(super) fn inner(&self) -> Vec<Self> {
        let mut letters = self.text.chars();
        let text = match self.kind {
            Kind::Comment => self.text.trim_start_matches(['#', '/']),
            _ => letters.next().and(letters.next_back()).map_or("", |_| letters.as_str()),
        };
        split_one_line(text)
    }
}

pub(super) fn is_number(word: &str) -> bool {
    let digits = word.strip_prefix(['t', 'T']).unwrap_or(word);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the value of `3` or `t3`.
pub(super) fn value(word: &str) -> Option<u64> {
    if is_number(word) { word.trim_start_matches(['t', 'T']).parse().ok() } else { None }
}

/// Writes tokens as text again, for a message.
pub(super) fn join(tokens: &[Token]) -> String {
    let spaced =
        |token: &Token| format!("{}{}", if token.is_attached { "" } else { " " }, token.text);
    tokens.iter().map(spaced).collect::<String>().trim().to_owned()
}

/// Splits a text into tokens. Drops Markdown's emphasis, unmatched brackets, and the quotes around
/// a single word or nothing.
pub(super) fn split(text: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = text;
    let mut is_attached = false;
    while let Some(letter) = rest.chars().next() {
        let starts_row = tokens.last().is_none_or(|last: &Token| last.is(Kind::Newline));
        let found =
            next(rest, letter, (starts_row || !is_attached) && is_comment(rest, starts_row));
        let (text, after) = rest.split_at(found.map_or(letter.len_utf8(), |(_, length)| length));
        tokens.extend(found.map(|(kind, _)| unquote(Token { kind, text, is_attached })));
        tokens.pop_if(|token| token.text == "\"\"");
        rest = after;
        is_attached = found.is_some();
    }
    tokens
}

/// Like [`split`], but drops the line breaks.
pub(super) fn split_one_line(text: &str) -> Vec<Token<'_>> {
    split(text).into_iter().filter(|token| !token.is(Kind::Newline)).collect()
}

/// Returns the kind and length of the token at the start of a text, or `None` for a space.
fn next(text: &str, letter: char, is_comment: bool) -> Option<(Kind, usize)> {
    let single = match letter {
        '\n' | '\r' => Some(Kind::Newline),
        ',' | '，' => Some(Kind::Comma),
        ';' => Some(Kind::Semicolon),
        '|' | '│' | '\t' => Some(Kind::Cell),
        '：' => Some(Kind::Mark),
        _ => None,
    };
    let until = |ends: &dyn Fn(&str, char) -> bool| {
        let mut letters = text.char_indices().skip(1);
        letters.find(|(at, letter)| ends(&text[*at..], *letter)).map_or(text.len(), |(at, _)| at)
    };
    if let Some(kind) = single {
        Some((kind, letter.len_utf8()))
    } else if let Some(mark) = MARKS.iter().find(|mark| text.starts_with(**mark)) {
        Some((Kind::Mark, mark.len()))
    } else if let Some(length) = group(text, letter) {
        Some((Kind::Group, length))
    } else if is_space(letter) {
        None
    } else if is_comment {
        Some((Kind::Comment, until(&|_, letter| "\n\r;".contains(letter))))
    } else {
        Some((Kind::Word, until(&ends_word)))
    }
}

/// Whether a character is skipped like a space: also stray brackets and quotes, Markdown's
/// emphasis, and invisible characters.
fn is_space(letter: char) -> bool {
    letter.is_whitespace() || "[]{}\"“”*`\u{feff}\u{200b}".contains(letter)
}

fn ends_word(rest: &str, letter: char) -> bool {
    is_space(letter)
        || ",，;|│：(<⟨".contains(letter)
        || MARKS.iter().any(|mark| rest.starts_with(mark))
}

/// Whether a comment starts here. At the start of a row, `#` may also be a heading's first cell.
fn is_comment(text: &str, starts_row: bool) -> bool {
    let has_words = || text.trim_start_matches(['#', ' ']).starts_with(char::is_alphabetic);
    text.starts_with("//")
        || (text.starts_with("# ") && !starts_row)
        || (text.starts_with('#') && has_words())
}

/// Returns the length of the group at the start of a text. Only `[` and `{` may span lines.
fn group(text: &str, open: char) -> Option<usize> {
    let (_, close) = BRACKETS.into_iter().find(|(bracket, _)| *bracket == open)?;
    let mut depth = 1;
    for (at, letter) in text.char_indices().skip(1) {
        let is_arrow = text[at..].starts_with("<-") || (letter == '>' && text[..at].ends_with('-'));
        match letter {
            '\n' | '\r' if !"[{".contains(open) => return None,
            _ if is_arrow => {}
            _ if letter == close && depth == 1 => return Some(at + close.len_utf8()),
            _ if letter == close => depth -= 1,
            _ if letter == open && depth == DEPTH_MAX => return None,
            _ if letter == open => depth += 1,
            _ => {}
        }
    }
    None
}

/// Turns a single word in quotes into a plain word.
fn unquote(token: Token<'_>) -> Token<'_> {
    let text = token.text.trim_matches(['"', '“', '”']).trim();
    let is_word = !text.is_empty() && !text.chars().any(|letter| ends_word("", letter));
    let has_mark = MARKS.iter().any(|mark| text.contains(mark));
    if token.opens_with("\"“") && is_word && !has_mark {
        Token { kind: Kind::Word, text, ..token }
    } else {
        token
    }
}
