//! Parses the logs of Kafka's KRaft, from 2.8 to 4.x.
//!
//! An epoch is a Raft term. Offsets count from 0 and an end offset is exclusive, so it equals the
//! Raft index of the last entry. The log has the state transitions, but not the requests that were
//! sent.
//!
//! The *high watermark* is the commit index. An *unattached* server knows no leader, and a
//! *prospective* one asks for pre-votes. Each rule pairs a message template (see
//! `production::template`) with a function that emits its events.

mod state;
#[cfg(test)]
mod tests;

use super::messages::{members, note_in_term};
use super::template::{Match, Rule, field, rule};
use crate::context::{Detail, Format, Refusal};
use crate::event::{Content, EventKind, Message, Position, Server};
use crate::read::line::Line;
use crate::read::output::Output;
use regex::Regex;
use state::{Kind, State};
use std::sync::LazyLock;

pub(super) const RULES: &[Rule] = &[
    rule("Completed transition to {*}", completed),
    rule("Attempting durable transition to {*}", attempted),
    rule("Vote request VoteRequestData({*}) with epoch {} is {}", vote_request),
    rule("Insufficient remaining votes to {*}(rejected by [{*}])", rejected),
    // The next transition repeats the answers, with their epoch.
    rule("Insufficient remaining votes to ", |found, out| {
        speaker(found, out).map(|_| out.event(EventKind::Note))
    }),
    rule("Election timed out before receiving sufficient vote responses", timed_out),
    rule("Election has timed out", timed_out),
    // The key holds the ID of the data directory, which changes when that is formatted.
    rule(" sent a voter key ({*} doesn't match the local key ({*}", |found, out| {
        let local_id = found.text(1).split(',').next()?;
        let own = local_id.trim_matches(|character: char| !character.is_ascii_digit());
        let is_own = field(found.text(0), "id") == Some(own);
        note(found, if is_own { Detail::DataLoss } else { Detail::Alive }, out)
    }),
    rule("The latest computed high watermark {*} voters has lost committed data", |found, out| {
        note(found, Detail::VoterFellBack, out)
    }),
    rule("Registered kafka:type=kafka.Log4jController MBean", launch),
    rule("Registered `kafka:type=kafka.Log4jController` MBean", launch),
    rule("Beginning graceful shutdown", |found, out| note(found, Detail::ShutdownBegan, out)),
    rule("High watermark set to {*} for the first time for epoch {}", |found, out| {
        speaker(found, out)?;
        committed(field(found.text(0), "offset")?.parse().ok(), found.number(1)?, out);
        Some(())
    }),
    rule(" due to fetch timeout", |found, out| {
        note(found, Detail::LostLeader { leader: None }, out)
    }),
    rule("Did not receive fetch request from the majority of the voters", |found, out| {
        note(found, Detail::QuorumLost, out)
    }),
    rule("Connection to node {*} ({*}) could not be established", |found, out| {
        // Bootstrap servers are numbered below zero, so only their hosts name them.
        let host = found.text(1).split(['/', ':']).find(|part| !part.is_empty())?;
        let is_bootstrap = found.text(0).starts_with('-');
        let peer = if is_bootstrap { out.server(host) } else { peer(found.text(0), out) }?;
        note(found, Detail::Unreachable { peer }, out)
    }),
    rule("Error connecting to node {*} (id: {} ", |found, out| {
        unreachable(found, found.text(1), out)
    }),
    rule("Unexpected error INCONSISTENT_CLUSTER_ID", |found, out| {
        note(found, Detail::ClusterMismatch, out)
    }),
    rule("Graceful shutdown completed", shutdown),
    rule("Graceful shutdown timed out", shutdown),
];

/// Matches what marks a line as Kafka's in any layout: a component's context, a thread or a class.
static SIGN: LazyLock<Regex> = LazyLock::new(|| {
    let signs = [
        r"\[(?:RaftManager|QuorumController|KafkaRaftServer|MetadataLoader) ",
        r"\[(?:Broker|Controller|Shared|Kafka)Server id=",
        r"\[(?:(?:Node|Broker)ToControllerChannel|ControllerRegistration|BrokerLifecycle)Manager ",
        r"\[SocketServer listenerType=",
        r"\[kafka-[0-9]+-[a-z]",
        r"org\.apache\.kafka\.",
        r"kafka\.(?:server\.|raft\.|tools\.|Kafka)",
    ];
    Regex::new(&signs.join("|")).expect("the regex is valid")
});

