//! Describes in words how a line was interpreted, so that users can verify the evidence.

use crate::context::{Detail, Refusal};
use crate::event::{Content, EventKind, Position, Server};
use crate::log::Log;

impl Log {
    /// Describes the event at this position: `S1 votes for S0 in term 3`.
    pub fn reading(&self, position: usize) -> String {
        let (event, context) = (&self.events[position], &self.contexts[position]);
        let run = self.run_of(position);
        let name = |server: Server| self.name_in(run, server);
        let action = match (event.kind, context.detail) {
            (_, Some(Detail::LostLeader { leader })) if leader == Some(event.server) => {
                "no longer leads".to_owned()
            }
            (EventKind::Note | EventKind::Crash, Some(detail))
            | (_, Some(detail @ Detail::Transfer { .. })) => of_detail(detail, &name),
            (kind, Some(Detail::Refused { reason, .. })) => of_event(kind, &name) + reason.clause(),
            (kind, _) => of_event(kind, &name),
        };
        let certainty = if context.is_guess { " (a guess)" } else { "" };
        format!("{} {action}{certainty}", name(event.server))
    }

    /// Returns the position of a line's main event, if it has one. This searches all events.
    pub fn event_of_line(&self, line: u32) -> Option<usize> {
        let first = self.events.iter().position(|event| event.line == line)?;
        let count = self.events[first..].iter().take_while(|event| event.line == line).count();

        // A line may give several events. Its main one is the action, not the state that comes with
        // it.
        let weight = |position: &usize| {
            let detail = self.contexts[*position].detail;
            match self.events[*position].kind {
                // The conflict says more than the crash that the same line reports.
                _ if matches!(detail, Some(Detail::CommittedConflict { .. })) => 3,
                EventKind::Note => 0,
                EventKind::Received(_) | EventKind::Follow { .. } | EventKind::Commit { .. } => 1,
                _ => 2,
            }
        };
        (first..first + count).max_by_key(weight)
    }
}

impl Refusal {
    /// Returns the reason as a clause, such as `, because it has already voted`. Empty if it is not
    /// stated.
    pub(crate) fn clause(self) -> &'static str {
        match self {
            Self::AlreadyVoted => ", because it has already voted",
            Self::OutdatedLog => ", because the candidate's log is behind",
            Self::StaleTerm => ", because the candidate's term is old",
            Self::HasLeader => ", because it still has a leader",
            Self::NotAMember => ", because the candidate is not a voter",
            Self::Unstated => "",
        }
    }
}

fn in_term(term: u32) -> String {
    if term == 0 { String::new() } else { format!(" in term {term}") }
}

fn of_event<'a>(kind: EventKind, name: &impl Fn(Server) -> &'a str) -> String {
    let action = match kind {
        EventKind::Sent(message) => {
            let peer = name(message.peer);
            match message.content {
                Content::Vote { .. } => format!("asks {peer} for its vote"),
                Content::Grant { .. } => format!("votes for {peer}"),
                Content::Deny { .. } => format!("refuses {peer} its vote"),
                content => format!("sends {peer} {}", of_content(content)),
            }
        }
        EventKind::Received(message) => {
            format!("receives {} from {}", of_content(message.content), name(message.peer))
        }
        EventKind::Start { term: 0, last: Some(Position { index: 0, .. }) } => {
            "starts with no state".to_owned()
        }
        EventKind::Start { .. } => "starts".to_owned(),
        EventKind::Crash => "stops".to_owned(),
        EventKind::Follow { .. } => "becomes follower".to_owned(),
        EventKind::Timeout { .. } => "becomes candidate".to_owned(),
        EventKind::Lead { .. } => "becomes leader".to_owned(),
        EventKind::Store { index, term, .. } => {
            return format!("stores entry {index} of term {term}");
        }
        EventKind::Truncate { from } => format!("removes its entries from {from} on"),
        EventKind::Snapshot { index, .. } => format!("installs a snapshot up to entry {index}"),
        EventKind::Commit { index, .. } => format!("has commit index {index}"),
        EventKind::Apply { index, .. } => format!("applies entry {index}"),
        EventKind::Note => "prints a line that is not checked".to_owned(),
    };
    action + &in_term(kind.term())
}

fn of_content(content: Content) -> &'static str {
    match content {
        Content::Vote { .. } => "a vote request",
        Content::Grant { .. } => "a vote",
        Content::Deny { .. } => "a refusal",
        Content::Append { is_heartbeat: true, .. } => "a heartbeat",
        Content::Append { .. } => "entries",
        Content::Ack { .. } => "an acknowledgement",
        Content::Reject { .. } => "a rejection",
        Content::Other => "a message",
    }
}

