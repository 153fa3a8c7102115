//! Recognises free-text statements about replication: heartbeats, entries, commits and applied
//! commands.
//!
//! `Interpretation::new(kind, false)` is a guess, which cannot prove a violation.

use super::sentence::Sentence;
use super::vocabulary::{IndexKind, Word};
use super::{Interpretation, state};
use crate::context::Detail;
use crate::event::{Content, EventKind, Value};
use crate::read::output::Output;
use std::num::NonZeroU64;

/// The top 16 bits of a [`Value`] hash the wording of its line.
const WORDING_SHIFT: u32 = 48;

/// Returns the wording hash of a value. Two lines may print one command differently, so only values
/// with the same wording can be compared.
pub(crate) fn wording(value: Value) -> u16 {
    (value.0.get() >> WORDING_SHIFT) as u16
}

/// Interprets a sentence as an apply, a commit or an AppendEntries request.
pub(super) fn read(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    let is_own = sentence.speaker.is_some() && !sentence.has(Word::Snapshot);
    let progress = if is_own { applied(sentence).or_else(|| committed(sentence)) } else { None };
    let Some(interpretation) = progress else { return append(sentence, out) };
    // A term after the header may be the entry's.
    Some(match sentence.header_term() {
        Some(term @ 1..) if state::has_leader_title(sentence) => {
            let leader = out.server(sentence.name(sentence.speaker?))?;
            interpretation.with(Detail::LeaderIs { leader, term })
        }
        Some(term @ 1..) => interpretation.with(Detail::Term(term)),
        _ => interpretation,
    })
}

/// Recognises `sets lastApplied to 4`, but not the same variable in a state dump.
fn last_applied(sentence: &Sentence) -> Option<Interpretation> {
    let (position, index) = sentence.index(IndexKind::Applied)?;
    let is_alone = position == sentence.header_end && position + 1 == sentence.tokens.len();
    let is_change = is_alone || sentence.word_before(position) == Word::Update;
    (is_change && index > 0 && !sentence.has_qualifier() && !sentence.has(Word::Service))
        .then(|| Interpretation::new(EventKind::Apply { index, value: None }, false))
}

/// Recognises the MIT course's `ApplyMsg` as Go's `%v` prints it: `{true 100 4}`. The result is a
/// guess, because students may have changed its fields.
fn apply_message(sentence: &Sentence, verb: usize) -> Option<Interpretation> {
    let valid = sentence.tokens[verb..].iter().find(|token| token.word == Word::True)?;
    let is_struct = sentence.text[..valid.end].ends_with("{true");
    let rest = sentence.text[valid.end..].strip_prefix(' ').filter(|_| is_struct)?;
    let (command, rest) = rest.split_at(command_length(rest)?);
    let index = rest.strip_prefix(' ')?.split([' ', '}']).next()?.parse().ok()?;
    // A command with a pointer in it differs from server to server, so it is no value.
    let value = (!command.contains("0x")).then(|| value(sentence, (valid.end, command)));
    let qualifiers = [Word::Not, Word::Modal, Word::Fail, Word::Service, Word::Receive];
    let mut before = sentence.tokens.iter().take_while(|token| token.end < valid.end);
    (!before.any(|token| qualifiers.contains(&token.word)))
        .then(|| Interpretation::new(EventKind::Apply { index, value }, false))
}

/// Returns the offset and text of the trailing number in `applies entry 4: 100`.
fn unlabelled_command<'a>(sentence: &Sentence<'a>, index: usize) -> Option<(usize, &'a str)> {
    let [entry, last] = sentence.tokens.get(index..)? else { return None };
    let rest = sentence.text[entry.end..].trim_start_matches(']');
    let text = [": ", "=", " = "].iter().find_map(|separator| rest.strip_prefix(separator))?;
    let is_number = matches!(last.word, Word::Number(_)) && last.end == sentence.text.len();
    is_number.then_some((sentence.text.len() - text.len(), text))
}

