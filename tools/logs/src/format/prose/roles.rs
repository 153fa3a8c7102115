//! Recognises free-text statements about role changes: a server wins an election, starts one, or
//! becomes a follower.
//!
//! An interpretation that is not *certain* is a guess, which cannot prove a violation.

use super::Interpretation;
use super::sentence::Sentence;
use super::vocabulary::{Label, Role, TermKind, Word};
use crate::context::Detail;
use crate::event::EventKind;
use crate::read::output::Output;

pub(super) const LEADER: Word = Word::Role(Role::Leader);

/// Verb stems that mean a role change only with `to`: `changes to leader`, but not `changes
/// leader`.
const REPLACES: [&str; 5] = ["chang", "switch", "mov", "切换", "变更"];

/// Treats the leader in `new leader: 2` as the speaker, if the line names no other.
pub(super) fn find_announced_leader(sentence: &mut Sentence) {
    if sentence.speaker.is_none()
        && let Some(position) = announced_leader(sentence)
    {
        sentence.speaker = Some(position);
        sentence.is_ambiguous = true;
    }
}

/// Returns the position of the server in `new leader: 2` or `elected leader 2`.
fn announced_leader(sentence: &Sentence) -> Option<usize> {
    let position = sentence.find(Word::Server(Label::Role(Role::Leader)))?;
    let before = (0..position).rev().find(|before| sentence.word(*before) != Word::Filler)?;
    let is_announced = matches!(sentence.word(before), Word::New | Word::Elected);
    (is_announced && !sentence.is_non_factual(position) && !sentence.is_object(before))
        .then_some(position)
}

/// Recognises a role change.
pub(super) fn change(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    // A pre-vote changes no role.
    if sentence.has(Word::Pre) {
        return None;
    }
    match new_role(sentence) {
        Some((verb, Role::Leader)) => victory(sentence, verb, true, out),
        Some((verb, _)) if follows_peer(sentence, verb) => None,
        Some((_, Role::Candidate)) => Some(candidacy(sentence)),
        Some((_, Role::Follower)) => Some(following(sentence)),
        None => implied_change(sentence, out),
    }
}

/// Returns the verb's position and the role, for the last role that the sentence says a server
/// assumes.
fn new_role(sentence: &Sentence) -> Option<(usize, Role)> {
    (0..sentence.tokens.len()).rev().find_map(|position| {
        let Word::Role(role) = sentence.word(position) else { return None };
        let verb = verb_of(sentence, position).filter(|verb| !sentence.is_non_factual(*verb))?;
        // The role may be only part of a noun, as in `starts leader election`.
        let next = sentence.bound_word_after(position);
        let is_compound =
            matches!(next, Word::Election | Word::Vote | Word::Commit | Word::Id | Word::Timeout);
        // It may also be a variable that names another server, as in `changes leader to S2`.
        let is_pointer = matches!(next, Word::To | Word::From)
            && sentence.previous(position) == Word::Become
            && matches!(sentence.word(position + 2), Word::Server(_));
        (!is_compound && !is_pointer).then_some((verb, role))
    })
}

