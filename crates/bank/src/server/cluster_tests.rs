//! Tests of several servers without the simulator: snapshots, membership changes, leadership
//! transfer, and crashes between any two writes.

use super::testing::{id, opening};
use super::*;
use crate::bank::{Operation, Request, RequestId, Verdict};
use crate::base::random::stream;
use crate::base::{AccountId, ClientId, Map, Membership, Set, Span};
use crate::disk::MemoryDisk;
use raftbank_raft::Message;
use std::assert_matches;

/// Latency of every message.
const DELAY: Span = Span::ms(5);

fn members(numbers: &[u8]) -> Membership {
    Membership::of(numbers.iter().map(|number| id(*number)))
}

/// A test cluster whose disks sync instantly and whose network delivers in order.
struct Cluster {
    setup: Arc<Setup>,
    servers: Map<ServerId, Server>,
    disks: Map<ServerId, MemoryDisk>,
    in_flight: VecDeque<(Time, Endpoint, Endpoint, Packet)>,
    now: Time,
    starts: u64,
    seq: u64,
    facts: Vec<(ServerId, Fact)>,
    /// A server that crashes after this many more writes.
    crash: Option<(ServerId, usize)>,
    /// Whether about half of all snapshot chunks and their replies are dropped.
    drops_chunks: bool,
    parts: u64,
    /// Whether snapshot chunks are corrupted in transit.
    corrupts_chunks: bool,
}

impl Cluster {
    /// Starts `servers` servers, of which the first `voters` are members.
    fn new(servers: u8, voters: u8) -> Self {
        let mut setup = Setup { servers: 9, ..Setup::new(voters, opening(1_000_000)) };
        setup.timing.heartbeat_interval = Span::ms(30);
        setup.work = Work { difficulty: 2, attempts_per_second: 10_000, block_capacity: 3 };
        setup.limits = Limits { compact_after: 4, keep_behind: 2, ..Limits::default() };
        let mut cluster = Self {
            setup: Arc::new(setup),
            servers: Map::new(),
            disks: ServerId::first(servers).map(|id| (id, MemoryDisk::new())).collect(),
            in_flight: VecDeque::new(),
            now: Time::ZERO,
            starts: 0,
            seq: 0,
            facts: Vec::new(),
            crash: None,
            drops_chunks: false,
            parts: 0,
            corrupts_chunks: false,
        };
        ServerId::first(servers).for_each(|id| cluster.start(id));
        cluster.run(Span::secs(2));
        cluster
    }

    fn start(&mut self, id: ServerId) {
        self.starts += 1;
        let rng = stream(self.starts, "test");
        let server = Server::recover(self.setup.clone(), id, &self.disks[&id], rng, self.now);
        self.servers.insert(id, server.expect("the disk is readable"));
        self.process_output(id);
    }

    fn stop(&mut self, id: ServerId) {
        self.servers.remove(&id);
    }

    fn process_output(&mut self, id: ServerId) {
        while let Some(server) = self.servers.get_mut(&id) {
            let Output { batches, sends, facts } = server.take_output();
            self.facts.extend(facts.into_iter().map(|fact| (id, fact)));
            let at = self.now + DELAY;
            let own = Endpoint::Server(id);
            self.in_flight.extend(sends.into_iter().map(|(to, packet)| (at, own, to, packet)));
            let Some(ticket) = batches.last().map(|batch| batch.ticket) else { return };
            for write in batches.into_iter().flat_map(|batch| batch.writes) {
                if let Some((crashing, left)) = &mut self.crash
                    && *crashing == id
                {
                    if *left == 0 {
                        self.crash = None;
                        return self.stop(id);
                    }
                    *left -= 1;
                }
                let disk = self.disks.get_mut(&id).expect("each server has a disk");
                disk.stage(write);
                disk.sync().expect("there is room");
            }
            self.servers.get_mut(&id).expect("it is up").synced(ticket, self.now);
        }
    }

