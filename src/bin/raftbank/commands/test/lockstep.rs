//! The pool of node processes for lockstep runs, in which the tester supplies time and randomness.
//!
//! In lockstep, one node at a time gets one input, and answers until it says that it is done. The
//! tester decides the order, and [`Pool`] carries the lines to and from the processes.

#![expect(clippy::disallowed_types, reason = "a node that hangs does so in real time")]

use super::process::{INIT_TIMEOUT, Process, exchange};
use super::program::Program;
use raftbank_tester::lockstep::Nodes;
use raftbank_tester::{Input, Node, NodeFailure, RunError};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

const STEP_TIMEOUT: Duration = Duration::from_secs(5);

/// The longest wait. Ctrl-C wakes only one thread, so the others must look for it.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// A process for each node, which is kept from run to run because starting one is slow.
pub(super) struct Pool<'a> {
    program: Program<'a>,
    /// Whether each start of a node gets a new process. Otherwise a second `init` resets the old
    /// one.
    is_fresh: bool,
    processes: BTreeMap<Node, Process>,
    /// The start and the timeout of the current step.
    step: (Instant, Duration),
}

impl<'a> Pool<'a> {
    pub(super) fn new(program: Program<'a>, is_fresh: bool) -> Self {
        Self { program, is_fresh, processes: BTreeMap::new(), step: (Instant::now(), STEP_TIMEOUT) }
    }

    /// Ends the processes, which a failed run may have left in the middle of a step.
    pub(super) fn clear(&mut self) {
        self.processes.clear();
    }

    fn process(&mut self, node: Node) -> &mut Process {
        self.processes.get_mut(&node).expect("a node's first input is init")
    }
}

impl Nodes for Pool<'_> {
    fn write(&mut self, Input { node, line, is_init, .. }: &Input) -> Result<(), RunError> {
        if *is_init && self.is_fresh {
            self.processes.remove(node);
        }
        if !self.processes.contains_key(node) {
            self.processes.insert(*node, Process::spawn(*node, self.program)?);
        }
        self.step = (Instant::now(), if *is_init { INIT_TIMEOUT } else { STEP_TIMEOUT });
        self.process(*node).write(line);
        Ok(())
    }

    fn read(&mut self, node: Node) -> Result<Result<String, NodeFailure>, RunError> {
        let (began, timeout) = self.step;
        let program = self.program;
        let process = self.process(node);
        loop {
            program.check_interrupt()?;
            if let Some(line) = process.next_line()? {
                return Ok(Ok(line));
            }
            let left = timeout.saturating_sub(began.elapsed());
            if left.is_zero() || process.has_closed_output() {
                return Ok(Err(process.failure(timeout)?));
            }
            exchange(std::slice::from_mut(process), left.min(POLL_INTERVAL))?;
        }
    }

    fn end_step(&mut self, node: Node) -> Result<(Vec<String>, Option<String>), RunError> {
        let process = self.process(node);
        process.read_notes()?;
        let mut rest = std::iter::from_fn(|| process.next_line().transpose());
        let surplus = rest.find(|line| !line.as_ref().is_ok_and(String::is_empty)).transpose()?;
        Ok((process.take_notes(), surplus))
    }

    fn last_notes(&self, node: Node) -> Vec<String> {
        self.processes.get(&node).map_or_default(Process::last_notes)
    }
}
