//! Copies the bank's `localStorage` writes to a journal in IndexedDB, which survives a browser
//! crash: see [`disk::journal`](raftbank_bank::disk::journal).
//!
//! Browsers write `localStorage` to disk late, whereas the journal is flushed. A counter in
//! `localStorage`, the *mark*, tells the next visit whether `localStorage` is behind the journal or
//! was edited.
//!
//! The keys that a browser task changes are written as one batch when it ends. Only one batch is in
//! flight at a time, and later changes collect in the next. [`durability`] says whether all of them
//! are flushed, which the picture waits for (`driver::gate`).
//!
//! If the bank vanishes from `localStorage`, the journal may hold its only copy. It is then left as it
//! is until the session saves a bank, or until the next visit has archived the copy (`rescue`).

use super::fence::is_writer;
use super::rescue::{self, RescueError};
use crate::features::banks::Durability;
use crate::features::sidebar::banner::Banner;
use crate::platform::browser;
use crate::runtime::session::STEP_KEY;
use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Date, Promise};
use raftbank_bank::disk::journal::{
    Batch, BatchBuilder, Journal, JournalStatus, Mark, Next, missing, recover,
};
use raftbank_bank::disk::layout::Key;
use raftbank_bank::disk::{DiskError, LocalStorageDisk, Write};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// The longest that the picture waits for one batch.
const STALL_MS: u32 = 1000;

/// The interval between checks for a deleted bank.
const POLL_INTERVAL_MS: u32 = 1000;

/// The `localStorage` key that records its position in the journal. It is outside the bank's
/// prefix.
const MARK: &str = "raftbank-journal";

#[wasm_bindgen]
extern "C" {
    /// `raftbankJournal` in `www/js/journal.js`.
    type Store;

    #[wasm_bindgen(thread_local_v2, js_name = raftbankJournal)]
    static STORE: Option<Store>;

    #[wasm_bindgen(method)]
    fn open(this: &Store) -> Promise;
    #[wasm_bindgen(method)]
    fn read(this: &Store, after: f64) -> Promise;
    #[wasm_bindgen(method)]
    fn write(this: &Store, number: f64, since: f64, keys: Option<Array>) -> Promise;
}

thread_local! {
    static WRITER: RefCell<Option<Writer>> = const { RefCell::new(None) };
    static LISTENER: RefCell<Option<Listener>> = const { RefCell::new(None) };
}

/// A change that the journal notices while the page runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Event {
    /// The [`durability`] may have changed, or the bank has been deleted.
    Changed,
    JournalFailed,
}

type Listener = Box<dyn Fn(Event)>;

struct Writer {
    gathering: BatchBuilder,
    /// The time of the bank's first batch, in Unix milliseconds.
    since: f64,
    /// Whether a batch is being collected or written.
    is_busy: bool,
    contents: Contents,
    /// The newest batch that the picture has to wait for.
    awaited: u64,
    /// The newest batch that is flushed. It is 0 if none has been since the journal was opened or had
    /// an error, or since the bank was deleted.
    flushed: u64,
    /// Whether the batch in flight, or else the one before it, has taken longer than [`STALL_MS`].
    is_slow: bool,
}

/// The kind of bank in the journal, which decides whether a batch may replace it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Contents {
    /// No bank, or one that the session has left or deleted. Any batch may replace it.
    Dispensable,
    /// The bank that was in the storage at the last batch.
    StoredBank,
    /// A bank that has vanished from the storage. Only a batch with a bank may replace it.
    DeletedBank,
}