fn of_detail<'a>(detail: Detail, name: &impl Fn(Server) -> &'a str) -> String {
    let or = |server: Option<Server>, unknown: &'a str| server.map_or(unknown, name);
    match detail {
        Detail::Term(term) => format!("is in term {term}"),
        Detail::LogEnd(last) => format!("has a log that ends at entry {}", last.index),
        Detail::PreCandidate { term } => format!("asks for pre-votes{}", in_term(term)),
        Detail::PreVoteRequest { to } => format!("asks {} for a pre-vote", name(to)),
        Detail::PreVoteAnswer { to, refusal: None } => {
            format!("gives {} a pre-vote", or(to, "a server"))
        }
        Detail::PreVoteAnswer { to, refusal: Some(reason) } => {
            format!("refuses {} a pre-vote{}", or(to, "a server"), reason.clause())
        }
        Detail::PreVoteAnswerReceived { from, is_granted } => {
            let answer = if is_granted { "given" } else { "refused" };
            format!("is {answer} a pre-vote by {}", name(from))
        }
        Detail::Refused { candidate, reason } => {
            format!("refuses {} its vote{}", or(candidate, "a candidate"), reason.clause())
        }
        Detail::LeaderIs { leader, term } => {
            format!("learns that {} leads{}", name(leader), in_term(term))
        }
        Detail::LostLeader { leader } => format!("no longer follows {}", or(leader, "a leader")),
        Detail::QuorumLost => "steps down, because no majority answers".to_owned(),
        Detail::HigherTerm { from, .. } => {
            format!("sees a higher term from {}", or(from, "a peer"))
        }
        Detail::Transfer { to } => format!("transfers leadership to {}", or(to, "a peer")),
        Detail::Unreachable { peer } => format!("cannot reach {}", name(peer)),
        Detail::Reachable { peer } => format!("reaches {}", name(peer)),
        Detail::Members(members) => format!("has a configuration of {} voters", members.len()),
        Detail::Quorum(votes) => format!("needs {votes} votes"),
        Detail::Cluster(_) => "starts, and names its cluster".to_owned(),
        Detail::ClusterMismatch => "contacts a server of another cluster".to_owned(),
        Detail::NotAVoter => "is not a voter".to_owned(),
        Detail::DataLoss => "finds that entries are missing".to_owned(),
        Detail::Slow => "reports late heartbeats".to_owned(),
        Detail::Shutdown => "shuts down".to_owned(),
        Detail::Panic => "stops on an error".to_owned(),
        Detail::Boot => "starts".to_owned(),
        Detail::LinkCut { to } => format!("can no longer send to {}", name(to)),
        Detail::LinkDegraded { to } => format!("has a bad link to {}", name(to)),
        Detail::LinkMended { to } => format!("has a healthy link to {}", name(to)),
        Detail::Lost { .. } => "sent a message that was lost".to_owned(),
        Detail::Request { client } => format!("gets a request from c{client}"),
        Detail::Answer { client } => format!("answers c{client}"),
        Detail::Straggler => "prints a line left over from an earlier test".to_owned(),
        Detail::VoterFellBack => "suspects that a voter has lost committed entries".to_owned(),
        Detail::CorruptionAlarm => "reports that a member's data is corrupt".to_owned(),
        Detail::Launch => "starts a new process".to_owned(),
        Detail::Alive => "is running".to_owned(),
        Detail::ShutdownBegan => "begins to shut down".to_owned(),
        Detail::Sealed => "is sealed".to_owned(),
        Detail::StepDown => "steps down on request".to_owned(),
        Detail::DiskFull => "reports a full disk".to_owned(),
        Detail::QuotaExceeded => "reports that the database exceeds its quota".to_owned(),
        Detail::QuotaCleared => "clears the quota alarm".to_owned(),
        Detail::StorageFailure => "reports a storage failure".to_owned(),
        Detail::SlowDisk => "reports a slow disk".to_owned(),
        Detail::SlowApply => "reports a slow apply".to_owned(),
        Detail::SlowRead => "reports a slow read".to_owned(),
        Detail::ClockDrift { peer } => format!("reports clock drift against {}", name(peer)),
        Detail::MemberAdded { member } => format!("adds {} to the cluster", name(member)),
        Detail::MemberRemoved { member } => format!("removes {} from the cluster", name(member)),
        Detail::Removed => "learns that it was removed from the cluster".to_owned(),
        Detail::Unanswered { peer } => format!("times out with no answer from {}", name(peer)),
        Detail::ElectionTimeout { ms } => format!("has an election timeout of {ms} ms"),
        Detail::CampaignBlocked => {
            "cannot start an election during a configuration change".to_owned()
        }
        Detail::SnapshotFailed { peer: Some(peer) } => {
            format!("fails to send {} a snapshot", name(peer))
        }
        Detail::SnapshotFailed { peer: None } => "fails to install a snapshot".to_owned(),
        Detail::CommittedConflict { index } => {
            format!("receives an entry that conflicts with its committed entry {index}")
        }
    }
}