/// Returns the position of the verb that makes a server assume the role at position `role`, if
/// there is one.
fn verb_of(sentence: &Sentence, role: usize) -> Option<usize> {
    let is_skipped = |position: &usize| {
        let word = sentence.word(*position);
        matches!(word, Word::Filler | Word::New | Word::Now | Word::State)
            // Chinese puts the term in between: `成为第3任期的领导者` is "becomes term 3's leader".
            || matches!(word, Word::Term(..)) && !sentence.name(*position).is_ascii()
    };
    let link = (0..role).rev().find(|position| !is_skipped(position))?;
    if sentence.tokens[link + 1..=role].iter().any(|token| token.gap.has_break) {
        return None;
    }
    let clause = sentence.clause(link);
    let last_of = |words: &[Word]| {
        (clause.start..link).rev().find(|position| words.contains(&sentence.word(*position)))
    };
    let since = last_of(&[Word::Become]).unwrap_or(clause.start);
    let is_message = sentence.has_in(since..link, &[Word::Send, Word::Reply, Word::Request]);
    let previous = sentence.previous(link);
    let follows_role = matches!(previous, Word::Role(_));
    match sentence.word(link) {
        // `changes leader` is about another server.
        Word::Become if link + 1 == role => {
            let is_replacement = REPLACES.iter().any(|stem| sentence.name(link).starts_with(stem));
            (!is_replacement).then_some(link)
        }
        Word::Become | Word::Elected => Some(link),
        Word::To if !is_message => {
            let changes = [Word::Become, Word::Elected, Word::StepDown, Word::State];
            // A function's name may stand for the verb, as in `S1 toLeader`.
            let is_call = link == sentence.header_end
                && sentence.tokens[role].gap.is_empty()
                && sentence.name(link).is_ascii()
                && matches!(previous, Word::Server(_) | Word::Term(..));
            last_of(&changes).or((follows_role || is_call).then_some(link))
        }
        Word::ArrowRight if !is_message => {
            let messages = [Word::Vote, Word::Heartbeat, Word::Append, Word::Reply, Word::Send];
            // `L->F` and `F->L` may be the direction of a message.
            let is_direction = follows_role
                && sentence.name(role).len() == 1
                && (sentence.has_any(&[Word::Append, Word::Reply, Word::Request, Word::Command])
                    || sentence.has_any(&[Word::Heartbeat, Word::Send, Word::Snapshot])
                    || (sentence.name(link - 1), sentence.name(role)) == ("F", "L"));
            let is_change = follows_role || !sentence.has_in(role..clause.end, &messages);
            (is_change && !is_direction).then_some(link)
        }
        Word::Is => {
            let is_change = previous == Word::Now
                || sentence.has_in(link..clause.end.min(role + 2), &[Word::Now, Word::New]);
            // In `elected to be leader`, the verb comes before the infinitive.
            let verbs = [Word::Elected, Word::Become, Word::Start];
            let verb = if previous == Word::To { last_of(&verbs) } else { None };
            verb.or(is_change.then_some(link))
        }
        _ => None,
    }
}

/// Whether another server directly precedes the verb.
fn follows_peer(sentence: &Sentence, verb: usize) -> bool {
    other_subject(sentence, verb).is_some_and(|peer| peer < verb && verb - peer <= 2)
}

/// Returns another server that may be the subject of the verb.
fn other_subject(sentence: &Sentence, verb: usize) -> Option<usize> {
    let clause = sentence.clause(verb);
    sentence.peers().find(|peer| {
        // `elected by S2` names a voter, and `won by S2` the winner.
        let is_agent = sentence.word_before(*peer) == Word::By && sentence.word(verb) != Word::Win;
        let is_near =
            clause.contains(peer) && (*peer < verb || sentence.word(peer - 1) != Word::At);
        is_near && !sentence.is_object(*peer) && !is_agent
    })
}

/// Interprets an election win. `is_stated` is false if the line only says that the server has the
/// votes.
fn victory(
    sentence: &Sentence,
    verb: usize,
    is_stated: bool,
    out: &mut Output,
) -> Option<Interpretation> {
    // Winning does not change the term, so of two terms the one in the header is safer.
    let term = sentence.header_term().filter(|term| *term > 0).unwrap_or(sentence.sent_term());
    // A purpose, as in `needs two votes to become leader`, is no win.
    let is_purpose = sentence.previous(verb) == Word::To;
    if is_purpose && !sentence.has(Word::Majority) {
        return None;
    }
    if let Some(other) = other_subject(sentence, verb) {
        let leader = out.server(sentence.name(other))?;
        let term = sentence.received_term();
        return Some(Interpretation::note(Detail::LeaderIs { leader, term }));
    }
    // In `S1 <- S2 became leader`, either may have won.
    if sentence.peers().any(|peer| peer + 1 == verb && sentence.tokens[verb].gap.binds()) {
        return None;
    }
    let clause = sentence.clause(verb);
    let has_before = |words: &[Word]| sentence.has_in(clause.start..verb, words);
    // `S1: new leader elected` does not say who, but `new leader elected: S1` does.
    let is_named_late = sentence.speaker.is_some_and(|speaker| speaker == verb + 1);
    if has_before(&[Word::Hear, Word::Already, Word::Lower, Word::Service])
        || has_before(&[Word::New]) && !is_named_late
    {
        return None;
    }
    // The verb may have another subject, as in `there is a new leader` and `leader elected`.
    let has_subject = verb > 0
        && sentence.tokens[verb].gap.binds()
        && matches!(sentence.word(verb - 1), Word::Unknown | LEADER);
    // `S1 became leader -> S2` may be a message.
    let has_peer = sentence.peers().any(|peer| clause.contains(&peer) && !sentence.has(Word::Vote));

    // A win can prove a violation, so it is certain only if nothing suggests another subject, term
    // or meaning.
    let is_plain = !is_purpose && !has_subject && !has_peer && !sentence.has_qualifier();
    let is_own = sentence.own_term().unwrap_or_default() == term && sentence.terms_agree();
    let is_raft = !sentence.has_any(&[Word::Service, Word::Hear, Word::Already]);
    Some(Interpretation::new(EventKind::Lead { term }, is_stated && is_plain && is_own && is_raft))
}

