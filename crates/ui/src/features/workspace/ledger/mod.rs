//! The Ledger view: every server's Raft log as a row of blocks, aligned by index and drawn as SVG.
//!
//! Blocks have a fixed size, so a smaller pane shows fewer of them; only one that lists members is
//! wider. A cell's markup does not change when new blocks arrive, which keeps DOM updates small. In
//! names, `height` often means a block's log index.

mod activity;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod layout;
mod members;
mod payments;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub(crate) use activity::role;

use super::heights::{BlocksPane, IndexRange, block_id};
use crate::model::selection::{Emphasis, Selection};
use crate::model::standing::logs::Logs;
use crate::text::markup::escaped;
use crate::widgets::entry::{index_text, term_text, term_tint};
use activity::activity;
use layout::Layout;
use members::{Configuration, Majorities};
use payments::Payments;
use raftbank_bank::base::{Endpoint, Index, MessageId, ServerId};
use raftbank_bank::server::Packet;
use raftbank_raft::{Message, Role};
use raftbank_sim::sim::Simulation;
use raftbank_sim::sim::history::Branches;
use raftbank_view::{ClusterView, ServerView, Slot, Status};

/// View model of the Ledger view.
#[derive(Debug, PartialEq)]
pub struct Ledger {
    /// The range of visible indexes.
    pub heights: IndexRange,
    /// Each server with its last log index.
    pub logs: Vec<(ServerId, u64)>,
    /// The selected block, as a position in `logs` and a log index.
    pub selected: Option<(usize, u64)>,
    /// The header with the indexes, then one line per server.
    pub lines: Vec<Line>,
    /// Height of the SVG in pixels.
    pub high: u64,
    /// The term whose tint the legend uses: that of the newest visible block.
    pub term: u64,
    /// The two majorities that a leader needs during joint consensus.
    pub(crate) majorities: Option<Majorities>,
}

/// One row of the grid, as SVG fragments.
#[derive(Debug, PartialEq)]
pub struct Line {
    /// SVG that does not scroll with the blocks.
    pub fixed: String,
    /// The SVG transform that scrolls the cells into view.
    pub shift: String,
    /// The log index and SVG of each cell.
    pub cells: Vec<(u64, String)>,
    /// SVG drawn over the cells: the leader's matchIndex and nextIndex for this server.
    pub pointers: String,
    /// Whether the row is faded, because a lesson highlights other servers.
    pub is_dimmed: bool,
}

/// Width in pixels of the text `matchIndex 123, nextIndex 124`.
const PROGRESS_WIDTH: u64 = 190;

/// CSS class of the ≠ on a block that conflicts with the leader's.
const CONFLICT_CLASS: &str = "ne";

/// Builds the view model for the displayed moment.
pub(crate) fn ledger(
    branches: &Branches,
    pane: BlocksPane,
    selection: Option<Selection>,
) -> Ledger {
    let message = selection.and_then(Selection::message);
    let checked = message.and_then(|message| prev_log_index(branches.shown(), message));

    // The cluster view needs only the entries in sight, so a first painter works out which they
    // are.
    let view = branches.shown().view(|view| {
        let heights = Painter::new(view, pane, selection, checked).heights;
        heights.first..=heights.last
    });
    let logs = Logs::of(branches.shown().world());
    Ledger::paint(&Painter::new(&view, pane, selection, checked).with_blocks(&logs, pane))
}

/// Returns the prevLogIndex of a message, if it is an AppendEntries.
fn prev_log_index(simulation: &Simulation, message: MessageId) -> Option<u64> {
    let in_flight = simulation.world().flight(message).map(|flight| &flight.packet);
    let mut envelopes = simulation.trace().iter().rev().filter_map(|event| event.kind.envelope());
    let mut in_trace = || envelopes.find(|envelope| envelope.message == message);
    match &**in_flight.or_else(|| Some(&in_trace()?.packet))? {
        Packet::Raft(Message::AppendEntries(append), _) => Some(append.prev_log.index.0),
        _ => None,
    }
}

