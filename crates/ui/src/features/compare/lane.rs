//! One side's blocks along the time axis: the main chain, and a row above it for other branches.
//!
//! A card's left edge is at its mining time, unless its neighbours need the room. If a row is too
//! full, blocks without payments get narrower and are then merged; at last only the newest blocks
//! with payments keep a card of their own. A merged card stretches over the time of its blocks.

use super::Moment;
use super::blocks::{brief_card, card, indexes, reversed_payment};
use super::card::LaneCard;
use super::ruler::Ruler;
use crate::base::{Time, shared_sort};
use crate::nakamoto::BlockNumber;
use std::cmp::Reverse;

/// The widths of cards, and the least space between two, in pixels.
const FULL: f64 = 176.0;
const MEDIUM: f64 = 66.0;
const DIGIT: f64 = 8.0;
const PADDING: f64 = 14.0;
const GAP: f64 = 8.0;

/// The width from which a merged card has room to count its blocks.
const COUNTED: f64 = 76.0;

/// The room for the names of the servers that hold the side row.
const LABEL_WIDTH: f64 = 70.0;

/// The furthest that an empty block at the end of the side row is drawn after its time. Otherwise a
/// branch would seem to outlast its partition.
const LATE_MAX: f64 = 60.0;

/// The most branches in the side row.
const BRANCHES_MAX: usize = 3;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Lane {
    pub main: Vec<Placed>,
    pub side: Vec<Placed>,
    /// While the servers hold different branches: those of the side row, and those of the main row.
    pub holders: Option<[String; 2]>,
}

/// A card for one block, or for several consecutive ones.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Placed {
    pub first: BlockNumber,
    pub last: BlockNumber,
    pub left: f64,
    pub width: f64,
    pub card: LaneCard,
    /// The line below the card: when its payment was answered.
    pub note: Option<String>,
    /// The right edge of the parent's card, and whether that is in the same row.
    pub link: Option<(f64, bool)>,
}

/// The blocks of a row, oldest first.
struct Row<'a> {
    moment: &'a Moment<'a>,
    ruler: &'a Ruler,
    blocks: Vec<BlockNumber>,
    /// The blocks after which no merged card continues: where a branch leaves or ends.
    breaks: Vec<BlockNumber>,
    is_main: bool,
}

/// The ways to draw a row, from the roomiest to the tightest.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Density {
    Roomy,
    Narrow,
    /// Only so many blocks with payments have a card of their own.
    Merged(usize),
}

/// The blocks that share a card.
struct Group<'a> {
    blocks: &'a [BlockNumber],
    left: f64,
    width: f64,
    is_brief: bool,
}

impl Lane {
    pub fn of(moment: &Moment, ruler: &Ruler) -> Self {
        let (record, from) = (moment.record, ruler.window.from);
        // The main row starts with one block from before the window, so that it is never empty.
        let visible = record.chain(moment.main).take_while(|it| record.block(*it).at > from);
        let mut on_main: Vec<_> = record.chain(moment.main).take(visible.count() + 1).collect();
        on_main.reverse();
        let branches = side_branches(moment, ruler, &on_main);
        let forks = branches.iter().filter_map(|branch| record.block(branch[0]).parent);
        let before_tip = record.block(moment.main).parent;
        let breaks = forks.chain(before_tip).collect();
        let main = Row { moment, ruler, blocks: on_main, breaks, is_main: true }.cards();
        let breaks = branches.iter().filter_map(|branch| branch.last().copied()).collect();
        let mut side =
            Row { moment, ruler, blocks: branches.concat(), breaks, is_main: false }.cards();
        for placed in side.iter_mut().filter(|placed| placed.link.is_none()) {
            let parent = record.block(placed.first).parent;
            let fork = main.iter().find(|it| Some(it.last) == parent);
            placed.link = fork.map(|it| (it.right(), false));
        }

        let names = |is_wanted: &dyn Fn(BlockNumber) -> bool| {
            let servers = record.servers(moment.at).filter(|(_, state)| is_wanted(state.tip));
            servers.map(|(id, _)| id.to_string()).collect::<Vec<_>>().join(" ")
        };
        let on_side = names(&|tip| branches.iter().any(|branch| branch.contains(&tip)));
        let holders = [on_side, names(&|tip| record.is_ancestor(tip, moment.main))];
        Self { main, side, holders: Some(holders).filter(|[side, _]| !side.is_empty()) }
    }
}

impl Placed {
    pub fn right(&self) -> f64 {
        self.left + self.width
    }
}

