//! Event construction shared by the parsers for etcd's Raft and for raft-rs, which is a port of it
//! and logs at the same places. The other production parsers use a few of the functions too.
//!
//! A *rule* is a message template with a function that emits its events. That function returns
//! `Some(())` to accept the line, and so do those here that it calls last.

use crate::context::{Detail, Refusal, Servers};
use crate::event::{Content, EventKind, Message, Position, Server};
use crate::read::output::Output;

/// A Raft message type, under any of the names that the two libraries print.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageType {
    Vote,
    VoteResponse,
    PreVote,
    PreVoteResponse,
    /// Entries or a snapshot.
    Append,
    Heartbeat,
    Other,
}

impl MessageType {
    pub(super) fn parse(name: &str) -> Self {
        match name {
            "MsgVote" | "MsgRequestVote" | "vote" => Self::Vote,
            "MsgVoteResp" | "MsgRequestVoteResponse" => Self::VoteResponse,
            "MsgPreVote" | "MsgRequestPreVote" => Self::PreVote,
            "MsgPreVoteResp" | "MsgRequestPreVoteResponse" => Self::PreVoteResponse,
            "MsgApp" | "MsgAppend" | "MsgSnap" | "MsgSnapshot" => Self::Append,
            "MsgHeartbeat" => Self::Heartbeat,
            _ => Self::Other,
        }
    }
}

/// The Raft message that a line describes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Exchange {
    pub kind: MessageType,
    pub peer: Server,
    /// The term of the server that prints the line. A pre-vote or an ignored request carries a
    /// different one.
    pub own_term: u32,
}

/// The state on which a voter bases its answer.
#[derive(Clone, Copy, Debug)]
pub(super) struct Ballot {
    pub own_end: Position,
    pub candidate_end: Position,
    /// Whether the voter has voted for another server in its term.
    pub has_voted: bool,
}

impl Exchange {
    pub(super) fn request_sent(self, last: Position, out: &mut Output) -> Option<()> {
        match self.kind {
            MessageType::Vote => {
                out.sent(self.peer, Content::Vote { term: self.own_term, last: Some(last) });
            }
            MessageType::PreVote => {
                out.detail(Detail::LogEnd(last));
                self.note(Detail::PreVoteRequest { to: self.peer }, out);
            }
            _ => return None,
        }
        Some(())
    }

    /// Emits a received vote reply. A candidate logs its own vote the same way, which is not a
    /// message.
    pub(super) fn response_received(
        self,
        own: Server,
        is_granted: bool,
        out: &mut Output,
    ) -> Option<()> {
        let Self { peer, own_term: term, .. } = self;
        match self.kind {
            MessageType::Append | MessageType::Heartbeat | MessageType::Other => return None,
            _ if peer == own => out.detail(Detail::Term(term)),
            MessageType::PreVote | MessageType::PreVoteResponse => {
                self.note(Detail::PreVoteAnswerReceived { from: peer, is_granted }, out);
            }
            _ if is_granted => out.received(peer, Content::Grant { term }),
            _ => out.received(peer, Content::Deny { term }),
        }
        Some(())
    }

    /// Emits a vote or pre-vote request's answer. The line gives no reason for a refusal, so that
    /// is derived from the ballot.
    pub(super) fn request_answered(
        self,
        ballot: Ballot,
        is_granted: bool,
        out: &mut Output,
    ) -> Option<()> {
        let Self { peer, own_term: term, .. } = self;
        let reason = match self.kind {
            _ if ballot.candidate_end < ballot.own_end => Refusal::OutdatedLog,
            // A pre-vote for a later term is granted regardless of the vote in the current one.
            MessageType::PreVote => Refusal::StaleTerm,
            _ if ballot.has_voted => Refusal::AlreadyVoted,
            _ => Refusal::HasLeader,
        };
        match self.kind {
            MessageType::Vote => {
                out.received(peer, Content::Vote { term, last: Some(ballot.candidate_end) });
                let (content, detail) = if is_granted {
                    (Content::Grant { term }, Detail::LogEnd(ballot.own_end))
                } else {
                    (Content::Deny { term }, Detail::Refused { candidate: Some(peer), reason })
                };
                out.event_with(EventKind::Sent(Message { peer, id: 0, content }), detail);
            }
            MessageType::PreVote => {
                let refusal = (!is_granted).then_some(reason);
                self.note(Detail::PreVoteAnswer { to: Some(peer), refusal }, out);
            }
            _ => return None,
        }
        Some(())
    }

