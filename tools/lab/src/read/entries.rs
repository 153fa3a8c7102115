//! Splits the body of a row into entries, and finds the numbers and the command of each.
//!
//! The body is what remains of a row without its label and its notes. An entry may be written as
//! `3`, `3.2`, `(2, 3)`, `3:add` or `3 x←1`. Which of its numbers is the term is decided later, for
//! the whole text, in `notation`. A *group* is one token for a text in brackets, a *tuple* is a
//! group that is one entry, and a *mark* is a sign such as `:`, `=` or `←`.

use super::commands::normalize;
use super::token::{self, Kind, Token};
use crate::parse::is_blank;

/// The deepest nesting of groups that is looked into.
const DEPTH_MAX: usize = 3;

#[derive(Clone, Debug, Default)]
pub(super) struct Entry<'a> {
    /// The first word, which stands for the entry if it has no numbers.
    pub text: &'a str,
    pub numbers: Vec<&'a str>,
    pub shape: Shape,
    pub has_command: bool,
    /// The command, apart from one that is a plain number. Empty if there is none.
    pub command: String,
    /// The first word of a command such as `add`. Unlike `x←3`, it may be a mistyped term.
    pub bare_command: Option<&'a str>,
}

/// The way in which an entry's numbers are joined.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Shape {
    #[default]
    Other,
    /// `1:40`, where the second number is often a command.
    Colon,
    /// `3.2`.
    Dot,
    /// `(index=2, term=1)`. The numbers are put in the order term, index.
    Named,
}

impl<'a> Entry<'a> {
    fn new(text: &'a str, numbers: Vec<&'a str>) -> Self {
        Self { text, numbers, ..Self::default() }
    }

    fn add_command(&mut self, tokens: &[Token]) {
        self.has_command = true;
        self.command += &normalize(tokens);
    }

    pub(super) fn is_blank(&self) -> bool {
        self.numbers.is_empty() && is_blank(self.text)
    }
}

/// Whether a row's body is several groups that each hold several numbers.
pub(super) fn has_tuples(body: &[Token]) -> bool {
    let is_tuple = |token: &&Token| token.is(Kind::Group) && tuple(token, 1).numbers.len() > 1;
    body.iter().filter(is_tuple).count() > 1
}

/// Splits a body into entries. A single group is the whole log, unless other rows have tuples.
pub(super) fn split<'a>(body: &[Token<'a>], among_tuples: bool) -> Vec<Entry<'a>> {
    // A lone group is one entry if it looks like a tuple, as `<1, 2>` and `(1, add)` do, and holds
    // no further groups. Otherwise its content is the list of entries.
    let content: Vec<_> = body.iter().filter(|token| !token.is_separator()).collect();
    if let [group] = content[..]
        && group.is(Kind::Group)
    {
        let inner = group.inner();
        let has_command =
            matches!(inner.as_slice(), [.., comma, last] if comma.is_separator() && last.is_text());
        let is_tuple =
            among_tuples || group.opens_with("<⟨") || (group.opens_with("(") && has_command);
        let has_groups = inner.iter().any(|token| token.opens_with("[({<⟨") && !token.is_attached)
            || inner.first().is_some_and(|token| token.is(Kind::Group));
        if !is_tuple || has_groups {
            return list(&inner, 1);
        }
    }
    list(body, 0)
}

/// Reads a body such as `1,1 3,2` as pairs. Returns `None` if it is anything else.
pub(super) fn comma_pairs<'a>(body: &[Token<'a>]) -> Option<Vec<Entry<'a>>> {
    let is_padding =
        |token: &Token| token.is(Kind::Cell) || token.is(Kind::Semicolon) || is_blank(token.text);
    let last = body.iter().rposition(|token| !token.is_separator() && !is_padding(token));
    let end = last.map_or(0, |position| position + 1);
    let tokens: Vec<_> = body[..end].iter().filter(|token| !is_padding(token)).collect();
    let pair = |tokens: &[&Token<'a>]| match *tokens {
        [one, comma, other] if comma.is(Kind::Comma) && other.is_attached => {
            let are_numbers = one.is_number() && other.is_number();
            are_numbers.then(|| Entry::new(one.text, vec![one.text, other.text]))
        }
        _ => None,
    };
    tokens.chunks(3).map(pair).collect()
}

/// Reads a list of entries inside `depth` groups. An empty cell becomes a blank entry.
fn list<'a>(tokens: &[Token<'a>], depth: usize) -> Vec<Entry<'a>> {
    let cells: Vec<_> = tokens.split(Token::is_separator).collect();
    let is_one_entry_each = cells.iter().filter(|cell| !cell.is_empty()).count() > 1;
    let read = |cell: &&[Token<'a>]| match cell {
        [] => vec![Entry::default()],
        cell => entries_of_cell(cell, is_one_entry_each, depth),
    };
    cells.iter().flat_map(read).collect()
}

