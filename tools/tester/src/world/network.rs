//! The links between nodes. Delays and losses are drawn by `Channel`, the network model of
//! Raftbank's own simulator, which is set to the faults that are active.

use crate::generate::FaultKind;
use crate::plan::Plan;
use crate::protocol::Node;
use crate::trace::{Source::Tester, Trace};
use raftbank_bank::base::random::{CERTAIN, Rng, stream};
use raftbank_bank::base::{Endpoint, ServerId, Span, Time};
use raftbank_bank::channel::{Channel, DELAY_SHORTEST, Fate, LinkSettings, Settings};
use rand::RngExt;
use std::collections::BTreeMap;

pub(super) type Link = (Node, Node);

/// The faults of a link. Where faults overlap, the worst applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Condition {
    pub is_partitioned: bool,
    pub is_cut: bool,
    pub loss_percent: u8,
    pub delay_ms: u64,
    pub duplicate_percent: u8,
    pub duplicate_delay_ms: u64,
}

#[derive(Debug)]
struct Fault {
    links: Vec<Link>,
    condition: Condition,
    until_ms: u64,
}

#[derive(Debug)]
pub(super) struct Network {
    channel: Channel,
    /// Each link has its own random stream, so that traffic on one does not shift the others' delays.
    links: BTreeMap<Link, (Condition, Rng)>,
    faults: Vec<Fault>,
    /// The longest delay of a healthy link.
    delay_max: Span,
}

impl Network {
    pub(super) fn new(plan: &Plan) -> Self {
        // In lockstep, time is virtual and counts whole milliseconds. At least one must pass
        // between a message and its answer.
        let delay_min = if plan.lockstep { Span::ms(1) } else { DELAY_SHORTEST };
        let delay_max = Span::ms(2 * plan.latency_ms).max(delay_min);
        let nodes = Node::first(plan.node_count);
        let links = nodes.clone().flat_map(|from| nodes.clone().map(move |to| (from, to)));
        let state =
            |(from, to)| (Condition::default(), stream(plan.link_seed, &format!("{from} {to}")));
        Self {
            channel: Channel::new(Settings { delay_min, delay_max, ..Settings::default() }),
            links: links.filter(|(from, to)| from != to).map(|link| (link, state(link))).collect(),
            faults: Vec::new(),
            delay_max,
        }
    }

    pub(super) fn add_fault(
        &mut self,
        affects: impl Fn(Node, Node) -> bool,
        condition: Condition,
        until_ms: u64,
        trace: &mut Trace,
    ) {
        let links = self.links.keys().copied().filter(|(from, to)| affects(*from, *to)).collect();
        self.faults.push(Fault { links, condition, until_ms });
        self.update(trace);
    }

    /// Ends the faults whose time is over, and logs each link that changes.
    pub(super) fn update(&mut self, trace: &mut Trace) {
        self.faults.retain(|fault| fault.until_ms > trace.now_ms);
        self.channel.heal();
        for (link @ (from, to), (condition, _)) in &mut self.links {
            // Rebuild the link from the faults that remain on it.
            let faults = self.faults.iter().filter(|fault| fault.links.contains(link));
            let worst =
                faults.fold(Condition::default(), |worst, fault| worst.with(fault.condition));
            let (sender, receiver) = (endpoint(*from), endpoint(*to));
            if worst.is_down() {
                self.channel.cut(sender, receiver);
            }
            let usual = self.channel.link(sender, receiver);
            let delay_max = usual.delay_max.max(Span::ms(worst.delay_ms));
            let loss = CERTAIN / 100 * u32::from(worst.loss_percent);
            let settings = LinkSettings { delay_max, loss, ..usual };
            self.channel.set_link(sender, receiver, Some(settings));

            // A link that stays cut needs no new line.
            let before = std::mem::replace(condition, worst);
            if before != worst && !(before.is_down() && worst.is_down()) {
                let (kind, fields) = worst.line();
                trace.add(Tester, format_args!("{kind} {from} -> {to}{fields}"));
            }
        }
    }

    /// Returns the arrival times of a message and of its duplicate.
    pub(super) fn send(&mut self, link: Link, may_repeat: bool, now_ms: u64) -> [Option<u64>; 2] {
        let Some((condition, rng)) = self.links.get_mut(&link) else {
            // A message to oneself uses no link.
            return [Some(now_ms + 1), None];
        };
        let fate = self.channel.send(endpoint(link.0), endpoint(link.1), Time(now_ms * 1000), rng);
        let Fate::Arrives { first, .. } = fate else { return [None, None] };
        let at_ms = first.at.0 / 1000;
        // Duplicates are drawn here. The channel's own copies would come as early as their
        // originals, and so test nothing.
        let percent = u32::from(condition.duplicate_percent);
        let is_repeated = may_repeat && percent > 0 && rng.random_ratio(percent, 100);
        let copy_delay_ms = is_repeated.then(|| rng.random_range(0..=condition.duplicate_delay_ms));
        [Some(at_ms), copy_delay_ms.map(|delay_ms| at_ms + delay_ms)]
    }

    /// Whether only a delay fault explains that a message takes so long.
    pub(super) fn is_late(&self, (from, to): Link, delay_ms: u64) -> bool {
        from != to && Span::ms(delay_ms) > self.delay_max
    }

    /// Returns the faults that explain a message which this link has just dropped.
    pub(super) fn causes_of_drop(&self, link: Link) -> impl Iterator<Item = FaultKind> + use<> {
        let condition = self.links.get(&link).map_or_default(|(condition, _)| *condition);
        let causes = [
            condition.is_partitioned.then_some(FaultKind::Partition),
            condition.is_cut.then_some(FaultKind::Cut),
            (!condition.is_down() && condition.loss_percent > 0).then_some(FaultKind::Loss),
        ];
        causes.into_iter().flatten()
    }

    /// False if the link is cut when a message would arrive.
    pub(super) fn arrive(&mut self, (from, to): Link) -> bool {
        from == to || self.channel.arrive(endpoint(from), endpoint(to)).is_ok()
    }
}

impl Condition {
    fn is_down(self) -> bool {
        self.is_partitioned || self.is_cut
    }

    fn with(self, other: Self) -> Self {
        Self {
            is_partitioned: self.is_partitioned || other.is_partitioned,
            is_cut: self.is_cut || other.is_cut,
            loss_percent: self.loss_percent.max(other.loss_percent),
            delay_ms: self.delay_ms.max(other.delay_ms),
            duplicate_percent: self.duplicate_percent.max(other.duplicate_percent),
            duplicate_delay_ms: self.duplicate_delay_ms.max(other.duplicate_delay_ms),
        }
    }

    /// The kind and the fields of its line in the log.
    fn line(self) -> (&'static str, String) {
        let amounts = [
            ("loss", self.loss_percent.into(), "%"),
            ("delay", self.delay_ms, "ms"),
            ("duplicates", self.duplicate_percent.into(), "%"),
        ];
        let amounts = amounts.iter().filter(|(_, amount, _)| *amount > 0);
        let fields: String =
            amounts.map(|(name, amount, unit)| format!(" {name}={amount}{unit}")).collect();
        match (self.is_down(), fields.is_empty()) {
            (true, _) => ("CUT", String::new()),
            (false, true) => ("MEND", fields),
            (false, false) => ("DEGRADE", fields),
        }
    }
}

fn endpoint(node: Node) -> Endpoint {
    Endpoint::Server(ServerId::new(node.0 + 1).expect("a plan has nine nodes at most"))
}
