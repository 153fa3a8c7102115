//! Cross-checks several [`Excerpt`]s of one bank, which are receipts or exported chains, for lies
//! and conflicting commits.

use super::{Excerpt, Lie, Pair, Statements};
use crate::base::{Endpoint, Map, ServerId};
use crate::chain::Block;
use crate::sign::{BlockId, Signature, Text};
use std::collections::BTreeSet;

/// A lie, and the signatures that prove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conviction {
    pub lie: Lie,
    /// The liar's signature on each of the two statements.
    pub signatures: [Signature; 2],
}

/// Two committed blocks that cannot be on one chain, with the positions of their excerpts in the
/// input.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub excerpts: [usize; 2],
    pub blocks: [BlockId; 2],
}

/// The result of [`audit`].
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// For each excerpt: its highest committed block, or its verification error.
    pub committed: Vec<Result<Option<BlockId>, String>>,
    /// For each liar, one lie of each kind that it committed.
    pub convictions: Vec<Conviction>,
    pub conflicts: Vec<Conflict>,
    /// Pairs of excerpts that cannot be compared, because the blocks between them are missing.
    pub apart: Vec<[usize; 2]>,
}

/// Audits several excerpts of one run. Excerpts of a different bank than the first are rejected.
///
/// Valid signatures count even in an excerpt that fails verification. An excerpt's
/// [`members`](Excerpt::members) are trusted here, whereas a [`Report`](super::Report) requires
/// proof of them.
pub fn audit(excerpts: &[Excerpt]) -> Findings {
    let committed = excerpts.iter().map(|excerpt| {
        if excerpt.bank.genesis != excerpts[0].bank.genesis {
            return Err("it is from a different bank than the first".to_owned());
        }
        excerpt.verify().map(|block| block.map(Block::id))
    });
    SignedStatements::of(&excerpts.iter().collect::<Vec<_>>()).examine(committed.collect())
}

/// The statements with valid signatures in several excerpts, and the blocks that they refer to.
pub(super) struct SignedStatements {
    by_excerpt: Vec<BTreeSet<(ServerId, Text, Signature)>>,
    /// The parents of all blocks, without any statement. Hashes prove them in whatever run.
    ancestry: Statements,
}

impl SignedStatements {
    /// Verifies the signatures, with the keys of the first excerpt's bank.
    pub(super) fn of(excerpts: &[&Excerpt]) -> Self {
        let of_bank =
            || excerpts.iter().filter(|excerpt| excerpt.bank.genesis == excerpts[0].bank.genesis);
        let mut ancestry = Statements::default();
        for block in of_bank().flat_map(|excerpt| &excerpt.blocks) {
            ancestry.learn(block.hash(), block.height(), block.header().parent);
        }

        // Most statements are in many excerpts, and each is verified once.
        let verifier = of_bank().find_map(|excerpt| excerpt.bank.verifier().ok());
        let mut valid: BTreeSet<_> = excerpts.iter().flat_map(|excerpt| excerpt.signed()).collect();
        valid.retain(|(server, text, signature)| {
            let signer = Endpoint::Server(*server);
            verifier.as_ref().is_some_and(|verifier| verifier.verify(signer, text, signature))
        });
        let valid_in = |excerpt: &&Excerpt| {
            excerpt.signed().into_iter().filter(|signed| valid.contains(signed)).collect()
        };
        Self { by_excerpt: excerpts.iter().map(valid_in).collect(), ancestry }
    }

    /// Looks for lies and conflicts, given the committed block that each excerpt proves.
    pub(super) fn examine(&self, committed: Vec<Result<Option<BlockId>, String>>) -> Findings {
        let convictions = self.convictions(0..self.by_excerpt.len());
        let mut findings = Findings { committed, convictions, ..Findings::default() };
        compare(&mut findings, &self.ancestry);
        findings
    }

    /// Finds the lies in the excerpts at these positions: for each liar, one of each kind.
    pub(super) fn convictions(&self, excerpts: impl Iterator<Item = usize>) -> Vec<Conviction> {
        // Sorted, so that the reported lie does not depend on the order of the excerpts.
        let signed: BTreeSet<_> = excerpts.flat_map(|excerpt| &self.by_excerpt[excerpt]).collect();
        let mut statements = self.ancestry.clone();
        let mut convictions: Map<(ServerId, Pair), Conviction> = Map::new();
        for &(server, text, signature) in signed {
            if let Some(conviction) = statements.add_signed(server, text, signature) {
                convictions.entry((server, conviction.lie.pair)).or_insert(conviction);
            }
        }
        convictions.into_values().collect()
    }

    /// Returns the pairs of excerpts, as positions, that have the two statements of a conviction.
    pub(super) fn holders(&self, Conviction { lie, signatures }: &Conviction) -> Vec<[usize; 2]> {
        let [first, second] = [0, 1].map(|place| {
            let signed = (lie.liar, lie.texts[place], signatures[place]);
            let holds = |excerpt: &usize| self.by_excerpt[*excerpt].contains(&signed);
            (0..self.by_excerpt.len()).filter(holds).collect::<Vec<_>>()
        });
        let pair = |one: usize, other: usize| [one.min(other), one.max(other)];
        first.iter().flat_map(|one| second.iter().map(move |other| pair(*one, *other))).collect()
    }
}

/// Checks for each pair of excerpts whether their committed blocks are on one chain.
fn compare(findings: &mut Findings, statements: &Statements) {
    let committed = |(number, block): (usize, &Result<Option<BlockId>, String>)| {
        Some((number, (*block.as_ref().ok()?)?))
    };
    let committed: Vec<(usize, BlockId)> =
        findings.committed.iter().enumerate().filter_map(committed).collect();
    for (position, &(one_excerpt, one)) in committed.iter().enumerate() {
        for &(other_excerpt, other) in &committed[position + 1..] {
            let (lower, higher) =
                if one.height <= other.height { (one, other) } else { (other, one) };
            let excerpts = [one_excerpt, other_excerpt];
            match statements.is_before(&lower, &higher) {
                Some(true) => {}
                Some(false) => findings.conflicts.push(Conflict { excerpts, blocks: [one, other] }),
                None => findings.apart.push(excerpts),
            }
        }
    }
}
