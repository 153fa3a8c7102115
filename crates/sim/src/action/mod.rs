//! Outside inputs to a simulated cluster (faults, client requests, administration), as data and as
//! text.
//!
//! Users, scripts and chaos (random fault injection) all produce the same [`Action`] values, the
//! world (the simulated cluster) executes them, and the trace records them. An action has one text
//! form, which scenarios and run files use: `crash S1`, `Alice: transfer Bob 4 via S2`. `Display`
//! writes it, and [`parse_action`] reads it back. Only the world knows whether an action is
//! possible in its current state.

mod chaos;
pub mod cursor;
mod error;
mod json;
mod load_rate;
pub mod parse;
mod print;
mod trick;
pub mod values;

pub use chaos::Chaos;
pub use error::{TextError, TextErrorKind};
pub use load_rate::LoadRate;
pub use parse::parse_action;
pub use trick::Trick;

use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::Ppm;
use raftbank_bank::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Span};
use raftbank_bank::channel::{Groups, LinkSettings, Settings};
use raftbank_bank::disk::order::Order;

/// An outside input to the world. Users, scripts and the page have no other way to affect a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Crashes a server immediately. It loses everything but its disk.
    Crash { server: ServerId },
    /// Restarts a server that is down. It recovers from its disk.
    Restart { server: ServerId },
    /// Cuts a server's links to and from all other servers. Clients still reach it, which shows
    /// that a leader in a minority can commit nothing.
    Isolate { server: ServerId },
    /// Partitions the network into these groups, replacing any earlier partition.
    Partition { groups: Groups },
    /// Ends the partition, restores all cut links, and removes all per-link settings.
    Heal,
    /// Ends the partition, and leaves cut links as they are.
    Unite,
    /// Cuts one link in one direction.
    Cut { from: Endpoint, to: Endpoint },
    /// Restores one link in one direction.
    Mend { from: Endpoint, to: Endpoint },
    /// Makes a client submit a request.
    Submit {
        client: ClientId,
        operation: Operation,
        /// The server to try first. By default the client chooses.
        via: Option<ServerId>,
    },
    /// Sets the network's delays and its loss, duplication and corruption rates.
    Network { settings: Settings },
    /// Overrides the settings of one link in one direction. `None` removes the override.
    Link { from: Endpoint, to: Endpoint, settings: Option<LinkSettings> },
    /// Alters the next append with blocks that arrives over this link. The hashes are recomputed,
    /// but the block is not mined again.
    Tamper { from: ServerId, to: ServerId },
    /// Pauses a server's process. Its timers, incoming messages and disk completions wait.
    Pause { server: ServerId },
    /// Resumes a paused server, which at once handles everything that was waiting.
    Resume { server: ServerId },
    /// Changes the rate of a machine's clock from now on.
    Clock {
        server: ServerId,
        /// Clock microseconds per million simulated microseconds: 1,000,000 is an accurate clock.
        rate: Ppm,
    },
    /// Asks the leader to change the cluster's membership.
    Members { membership: Membership },
    /// Asks the leader to transfer its leadership.
    TransferLeadership { to: ServerId },
    /// Shuts a server down gracefully. A leader transfers its leadership first.
    Stop { server: ServerId },
    /// Makes a server snapshot its applied state and discard the blocks that the snapshot covers.
    Snapshot { server: ServerId },
    /// Drops a message in flight.
    Drop { message: MessageId },
    /// Delays a message in flight by this much.
    Delay { message: MessageId, by: Span },
    /// Duplicates a message in flight.
    Duplicate { message: MessageId },
    /// Fires a server's election timeout now. The election is an ordinary one.
    Nudge { server: ServerId },
    /// Sets a key on the disk of a server that is down, or removes the key if `value` is `None`.
    Edit { server: ServerId, key: String, value: Option<String> },
    /// Repairs a server's disk from the other servers. A server that is up crashes first.
    Repair { server: ServerId },
    /// Replaces or removes the order on the disk of a server that is being repaired. Only a repair
    /// takes this step. From outside, it is an edit of that key.
    RepairStep { server: ServerId, order: Option<Order> },
    /// Cancels a server's repair. Its disk and the membership stay as they are, but a membership
    /// change that the leader has begun still completes.
    CancelRepair { server: ServerId },
    /// Makes each sync of one server's disk take this long. It lasts through restarts.
    DiskSync { server: ServerId, sync: Span },
    /// Sets the rate at which clients generate requests automatically, or switches that off.
    Load { rate: LoadRate },
    /// Sets the strength of random fault injection. Switching it off also ends the injected faults.
    Chaos { strength: Chaos },
    /// Fills a server's disk: the writes being synced are lost, and the server stops.
    FillDisk { server: ServerId },
    /// Adds one Byzantine behaviour to a server. `None` makes it honest again.
    Lie { server: ServerId, trick: Option<Trick> },
}

impl Action {
    /// Returns the server whose repair this action requests, if any.
    pub fn repaired(&self) -> Option<ServerId> {
        let Self::Repair { server } = *self else { return None };
        Some(server)
    }

    /// Whether the action changes the network's connectivity, delays or loss.
    pub fn changes_network(&self) -> bool {
        use Action::{Chaos, Cut, Heal, Isolate, Link, Mend, Network, Partition, Unite};
        matches!(
            self,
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
