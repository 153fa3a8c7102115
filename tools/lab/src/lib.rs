//! The Log lab: answers exam-style questions about a set of Raft logs, with reasons.
//!
//! | question | answer |
//! |---|---|
//! | Who can win the next election, with some servers down? | [`Election`] |
//! | Which entries can no future leader overwrite? | [`Safety`] |
//! | Can these logs occur? | [`Occurrence`] |
//! | How far may a leader advance commitIndex? | [`Commit`] |
//! | What does a follower do with one AppendEntries? | [`AppendEntries`] |
//! | How does a leader repair a follower, with or without fast backup? | [`Repair`] |
//!
//! With *fast backup*, a rejection makes the leader skip a whole term of the follower's log instead
//! of one entry (paper §5.3).
//!
//! [`Table`] reads logs as exams print them, and [`words`] puts the answers into sentences.
//!
//! # The model
//!
//! The rules are those of the paper's Figure 2, without extensions: a new leader need not append an
//! entry, and one AppendEntries may carry only some of the entries that a follower lacks. All
//! servers have just restarted in the highest term that is given, in a log or as a current term. So
//! there is no leader, no message is in flight, and every server may vote in the next term.
//! Questions about the future start from that state. The last three questions above add a leader or
//! a message of their own to the given logs.
//!
//! A server's terms only increase, so the events of any execution can be sorted by term. A past or
//! a future is therefore a list of [`Round`]s: in each, a leader is elected, appends entries, and
//! copies parts of its log to some followers.
//!
//! An exercise may show only a part of a cluster ([`Layout`]). The other logs are then unknown,
//! except that they obey Raft's rules and have no higher term. If the logs begin at a later index,
//! all servers are assumed to have the same entries before it.

mod append;
mod commit;
mod election;
mod givens;
mod layout;
mod logs;
mod occurrence;
mod parse;
mod question;
mod random;
mod read;
mod repair;
mod round;
mod safety;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod violation;
pub mod words;

pub use append::{AppendEntries, AppendError, Delivery};
pub use commit::{Commit, CommitError};
pub use election::{Ballot, Comparison, Election};
pub use givens::Givens;
pub use layout::{Layout, MAX_FIRST_INDEX};
pub use logs::{Logs, MAX_ENTRIES, MAX_LOGS, MAX_TERM, entries, last};
pub use occurrence::Occurrence;
pub use parse::{ParseError, TermError, parse_log, parse_term};
// Only for the page and the program, which must each handle every question.
pub use question::Question;
pub use read::{Notation, ReadError, Reading, Table};
pub use repair::{Backup, Exchange, Repair, RepairError, Reply};
pub use round::Round;
pub use safety::{Safety, SafetyVerdict};
pub use violation::Violation;
