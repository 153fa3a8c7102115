//! Splits a text into rows, each of which holds at most one log.
//!
//! The text is a pasted exercise with Raft logs. Where a line can be read in two ways, reading
//! fails with both, and `choices` holds the user's answer on the next attempt.

use super::label::{self, is_letter, is_same_scheme, is_server_name};
use super::token::{self, Kind, Token};
use super::{Notation, ReadError, notes};
use raftbank_text::count;

/// A line of a text, or a part of a line that holds several logs.
#[derive(Clone, Debug)]
pub(super) struct Row<'a> {
    /// The row's number in error messages, from 1.
    pub number: usize,
    pub tokens: Vec<Token<'a>>,
    /// Whether the rule of a Markdown table follows.
    pub is_above_rule: bool,
    /// Whether the row was given on its own, and not found in a text.
    pub is_separate: bool,
}

impl<'a> Row<'a> {
    pub(super) fn new(number: usize, tokens: Vec<Token<'a>>) -> Self {
        Self { number, tokens, is_above_rule: false, is_separate: false }
    }

    /// Splits the row at the strongest kind of separator that it has.
    pub(super) fn cells(&self) -> Vec<&[Token<'a>]> {
        let is_used = |kind: &Kind| self.tokens.iter().any(|token| token.is(*kind));
        let separator = [Kind::Cell, Kind::Semicolon].into_iter().find(is_used);
        self.tokens.split(|token| token.is(separator.unwrap_or(Kind::Comma))).collect()
    }
}

/// Splits a text into rows. Drops empty lines and the rules of a table, and splits a line that
/// holds several logs.
pub(super) fn of_text<'a>(text: &'a str, choices: &[Notation]) -> Result<Vec<Row<'a>>, ReadError> {
    // A lone `\r` also ends a line, so `\r\n` would count twice.
    let is_crlf = |token: &Token| token.text == "\r" && text.contains("\r\n");
    let tokens: Vec<_> = token::split(text).into_iter().filter(|token| !is_crlf(token)).collect();
    if let Some(elements) = elements_of_json(&tokens) {
        let rows = (1..).zip(elements).map(|(number, element)| Row::new(number, element));
        return Ok(rows.collect());
    }
    // In a text of several lines, semicolons separate the cells of a spreadsheet.
    let is_one_line = !text.trim().contains(['\n', '\r']);
    let ends =
        |token: &Token| token.is(Kind::Newline) || (is_one_line && token.is(Kind::Semicolon));
    let lines: Vec<_> = tokens.split(ends).zip(1..).filter(|(line, _)| !is_filler(line)).collect();
    let mut rows = Vec::<Row>::new();
    for (line, number) in &lines {
        if is_rule(line) {
            rows.last_mut().into_iter().for_each(|row| row.is_above_rule = true);
            continue;
        }
        let line = without_border(line);
        let lists = bracketed_logs(line, lines.len() == 1, choices)?;
        let parts = lists.unwrap_or_else(|| split_at_names(line));
        rows.extend(parts.into_iter().map(|part| Row::new(*number, part)));
    }
    Ok(rows)
}

/// Makes rows of texts that were given one by one. An empty text becomes `-`, an empty log.
pub(super) fn of_list<'a>(texts: &[&'a str]) -> Vec<Row<'a>> {
    let parts = |text| match token::split_one_line(text).as_slice() {
        [] => vec![vec![Token::new(Kind::Word, "-")]],
        tokens => split_at_names(without_border(tokens)),
    };
    let row = |number, part| Row { is_separate: true, ..Row::new(number, part) };
    let rows = |(text, number)| parts(text).into_iter().map(move |part| row(number, part));
    texts.iter().copied().zip(1..).flat_map(rows).collect()
}

/// Removes the rows that are only a comment, and returns their text.
pub(super) fn take_comments(rows: &mut Vec<Row>) -> Vec<String> {
    let is_comment =
        |row: &mut Row| row.tokens.first().is_some_and(|first| first.is(Kind::Comment));
    rows.extract_if(.., is_comment).map(|row| token::join(&row.tokens)).collect()
}

/// Returns the elements of a text that is one array or object of arrays.
fn elements_of_json<'a>(tokens: &[Token<'a>]) -> Option<Vec<Vec<Token<'a>>>> {
    let mut tokens = tokens.iter().filter(|token| !token.is(Kind::Newline));
    let outer = tokens.next().filter(|first| first.opens_with("[{") && tokens.next().is_none())?;
    let inner = outer.inner();
    let elements = inner.split(Token::is_separator).filter(|element| !element.is_empty());
    let elements: Vec<_> = elements.map(<[Token]>::to_vec).collect();
    let is_log = |element: &Vec<Token>| element.last().is_some_and(|last| last.opens_with("["));
    (!elements.is_empty() && elements.iter().all(is_log)).then_some(elements)
}

/// Whether a line has no content: it is empty, a blank row of a spreadsheet, or Excel's `sep=;`.
fn is_filler(line: &[Token]) -> bool {
    line.iter().all(|token| token.is_separator() && token.text != "|")
        || matches!(line, [name, mark, ..] if name.text == "sep" && mark.text == "=")
}

