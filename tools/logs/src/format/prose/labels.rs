//! Binds the numbers in a free-text line to their labels: the tokens `term` and `4` become one
//! `Word::Term`. The same goes for servers, indexes and groups.
//!
//! A token's `gap` is the punctuation before it. The gap *binds* if no comma or closing bracket
//! separates the token from the previous one. A line's *header* is the part before its first verb.

use super::lexer::{Gap, Token};
use super::vocabulary::{IndexKind, Label, Role, TermKind, Word};

/// An unlabelled number of at least this value is not a server, but a line number, a time or a
/// group.
pub(super) const BARE_SERVERS: u64 = 16;

/// Returns the tokens with numbers merged into their labels, and function-name tags removed.
pub(super) fn bind<'a>(line: &'a str, tokens: &[Token<'a>]) -> Vec<Token<'a>> {
    let mut binder = Binder { line, tokens: Vec::with_capacity(tokens.len()) };
    let mut rest = tokens;
    while let [token, after @ ..] = rest {
        rest = after;
        if let Word::Number(number) = token.word {
            binder.number(*token, number, after.first());
        } else if let Some(length) = binder.tag_length(token, after) {
            rest = &after[length..];
        } else if binder.is_vote_cast(token, after.first()) {
            binder.word(Token { word: Word::Vote, ..*token });
            binder.word(Token { word: Word::For, gap: Gap::default(), ..*token });
        } else {
            binder.word(*token);
        }
    }
    remove_leading_arrow(&mut binder.tokens);
    binder.tokens
}

/// Removes an arrow that only draws the eye, as in `---> Node 1 is the leader`. It comes before any
/// server, and the one after it acts or has a peer. That of `-> S2 RequestVote` is a direction.
fn remove_leading_arrow(tokens: &mut Vec<Token>) {
    use Word::{
        Apply, ArrowLeft, ArrowRight, Become, Elected, Has, Is, Receive, Send, Start, StepDown,
        Timeout, Win,
    };
    let is_server = |token: &&Token| matches!(token.word, Word::Server(_));
    let Some(first) = tokens.iter().position(|token| is_verb(token.word)) else { return };
    let (before, after) = (&tokens[..first], &tokens[first + 1..]);
    let has_source =
        before.iter().any(|token| is_server(&token) || matches!(token.word, Word::Role(_)))
            || tokens[first].gap.binds()
                && matches!(before.last(), Some(Token { word: Word::Number(_) | Word::State, .. }));
    let verb = after.iter().map(|token| token.word).find(|word| is_verb(*word));
    let acts = matches!(
        verb,
        Some(
            Apply | Become | Elected | Has | Is | Receive | Send | Start | StepDown | Timeout | Win
        )
    );
    if matches!(tokens[first].word, ArrowLeft | ArrowRight)
        && !has_source
        && (acts || after.iter().filter(is_server).count() > 1)
    {
        tokens.remove(first);
    }
}

/// The output of [`bind`] so far.
struct Binder<'a> {
    line: &'a str,
    tokens: Vec<Token<'a>>,
}

impl<'a> Binder<'a> {
    /// If `first` begins a tag such as `[RequestVote]` or a leading `AppendEntries:`, returns how
    /// many more tokens belong to it. A tag names the printing function, not what happened.
    fn tag_length(&self, first: &Token, after: &[Token]) -> Option<usize> {
        // A handler's name may follow the statement, as in `votes for S1 [RequestVote]`.
        let is_handler = first.gap.has_opening
            && first.word == Word::Request
            && matches!(after, [Token { word: Word::Vote, .. }]);
        if is_handler
            && self.tokens.iter().any(|token| token.word == Word::Vote && token.text != "vote")
        {
            return Some(1);
        }
        // Any other tag comes before the first verb, in brackets or at the start of the line.
        let is_start = self.tokens.iter().all(|token| token.word == Word::Filler);
        if !first.gap.has_opening && !is_start
            || self.tokens.iter().any(|token| is_verb(token.word))
        {
            return None;
        }
        let length = after.iter().take_while(|token| token.gap.is_empty()).count();
        let next = after.get(length)?;
        let is_tag = if first.gap.has_opening {
            next.gap.has_closing
        } else {
            length > 0 && next.gap.has_assignment && is_verb(first.word)
        };
        let is_plain = |token: &Token| token.text.starts_with(char::is_alphabetic);
        let is_kept = matches!(first.word, Word::Role(_) | Word::Service | Word::Server(_));
        let is_name = is_plain(first) && after[..length].iter().all(is_plain);
        // As in `[VOTE-3]`.
        let is_numbered = matches!(after[..length], [Token { word: Word::Number(_), .. }])
            && matches!(first.word, Word::Vote | Word::Election | Word::Append | Word::Heartbeat);
        (is_tag && (is_name || is_numbered) && !is_kept).then_some(length)
    }

