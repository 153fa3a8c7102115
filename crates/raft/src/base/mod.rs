//! Basics for all other modules: ids, virtual time, seeded randomness, hashes, memberships and their
//! majorities, and the rules that can be switched off.
//!
//! Three decisions are made here, once for the whole engine:
//!
//! - **Time is a number.** [`Time`] counts microseconds since the run began. Nothing in the engine
//!   reads a clock; `now` is an argument.
//! - **Chance is a number.** Every random draw comes from a [`random::Rng`] that was seeded from
//!   the run's seed and the name of its user, so that one user's draws never shift another's.
//! - **Order is the id's order.** Ids are small ordered numbers, kept in sorted lists ([`Map`],
//!   [`Set`]), because the iteration order of hash tables differs from one machine to the next.

mod hash;
mod id;
mod identity;
mod map;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod map_tests;
mod membership;
mod quorum;
pub mod random;
mod revision;
mod rule;
mod set;
#[doc(hidden)]
pub mod shared_sort;
mod time;

#[doc(hidden)]
pub use identity::Identity;
#[doc(hidden)]
pub use revision::{Change, Revision};

pub use hash::{Digest, Hash};
pub use id::{Index, MAX_MEMBERS, MAX_SERVERS, ServerId, Term};
pub use map::{Entry, Iter, Map};
pub use membership::{Membership, MembershipError};
pub use quorum::{majority, reached_by_quorum};
pub use rule::{Rule, Rules};
pub use set::Set;
pub use time::{Span, Time};