/// Draws the rows of the grid, for one moment, pane and selection.
struct Painter<'a> {
    view: &'a ClusterView,
    /// The blocks behind the entries, which hold the payments' outcomes.
    logs: Option<&'a Logs<'a>>,
    configurations: Vec<Configuration>,
    layout: &'static Layout,
    width: u64,
    heights: IndexRange,
    selected: Option<(usize, u64)>,
    /// The highlighted index: the selected block's, or the selected message's prevLogIndex.
    column: Option<u64>,
    /// Whether the view comes from parsed log files, where an unlisted entry may still exist.
    is_partial: bool,
}

impl<'a> Painter<'a> {
    /// Creates a painter. `checked` is the prevLogIndex of the selected message, if it has one.
    fn new(
        view: &'a ClusterView,
        pane: BlocksPane,
        selection: Option<Selection>,
        checked: Option<u64>,
    ) -> Self {
        let row_of = |id| view.servers.iter().position(|server| server.id == id);
        let block = selection.and_then(Selection::block);
        let selected = block.and_then(|(id, index)| Some((row_of(id)?, index.0)));
        let layout = Layout::of(pane.size, view.servers.len());
        let column = selected.map(|(_, height)| height).or(checked.filter(|index| *index > 0));
        let heights =
            pane.position.heights((1, view.last_index().0), layout.columns(pane.size.0), column);
        let width = pane.size.0.into();
        let configurations = Vec::new();
        Self {
            view,
            logs: None,
            configurations,
            layout,
            width,
            heights,
            selected,
            column,
            is_partial: false,
        }
    }

    /// Returns a block's x within the scrolled group, which stays the same as new blocks arrive.
    /// The origin moves every 1,000 blocks, because browsers lose precision at large coordinates.
    fn x(&self, height: u64) -> u64 {
        (height - self.heights.first / 1000 * 1000) * self.layout.step + self.extra_before(height)
    }

    /// Returns a block's x within the pane.
    fn x_in(&self, height: u64) -> u64 {
        self.layout.left
            + (height - self.heights.first) * self.layout.step
            + self.extra_before(height)
    }

    fn line(&self, fixed: String, cells: Vec<(u64, String)>) -> Line {
        let shift = self.layout.left as i64 - self.x(self.heights.first) as i64;
        let shift = format!("translate({shift})");
        Line { fixed, shift, cells, pointers: String::new(), is_dimmed: false }
    }

    /// Draws the header row with the indexes, and the highlight behind the selected column.
    fn columns(&self, high: u64) -> Line {
        let y = (self.layout.top / 2 + 2).min(16);
        let selected = self.column.filter(|height| self.heights.contains(*height));
        let column = selected.map(|selected| {
            let (x, width) = (self.x_in(selected) - 3, self.block_width(selected) + 6);
            format!(
                "<rect class=\"column\" x=\"{x}\" width=\"{width}\" height=\"{high}\" rx=\"6\"/>"
            )
        });
        // Also number the slot after the newest block, where nextIndex may point.
        let cells = self.heights.iter().chain([self.heights.last + 1]).map(|height| {
            let x = self.x(height) + self.block_width(height) / 2;
            (height, index_text(height, x as f64, y as f64, 12.0, selected == Some(height)))
        });
        let label = format!("<text x=\"2\" y=\"{y}\">index</text>");
        self.line(column.unwrap_or_default() + &label, cells.collect())
    }

    /// Draws one server's row: its name, its entries, its commit line and the leader's pointers.
    fn row(&self, row_index: usize, server: &ServerView) -> Line {
        let y = self.layout.top + row_index as u64 * self.layout.row;
        let cells =
            self.heights.iter().filter_map(|at| Some((at, self.cell((row_index, y), server, at)?)));
        let mut fixed = self.header(server, y + self.layout.block.1 / 2);
        fixed += &self.committed(server, y + self.layout.block.1);
        Line { pointers: self.pointers(server, y), ..self.line(fixed, cells.collect()) }
    }

