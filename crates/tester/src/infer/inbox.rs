//! Matches a node's replies with the requests that it received.

use super::rpc::{Append, Reply};
use crate::protocol::Node;
use crate::trace::LineId;
use std::collections::VecDeque;
use std::rc::Rc;

const MAX_PENDING: usize = 256;

/// A request that a node has received and not answered.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub from: Node,
    pub msg_id: Option<i64>,
    pub term: u32,
    /// `None` for a vote request.
    pub append: Option<Rc<Append>>,
    /// The receiver's term when it arrived.
    pub receiver_term: u32,
    pub line: LineId,
}

/// A node's unanswered requests, oldest first.
#[derive(Debug, Default)]
pub(super) struct Inbox(VecDeque<Pending>);

impl Inbox {
    pub fn push(&mut self, request: Pending) {
        if self.0.len() == MAX_PENDING {
            self.0.pop_front();
        }
        self.0.push_back(request);
    }

    /// The request that a reply answers.
    ///
    /// Without `in_reply_to`, and with replies in any order, a success proves only the shortest append that
    /// it can answer. For that to hold of later ones too, a refusal removes the longest.
    pub fn take(&mut self, from: Node, in_reply_to: Option<i64>, reply: Reply) -> Option<Pending> {
        let pending = &mut self.0;
        if in_reply_to.is_some() {
            let position =
                pending.iter().rposition(|it| it.from == from && it.msg_id == in_reply_to);
            return pending.remove(position?);
        }
        let fits = |it: &Pending| it.from == from && it.append.is_none() == reply.is_vote;
        pending.retain(|it| !fits(it) || it.term >= reply.term);
        let mut candidates =
            (0..pending.len()).filter(|it| fits(&pending[*it]) && pending[*it].term == reply.term);
        let length = |it: &usize| pending[*it].append.as_ref().map(|it| it.last_index());
        let shortest = pending[candidates.clone().min_by_key(length)?].clone();
        let answered = if reply.is_yes { candidates.next() } else { candidates.max_by_key(length) };
        pending.remove(answered?);
        Some(shortest)
    }
}
