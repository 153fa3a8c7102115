//! Both ends of the Web Worker that searches for a failure: see `www/js/search.js`.
//!
//! The worker runs a second instance of the page's own module, so it costs no second download.

use crate::ui::features::search::{Message, Status, work};
use js_sys::{Date, Function};
use wasm_bindgen::prelude::*;

/// The minimum time between two progress reports.
const PROGRESS_INTERVAL_MS: f64 = 100.0;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_name = raftbankSearch)]
    fn start_worker(
        module: JsValue,
        request: &str,
        listener: &JsValue,
    ) -> Result<Function, JsValue>;

    /// Only the worker calls this.
    #[wasm_bindgen(js_name = postMessage)]
    fn post_message(text: &str);
}

/// A running worker. Dropping it terminates the worker.
pub(super) struct Worker {
    terminate: Function,
    _listener: Closure<dyn Fn(JsValue)>,
}

impl Worker {
    /// Starts a worker, or returns `None` if the browser refuses.
    pub(super) fn start(request: &str, receive: impl Fn(Message) + 'static) -> Option<Self> {
        let listener = Closure::<dyn Fn(JsValue)>::new(move |data: JsValue| {
            let message = data.as_string().and_then(|text| Message::parse(&text));
            receive(message.unwrap_or(Message::Status(Status::NoWorker)));
        });
        let terminate = start_worker(wasm_bindgen::module(), request, listener.as_ref()).ok()?;
        Some(Self { terminate, _listener: listener })
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        let _ = self.terminate.call0(&JsValue::UNDEFINED);
    }
}

/// The worker's entry point.
#[wasm_bindgen(js_name = searchForFailure)]
pub fn search_for_failure(request: &str) {
    std::panic::set_hook(Box::new(|info| post(&Message::Status(Status::Bug(info.to_string())))));
    let mut posted_at = 0.0;
    work(request, &mut |message| {
        let is_progress = matches!(&message, Message::Status(status) if status.is_running());
        if !is_progress || (Date::now() - posted_at).abs() >= PROGRESS_INTERVAL_MS {
            posted_at = Date::now();
            post(&message);
        }
    });
}

fn post(message: &Message) {
    post_message(&message.to_text());
}
