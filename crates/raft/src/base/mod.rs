//! Basic types: ids, time, seeded randomness, memberships and quorums, and the rules that can be
//! switched off. The common ones are re-exported at the crate root.
//!
//! They are designed to make runs deterministic:
//!
//! - **Time is an argument.** [`Time`] counts microseconds from an origin that the caller chooses.
//!   Nothing reads a clock.
//! - **Randomness is seeded.** Each consumer has its own [`random::Rng`], derived from a seed and a
//!   name, so one consumer's draws never shift another's.
//! - **Collections are ordered.** [`Map`] and [`Set`] iterate in the order of their keys, whereas
//!   the order of a hash table differs between machines.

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
mod time;

#[doc(hidden)]
pub use identity::Identity;
#[doc(hidden)]
pub use revision::{Change, Revision};

#[doc(hidden)]
pub use hash::{Digest, Hash};
pub use id::{Index, InvalidServerId, MAX_MEMBERS, MAX_SERVERS, ServerId, Term};
pub use map::{Entry, Iter, Map};
pub use membership::{Membership, MembershipError};
pub use quorum::{majority, reached_by_quorum};
pub use rule::{Rule, Rules};
pub use set::Set;
pub use time::{Span, SpanError, Time};