/// Recognises that the speaker applied an entry, with its command if the line gives one.
fn applied(sentence: &Sentence) -> Option<Interpretation> {
    let Some(verb) = sentence.find(Word::Apply) else { return last_applied(sentence) };
    let Some((position, index)) = index_of(sentence, verb, IndexKind::Applied) else {
        return apply_message(sentence, verb);
    };
    let unlabelled = unlabelled_command(sentence, position);
    let command = command(sentence, position).or(unlabelled);
    // The command itself may have any words.
    let end = command.map_or(sentence.text.len(), |(start, _)| start);
    let words = 0..sentence.tokens.iter().take_while(|token| token.end <= end).count();
    let qualifiers =
        [Word::Not, Word::Modal, Word::Fail, Word::Already, Word::Lower, Word::Service];
    if sentence.has_in(words.clone(), &qualifiers) || sentence.has_in(0..verb, &[Word::Last]) {
        return None;
    }

    // The command is kept only if it clearly belongs to one index.
    let has_one_index = sentence.tokens[words.clone()].iter().all(|token| match token.word {
        Word::Index(IndexKind::Entry | IndexKind::Applied, other) => other == index,
        _ => true,
    });
    let last = range_end(sentence, position);
    let command = if has_one_index && last.is_none() { command } else { None };
    let value = command.map(|command| value(sentence, command));
    // `executes` and `delivered` may refer to other things.
    let is_apply = sentence.name(verb).starts_with(['a', 'A', '应']);
    let is_plain = is_apply
        && unlabelled.is_none()
        && !sentence.peers().any(|peer| words.contains(&peer))
        && !sentence.has_in(words, &[Word::Receive, Word::Start, Word::Append, Word::Request]);
    Some(Interpretation::new(EventKind::Apply { index: last.unwrap_or(index), value }, is_plain))
}

/// Recognises that the speaker's commit index advanced.
fn committed(sentence: &Sentence) -> Option<Interpretation> {
    use Word::{Append, Become, Heartbeat, OtherServer, Send, Service, Start, Update};
    // The variable must begin the sentence or be updated. Anywhere else, it is just one variable of
    // a state dump.
    let is_change = |position: usize| {
        position == sentence.header_end
            || position == sentence.header_end + 1 && sentence.previous(position) == Word::New
            || sentence.has_in(sentence.clause(position), &[Update, Become])
    };
    let (position, index) = match sentence.index(IndexKind::Commit) {
        Some((position, index)) if is_change(position) => (position, index),
        _ => {
            let verb = sentence.find(Word::Commit)?;
            let is_field = matches!(sentence.previous(verb), Word::Last | OtherServer);
            let is_message = sentence.has_in(0..verb, &[Send, Append, Heartbeat, Start]);
            if is_field || is_message {
                return None;
            }
            index_of(sentence, verb, IndexKind::Commit)?
        }
    };
    if sentence.is_non_factual(position) || sentence.has(Service) {
        return None;
    }
    // Some programs say "commit" when a leader accepts a command, which may yet be lost.
    let value = command(sentence, position).map(|command| value(sentence, command));
    let is_certain = value.is_none() && sentence.peer().is_none();
    let index = range_end(sentence, position).unwrap_or(index);
    Some(Interpretation::new(EventKind::Commit { index, value }, is_certain))
}

/// Returns the token position and the value of the log index that a verb refers to.
fn index_of(sentence: &Sentence, verb: usize, kind: IndexKind) -> Option<(usize, u64)> {
    let stated = sentence.index(IndexKind::Entry).or_else(|| sentence.index(kind));
    stated.or_else(|| match sentence.word(verb + 1) {
        // `applied 3 entries` has a count.
        Word::Number(index) if !is_counted(sentence, verb + 1) => {
            sentence.is_about_raft().then_some((verb + 1, index))
        }
        _ => None,
    })
}

/// Returns the second number of `3-5`, `3 to 5` or `3 -> 5`.
fn range_end(sentence: &Sentence, first: usize) -> Option<u64> {
    match sentence.tokens.get(first + 1..)? {
        [last, ..] if last.gap.is_empty() && last.word == Word::Opaque => {
            last.text.strip_prefix('-')?.parse().ok()
        }
        [link, last, ..] if matches!(link.word, Word::To | Word::ArrowRight) => {
            last.text.parse().ok()
        }
        _ => None,
    }
}

/// Whether the number at `position` counts the word after it, as in `3 entries`.
fn is_counted(sentence: &Sentence, position: usize) -> bool {
    let Some(next) = sentence.tokens.get(position + 1) else { return false };
    next.gap.binds() && !next.gap.has_opening && !next.gap.has_assignment && next.word != Word::At
}

