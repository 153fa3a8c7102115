//! The way out of a bank that has violated an invariant: a new bank, in which every server starts
//! from a copy of one disk.
//!
//! Raft cannot reunite servers that have committed different blocks, and a repair never erases a
//! committed block. So this does what an operator would do, and restores the whole cluster from the
//! newest committed chain. The broken bank stays in the list, with the blocks that this chain lacks.

use super::switch::{Change, Target};
use super::{OpenRun, Session, SessionError, bank, names};
use crate::model::standing::{newest_committed, running};
use raftbank_bank::disk::order::ORDER_KEY;
use raftbank_bank::server::Server;
use raftbank_sim::sim::World;

impl Session {
    /// Starts to switch to a rebuilt copy of the user's own bank, as it is shown.
    pub(super) fn rebuild(&mut self) -> Result<(), SessionError> {
        // A second press finds the bank that the first has made.
        let shown = self.run.branches.shown();
        if !self.run.kind.is_own() || shown.checkers().is_clean() {
            return Ok(());
        }
        let mut run = rebuilt(shown.world()).ok_or(SessionError::NoSoundDisk)?.starting();
        run.speed = self.run.speed;
        run.entry.name = names::with_suffix(&self.run.entry.name, " (rebuilt)");
        self.begin_switch(Target::Run(Box::new(run)), Change::Rebuilt);
        Ok(())
    }
}

/// Starts the rebuilt bank, unless no disk gives a sound one.
fn rebuilt(world: &World) -> Option<OpenRun> {
    // A server that is down may have the newest chain. One that abstains knows that it lacks blocks.
    let down = world.nodes().filter(|(_, node)| node.server().is_none());
    let recovered: Vec<Server> = down.filter_map(|(id, _)| world.recover(id).ok()).collect();
    let whole = running(world).chain(&recovered).filter(|server| !server.raft().is_abstaining());
    let mut source = world.node(newest_committed(whole)?.id())?.disk().image().clone();
    source.remove(ORDER_KEY);

    // Servers that are no members get the chain too, since it is what tells them so.
    let mut disks = world.disks();
    disks.servers = world.nodes().map(|(id, _)| (id, source.clone())).collect();
    let run = bank::open(bank::image_with_disks(world, disks), None).ok()??;
    let started = run.branches.shown();
    let all_start = started.world().nodes().all(|(_, node)| node.server().is_some());
    (all_start && started.checkers().is_clean()).then_some(run)
}
