//! The class's lifetime, which is that of the loaded page.

use crate::grade::{Gradebook, legacy};
use raftbank_ui::platform::browser;
use std::cell::Cell;
use wasm_bindgen::prelude::*;
use web_sys::Event;

thread_local! {
    /// The class while the page shows something else.
    static PUT_ASIDE: Cell<Option<Gradebook>> = const { Cell::new(None) };

    /// The handler of `beforeunload` that makes the browser ask. Chrome before 119 heeds only its result.
    static ASK: Closure<dyn Fn(Event) -> bool> = Closure::new(|event: Event| {
        event.prevent_default();
        true
    });
}

pub(super) fn put_aside(class: Gradebook) {
    PUT_ASIDE.set(Some(class));
}

/// Returns the class that was put aside, or else the one that an earlier release has stored.
pub(super) fn take() -> Gradebook {
    let stored = || browser::tab_storage_get(legacy::CLASS_KEY).map(|json| legacy::class(&json));
    PUT_ASIDE.take().or_else(stored).unwrap_or_default()
}

/// Makes memory the only place of a class that is on the screen. Unless it is empty, the browser asks
/// before it unloads the page from now on, whatever the page shows by then.
pub(super) fn hold(class: &Gradebook) {
    browser::tab_storage_remove(legacy::CLASS_KEY);
    ASK.with(|ask| {
        let handler = (!class.sources.is_empty()).then(|| ask.as_ref().unchecked_ref());
        browser::window().set_onbeforeunload(handler);
    });
}