    pub(super) fn request_ignored(self, reason: Refusal, out: &mut Output) -> Option<()> {
        let candidate = Some(self.peer);
        let detail = match self.kind {
            MessageType::Vote => Detail::Refused { candidate, reason },
            MessageType::PreVote => Detail::PreVoteAnswer { to: candidate, refusal: Some(reason) },
            _ => return None,
        };
        self.note(detail, out)
    }

    /// Emits that the peer's message had the higher `term`. Entries or a heartbeat show that the
    /// peer leads it.
    pub(super) fn higher_term(self, term: u32, out: &mut Output) -> Option<()> {
        self.note(Detail::HigherTerm { from: Some(self.peer), term }, out);
        if matches!(self.kind, MessageType::Append | MessageType::Heartbeat) {
            out.detail(Detail::LeaderIs { leader: self.peer, term });
        }
        Some(())
    }

    /// Emits a message that was ignored because of its lower `term`.
    pub(super) fn lower_term(self, term: u32, out: &mut Output) -> Option<()> {
        if matches!(self.kind, MessageType::Append | MessageType::Heartbeat) {
            let is_heartbeat = self.kind == MessageType::Heartbeat;
            let content = Content::Append { term, index: 0, is_heartbeat };
            let message = Message { peer: self.peer, id: 0, content };
            out.event_with(EventKind::Received(message), Detail::Term(self.own_term));
        } else if self.request_ignored(Refusal::StaleTerm, out).is_none() {
            out.detail(Detail::Term(self.own_term));
        }
        Some(())
    }

    fn note(self, detail: Detail, out: &mut Output) -> Option<()> {
        note_in_term(self.own_term, detail, out)
    }
}

/// Emits a detail, and accepts the line.
pub(super) fn note(detail: Detail, out: &mut Output) -> Option<()> {
    out.detail(detail);
    Some(())
}

/// Emits a detail that has no term field, preceded by the server's own term.
pub(super) fn note_in_term(term: u32, detail: Detail, out: &mut Output) -> Option<()> {
    if term > 0 {
        out.detail(Detail::Term(term));
    }
    note(detail, out)
}

/// Emits a follower's receipt of `MsgTimeoutNow`. Only the leader of its term sends that, to hand
/// over, so the line names the leader even in a log that begins here.
pub(super) fn asked_to_campaign(
    own: Server,
    leader: Server,
    term: u32,
    out: &mut Output,
) -> Option<()> {
    note_in_term(term, Detail::LeaderIs { leader, term }, out)?;
    note(Detail::Transfer { to: Some(own) }, out)
}

/// Emits a role change. Returns `None` if `role` is unknown.
pub(super) fn became(role: &str, term: u32, out: &mut Output) -> Option<()> {
    match role {
        // Only a server with an empty disk is in term 0.
        "follower" if term == 0 => {
            out.event(EventKind::Start { term, last: Some(Position::default()) })
        }
        "follower" => out.event(EventKind::Follow { term }),
        "pre-candidate" => out.detail(Detail::PreCandidate { term }),
        "candidate" => out.event(EventKind::Timeout { term }),
        "leader" => out.event(EventKind::Lead { term }),
        _ => return None,
    }
    Some(())
}

/// Emits a start with the state that the server loaded from disk.
pub(super) fn started(term: u32, commit: u64, last: Position, out: &mut Output) {
    out.event(EventKind::Start { term, last: Some(last) });
    if commit > 0 {
        out.event_with(EventKind::Commit { index: commit, value: None }, Detail::Term(term));
    }
}

/// Emits the voters, unless there are none: a server that has yet to replay its log knows no
/// voters.
pub(super) fn members(voters: Option<Servers>, out: &mut Output) {
    if let Some(voters) = voters.filter(|voters| !voters.is_empty()) {
        out.detail(Detail::Members(voters));
    }
}

/// Emits the panic of a server that lacks entries which the leader knows it to have had.
pub(super) fn lost_log(out: &mut Output) -> Option<()> {
    out.detail(Detail::DataLoss);
    out.event_with(EventKind::Crash, Detail::Panic);
    Some(())
}

/// Emits the panic of a server whose committed entry a leader tried to overwrite.
pub(super) fn committed_conflict(index: u64, out: &mut Output) {
    out.detail(Detail::CommittedConflict { index });
    out.event_with(EventKind::Crash, Detail::Panic);
}
