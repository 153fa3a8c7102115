//! The blockchain strip: the newest blocks as cards under the diagram, each linked to its parent.
//!
//! The main row is the chain that the bank goes on with. Blocks that some servers hold instead form
//! a second row above it. While the user tampers with a block, the strip shows one server's copy.
//!
//! Everything is read from the moment that is shown, so the strip follows time travel. The card of
//! a block that is being mined has the nonce that its miner tried at that virtual time, and the real
//! hash of that attempt.

pub mod card;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod fork;
pub mod hash;
pub mod layout;
mod main_chain;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::bank::RequestId;
use crate::base::{Index, ServerId};
use crate::model::queries::logs::Logs;
use crate::model::selection::{Selection, UiState};
use crate::model::tamper::{Tampering, copy};
use crate::model::workspace::heights::{IndexRange, Position};
use crate::platform::address::Display;
use crate::sim::history::Branches;
use crate::text::prose::{count_in_words, holders, names};
use crate::view::ClusterView;
use card::{BlockCard, CardState};
use fork::Fork;
use layout::Layout;
use main_chain::{MainChain, holds};

/// The view model of the strip.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    pub layout: Layout,
    pub indexes: IndexRange,
    /// The main chain, or the copy that is shown while tampering.
    pub cards: Vec<BlockCard>,
    pub fork: Option<ForkRow>,
    /// Whether the fork's row replaces the main one, for lack of room.
    pub shows_fork_only: bool,
    /// While tampering: all servers, and the one whose copy is shown.
    pub copy: Option<(Vec<ServerId>, ServerId)>,
    pub difficulty: u8,
    /// The second of the browser's clock in which this was built. Set by the runtime.
    pub second: u64,
}

/// The row of a fork.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ForkRow {
    pub cards: Vec<BlockCard>,
    /// The position of its first card among the main row's.
    pub column: usize,
    /// Whether that card's parent is the main row's card to its left.
    pub is_attached: bool,
    /// The explanation of what becomes of these blocks.
    pub note: String,
    /// The sentence about forked blocks that have no card, or empty.
    pub omitted: String,
}

impl Strip {
    /// Builds the strip for the moment that is shown. Returns `None` if there is no room for it.
    pub fn of(branches: &Branches, state: &UiState, display: Display) -> Option<Self> {
        let (shown, edit) = (branches.shown(), state.tampering.as_deref());
        let mut layout = Layout::new(state, display)?;
        let logs = Logs::with_commits(shown);
        let main = MainChain::of(&logs, shown.checkers().committed());
        let copy = edit.map(|edit| state.strip.other_copy.unwrap_or(edit.server));
        let indexes = visible_indexes(&main, copy, state, layout.cards);
        let view = shown.view(|_| indexes.first.saturating_sub(1)..=indexes.last);
        let cards = match edit.zip(copy) {
            Some((edit, server)) => copy_cards(&logs, &view, edit, server, &indexes),
            None => main_cards(&main, &view, &indexes),
        };
        let fork = Fork::find(branches, &main).filter(|_| edit.is_none());
        let fork = fork.and_then(|fork| fork_row(branches, &main, &fork, &indexes, layout));
        // Nobody can switch between the branches on a projector.
        if fork.is_some() && display == Display::Lecture && !layout.has_room_for_fork {
            layout = Layout { has_room_for_fork: true, is_halved: true, ..layout };
        }
        let mut strip = Self {
            layout,
            indexes,
            cards,
            shows_fork_only: fork.is_some() && !layout.has_room_for_fork && state.strip.shows_fork,
            fork,
            copy: copy.map(|server| (logs.all.iter().map(|log| log.id).collect(), server)),
            difficulty: logs.world.setup().work.difficulty,
            second: 0,
        };
        strip.mark_twins(&main);
        if let Some(Selection::Block(server, index)) = state.look.selection {
            for card in strip.all_cards().filter(|card| card.index == index.0) {
                let own = logs.get(server).and_then(|log| logs.at(log, index).block());
                let hash = own.map(|block| BlockCard::new(&block, card.state).hash);
                card.is_selected = card.holder == Some(server) || hash.as_ref() == Some(&card.hash);
            }
        }
        Some(strip)
    }

