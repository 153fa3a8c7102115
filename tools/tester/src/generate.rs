//! Turns a seed into a plan.
//!
//! A [`Plan`] lists the requests and faults of one run. [`Settings::plan`] draws a random one. The
//! calm, probe and failover plans are fixed: they show whether the nodes work at all, how long
//! their election timeout is, and which messages they send.
//!
//! A run is either in *lockstep*, where the tester supplies virtual time and runs are cheap, or in
//! real time. It has a fault phase, and then a recovery phase in which the healed cluster must
//! answer again. A *trigger* makes a request or a fault wait until a node writes a certain kind of
//! line, such as a vote.

use crate::checker::Report;
use crate::plan::{Action, Format, Item, MAX_DELAY_MS, Plan, Target, Trigger};
use crate::protocol::{Node, Operation};
use raftbank_bank::base::random::{Rng, stream};
use rand::RngExt;
use rand::seq::{IndexedRandom, IteratorRandom};

/// In election timeouts: the length of the fault phase in lockstep, and of the recovery phase after
/// it.
const FAULT_PHASE: u64 = 20;
const RECOVERY_PHASE: u64 = 10;

/// In election timeouts: the longest time that a healed cluster may go without a success. Split
/// votes, or a leader that backs up one entry per heartbeat, can take several times as long as the
/// recovery phase.
const PROGRESS_TIMEOUT: u64 = 100;
const REAL_TIME_PROGRESS_TIMEOUT: u64 = 20;

/// Timeout for the first successful request. No progress timeout in real time is shorter.
const FIRST_SUCCESS_MS: u64 = 20_000;

/// The election timeout to assume if none is given, and none could be measured.
const DEFAULT_ELECTION_TIMEOUT_MS: u64 = 300;

/// In election timeouts: the length of the leader's isolation in a run in real time.
const ISOLATION: u64 = 3;

/// The requests that go to one key. The linearizability check is exponential in the number of a
/// key's unanswered requests, so this must be small.
const OPERATIONS_PER_KEY: u32 = 16;

/// Requests a second in real time. This is the default of Maelstrom, whose protocol the nodes
/// speak.
const REAL_TIME_RATE: f64 = 5.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FaultKind {
    Partition,
    Cut,
    Loss,
    Delay,
    Duplicate,
    Crash,
}

impl FaultKind {
    pub const ALL: &[Self] =
        &[Self::Partition, Self::Cut, Self::Loss, Self::Delay, Self::Duplicate, Self::Crash];

    pub fn name(self) -> &'static str {
        ["partition", "cut", "loss", "delay", "duplicate", "crash"][self as usize]
    }
}

/// Settings shared by all plans of a search. `None` leaves a choice to the seed or to a
/// measurement.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    pub lockstep: bool,
    pub node_count: Option<u8>,
    pub election_timeout_ms: Option<u64>,
    /// The duration of requests and faults. The default is twenty election timeouts.
    pub duration_ms: Option<u64>,
    pub latency_ms: Option<u64>,
    /// Requests a second, over all clients.
    pub rate: Option<f64>,
    /// The most open requests, and whether that number is per node.
    pub concurrency: Option<(u16, bool)>,
    pub faults: Vec<FaultKind>,
    /// Whether to skip inferring Raft's invariants from messages.
    pub answers_only: bool,
    /// Whether to infer only the invariants of elections, and not those of logs.
    pub elections_only: bool,
    /// The mean length of a fault, and of the pause after it. By default, faults may overlap.
    pub fault_interval_ms: Option<u64>,
}

impl Settings {
    /// Draws the plan of a seed. Its faults are periodic if an interval is set, and otherwise
    /// either a series of isolated leaders or a random mix.
    pub fn plan(&self, seed: u64) -> Plan {
        let mut rng = stream(seed, "plan");
        let node_count = if rng.random() { 3 } else { 5 };
        let mut plan = self.empty_plan(format!("seed {seed}"), seed, node_count);
        plan.heal_at_ms = self.duration_ms.unwrap_or(FAULT_PHASE * plan.election_timeout_ms);
        let mut generator = Generator { rng, plan, requests: 0, last_written: 0 };
        let can_isolate = self.faults.contains(&FaultKind::Partition);
        let can_churn = self.lockstep && self.rate.is_none() && can_isolate;
        if let Some(interval_ms) = self.fault_interval_ms {
            generator.add_requests(self.rate);
            generator.add_periodic_faults(&self.faults, interval_ms);
        } else if can_churn && generator.rng.random_ratio(1, 3) {
            generator.add_leader_churn();
        } else {
            generator.add_requests(self.rate);
            generator.add_faults(&self.faults);
            // A run in real time is too short to leave a change of leader to chance.
            if can_isolate && !self.lockstep {
                let Plan { heal_at_ms, election_timeout_ms, .. } = generator.plan;
                generator.isolate_leader(heal_at_ms / 8, ISOLATION * election_timeout_ms);
            }
        }
        generator.plan.items.sort_by_key(|planned| planned.at_ms);
        generator.plan
    }

