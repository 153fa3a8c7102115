//! Splits a free-text line into word and number tokens. Punctuation is recorded in the [`Gap`] of
//! the following token.
//!
//! Free text is a student's debug output. A token's meaning is a `Word`, and `Word::Opaque` is a
//! quantity that must not be taken for a server, a term or an index.
//!
//! A *dump* is a list in square brackets that is long, or that has a log's entries. Its terms and
//! commands are not the speaker's, so it is left out, and what follows it is read as usual.

use super::labels::is_verb;
use super::vocabulary::{self, CHINESE, IndexKind, Label, Role, TermKind, Word};
use aho_corasick::{AhoCorasick, Anchored, Input, MatchKind, StartKind};
use std::sync::LazyLock;

/// The most tokens of a line that are interpreted. The rules take quadratic time in their number.
const MAX_TOKENS: usize = 128;

/// The most tokens in a list that is no dump.
const MAX_LIST_TOKENS: usize = 32;

/// The most `-` and `=` in an arrow. With no limit, a long rule would be scanned from each of them.
const MAX_SHAFT_BYTES: usize = 16;

/// The most bytes in an address, or in the part of a date by which it is recognised.
const MAX_CHAIN_BYTES: usize = 64;

const MAX_WORD_BYTES: usize = 32;

static CHINESE_WORDS: LazyLock<(AhoCorasick, Vec<&[Word]>)> = LazyLock::new(|| {
    let entries =
        CHINESE.iter().flat_map(|(all, words)| all.split(' ').map(|spelling| (spelling, *words)));
    let (spellings, meanings): (Vec<_>, Vec<_>) = entries.unzip();
    let mut builder = AhoCorasick::builder();
    builder.match_kind(MatchKind::LeftmostLongest).start_kind(StartKind::Anchored);
    (builder.build(spellings).expect("the vocabulary is small"), meanings)
});

/// A word or number of a line, with its meaning from the vocabulary.
#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub word: Word,
    /// The token's text; for a server, its name.
    pub text: &'a str,
    /// The byte offset of the token's end in the line.
    pub end: usize,
    pub gap: Gap,
}

impl Token<'_> {
    /// Whether the token has one of these spellings, ignoring case.
    pub(super) fn is_one_of(&self, spellings: &[&str]) -> bool {
        spellings.iter().any(|spelling| self.text.eq_ignore_ascii_case(spelling))
    }
}

/// The whitespace and punctuation between a token and the previous one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Gap {
    pub has_space: bool,
    /// A comma or the like, which begins another clause.
    pub has_break: bool,
    pub has_opening: bool,
    pub has_closing: bool,
    /// A colon or an equals sign.
    pub has_assignment: bool,
}

impl Gap {
    /// Whether a label before this gap can bind a number after it.
    pub(super) fn binds(self) -> bool {
        !self.has_break && !self.has_closing
    }

    pub(super) fn is_empty(self) -> bool {
        self == Self::default()
    }
}

/// Splits a line into at most [`MAX_TOKENS`] tokens.
pub(super) fn tokens(line: &str) -> Vec<Token<'_>> {
    let mut lexer = Lexer { line, tokens: Vec::with_capacity(24), ..Lexer::default() };
    while lexer.at < line.len() {
        let begins_word = lexer.at == 0 || b" \t[(".contains(&line.as_bytes()[lexer.at - 1]);
        if begins_word && let Some(length) = path_length(lexer.rest()) {
            lexer.at += length;
            lexer.gap.has_closing = true;
            continue;
        }
        match line.as_bytes()[lexer.at] {
            b'0'..=b'9' => lexer.number(),
            b'a'..=b'z' | b'A'..=b'Z' => lexer.word(),
            0x80.. => lexer.other_script(),
            symbol => lexer.symbol(symbol),
        }
    }
    lexer.tokens.truncate(MAX_TOKENS);
    lexer.tokens
}

#[derive(Default)]
struct Lexer<'a> {
    line: &'a str,
    at: usize,
    gap: Gap,
    tokens: Vec<Token<'a>>,
    lists: Vec<OpenList>,
}

/// A list whose closing bracket is yet to come.
struct OpenList {
    /// The position of its first token.
    start: usize,
    /// Whether it follows a word such as `log` or `entries`.
    is_log: bool,
    /// The number of its items that have fields, as in `[{Term:1 Command:5}]` or `log=[Entry(term=1)]`.
    records: usize,
}

