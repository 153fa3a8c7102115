//! Random runs for the property tests: the initial cluster, the possible steps, and the final
//! liveness check.

use crate::cluster::{Cluster, DiskSpeed, Envelope};
use crate::disk::Proposal;
use crate::forgeries::altered;
use proptest::prelude::*;
use raftbank_raft::base::{Membership, Rule, Rules, ServerId, Set, Span};
use raftbank_raft::{Config, Message, ReadId, Role};

/// One step of a run. Its numbers select a server or a message, modulo how many there are.
#[derive(Clone, Debug)]
pub(crate) enum Step {
    Deliver(u16),
    /// Delivers all messages in flight.
    Exchange,
    /// Repeats `Exchange` often enough for an election and an append.
    Settle,
    Duplicate(u16),
    Lose(u16),
    Elapse(u64),
    Campaign(u8),
    /// Proposes `count` entries of about `bytes` bytes each.
    Propose {
        leader: u8,
        count: usize,
        bytes: usize,
    },
    /// Starts a read on a leader.
    Read(u8),
    /// Starts a read on any server.
    ReadAnywhere(u8),
    /// Compacts the applied entries, except for the last `keep`.
    Compact {
        server: u8,
        keep: u64,
        retain: bool,
    },
    /// Changes the membership to these bit masks of servers.
    Change {
        leader: u8,
        voters: u8,
        learners: u8,
    },
    /// Changes the membership of one server.
    ChangeOne {
        leader: u8,
        server: u8,
    },
    CompleteChange(u8),
    Transfer {
        leader: u8,
        to: u8,
    },
    HandOver(u8),
    Disk(u8, DiskSpeed),
    Sync(u8, usize),
    Crash {
        server: u8,
        keep: usize,
    },
    Restart(u8),
    Isolate(u8),
    IsolateLeader(u8),
    Reconnect(u8),
    /// Delivers a forged message.
    Inject {
        to: u8,
        from: ServerId,
        message: Message<Proposal>,
    },
    /// Delivers a copy of a message in flight, with one field changed.
    Alter {
        message: u16,
        field: u16,
        value: u64,
    },
    /// Delivers a copy of a message in flight, with another sender and receiver.
    Readdress {
        message: u16,
        from: ServerId,
        to: u8,
    },
}

fn disk_speed() -> impl Strategy<Value = DiskSpeed> {
    prop_oneof![3 => Just(DiskSpeed::Fast), 1 => Just(DiskSpeed::Slow), 1 => Just(DiskSpeed::Busy)]
}

pub(crate) fn honest_step() -> impl Strategy<Value = Step> {
    prop_oneof![
        20 => any::<u16>().prop_map(Step::Deliver),
        // The oldest message, since real networks mostly preserve order.
        20 => Just(Step::Deliver(0)),
        10 => Just(Step::Exchange),
        3 => Just(Step::Settle),
        4 => any::<u16>().prop_map(Step::Duplicate),
        4 => any::<u16>().prop_map(Step::Lose),
        10 => (1..60_u64).prop_map(Step::Elapse),
        1 => (300..700_u64).prop_map(Step::Elapse),
        4 => any::<u8>().prop_map(Step::Campaign),
        12 => (any::<u8>(), 1..4_usize, 1..30_usize)
            .prop_map(|(leader, count, bytes)| Step::Propose { leader, count, bytes }),
        4 => any::<u8>().prop_map(Step::Read),
        3 => any::<u8>().prop_map(Step::ReadAnywhere),
        2 => (any::<u8>(), 0..4_u64, any::<bool>())
            .prop_map(|(server, keep, retain)| Step::Compact { server, keep, retain }),
        1 => (any::<u8>(), any::<u8>(), any::<u8>(), any::<u8>()).prop_map(
            |(leader, voters, some, more)| Step::Change { leader, voters, learners: some & more }
        ),
        1 => (any::<u8>(), any::<u8>())
            .prop_map(|(leader, server)| Step::ChangeOne { leader, server }),
        4 => any::<u8>().prop_map(Step::CompleteChange),
        1 => (any::<u8>(), any::<u8>()).prop_map(|(leader, to)| Step::Transfer { leader, to }),
        1 => any::<u8>().prop_map(Step::HandOver),
        2 => (any::<u8>(), disk_speed()).prop_map(|(server, disk_speed)| Step::Disk(server, disk_speed)),
        6 => (any::<u8>(), 1..4_usize).prop_map(|(server, count)| Step::Sync(server, count)),
        1 => (any::<u8>(), 0..4_usize).prop_map(|(server, keep)| Step::Crash { server, keep }),
        4 => any::<u8>().prop_map(Step::Restart),
        1 => any::<u8>().prop_map(Step::Isolate),
        1 => any::<u8>().prop_map(Step::IsolateLeader),
        4 => any::<u8>().prop_map(Step::Reconnect),
    ]
}

