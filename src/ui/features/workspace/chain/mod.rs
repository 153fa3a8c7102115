//! The Chain view: the chain that the servers agree on, the balances after any block, and dropped
//! blocks. An edited, damaged or diverged disk gets an extra row below the agreed chain.
//!
//! A block's `height` is its index in the Raft log.

pub mod balances;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod damaged;
pub mod dropped;
pub mod search;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use search::Search;

use super::heights::IndexRange;
use crate::base::{Hash, Index, ServerId};
use crate::chain::{Block, forge};
use crate::sim::Simulation;
use crate::sim::history::Branches;
use crate::ui::features::workspace::heights::block_id;
use crate::ui::features::workspace::ledger::draw_payments;
use crate::ui::model::command::Command;
use crate::ui::model::queries::logs::Logs;
use crate::ui::model::queries::term_tint;
use crate::ui::model::selection::{Selection, UiState};
use crate::ui::model::tamper::{BlockStatus, Tampering};
use crate::ui::widgets::entry::{index_text, term_text};
use crate::view::ClusterView;
use crate::why::Question;
use balances::Balances;
use dropped::Branch;

/// View model of the Chain view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chain {
    /// The range of visible indexes.
    pub heights: IndexRange,
    /// The agreed chain, followed by any disk that is edited, damaged or differs at the selected
    /// block.
    pub rows: Vec<Row>,
    pub balances: Balances,
    pub dropped: Vec<Branch>,
    /// The result of the last search, such as `1 of 3`.
    pub answer: String,
}

/// The visible part of one chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The row's heading, such as `On S5's disk`.
    pub name: String,
    /// A remark after the heading, such as `edited, not written yet`.
    pub note: &'static str,
    pub blocks: Vec<ChainBlock>,
}

/// A block as the view draws it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChainBlock {
    pub height: u64,
    pub term: u64,
    pub hash: Hash,
    pub payments: usize,
    /// A server that still stores the block, if any.
    pub holder: Option<ServerId>,
    /// CSS class: `p` if not known to be committed, `wrong` if an edit invalidated its hash,
    /// `loose` if it follows such a block, and otherwise empty.
    pub state: &'static str,
    /// A remark on the block, such as `mined again`. Usually empty.
    pub note: String,
    pub is_selected: bool,
}

/// The selected block, as a server and an index in its log.
type Selected = Option<(ServerId, Index)>;

/// Builds the view model for the displayed moment.
pub fn chain(branches: &Branches, watch: &UiState) -> Chain {
    let pane = watch.dock.chain;
    let logs = Logs::with_commits(branches.shown());
    let selected = match watch.look.selection {
        Some(Selection::Block(server, index)) => Some((server, index)),
        _ => None,
    };
    let (lowest, newest) = index_range(branches.shown(), &logs);
    // A selected block is shown even if the agreed chain ends before it.
    let held = selected.filter(|(id, index)| logs.get(*id).is_some_and(|log| *index <= log.last));
    let newest = newest.max(held.map_or(0, |(_, index)| index.0));
    let index = selected.map(|(_, index)| index.0).filter(|index| *index <= newest);
    let heights = pane.position.heights((lowest, newest), columns(pane.size.0), index);
    let view = branches.shown().view(|_| heights.first..=heights.last);
    let edit = watch.tampering.as_deref();
    let edited = edit.and_then(|edit| edited_row(&logs, edit, &heights, selected));
    let edit = edit.filter(|_| edited.is_some());
    let differs = selected.filter(|_| edit.is_none());
    let differs = differs.and_then(|selected| differing_row(&logs, &heights, selected));
    let excluded =
        edit.map(|edit| edit.server).or(selected.filter(|_| differs.is_some()).map(|it| it.0));
    // While a block is being edited, highlight it in the edited row only.
    let agreed = selected.filter(|(server, _)| edit.is_none_or(|edit| edit.server != *server));
    let on_disk = edited.or_else(|| damaged::row(&logs, &heights));
    Chain {
        balances: balances::after(&logs, index.map(Index), view.commit_index(), edit),
        rows: [Some(agreed_row(&view, &logs, &heights, agreed)), on_disk, differs]
            .into_iter()
            .flatten()
            .collect(),
        dropped: dropped::branches(branches, &logs, excluded, selected),
        answer: watch.dock.search.answer.clone(),
        heights,
    }
}

/// Returns the lowest index that is still stored, and the leader's last index. Without a leader,
/// the second is the commit index.
fn index_range(simulation: &Simulation, logs: &Logs) -> (u64, u64) {
    let newest = logs
        .reference
        .map_or_else(|| simulation.view(|_| 0..=0).commit_index(), |it| it.raft().last_index());
    (logs.lowest().0.max(1), newest.0)
}

