//! The blockchain strip: the newest blocks as cards under the diagram, each linked to its parent.
//!
//! The main row is the chain that the bank goes on with. Blocks that some servers hold instead form
//! a second row above it, on every screen. While the user tampers with a block, the strip shows one
//! server's copy.
//!
//! Everything is read from the moment that is shown, so the strip follows time travel. The card of
//! a block that is being mined has the nonce that its miner tried at that virtual time, and the real
//! hash of that attempt.

pub(crate) mod card;
pub(crate) mod columns;
#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod fork;
pub(crate) mod hash;
pub(crate) mod layout;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::model::selection::Selection;
use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::{MainChain, holds};
use crate::model::tamper::{Tampering, copy};
use crate::model::ui_state::UiState;
use crate::model::workspace::heights::{IndexRange, Position};
use crate::text::prose::{count_in_words, holders, names};
use card::{BlockCard, CardState};
use columns::Column;
use fork::Fork;
use layout::Layout;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_scenario::Target;
use raftbank_sim::sim::history::Branches;
use raftbank_view::ClusterView;
use std::ops::Range;

/// The width of the hint in the strip's title, in CSS pixels.
const TITLE_WIDTH: u32 = 210;

/// The view model of the strip.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Strip {
    pub layout: Layout,
    pub indexes: IndexRange,
    /// One column for each of the indexes, and empty ones after a short chain.
    pub columns: Vec<Column>,
    /// The main chain, or the copy that is shown while tampering.
    pub cards: Vec<BlockCard>,
    pub fork: Option<ForkRow>,
    /// While tampering: all servers, and the one whose copy is shown.
    pub copy: Option<(Vec<ServerId>, ServerId)>,
    pub difficulty: u8,
    /// The thing that the sidebar's sentence points at.
    pub pointed: Option<Target>,
    /// The second of the browser's clock in which this was built. The runtime sets it, so that with
    /// reduced motion the nonces change only once a second.
    pub second: u64,
}

/// The row of a fork.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ForkRow {
    pub cards: Vec<BlockCard>,
    /// The position of its first card among the main row's.
    pub column: usize,
    /// Whether that card has the same parent as the main row's card below it.
    pub is_attached: bool,
    /// A few words for a strip that has no room for the note.
    pub caption: &'static str,
    /// The explanation of what becomes of these blocks.
    pub note: String,
    /// The sentence about forked blocks that have no card, or empty.
    pub omitted: String,
}

/// The way in which blocks that change the membership are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MemberBlocks {
    /// With their lists of servers.
    Full,
    /// As briefly as other blocks without payments.
    Brief,
}

impl Strip {
    /// Builds the strip as it is outside the tour.
    #[cfg(all(test, not(target_arch = "wasm32")))]
    pub(crate) fn of(branches: &Branches, state: &UiState) -> Option<Self> {
        Self::build(branches, state, MemberBlocks::Full)
    }

