//! Lessons of the course. The engine knows only their names; `lessons.js` fetches the texts once
//! somebody wants one.

use super::{Inner, Runtime};
use crate::scenario::library;
use crate::ui::story::banner::Banner;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[wasm_bindgen]
extern "C" {
    /// The text of a lesson; nothing if there is none of this name.
    #[wasm_bindgen(js_name = raftbankLesson)]
    fn text_of(name: &str) -> Promise;
}

/// Fetches the texts before the first is wanted. Whoever then wants one hears if that failed.
pub fn expect_lessons() {
    spawn_local(async {
        let _ = JsFuture::from(text_of(library::TOUR)).await;
    });
}

pub fn begin_lesson(runtime: &Runtime, name: &str, step: usize) {
    let (runtime, name) = (runtime.clone(), name.to_owned());
    spawn_local(async move {
        let fetched = JsFuture::from(text_of(&name)).await;
        let text = fetched.ok().and_then(|text| text.as_string());
        runtime.with(|inner| inner.receive_lesson(&name, text, step));
    });
}

impl Inner {
    fn receive_lesson(&mut self, name: &str, text: Option<String>, step: usize) {
        self.scene.lasting.retain(|banner| !matches!(banner, Banner::NoLesson { .. }));
        match text {
            Some(text) => self.begin_scenario(&text, step),
            None => {
                // The column tells of it.
                self.screen.watch.look.panel = None;
                let lesson = library::find(name);
                self.scene.lasting.push(Banner::NoLesson { lesson });
            }
        }
        self.refresh();
    }
}
