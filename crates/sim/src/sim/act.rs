//! [`World::act`], the only way in which anything outside affects a run.
//!
//! People, scripts and the swarm (randomized testing) all pass an [`Action`] to it. It does three
//! things:
//!
//! 1. **Check.** [`World::check`] decides whether the action is possible, and changes nothing. The
//!    code that executes an action can therefore rely on its preconditions.
//! 2. **Record.** The action joins the run, with its time and the number of steps before it. The
//!    time alone would not do, because several steps can share one time.
//! 3. **Execute.** The action's event in the trace is the cause of everything that follows from it.
//!
//! Load (automatic requests), chaos (random faults) and disk repairs generate actions too
//! ([`World::act_internally`]). Those are checked and traced, but do not join the run: they follow
//! from the seed and from the action that started them, so a replay generates them again.

use super::Circumstances;
use super::clock::{RATE_FASTEST, RATE_SLOWEST};
use super::node::Down;
use super::stamped::Stamped;
use super::{ActError, Action, World};
use crate::legacy;
use crate::trace::{DiskRecord, EventId, EventKind, StopReason};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::{Ppm, Rng};
use raftbank_bank::base::{Change, ClientId, Endpoint, Rules, ServerId};
use raftbank_bank::disk::layout::{KEY_LONGEST, VALUE_LONGEST};
use raftbank_bank::disk::order::ORDER_KEY;
use raftbank_bank::disk::{DiskError, Write};
use rand::RngExt;
use std::sync::Arc;

impl Action {
    /// Converts an action from outside the world into the one to execute. A repair's step becomes
    /// the edit as which it is printed, so that the run replays from its text.
    pub(crate) fn into_input(self, rules: Rules) -> Self {
        let action = match self {
            Self::RepairStep { server, order } => {
                let value = order.map(|order| order.to_string());
                Self::Edit { server, key: ORDER_KEY.to_owned(), value }
            }
            other => other,
        };
        if rules.predates(Change::PlainEdits) {
            return legacy::action::edit_as_repair_step(&action).unwrap_or(action);
        }
        action
    }
}

impl World {
    /// Executes an action now and records it. An action that [`World::check`] rejects changes
    /// nothing and is not recorded.
    pub fn act(&mut self, action: Action) -> Result<(), ActError> {
        let action = action.into_input(self.config().rules);
        self.check(&action)?;

        // The stamp lets a replay repeat the action between the same two steps.
        let at = self.schedule.now;
        let stamped = Stamped { at, after_steps: self.schedule.steps, action: action.clone() };
        let circumstances = Circumstances::of(self, &action).map(Arc::new);
        Arc::make_mut(&mut self.actions).push(stamped);
        Arc::make_mut(&mut self.circumstances).push(circumstances);

        // An outside action has no cause, and starts a new chain of causes in the trace.
        let cause = self.record(None, EventKind::Acted(action.clone().into()));
        // In a new run, this can fail only for reasons that `check` has ruled out.
        self.execute_action(&action, cause)?;

        // Like a step, an action may bring about what a disk repair is waiting for.
        self.advance_repairs();
        Ok(())
    }

    /// Executes an action that the world generated itself, for load, chaos or a repair. It appears
    /// in the trace, but not among the run's actions, because it follows from an earlier one.
    /// Returns false if it is not possible now.
    pub(crate) fn act_internally(&mut self, action: Action, cause: Option<EventId>) -> bool {
        if self.check(&action).is_err() {
            return false;
        }
        let cause = self.record(cause, EventKind::Acted(action.clone().into()));
        self.execute_action(&action, cause).is_ok()
    }

