//! Carries the session's requests to the archive in IndexedDB, and shows their results.
//!
//! The session does no I/O itself: it leaves a `Request`, and continues when it gets the `Reply`.

use super::{Driver, Runtime};
use crate::features::banks::Listing;
use crate::model::command::BankId;
use crate::model::selection::Panel;
use crate::platform::browser;
use crate::runtime::controller::Controller;
use crate::runtime::session::{ArchiveError, LoadTicket, Output, Reply, Request, SessionError};
use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Array, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// The time for which a change of bank may wait for the archive before the page says so.
const SILENT_WAIT_MS: u32 = 700;

const WAITING: &str = "Waiting for the browser’s storage before the other bank opens…";

/// The interval at which a script's promise looks for the end of the session's work.
const POLL_INTERVAL_MS: u32 = 4;

#[wasm_bindgen]
extern "C" {
    /// `raftbankArchive` in `www/js/banks.js`.
    type Store;

    #[wasm_bindgen(thread_local_v2, js_name = raftbankArchive)]
    static STORE: Option<Store>;

    #[wasm_bindgen(method)]
    fn list(this: &Store) -> Promise;
    #[wasm_bindgen(method)]
    fn read(this: &Store, id: &str) -> Promise;
    #[wasm_bindgen(method)]
    fn put(this: &Store, id: &str, entry: &str, keys: Option<&str>) -> Promise;
    #[wasm_bindgen(method)]
    fn remove(this: &Store, id: &str) -> Promise;
}

impl Runtime {
    /// Reads the list of banks, after any change that is under way. Returns `None` after a panic.
    pub(crate) async fn list_banks(&self) -> Option<Listing> {
        self.with(|driver| driver.controller.session.refresh_listing())?;
        let listing = |controller: &Controller| {
            (!controller.session.is_busy()).then(|| controller.session.listing())
        };
        self.poll(listing).await.ok()
    }

    /// Opens a bank of the list, and resolves when it is shown.
    pub(crate) async fn open_bank(&self, id: BankId) -> Result<(), SessionError> {
        let ticket = self.update(|controller| {
            controller.cancel_loading();
            controller.show_tool(None);
            controller.layers_mut().close_panel_if(|panel| panel == Panel::Learn);
            controller.switch(|session| session.open_bank(id))
        });
        self.end_of_switch(ticket.ok_or(SessionError::Cancelled)?).await
    }

    /// Waits until a change of bank has ended and is drawn, and returns how it ended.
    pub(super) async fn end_of_switch(&self, ticket: LoadTicket) -> Result<(), SessionError> {
        let result = self.poll(|controller| controller.session.outcome(ticket)).await?;
        self.wait_until_drawn().await;
        result
    }

    /// Waits until `outcome` has one. It is an error if the page stops meanwhile.
    pub(super) async fn poll<T>(
        &self,
        outcome: impl Fn(&Controller) -> Option<T>,
    ) -> Result<T, SessionError> {
        loop {
            match self.with(|driver| outcome(&driver.controller)).ok_or(SessionError::Cancelled)? {
                Some(outcome) => return Ok(outcome),
                None => TimeoutFuture::new(POLL_INTERVAL_MS).await,
            }
        }
    }
}

impl Driver {
    /// Does what the session has asked for since the last call.
    pub(super) fn carry_out_outputs(&mut self, runtime: &Runtime) {
        for output in self.controller.session.take_outputs() {
            match output {
                Output::Request(request) => {
                    spawn_local(answer(runtime.clone(), request));
                    continue;
                }
                Output::Download { name, text } => {
                    self.report_save(browser::download(&name, &text).is_ok());
                }
                Output::Failed(error) => self.controller.show_notice(&error.to_string()),
                Output::Refused => self.controller.uncover_banners(),
            }
            self.refresh();
        }
    }
}

/// Sends a request to the archive, and lets the session continue with its reply.
async fn answer(runtime: Runtime, request: Request) {
    let waiting = runtime.clone();
    let announcement = Timeout::new(SILENT_WAIT_MS, move || {
        waiting.with(|driver| {
            if driver.controller.session.is_switching() {
                driver.controller.screen.notice = Some(WAITING.into());
                driver.refresh();
            }
        });
    });
    let reply = ask_archive(request).await;
    drop(announcement);
    runtime.with(|driver| {
        driver.controller.screen.notice.take_if(|notice| **notice == *WAITING);
        driver.controller.switch(|session| session.receive(reply));
        driver.sync_sharing(&runtime);
        driver.redraw();
    });
}

/// Carries out a request in IndexedDB.
pub(super) async fn ask_archive(request: Request) -> Result<Reply, ArchiveError> {
    send(&request).await.map_err(|error| archive_error(&error))
}

async fn send(request: &Request) -> Result<Reply, JsValue> {
    let sent = STORE.with(|store| {
        let store = store.as_ref()?;
        Some(match request {
            Request::List => store.list(),
            Request::Read(id) => store.read(&id.0),
            Request::Put { id, entry, keys } => store.put(&id.0, entry, keys.as_deref()),
            Request::Remove(id) => store.remove(&id.0),
        })
    });
    let results = Array::from(&JsFuture::from(sent.ok_or("its script is missing")?).await?);
    Ok(match request {
        Request::List => {
            let (ids, entries) = (Array::from(&results.get(0)), Array::from(&results.get(1)));
            let pairs = ids.iter().zip(entries.iter()).filter_map(|(id, entry)| {
                Some((BankId(id.as_string()?), entry.as_string().unwrap_or_default()))
            });
            Reply::Entries(pairs.collect())
        }
        Request::Read(_) => Reply::Keys(results.get(0).as_string()),
        Request::Put { .. } | Request::Remove(_) => Reply::Done,
    })
}

fn archive_error(error: &JsValue) -> ArchiveError {
    let field = |name: &str| Reflect::get(error, &name.into()).ok()?.as_string();
    match field("name").as_deref() {
        Some("QuotaExceededError") => ArchiveError::Full,
        _ => ArchiveError::Blocked(
            error.as_string().or_else(|| field("message")).unwrap_or_default(),
        ),
    }
}
