//! Parses the logs of HashiCorp's Raft library, as used by Consul, Vault, Nomad and rqlite.
//!
//! Up to 1.1.1 the values are part of the sentence; later versions have a constant message with
//! fields, as text or JSON. Only role changes name the server that prints them. Servers are named
//! by their addresses, and a line that gives both an ID and an address links the two.
//!
//! Each rule pairs a message template (see `production::template`) with a function that emits its
//! events. A term of 0 is unknown.

mod peers;
mod products;
#[cfg(test)]
mod tests;

pub(super) use products::RULES as PRODUCTS;

use super::messages::{note, note_in_term};
use super::template::{Match, Rule, leading_digits, require, rule};
use crate::context::{Detail, Format, Refusal};
use crate::event::{Content, EventKind, Message, Position, Server};
use crate::read::line::Line;
use crate::read::output::{Cue, Output};
use peers::{change, peer, peer_in_fields, voters};
use std::borrow::Cow;

pub(super) const RULES: &[Rule] = &[
    rule("entering {} state", role),
    rule("initial configuration (index={}): {*}", |found, out| started(found.text(1), out)),
    rule("initial configuration", |found, out| {
        found.field("index")?;
        started(&found.field("servers")?, out)
    }),
    rule("updating configuration with {} ({*}, {*}) to {*}", |found, out| {
        change(found.text(0), found.text(1), found.text(2), out);
        members(found.text(3), out)
    }),
    rule("updating configuration", |found, out| {
        let [command, id, address] = ["command", "server-id", "server-addr"]
            .map(|name| found.field(name).unwrap_or_default());
        let changed = change(&command, &id, &address, out);
        found.field("servers").and_then(|servers| members(&servers, out)).or(changed)
    }),
    rule("Node {*} updated peer set ({}): [{*}]", |found, out| {
        out.speaker(found.text(0))?;
        let voters = found.text(2).split(' ').map(|address| out.server(address));
        note(Detail::Members(voters.collect::<Option<_>>()?), out)
    }),
    rule("heartbeat timeout from {*} reached, starting election", |found, out| {
        let leader = peer(found.text(0), out);
        note(Detail::LostLeader { leader }, out)
    }),
    rule("heartbeat timeout reached, starting election", |found, out| {
        let names = ["last-leader-addr", "last-leader"];
        require(is_hclog(found) || names.iter().any(|name| found.field(name).is_some()))?;
        let leader = peer_in_fields(found, &names, "last-leader-id", out);
        note(Detail::LostLeader { leader }, out)
    }),
    rule("election timeout reached, restarting election", |found, out| {
        require(is_hclog(found)).map(|()| out.event(EventKind::Note))
    }),
    rule("election won. Tally: {}", |found, out| won(0, found.number(0)?, out)),
    rule("election won", |found, out| won(term(found), found.number_field("tally")?, out)),
    rule("votes needed: {}", |found, out| {
        require(is_hclog(found))?;
        note(Detail::Quorum(found.number(0)?), out)
    }),
    rule("votes: needed={}", |found, out| note(Detail::Quorum(found.number(0)?), out)),
    rule("calculated votes needed", |found, out| quorum(found, "needed", out)),
    rule("pre-vote successful, starting election", |found, out| {
        pre_vote_result(found, out).map(|()| out.event(EventKind::Timeout { term: term(found) }))
    }),
    rule("pre-vote campaign failed", pre_vote_result),
    rule("asking for vote", |found, out| {
        let peer = peer_in_fields(found, &["address"], "from", out)?;
        out.sent(peer, Content::Vote { term: found.number_field("term")?, last: None });
        Some(())
    }),
    rule("asking for pre-vote", |found, out| {
        let to = peer_in_fields(found, &["address"], "from", out)?;
        note(Detail::PreVoteRequest { to }, out)
    }),
    rule("vote granted from {*} in term {}. Tally: {}", |found, out| {
        granted(found.text(0), found.number(1)?, found.number(2)?, out)
    }),
    rule("vote granted from {*}. Tally: {}", |found, out| {
        granted(found.text(0), 0, found.number(1)?, out)
    }),
    rule("vote granted", vote_granted),
    rule("rejecting vote request from {*} since {*}", rejected_in_text),
    rule("rejecting vote from {*} since {*}", rejected_in_text),
    rule("rejecting vote request since ", |found, out| rejected(found, false, out)),
    rule("rejecting pre-vote request since ", |found, out| rejected(found, true, out)),
    rule("duplicate requestVote for same term", |found, out| {
        let in_text = found.after.strip_prefix(": ").and_then(|digits| digits.parse().ok());
        let refused = Detail::Refused { candidate: None, reason: Refusal::AlreadyVoted };
        note_in_term(in_text.unwrap_or_else(|| term(found)), refused, out)
    }),
    rule("failed to contact quorum of nodes, stepping down", |_, out| {
        note(Detail::QuorumLost, out)
    }),
    rule("failed to contact {*} in ", |found, out| {
        require(is_hclog(found))?;
        unreachable(out.server_by_id(found.text(0)), out)
    }),
    rule("failed to contact", |found, out| {
        unreachable(out.server_by_id(&found.field("server-id")?), out)
    }),
    rule("failed to make requestVote RPC", rpc_failed),
    rule("failed to heartbeat", rpc_failed),
    rule("failed to appendEntries", rpc_failed),
    rule("failed to pipeline appendEntries", rpc_failed),
    rule("failed to start pipeline replication", rpc_failed),
    rule("pipelining replication", |found, out| {
        let peer = match found.after.strip_prefix(" to peer ") {
            Some(text) => peer(text, out),
            None => peer(&found.field("peer")?, out),
        };
        note(Detail::Reachable { peer: peer? }, out)
    }),
    rule("has newer term, stopping replication", |found, out| {
        let from = match found.before.rsplit_once("peer ") {
            Some((_, text)) if !text.is_empty() => peer(text, out),
            _ => found.field("peer").and_then(|text| peer(&text, out)),
        };
        note(Detail::HigherTerm { from, term: 0 }, out)
    }),
    rule("newer term discovered, fallback to follower", higher_term),
    rule("found newer term, falling back to follower", higher_term),
    rule("lost leadership because received a requestVote with a newer term", higher_term),
    rule("new leader elected, stepping down", |found, out| {
        require(is_hclog(found))?;
        higher_term(found, out)
    }),
    rule("starting leadership transfer", |found, out| {
        require(is_hclog(found))?;
        let to = peer_in_fields(found, &["address"], "id", out);
        note(Detail::Transfer { to }, out)
    }),
    rule("no known peers, aborting election", not_a_voter),
    rule("no known peers. Aborting election", not_a_voter),
    rule("not part of stable configuration, aborting election", not_a_voter),
    rule("not part of a stable configuration or a non-voter", not_a_voter),
    rule("removed ourself, ", |_, out| note(Detail::Removed, out)),
    rule("failed to get previous log", |found, out| {
        // An empty log, or one with only the configuration that Vault writes when it joins.
        let index = found.number_field("last-index").filter(|index| *index <= 1)?;
        note(Detail::LogEnd(Position { term: 0, index }), out)
    }),
    // These yield no event, but would otherwise be misread as a student's free text.
    rule(", starting replication", ignore),
    rule("aborting pipeline replication", ignore),
    rule("rejected, sending older logs", ignore),
    rule("failed to get previous log", ignore),
    rule("previous log term mis-match", ignore),
    rule("clearing log suffix", ignore),
    rule("skipping application of old log", ignore),
    rule("voting for self: term=", ignore),
    rule("pre-vote received: from=", ignore),
    rule("pre-vote denied: from=", ignore),
    rule("received a requestPreVote with a newer term", ignore),
    rule("duplicate requestVote from", ignore),
];

