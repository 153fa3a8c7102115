//! [`Sentence`], a tokenized free-text line, with queries for its speaker (the server that
//! printed it), its peers, terms and clauses.
//!
//! A *peer* is any other server that the line names. A *position* is an index into the tokens, and
//! a token's `gap` is the punctuation before it.

use super::labels::{self, BARE_SERVERS, is_verb};
use super::lexer::{Gap, Token};
use super::vocabulary::{IndexKind, Label, TermKind, Word};
use std::ops::Range;

/// Limits above which an unlabelled number is more likely a time than a term: the first for a
/// number after a space, the second for one that punctuation joins to its server.
const LOOSE_TERMS: u64 = 50;
const TAGGED_TERMS: u64 = 1000;

/// A free-text line as tokens, with numbers bound to their labels.
pub(super) struct Sentence<'a> {
    pub text: &'a str,
    /// The log category in the style of MIT's guide, such as `VOTE`.
    pub topic: Option<&'a str>,
    pub tokens: Vec<Token<'a>>,
    /// The position of the first verb. The tokens before it, the header, describe the speaker.
    pub header_end: usize,
    /// The position of the speaker's token.
    pub speaker: Option<usize>,
    /// Whether another interpretation of the header would give a different speaker or term.
    pub is_ambiguous: bool,
}

