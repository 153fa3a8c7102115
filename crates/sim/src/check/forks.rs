//! Decides whether a proven lie explains a fork: two different blocks that are committed at one
//! index. A lie about other blocks or terms explains nothing.
//!
//! Two committed blocks at one index lie on two branches, which start after their last common
//! ancestor. By the argument in [`audit`](raftbank_bank::audit), one of the following then holds:
//!
//! - Both branches have blocks of one term. So its leader mined two chains, or a server voted twice
//!   in it.
//! - A server acknowledged a block of one branch, then voted for a shorter log: that of a leader
//!   who opened a later term on the other branch.
//!
//! Only blocks that entered some log count, so rejected blocks belong to no branch.

use raftbank_bank::audit::{Lie, Statements};
use raftbank_bank::base::{Hash, Index, Map, ServerId, Set, Term};
use raftbank_bank::chain::Block;
use raftbank_bank::sign::{BlockId, Text};

/// The tree of all blocks that have been in some log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Forks {
    blocks: Map<(Index, Hash), Block>,
    /// The terms in which a server provably voted twice or mined two chains.
    equivocations: Set<Term>,
}

/// The signed statements and the known liars.
#[derive(Clone, Copy)]
pub(super) struct Evidence<'a> {
    pub statements: &'a Statements,
    pub liars: &'a Set<ServerId>,
}

impl Forks {
    pub(super) fn learn(&mut self, block: &Block) {
        self.blocks.entry((block.height(), block.hash())).or_insert_with(|| block.clone());
    }

    /// Records the term of a lie that consists of two votes or of two mined blocks.
    pub(super) fn record_lie(&mut self, lie: &Lie) {
        match lie.texts {
            [Text::Vote { term, .. }, Text::Vote { .. }] => _ = self.equivocations.insert(term),
            [Text::Block(block), Text::Block(_)] => _ = self.equivocations.insert(block.term),
            _ => {}
        }
    }

    pub(super) fn forget_below(&mut self, height: Index) {
        self.blocks.forget_below(&(height, Hash::ZERO));
        let oldest = self.blocks.values().map(Block::term).min().unwrap_or_default();
        self.equivocations.retain(|term| *term >= oldest);
    }

    /// Returns whether a lie explains that two blocks at this index are both committed, or `None`
    /// if blocks between them and their common ancestor are unknown.
    pub(super) fn is_explained(
        &self,
        height: Index,
        hashes: [Hash; 2],
        evidence: Evidence,
    ) -> Option<bool> {
        let [one, other] = self.roots(height, hashes)?.map(|root| self.branch(root));
        Some(
            self.share_a_term(&one, &other, evidence)
                || voted_for_less(&one, &other, evidence)
                || voted_for_less(&other, &one, evidence),
        )
    }

    /// Returns the first blocks at which two chains differ.
    fn roots(&self, mut height: Index, mut hashes: [Hash; 2]) -> Option<[&Block; 2]> {
        loop {
            let [one, other] = hashes.map(|hash| self.blocks.get(&(height, hash)));
            let blocks = [one?, other?];
            hashes = blocks.map(|block| block.header().parent);
            if hashes[0] == hashes[1] {
                return Some(blocks);
            }
            height = height.previous()?;
        }
    }

    /// Returns a block and all its descendants.
    fn branch<'a>(&'a self, root: &'a Block) -> Vec<&'a Block> {
        let mut branch = vec![root];
        let mut hashes = Set::from([root.hash()]);

        // The blocks are ordered by index, so a parent is visited before its children.
        for (_, block) in self.blocks.range((root.height().next(), Hash::ZERO)..) {
            if hashes.contains(&block.header().parent) {
                hashes.insert(block.hash());
                branch.push(block);
            }
        }
        branch
    }

    /// Returns whether both branches have a block of one term in which there was a lie. A known
    /// liar as leader is enough, because it may never have sent both signatures.
    fn share_a_term(&self, one: &[&Block], other: &[&Block], evidence: Evidence) -> bool {
        let (terms, others) = (terms(one), terms(other));
        let is_shared =
            |block: &&&Block| terms.contains(&block.term()) && others.contains(&block.term());
        one.iter().chain(other).filter(is_shared).any(|block| {
            self.equivocations.contains(&block.term())
                || maker(block).is_some_and(|maker| evidence.liars.contains(&maker))
        })
    }
}

/// Returns whether a liar had a block of the branch `left`, yet voted for a leader of the branch
/// `elected` whose log ended below that block. Mining a block counts as having it.
fn voted_for_less(left: &[&Block], elected: &[&Block], evidence: Evidence) -> bool {
    let (terms, first) = (terms(left), left[0].height());
    let mut elections = elected.iter().filter_map(|block| block.proof()?.election.as_ref());
    elections.any(|election| {
        // Whether the liar should have refused its vote because of this block: it lies beyond the
        // fork, is from before the election, and is more up to date than the candidate's log.
        let is_more = |had: BlockId| {
            had.height >= first && had.term < election.term && had.place() > election.last.place()
        };
        election.votes.keys().filter(|voter| evidence.liars.contains(voter)).any(|liar| {
            let answered = terms.iter().filter_map(|term| evidence.statements.answer(*liar, *term));
            let made = left.iter().filter(|block| maker(block) == Some(*liar));
            answered.chain(made.map(|block| block.id())).any(is_more)
        })
    })
}

fn terms(branch: &[&Block]) -> Set<Term> {
    branch.iter().map(|block| block.term()).collect()
}

/// Returns the leader that mined and signed a block.
fn maker(block: &Block) -> Option<ServerId> {
    block.proof().map(|proof| proof.leader)
}