/// Opens the journal. Restores any writes that `localStorage` has lost, or archives the whole bank if
/// that is gone. Returns an optional banner, or an error if the bank must not be changed.
pub(crate) async fn open() -> Result<Option<Banner>, Banner> {
    let Some(opened) = STORE.with(|store| store.as_ref().map(Store::open)) else { return Ok(None) };
    let Ok(head) = JsFuture::from(opened).await else {
        disable();
        return Ok(Some(Banner::NoJournal));
    };
    // The head holds the newest batch's number, and the times of the first and the newest batch.
    let head = Array::from(&head);
    let field = |index| head.get(index).as_f64().unwrap_or_default();
    let newest = field(0) as u64;
    let since = field(1);
    let journal = Journal { newest, age_ms: field(2) - since };

    // A killed browser may have taken the storage back in time.
    let mark: Option<Mark> = browser::storage_get(MARK).and_then(|text| text.parse().ok());
    let banner = match journal.compare(mark, browser::storage_len(), !bank_exists()) {
        JournalStatus::Level => None,
        JournalStatus::Behind { batch } => catch_up(batch).await?,
        JournalStatus::Fewer => report_missing_keys().await,
    };

    // The first batch replaces the journal, so a bank that only the journal has must be archived now.
    // Without a mark, the bank in the storage may be another one than the journal's.
    let has_bank = bank_exists();
    let may_have_only_copy = newest > 0 && (!has_bank || mark.is_none());
    if may_have_only_copy && let Err(error) = archive_copy().await {
        return Ok(Some(postpone_rescue(&error)));
    }

    WRITER.set(Some(Writer {
        gathering: BatchBuilder::after(mark.map_or(newest, |mark| newest.max(mark.batch))),
        since: if has_bank { since } else { Date::now() },
        is_busy: false,
        contents: if has_bank { Contents::StoredBank } else { Contents::Dispensable },
        awaited: 0,
        flushed: 0,
        is_slow: false,
    }));
    browser::listen_forever("pagehide", write_before_unload);
    spawn_local(poll_for_deletion());

    // These banners describe the bank that opens, and do not apply to a new one.
    Ok(if has_bank { banner } else { None })
}

/// Closes the journal if the bank has been deleted since [`open`], and returns the banner for that.
/// The session would otherwise save a new bank over the only copy.
pub(crate) fn close_if_deleted() -> Option<Banner> {
    detect_deletion().then(|| postpone_rescue(&RescueError::ClearedMeanwhile))
}

/// Archives the journal's bank if the storage lacks it. A superseded tab leaves that to its successor.
async fn archive_copy() -> Result<(), RescueError> {
    let batches = read(0).await.map_err(|error| RescueError::Unreadable(error_text(&error)))?;
    if !is_writer() {
        return Ok(());
    }
    rescue::archive_lost_banks(batches).await
}

/// Leaves the journal untouched during this visit, and returns the banner for that. The next visit
/// finds no mark, and so tries again.
fn postpone_rescue(error: &RescueError) -> Banner {
    disable();
    rescue::report_failure(error);
    Banner::NoJournal
}

/// Sets the listener for every [`Event`].
pub(crate) fn listen(listener: impl Fn(Event) + 'static) {
    LISTENER.set(Some(Box::new(listener)));
}

/// Records that keys are about to get these values, or to be removed.
pub(crate) fn note<'a>(changes: impl IntoIterator<Item = (&'a str, Option<&'a str>)>) {
    let starts_batch = with(|writer| {
        if writer.gathering.is_empty() {
            set_mark(writer.gathering.newest(), None);
        }
        for (key, value) in changes {
            // This key is written when the session begins or ends replacing the whole bank.
            if key == STEP_KEY {
                // The user may have deleted keys unnoticed, so a replacement starts from a full copy.
                writer.gathering.begin_anew();
                // The session replaces a stored bank only after archiving it, or to delete it.
                if value.is_some() && has_settings() {
                    writer.contents = Contents::Dispensable;
                }
            }
            writer.gathering.note(key, key.len() + value.map_or(0, str::len));
            // A client's record commits nothing. If the picture waited for it, a script that submits
            // payments faster than the disk flushes would stop the page for good.
            let batch = writer.gathering.newest() + 1;
            if writer.awaited < batch && !matches!(key.parse(), Ok(Key::Requests(_))) {
                writer.awaited = batch;
            }
        }
        !std::mem::replace(&mut writer.is_busy, true)
    });
    if starts_batch == Some(true) {
        spawn_local(write_batches());
    }
}

/// Copies the saved bank that has just been opened. Its last visit may have had no journal, or may
/// have ended before its last batch.
pub(crate) fn copy_opened_bank() {
    // Any change will do, because a visit's first batch is a full copy.
    note([(Key::Cluster.to_string().as_str(), None)]);
}

