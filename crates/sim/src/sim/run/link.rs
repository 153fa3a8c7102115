//! Encodes a run in the fragment of a URL, `#run=2.…`.
//!
//! The fragment never leaves the browser, so sharing needs no web server. The value of `run` is the
//! link's *code*: the run's JSON, compressed with raw DEFLATE (RFC 1951), in base64url (RFC 4648),
//! after the format prefix `2.`. Codes of the first format had no prefix and were not compressed;
//! they are still read.
//!
//! A code may hold scenario text instead of a run, so a link can carry a whole lesson.
//!
//! The bank's page calls only [`unpack`] and [`pack`], around the browser's own compression, which
//! keeps a compressor out of its download.
//!
//! # Caveats
//!
//! - A few hundred characters can inflate to gigabytes. Every decompressor must stop at
//!   [`MAX_INFLATED`] and reject the link.
//! - Some programs truncate long URLs. Links of up to [`SHORT`] characters work everywhere that we
//!   know; beyond [`LONGEST`], use a file.

use super::{Run, RunError};
use miniz_oxide::deflate::{CompressionLevel, compress_to_vec};
use miniz_oxide::inflate::stream::{self, InflateState};
use miniz_oxide::{DataFormat, MZFlush, MZStatus};
use raftbank_bank::base::Revision;
use raftbank_bank::base::base64url::{self, Base64Error};
use raftbank_input::{Fragment, Kind};

/// The fragment key whose value is the run.
pub const KEY: &str = "run";

/// The fragment key whose value is the engine revision of a lesson's text.
pub const REVISION: &str = "revision";

/// The length up to which links work everywhere, in characters.
pub const SHORT: usize = 2_000;

/// The longest link that the page offers, in characters.
pub const LONGEST: usize = 30_000;

/// The longest code that is read, in characters. Some hand-made links are longer than the page
/// offers.
const LONGEST_READ: usize = 200_000;

/// The largest text that a link may inflate to, in bytes.
pub const MAX_INFLATED: usize = 4 << 20;

/// The prefix of the compressed format. Base64url has no full stop.
const PREFIX: &str = "2.";

/// Whether the decoded text of a link is a scenario, such as a lesson, and not a run's JSON.
pub fn is_scenario(text: &str) -> bool {
    Kind::of(text) == Kind::Scenario
}

/// The payload of a link's code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Packed {
    /// Uncompressed text.
    Plain(String),
    /// Text compressed with raw DEFLATE.
    Deflated(Vec<u8>),
}

/// The reason why a link cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// The fragment has no run.
    #[error("there is no '#{KEY}=' in it")]
    NoRun,
    /// The code has a character outside base64url.
    #[error(
        "it has a {0:?}, which no link has. Copy the link again, whole, from where it was made"
    )]
    Letter(char),
    /// The code has an unknown format prefix.
    #[error(
        "it has format '{0}', which this Raftbank does not know. Open it with a newer one: \
         loading this page again may bring it"
    )]
    Form(String),
    /// The code is truncated or corrupted.
    #[error(
        "a part of it is missing or altered. Some programs cut long addresses. Copy it again, \
         whole, from where it was made, or ask for the run as a file"
    )]
    Damaged,
    /// The code is longer than any that Raftbank writes.
    #[error("a run in a link has at most {LONGEST_READ} letters; ask for the run as a file")]
    TooLong,
    /// The code inflates to more than [`MAX_INFLATED`].
    #[error("it inflates to more than the {} MB that a run in a link may have", MAX_INFLATED >> 20)]
    TooLarge,
    /// The code is intact, but its content is not a valid run.
    #[error(transparent)]
    Run(RunError),
}

impl From<RunError> for LinkError {
    fn from(error: RunError) -> Self {
        Self::Run(error)
    }
}

/// Returns the value of a key in an address's fragment. It is short for [`Fragment::get`].
pub fn parameter<'a>(address: &'a str, key: &str) -> Option<&'a str> {
    Fragment::of(address).get(key)
}

/// Builds the code for data that was compressed with raw DEFLATE.
pub fn pack(deflated: &[u8]) -> String {
    format!("{PREFIX}{}", base64url::encode(deflated))
}

/// Decodes a code, without decompressing it.
pub fn unpack(code: &str) -> Result<Packed, LinkError> {
    if code.len() > LONGEST_READ {
        return Err(LinkError::TooLong);
    }
    if let Some(code) = code.strip_prefix(PREFIX) {
        return decode(code).map(Packed::Deflated);
    }
    if let Some((form, _)) = code.split_once('.') {
        return Err(LinkError::Form(form.chars().take(8).collect()));
    }
    let text = String::from_utf8(decode(code)?).map_err(|_| LinkError::Damaged)?;
    Ok(Packed::Plain(text))
}

/// Reads base64url, with or without padding.
fn decode(text: &str) -> Result<Vec<u8>, LinkError> {
    base64url::decode(text).map_err(|error| match error {
        Base64Error::Letter(letter) => LinkError::Letter(letter),
        Base64Error::Cut => LinkError::Damaged,
    })
}

/// Returns the fragment that opens the code of a lesson's text on this engine revision. The revision
/// stands beside the text, so that the lesson keeps its fingerprint.
pub fn lesson_fragment(code: &str, revision: Revision) -> String {
    format!("{KEY}={code}&{REVISION}={revision}")
}

/// Writes a run as a link's code.
pub fn write(run: &Run) -> String {
    write_text(&run.to_json())
}

/// Writes a run's JSON or a scenario as a link's code.
pub fn write_text(text: &str) -> String {
    pack(&compress_to_vec(text.as_bytes(), CompressionLevel::UberCompression as u8))
}

/// Reads a run from a link's code.
pub fn read(code: &str) -> Result<Run, LinkError> {
    Ok(Run::from_json(&read_text(code)?)?)
}

/// Reads a run's JSON or a scenario from a link's code.
pub fn read_text(code: &str) -> Result<String, LinkError> {
    match unpack(code)? {
        Packed::Plain(text) => Ok(text),
        Packed::Deflated(bytes) => {
            let (text, _) = inflate(&bytes, MAX_INFLATED)?;
            String::from_utf8(text).map_err(|_| LinkError::Damaged)
        }
    }
}

/// Decompresses the start of `bytes`, up to the end that DEFLATE marks. Returns at most `limit` bytes
/// of text, and the number of bytes that held them.
pub fn inflate(bytes: &[u8], limit: usize) -> Result<(Vec<u8>, usize), LinkError> {
    let mut state = InflateState::new_boxed(DataFormat::Raw);
    let mut text = Vec::new();
    let mut buffer = [0; 4096];
    let mut consumed = 0;
    loop {
        let result = stream::inflate(&mut state, &bytes[consumed..], &mut buffer, MZFlush::None);
        consumed += result.bytes_consumed;
        text.extend_from_slice(&buffer[..result.bytes_written]);
        if text.len() > limit {
            return Err(LinkError::TooLarge);
        }
        match result.status {
            Ok(MZStatus::StreamEnd) => return Ok((text, consumed)),
            Ok(MZStatus::Ok) if result.bytes_consumed + result.bytes_written > 0 => {}
            _ => return Err(LinkError::Damaged),
        }
    }
}