    fn run(&mut self, span: Span) {
        let end = self.now + span;
        loop {
            let wake =
                self.servers.values().filter_map(|server| Some((server.next_wake()?, server.id())));
            let wake = wake.min();
            let arrival = self.in_flight.front().map(|flight| flight.0);
            let Some(at) = wake.map(|wake| wake.0).into_iter().chain(arrival).min() else { break };
            if at > end {
                break;
            }
            self.now = self.now.max(at);
            if arrival == Some(at) {
                let (_, from, to, packet) = self.in_flight.pop_front().expect("one arrives");
                self.deliver(from, to, packet);
            } else if let Some((_, id)) = wake {
                self.servers.get_mut(&id).expect("it is up").wake(self.now);
                self.process_output(id);
            }
        }
        self.now = end;
    }

    fn deliver(&mut self, from: Endpoint, to: Endpoint, mut packet: Packet) {
        let is_part = matches!(packet.kind(), PacketKind::Snapshot | PacketKind::SnapshotReply);
        if is_part && self.drops_chunks {
            self.parts += 1;
            // Strict alternation could drop every reply forever.
            if self.parts == 1 || Hash::of(&self.parts.to_le_bytes()).0[0] % 2 == 1 {
                return;
            }
        }
        if let Packet::Raft(Message::InstallSnapshot(part), _) = &mut packet
            && self.corrupts_chunks
        {
            let text = String::from_utf8_lossy(&part.data).replace("\"seq\":", "\"Seq\":");
            let text = text.replacen("\"balances\":{\"Alice\":9", "\"balances\":{\"Alice\":8", 1);
            part.data = text.into_bytes().into();
        }
        let Endpoint::Server(id) = to else { return };
        if let Some(server) = self.servers.get_mut(&id) {
            server.receive(from, &packet, self.now);
            self.process_output(id);
        }
    }

    fn leader(&self) -> ServerId {
        let leads = |server: &&Server| server.raft().role() == Role::Leader;
        let leaders = self.servers.values().filter(leads);
        leaders.max_by_key(|server| server.raft().term()).expect("there is a leader").id()
    }

    fn ask(&mut self, via: ServerId, operation: Operation) {
        self.seq += 1;
        let client = ClientId::new(1).expect("Alice");
        let id = RequestId { client, seq: self.seq };
        let request = Request { id, lowest_unanswered: self.seq, operation, signature: None };
        let now = self.now;
        let server = self.servers.get_mut(&via).expect("it is up");
        server.receive(Endpoint::Client(client), &Packet::Request(request), now);
        self.process_output(via);
        self.run(Span::ms(60));
    }

    /// Makes `times` payments of 1, one per block.
    fn pay(&mut self, times: u64) {
        for _ in 0..times {
            let leader = self.leader();
            let to = AccountId::new(2).expect("Bob");
            self.ask(leader, Operation::Transfer { to, amount: 1 });
        }
    }

    /// Runs for a while, then asserts that all running servers have the same ledger and tip.
    fn assert_converges(&mut self) {
        self.run(Span::secs(3));
        let leader = &self.servers[&self.leader()];
        for server in self.servers.values() {
            assert_eq!(server.tip(), leader.tip(), "{} has the leader's log", server.id());
            assert_eq!(server.applied(), leader.applied(), "{} has applied it", server.id());
            assert_eq!(server.committed_ledger(), leader.committed_ledger());
        }
    }

    fn count_facts(&self, of: ServerId, wanted: impl Fn(&Fact) -> bool) -> usize {
        self.facts.iter().filter(|(server, fact)| *server == of && wanted(fact)).count()
    }

    fn installed(&self, of: ServerId) -> usize {
        self.count_facts(of, |fact| matches!(fact, Fact::SnapshotInstalled { .. }))
    }

    /// Returns a cluster and a stopped server that needs blocks which the others have compacted.
    fn one_behind() -> (Self, ServerId) {
        let mut cluster = Self::new(3, 3);
        let leader = cluster.leader();
        let lagging = ServerId::first(3).find(|id| *id != leader).expect("there are three");
        cluster.stop(lagging);
        cluster.pay(20);
        assert!(cluster.servers[&leader].base() > Index(8), "the log's beginning is gone");
        (cluster, lagging)
    }

    fn change(&mut self, target: Membership) {
        let leader = self.leader();
        let server = self.servers.get_mut(&leader).expect("it is up");
        server.change_membership(target, self.now).expect("the change is possible");
        self.process_output(leader);
    }
}