    /// Executes an action that [`World::check`] has accepted. `cause` is its event.
    fn execute_action(&mut self, action: &Action, cause: EventId) -> Result<(), ActError> {
        match *action {
            Action::Crash { server } => self.crash(server, cause),
            Action::Restart { server } => {
                self.boot(server, Some(cause));
                // The restart may reveal that the disk is damaged, so that the server cannot vote
                // yet. A pending membership request then asks for it as a learner first.
                self.restage_requested_members(cause);
            }
            Action::Isolate { server } => {
                self.network.channel.isolate(server, self.origin.config.server_ids())
            }
            Action::Partition { ref groups } => self.network.channel.partition(groups.clone()),
            // `Heal` ends the partition and restores every link. `Unite` only ends the partition.
            Action::Heal => self.network.channel.heal(),
            Action::Unite => self.network.channel.unite(),
            Action::Cut { from, to } => self.network.channel.cut(from, to),
            Action::Mend { from, to } => self.network.channel.restore(from, to),
            Action::Submit { client, operation, via } => {
                return self.submit(client, operation, via, cause);
            }
            Action::Network { settings } => self.network.channel.set(settings),
            Action::Link { from, to, settings } => {
                self.network.channel.set_link(from, to, settings)
            }
            // The next append with blocks on this link will arrive altered.
            Action::Tamper { from, to } => _ = self.network.tampers.insert((from, to)),
            Action::Pause { server } => self.pause(server),
            Action::Resume { server } => self.resume(server, cause),
            Action::Clock { server, rate } => self.set_clock_rate(server, rate, cause),
            Action::Members { ref membership } => return self.change_members(membership, cause),
            Action::TransferLeadership { to } => return self.transfer_leadership(to, cause),
            Action::Stop { server } => self.shut_down(server, cause),
            Action::Snapshot { server } => self.take_snapshot(server, cause),
            Action::Drop { message } => self.drop_message(message, cause),
            Action::Delay { message, by } => self.delay_message(message, by),
            Action::Duplicate { message } => self.duplicate_message(message),
            Action::Nudge { server } => {
                // A nudge fires the server's election timeout now.
                let now = self.local(server);
                self.running_server_mut(server).nudge(now);
                self.after_server(server, Some(cause));
            }
            Action::Load { rate } => self.set_load(rate, cause),
            Action::Chaos { strength } => self.set_chaos(strength, cause),
            Action::Repair { server } => self.request_repair(server, cause),
            Action::RepairStep { server, order } => self.write_order(server, order, cause),
            Action::CancelRepair { server } => self.cancel_repair(server, cause),
            Action::DiskSync { server, sync } => self.set_disk_sync(server, sync),
            Action::Edit { server, ref key, ref value } => {
                let (key, value) = (key.as_str(), value.as_deref());
                let write = value.map_or(Write::remove(key), |value| Write::put(key, value));
                self.edit(server, &[write], cause);
            }
            Action::FillDisk { server } => {
                // The server stops as if the first write of its sync had found no room.
                let writes = self.nodes[&server].writes_being_synced();
                let key = writes.first().map(|write| write.key().to_string());
                self.stop(server, StopReason::DiskFull { key }, Some(cause));
            }
            Action::Lie { server, trick } => self.machine(server).lie(trick),
        }
        Ok(())
    }

    /// Checks whether an action is possible now, without changing anything.
    pub fn check(&self, action: &Action) -> Result<(), ActError> {
        match *action {
            Action::Crash { server } => self.check_is_up(server),
            Action::Nudge { server }
            | Action::FillDisk { server }
            | Action::Pause { server }
            | Action::Stop { server }
            | Action::Snapshot { server } => self.check_is_running(server),
            Action::Members { ref membership } => self.check_members(membership),
            Action::TransferLeadership { to } => self.check_transfer(to),
            Action::Resume { server } => self.check_is_paused(server),
            Action::Restart { server } => self.check_is_down(server),
            Action::Repair { server } => self.check_repair(server),
            Action::RepairStep { server, .. } => self.check_is_down(server),
            Action::CancelRepair { server } => self.check_cancel_repair(server),
            Action::DiskSync { server, sync } => self.check_disk_sync(server, sync),
            Action::Edit { server, ref key, ref value } => {
                if key.len() > KEY_LONGEST || value.as_ref().map_or(0, String::len) > VALUE_LONGEST
                {
                    return Err(ActError::Edit);
                }
                self.check_is_down(server)
            }
            Action::Isolate { server } => self.check_server(server),
            Action::Lie { server, .. } => {
                self.check_server(server)?;
                let signs = self.origin.setup.keys.is_some();
                if signs { Ok(()) } else { Err(ActError::NobodySigns) }
            }
            Action::Partition { ref groups } => groups
                .check(self.origin.config.server_ids(), self.origin.config.client_ids())
                .map_err(ActError::Groups),
            Action::Heal | Action::Unite | Action::Chaos { .. } => Ok(()),
            Action::Load { rate } if rate.is_valid() => Ok(()),
            Action::Load { rate } => Err(ActError::Load(rate)),
            Action::Cut { from, to } | Action::Mend { from, to } => self.check_link(from, to),
            Action::Submit { client, via, .. } => {
                via.map_or(Ok(()), |server| self.check_server(server))?;
                self.check_client(client)?;
                self.clients[&client].client.may_submit(via).map_err(ActError::Submit)
            }
            Action::Network { settings } => settings.validate().map_err(ActError::Network),
            Action::Link { from, to, settings } => {
                self.check_link(from, to)?;
                settings.map_or(Ok(()), |own| own.validate()).map_err(ActError::Network)
            }
            Action::Tamper { from, to } => {
                self.check_link(Endpoint::Server(from), Endpoint::Server(to))
            }
            Action::Clock { server, rate } => {
                self.check_server(server)?;
                let is_valid = (RATE_SLOWEST..=RATE_FASTEST).contains(&rate);
                if is_valid { Ok(()) } else { Err(ActError::Clock(rate)) }
            }
            Action::Drop { message } | Action::Duplicate { message } => self.check_message(message),
            Action::Delay { message, by } => self.check_delay(message, by),
        }
    }

