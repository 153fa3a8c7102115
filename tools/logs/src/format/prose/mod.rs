//! Parses free-text debug output ("prose") in English or Chinese, as students print it.
//!
//! A line may have the header that the logging guide of MIT's 6.5840 recommends, with a tick
//! counter and a *topic*: `008260 LEAD S1 Achieved Majority for T1 (3), converting to Leader`.
//!
//! The line is reduced to known words ([`lexer`], [`vocabulary`]), its numbers are bound to their
//! labels ([`labels`]), and its speaker is found ([`sentence`]).
//! Then [`roles`], [`votes`], [`entries`] and [`state`] each look for their own statements, in a
//! bounded number of words.
//!
//! # Caveats
//!
//! - Free text never shows that an invariant holds, since any wording may be missing here.
//! - Only three statements can prove a violation: that the speaker became leader, granted its vote
//!   or applied a command. They must be unambiguous, with one speaker and one term. Everything else
//!   is marked as a guess.
//! - Messages are guesses, because they are often printed outside the lock, with a later term.
//! - One line cannot show whether it gives the term before or after a change, or whether the log
//!   continues with another cluster. `assemble::prose` decides that.

mod entries;
mod labels;
mod lexer;
mod roles;
mod sentence;
mod state;
#[cfg(test)]
mod tests;
mod vocabulary;
mod votes;

pub(crate) use entries::wording;
pub(crate) use lexer::{is_known_word, path_length};

use super::own;
use crate::context::Detail;
use crate::event::{Content, EventKind, Message, Server};
use crate::read::line::Line;
use crate::read::names;
use crate::read::output::Output;
use crate::read::time::{self, Timestamp};
use sentence::Sentence;
use vocabulary::{Label, Word};

/// MIT's guide counts time in tenths of a millisecond.
const TICK_US: u64 = 100;

/// The event that a sentence was understood to mean.
struct Interpretation {
    kind: EventKind,
    detail: Option<Detail>,
    is_certain: bool,
}

impl Interpretation {
    fn new(kind: EventKind, is_certain: bool) -> Self {
        Self { kind, detail: None, is_certain }
    }

    fn note(detail: Detail) -> Self {
        Self::new(EventKind::Note, false).with(detail)
    }

    fn sent(peer: Server, content: Content) -> Self {
        Self::new(EventKind::Sent(Message { peer, id: 0, content }), false)
    }

    fn received(peer: Server, content: Content) -> Self {
        Self::new(EventKind::Received(Message { peer, id: 0, content }), false)
    }

    fn with(self, detail: Detail) -> Self {
        Self { detail: Some(detail), ..self }
    }
}

/// Parses a line. Returns whether it says more than who printed it and in which term.
pub(super) fn parse(line: &Line, out: &mut Output) -> bool {
    let header = Header::parse(line);
    // A line in Raftbank's format with an unknown keyword is left for the user to map.
    if header.topic.is_none() && has_own_word(line.text) {
        return false;
    }

    // Go on only if the line may be about Raft, and its speaker is not in doubt.
    let mut sentence = Sentence::parse(header.text, &lexer::tokens(header.text), header.topic);
    if let Some(term) = header.term {
        sentence.prepend_term(term);
    }
    roles::find_announced_leader(&mut sentence);
    if !sentence.may_be_raft()
        || sentence.has_doubtful_speaker()
        || set_speaker(&sentence, out).is_none()
    {
        return false;
    }
    let mut change = roles::change(&sentence, out);
    // A line such as `votes for S1, becomes follower` gives two events: the role, and then the
    // vote.
    if let Some(Interpretation { kind: kind @ EventKind::Follow { .. }, .. }) = change
        && sentence.speaker.is_some()
        && let Some(vote) = votes::read(&sentence, out)
        && vote.is_certain
        && matches!(vote.kind, EventKind::Sent(_))
    {
        out.event(kind);
        change = Some(vote);
    }

    // The first kind of statement that fits decides. A line that none fits may still give a term.
    let interpretation = change
        .or_else(|| votes::read(&sentence, out))
        .or_else(|| entries::read(&sentence, out))
        .or_else(|| state::read(&sentence, out));
    let is_understood = interpretation.is_some();
    let interpretation = match interpretation {
        Some(interpretation) if sentence.speaker.is_some() => Some(interpretation),
        Some(interpretation) => without_speaker(interpretation, &sentence),
        None => fallback_note(&sentence),
    };
    let Some(Interpretation { kind, detail, is_certain }) = interpretation else { return false };
    if !is_certain || sentence.is_ambiguous {
        out.guess();
    }
    header.time.into_iter().for_each(|time| out.time(time));
    out.event_with(kind, detail);
    is_understood
}

/// Whether the line has Raftbank's own layout and a server's name, but an unknown keyword.
fn has_own_word(text: &str) -> bool {
    let is_named =
        |name: &str| name.starts_with(char::is_alphabetic) && names::number(name).is_some();
    own::unknown_word(text).is_some() && text.split_whitespace().nth(2).is_some_and(is_named)
}

/// Sets the line's Raft group and speaker, if it names a speaker. Returns `None` if the group or
/// the server cannot be registered.
fn set_speaker(sentence: &Sentence, out: &mut Output) -> Option<()> {
    let Some(speaker) = sentence.speaker else { return Some(()) };
    let group = sentence.tokens.iter().enumerate().find_map(|(position, token)| match token.word {
        Word::Group(group) if !sentence.is_object(position) => Some(group),
        _ => None,
    });
    if let Some(group) = group {
        out.group(&format!("group {group}"))?;
    }
    out.speaker(sentence.name(speaker))?;
    Some(())
}