    /// Builds the strip for the moment that is shown. Returns `None` if there is no room for it.
    pub(crate) fn build(
        branches: &Branches,
        state: &UiState,
        members: MemberBlocks,
    ) -> Option<Self> {
        let (shown, edit) = (branches.shown(), state.layers.tampering());
        let pointed = state.pointed;
        let layout = Layout::new(state, shown.world().nodes().count())?;
        let logs = Logs::with_commits(shown);
        let main = MainChain::of(&logs);

        // While tampering, the strip shows one server's copy and no fork. Otherwise it shows the
        // main chain.
        let copy = edit.map(|edit| state.strip.other_copy.unwrap_or(edit.server));
        let fork = if edit.is_none() { Fork::find(branches, &main) } else { None };

        // Choose the blocks that fit, and build their cards. The view starts one block earlier,
        // because a card looks at its parent's term.
        let mut indexes =
            visible_indexes(&main, copy, state, layout.cards, pointed.and_then(Target::index));
        let columns =
            fit_columns(&main, fork.as_ref(), &mut indexes, layout, edit.is_some(), members);
        let view = shown.view(|_| indexes.first.saturating_sub(1)..=indexes.last);
        let mut cards = match edit.zip(copy) {
            Some((edit, server)) => copy_cards(&logs, &view, edit, server, &indexes),
            None => main_cards(&main, &view, &indexes),
        };
        if members == MemberBlocks::Brief {
            cards.iter_mut().for_each(BlockCard::omit_members);
        }
        if layout.is_narrow {
            cards.iter_mut().for_each(BlockCard::shorten);
        }
        let places = indexes.first..indexes.first + columns.len() as u64;
        let fork = fork.and_then(|fork| fork_row(branches, &main, &fork, places, layout));
        let mut strip = Self {
            layout,
            indexes,
            columns,
            cards,
            fork,
            copy: copy.map(|server| (logs.all.iter().map(|log| log.id).collect(), server)),
            difficulty: logs.world.setup().work.difficulty,
            pointed,
            second: 0,
        };
        strip.mark_twins(&main);
        strip
            .all_cards()
            .for_each(|card| card.pointed = pointed.and_then(|target| card.part(target)));

        // The selection names one server's block, and any card of that same block is highlighted.
        if let Some(Selection::Block(server, index)) = state.layers.selection() {
            for card in strip.all_cards().filter(|card| card.index == index.0) {
                let own = logs.block_of(server, index);
                let hash = own.map(|block| BlockCard::new(&block, card.state).hash);
                card.is_selected = card.holder == Some(server) || hash.as_ref() == Some(&card.hash);
            }
        }
        Some(strip)
    }

    /// Highlights the cards that share a request with another card (*twins*), and labels a block
    /// that pays a request for the second time.
    fn mark_twins(&mut self, main: &MainChain) {
        let requests: Vec<RequestId> =
            self.all_cards().flat_map(|card| card.requests.clone()).collect();
        let is_shared = |id: &RequestId| requests.iter().filter(|other| *other == id).count() > 1;
        self.all_cards().for_each(|card| card.is_twin = card.requests.iter().any(is_shared));

        // Only a bank without the rule Exactly Once can pay a request twice.
        if main.logs.world.config().rules.is_on(raftbank_bank::base::Rule::ExactlyOnce) {
            return;
        }
        for card in self.cards.iter_mut().filter(|card| card.state == CardState::Committed) {
            let first_payment = |id: &RequestId| main.payment_of(*id, Index(card.index - 1));
            let here = Index(card.index);
            let is_paid_here = |id: &&RequestId| main.payment_of(**id, here) == Some(here);
            if card.requests.iter().filter(is_paid_here).any(|id| first_payment(id).is_some()) {
                card.remark = Some("paid twice".to_owned());
                card.is_twin = true;
            }
        }
    }

    fn all_cards(&mut self) -> impl Iterator<Item = &mut BlockCard> {
        self.cards.iter_mut().chain(self.fork.iter_mut().flat_map(|fork| &mut fork.cards))
    }

    /// Keeps the nonces of an earlier strip, for the blocks that are still being mined.
    pub(crate) fn hold_nonces(&mut self, before: &Self) {
        let earlier = || before.cards.iter().chain(before.fork.iter().flat_map(|fork| &fork.cards));
        for card in self.all_cards().filter(|card| matches!(card.state, CardState::Mining(_))) {
            let is_same = |old: &&BlockCard| (old.index, old.state) == (card.index, card.state);
            if let Some(old) = earlier().find(is_same) {
                card.nonce = old.nonce;
                card.hash = old.hash.clone();
            }
        }
    }

    /// Returns the columns of the fork's row that have room for its note.
    pub(crate) fn note_columns(&self) -> Option<Range<usize>> {
        let fork = self.fork.as_ref()?;
        columns::beside(&self.columns, fork.column..fork.column + fork.cards.len(), self.layout)
    }

    /// Whether the title has room at the left of the fork's cards and its note.
    pub(crate) fn has_room_for_title(&self) -> bool {
        self.fork.as_ref().is_none_or(|fork| {
            let free = self.note_columns().map_or(fork.column, |note| note.start.min(fork.column));
            columns::width(&self.columns[..free], self.layout) >= TITLE_WIDTH
        })
    }