#[test]
fn a_server_far_behind_gets_a_snapshot() {
    let (mut cluster, lagging) = Cluster::one_behind();
    cluster.start(lagging);
    cluster.assert_converges();
    let installed = cluster.installed(lagging);
    assert!(installed > 0, "the blocks that it needs are compacted");
    assert!(cluster.servers[&lagging].block_at(Index(1)).is_none(), "compacted blocks are gone");
    let base = cluster.servers[&lagging].base();
    assert!(cluster.servers[&lagging].block_at(base).is_some());
    assert!(!cluster.disks[&lagging].image().contains_key("block/1"));

    // It also recovers from its own disk.
    cluster.stop(lagging);
    cluster.start(lagging);
    assert_eq!(cluster.servers[&lagging].base(), base);
    cluster.assert_converges();
    assert_eq!(cluster.installed(lagging), installed, "once is enough");
}

#[test]
fn a_server_slightly_behind_is_served_from_the_log() {
    let mut cluster = Cluster::new(3, 3);
    let leader = cluster.leader();
    let lagging = ServerId::first(3).find(|id| *id != leader).expect("there are three");
    cluster.pay(6);
    cluster.stop(lagging);
    cluster.pay(2);
    cluster.start(lagging);
    cluster.assert_converges();
    assert_eq!(cluster.installed(lagging), 0);
}

#[test]
fn lost_snapshot_chunks_are_resent() {
    let (mut cluster, lagging) = Cluster::one_behind();
    cluster.drops_chunks = true;
    cluster.start(lagging);
    cluster.assert_converges();
    assert!(cluster.installed(lagging) > 0);
    assert!(cluster.parts >= 3, "the first was lost");
}

#[test]
fn an_altered_snapshot_is_refused() {
    let (mut cluster, lagging) = Cluster::one_behind();
    cluster.corrupts_chunks = true;
    cluster.start(lagging);
    cluster.run(Span::secs(1));
    let refused = |fact: &Fact| matches!(fact, Fact::SnapshotRefused { .. });
    assert!(cluster.count_facts(lagging, refused) > 0);
    assert_eq!(cluster.installed(lagging), 0);
    cluster.corrupts_chunks = false;
    cluster.assert_converges();
    assert!(cluster.installed(lagging) > 0, "the intact snapshot is installed");
}

#[test]
fn a_server_recovers_from_a_crash_at_any_write_of_a_snapshot() {
    let mut crashes = 0;
    for writes in 0..60 {
        let (mut cluster, lagging) = Cluster::one_behind();
        cluster.crash = Some((lagging, writes));
        cluster.start(lagging);
        cluster.pay(8);
        if cluster.crash.take().is_some() {
            break;
        }
        crashes += 1;
        cluster.start(lagging);
        cluster.assert_converges();
    }
    assert!(crashes > 10, "it crashed at {crashes} places");
}

#[test]
fn compaction_bounds_disk_usage() {
    let mut cluster = Cluster::new(1, 1);
    let mut most = (0, 0);
    for _ in 0..300 {
        cluster.pay(1);
        let disk = &cluster.disks[&id(1)];
        most = most.max((disk.image().len(), disk.used()));
    }
    assert!(cluster.servers[&id(1)].applied() > Index(300));
    // The state, a snapshot, and the blocks between two snapshots.
    assert!(most.0 <= 2 + 4 + 2 + 2, "it held {} keys", most.0);
    assert!(most.1 <= 16 * 1024, "it held {} units", most.1);
    cluster.stop(id(1));
    cluster.start(id(1));
    cluster.run(Span::secs(1));
    let alice = AccountId::new(1).expect("Alice");
    let ledger = cluster.servers[&id(1)].committed_ledger();
    assert_eq!(ledger.balance(alice), Some(1_000_000 - 300));
}

#[test]
fn compact_now_takes_a_snapshot() {
    let mut cluster = Cluster::new(1, 1);
    cluster.pay(1);
    let one = id(1);
    let now = cluster.now;
    let server = cluster.servers.get_mut(&one).expect("it is up");
    assert!(server.compact_now(now));
    assert!(!server.compact_now(now), "there is nothing more to compact");
    assert_eq!(server.base(), server.applied());
    cluster.process_output(one);
    cluster.stop(one);
    cluster.start(one);
    assert_eq!(cluster.servers[&one].base(), Index(2));
}