    /// Whether the token casts a vote, as in `sets votedFor = 1` and `S2 voteFor S1`, rather than
    /// naming the variable in a state dump.
    fn is_vote_cast(&self, token: &Token, next: Option<&Token>) -> bool {
        if token.word != Word::Field || !token.is_one_of(&["votefor", "votedfor"]) {
            return false;
        }
        let is_first = !self.tokens.iter().any(|token| is_verb(token.word));
        let is_candidate = |next: &Token| {
            next.word == Word::ArrowRight
                || token.is_one_of(&["votefor"]) && !next.gap.has_assignment
        };
        self.tokens.last().is_some_and(|token| token.word == Word::Update)
            || is_first && next.is_some_and(is_candidate)
    }

    /// Adds a word, merging it into the previous token where the two belong together.
    fn word(&mut self, token: Token<'a>) {
        let is_letter = matches!(token.text.as_bytes(), [b'A'..=b'H']);
        // Chinese puts the number before its label: `第3任期` is "term 3".
        if let [.., ordinal, Token { word: Word::Number(number), .. }] = &mut self.tokens[..]
            && (ordinal.text, token.word) == ("第", Word::TermLabel(TermKind::Own))
            && let Ok(term) = u32::try_from(*number)
        {
            *ordinal = Token { word: Word::Term(TermKind::Own, term), gap: ordinal.gap, ..token };
            self.tokens.pop();
            return;
        }
        match (self.tokens.last_mut(), token.word) {
            // As in `node B`.
            (Some(last @ Token { word: Word::Noun(_), .. }), _)
                if is_letter && token.gap.binds() =>
            {
                *last = Token { word: Word::Server(Label::Noun), gap: last.gap, ..token };
            }
            // As in `time out`.
            (Some(last), Word::Unknown)
                if token.is_one_of(&["out"]) && last.is_one_of(&["time", "times"]) =>
            {
                last.word = Word::Timeout;
            }
            _ => self.tokens.push(token),
        }
    }

    /// Adds a number as a changed value, a labelled value, an index or a server: whichever fits
    /// first.
    fn number(&mut self, token: Token<'a>, number: u64, next: Option<&Token>) {
        if self.change(token, number) || self.labelled(token, number, next) {
            return;
        }
        if self.is_progress(next) && token.gap.binds() {
            self.tokens.push(Token { word: Word::Index(IndexKind::Entry, number), ..token });
            return;
        }
        // An unlabelled number after a word such as `to` is a server, unless it counts something,
        // as in `got 2 votes`.
        let is_count = next.is_some_and(|next| {
            let is_counted = matches!(next.word, Word::Vote | Word::Log | Word::Reply);
            next.gap.binds() && is_counted && next.text.is_ascii()
        });
        let is_server = match self.tokens.last().map(|token| token.word) {
            Some(Word::To | Word::For | Word::From | Word::By) => token.gap.binds() && !is_count,
            Some(Word::ArrowLeft | Word::ArrowRight) => true,
            // As in `leader elected: 2`.
            Some(Word::Elected) => {
                let subject = self.before(self.tokens.len() - 1);
                token.gap.has_assignment && subject == Some(Word::Role(Role::Leader))
            }
            Some(Word::Receive | Word::Deny | Word::Grant) => {
                token.gap.binds() && !token.gap.has_assignment && !is_count
            }
            _ => false,
        };
        let is_server = is_server && number < BARE_SERVERS;
        let word = if is_server { Word::Server(Label::Bare) } else { token.word };
        self.tokens.push(Token { word, text: without_zeros(token.text), ..token });
    }

    /// Whether the next number is a log index, as in `applied up to 4` or `commits entries from 2
    /// to 4`.
    fn is_progress(&self, next: Option<&Token>) -> bool {
        let [earlier @ .., before, link] = &self.tokens[..] else { return false };
        let is_bound = match link.word {
            Word::To => before.text == "up" || before.word == Word::Log && !link.text.is_ascii(),
            Word::From => {
                before.word == Word::Log && next.is_some_and(|next| next.word == Word::To)
            }
            _ => false,
        };
        let verb =
            earlier.iter().rev().find(|token| !matches!(token.word, Word::Filler | Word::Log));
        is_bound && verb.is_some_and(|verb| matches!(verb.word, Word::Apply | Word::Commit))
    }

