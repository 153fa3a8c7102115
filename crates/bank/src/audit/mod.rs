//! Accountability: identifies Byzantine servers from their own signatures.
//!
//! Raft trusts its servers, so a lying server can make a committed payment disappear. Signatures
//! cannot prevent that. But if servers [sign](crate::sign) their messages, any two conflicting
//! committed blocks prove that a specific server lied, and no honest server is ever accused. An
//! audit needs no running cluster, only receipts, exported chains or disks. A *receipt* is the run
//! of signed blocks that proves one payment's outcome, and an exported chain is a server's whole
//! log. Both are an [`Excerpt`].
//!
//! # Evidence
//!
//! A server is convicted if it signed one of these pairs of statements:
//!
//! - **Two votes** ([`Pair::TwoVotes`]): two different votes in one term.
//! - **Two blocks** ([`Pair::TwoBlocks`]): two blocks of one term, neither an ancestor of the
//!   other.
//! - **Vote for less** ([`Pair::VoteForLess`]): an acknowledgement of a block, and in a later term
//!   a vote for a log that ends below that block, by term and index.
//!
//! Nothing else counts. So a missing statement can hide a liar, but cannot convict anyone.
//!
//! # Soundness: no honest server signs such a pair
//!
//! An honest server follows Raft, with a few additional rules.
//!
//! - *Two votes.* It votes once per term, for one candidate with one last block, and stores that
//!   before it replies. Plain Raft would vote again for the same candidate with a different log.
//! - *Two blocks.* It leads a term at most once, because its vote for itself is on disk. While it
//!   leads, it only appends to its log (paper §5.3, Leader Append-Only).
//! - *Vote for less.* The end of its log never moves backwards, by term and index: it rejects an
//!   append that would replace its tail with an older one, and replaces its tail on disk
//!   atomically. And it never votes for a log that ends below its own (paper §5.4.1).
//!
//! # Completeness: conflicting commits expose a liar
//!
//! Let B1 and B2 be committed blocks of terms t1 ≤ t2, neither an ancestor of the other. Each has a
//! commit certificate: in its term, a majority acknowledged it or a descendant. Each term's opening
//! block has an election certificate: a majority's votes for its leader and for exactly its parent.
//! Any two majorities share a server.
//!
//! - *t1 = t2.* If the term's election certificates differ, a server in both majorities signed
//!   **two votes**. If they are the same, one leader signed both B1 and B2: **two blocks**.
//! - *t1 < t2.* On the chain of B2, take the first block of a term after t1, and its parent P. Some
//!   server S acknowledged B1 or a descendant, and voted for P. If P is below what S acknowledged,
//!   that is a **vote for less**. Otherwise P is also of term t1, since it is of no later term, and
//!   its index is at least that of B1. B1 is not an ancestor of P, or it would be one of B2. So P
//!   and B1 conflict within one term, and the first case applies. The auditor may not have the
//!   block P, but the election certificate that names P includes the signature of the leader that
//!   mined P.
//!
//! # Membership changes
//!
//! Majorities refer to the membership at the relevant block: the certified block, or the
//! candidate's last block. A joint membership needs two majorities (paper §6).
//!
//! Let F be the last common block of the two chains, and M its membership. Each membership change
//! carries a commit certificate for the previous change. If a chain has two or more changes after
//! F, the second thus certifies a block at or after the first. Otherwise its committed block has at
//! most one change since F. Either way, each chain has a certified block after F with at most one
//! change since F. These two blocks lie on different branches, so they conflict too: use them as B1
//! and B2. Every block that the argument refers to is then either F or an ancestor, and the same in
//! both chains, or at most one change after F. Its membership is therefore M, or one step from M.
//! The quorums of any two such memberships intersect: a stable M can only become a joint membership
//! that includes M, and a joint M can only become the new membership that it already contains.
//!
//! # Caveats
//!
//! - The argument covers one run. Keys are simulated, so a branch or a copy signs with the same
//!   keys, and an honest server in two runs looks like a liar. So a file has a [`Lineage`], and a
//!   [`Report`] counts a contradiction only within one run.
//! - The audit detects lies, not censorship: nothing can prove that a server withheld a payment.
//! - A server that loses data without noticing is convicted too. One that notices withholds its
//!   vote until it is repaired, and is not convicted (`sim::repair`).
//! - *Two blocks* at different indexes needs the headers between them. Without those, the verdict
//!   is *cannot tell*.
//! - A conviction needs the votes for the first leader after the earlier block's term. That can be
//!   any term, but keeping all votes would fill the disks. A pruned chain keeps those of its last
//!   [`ELECTIONS_KEPT`] terms, so a conflict with an older receipt may convict nobody.
//! - If the membership changed in the pruned part of a chain, nothing proves the current one
//!   ([`Excerpt::members`]). A [`Report`] then cannot tell, unless another file shows the change.
//!   An excerpt could also conceal such a change, by claiming the initial members. It then passes
//!   only if a majority of those signed it, and the report notes the assumption
//!   ([`Proof::assumes_first_members`]).
//! - A receipt proves a fact about the bank with its genesis block. The reader must check that this
//!   is the right bank.

mod error;
mod evidence;
mod excerpt;
mod findings;
mod lineage;
mod members;
#[cfg(test)]
mod model;
mod report;
mod statements;
#[cfg(test)]
mod tests;
mod verify;

pub use evidence::{Evidence, ParseError};
pub use excerpt::{Bank, ELECTIONS_KEPT, Excerpt};
pub use findings::{Conflict, Conviction, Findings, audit};
pub use lineage::Lineage;
pub use report::{NoProof, Proof, Report};
pub use statements::{Lie, Pair, Statements};
