//! A server that lost entries which it had acknowledged, but not its term and vote.
//!
//! Raft assumes that no server forgets an entry. One that did could help to elect a leader without
//! a committed entry. If it knows where its log ended, it can still be refilled safely: it
//! **abstains**. It grants no vote or pre-vote and never campaigns, until its log ends there again
//! or later, by term and then by index. Meanwhile it follows leaders as usual.
//!
//! # Why that is safe
//!
//! Let E be the end of the lost log. E covers everything that the server acknowledged, committed or
//! not. That matters: an acknowledgement may still be in flight, or a leader may have committed the
//! entry without saying so yet. The commit index would not be enough.
//!
//! Compare the server with a twin that lost nothing and receives the same messages.
//!
//! - **While it abstains, it promises nothing that the twin would not.** It has the twin's term, so
//!   it refuses the same old leaders. It acknowledges only entries that it holds. To an election it
//!   is a server that is down, and Raft is safe with any number of those. A leader may still count
//!   an acknowledgement from before the loss, as it would for a server that is down.
//! - **When it stops abstaining, it holds what the twin holds.** Its log is now a prefix of a
//!   leader's. If that prefix contains E, it contains all entries before E (Log Matching). If not,
//!   it ends in a later term than E, so the twin would have replaced its own end with the same
//!   entries. Either way, the election restriction protects what it protected before.
//! - **It stops abstaining as soon as a leader reaches it.** The leader of E's term has E, and every
//!   later leader appends an entry of a later term.
//!
//! If the servers that do not abstain are no quorum, nobody is elected. The cluster then stays
//! unavailable rather than guess what was committed.
//!
//! # Where servers sign
//!
//! A server is convicted for two votes in one term, two blocks of one term, or a vote for a log that
//! ends below a block that it answered for in an earlier term. It has kept its vote and never leads
//! a term twice, which excludes the first two. Its log's end never went back, so E is at least every
//! block that it answered for. It votes only once its log ends at E or later, and only for logs that
//! end no earlier than its own, which excludes the third.

use super::log::Position;
use super::{Entry, Raft, Role};

impl<E: Entry> Raft<E> {
    /// Makes a server that has just started abstain until its log ends at `end` or later. The caller
    /// must keep `end` on the disk until then, and call this again after each restart.
    ///
    /// # Panics
    /// If the server is no follower.
    pub fn abstain_until(&mut self, end: Position) {
        assert!(self.role() == Role::Follower, "a server abstains from its start");
        self.lost_end = Some(end);
        self.end_abstention_if_refilled();
    }

    /// True while it neither votes nor campaigns, because it lost entries.
    pub fn is_abstaining(&self) -> bool {
        self.lost_end.is_some()
    }

    /// Where its log must end before it votes again, while it abstains.
    pub fn lost_end(&self) -> Option<Position> {
        self.lost_end
    }

    /// The new entries need not be durable yet, because no vote overtakes an earlier write.
    pub(super) fn end_abstention_if_refilled(&mut self) {
        let last = self.log.last();
        self.lost_end.take_if(|end| last >= *end);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::random::stream;
    use crate::base::{Index, Membership, ServerId, Term, Time};
    use crate::log::tests::TermOnly;
    use crate::{AppendEntries, Config, HardState, Message, RequestVote, Round, TimeoutNow};

    fn id(number: u8) -> ServerId {
        ServerId::new(number).unwrap()
    }

    fn at(term: u64, index: u64) -> Position {
        Position { term: Term(term), index: Index(index) }
    }

    /// S2 in term 2. Its log ended with entry 3 of term 2, and only entry 1 of term 1 is left.
    fn damaged() -> Raft<TermOnly> {
        let config = Config::new(id(2), Membership::of(ServerId::first(3)));
        let hard_state = HardState { term: Term(2), ..HardState::default() };
        let log = vec![TermOnly(Term(1))];
        let mut raft = Raft::new(config, hard_state, None, log, stream(1, "S2"), Time::ZERO);
        raft.abstain_until(at(2, 3));
        raft
    }

    fn append(raft: &mut Raft<TermOnly>, term: u64, terms: &[u64]) {
        let entries = terms.iter().map(|term| TermOnly(Term(*term))).collect();
        let (term, leader_commit, round) = (Term(term), Index::ZERO, Round(1));
        let append = AppendEntries { term, prev_log: at(1, 1), entries, leader_commit, round };
        raft.step(id(1), Message::AppendEntries(append), Time::ZERO);
    }

    fn grants(raft: &Raft<TermOnly>, pre_vote: bool) -> bool {
        let mut raft = raft.clone();
        let request = RequestVote { term: Term(9), last_log: at(8, 8), pre_vote, transfer: true };
        raft.step(id(3), Message::RequestVote(request), Time::ZERO);
        matches!(raft.messages.last(), Some((_, Message::RequestVoteReply(it))) if it.granted)
    }

    #[test]
    fn a_server_that_lost_entries_neither_votes_nor_campaigns() {
        let mut raft = damaged();
        assert!(!grants(&raft, true) && !grants(&raft, false));
        assert_eq!(raft.next_wake(), None);
        raft.campaign(Time::ZERO);
        raft.step(id(1), Message::TimeoutNow(TimeoutNow { term: Term(2) }), Time::ZERO);
        assert_eq!((raft.role(), raft.term()), (Role::Follower, Term(2)));
    }

    #[test]
    fn it_abstains_until_its_log_ends_where_it_did_or_in_a_later_term() {
        for (term, entries, abstains) in
            [(2, &[2][..], true), (2, &[2, 2], false), (3, &[1, 1, 1], true), (3, &[3], false)]
        {
            let mut raft = damaged();
            append(&mut raft, term, entries);
            assert_eq!(raft.is_abstaining(), abstains, "{entries:?}");
            assert_eq!(grants(&raft, false), !abstains, "{entries:?}");
        }
    }
}
