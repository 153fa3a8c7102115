//! Decides where the logs are drawn: in the strip if the visitor has switched to them, or in the
//! diagram's place in a lesson about logs.

use super::Controller;
use crate::features::chain_strip::layout::{Layout, NARROW};
use crate::features::lesson::step_view::{names_client, names_progress};
use crate::features::logs::{LogRows, Options, Place, Progress};
use crate::features::sidebar::imported_run::Origin;
use crate::model::workspace::heights::BlocksPane;
use crate::platform::address::Display;

/// The width and the height that the main picture needs around its rows, for its margins, its key,
/// the clients and the switch. `logs.css` has them too. A projector has the last two in one line.
const MAIN_FRAME: (u32, u32) = (40, 112);
const NARROW_MAIN_FRAME: (u32, u32) = (20, 84);
const PROJECTED_MAIN_FRAME: (u32, u32) = (48, 60);

/// The height that a phone has for the rows while a question is open. They keep it in the other steps.
const NARROW_MAIN_HEIGHT: u32 = 272;

/// The width of the strip's margins and switch, on a laptop and on a phone.
const STRIP_FRAME: u32 = 124;
const NARROW_STRIP_FRAME: u32 = 24;

/// The height of the logs in a strip that has room for a fork. Any other gives them the least.
const TALL_STRIP: u32 = 164;

impl Controller {
    /// Whether the logs are the main picture, unless the visitor has switched to the diagram.
    pub(super) fn is_about_logs(&self) -> bool {
        let is_wanted = self.session.run.kind.is_from(Origin::Lab)
            || self.lesson().is_some_and(|player| player.is_about_logs());
        is_wanted && !self.is_strip_covered() && self.layers().tampering().is_none()
    }

    pub(super) fn choose_logs(&mut self, are_shown: bool) {
        self.screen.chose_logs.insert(self.name_of_choice().to_owned(), are_shown);
        self.screen.state.strip = self.screen.state.strip.rewound();
    }

    /// Whether the logs are to be shown, in the diagram's place or in the blockchain's.
    pub(super) fn wants_logs(&self) -> bool {
        let chosen = self.screen.chose_logs.get(self.name_of_choice()).copied();
        if self.is_about_logs() {
            chosen.unwrap_or(true)
        } else {
            chosen == Some(true) && !self.screen.state.needs_cards()
        }
    }

    fn name_of_choice(&self) -> &str {
        let kind = &self.session.run.kind;
        let has_own_choice = kind.lesson().is_some() || kind.is_from(Origin::Lab);
        kind.name().filter(|_| has_own_choice).unwrap_or_default()
    }

    pub(crate) fn logs(&self) -> Option<LogRows> {
        if !self.wants_logs() || self.is_diagram_replaced() {
            return None;
        }
        let state = &self.screen.state;
        let (place, size) = if self.is_about_logs() {
            (Place::Main, self.main_size())
        } else {
            (Place::Strip, self.strip_size()?)
        };
        let pane = BlocksPane { position: state.strip.position, size };
        let mut options = Options::of(place, pane, state);
        if let Some(player) = self.lesson() {
            let runs = player.prepared().runs();
            options.reserved_columns = runs.iter().map(|run| run.longest_log.0).max()?;
            options.labels = player.playback().labels.clone();
            options.hides_verdicts = player.is_asking();
        }
        // A step shows no more than it speaks of.
        if let Some(player) = self.followed_lesson() {
            options.progress =
                if names_progress(player) { Progress::Shown } else { Progress::Hidden };
            options.lists_clients &= names_client(player);
        }
        Some(LogRows::of(self.simulation(), &options))
    }

    fn main_size(&self) -> (u32, u32) {
        let (width, height) = self.screen.state.strip.room;
        let (frame, height_max) = match self.screen.display {
            Display::Lecture => (PROJECTED_MAIN_FRAME, height),
            _ if width < NARROW => (NARROW_MAIN_FRAME, NARROW_MAIN_HEIGHT),
            _ => (MAIN_FRAME, height),
        };
        (width.saturating_sub(frame.0), height.saturating_sub(frame.1).min(height_max))
    }

    /// Returns the room of the logs in the strip, if there is a strip.
    fn strip_size(&self) -> Option<(u32, u32)> {
        let (state, servers) = (&self.screen.state, self.simulation().world().nodes().count());
        let layout = Layout::new(state, servers).filter(|_| self.has_strip())?;
        let frame = if layout.is_narrow { NARROW_STRIP_FRAME } else { STRIP_FRAME };
        let height = if layout.has_room_for_fork { TALL_STRIP } else { 0 };
        Some((state.strip.room.0.saturating_sub(frame), height))
    }
}
