//! Holds back a forgery or a lie by hand until the saved bank has a copy in *Your banks*.
//!
//! `window.raftbank.act` and the sandboxes of *Next* do not come this way.

use super::Controller;
use crate::features::sidebar::backup;
use crate::model::command::Command;
use crate::model::layers::Level;
use crate::model::sidebar::Notice;
use crate::model::tamper::TamperCommand;
use raftbank_sim::sim::Action;

/// The state of the commands that Raft does not tolerate.
#[derive(Default)]
pub(super) enum Backup {
    #[default]
    Idle,
    /// These wait for the archive.
    Writing(Vec<Command>),
    /// The archive has refused the copy, and the sidebar asks whether to go on without one.
    Refused { why: String, commands: Vec<Command> },
    /// The visitor has chosen to go on without a copy of this bank.
    Waived,
}

impl Controller {
    /// Returns whether a command has to wait for a copy of the bank, and then keeps it for later.
    pub(super) fn waits_for_backup(&mut self, command: &Command) -> bool {
        // The question's button sends the commands again. Anything else declines.
        if let Backup::Refused { commands, .. } = &self.screen.backup {
            let goes_on = matches!(command, Command::All(chosen) if chosen == commands);
            self.screen.backup = if goes_on { Backup::Waived } else { Backup::Idle };
        }
        if !self.is_untolerated(command) {
            return false;
        }
        self.finish_seek();
        match &mut self.screen.backup {
            Backup::Writing(commands) if commands.contains(command) => {}
            Backup::Writing(commands) => commands.push(command.clone()),
            Backup::Idle if self.session.needs_backup() => {
                self.screen.backup = Backup::Writing(vec![command.clone()]);
                self.session.begin_backup();
            }
            _ => return false,
        }
        true
    }

    /// Executes the commands that have waited, once the archive has answered.
    pub(super) fn follow_backup(&mut self) {
        let Some(outcome) = self.session.take_backup_outcome() else { return };
        let Backup::Writing(commands) = std::mem::take(&mut self.screen.backup) else { return };
        match outcome {
            Ok(()) => commands.into_iter().for_each(|command| drop(self.execute(command))),
            Err(error) => {
                self.close_from(Level::Panel);
                self.screen.backup = Backup::Refused { why: error.to_string(), commands };
                if let Some(question) = self.backup_question() {
                    let reason = question.explanation.unwrap_or_default();
                    self.screen.announcement = format!("{} {reason}", question.headline).into();
                }
            }
        }
    }

    pub(super) fn backup_question(&self) -> Option<Notice> {
        let Backup::Refused { why, commands } = &self.screen.backup else { return None };
        Some(backup::refused(why, Command::All(commands.clone())))
    }

    fn is_untolerated(&self, command: &Command) -> bool {
        match command {
            Command::Tamper(TamperCommand::Write) => {
                self.layers().tampering().is_some_and(|edit| !edit.is_written())
            }
            Command::Act(action) => {
                matches!(*action, Action::Edit { .. } | Action::Lie { trick: Some(_), .. })
                    && self.simulation().world().check(action).is_ok()
            }
            _ => false,
        }
    }
}
