//! The audit of a set of files, which may be in any order and from different banks.
//!
//! Each file is an [`Excerpt`] of a signed chain: a payment's receipt, or a server's exported log.
//! The report says what each proves, whether their committed blocks conflict, and which servers
//! signed contradictory statements (*convictions*).

use super::findings::examine;
use super::members::{Basis, KnownMembers};
use super::{Conflict, Conviction, Excerpt};
use crate::base::verdict::Verdict;
use crate::base::{Hash, Map};
use crate::chain::Block;
use crate::sign::BlockId;

/// The facts that one file proves.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Proof {
    /// A one-sentence summary, without a full stop.
    pub summary: String,
    /// The highest block that is proved committed. `None` for a chain that has only genesis.
    pub committed: Option<BlockId>,
    /// Whether the proof relies on a majority of the initial members, while no file has the earlier
    /// blocks to show that they were still the members.
    pub assumes_first_members: bool,
}

/// The reason that a file proves nothing.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum NoProof {
    #[error("{0}")]
    Unreadable(String),
    /// A hash or a signature is wrong or missing.
    #[error("{0}")]
    Invalid(String),
    /// The membership is unknown, so the signers may not be a majority.
    #[error("{0}")]
    Members(String),
    #[error("nothing in it is proved to be committed")]
    NotCommitted,
}

/// The result of auditing a set of files. Files are identified by their position in the input.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Report {
    pub files: Vec<Result<Proof, NoProof>>,
    /// The number of distinct banks. Files of different banks are not compared.
    pub banks: usize,
    /// The lies found. They prove a liar only if all files come from one run, which no file can
    /// prove; see [`Report::SHARED_KEYS`].
    pub convictions: Vec<Conviction>,
    pub conflicts: Vec<Conflict>,
    /// Pairs of files of one bank that cannot be compared, because the blocks between them are
    /// missing.
    pub apart: Vec<[usize; 2]>,
}

impl Report {
    /// The caveat to show with every conviction that is based on files.
    pub const SHARED_KEYS: &str = "Two runs of one seed look the same: the keys are simulated, and \
        branches, replays, lessons and older banks share them.";

    pub fn of(files: &[Result<Excerpt, NoProof>]) -> Self {
        Self::trusting(files, 0)
    }

    /// Like [`Self::of`], but trusts the membership in the first `trusted` files, which are the
    /// caller's own chains.
    #[doc(hidden)]
    pub fn trusting(files: &[Result<Excerpt, NoProof>], trusted: usize) -> Self {
        let mut banks: Map<Hash, Vec<(usize, &Excerpt)>> = Map::new();
        for (position, file) in files.iter().enumerate() {
            if let Ok(excerpt) = file {
                banks.entry(excerpt.bank.genesis.hash()).or_default().push((position, excerpt));
            }
        }
        let mut report = Self {
            files: prove_all(files, trusted),
            banks: banks.len(),
            convictions: Vec::new(),
            conflicts: Vec::new(),
            apart: Vec::new(),
        };
        banks.into_values().for_each(|bank| report.compare(bank));
        report
    }

    /// Returns the overall verdict. It holds only if every file is verified and all are on one
    /// chain.
    pub fn verdict(&self) -> Verdict {
        if !self.convictions.is_empty() || !self.conflicts.is_empty() {
            return Verdict::Broken;
        }
        let is_proved = self.files.iter().all(Result::is_ok)
            && self.files.iter().flatten().any(|proof| proof.committed.is_some());
        let is_one_chain = self.banks == 1 && self.apart.is_empty();
        if is_proved && is_one_chain { Verdict::Holds } else { Verdict::CannotTell }
    }

    /// Adds the lies and conflicts among one bank's files, each given with its position in the
    /// input.
    fn compare(&mut self, bank: Vec<(usize, &Excerpt)>) {
        let (positions, excerpts): (Vec<usize>, Vec<&Excerpt>) = bank.into_iter().unzip();
        let committed = |position: &usize| {
            Ok(self.files[*position].as_ref().ok().and_then(|proof| proof.committed))
        };
        let findings = examine(&excerpts, positions.iter().map(committed).collect());
        let in_input = |pair: [usize; 2]| pair.map(|number| positions[number]);
        for Conflict { excerpts, blocks } in findings.conflicts {
            self.conflicts.push(Conflict { excerpts: in_input(excerpts), blocks });
        }
        self.apart.extend(findings.apart.into_iter().map(in_input));
        self.convictions.extend(findings.convictions);
    }
}

/// Verifies the files in order of their first block, because earlier ones may prove the membership
/// of later ones.
fn prove_all(files: &[Result<Excerpt, NoProof>], trusted: usize) -> Vec<Result<Proof, NoProof>> {
    let mut members = KnownMembers::default();
    files[..trusted].iter().flatten().for_each(|chain| members.learn(chain, Basis::Chain));
    let mut order: Vec<_> = files.iter().enumerate().collect();
    // Among files that start at the same index, those that claim changed members come last.
    order.sort_by_key(|(_, file)| {
        let excerpt = file.as_ref().ok()?;
        Some((excerpt.blocks.first().map(Block::height), excerpt.members.is_some()))
    });
    let proofs = order.into_iter().map(|(position, file)| {
        let excerpt = file.as_ref().map_err(Clone::clone);
        (position, excerpt.and_then(|excerpt| prove(excerpt, &mut members)))
    });
    proofs.collect::<Map<_, _>>().into_values().collect()
}

/// Verifies one file, and adds the memberships that it proves to `members`.
fn prove<'a>(excerpt: &'a Excerpt, members: &mut KnownMembers<'a>) -> Result<Proof, NoProof> {
    let committed = excerpt.verify().map_err(NoProof::Invalid)?;
    let basis = members.check(excerpt).map_err(|error| NoProof::Members(error.to_string()))?;
    members.learn(excerpt, basis);
    let summary = excerpt.summary(committed).map_err(|error| NoProof::Invalid(error.into()))?;
    if committed.is_none() && excerpt.blocks.last() != Some(&excerpt.bank.genesis) {
        return Err(NoProof::NotCommitted);
    }
    Ok(Proof {
        summary,
        committed: committed.map(Block::id),
        assumes_first_members: basis == Basis::Genesis,
    })
}