    /// Highlights the payments that two cards share, and names a block that pays one again.
    fn mark_twins(&mut self, main: &MainChain) {
        let requests: Vec<RequestId> =
            self.all_cards().flat_map(|card| card.requests.clone()).collect();
        let is_shared = |id: &RequestId| requests.iter().filter(|other| *other == id).count() > 1;
        self.all_cards().for_each(|card| card.is_twin = card.requests.iter().any(is_shared));
        if main.logs.world.config().rules.is_on(crate::base::Rule::ExactlyOnce) {
            return;
        }
        for card in self.cards.iter_mut().filter(|card| card.state == CardState::Committed) {
            let first_payment = |id: &RequestId| main.payment_of(*id, Index(card.index - 1));
            let is_paid_here = |id: &&RequestId| {
                main.payment_of(**id, Index(card.index)) == Some(Index(card.index))
            };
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
    pub fn hold_nonces(&mut self, before: &Self) {
        let earlier = || before.cards.iter().chain(before.fork.iter().flat_map(|fork| &fork.cards));
        for card in self.all_cards().filter(|card| matches!(card.state, CardState::Mining(_))) {
            let is_same = |old: &&BlockCard| (old.index, old.state) == (card.index, card.state);
            if let Some(old) = earlier().find(is_same) {
                (card.nonce, card.hash) = (old.nonce, old.hash.clone());
            }
        }
    }

    /// Returns the chips for the older and the newer blocks: a label such as `1–2`, and the
    /// position that it pages to. Blocks that a snapshot has replaced have no position.
    pub fn chips(&self) -> [Option<(String, Option<Position>)>; 2] {
        let IndexRange { first, last, newest, .. } = self.indexes;
        let label = |from: u64, to: u64| match to.checked_sub(from)? {
            0 => Some(from.to_string()),
            _ => Some(format!("{from}–{to}")),
        };
        let [older, newer] = self.indexes.neighbours();
        [
            label(1, first.saturating_sub(1)).map(|it| (it, older)),
            label(last + 1, newest).map(|it| (it, newer)),
        ]
    }
}

/// Chooses the indexes of the cards. Block 0 is among them only while there is room to spare.
fn visible_indexes(
    main: &MainChain,
    copy: Option<ServerId>,
    state: &UiState,
    cards: u64,
) -> IndexRange {
    let (lowest, newest) = match copy.and_then(|server| main.logs.get(server)) {
        Some(log) => (log.base.0, log.last.0),
        None => (main.logs.lowest().0, main.tip().0 + u64::from(main.mining().is_some())),
    };
    let lowest = lowest.max(u64::from(newest >= cards)).min(newest);
    let selected = match (state.tampering.as_deref(), state.look.selection) {
        // The next block shows the broken link, and the one before it gives context.
        (Some(edit), _) => {
            let last_changed = edit.height().0 + edit.mined.len().saturating_sub(1) as u64;
            let first = edit.height().0.saturating_sub(u64::from(cards > 2));
            Some(first.max((last_changed + 2).saturating_sub(cards)))
        }
        (None, Some(Selection::Block(_, index))) => Some(index.0),
        _ => None,
    };
    state.strip.position.heights((lowest, newest), cards, selected)
}

fn main_cards(main: &MainChain, view: &ClusterView, indexes: &IndexRange) -> Vec<BlockCard> {
    let card = |index: u64| match main.block(Index(index)) {
        Some(block) => {
            Some(BlockCard { holder: main.holder(&block), ..BlockCard::in_cluster(&block, view) })
        }
        None => mining_card(main.logs, main.mining()?.0).filter(|card| card.index == index),
    };
    // A damaged block leaves a gap, and the card after it would be linked to the wrong parent.
    indexes.iter().map(card).skip_while(Option::is_none).map_while(|card| card).collect()
}

fn mining_card(logs: &Logs, server: ServerId) -> Option<BlockCard> {
    BlockCard::mining(logs.world.server(server)?, logs.world.local_time(server))
}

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
/// a fork that servers still hold stays in view at the left.
fn fork_row(
    branches: &Branches,
    main: &MainChain,
    fork: &Fork,
    indexes: &IndexRange,
    layout: Layout,
) -> Option<ForkRow> {
    let (logs, columns) = (main.logs, indexes.first..indexes.first + layout.cards);
    let end = fork.first.0 + fork.blocks.len() as u64 + u64::from(fork.miner.is_some());
    let aligned = fork.first.0.max(columns.start)..end.min(columns.end);
    let (visible, column) = match aligned.is_empty() {
        false => (aligned.clone(), (aligned.start - columns.start) as usize),
        true if fork.is_overwritten => return None,
        true => (end - 1..end, 0),
    };
    let view = branches.shown().view(|_| visible.start - 1..=visible.end - 1);
    let card = |index: u64| match fork.blocks.get((index - fork.first.0) as usize) {
        Some(block) if fork.is_overwritten => {
            let remark = Some(format!(
                "discarded by {}",
                if fork.servers.len() == 1 {
                    names(&fork.servers)
                } else {
                    fork.servers.len().to_string()
                }
            ));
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
    let hidden = end - fork.first.0 - cards.len() as u64;
    let omitted = match (hidden, fork.others) {
        (0, 0) => String::new(),
        (_, 0) => format!("This branch has {}.", count_in_words(hidden as usize, "more block")),
        _ => "More forked blocks are in the Workspace.".to_owned(),
    };
    let is_attached = column > 0 && visible.start == fork.first.0;
    Some(ForkRow { cards, column, is_attached, note: fork.fate(main), omitted })
}
