//! The Ledger's configuration blocks, which change the members. Each lists its members, so its
//! column is wider than the others.

use super::Painter;
use super::layout::Layout;
use crate::features::diagram::text_width::tight_width;
use crate::model::queries::membership::member_lines;
use crate::model::standing::logs::Logs;
use crate::model::workspace::heights::{BlocksPane, IndexRange};
use raftbank_bank::base::{Index, Membership, ServerId};
use raftbank_view::{ClusterView, ServerView, Share, Tally};

/// The font size of the members' names, in pixels.
const FONT: f64 = 12.0;

/// The room after the names for the arrow of nextIndex, in pixels.
const ARROW_ROOM: u64 = 20;

/// The room before the names for the marks of payments, if the block has both, in pixels.
const PAYMENTS_ROOM: u64 = 28;

/// The least height of a block that has room for two lines, in pixels.
const TWO_LINES_HEIGHT: u64 = 30;

/// A configuration block in one server's log.
pub(super) struct Configuration {
    pub server: ServerId,
    pub index: u64,
    /// Its members, for screen readers.
    pub name: String,
    /// Its members, in one or two lines.
    lines: Vec<String>,
    /// The x of these lines within the block, which is after the term and any payments.
    indent: u64,
    /// The width by which it exceeds an ordinary block.
    extra_width: u64,
}

impl Configuration {
    /// Finds the configuration blocks in a range of indexes.
    fn all(view: &ClusterView, logs: &Logs, heights: IndexRange, layout: &Layout) -> Vec<Self> {
        let read = |server: &ServerView, index: u64| {
            let entry = server.log.entry(Index(index))?;
            let block = logs.block_of(server.id, Index(index))?;
            let members = block.body().membership.as_ref()?;
            let name = member_lines(members).join(", ");
            let lines = if layout.block.1 < TWO_LINES_HEIGHT {
                vec![name.clone()]
            } else {
                narrow(members)
            };
            let after_term = if entry.term.0 > 9 { 33 } else { 26 };
            let has_payments = !block.body().transactions.is_empty();
            let indent = after_term + if has_payments { PAYMENTS_ROOM } else { 0 };
            let text = lines.iter().map(|line| tight_width(line, FONT) as u64).max()?;
            let extra_width = (indent + text + ARROW_ROOM).saturating_sub(layout.block.0);
            Some(Self { server: server.id, index, name, lines, indent, extra_width })
        };
        let rows = view.servers.iter();
        rows.flat_map(|server| heights.iter().filter_map(move |index| read(server, index)))
            .collect()
    }

    /// Writes the members into a block, given its left edge and the y of its middle.
    pub(super) fn draw(&self, svg: &mut String, (x, middle): (u64, u64)) {
        let mut y = if self.lines.len() == 1 { middle + 4 } else { middle - 2 };
        for line in &self.lines {
            *svg += &format!(
                "<text class=\"members\" x=\"{}\" y=\"{y}\">{line}</text>",
                x + self.indent
            );
            y += 13;
        }
    }
}

impl<'a> Painter<'a> {
    /// Adds the blocks' contents. Configuration blocks are wider, so fewer columns may fit.
    pub(super) fn with_blocks(mut self, logs: &'a Logs<'a>, pane: BlocksPane) -> Self {
        self.logs = Some(logs);
        self.configurations = Configuration::all(self.view, logs, self.heights, self.layout);
        let mut count = self.layout.columns(pane.size.0);
        loop {
            let room = pane.size.0.saturating_sub(self.extra_before(self.heights.last + 1) as u32);
            if self.heights.iter().count() as u64 <= self.layout.columns(room) {
                return self;
            }
            count -= 1;
            self.heights = pane.position.heights((1, self.heights.newest), count, self.column);
        }
    }

    /// Returns the width by which a column exceeds an ordinary one.
    fn extra_width(&self, height: u64) -> u64 {
        let in_column = self.configurations.iter().filter(|block| block.index == height);
        in_column.map(|block| block.extra_width).max().unwrap_or(0)
    }

    /// Returns the extra width of all visible columns before this one.
    pub(super) fn extra_before(&self, height: u64) -> u64 {
        (self.heights.first..height).map(|before| self.extra_width(before)).sum()
    }

    /// Returns the width of the blocks in a column.
    pub(super) fn block_width(&self, height: u64) -> u64 {
        self.layout.block.0 + self.extra_width(height)
    }
}

/// Makes two short lines of the members, so that a phone has room for two such blocks.
fn narrow(members: &Membership) -> Vec<String> {
    let lines = member_lines(members);
    match (lines[0].split_once(' ').filter(|_| !members.is_joint()), lines.get(1)) {
        (Some((_, voters)), Some(learners)) => vec![voters.to_owned(), learners.clone()],
        (Some((heading, voters)), None) => vec![heading.to_owned(), voters.to_owned()],
        (None, _) => lines,
    }
}

/// The copies of a joint configuration's block, which needs two majorities.
#[derive(Debug, PartialEq)]
pub(crate) struct Majorities {
    pub index: Index,
    pub old: Share,
    pub new: Share,
}

impl Majorities {
    /// Counts the copies for the latest leader whose configuration is joint, if there is one.
    pub(super) fn of(logs: &Logs) -> Option<Self> {
        let joint = logs.world.leaders().filter(|leader| leader.raft().membership().is_joint());
        let leader = joint.max_by_key(|leader| leader.raft().term())?;
        let index = leader.raft().membership_index();
        let block = leader.block_at(index)?;
        let has_copy = |server| logs.block_of(server, index).as_ref() == Some(block);
        let [new, old] = Tally::of(leader.raft().membership(), has_copy).shares()[..] else {
            return None;
        };
        Some(Self { index, old, new })
    }

    /// Words each count, and says whether it is a majority: `1 of 3 old`.
    pub(crate) fn counts(&self) -> [(String, bool); 2] {
        [(self.old, "old"), (self.new, "new")].map(|(share, name)| {
            (format!("{} of {} {name}", share.counted, share.voters), share.counted >= share.needed)
        })
    }
}
