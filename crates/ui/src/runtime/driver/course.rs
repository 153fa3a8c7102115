//! Fetches the lessons of the course. The WASM module holds only their names; `lessons.js` has the
//! texts.

use super::Runtime;
use crate::runtime::controller::{Controller, Start};
use crate::runtime::session::LoadTicket;
use js_sys::Promise;
use raftbank_scenario::{Scenario, TextOrigin, library};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[wasm_bindgen]
extern "C" {
    /// Resolves to a lesson's text, or to no string if there is no such lesson.
    #[wasm_bindgen(js_name = raftbankLesson)]
    fn text_of(name: &str) -> Promise;
}

/// Fetches the lesson texts ahead of time. A failure is reported only when a lesson is opened.
pub(crate) fn prefetch_lessons() {
    spawn_local(async {
        // All texts are in one file, so asking for any lesson fetches them all.
        let _ = JsFuture::from(text_of(library::TOUR)).await;
    });
}

pub(super) async fn open_lesson(runtime: &Runtime, name: &str, start: Start, ticket: LoadTicket) {
    let text = fetch(name).await;
    if runtime.is_wanted(ticket) {
        runtime.update(|controller| controller.receive_lesson(name, text, start));
    }
}

/// Opens a scenario from a link. If it is named like a lesson of the course, that is fetched first, to
/// compare the two.
pub(super) async fn open_text(
    runtime: &Runtime,
    text: &str,
    origin: TextOrigin,
    start: Start,
    ticket: LoadTicket,
) {
    let original = Scenario::parse(text).ok().as_ref().and_then(Controller::possible_original);
    let course_text = match original {
        Some(entry) => fetch(entry.name).await,
        None => None,
    };
    if runtime.is_wanted(ticket) {
        runtime.update(|controller| controller.open_copy(text, origin, course_text, start));
    }
}

pub(super) async fn fetch(name: &str) -> Option<String> {
    JsFuture::from(text_of(name)).await.ok()?.as_string()
}