/// Returns the offset and text of the command, which follows either its label or, as a struct, the
/// index.
fn command<'a>(sentence: &Sentence<'a>, index: usize) -> Option<(usize, &'a str)> {
    let at = |position: usize, skipped: &[char]| {
        let rest = sentence.text[sentence.tokens[position].end..].trim_start_matches(skipped);
        (sentence.text.len() - rest.len(), rest)
    };
    let is_labelled = |position: &usize| {
        let next = sentence.tokens.get(position + 1);
        let is_value = next.is_some_and(|next| {
            next.gap.has_assignment || next.gap.has_opening || matches!(next.word, Word::Number(_))
        });
        sentence.word(*position) == Word::Command && is_value
    };
    let is_struct = |position: &usize| {
        let is_entry = *position == index || sentence.name(*position).eq_ignore_ascii_case("entry");
        is_entry && at(*position, &[' ', ':', '=', ']', ')', '&']).1.starts_with('{')
    };
    let places = 0..sentence.tokens.len();
    let (start, rest) = match places.clone().find(is_labelled) {
        Some(label) => at(label, &[' ', ':', '=', '：']),
        None => at(places.into_iter().find(is_struct)?, &[' ', ':', '=', ']', ')', '&']),
    };
    let text = &rest[..command_length(rest)?];
    // Pointers differ from server to server.
    (!text.is_empty() && !text.contains("0x")).then_some((start, text))
}

/// Returns the length of the word or bracketed group at the start of `text`, or `None` if the line
/// is truncated inside it.
fn command_length(text: &str) -> Option<usize> {
    let is_word =
        |character: char| character.is_ascii_alphanumeric() || "<>-_&".contains(character);
    let mut depth = 0_usize;
    for (position, character) in text.char_indices() {
        match character {
            '{' | '[' | '(' => depth += 1,
            '}' | ']' | ')' if depth == 1 => return Some(position + 1),
            '}' | ']' | ')' if depth > 1 => depth -= 1,
            _ if depth == 0 && !is_word(character) => return Some(position),
            _ => {}
        }
    }
    (depth == 0).then_some(text.len())
}

/// Hashes a command, with a hash of the words before it in the top bits: see [`wording`].
fn value(sentence: &Sentence, (start, text): (usize, &str)) -> Value {
    let before =
        sentence.tokens.iter().take_while(|token| token.end <= start).skip(sentence.header_end);
    let words =
        before.filter(|token| !token.text.ends_with(|character: char| character.is_ascii_digit()));
    let wording =
        words.fold(0_u64, |hash, token| hash.rotate_left(5) ^ Value::of(token.text).0.get());
    let bits = wording << WORDING_SHIFT | Value::of(text).0.get() >> (u64::BITS - WORDING_SHIFT);
    Value(NonZeroU64::new(bits).unwrap_or(NonZeroU64::MIN))
}

/// Recognises an AppendEntries request or a heartbeat, but not the reply.
fn append(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    use Word::{ArrowLeft, ArrowRight, Deny, Fail, From, Not, Receive, Reply, Send, Timeout, To};
    let previous = sentence.index(IndexKind::Previous).map(|(_, index)| index);
    let is_heartbeat = sentence.has(Word::Heartbeat);
    let sends_entries = sentence.has(Send) && (previous.is_some() || sentence.has(Word::Log));
    if !is_heartbeat && !sentence.has(Word::Append) && !sends_entries {
        return None;
    }
    let position = sentence.peer()?;
    let is_other =
        sentence.has_any(&[Reply, Deny, Fail, Word::Vote, Word::Snapshot, Word::Service]);
    if is_other || sentence.has_in(sentence.clause(position), &[Not, Timeout, Word::Modal]) {
        return None;
    }
    let count = sentence.index(IndexKind::Count).map(|(_, count)| count);
    let index = previous.zip(count).map_or(0, |(previous, count)| previous.saturating_add(count));
    let is_heartbeat = count.map_or(is_heartbeat, |count| count == 0);
    let content = |term| Content::Append { term, index, is_heartbeat };
    let peer = out.server(sentence.name(position))?;

    // The word before the peer gives the direction.
    match sentence.word_before(position) {
        To | ArrowRight if !sentence.has_any(&[Receive, Word::Success]) => {
            Some(Interpretation::sent(peer, content(sentence.sent_term())))
        }
        From | ArrowLeft | Receive if !is_answer(sentence) => {
            Some(Interpretation::received(peer, content(sentence.received_term())))
        }
        _ => None,
    }
}

/// Whether an incoming message is a reply: it reports success, or has the leader's log category.
fn is_answer(sentence: &Sentence) -> bool {
    sentence.has(Word::Success) || sentence.topic == Some("LEAD")
}