/// Returns whether the servers' writes so far would survive a browser crash.
pub(crate) fn durability() -> Durability {
    let of_journal = |writer: &mut Writer| {
        if writer.flushed >= writer.awaited {
            Durability::Flushed
        } else if writer.is_slow {
            Durability::Stalled
        } else {
            Durability::Flushing
        }
    };
    with(of_journal).unwrap_or(Durability::NoJournal)
}

/// Returns whether the journal holds a flushed copy of the bank, which [`atomically`] needs.
pub(crate) fn has_copy() -> bool {
    with(|writer| writer.flushed > 0) == Some(true)
}

/// Makes writes to `localStorage` of which a part would not be a valid bank. Meanwhile the mark
/// says that `localStorage` has no batch, so a page that finds it interrupted restores the whole
/// bank from the journal. An error leaves that mark, and closes the journal.
pub(crate) fn atomically(write: impl FnOnce() -> Result<(), DiskError>) -> Result<(), DiskError> {
    let result = with(|writer| {
        set_mark(0, None);
        write().map(|()| set_mark(writer.gathering.newest(), None))
    });
    let closed = || Err(DiskError::Blocked { why: "the journal is closed".to_owned() });
    result.unwrap_or_else(closed).inspect_err(|_| WRITER.set(None))
}

/// Writes batches until none is waiting, and reports each flush and each stall.
async fn write_batches() {
    loop {
        let has_stalled = Rc::new(Cell::new(false));
        let stall_timer = Timeout::new(STALL_MS, {
            let has_stalled = has_stalled.clone();
            move || {
                has_stalled.set(true);
                with(|writer| writer.is_slow = true);
                notify(Event::Changed);
            }
        });
        if flush_batch().await.is_err() && retry_as_copy().await.is_err() {
            return disable();
        }
        drop(stall_timer);

        let is_busy = with(|writer| {
            writer.is_slow = has_stalled.get();
            writer.is_busy = !writer.gathering.is_empty() || writer.flushed < writer.awaited;
            writer.is_busy
        });
        notify(Event::Changed);
        if is_busy != Some(true) {
            return;
        }
    }
}

/// Writes the collected batch, and waits until the browser has flushed it.
async fn flush_batch() -> Result<(), JsValue> {
    let Some((number, flush)) = write_next() else { return Ok(()) };
    JsFuture::from(flush).await?;
    with(|writer| writer.flushed = number);
    Ok(())
}

/// Makes up for a batch that has failed, with a full copy.
async fn retry_as_copy() -> Result<(), JsValue> {
    with(|writer| {
        writer.flushed = 0;
        writer.gathering.begin_anew();
    });
    // The browser may have closed the database to free space.
    if let Some(opened) = STORE.with(|store| store.as_ref().map(Store::open)) {
        JsFuture::from(opened).await?;
    }
    flush_batch().await
}

/// Starts writing the collected batch, unless the bank has been deleted. Returns the batch's number,
/// and the promise of its flush.
fn write_next() -> Option<(u64, Promise)> {
    if detect_deletion() {
        return None;
    }
    let (Next { number, keys }, since) = with(|writer| {
        if bank_exists() {
            writer.contents = Contents::StoredBank;
        }
        (writer.gathering.take(), writer.since)
    })?;
    set_mark(number, Some(browser::storage_len()));
    let keys = keys.map(|keys| keys.iter().map(|key| JsValue::from_str(key)).collect());
    STORE.with(|store| Some((number, store.as_ref()?.write(number as f64, since, keys))))
}

/// Writes the collected batch without waiting for the one in flight, because the page is being left.
fn write_before_unload() {
    if with(|writer| writer.gathering.is_empty()) != Some(false) {
        detect_deletion();
        return;
    }
    // The batch in flight may fail, so this one is a full copy.
    with(|writer| writer.gathering.begin_anew());
    let _ = write_next();
    // Nobody learns whether this one fails, so a page that is shown again continues with another.
    with(|writer| writer.gathering.begin_anew());
}

/// Polls for a deleted bank, because the browser fires no event for that.
async fn poll_for_deletion() {
    while let Some(is_busy) = with(|writer| writer.is_busy) {
        // Writing a batch includes this check.
        if !is_busy {
            detect_deletion();
        }
        TimeoutFuture::new(POLL_INTERVAL_MS).await;
    }
}