/// Chooses branches that fit into one row, because they do not overlap in time. Those that servers
/// hold come first, then those with a reversed payment, and then the newest.
fn side_branches(moment: &Moment, ruler: &Ruler, on_main: &[BlockNumber]) -> Vec<Vec<BlockNumber>> {
    let record = moment.record;
    let is_visible = |number: &BlockNumber| record.block(*number).at > ruler.window.from;
    let is_side = |number: &BlockNumber| on_main.binary_search(number).is_err();
    let visible = (0..record.blocks(moment.at).len()).rev().take_while(is_visible);
    let mut branches: Vec<Vec<_>> = Vec::new();
    for tip in visible.filter(is_side) {
        if !branches.iter().any(|branch| branch.contains(&tip)) {
            let blocks = record.chain(tip).take_while(|it| is_visible(it) && is_side(it));
            let mut branch: Vec<_> = blocks.collect();
            branch.reverse();
            branches.push(branch);
        }
    }
    shared_sort::sort_by_key(&mut branches, |branch| {
        let is_held = record.servers(moment.at).any(|(_, state)| branch.contains(&state.tip));
        let has_reversal =
            branch.iter().any(|it| reversed_payment(moment, record.block(*it)).is_some());
        Reverse((is_held, has_reversal))
    });
    let times = |branch: &[BlockNumber]| {
        let fork = record.block(branch[0]).parent.map_or(Time::ZERO, |it| record.block(it).at);
        (fork, record.block(branch[branch.len() - 1]).at)
    };
    // Every chosen branch must have room for one card.
    let most = BRANCHES_MAX.min((ruler.width / FULL) as usize);
    let mut chosen: Vec<Vec<_>> = Vec::new();
    for branch in branches {
        let (from, to) = times(&branch);
        let is_free = chosen.iter().map(|it| times(it)).all(|it| it.1 <= from || to <= it.0);
        if is_free && chosen.len() < most {
            chosen.push(branch);
        }
    }
    shared_sort::sort_by_key(&mut chosen, |branch| branch[0]);
    chosen
}

impl Row<'_> {
    fn cards(&self) -> Vec<Placed> {
        let most = (self.ruler.width / FULL) as usize;
        let densities = [Density::Roomy, Density::Narrow].into_iter();
        let mut densities = densities.chain((0..=most).rev().map(Density::Merged));
        let groups = densities.find_map(|density| self.place(density)).unwrap_or_default();
        let mut cards: Vec<Placed> = Vec::new();
        for Group { blocks, left, width, is_brief } in groups {
            let (first, last) = (blocks[0], blocks[blocks.len() - 1]);
            let (card, note) = match is_brief {
                true => (brief_card(self.moment, blocks, self.is_main, width >= COUNTED), None),
                false => card(self.moment, first, self.is_main),
            };
            let parent = self.moment.record.block(first).parent;
            let link =
                cards.last().filter(|it| Some(it.last) == parent).map(|it| (it.right(), true));
            cards.push(Placed { first, last, left, width, card, note, link });
        }
        cards
    }

    /// Places the row's cards at one density, if they fit.
    fn place(&self, density: Density) -> Option<Vec<Group<'_>>> {
        let start = if self.is_main { 0.0 } else { LABEL_WIDTH };
        let is_merged = matches!(density, Density::Merged(_));
        if !is_merged && self.blocks.len() as f64 * PADDING > self.ruler.width {
            return None;
        }
        let mut groups = self.groups(density);
        if start + groups.iter().map(|it| it.width + GAP).sum::<f64>() - GAP > self.ruler.width {
            return None;
        }
        let mut free = start;
        for group in &mut groups {
            group.left = group.left.max(free);
            free = group.left + group.width + GAP;
        }
        let is_late = groups.last().is_some_and(|it| {
            it.width < FULL && it.left > self.x(it.blocks[0]).max(start) + LATE_MAX
        });
        if is_late && density == Density::Roomy && !self.is_main {
            return None;
        }
        let mut limit = self.ruler.width;
        for group in groups.iter_mut().rev() {
            group.left = group.left.min(limit - group.width);
            let end = self.x(group.blocks[group.blocks.len() - 1]).min(limit);
            if group.blocks.len() > 1 {
                group.width = group.width.max(end - group.left);
            }
            limit = group.left - GAP;
        }
        Some(groups)
    }

    fn groups(&self, density: Density) -> Vec<Group<'_>> {
        let full = self.with_full_cards(density);
        let is_merged = matches!(density, Density::Merged(_));
        let joins = |one: &BlockNumber, next: &BlockNumber| {
            is_merged && !self.breaks.contains(one) && !full.contains(one) && !full.contains(next)
        };
        let groups = self.blocks.chunk_by(joins).map(|blocks| {
            let digits = indexes(self.moment, blocks).chars().count() as f64;
            let (width, is_brief) = match density {
                _ if full.contains(&blocks[0]) => (FULL, false),
                Density::Roomy => (MEDIUM.max(PADDING + DIGIT * (4.0 + digits)), false),
                _ => (PADDING + DIGIT * digits.max(2.0), true),
            };
            Group { blocks, left: self.x(blocks[0]), width, is_brief }
        });
        groups.collect()
    }

    /// Returns the blocks whose payments are shown: reversed ones first, then the newest.
    fn with_full_cards(&self, density: Density) -> Vec<BlockNumber> {
        let mined = |number: &BlockNumber| self.moment.record.block(*number);
        let newest = self.blocks.iter().rev().copied();
        let newest = newest.filter(|it| !mined(it).block.body().transactions.is_empty());
        let Density::Merged(most) = density else { return newest.collect() };
        let is_reversed = |it: &BlockNumber| reversed_payment(self.moment, mined(it)).is_some();
        let reversed = newest.clone().filter(is_reversed);
        reversed.chain(newest.filter(|it| !is_reversed(it))).take(most).collect()
    }

    fn x(&self, number: BlockNumber) -> f64 {
        self.ruler.x(self.moment.record.block(number).at)
    }
}