    /// Returns the two *chips*, the buttons that page to older and to newer blocks. Each has a
    /// label such as `1–2`, and the position that it pages to. Blocks that a snapshot has replaced
    /// have no position.
    pub(crate) fn chips(&self) -> [Option<(String, Option<Position>)>; 2] {
        let IndexRange { first, last, newest, .. } = self.indexes;
        let label = |from: u64, to: u64| match to.checked_sub(from)? {
            0 => Some(from.to_string()),
            _ => Some(format!("{from}–{to}")),
        };
        // The next page may have only full cards, and must not skip a block.
        let full_page = (last + 1).saturating_sub(self.layout.cards).max(first);
        let [older, _] = self.indexes.neighbours();
        let [_, newer] = IndexRange { first: full_page, ..self.indexes }.neighbours();
        [
            label(1, first.saturating_sub(1)).map(|text| (text, older)),
            label(last + 1, newest).map(|text| (text, newer)),
        ]
    }
}

/// Chooses the indexes of the cards. Block 0 is among them only while there is room to spare.
fn visible_indexes(
    main: &MainChain,
    copy: Option<ServerId>,
    state: &UiState,
    cards: u64,
    pointed: Option<Index>,
) -> IndexRange {
    let (lowest, newest) = match copy.and_then(|server| main.logs.get(server)) {
        Some(log) => (log.base.0, log.last.0),
        None => (main.logs.lowest().0, main.tip().0 + u64::from(main.mining().is_some())),
    };
    let lowest = lowest.max(u64::from(newest >= cards)).min(newest);
    let selected = match (state.layers.tampering(), state.layers.selection()) {
        // While tampering, start one block before the edited one if there is room. The block after
        // the last changed one must be in view, because it shows the broken link.
        (Some(edit), _) => {
            let last_changed = edit.height().0 + edit.mined.len().saturating_sub(1) as u64;
            let first = edit.height().0.saturating_sub(u64::from(cards > 2));
            Some(first.max((last_changed + 2).saturating_sub(cards)))
        }
        (None, Some(Selection::Block(_, index))) => Some(index.0),
        _ => pointed.map(|index| index.0),
    };
    state.strip.position.heights((lowest, newest), cards, selected)
}

/// Chooses the columns, and adds the blocks to `indexes` that slim columns make room for.
fn fit_columns(
    main: &MainChain,
    fork: Option<&Fork>,
    indexes: &mut IndexRange,
    layout: Layout,
    is_tampering: bool,
    members: MemberBlocks,
) -> Vec<Column> {
    let forked = fork.map_or(0..0, Fork::indexes);
    let is_fork_in_view = indexes.iter().any(|index| forked.contains(&index));
    // If a fork's own columns are out of view and servers still hold it, it is pinned above the
    // first column.
    let is_fork_pinned = fork.is_some_and(|fork| !fork.is_overwritten) && !is_fork_in_view;
    // Tampering shows in the hashes, and a slim card omits the parent hash. On a phone, a fork
    // needs a full column beside its card.
    let are_all_full = is_tampering || (layout.is_narrow && fork.is_some());
    let is_slim = |index: u64| {
        let is_settled = Index(index) <= main.committed_height() && !forked.contains(&index);
        !are_all_full
            && is_settled
            && main.block(Index(index)).is_some_and(|block| is_empty(&block, members))
    };
    columns::fit(indexes, layout, is_fork_pinned, &is_slim)
}

/// Whether a block has nothing to list. Block 0 has the opening balances.
fn is_empty(block: &Block, members: MemberBlocks) -> bool {
    let body = block.body();
    let lists_members = body.membership.is_some() && members == MemberBlocks::Full;
    block.height() > Index::ZERO && body.transactions.is_empty() && !lists_members
}

