//! Extracts the remarks beside a log, such as `(leader)`, `currentTerm=5` or `commitIndex=2`.
//!
//! The input is the tokens of one row of a pasted table. A *mark* is a sign such as `:` or `=`, a
//! *group* is a text in brackets, and a *comment* begins with `#` or `//`. A token *is text* if it
//! is a word such as `leader`, and not a term such as `3` or `t3`. It is *attached* if no space
//! precedes it. Words are compared by their `key`: lowercase letters and digits.

use super::token::{self, Kind, Token};
use crate::layout::key;
use crate::parse::{is_blank, quote};
use crate::parse_term;
use raftbank_raft::base::Term;

pub(super) const ROLES: [&str; 3] = ["leader", "follower", "candidate"];

/// The words that announce the entries, as in `log=[1, 2]`.
pub(super) const LOG_WORDS: [&str; 4] = ["log", "logs", "entries", "terms"];

/// The keys that show a bracket to be an entry and not a note, as `index` does in
/// `(term=1, index=2)`.
const ENTRY_KEYS: [&str; 5] = ["index", "idx", "cmd", "command", "op"];

const DOWN: [&str; 5] = ["down", "crashed", "dead", "failed", "offline"];
const TERM_KEYS: [&str; 3] = ["term", "currentterm", "curterm"];
const SIZE_KEYS: [&str; 3] = ["servers", "nodes", "clustersize"];

/// The variables that have a value for each follower.
const LIST_KEYS: [&str; 2] = ["nextindex", "matchindex"];

/// The variables of Figure 2 that no question needs.
const UNUSED_KEYS: [&str; 10] = [
    "commitindex",
    "commit",
    "committed",
    "lastapplied",
    "applied",
    "votedfor",
    "nextindex",
    "matchindex",
    "lastlogindex",
    "lastlogterm",
];

#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    pub is_leader: bool,
    pub is_down: bool,
    pub current_term: Option<Term>,
    pub cluster_size: Option<usize>,
    /// The remarks that no question uses, which are reported to the user.
    pub unused: Vec<String>,
}

/// Whether a text names a variable that is always a note. `term` may also head a row of terms.
pub(super) fn is_note_key(text: &str) -> bool {
    let key = key(text);
    key != "term" && [&TERM_KEYS[..], &SIZE_KEYS, &UNUSED_KEYS].concat().contains(&key.as_str())
}

/// Whether a text names a variable of a server, such as `log`. Such a text cannot be a server's
/// name.
pub(super) fn is_key(text: &str) -> bool {
    is_note_key(text) || LOG_WORDS.contains(&key(text).as_str())
}

impl Notes {
    /// Moves the notes among some tokens into `self`, and returns the other tokens. With
    /// `term_is_note`, `term 5` gives the current term; otherwise it is an entry.
    pub(super) fn take<'a>(&mut self, tokens: &[Token<'a>], term_is_note: bool) -> Vec<Token<'a>> {
        let mut kept = Vec::<Token>::new();
        let mut rest = tokens;
        while let [token, after @ ..] = rest {
            // Each branch consumes one thing: an arrow with the rest of the row, a variable, a word
            // that announces the log, a remark, or a single token. An arrow counts only after an
            // entry and a space, as in `1 2 <- leader`; in `term <- 5` it assigns a value. Whatever
            // is neither text nor a mark passes for an entry.
            let follows_entry =
                kept.last().is_some_and(|last| !last.is_text() && !last.is(Kind::Mark));
            rest = if is_arrow(token) && follows_entry && !token.is_attached {
                self.read(after);
                &[]
            } else if let Some(length) = self.take_variable(rest, term_is_note) {
                &rest[length..]
            } else if token.is_one_of(&LOG_WORDS) || token.is_one_of(&["term"]) {
                &after[usize::from(after.first().is_some_and(|next| next.is(Kind::Mark)))..]
            } else if token.is(Kind::Comment) || is_remark(token, kept.last()) {
                self.read(&token.inner());
                after
            } else {
                kept.extend(Some(*token).filter(|token| !self.take_state(token)));
                after
            };
        }
        kept
    }

    /// Reads tokens that are all notes.
    pub(super) fn read(&mut self, tokens: &[Token]) {
        // `take` calls this function again for a comment or a remark. To bound that recursion,
        // nested comments and parentheses are dropped with their content. The arrow `<--`, which
        // only announces a note, is dropped too, and any other left arrow separates two notes.
        let flat = |token: &Token| {
            !token.is(Kind::Comment) && !token.opens_with("(") && token.text != "<--"
        };
        let tokens: Vec<_> = tokens.iter().copied().filter(flat).collect();
        for part in tokens.split(|token| token.is_separator() || is_arrow(token)) {
            let rest = self.take(part, true);
            // Filler words are not worth reporting as unused. `""` is the key of a word that is all
            // punctuation.
            let is_idle =
                |token: &Token| token.is_one_of(&["of", "for", "in", "is", "role", "state", ""]);
            if !rest.iter().all(|token| is_idle(token) || token.is(Kind::Mark)) {
                self.unused.push(quote(&token::join(&rest)));
            }
        }
    }

    pub(super) fn merge(&mut self, other: Self) {
        self.is_leader |= other.is_leader;
        self.is_down |= other.is_down;
        self.current_term = self.current_term.or(other.current_term);
        self.cluster_size = self.cluster_size.or(other.cluster_size);
        self.unused.extend(other.unused);
    }

    /// Records a role or a failure. Returns false for any other token.
    fn take_state(&mut self, token: &Token) -> bool {
        self.is_leader |= token.is_one_of(&["leader", "leaders"]);
        self.is_down |= token.is_one_of(&DOWN);
        is_state(token)
    }

    /// Records a variable such as `commit index = 2` at the start, and returns its length.
    fn take_variable(&mut self, tokens: &[Token], term_is_note: bool) -> Option<usize> {
        // The name has two words or one, and a mark such as `=` may follow it.
        let name =
            |words: usize| tokens.get(..words).filter(|words| words.iter().all(Token::is_text));
        let is_known = |name: &String| is_note_key(name) || (term_is_note && key(name) == "term");
        let named = |words| Some((name(words).map(token::join).filter(is_known)?, words));
        let (name, words) = named(2).or_else(|| named(1))?;
        let at = words + usize::from(tokens.get(words)?.is(Kind::Mark));
        let value = tokens.get(at).filter(|token| token.is(Kind::Word) || token.is(Kind::Group))?;
        let variable = key(&name);
        let is_among = |keys: &[&str]| keys.contains(&variable.as_str());
        match parse_term(value.text) {
            Ok(term) if is_among(&TERM_KEYS) => self.current_term = Some(term),
            Ok(size) if is_among(&SIZE_KEYS) => self.cluster_size = Some(size.0 as usize),
            _ => self.unused.push(name),
        }
        Some(at + if is_among(&LIST_KEYS) { list_length(&tokens[at..]).max(1) } else { 1 })
    }
}

