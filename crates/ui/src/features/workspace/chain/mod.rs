//! The Chain view: the chain that the servers agree on, the balances after any block, and dropped
//! blocks. A disk that the user has edited (tampered with), or that is damaged or has diverged,
//! gets an extra row below the agreed chain.
//!
//! The agreed chain is the main chain of the blockchain strip: the committed blocks, followed by
//! the leader's uncommitted ones. Without a leader, it ends at the commit index.
//!
//! A block's `height` is its index in the Raft log.

pub(crate) mod balances;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod dropped;
pub(crate) mod search;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use super::heights::IndexRange;
use crate::features::chain_strip::card::{BlockCard, CardState};
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::MainChain;
use crate::model::tamper::{BlockStatus, Tampering, copy};
use crate::model::ui_state::UiState;
use balances::Balances;
use dropped::Branch;
use raftbank_bank::base::{Hash, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_sim::sim::Down;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::trace::StopReason;
use raftbank_view::ClusterView;
use raftbank_why::Question;

/// View model of the Chain view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Chain {
    /// The range of visible indexes.
    pub heights: IndexRange,
    /// The agreed chain, followed by any disk that is edited, damaged or differs at the selected
    /// block.
    pub rows: Vec<Row>,
    pub balances: Balances,
    pub dropped: Vec<Branch>,
    /// The result of the last search, such as `1 of 3`.
    pub answer: String,
    /// The number of cards that fit into a row.
    pub columns: u64,
}

/// The visible part of one chain.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Row {
    /// The row's heading, such as `On S5's disk`.
    pub name: String,
    /// A remark after the heading, such as `edited, not written yet`.
    pub note: &'static str,
    pub blocks: Vec<ChainBlock>,
}

/// A block as the view draws it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChainBlock {
    pub height: u64,
    pub term: u64,
    pub hash: Hash,
    pub payments: usize,
    /// A server that still stores the block, if any.
    pub holder: Option<ServerId>,
    /// A remark on the block, such as `mined again`. Usually empty.
    pub note: String,
    pub is_selected: bool,
    pub card: BlockCard,
}

/// The selected block, as a server and an index in its log.
type Selected = Option<(ServerId, Index)>;

/// Builds the view model for the displayed moment.
pub(crate) fn chain(branches: &Branches, state: &UiState) -> Chain {
    let pane = state.workspace.chain;
    let logs = Logs::with_commits(branches.shown());
    let main = MainChain::agreed(&logs);
    let selected = state.layers.selection().and_then(Selection::block);

    // Choose the visible indexes. A selected block is shown even if the chain ends before it.
    let (lowest, newest) = index_range(&main);
    let held = selected.filter(|(id, index)| logs.get(*id).is_some_and(|log| *index <= log.last));
    let newest = newest.max(held.map_or(0, |(_, index)| index.0));
    let index = selected.map(|(_, index)| index.0).filter(|index| *index <= newest);
    let heights = pane.position.heights((lowest, newest), columns(pane.size.0), index);
    // The view starts one block earlier, because a card looks at its parent's term.
    let view = branches.shown().view(|_| heights.first.saturating_sub(1)..=heights.last);

    // A disk that is being edited gets a row, or else the disk of the selected block if that block
    // is not in the chain. The list of forks leaves that server out.
    let edit = state.layers.tampering();
    let edited = edit.and_then(|edit| edited_row(&view, &logs, edit, &heights, selected));
    let edit = if edited.is_some() { edit } else { None };
    let (differs, excluded) = match (edit, selected) {
        (None, Some((server, index))) => {
            differing_row(&view, &main, &heights, (server, index)).map(|row| (row, server)).unzip()
        }
        _ => (None, edit.map(|edit| edit.server)),
    };

    // While a block is being edited, highlight it in the edited row only.
    let agreed = selected.filter(|(server, _)| edit.is_none_or(|edit| edit.server != *server));
    let on_disk = edited.or_else(|| damaged_row(&view, &logs, &heights));
    let rows = [Some(agreed_row(&view, &main, &heights, agreed)), on_disk, differs];
    let mut rows: Vec<Row> = rows.into_iter().flatten().collect();
    for block in rows.iter_mut().flat_map(|row| &mut row.blocks) {
        block.card.pointed = state.pointed.and_then(|target| block.card.part(target));
    }
    Chain {
        balances: balances::after(&logs, index.map(Index), view.commit_index(), edit),
        rows,
        dropped: dropped::branches(branches, &logs, excluded, selected),
        answer: state.workspace.search.answer.clone(),
        heights,
        columns: columns(pane.size.0),
    }
}