/// Builds the cards of the main chain, and of the block that its leader is mining.
fn main_cards(main: &MainChain, view: &ClusterView, indexes: &IndexRange) -> Vec<BlockCard> {
    let card = |index: u64| match main.block(Index(index)) {
        Some(block) => {
            let holder = main.holder(&block, None);
            let mut card = BlockCard { holder, ..BlockCard::in_cluster(&block, view) };
            // The view knows one committed block for each index, but a broken bank has two.
            if card.state == CardState::Pending && main.logs.was_committed(&block) {
                card.state = CardState::Committed;
            }
            Some(card)
        }
        None => mining_card(main.logs, main.mining()?.0).filter(|card| card.index == index),
    };
    // A damaged block leaves a gap, and the card after it would be linked to the wrong parent.
    indexes.iter().map(card).skip_while(Option::is_none).map_while(|card| card).collect()
}

fn mining_card(logs: &Logs, server: ServerId) -> Option<BlockCard> {
    BlockCard::mining(logs.world.server(server)?, logs.world.local_time(server))
}

/// Builds the cards of one server's copy. The block that is being edited has the field for its
/// amount.
fn copy_cards(
    logs: &Logs,
    view: &ClusterView,
    edit: &Tampering,
    server: ServerId,
    indexes: &IndexRange,
) -> Vec<BlockCard> {
    let blocks = copy::read(logs, server, Some(edit), indexes.first..=indexes.last);
    let cards = blocks.into_iter().map(|(block, status)| {
        let mut card =
            BlockCard { holder: Some(server), ..BlockCard::in_copy(&block, status, view) };
        if (server, block.height()) == (edit.server, edit.height()) && !edit.is_written() {
            card.open_field(edit);
        }
        card
    });
    cards.collect()
}

/// Places a fork's cards above the main row's with the same indexes. If none of those is visible,
/// a fork that servers still hold stays in view at the left. `columns` has the columns' indexes.
fn fork_row(
    branches: &Branches,
    main: &MainChain,
    fork: &Fork,
    columns: Range<u64>,
    layout: Layout,
) -> Option<ForkRow> {
    let (logs, end) = (main.logs, fork.indexes().end);
    let start = fork.first.0.max(columns.start);
    // A phone has room for one card, beside the title.
    let limit = if layout.is_narrow { columns.end.min(start + 1) } else { columns.end };
    let aligned = start..end.min(limit);
    let (visible, column) = if !aligned.is_empty() {
        (aligned.clone(), (aligned.start - columns.start) as usize)
    } else if fork.is_overwritten {
        return None;
    } else {
        (end - 1..end, 0)
    };

    // Each card says who holds its block, or who discarded it. The last may still be mined.
    let view = branches.shown().view(|_| visible.start - 1..=visible.end - 1);
    let card = |index: u64| match fork.blocks.get((index - fork.first.0) as usize) {
        Some(block) if fork.is_overwritten => {
            let remark = Some(match fork.servers.len() {
                1 => format!("discarded by {}", names(&fork.servers)),
                _ => "discarded".to_owned(),
            });
            Some(BlockCard { remark, ..BlockCard::new(block, CardState::Overwritten) })
        }
        Some(block) => {
            let servers: Vec<ServerId> =
                logs.all.iter().filter(|log| holds(logs, log, block)).map(|log| log.id).collect();
            let (holder, remark) = (servers.first().copied(), Some(holders(&servers)));
            Some(BlockCard { holder, remark, ..BlockCard::in_cluster(block, &view) })
        }
        None => mining_card(logs, fork.miner?),
    };
    let cards: Vec<BlockCard> = visible.clone().filter_map(card).collect();

    // A sentence stands in for the blocks and the forks that have no card.
    let hidden = end - fork.first.0 - cards.len() as u64;
    let omitted = match (hidden, fork.others) {
        (0, 0) => String::new(),
        (_, 0) => format!("This branch has {}.", count_in_words(hidden as usize, "more block")),
        _ => "More forked blocks are in the Workspace.".to_owned(),
    };
    let is_attached = !aligned.is_empty() && start == fork.first.0;
    let caption = if fork.is_overwritten { "The fork has ended." } else { "The chain has forked." };
    Some(ForkRow {
        cards,
        column,
        is_attached,
        caption,
        note: fork.fate(branches.shown(), main),
        omitted,
    })
}
