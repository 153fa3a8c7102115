//! Executes tampering commands: mines edited blocks in slices, and writes them to a server's disk.

use super::Controller;
use crate::features::tamper::TamperPanel;
use crate::model::actor::Actor;
use crate::model::command::Travel;
use crate::model::holds::Owner;
use crate::model::layers::{Layer, Level};
use crate::model::selection::Selection;
use crate::model::standing::logs::Logs;
use crate::model::tamper::{TamperCommand, Tampering};
use crate::platform::screen_size::ScreenSize;
use raftbank_bank::base::{Index, ServerId};
use raftbank_sim::sim::Action;
use std::rc::Rc;

/// The time budget for mining per frame.
const SLICE_MS: f64 = 5.0;

const HASHES_PER_CLOCK_CHECK: u64 = 2_000;

impl Controller {
    pub(super) fn tamper(&mut self, command: TamperCommand, actor: Actor) {
        if let TamperCommand::Begin(server, index) = command {
            return self.begin_tampering(server, index, actor);
        }
        let Some(edit) = self.layers().tampering() else { return };
        let mut edit = Tampering { actor, ..edit.clone() };
        // Every command stops the mining that is under way.
        self.session.run.forgery = None;
        edit.mining = None;
        self.screen.state.strip.other_copy = None;
        let (server, index) = (edit.server, edit.height());
        match command {
            TamperCommand::Begin(..) => {}
            TamperCommand::Amount(_, _) if edit.is_written() => {}
            TamperCommand::Amount(payment, typed) => edit.set_amount(payment, typed),
            TamperCommand::Choose(payment) => edit.chosen = payment,
            TamperCommand::MineNext => self.mine_again(&mut edit, 1),
            TamperCommand::Mine => self.mine_again(&mut edit, usize::MAX),
            TamperCommand::Write => self.write_tampered(&mut edit),
            TamperCommand::Restart => _ = self.act_all(vec![Action::Restart { server }], actor),
            TamperCommand::Repair => _ = self.act_all(vec![Action::Repair { server }], actor),
            TamperCommand::Undo => {
                self.restore_disk(&edit);
                let again = Tampering::begin(self.simulation().world(), server, index);
                let Some(again) = again else { return self.select(None) };
                edit = Tampering { actor, chosen: edit.chosen, ..again };
            }
            TamperCommand::Close => {
                self.restore_disk(&edit);
                return self.select(None);
            }
            TamperCommand::Leave => return self.select(None),
        }
        self.layers_mut().insert(Layer::Tamper(Rc::new(edit)));
    }

    fn begin_tampering(&mut self, server: ServerId, index: Index, actor: Actor) {
        let state = &mut self.screen.state;
        state.strip.other_copy = None;
        // An edit of the same block stays, and only what hides it is closed.
        if let Some(edit) = state.layers.tampering_mut()
            && (edit.server, edit.height()) == (server, index)
        {
            edit.actor = actor;
            return self.close_from(Level::Why);
        }
        self.select(Some(Selection::Block(server, index)));
        let Some(edit) = Tampering::begin(self.simulation().world(), server, index) else { return };
        // The amount is typed into the blockchain strip, which a second branch would hide.
        self.travel(Travel::Compare(None));
        self.clock.holds.renew(Owner::Tamper);
        self.screen.state.paying = None;
        // On a phone, the workspace would hide the panel.
        let state = &mut self.screen.state;
        state.shows_workspace &= state.screen_size != ScreenSize::Narrow;
        self.show_edit(Tampering { actor, ..edit });
    }

    /// Opens the Tamper panel, and brings its block into view.
    pub(super) fn show_edit(&mut self, edit: Tampering) {
        self.session.run.forgery = None;
        self.follow_edit_in_strip(edit.height());
        self.layers_mut().insert(Layer::Tamper(Rc::new(edit)));
    }

