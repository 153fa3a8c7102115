//! Runs a plan by this machine's clock, with nodes that keep their own time.
//!
//! A plan is a list of requests and faults. The tester's [`World`] plays the network and the
//! clients, and this module moves lines between it and the nodes' processes.

#![expect(clippy::disallowed_types, reason = "this is where real time enters a run")]

use super::process::{INIT_TIMEOUT, Process, exchange};
use super::program::Program;
use raftbank_tester::{Node, Plan, Report, RunError, World};
use std::time::{Duration, Instant};

/// The longest wait, so that a stall of this machine shows as a late return.
const POLL_INTERVAL_MS: u64 = 20;

/// Runs a plan to its end, or until Ctrl-C, and checks what has happened by then.
pub(super) fn run(plan: &Plan, program: Program) -> Result<Report, RunError> {
    let nodes = Node::first(plan.node_count());
    let processes = nodes.clone().map(|node| Process::spawn(node, program));
    let mut cluster =
        Cluster { world: World::new(plan), processes: processes.collect::<Result<_, _>>()? };

    // The run's clock does not start until all nodes are ready.
    let spawned = Instant::now();
    while let Some(late) = nodes.clone().find(|node| !cluster.world.has_answered_init(*node))
        && !cluster.world.is_over()
    {
        program.check_interrupt()?;
        if spawned.elapsed() > INIT_TIMEOUT {
            cluster.world.fail(cluster.processes[late.index()].failure(INIT_TIMEOUT)?)?;
        }
        cluster.deliver(0)?;
        cluster.collect(POLL_INTERVAL_MS, || 0)?;
    }

    // The loop waits for output, or for the world's next input. It also measures how far this
    // machine falls behind after the faults have healed, so that its stall is not blamed on a node.
    let began = Instant::now();
    let now_ms = || began.elapsed().as_millis() as u64;
    let mut lag_ms = 0;
    while let Some(next_ms) = cluster.world.next_time_ms()
        && !program.is_interrupted()
    {
        let before_ms = now_ms();
        let wait_ms = next_ms.saturating_sub(before_ms).min(POLL_INTERVAL_MS);
        cluster.collect(wait_ms, now_ms)?;
        if cluster.world.has_healed() {
            lag_ms = lag_ms.max(now_ms().saturating_sub(before_ms + wait_ms));
        }
    }
    drop(cluster.processes);
    Ok(cluster.world.finish(lag_ms))
}

struct Cluster {
    world: World,
    processes: Vec<Process>,
}

impl Cluster {
    fn deliver(&mut self, now_ms: u64) -> Result<(), RunError> {
        while let Some(input) = self.world.next_input(now_ms)? {
            self.processes[input.node.index()].write(&input.line);
        }
        Ok(())
    }

    /// Waits for output, delivers what has become due meanwhile, and takes the output.
    fn collect(&mut self, wait_ms: u64, now_ms: impl Fn() -> u64) -> Result<(), RunError> {
        exchange(&mut self.processes, Duration::from_millis(wait_ms))?;
        self.deliver(now_ms())?;
        for (node, process) in Node::first(u8::MAX).zip(&mut self.processes) {
            if self.world.is_over() {
                break;
            }
            process.take_notes().iter().try_for_each(|note| self.world.note(node, note))?;
            let mut is_quiet = true;
            while let Some(line) = process.next_line()? {
                self.world.output(node, &line)?;
                is_quiet = false;
            }
            // A node that has exited is reported only after its remaining output has been taken.
            if process.has_closed_output() || is_quiet && process.has_exited() {
                let failure = process.failure(Duration::ZERO)?;
                process.take_notes().iter().try_for_each(|note| self.world.note(node, note))?;
                self.world.fail(failure)?;
            }
        }
        Ok(())
    }
}
