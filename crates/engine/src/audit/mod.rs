//! The audit: who lied, proved by signatures.
//!
//! Raft trusts its servers, so one that lies can lose a payment that everybody took for final. No
//! signature prevents that. But where servers sign what they say ([`sign`](crate::sign)), two
//! committed blocks that contradict each other convict at least one liar, and no honest server is
//! ever convicted. An audit needs no running bank: receipts, chains and disks will do.
//!
//! # What convicts
//!
//! Put all signed texts together. A liar is who signed
//!
//! - **two votes** ([`Pair::TwoVotes`]): two different votes in one term;
//! - **two blocks** ([`Pair::TwoBlocks`]): two blocks of one term, neither of which is before the
//!   other;
//! - **an answer and a vote for less** ([`Pair::VoteForLess`]): it has a block, and in a later term
//!   votes for a log that ends below it, by term and height.
//!
//! Nothing else does. So a text that is missing can hide a liar, but convict nobody.
//!
//! # No honest server signs such a pair
//!
//! An honest server does what Raft asks, and a little more.
//!
//! - *Two votes.* It votes once a term, for one candidate with one last block, and has that on its
//!   disk before it says so. Raft alone would vote again for the same candidate with another log.
//! - *Two blocks.* It leads a term once, because its vote for itself is on its disk. While it leads, it
//!   only adds to its log (paper §5.3, Leader Append-Only).
//! - *Vote for less.* The last block of its log never goes back, by term and height: it refuses an
//!   append that would replace its end by something older, and its disk changes in one step. And it
//!   votes for nobody whose log ends below its own (paper §5.4.1).
//!
//! # If two committed blocks contradict each other, somebody has
//!
//! Let the blocks be B1 and B2, of the terms t1 ≤ t2, neither before the other. Each has a commit
//! certificate: a majority answered in its term, for it or for blocks on it. And the opening block of
//! each term has an election certificate: equal votes of a majority for its leader, and for the very
//! block that it follows. Any two majorities share a server.
//!
//! - *t1 = t2.* If the term's election certificates differ, whoever is in both majorities signed **two
//!   votes**. If they are the same, one leader signed B1 and B2: **two blocks**.
//! - *t1 < t2.* On the chain of B2, take the first block of a term after t1, and the block P that it
//!   follows. Some server S answered for B1, or for a block on it, and voted for P. If P is below what S
//!   answered for, that is a **vote for less**. If not, P is of term t1 too, because it is of no later
//!   one, and it is at least as high as B1. B1 is not before P, or it would be before B2. So P and B1
//!   are two blocks of one term, and the first case applies to them. P itself may be missing, but the
//!   election certificate has the signature of its maker.
//!
//! # The same while members change
//!
//! The majorities are those of the members at the block in question: at the certified block, or at the
//! last block of the log that was voted for. A joint membership takes two majorities (paper §6).
//!
//! Let F be the last block that the two chains share, and M its members. Each change of members brings a
//! commit certificate for the change before it. So in each chain, a block with at most one change between
//! it and F is certified. Put these two in the place of B1 and B2. Whatever the argument looks at is either
//! F or before it, and so the same in both chains, or it has at most one change after F. Its members are
//! then M, or what M can become in one step. Any two of these have a server in common in their majorities:
//! if M is settled, it became a joint membership with M in it; if M was joint, it became the one new
//! membership that it already held.
//!
//! # Caveats
//!
//! - The argument is about one run. Keys are simulated, so a branch or a replay signs with the same keys,
//!   and honest servers of two runs look like one liar. No file can prove which run it is from.
//! - It proves lies, not silence: nobody can prove that a server kept a payment out.
//! - A server that forgets without noticing is convicted as well. To forget is to lie. One that notices
//!   abstains until it is repaired, and is not (`sim::repair`).
//! - *Two blocks* of different heights take the headers between them. Where these are missing, the audit
//!   says that it cannot tell.
//! - To convict somebody, the audit needs the votes for the first leader after the term of the earlier block.
//!   That can be any term, so all votes would have to be kept, and disks would fill up. A pruned chain keeps
//!   the votes of its last [`ELECTIONS_KEPT`] terms. If it contradicts an older receipt, perhaps nobody is
//!   convicted.
//! - If the members changed in a part of the chain that was pruned, nothing proves who they are now
//!   ([`Excerpt::members`]). A [`Report`] then cannot tell, unless another file shows the change.
//!   An excerpt that conceals such a change needs a majority of the first members
//!   ([`Proof::assumes_first_members`]).
//! - A receipt proves something about the bank that its genesis block names. Whether that is your bank, you
//!   must know.

mod excerpt;
mod findings;
#[cfg(test)]
mod history;
mod members;
mod report;
mod statements;
#[cfg(test)]
mod tests;
mod verify;

#[doc(hidden)]
pub use excerpt::ParseError;
pub use excerpt::{Bank, ELECTIONS_KEPT, Excerpt};
pub use findings::{Conflict, Conviction, Findings, audit};
pub use report::{NoProof, Proof, Report};
pub use statements::{Lie, Pair, Statements};
