//! Executes the commands that decide which run is shown and what is stored.

use super::banks::{Job, Output};
use super::switch::{Change, Target};
use super::{Load, LoadTicket, OpenMode, OpenRun, Session, SessionError, Undo, bank, bank_file};
use crate::features::attacks::Sandbox;
use crate::features::compare::CompareOptions;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::command::{BankId, BanksCommand};
use crate::model::standing::running;
use raftbank_bank::base::{Identity, Rules};
use raftbank_bank::disk::{DiskError, MemoryDisk};
use raftbank_sim::sim::history::{BranchError, BranchId};
use raftbank_sim::sim::{Action, Config, Mirror, Run, RunError, World};

/// A request to change which run is shown, or what is stored.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SessionCommand {
    StartAgain { seed: u64 },
    StartWith(Box<Config>),
    StartFirstBank,
    Rules(Rules),
    Undo,
    Adopt,
    Return,
    Save,
    List,
    Banks(BanksCommand),
    View(BranchId),
    MakeLive(BranchId),
    Delete(BranchId),
}

/// The effects of an action that the user must learn about.
#[derive(Debug)]
pub(crate) struct Acted {
    /// The branch that an action in the past has started.
    pub branch: Option<BranchId>,
    /// An error if the storage has refused a new setting, which a reload would then forget.
    pub settings_saved: Result<(), DiskError>,
}

impl Session {
    /// Executes a command, and returns the replay that it has started, if any.
    pub(crate) fn execute(
        &mut self,
        command: &SessionCommand,
    ) -> Result<Option<Load>, SessionError> {
        match command {
            // A bank is never reset in place: a new one follows it.
            SessionCommand::StartAgain { seed } => {
                self.start_bank(self.run.config.clone(), *seed)?
            }
            SessionCommand::StartWith(config) => {
                self.start_bank((**config).clone(), self.run.branches.shown().world().seed())?;
            }
            SessionCommand::StartFirstBank => {
                let run = Box::new(self.first_bank());
                self.begin_switch(Target::Run(run), Change::Started);
            }
            SessionCommand::Rules(rules) => return self.switch_rules(*rules),
            SessionCommand::Undo => self.undo()?,
            SessionCommand::Adopt => self.adopt()?,
            // Taking a new ticket cancels whatever is loading.
            SessionCommand::Return => {
                self.begin_load();
                self.close_imported();
            }
            SessionCommand::Save => self.start(Job::Save),
            SessionCommand::List => self.refresh_listing(),
            SessionCommand::Banks(command) => self.execute_for_banks(command)?,
            SessionCommand::View(id) => self.run.branches.view(*id)?,
            SessionCommand::MakeLive(id) => self.make_live(*id, Change::Kept)?,
            SessionCommand::Delete(id) => {
                let dropped = self.run.branches.remove(*id)?;
                self.set_undo(Some(Undo::Dropped(Box::new(dropped))));
            }
        }
        Ok(None)
    }

    fn execute_for_banks(&mut self, command: &BanksCommand) -> Result<(), SessionError> {
        match command {
            BanksCommand::Open(id) => drop(self.open_bank(id.clone())),
            BanksCommand::Rename(id, name) => self.start(Job::Rename(id.clone(), name.clone())),
            BanksCommand::Download(id) => self.start(Job::Download(id.clone())),
            BanksCommand::Delete(id) => self.start(Job::Delete(id.clone())),
            BanksCommand::Import(text) => {
                let run = bank_file::read(text)?.starting();
                let run = Box::new(OpenRun { speed: self.own_run().speed, ..run });
                self.begin_switch(Target::Run(run), Change::Opened);
            }
            BanksCommand::RunInMemory => self.run_in_memory(),
            BanksCommand::Rebuild => self.rebuild()?,
        }
        Ok(())
    }

    /// Starts to make the run that is shown one of the user's banks, if its kind allows that.
    fn adopt(&mut self) -> Result<(), SessionError> {
        match self.run.kind {
            RunKind::Own | RunKind::Lesson(_) | RunKind::Sandbox(_) => {}
            RunKind::Imported(_) | RunKind::Compare(..) => {
                if !self.can_save() {
                    return Err(SessionError::NoAccess);
                }
                self.begin_switch(Target::Imported, Change::Kept);
            }
        }
        Ok(())
    }

    /// Starts to open a bank of the list. [`Self::outcome`] tells how that ends.
    pub(crate) fn open_bank(&mut self, id: BankId) -> LoadTicket {
        self.begin_switch(Target::Listed(id), Change::Opened)
    }

    /// Applies the user's action at the moment that is shown.
    pub(crate) fn act(&mut self, action: Action) -> Result<Acted, BranchError> {
        let changes_settings = matches!(action, Action::Load { .. } | Action::Chaos { .. });
        // Undo of a repair returns to the moment before it.
        let unrepaired = action.repaired().map(|_| Box::new(self.run.branches.shown().clone()));
        let is_saved = self.saves_live_branch() && self.run.branches.is_live_now();
        let run = &mut self.run;
        let branch = run.branches.act(action, &mut run.mirror)?;
        if !is_saved {
            run.moved.insert(run.branches.viewed().id());
        }

        // The first action makes the bank worth keeping. If the storage has no room for the entry,
        // the servers will report that.
        if run.branches.is_live_now() && !std::mem::replace(&mut run.entry.is_used, true) {
            let _ = run.write_entry();
        }
        // The load and the random faults are stored with the settings, so that they outlast a
        // reload.
        let settings_saved = if changes_settings {
            bank::write_records(&mut run.mirror.storage().clone(), run.live_world())
        } else {
            Ok(())
        };
        if let Some(before) = unrepaired {
            self.set_undo(Some(Undo::Repaired(self.run.branches.viewed().id(), before)));
        }
        Ok(Acted { branch, settings_saved })
    }

