//! Parses the logs of etcd 2.0 to 3.6, k3s, rke2, and other users of etcd's Raft library.
//!
//! The library's messages are the same with every logger, and begin with the hexadecimal ID of the
//! server that prints them. [`server`] handles the lines of the surrounding etcd server.
//!
//! Each rule pairs a template with a function that emits the events. `{}` captures a word and `{*}`
//! any text, and `found.text(n)` or `found.number(n)` is the capture at position `n`.

mod members;
mod origin;
mod server;
#[cfg(test)]
mod tests;

pub(super) use members::RULES as MEMBERS;
pub(super) use server::{RULES as SERVER, parse_other};

use super::messages::{self, Ballot, Exchange, MessageType, members, note, note_in_term};
use super::template::{Match, Rule, rule};
use crate::context::{Detail, Refusal};
use crate::event::{EventKind, Position, Server};
use crate::read::output::Output;
use origin::{Wording, peer};

pub(super) const LIBRARY: &[Rule] = &[
    rule("{} became {*} at term {}", became),
    rule("{} is starting a new election at term {}", |found, out| {
        origin::speaker(found, Wording::Common, out)?;
        note(Detail::Term(found.number(1)?), out)
    }),
    rule(
        "newRaft {} [peers: [{*}], term: {}, commit: {}, applied: {}, lastindex: {}, lastterm: {}]",
        started,
    ),
    rule("{} [logterm: {}, index: {}] sent {} request to {} at term {}", |found, out| {
        speaker(found, out)?;
        exchange(found, [3, 4, 5], out)?.request_sent(found.log_position(1)?, out)
    }),
    rule("{} received {} from {} at term {}", |found, out| response(found, true, out)),
    rule("{} received {} rejection from {} at term {}", |found, out| response(found, false, out)),
    rule("{} [logterm: {}, index: {}, vote: {}] {*} [logterm: {}, index: {}] at term {}", answer),
    rule(
        "{} [term: {}] received a {} message with higher term from {} [term: {}]",
        |found, out| {
            speaker(found, out)?;
            exchange(found, [2, 3, 1], out)?.higher_term(found.number(4)?, out)
        },
    ),
    rule("{} [term: {}] ignored a {} message with lower term from {} [term: {}]", |found, out| {
        speaker(found, out)?;
        exchange(found, [2, 3, 1], out)?.lower_term(found.number(4)?, out)
    }),
    rule("{} [quorum:{}] has received ", quorum),
    rule("{} [q:{}] has received ", quorum),
    rule("{} has received {} {} votes and {} vote rejections", |found, out| {
        speaker(found, out).map(|_| out.event(EventKind::Note))
    }),
    rule("raft.node: {} elected leader {} at term {}", |found, out| leader_is(found, 1, out)),
    rule("raft.node: {} changed leader from {} to {} at term {}", |found, out| {
        leader_is(found, 2, out)
    }),
    rule("raft.node: {} lost leader {} at term {}", |found, out| {
        speaker(found, out)?;
        let leader = Some(peer(found.text(1), out)?);
        note_in_term(found.number(2)?, Detail::LostLeader { leader }, out)
    }),
    rule("{} no leader at term {}; dropping ", |found, out| {
        speaker(found, out)?;
        note_in_term(found.number(1)?, Detail::LostLeader { leader: None }, out)
    }),
    rule("{} stepped down to follower since quorum is not active", |found, out| {
        speaker(found, out).map(|_| out.detail(Detail::QuorumLost))
    }),
    rule("{} [term {}] starts to transfer leadership to {}", |found, out| {
        speaker(found, out)?;
        let to = Some(peer(found.text(2), out)?);
        note_in_term(found.number(1)?, Detail::Transfer { to }, out)
    }),
    rule("{} [term {}] received MsgTimeoutNow from {} and starts ", |found, out| {
        let own = speaker(found, out)?;
        messages::asked_to_campaign(own, peer(found.text(2), out)?, found.number(1)?, out)
    }),
    rule("{} is unpromotable and can not campaign", |found, out| {
        speaker(found, out).map(|_| out.detail(Detail::NotAVoter))
    }),
    rule("{} switched to configuration voters={*}", configuration),
    rule("{} [commit: {}] restored snapshot [index: {}, term: {}]", |found, out| {
        speaker(found, out)?;
        out.event(EventKind::Snapshot { index: found.number(2)?, term: found.number(3)? });
        Some(())
    }),
    rule("{} A tick missed to fire", |found, out| {
        speaker(found, out).map(|_| out.detail(Detail::Slow))
    }),
    rule("{} (leader {}) A tick missed to fire", |found, out| {
        speaker(found, out).map(|_| out.detail(Detail::Slow))
    }),
    rule("tocommit({}) is out of range [lastIndex(", |found, out| {
        origin::group(found, out);
        messages::lost_log(out)
    }),
    rule("{} state.commit {} is out of range [", |found, out| {
        speaker(found, out).and_then(|_| messages::lost_log(out))
    }),
    rule("entry {} conflict with committed entry [committed(", |found, out| {
        origin::group(found, out);
        found.number(0).map(|index| messages::committed_conflict(index, out))
    }),
    rule("{} cannot campaign at term {} since there are still ", |found, out| {
        speaker(found, out)?;
        note_in_term(found.number(1)?, Detail::CampaignBlocked, out)
    }),
];

