//! Cross-checks several [`Excerpt`]s of one bank, which are receipts or exported chains, for lies
//! and conflicting commits.

use super::{Excerpt, Lie, Pair, Statements};
use crate::base::{Endpoint, Map, ServerId};
use crate::chain::Block;
use crate::sign::{BlockId, Signature, Verifier};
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

/// Audits several excerpts together. Excerpts of a different bank than the first are rejected.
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
    examine(&excerpts.iter().collect::<Vec<_>>(), committed.collect())
}

/// Looks for lies and conflicts, given the committed block that each excerpt proves.
pub(super) fn examine(
    excerpts: &[&Excerpt],
    committed: Vec<Result<Option<BlockId>, String>>,
) -> Findings {
    let mut findings = Findings { committed, ..Findings::default() };
    let mut statements = Statements::default();
    let of_bank =
        || excerpts.iter().filter(|excerpt| excerpt.bank.genesis == excerpts[0].bank.genesis);
    for block in of_bank().flat_map(|excerpt| &excerpt.blocks) {
        statements.learn(block.hash(), block.height(), block.header().parent);
    }
    if let Some(verifier) = of_bank().find_map(|excerpt| excerpt.bank.verifier().ok()) {
        findings.convictions = convictions(excerpts, &verifier, &mut statements);
    }
    compare(&mut findings, &statements);
    findings
}

/// Finds the lies among the statements whose signatures are valid.
fn convictions(
    excerpts: &[&Excerpt],
    verifier: &Verifier,
    statements: &mut Statements,
) -> Vec<Conviction> {
    // Sorted, so that the reported lie does not depend on the order of the excerpts.
    let signed: BTreeSet<_> = excerpts.iter().flat_map(|excerpt| excerpt.signed()).collect();
    let mut convictions: Map<(ServerId, Pair), Conviction> = Map::new();
    for (server, text, signature) in signed {
        if verifier.verify(Endpoint::Server(server), &text, &signature)
            && let Some(conviction) = statements.add_signed(server, text, signature)
        {
            convictions.entry((server, conviction.lie.pair)).or_insert(conviction);
        }
    }
    convictions.into_values().collect()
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
