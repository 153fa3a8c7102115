//! The runs of one tab: which is shown, which is saved, and the transitions between them.
//!
//! A [`Session`] does not depend on a browser. The controller and the driver give it a disk,
//! addresses, commands and the archive's replies, and draw the result.
//!
//! A session shows one [`OpenRun`] at a time. While that is an imported run (a lesson, or a run
//! from a link or a file), the user's own bank is suspended. An imported run lives in memory, so
//! that opening somebody's link never costs the user their bank.
//!
//! The user's own bank is one of a list. It lives in `localStorage`, and the others in the `archive`.
//!
//! # Invariants
//!
//! - Only Delete deletes a bank that somebody has used. Every other command adds a bank or opens
//!   one, through the one path in `switch`.
//! - [`Session::status`] says *Saved* only if a reload opens the branch that is shown.
//! - A run with unsaved moves of the visitor is `kept` when it leaves the screen.
//! - A load or a switch belongs to the view that started it, and is cancelled when that view ends
//!   ([`LoadTicket`]). A slow one therefore never replaces what the user has opened since.
//!
//! `tests::random` checks these under seeded sequences of commands, late replies and refused writes.

mod archive;
mod backup;
mod bank;
mod bank_file;
mod banks;
mod banners;
mod commands;
pub(crate) mod kept;
mod load;
mod names;
mod navigation;
mod rebuild;
mod rescue;
mod run;
mod saver;
pub(crate) mod slots;
mod storage;
mod switch;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(super) mod tests;
mod undo;

pub(crate) use archive::{ArchiveError, Reply, Request};
pub(crate) use bank::OpenError;
pub(crate) use bank_file::FileError;
pub(crate) use banks::Output;
pub(crate) use commands::SessionCommand;
pub(crate) use load::{Load, OpenMode};
pub(crate) use navigation::{LoadTicket, Place, Route};
pub(crate) use rescue::rescue;
pub(crate) use run::{Arrival, OpenRun, Script, ScriptState, Seeking};
pub(crate) use slots::STEP_KEY;
pub(crate) use storage::Storage;
pub(crate) use undo::Undo;

use crate::features::banks::{Entry, NameError, SaveStatus};
use crate::features::lesson::tour;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::features::timeline::Speed;
use crate::model::command::BankId;
use archive::Archive;
use banks::{Job, UnlistedBank};
use kept::KeptRuns;
use navigation::Navigation;
use raftbank_bank::base::Identity;
use raftbank_bank::disk::DiskError;
use raftbank_sim::sim::history::{BranchError, History, MakeLiveError, NAME_MAX, RemoveError};
use raftbank_sim::sim::{RunError, WorldError};
use saver::{Found, Saver};
use std::collections::VecDeque;
use std::rc::Rc;
use switch::{Change, Target};

/// The state of one tab.
pub(crate) struct Session {
    /// The run that is shown.
    pub run: OpenRun,
    /// The last change that can be undone.
    pub undo: Option<Undo>,
    /// The number of such changes so far, which tells one from the next.
    pub undo_number: u64,
    pub kept: KeptRuns,
    /// The user's own bank, while an imported run is shown.
    suspended: Option<Box<OpenRun>>,
    saver: Saver,
    archive: Archive,
    /// The banks in `localStorage` that are not the user's own, and have yet to be archived.
    unlisted_banks: Vec<UnlistedBank>,
    jobs: VecDeque<Job>,
    outputs: Vec<Output>,
    /// The switch that ended last, unless it was cancelled.
    last_switch: Option<(LoadTicket, Result<(), SessionError>)>,
    backup_outcome: Option<Result<(), SessionError>>,
    /// The bank that the storage has refused last, which the user may run in memory.
    refused: Option<Box<OpenRun>>,
    navigation: Navigation,
    environment: Environment,
    has_switched: bool,
}

/// The session's sources of randomness and of the date.
pub(crate) struct Environment {
    pub random: Box<dyn FnMut() -> u64>,
    /// Returns the time in Unix milliseconds.
    pub unix_ms: Box<dyn Fn() -> u64>,
}

/// A tab's access to the browser's storage.
pub(crate) enum Access {
    Write(Storage),
    /// Another tab has the bank, so this one shows a copy.
    Read(Storage),
    /// No access, with the reason to show, if any.
    None(Option<Banner>),
}