    /// A run without faults that ends with the first successful request.
    pub fn calm_plan(&self) -> Plan {
        let plan = self.empty_plan("the calm run".to_owned(), 0, 3);
        let progress_timeout_ms = match self.election_timeout_ms {
            Some(_) => plan.progress_timeout_ms,
            None => FIRST_SUCCESS_MS,
        };
        Plan { peace_ms: 0, progress_timeout_ms, ..plan }
    }

    /// A calm run that ends by cutting all links, to measure how long followers wait before they
    /// start an election.
    pub fn probe_plan(&self) -> Plan {
        Plan { name: "the forced election".to_owned(), probe: true, ..self.calm_plan() }
    }

    /// A run in which a second leader is elected. It shows the rest of the nodes' messages, and how they
    /// number a log that has entries.
    pub fn failover_plan(&self) -> Plan {
        let plan = self.empty_plan("the first failover".to_owned(), 0, 3);
        let timeout = plan.election_timeout_ms;
        let write =
            Action::Request { to: Target::Leader, body: Operation::Write { key: 0, value: 1 } };
        let isolate = Action::Partition { nodes: vec![Target::Leader], for_ms: 5 * timeout };
        let mut items = vec![Item { at_ms: 4 * timeout, after: None, action: write }];
        if self.faults.contains(&FaultKind::Partition) {
            items.push(Item { at_ms: 6 * timeout, after: None, action: isolate });
        }
        Plan { heal_at_ms: 11 * timeout, peace_ms: 0, items, ..plan }
    }

    /// Sets the election timeout from a run of [`Self::probe_plan`]. If the run forced no election
    /// and no timeout is set, the wait for the first success stands in for it, or 300 ms if that is
    /// longer.
    pub fn measure_election_timeout(&mut self, report: &Report) {
        let assumed = report.first_success_ms.unwrap_or(0).max(DEFAULT_ELECTION_TIMEOUT_MS);
        let known = report.election_timeout_ms.or(self.election_timeout_ms);
        self.election_timeout_ms = Some(known.unwrap_or(assumed).min(MAX_DELAY_MS));
    }

    /// Returns a plan without requests or faults. `node_count` applies unless the settings name
    /// one.
    fn empty_plan(&self, name: String, seed: u64, node_count: u8) -> Plan {
        let node_count = self.node_count.unwrap_or(node_count);
        let timeout = self.election_timeout_ms.unwrap_or(DEFAULT_ELECTION_TIMEOUT_MS);
        // By default there are two clients for each node, and in lockstep a message takes 2% of the
        // election timeout.
        let (clients, is_per_node) = self.concurrency.unwrap_or((2, true));
        let latency_ms = if self.lockstep { timeout.div_ceil(50) } else { 0 };
        Plan {
            format: Format::V1,
            name,
            lockstep: self.lockstep,
            node_seed: seed,
            link_seed: seed,
            node_count,
            concurrency: clients.saturating_mul(if is_per_node { node_count.into() } else { 1 }),
            election_timeout_ms: timeout,
            latency_ms: self.latency_ms.unwrap_or(latency_ms),
            heal_at_ms: 0,
            peace_ms: if self.lockstep { RECOVERY_PHASE * timeout } else { 0 },
            progress_timeout_ms: if self.lockstep {
                PROGRESS_TIMEOUT * timeout
            } else {
                FIRST_SUCCESS_MS.max(REAL_TIME_PROGRESS_TIMEOUT * timeout)
            },
            infer: !self.answers_only,
            elections_only: self.elections_only,
            probe: false,
            items: Vec::new(),
        }
    }
}

/// A plan that is being drawn.
struct Generator {
    rng: Rng,
    plan: Plan,
    requests: u32,
    /// The value of the latest write, which the next compare-and-set expects to find.
    last_written: u32,
}

impl Generator {
    fn add_requests(&mut self, rate: Option<f64>) {
        let count = match rate.or((!self.plan.lockstep).then_some(REAL_TIME_RATE)) {
            Some(rate) => (rate * self.plan.heal_at_ms as f64 / 1000.0).ceil() as u32,
            None => self.rng.random_range(8..=64),
        };
        let mut times: Vec<u64> = (0..count).map(|_| self.time()).collect();
        times.sort_unstable();
        for at_ms in times {
            let to = if self.rng.random() { Target::Leader } else { self.node() };
            self.add_request(at_ms, None, to);
        }
    }