/// Finds a server that stores this block, preferring `wanted` and then the leader.
fn holder(logs: &Logs, block: &Block, wanted: Option<ServerId>) -> Option<ServerId> {
    let has = |id: &ServerId| {
        let log = logs.get(*id);
        log.is_some_and(|log| logs.at(log, block.height()).block().as_ref() == Some(block))
    };
    let leader = logs.reference.map(|server| server.id());
    wanted.into_iter().chain(leader).chain(logs.all.iter().map(|log| log.id)).find(has)
}

fn agreed_row(view: &ClusterView, logs: &Logs, heights: &IndexRange, selected: Selected) -> Row {
    let blocks = heights.iter().filter_map(|index| {
        let block = logs.agreed(Index(index))?;
        let wanted = selected.filter(|(_, at)| at.0 == index).map(|(server, _)| server);
        let holder = holder(logs, &block, wanted);
        let state = if view.is_committed(block.height(), (&block).into()) { "" } else { "p" };
        let is_selected = wanted.is_some() && holder == wanted;
        Some(ChainBlock::new(&block, state, holder, is_selected))
    });
    let blocks: Vec<ChainBlock> = blocks.collect();
    let has_uncommitted = blocks.iter().any(|block| block.state == "p");
    let note = if has_uncommitted { "and the leader’s uncommitted blocks" } else { "" };
    Row { name: "The agreed chain".to_owned(), note, blocks }
}

/// Builds a row for the selected block's server, if that block is not in the agreed chain.
fn differing_row(
    logs: &Logs,
    heights: &IndexRange,
    (server, selected): (ServerId, Index),
) -> Option<Row> {
    let log = logs.get(server)?;
    let is_agreed = |block: &Block| logs.agreed(block.height()).as_ref() == Some(block);
    let own = logs.at(log, selected).block()?;
    let blocks = heights.iter().filter_map(|index| {
        let block = logs.at(log, Index(index)).block()?;
        let state = if is_agreed(&block) { "" } else { "p" };
        Some(ChainBlock::new(&block, state, Some(server), block.height() == selected))
    });
    let name = format!("On {server}’s disk");
    let note = logs.agreed(selected).map_or("not committed", |_| "differs from the agreed chain");
    (!is_agreed(&own)).then(|| Row { name, note, blocks: blocks.collect() })
}

/// Builds a row for the disk that the user is editing.
fn edited_row(
    logs: &Logs,
    edit: &Tampering,
    heights: &IndexRange,
    selected: Selected,
) -> Option<Row> {
    let (server, log) = (edit.server, logs.get(edit.server)?);
    let links = edit.links(logs);
    let before = heights.iter().take_while(|index| *index < edit.height().0);
    let before = before.map_while(|at| Some((logs.at(log, Index(at)).block()?, BlockStatus::Fits)));
    let changed = links.iter().filter(|(block, _)| heights.contains(block.height().0)).cloned();
    let blocks = before.chain(changed).map(|(block, link)| {
        let (state, note) = match link {
            BlockStatus::Fits => ("", String::new()),
            BlockStatus::MinedAgain => ("", "mined again".to_owned()),
            BlockStatus::Changed => ("wrong", "hash mismatch".to_owned()),
            BlockStatus::ParentGone => ("loose", "parent missing".to_owned()),
            BlockStatus::After(index) => ("loose", format!("after block {index}")),
        };
        let is_selected = selected == Some((server, block.height()));
        let shown = ChainBlock::new(&block, state, Some(server), is_selected);
        ChainBlock { note, hash: forge::recompute_body_root(&block).hash(), ..shown }
    });
    let blocks = blocks.collect();
    let note = if edit.is_written() { "edited" } else { "edited, not written yet" };
    (!links.is_empty()).then(|| Row { name: format!("On {server}’s disk"), note, blocks })
}

impl ChainBlock {
    fn new(
        block: &Block,
        state: &'static str,
        holder: Option<ServerId>,
        is_selected: bool,
    ) -> Self {
        Self {
            height: block.height().0,
            term: block.term().0,
            hash: block.hash(),
            payments: block.body().transactions.len(),
            holder,
            state,
            note: String::new(),
            is_selected,
        }
    }

    /// Returns the command that selects this block, or explains it if no server stores it any more.
    pub fn select(&self) -> Command {
        match self.holder {
            Some(server) => Command::Select(Some(Selection::Block(server, Index(self.height)))),
            None => Command::Why(Some(Question::Hash(self.hash.to_string()[..16].to_owned()))),
        }
    }
}