    /// Draws a server's name, in a hexagon if it leads, with its role and its commit index.
    fn header(&self, server: &ServerView, middle: u64) -> String {
        let id = escaped(&server.name);

        // In a cluster from log files, a server that is down is called stopped instead of crashed.
        let is_stopped = self.is_partial && server.status == Some(Status::Down);
        let role = if is_stopped { "stopped".to_owned() } else { activity(self.view, server) };
        let leads = server.role == Some(Role::Leader);
        let (hexagon, class) = if leads {
            (format!("<path class=\"hex\" d=\"{}\"/>", self.layout.hexagon()), "id lead")
        } else {
            (String::new(), "id")
        };

        // The accessible name also has the leader's pointers, whose drawing screen readers skip.
        let progress = self.progress(server).map(progress_text);
        let progress = progress.map_or(String::new(), |text| format!(", {text}"));
        let mut svg = format!(
            "<g role=\"rowheader\" aria-label=\"{id} {role}{progress}\" transform=\"translate(17 {middle})\">{hexagon}\
             <text class=\"{class}\" y=\"4.5\">{id}</text>"
        );

        // A server without a commit index shows where its log ends instead.
        let [(role_x, role_y), (x, y)] = self.layout.status;
        let mut state = match (server.commit, server.log.last) {
            (Some(commit), _) => format!("committed {commit}"),
            (None, Some(last)) if self.is_partial => format!("ends at {last}"),
            (None, Some(last)) => format!("has {last} on disk"),
            (None, None) => String::new(),
        };
        if let Some(term) =
            server.term.filter(|_| self.layout.is_narrow() && !leads && server.commit.is_some())
        {
            state = format!("term {term}, {state}");
        }
        svg += &format!(
            "<text class=\"role\" x=\"{role_x}\" y=\"{role_y}\">{role}</text>\
             <text x=\"{x}\" y=\"{y}\">{state}</text>"
        );
        svg + "</g>"
    }

    /// Draws the line under a log that extends to its commit index.
    fn committed(&self, server: &ServerView, below: u64) -> String {
        let Layout { left, row, block: (_, height), .. } = self.layout;
        let committed = server.commit.unwrap_or_default().0.min(self.heights.last);
        if server.commit.is_none() || committed < self.heights.first {
            return String::new();
        }
        let y = below + ((row - height) / 6).max(2);
        let right = self.x_in(committed) + self.block_width(committed);
        format!("<path class=\"commit-line\" d=\"M{left} {y}H{right}\"/>")
    }

    /// Returns the leader's matchIndex and nextIndex for a server.
    fn progress(&self, server: &ServerView) -> Option<(u64, u64)> {
        let (matched, next) = self.view.leader()?.progress.get(&server.id)?;
        Some((matched.0, next.0))
    }

    /// Draws a dot after the block at matchIndex, an arrow at nextIndex, and both values as text if
    /// there is space.
    fn pointers(&self, server: &ServerView, top: u64) -> String {
        let Some((matched, next)) = self.progress(server) else { return String::new() };
        let (Layout { step, block: (width, height), .. }, heights) = (self.layout, self.heights);
        let (y, mut svg) = (top + height / 2, String::new());
        let visible = heights.first..=heights.last + 1;
        if visible.contains(&(matched + 1)) {
            let x = self.x_in(matched + 1) - (step - width);
            svg += &format!("<circle class=\"matched\" cx=\"{x}\" cy=\"{y}\" r=\"4.5\"/>");
        }
        if visible.contains(&next) {
            // Inside a block, the arrow goes beside the term.
            let is_taken = server.log.last >= Some(Index(next)) && next <= heights.last;
            let x = self.x_in(next)
                + if is_taken { self.block_width(next) - 18 } else { width / 2 - 10 };
            svg += &format!("<path class=\"pointer\" d=\"M{x} {y}h12m-4.5-4.5 4.5 4.5-4.5 4.5\"/>");
        }
        let x = self.x_in((heights.last + 2).max(heights.first));
        if x + PROGRESS_WIDTH <= self.width {
            let text = progress_text((matched, next));
            svg += &format!("<text x=\"{x}\" y=\"{}\">{text}</text>", y + 4);
        }
        svg
    }

