//! The commands of a server's menu. Its entries send ordinary commands.

use raftbank_bank::base::ServerId;

/// A command that opens or closes a server's menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ServerMenuCommand {
    /// Opens the menu, or the inspector if nothing may be done to the server.
    Open(ServerId),
    Close,
}