/// The logger names of Consul, Nomad and Vault. `raft` is omitted because any program may use it.
const LOGGERS: [&str; 9] =
    ["agent", "consul", "nomad", "serf", "memberlist", "storage", "core", "raft-net", "snapshot"];

/// The beginnings of the lines, printed without a logger, with which a server refuses to start.
const FAILED_STARTS: [&str; 3] =
    ["==> Error starting agent", "Error initializing storage of type ", "Error initializing core"];

/// Recognizes other lines by their logger, as in `[INFO]  agent.server: `, or a journal's unit.
pub(super) fn recognize(line: &Line) -> Option<Format> {
    if FAILED_STARTS.iter().any(|start| line.text.starts_with(start)) {
        return Some(Format::HashiCorp);
    }
    let is_known = LOGGERS.contains(&logger(line)?.split('.').next()?);
    let has_unit =
        || [" consul[", " nomad[", " vault["].iter().any(|unit| line.whole.contains(unit));
    (is_known || has_unit()).then_some(Format::HashiCorp)
}

/// Returns the name of the hclog logger that printed the line.
pub(super) fn logger<'a>(line: &'a Line) -> Option<Cow<'a, str>> {
    let in_text = || after_level(&line.message)?.split(' ').next()?.strip_suffix(':');
    line.json_field("@module").or_else(|| in_text().map(Cow::from))
}

