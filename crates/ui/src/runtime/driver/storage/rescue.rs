//! Recovers a bank that was cleared from `localStorage`. The journal in IndexedDB still has a copy,
//! which the session's [`rescue`] moves to the archive, the list of banks that are not open. This
//! module runs that in the browser, and keeps the notice about it until the page is drawn.

use crate::features::sidebar::rescue::{listed, postponed};
use crate::model::sidebar::Notice;
use crate::platform::browser;
use crate::runtime::driver::banks::ask_archive;
use crate::runtime::session::{SessionError, rescue};
use raftbank_bank::disk::LocalStorageDisk;
use raftbank_bank::disk::journal::Batch;
use std::cell::RefCell;

thread_local! {
    static NOTICE: RefCell<Option<Notice>> = const { RefCell::new(None) };
}

/// A reason why the journal's copy has to wait for the next visit.
#[derive(Debug, thiserror::Error)]
pub(crate) enum RescueError {
    /// With the browser's own message.
    #[error("the journal, which holds the copy, can’t be read ({0})")]
    Unreadable(String),
    #[error("something cleared this site’s localStorage while the page was opening")]
    ClearedMeanwhile,
    #[error(transparent)]
    NotArchived(#[from] SessionError),
}

/// Archives the banks that the journal holds and `localStorage` lacks.
pub(crate) async fn archive_lost_banks(journal: Vec<Batch>) -> Result<(), RescueError> {
    // With a blocked storage nothing is saved, so nothing replaces the journal either.
    let Ok(storage) = LocalStorageDisk::open() else { return Ok(()) };
    let name = rescue(journal, &storage, browser::unix_ms(), ask_archive).await?;
    NOTICE.set(name.as_deref().map(listed));
    Ok(())
}

pub(crate) fn report_failure(error: &RescueError) {
    NOTICE.set(Some(postponed(&error.to_string())));
}

/// Takes the notice about a rescue, if there was one.
pub(crate) fn take_rescue_notice() -> Option<Notice> {
    NOTICE.take()
}