fn became(found: &Match, out: &mut Output) -> Option<()> {
    let role = found.text(1);
    let wording = if role == "pre-candidate" { Wording::Unique } else { Wording::Common };
    origin::speaker(found, wording, out)?;
    messages::became(role, found.number(2)?, out)
}

fn started(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let last = Position { index: found.number(5)?, term: found.number(6)? };
    messages::started(found.number(2)?, found.number(3)?, last, out);
    let voters = found.text(1).split(',').map(|id| peer(id.trim(), out)).collect();
    members(voters, out);
    Some(())
}

fn response(found: &Match, is_granted: bool, out: &mut Output) -> Option<()> {
    let wording = if found.text(1).starts_with("Msg") { Wording::Unique } else { Wording::Common };
    let own = origin::speaker(found, wording, out)?;
    exchange(found, [1, 2, 3], out)?.response_received(own, is_granted, out)
}

/// Parses a voter's answer: `cast MsgVote for B`, `rejected MsgVote from B` or `ignored MsgVote
/// from B`. Before 3.1 these were `voted for B`, `rejected vote from B` and `ignored vote from B`.
fn answer(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let mut words = found.text(4).split(' ');
    let (verb, candidate) = (words.next()?, words.next_back()?);
    let kind = if verb == "voted" { MessageType::Vote } else { MessageType::parse(words.next()?) };
    let ballot = Ballot {
        own_end: found.log_position(1)?,
        candidate_end: found.log_position(5)?,
        has_voted: !["0", candidate].contains(&found.text(3)),
    };
    // In 2.x, a candidate or leader, which has voted for itself, prints its term in hexadecimal.
    // The term must exceed the other candidate's last log term, so a decimal reading that does not
    // is wrong.
    let is_own_vote = found.text(3) == found.text(0) && found.text(4).starts_with("rejected vote ");
    let own_term = match found.number(7) {
        Some(term) if !is_own_vote || term > ballot.candidate_end.term => term,
        _ if is_own_vote => u32::from_str_radix(found.text(7), 16).ok()?,
        _ => return None,
    };
    let exchange = Exchange { kind, peer: peer(candidate, out)?, own_term };
    match verb {
        "cast" | "voted" => exchange.request_answered(ballot, true, out),
        "rejected" => exchange.request_answered(ballot, false, out),
        "ignored" if found.after.starts_with(": learner") => {
            exchange.request_ignored(Refusal::Unstated, out)
        }
        "ignored" => exchange.request_ignored(Refusal::HasLeader, out),
        _ => None,
    }
}

fn quorum(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    note(Detail::Quorum(found.number(1)?), out)
}

/// Emits `LeaderIs`, with the leader at position `capture` and the term at the next.
fn leader_is(found: &Match, capture: usize, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let leader = peer(found.text(capture), out)?;
    note(Detail::LeaderIs { leader, term: found.number(capture + 1)? }, out)
}

/// Parses the voters `(1 2 3)`, or `(1 2 3)&&(1 2)` in a joint configuration. Only here are IDs
/// decimal.
fn configuration(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let (incoming, rest) = found.text(1).strip_prefix('(')?.split_once(')')?;
    let outgoing =
        rest.strip_prefix("&&(").and_then(|rest| rest.split_once(')')).unwrap_or_default();
    let ids = incoming.split_whitespace().chain(outgoing.0.split_whitespace());
    let voters = ids.map(|id| out.server(&format!("{:x}", id.parse::<u64>().ok()?))).collect();
    members(voters, out);
    Some(())
}

/// Sets the speaker from the first capture, for a message that only this library prints.
fn speaker(found: &Match, out: &mut Output) -> Option<Server> {
    origin::speaker(found, Wording::Unique, out)
}

/// Builds an [`Exchange`] from the capture positions of the message type, the peer and the
/// speaker's term.
fn exchange(found: &Match, [kind, id, term]: [usize; 3], out: &mut Output) -> Option<Exchange> {
    let kind = MessageType::parse(found.text(kind));
    Some(Exchange { kind, peer: peer(found.text(id), out)?, own_term: found.number(term)? })
}