fn after_level(text: &str) -> Option<&str> {
    let (level, rest) = text.strip_prefix('[')?.split_once(']')?;
    matches!(level, "TRACE" | "DEBUG" | "INFO" | "WARN" | "ERR" | "ERROR")
        .then(|| rest.trim_start())
}

/// Whether the match begins where a message of the library's logger, hclog, would.
fn is_hclog(found: &Match) -> bool {
    let is_json = found.before.is_empty() && found.field("@message").is_some();
    is_json || found.before.ends_with("raft: ") || after_level(found.before) == Some("")
}

/// Parses a role change: `Node at A [Leader] entering Leader state`, or `entering leader state:
/// leader="Node at A [Leader]"`.
fn role(found: &Match, out: &mut Output) -> Option<()> {
    let field = ["follower", "node", "leader"].iter().find_map(|name| found.field(name));
    let texts = [found.before, field.as_deref().unwrap_or_default(), found.after];
    match texts.iter().find_map(|text| text.split_once("Node at ")?.1.split_once(" [")) {
        // The address may have been redacted.
        Some((address, _)) => _ = out.speaker(address),
        // Some versions encode the server as `{}` in JSON.
        None => require(field.is_some() && (is_hclog(found) || found.line.json.is_some()))?,
    }
    match found.text(0) {
        "follower" | "Follower" => {
            out.event(EventKind::Follow { term: 0 });
            let leader = match found.after.strip_prefix(" (Leader: ") {
                Some(text) => peer(text.split(')').next()?, out),
                None => peer_in_fields(found, &["leader-address", "leader"], "leader-id", out),
            };
            leader_is(leader, out);
        }
        "candidate" | "Candidate" => {
            let digits = found.after.strip_prefix(" in term ").map_or("", leading_digits);
            out.event(EventKind::Timeout { term: digits.parse().unwrap_or_else(|_| term(found)) });
        }
        "leader" | "Leader" => out.event(EventKind::Lead { term: 0 }),
        _ => return None,
    }
    Some(())
}

/// Emits a start. Every log or snapshot holds a configuration, so a server without one has an empty
/// disk.
fn started(servers: &str, out: &mut Output) -> Option<()> {
    let is_empty = servers.trim_start_matches('[').starts_with(']');
    out.event(EventKind::Start { term: 0, last: is_empty.then(Position::default) });
    members(servers, out);
    Some(())
}

fn members(servers: &str, out: &mut Output) -> Option<()> {
    note(Detail::Members(voters(servers, out)?), out)
}

/// Emits a win. The tally is the quorum, because a candidate stops counting at a majority.
fn won(term: u32, tally: u8, out: &mut Output) -> Option<()> {
    out.detail(Detail::Quorum(tally));
    out.event(EventKind::Lead { term });
    Some(())
}

fn quorum(found: &Match, name: &str, out: &mut Output) -> Option<()> {
    note(Detail::Quorum(found.number_field(name)?), out)
}

/// Emits the quorum, and tells the later `assemble` stage that this cluster uses pre-vote.
fn pre_vote_result(found: &Match, out: &mut Output) -> Option<()> {
    out.cue(Cue::PreVote);
    quorum(found, "votesNeeded", out)
}

