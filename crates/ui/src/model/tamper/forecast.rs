//! Predicts how a server starts from a tampered disk, by restarting it in a copy of the world.
//!
//! The forecast repeats none of the checks of recovery. It runs the server's own code, so it cannot
//! disagree with what the server then does.

use super::Tampering;
use raftbank_bank::base::Index;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_sim::sim::{Action, Down, World};
use raftbank_sim::trace::StopReason;

/// The state of the server whose disk was tampered with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Reaction {
    /// It is down, and has not read its disk.
    Down,
    /// It refuses to start. `block` is the one that failed a check, unless another record did.
    Refuses { block: Option<Index>, reason: String },
    /// It runs with the forged block, but knows that its chain was replaced, and does not vote.
    Abstains,
    /// It runs with the forged block, and has noticed nothing.
    Believes,
    /// It runs without a block at that index.
    Lacks,
    /// It runs with the real block, or with a snapshot that replaces it.
    Restored,
}

impl Reaction {
    /// Classifies the present state of the server whose disk the edit is about.
    pub(crate) fn of(world: &World, edit: &Tampering) -> Self {
        let Some(server) = world.server(edit.server) else {
            return match world.node(edit.server).and_then(|node| node.down()) {
                Some(Down::Stopped(StopReason::Unreadable(damage))) => {
                    let block = match damage.key.parse() {
                        Ok(ServerKey::Block(index)) => Some(index),
                        _ => None,
                    };
                    Self::Refuses { block, reason: damage.why.clone() }
                }
                _ => Self::Down,
            };
        };
        match server.block_at(edit.height()) {
            _ if server.has_foreign_chain() => Self::Abstains,
            Some(block) if edit.changed().contains(block) => Self::Believes,
            Some(_) => Self::Restored,
            None if server.base() >= edit.height() => Self::Restored,
            None => Self::Lacks,
        }
    }

    /// Writes the edit, unless that is done, and restarts its server. `world` is not changed.
    /// Returns `None` if nothing was edited, or one of these actions is impossible.
    pub(crate) fn predict(world: &World, edit: &Tampering) -> Option<Self> {
        edit.edited()?;
        let (mut trial, server) = (world.clone(), edit.server);
        if trial.server(server).is_some() {
            trial.act(Action::Crash { server }).ok()?;
        }
        let writes = if edit.is_written() { Vec::new() } else { edit.writes(&trial).0 };
        for action in writes.into_iter().chain([Action::Restart { server }]) {
            trial.act(action).ok()?;
        }
        Some(Self::of(&trial, edit))
    }
}
