//! Says what each command closes or uncovers before it is executed, so that its result can be seen.
//!
//! [`Room::for_command`] lists every command and has no default, so a new one does not compile until
//! that is decided for it.

use super::Controller;
use crate::features::sidebar::rescue;
use crate::model::command::{Command, CompareCommand};
use crate::model::selection::Panel;
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use crate::model::workspace::WorkspaceCommand;
use crate::platform::address::{Display, Tool};

/// What has to give way to a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Room {
    /// The response to the command before, such as an error.
    ends_notice: bool,
    /// The notice about a rescued bank.
    ends_rescue: bool,
    closes_server_menu: bool,
    closes_tool: ClosedTools,
    /// On a phone, an open client card covers the sidebar.
    needs_sheet: bool,
    /// Compare takes the place of the Raft cluster's own views.
    needs_cluster: bool,
    /// A run that is opened gets its own entry in the browser's history.
    opens_run: bool,
}

/// The tools that a command closes, because it concerns the bank behind them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ClosedTools {
    None,
    /// Those that have no link of their own to share.
    WithoutLink,
    /// Those that cannot be presented.
    AllButLab,
    All,
}

impl Room {
    /// The room for a press that concerns the bank, and shows its result where the bank is.
    const BANK: Self = Self {
        ends_notice: true,
        ends_rescue: false,
        closes_server_menu: true,
        closes_tool: ClosedTools::All,
        needs_sheet: false,
        needs_cluster: false,
        opens_run: false,
    };

    const SIDEBAR: Self = Self { needs_sheet: true, ..Self::BANK };
    const CLUSTER: Self = Self { needs_cluster: true, ..Self::BANK };
    const ANYWHERE: Self = Self { closes_tool: ClosedTools::None, ..Self::BANK };

    /// Returns `None` if the command comes from the browser and not from the visitor, so that nothing
    /// gives way. On a phone, showing a notice itself resizes the diagram.
    pub(super) fn for_command(command: &Command) -> Option<Self> {
        use Command::*;
        Some(match command {
            Pane(_)
            | Resized
            | Compare(CompareCommand::Resize(_))
            | Strip(StripCommand::Resize(..))
            | Workspace(WorkspaceCommand::Resize(..))
            | OfferNewVersion
            | Leave => return None,

            // A gesture has taken effect before its command arrives, so any notice is its own.
            Diagram(_) => Self { ends_notice: false, ..Self::BANK },
            // A key may refer to the server whose menu is open.
            Shortcut(..) => Self { closes_server_menu: false, ..Self::BANK },
            Dismiss(position) => Self { ends_rescue: *position == rescue::POSITION, ..Self::BANK },
            OpenLesson(_) | Scenario(_) | Import(_) | OpenKept(_) => {
                Self { opens_run: true, ..Self::BANK }
            }

            Show(None) | Lab(_) | Change(_) | Grade | LogViewer | Race(_) | AddressChanged
            | Print(_) => Self::ANYWHERE,
            Show(Some(Panel::Menu)) => Self { needs_sheet: true, ..Self::ANYWHERE },
            Show(Some(Panel::Share)) => {
                Self { closes_tool: ClosedTools::WithoutLink, ..Self::SIDEBAR }
            }
            // The visitor may rename or delete the rescued bank there.
            Show(Some(Panel::Banks)) => Self { ends_rescue: true, ..Self::SIDEBAR },
            Show(Some(_)) | Select(Some(_)) | Why(Some(_)) | Tamper(TamperCommand::Begin(..)) => {
                Self::SIDEBAR
            }
            ShowWorkspace(true) => Self { needs_sheet: true, ..Self::CLUSTER },
            Workspace(_) | SearchEvents(_) | Search(_) => Self::CLUSTER,
            Display(self::Display::Lecture) => {
                Self { closes_tool: ClosedTools::AllButLab, ..Self::CLUSTER }
            }
            Display(_) => Self { closes_tool: ClosedTools::AllButLab, ..Self::BANK },

            // An action's result depends on the selection, so `press` makes room for that.
            Act(_) | All(_) | Rejoin(_) | NextAttack | PreviousAttack | Tamper(_)
            | ServerMenu(_) | Pay(_) => Self::BANK,
            Play(_) | Step(_) | PlayToNextMark | Travel(_) | Jump(_) | Speed(_) | AutoSpeed(_) => {
                Self::BANK
            }
            Select(None) | Why(None) | ShowWorkspace(false) | Explain(_) | Blocks(_) | Strip(_)
            | DismissAlarm(_) | ShowAlarm | CheckLie(_) | CloseReceipt => Self::BANK,
            Reset { .. }
            | ResetWith(_)
            | Rules(_)
            | Settings(_)
            | Undo
            | PlayLogs(_)
            | CancelLoading
            | Return
            | Adopt
            | DeleteKept(_)
            | StartAnew
            | RetrySaving
            | Banks(_)
            | Reload
            | LoadNewVersion => Self::BANK,
            Learn | Lesson(_) | ShowText | EditLesson | Compare(_) | HandIn(_) | Workbook(_) => {
                Self::BANK
            }
            ChooseFile | Download(_) | EditShare(_) | CopyShared | SendLink | Deliver(_) => {
                Self::BANK
            }
        })
    }
}

impl Controller {
    /// Closes whatever has to give way to a command.
    pub(super) fn make_room(&mut self, room: Room, command: &Command) {
        if room.ends_notice {
            self.screen.notice = None;
            self.homework.is_reminding = false;
        }
        if room.ends_rescue {
            self.screen.narrator.rescue = None;
        }
        if room.opens_run {
            self.session.expect_import();
        }
        let closes = |tool: &Tool| match room.closes_tool {
            ClosedTools::None => false,
            ClosedTools::WithoutLink => !tool.has_link(),
            ClosedTools::AllButLab => !matches!(tool, Tool::Lab(_)),
            ClosedTools::All => true,
        };
        if self.navigation.tool.as_ref().is_some_and(closes) {
            self.show_tool(None);
        }
        if room.closes_server_menu {
            self.close_server_menu_for(command);
        }
        if room.needs_sheet {
            self.uncover_sheet();
        }
        if room.needs_cluster {
            self.end_compare();
        }
    }
}
