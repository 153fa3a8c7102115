//! Collects the statements that servers have signed, and detects contradictory pairs.
//!
//! A statement is a [`Text`]: a vote, a block that a leader mined, or an acknowledgement of a block
//! (`Text::Answer`). A block's `place()` is its term and index, by which voters compare logs.

use super::Conviction;
use crate::base::{Hash, Index, Map, ServerId, Term};
use crate::sign::{BlockId, Signature, Text};
use std::fmt;
use std::sync::Arc;

/// A kind of contradiction: two statements that no honest server would both sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Pair {
    /// Two different votes in one term.
    TwoVotes,
    /// Two blocks of one term, neither an ancestor of the other.
    TwoBlocks,
    /// An acknowledgement of a block, and in a later term a vote for a log that ends below it.
    VoteForLess,
}

/// Two statements that no honest server would both sign, such as two votes in one term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lie {
    pub liar: ServerId,
    pub pair: Pair,
    /// The two statements, both signed by the liar.
    pub texts: [Text; 2],
}

/// The statements that servers are known to have signed. The caller verifies the signatures before
/// adding them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statements {
    /// Each known block's index and parent hash.
    blocks: Map<Hash, (Index, Hash)>,
    by_server: Map<ServerId, ServerStatements>,
    /// Statements about lower indexes have been dropped.
    since: Index,
}

/// The statements of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ServerStatements {
    /// Its first vote in each term: the candidate and its last block.
    votes: Map<Term, Recorded<(ServerId, BlockId)>>,
    /// The highest block that it acknowledged in each term.
    answers: Map<Term, Recorded<BlockId>>,
    /// The blocks that it mined, by term and index.
    blocks: Map<(Term, Index), Recorded<BlockId>>,
}

/// A statement, with its signature if the caller gave one. The `Arc` keeps copies cheap, since the
/// simulation clones its whole state to rewind.
type Recorded<T> = (T, Option<Arc<Signature>>);

impl Statements {
    /// Records a block's index and parent. Call this before adding the leader's statement about the
    /// block, because ancestry can be decided only between known blocks.
    pub fn learn(&mut self, block: Hash, height: Index, parent: Hash) {
        self.blocks.insert(block, (height, parent));
    }

    /// Returns whether a block's index and parent are known.
    pub fn knows(&self, block: Hash) -> bool {
        self.blocks.contains_key(&block)
    }

    /// Drops the statements about indexes below `height`. This can hide a liar, but cannot convict
    /// anyone.
    pub fn forget_below(&mut self, height: Index) {
        if height <= self.since {
            return;
        }
        self.since = height;
        self.blocks.retain(|_, (at, _)| *at >= height);
        for signed in self.by_server.values_mut() {
            signed.votes.retain(|_, ((_, last), _)| last.height >= height);
            signed.answers.retain(|_, (block, _)| block.height >= height);
            signed.blocks.retain(|(_, at), _| *at >= height);
        }
    }

    /// Drops a server's votes in this term and all later ones.
    pub fn forget_votes_from(&mut self, server: ServerId, term: Term) {
        if let Some(signed) = self.by_server.get_mut(&server) {
            signed.votes.retain(|voted, _| *voted < term);
        }
    }

    /// Adds a statement that `server` signed. Returns the lie that it proves, if any.
    pub fn add(&mut self, server: ServerId, text: Text) -> Option<Lie> {
        let (pair, (other, _)) = self.record(server, (text, None))?;
        Some(Lie::new(server, pair, [other, text]))
    }

    /// Like [`Self::add`], but also returns both signatures.
    pub fn add_signed(
        &mut self,
        server: ServerId,
        text: Text,
        signature: Signature,
    ) -> Option<Conviction> {
        let (pair, (other, earlier)) = self.record(server, (text, Some(Arc::new(signature))))?;
        let lie = Lie::new(server, pair, [other, text]);
        let earlier = *earlier?;
        let signatures = lie.texts.map(|signed| if signed == text { signature } else { earlier });
        Some(Conviction { lie, signatures })
    }

    /// Records a statement, and returns an earlier one that it contradicts.
    fn record(
        &mut self,
        server: ServerId,
        (text, signature): Recorded<Text>,
    ) -> Option<(Pair, Recorded<Text>)> {
        let signed = self.by_server.entry(server).or_default();
        match text {
            Text::Vote { term, candidate, last } => {
                signed.vote(term, ((candidate, last), signature))
            }
            Text::Answer(block) => signed.answer((block, signature)),
            Text::Block(block) => {
                let other = signed.fork(&block, &self.blocks);
                signed.blocks.insert((block.term, block.height), (block, signature));
                other.map(|(other, signature)| (Pair::TwoBlocks, (Text::Block(other), signature)))
            }
            Text::Transfer { .. } => None,
        }
    }