    pub(super) fn check_server(&self, id: ServerId) -> Result<(), ActError> {
        if self.nodes.contains_key(&id) { Ok(()) } else { Err(ActError::NoServer(id)) }
    }

    fn check_client(&self, id: ClientId) -> Result<(), ActError> {
        if self.clients.contains_key(&id) { Ok(()) } else { Err(ActError::NoClient(id)) }
    }

    fn check_is_up(&self, id: ServerId) -> Result<(), ActError> {
        self.check_server(id)?;
        if self.server(id).is_some() { Ok(()) } else { Err(ActError::IsDown(id)) }
    }

    fn check_is_down(&self, id: ServerId) -> Result<(), ActError> {
        self.check_server(id)?;
        if self.server(id).is_none() { Ok(()) } else { Err(ActError::IsUp(id)) }
    }

    /// Checks that a server is up and not paused.
    fn check_is_running(&self, id: ServerId) -> Result<(), ActError> {
        self.check_is_up(id)?;
        if self.nodes[&id].is_paused() { Err(ActError::IsPaused(id)) } else { Ok(()) }
    }

    fn check_is_paused(&self, id: ServerId) -> Result<(), ActError> {
        self.check_is_up(id)?;
        if self.nodes[&id].is_paused() { Ok(()) } else { Err(ActError::IsNotPaused(id)) }
    }

    fn check_link(&self, from: Endpoint, to: Endpoint) -> Result<(), ActError> {
        for end in [from, to] {
            match end {
                Endpoint::Server(id) => self.check_server(id)?,
                Endpoint::Client(id) => self.check_client(id)?,
            }
        }
        if from == to { Err(ActError::NoLink(from)) } else { Ok(()) }
    }

    /// Crashes a server. A random prefix of the writes being synced reaches its disk. If nothing
    /// was waiting for a sync, no write had started and none is kept.
    fn crash(&mut self, id: ServerId, cause: EventId) {
        let node = self.nodes.get_mut(&id).expect("the server was checked");
        // Decide how far the disk had come when the power went.
        let is_waited_for = node.batches.iter().any(|batch| batch.must_sync);
        let staged: Vec<Write> =
            if is_waited_for { node.disk.staged().cloned().collect() } else { Vec::new() };
        let keep = draw_up_to(&mut self.crash_rng, staged.len());
        let kept = node.disk.lose_power(keep);

        // End the process. Messages that waited for it in a pause are dropped on arrival.
        node.go_down(Down::Crashed);
        self.release_waiting(id);

        // The checkers keep their own copy of the disk, so the event names the surviving writes.
        let lost = staged.len() - kept;
        let kept = staged.iter().take(kept).map(DiskRecord::of).collect();
        self.record(Some(cause), EventKind::Crashed { server: id, kept, lost });
    }

    /// Sets the rate of a machine's clock, and reschedules the wake-up that assumed the old rate.
    fn set_clock_rate(&mut self, id: ServerId, rate: Ppm, cause: EventId) {
        let now = self.schedule.now;
        let node = self.nodes.get_mut(&id).expect("the server was checked");
        node.clock.set_rate(rate, now);
        node.wake = None;
        if node.server().is_some() {
            self.after_server(id, Some(cause));
        }
    }

    /// Hands a request to its client, and sends whatever the client then wants to send.
    fn submit(
        &mut self,
        client: ClientId,
        operation: Operation,
        via: Option<ServerId>,
        cause: EventId,
    ) -> Result<(), ActError> {
        let now = self.schedule.now;
        self.client_node(client).client.submit(operation, via, now).map_err(ActError::Submit)?;
        self.after_client(client, Some(cause));
        Ok(())
    }

    /// Applies writes to a disk immediately. If its server is up, they must be to keys that it does
    /// not write.
    pub(super) fn edit(&mut self, id: ServerId, writes: &[Write], cause: EventId) {
        let node = self.nodes.get_mut(&id).expect("the server was checked");
        // If the edit empties the disk, `World::recover` must still know that it was used.
        node.had_state |= node.has_state();
        let result = writes.iter().try_for_each(|write| node.disk.apply_one(write));
        if let Err(DiskError::Full { key } | DiskError::Blocked { why: key }) = result {
            self.stop(id, StopReason::DiskFull { key: Some(key) }, Some(cause));
            self.repairs.remove(&id);
            return;
        }

        // A repair keeps its state on the disk, so the edit may have started or ended one.
        self.sync_repair_state(id, Some(cause));
    }
}

/// Draws a random number in `0..=most`, identically on 32-bit and 64-bit targets.
fn draw_up_to(rng: &mut Rng, most: usize) -> usize {
    let drawn = rng.random_range(0..=most as u64);
    usize::try_from(drawn).expect("the bound is a usize")
}
