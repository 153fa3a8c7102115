//! Parses the logs of raft-rs and TiKV, in TiKV's unified log format, JSON, or slog's text format.
//!
//! From 0.5 on, the fields `raft_id` and `region_id` give the server and its region. Earlier
//! versions put a tag such as `[region 2] 3` before etcd's messages, so the etcd parser handles
//! most of those.
//!
//! A *region* is one of TiKV's many Raft groups.
//!
//! Each rule pairs a message template (see `production::template`) with a function that emits
//! its events.

#[cfg(test)]
mod tests;

use super::messages::{self, Ballot, Exchange, MessageType, members, note, note_in_term};
use super::template::{Match, Rule, require, rule};
use crate::context::{Detail, Format, Refusal, Servers};
use crate::event::{EventKind, Position, Server};
use crate::read::line::Line;
use crate::read::output::Output;

pub(super) const RULES: &[Rule] = &[
    rule("became {*} at term {}", |found, out| {
        identify(found, out)?;
        messages::became(found.text(0), found.number(1)?, out)
    }),
    rule("starting a new election", |found, out| {
        identify(found, out)?;
        note(Detail::Term(found.number_field("term")?), out)
    }),
    rule("newRaft", started),
    rule(
        "newRaft [peers: [{*}], term: {}, commit: {}, applied: {}, last_index: {}, last_term: {}]",
        |found, out| {
            identify(found, out)?;
            let last = Position { index: found.number(4)?, term: found.number(5)? };
            messages::started(found.number(1)?, found.number(2)?, last, out);
            members(servers(found.text(0), out), out);
            Some(())
        },
    ),
    rule("switched to configuration", |found, out| {
        identify(found, out)?;
        members(voters(found, "config", out), out);
        Some(())
    }),
    rule("broadcasting vote request", broadcast),
    rule("[logterm: {}, index: {}] sent request to {}", |found, out| {
        exchange(found, found.text(2), out)?.request_sent(found.log_position(0)?, out)
    }),
    rule("received votes response", |found, out| {
        response(found, &found.field("from")?, found.number_field("vote")?, out)
    }),
    rule("received from {}", |found, out| response(found, found.text(0), true, out)),
    rule("received rejection from {}", |found, out| response(found, found.text(0), false, out)),
    rule("received message from {}", |found, out| response(found, found.text(0), true, out)),
    rule("[logterm: {}, index: {}, vote: {}] {} vote {} {} [logterm: {}, index: {}]", answer),
    rule(
        "[log_term: {}, index: {}, vote: {}] rejected {} from {} [{*}] at term {}",
        |found, out| {
            identify(found, out)?;
            let kind = MessageType::parse(found.text(3));
            let peer = peer(found.text(4), out)?;
            Exchange { kind, peer, own_term: found.number(6)? }
                .request_ignored(Refusal::StaleTerm, out)
        },
    ),
    rule("received a message with higher term from {}", |found, out| {
        exchange(found, found.text(0), out)?.higher_term(found.number_field("message_term")?, out)
    }),
    rule("ignored a message with lower term from {}", |found, out| {
        exchange(found, found.text(0), out)?.lower_term(found.number_field("msg term")?, out)
    }),
    rule("no leader at term {}; dropping ", |found, out| {
        identify(found, out)?;
        note_in_term(found.number(0)?, Detail::LostLeader { leader: None }, out)
    }),
    rule("stepped down to follower since quorum is not active", |found, out| {
        identify(found, out).map(|_| out.detail(Detail::QuorumLost))
    }),
    rule("[term {}] starts to transfer leadership to {}", |found, out| {
        identify(found, out)?;
        let to = Some(peer(found.text(1), out)?);
        note_in_term(found.number(0)?, Detail::Transfer { to }, out)
    }),
    rule("[term {}] received MsgTimeoutNow from {} and starts ", |found, out| {
        let own = identify(found, out)?;
        messages::asked_to_campaign(own, peer(found.text(1), out)?, found.number(0)?, out)
    }),
    rule("[commit: {}, term: {}] restored snapshot [index: {}, term: {}]", |found, out| {
        identify(found, out)?;
        out.event(EventKind::Snapshot { index: found.number(2)?, term: found.number(3)? });
        Some(())
    }),
    rule("to_commit {} is out of range [last_index ", |found, out| {
        identify(found, out).and_then(|_| messages::lost_log(out))
    }),
    rule("hs.commit {} is out of range [", |found, out| {
        identify(found, out);
        messages::lost_log(out)
    }),
    rule("entry {} conflict with committed entry {}", |found, out| {
        let is_panic = ["panicked", "FATAL"].iter().any(|sign| found.before.contains(sign));
        require(identify(found, out).is_some() || is_panic)?;
        found.number(0).map(|index| messages::committed_conflict(index, out))
    }),
    rule("cannot campaign at term {} since there are still ", |found, out| {
        identify(found, out)?;
        note_in_term(found.number(0)?, Detail::CampaignBlocked, out)
    }),
    rule("handle ready {} committed entries", slow_apply),
    rule("received MsgTimeoutNow from {} but is not promotable", |found, out| {
        identify(found, out).map(|_| out.detail(Detail::NotAVoter))
    }),
];

/// The fields that identify a Raft group, each with the word that the program uses for a group.
const GROUP_FIELDS: [(&str, &str); 7] = [
    ("region_id", "region"),
    ("group_id", "group"),
    ("raft_group", "group"),
    ("group", "group"),
    ("shard_id", "shard"),
    ("shard", "shard"),
    ("partition_id", "partition"),
];