/// Returns whether the storage lacks the journal's bank. If so, drops the changes that were collected,
/// and notifies the listener the first time.
fn detect_deletion() -> bool {
    let before_deletion = with(|writer| {
        if writer.contents == Contents::Dispensable || bank_exists() {
            return None;
        }
        // A current mark tells the next visit that this was no crash.
        set_mark(writer.gathering.newest(), None);
        writer.gathering = BatchBuilder::after(writer.gathering.newest());
        writer.since = Date::now();
        writer.awaited = 0;
        writer.flushed = 0;
        Some(std::mem::replace(&mut writer.contents, Contents::DeletedBank))
    })
    .flatten();
    if before_deletion == Some(Contents::StoredBank) {
        notify(Event::Changed);
    }
    before_deletion.is_some()
}

fn disable() {
    WRITER.set(None);
    if is_writer() {
        browser::storage_remove(MARK);
        notify(Event::JournalFailed);
    }
}

fn notify(event: Event) {
    LISTENER.with_borrow(|listener| listener.as_ref().map(|listener| listener(event)));
}

/// Applies the journal's batches after batch number `after` to `localStorage`.
async fn catch_up(after: u64) -> Result<Option<Banner>, Banner> {
    // A blocked storage is reported when the session opens it.
    let Ok(mut disk) = LocalStorageDisk::open() else { return Ok(None) };
    let batches = match read(after).await {
        Ok(batches) => batches,
        Err(error) => return Ok(Some(Banner::Older { why: error_text(&error) })),
    };
    if !is_writer() {
        return Ok(None);
    }
    recover(batches, &mut disk).map_err(|error| Banner::NotRestored { why: error.to_string() })?;
    Ok(None)
}

/// Returns a banner that lists the keys removed since the page was closed, if any.
async fn report_missing_keys() -> Option<Banner> {
    let batches = read(0).await.ok()?;
    let keys = missing(batches, &LocalStorageDisk::open().ok()?).ok()?;
    // The bank itself reports a missing client session.
    let keys = keys.iter().filter(|key| !matches!(key.parse(), Ok(Key::Requests(_))));
    let keys: Vec<String> = keys.map(ToString::to_string).collect();
    (!keys.is_empty()).then_some(Banner::Removed { keys })
}

async fn read(after: u64) -> Result<Vec<Batch>, JsValue> {
    let request = STORE.with(|store| store.as_ref().map(|store| store.read(after as f64)));
    let Some(request) = request else { return Ok(Vec::new()) };
    let records = JsFuture::from(request).await?;
    Ok(Array::from(&records).iter().map(|record| batch(&Array::from(&record))).collect())
}

/// Decodes a `raftbankJournal` record: whether it is a full copy, and then keys and values in turn.
fn batch(record: &Array) -> Batch {
    let pairs = (1..record.length()).step_by(2).filter_map(|at| {
        let key = record.get(at).as_string()?;
        Some(match record.get(at + 1).as_string() {
            Some(value) => Write::put(key, value),
            None => Write::remove(key),
        })
    });
    Batch { whole: record.get(0).is_truthy(), writes: pairs.collect() }
}

/// Every write to the journal and to its mark goes through here, so a superseded tab makes none.
fn with<T>(operation: impl FnOnce(&mut Writer) -> T) -> Option<T> {
    WRITER.with_borrow_mut(|writer| writer.as_mut().filter(|_| is_writer()).map(operation))
}

/// Returns whether the storage holds a bank. During a replacement its settings may be in transit.
fn bank_exists() -> bool {
    has_settings() || browser::storage_get(STEP_KEY).is_some()
}

fn has_settings() -> bool {
    browser::storage_get(&Key::Cluster.to_string()).is_some()
}

/// Records the newest batch that `localStorage` includes. `keys` is its number of keys at that
/// batch, or `None` if it has changed since.
fn set_mark(batch: u64, keys: Option<u32>) {
    browser::storage_set(MARK, &Mark { batch, keys }.to_string());
}

fn error_text(error: &JsValue) -> String {
    String::from(js_sys::Object::from(error.clone()).to_string())
}
