//! What several excerpts prove together.

use super::{Excerpt, Lie, Pair, Statements};
use crate::base::{Endpoint, Map, ServerId};
use crate::chain::Block;
use crate::sign::{BlockId, Signature, Verifier};
use std::collections::BTreeSet;

/// A lie, and the signatures that prove it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conviction {
    pub lie: Lie,
    /// The liar's, for each of the two texts.
    pub signatures: [Signature; 2],
}

/// Two committed blocks that cannot both be in one chain, by the numbers of their excerpts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub excerpts: [usize; 2],
    pub blocks: [BlockId; 2],
}

/// What an audit found.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// Of each excerpt the highest committed block, or why it proves nothing.
    pub committed: Vec<Result<Option<BlockId>, String>>,
    /// For each liar, a lie of each kind.
    pub convictions: Vec<Conviction>,
    pub conflicts: Vec<Conflict>,
    /// Excerpts of which nobody can tell whether they contradict each other: the blocks between them
    /// are missing.
    pub apart: Vec<[usize; 2]>,
}

/// Puts excerpts together. All should be of the bank of the first; others prove nothing here.
///
/// What is signed counts, even in an excerpt that proves nothing. An excerpt's word is taken for its
/// [`members`](Excerpt::members); a [`Report`](super::Report) asks for proof of them.
pub fn audit(excerpts: &[Excerpt]) -> Findings {
    let committed =
        excerpts.iter().map(|excerpt| match excerpt.bank.genesis == excerpts[0].bank.genesis {
            true => excerpt.verify().map(|block| block.map(Block::id)),
            false => Err("it is of another bank than the first".to_owned()),
        });
    examine(&excerpts.iter().collect::<Vec<_>>(), committed.collect())
}

/// Looks for lies and conflicts among excerpts of which it is known what each proves committed.
pub(super) fn examine(
    excerpts: &[&Excerpt],
    committed: Vec<Result<Option<BlockId>, String>>,
) -> Findings {
    let mut findings = Findings { committed, ..Findings::default() };
    let mut statements = Statements::default();
    let of_bank = || excerpts.iter().filter(|it| it.bank.genesis == excerpts[0].bank.genesis);
    for block in of_bank().flat_map(|excerpt| &excerpt.blocks) {
        statements.learn(block.hash(), block.height(), block.header().parent);
    }
    if let Some(verifier) = of_bank().find_map(|excerpt| excerpt.bank.verifier().ok()) {
        findings.convictions = convictions(excerpts, &verifier, &mut statements);
    }
    compare(&mut findings, &statements);
    findings
}

fn convictions(
    excerpts: &[&Excerpt],
    verifier: &Verifier,
    statements: &mut Statements,
) -> Vec<Conviction> {
    // Sorted, so that the same lie is cited whatever the order of the excerpts.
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

fn compare(findings: &mut Findings, statements: &Statements) {
    let committed = |(number, block): (usize, &Result<Option<BlockId>, String>)| {
        Some((number, (*block.as_ref().ok()?)?))
    };
    let committed: Vec<_> = findings.committed.iter().enumerate().filter_map(committed).collect();
    for (place, one) in committed.iter().enumerate() {
        for other in &committed[place + 1..] {
            let (lower, higher) =
                if one.1.height <= other.1.height { (one, other) } else { (other, one) };
            let excerpts = [one.0, other.0];
            match statements.is_before(&lower.1, &higher.1) {
                Some(true) => {}
                Some(false) => {
                    findings.conflicts.push(Conflict { excerpts, blocks: [one.1, other.1] });
                }
                None => findings.apart.push(excerpts),
            }
        }
    }
}
