//! Executes the requests and faults of a plan.
//!
//! An item of the plan starts at its time, or first waits for a trigger: a kind of line that some
//! node writes, such as a vote. That aims a fault at a moment of the protocol.

use super::network::Condition;
use super::{Due, World};
use crate::generate::FaultKind;
use crate::plan::{Action, Target, Trigger};
use crate::protocol::Node;
use crate::trace::Source::Tester;

/// In election timeouts: the longest wait for a trigger. An unrecognised protocol never produces
/// one.
const TRIGGER_TIMEOUT: u64 = 3;

impl World {
    pub(super) fn await_trigger(&mut self, position: usize) {
        self.waiting.push(position);
        let at_ms = self.trace.now_ms + TRIGGER_TIMEOUT * self.plan.election_timeout_ms;
        self.schedule(at_ms, Due::TriggerTimeout(position));
    }

    /// Starts the first waiting item that is triggered by a line of these kinds from `sender`.
    pub(super) fn trigger(&mut self, sender: Node, kinds: &[Trigger]) {
        let fits = |trigger: Trigger| trigger == Trigger::Line || kinds.contains(&trigger);
        self.start_waiting(|_, after| after.is_some_and(fits), Some(sender));
    }

    /// Starts the first waiting item that fits.
    pub(super) fn start_waiting(
        &mut self,
        fits: impl Fn(usize, Option<Trigger>) -> bool,
        sender: Option<Node>,
    ) {
        let is_triggered = |waiting: &usize| fits(*waiting, self.plan.items[*waiting].after);
        if let Some(position) = self.waiting.iter().position(is_triggered) {
            let started = self.waiting.remove(position);
            self.start_item(started, sender);
        }
    }

    /// Carries out the plan's item at this position. `sender` wrote the line that triggered it.
    pub(super) fn start_item(&mut self, position: usize, sender: Option<Node>) {
        let action = self.plan.items[position].action.clone();
        let until_ms = (self.trace.now_ms + action.duration_ms()).min(self.plan.heal_at_ms);

        // Roles such as "the leader" are resolved at this moment.
        let leader = self.inference.leader().unwrap_or(self.last_to_succeed);
        let node_count = self.plan.node_count;
        let is = |target: Target, node: Node| match target {
            Target::Node(named) => node == named,
            Target::Leader => node == leader,
            Target::Sender => node == sender.unwrap_or(leader),
            Target::All => true,
        };
        let named = |target| Node::first(node_count).filter(move |node| is(target, *node));
        let healthy = Condition::default();

        // Requests and crashes act on nodes. Every other action puts a condition on some links.
        let (affects, condition): (&dyn Fn(Node, Node) -> bool, _) = match action {
            Action::Request { to, body } => {
                return named(to).for_each(|node| self.request(node, body));
            }
            Action::Crash { node, .. } => {
                return named(node).for_each(|node| self.crash(node, until_ms));
            }
            Action::Partition { ref nodes, .. } => {
                let is_inside = move |node| nodes.iter().any(|target| is(*target, node));
                let partitioned = Condition { is_partitioned: true, ..healthy };
                (&move |from, to| is_inside(from) != is_inside(to), partitioned)
            }
            Action::Cut { from, to, .. } => (
                &move |one, other| is(from, one) && is(to, other),
                Condition { is_cut: true, ..healthy },
            ),
            Action::Loss { percent, .. } => {
                (&|_, _| true, Condition { loss_percent: percent, ..healthy })
            }
            Action::Delay { from, up_to_ms, .. } => {
                (&move |node, _| is(from, node), Condition { delay_ms: up_to_ms, ..healthy })
            }
            Action::Duplicate { percent, up_to_ms, .. } => (
                &|_, _| true,
                Condition { duplicate_percent: percent, duplicate_delay_ms: up_to_ms, ..healthy },
            ),
        };
        self.network.add_fault(affects, condition, until_ms, &mut self.trace);
        self.schedule(until_ms, Due::FaultEnds);
    }

    fn crash(&mut self, node: Node, until_ms: u64) {
        let state = &mut self.nodes[node.index()];
        if !std::mem::replace(&mut state.is_up, false) {
            return;
        }
        if let Some(wake) = state.wake.take() {
            self.queue.remove(&wake);
        }
        // If the node is still handling an input, its standard error has yet to be read. `end_step`
        // then logs the crash after those lines.
        if self.stepping != Some(node) {
            self.log_crash(node);
        }
        self.count_effects([FaultKind::Crash]);
        self.schedule(until_ms, Due::Start(node));
    }

    pub(super) fn log_crash(&mut self, node: Node) {
        self.trace.add(Tester, format_args!("CRASH {node}"));
    }
}
