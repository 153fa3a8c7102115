//! The journal of `localStorage`, written while the page runs: see [`disk::journal`](crate::disk::journal).
//!
//! Nothing waits for it. What changed gathers for a moment, after the frame that changed it, and goes
//! out as one batch; while that is under way the next one gathers.

use super::fence::is_writer;
use crate::disk::journal::{
    Batch, Gathering, Journal, JournalStatus, Mark, Next, missing, recover,
};
use crate::disk::layout::Key;
use crate::disk::{LocalStorageDisk, Write};
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::platform::browser;
use crate::ui::runtime::session::STEP_KEY;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Date, Promise};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

const GATHER_MS: u32 = 50;

/// How often it is looked whether somebody has deleted everything, in milliseconds.
const GLANCE_MS: u32 = 1000;

/// Where `localStorage` says how far it has come. It is none of the bank's keys.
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
pub enum Event {
    BankDeleted,
    JournalFailed,
}

type Listener = Box<dyn Fn(Event)>;

struct Writer {
    gathering: Gathering,
    /// When the bank's first batch was written, in milliseconds.
    since: f64,
    /// True while a batch gathers or is under way.
    is_busy: bool,
    /// True once there was a bank to write.
    has_bank: bool,
}

/// Opens the journal, and brings `localStorage` to where it is if the browser had not written all of
/// it. Returns what is to be said about that; an error if the bank must stay as it is.
pub async fn open() -> Result<Option<Banner>, Banner> {
    let Some(opened) = STORE.with(|store| store.as_ref().map(Store::open)) else { return Ok(None) };
    let (newest, since, at) = match JsFuture::from(opened).await {
        Ok(head) => {
            let head = Array::from(&head);
            let number = |at| head.get(at).as_f64().unwrap_or_default();
            (number(0) as u64, number(1), number(2))
        }
        Err(_) => {
            give_up();
            return Ok(Some(Banner::NoJournal));
        }
    };
    let mark: Option<Mark> = browser::kept(MARK).and_then(|text| text.parse().ok());
    let journal = Journal { newest, age_ms: at - since };
    let said = match journal.compare(mark, browser::kept_keys(), !is_there()) {
        JournalStatus::Level => None,
        JournalStatus::Behind { batch } => catch_up(batch).await?,
        JournalStatus::Fewer => name_missing().await,
    };
    let since = match is_there() {
        true => since,
        false => Date::now(),
    };
    let newest = mark.map_or(newest, |mark| newest.max(mark.batch));
    let (gathering, has_bank) = (Gathering::after(newest), is_there());
    WRITER.set(Some(Writer { gathering, since, is_busy: false, has_bank }));
    browser::listen_forever("pagehide", write_at_once);
    spawn_local(watch());
    Ok(said)
}

/// Hears from now on if somebody deletes the bank, or if the journal fails.
pub fn listen(listener: impl Fn(Event) + 'static) {
    LISTENER.set(Some(Box::new(listener)));
}

/// Takes note that a key is about to change, which is so long with its value.
pub fn note(key: &str, units: usize) {
    let begins = with(|writer| {
        if writer.gathering.is_empty() {
            set_mark(writer.gathering.newest(), None);
        }
        if key == STEP_KEY {
            // Somebody may have deleted keys unnoticed, so a replacement starts from a full copy.
            writer.gathering.begin_anew();
        }
        writer.gathering.note(key, units);
        !std::mem::replace(&mut writer.is_busy, true)
    });
    if begins == Some(true) {
        spawn_local(write_batches());
    }
}

async fn write_batches() {
    let mut has_failed = false;
    loop {
        TimeoutFuture::new(GATHER_MS).await;
        let Some(written) = write_next() else { return };
        match JsFuture::from(written).await {
            Ok(_) => {
                has_failed = false;
                let rests = with(|writer| {
                    writer.is_busy = !writer.gathering.is_empty();
                    !writer.is_busy
                });
                if rests != Some(false) {
                    return;
                }
            }
            Err(_) if has_failed => return give_up(),
            Err(_) => {
                has_failed = true;
                with(|writer| writer.gathering.begin_anew());
                // The browser may have closed it, to make room.
                if let Some(opened) = STORE.with(|store| store.as_ref().map(Store::open)) {
                    let _ = JsFuture::from(opened).await;
                }
            }
        }
    }
}

