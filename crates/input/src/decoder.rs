//! Turns bytes into text. `encoding_rs` reads a byte order mark and decodes, and `chardetng` tells
//! UTF-8 from the code pages in which spreadsheets save.

use crate::line_endings::LineEndings;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use std::fmt;

/// The number of bytes that choose a large file's encoding.
const SAMPLE_BYTES: usize = 16 << 10;

/// Decodes a file piece by piece, and ends its lines with `\n`. The result does not depend on where
/// the pieces end.
#[derive(Debug, Default)]
pub struct Decoder {
    /// The pieces so far, until they are enough to choose the encoding.
    start: Vec<u8>,
    decoder: Option<encoding_rs::Decoder>,
    line_endings: LineEndings,
}

/// The encoding that was taken for a file that is not in Unicode. It is displayed as a sentence for
/// an error, since it is a guess, and a wrong one may be the error's cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CodePage(&'static Encoding);

/// Decodes a whole file, and ends its lines with `\n`.
pub fn text(bytes: &[u8]) -> String {
    let (text, ..) = encoding_of(bytes).decode(bytes);
    LineEndings::default().convert(text.into_owned(), true)
}

/// Returns the code page in which [`text`] reads a file, unless the file is in Unicode.
pub fn code_page(bytes: &[u8]) -> Option<CodePage> {
    CodePage::of(Encoding::for_bom(bytes).map_or_else(|| encoding_of(bytes), |(marked, _)| marked))
}

impl CodePage {
    fn of(encoding: &'static Encoding) -> Option<Self> {
        (![UTF_8, UTF_16LE, UTF_16BE].contains(&encoding)).then_some(Self(encoding))
    }

    /// Returns its name, such as `windows-1250`.
    pub fn name(self) -> &'static str {
        self.0.name()
    }
}

impl fmt::Display for CodePage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.name();
        write!(
            f,
            "The file is not in UTF-8, and was read as {name}. If that is wrong, save it as UTF-8."
        )
    }
}

impl Decoder {
    /// Returns the code page that was taken, unless the file is in Unicode.
    pub fn code_page(&self) -> Option<CodePage> {
        CodePage::of(self.decoder.as_ref()?.encoding())
    }

    /// Returns the text that this piece completes. The last piece flushes what was held back.
    pub fn decode(&mut self, piece: &[u8], is_last: bool) -> String {
        let text = match &mut self.decoder {
            Some(decoder) => decode(decoder, piece, is_last),
            None => {
                self.start.extend_from_slice(piece);
                if self.start.len() <= SAMPLE_BYTES && !is_last {
                    return String::new();
                }
                let start = std::mem::take(&mut self.start);
                let decoder = guess(&start[..start.len().min(SAMPLE_BYTES)]).new_decoder();
                decode(self.decoder.insert(decoder), &start, is_last)
            }
        };
        self.line_endings.convert(text, is_last)
    }
}

fn encoding_of(bytes: &[u8]) -> &'static Encoding {
    // The detector takes a third of a second for a megabyte, so it reads no more than it needs.
    match str::from_utf8(bytes) {
        Ok(_) => UTF_8,
        Err(error) => guess(&bytes[..bytes.len().min(error.valid_up_to() + SAMPLE_BYTES)]),
    }
}

fn guess(sample: &[u8]) -> &'static Encoding {
    // The escapes of ISO-2022-JP are those of a terminal's colours too.
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    // A file may be cut within its last letter, so the detector is never told that it has ended.
    detector.feed(sample, false);
    detector.guess(None, Utf8Detection::Allow)
}

fn decode(decoder: &mut encoding_rs::Decoder, bytes: &[u8], is_last: bool) -> String {
    let length = decoder.max_utf8_buffer_length(bytes.len()).expect("a file fits into memory");
    let mut text = String::with_capacity(length);
    // There is room for all of it, and a malformed sequence becomes U+FFFD.
    let _ = decoder.decode_to_string(bytes, &mut text, is_last);
    text.shrink_to_fit();
    text
}
