//! Decodes a file of links, or says why it cannot be searched.

use crate::{FILES_MAX, UNPACKED_BYTES_MAX};
use raftbank_input::{self as input, InputError};

/// The most bytes of a ZIP file or a mailbox, which is held in memory with its pictures.
pub(crate) const CONTAINER_BYTES_MAX: usize = 512 << 20;

/// The reason why a file cannot be searched for links.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DecodeError {
    #[error(
        "it is a document or a workbook (.docx, .xlsx, .ods), or another kind of ZIP file. Open it, and copy the link into a text file, or save a table as CSV"
    )]
    Zip,
    #[error(
        "it is an Excel or Outlook file (.xls, .msg). Save a workbook as CSV, and mail with Save As, Text Only"
    )]
    Office,
    #[error(transparent)]
    Input(#[from] InputError),
    #[error("it cannot be unpacked: {0}")]
    Archive(String),
    #[error("it holds more than {} MB of text, {FILES_MAX} files or {} MB in all, so none of it was read. Unpack it if it is a ZIP file, and add it in parts", UNPACKED_BYTES_MAX >> 20, CONTAINER_BYTES_MAX >> 20)]
    TooLarge,
    #[error("it has more than {} MB of text. Split it into smaller files, and add those", input::MAX_BYTES >> 20)]
    TooMuchText,
    #[error("it is longer than {} MB. Unpack it, or save each mail as a file, and add that folder", CONTAINER_BYTES_MAX >> 20)]
    TooLong,
    #[error("it is a picture or a recording. Ask for the link as text")]
    Picture,
    #[error("it is not text. If it holds the link, open it and copy the link into a text file")]
    NotText,
}

/// Decodes a file, unless it is a document or a workbook.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    match bytes {
        [b'P', b'K', 3, 4, ..] => Err(DecodeError::Zip),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => Err(DecodeError::Office),
        _ => Ok(input::decode(bytes)?),
    }
}
