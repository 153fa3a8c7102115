//! Decodes a file of links, in any of the encodings in which Excel saves text.

use crate::{FILES_MAX, UNPACKED_BYTES_MAX};
use raftbank_input::{self as input, InputError};

/// The reason why a file cannot be searched for links.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DecodeError {
    #[error(
        "it is a workbook or a document (.xlsx, .ods, .docx), or another kind of ZIP file. Save it as CSV or text, or unpack it"
    )]
    Zip,
    #[error("it is an Excel or Outlook file (.xls, .msg). Save it as CSV, or the mail as .eml")]
    Office,
    #[error(transparent)]
    Input(#[from] InputError),
    #[error("it cannot be unpacked: {0}")]
    Archive(String),
    #[error("it holds more than {} MB or {FILES_MAX} files, so none of it was read. Add it in parts", UNPACKED_BYTES_MAX >> 20)]
    TooLarge,
}

/// Decodes UTF-8 or UTF-16, and takes any other text for Windows-1252. Links are ASCII, so a wrong
/// guess can garble a form's cells, but no grade and no name in a link.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    match bytes {
        [b'P', b'K', 3, 4, ..] => return Err(DecodeError::Zip),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => return Err(DecodeError::Office),
        _ => {}
    }
    match input::decode(bytes) {
        Err(InputError::Encoding { .. }) => {
            Ok(input::normalize(&encoding_rs::WINDOWS_1252.decode(bytes).0))
        }
        decoded => Ok(decoded?),
    }
}

/// Returns a sentence for the user if [`decode`] has to guess the encoding of these bytes.
pub fn encoding_note(bytes: &[u8]) -> Option<&'static str> {
    let is_guessed = matches!(input::decode(bytes), Err(InputError::Encoding { .. }));
    is_guessed.then_some(
        "It is not UTF-8, and was read as Windows-1252, which is a guess. If letters look wrong, \
         save it as CSV UTF-8.",
    )
}
