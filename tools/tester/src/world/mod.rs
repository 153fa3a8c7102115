//! Simulates the nodes' environment: time, network, disks and clients.
//!
//! [`World::next_input`] yields a line for a node, and [`World::output`] takes each line that a
//! node writes. Lines take effect one by one, so a crash can fall between any two.
//!
//! A run follows a [`Plan`], whose *items* are requests and faults. After the faults have healed, a
//! recovery phase checks that the cluster answers again. In *lockstep*, time is virtual, and a
//! *step* is one input with the node's output up to its `done`. Otherwise the caller supplies real
//! time.

mod clients;
mod error;
mod faults;
mod network;
mod probe;
mod recovery;
mod route;

#[cfg(test)]
pub(crate) use clients::Answered;
pub(crate) use clients::Request;
pub use error::{NodeFailure, RunError};

use crate::checker::{self, Ending, Record, Report};
use crate::generate::FaultKind;
use crate::infer::Inference;
use crate::plan::Plan;
use crate::protocol::{Cause, Message, Node, Operation, excerpt, joined_messages};
use crate::trace::{Source, Trace};
use clients::Clients;
use network::Network;
use probe::Probe;
use raftbank_bank::base::random::stream;
use rand::RngExt;
use recovery::Recovery;
use route::Flight;
use serde_json::json;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The most inputs in a run; in real time, in each ten seconds of its plan.
const MAX_STEPS: u64 = 200_000;

const MAX_MEMORY_MB: usize = 128;

/// The sender of the tester's own messages, as JSON.
const CONTROL: &str = "\"raftbank\"";

/// A time, and a number that keeps things of one time in the order in which they were scheduled.
type Slot = (u64, u64);

/// Something that is scheduled to happen.
#[derive(Debug)]
enum Due {
    Start(Node),
    Item(usize),
    TriggerTimeout(usize),
    FaultEnds,
    Wake(Node),
    Request(Node, Request),
    /// A message, and the fault that delayed or duplicated it.
    Arrival(Rc<Flight>, Option<FaultKind>),
    Heal,
    /// The next request of the recovery phase.
    Retry,
    ForceElection,
    End,
    /// The end of a probe, the run that measures the election timeout, if its nodes have sent each
    /// other nothing.
    EndIfSilent,
}

#[derive(Debug, Default)]
struct NodeState {
    is_up: bool,
    starts: u32,
    has_answered_init: bool,
    wake: Option<Slot>,
    disk: BTreeMap<String, Box<RawValue>>,
    last_input: Rc<str>,
}

/// A line for a node, with its line feed.
#[derive(Debug)]
pub struct Input {
    pub node: Node,
    pub line: Rc<str>,
    /// Whether the line is an `init`, which starts the node.
    pub is_init: bool,
}

/// One run of a plan.
#[derive(Debug)]
pub struct World {
    plan: Plan,
    queue: BTreeMap<Slot, Due>,
    scheduled: u64,
    nodes: Vec<NodeState>,
    network: Network,
    clients: Clients,
    inference: Inference,
    trace: Trace,
    /// The positions of the items that wait for their trigger, which is a kind of output line.
    waiting: Vec<usize>,
    /// In lockstep, the node whose output is awaited.
    stepping: Option<Node>,
    recovery: Option<Recovery>,
    retry: Option<Slot>,
    ending: Option<Ending>,
    last_to_succeed: Node,
    steps: u64,
    messages: u64,
    /// Bytes held in messages and on disks.
    held_bytes: usize,
    has_saved: bool,
    has_joined_lines: bool,
    probe: Option<Probe>,
    effects: BTreeMap<FaultKind, usize>,
}

impl World {
    pub fn new(plan: &Plan) -> Self {
        let mut world = Self {
            plan: plan.clone(),
            queue: BTreeMap::new(),
            scheduled: 0,
            nodes: Node::first(plan.node_count).map(|_| NodeState::default()).collect(),
            network: Network::new(plan),
            clients: Clients::new(plan),
            inference: Inference::new(plan.node_count),
            trace: Trace::default(),
            waiting: Vec::new(),
            stepping: None,
            recovery: None,
            retry: None,
            ending: None,
            last_to_succeed: Node(0),
            steps: 0,
            messages: 0,
            held_bytes: 0,
            has_saved: false,
            has_joined_lines: false,
            probe: plan.probe.then(|| Probe::new(plan.node_count)),
            effects: BTreeMap::new(),
        };
        for node in Node::first(plan.node_count) {
            world.schedule(0, Due::Start(node));
        }
        for (position, planned) in plan.items.iter().enumerate() {
            world.schedule(planned.at_ms.max(1), Due::Item(position));
        }
        // Crashed nodes restart at `heal_at_ms` at the latest, so the recovery phase begins just
        // after that.
        world.schedule(plan.heal_at_ms + 1, Due::Heal);
        world
    }