/// Begins to write what has gathered, unless somebody has deleted the bank.
fn write_next() -> Option<Promise> {
    if notice_deletion() {
        return None;
    }
    let (Next { number, keys }, since) = with(|writer| {
        writer.has_bank |= is_there();
        (writer.gathering.take(), writer.since)
    })?;
    set_mark(number, Some(browser::kept_keys()));
    let keys = keys.map(|keys| keys.iter().map(|key| JsValue::from_str(key)).collect());
    STORE.with(|store| store.as_ref().map(|store| store.write(number as f64, since, keys)))
}

/// The page goes away: nothing can be waited for any more.
fn write_at_once() {
    let owes = with(|writer| {
        if writer.is_busy {
            // If the batch under way does not arrive, this one makes up for it.
            writer.gathering.begin_anew();
        }
        !writer.gathering.is_empty()
    });
    if owes == Some(true) {
        let _ = write_next();
    } else {
        notice_deletion();
    }
}

/// Looks now and then whether the bank is still there, since nobody tells when it is deleted.
async fn watch() {
    while let Some(is_busy) = with(|writer| writer.is_busy) {
        // A batch that is written looks by itself.
        if !is_busy {
            notice_deletion();
        }
        TimeoutFuture::new(GLANCE_MS).await;
    }
}

/// True if somebody has deleted the bank. Then the journal forgets it too, and the page hears of it.
fn notice_deletion() -> bool {
    let deleted = with(|writer| {
        let is_deleted = writer.has_bank && !is_there();
        if is_deleted {
            set_mark(writer.gathering.newest(), None);
            writer.gathering = Gathering::after(writer.gathering.newest());
            (writer.has_bank, writer.is_busy, writer.since) = (false, false, Date::now());
        }
        is_deleted
    });
    if deleted == Some(true) {
        notify(Event::BankDeleted);
    }
    deleted == Some(true)
}

fn give_up() {
    WRITER.set(None);
    if is_writer() {
        browser::forget(MARK);
        notify(Event::JournalFailed);
    }
}

fn notify(event: Event) {
    LISTENER.with_borrow(|listener| listener.as_ref().map(|listener| listener(event)));
}

/// Puts into `localStorage` what the journal has beyond a batch.
async fn catch_up(after: u64) -> Result<Option<Banner>, Banner> {
    // Whoever opens a blocked storage next tells of that.
    let Ok(mut disk) = LocalStorageDisk::open() else { return Ok(None) };
    let batches = match read(after).await {
        Ok(batches) => batches,
        Err(error) => return Ok(Some(Banner::Older { why: in_words(&error) })),
    };
    if !is_writer() {
        return Ok(None);
    }
    recover(batches, &mut disk)
        .map(|()| None)
        .map_err(|error| Banner::NotRestored { why: error.to_string() })
}

/// Names the keys that somebody removed since the page was closed.
async fn name_missing() -> Option<Banner> {
    let batches = read(0).await.ok()?;
    let keys = missing(batches, &LocalStorageDisk::open().ok()?).ok()?;
    // Of a client's session that is gone the bank tells by itself.
    let keys = keys.iter().filter(|key| !matches!(key.parse(), Ok(Key::Requests(_))));
    let keys: Vec<String> = keys.map(ToString::to_string).collect();
    (!keys.is_empty()).then_some(Banner::Removed { keys })
}

async fn read(after: u64) -> Result<Vec<Batch>, JsValue> {
    let Some(read) = STORE.with(|store| store.as_ref().map(|store| store.read(after as f64)))
    else {
        return Ok(Vec::new());
    };
    let records = JsFuture::from(read).await?;
    Ok(Array::from(&records).iter().map(|record| batch(&Array::from(&record))).collect())
}

/// A batch as `raftbankJournal` keeps it.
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
fn with<T>(what: impl FnOnce(&mut Writer) -> T) -> Option<T> {
    WRITER.with_borrow_mut(|writer| writer.as_mut().filter(|_| is_writer()).map(what))
}

/// Returns whether the storage holds a bank. During a replacement its settings may be in transit.
fn is_there() -> bool {
    browser::kept(&Key::Cluster.to_string()).is_some() || browser::kept(STEP_KEY).is_some()
}

fn set_mark(batch: u64, keys: Option<u32>) {
    browser::keep(MARK, &Mark { batch, keys }.to_string());
}

fn in_words(error: &JsValue) -> String {
    String::from(js_sys::Object::from(error.clone()).to_string())
}
