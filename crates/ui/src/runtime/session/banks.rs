//! The list of banks, and the queue of jobs that change it.
//!
//! Jobs run one at a time, in the order of their commands. Most of them wait for the `archive`.

use super::archive::{ArchiveError, Reply, Request, Stop, id_of};
use super::slots::{self, Slot};
use super::switch::Switch;
use super::{LoadTicket, Session, SessionError, bank, bank_file, names};
use crate::features::banks::{Entry, Listing, checked_name};
use crate::features::sidebar::banner::Banner;
use crate::legacy::replacement::LEFT_BANKS;
use crate::model::command::BankId;
use raftbank_bank::disk::Image;
use raftbank_text::sentence;

/// A piece of work on the list of banks. It runs again from its start whenever the archive answers.
pub(super) enum Job {
    /// Reads the list, and archives the banks that release 0.3.0 left in `localStorage`.
    List,
    Switch(Switch),
    /// Archives this copy of the user's own bank.
    Backup(Entry, Image),
    Rename(BankId, String),
    Download(BankId),
    Delete(BankId),
    /// Saves the user's own bank, which lives in memory.
    Save,
    /// Archives the user's own bank, which `localStorage` has lost. It holds the keys to write.
    ArchiveDeleted(Option<Image>),
}

/// A result of the session's work, for the driver.
#[derive(Debug, PartialEq)]
pub(crate) enum Output {
    /// The driver must answer this through [`Session::receive`].
    Request(Request),
    Download {
        name: String,
        text: String,
    },
    /// A job has failed, and has changed nothing.
    Failed(SessionError),
    /// A job has failed, and a banner says why.
    Refused,
}

/// A bank in `localStorage` that is not the user's own: one of release 0.3.0, or one that cannot be
/// read. It is listed like any other until it has been archived.
pub(super) struct UnlistedBank {
    pub slot: Slot,
    pub entry: Entry,
    pub image: Image,
}

impl Session {
    /// Lists the user's banks.
    pub(crate) fn listing(&self) -> Listing {
        let own = &self.own_run().entry;
        let mut entries: Vec<Entry> = self.listed_entries().cloned().collect();
        let newest_first = |entry: &Entry| (u64::MAX - entry.created_ms, entry.id.clone());
        entries.sort_by_key(newest_first);
        let problem = match (self.saver.storage(), &self.archive.problem) {
            (None, _) => Some(SessionError::NoAccess.to_string()),
            (Some(_), problem) => problem.as_ref().map(|problem| {
                format!("{problem}. Until that changes, a bank that you have used can’t be left")
            }),
        };
        Listing {
            entries,
            open: own.id.clone(),
            problem: problem.as_deref().map(sentence),
            is_archive_blocked: matches!(self.archive.problem, Some(ArchiveError::Blocked(_))),
        }
    }

    /// Returns one entry for each bank, wherever it is stored.
    pub(super) fn listed_entries(&self) -> impl Iterator<Item = &Entry> {
        let own = &self.own_run().entry;
        let unlisted_banks = self.unlisted_banks.iter().map(|unlisted| &unlisted.entry);
        let unlisted_banks =
            unlisted_banks.filter(move |unlisted| self.archive.get(&unlisted.id).is_none());
        let others = self.archive.entries.iter().chain(unlisted_banks);
        others.filter(move |entry| entry.id != own.id).chain([own])
    }

    /// Reads the list of banks again.
    pub(crate) fn refresh_listing(&mut self) {
        self.start(Job::List);
    }

    /// Returns whether a job is under way.
    pub(crate) fn is_busy(&self) -> bool {
        !self.jobs.is_empty()
    }

    /// Returns how the change of bank with this ticket has ended, or `None` while it is under way.
    pub(crate) fn outcome(&self, ticket: LoadTicket) -> Option<Result<(), SessionError>> {
        match &self.last_switch {
            Some((ended, result)) if *ended == ticket => Some(result.clone()),
            _ if self.is_wanted(ticket) && self.is_switching() => None,
            _ => Some(Err(SessionError::Cancelled)),
        }
    }

    /// Returns whether a change of bank or a backup is waiting for the archive. Time should stand
    /// still meanwhile, because a bank that changes has to be archived again.
    pub(crate) fn is_switching(&self) -> bool {
        let is_wanted = |job: &Job| match job {
            Job::Switch(switch) => self.is_wanted(switch.ticket),
            Job::Backup(..) => true,
            _ => false,
        };
        self.jobs.iter().any(is_wanted)
    }