impl<'a> Lexer<'a> {
    fn rest(&self) -> &'a str {
        &self.line[self.at..]
    }

    fn push(&mut self, words: &[Word], length: usize) {
        let text = &self.rest()[..length];
        self.at += length;
        for word in words.iter().copied() {
            let gap = std::mem::take(&mut self.gap);
            self.tokens.push(Token { word, text, end: self.at, gap });
        }
    }

    /// Reads what begins with a digit: an address, a date, a plain number, or one with a fraction
    /// or unit.
    fn number(&mut self) {
        let rest = self.rest();
        let digits = count_digits(rest);
        let near = &rest[..rest.floor_char_boundary(MAX_CHAIN_BYTES)];
        let chain =
            &near[..count_while(near, |byte| byte.is_ascii_digit() || b".:/-".contains(&byte))];
        let chain = chain.trim_end_matches(|character: char| !character.is_ascii_digit());
        let count = |symbol| chain.bytes().filter(|byte| *byte == symbol).count();
        let is_glued = self.gap.is_empty() && !self.tokens.is_empty();
        // An IPv4 address with a port names a server.
        if count(b'.') == 3 && count(b':') == 1 {
            return self.push(&[Word::Server(Label::Noun)], chain.len());
        }
        if !chain.contains("::") && (*b":/-").into_iter().any(|symbol| count(symbol) >= 2) {
            // A date or a time of day, with its zone.
            self.at +=
                count_while(rest, |byte| byte.is_ascii_digit() || b".:/-+TZ".contains(&byte));
            self.gap.has_closing = true;
            return;
        }
        // The fraction in `got 2/3 votes` names no server.
        if count(b'/') == 1 && self.tokens.last().is_some_and(|token| token.word == Word::Receive) {
            return self.push(&[Word::Opaque], chain.len());
        }
        let is_decimal = chain.as_bytes().get(digits) == Some(&b'.');
        let has_unit = !is_glued
            && rest[digits..].starts_with(|character: char| character.is_ascii_lowercase());
        let is_quantity = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'.';
        match rest[..digits].parse() {
            Ok(number) if !is_decimal && !has_unit => self.push(&[Word::Number(number)], digits),
            _ => self.push(&[Word::Opaque], count_while(rest, is_quantity)),
        }
    }

    /// Reads what begins with a letter. Source locations and the `rf.` before a field of the Raft
    /// lab's struct are skipped.
    fn word(&mut self) {
        let rest = self.rest();
        let word = &rest[..count_while(rest, |byte| byte.is_ascii_alphabetic() || byte == b'_')];
        let after = &rest[word.len()..];
        if let Some(length) = location_length(after) {
            self.at += word.len() + length;
            self.gap.has_closing = true;
        } else if let Some(length) = name_length(word, after) {
            self.push(&[Word::Server(Label::Noun)], word.len() + length);
        } else if after.starts_with("'t") {
            self.push(&[Word::Not], word.len() + 2);
        } else if word == "rf" && after.starts_with('.') {
            self.at += word.len() + 1;
        } else if let Some(role) = self.abbreviated_role(word, after) {
            self.push(&[Word::Role(role)], word.len());
        } else if let Some(label) = letter(word, after) {
            self.push(&[label], word.len());
        } else if let Some(words) = look_up(word) {
            self.push(words, word.len());
        } else {
            self.compound(word);
        }
    }

    /// Recognises a role abbreviated to its initial, as in `C->L` and `p2(L,4)`.
    fn abbreviated_role(&self, word: &str, after: &str) -> Option<Role> {
        let role = initial(word)?;
        let target = after.trim_start().trim_start_matches(['-', '=']);
        let target = target.strip_prefix(['>', '→']).map(str::trim_start);
        let target = target.map(|target| &target[..count_while(target, is_name_byte)]);
        let is_source = target.and_then(initial).is_some();
        let is_placed = match self.tokens[..] {
            [.., Token { word: Word::Role(_), .. }, Token { word: Word::ArrowRight, .. }] => true,
            [.., Token { word: Word::Number(_), .. }] => {
                self.gap.has_opening && after.starts_with([',', ')', ']', '|'])
            }
            _ => false,
        };
        // `node C -> F` names servers.
        let is_name = matches!(self.tokens.last(), Some(Token { word: Word::Noun(_), .. }));
        ((is_source || is_placed) && !is_name && count_while(after, is_name_byte) == 0)
            .then_some(role)
    }

    /// Splits an identifier such as `sendRequestVote` or `become_leader` into words.
    fn compound(&mut self, mut word: &str) {
        while !word.is_empty() {
            let capitals = count_while(word, |byte| byte.is_ascii_uppercase());
            let letters =
                capitals + count_while(&word[capitals..], |byte| byte.is_ascii_lowercase());
            let length = letters + count_while(&word[letters..], |byte| byte == b'_');
            self.push(look_up(&word[..length]).unwrap_or(&[Word::Unknown]), length);
            word = &word[length..];
        }
    }

    /// Reads a Chinese word, or one character outside ASCII.
    fn other_script(&mut self) {
        let (searcher, meanings) = &*CHINESE_WORDS;
        if let Some(found) = searcher.find(Input::new(self.rest()).anchored(Anchored::Yes)) {
            return self.push(meanings[found.pattern()], found.len());
        }
        let character = self.rest().chars().next().expect("a byte is left");
        match character {
            '→' | '⇒' => return self.push(&[Word::ArrowRight], character.len_utf8()),
            '←' => return self.push(&[Word::ArrowLeft], character.len_utf8()),
            '，' | '。' | '；' | '！' => self.gap.has_break = true,
            '：' => self.gap.has_assignment = true,
            '（' | '【' => self.gap.has_opening = true,
            '）' | '】' => self.gap.has_closing = true,
            _ if character.is_alphabetic() => {
                return self.push(&[Word::Unknown], character.len_utf8());
            }
            _ => self.gap.has_space = true,
        }
        self.at += character.len_utf8();
    }

    /// Reads ASCII punctuation. Most goes into the next token's gap; arrows, negative numbers, the
    /// `'m` of `I'm` and `?` become tokens.
    fn symbol(&mut self, symbol: u8) {
        let rest = self.rest();
        let shaft = |text: &str| {
            text.bytes().take(MAX_SHAFT_BYTES).take_while(|byte| b"-=".contains(byte)).count()
        };
        let next = rest.as_bytes().get(1).copied().unwrap_or(b' ');
        match symbol {
            b'-' | b'=' if rest[shaft(rest)..].starts_with('>') => {
                return self.push(&[Word::ArrowRight], shaft(rest) + 1);
            }
            b'<' if next == b'-' => return self.push(&[Word::ArrowLeft], shaft(&rest[1..]) + 1),
            b'-' if next.is_ascii_digit() && !self.follows_noun() => {
                return self.push(&[Word::Opaque], 1 + count_digits(&rest[1..]));
            }
            b'\'' if next == b'm' => return self.push(&[Word::Is], 2),
            b'\'' if next == b's' => self.at += 1,
            b'?' => return self.push(&[Word::Modal], 1),
            b',' | b';' | b'|' | b'!' => self.gap.has_break = true,
            b'.' => self.gap.has_break |= !next.is_ascii_alphabetic(),
            b'[' => self.open_list(),
            b']' => self.close_list(),
            b'(' | b'{' => {
                self.gap.has_opening = true;
                if let Some(list) = self.lists.last_mut() {
                    list.records += usize::from(symbol == b'{' || list.is_log);
                }
            }
            b'<' => self.gap.has_opening = true,
            b')' | b'}' | b'>' => self.gap.has_closing = true,
            b':' | b'=' => self.gap.has_assignment = true,
            b'-' | b'_' | b'#' | b'"' => {}
            _ => self.gap.has_space = true,
        }
        self.at += 1;
    }

    fn open_list(&mut self) {
        self.gap.has_opening = true;
        let is_log = self.tokens.last().is_some_and(|token| token.word == Word::Log);
        self.lists.push(OpenList { start: self.tokens.len(), is_log, records: 0 });
    }

    /// Ends a list, and shortens it if it is a dump.
    fn close_list(&mut self) {
        self.gap.has_closing = true;
        let Some(OpenList { start, is_log, records }) = self.lists.pop() else { return };
        // A single record may be a message, as in `reply[&{1 true}]`.
        let has_entries = records >= if is_log { 1 } else { 2 };
        let length = self.tokens.len().saturating_sub(start);
        let is_long = length > MAX_LIST_TOKENS;
        if !is_long && (!has_entries || length == 0) {
            return;
        }

        // The start of the list may be part of the statement: the speaker in `[S1 T2 …] wins`, or
        // the entry in `applies [{index: 4, …}, …]`.
        let before = || self.tokens[..start].iter().take(MAX_TOKENS).map(|token| token.word);
        let has_speaker = || before().any(|word| matches!(word, Word::Server(_) | Word::Noun(_)));
        let is_log_dump = has_entries && (is_log || has_speaker());
        let may_be_header = !is_log_dump && !before().any(is_verb);
        let keeps_start = may_be_header || before().any(|word| word == Word::Apply);
        if keeps_start && !is_long {
            return;
        }
        if keeps_start {
            self.tokens.truncate(start + MAX_LIST_TOKENS / 2);
        } else {
            self.tokens.truncate(start + 1);
            self.tokens[start].word = Word::Opaque;
        }
    }

    /// Whether a hyphen here follows a noun: in `raft-1` it is a separator, but in `S-1` a minus
    /// sign.
    fn follows_noun(&self) -> bool {
        let is_noun =
            |token: &Token| token.text.len() > 1 && !matches!(token.word, Word::Number(_));
        self.gap.is_empty() && self.tokens.last().is_some_and(is_noun)
    }
}

