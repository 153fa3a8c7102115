//! Recognises vote requests and replies in free text, as the candidate or the voter prints them.

use super::Interpretation;
use super::sentence::{Sentence, number};
use super::vocabulary::{TermKind, Word};
use crate::context::{Detail, Refusal};
use crate::event::{Content, EventKind};
use crate::read::output::Output;

/// Interprets a sentence as a vote request, a grant or a refusal.
pub(super) fn read(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    // Without the word "vote", the log category `VOTE` or the mention of an election must show the
    // subject.
    let is_topic = (sentence.topic == Some("VOTE") || sentence.has(Word::Election))
        && sentence.has_any(&[Word::Grant, Word::Deny, Word::Request])
        && !sentence.has_any(&[Word::Append, Word::Heartbeat]);
    if !is_topic && !sentence.has(Word::Vote) || sentence.has_any(&[Word::Pre, Word::Service]) {
        return None;
    }
    let answer = answer(sentence);
    // In `already voted for S2`, the candidate is not named.
    let already = already_voted(sentence);
    let named = sentence.peer().filter(|peer| already.is_none_or(|already| *peer < already));
    let Some(position) = named else { return without_peer(sentence, answer) };
    let peer = out.server(sentence.name(position))?;
    let (sent, received) = (sentence.sent_term(), sentence.received_term());

    // Decide whether the line is the voter's, or the candidate's about a reply.
    let link = sentence.word_before(position);
    let is_request = sentence.has(Word::Request) && !sentence.has(Word::Reply);
    let is_incoming = match link {
        Word::To | Word::For | Word::ArrowRight => false,
        Word::ArrowLeft | Word::By => true,
        _ => sentence.has(Word::Receive) || link == Word::From && !is_request,
    };
    // A candidate may print a request with its reply, as in `asked S2 for its vote, result: true`.
    let has_result = sentence.has_in(0..position, &[Word::Send, Word::Start, Word::Request])
        && sentence.find(Word::Reply).is_some_and(|reply| reply > position)
        && !sentence.has(Word::Receive);
    // As in `-> S2 RequestVote, result={1 true}`.
    let has_result = has_result
        || link == Word::ArrowRight
            && sentence.find(Word::Request).zip(sentence.find(Word::Reply)).is_some_and(
                |(request, reply)| request < reply && sentence.clause(request).end <= reply,
            );
    let is_reply = is_incoming && (link == Word::By || !is_request) && !is_own_answer(sentence);
    let is_reply = is_reply || has_result && !casts_vote(sentence, position);
    Some(match answer {
        Some(true) if is_reply => Interpretation::received(peer, Content::Grant { term: received }),
        Some(false) if is_reply => Interpretation::received(peer, Content::Deny { term: received }),
        Some(true) => {
            let is_certain = !is_incoming && is_plain_grant(sentence, position);
            let term = sent.max(sentence.term_of(TermKind::Message).unwrap_or_default());
            Interpretation { is_certain, ..Interpretation::sent(peer, Content::Grant { term }) }
        }
        Some(false) => {
            let refused = Detail::Refused { candidate: Some(peer), reason: reason(sentence) };
            Interpretation::sent(peer, Content::Deny { term: sent }).with(refused)
        }
        None if sentence.has_any(&[Word::Reply, Word::Fail, Word::Not, Word::Timeout]) => {
            return None;
        }
        None if is_incoming && sentence.has(Word::Request) => {
            Interpretation::received(peer, Content::Vote { term: received, last: None })
        }
        None if !is_incoming && sentence.has_any(&[Word::Request, Word::Send, Word::Start]) => {
            Interpretation::sent(peer, Content::Vote { term: sent, last: None })
        }
        None => return None,
    })
}

/// Returns the position of `already` in `already voted`.
fn already_voted(sentence: &Sentence) -> Option<usize> {
    sentence.find(Word::Already).filter(|already| sentence.word(already + 1) == Word::Vote)
}

/// Returns `Some(true)` for a granted vote and `Some(false)` for a refused one.
fn answer(sentence: &Sentence) -> Option<bool> {
    let verb = sentence.find(Word::Grant).or_else(|| sentence.find(Word::Vote));
    let is_negated = verb.is_some_and(|verb| {
        let before = sentence.clause(verb).start..verb;
        // A vote that does not arrive, or a request that is not sent, is not a refusal.
        sentence.word(verb + 1) == Word::Not
            && sentence.name(verb + 1).eq_ignore_ascii_case("no")
            && sentence.tokens[verb + 1].gap.binds()
            || sentence.has_in(before.clone(), &[Word::Not])
                && !sentence.has_in(before, &[Word::Receive, Word::Send, Word::Request])
    });
    let has_voted = already_voted(sentence).is_some();
    let is_false = sentence.find(Word::False).is_some_and(|position| {
        use Word::{Grant, Is, Reply, Success, Vote};
        matches!(sentence.word_before(position), Grant | Vote | Reply | Success | Is)
    });
    if sentence.has(Word::Deny) || is_negated || has_voted || is_false {
        return Some(false);
    }
    let verb = verb.filter(|verb| !sentence.is_non_factual(*verb))?;
    let others = [Word::Request, Word::Send, Word::Start, Word::Reply, Word::Reset, Word::Majority];
    let peer_link = sentence.peer().map(|peer| sentence.word_before(peer));
    // `votes for S2` is a grant even without a word such as `granted`, but `vote -> S2` may be a
    // request.
    let is_bare_vote = !sentence.has_in(sentence.clause(verb), &others)
        && (peer_link != Some(Word::ArrowRight) || sentence.name(verb) != "vote");
    let is_confirmed = sentence.has(Word::Reply) && sentence.has(Word::True);
    (sentence.word(verb) == Word::Grant || is_bare_vote || is_confirmed).then_some(true)
}

