//! Explains balance checks, which are ReadIndex reads (dissertation §6.4) and enter no block. The
//! server gets a read index, a majority confirms that the leader still leads, and the server
//! answers once it has applied that index.
//!
//! A pending read is explained from the servers' present states ([`stage`]). Its past is harder,
//! because servers report neither its start nor its loss. [`visit`] reconstructs both, with the
//! help of [`timeout`] and of the read-index messages ([`exchange`]). [`phases`] divides the time
//! between them, and [`delay`] and [`path`] turn the result into reasons, and into the timed
//! stretches (*legs*) of the request's path.
//!
//! # Caveats
//!
//! - If the trace has forgotten the request's start, or the server has ever lied, the past of a
//!   read cannot be told.
//! - Reads whose requests left a follower together cannot be told apart once they have ended. Each
//!   then counts as confirmed only when the last of them was.

mod delay;
mod exchange;
mod path;
mod phases;
mod stage;
mod timeout;
mod visit;

pub(crate) use delay::{attempt_failure, last_arrival, loss, relay, slow_syncs};
pub(crate) use path::legs;
pub(crate) use stage::{aborted, location, reaches_able_leader};
pub(crate) use visit::{departure, receiver};
