//! The file that a log is in: read piece by piece, and kept by the browser.

use super::words::Meanings;
use crate::foreign::{Examination, MAX_BYTES, Reader, Report, UnknownWords, Unusable};
use crate::ui::browser::clock_ms;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// How much of a file is fetched at once, in bytes.
const PIECE: f64 = (256 << 10) as f64;

/// How many events are judged between two looks at the clock.
const EVENTS: usize = 5_000;

/// How long the page may have to wait for its next frame, in milliseconds.
const PATIENCE_MS: f64 = 12.0;

/// The part of the time that reading takes; judging takes the rest.
const READING: f64 = 0.8;

#[wasm_bindgen]
extern "C" {
    /// `raftbankOwnLog` in `www/js/own_log.js`.
    type Store;

    #[wasm_bindgen(thread_local_v2, js_name = raftbankOwnLog)]
    static STORE: Store;

    #[wasm_bindgen(method)]
    fn read(this: &Store) -> Promise;
    #[wasm_bindgen(method)]
    fn write(this: &Store, file: Option<&File>) -> Promise;
}

pub async fn kept() -> Option<File> {
    JsFuture::from(STORE.with(Store::read)).await.ok()?.dyn_into().ok()
}

/// Keeps a file in the place of the one before, or none. False if the browser refuses.
pub async fn keep(file: Option<File>) -> bool {
    JsFuture::from(STORE.with(|store| store.write(file.as_ref()))).await.is_ok()
}

pub fn of_text(text: &str, name: &str) -> Option<File> {
    File::new_with_str_sequence(&js_sys::Array::of1(&text.into()), name).ok()
}

pub struct Refusal {
    pub why: String,
    /// Words that it has where others say what happened.
    pub words: UnknownWords,
}

impl From<Unusable> for Refusal {
    fn from(unusable: Unusable) -> Self {
        let why = unusable.to_string();
        let words = match unusable {
            Unusable::NoEvent { unknown_words, .. } => unknown_words,
            _ => Vec::new(),
        };
        Self { why, words }
    }
}

/// Reads and judges a file, and lets the page draw meanwhile. `go_on` hears how much is done, from 0
/// to 1, and says whether somebody still waits for it; if not, nothing comes of it.
pub async fn examine(
    file: &File,
    meanings: &Meanings,
    go_on: impl Fn(f64) -> bool,
) -> Result<Option<Report>, Refusal> {
    let meanings: Vec<(&str, &str)> =
        meanings.iter().map(|(word, kind)| (word.as_str(), kind.as_str())).collect();
    // One byte more shows that the log goes on.
    let size = file.size().min(MAX_BYTES as f64 + 1.0);
    let mut rested = clock_ms();
    let (mut reader, mut from) = (Reader::with_words(&meanings), 0.0);
    while from < size {
        let piece = file.slice_with_f64_and_f64(from, (from + PIECE).min(size));
        let piece = JsFuture::from(piece.map_err(unreadable)?.array_buffer()).await;
        reader.push(&Uint8Array::new(&piece.map_err(unreadable)?).to_vec())?;
        from += PIECE;
        if !rest(&mut rested, READING * (from / size).min(1.0), &go_on).await {
            return Ok(None);
        }
    }
    let mut examination = Examination::new(reader.finish()?);
    while !examination.advance(EVENTS) {
        let done = READING + (1.0 - READING) * examination.progress();
        if !rest(&mut rested, done, &go_on).await {
            return Ok(None);
        }
    }
    Ok(Some(examination.finish()))
}

/// Lets the page draw if it is time for that. False if nobody waits any more.
async fn rest(rested: &mut f64, done: f64, go_on: &impl Fn(f64) -> bool) -> bool {
    if clock_ms() - *rested <= PATIENCE_MS {
        return true;
    }
    TimeoutFuture::new(0).await;
    *rested = clock_ms();
    go_on(done)
}

fn unreadable(_: JsValue) -> Refusal {
    let why = "The browser could not read the file. Open it again.".to_owned();
    Refusal { why, words: Vec::new() }
}