/// Whether the speaker is the voter: `rejects vote from S2` is the voter's line, and `vote rejected
/// from S2` the candidate's.
fn is_own_answer(sentence: &Sentence) -> bool {
    let verb = sentence.find(Word::Deny).or_else(|| sentence.find(Word::Grant));
    let is_active = verb.zip(sentence.find(Word::Vote)).is_some_and(|(verb, vote)| verb < vote);
    is_active && !sentence.has_any(&[Word::Receive, Word::Reply, Word::By])
}

/// Whether the peer's clause says `votes for S2` or `grants vote to S2`. A request or a reply
/// elsewhere in the line is then the handler's.
fn casts_vote(sentence: &Sentence, peer: usize) -> bool {
    let speaker = sentence.speaker.filter(|speaker| *speaker < peer).unwrap_or_default();
    let words = sentence.clause(peer).start.max(speaker)..peer;
    let verb = match sentence.word_before(peer) {
        Word::For => Word::Vote,
        Word::To => Word::Grant,
        _ => return false,
    };
    sentence.has_in(words.clone(), &[verb, Word::Deny])
        && !sentence.has_in(words, &[Word::Send, Word::Start, Word::Request])
}

/// Whether the line says unmistakably that its speaker voted for `peer`, so that it can prove a
/// double vote.
fn is_plain_grant(sentence: &Sentence, peer: usize) -> bool {
    use Word::{Already, Has, Hear, Last, Receive, Reply};
    let candidate = number(sentence.name(peer));
    let is_directed = matches!(sentence.word_before(peer), Word::To | Word::For)
        || sentence.word_before(peer) == Word::ArrowRight && sentence.has(Word::Grant);
    // `calls vote to S2` and `RequestVote to S2 granted` are the candidate's lines.
    let clause = sentence.clause(peer);
    let is_stated = match sentence.find(Word::Grant) {
        Some(verb) => sentence.find(Word::Request).is_none_or(|request| verb < request),
        None => sentence.find(Word::Vote).is_some_and(|verb| {
            let is_verb = sentence.word_before(peer) == Word::For || sentence.name(verb) != "vote";
            let is_first = verb == 0 || sentence.word(verb - 1) != Word::Unknown;
            is_verb && is_first && !sentence.has_in(clause, &[Word::Timeout])
        }),
    };
    is_directed
        && is_stated
        && !is_assignment(sentence)
        && sentence.peers().all(|other| number(sentence.name(other)) == candidate)
        && sentence.terms_agree()
        && !sentence.has_qualifier()
        && !sentence.has_any(&[Already, Has, Hear, Last, Receive, Reply])
}

/// Whether the line only assigns `votedFor`, which may happen before the term is updated.
fn is_assignment(sentence: &Sentence) -> bool {
    sentence
        .tokens
        .iter()
        .any(|token| token.word == Word::For && token.text.starts_with(['v', 'V']))
}

/// Interprets an answer that names no other server.
fn without_peer(sentence: &Sentence, answer: Option<bool>) -> Option<Interpretation> {
    let own_mentions =
        sentence.tokens.iter().filter(|token| matches!(token.word, Word::Server(_))).count();
    let is_for_itself = sentence.has(Word::Itself) || own_mentions > 1 && sentence.peer().is_none();
    if answer? {
        // A server that votes for itself is starting an election.
        if !is_for_itself || sentence.has(Word::Receive) {
            return None;
        }
        let term = sentence.own_term().filter(|term| *term > 0)?;
        return Some(Interpretation::new(EventKind::Timeout { term }, !is_assignment(sentence)));
    }
    // `votes granted: 2, rejected: 0` is a tally.
    if sentence.has_any(&[Word::Receive, Word::By, Word::Election, Word::Majority]) {
        return None;
    }
    Some(Interpretation::note(Detail::Refused { candidate: None, reason: reason(sentence) }))
}

/// Guesses the reason for a refusal from the words that the line uses.
fn reason(sentence: &Sentence) -> Refusal {
    let votes_again = |position: usize| {
        sentence.word(position) == Word::Vote && sentence.word_before(position) == Word::Has
    };
    let compares = sentence.has_any(&[Word::Lower, Word::Higher]);
    let is_about_log = sentence.tokens.iter().enumerate().any(|(position, token)| {
        // `log: [...]` is a dump.
        let next = sentence.tokens.get(position + 1);
        token.word == Word::Log
            && !next.is_some_and(|next| next.gap.has_assignment || next.gap.has_opening)
    });
    let (own, asked) = (sentence.own_term(), sentence.term_of(TermKind::Message));
    let says = |phrase: &str| sentence.text.contains(phrase);
    if sentence.has(Word::Already) || (0..sentence.tokens.len()).any(votes_again) {
        Refusal::AlreadyVoted
    } else if is_about_log || says("up-to-date") || says("up to date") {
        Refusal::OutdatedLog
    } else if compares || asked.is_some() && asked < own {
        Refusal::StaleTerm
    } else {
        Refusal::Unstated
    }
}
