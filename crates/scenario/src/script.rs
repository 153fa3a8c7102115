//! Parses a scenario file: blocks of statements, each with its expected transcript.
//!
//! ```text
//! # An optional first comment: one sentence that the scenario shows.
//! cluster servers=3 leader=S1
//! Alice: transfer Bob 4
//! run 2s  # long enough for a commit
//! ---
//! Alice #1 → S1: pays Bob 4
//! …
//!
//! check
//! ---
//! …
//! ```
//!
//! A line `---` ends a block's statements. Their transcript follows it, up to a blank line. Among
//! the statements, blank lines and `#` comments are ignored. The last block may omit its
//! transcript.

use super::opening::Opening;
use super::statement::{PATIENCE, Statement, patience_for, statements_with};
use super::{ScenarioError, comment, order};
use raftbank_input::{self as input, InputError};
use std::fmt::Write;

const DIVIDER: &str = "---";

const MAX_LINES: usize = 10_000;

/// A parsed scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    /// The comment in the first line, which says what the scenario shows. Empty if there is none.
    pub claim: String,
    /// The blocks; never empty.
    pub blocks: Vec<Block>,
}

/// A group of statements and their expected transcript.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Block {
    /// The lines as they were written, including comments.
    pub source: Vec<String>,
    /// The statements, each with its line.
    pub statements: Vec<(usize, Statement)>,
    /// The transcript below `---`, if there is one.
    pub expected: Option<Vec<String>>,
}

impl Scenario {
    /// Parses a scenario and validates the order of its statements.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        let error = ScenarioError::of_line;
        if text.len() > input::MAX_BYTES {
            return Err(error(1, InputError::TooLong.to_string()));
        }
        let text = &input::normalize(text);
        if text.lines().count() > MAX_LINES {
            let message = format!("a scenario has at most {MAX_LINES} lines");
            return Err(error(MAX_LINES + 1, message));
        }

        // The blocks keep the first comment too, like any other.
        let first = text.trim_start().lines().next().unwrap_or_default();
        let claim = first.strip_prefix('#').unwrap_or_default().trim();

        // Parse each line on its own, and then check that the statements are in a valid order.
        let mut scenario = Self { claim: claim.to_owned(), blocks: blocks(text)? };
        let statements: Vec<_> = scenario.statements().collect();
        if statements.is_empty() {
            let message = "there is no statement, such as 'cluster servers=3'".to_owned();
            return Err(error(text.lines().count().max(1), message));
        }
        order::check(&statements)?;
        scenario.check_marks()?;
        scenario.open_views_first();
        Ok(scenario)
    }

    /// Moves each `show` up to its `step`, because the view counts for an `expect` above it too.
    fn open_views_first(&mut self) {
        let statements = self.blocks.iter_mut().flat_map(|block| &mut block.statements);
        let mut below: Option<&mut (usize, Statement)> = None;
        for above in statements.rev() {
            if let Some(show @ (_, Statement::Show(_))) = below
                && !matches!(above.1, Statement::Step(_))
            {
                std::mem::swap(show, above);
            }
            below = Some(above);
        }
    }

    /// Iterates over the statements, each with its line number.
    pub fn statements(&self) -> impl Iterator<Item = (usize, &Statement)> {
        let statements = self.blocks.iter().flat_map(|block| &block.statements);
        statements.map(|(line, statement)| (*line, statement))
    }

    /// Iterates over the statements as they were written, without comments.
    pub(super) fn written_lines(&self) -> impl Iterator<Item = &str> {
        let source = self.blocks.iter().flat_map(|block| &block.source);
        source.map(|line| comment::strip(line)).filter(|line| !line.is_empty())
    }

    /// Returns the settings of the first cluster.
    pub fn opening(&self) -> &Opening {
        let opening = self.statements().find_map(|(_, statement)| match statement {
            Statement::Cluster(opening) => Some(&**opening),
            _ => None,
        });
        opening.expect("a parsed scenario sets up a cluster")
    }

    /// Whether the scenario has steps or a goal.
    pub fn is_lesson(&self) -> bool {
        let mut statements = self.statements();
        statements
            .any(|(_, statement)| matches!(statement, Statement::Step(_) | Statement::Goal(_)))
    }

    /// Returns the title, if there is one.
    pub fn title(&self) -> Option<&str> {
        self.statements().find_map(|(_, statement)| match statement {
            Statement::Title(title) => Some(title.as_str()),
            _ => None,
        })
    }

    /// Formats the scenario as text, with these transcripts.
    pub fn print(&self, outputs: &[Vec<String>]) -> String {
        assert_eq!(outputs.len(), self.blocks.len(), "each block has its output");
        let mut text = String::new();
        for (block, output) in self.blocks.iter().zip(outputs) {
            if !text.is_empty() {
                text.push('\n');
            }
            let lines = block.source.iter().map(String::as_str);
            let lines = lines.chain([DIVIDER]).chain(output.iter().map(String::as_str));
            lines.for_each(|line| writeln!(text, "{line}").expect("a String takes any text"));
        }
        text
    }
}

fn blocks(text: &str) -> Result<Vec<Block>, ScenarioError> {
    let mut blocks = Vec::new();
    let mut patience = PATIENCE;
    let mut lines = text.lines().enumerate().map(|(position, line)| (position + 1, line));
    loop {
        // Read statements up to the divider, or to the end of the text.
        let mut block = Block { source: Vec::new(), statements: Vec::new(), expected: None };
        let mut divided = false;
        for (number, line) in lines.by_ref() {
            let line = line.trim_end();
            if line.trim_start() == DIVIDER {
                divided = true;
                break;
            }
            if line.is_empty() && block.source.is_empty() {
                continue;
            }
            block.source.push(line.to_owned());
            let line = comment::strip(line);
            if !line.is_empty() {
                for statement in statements_with(patience, number, line)? {
                    if let Statement::Cluster(opening) = &statement {
                        patience = patience_for(&opening.config);
                    }
                    block.statements.push((number, statement));
                }
            }
        }

        // The expected transcript follows the divider, up to a blank line.
        if divided {
            let output = lines.by_ref().map(|(_, line)| line.trim_end());
            let output = output.take_while(|line| !line.is_empty());
            block.expected = Some(output.map(str::to_owned).collect());
        }
        while block.source.last().is_some_and(String::is_empty) {
            block.source.pop();
        }

        // Only the last block can lack a divider. If it is empty too, it is no block.
        if divided || !block.source.is_empty() {
            blocks.push(block);
        }
        if !divided {
            return Ok(blocks);
        }
    }
}