/// The initial cluster of a run.
#[derive(Clone, Debug)]
pub(crate) struct ClusterSpec {
    members: u8,
    spares: u8,
    /// Each server's rules, from S1 on. The last element also applies to all further servers.
    rules: Vec<Rules>,
}

/// Generates cluster sizes, mostly 3 and 5.
fn members() -> impl Strategy<Value = u8> {
    prop_oneof![1 => Just(1), 1 => Just(2), 6 => Just(3), 1 => Just(4), 4 => Just(5)]
}

/// Generates rule sets under which Raft is both safe and live.
fn safe_rules() -> impl Strategy<Value = Rules> {
    let without_either = Rules::ALL_ON.without(Rule::PreVote).without(Rule::CheckQuorum);
    prop_oneof![
        3 => Just(Rules::ALL_ON),
        2 => Just(without_either),
        1 => Just(Rules::ALL_ON.without(Rule::PreVote)),
        1 => Just(Rules::ALL_ON.without(Rule::CheckQuorum)),
    ]
}

/// Generates clusters, mostly with the same rules on all servers.
pub(crate) fn cluster_spec() -> impl Strategy<Value = ClusterSpec> {
    let rules = prop_oneof![
        6 => prop::collection::vec(safe_rules(), 1),
        1 => prop::collection::vec(safe_rules(), 5),
    ];
    let spares = prop_oneof![2 => Just(0), 2 => Just(1), 2 => Just(2)];
    (members(), spares, rules).prop_map(|(members, spares, rules)| ClusterSpec {
        members,
        spares,
        rules,
    })
}

/// Generates clusters with signatures on, in which the end of a log must not move backwards.
pub(crate) fn cluster_spec_with_signatures() -> impl Strategy<Value = ClusterSpec> {
    let rules = safe_rules().prop_map(|rules| vec![rules.with(Rule::Signatures)]);
    (cluster_spec(), rules).prop_map(|(spec, rules)| ClusterSpec { rules, ..spec })
}

/// Generates clusters in which one of the core's rules is off on all servers.
pub(crate) fn cluster_spec_with_a_rule_off() -> impl Strategy<Value = ClusterSpec> {
    const CORE_RULES: [Rule; 9] = [
        Rule::ElectionRestriction,
        Rule::CommitCurrentTerm,
        Rule::AppendConsistency,
        Rule::StepDown,
        Rule::TermIncrease,
        Rule::ReadConfirmation,
        Rule::JointConsensus,
        Rule::PreVote,
        Rule::CheckQuorum,
    ];
    let quiet = prop_oneof![
        Just(Rules::ALL_ON),
        Just(Rules::ALL_ON.without(Rule::PreVote).without(Rule::CheckQuorum)),
    ];
    (cluster_spec(), prop::sample::select(CORE_RULES.to_vec()), quiet)
        .prop_map(|(spec, rule, others)| ClusterSpec { rules: vec![others.without(rule)], ..spec })
}

