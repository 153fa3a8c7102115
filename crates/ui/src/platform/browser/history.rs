//! The page's address and its entries in the browser's history. Every write goes through here.
//!
//! Browsers limit these writes: WebKit refuses more than 100 in 10 seconds, or in 30 in older
//! versions. So a long burst of replacements is slowed down, and only the latest one is kept. A
//! delayed write belongs to one entry, and is made only while that entry is the current one. Until
//! then [`address`] reports it, and the tab's storage holds it, so that neither a reload nor Back
//! and Forward lose it.

use super::{
    clock_ms, dispatch_event, listen_forever, random, tab_storage_get, tab_storage_remove,
    tab_storage_set, window,
};
use gloo_timers::callback::Timeout;
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use wasm_bindgen::JsValue;

/// The number of consecutive writes that are not delayed.
const BURST: f64 = 20.0;

/// The time between further writes. That makes at most 80 in 30 seconds, and leaves room for new
/// entries, which never wait.
const INTERVAL_MS: u32 = 500;

/// The key of the delayed write in the tab's storage.
const STORAGE_KEY: &str = "raftbank-address";

thread_local! {
    static WRITER: RefCell<Writer> = RefCell::new(Writer::start());
}

/// Returns the page's address, with any damage by mail clients to its fragment repaired.
pub(crate) fn address() -> String {
    let delayed =
        WRITER.with_borrow(|writer| writer.current().map(|write| write.to.address.clone()));
    let address = delayed.unwrap_or_else(|| Entry::current().address);
    match address.split_once('#') {
        Some((base, fragment)) => format!("{base}#{}", input::repair_fragment(fragment)),
        None => address,
    }
}

/// Replaces the address of the current entry, without navigating.
pub(crate) fn set_address(address: &str) {
    let to = Entry { id: entry_id(), address: address.to_owned() };
    WRITER.with_borrow_mut(|writer| writer.request(to, false));
}

/// Adds an entry to the history, or replaces the current one, and marks it as visited. The entry of an
/// imported run gets that run's id.
pub(crate) fn visit(address: &str, replaces: bool, run: Option<u64>) {
    let kept_id = if replaces { entry_id() } else { None };
    // An id of 0 would be falsy in JavaScript, like an entry without a state.
    let id = run.or(kept_id).unwrap_or_else(|| u64::from(random() as u32).max(1));
    let to = Entry { id: Some(id), address: address.to_owned() };
    WRITER.with_borrow_mut(|writer| writer.request(to, !replaces));
}

/// Whether the page has shown this history entry before, unlike a link that was just opened.
pub(crate) fn was_visited() -> bool {
    // Earlier releases marked an entry with `true`.
    entry_id().is_some() || state().is_truthy()
}

pub(crate) fn reload() {
    // The scripts that run before the page read the address from the browser.
    WRITER.with_borrow_mut(Writer::flush);
    let _ = window().location().reload();
}

/// Returns the id of the current entry, if it was visited.
pub(crate) fn entry_id() -> Option<u64> {
    let delayed = WRITER.with_borrow(|writer| writer.current().map(|write| write.to.id));
    delayed.unwrap_or_else(|| Entry::current().id)
}

fn state() -> JsValue {
    window().history().and_then(|history| history.state()).unwrap_or(JsValue::NULL)
}

