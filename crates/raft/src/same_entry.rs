//! The switch `commit_by_same_entry`: a leader commits only at an entry that a quorum has *named*,
//! that is, acknowledged by its own index. It is on only if servers sign their acknowledgements.
//!
//! In Raft, acknowledging entry 6 also vouches for entry 5. A signature of entry 6 does so only for
//! someone who has that entry, and a later leader may overwrite it. The commit of entry 5 could
//! then no longer be proved.
//!
//! Followers name different entries if they get different batches, or if a reply is lost. Usually
//! the slower one soon names the later entry too. In case it cannot, the leader asks the others
//! with each heartbeat to name the entry that Raft would commit.

use super::message::{AppendEntries, AppendEntriesReply, AppendOutcome, Message, Round};
use super::{Entry, Leader, Position, Raft, State};
use crate::base::{Index, ServerId, reached_by_quorum};

impl<E: Entry> Raft<E> {
    /// Returns the highest index up to `replicated` that a quorum has named, or else the commit
    /// index. Without the switch, returns `replicated`.
    pub(super) fn provable_up_to(&self, replicated: Index, leader: &Leader<E>) -> Index {
        if !self.switches.commit_by_same_entry {
            return replicated;
        }
        let is_provable = |index: &Index| {
            let has_named = |server| match leader.progress.get(&server) {
                Some(progress) => progress.named.contains(index),
                None => server == self.config.id,
            };
            reached_by_quorum(self.memberships.at(*index).1, has_named)
        };
        let uncommitted = (self.commit.0 + 1..=replicated.0).map(Index);
        uncommitted.rev().find(is_provable).unwrap_or(self.commit)
    }

    /// Sends an empty append after the entry that Raft would commit, to each follower that holds
    /// that entry and has not named it.
    pub(super) fn ask_to_name_entry(&mut self) {
        let State::Leader(leader) = &self.state else { return };
        let index = self.replicated(leader);
        let term = self.term();
        if index <= self.commit || self.log.term_at(index) != Some(term) {
            return;
        }
        for (peer, progress) in &leader.progress {
            if progress.match_index() > index && !progress.named.contains(&index) {
                let question = AppendEntries {
                    term,
                    prev_log: Position { term, index },
                    entries: Vec::new(),
                    leader_commit: self.commit,
                    round: leader.round,
                };
                self.messages.push((*peer, Message::AppendEntries(question)));
            }
        }
    }

    /// Names the entry before an empty append, if the usual reply names a later one and the leader
    /// may need it.
    pub(super) fn name_entry(&mut self, leader: ServerId, entry: Position, round: Round) {
        let State::Follower(follower) = &self.state else { return };
        if entry.term == self.term() && self.commit < entry.index && entry.index < follower.matched
        {
            let outcome = AppendOutcome::Accepted { match_index: entry.index };
            let reply = AppendEntriesReply { term: entry.term, outcome, round };
            self.messages.push((leader, Message::AppendEntriesReply(reply)));
        }
    }
}
