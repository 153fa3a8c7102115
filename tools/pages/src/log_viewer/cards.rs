//! The text beside each server in the log viewer's diagram: its state, full name and log file.

use super::{cite, harness};
use raftbank_bank::base::ServerId;
use raftbank_logs::{Detail, Log, Moment, Position, ServerFacts};
use raftbank_raft::Role;
use raftbank_text::list_or_nobody;
use raftbank_ui::text::prose::number;
use raftbank_view::{ServerView, Status};

/// The lines of text beside one server.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Card {
    pub caption: String,
    /// Whether the server is a candidate or knows no leader, which highlights the caption.
    pub is_open: bool,
    /// A second line, such as `27 rounds, no reply found`.
    pub remark: Option<String>,
    /// The server's full name, if its label abbreviates it.
    pub name: Option<String>,
    /// The server's file, if several are open.
    pub file: Option<String>,
    pub log_end: Option<Position>,
}

impl Card {
    /// Builds the card of one server. `name` is its full name, since `moment` has only the short
    /// labels.
    pub(crate) fn of(log: &Log, moment: &Moment, position: usize, name: &str) -> Self {
        let (server, facts) = (&moment.view.servers[position], &moment.facts[position]);
        let event = if log.files().len() > 1 { facts.latest.or(facts.last) } else { None };
        let file = event.and_then(|event| log.locate(log.events[event].line));
        let labels = |ids: &[ServerId]| list_or_nobody(ids.iter().map(|id| label(moment, *id)));
        let is_candidate = server.role == Some(Role::Candidate);
        let remark = if is_candidate && facts.unanswered_rounds > 1 {
            Some(format!("{} rounds, no reply found", facts.unanswered_rounds))
        } else if !facts.unreachable.is_empty() {
            Some(format!("cannot reach {}", labels(&facts.unreachable)))
        } else {
            leader_by_followers(moment, server).or_else(|| client_remark(log, facts))
        };
        Self {
            caption: caption(log, moment, server, facts),
            is_open: is_candidate || server.leader == Some(None),
            remark,
            name: (name != server.name).then(|| name.to_owned()),
            file: file.map(|(file, _)| file.name.clone()),
            log_end: facts.log_end,
        }
    }

    /// Joins the card's text into one line for screen readers.
    pub(crate) fn summary(&self, label: &str) -> String {
        let more = [&self.remark, &self.name, &self.file].into_iter().flatten();
        more.fold(format!("{label}: {}", self.caption), |text, part| text + ", " + part)
    }
}

fn label(moment: &Moment, id: ServerId) -> &str {
    moment.view.server(id).map_or("", |server| &server.name)
}

/// Words a server's state. That it is down, silent or stopped takes precedence over its last role.
fn caption(log: &Log, moment: &Moment, server: &ServerView, facts: &ServerFacts) -> String {
    if server.status == Some(Status::Down) && facts.stopped.is_none() {
        return "Down".to_owned();
    }
    if let Some(event) = facts.silent_since {
        return format!("Unknown since {}", cite::time(log, event));
    }
    if let Some(event) = facts.stopped {
        let how = match log.contexts()[event].detail {
            Some(Detail::Shutdown) => "Shut down",
            Some(Detail::Panic) => "Failed",
            _ => "Stopped",
        };
        return format!("{how} at {}", cite::time(log, event));
    }
    // `None` means that the logs do not tell. A leader of `Some(None)` means that the server is
    // known to have none.
    match (server.role, server.leader, server.vote) {
        (None, ..) if facts.last.is_none() => "No own lines found".to_owned(),
        (None, ..) if facts.latest.is_none() => "No event found yet".to_owned(),
        (None, ..) => "Role unknown".to_owned(),
        (Some(Role::Leader), ..) => {
            server.term.map_or("Leads".to_owned(), |term| format!("Leads term {term}"))
        }
        (Some(Role::Candidate), ..) => campaign(server.votes.len(), facts),
        (_, Some(Some(leader)), _) => format!("Follows {}", label(moment, leader)),
        (.., Some(vote)) if vote != server.id => format!("Voted for {}", label(moment, vote)),
        (_, Some(None), _) => "Has no leader".to_owned(),
        _ => "Follower".to_owned(),
    }
}

/// Words a candidate's progress. `votes` includes its own, and the logs may not show the quorum.
fn campaign(votes: usize, facts: &ServerFacts) -> String {
    let vote = if facts.is_pre_candidate { "pre-vote" } else { "vote" };
    match (votes, facts.quorum) {
        (..=1, None) => format!("Asks for {vote}s"),
        (..=1, Some(needed @ 2..)) => format!("Asks for {vote}s, needs {}", number(needed)),
        (_, Some(needed)) => format!("Has {votes} of {needed} {vote}s"),
        (_, None) => format!("Has {} {vote}s", number(votes)),
    }
}

/// Quotes the server's latest request from a client, or its latest reply, unless it has stopped.
fn client_remark(log: &Log, facts: &ServerFacts) -> Option<String> {
    if facts.stopped.is_some() {
        return None;
    }
    let event = facts.client_event?;
    let text = harness::client_text(log, event);
    match log.contexts()[event].detail? {
        Detail::Request { client } => Some(format!("c{client} asks: {text}")),
        Detail::Answer { client } => Some(format!("told c{client}: {text}")),
        _ => None,
    }
}

/// Names a follower that treats this server as leader, if the server's own state is unknown.
fn leader_by_followers(moment: &Moment, server: &ServerView) -> Option<String> {
    let mut followers = moment.view.up().filter(|peer| peer.leader == Some(Some(server.id)));
    let follower = followers.next()?;
    server.status.is_none().then(|| format!("{} treats it as the leader", follower.name))
}
