//! Recognises the parts of saved mail line by line, even where its structure is broken.

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::GeneralPurpose;
use base64::engine::general_purpose::NO_PAD;

/// The header fields that only a saved message has. A mail program neither shows nor quotes them.
pub(crate) const HIDDEN_FIELDS: [&str; 5] =
    ["MIME-Version", "Content-Type", "Content-Transfer-Encoding", "Message-ID", "Received"];

const BASE64: GeneralPurpose =
    GeneralPurpose::new(&STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));

/// Returns the value in a line that is this header field.
pub(crate) fn field<'a>(line: &'a [u8], name: &str) -> Option<&'a [u8]> {
    let (start, rest) = line.split_at_checked(name.len())?;
    let value = rest.strip_prefix(b":")?;
    start.eq_ignore_ascii_case(name.as_bytes()).then(|| value.trim_ascii())
}

/// Returns the letters of base64 with which a line begins.
pub(crate) fn base64_prefix(line: &[u8]) -> &[u8] {
    let is_letter = |byte: &&u8| byte.is_ascii_alphanumeric() || matches!(byte, b'+' | b'/');
    &line[..line.iter().take_while(is_letter).count()]
}

/// Whether a line has base64, and nothing else.
pub(crate) fn is_base64(line: &[u8]) -> bool {
    let letters = base64_prefix(line).len();
    letters > 0 && matches!(line[letters..].trim_ascii_end(), b"" | b"=" | b"==")
}

/// Decodes letters of base64, which may be cut anywhere.
pub(crate) fn decode_base64(letters: &[u8]) -> Vec<u8> {
    // A single letter after the last group of four holds no whole byte.
    let usable = letters.len() - usize::from(letters.len() % 4 == 1);
    BASE64.decode(&letters[..usable]).unwrap_or_default()
}