    /// Binds the second number of `term 3 -> 4` or `commitIndex from 3 to 4`. Returns whether it
    /// did.
    fn change(&mut self, token: Token<'a>, number: u64) -> bool {
        let [earlier @ .., old, link] = &mut self.tokens[..] else { return false };
        let is_change = |token: &Token| matches!(token.word, Word::Become | Word::Update);
        let is_linked = link.word == Word::ArrowRight
            || link.word == Word::To
                && (earlier.iter().any(is_change)
                    || matches!(old.word, Word::Term(TermKind::Old, _) | Word::Index(..)));
        match (old.word, u32::try_from(number)) {
            (Word::Term(TermKind::Own | TermKind::Old, before), Ok(term))
                if is_linked && term >= before =>
            {
                old.word = Word::Term(TermKind::Old, before);
                *link = Token { word: Word::Term(TermKind::New, term), ..token };
            }
            (Word::Index(kind @ (IndexKind::Commit | IndexKind::Applied), _), _) if is_linked => {
                *old = Token { word: Word::Index(kind, number), gap: old.gap, ..token };
                self.tokens.pop();
            }
            _ => return false,
        }
        true
    }

    /// Merges a number with the label before it. Returns false if there is none.
    fn labelled(&mut self, token: Token<'a>, number: u64, next: Option<&Token>) -> bool {
        if !token.gap.binds() {
            return false;
        }
        let is_link = |token: &&Token| {
            token.gap.binds()
                && matches!(token.word, Word::Is | Word::To | Word::From | Word::Become)
                || token.gap.binds() && token.word == Word::At && token.text == "at"
        };
        // As in `index of 4`, `commitIndex updated: 4`, `commitIndex is now 4`.
        let is_index_link = |token: &&Token| {
            is_link(token)
                || token.gap.binds()
                    && (matches!(token.word, Word::Update | Word::Now) || token.text == "of")
        };

        // The label comes before at most two linking words.
        let last = || self.tokens.iter().rev();
        let links = last().take(2).take_while(is_index_link).count();
        let links = match last().nth(links).map(|token| token.word) {
            Some(Word::IndexLabel(_)) => links,
            _ => last().take(2).take_while(is_link).count(),
        };
        let Some(position) = self.tokens.len().checked_sub(links + 1) else { return false };
        let label = self.tokens[position];
        let link = self.tokens[position + 1..].last().map(|token| token.word);
        let is_direct = matches!(link, None | Some(Word::Is));
        let begins_range = next.is_some_and(|next| next.word == Word::To);
        let begins_struct = self.line[..token.end - token.text.len()].ends_with('{');

        // The label decides what the number is.
        let word = match label.word {
            // In `higher term from 2`, the number is a server.
            Word::TermLabel(_) if link == Some(Word::From) && !begins_range => return false,
            Word::Log if begins_struct => return false,
            Word::TermLabel(kind) => match u32::try_from(number) {
                Ok(term) => Word::Term(self.term_kind(position, kind, link), term),
                Err(_) => Word::Field,
            },
            Word::IndexLabel(kind) => Word::Index(self.index_kind(position, kind), number),
            Word::Log if link.is_none() || link == Some(Word::At) => {
                Word::Index(IndexKind::Entry, number)
            }
            Word::GroupLabel if is_direct => Word::Group(number),
            Word::Field | Word::State if link != Some(Word::At) => Word::Field,
            // In `the term of this member is 7`, the number is a term.
            Word::Noun(_)
                if (link == Some(Word::Is) || token.gap.has_assignment)
                    && self.has_term_before(position) =>
            {
                Word::Term(TermKind::Own, u32::try_from(number).unwrap_or_default())
            }
            Word::Noun(_) | Word::Id | Word::Role(_) if is_direct => {
                return self.server(position, token, number);
            }
            _ => return false,
        };
        self.tokens.truncate(position);
        if matches!(word, Word::Term(TermKind::Own, _)) && label.text.starts_with("my") {
            self.reassign_received_terms();
        }
        self.tokens.push(Token { word, gap: label.gap, ..token });
        true
    }

    /// Whether words such as `term of this` come before the noun at `position`.
    fn has_term_before(&self, position: usize) -> bool {
        let mut before = self.tokens[..position]
            .iter()
            .rev()
            .map(|token| token.word)
            .filter(|word| *word != Word::Filler);
        matches!(
            (before.next(), before.next()),
            (Some(Word::At | Word::For), Some(Word::TermLabel(_)))
        )
    }

    /// Reassigns earlier terms to the received message, as for `T3` in `<- S1 RequestVote T3,
    /// myTerm=2`.
    fn reassign_received_terms(&mut self) {
        let is_incoming = |token: &Token| matches!(token.word, Word::ArrowLeft | Word::Receive);
        for token in self.tokens.iter_mut().skip_while(|token| !is_incoming(token)) {
            if let Word::Term(kind @ TermKind::Own, _) = &mut token.word {
                *kind = TermKind::Message;
            }
        }
    }

