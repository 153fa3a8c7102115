//! A test cluster of Raft servers, whose network, disks and clock advance only when the test says
//! so.

mod drive;
mod heal;

use crate::checker::Checker;
use crate::disk::{Disk, Proposal, state_as_bytes, state_of, steps};
use crate::show;
use raftbank_raft::base::random::stream;
use raftbank_raft::base::{Index, MAX_SERVERS, Membership, Rule, Rules, ServerId, Span, Time};
use raftbank_raft::{
    Config, Held, Message, NotLeader, ProposeError, Raft, ReadId, TransferRefused, Writes,
};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// A server: its Raft instance while it is up, and its disk.
pub(crate) struct Server {
    pub raft: Option<Raft<Proposal>>,
    pub disk: Disk,
    /// The state machine: the names of the applied entries.
    pub state: Vec<String>,
    /// Each `Ready` that was taken and is not durable yet.
    pub pending: VecDeque<(Writes<Proposal>, Held<Proposal>)>,
    pub disk_speed: DiskSpeed,
}

/// The speed of a server's disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DiskSpeed {
    /// Each `Ready` is durable at once.
    Fast,
    /// Each `Ready` is taken at once, and becomes durable on the next explicit sync.
    Slow,
    /// No `Ready` is taken.
    Busy,
}

/// A message in flight.
#[derive(Clone, Debug)]
pub(crate) struct Envelope {
    pub number: u64,
    pub from: ServerId,
    pub to: ServerId,
    pub message: Message<Proposal>,
}

/// The servers, the network and the clock.
pub(crate) struct Cluster {
    pub servers: BTreeMap<ServerId, Server>,
    /// Messages in flight, oldest first.
    pub network: Vec<Envelope>,
    /// Servers whose incoming and outgoing messages are dropped when sent.
    pub isolated: BTreeSet<ServerId>,
    pub now: Time,
    /// The events so far, one line each.
    pub trace: Vec<String>,
    settings: Config,
    /// Per-server rules that override `settings`.
    rules: BTreeMap<ServerId, Rules>,
    seed: u64,
    sent: u64,
    checker: Checker,
}

impl Cluster {
    /// Creates a cluster with empty disks. All servers use `settings`, apart from the id.
    pub(crate) fn new(settings: Config, seed: u64) -> Self {
        Self::with_spares(settings, 0, seed)
    }

    /// Creates a cluster with `spares` extra servers that are not members yet.
    pub(crate) fn with_spares(settings: Config, spares: u8, seed: u64) -> Self {
        let members = settings.membership.clone();
        let others = ServerId::first(MAX_SERVERS).filter(|id| !members.contains(*id));
        let ids: Vec<_> = members.all().chain(others.take(spares.into())).collect();
        let servers = ids.iter().map(|id| {
            let disk = Disk::default();
            let state = Vec::new();
            let pending = VecDeque::new();
            (*id, Server { raft: None, disk, state, pending, disk_speed: DiskSpeed::Fast })
        });
        let mut cluster = Self {
            servers: servers.collect(),
            network: Vec::new(),
            isolated: BTreeSet::new(),
            now: Time::ZERO,
            trace: Vec::new(),
            checker: Checker::new(members),
            settings,
            rules: BTreeMap::new(),
            seed,
            sent: 0,
        };
        ids.into_iter().for_each(|id| cluster.start(id));
        cluster.trace.clear();
        cluster
    }

    /// Restarts a server with its own rules.
    pub(crate) fn restart_with_rules(&mut self, id: ServerId, rules: Rules) {
        self.rules.insert(id, rules);
        self.crash(id, 0);
        self.start(id);
    }

    /// Whether the rules forbid the end of a log to move backwards, as they do with signatures.
    pub(crate) fn has_monotonic_logs(&self) -> bool {
        self.settings.rules.is_on(Rule::Signatures)
    }

    pub(crate) fn raft(&self, id: ServerId) -> Option<&Raft<Proposal>> {
        self.servers[&id].raft.as_ref()
    }

    fn server(&mut self, id: ServerId) -> &mut Server {
        self.servers.get_mut(&id).expect("a server of the cluster")
    }

    /// Starts a server from its disk, unless it is already up.
    pub(crate) fn start(&mut self, id: ServerId) {
        if self.raft(id).is_some() {
            return;
        }
        let rules = self.rules.get(&id).copied().unwrap_or(self.settings.rules);
        let config = Config { id, rules, ..self.settings.clone() };
        let rng = stream(self.seed, &format!("{id} at {} after {}", self.now, self.sent));
        let now = self.now;
        let server = self.server(id);
        let Disk { hard_state, snapshot, log } = server.disk.clone();
        server.state = snapshot.as_ref().map_or_default(state_of);
        server.raft = Some(Raft::new(config, hard_state, snapshot, log, rng, now));
        let disk = show::disk(&self.servers[&id].disk);
        self.trace.push(format!("{id} starts with {disk}"));
        self.checker.state_restored(id, self.servers[&id].disk.base());
        self.after_input(id);
    }

    /// Restarts a server from the given disk, to set up a test.
    pub(crate) fn start_from(&mut self, id: ServerId, disk: Disk) {
        let server = self.server(id);
        server.raft = None;
        server.pending.clear();
        server.disk = disk;
        self.checker.crashed(id);
        self.start(id);
    }

    /// Crashes a server. The first `keep` of its pending writes reach the disk.
    pub(crate) fn crash(&mut self, id: ServerId, keep: usize) {
        let has_monotonic_logs = self.has_monotonic_logs();
        let server = self.server(id);
        if server.raft.take().is_none() {
            return;
        }
        let pending =
            server.pending.drain(..).flat_map(|(writes, _)| steps(writes, has_monotonic_logs));
        let kept: Vec<_> = pending.take(keep).flatten().collect();
        kept.into_iter().for_each(|write| server.disk.apply(write));
        self.checker.crashed(id);
        self.trace.push(format!("{id} crashes"));
        self.check();
    }

