//! Decides which rows are servers, and collects their names and notes.
//!
//! A row may also be a note on the server above it, that server's commands, or its terms below a
//! name that stands alone. Any other row that is not clearly a log is an error. `choices` holds the
//! user's answers to earlier errors about an ambiguous text.

use super::commands;
use super::label::{self, Label, is_server_name};
use super::notes::{Notes, ROLES, listed_variable};
use super::rows::Row;
use super::token::{self, Kind, Token};
use super::{Notation, ReadError};
use crate::Givens;
use crate::layout::key;
use crate::parse::{is_blank, parse_term, quote};
use raftbank_raft::base::ServerId;

/// The labels of a row that lists the commands of the log above it.
const COMMAND_ROWS: [&str; 8] =
    ["command", "commands", "cmd", "op", "ops", "operation", "value", "values"];

pub(super) struct Server<'a> {
    /// The typed name, or an empty one.
    name: String,
    pub notes: Notes,
    /// The tokens of its entries.
    pub body: Vec<Token<'a>>,
    /// The commands in a row of their own below the log.
    pub commands: Option<Vec<String>>,
    /// Whether a mark follows the name, so that the name cannot be a mistyped term.
    is_marked: bool,
    row: Row<'a>,
}

/// Returns the servers, and the notes that come before the first one.
pub(super) fn collect<'a>(
    rows: Vec<Row<'a>>,
    choices: &[Notation],
) -> Result<(Vec<Server<'a>>, Notes), ReadError> {
    let mut servers = Vec::<Server>::new();
    let mut general = Notes::default();
    let mut all: Vec<_> = rows.into_iter().map(Server::of).collect();
    take_leader_row(&mut all);
    // A figure may name only its leader. Any other name suggests that every log has one.
    let are_named =
        all.iter().any(|server| is_server_name(&server.name) && !server.notes.is_leader);
    let is_any_named = all.iter().any(|server| !server.name.is_empty());
    for mut server in all {
        let awaits_terms = |last: &Server| last.body.is_empty() && !last.name.is_empty();
        let continues = server.is_term_row() && servers.last().is_some_and(awaits_terms);
        if is_any_named && !continues {
            server.take_current_term();
        }

        // Attach the row to the previous server if it belongs there. A row without a name among
        // named ones is doubtful, so the user must choose.
        let is_empty_row = server.row.tokens.iter().all(Token::is_separator);
        let is_note = server.name.is_empty() && !server.has_content() && !is_empty_row;
        let is_doubtful = server.name.is_empty() && are_named && !server.row.is_separate;
        match servers.last_mut() {
            last if COMMAND_ROWS.contains(&key(&server.name).as_str()) => {
                last.into_iter().for_each(|last| last.commands = Some(server.cells()));
            }
            Some(last) if is_note => last.notes.merge(server.notes),
            None if is_note => general.merge(server.notes),
            // A name on a row of its own, followed by a row such as `term: 1 1 2`.
            Some(last) if continues => {
                last.notes.merge(server.notes);
                last.body = server.body;
            }
            _ if is_doubtful && choices.contains(&Notation::Named) => {
                general.unused.push(server.quote());
            }
            _ if is_doubtful && !choices.contains(&Notation::Terms) => {
                return Err(ReadError::ambiguous([
                    (Notation::Named, "with only the named rows as logs".to_owned()),
                    (Notation::Terms, format!("with “{}” as a log too", server.quote())),
                ]));
            }
            _ => servers.push(server),
        }
    }

    // Refuse the text rather than make a server of a stray line.
    match (0..servers.len()).find(|at| !is_log(&servers, *at)).map(|at| &servers[at]) {
        Some(server) => Err(ReadError::NotALog { row: server.row.number, text: server.quote() }),
        None => Ok((servers, general)),
    }
}

/// Replaces a row such as `Leader: S2` with a note on that server.
fn take_leader_row(servers: &mut Vec<Server>) {
    let named_by = |row: &Server| {
        let name = key(&token::join(&row.body));
        let is_named = |server: &Server| !name.is_empty() && key(&server.name) == name;
        if row.notes.is_leader { servers.iter().position(is_named) } else { None }
    };
    let found = servers.iter().enumerate().find_map(|(at, row)| Some((at, named_by(row)?)));
    if let Some((row, leader)) = found {
        let notes = std::mem::take(&mut servers[row].notes);
        servers[leader].notes.merge(notes);
        servers.remove(row);
    }
}

/// Whether a row is certainly a log. A name such as `Alice` could be any text, so it counts only if
/// all rows have such names.
fn is_log(servers: &[Server], at: usize) -> bool {
    let server = &servers[at];
    let has_free_name = |server: &Server| !server.name.is_empty() && !is_server_name(&server.name);
    let is_entry =
        |token: &Token| !token.is_text() && !token.is_separator() && !token.is(Kind::Mark);
    let first = server.body.iter().find(|token| !token.is_separator());
    let has_command_first = server.body.iter().take(2).any(|token| token.is(Kind::Mark));
    let has_entries = first.is_some_and(|token| is_entry(token) || has_command_first);
    if server.name.is_empty() {
        return has_entries || first.is_none();
    }
    let is_clearly_named = server.is_marked || servers.len() > 1;
    let is_empty_log =
        first.is_none() && at > 0 && (server.is_marked || server.row.cells().len() > 1);
    is_server_name(&server.name)
        || (servers.iter().all(has_free_name) && is_clearly_named && (has_entries || is_empty_log))
}