/// Reads the entries between two separators. With `is_one_entry`, a command may have several words.
fn entries_of_cell<'a>(cell: &[Token<'a>], is_one_entry: bool, depth: usize) -> Vec<Entry<'a>> {
    let mut entries = Vec::<Entry>::new();
    let mut rest = cell;

    // Each token either adds to the previous entry, as its command or its second number, or begins
    // a new entry.
    while let [token, after @ ..] = rest {
        rest = after;
        let command = command_length(token, after);
        match (entries.last_mut(), command) {
            (last, Some(length)) => {
                if let Some(last) = last {
                    last.add_command(&[&[*token], &after[..length]].concat());
                }
                rest = &after[length..];
            }
            (Some(last), None) if token.is(Kind::Mark) => {
                // `1:40`, or a term before a command, as in `1:add` or `1: x←3`.
                let number =
                    after.first().filter(|next| next.is_number() && last.numbers.len() == 1);
                last.shape = Shape::Colon;
                last.numbers.extend(number.map(|number| number.text));
                last.has_command |= number.is_none();
                let is_word =
                    after.first().is_some_and(|next| command_length(next, &after[1..]).is_none());
                let (word, after) = after.split_at(usize::from(is_word));
                last.command += &normalize(if number.is_none() { word } else { &[] });
                rest = after;
            }
            (Some(last), None) if is_attached_command(token, last) => last.add_command(&[*token]),
            _ if token.is(Kind::Group) => entries.push(tuple(token, depth + 1)),
            (Some(last), None) if is_bare_command(token) && !last.numbers.is_empty() => {
                last.bare_command.get_or_insert(token.text);
                let (words, after) = after.split_at(if is_one_entry { after.len() } else { 0 });
                last.add_command(&[&[*token], words].concat());
                rest = after;
            }
            _ => entries.push(word(token.text)),
        }
    }
    entries
}

/// Whether a token is the bracketed command of `1(add)`, rather than the next of `(1,1)(2,1)`.
fn is_attached_command(token: &Token, entry: &Entry) -> bool {
    token.is(Kind::Group) && token.is_attached && !entry.text.starts_with(['(', '[', '<', '{', '⟨'])
}

fn is_bare_command(token: &Token) -> bool {
    token.is_text() || ["+", "/"].contains(&token.text)
}

/// Returns the number of further tokens in a command such as `x←3` or `put(x, 3)`.
fn command_length(token: &Token, after: &[Token]) -> Option<usize> {
    match after {
        _ if !token.is_text() => None,
        [mark, ..] if mark.is(Kind::Mark) => Some(after.len().min(2)),
        [arguments, ..] if arguments.opens_with("(") && arguments.is_attached => Some(1),
        _ => None,
    }
}

/// Reads `3`, `3.2`, `3/2` or `3@2`.
fn word(text: &str) -> Entry<'_> {
    let numbers: Vec<_> = text.strip_suffix('.').unwrap_or(text).split(['.', '/', '@']).collect();
    let is_valid = numbers.len() <= 2 && numbers.iter().all(|number| token::is_number(number));
    let shape = if numbers.len() == 2 && text.contains('.') { Shape::Dot } else { Shape::Other };
    Entry { shape, ..Entry::new(text, if is_valid { numbers } else { Vec::new() }) }
}

/// Reads a group as one entry.
fn tuple<'a>(group: &Token<'a>, depth: usize) -> Entry<'a> {
    if depth > DEPTH_MAX {
        return Entry::new(group.text, Vec::new());
    }
    let inner = group.inner();

    // Fields with names, as in `(term=1, index=2)`, may come in any order.
    let named = |keys: &[&str]| {
        let at = inner.iter().position(|token| token.is_one_of(keys))?;
        let value = inner[at + 1..].iter().find(|token| !token.is(Kind::Mark))?;
        value.is_number().then_some(value.text)
    };
    if let Some(term) = named(&["term"]) {
        let numbers = [term].into_iter().chain(named(&["index", "idx"])).collect();
        let is_key = |token: &Token| token.is_one_of(&["cmd", "command", "op"]);
        let is_command = |field: &&[Token]| field.first().is_some_and(is_key);
        let command = inner.split(Token::is_separator).find(is_command).map(normalize);
        let command = command.unwrap_or_default();
        return Entry { shape: Shape::Named, command, ..Entry::new(group.text, numbers) };
    }
    // A field that begins with a word is a command, whatever numbers follow in it.
    let has_numbers = |field: &&[Token]| field.first().is_some_and(|first| !first.is_text());
    let fields = inner.split(Token::is_separator).filter(has_numbers);
    let parts: Vec<_> = fields.flat_map(|field| entries_of_cell(field, true, depth)).collect();
    let numbers = parts.iter().flat_map(|part| part.numbers.iter().copied()).collect();
    let has_command = inner.iter().any(Token::is_text);
    let words = inner.iter().position(Token::is_text).map_or(&[][..], |at| &inner[at..]);
    let command = normalize(words.split(Token::is_separator).next().unwrap_or_default());
    let text = if inner.is_empty() { "" } else { group.text };
    Entry { has_command, command, ..Entry::new(text, numbers) }
}
