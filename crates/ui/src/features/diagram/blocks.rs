//! Chooses which blocks each server's disk shows, and compares them with the committed chain.

use super::{BlockMark, BlockState};
use crate::model::selection::{DiagramState, Selection};
use raftbank_bank::base::Index;
use raftbank_view::{ClusterView, Entry, ServerView, Slot, Status};
use std::ops::RangeInclusive;

/// Returns the indexes of the `count` blocks that a server's disk shows. These are its newest,
/// unless that would hide `pinned`, a block that is tampered with or pointed at. Index 0 is never
/// shown.
pub(crate) fn window(
    server: &ServerView,
    count: usize,
    pinned: Option<Index>,
) -> RangeInclusive<u64> {
    let (count, last) = (count as u64, server.log.last.unwrap_or_default().0);
    let top = pinned
        .map_or(last, |pinned| last.min(pinned.0 + count.saturating_sub(1)).max(count.min(last)));
    (top + 1).saturating_sub(count).max(1)..=top
}

/// Builds the mark of the block at an index on one server's disk.
pub(crate) fn block(
    view: &ClusterView,
    server: &ServerView,
    index: Index,
    diagram_state: &DiagramState,
) -> BlockMark {
    let own = server.log.entry(index);
    let state = match server.log.slot(index) {
        Slot::Entry(entry) if view.is_committed(index, entry) => BlockState::Committed,
        Slot::Compacted => BlockState::Compacted,
        Slot::Entry(_) | Slot::Damaged => BlockState::Open,
        _ => BlockState::Missing,
    };
    // If the server cannot start because a block on its disk is damaged, that block and all later
    // ones are marked as faulty.
    let is_loose = matches!(server.status, Some(Status::Unreadable(Some(at))) if at <= index);

    // If a server reports an entry as committed although the cluster has committed another, an
    // invariant is violated.
    let is_claimed = |entry: Entry| {
        view.up()
            .any(|witness| witness.commit >= Some(index) && witness.log.entry(index) == Some(entry))
    };
    // A compacted or missing block takes the term of the committed one. A damaged block is `Open`,
    // and has no known term, which is written as 0.
    let shown = own.or(view.committed(index).filter(|_| state != BlockState::Open));
    BlockMark {
        height: index.0,
        term: shown.map_or(0, |entry| entry.term.0),
        state,
        is_selected: diagram_state.selection == Some(Selection::Block(server.id, index)),
        is_broken: (is_loose && state != BlockState::Missing)
            || (state == BlockState::Open && own.is_some_and(is_claimed)),
    }
}