/// Recognizes other lines by the unified log format: `[INFO] [peer.rs:12] ["message"]`.
pub(super) fn recognize(line: &Line) -> Option<Format> {
    is_unified(&line.message).then_some(Format::RaftRs)
}

fn is_unified(message: &str) -> bool {
    let source = message.strip_prefix('[').and_then(|rest| rest.split_once("] ["));
    let source = source.and_then(|(_, rest)| rest.split_once("] ["));
    source.is_some_and(|(source, _)| source.contains(".rs:"))
}

/// Returns the region number if `text` ends in a tag such as `[region 2] `.
pub(super) fn tagged_region(text: &str) -> Option<&str> {
    let (rest, number) = text.strip_suffix("] ")?.rsplit_once(' ')?;
    rest.ends_with("[region").then_some(number)
}

/// Sets the line's group and speaker. Returns `None` if it names no speaker.
fn identify(found: &Match, out: &mut Output) -> Option<Server> {
    let Some(id) = found.field("raft_id") else {
        let field = found.field("tag");
        let tag = field.as_deref().unwrap_or(found.before).trim_end();
        let before_id = tag.trim_end_matches(|character: char| character.is_ascii_digit());
        out.group(&format!("region {}", tagged_region(before_id)?))?;
        return out.speaker(&tag[before_id.len()..]);
    };
    let group = GROUP_FIELDS.iter().find_map(|(name, kind)| Some((kind, found.field(name)?)));
    if let Some((kind, name)) = &group {
        out.group(&format!("{kind} {name}"))?;
    }
    // TiKV has many regions, and a truncated line may have lost all or part of its region ID.
    let message = &found.line.message;
    if is_unified(message) && (group.is_none() || !message.ends_with(']')) {
        out.guess();
    }
    out.speaker(&id)
}

/// Parses the message that a line describes. The speaker is optional, because a terminal may have
/// wrapped `raft_id` onto the next line.
fn exchange(found: &Match, id: &str, out: &mut Output) -> Option<Exchange> {
    let kind = ["msg type", "type", "msg"].iter().find_map(|name| found.field(name))?;
    let own_term = found.number_field("term")?;
    if identify(found, out).is_none() {
        out.guess();
    }
    Some(Exchange { kind: MessageType::parse(&kind), peer: peer(id, out)?, own_term })
}

/// Parses TiKV's warning of a slow apply. Early versions name a region's peer, and later ones the
/// store, which applies the entries of many regions at once.
fn slow_apply(found: &Match, out: &mut Output) -> Option<()> {
    if identify(found, out).is_none() {
        let (_, tag) = found.before.strip_suffix("] ")?.rsplit_once('[')?;
        let id = tag.strip_prefix("store ")?;
        out.group(tag)?;
        out.speaker(id)?;
    }
    note(Detail::SlowApply, out)
}

fn started(found: &Match, out: &mut Output) -> Option<()> {
    let last = Position {
        term: found.number_field("last term")?,
        index: found.number_field("last index")?,
    };
    identify(found, out)?;
    messages::started(found.number_field("term")?, found.number_field("commit")?, last, out);
    members(voters(found, "peers", out), out);
    Some(())
}

fn broadcast(found: &Match, out: &mut Output) -> Option<()> {
    identify(found, out)?;
    let last =
        Position { term: found.number_field("log_term")?, index: found.number_field("log_index")? };
    let kind = MessageType::parse(&found.field("type")?);
    let own_term = found.number_field("term")?;
    let peers = servers(found.field("to")?.trim_matches(['[', ']']), out)?;
    peers.iter().try_for_each(|peer| Exchange { kind, peer, own_term }.request_sent(last, out))
}

fn response(found: &Match, from: &str, is_granted: bool, out: &mut Output) -> Option<()> {
    let own = identify(found, out)?;
    exchange(found, from, out)?.response_received(own, is_granted, out)
}

/// Parses a voter's answer. The text says `vote` for a pre-vote too; only a field tells them apart.
fn answer(found: &Match, out: &mut Output) -> Option<()> {
    let exchange = exchange(found, found.text(5), out)?;
    let ballot = Ballot {
        own_end: found.log_position(0)?,
        candidate_end: found.log_position(6)?,
        has_voted: !["0", found.text(5)].contains(&found.text(2)),
    };
    match found.text(3) {
        "cast" => exchange.request_answered(ballot, true, out),
        "rejected" => exchange.request_answered(ballot, false, out),
        "ignored" => exchange.request_ignored(Refusal::HasLeader, out),
        _ => None,
    }
}

/// Returns the union of the sets in `incoming: Configuration { voters: {1, 2} }, outgoing: …`.
fn voters(found: &Match, name: &str, out: &mut Output) -> Option<Servers> {
    let json = found.line.json.as_ref().and_then(|fields| fields.get(name));
    let mut voters = Servers::default();
    for set in json.as_deref().unwrap_or(found.after).split("voters: {").skip(1) {
        voters.extend(servers(set.split_once('}')?.0, out)?.iter());
    }
    Some(voters)
}

/// Parses a list of IDs such as `1, 2, 3`.
fn servers(list: &str, out: &mut Output) -> Option<Servers> {
    list.split([',', ' ']).filter(|id| !id.is_empty()).map(|id| peer(id, out)).collect()
}

fn peer(id: &str, out: &mut Output) -> Option<Server> {
    id.parse::<u64>().ok()?;
    out.server(id)
}
