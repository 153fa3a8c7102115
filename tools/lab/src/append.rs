//! One AppendEntries, and what a follower does with it by the receiver rules of Figure 2.
//!
//! An exercise gives the message's fields as text. [`AppendEntries`] parses and validates them, and
//! [`AppendEntries::deliver`] returns the follower's reply and its log afterwards.

use crate::layout::key;
use crate::logs::{Logs, MAX_ENTRIES, last, shared};
use crate::parse::quote;
use crate::{Reply, TermError, parse_term};
use raftbank_raft::base::{Index, ServerId, Term};
use std::str::FromStr;

/// The arguments of an AppendEntries. Indexes are in the exercise's own numbering.
///
/// Its text names the fields as the paper does, in any order:
/// `term=3 prevLogIndex=1 prevLogTerm=1 entries=[3 3] leaderCommit=2`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AppendEntries {
    /// The leader's term. Without one, the message is taken to come from the current leader.
    pub term: Option<Term>,
    pub prev_log_index: i64,
    pub prev_log_term: Term,
    pub entries: Vec<Term>,
    pub leader_commit: Option<i64>,
}

/// The effect of an [`AppendEntries`] on a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Delivery {
    pub follower: ServerId,
    /// The follower's term before the message: as given, or else that of its last entry.
    pub follower_term: Term,
    /// The result of the consistency check, or `None` if the message's term is too old.
    pub reply: Option<Reply>,
    /// `prevLogIndex` in the lab's own numbering, in which the first entry shown has index 1.
    pub previous: Index,
    pub appended: usize,
    /// The number of entries that the follower keeps after the message's last one.
    pub kept: usize,
    /// The index to which the follower raises its commitIndex, if that is lower.
    pub commit_index: Option<i64>,
    pub after: Logs,
}

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AppendError {
    #[error(
        "“{0}” is not a field; write term, prevLogIndex, prevLogTerm, entries or leaderCommit, \
         each before its value"
    )]
    UnknownField(String),
    #[error("{0} is missing")]
    Missing(&'static str),
    #[error("{0} takes one whole number")]
    NotOneNumber(&'static str),
    #[error("{0}: {1}")]
    Term(&'static str, TermError),
    #[error("no leader sends this: terms never decrease from prevLogTerm over entries to term")]
    FallingTerms,
    #[error("prevLogIndex must be at least {0}, because the logs show nothing earlier")]
    BeforeFirstIndex(i64),
    #[error("prevLogTerm must be 0 at the start of the log, where there is no previous entry")]
    TermAtStart,
    #[error("the follower’s log is not given")]
    UnknownLog,
    #[error("the follower’s currentTerm is at least {0}, given its log")]
    FollowerTerm(Term),
}

impl AppendEntries {
    /// The names of the fields, in the paper's order.
    pub const FIELDS: [&str; 5] =
        ["term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"];

    /// Parses the text of each of [`AppendEntries::FIELDS`]. An empty text omits the field.
    pub fn from_fields(fields: [&str; 5]) -> Result<Self, AppendError> {
        // Pair each field's words with its name, which the errors quote.
        let [term, index, previous, entries, commit] =
            std::array::from_fn(|at| (Self::FIELDS[at], words(fields[at]).collect::<Vec<_>>()));
        let to_term = |name, word| parse_term(word).map_err(|error| AppendError::Term(name, error));
        let (name, entries) = entries;
        if entries.len() > MAX_ENTRIES {
            return Err(AppendError::Term(name, TermError::TooMany));
        }
        let message = Self {
            term: single(&term)?.map(|word| to_term(term.0, word)).transpose()?,
            prev_log_index: number(&index)?.ok_or(AppendError::Missing(index.0))?,
            prev_log_term: match single(&previous)?.ok_or(AppendError::Missing(previous.0))? {
                "0" | "-1" => Term(0),
                word => to_term(previous.0, word)?,
            },
            entries: entries.iter().map(|word| to_term(name, word)).collect::<Result<_, _>>()?,
            leader_commit: number(&commit)?,
        };

        // A leader's log has terms that never decrease, and none above its own.
        let terms = [&message.prev_log_term].into_iter().chain(&message.entries);
        if !terms.chain(&message.term).is_sorted() {
            return Err(AppendError::FallingTerms);
        }
        Ok(message)
    }

    /// Applies the receiver rules to a follower's log.
    pub fn deliver(
        &self,
        logs: &Logs,
        follower: ServerId,
        follower_term: Option<Term>,
    ) -> Result<Delivery, AppendError> {
        if !logs.is_known(follower) {
            return Err(AppendError::UnknownLog);
        }
        let (layout, log) = (logs.layout(), &logs[follower]);

        // Translate prevLogIndex from the exercise's numbering, and refuse a question that
        // contradicts the follower's log.
        let previous = layout.own_index(self.prev_log_index);
        let previous = previous.ok_or(AppendError::BeforeFirstIndex(layout.index(Index(0))))?;
        let start = usize::try_from(previous.0).unwrap_or(usize::MAX);
        let follower_term = follower_term.unwrap_or(last(log).term);
        if follower_term < last(log).term {
            return Err(AppendError::FollowerTerm(last(log).term));
        } else if start == 0 && self.prev_log_term != Term(0) && !layout.has_earlier_entries() {
            return Err(AppendError::TermAtStart);
        }
        let mut delivery = Delivery {
            follower,
            follower_term,
            reply: None,
            previous,
            appended: 0,
            kept: 0,
            commit_index: None,
            after: logs.clone(),
        };

        // Rule 1: a message of an earlier term is rejected without a look at the log.
        if self.term.is_some_and(|term| term < follower_term) {
            return Ok(delivery);
        }

        // Rule 2: the follower must have an entry with prevLogTerm at prevLogIndex.
        delivery.reply = Some(match log.get(..start) {
            None => Reply::TooShort,
            Some([.., term]) if *term != self.prev_log_term => Reply::OtherTerm(*term),
            Some(_) => self.accept(&mut delivery, start),
        });
        Ok(delivery)
    }

    /// Applies rules 3 to 5 to a message whose entries follow the first `start` of the follower's
    /// log.
    fn accept(&self, delivery: &mut Delivery, start: usize) -> Reply {
        let log = delivery.after.log_mut(delivery.follower);
        // `known` entries of the message are in the log already, and `rest` follow them there.
        let known = shared(&log[start..], &self.entries);
        let rest = log.len() - start - known;
        delivery.appended = self.entries.len() - known;
        // Only a conflict truncates the log. A late message may cover less than the follower has.
        let deleted = if delivery.appended > 0 { rest } else { 0 };
        log.truncate(log.len() - deleted);
        log.extend(&self.entries[known..]);
        delivery.kept = rest - deleted;

        // The follower commits no further than the last entry that this message vouches for.
        let end = self.prev_log_index + self.entries.len() as i64;
        delivery.commit_index = self.leader_commit.map(|index| index.min(end));
        Reply::Accepted { deleted }
    }
}

impl Delivery {
    pub fn is_accepted(&self) -> bool {
        matches!(self.reply, Some(Reply::Accepted { .. }))
    }
}

impl FromStr for AppendEntries {
    type Err = AppendError;

    fn from_str(text: &str) -> Result<Self, AppendError> {
        let mut fields = <[String; 5]>::default();
        let mut current = None;
        for word in words(text).filter(|word| key(word) != "appendentries") {
            // Implementations often drop "Log" from the names.
            let is_named =
                |name: &&str| [key(name), key(name).replace("log", "")].contains(&key(word));
            let is_value = word.trim_start_matches(['t', 'T', '-']).starts_with(char::is_numeric);
            match (Self::FIELDS.iter().position(is_named), current) {
                (Some(field), _) => current = Some(field),
                (None, Some(field)) if is_value => fields[field] += &format!("{word} "),
                (None, _) => return Err(AppendError::UnknownField(quote(word))),
            }
        }
        Self::from_fields(fields.each_ref().map(String::as_str))
    }
}

/// A field's name, and the words of its value.
type Field<'a> = (&'static str, Vec<&'a str>);

fn words(text: &str) -> impl Iterator<Item = &str> {
    let is_separator = |letter: char| letter.is_whitespace() || ",;:=[](){}\"".contains(letter);
    text.split(is_separator).filter(|word| !word.is_empty())
}

fn single<'a>((name, words): &Field<'a>) -> Result<Option<&'a str>, AppendError> {
    if words.len() > 1 { Err(AppendError::NotOneNumber(name)) } else { Ok(words.first().copied()) }
}

fn number(field: &Field) -> Result<Option<i64>, AppendError> {
    let parse = |word: &str| word.parse().map_err(|_| AppendError::NotOneNumber(field.0));
    single(field)?.map(parse).transpose()
}
