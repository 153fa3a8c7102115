//! The files of a static site, and the HTTP response to a request for one.
//!
//! A browser may cache every file, but must ask each time whether it has changed. It does so by the
//! file's ETag, so a rebuilt page shows at once and an unchanged one is not sent again.

use crate::headers::{is_cached, prefers_gzip};
use flate2::Compression;
use flate2::read::GzEncoder;
use http_body_util::Full;
use hyper::body::Bytes;
use hyper::http::response::Builder;
use hyper::{Method, Request, Response, StatusCode, header};
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Component, Path, PathBuf};

/// The name and content of a service worker that unregisters itself, for local servers. The real
/// worker caches the page for offline use, and would keep showing it on that port even after
/// another program has taken the port over.
pub const NO_WORKER: (&str, &str) = (
    "worker.js",
    "addEventListener('install', () => skipWaiting());\n\
     addEventListener('activate', () => registration.unregister());\n",
);

/// The address of the manual, in a site that has one.
const MANUAL: &str = "/manual/";

/// The answer for the manual's addresses in any other site. Rendering the manual needs mdBook, which
/// `cargo install` and `cargo xtask serve` do without.
const NO_MANUAL: &str = "This build of Raftbank has the page, but not the manual.\n\n\
    In the source, the manual begins at docs/README.md.\n\
    In a clone, 'cargo xtask build' renders it as dist/manual/index.html.\n\
    In a release's archive, it is site/manual/index.html.\n";

/// Compressing a larger file would delay the start by seconds.
const MAX_COMPRESSED_BYTES: usize = 16 << 20;

/// The files to serve. As on many static hosts, a `200.html` is served in place of any missing
/// file.
pub struct Site(Source);

enum Source {
    Folder(PathBuf),
    Memory(BTreeMap<PathBuf, File>),
}

#[derive(Clone)]
struct File {
    plain: Content,
    gzip: Option<Content>,
}

/// A file in one encoding.
#[derive(Clone)]
struct Content {
    bytes: Bytes,
    /// A quoted hash of the bytes. Unlike a modification time, it survives a rebuild that changes
    /// nothing.
    etag: String,
}

impl Content {
    fn new(bytes: impl Into<Bytes>) -> Self {
        let bytes = bytes.into();
        let hash = hex::encode(&Sha256::digest(&bytes)[..16]);
        Self { bytes, etag: format!("\"{hash}\"") }
    }
}

impl Site {
    /// Reads each file when it is requested, so changes show at once.
    pub fn folder(folder: impl Into<PathBuf>) -> Self {
        Self(Source::Folder(folder.into()))
    }

    /// Serves these names and contents, compressed for clients that accept gzip. If two files have
    /// the same name, the later one is served.
    pub fn memory(files: impl IntoIterator<Item = (impl Into<PathBuf>, impl Into<Bytes>)>) -> Self {
        let files = files.into_iter().map(|(name, content)| {
            let plain: Bytes = content.into();
            let mut gzip = Vec::new();
            let is_compressed = plain.len() <= MAX_COMPRESSED_BYTES
                && GzEncoder::new(&*plain, Compression::default()).read_to_end(&mut gzip).is_ok();
            let gzip = is_compressed.then(|| Content::new(gzip));
            (name.into(), File { plain: Content::new(plain), gzip })
        });
        Self(Source::Memory(files.collect()))
    }

    pub(crate) fn respond<B>(&self, request: &Request<B>) -> Response<Full<Bytes>> {
        let (head, body) = self.head_and_body(request);
        head.body(Full::new(body)).expect("all headers are valid")
    }

    fn head_and_body<B>(&self, request: &Request<B>) -> (Builder, Bytes) {
        let mut head = Response::builder().header(header::CACHE_CONTROL, "no-cache");
        if !matches!(*request.method(), Method::GET | Method::HEAD) {
            head = head.header(header::ALLOW, "GET, HEAD");
            return (head.status(StatusCode::METHOD_NOT_ALLOWED), Bytes::new());
        }
        let Some((name, file)) = self.find(request.uri().path()) else {
            return self.answer_missing(request.uri().path(), head);
        };

        // Each encoding has its own ETag, so the encoding is chosen before the cache is consulted.
        let gzip = if prefers_gzip(request.headers()) { file.gzip } else { None };
        let is_gzip = gzip.is_some();
        let Content { bytes, etag } = gzip.unwrap_or(file.plain);
        head = head.header(header::ETAG, &etag).header(header::VARY, "accept-encoding");
        if is_cached(request.headers(), &etag) {
            return (head.status(StatusCode::NOT_MODIFIED), Bytes::new());
        }
        if is_gzip {
            head = head.header(header::CONTENT_ENCODING, "gzip");
        }
        (head.header(header::CONTENT_TYPE, mime_type(&name)), bytes)
    }

    /// Answers a request that names no file. Whoever looks for the manual is led to it.
    fn answer_missing(&self, path: &str, head: Builder) -> (Builder, Bytes) {
        let lacks_slash = MANUAL.strip_suffix('/') == Some(path);
        if (lacks_slash || path.starts_with(MANUAL)) && self.find(MANUAL).is_none() {
            let head = head.header(header::CONTENT_TYPE, "text/plain; charset=utf-8");
            (head.status(StatusCode::NOT_FOUND), NO_MANUAL.into())
        } else if lacks_slash {
            // The manual's relative links need the slash.
            (head.status(StatusCode::FOUND).header(header::LOCATION, MANUAL), Bytes::new())
        } else {
            (head.status(StatusCode::NOT_FOUND), Bytes::new())
        }
    }

    fn find(&self, path: &str) -> Option<(PathBuf, File)> {
        let mut name = PathBuf::from(path.strip_prefix('/')?);
        if path.ends_with('/') {
            name.push("index.html");
        }
        // A `..` or an absolute path would lead out of the site.
        if !name.components().all(|part| matches!(part, Component::Normal(_))) {
            return None;
        }
        [name, "200.html".into()]
            .into_iter()
            .find_map(|name| self.read(&name).map(|file| (name, file)))
    }

    fn read(&self, name: &Path) -> Option<File> {
        match &self.0 {
            Source::Folder(folder) => {
                Some(File { plain: Content::new(fs::read(folder.join(name)).ok()?), gzip: None })
            }
            Source::Memory(files) => files.get(name).cloned(),
        }
    }
}

fn mime_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        // Streaming compilation requires this type.
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("json") => "application/json",
        Some("woff2") => "font/woff2",
        Some("txt") => "text/plain; charset=utf-8",
        Some("gif") => "image/gif",
        Some("png") => "image/png",
        Some("webmanifest") => "application/manifest+json",
        _ => "application/octet-stream",
    }
}