/// Parses a granted vote or pre-vote. `pre-vote denied` yields no event, because it is also printed
/// for a failed request.
fn vote_granted(found: &Match, out: &mut Output) -> Option<()> {
    let (id, tally) = (found.field("from")?, found.number_field("tally")?);
    // The same rule matches `pre-vote granted`, whose first vote is skipped as in `granted`.
    if !found.before.ends_with("pre-") {
        return granted(&id, term(found), tally, out);
    }
    if tally > 1 {
        let from = out.server_by_id(&id)?;
        out.detail(Detail::PreVoteAnswerReceived { from, is_granted: true });
    }
    Some(())
}

/// Emits a received vote, except for the first. That is nearly always the candidate's own, under an
/// ID that would be mistaken for another server's.
fn granted(id: &str, term: u32, tally: u8, out: &mut Output) -> Option<()> {
    if tally > 1 {
        let peer = out.server_by_id(id)?;
        out.received(peer, Content::Grant { term });
    }
    Some(())
}

fn rejected_in_text(found: &Match, out: &mut Output) -> Option<()> {
    let (reason, candidate) = (refusal(found.text(1))?, peer(found.text(0), out));
    refuse(candidate, reason, out);
    let leader =
        found.text(1).strip_prefix("we have a leader: ").and_then(|leader| peer(leader, out));
    leader_is(leader, out);
    Some(())
}

fn rejected(found: &Match, is_pre_vote: bool, out: &mut Output) -> Option<()> {
    let reason = refusal(found.after)?;
    let name = ["from", "candidate"].iter().find_map(|name| found.field(name));
    let candidate = name.and_then(|name| peer(&name, out));
    if is_pre_vote {
        out.detail(Detail::PreVoteAnswer { to: candidate, refusal: Some(reason) });
    } else {
        refuse(candidate, reason, out);
    }
    leader_is(peer_in_fields(found, &["leader"], "leader-id", out), out);
    Some(())
}

fn refusal(text: &str) -> Option<Refusal> {
    let reasons = [
        ("we have a leader", Refusal::HasLeader),
        ("our last term is greater", Refusal::OutdatedLog),
        ("our last index is greater", Refusal::OutdatedLog),
        ("node is not in configuration", Refusal::NotAMember),
        ("node is not a voter", Refusal::NotAMember),
    ];
    reasons.into_iter().find(|(start, _)| text.starts_with(start)).map(|(_, reason)| reason)
}

fn refuse(candidate: Option<Server>, reason: Refusal, out: &mut Output) {
    let deny = |peer| EventKind::Sent(Message { peer, id: 0, content: Content::Deny { term: 0 } });
    out.event_with(candidate.map_or(EventKind::Note, deny), Detail::Refused { candidate, reason });
}

/// Parses a failed RPC: `… to A: error`, `… to {Voter ID A}: error`, or the same in a field.
fn rpc_failed(found: &Match, out: &mut Output) -> Option<()> {
    let peer = match ["peer", "target"].iter().find_map(|name| found.field(name)) {
        Some(text) => peer(&text, out),
        None if is_hclog(found) => peer(found.after.strip_prefix(" to ")?.split(": ").next()?, out),
        None => return None,
    };
    // The line is the library's even if its address was redacted.
    unreachable(peer, out).or(Some(()))
}

fn unreachable(peer: Option<Server>, out: &mut Output) -> Option<()> {
    note(Detail::Unreachable { peer: peer? }, out)
}

fn higher_term(found: &Match, out: &mut Output) -> Option<()> {
    note(Detail::HigherTerm { from: None, term: term(found) }, out)
}

/// Accepts a line of the library's logger without emitting an event.
fn ignore(found: &Match, _: &mut Output) -> Option<()> {
    require(is_hclog(found) || after_level(found.before)?.starts_with("raft: "))
}

fn not_a_voter(_: &Match, out: &mut Output) -> Option<()> {
    note(Detail::NotAVoter, out)
}

fn leader_is(leader: Option<Server>, out: &mut Output) {
    if let Some(leader) = leader {
        out.detail(Detail::LeaderIs { leader, term: 0 });
    }
}

fn term(found: &Match) -> u32 {
    found.number_field("term").unwrap_or(0)
}
