//! What servers have signed, and the pairs in it that no honest server signs.

use super::Conviction;
use crate::base::{Hash, Index, Map, ServerId, Term, shared_sort};
use crate::sign::{BlockId, Signature, Text};
use std::fmt;
use std::sync::Arc;

/// What convicts: two texts that no honest server signs both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Pair {
    /// Two different votes in one term.
    TwoVotes,
    /// Two blocks of one term, neither before the other.
    TwoBlocks,
    /// An answer for a block, and in a later term a vote for a log that ends below it.
    VoteForLess,
}

/// A proved lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lie {
    pub liar: ServerId,
    pub pair: Pair,
    /// Both were signed by the liar.
    pub texts: [Text; 2],
}

/// All that servers are known to have signed. Whoever adds to it has checked the signatures.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statements {
    /// The known blocks, each with its height and its parent.
    blocks: Map<Hash, (Index, Hash)>,
    said: Map<ServerId, Said>,
    /// What speaks only of lower heights was forgotten.
    since: Index,
}

/// What one server signed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Said {
    /// Its first vote of each term: for whom, and for which last block.
    votes: Map<Term, Recorded<(ServerId, BlockId)>>,
    /// Of each term the highest block that it answered for.
    answers: Map<Term, Recorded<BlockId>>,
    /// The blocks that it made, by term and height.
    blocks: Map<(Term, Index), Recorded<BlockId>>,
}

/// Something that was signed, with the signature if the caller gave it. Checkpoints share that.
type Recorded<T> = (T, Option<Arc<Signature>>);

impl Statements {
    /// Learns a block's place in its chain. Do that before adding the text in which its leader signs
    /// it: where blocks are unknown, the audit cannot tell whether one is before the other.
    pub fn learn(&mut self, block: Hash, height: Index, parent: Hash) {
        self.blocks.insert(block, (height, parent));
    }

    /// Whether a block's place in its chain is known.
    pub fn knows(&self, block: Hash) -> bool {
        self.blocks.contains_key(&block)
    }

    /// Forgets what speaks only of lower heights. That can hide a liar, but convict nobody.
    pub fn forget_below(&mut self, height: Index) {
        if height <= self.since {
            return;
        }
        self.since = height;
        self.blocks.retain(|_, (at, _)| *at >= height);
        for said in self.said.values_mut() {
            said.votes.retain(|_, ((_, last), _)| last.height >= height);
            said.answers.retain(|_, (block, _)| block.height >= height);
            said.blocks.retain(|(_, at), _| *at >= height);
        }
    }

    /// Adds a text that the server signed, and returns the lie that this proves, if it proves one.
    pub fn add(&mut self, server: ServerId, text: Text) -> Option<Lie> {
        let (pair, (other, _)) = self.record(server, (text, None))?;
        Some(Lie::new(server, pair, [other, text]))
    }

    /// Like [`Self::add`], and returns the lie with the two signatures as they were recorded.
    pub(crate) fn add_signed(
        &mut self,
        server: ServerId,
        text: Text,
        signature: Signature,
    ) -> Option<Conviction> {
        let (pair, (other, earlier)) = self.record(server, (text, Some(Arc::new(signature))))?;
        let (lie, earlier) = (Lie::new(server, pair, [other, text]), *earlier?);
        let signatures = lie.texts.map(|it| if it == text { signature } else { earlier });
        Some(Conviction { lie, signatures })
    }

    /// Records a text, and returns an earlier one that it contradicts.
    fn record(
        &mut self,
        server: ServerId,
        (text, signature): Recorded<Text>,
    ) -> Option<(Pair, Recorded<Text>)> {
        let said = self.said.entry(server).or_default();
        match text {
            Text::Vote { term, candidate, last } => said.vote(term, ((candidate, last), signature)),
            Text::Answer(block) => said.answer((block, signature)),
            Text::Block(block) => {
                let other = said.fork(&block, &self.blocks);
                said.blocks.insert((block.term, block.height), (block, signature));
                other.map(|(other, signature)| (Pair::TwoBlocks, (Text::Block(other), signature)))
            }
            Text::Transfer { .. } => None,
        }
    }

    /// The highest block of a term that a server has answered for.
    pub(crate) fn answer(&self, server: ServerId, term: Term) -> Option<BlockId> {
        self.said.get(&server)?.answers.get(&term).map(|(block, _)| *block)
    }

    /// Whether one block is the other, or before it on its chain. None if blocks between them are
    /// unknown.
    pub fn is_before(&self, one: &BlockId, other: &BlockId) -> Option<bool> {
        is_before(&self.blocks, one, other)
    }
}

