//! Liveness checks: heals all faults, and tells whether the cluster has recovered.

use super::{Cluster, DiskSpeed, Server};
use raftbank_raft::base::{ServerId, Span};
use raftbank_raft::{Raft, ReadId, Role};

impl Cluster {
    /// Heals all faults and runs until `done`, with a message delay of 1 ms. Returns false if that
    /// takes more than a simulated minute.
    pub(crate) fn heal_until(&mut self, done: impl Fn(&Self) -> bool) -> bool {
        const TIMEOUT_MS: u64 = 60_000;
        self.isolated.clear();
        let ids: Vec<_> = self.servers.keys().copied().collect();
        for id in ids {
            self.start(id);
            self.set_disk_speed(id, DiskSpeed::Fast);
        }
        for _ in 0..TIMEOUT_MS {
            if done(self) {
                return true;
            }
            self.exchange();
            self.elapse(Span::ms(1));
            self.leader().into_iter().for_each(|leader| self.propose_required_entries(leader));
        }
        false
    }

    /// Proposes what a leader's caller must: the first entry of its term, and the last step of a
    /// membership change.
    fn propose_required_entries(&mut self, leader: ServerId) {
        let raft = self.raft(leader).expect("the server is the leader");
        if raft.last_term() < raft.term() && raft.transferee().is_none() {
            self.propose(leader, &["opening".to_owned()]).expect("the server is the leader");
        }
        self.complete_change(leader);
    }

    /// Describes each server's state, for a failure message.
    pub(crate) fn describe(&self) -> String {
        let describe = |(id, server): (&ServerId, &Server)| match &server.raft {
            None => format!("{id} is down"),
            Some(raft) => format!(
                "{id} is {:?} in term {}, of {} since {}, log {} durable {} commit {} applied {}",
                raft.role(),
                raft.term(),
                raft.membership(),
                raft.membership_index(),
                raft.last_index(),
                raft.durable(),
                raft.commit(),
                raft.applied(),
            ),
        };
        self.servers.iter().map(describe).collect::<Vec<_>>().join("; ")
    }

    /// Returns the leader with the highest term, if there is one.
    pub(crate) fn leader(&self) -> Option<ServerId> {
        let up = self.servers.values().filter_map(|server| server.raft.as_ref());
        let leaders = up.filter(|raft| raft.role() == Role::Leader);
        leaders.max_by_key(|raft| raft.term()).map(Raft::id)
    }

    /// Whether all members are up and follow one leader, and no membership change is pending.
    pub(crate) fn follows_one_leader(&self) -> bool {
        let Some(leader) = self.leader().and_then(|leader| self.raft(leader)) else { return false };
        let members = leader.membership();
        let follows = |id| {
            let follower = self.servers.get(&id).and_then(|server| server.raft.as_ref());
            follower.is_some_and(|raft| raft.leader() == Some(leader.id()))
        };
        let is_settled = !members.is_joint() && leader.membership_index() <= leader.commit();
        is_settled && members.is_voter(leader.id()) && members.all().all(follows)
    }

    /// Whether all members have applied exactly the leader's log.
    pub(crate) fn agrees(&self) -> bool {
        let Some(leader) = self.leader().and_then(|leader| self.raft(leader)) else { return false };
        let state = &self.servers[&leader.id()].state;
        let agrees = |id| {
            let server = &self.servers[&id];
            let is_at_end = server.raft.as_ref().is_some_and(|raft| {
                raft.applied() == leader.last_index() && raft.last_index() == leader.last_index()
            });
            is_at_end && server.state == *state && server.disk.last_index() == leader.last_index()
        };
        leader.membership().all().all(agrees)
    }

    /// Whether a read was answered or aborted.
    pub(crate) fn is_answered(&self, read: ReadId) -> bool {
        !self.checker.awaits(read)
    }
}
