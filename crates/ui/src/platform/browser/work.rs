//! The [`WorkStore`] of a real browser.

use super::{request_persistence, storage_get, try_storage_set};
use crate::platform::work::{PROGRESS_KEY, WorkStore};
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// `raftbankWork` in `www/js/work.js`. A page without that script has only `localStorage`.
    type Store;

    #[wasm_bindgen(thread_local_v2, js_name = raftbankWork)]
    static STORE: Option<Store>;

    #[wasm_bindgen(method)]
    fn recover(this: &Store) -> Promise;
    #[wasm_bindgen(method, catch)]
    fn get(this: &Store, key: &str) -> Result<Option<String>, JsValue>;
    #[wasm_bindgen(method, catch)]
    fn set(this: &Store, key: &str, text: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(method, catch, js_name = isFlushed)]
    fn is_flushed(this: &Store, key: &str) -> Result<bool, JsValue>;
    #[wasm_bindgen(method, js_name = reportDeletion)]
    fn report_deletion(this: &Store, is_accepted: bool);
}

#[derive(Clone, Copy, Default)]
pub struct BrowserStore;

impl BrowserStore {
    /// The window's event after which [`Self::is_flushed`] may have become true.
    pub(crate) const FLUSHED: &str = "raftbank-work-flushed";

    /// Brings back what `localStorage` has lost. Nothing may be read before that.
    pub(crate) async fn recover() {
        if let Some(recovered) = STORE.with(|store| store.as_ref().map(Store::recover)) {
            let _ = JsFuture::from(recovered).await;
        }
    }

    /// Whether a key's text would survive a browser crash.
    pub(crate) fn is_flushed(key: &str) -> bool {
        STORE.with(|store| store.as_ref().is_some_and(|store| store.is_flushed(key) == Ok(true)))
    }

    pub(crate) fn report_deletion(is_accepted: bool) {
        STORE.with(|store| {
            if let Some(store) = store {
                store.report_deletion(is_accepted);
            }
        });
    }
}

impl WorkStore for BrowserStore {
    fn get(&self, key: &str) -> Option<String> {
        STORE.with(|store| match store {
            Some(store) => store.get(key).ok()?,
            None => storage_get(key),
        })
    }

    fn set(&self, key: &str, text: &str) -> bool {
        // Firefox asks the user for this, which merely opening a lesson is not worth.
        if !key.starts_with(PROGRESS_KEY) {
            request_persistence();
        }
        STORE.with(|store| match store {
            Some(store) => store.set(key, text).is_ok(),
            None => try_storage_set(key, text),
        })
    }
}