/// Whether this page was opened by a reload.
pub(crate) fn was_reloaded() -> bool {
    let Some(performance) = window().performance() else { return false };
    let navigation = performance.get_entries_by_type("navigation").get(0);
    js_sys::Reflect::get(&navigation, &"type".into()).is_ok_and(|kind| kind == "reload")
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Entry {
    /// A number in the entry's state, which distinguishes entries with the same address.
    /// Only a visited entry has one.
    id: Option<u64>,
    address: String,
}

impl Entry {
    fn current() -> Self {
        let id = state().as_f64().map(|id| id as u64);
        Self { id, address: window().location().href().unwrap_or_default() }
    }
}

#[derive(Clone, Serialize, Deserialize)]
struct Write {
    /// The entry that was current when the write was requested.
    from: Entry,
    to: Entry,
    adds_entry: bool,
}

impl Write {
    /// Whether the current entry has the address that this write replaces, but no id.
    fn lacks_only_id(&self) -> bool {
        Entry::current() == Entry { id: None, ..self.from.clone() }
    }

    fn send(&self) -> Result<(), JsValue> {
        let history = window().history()?;
        let address = Some(self.to.address.as_str());
        let state = self.to.id.map_or_else(state, |id| JsValue::from_f64(id as f64));
        if self.adds_entry {
            history.push_state_with_url(&state, "", address)
        } else {
            history.replace_state_with_url(&state, "", address)
        }
    }
}

struct Writer {
    /// The latest delayed write. It stays after it is made, because a reload that had begun by then
    /// opens the old address and needs it again.
    delayed: Option<Write>,
    /// The time at which the writes so far would have ended, had each taken [`INTERVAL_MS`].
    busy_until_ms: f64,
    has_timer: bool,
    /// The entry that was current after the last write or traversal.
    seen: Entry,
}

impl Writer {
    /// Resumes the write that was delayed when the page was reloaded.
    fn start() -> Self {
        listen_forever("popstate", || {
            if WRITER.with_borrow_mut(Self::follow_traversal) {
                dispatch_event("hashchange");
            }
        });
        let mut delayed: Option<Write> =
            tab_storage_get(STORAGE_KEY).and_then(|json| serde_json::from_str(&json).ok());
        // If the write was made after the reload had begun, WebKit opens the old address without
        // the entry's state.
        if let Some(write) =
            delayed.as_mut().filter(|write| write.lacks_only_id() && was_reloaded())
        {
            write.from.id = None;
        }
        let mut writer =
            Self { delayed, busy_until_ms: 0.0, has_timer: false, seen: Entry::current() };
        writer.schedule();
        writer
    }

    /// Notes that another entry is current. Returns true if it has the address of the last one, so that
    /// the browser reports no change.
    fn follow_traversal(&mut self) -> bool {
        let left = std::mem::replace(&mut self.seen, Entry::current());
        let is_alike = left.address == self.seen.address && left.id != self.seen.id;
        let is_visited = self.seen.id.is_some();
        if is_alike && !is_visited {
            // Opening the current address again has only emptied the entry's state.
            self.send(Write { from: Entry::current(), to: left, adds_entry: false });
        }
        self.schedule();
        is_alike && is_visited
    }

    /// The delayed write, if it belongs to the current entry.
    fn current(&self) -> Option<&Write> {
        self.delayed.as_ref().filter(|write| write.from == Entry::current())
    }

    fn request(&mut self, to: Entry, adds_entry: bool) {
        if adds_entry {
            // The entry that is left keeps its last address.
            self.flush();
        }
        // A write that replaces a delayed one must still add the entry that the delayed one would
        // have.
        let adds_entry = adds_entry || self.current().is_some_and(|write| write.adds_entry);
        let write = Write { from: Entry::current(), to, adds_entry };
        let is_burst = self.busy_until_ms - clock_ms() >= BURST * f64::from(INTERVAL_MS);
        // An entry without an id could not be recognised later.
        let waits = is_burst && !adds_entry && write.from.id.is_some();
        if self.delayed.as_ref().is_some_and(|earlier| earlier.from.id == write.from.id) {
            self.forget();
        }
        if waits { self.delay(write) } else { self.send(write) }
    }

    /// Sends the delayed write now, if it belongs to the current entry.
    fn flush(&mut self) {
        let Some(write) = self.current().cloned() else { return };
        // A write usually stays stored after it is made (see `delayed`). That is not safe if
        // repeating it would add a second entry, or if its entry has no id to recognise it by.
        if write.adds_entry || write.from.id.is_none() {
            self.forget();
        }
        self.send(write);
    }

    /// Sends a write, or delays it if the browser refuses.
    fn send(&mut self, write: Write) {
        match write.send() {
            Ok(()) => {
                self.seen = Entry::current();
                self.busy_until_ms = self.busy_until_ms.max(clock_ms()) + f64::from(INTERVAL_MS);
            }
            Err(_) => self.delay(write),
        }
    }

    fn delay(&mut self, write: Write) {
        if let Ok(json) = serde_json::to_string(&write) {
            tab_storage_set(STORAGE_KEY, &json);
        }
        self.delayed = Some(write);
        self.schedule();
    }

    fn forget(&mut self) {
        tab_storage_remove(STORAGE_KEY);
        self.delayed = None;
    }

    /// Starts the timer for a delayed write of the current entry.
    fn schedule(&mut self) {
        if self.current().is_none() {
            // The delayed write belongs to another entry, and two kinds must not wait for it. One
            // that adds an entry would discard the forward history when the user comes back. One
            // that `lacks_only_id` could be applied, after a reload, to a new link to the same
            // address.
            if self.delayed.as_ref().is_some_and(|write| write.adds_entry || write.lacks_only_id())
            {
                self.forget();
            }
        } else if !std::mem::replace(&mut self.has_timer, true) {
            let flush = |writer: &mut Self| {
                writer.has_timer = false;
                writer.flush();
            };
            Timeout::new(INTERVAL_MS, move || WRITER.with_borrow_mut(flush)).forget();
        }
    }
}
