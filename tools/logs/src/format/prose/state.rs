//! Recognises free-text statements about a server's state: it leads, times out, starts or is
//! killed.
//!
//! The second argument of `Interpretation::new` is false for a guess.

use super::Interpretation;
use super::lexer::Token;
use super::roles::{LEADER, candidacy};
use super::sentence::Sentence;
use super::vocabulary::{IndexKind, Label, Role, Word};
use crate::context::Detail;
use crate::event::EventKind;
use crate::read::output::Output;

/// Interprets a line that is not about a role change, a vote or an entry.
pub(super) fn read(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    // Lines about the key/value service or its clients say nothing of Raft's state.
    let speaker = sentence.speaker.filter(|_| !sentence.has(Word::Service))?;
    if is_timed_out(sentence) {
        return Some(Interpretation::note(Detail::LostLeader { leader: None }));
    }
    if times_out_in_role(sentence) {
        return Some(Interpretation { is_certain: false, ..candidacy(sentence) });
    }
    if is_leading(sentence, speaker) {
        let leader = out.server(sentence.name(speaker))?;
        let term = sentence.own_term().unwrap_or_default();
        return Some(Interpretation::note(Detail::LeaderIs { leader, term }));
    }
    if !sentence.is_about_raft() || sentence.peer().is_some() {
        return None;
    }
    if let Some(verb) = sentence.find(Word::Kill).filter(|verb| !sentence.is_non_factual(*verb)) {
        let name = sentence.name(verb).to_lowercase();
        let is_crash = ["crash", "宕机", "崩溃"].iter().any(|stem| name.starts_with(stem));
        let detail = (!is_crash).then_some(Detail::Shutdown);
        return Some(Interpretation { detail, ..Interpretation::new(EventKind::Crash, false) });
    }
    let term = sentence.own_term().unwrap_or_default();
    // The event alone does not tell term 0 from an unknown term.
    let detail = (sentence.own_term() == Some(0)).then_some(Detail::Term(0));
    let start = Interpretation::new(EventKind::Start { term, last: None }, false);
    is_start(sentence).then_some(Interpretation { detail, ..start })
}

/// Whether the line says that the election timer expired.
fn is_timed_out(sentence: &Sentence) -> bool {
    let Some(position) = sentence.find(Word::Timeout) else { return false };
    // `election timeout: 300 ms` states the setting, and not that it expired.
    let is_value = |word| matches!(word, Word::Number(_) | Word::Opaque | Word::Is | Word::To);
    let clause = sentence.clause(position);
    let has_value = sentence.find_in(position..clause.end, is_value).is_some();
    let others =
        [Word::Reset, Word::Update, Word::Start, Word::Send, Word::New, Word::Command, LEADER];
    let is_about_others = sentence.has_any(&[Word::Heartbeat, Word::Append, Word::Vote]);
    let is_candidate_or_follower = matches!(sentence.topic, Some("VOTE" | "TIMR" | "TERM"));
    (sentence.has(Word::Election) || is_candidate_or_follower && !is_about_others)
        && !has_value
        && !sentence.has_any(&others)
        && !sentence.is_non_factual(position)
        && sentence.peer().is_none()
}

/// Whether the line is like `S1 timeout, term 3, state follower`. A follower's or candidate's only
/// timer is the election timer.
fn times_out_in_role(sentence: &Sentence) -> bool {
    let is_state = |token: &Token| {
        use Word::{At, Filler, State, Term};
        matches!(token.word, At | Filler | State | Term(..) | Word::Role(_))
    };
    sentence.word(sentence.header_end) == Word::Timeout
        && sentence.tokens[sentence.header_end + 1..].iter().all(is_state)
        && sentence.has_any(&[Word::Role(Role::Follower), Word::Role(Role::Candidate)])
        && !sentence.has(LEADER)
        && sentence.own_term().is_some()
        && sentence.peer().is_none()
}

/// Whether the header calls the speaker a leader.
pub(super) fn has_leader_title(sentence: &Sentence) -> bool {
    let Some(speaker) = sentence.speaker else { return false };
    // `leader S2`, `leader commit` and `follower of leader` are about another server.
    let is_title = |position: usize| {
        let is_attribute = match sentence.bound_word_after(position) {
            Word::Server(_) => position + 1 != speaker,
            Word::Commit => sentence.name(position + 1).eq_ignore_ascii_case("commit"),
            word => matches!(word, Word::Heartbeat | Word::Index(IndexKind::Commit, _)),
        };
        !is_attribute && sentence.word_before(position) != Word::At
    };
    let end = sentence.peer().unwrap_or(usize::MAX).min(sentence.header_end);
    sentence.word(speaker) == Word::Server(Label::Role(Role::Leader))
        || sentence.find_in(0..end, |word| word == LEADER).is_some_and(is_title)
}

/// Whether the line calls its speaker a leader, or has it send heartbeats.
fn is_leading(sentence: &Sentence, speaker: usize) -> bool {
    let denials = [Word::Not, Word::False, Word::Hear, Word::Lower, Word::Higher, Word::Kill];
    if sentence.has_any(&denials) {
        return false;
    }
    let is_described = sentence.find(LEADER).is_some_and(|position| {
        use Word::{Become, Commit, Election, Fail, Id, Is, Opaque, Timeout, Vote};
        let next = sentence.bound_word_after(position);
        let is_compound =
            matches!(next, Election | Vote | Commit | Timeout | Fail | Become | Is | Opaque | Id);
        let is_predicate =
            matches!(sentence.word_before(position), Word::Is | Word::State | Word::Now);
        let is_title = has_leader_title(sentence) && sentence.own_term().is_some();
        (is_predicate && sentence.peer().is_none() || is_title)
            && !is_compound
            && !sentence.is_non_factual(position)
    });
    let sends = sentence.find(Word::Heartbeat).is_some_and(|position| {
        sentence.word_before(position) == Word::Send && !sentence.is_non_factual(position)
    });
    let is_titled = sentence.word(speaker) == Word::Server(Label::Role(Role::Leader));
    // The whole line may be just `leader: 2`.
    let is_alone = is_titled && sentence.tokens.len() == 1;
    is_described || is_alone || (is_titled || sends) && sentence.own_term().is_some()
}

/// Whether the line says that the server starts. Little may follow the verb, because `Start` is
/// also the call that submits a command, and timers start too.
fn is_start(sentence: &Sentence) -> bool {
    let verb = sentence.header_end;
    let is_state = |position: usize| {
        use Word::*;
        let word = sentence.word(position);
        matches!(word, Filler | At | Term(..) | Server(_) | Field | State | Noun(_) | Success | New)
            || word == Role(super::vocabulary::Role::Follower)
    };
    let rest = verb + 1..sentence.tokens.len();
    match sentence.word(verb) {
        // `initialized nextIndex` is about a variable.
        Word::Create if sentence.word(verb + 1) == Word::Field => false,
        Word::Create => {
            rest.take_while(|position| !sentence.tokens[*position].gap.has_break).all(is_state)
        }
        Word::Start => {
            sentence.own_term().unwrap_or_default() == 0 && rest.into_iter().all(is_state)
        }
        _ => false,
    }
}
