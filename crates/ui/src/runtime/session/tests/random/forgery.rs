//! The random test's forgery, which ruins every disk unless the page would hold it back.

use super::Tab;
use super::checks::{Payment, amounts_on_a_majority, committed_amounts, stored_payments};
use raftbank_sim::sim::Action;

impl Tab {
    /// Does what the controller does for *Write to disk*, on every server. If no copy can be kept,
    /// the visitor cancels.
    pub(super) fn forge(&mut self) {
        self.answer_all();
        let session = &self.session;
        if !session.run.kind.is_own() || !session.run.branches.is_live_now() {
            return;
        }

        // Whatever is stored of the sound bank must outlast the forgery, even if it is not saved now.
        let bank = session.run.entry.created_ms;
        let stored = stored_payments(&self.site.contents());
        let amounts = committed_amounts(session.run.branches.shown()).into_iter();
        let is_sound = session.run.breaches().is_empty();
        let at_risk =
            amounts.map(|amount| (bank, amount)).filter(|payment| stored.contains(payment));
        self.promised.extend(at_risk.filter(|_| is_sound && session.can_save()));

        if self.session.needs_backup() {
            self.session.begin_backup();
            self.answer_all();
            if self.session.take_backup_outcome() != Some(Ok(())) {
                return;
            }
        }
        // From here on, the copy keeps the bank's promises, unless the forgery stays in memory.
        let copy = self.session.backup().filter(|_| self.session.can_save());
        if let Some(copy) = copy.map(|copy| copy.created_ms) {
            // A state that a killed browser has split off has the same time of creation.
            let held = amounts_on_a_majority(&self.session.run.image().unwrap());
            let moved = |&(own, amount): &Payment| {
                (if own == bank && held.contains(&amount) { copy } else { own }, amount)
            };
            self.promised = self.promised.iter().map(moved).collect();
            // The states before it was written do not have the copy.
            self.site.take_snapshots();
        }

        let disks = self.session.run.live_world().disks().servers;
        for (server, disk) in disks {
            let _ = self.session.act(Action::Crash { server });
            for (key, _) in disk.iter().filter(|(_, block)| block.contains("\"amount\":")) {
                let _ = self.session.act(Action::Edit {
                    server,
                    key: key.to_string(),
                    value: Some("forged".to_owned()),
                });
            }
            let _ = self.session.act(Action::Restart { server });
        }
    }

    fn answer_all(&mut self) {
        self.answer();
        while self.request.is_some() {
            self.answer();
        }
    }
}