    /// Draws a server's entry at an index, if it has one. A ≠ marks a conflict with the leader's
    /// log.
    fn cell(&self, (row_index, y): (usize, u64), server: &ServerView, at: u64) -> Option<String> {
        let (view, index) = (self.view, Index(at));
        let entry = server.log.entry(index);
        // As in the diagram, a block is filled once the cluster has committed it. The line below the
        // row shows how far this server knows that.
        let is_committed = |entry| view.is_committed(index, entry) || Some(index) <= server.commit;
        let (class, status, shown) = match server.log.slot(index) {
            Slot::Entry(own) if is_committed(own) => ("", "committed", entry),
            Slot::Entry(_) => (" p", "not known to be committed", entry),
            Slot::Compacted => (" kept", "in its snapshot", None),
            Slot::Damaged => (" wrong", "cannot be read", None),
            Slot::Unknown
                if self.is_partial && server.log.last.is_none_or(|last| index <= last) =>
            {
                (" hatched", "unknown", None)
            }
            _ => return None,
        };

        // Build the accessible name, which says everything that the drawing shows.
        let differs = entry.is_some_and(|entry| view.conflicts_with_leader(index, entry));
        let term = shown.map_or(0, |entry| entry.term.0);
        let payments = entry.and_then(|entry| {
            Some(Payments::of(self.logs, (server.id, index), entry.commands?, is_committed(entry)))
        });
        let mut configurations = self.configurations.iter();
        let members = configurations.find(|block| (block.server, block.index) == (server.id, at));
        let name = entry.map_or(status.to_owned(), |_| {
            let differs = if differs { ", not the leader's" } else { "" };
            let members = members.map(|members| members.name.clone());
            let contents = members.into_iter().chain(payments.as_ref().map(Payments::name));
            let content: String = contents.map(|content| content + ", ").collect();
            format!("term {term}, {content}{status}{differs}")
        });

        // Draw the box.
        let (x, width, height) = (self.x(at), self.block_width(at), self.layout.block.1);
        let is_compacted = |at| matches!(server.log.slot(Index(at)), Slot::Compacted);
        // The entries that a snapshot has replaced are joined into one band.
        let joint = if is_compacted(at) && is_compacted(at + 1) { self.layout.step / 2 } else { 0 };
        let is_selected = self.selected == Some((row_index, at));
        let mut svg = format!(
            "<g id=\"{}\" role=\"gridcell\" class=\"{}\" aria-selected=\"{is_selected}\" \
             aria-label=\"{}, block {at}: {name}\">\
             <rect class=\"blk{class}{}\" x=\"{x}\" y=\"{y}\" width=\"{}\" height=\"{height}\" rx=\"5\"/>",
            block_id("log", row_index, at),
            term_tint(term),
            escaped(&server.name),
            if is_selected { " sel" } else { "" },
            if is_selected { width } else { width + joint },
        );

        // Write the term inside, and the payments beside it unless the arrow of nextIndex is there.
        let line = y + height / 2 + 5;
        let has_arrow = self.progress(server).is_some_and(|(_, next)| next == at);
        let digits = if term > 9 { 7 } else { 0 };
        let middle = x + 12 + digits / 2;
        if matches!(server.log.slot(index), Slot::Damaged) {
            svg += &format!("<text class=\"n mid\" x=\"{middle}\" y=\"{line}\">?</text>");
        }
        if is_compacted(at) && !is_compacted(at + 1) {
            let is_alone = at == self.heights.first;
            let (middle, word) = if is_alone { (x + width / 2, "snap") } else { (x, "snapshot") };
            svg += &format!("<text class=\"n mid\" x=\"{middle}\" y=\"{line}\">{word}</text>");
        }
        svg += &term_text(term, middle as f64, line as f64, 12.0);
        if !has_arrow && let Some(payments) = payments {
            let max = if term > 9 { 1 } else { 2 };
            payments.draw(&mut svg, (x + 26 + digits, y + height / 2), max);
        }
        if let Some(members) = members {
            members.draw(&mut svg, (x, y + height / 2));
        }
        if differs {
            // In a low row, the arrow of nextIndex reaches this corner.
            let (x, y) = (x + width - if has_arrow { 4 } else { 10 }, y - 1);
            svg += &format!(
                "<path class=\"{CONFLICT_CLASS}\" d=\"M{x} {y}h10m-10 4h10m-2.5-7-5 10\"/>"
            );
        }
        Some(svg + "</g>")
    }
}

