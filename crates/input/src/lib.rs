//! Decodes and classifies user input (scenarios, runs, receipts, links and logs), for both the page
//! and the terminal.
//!
//! Editors, shells and mail programs change a file's bytes without changing its meaning. [`decode`]
//! normalizes the encoding and the line endings, [`Kind::of`] picks the parser for a text, and
//! [`Link`] recovers a link that mail has wrapped or quoted. Line numbers stay as the user's editor
//! shows them.
//!
//! A *scenario* is a script for the simulation, and starts with a `#` title line. A *run* is a
//! recorded simulation, in JSON. A *receipt* is the signed blocks that prove a payment.
//!
//! # Caveats
//!
//! - A file does not name its code page, and a short one says little about it. A wrong guess changes
//!   how names look, or makes an amount unreadable. An error therefore names the [`CodePage`].

mod decoder;
mod line_endings;
mod link;
#[cfg(test)]
mod tests;

pub use decoder::{CodePage, Decoder, code_page, text};
pub use link::repair_fragment;
pub use link::{Fragment, Link, LinkOptions, Pair};

use line_endings::LineEndings;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use std::borrow::Cow;

/// The size limit of every file except a log, in bytes.
pub const MAX_BYTES: usize = 16 << 20;

/// The reason why a file is not usable as text.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InputError {
    #[error("it is longer than {} MB", MAX_BYTES >> 20)]
    TooLong,
    #[error("it is empty")]
    Empty,
    #[error(
        "it is not text, or it is UTF-16 without a byte order mark. Save a spreadsheet as CSV, \
         unpack an archive, and save text as UTF-8"
    )]
    Binary,
}

/// Returns the [`text`] of a file as a [`document`].
pub fn decode(bytes: &[u8]) -> Result<String, InputError> {
    if bytes.len() > MAX_BYTES {
        return Err(InputError::TooLong);
    }
    document(&text(bytes))
}

/// Checks that a text has something to read, and returns it [normalized](normalize).
pub fn document(text: &str) -> Result<String, InputError> {
    if text.len() > MAX_BYTES {
        return Err(InputError::TooLong);
    }
    let text = normalize(text);
    if text.trim_ascii().is_empty() {
        return Err(InputError::Empty);
    }
    if text.contains('\0') {
        return Err(InputError::Binary);
    }
    Ok(without_code_fence(text))
}

/// Removes the Markdown fence around a code block copied from a chat, and keeps the line numbers.
fn without_code_fence(text: String) -> String {
    let inner = || {
        let (before, rest) = text.trim_end().strip_suffix("```")?.split_once("```")?;
        let (_language, code) = rest.split_once('\n')?;
        before.trim().is_empty().then(|| format!("{before}\n{code}"))
    };
    inner().unwrap_or(text)
}

/// Drops a byte order mark, and converts line endings to `\n`.
pub fn normalize(text: &str) -> String {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    LineEndings::default().convert(text.to_owned(), true)
}

/// Undoes a word processor's curly quotes and no-break spaces in JSON. Valid JSON is returned
/// unchanged, so curly quotes in its strings survive.
pub fn json(text: &str) -> Cow<'_, str> {
    const QUOTES: [char; 3] = ['“', '”', '„'];
    let text = text.trim_start_matches('\u{feff}');
    if text.is_ascii() || serde_json::from_str::<IgnoredAny>(text).is_ok() {
        return text.into();
    }
    text.replace(QUOTES, "\"").replace('\u{a0}', " ").into()
}

/// Reads only the `version` field of a JSON document. A parser checks that first, because a newer
/// version may have any other fields. `V` is `u32`, or `Option<u32>` if the field may be missing.
pub fn format_version<V: DeserializeOwned>(text: &str) -> serde_json::Result<V> {
    #[derive(Deserialize)]
    struct Versioned<V> {
        version: V,
    }
    serde_json::from_str::<Versioned<V>>(text).map(|document| document.version)
}

/// The kind of document that a text appears to be. It may still be malformed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Kind {
    Scenario,
    /// A run, or unrecognized JSON, for which the run parser gives the error.
    Run,
    /// A receipt or a server's chain.
    Excerpt,
    /// A server's disk, as the page saves it.
    Disk,
    Link(Link),
    Unknown,
    /// A whole saved bank, as the page's list *Your banks* downloads it.
    Bank,
}

impl Kind {
    /// Classifies a text by its beginning and, for JSON, by its top-level keys.
    pub fn of(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').trim_start();
        if text.starts_with('{') {
            Self::of_json(&json(text))
        } else if text.strip_prefix('#').is_some_and(|rest| !link::is_fragment(rest)) {
            Self::Scenario
        } else {
            Self::of_words(text)
        }
    }

    /// Tells a scenario without a first comment from a text with a link in it.
    fn of_words(text: &str) -> Self {
        let mut words = text.lines().next().unwrap_or_default().split_whitespace();
        let has_keyword = matches!(words.next(), Some("cluster" | "title"));
        // A scenario may mention a link, and a sentence with a link may begin with a keyword.
        let is_prose = |word: &str| word != "original" && word.chars().all(char::is_alphabetic);
        match Link::find(text) {
            Some(link) if !has_keyword || words.next().is_some_and(is_prose) => Self::Link(link),
            _ if has_keyword => Self::Scenario,
            _ => Self::Unknown,
        }
    }

    fn of_json(text: &str) -> Self {
        #[derive(Deserialize)]
        struct Keys {
            bank: Option<IgnoredAny>,
            #[serde(rename = "raftbank/cluster")]
            cluster: Option<IgnoredAny>,
            format: Option<serde_json::Value>,
        }
        const BANK_FORMAT: &str = "raftbank-bank-";
        let is_bank = |format: &serde_json::Value| {
            format.as_str().is_some_and(|format| format.starts_with(BANK_FORMAT))
        };
        match serde_json::from_str(text) {
            Ok(Keys { format: Some(format), .. }) if is_bank(&format) => Self::Bank,
            // A truncated bank should get the error of a bank's parser.
            Err(_) if text.contains(BANK_FORMAT) => Self::Bank,
            Ok(Keys { bank: Some(_), .. }) => Self::Excerpt,
            Ok(Keys { cluster: Some(_), .. }) => Self::Disk,
            // A truncated receipt should get the receipt parser's error.
            Err(_) if text.contains("\"genesis\"") => Self::Excerpt,
            _ => Self::Run,
        }
    }
}
