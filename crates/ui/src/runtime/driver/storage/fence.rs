//! A fencing token, which ensures that only one tab writes to the storage. Two writers would
//! destroy each other's data.
//!
//! The browser's lock (`claim`) is not enough: plain HTTP has none, and WebKit takes it away from a
//! page in the back/forward cache. So the writer puts a random token into `localStorage`, and
//! checks it before every write to the bank or to its journal. A tab that finds another token never
//! writes again.
//!
//! Tabs in different processes see each other's writes late, though in order. So a new writer reads
//! nothing until the previous one has confirmed that it stopped, which a page does when it notices
//! the new token or is left.
//!
//! # Caveats
//!
//! - A crashed or frozen tab confirms nothing, so the wait ends after [`HANDOVER_TIMEOUT_MS`]. A
//!   tab that hangs for longer than that in the middle of a frame may finish that frame's writes.
//! - Releases before 0.2.0 do not check the token.

use crate::platform::browser;
use gloo_timers::future::TimeoutFuture;
use std::cell::Cell;

/// The token of the writer.
const WRITER: &str = "raftbank-writer";

/// The token of the writer that stopped last.
const STOPPED: &str = "raftbank-writer-stopped";

const HANDOVER_TIMEOUT_MS: f64 = 1500.0;

/// Without a lock, two tabs may start at once. This is how long they get to see each other's token.
const PROPAGATION_MS: u32 = 150;

const POLL_INTERVAL_MS: u32 = 20;

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    /// This tab has never been the writer.
    Reader,
    Writer(u64),
    Superseded,
}

thread_local! {
    static STATE: Cell<State> = const { Cell::new(State::Reader) };
}

/// Makes this tab the writer, and waits until the previous one has stopped.
pub(crate) async fn acquire() {
    let previous = browser::storage_get(WRITER);
    let token = browser::random();
    browser::storage_set(WRITER, &to_text(token));
    STATE.set(State::Writer(token));

    // A page that is left confirms that it has stopped, and takes that back if it is shown again.
    browser::listen_forever("pagehide", move || {
        if is_writer() {
            browser::storage_set(STOPPED, &to_text(token));
        }
    });
    browser::listen_forever("pageshow", move || {
        if is_writer() && browser::storage_get(STOPPED) == Some(to_text(token)) {
            // The token 0 stands for no writer.
            browser::storage_set(STOPPED, &to_text(0));
        }
    });

    // Wait for the confirmation of the previous writer, if there was one.
    if !browser::navigator_has("locks") {
        TimeoutFuture::new(PROPAGATION_MS).await;
    }
    let deadline = browser::clock_ms() + HANDOVER_TIMEOUT_MS;
    while previous.is_some()
        && browser::storage_get(STOPPED) != previous
        && browser::clock_ms() < deadline
    {
        TimeoutFuture::new(POLL_INTERVAL_MS).await;
    }
    // Write a placeholder, so that this tab's own confirmation fits even if the storage fills up.
    if browser::storage_get(STOPPED).is_none() {
        browser::storage_set(STOPPED, &to_text(0));
    }
}

/// Whether this tab may write now.
pub(crate) fn is_writer() -> bool {
    let State::Writer(token) = STATE.get() else { return false };
    let token = to_text(token);
    match browser::storage_get(WRITER) {
        Some(stored) if stored != token => {
            STATE.set(State::Superseded);
            browser::storage_set(STOPPED, &token);
            return false;
        }
        Some(_) => {}
        // The storage was cleared, or had no room for the token.
        None => browser::storage_set(WRITER, &token),
    }
    true
}

/// Whether another tab has taken the bank over from this one.
pub(crate) fn is_superseded() -> bool {
    !is_writer() && STATE.get() == State::Superseded
}

/// All tokens have one length, so that one can replace another in a full storage.
fn to_text(token: u64) -> String {
    format!("{token:016x}")
}