    /// Returns the highest block of a term that a server has acknowledged.
    pub fn answer(&self, server: ServerId, term: Term) -> Option<BlockId> {
        self.by_server.get(&server)?.answers.get(&term).map(|(block, _)| *block)
    }

    /// Returns whether `one` is `other` or an ancestor of it, or `None` if blocks between them are
    /// unknown.
    pub fn is_before(&self, one: &BlockId, other: &BlockId) -> Option<bool> {
        is_before(&self.blocks, one, other)
    }
}

impl ServerStatements {
    /// Records a vote. Returns another vote of the same term, or an earlier acknowledgement of more
    /// than the candidate's log, if there is one.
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

    /// Records an acknowledgement. Returns a vote of a later term for less, if there is one.
    fn answer(&mut self, (block, signature): Recorded<BlockId>) -> Option<(Pair, Recorded<Text>)> {
        if self.answers.get(&block.term).is_none_or(|(highest, _)| block.height > highest.height) {
            self.answers.insert(block.term, (block, signature));
        }
        let mut later = self.votes.range(block.term..).filter(|(term, _)| **term > block.term);
        let less = later.find(|(_, ((_, last), _))| last.place() < block.place());
        less.map(|(term, vote)| (Pair::VoteForLess, text(*term, vote.clone())))
    }

    /// Finds a block that the server mined in the same term, but on a different chain than `block`.
    ///
    /// Checking the nearest comparable block below and above is enough: if those are on one chain
    /// with `block`, so are all the blocks that were on one chain with them.
    fn fork(&self, block: &BlockId, known: &Map<Hash, (Index, Hash)>) -> Option<Recorded<BlockId>> {
        let relation = |other: &BlockId| {
            let (lower, higher) =
                if other.height <= block.height { (other, block) } else { (block, other) };
            is_before(known, lower, higher)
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

/// Turns a recorded vote of `term` back into the statement that was signed.
fn text(
    term: Term,
    ((candidate, last), signature): Recorded<(ServerId, BlockId)>,
) -> Recorded<Text> {
    (Text::Vote { term, candidate, last }, signature)
}

/// Follows the parent hashes from `other` down to the index of `one`, and compares the blocks
/// there.
fn is_before(known: &Map<Hash, (Index, Hash)>, one: &BlockId, other: &BlockId) -> Option<bool> {
    let (mut hash, mut height) = (other.hash, other.height);
    while height > one.height {
        hash = known.get(&hash).filter(|(found, _)| *found == height)?.1;
        height.0 -= 1;
    }
    Some(height == one.height && hash == one.hash)
}

impl Lie {
    /// Orders the statements canonically, regardless of which was seen first.
    fn new(liar: ServerId, pair: Pair, mut texts: [Text; 2]) -> Self {
        texts.sort();
        if pair == Pair::VoteForLess {
            // Votes sort first, but in this pair the acknowledgement was made first.
            texts.reverse();
        }
        Self { liar, pair, texts }
    }
}

/// Formats as `S3 lied: it mined two different blocks 8 in term 1`.
impl fmt::Display for Lie {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} lied: ", self.liar)?;
        match &self.texts {
            [Text::Block(one), Text::Block(other)] if one.height == other.height => {
                write!(f, "it mined two different blocks {} in term {}", one.height, one.term)
            }
            [Text::Block(one), Text::Block(other)] => {
                let (term, one, other) = (one.term, one.height, other.height);
                write!(f, "in term {term} it mined block {one}, and block {other} on another chain")
            }
            [Text::Vote { term, candidate: one, .. }, Text::Vote { candidate: other, .. }] => {
                if one == other {
                    write!(f, "in term {term} it voted for two different logs of {one}")
                } else {
                    write!(f, "in term {term} it voted for both {one} and {other}")
                }
            }
            [Text::Answer(block), Text::Vote { term, last, .. }] => {
                let block = format!("block {} of term {}", block.height, block.term);
                let last = format!("block {} of term {}", last.height, last.term);
                write!(
                    f,
                    "it acknowledged {block}, then voted in term {term} for a log that ends with \
                     {last}"
                )
            }
            [one, other] => write!(f, "it {one}, and it {other}"),
        }
    }
}

impl Pair {
    /// Returns a sentence that explains why no honest server signs both statements.
    pub fn reason(self) -> &'static str {
        match self {
            Self::TwoVotes => "An honest server votes once a term, for one log.",
            Self::TwoBlocks => "An honest leader mines one chain in its term.",
            Self::VoteForLess => {
                "An honest server never votes for a log that is less up to date than its own."
            }
        }
    }
}