    /// Merges a number with the noun or role at `position` into a server. Returns false if it is
    /// none.
    fn server(&mut self, mut position: usize, token: Token<'a>, number: u64) -> bool {
        let noun = self.tokens[position];
        // Two words may name one server, as in `candidate node 1` and `server id 1`.
        let before = |position: usize| {
            self.before(position).filter(|_| !self.tokens[position].gap.has_opening)
        };
        if matches!(noun.word, Word::Noun(_) | Word::Id)
            && matches!(before(position), Some(Word::Noun(_) | Word::Role(_)))
            && !self.tokens[position].gap.has_assignment
            && !self.is_new_role(position - 1)
            && noun.text != "S"
        {
            position -= 1;
        }
        // The ID of something else, as in `client id 1`, is no server.
        let is_other_id =
            matches!(before(position), Some(Word::Unknown | Word::Service | Word::Request));
        let label = match (self.tokens[position].word, noun.word) {
            (_, Word::Noun(Label::Me)) => Label::Me,
            (Word::Role(_), _) if self.is_new_role(position) => return false,
            (Word::Role(role), _) => Label::Role(role),
            (Word::Noun(label), _) => label,
            _ if is_other_id => return false,
            _ => Label::Noun,
        };
        if number > u16::MAX.into() {
            return false;
        }

        // A server is named by its number, except that `S1` keeps its letter.
        let digits = without_zeros(token.text);
        let is_guide_name = noun.text == "S" && noun.end + digits.len() == token.end;
        let text = if is_guide_name { &self.line[noun.end - 1..token.end] } else { digits };
        let gap = self.tokens[position].gap;
        self.tokens.truncate(position);
        self.tokens.push(Token { word: Word::Server(label), text, end: token.end, gap });
        true
    }

    /// Whether the token is a role being assumed, as in `becomes leader`. A number after it need
    /// not be a server.
    fn is_new_role(&self, position: usize) -> bool {
        let is_skipped = |token: &&Token| matches!(token.word, Word::Filler | Word::To | Word::New);
        let verb = self.tokens[..position].iter().rev().find(|token| !is_skipped(token));
        matches!(self.tokens[position].word, Word::Role(_))
            && verb.is_some_and(|verb| verb.word == Word::Become)
    }

    /// Decides whose term the label at `position` gives, from the words around it.
    fn term_kind(&self, position: usize, kind: TermKind, link: Option<Word>) -> TermKind {
        let first_server = self.tokens.iter().find(|token| matches!(token.word, Word::Server(_)));
        let previous = position.checked_sub(1).map(|previous| self.tokens[previous]);
        let is_of_peer = previous.zip(first_server).is_some_and(|(previous, first)| {
            let is_peer = previous.text != first.text || first.word == Word::Server(Label::Bare);
            matches!(previous.word, Word::Server(_)) && is_peer
        });
        let label = self.tokens[position];
        let is_plain = label.text.len() <= "term".len() || !label.text.is_ascii();
        let follows_entry =
            previous.is_some_and(|token| matches!(token.word, Word::Index(IndexKind::Entry, _)));
        match (self.before(position), link) {
            _ if kind != TermKind::Own => kind,
            (Some(Word::OtherServer | Word::Reply | Word::Higher), _) => TermKind::Message,
            (Some(Word::Log | Word::Last | Word::Snapshot), _) => TermKind::Entry,
            (Some(Word::Lower | Word::From), _) | (_, Some(Word::From)) => TermKind::Old,
            (Some(Word::New | Word::For | Word::To), _) | (_, Some(Word::To)) => TermKind::New,
            (Some(Word::ArrowRight), _) => TermKind::New,
            _ if !is_plain => kind,
            _ if is_of_peer && !label.gap.has_break => TermKind::Message,
            _ if follows_entry => TermKind::Entry,
            _ => kind,
        }
    }

    /// Treats an index after a word such as `prev` or `args` as a message's previous index.
    fn index_kind(&self, position: usize, kind: IndexKind) -> IndexKind {
        match self.before(position) {
            Some(Word::Last | Word::OtherServer) if kind != IndexKind::Count => IndexKind::Previous,
            _ => kind,
        }
    }

    /// Returns the word before a token, unless punctuation separates them.
    fn before(&self, position: usize) -> Option<Word> {
        let before = self.tokens[..position].last()?;
        self.tokens[position].gap.binds().then_some(before.word)
    }
}

/// Whether `word` starts the sentence proper, as opposed to being part of the line's header.
pub(super) fn is_verb(word: Word) -> bool {
    use Word::*;
    !matches!(
        word,
        Unknown
            | Filler
            | Number(_)
            | Opaque
            | Noun(_)
            | Id
            | Role(_)
            | TermLabel(_)
            | GroupLabel
            | Shard
            | Field
            | State
            | Server(_)
            | Term(..)
            | Group(_)
            | At
            | Service
            | Now
    )
}

/// Strips leading zeros, but keeps the last digit.
fn without_zeros(digits: &str) -> &str {
    &digits[(digits.len() - digits.trim_start_matches('0').len()).min(digits.len() - 1)..]
}
