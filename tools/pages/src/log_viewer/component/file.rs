//! Bindings to `www/js/own_log.js`, which keeps the open log files and runs the worker that
//! analyses them.

use js_sys::{Array, Function, Promise, Uint8Array};
use raftbank_log_worker::{Failure, Receiver, Reply, Wording};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

#[wasm_bindgen]
extern "C" {
    type Store;

    #[wasm_bindgen(thread_local_v2, js_name = raftbankOwnLog)]
    static STORE: Store;

    #[wasm_bindgen(method)]
    fn first(this: &Store) -> Promise;
    #[wasm_bindgen(method, js_name = areFetched)]
    fn are_fetched(this: &Store, files: &Array) -> bool;
    #[wasm_bindgen(method)]
    fn keep(this: &Store, files: &Array, wording: &str);
    #[wasm_bindgen(method, catch)]
    fn analyze(
        this: &Store,
        module: JsValue,
        files: &Array,
        wording: &str,
        on_message: &JsValue,
    ) -> Result<Function, JsValue>;

    /// The input that `first` resolves to.
    type First;

    #[wasm_bindgen(method, getter)]
    fn files(this: &First) -> Array;
    #[wasm_bindgen(method, getter)]
    fn wording(this: &First) -> String;
}

/// The worker's input: the log files and the user's words and patterns.
#[derive(Clone, Default)]
pub(crate) struct Input {
    pub(crate) files: Vec<File>,
    pub(crate) wording: Wording,
}

/// The input to open when the viewer starts.
pub(crate) enum Initial {
    Nothing,
    /// The files that were open last, that `--open` serves, or that an earlier release has stored.
    Found(Input),
    /// A sentence on why they cannot be had.
    Failed(String),
}

pub(crate) async fn initial() -> Initial {
    let first: First = match JsFuture::from(STORE.with(Store::first)).await {
        Ok(first) if first.is_object() => first.unchecked_into(),
        Ok(_) => return Initial::Nothing,
        Err(why) => return why.as_string().map_or(Initial::Nothing, Initial::Failed),
    };
    Initial::Found(Input {
        files: first.files().iter().filter_map(|file| file.dyn_into().ok()).collect(),
        wording: Wording::from_json(&first.wording()).unwrap_or_default(),
    })
}

impl Input {
    /// Whether it has files of `--open`, which a reload fetches again.
    pub(crate) fn is_fetched(&self) -> bool {
        STORE.with(|store| store.are_fetched(&self.files.iter().collect()))
    }

    /// Keeps this input for the viewer's next opening in this visit.
    pub(crate) fn keep(&self) {
        STORE.with(|store| store.keep(&self.files.iter().collect(), &self.wording.to_json()));
    }

    /// Adds files that are not open yet. Names alone cannot tell, since two servers' files may
    /// share one.
    pub(crate) fn add(&mut self, files: Vec<File>) {
        let identity = |file: &File| (file.name(), file.size(), file.last_modified());
        for file in files {
            if !self.files.iter().any(|known| identity(known) == identity(&file)) {
                self.files.push(file);
            }
        }
    }
}

pub(crate) fn of_text(text: &str, name: &str) -> Option<Vec<File>> {
    Some(vec![File::new_with_str_sequence(&Array::of1(&text.into()), name).ok()?])
}

/// A message from the worker.
pub(crate) enum WorkerMessage {
    /// Progress from 0 to 1.
    Progress(f64),
    Done(Result<Box<Reply>, Failure>),
}

/// A running Web Worker, which is terminated on drop.
pub(crate) struct Worker {
    terminate: Function,
    _listener: Closure<dyn FnMut(JsValue)>,
}

impl Worker {
    pub(crate) fn start(
        input: &Input,
        on_message: impl Fn(WorkerMessage) + 'static,
    ) -> Result<Self, Failure> {
        let mut receiver = Receiver::default();
        let listener = Closure::<dyn FnMut(JsValue)>::new(move |message: JsValue| {
            // The worker posts a number for progress, a string for a failure, and bytes for a part of
            // its result.
            let message = match (message.as_f64(), message.as_string()) {
                (Some(done), _) => Some(WorkerMessage::Progress(done)),
                (_, Some(why)) => Some(WorkerMessage::Done(Err(Failure::Unusable(why)))),
                _ => receiver.receive(&Uint8Array::from(message).to_vec()).map(WorkerMessage::Done),
            };
            message.into_iter().for_each(&on_message);
        });
        let (files, wording) = (input.files.iter().collect(), input.wording.to_json());
        let started = STORE.with(|store| {
            store.analyze(wasm_bindgen::module(), &files, &wording, listener.as_ref())
        });
        let refused = |_| Failure::Unusable("The browser did not start the log reader.".to_owned());
        Ok(Self { terminate: started.map_err(refused)?, _listener: listener })
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        let _ = self.terminate.call0(&JsValue::NULL);
    }
}