/// Recognizes other lines by their context or their logger.
pub(super) fn recognize(line: &Line) -> Option<Format> {
    let logger = line.text.rsplit_once(" (").map_or(line.text, |(_, logger)| logger);
    let is_kafka =
        ["org.apache.kafka.", "kafka.", "state.change."].map(|package| logger.starts_with(package));
    (is_kafka.contains(&true) || SIGN.is_match(line.text)).then_some(Format::Kraft)
}

/// Sets the speaker from `[RaftManager id=2]` or `[RaftManager nodeId=2]`.
fn speaker(found: &Match, out: &mut Output) -> Option<Server> {
    let context = found.before.split_once("[RaftManager ")?.1.split_once(']')?.0;
    peer(context.rsplit('=').next()?, out)?;
    out.speaker(context.rsplit('=').next()?)
}

fn peer(id: &str, out: &mut Output) -> Option<Server> {
    id.parse::<u32>().ok()?;
    out.server(id)
}

/// Parses `Completed transition to NEW from OLD`, which shows both states.
fn completed(found: &Match, out: &mut Output) -> Option<()> {
    let own = speaker(found, out)?;
    let (new, rest) = State::parse(found.text(0))?;
    let (term, origin) = (new.epoch, rest.strip_prefix(" from "));
    let old = origin.and_then(State::parse).map(|(old, _)| old);
    if let Some(old) = &old {
        left(old, &new, own, out);
    }
    // A server has just started if its old state is `null`. Early versions print no old state, but
    // only a new server is unattached in epoch 0.
    let is_start = origin
        .map_or(term == 0 && new.kind == Kind::Unattached, |origin| origin.starts_with("null"));
    if is_start {
        out.event(EventKind::Start { term, last: (term == 0).then(Position::default) });
    }
    let voters = new.voters().map(|id| peer(id, out)).collect();
    members(voters, out);
    match new.kind {
        Kind::Leader => {
            let end = new.number("epochStartOffset").map(|index| Position { term: 0, index });
            out.event_with(EventKind::Lead { term }, end.map(Detail::LogEnd));
        }
        Kind::Candidate => out.event(EventKind::Timeout { term }),
        Kind::Prospective => out.detail(Detail::PreCandidate { term }),
        _ if is_start => {}
        Kind::Follower | Kind::Unattached | Kind::Resigned => out.event(EventKind::Follow { term }),
    }
    leader_is(&new, out);

    // A vote appears only as a field of the new state.
    let had_voted = old.is_some_and(|old| (old.epoch, old.vote()) == (term, new.vote()));
    if new.kind == Kind::Unattached && !is_start && !had_voted {
        let candidate =
            new.vote().and_then(|id| peer(id, out)).filter(|candidate| *candidate != own);
        candidate.into_iter().for_each(|candidate| out.sent(candidate, Content::Grant { term }));
    }
    Some(())
}

/// Emits the events that the old state reveals: vote replies, the commit index and the leader.
fn left(old: &State, new: &State, own: Server, out: &mut Output) {
    let term = old.epoch;
    let is_retry = matches!(new.kind, Kind::Candidate | Kind::Prospective);
    let refusals = old.answers().filter(|(_, answer)| *answer == Some(false)).count();
    let is_refused = 2 * refusals >= old.answers().count();
    for (id, is_granted) in old.answers() {
        let Some(from) = peer(id, out).filter(|voter| *voter != own) else { continue };
        match (old.kind, is_granted) {
            // Only a timeout, or refusals by a majority, lead from one candidacy to the next.
            // Without those refusals, a voter with no answer therefore stayed silent until the
            // timeout.
            (Kind::Candidate, None) if is_retry && !is_refused => {
                out.detail(Detail::Unanswered { peer: from })
            }
            (_, None) => {}
            (Kind::Candidate, Some(true)) => out.received(from, Content::Grant { term }),
            (Kind::Candidate, Some(false)) => out.received(from, Content::Deny { term }),
            (_, Some(is_granted)) => out.detail(Detail::PreVoteAnswerReceived { from, is_granted }),
        }
    }
    if matches!(old.kind, Kind::Leader | Kind::Follower) {
        committed(old.high_watermark(), term, out);
    }
    if old.kind == Kind::Leader {
        note_in_term(term, Detail::LostLeader { leader: Some(own) }, out);
    }
    if old.kind == Kind::Follower && new.kind != Kind::Follower {
        let leader = old.leader().and_then(|id| peer(id, out));
        out.detail(Detail::LostLeader { leader });
    }
}