    fn add_request(&mut self, at_ms: u64, after: Option<Trigger>, to: Target) {
        // Values are unique, and never 0, which Go's JSON may leave out.
        let key = self.requests / OPERATIONS_PER_KEY;
        let value = self.requests + 1;
        let from = self.last_written;
        let body = match self.rng.random_range(0..10) {
            0..4 => Operation::Read { key },
            4..6 if from > 0 => Operation::Cas { key, from, to: value },
            _ => Operation::Write { key, value },
        };
        self.requests += 1;
        self.last_written = if body.written().is_some() { value } else { from };
        self.plan.items.push(Item { at_ms, after, action: Action::Request { to, body } });
    }

    /// Cuts off one leader after another in the middle of its work, so that the logs differ in many
    /// terms. `Target::Sender` is the node that wrote the triggering line, here the leader.
    fn add_leader_churn(&mut self) {
        let timeout = self.plan.election_timeout_ms;
        let mut at_ms = 1;
        while at_ms < self.plan.heal_at_ms {
            let has_request = self.rng.random_ratio(2, 3);
            if has_request {
                self.add_request(at_ms, Some(Trigger::NewLeader), Target::Sender);
            }
            let awaits_entries = has_request && self.rng.random_ratio(3, 4);
            let after = if awaits_entries { Trigger::Entries } else { Trigger::Commit };
            let for_ms = self.rng.random_range(timeout..=2 * timeout);
            let action = Action::Partition { nodes: vec![Target::Sender], for_ms };
            self.plan.items.push(Item { at_ms, after: Some(after), action });
            at_ms += for_ms;
        }
    }

    /// Adds a random mix of faults. In lockstep, each seed leaves some kinds out, so that the
    /// others are not drowned (Groce et al., "Swarm Testing", 2012).
    fn add_faults(&mut self, allowed: &[FaultKind]) {
        let mut kinds = allowed.to_vec();
        kinds.retain(|_| !self.plan.lockstep || self.rng.random_ratio(2, 3));
        let kinds = if kinds.is_empty() { allowed } else { &kinds };
        let timeouts = (self.plan.heal_at_ms / self.plan.election_timeout_ms).max(2);
        let most = if self.plan.lockstep { timeouts } else { timeouts / 2 };
        for _ in 0..self.rng.random_range(most.div_ceil(4)..=most) {
            let Some(kind) = kinds.choose(&mut self.rng) else { return };
            let fault = self.fault(*kind, None);
            self.plan.items.push(fault);
        }
    }

    /// Alternates faults and pauses, as Maelstrom's fault injector (its "nemesis") does. Every
    /// other partition isolates the leader.
    fn add_periodic_faults(&mut self, kinds: &[FaultKind], interval_ms: u64) {
        let interval_ms = interval_ms.min(self.plan.heal_at_ms).max(1);
        let lengths = interval_ms.div_ceil(2)..=interval_ms * 3 / 2;
        let mut at_ms = interval_ms.min(self.plan.heal_at_ms / 4);
        let mut is_leaders_turn = false;
        while at_ms < self.plan.heal_at_ms
            && let Some(&kind) = kinds.choose(&mut self.rng)
        {
            let for_ms = self.rng.random_range(lengths.clone());
            is_leaders_turn ^= kind == FaultKind::Partition;
            if kind == FaultKind::Partition && is_leaders_turn {
                self.isolate_leader(at_ms, for_ms);
            } else {
                let fault = Item { at_ms, ..self.fault(kind, Some(for_ms)) };
                self.plan.items.push(fault);
            }
            at_ms += for_ms + self.rng.random_range(lengths.clone());
        }
    }

    /// Waits for a sign that there is a leader, and separates it from the others.
    fn isolate_leader(&mut self, at_ms: u64, for_ms: u64) {
        let after = Some(if self.requests > 0 { Trigger::Answer } else { Trigger::Line });
        let action = Action::Partition { nodes: vec![Target::Leader], for_ms };
        self.plan.items.push(Item { at_ms, after, action });
    }

