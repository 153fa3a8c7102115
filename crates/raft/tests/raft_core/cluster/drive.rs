//! The test cluster's `Ready` loop: persist, send, apply, then answer reads.

use super::{Cluster, DiskSpeed, Envelope};
use crate::disk::{Proposal, in_order, state_of};
use crate::show;
use raftbank_raft::base::{Index, ServerId, Time};
use raftbank_raft::{Message, Raft, ReadId, Snapshot};

impl Cluster {
    /// Gives an input to a server, if it is up, and processes the output.
    pub(super) fn input<T>(
        &mut self,
        id: ServerId,
        act: impl FnOnce(&mut Raft<Proposal>, Time) -> T,
    ) -> Option<T> {
        let now = self.now;
        let server = self.servers.get_mut(&id).expect("a server of the cluster");
        let raft = server.raft.as_mut()?;
        let before = show::Observed::of(raft);
        let result = act(raft, now);
        before.changes(raft, &mut self.trace);
        self.after_input(id);
        Some(result)
    }

    /// Processes a server's `Ready`s as far as its disk speed allows.
    pub(super) fn after_input(&mut self, id: ServerId) {
        self.check();
        while self.server(id).disk_speed != DiskSpeed::Busy {
            let taken = self.take_ready(id);
            let server = self.server(id);
            let waits_for_nothing =
                server.pending.front().is_some_and(|(writes, _)| !writes.must_sync);
            let fast = server.disk_speed == DiskSpeed::Fast && !server.pending.is_empty();
            if fast || waits_for_nothing {
                self.persist_one(id);
            } else if !taken {
                break;
            }
        }
        self.check();
    }

    /// Takes a `Ready`, and returns whether there was one.
    fn take_ready(&mut self, id: ServerId) -> bool {
        let server = self.servers.get_mut(&id).expect("a server of the cluster");
        let Some(ready) = server.raft.as_mut().and_then(Raft::take_ready) else { return false };
        let (writes, held) = ready.into_parts();
        if let Some(snapshot) = &writes.snapshot {
            self.checker.snapshot(snapshot);
        }
        if writes.must_sync {
            let mut given = server.pending.iter().rev().filter_map(|(writes, _)| writes.hard_state);
            let before = given.next().unwrap_or(server.disk.hard_state);
            let verb = if server.disk_speed == DiskSpeed::Slow { "will write" } else { "writes" };
            self.trace.push(format!("{id} {verb} {}", show::writes(&writes, before)));
        }
        self.server(id).pending.push_back((writes, held));
        true
    }

    /// Persists the oldest pending `Ready` and processes its outbox.
    pub(super) fn persist_one(&mut self, id: ServerId) {
        let now = self.now;
        let server = self.server(id);
        let Some((writes, held)) = server.pending.pop_front() else { return };
        let before = server.disk.hard_state;
        if server.disk_speed == DiskSpeed::Slow && writes.must_sync {
            self.trace.push(format!("{id} has written {}", show::writes(&writes, before)));
        }
        let server = self.servers.get_mut(&id).expect("a server of the cluster");
        self.checker.hard_state(before, writes.hard_state.unwrap_or(before));
        let mut stored = server.disk.stored();
        stored.apply(writes.clone());
        in_order(writes).for_each(|write| server.disk.apply(write));
        assert_eq!(stored, server.disk.stored(), "Stored and Disk apply writes alike");
        let raft = server.raft.as_mut().expect("a crash drops what is pending");
        let before = show::Observed::of(raft);
        let outbox = raft.persisted(held, now);
        before.changes(raft, &mut self.trace);
        self.send(id, outbox.messages);
        self.apply(id, outbox.snapshot, outbox.committed);
        self.answer(id, outbox.reads, outbox.aborted_reads);
        self.check();
    }

    /// Puts messages on the network, unless the sender or the receiver is isolated.
    fn send(&mut self, id: ServerId, messages: Vec<(ServerId, Message<Proposal>)>) {
        for (to, message) in messages {
            self.checker.sent(&self.servers[&id].disk, to, &message);
            self.sent += 1;
            let cut = self.isolated.contains(&id) || self.isolated.contains(&to);
            let envelope = Envelope { number: self.sent, from: id, to, message };
            let fate = if cut { ", lost" } else { "" };
            self.trace.push(format!("{}{fate}", show::envelope(&envelope)));
            if !cut {
                self.network.push(envelope);
            }
        }
    }

    /// Restores the snapshot, if there is one, and applies the committed entries.
    fn apply(
        &mut self,
        id: ServerId,
        snapshot: Option<Snapshot>,
        committed: Vec<(Index, Proposal)>,
    ) {
        if let Some(snapshot) = snapshot {
            self.trace.push(format!("{id} restores a snapshot up to {}", snapshot.last.index));
            self.checker.state_restored(id, snapshot.last.index);
            self.server(id).state = state_of(&snapshot);
        }
        for (index, entry) in committed {
            self.trace.push(format!("{id} applies {}", show::entry(index, &entry)));
            self.server(id).state.push(entry.name.clone());
            self.checker.applied(id, index, entry);
        }
    }

    fn answer(&mut self, id: ServerId, reads: Vec<(ReadId, Index)>, aborted: Vec<ReadId>) {
        for (read, index) in reads {
            self.trace.push(format!("{id} answers read {} as of {index}", read.0));
            let applied = self.raft(id).map(Raft::applied);
            assert!(applied >= Some(index), "a read index that is not applied yet");
            self.checker.read_answered(read, index);
        }
        for read in aborted {
            self.trace.push(format!("{id} aborts read {}", read.0));
            self.checker.read_aborted(read);
        }
    }

    pub(super) fn check(&mut self) {
        self.checker.check(&self.servers);
        if self.has_monotonic_logs() {
            self.checker.check_monotonic_log_ends(&self.servers);
        }
    }
}
