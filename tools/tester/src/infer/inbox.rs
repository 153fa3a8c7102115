//! Matches a node's replies with the requests that it received.
//!
//! A reply seldom repeats what it answers, but only the request tells which entries a success
//! acknowledges. `in_reply_to` settles that. Without it, the match goes by sender and term, and
//! assumes the least that the reply can prove.

use super::rpc::{Append, Position, Reply};
use crate::protocol::Node;
use crate::trace::LineId;
use std::collections::VecDeque;
use std::rc::Rc;

const MAX_PENDING: usize = 256;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Request {
    Vote,
    Append(Rc<Append>),
    PreVote,
    /// A snapshot, or a chunk of one, that ends with this entry.
    Snapshot(Position),
    Unknown,
}

/// A request that a node has received and not answered.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub from: Node,
    pub msg_id: Option<i64>,
    pub term: u32,
    pub request: Request,
    /// The receiver's term when it arrived.
    pub receiver_term: u32,
    pub line: LineId,
}

/// The request that a reply answers.
pub(super) enum Match {
    /// A vote request or an append, if one was found.
    Basic(Option<Pending>),
    /// A request whose reply proves nothing: a pre-vote binds nobody, and a snapshot may be
    /// installed later or never.
    Extension,
    /// The reply may answer either kind, or a request that was not recognised.
    Ambiguous,
}

/// A node's unanswered requests, oldest first.
#[derive(Debug, Default)]
pub(super) struct Inbox(VecDeque<Pending>);

impl Inbox {
    pub(super) fn push(&mut self, request: Pending) {
        if self.0.len() == MAX_PENDING {
            self.0.pop_front();
        }
        self.0.push_back(request);
    }

    /// Removes the latest request that fits.
    pub(super) fn remove(&mut self, fits: impl Fn(&Pending) -> bool) -> Option<Pending> {
        self.0.remove(self.0.iter().rposition(fits)?)
    }

    pub(super) fn turn_votes_into_pre_votes(&mut self) {
        for pending in self.0.iter_mut().filter(|pending| pending.request == Request::Vote) {
            pending.request = Request::PreVote;
        }
    }

    pub(super) fn forget_pre_votes(&mut self) {
        self.0.retain(|pending| pending.request != Request::PreVote);
    }

    /// Finds and removes the request that a reply answers.
    pub(super) fn take(&mut self, from: Node, in_reply_to: Option<i64>, reply: Reply) -> Match {
        if in_reply_to.is_some() {
            let pending =
                self.remove(|pending| pending.from == from && pending.msg_id == in_reply_to);
            return match pending.as_ref().map(|pending| &pending.request) {
                Some(Request::PreVote | Request::Snapshot(_)) => Match::Extension,
                Some(Request::Unknown) => Match::Ambiguous,
                _ => Match::Basic(pending),
            };
        }
        // A vote may be written as `success`, too.
        let as_vote = Reply { is_vote: true, ..reply };
        let basic = self.take_by_term(from, reply).or_else(|| self.take_by_term(from, as_vote));

        // A rival is a pending pre-vote, snapshot or unknown request that the reply may answer
        // instead. Only a match index that fits the append rules a rival out.
        let last_index = basic.as_ref().and_then(Pending::last_index);
        let is_rival = |pending: &Pending| {
            pending.from == from
                && match pending.request {
                    Request::Vote | Request::Append(_) => false,
                    Request::Snapshot(_) => !reply.is_vote && pending.term >= reply.term,
                    Request::PreVote if last_index.is_some() => false,
                    // A pre-vote has its sender's term, or the next one.
                    Request::PreVote | Request::Unknown => {
                        pending.term >= reply.term.saturating_sub(1)
                    }
                }
        };
        let is_confirmed = last_index.is_some() && last_index == reply.matched;
        if is_confirmed || !self.0.iter().any(is_rival) {
            return Match::Basic(basic);
        }
        // The rival is removed only once no vote request or append is left to answer, so that every
        // reply that may be the rival's is ambiguous.
        if basic.is_none() {
            self.remove(is_rival);
        }
        Match::Ambiguous
    }

    /// Matches a reply that has no `in_reply_to` by its sender and term, and returns the shortest
    /// request that it can answer. Replies may come in any order, so a success proves no more than
    /// that. A success removes the oldest request. A refusal removes the longest, so that no later
    /// success is credited with it.
    fn take_by_term(&mut self, from: Node, reply: Reply) -> Option<Pending> {
        let pending = &mut self.0;
        let fits = |waiting: &Pending| match waiting.request {
            Request::Vote => waiting.from == from && reply.is_vote,
            Request::Append(_) => waiting.from == from && !reply.is_vote,
            _ => false,
        };
        pending.retain(|waiting| !fits(waiting) || waiting.term >= reply.term);
        let mut candidates = (0..pending.len())
            .filter(|position| fits(&pending[*position]) && pending[*position].term == reply.term);
        let length = |position: &usize| pending[*position].last_index();
        let shortest = pending[candidates.clone().min_by_key(length)?].clone();
        let answered = if reply.is_yes { candidates.next() } else { candidates.max_by_key(length) };
        pending.remove(answered?);
        Some(shortest)
    }
}

impl Pending {
    fn last_index(&self) -> Option<i64> {
        match &self.request {
            Request::Append(append) => Some(append.last_index()),
            _ => None,
        }
    }
}