    pub(crate) fn set_disk_speed(&mut self, id: ServerId, disk_speed: DiskSpeed) {
        self.server(id).disk_speed = disk_speed;
        self.after_input(id);
    }

    /// Makes a server's oldest `count` pending `Ready`s durable.
    pub(crate) fn sync(&mut self, id: ServerId, count: usize) {
        for _ in 0..count {
            self.persist_one(id);
        }
        self.after_input(id);
    }

    pub(crate) fn deliver(&mut self, envelope: Envelope) {
        let Envelope { from, to, message, .. } = envelope;
        if !self.servers.contains_key(&to) {
            return; // A reply to a forged sender.
        }
        self.input(to, |raft, now| raft.step(from, message, now));
    }

    /// Delivers the messages now in flight, but not the replies that they cause.
    pub(crate) fn exchange(&mut self) {
        for envelope in std::mem::take(&mut self.network) {
            self.deliver(envelope);
        }
    }

    /// Advances the clock, and fires timers in order.
    pub(crate) fn elapse(&mut self, span: Span) {
        let end = self.now + span;
        while let Some((deadline, id)) = self.next_deadline().filter(|next| next.0 <= end) {
            self.now = deadline;
            self.input(id, |raft, now| raft.wake(now));
        }
        self.now = end;
    }

    /// Returns the earliest deadline and its server.
    fn next_deadline(&self) -> Option<(Time, ServerId)> {
        let up = self.servers.iter().filter_map(|(id, server)| Some((id, server.raft.as_ref()?)));
        up.filter_map(|(id, raft)| Some((raft.next_wake()?, *id))).min()
    }

    pub(crate) fn campaign(&mut self, id: ServerId) {
        self.input(id, |raft, now| raft.campaign(now));
    }

    /// Proposes one entry for each name.
    pub(crate) fn propose(&mut self, id: ServerId, names: &[String]) -> Result<(), ProposeError> {
        let propose = |raft: &mut Raft<Proposal>, _| {
            for name in names {
                raft.propose(Proposal::new(raft.term(), name))?;
            }
            Ok(())
        };
        self.input(id, propose).unwrap_or(Ok(()))
    }

    /// Starts a read on a server.
    pub(crate) fn read(&mut self, id: ServerId, read: ReadId) -> Result<(), NotLeader> {
        if self.raft(id).is_none() {
            return Ok(());
        }
        self.checker.read_begins(read);
        let taken = self.input(id, |raft, _| raft.read(read)).unwrap_or(Ok(()));
        if taken.is_err() {
            self.checker.read_aborted(read);
        }
        taken
    }

    /// Cancels a pending read.
    pub(crate) fn forget_read(&mut self, id: ServerId, read: ReadId) {
        self.checker.read_aborted(read);
        self.input(id, |raft, _| raft.forget_read(read));
    }

    /// Compacts a server's applied entries, except for the last `keep`.
    pub(crate) fn compact(&mut self, id: ServerId, keep: u64, retain: bool) {
        let Some(raft) = self.raft(id) else { return };
        let at = Index(raft.applied().0.saturating_sub(keep));
        let at = if self.has_monotonic_logs() {
            self.checker.last_committed_in_its_term(at)
        } else {
            at
        };
        if at <= raft.log().base().index {
            return;
        }
        let data = state_as_bytes(self.servers[&id].state.iter().take(at.0 as usize));
        self.trace.push(format!("{id} compacts its log up to {at}"));
        let compact = if retain { Raft::compact_retaining } else { Raft::compact };
        self.input(id, |raft, _| compact(raft, at, data));
    }

    /// Proposes the first step of a change to the `target` membership.
    pub(crate) fn change(&mut self, id: ServerId, target: &Membership) -> Result<(), ProposeError> {
        let change = |raft: &mut Raft<Proposal>, _| {
            let next = raft.plan_change(target).map_err(ProposeError::Change)?;
            raft.propose(Proposal::change(raft.term(), next)).map(drop)
        };
        self.input(id, change).unwrap_or(Ok(()))
    }

    /// Proposes the last step of a membership change, if it is due.
    pub(crate) fn complete_change(&mut self, id: ServerId) {
        self.input(id, |raft, _| {
            if let Some(next) = raft.due_membership() {
                let last_step = Proposal::change(raft.term(), next);
                raft.propose(last_step).expect("what is due may be proposed");
            }
        });
    }

    /// Starts a leadership transfer to `to`.
    pub(crate) fn transfer(&mut self, id: ServerId, to: ServerId) -> Result<(), TransferRefused> {
        self.input(id, |raft, now| raft.transfer_leadership(to, now)).unwrap_or(Ok(()))
    }

    /// Starts a leadership transfer to the first voter that replies.
    pub(crate) fn hand_over(&mut self, id: ServerId) {
        self.input(id, |raft, now| raft.hand_over(now));
    }

    /// Delivers a forged message.
    pub(crate) fn inject(&mut self, to: ServerId, from: ServerId, message: Message<Proposal>) {
        self.deliver(Envelope { number: 0, from, to, message });
    }

    /// Prepares for forged messages: checks only each server's own invariants from now on.
    pub(crate) fn allow_forgeries(&mut self) {
        self.checker.allows_forgeries = true;
    }

    /// Prepares for a switched-off rule: also skips the checks of what a server persists and sends.
    pub(crate) fn allow_rule_off(&mut self) {
        self.checker.allows_forgeries = true;
        self.checker.has_rule_off = true;
    }
}
