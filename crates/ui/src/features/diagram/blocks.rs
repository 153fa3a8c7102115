//! Chooses which blocks of each server's log the diagram shows, and compares them with the
//! committed chain.

use super::{BlockMark, BlockState};
use crate::base::Index;
use crate::model::selection::{Selection, ViewState};
use crate::view::{ClusterView, Entry, ServerView, Slot, Status};
use std::ops::RangeInclusive;

/// The blocks that decide which indexes are shown, besides those in the logs.
#[derive(Clone, Copy, Default)]
pub struct Focus {
    /// The highest block that is being mined.
    pub mining: Option<Index>,
    /// A block that must be among those shown.
    pub pinned: Option<Index>,
}

/// Returns the last `count` indexes. If a log has many uncommitted blocks, as an isolated leader's
/// does, the window ends before them, so that the shared prefix stays in view.
pub fn window(view: &ClusterView, count: usize, focus: Focus) -> RangeInclusive<u64> {
    let (count, committed) = (count as u64, view.commit_index().0);
    let last = view.last_index().max(focus.mining.unwrap_or_default()).0;
    let mut top = last.clamp(committed, committed + (count / 2).max(1));
    if let Some(Index(pinned)) = focus.pinned.filter(|it| count > 0 && (1..=last).contains(&it.0)) {
        top = top.clamp(pinned, pinned + count - 1);
    }
    (top + 1).saturating_sub(count).max(1)..=top
}

pub fn block(
    view: &ClusterView,
    server: &ServerView,
    index: Index,
    view_state: &ViewState,
) -> BlockMark {
    let own = server.log.entry(index);
    let state = match server.log.slot(index) {
        Slot::Entry(entry) if view.is_committed(index, entry) => BlockState::Final,
        Slot::Compacted => BlockState::Compacted,
        Slot::Entry(_) | Slot::Damaged => BlockState::Open,
        _ => BlockState::Missing,
    };
    // Every block from the damaged one on is marked as faulty.
    let is_loose = matches!(server.status, Some(Status::Unreadable(Some(at))) if at <= index);
    let is_claimed = |entry: Entry| {
        view.up().any(|it| it.commit >= Some(index) && it.log.entry(index) == Some(entry))
    };
    // A block that cannot be read has no known term.
    let shown = own.or(view.committed(index).filter(|_| state != BlockState::Open));
    BlockMark {
        height: index.0,
        term: shown.map_or(0, |entry| entry.term.0),
        state,
        is_selected: view_state.selection == Some(Selection::Block(server.id, index)),
        is_broken: (is_loose && state != BlockState::Missing)
            || (state == BlockState::Open && own.is_some_and(is_claimed)),
    }
}
