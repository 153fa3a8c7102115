//! A record of a run, kept from its events without any of the page's queries.
//!
//! The tests compare the page with it.

use raftbank_bank::bank::{RequestId, Verdict};
use raftbank_bank::base::{Hash, Index, Map, ServerId, Set, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_sim::trace::{EventId, EventKind, StopReason, Trace};

#[derive(Default)]
pub(crate) struct Record {
    seen: EventId,
    /// The reply that each client has received, or `None` while it waits.
    pub replies: Map<RequestId, Option<Verdict>>,
    /// The requests in blocks that some server has applied, and those blocks.
    pub committed: Set<RequestId>,
    pub applied: Set<Hash>,
    /// The indexes at which each request was applied. Only a missing rule gives one several.
    pub commits: Set<(RequestId, Index)>,
    pub applied_indexes: Set<u64>,
    /// The index of the last block in each server's ledger.
    pub last_applied: Map<ServerId, Index>,
    /// The highest commit index of any server. It may not have applied that block yet.
    pub commit_index: Index,
    /// The blocks that each request was mined into.
    pub mined: Set<(RequestId, Index)>,
    /// The servers that have ever appended a block with each request.
    pub holders: Map<RequestId, Set<ServerId>>,
    /// The servers that are running, with the term that they lead, if any.
    pub running: Map<ServerId, Option<Term>>,
    pub crashed: Set<ServerId>,
    /// Every election that was won, oldest first.
    pub elections: Vec<Election>,
    /// Every block that has been in a log.
    pub logged: Set<(Term, Index, Hash)>,
    /// The times at which servers could not read their disks.
    pub refusals: Vec<(ServerId, Time)>,
}

/// A server's time as the leader of one term.
pub(crate) struct Election {
    pub leader: ServerId,
    pub term: Term,
    pub from: Time,
    pub until: Option<Time>,
}

impl Record {
    /// Records the events since the last call.
    pub(crate) fn catch_up(&mut self, trace: &Trace) {
        for event in trace.after(std::mem::replace(&mut self.seen, trace.last_id())) {
            match &event.kind {
                EventKind::Client(_, client::Event::Submitted { request, .. }) => {
                    self.replies.insert(request.id, None);
                }
                EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => {
                    self.replies.insert(*id, Some(*verdict));
                }
                EventKind::Server(server, fact) => self.note(*server, fact, event.at),
                EventKind::Crashed { server, .. } => {
                    self.running.remove(server);
                    self.crashed.insert(*server);
                }
                EventKind::Stopped(server, why) => {
                    if matches!(why, StopReason::Unreadable(_)) {
                        self.refusals.push((*server, event.at));
                    }
                    self.running.remove(server);
                    self.crashed.remove(server);
                }
                _ => {}
            }
            // A leadership ends with the first event after which its server does not lead that
            // term.
            for election in self.elections.iter_mut().filter(|election| election.until.is_none()) {
                if self.running.get(&election.leader) != Some(&Some(election.term)) {
                    election.until = Some(event.at);
                }
            }
        }
    }

    fn note_copy(&mut self, server: ServerId, block: &Block) {
        self.logged.insert((block.term(), block.height(), block.hash()));
        for payment in &block.body().transactions {
            self.holders.entry(payment.id).or_default().insert(server);
        }
    }

    fn note(&mut self, server: ServerId, fact: &Fact, at: Time) {
        if let Fact::Recovered { snapshot, blocks, .. } = fact {
            self.last_applied
                .insert(server, snapshot.as_ref().map_or(Index::ZERO, |base| base.height()));
            blocks.iter().for_each(|block| self.note_copy(server, block));
        }
        match fact {
            Fact::Recovered { .. } | Fact::BecameFollower(..) | Fact::BecameCandidate(_) => {
                self.running.insert(server, None);
                self.crashed.remove(&server);
            }
            Fact::BecameLeader(term) => {
                self.running.insert(server, Some(*term));
                self.elections.push(Election {
                    leader: server,
                    term: *term,
                    from: at,
                    until: None,
                });
            }
            Fact::Committed(index) => self.commit_index = self.commit_index.max(*index),
            Fact::Mined { block, .. } => {
                self.mined.extend(
                    block.body().transactions.iter().map(|payment| (payment.id, block.height())),
                );
            }
            Fact::Appended(block) => self.note_copy(server, block),
            Fact::SnapshotInstalled { checkpoint, .. } => {
                self.last_applied.insert(server, checkpoint.height());
            }
            Fact::Applied { block, .. } => {
                self.last_applied.insert(server, block.height());
                self.committed.extend(block.body().transactions.iter().map(|payment| payment.id));
                self.commits.extend(
                    block.body().transactions.iter().map(|payment| (payment.id, block.height())),
                );
                self.applied.insert(block.hash());
                self.applied_indexes.insert(block.height().0);
            }
            _ => {}
        }
    }
}