impl Said {
    fn vote(
        &mut self,
        term: Term,
        (vote, signature): Recorded<(ServerId, BlockId)>,
    ) -> Option<(Pair, Recorded<Text>)> {
        let first = self.votes.entry(term).or_insert((vote, signature));
        if first.0 != vote {
            return Some((Pair::TwoVotes, text(term, first.clone())));
        }
        let (_, (highest, signature)) = self.answers.range(..term).next_back()?;
        let is_less = vote.1.place() < highest.place();
        is_less.then(|| (Pair::VoteForLess, (Text::Answer(*highest), signature.clone())))
    }

    fn answer(&mut self, (block, signature): Recorded<BlockId>) -> Option<(Pair, Recorded<Text>)> {
        if self.answers.get(&block.term).is_none_or(|(highest, _)| block.height > highest.height) {
            self.answers.insert(block.term, (block, signature));
        }
        let mut later = self.votes.range(block.term..).filter(|(term, _)| **term > block.term);
        let less = later.find(|(_, ((_, last), _))| last.place() < block.place());
        less.map(|(term, vote)| (Pair::VoteForLess, text(*term, vote.clone())))
    }

    /// Another block that the server made in the same term, if neither is before the other.
    ///
    /// The nearest blocks below and above it suffice of which that can be told: if they are on one chain
    /// with it, so are those that were on one chain with them.
    fn fork(&self, block: &BlockId, known: &Map<Hash, (Index, Hash)>) -> Option<Recorded<BlockId>> {
        let relation = |other: &BlockId| match other.height <= block.height {
            true => is_before(known, other, block),
            false => is_before(known, block, other),
        };
        let nearest = |others: &mut dyn Iterator<Item = (&(Term, Index), &Recorded<BlockId>)>| {
            let mut known = others.filter_map(|(_, other)| Some((other, relation(&other.0)?)));
            known.next().filter(|(_, is_one_chain)| !is_one_chain).map(|(other, _)| other.clone())
        };
        let at = (block.term, block.height);
        nearest(&mut self.blocks.range((block.term, Index::ZERO)..=at).rev())
            .or_else(|| nearest(&mut self.blocks.range(at..=(block.term, Index(u64::MAX)))))
    }
}

fn text(
    term: Term,
    ((candidate, last), signature): Recorded<(ServerId, BlockId)>,
) -> Recorded<Text> {
    (Text::Vote { term, candidate, last }, signature)
}

fn is_before(known: &Map<Hash, (Index, Hash)>, one: &BlockId, other: &BlockId) -> Option<bool> {
    let (mut hash, mut height) = (other.hash, other.height);
    while height > one.height {
        hash = known.get(&hash).filter(|(found, _)| *found == height)?.1;
        height = height.previous()?;
    }
    Some(height == one.height && hash == one.hash)
}

impl Lie {
    /// The texts are put into an order that does not depend on which became known first.
    fn new(liar: ServerId, pair: Pair, mut texts: [Text; 2]) -> Self {
        shared_sort::sort(&mut texts);
        if pair == Pair::VoteForLess {
            texts.reverse();
        }
        Self { liar, pair, texts }
    }
}

/// `S3 lied: it made two different blocks 8 in term 1`.
impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} lied: ", self.liar)?;
        match &self.texts {
            [Text::Block(one), Text::Block(other)] if one.height == other.height => {
                write!(f, "it made two different blocks {} in term {}", one.height, one.term)
            }
            [Text::Block(one), Text::Block(other)] => {
                let (term, one, other) = (one.term, one.height, other.height);
                write!(f, "in term {term} it made block {one}, and block {other} on another chain")
            }
            [Text::Vote { term, candidate: one, .. }, Text::Vote { candidate: other, .. }] => {
                match one == other {
                    true => write!(f, "in term {term} it voted for two different logs of {one}"),
                    false => write!(f, "in term {term} it voted for both {one} and {other}"),
                }
            }
            [Text::Answer(block), Text::Vote { term, last, .. }] => {
                let block = format!("block {} of term {}", block.height, block.term);
                let last = format!("block {} of term {}", last.height, last.term);
                write!(
                    f,
                    "it had {block}, and voted in term {term} for a log that ends with {last}"
                )
            }
            [one, other] => write!(f, "it {one}, and it {other}"),
        }
    }
}

impl Pair {
    /// Why no honest server signs both.
    pub fn reason(self) -> &'static str {
        match self {
            Self::TwoVotes => "An honest server votes once a term, for one log.",
            Self::TwoBlocks => "An honest leader makes one chain in its term.",
            Self::VoteForLess => "An honest server votes for no log that ends below its own.",
        }
    }
}
