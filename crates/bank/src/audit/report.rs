//! The audit of a set of files, which may be in any order, and from different banks or runs.
//!
//! Each file is an [`Excerpt`] of a signed chain: a payment's receipt, or a server's exported log.
//! The report says what each proves, whether their committed blocks conflict, and which servers
//! signed contradictory statements (*convictions*). A contradiction counts only between files of
//! one run, which their [`Lineage`] tells.

use super::findings::SignedStatements;
use super::members::{Basis, KnownMembers};
use super::{Conflict, Conviction, Evidence, Excerpt, Lineage};
use crate::base::verdict::Verdict;
use crate::base::{Hash, Map};
use crate::chain::Block;
use crate::sign::BlockId;
use std::collections::BTreeSet;

/// The facts that one file proves.
#[derive(Clone, Debug, PartialEq, Eq)]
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
pub struct Report {
    pub files: Vec<Result<Proof, NoProof>>,
    /// The number of distinct banks. Files of different banks are not compared.
    pub banks: usize,
    /// The lies found among the files of one run.
    pub convictions: Vec<Conviction>,
    /// The conflicts between two files of one run.
    pub conflicts: Vec<Conflict>,
    /// Whether a lie or a conflict is in files without a lineage, which were taken for one run's.
    pub assumes_one_run: bool,
    /// Pairs of files of one bank that contradict each other, but may come from two honest runs.
    pub diverging: BTreeSet<[usize; 2]>,
    /// Pairs of files of one bank that cannot be compared, because the blocks between them are
    /// missing.
    pub apart: Vec<[usize; 2]>,
}

impl Report {
    pub fn of(files: &[Result<Evidence, NoProof>]) -> Self {
        Self::trusting(files, 0)
    }

    /// Like [`Self::of`], but trusts the membership in the first `trusted` files, which are the
    /// caller's own chains.
    pub fn trusting(files: &[Result<Evidence, NoProof>], trusted: usize) -> Self {
        let mut banks: Map<Hash, Vec<(usize, &Evidence)>> = Map::new();
        for (position, file) in files.iter().enumerate() {
            if let Ok(file) = file {
                banks.entry(file.excerpt.bank.genesis.hash()).or_default().push((position, file));
            }
        }
        let mut report = Self {
            files: prove_all(files, trusted),
            banks: banks.len(),
            convictions: Vec::new(),
            conflicts: Vec::new(),
            assumes_one_run: false,
            diverging: BTreeSet::new(),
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
        let is_one_chain = self.banks == 1 && self.diverging.is_empty() && self.apart.is_empty();
        if is_proved && is_one_chain { Verdict::Holds } else { Verdict::CannotTell }
    }

    /// Returns the limit of the verdict *broken*, or `None` for any other verdict.
    pub fn caveat(&self) -> Option<&'static str> {
        (self.verdict() == Verdict::Broken).then_some(if self.assumes_one_run {
            "Two runs of one seed look the same: the keys are simulated, and branches, replays, \
             lessons and older banks share them."
        } else {
            "The keys are simulated: whoever has the run can sign as anybody."
        })
    }

    /// Adds the lies and conflicts among one bank's files, each given with its position in the
    /// input.
    fn compare(&mut self, bank: Vec<(usize, &Evidence)>) {
        let (positions, files): (Vec<usize>, Vec<&Evidence>) = bank.into_iter().unzip();
        let in_input = |pair: [usize; 2]| pair.map(|number| positions[number]);

        // First look for contradictions in all files together, whatever their runs.
        let committed = |position: &usize| {
            Ok(self.files[*position].as_ref().ok().and_then(|proof| proof.committed))
        };
        let excerpts: Vec<&Excerpt> = files.iter().map(|file| &file.excerpt).collect();
        let signed = SignedStatements::of(&excerpts);
        let findings = signed.examine(positions.iter().map(committed).collect());
        self.apart.extend(findings.apart.into_iter().map(in_input));

        // Those between two runs prove nothing.
        let runs = runs(&files);
        let is_one_run =
            |pair: &[usize; 2]| runs.iter().any(|run| pair.iter().all(|file| run.contains(file)));
        let has_no_lineage = |file: &usize| files[*file].lineage.is_unknown();
        for Conflict { excerpts, blocks } in findings.conflicts {
            if is_one_run(&excerpts) {
                self.assumes_one_run |= excerpts.iter().any(has_no_lineage);
                self.conflicts.push(Conflict { excerpts: in_input(excerpts), blocks });
            } else {
                self.diverging.insert(in_input(excerpts));
            }
        }
        for conviction in &findings.convictions {
            let holders = signed.holders(conviction);
            if !holders.iter().any(is_one_run) {
                self.diverging.extend(holders.into_iter().map(in_input));
            }
        }

        // Such a contradiction may hide a real lie of the same kind, so each run is searched alone.
        let mut convictions = Map::new();
        for run in &runs {
            for conviction in signed.convictions(run.iter().copied()) {
                self.assumes_one_run |= run.iter().any(has_no_lineage);
                convictions.entry((conviction.lie.liar, conviction.lie.pair)).or_insert(conviction);
            }
        }
        self.convictions.extend(convictions.into_values());
    }
}

/// Groups files by run: for each lineage, the positions of the files whose history it continues. A
/// file from before a branch is in the groups of both sides.
fn runs(files: &[&Evidence]) -> Vec<BTreeSet<usize>> {
    // Sorted, so that the reported lie does not depend on the order of the files.
    let mut by_lineage: Map<&Lineage, Vec<usize>> = Map::new();
    for (position, file) in files.iter().enumerate() {
        by_lineage.entry(&file.lineage).or_default().push(position);
    }
    let run = |latest: &&Lineage| {
        let continued = by_lineage.iter().filter(|(earlier, _)| latest.continues(earlier));
        continued.flat_map(|(_, positions)| positions).copied().collect()
    };
    by_lineage.keys().map(run).collect()
}

/// Verifies the files in order of their first block, because earlier ones may prove the membership
/// of later ones.
fn prove_all(files: &[Result<Evidence, NoProof>], trusted: usize) -> Vec<Result<Proof, NoProof>> {
    let mut members = KnownMembers::default();
    for chain in files[..trusted].iter().flatten() {
        members.learn(&chain.excerpt, Basis::Chain);
    }
    let mut order: Vec<_> = files.iter().enumerate().collect();
    // Among files that start at the same index, those that claim changed members come last.
    order.sort_by_key(|(_, file)| {
        let excerpt = &file.as_ref().ok()?.excerpt;
        Some((excerpt.blocks.first().map(Block::height), excerpt.members.is_some()))
    });
    let proofs = order.into_iter().map(|(position, file)| {
        let file = file.as_ref().map_err(Clone::clone);
        (position, file.and_then(|file| prove(&file.excerpt, &mut members)))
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