/// Returns the lowest index that is still stored, without block 0, and the chain's last index.
fn index_range(main: &MainChain) -> (u64, u64) {
    (main.logs.lowest().0.max(1), main.tip().0)
}

fn agreed_row(
    view: &ClusterView,
    main: &MainChain,
    heights: &IndexRange,
    selected: Selected,
) -> Row {
    let blocks = heights.iter().filter_map(|index| {
        let block = main.block(Index(index))?;
        let wanted = selected.filter(|(_, at)| at.0 == index).map(|(server, _)| server);
        let holder = main.holder(&block, wanted);
        let is_selected = wanted.is_some() && holder == wanted;
        Some(ChainBlock::new(&block, BlockCard::in_cluster(&block, view), holder, is_selected))
    });
    let blocks: Vec<ChainBlock> = blocks.collect();
    let has_uncommitted = blocks.iter().any(|block| block.card.state == CardState::Pending);
    let note = if has_uncommitted { "and the leader’s uncommitted blocks" } else { "" };
    Row { name: "The agreed chain".to_owned(), note, blocks }
}

/// Builds a row for the selected block's server, if that block is not in the agreed chain.
fn differing_row(
    view: &ClusterView,
    main: &MainChain,
    heights: &IndexRange,
    (server, index): (ServerId, Index),
) -> Option<Row> {
    let own = main.logs.block_of(server, index)?;
    let agreed = main.block(index);
    let note = if agreed.is_some() { "differs from the agreed chain" } else { "not committed" };
    let blocks = copy::read(main.logs, server, None, heights.first..=heights.last);
    (agreed != Some(own)).then(|| disk_row(view, server, blocks, note, Some((server, index))))
}

/// Builds a row for the disk that the user is tampering with, while it differs from the real one.
fn edited_row(
    view: &ClusterView,
    logs: &Logs,
    edit: &Tampering,
    heights: &IndexRange,
    selected: Selected,
) -> Option<Row> {
    // `links` is empty while the edit changes nothing.
    edit.links(logs).first()?;
    let blocks = copy::read(logs, edit.server, Some(edit), heights.first..=heights.last);
    let note = if edit.is_written() { "edited" } else { "edited, not written yet" };
    Some(disk_row(view, edit.server, blocks, note, selected))
}

/// Builds a row for the first server that refuses to start because its disk fails verification.
fn damaged_row(view: &ClusterView, logs: &Logs, heights: &IndexRange) -> Option<Row> {
    let mut nodes = logs.world.nodes();
    let (server, _) = nodes
        .find(|(_, node)| matches!(node.down(), Some(Down::Stopped(StopReason::Unreadable(_)))))?;
    let blocks = copy::read(logs, server, None, heights.first..=heights.last);
    Some(disk_row(view, server, blocks, "refused at restart", None))
}

fn disk_row(
    view: &ClusterView,
    server: ServerId,
    blocks: Vec<(Block, BlockStatus)>,
    note: &'static str,
    selected: Selected,
) -> Row {
    let blocks = blocks.into_iter().map(|(block, status)| {
        let is_selected = selected == Some((server, block.height()));
        ChainBlock::new(&block, BlockCard::in_copy(&block, status, view), Some(server), is_selected)
    });
    Row { name: format!("On {server}’s disk"), note, blocks: blocks.collect() }
}

impl ChainBlock {
    fn new(block: &Block, card: BlockCard, holder: Option<ServerId>, is_selected: bool) -> Self {
        let note = match card.state {
            CardState::MinedAgain => "mined again",
            CardState::Tampered => "tampered",
            CardState::Unlinked => "parent does not match",
            _ => "",
        };
        Self {
            height: block.height().0,
            term: block.term().0,
            hash: block.hash(),
            payments: block.body().transactions.len(),
            holder,
            note: note.to_owned(),
            is_selected,
            card: BlockCard { holder, is_selected, ..card },
        }
    }

    /// Returns the command that selects this block, or explains it if no server stores it any more.
    pub(crate) fn select(&self) -> Command {
        match self.holder {
            Some(server) => Command::Select(Some(Selection::Block(server, Index(self.height)))),
            None => Command::Why(Some(Question::Hash(self.hash.to_string()[..16].to_owned()))),
        }
    }
}

impl Row {
    /// Returns the command that moves the selection for an arrow key, Home or End.
    pub(crate) fn after_key(&self, key: &str, heights: &IndexRange) -> Option<Command> {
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

/// The least width of a card, and the gap between cards, in CSS pixels.
const CARD: u64 = 192;
const GAP: u64 = 20;

/// Returns how many blocks fit into a pane of this width.
pub(crate) fn columns(width: u32) -> u64 {
    ((u64::from(width) + GAP) / (CARD + GAP)).max(1)
}