    /// The next input that is due by this time. In lockstep, time jumps to it.
    pub fn next_input(&mut self, until_ms: u64) -> Result<Option<Input>, RunError> {
        if !self.plan.lockstep {
            self.trace.now_ms = self.trace.now_ms.max(until_ms);
        }
        while self.ending.is_none()
            && let Some(entry) = self.queue.first_entry().filter(|next| next.key().0 <= until_ms)
        {
            let ((at_ms, _), due) = entry.remove_entry();
            self.trace.now_ms = self.trace.now_ms.max(at_ms);
            let is_init = matches!(due, Due::Start(_));
            if let Some((node, line)) = self.process(due) {
                self.count_step()?;
                let line = Rc::<str>::from(line);
                self.nodes[node.index()].last_input = line.clone();
                self.stepping = self.plan.lockstep.then_some(node);
                return Ok(Some(Input { node, line, is_init }));
            }
        }
        Ok(None)
    }

    /// Returns the time of the next scheduled event, or `None` once the run is over.
    pub fn next_time_ms(&self) -> Option<u64> {
        if self.is_over() { None } else { self.queue.first_key_value().map(|(slot, _)| slot.0) }
    }

    pub fn has_answered_init(&self, node: Node) -> bool {
        self.nodes[node.index()].has_answered_init
    }

    /// Takes a line of a node's standard output. True if it is `done`.
    pub fn output(&mut self, node: Node, line: &str) -> Result<bool, RunError> {
        if line.trim().is_empty() {
            return Ok(false);
        }
        let parsed = Message::parse(line);

        // Threads that write at once may put several whole messages on one line.
        if let Some(parts) = parsed.is_err().then(|| joined_messages(line)).flatten() {
            self.has_joined_lines = true;
            return parts.into_iter().try_fold(false, |is_done, part| {
                if is_done {
                    Err(Cause::AfterDone.in_line(node, part).into())
                } else {
                    self.output(node, part)
                }
            });
        }
        let is_done = parsed.and_then(|message| self.route(node, &message));
        let is_done = is_done.map_err(|cause| cause.in_line(node, line))?;
        self.check_memory()?;
        Ok(is_done)
    }

    /// Takes a line of a node's standard error. In lockstep, it follows the step's output.
    pub fn note(&mut self, node: Node, line: &str) -> Result<(), RunError> {
        self.trace.add_note(node, line, !self.nodes[node.index()].is_up);
        self.check_memory()
    }

    /// Ends a step in lockstep. A crash during the step is logged here, after the node's last
    /// notes.
    pub(crate) fn end_step(&mut self) {
        if let Some(node) = self.stepping.take().filter(|node| !self.nodes[node.index()].is_up) {
            self.log_crash(node);
        }
    }

    /// Ends the run. A node that fails before its first `init_ok` has not been tested at all.
    pub fn fail(&mut self, failure: NodeFailure) -> Result<(), RunError> {
        let state = &self.nodes[failure.node.index()];
        if state.starts <= 1 && !state.has_answered_init {
            return Err(RunError::Init(failure));
        }
        let last_input = excerpt(state.last_input.trim_end());
        self.log_crash(failure.node);
        self.ending = Some(Ending::NodeFailed { failure, last_input });
        Ok(())
    }

    /// Checks the run. `lag_ms` is the longest time for which the caller fell behind its clock
    /// after healing.
    ///
    /// A run that is not over is checked as far as it has got, and need not have made progress.
    pub fn finish(mut self, lag_ms: u64) -> Report {
        if self.plan.elections_only {
            self.inference.doubt_logs(|| "the plan has elections_only".to_owned());
        }
        self.inference.finish(&mut self.trace);
        checker::check(&Record {
            plan: self.plan,
            trace: self.trace,
            history: self.clients.history,
            inference: self.inference,
            ending: self.ending.unwrap_or(Ending::Completed),
            steps: self.steps,
            has_saved: self.has_saved,
            has_joined_lines: self.has_joined_lines,
            lag_ms,
            last_errors: self.clients.last_errors,
            effects: self.effects,
            election_timeout_ms: self.probe.and_then(|probe| probe.election_timeout_ms()),
        })
    }

    pub fn is_over(&self) -> bool {
        self.ending.is_some()
    }

    pub fn has_healed(&self) -> bool {
        self.recovery.is_some()
    }

    fn schedule(&mut self, at_ms: u64, due: Due) -> Slot {
        self.scheduled += 1;
        self.queue.insert((at_ms, self.scheduled), due);
        (at_ms, self.scheduled)
    }

    fn count_effects(&mut self, faults: impl IntoIterator<Item = FaultKind>) {
        faults.into_iter().for_each(|kind| *self.effects.entry(kind).or_default() += 1);
    }

    fn count_step(&mut self) -> Result<(), RunError> {
        let periods = if self.plan.lockstep { 1 } else { self.plan.heal_at_ms.div_ceil(10_000) };
        let limit = MAX_STEPS * periods.max(1);
        self.steps += 1;
        if self.steps > limit { Err(RunError::Steps(limit)) } else { Ok(()) }
    }

