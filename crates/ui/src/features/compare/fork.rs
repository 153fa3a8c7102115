//! Chooses the one branch that is drawn beside a side's main chain.
//!
//! The branch with the latest reversal stays in view, however old it is. It gives way only to the
//! branch of a later partition, and only while servers still run on that. Without a reversal, the
//! branch that lost the last partition stays.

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
    /// The time at which the last server left the branch, if none has it any more.
    pub lost_at: Option<Time>,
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
        let healed = || blocks.healed_branch(partitions);
        let other = || most_held.cloned().or_else(|| blocks.recent_branch());
        let branch = match reversal {
            Some((_, block)) => Some(blocks.branch_to(blocks.highest_above(block))),
            // A fork that is over would hide the groups of the present partition.
            None if partitions.is_split() || forked_at.is_some() => most_held.cloned(),
            // Raft forks only after a fault, so its latest fork is news. Miners fork by accident.
            None if moment.protocol.is_none() => other().or_else(healed),
            None => healed().or_else(other),
        };
        let branch = branch.unwrap_or_default();

        // Branches are counted by their first blocks.
        let roots: Set<_> = held.iter().map(|branch| branch[0]).collect();
        let others = roots.iter().filter(|root| Some(*root) != branch.first()).count();
        let sides = sides(&branch);
        let lost_at = blocks.lost_at(&branch);
        Self { main, branch, others, reversal, sides, lost_at }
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

    /// Returns the longest branch that one side of the last partition had when the network healed.
    fn healed_branch(&self, partitions: &Partitions) -> Option<Vec<BlockNumber>> {
        let tips = self.moment.record.servers(partitions.healed_at()?).map(|(_, state)| state.tip);
        let beside: Set<_> = tips.filter(|tip| self.beside.binary_search(tip).is_ok()).collect();
        // A side mines on until it hears of the other's blocks.
        let branches = beside.iter().map(|tip| self.branch_to(self.highest_above(*tip)));
        branches
            .filter(|branch| partitions.sides(self.moment, branch, self.rival(branch)).is_some())
            .max_by_key(Vec::len)
    }

    /// Finds the time at which the last server left a branch, by bisection from its newest block on.
    fn lost_at(&self, branch: &[BlockNumber]) -> Option<Time> {
        let record = self.moment.record;
        let (&first, &tip) = branch.first().zip(branch.last())?;
        let is_held =
            |at| record.servers(at).any(|(_, state)| record.is_ancestor(first, state.tip));
        let (mut held, mut lost) = (record.block(tip).at, self.moment.at);
        if is_held(lost) {
            return None;
        }
        while held.0 + 1 < lost.0 {
            let middle = Time(held.0.midpoint(lost.0));
            if is_held(middle) { held = middle } else { lost = middle }
        }
        Some(lost)
    }

    /// Returns a branch among the newest blocks, preferably one with payments.
    fn recent_branch(&self) -> Option<Vec<BlockNumber>> {
        let record = self.moment.record;
        let oldest = record.blocks(self.moment.at).len().saturating_sub(RECENT_BLOCKS);
        let has_payment =
            |number: &BlockNumber| !record.block(*number).block.body().transactions.is_empty();
        let tips = self.beside.iter().copied().filter(|tip| *tip >= oldest);
        let tip = tips.max_by_key(|tip| self.branch_to(*tip).iter().any(has_payment));
        tip.map(|tip| self.branch_to(tip))
    }
}
