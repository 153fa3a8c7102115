//! Separates a row's label, such as `S1:`, `(a)` or `Server 2 (leader) =`, from its entries.
//!
//! The row is a line of a pasted table of Raft logs. Names are compared by their `key`: lowercase
//! letters and digits.

use super::notes::{self, LOG_WORDS, Notes, ROLES};
use super::token::{self, Kind, Token};
use crate::layout::key;

/// The words that a number turns into a server's name.
pub(super) const SERVER_WORDS: [&str; 6] =
    ["server", "node", "peer", "replica", "process", "member"];

/// The words in a label that are no part of the name, as in `log of S1`.
const FILLERS: [&str; 7] = ["of", "for", "in", "at", "the", "has", "followers"];

/// The maximum number of tokens in a label.
const LABEL_MAX: usize = 8;

#[derive(Default)]
pub(super) struct Label {
    /// The name, which is empty for a label such as `log:`.
    pub name: String,
    pub notes: Notes,
    /// Whether a colon or a similar mark follows it, so that it cannot be a mistyped term.
    pub is_marked: bool,
}

/// Returns a row's label, if it has one, and the tokens after it.
pub(super) fn split<'a, 'b>(tokens: &'b [Token<'a>]) -> (Option<Label>, &'b [Token<'a>]) {
    // Skip the indentation and a list's bullet.
    let indent = tokens.iter().take_while(|token| token.is_separator()).count();
    let mut row = &tokens[indent..];
    if matches!(row, [bullet, name, ..] if "-•".contains(bullet.text) && name.is_text()) {
        row = &row[1..];
    }

    // Try the clearest form first: a label before a mark, then a first cell, then a first word.
    let mark = marked(row);
    let found = mark.or_else(|| first_cell(row)).or_else(|| first_word(row));
    let Some(end) = found else { return (None, tokens) };
    let is_marked = mark.is_some();
    let rest = &row[end + usize::from(is_marked)..];
    let separator = usize::from(rest.first().is_some_and(Token::is_separator));
    (Some(Label::of(&row[..end], is_marked)), &rest[separator..])
}

/// Whether a text is a single letter from a to i, one for each possible server, such as `a`, `a)`
/// or `(a)`.
pub(super) fn is_letter(text: &str) -> bool {
    matches!(key(text).as_bytes(), [b'a'..=b'i'])
}

/// Whether a text can only be a server's name, such as `S1`, `Node 2`, `(a)` or `old leader`.
pub(super) fn is_server_name(text: &str) -> bool {
    let name = key(text);
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let is_numbered = stem.len() < name.len()
        && (["s", "n", "f", "p", "r", "l"].contains(&stem) || SERVER_WORDS.contains(&stem));
    let is_lettered =
        SERVER_WORDS.iter().any(|word| name.strip_prefix(word).is_some_and(is_letter));
    let has_role =
        !name.starts_with(char::is_numeric) && ROLES.iter().any(|role| stem.ends_with(role));
    is_letter(text) || is_numbered || is_lettered || has_role
}

/// Whether two names follow one scheme, as `S1` and `S2` do, or `(a)` and `(b)`. A role fits any
/// name after it.
pub(super) fn is_same_scheme(first: &str, other: &str) -> bool {
    let stem = |name| key(name).trim_end_matches(|letter: char| letter.is_ascii_digit()).to_owned();
    let has_role = |name| ROLES.iter().any(|role| key(name).contains(role));
    match (is_server_name(first), is_server_name(other)) {
        (true, true) if has_role(first) => true,
        (true, true) => stem(first) == stem(other) || (is_letter(first) && is_letter(other)),
        (is_first_name, is_other_name) => !is_first_name && !is_other_name,
    }
}

/// Returns the length of a label that ends in a mark.
fn marked(row: &[Token]) -> Option<usize> {
    let end = row.iter().take(LABEL_MAX + 1).position(|token| token.is(Kind::Mark))?;
    let (label, next) = (&row[..end], row.get(end + 1));
    // A mark is tight if a word follows it without a space. It then seldom ends a label: `1:40` is
    // an entry, and `x=3` a command.
    let is_tight = next.is_some_and(|token| token.is_attached && token.is(Kind::Word));
    let is_label = match (label, row[end].text) {
        (_, "←" | "<-" | "<--" | ":=") | ([], _) => false,
        ([number], mark) if number.is_number() => mark == ":" && !is_tight,
        ([.., last], _) if last.is_number() && is_tight => false,
        (_, "=") if is_tight => is_server_name(&token::join(label)) && !is_letter(label[0].text),
        _ => is_phrase(label),
    };
    let is_note =
        (1..=end.min(2)).any(|words| notes::is_note_key(&token::join(&label[end - words..])));
    (is_label && !is_note).then_some(end)
}

