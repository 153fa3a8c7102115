//! Executes tampering commands: mines edited blocks in slices, and writes them to a server's disk.

use super::Driver;
use crate::chain::forge::Forgery;
use crate::sim::Action;
use crate::ui::model::queries::logs::Logs;
use crate::ui::model::tamper::{TamperCommand, Tampering};
use crate::ui::platform::browser;
use std::rc::Rc;

/// The time budget for mining per frame.
const SLICE_MS: f64 = 5.0;

const HASHES_PER_CLOCK_CHECK: u64 = 2_000;

impl Driver {
    pub(super) fn tamper(&mut self, command: TamperCommand) {
        self.session.run.forgery = None;
        if let TamperCommand::Begin(server, index) = command {
            let begun = Tampering::begin(self.simulation().world(), server, index);
            self.screen.state.tampering = begun.map(Rc::new);
            return;
        }
        let Some(mut edit) = self.screen.state.tampering.take().map(Rc::unwrap_or_clone) else {
            return;
        };
        edit.mining = None;
        match command {
            TamperCommand::Begin(..) => {}
            TamperCommand::Amount(payment, typed) => {
                edit.mined.clear();
                if let Some(amount) = edit.amounts.get_mut(payment) {
                    *amount = typed;
                }
            }
            TamperCommand::Mine => self.mine_again(&mut edit),
            TamperCommand::Write => self.write_tampered(&mut edit),
            TamperCommand::Undo => {
                let restore = std::mem::take(&mut edit.restore);
                return self.act_on_disk(&edit, restore);
            }
        }
        self.screen.state.tampering = Some(Rc::new(edit));
    }

    fn mine_again(&mut self, edit: &mut Tampering) {
        let blocks = edit.to_mine(&Logs::of(self.simulation().world()));
        let (parent, ledger) = &edit.before;
        self.session.run.forgery = blocks.map(|blocks| Forgery::begin(parent, ledger, blocks));
        edit.mining = self.session.run.forgery.as_ref().map(Forgery::total);
    }

    /// Continues mining for one frame's budget.
    pub(super) fn continue_mining(&mut self) {
        let (Some(forgery), Some(edit)) =
            (&mut self.session.run.forgery, &mut self.screen.state.tampering)
        else {
            return;
        };
        let end = browser::clock_ms() + SLICE_MS;
        while !forgery.attempt(HASHES_PER_CLOCK_CHECK) && browser::clock_ms() < end {}
        let edit = Rc::make_mut(edit);
        edit.mined = forgery.blocks().to_vec();
        if forgery.is_done() {
            edit.mining = None;
            self.session.run.forgery = None;
            self.screen.schedule.request_full_refresh();
        }
    }

    fn write_tampered(&mut self, edit: &mut Tampering) {
        let was_up = self.simulation().world().server(edit.server).is_some();
        let (write, mut restore) = edit.writes(self.simulation().world());
        if was_up {
            restore.push(Action::Restart { server: edit.server });
        }
        self.act_on_disk(edit, write);
        edit.restore = restore;
    }

    /// Applies actions to a server's disk. A running server is crashed first, or it would keep
    /// writing.
    fn act_on_disk(&mut self, edit: &Tampering, actions: Vec<Action>) {
        let server = edit.server;
        let is_up = self.simulation().world().server(server).is_some();
        let crash = (is_up && !actions.is_empty()).then_some(Action::Crash { server });
        for action in crash.into_iter().chain(actions) {
            if let Err(error) = self.try_act(action) {
                self.screen.notice = Some(error.message().into());
                return;
            }
        }
    }
}
