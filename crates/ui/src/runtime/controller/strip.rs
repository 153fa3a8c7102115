//! Builds the blockchain strip, the row of block cards under the diagram, and executes its
//! commands.

use super::Controller;
use crate::features::chain_strip::{MemberBlocks, Strip};
use crate::model::selection::Panel;
use crate::model::strip::StripCommand;
use crate::model::tamper::{TamperCommand, Tampering};
use crate::model::workspace::heights::{IndexRange, Position};
use raftbank_bank::base::Index;

impl Controller {
    /// Whether Share's preview or a compared branch needs the strip's room.
    pub(super) fn is_strip_covered(&self) -> bool {
        self.layers().panel() == Some(Panel::Share) || self.branches().compared().is_some()
    }

    /// Whether there is a strip, if the window has room for it. A lesson about logs or about Raft
    /// alone has none, unless the user is tampering with a block.
    pub(super) fn has_strip(&self) -> bool {
        let state = &self.screen.state;
        let is_needless = state.emphasis.is_about_raft || self.is_about_logs();
        !self.is_strip_covered() && (!is_needless || state.layers.tampering().is_some())
    }

    pub(crate) fn strip(&self) -> Option<Strip> {
        let (state, run) = (&self.screen.state, &self.session.run);
        if !self.has_strip() || self.wants_logs() {
            return None;
        }
        // The tour's bank grows from one server to five, but how it does is another lesson.
        let members =
            if self.tour_player().is_some() { MemberBlocks::Brief } else { MemberBlocks::Full };
        let mut strip = Strip::build(&run.branches, state, members)?;
        // The note predicts which branch will win, and a lesson may be asking just that.
        if self.is_asking() {
            strip.fork.iter_mut().for_each(|fork| fork.note.clear());
        }
        // With reduced motion, the nonces that are being tried change only once a second.
        strip.second = (self.platform.clock_ms() / 1000.0) as u64;
        let before = self.screen.drawn.strip.as_deref();
        if let Some(before) = before.filter(|before| before.second == strip.second)
            && self.is_playing()
            && self.platform.prefers_reduced_motion()
        {
            strip.hold_nonces(before);
        }
        Some(strip)
    }

    pub(super) fn strip_command(&mut self, command: StripCommand) {
        let state = &mut self.screen.state;
        match command {
            StripCommand::Resize(width, height) => state.strip.room = (width, height),
            StripCommand::ShowLogs(are_shown) => self.choose_logs(are_shown),
            StripCommand::Show(position) => state.strip.position = position,
            StripCommand::ShowCopy(server) => {
                let Some(edit) = state.layers.tampering() else { return };
                let (world, index) = (self.session.run.branches.shown().world(), edit.height());
                // Before anything is changed, tampering moves to the other copy.
                if edit.edited().is_none() && Tampering::begin(world, server, index).is_some() {
                    let actor = edit.actor;
                    return self.tamper(TamperCommand::Begin(server, index), actor);
                }
                state.strip.other_copy = Some(server).filter(|server| *server != edit.server);
            }
        }
    }

    /// Keeps the cards in place if a tampered block and its successor are both visible. Otherwise
    /// the strip follows the edit.
    pub(super) fn follow_edit_in_strip(&mut self, index: Index) {
        let strip = self.screen.drawn.strip.as_ref();
        let shows_both = |shown: &IndexRange| {
            shown.contains(index.0) && shown.contains(shown.newest.min(index.0 + 1))
        };
        // During tampering every block has a full-size card, so fewer blocks may fit than now.
        let last = strip
            .filter(|strip| shows_both(&strip.indexes))
            .map(|strip| strip.indexes.last.min(index.0 + strip.layout.cards - 1));
        self.screen.state.strip.position = last.map_or(Position::NearSelected, Position::UpTo);
    }

    /// Pages the strip to a block that is about to be selected, unless it is visible.
    pub(super) fn reveal_in_strip(&mut self, index: Index) {
        let drawn = &self.screen.drawn;
        let of_logs = drawn.logs.as_ref().map(|logs| logs.indexes);
        if let Some(indexes) = drawn.strip.as_ref().map(|strip| strip.indexes).or(of_logs) {
            self.screen.state.strip.position = indexes.position_for(index.0);
        }
    }
}