fn initial(word: &str) -> Option<Role> {
    match word {
        "F" => Some(Role::Follower),
        "C" => Some(Role::Candidate),
        "L" => Some(Role::Leader),
        _ => None,
    }
}

fn is_name_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}

/// Returns the length of a source location, such as `/src/6.824/raft.go:12`, at the start of
/// `text`.
pub(crate) fn path_length(text: &str) -> Option<usize> {
    let path = &text[..count_while(text, |byte| is_name_byte(byte) || b"/.-@~".contains(&byte))];
    let extension = path.rfind('.').filter(|_| text[path.len()..].starts_with(':'))?;
    Some(extension + location_length(&text[extension..])?)
}

/// Whether `word` is in the vocabulary.
pub(crate) fn is_known_word(word: &str) -> bool {
    word.len() > 1 && look_up(word).is_some()
}

/// Returns the remaining length of a source location such as `raft.go:12` or `ticker()`.
fn location_length(after: &str) -> Option<usize> {
    if after.starts_with("()") {
        return Some(2);
    }
    let extensions = [".go:", ".rs:", ".py:", ".java:", ".cc:", ".cpp:"];
    let line = extensions.iter().find_map(|extension| after.strip_prefix(extension))?;
    Some(after.len() - line.len() + count_digits(line))
}