/// Whether a line is a table's rule. A row of dashes with spaces between them is an empty log.
fn is_rule(line: &[Token]) -> bool {
    let text = token::join(line);
    let is_drawn = text.chars().all(|letter| "-|+:= \t─┼├┤┌┐└┘┬┴".contains(letter));
    let is_markdown = ["|-", "-|", ":-", "-:"].iter().any(|part| text.contains(part));
    is_drawn && (is_markdown || ["--", "==", "──"].iter().any(|part| text.contains(part)))
}

/// Strips the `|` at both ends of a table's row.
fn without_border<'a, 'b>(line: &'b [Token<'a>]) -> &'b [Token<'a>] {
    let is_border = |token: &Token| token.is(Kind::Cell) && token.text != "\t";
    match line {
        [first, inner @ .., last] if is_border(first) && is_border(last) => inner,
        [first, inner @ ..] if is_border(first) => inner,
        _ => line,
    }
}

/// Splits a line such as `[1 1 2] [1]` into its logs. Returns `None` if the brackets hold entries.
fn bracketed_logs<'a>(
    line: &[Token<'a>],
    is_only_line: bool,
    choices: &[Notation],
) -> Result<Option<Vec<Vec<Token<'a>>>>, ReadError> {
    let groups: Vec<_> = line.iter().filter(|token| !token.is_separator()).collect();
    let numbers = |group: &&Token| -> Option<Vec<u64>> {
        let words = group.inner().into_iter().filter(|token| !token.is_separator());
        let values = words.map(|word| token::value(word.text));
        if group.opens_with("[") { values.collect() } else { None }
    };
    let lists = groups.iter().map(numbers).collect::<Option<Vec<_>>>();
    let Some(lists) = lists.filter(|lists| lists.len() > 1) else { return Ok(None) };

    // Pairs in which one column counts 1, 2, 3 may be the entries of a single log. Among several
    // lines, groups of one or two numbers are taken as entries without asking.
    let all_hold = |length| lists.iter().all(|list| list.len() == length);
    let counts = |column: usize| lists.iter().zip(1..).all(|(list, at)| list[column] == at);
    let columns = [(0, Notation::IndexTerm), (1, Notation::TermIndex)];
    let pairs = columns.into_iter().find(|(column, _)| all_hold(2) && counts(*column));
    let holds_entries = match pairs {
        _ if choices.contains(&Notation::Terms) => false,
        _ if !is_only_line => all_hold(1) || all_hold(2),
        Some((_, notation)) if !choices.contains(&notation) => {
            return Err(ReadError::ambiguous([
                (Notation::Terms, format!("as {} of two terms", count(lists.len(), "log"))),
                (notation, "as one log, with an index and a term in each pair".to_owned()),
            ]));
        }
        _ => pairs.is_some(),
    };
    Ok((!holds_entries).then(|| groups.into_iter().map(|group| vec![*group]).collect()))
}

/// Splits a line such as `S1: 1 2, S2: 1` before each further name like its first one.
fn split_at_names<'a>(line: &[Token<'a>]) -> Vec<Vec<Token<'a>>> {
    let Some(first) = label::split(line).0 else { return vec![line.to_vec()] };
    let mut parts = vec![Vec::<Token>::new()];
    // A new part can begin only after the current one has a log or a label, and not at a value that
    // is attached to a mark, as in `votedFor=S1`.
    for (at, token) in line.iter().enumerate() {
        let part = &parts[parts.len() - 1];
        let has_log =
            part.iter().skip(1).any(|earlier| earlier.is_number() || earlier.is(Kind::Group));
        let has_label = part.iter().any(|earlier| earlier.is(Kind::Mark));
        let is_value = part.last().is_some_and(|last| last.is(Kind::Mark) && token.is_attached);
        if (has_log || has_label) && !is_value && starts_log(&line[at..], part, &first.name) {
            parts.push(Vec::new());
        }
        parts.last_mut().into_iter().for_each(|part| part.push(*token));
    }
    parts
}

/// Whether these tokens begin with a server's name and continue with its log.
fn starts_log(tokens: &[Token], before: &[Token], first_name: &str) -> bool {
    let is_numbered =
        matches!(tokens, [_, number, mark, ..] if number.is_number() && mark.text == ":");
    let (name, rest) = tokens.split_at(if is_numbered && tokens[0].is_text() { 2 } else { 1 });
    let (name, is_text) = (token::join(name), tokens[0].is_text());
    let is_name = is_server_name(&name);
    let follows_separator = before.last().is_some_and(Token::is_separator);

    // What follows the name shows whether it starts a log, or is a value as in `votedFor S1`.
    match rest {
        _ if !is_same_scheme(first_name, &name) => false,
        _ if before.last().is_some_and(|last| last.is_one_of(&["for", "votedfor"])) => false,
        [mark, list, ..] if mark.is(Kind::Mark) && list.opens_with("[") => {
            is_name || (is_text && follows_separator && !notes::is_key(&name))
        }
        [mark, ..] if mark.is(Kind::Mark) => is_name && mark.text == ":",
        [note, mark, ..] if note.opens_with("(") && mark.text == ":" => is_name,
        [first, ..] if first.is_number() || first.opens_with("[") => {
            let is_item = name.starts_with('(') && is_letter(&name);
            is_item || (is_name && name.ends_with(char::is_numeric))
        }
        _ => false,
    }
}