impl Row {
    /// Returns the command that moves the selection for an arrow key, Home or End.
    pub fn after_key(&self, key: &str, heights: &IndexRange) -> Option<Command> {
        let selected = self.blocks.iter().find(|block| block.is_selected);
        let from = selected.or(self.blocks.last())?;
        let index = match key {
            "ArrowLeft" => from.height.saturating_sub(1).max(heights.lowest),
            "ArrowRight" => (from.height + 1).min(heights.newest),
            "Home" => heights.lowest,
            "End" => heights.newest,
            _ => return None,
        };
        let index = if selected.is_none() { from.height } else { index };
        Some(ChainBlock { height: index, ..from.clone() }.select())
    }
}

/// A block's width and height, and the distance between neighbours' left edges, in CSS pixels.
const BLOCK: (u64, u64) = (130, 62);
const STEP: u64 = 146;

/// Returns how many blocks fit into a pane of this width.
pub fn columns(width: u32) -> u64 {
    ((u64::from(width) + STEP - BLOCK.0) / STEP).max(1)
}

/// Draws a row as SVG. Blocks with the same index line up across rows.
pub fn draw(chain: &Chain, row_index: usize, row: &Row) -> String {
    let mut svg = String::new();
    let left = |index: u64| 1 + (index - chain.heights.first) * STEP;
    let x = |block: &ChainBlock| left(block.height);
    // Only the first row gets the index labels.
    for index in chain.heights.iter().filter(|_| row_index == 0) {
        let mut blocks = chain.rows.iter().flat_map(|row| &row.blocks);
        let is_selected = blocks.any(|block| block.is_selected && block.height == index);
        svg += &index_text(index, (left(index) + BLOCK.0 / 2) as f64, -4.0, 12.0, is_selected);
    }
    for pair in row.blocks.windows(2) {
        link(&mut svg, x(&pair[1]), &pair[0], &pair[1]);
    }
    for block in &row.blocks {
        draw_block(&mut svg, x(block), row_index, block);
    }
    svg
}

fn link(svg: &mut String, x: u64, before: &ChainBlock, block: &ChainBlock) {
    let holds = !matches!(block.state, "wrong" | "loose");
    let (from, y) = (x + BLOCK.0 - STEP, 1 + BLOCK.1 / 2);
    let class = if holds { "join" } else { "join snap" };
    *svg += &format!("<path class=\"{class}\" d=\"M{from} {y}H{x}\"/>");
    if before.state != "loose" && block.state == "loose" {
        *svg += &format!("<path class=\"cross\" d=\"M{} {}l8 8m0-8-8 8\"/>", from + 4, y - 4);
    }
}

fn draw_block(svg: &mut String, x: u64, row_index: usize, block: &ChainBlock) {
    let ChainBlock { height: index, term, payments, note, state: class, is_selected, .. } = block;
    let wrong = if *class == "wrong" { " bad" } else { "" };
    let selected = if *is_selected { " sel" } else { "" };
    let (hash, (width, height_px)) = (block.hash.to_string(), BLOCK);
    let state = if *class == "p" { ", not known to be committed" } else { "" };
    let remark = if note.is_empty() { String::new() } else { format!("{note}, ") };
    let payment_count = raftbank_text::count(*payments, "payment");
    *svg += &format!(
        "<g id=\"{}\" role=\"option\" class=\"{}\" aria-selected=\"{is_selected}\" \
         aria-label=\"Block {index}: term {term}, {remark}{payment_count}{state}\">\
         <rect class=\"blk {class}{selected}\" x=\"{x}\" y=\"2\" width=\"{width}\" height=\"{height_px}\" rx=\"8\"/>",
        block_id("chain", row_index, *index),
        term_tint(*term),
    );
    let x = x + 12;
    let half = 3 * u64::from(term.checked_ilog10().unwrap_or(0)) + 6;
    *svg += &term_text(*term, (x + half) as f64, 22.0, 12.0);
    *svg += &format!(
        "<text class=\"hash{wrong}\" x=\"{x}\" y=\"39\">{}</text>\
         <text class=\"role{wrong}\" x=\"{x}\" y=\"55\">{note}</text>",
        &hash[..8],
    );
    if *payments > 0 {
        let shown = if *payments <= 2 { *payments as u64 } else { 2 };
        draw_payments(svg, x + width - 16 - shown * 10, 17, *payments, 2);
    }
    svg.push_str("</g>");
}
