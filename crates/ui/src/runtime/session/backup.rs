//! Keeps a copy of the user's own bank before a fault that Raft does not tolerate.
//!
//! The copy is an ordinary bank in the archive. The open bank goes on under its own name, with its
//! timeline and its attacks.

use super::archive::Stop;
use super::banks::Job;
use super::{Session, SessionError, names};
use crate::features::banks::Entry;
use crate::model::command::BankId;
use raftbank_bank::disk::Image;

/// The endings of a copy's name.
const BEFORE: &str = " (before tampering)";
const TAMPERED: &str = " (already tampered with)";

impl Session {
    /// Returns the newest copy of the shown bank.
    pub(crate) fn backup(&self) -> Option<&Entry> {
        let is_of_shown = |entry: &&Entry| {
            self.run.kind.is_own() && entry.copy_of.as_ref() == Some(&self.run.entry.id)
        };
        self.archive.entries.iter().filter(is_of_shown).max_by_key(|entry| entry.created_ms)
    }

    /// Whether a fault at the moment that is shown could destroy something that no copy has.
    ///
    /// It does not matter whether the bank is saved at present. After `localStorage` was cleared or
    /// full, saving it again would overwrite the sound state in the journal and in the archive.
    pub(crate) fn needs_backup(&self) -> bool {
        let own = &self.run.entry;
        // A killed browser can go back to before the copy, and then make other payments. A bank that
        // was tampered with may show any balances.
        let is_outdated = |copy: &Entry| {
            copy.payments.count < own.payments.count
                || (copy.balances != own.balances && self.run.breaches().is_empty())
        };
        self.run.kind.is_own()
            && self.can_save()
            && self.run.branches.is_live_now()
            && self.backup().is_none_or(is_outdated)
    }

    /// Starts to archive a copy. [`Self::take_backup_outcome`] tells how that ends.
    pub(crate) fn begin_backup(&mut self) {
        self.update_entry();
        let now_ms = (self.environment.unix_ms)();
        let own = &self.run.entry;
        let is_untouched = self.run.breaches().is_empty();
        let suffix = if is_untouched { BEFORE } else { TAMPERED };
        // The copy of a copy says only what holds for itself.
        let stem = own.name.trim_end_matches(BEFORE).trim_end_matches(TAMPERED);
        let entry = Entry {
            id: BankId::from_number((self.environment.random)()),
            name: names::with_suffix(stem, suffix),
            version: 1,
            is_used: true,
            created_ms: now_ms,
            used_ms: now_ms,
            copy_of: Some(own.id.clone()),
            ..own.clone()
        };
        self.backup_outcome = None;
        match self.run.image() {
            Ok(image) => self.start(Job::Backup(entry, image)),
            Err(error) => self.backup_outcome = Some(Err(error.into())),
        }
    }

    pub(crate) fn take_backup_outcome(&mut self) -> Option<Result<(), SessionError>> {
        self.backup_outcome.take()
    }

    pub(super) fn archive_backup(&mut self, entry: &Entry, image: &Image) -> Result<(), Stop> {
        self.archive.list()?;
        let name = names::free(&entry.name, &self.taken_names(&entry.id, true));
        self.archive.put(&Entry { name, ..entry.clone() }, Some(image))
    }
}
