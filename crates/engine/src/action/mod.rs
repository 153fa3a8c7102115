//! What can be done to a cluster from outside, as data and as text.
//!
//! An [`Action`] is the same value everywhere: people, scripts and chaos take it, the world carries
//! it out, and the trace records it. It has one text form,
//! the one that scenarios use: `crash S1`, `Alice: transfer Bob 4 via S2`. [`print`](mod@print)
//! writes it, and [`parse_action`] reads it back. Only the world knows whether an action is
//! possible.
//!
//! The enum is released, so it cannot gain a variant. It is the stored form: build an `Action`, but
//! match on its [`ActionKind`], which has a variant for the newer actions too.

mod chaos;
pub(crate) mod cursor;
mod error;
mod json;
mod kind;
mod load_rate;
pub(crate) mod parse;
mod print;
mod trick;
pub(crate) mod values;

pub use crate::disk::order::Order as RepairOrder;
pub use chaos::Chaos;
pub use error::TextError;
pub use kind::ActionKind;
pub use load_rate::LoadRate;
pub use parse::parse_action;
pub use trick::Trick;

use crate::bank::Operation;
use crate::base::random::Ppm;
use crate::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use crate::channel::{Groups, LinkSettings, Settings};

/// The only way into a world, for people, scripts and the page alike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The server loses everything but its disk, at once.
    Crash { server: ServerId },
    /// A server that is down recovers from its disk.
    Restart { server: ServerId },
    /// Cuts a server's links to and from all other servers. Clients still reach it.
    Isolate { server: ServerId },
    /// Divides the network into these groups, instead of any partition before.
    Partition { groups: Groups },
    /// Ends the partition, mends all cut links, and makes all links alike.
    Heal,
    /// Ends the partition, and leaves cut links as they are.
    Unite,
    /// Cuts one link in one direction.
    Cut { from: Endpoint, to: Endpoint },
    /// Mends one link in one direction.
    Mend { from: Endpoint, to: Endpoint },
    /// A client asks for something.
    Submit {
        client: ClientId,
        operation: Operation,
        /// The server to ask first; otherwise the one that the client thinks best.
        via: Option<ServerId>,
    },
    /// Gives the network other delays and rates.
    Network { settings: Settings },
    /// Gives one link, in one direction, settings of its own; without any it is like the others
    /// again.
    Link { from: Endpoint, to: Endpoint, settings: Option<LinkSettings> },
    /// Alters the next append with blocks that arrives over this link. The checksums are made to fit;
    /// the work is not done again.
    Tamper { from: ServerId, to: ServerId },
    /// Pauses a server's process. Its timers, its messages and its disk's answers wait.
    Pause { server: ServerId },
    /// Resumes a paused server. Everything that waited for it happens at once.
    Resume { server: ServerId },
    /// Makes a machine's clock run at another rate from now on.
    Clock {
        server: ServerId,
        /// How far the clock goes in a million microseconds: 1000000 is true.
        rate: Ppm,
    },
    /// Asks the leader for another membership of the cluster.
    Members { membership: Membership },
    /// Asks the leader to hand its leadership over.
    TransferLeadership { to: ServerId },
    /// Lets a server end its work in order; one that leads hands over first.
    Stop { server: ServerId },
    /// Makes a server take a snapshot of what it has applied, and forget the blocks before it.
    Snapshot { server: ServerId },
    /// Takes a message off its link.
    Drop { message: MessageId },
    /// Holds a message back on its link: it arrives so much later.
    Delay { message: MessageId, by: Span },
    /// Sends a copy after a message that is on its way.
    Duplicate { message: MessageId },
    /// Makes a server's election timer run out now. The election is an ordinary one.
    Nudge { server: ServerId },
    /// Changes what a server's disk holds under a key, while the server is down. Without a value it
    /// removes the key. Newer actions are stored in this form too: see [`Action::kind`].
    Edit { server: ServerId, key: String, value: Option<String> },
    /// Makes clients send requests by themselves at a rate, or no longer.
    Load { rate: LoadRate },
    /// Makes faults come and go by themselves, or no longer, and ends those that did.
    Chaos { strength: Chaos },
    /// The server's disk takes no more: what is being synced is not kept, and the server stops.
    FillDisk { server: ServerId },
    /// Makes a server lie in one more way; without any, it is honest again.
    Lie { server: ServerId, trick: Option<Trick> },
}

impl Action {
    /// Whether it changes which messages pass, or how well.
    pub fn changes_network(&self) -> bool {
        use ActionKind::{Chaos, Cut, Heal, Isolate, Link, Mend, Network, Partition, Unite};
        matches!(
            self.kind(),
            Isolate { .. }
                | Partition { .. }
                | Heal
                | Unite
                | Cut { .. }
                | Mend { .. }
                | Network { .. }
                | Link { .. }
                | Chaos { .. }
        )
    }
}
