//! Unpacks a link's *code*: text compressed with raw DEFLATE, in base64url, after the prefix `2.`.
//!
//! DEFLATE marks its own end. So a code can be told from the words that follow it, however mail has
//! wrapped it.

use raftbank_bank::base::base64url;
use raftbank_sim::sim::run::link::{self, LinkError, MAX_INFLATED, Packed};

pub(crate) const PREFIX: &str = "2.";

/// Whether base64url has this character.
pub(crate) fn is_letter(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_')
}

/// Returns the text in a code. Whatever follows the end of a compressed one is ignored.
pub(crate) fn read(code: &str) -> Result<String, LinkError> {
    let Some(letters) = code.strip_prefix(PREFIX) else {
        return match link::unpack(code) {
            Ok(Packed::Plain(text)) if !text.is_empty() => Ok(text),
            Err(error) => Err(error),
            Ok(_) => Err(LinkError::Damaged),
        };
    };
    let (text, _) = unpack(letters, MAX_INFLATED)?;
    String::from_utf8(text).map_err(|_| LinkError::Damaged)
}

/// Returns the number of letters, from the start of these, that make up one compressed text.
/// It gives up on a text that is suspiciously large for its code, so that a search stays quick.
pub(crate) fn length(letters: &str) -> Result<usize, LinkError> {
    const RATIO_MAX: usize = 64;
    let limit = letters.len().saturating_mul(RATIO_MAX).min(MAX_INFLATED);
    unpack(letters, limit).map(|(_, length)| length)
}

/// Returns at most `limit` bytes of text, and the number of letters that held them.
fn unpack(letters: &str, limit: usize) -> Result<(Vec<u8>, usize), LinkError> {
    // Zero bits complete the last group of four letters, wherever the code really ends.
    let padding = "A".repeat(letters.len().next_multiple_of(4) - letters.len());
    let bytes = base64url::decode(&format!("{letters}{padding}"));
    let bytes = bytes.map_err(|_| LinkError::Damaged)?;

    let (text, consumed) = link::inflate(&bytes, limit)?;
    let length = (consumed * 4).div_ceil(3);
    let is_whole = letters.get(..length).is_some_and(is_exact);
    is_whole.then_some((text, length)).ok_or(LinkError::Damaged)
}

/// Whether the spare bits of the last letter are zero, as an encoder writes them. If not, a cut code
/// has borrowed that letter from the next word.
fn is_exact(letters: &str) -> bool {
    base64url::decode(&letters[letters.len() / 4 * 4..]).is_ok()
}