    /// Cancels whatever is loading, and starts to replay a run.
    pub(crate) fn load(&mut self, run: Run, mode: OpenMode) -> Result<Load, RunError> {
        Load::new(run, mode, self.begin_load())
    }

    /// Shows a run whose replay has finished, unless its load was cancelled. If the run is to become
    /// a bank, returns the ticket for [`Self::outcome`].
    pub(crate) fn show_loaded(&mut self, load: Load) -> Result<Option<LoadTicket>, SessionError> {
        if !self.is_wanted(load.ticket) {
            return Err(SessionError::Cancelled);
        }
        let mode = load.mode;
        let speed = match mode {
            OpenMode::Import(_) => self.own_run().speed,
            _ => self.run.speed,
        };
        let mut run = load.into_run(speed).ok_or(SessionError::Cancelled)?;
        Ok(match mode {
            OpenMode::Import(_) => {
                self.show_import(run);
                None
            }
            OpenMode::Successor => self.continue_with(run, Change::Loaded),
            OpenMode::WithOtherRules => {
                run.playing = self.run.playing || !run.script.steps.is_empty();
                self.continue_with(run, Change::Replayed)
            }
        })
    }

    /// Starts a bank that follows the run that is shown.
    pub(crate) fn start_bank(&mut self, config: Config, seed: u64) -> Result<(), SessionError> {
        let identity = Identity((self.environment.random)());
        let run = OpenRun::new(bank::create(config, seed, identity)?).starting();
        self.continue_with(OpenRun { speed: self.run.speed, ..run }, Change::Started);
        Ok(())
    }

    /// Lets a run follow the one that is shown. After the user's own bank, it becomes a new bank, and
    /// the ticket of that switch is returned. After an imported run, it counts as imported too.
    fn continue_with(&mut self, mut run: OpenRun, change: Change) -> Option<LoadTicket> {
        // The caption, the warning and the cover were about the old run. A new bank does not go
        // by its name either.
        let name = self.run.kind.name();
        run.kind = match &self.run.kind {
            RunKind::Own => return Some(self.begin_switch(Target::Run(Box::new(run)), change)),
            RunKind::Imported(_) | RunKind::Lesson(_) if change == Change::Started => {
                RunKind::imported(Origin::Memory, None)
            }
            RunKind::Imported(old) => RunKind::imported(old.origin, name),
            RunKind::Lesson(_) => RunKind::imported(Origin::Lesson, name),
            RunKind::Compare(old, options) => RunKind::Compare(
                ImportedRun::new(old.origin, name),
                CompareOptions::new(options.settings, None),
            ),
            RunKind::Sandbox(old) => {
                let count =
                    |run: &OpenRun| run.live_world().actions().len() + run.script.steps.len();
                let is_repeated = change == Change::Replayed && count(&run) == count(&self.run);
                let sandbox = if is_repeated { *old } else { Sandbox::WITHOUT_ATTACK };
                run.attacks = self.run.attacks.for_successor(sandbox, run.live_world());
                RunKind::Sandbox(sandbox)
            }
        };
        if change == Change::Replayed && self.run.has_moves() {
            run.moved.insert(run.branches.live().id());
        }
        let replaced = self.show_successor(run);
        self.set_undo(Some(Undo::Replaced(replaced)));
        None
    }

    /// Starts to replay the run that is shown under other rules, unless they would stop a server.
    fn switch_rules(&mut self, rules: Rules) -> Result<Option<Load>, SessionError> {
        let run = self.run.branches.viewed().history().tip().to_run();
        let config = Config { rules, ..run.config.clone() };
        // A run that began with a reload starts from disks that were written under the old rules.
        let started = |config: &Config| {
            let world = World::new(config.clone(), run.seed, run.disks.clone())?;
            Ok::<_, SessionError>(running(&world).count())
        };
        if !run.disks.is_empty() && started(&config)? < started(&run.config)? {
            self.begin_load();
            self.run.sticky_banners.retain(|banner| !matches!(banner, Banner::RulesRefused(_)));
            self.run.sticky_banners.push(Banner::RulesRefused(Box::new(config)));
            self.outputs.push(Output::Refused);
            return Ok(None);
        }
        let ticket = self.begin_load();
        Ok(Some(Load::with_rules(self.run.branches.viewed().history().tip(), rules, ticket)?))
    }

    /// Shows a branch alone, and makes it the live one. A branch of the user's own bank becomes a
    /// bank of its own.
    pub(super) fn make_live(&mut self, id: BranchId, change: Change) -> Result<(), SessionError> {
        let branches = &mut self.run.branches;
        branches.compare(None)?;
        if branches.viewed().id() != id {
            branches.view(id)?;
        }
        let before = branches.live().id();
        if before == id {
            return Ok(());
        }
        if self.run.kind.is_own() {
            self.begin_switch(Target::Branch(id), change);
            return Ok(());
        }
        branches.make_live(id, &mut Mirror::new(MemoryDisk::new()))?;
        self.run.move_to_memory();
        self.set_undo((change == Change::Kept).then_some(Undo::MadeLive(before)));
        Ok(())
    }
}