    /// Draws a fault. One with a given duration waits for no trigger.
    fn fault(&mut self, kind: FaultKind, for_ms: Option<u64>) -> Item {
        use Trigger::*;
        let triggers =
            [Line, Save, Answer, VoteRequest, Vote, NewLeader, Entries, Acknowledgement, Commit];

        // Two in three partitions, cuts and crashes wait for a trigger, and then hit the node that
        // wrote that line. Other faults hit the leader or a random node.
        let is_aimed = matches!(kind, FaultKind::Partition | FaultKind::Cut | FaultKind::Crash);
        let after = triggers.choose(&mut self.rng).copied();
        let after = after.filter(|trigger| self.plan.lockstep || *trigger != Save);
        let waits = after.is_some() && is_aimed && for_ms.is_none() && self.rng.random_ratio(2, 3);
        let after = if waits { after } else { None };
        let subject = match after {
            Some(_) => Target::Sender,
            None if self.rng.random() => Target::Leader,
            None => self.node(),
        };

        // Draw the fault's strength and length, in proportion to the election timeout.
        let (timeout, percent) = (self.plan.election_timeout_ms, self.rng.random_range(10..=60));
        let for_ms = for_ms.unwrap_or_else(|| self.rng.random_range(timeout / 2..=4 * timeout));
        let up_to_ms = self.rng.random_range(timeout.div_ceil(8)..=2 * timeout).min(MAX_DELAY_MS);
        let action = match kind {
            FaultKind::Partition => {
                // Some other nodes may join the subject's side. The second draw favours few of
                // them.
                let companions = self.rng.random_range(0..=self.plan.node_count / 2);
                let companions = companions.saturating_sub(self.rng.random_range(0..=1));
                let others = Node::first(self.plan.node_count).map(Target::Node);
                let mut nodes = others.sample(&mut self.rng, companions.into());
                nodes.retain(|node| *node != subject);
                nodes.insert(0, subject);
                Action::Partition { nodes, for_ms }
            }
            FaultKind::Cut => {
                let other = Some(self.node()).filter(|node| *node != subject && self.rng.random());
                let other = other.unwrap_or(Target::All);
                let (from, to) =
                    if self.rng.random() { (subject, other) } else { (other, subject) };
                Action::Cut { from, to, for_ms }
            }
            FaultKind::Loss => Action::Loss { percent, for_ms },
            FaultKind::Delay => {
                let from = if self.rng.random() { subject } else { Target::All };
                Action::Delay { from, up_to_ms, for_ms }
            }
            FaultKind::Duplicate => Action::Duplicate { percent, up_to_ms, for_ms },
            FaultKind::Crash => Action::Crash {
                node: if self.rng.random_ratio(1, 8) { Target::All } else { subject },
                // A node that is back at once meets the messages of the term that it crashed in.
                for_ms: if self.rng.random() { 1 } else { for_ms },
            },
        };
        Item { at_ms: self.time(), after, action }
    }

    fn time(&mut self) -> u64 {
        self.rng.random_range(1..self.plan.heal_at_ms.max(2)).min(self.plan.heal_at_ms)
    }

    fn node(&mut self) -> Target {
        Target::Node(Node(self.rng.random_range(0..self.plan.node_count)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    fn settings() -> Settings {
        Settings { lockstep: true, faults: FaultKind::ALL.to_vec(), ..Settings::default() }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn a_plan_comes_back_from_its_file(seed: u64, nodes in 1..=9_u8, timeout in 1..=MAX_DELAY_MS) {
            let settings =
                Settings { node_count: Some(nodes), election_timeout_ms: Some(timeout), ..settings() };
            for plan in [settings.plan(seed), settings.calm_plan(), settings.probe_plan(), settings.failover_plan()] {
                prop_assert_eq!(Plan::from_json(&plan.to_json())?, plan);
            }
        }

        #[test]
        fn a_huge_number_anywhere_is_refused(seed: u64, which: prop::sample::Index) {
            let text = settings().plan(seed).to_json();
            let lines: Vec<_> = text.lines().filter(|line| line.contains("_ms")).collect();
            let line = which.get(&lines);
            let huge = line.replacen(": ", ": 99999999999", 1);
            prop_assert!(Plan::from_json(&text.replacen(line, &huge, 1)).is_err());
        }
    }

    #[test]
    fn an_interval_sets_the_length_of_faults_and_pauses() {
        let settings = Settings {
            faults: vec![FaultKind::Partition],
            duration_ms: Some(60_000),
            fault_interval_ms: Some(3_000),
            rate: Some(0.0),
            ..Settings::default()
        };
        let items = settings.plan(0).items;
        assert!(items.len() >= 7);
        for pair @ [one, next] in items.array_windows() {
            let length = one.action.duration_ms();
            let pause = next.at_ms - one.at_ms - length;
            assert!([length, pause].iter().all(|ms| (1_500..=4_500).contains(ms)), "{pair:?}");
        }
    }

    #[test]
    fn only_the_given_faults_are_drawn() {
        let settings = Settings { faults: vec![FaultKind::Partition], ..settings() };
        let items: Vec<_> = (0..50).flat_map(|seed| settings.plan(seed).items).collect();
        let is_partition = |planned: &&Item| matches!(planned.action, Action::Partition { .. });
        let (partitions, others): (Vec<_>, Vec<_>) = items.iter().partition(is_partition);
        assert!(partitions.len() >= 50);
        assert!(others.iter().all(|planned| matches!(planned.action, Action::Request { .. })));
    }
}