/// Returns the remaining length of a server name such as `localhost:7001` or `node-b`.
fn name_length(word: &str, after: &str) -> Option<usize> {
    let tail = after.get(1..)?;
    if word == "localhost" && after.starts_with(':') {
        return Some(1 + count_digits(tail));
    }
    let is_lettered = after.starts_with('-')
        && count_while(tail, |byte| byte.is_ascii_alphanumeric()) == 1
        && tail.starts_with(char::is_alphabetic);
    (is_lettered && matches!(look_up(word), Some([Word::Noun(_)]))).then_some(2)
}

/// Interprets a single letter as a label, but only if its number follows closely.
fn letter(word: &str, after: &str) -> Option<Word> {
    let [letter] = *word.as_bytes() else { return None };
    let number = after.trim_start_matches([' ', ':', '=', '[', '(']);
    if !number.starts_with(|character: char| character.is_ascii_digit()) {
        return None;
    }
    let is_close = number.len() == after.len() || after.starts_with(['[', '(']);
    match letter {
        b'S' => Some(Word::Noun(Label::Raft)),
        b'T' => Some(Word::TermLabel(TermKind::Own)),
        b'N' if after.starts_with(':') => Some(Word::IndexLabel(IndexKind::Count)),
        b's' | b'n' | b'N' | b'p' | b'P' | b'r' | b'R' if is_close => Some(Word::Noun(Label::Noun)),
        b't' if is_close => Some(Word::TermLabel(TermKind::Own)),
        b'g' | b'G' if is_close => Some(Word::GroupLabel),
        _ => None,
    }
}

fn look_up(word: &str) -> Option<&'static [Word]> {
    let (mut buffer, mut length) = ([0; MAX_WORD_BYTES], 0);
    for byte in word.bytes().filter(|byte| *byte != b'_') {
        *buffer.get_mut(length)? = byte.to_ascii_lowercase();
        length += 1;
    }
    let word = str::from_utf8(&buffer[..length]).ok()?;
    vocabulary::english(word).or_else(|| match buffer[..length] {
        // Tolerates a doubled last letter, as in `leaderr`.
        [_, _, _, _, _, .., last, extra] if last == extra && last.is_ascii() => {
            vocabulary::english(&word[..length - 1])
        }
        _ => None,
    })
}

fn count_digits(text: &str) -> usize {
    count_while(text, |byte| byte.is_ascii_digit())
}

/// Counts the bytes at the start of `text` that satisfy `belongs`.
fn count_while(text: &str, belongs: impl Fn(u8) -> bool) -> usize {
    text.bytes().take_while(|byte| belongs(*byte)).count()
}