#[test]
fn a_spare_can_be_added_and_the_leader_can_remove_itself() {
    let mut cluster = Cluster::new(4, 3);
    assert_eq!(cluster.servers[&id(4)].raft().role(), Role::Follower);
    assert_eq!(cluster.servers[&id(4)].raft().last_index(), Index(0), "a spare is left alone");
    cluster.pay(12);

    cluster.change(members(&[1, 2, 3, 4]));
    cluster.assert_converges();
    assert_eq!(*cluster.servers[&id(4)].raft().membership(), members(&[1, 2, 3, 4]));

    let leader = cluster.leader();
    let rest: Vec<u8> = (1..=4).filter(|number| id(*number) != leader).collect();
    cluster.change(members(&rest));
    cluster.run(Span::secs(2));
    assert_ne!(cluster.leader(), leader);
    assert_ne!(cluster.servers[&leader].raft().role(), Role::Leader, "it has stepped down");
    cluster.stop(leader);
    cluster.pay(3);
    cluster.assert_converges();
    let changes = |fact: &Fact| matches!(fact, Fact::MembershipChanged(_));
    assert_eq!(
        cluster.count_facts(cluster.leader(), changes),
        4,
        "two changes, each through joint consensus"
    );
}

#[test]
fn a_learners_promotion_survives_a_restart() {
    let mut cluster = Cluster::new(4, 3);
    let voters = ServerId::first(3).collect();
    let learning = Membership::new(voters, Set::from([id(4)])).expect("a membership");
    cluster.change(learning.clone());
    cluster.assert_converges();
    assert_eq!(*cluster.servers[&id(4)].raft().membership(), learning);
    cluster.pay(12);
    cluster.change(members(&[1, 2, 3, 4]));
    cluster.assert_converges();
    cluster.pay(12);
    for number in 1..=4 {
        cluster.stop(id(number));
        cluster.start(id(number));
        assert_eq!(*cluster.servers[&id(number)].raft().membership(), members(&[1, 2, 3, 4]));
    }
    cluster.assert_converges();
}

#[test]
fn a_member_with_a_lost_disk_can_be_removed_and_added_again() {
    let mut cluster = Cluster::new(3, 3);
    cluster.pay(12);
    let leader = cluster.leader();
    let lost = ServerId::first(3).find(|id| *id != leader).expect("there are three");
    let rest: Vec<u8> = (1..=3).filter(|number| id(*number) != lost).collect();
    cluster.stop(lost);
    cluster.change(members(&rest));
    cluster.run(Span::secs(1));
    cluster.disks.insert(lost, MemoryDisk::new());
    cluster.change(members(&[1, 2, 3]));
    cluster.run(Span::secs(1));
    cluster.start(lost);
    cluster.assert_converges();
    assert!(cluster.installed(lost) > 0);
}

#[test]
fn leadership_can_be_transferred() {
    let mut cluster = Cluster::new(3, 3);
    cluster.pay(1);
    let leader = cluster.leader();
    let successor = ServerId::first(3).find(|id| *id != leader).expect("there are three");
    let now = cluster.now;
    let server = cluster.servers.get_mut(&leader).expect("it is up");
    server.transfer_leadership(successor, now).expect("it leads");
    cluster.process_output(leader);
    cluster.run(Span::ms(100));
    assert_eq!(cluster.leader(), successor);
    assert_eq!(cluster.count_facts(leader, |fact| matches!(fact, Fact::TransferBegan(_))), 1);
    cluster.assert_converges();
}

#[test]
fn a_follower_answers_balance_checks_by_itself() {
    let mut cluster = Cluster::new(3, 3);
    cluster.pay(3);
    let leader = cluster.leader();
    let follower = ServerId::first(3).find(|id| *id != leader).expect("there are three");
    cluster.ask(follower, Operation::Balance);
    let answer = cluster.facts.iter().rev().find_map(|(server, fact)| match fact {
        Fact::Replied(reply) => Some((*server, reply.verdict)),
        _ => None,
    });
    let (server, verdict) = answer.expect("it is answered");
    assert_eq!(server, follower);
    let paid = 1_000_000 - 3;
    assert_matches!(verdict, Verdict::Balance { committed, .. } if committed == paid);
    assert_eq!(cluster.count_facts(follower, |fact| matches!(fact, Fact::Relayed(..))), 0);
}