/// Returns the names. Numbers a role that several rows use, as in `follower 2`.
pub(super) fn names(servers: &[Server]) -> Result<Vec<String>, ReadError> {
    let name = |(at, server): (usize, &Server)| {
        let uses = |servers: &[Server]| {
            servers.iter().filter(|other| key(&other.name) == key(&server.name)).count()
        };
        if server.name.is_empty() || uses(servers) == 1 {
            Ok(server.name.clone())
        } else if ROLES.contains(&key(&server.name).as_str()) {
            Ok(format!("{} {}", server.name, uses(&servers[..=at])))
        } else {
            Err(ReadError::SameName(quote(&server.name)))
        }
    };
    servers.iter().enumerate().map(name).collect()
}

/// Returns the facts in the notes. Of several leaders, it takes the one with the highest term.
pub(super) fn givens(servers: &[Server]) -> Givens {
    let all = || ServerId::first(u8::MAX).zip(servers.iter().map(|server| &server.notes));
    let leaders: Vec<_> = all().filter(|(_, notes)| notes.is_leader).collect();
    let highest = leaders.iter().map(|(_, notes)| notes.current_term).max();
    let mut newest = leaders.iter().filter(|(_, notes)| Some(notes.current_term) == highest);
    let leader = newest.next().map(|(server, _)| *server);
    let is_tie = newest.next().is_some();
    let current_terms = all().filter_map(|(server, notes)| Some((server, notes.current_term?)));
    Givens {
        leader: if is_tie { None } else { leader },
        down: all().filter(|(_, notes)| notes.is_down).map(|(server, _)| server).collect(),
        current_terms: current_terms.collect(),
        ..Givens::default()
    }
}

impl<'a> Server<'a> {
    /// Splits a row into its name, its notes and its body. The row need not be a server's.
    fn of(row: Row<'a>) -> Self {
        if let Some(variable) = listed_variable(&row.tokens) {
            let notes = Notes { unused: vec![variable], ..Notes::default() };
            let (name, body) = (String::new(), Vec::new());
            return Self { name, notes, body, commands: None, is_marked: false, row };
        }
        let is_term = |token: &Token| token.is_one_of(&["term"]);
        let (label, rest) = match row.tokens.as_slice() {
            // `term=5` is a note, but `term 1 1 2` is a row of terms.
            [word, mark, _] if is_term(word) && mark.text == "=" => (None, &row.tokens[..]),
            tokens => label::split(tokens),
        };
        let is_labelled = label.is_some();
        let Label { name, mut notes, is_marked } = label.unwrap_or_default();
        // A single `term 5` beside other entries is the server's current term. So try that reading
        // first. If `term` is repeated, or a labelled row would be left without entries, read its
        // numbers as entries instead.
        let mut trial = notes.clone();
        let mut body = trial.take(rest, true);
        let is_entry =
            |word: &Token| word.is_number() || word.is(Kind::Group) || is_blank(word.text);
        let has_entries = body.iter().any(is_entry);
        let is_assignment =
            rest.array_windows().any(|[word, mark]| is_term(word) && mark.text == "=");
        let is_repeated = rest.iter().filter(|token| is_term(token)).count() > 1;
        if is_repeated || (is_labelled && !has_entries && !is_assignment) {
            body = notes.take(rest, false);
        } else {
            notes = trial;
        }
        let body = without_remarks(body, &mut notes);
        Self { name, notes, body, commands: None, is_marked, row }
    }

    /// Turns a row such as `Term: 4` into a note.
    fn take_current_term(&mut self) {
        if let ([word, _, _], [number]) = (self.row.tokens.as_slice(), self.body.as_slice())
            && word.is_one_of(&["term"])
            && let Ok(term) = parse_term(number.text)
        {
            self.notes.current_term = Some(term);
            self.body.clear();
        }
    }

    /// Splits the body at its separators, or else at its spaces.
    fn cells(&self) -> Vec<String> {
        let has_separators = self.body.iter().any(Token::is_separator);
        let mut cells: Vec<_> = if has_separators {
            self.body.split(Token::is_separator).map(commands::normalize).collect()
        } else {
            self.body.chunk_by(|_, next| next.is_attached).map(commands::normalize).collect()
        };
        while cells.pop_if(|cell| cell.is_empty()).is_some() {}
        cells
    }

    fn quote(&self) -> String {
        quote(&token::join(&self.row.tokens))
    }

    fn has_content(&self) -> bool {
        !self.body.iter().all(Token::is_separator)
    }

    fn is_term_row(&self) -> bool {
        self.row.tokens.first().is_some_and(|first| first.is_one_of(&["term", "terms", "log"]))
    }
}

/// Moves any words around a single list in square brackets into the notes.
fn without_remarks<'a>(body: Vec<Token<'a>>, notes: &mut Notes) -> Vec<Token<'a>> {
    let content: Vec<_> = body.iter().copied().filter(|token| !token.is_separator()).collect();
    let is_value = |at: usize| at > 0 && content[at - 1].is(Kind::Mark);
    let groups = content.iter().enumerate().filter(|(_, token)| token.is(Kind::Group));
    let mut lists = groups.filter(|(at, _)| !is_value(*at));
    let Some((at, list)) = lists.next().filter(|(_, group)| group.opens_with("[")) else {
        return body;
    };
    let is_entry = |at: usize| content[at].is_number() && !is_value(at);
    if lists.next().is_some() || (0..content.len()).any(is_entry) {
        return body;
    }
    notes.read(&content[..at]);
    notes.read(&content[at + 1..]);
    vec![*list]
}
