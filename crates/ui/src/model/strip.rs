//! The state of the strip under the diagram, and the commands that change it. It shows
//! [the blockchain](crate::features::chain_strip) or [the logs](crate::features::logs).

use super::workspace::heights::Position;
use raftbank_bank::base::ServerId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct StripState {
    /// The width and height that the strip shares with the diagram, in CSS pixels.
    pub(crate) room: (u32, u32),
    pub(crate) position: Position,
    /// While tampering: the server whose copy is shown, if not the tampered one.
    pub(crate) other_copy: Option<ServerId>,
}

impl Default for StripState {
    /// The room in a window of 1440 by 900 pixels, used until the real one is measured.
    fn default() -> Self {
        Self { room: (1072, 764), position: Position::default(), other_copy: None }
    }
}

impl StripState {
    /// Returns the state with only its size kept. The strip then shows the bank's chain instead of
    /// one server's copy, at the selected block or else the newest.
    pub(crate) fn rewound(self) -> Self {
        Self { room: self.room, ..Self::default() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StripCommand {
    /// Reports the width and height that the strip shares with the diagram.
    Resize(u32, u32),
    /// Switches to the logs, or back to the blockchain or the diagram.
    ShowLogs(bool),
    /// Pages to older or newer blocks.
    Show(Position),
    /// Shows a server's copy of the chain, while tampering.
    ShowCopy(ServerId),
}