/// Whether a token is an arrow to the left, which marks the rest of a row as a note.
fn is_arrow(token: &Token) -> bool {
    token.is(Kind::Mark) && token.text.starts_with(['<', '←'])
}

/// Whether a token names a server's role, or says that it is down.
fn is_state(token: &Token) -> bool {
    token.is_one_of(&ROLES) || token.is_one_of(&DOWN)
}

/// Returns the variable of a row that has a value for each server, such as `commitIndex: 2 1 1`.
pub(super) fn listed_variable(row: &[Token]) -> Option<String> {
    let name = row.iter().take_while(|token| token.is_text() && !is_value(token)).count();
    let mark = row.get(name).filter(|token| token.text == ":" || token.is_separator());
    let values = &row[name + usize::from(mark.is_some())..];
    let is_list = values[..list_length(values)].iter().filter(|token| is_value(token)).count() > 1;
    Some(token::join(&row[..name])).filter(|name| is_list && is_note_key(name))
}

/// Returns the number of tokens in a list of values at the start. A list keeps to one separator,
/// so it ends after the 5 in `5, 1 3 3`.
fn list_length(tokens: &[Token]) -> usize {
    let is_separated = tokens.get(1).is_some_and(Token::is_separator);
    let fits = |(at, token): &(usize, &Token)| {
        if is_separated && at % 2 == 1 { token.is_separator() } else { is_value(token) }
    };
    let length = tokens.iter().enumerate().take_while(fits).count();
    let is_cut_short = is_separated && tokens.get(length).is_some_and(is_value);
    if is_cut_short { length.saturating_sub(2) } else { length }
}

/// Whether a token can be a variable's value: a number, a name such as `S1`, or a dash.
fn is_value(token: &Token) -> bool {
    let has_digit = token.text.contains(char::is_numeric);
    token.is(Kind::Word) && (has_digit || is_blank(token.text))
}

/// Whether a token is a remark in brackets, rather than an entry or a command's arguments.
fn is_remark(token: &Token, previous: Option<&Token>) -> bool {
    // `opens_with` takes a set of brackets, so this accepts both `(` and `[`.
    let inner = if token.opens_with("([") { token.inner() } else { return false };
    // Square brackets usually hold a log. They are a remark only as in `[leader]` or `[down]`.
    if token.opens_with("[") {
        return inner.first().is_some_and(is_state);
    }
    // Parentheses are a remark if they begin with text, as `(leader)` does. The exceptions are a
    // command's arguments, as in `set(x)`, and an entry, which has an entry's key or a bare number,
    // as in `(term=1, index=2)` or `(x, 3)`. The `index` in `(commit index 2)` is no such key.
    let is_arguments =
        token.is_attached && previous.is_some_and(|previous| previous.is(Kind::Word));
    let names_variable = is_key(&token::join(&inner[..inner.len().min(2)]));
    let has_entry_key = inner.iter().any(|token| token.is_one_of(&ENTRY_KEYS)) && !names_variable;
    let mut fields = inner.split(Token::is_separator);
    let has_number = fields.any(|field| matches!(field, [token] if token.is_number()));
    inner.first().is_some_and(Token::is_text) && !is_arguments && !has_entry_key && !has_number
}
