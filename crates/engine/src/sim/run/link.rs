//! A run as a link: text in the fragment of an address, `#run=2.…`.
//!
//! The fragment never leaves the browser, so no server sees it, and none is needed. It holds
//! `key=value` pairs with `&` between them; `run` is the run as JSON, compressed with raw DEFLATE
//! (RFC 1951), in base64url (RFC 4648), behind the form's mark `2.`. Links of the first form had no
//! mark and were not compressed; they are still read.
//!
//! A scenario may stand in the run's place. So a lesson's link is the lesson, with all that it says
//! and asks.
//!
//! Browsers have their own compression, so the engine's is native only. [`unpack`] and [`pack`] are
//! for both.
//!
//! # Caveats
//!
//! - A few hundred letters can inflate to gigabytes. Whoever inflates stops at [`MAX_INFLATED`] and
//!   refuses the link.
//! - Some programs cut long addresses. Links of up to [`SHORT`] letters work everywhere that we
//!   know; beyond [`LONGEST`], use a file.

use super::RunError;
use crate::base::base64url::{self, Base64Error};
use crate::input::Kind;

/// The key of the run among the pairs of a fragment.
pub const KEY: &str = "run";

/// The length up to which links work everywhere, in letters.
pub const SHORT: usize = 2_000;

/// The longest link that is offered, in letters.
pub const LONGEST: usize = 30_000;

/// The longest code of a run that is read, in letters. Some were made by hand, longer than the page
/// offers them.
const LONGEST_READ: usize = 200_000;

/// The largest text that a link may inflate to, in bytes.
pub const MAX_INFLATED: usize = 4 << 20;

/// The prefix of the compressed form. Base64url has no full stop.
const MARK: &str = "2.";

/// Whether what a code holds is a scenario, such as a lesson, and not a run's JSON.
pub fn is_scenario(text: &str) -> bool {
    Kind::of(text) == Kind::Scenario
}

/// What a link's code holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Packed {
    /// A text.
    Plain(String),
    /// A text, compressed with raw DEFLATE.
    Deflated(Vec<u8>),
}

/// Why a link cannot be read.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// There is no run in it.
    #[error("there is no '#{KEY}=' in it")]
    NoRun,
    /// It has a letter that cannot occur in a link.
    #[error(
        "it has a {0:?}, which no link has. Copy the link again, whole, from where it was made"
    )]
    Letter(char),
    /// It has an unknown form.
    #[error(
        "it is of form '{0}', which this Raftbank does not know. Open it with a newer one: \
         loading this page again may bring it"
    )]
    Form(String),
    /// A part of it is missing or altered.
    #[error(
        "a part of it is missing or altered. Some programs cut long addresses. Copy it again, \
         whole, from where it was made, or ask for the run as a file"
    )]
    Damaged,
    /// It is longer than any that Raftbank makes.
    #[error("a run in a link has at most {LONGEST_READ} letters; ask for the run as a file")]
    TooLong,
    /// It would inflate to more than a run may have.
    #[error("it inflates to more than the {} MB that a run in a link may have", MAX_INFLATED >> 20)]
    TooLarge,
    /// The link is whole, but its content is no run.
    #[error(transparent)]
    Run(RunError),
}

impl From<RunError> for LinkError {
    fn from(error: RunError) -> Self {
        Self::Run(error)
    }
}

/// The value of a key in an address's fragment.
pub fn parameter<'a>(address: &'a str, key: &str) -> Option<&'a str> {
    let (_, fragment) = address.split_once('#')?;
    let mut pairs = fragment.split('&').filter_map(|pair| pair.split_once('='));
    pairs.find(|(one, _)| *one == key).map(|(_, value)| value)
}

/// The code for a run that was compressed with raw DEFLATE.
pub fn pack(deflated: &[u8]) -> String {
    format!("{MARK}{}", base64url::encode(deflated))
}

/// What a code holds.
pub fn unpack(code: &str) -> Result<Packed, LinkError> {
    if code.len() > LONGEST_READ {
        return Err(LinkError::TooLong);
    }
    if let Some(code) = code.strip_prefix(MARK) {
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

#[cfg(not(target_arch = "wasm32"))]
pub use native::{read, read_text, write, write_text};

/// Native compression.
#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::{LinkError, MAX_INFLATED, Packed, pack, unpack};
    use crate::sim::Run;
    use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

    /// The highest level of compression.
    const LEVEL: u8 = 10;

    /// Writes a run as a link's code.
    pub fn write(run: &Run) -> String {
        write_text(&run.to_json())
    }

    /// Writes a run's JSON or a scenario as a link's code.
    pub fn write_text(text: &str) -> String {
        pack(&miniz_oxide::deflate::compress_to_vec(text.as_bytes(), LEVEL))
    }

    /// Reads a run from a link's code.
    pub fn read(code: &str) -> Result<Run, LinkError> {
        Ok(Run::from_json(&read_text(code)?)?)
    }

    /// Reads a run's JSON or a scenario from a link's code.
    pub fn read_text(code: &str) -> Result<String, LinkError> {
        match unpack(code)? {
            Packed::Plain(text) => Ok(text),
            Packed::Deflated(bytes) => inflate(&bytes),
        }
    }

    fn inflate(bytes: &[u8]) -> Result<String, LinkError> {
        let text = decompress_to_vec_with_limit(bytes, MAX_INFLATED);
        let text = text.map_err(|error| match error.status {
            TINFLStatus::HasMoreOutput => LinkError::TooLarge,
            _ => LinkError::Damaged,
        })?;
        String::from_utf8(text).map_err(|_| LinkError::Damaged)
    }
}