    pub(crate) fn take_outputs(&mut self) -> Vec<Output> {
        self.outputs.extend(self.archive.outbox.take().map(Output::Request));
        std::mem::take(&mut self.outputs)
    }

    /// Continues with the answer to an [`Output::Request`].
    pub(crate) fn receive(&mut self, reply: Result<Reply, ArchiveError>) {
        self.archive.receive(reply);
        self.work();
    }

    pub(super) fn start(&mut self, job: Job) {
        self.jobs.push_back(job);
        self.work();
    }

    /// Runs jobs until one has to wait.
    fn work(&mut self) {
        while !self.archive.is_waiting()
            && let Some(mut job) = self.jobs.pop_front()
        {
            self.find_unlisted_banks();
            let result = match self.run_job(&mut job) {
                Ok(()) => Ok(()),
                Err(Stop::Failed(error)) => Err(error),
                Err(Stop::Waiting) => return self.jobs.push_front(job),
            };
            self.archive.end_job();
            self.find_unlisted_banks();
            match (job, result) {
                (Job::Switch(switch), result) => self.end_switch(switch, result),
                (Job::Backup(..), result) => self.backup_outcome = Some(result),
                // Nobody has asked for these two, and the list itself shows the archive's problem.
                (Job::List | Job::ArchiveDeleted(_), _) | (_, Ok(())) => {}
                (_, Err(error)) => self.outputs.push(Output::Failed(error)),
            }
        }
    }

    fn run_job(&mut self, job: &mut Job) -> Result<(), Stop> {
        match job {
            Job::List => self.list(),
            Job::Switch(switch) => self.switch_banks(switch),
            Job::Backup(entry, image) => self.archive_backup(entry, image),
            Job::Rename(id, name) => self.rename(id, name),
            Job::Download(id) => {
                let (entry, image) = self.read_bank(id)?;
                let text = bank_file::write(&entry, &image);
                self.outputs.push(Output::Download { name: bank_file::name(&entry), text });
                Ok(())
            }
            Job::Delete(id) => self.delete(id),
            Job::Save if self.saver.is_saved() => Ok(()),
            Job::Save => {
                self.saver.storage().ok_or(SessionError::NoAccess)?;
                self.archive_unlisted_banks(|slot| slot == Slot::OPEN)?;
                Ok(self.save_own()?)
            }
            Job::ArchiveDeleted(image) => self.archive_deleted(image),
        }
    }

    /// Archives the user's own bank as it is when the archive first answers. Time does not stand still
    /// for this job, so one that followed every change might never end.
    fn archive_deleted(&mut self, first_image: &mut Option<Image>) -> Result<(), Stop> {
        // An earlier job may have saved the bank again, or opened another.
        if self.saver.is_saved() || !self.can_save() {
            return Ok(());
        }
        self.archive.list()?;
        let image = match first_image.take() {
            Some(image) => image,
            None => self.own_run().image()?,
        };
        self.archive_own(first_image.insert(image)).map(drop)
    }

    fn list(&mut self) -> Result<(), Stop> {
        let mut storage = self.saver.storage().ok_or(SessionError::NoAccess)?;
        self.archive.list()?;
        self.separate_from_newer_copy();
        self.settle_own_name();
        // A bank that cannot be read stays where it is, so that the user can mend it.
        let is_of_0_3 = |slot| slot != Slot::OPEN;
        self.archive_unlisted_banks(is_of_0_3)?;
        for unlisted in self.unlisted_banks.iter().filter(|unlisted| is_of_0_3(unlisted.slot)) {
            slots::delete(&mut storage, unlisted.slot)?;
        }
        Ok(())
    }

    /// Archives the unlisted banks in some slots, unless that was done before.
    pub(super) fn archive_unlisted_banks(
        &mut self,
        is_chosen: fn(Slot) -> bool,
    ) -> Result<(), Stop> {
        for unlisted in self.unlisted_banks.iter().filter(|unlisted| is_chosen(unlisted.slot)) {
            self.archive.list()?;
            if self.archive.get(&unlisted.entry.id).is_none() {
                self.archive.put(&unlisted.entry, Some(&unlisted.image))?;
            }
        }
        Ok(())
    }