fn build_cluster(spec: &ClusterSpec, seed: u64) -> Cluster {
    let first = ServerId::new(1).expect("S1 is a server");
    let voters = Membership::of(ServerId::first(spec.members));
    // Small limits, so that runs reach them.
    let limits = Config {
        rules: *spec.rules.last().expect("everybody has rules"),
        max_append_entries: 2,
        max_append_bytes: 40,
        max_inflight_appends: 2,
        snapshot_chunk_bytes: 50,
        ..Config::new(first, voters)
    };
    let mut cluster = Cluster::with_spares(limits, spec.spares, seed);
    let ids: Vec<_> = cluster.servers.keys().copied().collect();
    for (id, rules) in ids.into_iter().zip(&spec.rules) {
        cluster.restart_with_rules(id, *rules);
    }
    cluster
}

/// Executes steps. The step count gives entries and reads unique names.
pub(crate) struct Run {
    pub cluster: Cluster,
    steps: u64,
}

impl Run {
    pub(crate) fn new(spec: &ClusterSpec, seed: u64) -> Self {
        Self { cluster: build_cluster(spec, seed), steps: 0 }
    }

    pub(crate) fn server(&self, number: u8) -> ServerId {
        let count = self.cluster.servers.len() as u8;
        ServerId::new(number % count + 1).expect("a server of the cluster")
    }

    /// Selects one of the servers in the leader role, if there is any.
    fn leader(&self, number: u8) -> Option<ServerId> {
        let up = self.cluster.servers.values().filter_map(|server| server.raft.as_ref());
        let leaders = up.filter(|raft| raft.role() == Role::Leader).map(|raft| raft.id());
        let leaders: Vec<_> = leaders.collect();
        Some(leaders[usize::from(number).checked_rem(leaders.len())?])
    }

    /// Decodes a bit mask of servers, in which S1 is the lowest bit.
    fn servers(&self, bits: u8) -> Set<ServerId> {
        let ids = self.cluster.servers.keys().copied();
        ids.filter(|id| bits & (1 << (id.number() - 1)) != 0).collect()
    }

    /// Starts a membership change, unless it leaves no voter or the leader refuses.
    fn change(&mut self, leader: ServerId, voters: Set<ServerId>, learners: Set<ServerId>) {
        let learners = learners.difference(&voters).copied().collect();
        if let Ok(target) = Membership::new(voters, learners) {
            // Another change may be in progress.
            self.cluster.change(leader, &target).unwrap_or_default();
        }
    }

    /// Demotes a voter to learner, removes a learner, or adds a non-member as a voter.
    fn change_one(&mut self, leader: ServerId, server: ServerId) {
        let members = self.cluster.raft(leader).expect("the server is the leader").membership();
        let mut voters = members.voters().clone();
        let mut learners = members.learners().clone();
        if voters.remove(&server) {
            learners.insert(server);
        } else if !learners.remove(&server) {
            voters.insert(server);
        }
        self.change(leader, voters, learners);
    }

    /// Selects a message in flight, by its position.
    fn message(&self, number: u16) -> Option<usize> {
        usize::from(number).checked_rem(self.cluster.network.len())
    }