/// Parses an attempted transition. It yields no vote, because the state is not on disk yet; a
/// second line follows when it is.
fn attempted(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let (new, rest) = State::parse(found.text(0))?;
    match new.kind {
        _ if rest.starts_with(" from null") => out.event(EventKind::Note),
        Kind::Candidate => {
            let voters = new.voters().map(|id| peer(id, out)).collect();
            members(voters, out);
            out.event(EventKind::Timeout { term: new.epoch });
        }
        Kind::Follower => leader_is(&new, out),
        _ => out.event(EventKind::Note),
    }
    Some(())
}

fn leader_is(state: &State, out: &mut Output) {
    if let Some(leader) = state.leader().and_then(|id| peer(id, out)) {
        out.detail(Detail::LeaderIs { leader, term: state.epoch });
    }
}

fn committed(high_watermark: Option<u64>, term: u32, out: &mut Output) {
    if let Some(index @ 1..) = high_watermark {
        out.event_with(EventKind::Commit { index, value: None }, Detail::Term(term));
    }
}

/// Parses the answer to a vote request. Only the debug level gives the reason for a rejection.
fn vote_request(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let (request, term) = (found.text(0), found.number(1)?);
    let peer = peer(field(request, "candidateId").or_else(|| field(request, "replicaId"))?, out)?;
    let refusal = match found.text(2) {
        "granted" => None,
        "rejected" => Some(Refusal::Unstated),
        _ => return None,
    };
    if field(request, "preVote") == Some("true") {
        return note_in_term(term, Detail::PreVoteAnswer { to: Some(peer), refusal }, out);
    }
    let last = field(request, "lastOffsetEpoch").zip(field(request, "lastOffset"));
    let last = last.and_then(|(term, index)| {
        Some(Position { term: term.parse().ok()?, index: index.parse().ok()? })
    });
    out.received(peer, Content::Vote { term, last });
    match refusal {
        None => out.sent(peer, Content::Grant { term }),
        Some(reason) => out.event_with(
            EventKind::Sent(Message { peer, id: 0, content: Content::Deny { term } }),
            Detail::Refused { candidate: Some(peer), reason },
        ),
    }
    Some(())
}

/// Parses a lost round: `… to become leader` after votes, or `… to become candidate` after
/// pre-votes.
fn rejected(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let is_pre_vote = found.text(0).to_ascii_lowercase().contains("candidate");
    for id in found.text(1).split(", ") {
        let from = peer(id, out)?;
        if is_pre_vote {
            out.detail(Detail::PreVoteAnswerReceived { from, is_granted: false });
        } else {
            out.received(from, Content::Deny { term: 0 });
        }
    }
    Some(())
}

/// Parses a round that timed out. From 4.0 on, the line lists the voters of a pre-vote.
fn timed_out(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out)?;
    let election = State::of_election(Kind::Prospective, found.after);
    for (id, _) in election.answers().filter(|(_, answer)| answer.is_none()) {
        let peer = peer(id, out)?;
        out.detail(Detail::Unanswered { peer });
    }
    if !out.has_events() {
        out.event(EventKind::Note);
    }
    Some(())
}

fn launch(_: &Match, out: &mut Output) -> Option<()> {
    out.detail(Detail::Launch);
    Some(())
}

fn unreachable(found: &Match, id: &str, out: &mut Output) -> Option<()> {
    let peer = peer(id, out)?;
    note(found, Detail::Unreachable { peer }, out)
}

fn shutdown(found: &Match, out: &mut Output) -> Option<()> {
    speaker(found, out).map(|_| out.event_with(EventKind::Crash, Detail::Shutdown))
}

fn note(found: &Match, detail: Detail, out: &mut Output) -> Option<()> {
    speaker(found, out).map(|_| out.detail(detail))
}