    /// Keeps the edit in step with the moment that is shown: ends it if its block or its write is not
    /// there, and otherwise updates its forecast and its marks in the diagram.
    pub(super) fn sync_tampering(&mut self) {
        let state = &mut self.screen.state;
        state.emphasis.tampered = None;
        let Some(edit) = state.layers.tampering_mut() else { return };
        let logs = Logs::with_commits(self.session.run.branches.shown());
        if edit.is_written_elsewhere(logs.world) {
            state.layers.close(Level::Selection);
        } else if !edit.is_written() && !edit.has_original(&logs) {
            let block = Selection::Block(edit.server, edit.height());
            state.layers.insert(Layer::inspector(block));
        } else {
            edit.update_forecast(&logs);
            state.emphasis.tampered = edit.differences(&logs).map(Rc::new);
            return;
        }
        state.strip = state.strip.rewound();
    }

    pub(crate) fn tamper_panel(&self) -> Option<TamperPanel> {
        let edit = self.layers().tampering()?;
        let mut panel = TamperPanel::of(self.simulation(), edit, &|actions| self.allows(actions));
        if edit.is_written()
            && let Some(copy) = self.session.backup()
        {
            panel.notes.push(format!("Your banks has a copy: “{}”.", copy.name));
        }
        Some(panel)
    }

    fn mine_again(&mut self, edit: &mut Tampering, limit: usize) {
        self.follow_edit_in_strip(edit.next_to_mine());
        self.session.run.forgery = edit.start_mining(&Logs::of(self.simulation().world()), limit);
    }

    /// Continues mining for one frame's budget.
    pub(super) fn continue_mining(&mut self) {
        let run = &mut self.session.run;
        let (Some(forgery), Some(edit)) =
            (&mut run.forgery, self.screen.state.layers.tampering_mut())
        else {
            return run.forgery = None;
        };
        let end = self.platform.clock_ms() + SLICE_MS;
        while !forgery.attempt(HASHES_PER_CLOCK_CHECK) && self.platform.clock_ms() < end {}
        edit.take_mined(&Logs::of(run.branches.shown().world()), forgery);
        if forgery.is_done() {
            run.forgery = None;
            self.screen.schedule.request_full_refresh();
        }
    }

    /// Writes the edited blocks to the server's disk, and notes the actions that would undo that.
    fn write_tampered(&mut self, edit: &mut Tampering) {
        if edit.is_written() || edit.edited().is_none() {
            return;
        }
        let server = edit.server;
        let was_up = self.simulation().world().server(server).is_some();
        // A running server would keep writing, and a crash may lose what was not synced yet.
        if was_up && !self.act_all(vec![Action::Crash { server }], edit.actor) {
            return;
        }
        let (write, mut restore) = edit.writes(self.simulation().world());
        restore.extend(was_up.then_some(Action::Restart { server }));
        if self.act_all(write, edit.actor) {
            edit.written_by =
                self.simulation().world().actions().iter().cloned().enumerate().next_back();
            edit.restore = restore;
            edit.forecast = None;
        }
    }

    /// Puts the real blocks back, unless a repair has already done so.
    fn restore_disk(&mut self, edit: &Tampering) {
        let (world, server) = (self.simulation().world(), edit.server);
        if !edit.is_on_disk(world) {
            return;
        }
        let mut actions = edit.restore.clone();
        // A running server must be down while its disk is edited, and is then started again.
        if world.server(server).is_some() {
            actions.retain(|action| *action != Action::Restart { server });
            actions.insert(0, Action::Crash { server });
            actions.push(Action::Restart { server });
        }
        self.act_all(actions, edit.actor);
    }

    /// Applies actions until one fails, and returns whether all succeeded.
    fn act_all(&mut self, actions: Vec<Action>, actor: Actor) -> bool {
        let done = actions.into_iter().try_for_each(|action| self.try_act(action, actor));
        done.map_err(|error| self.show_notice(&error.to_string())).is_ok()
    }
}