    pub(crate) fn take(&mut self, step: Step) {
        self.steps += 1;
        let cluster = &mut self.cluster;
        match step {
            Step::Deliver(number) => {
                if let Some(position) = self.message(number) {
                    let envelope = self.cluster.network.remove(position);
                    self.cluster.deliver(envelope);
                }
            }
            Step::Exchange => cluster.exchange(),
            Step::Settle => (0..6).for_each(|_| cluster.exchange()),
            Step::Duplicate(number) => {
                if let Some(position) = self.message(number) {
                    let envelope = self.cluster.network[position].clone();
                    self.cluster.deliver(envelope);
                }
            }
            Step::Lose(number) => {
                if let Some(position) = self.message(number) {
                    self.cluster.network.remove(position);
                }
            }
            Step::Elapse(ms) => cluster.elapse(Span::ms(ms)),
            Step::Campaign(number) => self.cluster.campaign(self.server(number)),
            Step::Propose { leader, count, bytes } => {
                let name = |position| format!("{:.<bytes$}", format!("{}.{position}", self.steps));
                let names: Vec<_> = (1..=count).map(name).collect();
                if let Some(leader) = self.leader(leader) {
                    // The leader may be transferring leadership.
                    self.cluster.propose(leader, &names).unwrap_or_default();
                }
            }
            Step::Read(number) => {
                if let Some(leader) = self.leader(number) {
                    self.cluster
                        .read(leader, ReadId(self.steps))
                        .expect("the server is the leader");
                }
            }
            Step::ReadAnywhere(number) => {
                let server = self.server(number);
                // The server may know of no leader.
                self.cluster.read(server, ReadId(self.steps)).unwrap_or_default();
            }
            Step::Compact { server, keep, retain } => {
                self.cluster.compact(self.server(server), keep, retain)
            }
            Step::Change { leader, voters, learners } => {
                if let Some(leader) = self.leader(leader) {
                    self.change(leader, self.servers(voters), self.servers(learners));
                }
            }
            Step::ChangeOne { leader, server } => {
                if let Some(leader) = self.leader(leader) {
                    self.change_one(leader, self.server(server));
                }
            }
            Step::CompleteChange(number) => {
                if let Some(leader) = self.leader(number) {
                    self.cluster.complete_change(leader);
                }
            }
            Step::Transfer { leader, to } => {
                if let Some(leader) = self.leader(leader) {
                    // The target may not be a voter.
                    self.cluster.transfer(leader, self.server(to)).unwrap_or_default();
                }
            }
            Step::HandOver(number) => self.cluster.hand_over(self.server(number)),
            Step::Disk(number, disk_speed) => {
                self.cluster.set_disk_speed(self.server(number), disk_speed)
            }
            Step::Sync(number, count) => self.cluster.sync(self.server(number), count),
            Step::Crash { server, keep } => self.cluster.crash(self.server(server), keep),
            Step::Restart(number) => self.cluster.start(self.server(number)),
            Step::Isolate(number) => {
                let server = self.server(number);
                self.cluster.isolated.insert(server);
            }
            Step::IsolateLeader(number) => {
                let leader = self.leader(number);
                self.cluster.isolated.extend(leader);
            }
            Step::Reconnect(number) => {
                let server = self.server(number);
                self.cluster.isolated.remove(&server);
            }
            Step::Inject { to, from, message } => {
                self.cluster.inject(self.server(to), from, message);
            }
            Step::Alter { message, field, value } => {
                if let Some(position) = self.message(message) {
                    let Envelope { from, to, message, .. } = self.cluster.network[position].clone();
                    let altered = altered(&message, field, value);
                    altered.into_iter().for_each(|forgery| self.cluster.inject(to, from, forgery));
                }
            }
            Step::Readdress { message, from, to } => {
                if let Some(position) = self.message(message) {
                    let message = self.cluster.network[position].message.clone();
                    self.cluster.inject(self.server(to), from, message);
                }
            }
        }
    }

    /// Heals all faults and checks liveness: a leader is elected, commits a proposal and serves
    /// local and forwarded reads, and all members apply the whole log.
    pub(crate) fn assert_recovers(&mut self) {
        let cluster = &mut self.cluster;
        // Wait for old messages, which may still depose a leader.
        let calm = cluster.now + Span::ms(1000);
        assert!(cluster.heal_until(|cluster| cluster.now >= calm), "the clock does not advance");
        let follows = cluster.heal_until(Cluster::follows_one_leader);
        assert!(follows, "no leader emerges: {}", cluster.describe());
        let leader = cluster.leader().expect("there is one now");
        let members = cluster.raft(leader).expect("all are up").membership();
        let member = members.all().last().expect("there are members");
        let reads = [(leader, ReadId(u64::MAX)), (member, ReadId(u64::MAX - 1))];
        cluster.propose(leader, &["last".to_owned()]).expect("the server is the leader");
        for (server, read) in reads {
            cluster.read(server, read).expect("there is a leader");
        }
        assert!(cluster.heal_until(Cluster::agrees), "the logs do not agree");
        for (_, read) in reads {
            let is_answered = cluster.heal_until(|cluster| cluster.is_answered(read));
            assert!(is_answered, "a read is never answered");
        }
        assert!(
            cluster.servers[&leader].state.iter().any(|name| name == "last"),
            "the last proposal was lost"
        );
    }
}
