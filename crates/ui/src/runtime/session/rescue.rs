//! Archives the journal's copy of a bank that `localStorage` has lost.
//!
//! Every page of an origin can clear `localStorage`. The journal in IndexedDB still holds the bank
//! then, but only until the next bank is saved. So the driver calls [`rescue`] before the session
//! opens, and lets nothing write to the journal unless that has succeeded.
//!
//! A rescue changes only the archive, and a repeated one finds its own result there. The page may
//! therefore end at any moment.
//!
//! A bank's `Entry` has a `version`, which counts how often it was archived. A bank is *used* once
//! somebody has acted in it.

use super::archive::{Archive, ArchiveError, Reply, Request, Stop, id_of};
use super::bank::{self, ENTRY_KEY};
use super::slots::{self, Slot};
use super::{SessionError, names};
use crate::features::banks::Entry;
use crate::legacy::replacement;
use crate::model::command::BankId;
use raftbank_bank::disk::journal::{Batch, recover};
use raftbank_bank::disk::layout::{Key, ServerKey};
use raftbank_bank::disk::{Disk, DiskError, Image, MemoryDisk};

/// A bank in the journal.
struct JournalCopy {
    entry: Entry,
    /// The bank's keys, without its entry.
    image: Image,
    /// Whether `localStorage` holds a state of this bank that lacks some of these blocks.
    differs_from_open: bool,
}

/// Makes sure that the archive has every used bank that `journal` holds and `storage` lacks. `ask`
/// carries out the requests. Returns the name of the listed bank, if the user should be told of it.
pub(crate) async fn rescue(
    journal: Vec<Batch>,
    storage: &dyn Disk,
    now_ms: u64,
    ask: impl AsyncFn(Request) -> Result<Reply, ArchiveError>,
) -> Result<Option<String>, SessionError> {
    let mut archive = Archive::default();
    let mut reported = None;
    for copy in lost_banks(journal, storage)? {
        // Like a job of the session, this runs again from its start after each reply.
        let id = loop {
            match archive_copy(&mut archive, &copy, now_ms) {
                Ok(id) => break id,
                Err(Stop::Failed(error)) => return Err(error),
                Err(Stop::Waiting) => {
                    let request = archive.outbox.take().expect("a waiting job has left a request");
                    archive.receive(ask(request).await);
                }
            }
        };

        // A bank that was listed already is news only to a user who is about to see a new one.
        let is_news = archive.has_stored(&id, &copy.image) || !slots::has_bank(storage, Slot::OPEN);
        if is_news && reported.is_none() {
            reported = archive.get(&id).map(|entry| entry.name.clone());
        }
        archive.end_job();
    }
    Ok(reported)
}

/// Lists the used banks of the journal that are not open in `storage`.
fn lost_banks(journal: Vec<Batch>, storage: &dyn Disk) -> Result<Vec<JournalCopy>, DiskError> {
    // The journal of release 0.3.0 can hold several banks, even in the middle of a replacement.
    let mut disk = MemoryDisk::new();
    recover(journal, &mut disk)?;
    replacement::finish_replacement(&mut disk)?;

    let has_open = slots::has_bank(storage, Slot::OPEN);
    let open = slots::read(storage, Slot::OPEN)?;
    let open_id = bank::stored_entry(&open).map(|entry| entry.id);

    let mut lost = Vec::new();
    for (slot, name) in [(Slot::OPEN, "Recovered bank")].into_iter().chain(replacement::LEFT_BANKS)
    {
        if !slots::has_bank(&disk, slot) {
            continue;
        }
        let (entry, image) = describe(slots::read(&disk, slot)?, name);

        // A visit without a journal leaves an earlier state of the open bank in it. If that bank has
        // no entry, only its blocks can tell.
        let has_open_id = has_open && open_id.as_ref() == Some(&entry.id);
        let may_be_open = has_open_id || (has_open && open_id.is_none());
        let is_open = may_be_open && includes(&open, &image);
        if entry.is_used && !is_open {
            lost.push(JournalCopy { entry, image, differs_from_open: has_open_id });
        }
    }
    Ok(lost)
}

/// Separates a bank's entry from its other keys. A bank without an entry gets a new one with this
/// name. So does a bank that cannot be read, so that it cannot replace a readable state in the
/// archive.
fn describe(mut image: Image, name: &str) -> (Entry, Image) {
    let stored = bank::stored_entry(&image).filter(|entry| entry.id != BankId::default());
    image.remove(ENTRY_KEY);
    let entry = match stored {
        Some(entry) if bank::open(image.clone(), None).is_ok() => entry,
        _ => Entry { id: id_of(&image), name: name.to_owned(), ..bank::describe(image.clone()) },
    };
    (entry, image)
}

/// Archives a copy, unless the archive has all of it. Returns the id of the bank that has it.
fn archive_copy(archive: &mut Archive, copy: &JournalCopy, now_ms: u64) -> Result<BankId, Stop> {
    let JournalCopy { entry, image, differs_from_open } = copy;
    archive.list()?;

    // A higher version was archived after the journal's last batch, so it usually continues the copy.
    let has_newer = archive.get(&entry.id).is_some_and(|newer| newer.version > entry.version);
    if has_newer && archive_includes(archive, &entry.id, image)? {
        return Ok(entry.id.clone());
    }

    // If another state of the bank has gone its own way, both are kept.
    let is_separate = has_newer || *differs_from_open;
    let id = if is_separate { id_of(image) } else { entry.id.clone() };
    if is_separate && archive.get(&id).is_some() {
        return Ok(id);
    }

    let others = archive.entries.iter().filter(|other| other.id != id);
    let taken: Vec<&str> = others.map(|other| other.name.as_str()).collect();
    let name = if is_separate {
        names::of_copy(&entry.name, &taken)
    } else {
        names::free(&entry.name, &taken)
    };

    // The higher version keeps an older state, which a killed browser may bring back, from replacing
    // this one.
    let version = entry.version.saturating_add(1);
    let archived = Entry { id, name, version, used_ms: now_ms, ..entry.clone() };
    archive.put(&archived, Some(image))?;
    Ok(archived.id)
}

/// Returns whether an archived bank has all blocks of `image`. A damaged one has none.
fn archive_includes(archive: &mut Archive, id: &BankId, image: &Image) -> Result<bool, Stop> {
    match archive.read(id) {
        Ok(archived) => Ok(includes(&archived, image)),
        Err(Stop::Failed(SessionError::Damaged(_) | SessionError::UnknownBank)) => Ok(false),
        Err(stop) => Err(stop),
    }
}

/// Returns whether `later` has every block and snapshot of `earlier`. A later state that has compacted
/// its log fails this test, which costs a second entry and loses nothing.
fn includes(later: &Image, earlier: &Image) -> bool {
    let is_of_the_chain = |key: &str| {
        matches!(key.parse::<Key>(), Ok(Key::Server(_, ServerKey::Block(_) | ServerKey::Snapshot)))
    };
    earlier.iter().all(|(key, value)| !is_of_the_chain(key) || later.get(&**key) == Some(value))
}