/// Interprets the start of an election. Many programs print the term before they increment it, so
/// it is certain only if the line calls it the new one.
pub(super) fn candidacy(sentence: &Sentence) -> Interpretation {
    let term = sentence.own_term();
    let is_certain = term.is_none() || term == sentence.term_of(TermKind::New);
    match term {
        // Nobody campaigns in term 0, so the line was printed before the increment.
        Some(0) => Interpretation::new(EventKind::Timeout { term: 1 }, false).with(Detail::Term(0)),
        _ => Interpretation::new(EventKind::Timeout { term: term.unwrap_or_default() }, is_certain),
    }
}

/// Interprets a change to follower, in the highest term that the line mentions.
fn following(sentence: &Sentence) -> Interpretation {
    let term = sentence.terms().map(|(_, term)| term).max().unwrap_or_default();
    let is_certain = sentence.terms_agree() || Some(term) == sentence.own_term();
    Interpretation::new(EventKind::Follow { term }, is_certain)
}

/// Recognises changes that name no new role: `won the election`, `steps down`, `starts an
/// election`.
fn implied_change(sentence: &Sentence, out: &mut Output) -> Option<Interpretation> {
    // Finds a word, unless its action is negated, failed or only intended.
    let real = |word| sentence.find(word).filter(|position| !sentence.is_non_factual(*position));
    let has_election = sentence.has(Word::Election);
    let is_election = has_election || sentence.has_any(&[LEADER, Word::Vote, Word::Majority]);
    if let Some(verb) = real(Word::Elected).or(real(Word::Win)) {
        // `selected` and `chosen` mean a win only in a line that mentions an election, a vote or a
        // leader.
        let is_selection = sentence.name(verb).starts_with(['s', 'S', 'c', 'C']);
        // One vote, as in `wins the vote of S2`, is not the election.
        let is_one_vote = sentence.word(verb) == Word::Win
            && sentence.has_in(sentence.clause(verb), &[Word::Vote])
            && !sentence.has_any(&[Word::Majority, Word::Election]);
        if !is_one_vote && (is_election || !is_selection && sentence.is_about_raft()) {
            let is_stated = is_election || sentence.word(verb) == Word::Elected;
            return victory(sentence, verb, is_stated, out);
        }
    }
    if let Some(verb) = real(Word::Success)
        && sentence.previous(verb) == Word::Election
        && !sentence.has_in(sentence.clause(verb), &[Word::Start, Word::Reset])
    {
        return victory(sentence, verb, true, out);
    }
    if let Some(verb) = real(Word::Majority)
        && has_the_votes(sentence)
    {
        return victory(sentence, verb, false, out);
    }
    if let Some(verb) = real(Word::StepDown).filter(|verb| steps_down(sentence, *verb)) {
        return (!follows_peer(sentence, verb)).then(|| following(sentence));
    }

    // As in `new leader: 2`, which may name a peer or the speaker.
    let leader = announced_leader(sentence);
    if let Some(position) = leader.filter(|position| sentence.peers().any(|peer| peer == *position))
    {
        let leader = out.server(sentence.name(position))?;
        let term = sentence.received_term();
        return Some(Interpretation::note(Detail::LeaderIs { leader, term }));
    }
    if leader.is_some() {
        return Some(Interpretation::new(EventKind::Lead { term: sentence.sent_term() }, false));
    }
    begins_election(sentence).then(|| candidacy(sentence))
}