fn progress_text((matched, next): (u64, u64)) -> String {
    format!("matchIndex {matched}, nextIndex {next}")
}

impl Ledger {
    /// Draws the logs of any cluster view.
    pub fn draw(view: &ClusterView, pane: BlocksPane, selection: Option<Selection>) -> Self {
        Self::paint(&Painter::new(view, pane, selection, None))
    }

    /// Draws the newest entries of a cluster parsed from log files. Unlisted entries appear as
    /// unknown.
    pub fn draw_partial(view: &ClusterView, size: (u32, u32)) -> Self {
        let pane = BlocksPane { size, ..BlocksPane::default() };
        let mut painter = Painter { is_partial: true, ..Painter::new(view, pane, None, None) };
        // Other Raft implementations may number their entries from 0.
        let is_zero_based = view.servers.iter().any(|server| server.log.entry(Index(0)).is_some());
        let chain = (u64::from(!is_zero_based), view.last_index().max(view.commit_index()).0);
        painter.heights = pane.position.heights(chain, painter.layout.columns(size.0), None);
        Self::paint(&painter)
    }

    fn paint(painter: &Painter) -> Self {
        let Painter { view, layout, heights, selected, .. } = *painter;
        let high = layout.top + layout.row * view.servers.len() as u64;
        let rows = view.servers.iter().enumerate().map(|(row, server)| painter.row(row, server));
        let lines = std::iter::once(painter.columns(high)).chain(rows).collect();
        let last_index = |server: &ServerView| server.log.last.unwrap_or_default().0;
        let logs = view.servers.iter().map(|server| (server.id, last_index(server))).collect();
        let newest = heights.iter().filter_map(|at| {
            view.servers.iter().filter_map(|server| Some(server.log.entry(Index(at))?.term.0)).max()
        });
        let majorities = painter.logs.and_then(Majorities::of);
        Self { lines, logs, heights, selected, high, term: newest.last().unwrap_or(1), majorities }
    }

    /// Whether a visible block has a refused payment.
    pub(crate) fn shows_refusal(&self) -> bool {
        self.shows(payments::REFUSED.0)
    }

    /// Whether a visible block conflicts with the leader's log.
    pub(crate) fn shows_conflict(&self) -> bool {
        self.shows(CONFLICT_CLASS)
    }

    fn shows(&self, class: &str) -> bool {
        let attribute = format!("class=\"{class}\"");
        self.lines.iter().flat_map(|line| &line.cells).any(|(_, cell)| cell.contains(&attribute))
    }

    /// Dims the logs of the servers that a lesson does not highlight, unless it highlights no
    /// server.
    pub(crate) fn with_spotlight(mut self, emphasis: &Emphasis) -> Self {
        let is_on_server =
            emphasis.highlighted.iter().any(|endpoint| matches!(endpoint, Endpoint::Server(_)));
        for (line, (id, _)) in self.lines.iter_mut().skip(1).zip(&self.logs) {
            line.is_dimmed = is_on_server && emphasis.dims(Endpoint::Server(*id));
        }
        self
    }

    /// Returns the block to select after an arrow key, Home or End.
    pub(crate) fn after_key(&self, key: &str) -> Option<Selection> {
        let newest = self.heights.newest;
        // Without a selection, the keys start just after the newest block, in the first row.
        let (row, height) = self.selected.unwrap_or((0, newest + 1));
        let (row, height) = match key {
            "ArrowLeft" => (row, height.saturating_sub(1)),
            "ArrowRight" => (row, height + 1),
            "ArrowUp" => (row.saturating_sub(1), height),
            "ArrowDown" => (row + 1, height),
            "Home" => (row, 1),
            "End" => (row, newest),
            _ => return None,
        };
        let (server, last) = self.logs.get(row).or(self.logs.last())?;
        Some(Selection::Block(*server, Index(height.clamp(1, (*last).max(1)))))
    }
}