    fn check_memory(&self) -> Result<(), RunError> {
        let is_over = self.held_bytes + self.trace.bytes() > MAX_MEMORY_MB << 20;
        if is_over { Err(RunError::Memory(MAX_MEMORY_MB)) } else { Ok(()) }
    }

    /// Carries out what is due, and returns the node and the line if that is an input for one.
    fn process(&mut self, due: Due) -> Option<(Node, String)> {
        match due {
            // These four are inputs for a node, unless it is down or the message is lost.
            Due::Start(node) => return Some((node, self.start(node))),
            Due::Wake(node) => {
                self.nodes[node.index()].wake = None;
                return Some((node, self.input_line(CONTROL, node, r#"{"type":"wake"}"#)));
            }
            Due::Request(node, request) if self.nodes[node.index()].is_up => {
                let mut body = json!(request.operation);
                body["msg_id"] = request.msg_id.into();
                let source = format!("\"c{}\"", request.client);
                return Some((node, self.input_line(&source, node, &body.to_string())));
            }
            Due::Arrival(flight, fault) => return self.arrive(&flight, fault),
            Due::Request(..) => {}

            // An item with a trigger waits for it, and starts without it when the wait is over.
            Due::Item(position) if self.plan.items[position].after.is_some() => {
                self.await_trigger(position)
            }
            Due::TriggerTimeout(position) => {
                self.start_waiting(|waiting, _| waiting == position, None)
            }
            Due::Item(position) => self.start_item(position, None),
            Due::FaultEnds => self.network.update(&mut self.trace),

            // Healing drops the items that still wait, and begins the recovery phase.
            Due::Heal => {
                self.waiting.clear();
                self.recovery =
                    Some(Recovery::new(&self.plan, self.trace.last() + 1, self.trace.now_ms));
                self.retry();
            }
            Due::Retry => self.retry(),
            Due::ForceElection => self.force_election(),
            Due::EndIfSilent if self.messages > 0 => {}
            Due::End | Due::EndIfSilent => self.ending = Some(Ending::Completed),
        }
        None
    }

    fn input_line(&self, source: &str, node: Node, body: &str) -> String {
        let now = self.plan.lockstep.then(|| format!(r#","now":{}"#, self.trace.now_ms));
        // Maelstrom numbers its messages, and some nodes require the field.
        let (id, now) = (self.steps, now.unwrap_or_default());
        format!(r#"{{"id":{id},"src":{source},"dest":"{node}"{now},"body":{body}}}"#) + "\n"
    }

    /// Starts or restarts a node, and returns its `init`. In lockstep, that has a seed and its
    /// disk.
    fn start(&mut self, node: Node) -> String {
        // A rendered log takes one of these two lines, depending on whether it has Raft's events.
        self.trace.add(Source::Start, format_args!("START {node}"));
        self.trace.add(Source::Boot, format_args!("BOOT {node}"));
        let state = &mut self.nodes[node.index()];
        if state.starts > 0 {
            self.inference.restart(node, &mut self.trace);
        }
        state.is_up = true;
        state.has_answered_init = false;
        state.starts += 1;
        let all: Vec<_> =
            Node::first(self.plan.node_count).map(|member| member.to_string()).collect();
        let mut body =
            format!(r#"{{"type":"init","msg_id":1,"node_id":"{node}","node_ids":{}"#, json!(all));
        if !self.plan.lockstep {
            return self.input_line("\"c0\"", node, &(body + "}"));
        }
        let seed: u32 =
            stream(self.plan.node_seed, &format!("{node} life {}", state.starts)).random();
        let disk = serde_json::to_string(&state.disk).expect("its keys are strings");
        body += &format!(r#","seed":{seed},"disk":{disk}}}"#);
        self.input_line(CONTROL, node, &body)
    }

    fn request(&mut self, node: Node, operation: Operation) {
        if let Some(request) = self.clients.send(node, operation, &mut self.trace) {
            self.schedule(self.trace.now_ms, Due::Request(node, request));
        }
    }

    /// Sends the next request of the recovery phase, or ends a run that has stalled.
    fn retry(&mut self) {
        let Some(recovery) = &mut self.recovery else { return };
        let waited_ms = self.trace.now_ms - recovery.progress_ms;
        if waited_ms >= self.plan.progress_timeout_ms {
            self.ending = Some(Ending::Stalled { since_ms: recovery.progress_ms });
            return;
        }
        let (node, operation) = recovery.next_request(waited_ms);
        self.request(node, operation);
        // Backing off keeps a stalled leader's log short.
        let timeout_ms = self.plan.election_timeout_ms;
        let delay_ms = (waited_ms / 8).clamp(timeout_ms.div_ceil(4), timeout_ms);
        self.retry = Some(self.schedule(self.trace.now_ms + delay_ms, Due::Retry));
    }
}