fn has_the_votes(sentence: &Sentence) -> bool {
    let others = [Word::Commit, Word::Log, Word::Append, Word::Heartbeat, Word::Deny, Word::Lower];
    sentence.has_any(&[Word::Receive, Word::Has])
        && (sentence.has(Word::Vote) || sentence.topic == Some("VOTE"))
        && !sentence.has_any(&others)
        && !sentence.has_qualifier()
        // `got 1 vote, majority is 2` only states how many votes are needed.
        && sentence.find(Word::Majority).is_some_and(|majority| {
            let has_value = matches!(sentence.word(majority + 1), Word::Number(_) | Word::Is);
            !has_value && sentence.has_in(sentence.clause(majority), &[Word::Receive, Word::Has])
        })
}

/// Whether the verb means stepping down. `down` does so only after a form of `step`.
fn steps_down(sentence: &Sentence, verb: usize) -> bool {
    let is_step =
        |text: &str| text.get(..4).is_some_and(|start| start.eq_ignore_ascii_case("step"));
    let is_down = sentence.name(verb).eq_ignore_ascii_case("down");
    sentence.is_about_raft() && (!is_down || verb > 0 && is_step(sentence.name(verb - 1)))
}

/// Whether the election or vote after `started` is only part of the server's state, as in `started
/// with vote -1` and `started: electionDeadline 300`.
fn describes_state(sentence: &Sentence, verb: usize) -> bool {
    let is_noun = |word| matches!(word, Word::Election | Word::Vote);
    let Some(noun) = sentence.find_in(verb..sentence.clause(verb).end, is_noun) else {
        return false;
    };
    let is_attribute = sentence.tokens[verb..noun].iter().any(|token| token.is_one_of(&["with"]))
        || sentence.has_in(verb..noun, &[Word::Role(Role::Follower)]);
    let is_variable = sentence.tokens.get(noun + 1).is_some_and(|next| {
        let is_compound = next.gap.is_empty() && !sentence.tokens[noun].gap.is_empty();
        is_compound
            && next.text.is_ascii()
            && matches!(next.word, Word::State | Word::Unknown | Word::Filler | Word::Field)
    });
    is_attribute || is_variable
}

fn begins_election(sentence: &Sentence) -> bool {
    let is_start = |position: &usize| {
        sentence.word(*position) == Word::Start || sentence.name(*position).starts_with("attempt")
    };
    let first = sentence.header_end;
    let is_new = sentence.word(first) == Word::New && sentence.word(first + 1) == Word::Election;
    let verb = (0..sentence.tokens.len()).find(is_start).or(is_new.then_some(first));
    let Some(verb) = verb else { return false };
    let clause = sentence.clause(verb);
    let has = |words: &[Word]| sentence.has_in(clause.clone(), words);
    // The thing that is started follows the verb, as in `starts election`, or else precedes it.
    let is_active = sentence.has_in(verb..clause.end, &[Word::Election]);
    let object = if is_active { verb..clause.end } else { clause.clone() };
    let timers = ["timer", "ticker", "loop", "routine", "thread"];
    let is_timer = sentence.tokens[object.clone()].iter().any(|token| token.is_one_of(&timers))
        || sentence.has_in(object, &[Word::Timeout, Word::Reset]);
    let asks_all = has(&[Word::Vote]) && sentence.peer().is_none() && !has(&[Word::Receive]);
    (has(&[Word::Election]) || asks_all && sentence.is_about_raft())
        && !is_timer
        && !describes_state(sentence, verb)
        && !sentence.is_non_factual(verb)
        && other_subject(sentence, verb).is_none()
}
