//! Chooses the one branch that is drawn beside a side's main chain.
//!
//! A payment is *reversed* if it was confirmed, and its block has left the chain since. The branch
//! with the latest reversal stays in view, however old it is. It gives way only to the branch of a
//! later partition, and only while servers still run on that.

use super::Moment;
use super::blocks::{is_confirmed_in, reversals_in};
use super::partition::{Partitions, Sides};
use raftbank_bank::base::{Set, Time};
use raftbank_nakamoto::{BlockNumber, Power};
use std::cmp::Reverse;

/// The number of newest blocks among which a branch that nobody holds is still of interest.
const RECENT_BLOCKS: usize = 12;

/// A side's main chain, and the branch that matters most.
pub(super) struct Fork<'a> {
    /// The blocks of each, oldest first. The branch may be empty.
    pub main: Vec<BlockNumber>,
    pub branch: Vec<BlockNumber>,
    /// The number of further branches that servers hold.
    pub others: usize,
    /// The time of the latest reversal and its block, if the branch was chosen for that.
    pub reversal: Option<(Time, BlockNumber)>,
    /// The sides of the partition that caused the fork, if one did.
    pub sides: Option<Sides<'a>>,
}

/// The blocks of a record, as seen from its main chain.
struct Blocks<'a> {
    moment: &'a Moment<'a>,
    main: &'a [BlockNumber],
    /// The blocks that the main chain lacks, oldest first.
    beside: Vec<BlockNumber>,
}

impl<'a> Fork<'a> {
    pub(super) fn of(moment: &Moment, partitions: &Partitions<'a>) -> Self {
        let record = moment.record;
        let mut main: Vec<_> = record.chain(moment.main).collect();
        main.reverse();
        // Blocks are numbered in the order of mining, so a chain's numbers are sorted.
        let all = 0..record.blocks(moment.at).len();
        let beside = all.filter(|number| main.binary_search(number).is_err()).collect();
        let blocks = Blocks { moment, main: &main, beside };
        let sides = |branch: &[_]| partitions.sides(moment, branch, blocks.rival(branch));

        // Of the branches that servers hold, a partition's comes first, then the most widely held.
        let held = record.servers(moment.at).map(|(_, state)| blocks.branch_to(state.tip));
        let held: Vec<_> = held.filter(|branch| !branch.is_empty()).collect();
        let is_live_side = |branch: &[BlockNumber]| {
            let mut running =
                record.servers(moment.at).filter(|(_, state)| state.power == Power::Up);
            running.any(|(_, state)| record.is_ancestor(branch[0], state.tip))
                && sides(branch).is_some()
        };
        let most_held = held.iter().max_by_key(|branch| {
            (is_live_side(branch), moment.holders(branch[0]).count(), branch.len())
        });

        // A reversal is the news, unless a partition has forked the chain again since.
        let forked_at = most_held.filter(|branch| is_live_side(branch));
        let forked_at = forked_at.map(|branch| record.block(branch[0]).at);
        let reversal = blocks.latest_reversal().filter(|(at, _)| Some(*at) >= forked_at);
        let branch = match (reversal, most_held) {
            (Some((_, block)), _) => blocks.branch_to(blocks.highest_above(block)),
            (None, Some(branch)) => branch.clone(),
            // A fork that is over would hide the groups of the present partition.
            (None, None) if partitions.is_split() => Vec::new(),
            (None, None) => blocks.recent_branch(),
        };

        // Branches are counted by their first blocks.
        let roots: Set<_> = held.iter().map(|branch| branch[0]).collect();
        let others = roots.iter().filter(|root| Some(*root) != branch.first()).count();
        let sides = sides(&branch);
        Self { main, branch, others, reversal, sides }
    }
}

impl Blocks<'_> {
    fn height(&self, number: BlockNumber) -> u64 {
        self.moment.record.block(number).block.height().0
    }

    /// Returns the blocks up to `tip` that the main chain lacks, oldest first.
    fn branch_to(&self, tip: BlockNumber) -> Vec<BlockNumber> {
        let is_beside = |number: &BlockNumber| self.beside.binary_search(number).is_ok();
        let mut blocks: Vec<_> = self.moment.record.chain(tip).take_while(is_beside).collect();
        blocks.reverse();
        blocks
    }

    /// Returns the main chain's first block that competes with a branch.
    fn rival(&self, branch: &[BlockNumber]) -> Option<BlockNumber> {
        let height = self.height(*branch.first()?);
        self.main.get(self.main.partition_point(|number| self.height(*number) < height)).copied()
    }

    /// Returns the highest of a block's descendants, or else the block itself.
    fn highest_above(&self, block: BlockNumber) -> BlockNumber {
        let (mut family, mut highest) = (vec![block], block);
        for &number in &self.beside {
            let parent = self.moment.record.block(number).parent;
            if parent.is_some_and(|parent| family.binary_search(&parent).is_ok()) {
                family.push(number);
                if self.height(number) > self.height(highest) {
                    highest = number;
                }
            }
        }
        highest
    }

    /// Returns the time of the latest reversal, and the oldest block that it took away.
    fn latest_reversal(&self) -> Option<(Time, BlockNumber)> {
        let moment = self.moment;
        // Two branches may have a payment at the same height. Only one of them has confirmed it.
        let reversals = self.beside.iter().flat_map(|&number| {
            reversals_in(moment, moment.record.block(number)).map(move |(at, payment)| {
                (at, is_confirmed_in(moment, payment, number), Reverse(number))
            })
        });
        reversals.max().map(|(at, _, Reverse(number))| (at, number))
    }

    /// Returns a branch among the newest blocks, preferably one with payments.
    fn recent_branch(&self) -> Vec<BlockNumber> {
        let record = self.moment.record;
        let oldest = record.blocks(self.moment.at).len().saturating_sub(RECENT_BLOCKS);
        let has_payment =
            |number: &BlockNumber| !record.block(*number).block.body().transactions.is_empty();
        let tips = self.beside.iter().copied().filter(|tip| *tip >= oldest);
        let tip = tips.max_by_key(|tip| self.branch_to(*tip).iter().any(has_payment));
        tip.map_or_else(Vec::new, |tip| self.branch_to(tip))
    }
}
