//! Unpacks a link's *code*: text compressed with raw DEFLATE, in base64url, after the prefix `2.`.
//!
//! DEFLATE marks its own end. So a code can be told from the words that follow it, however mail has
//! wrapped it.

use miniz_oxide::deflate::{CompressionLevel, compress_to_vec};
use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZFlush, MZStatus};
use raftbank_bank::base::base64url;
use raftbank_sim::sim::run::link::{self, LinkError, MAX_INFLATED, Packed};

pub const PREFIX: &str = "2.";

/// Whether base64url has this character.
pub fn is_letter(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_')
}

/// Returns the text in a code. Whatever follows the end of a compressed one is ignored.
pub fn read(code: &str) -> Result<String, LinkError> {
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

/// Returns the code of a text.
pub fn write(text: &str) -> String {
    let level = CompressionLevel::DefaultLevel as u8;
    link::pack(&compress_to_vec(text.as_bytes(), level))
}

/// Returns the number of letters, from the start of these, that make up one compressed text.
/// It gives up on a text that is suspiciously large for its code, so that a search stays quick.
pub fn length(letters: &str) -> Result<usize, LinkError> {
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

    let mut state = InflateState::new_boxed(DataFormat::Raw);
    let mut text = Vec::new();
    let mut buffer = [0; 4096];
    let mut consumed = 0;
    loop {
        let result = inflate(&mut state, &bytes[consumed..], &mut buffer, MZFlush::None);
        consumed += result.bytes_consumed;
        text.extend_from_slice(&buffer[..result.bytes_written]);
        if text.len() > limit {
            return Err(LinkError::TooLarge);
        }
        let length = (consumed * 4).div_ceil(3);
        match result.status {
            Ok(MZStatus::StreamEnd) if letters.get(..length).is_some_and(is_exact) => {
                return Ok((text, length));
            }
            Ok(MZStatus::Ok) if result.bytes_consumed + result.bytes_written > 0 => {}
            _ => return Err(LinkError::Damaged),
        }
    }
}

/// Whether the spare bits of the last letter are zero, as an encoder writes them. If not, a cut code
/// has borrowed that letter from the next word.
fn is_exact(letters: &str) -> bool {
    base64url::decode(&letters[letters.len() / 4 * 4..]).is_ok()
}
