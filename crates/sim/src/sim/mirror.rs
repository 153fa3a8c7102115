//! Keeps persistent storage, such as localStorage, equal to the disks of a world (a simulated
//! cluster).
//!
//! The mirror writes to the storage *before* the world learns that a sync has ended, so that no
//! server acknowledges anything that the storage does not hold. If the storage rejects a write, the
//! server's disk counts as full, which is recorded in the run as an action.

use super::{ActError, Action, Disks, Simulation, World};
use crate::trace::{EventId, EventKind};
use raftbank_bank::base::{ClientId, ServerId, Time};
use raftbank_bank::client::Client;
use raftbank_bank::disk::layout::{KEY_LONGEST, Key, VALUE_LONGEST, server_prefix};
use raftbank_bank::disk::{Disk, DiskError, Partial};

/// A wrapper around a storage that steps a simulation and copies its disk writes there.
#[derive(Debug)]
pub struct Mirror<D> {
    storage: D,
    refused: Option<DiskError>,
}

impl<D: Disk> Mirror<D> {
    pub fn new(storage: D) -> Self {
        Self { storage, refused: None }
    }

    pub fn storage(&self) -> &D {
        &self.storage
    }

    pub fn storage_mut(&mut self) -> &mut D {
        &mut self.storage
    }

    /// Takes the error of the last write that the storage rejected, if any.
    pub(crate) fn take_refusal(&mut self) -> Option<DiskError> {
        self.refused.take()
    }

    /// Like [`Simulation::step_by`], and updates the storage.
    pub fn step_by(&mut self, simulation: &mut Simulation, limit: Time) -> bool {
        if simulation.world_mut().next_due().is_none_or(|due| due > limit) {
            return false;
        }

        self.copy_mended(simulation);

        // If the next step ends a sync, the storage gets its writes first.
        if let Some((server, writes)) = simulation.world_mut().next_sync() {
            let written = Partial::new(&mut self.storage, server_prefix(server)).apply(&writes);
            if let Err(stopped) = written {
                self.refused = Some(stopped.error);
                // The server stops here, which cancels its sync.
                let fill = simulation.act(Action::FillDisk { server });
                fill.expect("a server whose disk syncs is up");
                self.copy_server(simulation, server);
                return true;
            }
        }

        // A server that chaos (random fault injection) restarts in this step must see the user's
        // edits of its storage.
        self.take_edits_of(simulation, World::next_restarts);
        let before = simulation.trace().last_id();
        let stepped = simulation.step_by(limit);
        self.copy_changed(simulation, before);
        self.save_clients(simulation);
        stepped
    }

    /// Like [`Simulation::act`], and updates the storage. A server that restarts reads what the
    /// storage holds now, which the user may have edited.
    pub fn act(&mut self, simulation: &mut Simulation, action: Action) -> Result<(), ActError> {
        self.copy_mended(simulation);
        match action {
            Action::Restart { server }
            | Action::Repair { server }
            | Action::CancelRepair { server } => self.take_edits(simulation, server)?,
            // Ending chaos restarts the servers that it crashed.
            Action::Chaos { .. } => {
                self.take_edits_of(simulation, |world| world.restarts_by(Time(u64::MAX)));
            }
            _ => {}
        }
        let before = simulation.trace().last_id();
        simulation.act(action)?;
        self.copy_changed(simulation, before);
        self.save_clients(simulation);
        Ok(())
    }

    /// Replaces everything that the storage holds for this world's servers and clients.
    pub fn copy_all(&mut self, simulation: &mut Simulation) -> Result<(), DiskError> {
        // Remove what belongs to servers that this world does not have, and all client records.
        let kept = Disks::load(&self.storage)?;
        let ours = |id: &ServerId| simulation.world().node(*id).is_some();
        for server in kept.servers.keys().filter(|id| !ours(id)) {
            let mut part = Partial::new(&mut self.storage, server_prefix(*server));
            part.keys()?.iter().try_for_each(|key| part.remove(key))?;
        }
        for client in kept.clients.keys() {
            self.storage.remove(&Key::Requests(*client).to_string())?;
        }

        // Then write this world's disks.
        let servers: Vec<ServerId> = simulation.world().nodes().map(|(id, _)| id).collect();
        servers.into_iter().for_each(|server| self.copy_server(simulation, server));
        // Save all clients: a world that resumes from a checkpoint only knows what has changed
        // since.
        let clients: Vec<ClientId> = simulation.world().clients().map(Client::id).collect();
        simulation.world_mut().outbox.unsaved.extend(clients);
        self.save_clients(simulation);
        self.refused.clone().map_or(Ok(()), Err)
    }