impl<'a> Sentence<'a> {
    pub(super) fn parse(text: &'a str, tokens: &[Token<'a>], topic: Option<&'a str>) -> Self {
        let tokens = labels::bind(text, tokens);
        let header_end =
            tokens.iter().position(|token| is_verb(token.word)).unwrap_or(tokens.len());
        let mut sentence =
            Self { text, topic, tokens, header_end, speaker: None, is_ambiguous: false };
        sentence.find_speaker();
        sentence
    }

    /// Adds a term that preceded the text.
    pub(super) fn prepend_term(&mut self, term: u32) {
        let word = Word::Term(TermKind::Own, term);
        self.tokens.insert(0, Token { word, text: "", end: 0, gap: Gap::default() });
        self.header_end += 1;
        self.speaker = self.speaker.map(|position| position + 1);
    }

    /// Finds the server that printed the line, and whether another reading is possible.
    fn find_speaker(&mut self) {
        let header = 0..self.header_end;
        let named = self.find_in(header.clone(), |word| matches!(word, Word::Server(_)));
        let mut bare = header.filter(|position| self.is_bare_number(*position));
        let (first, second) = (bare.next(), bare.next());
        let is_small =
            |position: &usize| matches!(self.word(*position), Word::Number(..BARE_SERVERS));
        let small = [first, second].into_iter().flatten().find(is_small);
        // In `[1] leader 2 is gone`, the role is another server's.
        let outranks = |small: &usize| {
            named.is_none_or(|named| {
                *small < named && matches!(self.word(named), Word::Server(Label::Role(_)))
            })
        };

        // Prefer `me=1`, then a server in the header, then one after the verb.
        let me = self.find(Word::Server(Label::Me));
        let me = me.filter(|position| !self.is_object(*position));
        self.speaker = me.or(small.filter(outranks)).or(named).or_else(|| self.late_speaker());
        let Some(speaker) = self.speaker else { return };

        // Any other number in the header might be the real speaker.
        let is_unexplained =
            |position: &usize| self.tokens[*position].text != number(self.name(speaker));
        let unexplained = [first, second].into_iter().flatten().find(is_unexplained);
        // The speaker is also in doubt if the line hints at several Raft groups, if a quantity is
        // glued to its number, or if it comes after the verb and the line names another server too.
        self.is_ambiguous = unexplained.is_some()
            || self.has(Word::Shard)
            || self.word(speaker + 1) == Word::Opaque && self.tokens[speaker + 1].gap.is_empty()
            || speaker >= self.header_end && me.is_none() && self.peer().is_some();
        if let Word::Number(_) = self.word(speaker) {
            self.tokens[speaker].word = Word::Server(Label::Bare);
        }
        if let Some((position, term)) = self.unlabelled_term(speaker, unexplained) {
            self.tokens[position].word = Word::Term(TermKind::Own, term);
            self.is_ambiguous = true;
        }
    }

    /// Finds the unlabelled term in a header such as `[1][4]`, `1(4)`, `p1(F,4)` or `[Leader 1 at
    /// 4]`, where the second number is usually the server's term.
    fn unlabelled_term(&self, speaker: usize, unexplained: Option<usize>) -> Option<(usize, u32)> {
        let is_term = |word| matches!(word, Word::Term(..));
        let ends_tag = self.tokens.get(speaker + 3).is_some_and(|token| token.gap.has_closing);
        let (position, has_term) = match self.word(speaker + 1) {
            Word::Role(_) | Word::At if ends_tag && speaker + 2 < self.header_end => {
                (speaker + 2, self.find_in(0..self.header_end, is_term).is_some())
            }
            _ if unexplained == Some(speaker + 1) => (speaker + 1, self.terms().next().is_some()),
            _ => return None,
        };
        let is_loose = self.tokens[position].gap == Gap { has_space: true, ..Gap::default() };
        let limit = if is_loose { LOOSE_TERMS } else { TAGGED_TERMS };
        match self.word(position) {
            Word::Number(term) if term < limit && !has_term => Some((position, term as u32)),
            _ => None,
        }
    }

    /// Whether the token is a number that does not belong to the word before it.
    fn is_bare_number(&self, position: usize) -> bool {
        let gap = self.tokens[position].gap;
        let before = position.checked_sub(1).map(|before| self.word(before));
        let is_label =
            matches!(before, Some(Word::Unknown | Word::Service | Word::Id | Word::Shard));
        // As in `now:540`, `time=540`.
        let is_label = is_label
            || gap.has_assignment
                && matches!(before, Some(Word::Now | Word::Filler))
                && self.tokens[position - 1].is_one_of(&["now", "time", "ts"]);
        let is_apart = !gap.binds() || gap.has_opening && gap.has_space;
        matches!(self.word(position), Word::Number(_)) && (!is_label || is_apart)
    }

    /// Finds a speaker named after the verb, as in `election won by 2` or `became leader node=2`.
    fn late_speaker(&self) -> Option<usize> {
        (self.header_end..self.tokens.len()).find(|position| match self.word(*position) {
            Word::Server(Label::Raft | Label::Noun) => !self.is_object(*position),
            Word::Server(Label::Bare) => {
                matches!(self.word_before(*position), Word::By | Word::Elected)
            }
            Word::Number(..BARE_SERVERS) => {
                let gap = self.tokens[*position].gap;
                let acts =
                    matches!(self.word(position + 1), Word::Become | Word::Win | Word::Start);
                acts && (gap.has_break || gap.has_assignment)
            }
            _ => false,
        })
    }

    /// Whether the header is like `S431 1`, where either number may be the server.
    pub(super) fn has_doubtful_speaker(&self) -> bool {
        let Some(speaker) = self.speaker else { return false };
        let value = |position| number(self.name(position)).parse::<u64>().ok();
        self.is_ambiguous
            && value(speaker).is_some_and(|number| (BARE_SERVERS..TAGGED_TERMS).contains(&number))
            && self.tokens.get(speaker + 1).is_some_and(|next| next.gap.has_space)
            && value(speaker + 1).is_some_and(|number| number < BARE_SERVERS)
    }

    /// Whether the token follows a preposition or an arrow.
    pub(super) fn is_object(&self, position: usize) -> bool {
        use Word::{ArrowLeft, ArrowRight, For, From, To};
        matches!(self.word_before(position), To | From | For | ArrowLeft | ArrowRight)
    }

    pub(super) fn word(&self, position: usize) -> Word {
        self.tokens.get(position).map_or(Word::Unknown, |token| token.word)
    }

    /// Returns the word directly before a position, or `Word::Unknown` at the start of the line.
    pub(super) fn previous(&self, position: usize) -> Word {
        position.checked_sub(1).map_or(Word::Unknown, |before| self.word(before))
    }

    /// Returns the next word, or `Word::Unknown` if there is none or punctuation separates it.
    pub(super) fn bound_word_after(&self, position: usize) -> Word {
        let next = self.tokens.get(position + 1).filter(|next| next.gap.binds());
        next.map_or(Word::Unknown, |next| next.word)
    }

    /// Returns the preceding word, skipping fillers and roles: `to` in `to the candidate S1`.
    pub(super) fn word_before(&self, position: usize) -> Word {
        let mut before = self.tokens[..position].iter().rev().map(|token| token.word);
        let is_skipped =
            |word: &Word| matches!(word, Word::Filler | Word::New | Word::Role(_) | Word::Noun(_));
        before.find(|word| !is_skipped(word)).unwrap_or(Word::Unknown)
    }

    pub(super) fn name(&self, position: usize) -> &'a str {
        self.tokens[position].text
    }

    pub(super) fn find(&self, word: Word) -> Option<usize> {
        self.tokens.iter().position(|token| token.word == word)
    }

    pub(super) fn find_in(
        &self,
        mut range: Range<usize>,
        test: impl Fn(Word) -> bool,
    ) -> Option<usize> {
        range.find(|position| test(self.word(*position)))
    }

    pub(super) fn has(&self, word: Word) -> bool {
        self.find(word).is_some()
    }

    pub(super) fn has_any(&self, words: &[Word]) -> bool {
        self.has_in(0..self.tokens.len(), words)
    }

    pub(super) fn has_in(&self, range: Range<usize>, words: &[Word]) -> bool {
        self.find_in(range, |word| words.contains(&word)).is_some()
    }

    /// Returns the token range of the comma-delimited clause around a position.
    pub(super) fn clause(&self, position: usize) -> Range<usize> {
        let begins = |position: &usize| self.tokens[*position].gap.has_break;
        let start = (0..=position).rev().find(begins).unwrap_or(0);
        start..(position + 1..self.tokens.len()).find(begins).unwrap_or(self.tokens.len())
    }

    /// Whether the action at this position is negated, failed, or only intended.
    pub(super) fn is_non_factual(&self, position: usize) -> bool {
        let clause = self.clause(position);
        let is_question = self.tokens[position..clause.end].iter().any(|token| token.text == "?");
        // `dirty:false` is the value of some variable.
        let is_false = |position: usize| {
            let is_value = self.tokens[position].gap.has_assignment
                && self.previous(position) == Word::Unknown
                && self.name(position.saturating_sub(1)) != "ok";
            self.word(position) == Word::False && !is_value
        };
        self.has_in(clause.start..position, &[Word::Not, Word::Modal, Word::Fail])
            || self.has_in(position..clause.end, &[Word::Fail])
            || (position..clause.end).any(is_false)
            || is_question
    }

    /// Whether any word in the line might reverse its meaning.
    pub(super) fn has_qualifier(&self) -> bool {
        self.has_any(&[Word::Not, Word::Modal, Word::Fail, Word::False, Word::Deny, Word::Lower])
    }

    /// Returns the positions of the servers other than the speaker.
    pub(super) fn peers(&self) -> impl Iterator<Item = usize> {
        let own = self.speaker.map(|position| number(self.name(position)));
        (0..self.tokens.len()).filter(move |position| {
            matches!(self.word(*position), Word::Server(_))
                && Some(number(self.name(*position))) != own
        })
    }

    pub(super) fn peer(&self) -> Option<usize> {
        self.peers().next()
    }

    /// Returns all terms except those of entries.
    pub(super) fn terms(&self) -> impl Iterator<Item = (TermKind, u32)> {
        self.tokens.iter().filter_map(|token| match token.word {
            Word::Term(kind, term) if kind != TermKind::Entry => Some((kind, term)),
            _ => None,
        })
    }

    pub(super) fn term_of(&self, wanted: TermKind) -> Option<u32> {
        self.terms().find(|(kind, _)| *kind == wanted).map(|(_, term)| term)
    }

    /// Returns the speaker's term after this line.
    pub(super) fn own_term(&self) -> Option<u32> {
        self.term_of(TermKind::New).max(self.term_of(TermKind::Own))
    }

    /// Returns the speaker's term as given in the header.
    pub(super) fn header_term(&self) -> Option<u32> {
        self.own_term_before(self.header_end)
    }

    /// Returns the first of the speaker's terms among the tokens before `end`.
    pub(super) fn own_term_before(&self, end: usize) -> Option<u32> {
        self.tokens[..end].iter().find_map(|token| match token.word {
            Word::Term(TermKind::Own, term) => Some(term),
            _ => None,
        })
    }

    /// Returns the term of a message that the speaker sends, or 0.
    pub(super) fn sent_term(&self) -> u32 {
        self.own_term().or_else(|| self.term_of(TermKind::Message)).unwrap_or_default()
    }

    /// Returns the term of a message that the speaker receives, or 0. The speaker's own term comes
    /// first in a line.
    pub(super) fn received_term(&self) -> u32 {
        let last = || self.terms().last().map(|(_, term)| term);
        self.term_of(TermKind::Message).or_else(last).unwrap_or_default()
    }

    pub(super) fn terms_agree(&self) -> bool {
        let first = self.terms().next().map(|(_, term)| term);
        self.terms().all(|(_, term)| Some(term) == first)
    }

    /// Returns the position and the value of the first index of this kind.
    pub(super) fn index(&self, wanted: IndexKind) -> Option<(usize, u64)> {
        self.tokens.iter().enumerate().find_map(|(position, token)| match token.word {
            Word::Index(kind, index) if kind == wanted => Some((position, index)),
            _ => None,
        })
    }

    /// Whether the line could hold a Raft statement. If not, its numbers are not registered as
    /// servers.
    pub(super) fn may_be_raft(&self) -> bool {
        use Word::{Append, Apply, Commit, Elected, Election, Heartbeat, Vote};
        self.is_about_raft()
            || self.has_any(&[Append, Apply, Commit, Elected, Election, Heartbeat, Vote])
            || self.index(IndexKind::Commit).or(self.index(IndexKind::Applied)).is_some()
    }

    /// Whether the line is certainly about Raft, so that everyday words such as `start` count.
    pub(super) fn is_about_raft(&self) -> bool {
        let is_raft =
            self.speaker.is_some_and(|speaker| self.word(speaker) == Word::Server(Label::Raft));
        let has_role =
            |token: &Token| matches!(token.word, Word::Role(_) | Word::Server(Label::Role(_)));
        self.topic.is_some()
            || is_raft
            || self.terms().next().is_some()
            || self.tokens.iter().any(has_role)
    }
}

/// Strips the `S` from a server's name, so that `S1` and `1` compare equal.
pub(super) fn number(name: &str) -> &str {
    name.strip_prefix('S').unwrap_or(name)
}