/// A reason why the session refused a request.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum SessionError {
    #[error("there is no such bank")]
    UnknownBank,
    #[error("that bank can’t be opened: {0}")]
    Unreadable(#[from] OpenError),
    #[error("the stored copy of that bank is damaged: {0}")]
    Damaged(String),
    #[error("this site’s storage has no room for that bank. Remove other data of this site")]
    NoRoom,
    #[error("this tab saves nothing, so it can’t list, add or change your banks")]
    NoAccess,
    #[error(transparent)]
    Archive(#[from] ArchiveError),
    #[error(transparent)]
    File(#[from] FileError),
    #[error(transparent)]
    Name(#[from] NameError),
    #[error("another bank has that name. Choose a different one")]
    NameTaken,
    #[error("no disk has a sound chain to rebuild the bank from. Start again in Your banks")]
    NoSoundDisk,
    #[error("something else was opened meanwhile")]
    Cancelled,
    #[error(transparent)]
    Settings(#[from] WorldError),
    #[error(transparent)]
    Replay(#[from] RunError),
    #[error(transparent)]
    Remove(#[from] RemoveError),
    #[error(transparent)]
    Storage(#[from] DiskError),
    #[error(transparent)]
    Branch(#[from] BranchError),
    #[error(transparent)]
    MakeLive(#[from] MakeLiveError),
}

impl Session {
    /// Opens the saved bank. If there is none, starts the bank of a first visit.
    pub(crate) fn open(access: Access, mut environment: Environment) -> Self {
        let (saver, found) = Saver::open(access);
        let mut first_bank =
            || OpenRun::new(bank::create_default(Identity((environment.random)())));
        let (run, is_empty, interrupted) = match found {
            Found::Bank(run) => (*run, false, None),
            Found::Nothing(interrupted) => (first_bank(), true, interrupted),
            Found::Unavailable => (first_bank(), false, None),
        };
        let mut session = Self {
            run,
            undo: None,
            undo_number: 0,
            kept: KeptRuns::default(),
            suspended: None,
            saver,
            archive: Archive::default(),
            unlisted_banks: Vec::new(),
            jobs: VecDeque::new(),
            outputs: Vec::new(),
            last_switch: None,
            backup_outcome: None,
            refused: None,
            navigation: Navigation::default(),
            environment,
            has_switched: false,
        };
        // A new bank has no entry yet, and neither has one that an earlier release saved.
        if session.run.entry.id == BankId::default() {
            session.run.entry =
                Entry { is_used: session.run.entry.is_used, ..session.new_entry(None, false) };
        }
        session.update_entry();
        if is_empty {
            // The warning stands unless the first save succeeds.
            session.saver.warn(Banner::NoRoom);
            // If this fails, the status says so.
            let _ = session.save_own();
        }
        session.refresh_listing();
        if let Some(id) = interrupted {
            session.begin_switch(Target::Listed(id), Change::Returned);
        }
        session
    }

    /// Returns whether a reload opens what is shown, or why it does not.
    pub(crate) fn status(&self) -> SaveStatus {
        let viewed = self.run.branches.viewed().id();
        let usual = match &self.run.kind {
            // Nobody expects these to be saved, whatever the state of the storage.
            RunKind::Lesson(_) => return SaveStatus::Lesson,
            RunKind::Compare(_, options) if options.step.is_some() => return SaveStatus::Example,
            RunKind::Imported(_) | RunKind::Compare(..) => SaveStatus::Imported,
            RunKind::Sandbox(_) => SaveStatus::Sandbox,
            RunKind::Own if viewed != self.run.branches.live().id() => SaveStatus::Branch(viewed),
            RunKind::Own => SaveStatus::Saved,
        };
        match self.saver.reason() {
            Some(reason) if self.run.kind.is_own() || !self.can_save() => {
                SaveStatus::Storage(reason.clone())
            }
            None if !self.saver.is_saved() => SaveStatus::Embed,
            _ => usual,
        }
    }

    /// Returns whether the browser saves the live branch of the run that is shown.
    pub(crate) fn saves_live_branch(&self) -> bool {
        self.run.kind.is_own() && self.saver.is_saved()
    }

    /// Returns whether this tab may write to the browser's storage.
    pub(crate) fn can_save(&self) -> bool {
        self.saver.storage().is_some()
    }

    /// Brings the entry of the user's own bank up to date. The driver calls this after each
    /// operation.
    pub(crate) fn update_entry(&mut self) {
        self.own_bank().update_entry();
    }

    /// Returns whether the user's bank is shown although another tab has taken it over.
    pub(crate) fn is_stale(&self) -> bool {
        self.run.kind.is_own() && self.saver.is_superseded()
    }

    /// Returns whether the shown run has been switched since the last call.
    pub(crate) fn take_switch(&mut self) -> bool {
        std::mem::take(&mut self.has_switched)
    }

    /// Sets the speed that the user has chosen, for the shown run and for the user's bank.
    pub(crate) fn choose_speed(&mut self, speed: Speed) {
        self.run.speed = speed;
        self.run.script.has_user_speed = true;
        self.own_bank().speed = speed;
    }

    /// Shows an imported run, and suspends the user's bank.
    pub(crate) fn show_imported(&mut self, history: History, kind: RunKind) {
        let mut run = OpenRun { speed: self.speed_for(&kind), kind, ..OpenRun::new(history) };

        // A lesson that plays one of its own steps again stays the same run. That starts the step
        // afresh, except in the tour, which goes on in the visitor's bank.
        if let (Some(old), Some(new)) = (self.run.kind.lesson(), run.kind.lesson())
            && Rc::ptr_eq(old.prepared(), new.prepared())
        {
            run.id = self.run.id;
            if tour::is_tour(new) && self.run.has_moves() {
                run.moved.insert(run.branches.live().id());
            }
        }
        self.show_import(run);
    }

    /// Returns the speed at which an imported run of this kind begins.
    fn speed_for(&self, kind: &RunKind) -> Speed {
        // A speed that the user chose outside a lesson does not carry over into it.
        let is_chosen_in_lesson =
            self.run.script.has_user_speed && self.run.kind.lesson().is_some();
        match kind {
            RunKind::Lesson(_) if !is_chosen_in_lesson => Speed::Auto,
            _ => self.own_run().speed,
        }
    }

    fn show_import(&mut self, mut run: OpenRun) {
        // Banners about the user's bank stay with it.
        run.sticky_banners.extend(
            self.run.sticky_banners.iter().find(|banner| **banner == Banner::NewVersion).cloned(),
        );
        let name: String = run.kind.name().unwrap_or("This run").chars().take(NAME_MAX).collect();
        // The branch keeps its default name if this one is not allowed.
        let _ = run.branches.rename(run.branches.live().id(), &name);
        let before = self.switch_to(run);
        self.suspended.get_or_insert(before);
    }

    /// Returns from an imported run to the user's bank.
    pub(crate) fn close_imported(&mut self) {
        if let Some(own) = self.suspended.take() {
            let left = self.switch_to(*own);
            self.set_undo(Some(Undo::Left(left)));
        }
    }

    /// Stops saving, because another tab has taken the bank over. Returns false if that was known.
    pub(crate) fn supersede(&mut self) -> bool {
        if self.saver.is_superseded() {
            return false;
        }
        self.stop_saving(Banner::Superseded);
        true
    }

    /// Gives up the storage until the page is loaded again, and pauses the user's own bank.
    pub(super) fn stop_saving(&mut self, reason: Banner) {
        self.saver.stop(reason);
        let own = self.own_bank();
        own.move_to_memory();
        own.playing = false;
    }

    /// Checks whether the saved bank has been deleted. If so, starts to archive it, and returns
    /// true. The driver calls this before each operation.
    pub(crate) fn detect_deletion(&mut self) -> bool {
        let is_deleted = self.saver.detect_deletion();
        if is_deleted {
            self.own_bank().move_to_memory();
            self.start(Job::ArchiveDeleted(None));
        }
        is_deleted
    }

    /// Starts the bank of a first visit.
    fn first_bank(&mut self) -> OpenRun {
        let history = bank::create_default(Identity((self.environment.random)()));
        OpenRun { speed: self.own_run().speed, ..OpenRun::new(history).starting() }
    }

    pub(crate) fn own_run(&self) -> &OpenRun {
        self.suspended.as_deref().unwrap_or(&self.run)
    }

    pub(super) fn own_bank(&mut self) -> &mut OpenRun {
        self.suspended.as_deref_mut().unwrap_or(&mut self.run)
    }

    /// Shows a successor of the current run, with its banners, and returns the old run.
    fn show_successor(&mut self, mut run: OpenRun) -> Box<OpenRun> {
        run.inherit_banners(&self.run);
        self.switch_to(run)
    }

    /// Shows another run, and returns the previous one. Whatever belongs to that one's view ends: its
    /// loads, its refusals and the offer to undo.
    fn switch_to(&mut self, mut run: OpenRun) -> Box<OpenRun> {
        self.begin_load();
        self.undo = None;
        self.refused = None;
        self.has_switched = true;
        if !run.kind.is_own() {
            run.id.get_or_insert_with(|| self.new_run_id());
        }
        let mut before = std::mem::replace(&mut self.run, run);
        // The user's bank stays open below an imported run, so only a change of bank keeps it.
        if !before.kind.is_own() {
            self.keep(&mut before);
        }
        self.run.id.into_iter().for_each(|id| self.kept.delete(id));
        before.seeking = None;
        before.forgery = None;
        before.sticky_banners.retain(|banner| !banner.ends_with_its_view());
        Box::new(before)
    }
}