    /// Turns outside edits of a stopped server's storage into actions of the run.
    fn take_edits(
        &mut self,
        simulation: &mut Simulation,
        server: ServerId,
    ) -> Result<(), ActError> {
        let Some(node) = simulation.world().node(server) else { return Ok(()) };
        if node.server().is_some() {
            return Ok(());
        }
        let mut part = Partial::new(&mut self.storage, server_prefix(server));
        // In each difference, `theirs` is the storage's value and `ours` the simulated disk's.
        let Ok(differences) = node.disk().differences(&part) else { return Ok(()) };
        for difference in differences {
            // The storage already has this value. Writing it again makes it as durable as the
            // world's own writes.
            let _ = match &difference.theirs {
                Some(value) => part.write(&difference.key, value),
                None => part.remove(&difference.key),
            };
            // Truncating is harmless: a key or value above our limits is unreadable either way.
            let key = truncate(&difference.key, KEY_LONGEST);
            let value = difference.theirs.map(|value| truncate(&value, VALUE_LONGEST));
            simulation.act(Action::Edit { server, key, value })?;
        }
        Ok(())
    }

    /// Like [`Self::take_edits`], for the servers that chaos is about to restart.
    fn take_edits_of(
        &mut self,
        simulation: &mut Simulation,
        which: impl Fn(&mut World) -> Vec<ServerId>,
    ) {
        for server in which(simulation.world_mut()) {
            let taken = self.take_edits(simulation, server);
            taken.expect("the disk of a server that is down can be edited");
        }
    }

    /// Copies the disks that changed without a sync since an event: by an edit, or by a crash, in
    /// which some writes may have arrived.
    fn copy_changed(&mut self, simulation: &Simulation, since: EventId) {
        for event in simulation.trace().after(since) {
            match &event.kind {
                EventKind::Crashed { server, .. } => self.copy_server(simulation, *server),
                EventKind::Acted(action) => {
                    if let Action::Edit { server, .. }
                    | Action::Repair { server }
                    | Action::RepairStep { server, .. } = **action
                    {
                        self.copy_server(simulation, server);
                    }
                }
                _ => {}
            }
        }
    }

    /// Copies the disks that the world mended at its start, before anything else is written.
    fn copy_mended(&mut self, simulation: &mut Simulation) {
        while let Some(server) = simulation.world_mut().outbox.mended.pop_first() {
            self.copy_server(simulation, server);
        }
    }

    /// Makes the storage equal to a server's disk.
    fn copy_server(&mut self, simulation: &Simulation, server: ServerId) {
        let node = simulation.world().node(server).expect("the server is one of the world's");
        let mut part = Partial::new(&mut self.storage, server_prefix(server));
        let copied = node.disk().differences(&part).and_then(|differences| {
            differences.into_iter().try_for_each(|difference| match difference.ours {
                Some(value) => part.write(&difference.key, &value),
                None => part.remove(&difference.key),
            })
        });
        if let Err(error) = copied {
            self.refused = Some(error);
        }
    }

    fn save_clients(&mut self, simulation: &mut Simulation) {
        for client in simulation.world_mut().take_unsaved() {
            let record = simulation.world().client_record(client);
            let record = record.expect("an unsaved client is one of the world's");
            if let Err(error) = self.storage.write(&Key::Requests(client).to_string(), record) {
                self.refused = Some(error);
            }
        }
    }
}

/// Truncates a text to at most `bytes` bytes, on a character boundary.
fn truncate(text: &str, bytes: usize) -> String {
    text[..text.floor_char_boundary(bytes)].to_owned()
}