/// Returns the length of a label that fills a table's first cell.
fn first_cell(row: &[Token]) -> Option<usize> {
    let end = row.iter().take(LABEL_MAX + 1).position(Token::is_separator)?;
    // In `leader 1,1,2`, the first number is a term.
    let ends_in_term = row[end].is(Kind::Comma) && row[..end].last().is_some_and(Token::is_number);
    let is_note = row.first().is_some_and(|first| notes::is_note_key(first.text));
    (is_phrase(&row[..end]) && !ends_in_term && !is_note).then_some(end)
}

/// Returns the length of a label that only a space separates from the entries.
fn first_word(row: &[Token]) -> Option<usize> {
    match row {
        [word, name, ..] if word.is_one_of(&SERVER_WORDS) && name.is(Kind::Word) => Some(2),
        // `leader for term 8`, as in the paper's Figure 7.
        [_, filler, term, _, ..] if filler.is_one_of(&FILLERS) && term.is_one_of(&["term"]) => {
            is_phrase(&row[..4]).then_some(4)
        }
        [_, mark, ..] if mark.is(Kind::Mark) => None,
        [word, ..] if word.is_text() => (!notes::is_note_key(word.text)).then_some(1),
        [group, ..] if group.opens_with("(") => is_server_name(group.text).then_some(1),
        [list_number, _, ..] => {
            token::is_number(list_number.text.strip_suffix(['.', ')'])?).then_some(1)
        }
        _ => None,
    }
}

/// Whether some tokens are words and notes, without a number that could be a term.
fn is_phrase(tokens: &[Token]) -> bool {
    let takes_number = |word: &Token| {
        [&SERVER_WORDS[..], &ROLES, &["log", "term", "s"]].iter().any(|words| word.is_one_of(words))
    };
    let fits = |at: usize| match tokens[at] {
        token if token.is_number() => at > 0 && takes_number(&tokens[at - 1]),
        token if token.opens_with("(\"“") => token.inner().first().is_some_and(Token::is_text),
        token => token.is_text() || (token.is(Kind::Comma) && at > 0),
    };
    !tokens.is_empty() && (0..tokens.len()).all(fits)
}

impl Label {
    fn of(tokens: &[Token], is_marked: bool) -> Self {
        // A name in brackets, such as `(a)`, is unwrapped. The notes are then taken out, and the
        // remaining words make the name.
        let is_name = |at: usize| at == 0 && tokens[at].is(Kind::Group);
        let open = |at: usize| if is_name(at) { tokens[at].inner() } else { vec![tokens[at]] };
        let tokens: Vec<_> = (0..tokens.len()).flat_map(open).collect();
        let mut notes = Notes::default();
        let rest = notes.take(&tokens, true);
        let is_part = |token: &&Token| {
            token.is(Kind::Word) && !token.is_one_of(&FILLERS) && !token.is_one_of(&LOG_WORDS)
        };
        let mut words: Vec<_> =
            rest.iter().filter(is_part).map(|token| without_suffix(token.text)).collect();
        // A role is the name unless another word names the server.
        let is_named =
            words.iter().any(|word| is_server_name(word) || word.starts_with(char::is_uppercase));
        if !is_named && let Some(role) = tokens.iter().find(|token| token.is_one_of(&ROLES)) {
            let before_number = words.iter().take_while(|word| !token::is_number(word)).count();
            words.insert(before_number, without_suffix(role.text));
        }
        let name = words.join(" ");
        let name = if token::is_number(&name) { format!("S{name}") } else { name };
        Self { name, notes, is_marked }
    }
}

fn without_suffix(word: &str) -> &str {
    word.trim_end_matches("'s").trim_end_matches("’s").trim_end_matches(['.', ')'])
}