    /// Updates [`Self::unlisted_banks`] from the storage.
    fn find_unlisted_banks(&mut self) {
        let known = std::mem::take(&mut self.unlisted_banks);
        let Some(storage) = self.saver.storage() else { return };
        for (slot, name) in [(Slot::OPEN, "Unreadable bank")].into_iter().chain(LEFT_BANKS) {
            // While the user's bank is saved, it is what the open slot holds. Otherwise anything there
            // is an unlisted bank.
            let is_candidate = match slot {
                Slot::OPEN => !self.saver.is_saved(),
                _ => slots::has_bank(&storage, slot),
            };
            let image = if is_candidate { slots::read(&storage, slot).ok() } else { None };
            let Some(image) = image.filter(|image| !image.is_empty()) else { continue };
            // Describing a bank starts its servers, so that is done only once.
            let id = id_of(&image);
            let described = match known.iter().find(|unlisted| unlisted.entry.id == id) {
                Some(unlisted) => unlisted.entry.clone(),
                None => bank::describe(image.clone()),
            };
            // The name is chosen each time, because the archive may have answered since.
            let name = names::free(name, &self.taken_names(&id, true));
            self.unlisted_banks.push(UnlistedBank {
                slot,
                entry: Entry { id, name, ..described },
                image,
            });
        }
    }

    /// Returns a bank's entry and keys, wherever they are.
    pub(super) fn read_bank(&mut self, id: &BankId) -> Result<(Entry, Image), Stop> {
        let own = self.own_run();
        if own.entry.id == *id {
            return Ok((own.entry.clone(), own.image()?));
        }
        self.saver.storage().ok_or(SessionError::NoAccess)?;
        let unlisted = self.unlisted_banks.iter().find(|unlisted| unlisted.entry.id == *id);
        match (self.archive.get(id).cloned(), unlisted) {
            (Some(entry), _) => Ok((entry, self.archive.read(id)?)),
            (None, Some(unlisted)) => Ok((unlisted.entry.clone(), unlisted.image.clone())),
            (None, None) => Err(SessionError::UnknownBank.into()),
        }
    }

    fn rename(&mut self, id: &BankId, typed: &str) -> Result<(), Stop> {
        let name = checked_name(typed)?.to_owned();
        if self.taken_names(id, true).contains(&name.as_str()) {
            return Err(SessionError::NameTaken.into());
        }
        let own = self.own_bank();
        if own.entry.id == *id {
            let renamed = Entry { name, is_used: true, ..own.entry.clone() };
            let before = std::mem::replace(&mut own.entry, renamed);
            return Ok(own.write_entry().inspect_err(|_| own.entry = before)?);
        }
        self.saver.storage().ok_or(SessionError::NoAccess)?;
        self.archive.list()?;
        self.archive_unlisted_banks(|_| true)?;
        let entry = self.archive.get(id).ok_or(SessionError::UnknownBank)?;
        self.archive.put(&Entry { name, ..entry.clone() }, None)
    }

    /// Deletes a bank wherever it is: in the archive, among the unlisted banks, or open.
    fn delete(&mut self, id: &BankId) -> Result<(), Stop> {
        let mut storage = self.saver.storage().ok_or(SessionError::NoAccess)?;
        if self.archive.get(id).is_some() {
            self.archive.remove(id)?;
        }
        self.archive.check_writes()?;
        self.forget_undo_to(id);
        if let Some(unlisted) = self.unlisted_banks.iter().find(|unlisted| unlisted.entry.id == *id)
        {
            let slot = unlisted.slot;
            slots::delete(&mut storage, slot)?;
            // That bank was the reason why the user's own one is not saved. If saving fails now,
            // the reason is a lack of room, so that warning is set first. Success clears it.
            if slot == Slot::OPEN {
                self.saver.warn(Banner::NoRoom);
                self.save_own()?;
            }
        }
        if self.own_run().entry.id == *id {
            self.delete_own()?;
        }
        Ok(())
    }

    /// Deletes the user's own bank, and opens that of a first visit.
    fn delete_own(&mut self) -> Result<(), SessionError> {
        let was_saved = self.saver.is_saved();
        if was_saved {
            self.store(&Image::new(), None)?;
        }

        // The journal keeps a bank that `localStorage` has lost until another is saved. It would
        // bring this one back at the next visit.
        let was_lost = self.saver.reason() == Some(&Banner::Emptied)
            && self.unlisted_banks.iter().all(|unlisted| unlisted.slot != Slot::OPEN);
        let saves_next = was_saved || was_lost;
        if saves_next {
            self.saver.warn(Banner::NoRoom);
        }

        let mut run = self.first_bank();
        run.entry = self.new_entry(None, false);
        self.close_imported();
        self.show_successor(run);
        if saves_next {
            // If there is no room, the status says so.
            let _ = self.save_own();
        }
        Ok(())
    }
}
