//! Persistent storage: the browser's promise not to evict this site's data.

use super::{navigator_has, window};
use js_sys::Promise;
use std::cell::Cell;
use std::sync::Once;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::StorageManager;

thread_local! {
    static IS_PERSISTENT: Cell<bool> = const { Cell::new(false) };
}

/// Asks the browser, once, not to evict this site's data. It may refuse.
pub(crate) fn request_persistence() {
    static REQUESTED: Once = Once::new();
    REQUESTED.call_once(|| record_answer(StorageManager::persist));
}

/// Finds out whether an earlier visit was granted persistence. Unlike a request, this never prompts.
pub(crate) fn check_persistence() {
    record_answer(StorageManager::persisted);
}

/// Returns whether the browser has said that it will not evict this site's data.
pub(crate) fn is_persistent() -> bool {
    IS_PERSISTENT.get()
}

fn record_answer(question: fn(&StorageManager) -> Result<Promise, JsValue>) {
    if navigator_has("storage")
        && let Ok(answer) = question(&window().navigator().storage())
    {
        spawn_local(async move {
            if JsFuture::from(answer).await.is_ok_and(|granted| granted.is_truthy()) {
                IS_PERSISTENT.set(true);
            }
        });
    }
}
