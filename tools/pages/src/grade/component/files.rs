//! Reads the files and folders that were chosen or dropped.

use crate::grade::source::Source;
use js_sys::{Array, Promise, Reflect, Uint8Array};
use raftbank_grade::{
    DecodeError, FILES_MAX, HEAD_BYTES, UNPACKED_BYTES_MAX, bytes_needed, is_hidden,
};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File};

#[wasm_bindgen]
extern "C" {
    /// See `www/js/folders.js`.
    #[wasm_bindgen(js_name = raftbankDroppedFiles)]
    fn dropped_files(transfer: &DataTransfer, limit: usize) -> Promise;
}

struct Upload {
    /// The file's name, after those of the chosen folders around it.
    path: String,
    /// `None` if the browser could not open it.
    file: Option<File>,
}

/// Reads a drop. It must be called during the drop's event, and may be awaited later.
pub(super) fn read_dropped(transfer: &DataTransfer) -> impl Future<Output = Vec<Source>> + use<> {
    let listed = JsFuture::from(dropped_files(transfer, FILES_MAX));
    async move {
        let Ok(listed) = listed.await else {
            return vec![Source::of_file("the dropped files", None)];
        };
        let pairs = Array::from(&listed).into_iter().map(|pair| Array::from(&pair));
        let uploads = pairs.map(|pair| Upload {
            path: pair.get(0).as_string().unwrap_or_default(),
            file: pair.get(1).dyn_into().ok(),
        });
        read(uploads.collect()).await
    }
}

pub(super) async fn read_chosen(files: Vec<File>) -> Vec<Source> {
    let uploads = files.into_iter().map(|file| {
        let path = Reflect::get(&file, &"webkitRelativePath".into())
            .ok()
            .and_then(|path| path.as_string());
        Upload {
            path: path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name()),
            file: Some(file),
        }
    });
    read(uploads.collect()).await
}

/// Returns a source for each file or folder at the top.
async fn read(mut uploads: Vec<Upload>) -> Vec<Source> {
    uploads.sort_by(|left, right| left.path.cmp(&right.path));
    let mut sources = Vec::new();
    for group in uploads.chunk_by(|left, right| left.top() == right.top()) {
        let name = group[0].top();
        sources.push(match read_within_limits(group).await {
            Some(files) => Source::of_files(name, files),
            None => Source::unreadable(name, &DecodeError::TooLarge.to_string()),
        });
    }
    sources
}

async fn read_within_limits(uploads: &[Upload]) -> Option<Vec<Source>> {
    if uploads.len() > FILES_MAX {
        return None;
    }
    let mut files = Vec::new();
    let mut room = UNPACKED_BYTES_MAX;
    for upload in uploads.iter().filter(|upload| !is_hidden(&upload.path[upload.top().len()..])) {
        let bytes = upload.bytes().await;
        let source = Source::of_file(&upload.path, bytes.as_deref());
        room = room.checked_sub(source.size())?;
        files.push(source);
    }
    Some(files)
}

impl Upload {
    fn top(&self) -> &str {
        self.path.split('/').next().unwrap_or_default()
    }

    /// Reads as much of the file as grading needs.
    async fn bytes(&self) -> Option<Vec<u8>> {
        let head = self.first_bytes(HEAD_BYTES).await?;
        if head.len() < HEAD_BYTES {
            Some(head)
        } else {
            self.first_bytes(bytes_needed(&head)).await
        }
    }

    async fn first_bytes(&self, count: usize) -> Option<Vec<u8>> {
        let start = self.file.as_ref()?.slice_with_f64_and_f64(0.0, count as f64).ok()?;
        Some(Uint8Array::new(&JsFuture::from(start.array_buffer()).await.ok()?).to_vec())
    }
}