/// Keeps a line without a server's name, unless it has an unrecognised subject. `assemble::speakers`
/// decides whether its file says who printed it.
fn without_speaker(interpretation: Interpretation, sentence: &Sentence) -> Option<Interpretation> {
    let header = &sentence.tokens[..sentence.header_end];
    let has_subject = header.last().is_some_and(|token| {
        let is_name = matches!(token.word, Word::Unknown | Word::Opaque | Word::Number(_));
        is_name && sentence.tokens.get(header.len()).is_some_and(|next| next.gap.binds())
    });
    if has_subject || sentence.terms().next().is_none() {
        return None;
    }
    let is_plain = sentence.tokens.iter().all(|token| {
        !matches!(token.word, Word::Number(_) | Word::Opaque | Word::Group(_) | Word::Shard)
    });
    // If a whole cluster prints to the file, its votes would seem to be one server's.
    let is_role = matches!(interpretation.kind, EventKind::Lead { .. } | EventKind::Follow { .. });
    let is_certain = interpretation.is_certain && is_plain && is_role;
    Some(Interpretation { is_certain, ..interpretation })
}

/// Extracts the speaker's term, or a plain note, from a line that is otherwise not understood.
fn fallback_note(sentence: &Sentence) -> Option<Interpretation> {
    let speaker = sentence.speaker?;
    // `S1's state is {term 4, …}` goes on describing the speaker.
    let is_dump = sentence.previous(sentence.header_end) == Word::State
        && sentence.word(sentence.header_end) == Word::Is;
    let end = if is_dump { sentence.tokens.len() } else { sentence.header_end };
    let header_term = sentence.own_term_before(end);
    let others = [Word::Log, Word::OtherServer, Word::Modal, Word::Request, Word::Reply];
    let is_own = sentence.peer().is_none() && !sentence.has_any(&others);
    let term = if is_own { sentence.own_term().or(header_term) } else { header_term };
    // `T4` may be a thread.
    let is_term = sentence.topic.is_some()
        || sentence.word(speaker) == Word::Server(Label::Raft)
        || ["term", "Term", "TERM", "任期"].iter().any(|word| sentence.text.contains(word));
    let note = Interpretation::new(EventKind::Note, true);
    match term {
        Some(term) if is_term && !sentence.has(Word::Service) => {
            Some(note.with(Detail::Term(term)))
        }
        // Without a term, only a line in the guide's style is clearly a server's own.
        _ => (sentence.topic.is_some() && speaker < sentence.header_end).then_some(note),
    }
}

/// The counter and the topic at the start of a line.
struct Header<'a> {
    time: Option<Timestamp>,
    topic: Option<&'a str>,
    /// A term between the counter and the topic.
    term: Option<u32>,
    /// The rest of the line, or all of it if there is no header.
    text: &'a str,
}

impl<'a> Header<'a> {
    fn parse(line: &'a Line) -> Self {
        if let Some(header) = Self::of_guide(&line.message) {
            return header;
        }
        let mut header = Self { time: None, topic: None, term: None, text: line.text };
        let (first, rest) = split_word(&line.message);
        // A shorter number is a server or a source line number.
        let is_long = first.trim_matches(['[', ']']).len() >= 4;
        if let Some(time) = time::counter(first).filter(|_| is_long) {
            header.time = line.time.or(Some(time));
            header.text = rest;
        } else if is_topic(first) && rest.starts_with('S') {
            header.text = rest;
        }
        header
    }

    /// Parses the header of MIT's guide: 4 to 12 digits of ticks, an optional term such as `T3`,
    /// and a topic.
    fn of_guide(message: &'a str) -> Option<Self> {
        let (ticks, rest) = split_word(message);
        let ticks = ticks.parse::<u64>().ok().filter(|_| (4..13).contains(&ticks.len()))?;
        let (second, after) = split_word(rest);
        let term = second.strip_prefix('T').and_then(|digits| digits.parse().ok());
        let (topic, text) = if term.is_some() { split_word(after) } else { (second, after) };
        let topic = Some(topic.trim_matches(['[', ']', ':'])).filter(|word| is_topic(word));
        let time = Some(Timestamp::elapsed(ticks.saturating_mul(TICK_US)));
        topic.map(|_| Self { time, topic, term, text })
    }
}

/// Returns the time at the start of a line in the style of MIT's guide.
pub(super) fn ticks(message: &str) -> Option<Timestamp> {
    Header::of_guide(message)?.time
}

fn split_word(text: &str) -> (&str, &str) {
    text.split_once([' ', '\t']).map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}

/// Whether `word` looks like a topic, such as `TIMR` or `LOG1`.
pub(crate) fn is_topic(word: &str) -> bool {
    let (letters, rest) = word.split_at(word.bytes().take_while(u8::is_ascii_uppercase).count());
    let is_role = ["LEADER", "FOLLOWER", "NODE", "PEER", "SERVER"].contains(&letters);
    (3..=8).contains(&letters.len()) && matches!(rest.as_bytes(), [] | [b'0'..=b'9']) && !is_role
}
