//! Runs a plan in virtual time: one input, the node's output up to its `done`, and then the next input.
//!
//! A plan is a list of requests and faults, which a [`World`] carries out. `done` is the line with
//! which a node says that it has finished handling an input. Only one node runs at a time, so the
//! same plan gives the same run.

use crate::checker::Report;
use crate::plan::Plan;
use crate::protocol::{Cause, Node, excerpt};
use crate::world::{Input, NodeFailure, RunError, World};
use std::fmt;

const MAX_LINES_PER_STEP: u64 = 200_000;

/// Only so much of a run's output is kept for comparing it with another.
const MAX_TRANSCRIPT_BYTES: usize = 32 << 20;

/// The programs under test.
pub trait Nodes {
    /// Hands a node its input, and starts it first if that is necessary.
    fn write(&mut self, input: &Input) -> Result<(), RunError>;

    /// Waits for the next line of a node's standard output.
    fn read(&mut self, node: Node) -> Result<Result<String, NodeFailure>, RunError>;

    /// Returns a node's standard error since the last call, and any line that it wrote after
    /// `done`.
    fn end_step(&mut self, node: Node) -> Result<(Vec<String>, Option<String>), RunError>;

    /// Returns the last lines of a node's standard error.
    fn last_notes(&self, node: Node) -> Vec<String>;
}

/// Everything that the nodes wrote, in order.
#[derive(Debug, Default)]
pub struct Transcript {
    lines: Vec<(Node, String)>,
    bytes: usize,
}

/// The first line in which two runs of one plan differ.
#[derive(Debug)]
pub struct Difference {
    node: Node,
    lines: [Option<String>; 2],
}

/// Runs a plan to its end, and returns the report and all that the nodes wrote.
pub fn run(plan: &Plan, nodes: &mut dyn Nodes) -> Result<(Report, Transcript), RunError> {
    let mut world = World::new(plan);
    let mut transcript = Transcript::default();
    while let Some(input) = world.next_input(u64::MAX)? {
        nodes.write(&input)?;
        if let Some(failure) = step(&mut world, input.node, nodes, &mut transcript)? {
            world.fail(failure)?;
        }
    }
    // In virtual time, the computer never lags behind the clock.
    Ok((world.finish(0), transcript))
}

/// Reads a node's output up to its `done`, and returns its failure if it died or hung instead.
fn step(
    world: &mut World,
    node: Node,
    nodes: &mut dyn Nodes,
    transcript: &mut Transcript,
) -> Result<Option<NodeFailure>, RunError> {
    for _ in 0..MAX_LINES_PER_STEP {
        let line = match nodes.read(node)? {
            Ok(line) => line,
            Err(failure) => {
                nodes.end_step(node)?.0.iter().try_for_each(|note| world.note(node, note))?;
                return Ok(Some(failure));
            }
        };
        let is_done = world.output(node, &line)?;
        transcript.push(node, line);
        if !is_done {
            continue;
        }

        // The node's standard error is taken after its output, and nothing may follow `done`.
        let (notes, surplus) = nodes.end_step(node)?;
        if let Some(line) = surplus {
            return Err(Cause::AfterDone.in_line(node, &line).into());
        }
        notes.iter().try_for_each(|note| world.note(node, note))?;
        world.end_step();
        // A node that is done without having answered `init` fails at once, after a wait of 0
        // seconds.
        let lacks_init = !world.has_answered_init(node);
        return Ok(lacks_init.then(|| NodeFailure::silent(node, 0, nodes.last_notes(node))));
    }
    Err(RunError::Lines(node, MAX_LINES_PER_STEP))
}

impl Transcript {
    fn push(&mut self, node: Node, line: String) {
        self.bytes += line.len() + size_of::<(Node, String)>();
        if self.bytes <= MAX_TRANSCRIPT_BYTES {
            self.lines.push((node, line));
        }
    }

    pub fn difference(&self, other: &Self) -> Option<Difference> {
        let pairs = self.lines.iter().zip(&other.lines);
        let same = pairs.take_while(|(line, other_line)| line == other_line).count();
        let lines = [self, other].map(|transcript| transcript.lines.get(same));
        let (node, _) = lines[0].or(lines[1])?;
        let lines = lines.map(|written| written.map(|(_, line)| excerpt(line)));
        Some(Difference { node: *node, lines })
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [first, second] =
            self.lines.each_ref().map(|line| line.as_deref().unwrap_or("(nothing)"));
        write!(f, "{} wrote different lines for the same input:\n  {first}\n  {second}", self.node)
    }
}
