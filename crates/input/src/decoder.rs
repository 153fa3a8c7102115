//! Turns bytes into text. `encoding_rs` reads a byte order mark and decodes, and `chardetng` tells
//! UTF-8 from the code pages in which spreadsheets save.

use crate::line_endings::LineEndings;
use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};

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

/// Decodes a whole file, and ends its lines with `\n`.
pub fn text(bytes: &[u8]) -> String {
    // The detector takes a third of a second for a megabyte, so it reads no more than it needs.
    let sample = match str::from_utf8(bytes) {
        Ok(text) => return crate::normalize(text),
        Err(error) => &bytes[..bytes.len().min(error.valid_up_to() + SAMPLE_BYTES)],
    };
    let text = decode(&mut decoder_for(sample, sample.len() == bytes.len()), bytes, true);
    LineEndings::default().convert(text, true)
}

impl Decoder {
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
                let sample = &start[..start.len().min(SAMPLE_BYTES)];
                let decoder = decoder_for(sample, sample.len() == start.len());
                decode(self.decoder.insert(decoder), &start, is_last)
            }
        };
        self.line_endings.convert(text, is_last)
    }
}

fn decoder_for(sample: &[u8], is_whole: bool) -> encoding_rs::Decoder {
    // The escapes of ISO-2022-JP are those of a terminal's colours too.
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, is_whole);
    // A short file says little about its language. With this domain, a doubt goes to Windows-1252.
    detector.guess(Some(b"uk"), Utf8Detection::Allow).new_decoder()
}

fn decode(decoder: &mut encoding_rs::Decoder, bytes: &[u8], is_last: bool) -> String {
    let length = decoder.max_utf8_buffer_length(bytes.len()).expect("a file fits into memory");
    let mut text = String::with_capacity(length);
    // There is room for all of it, and a malformed sequence becomes U+FFFD.
    let _ = decoder.decode_to_string(bytes, &mut text, is_last);
    text.shrink_to_fit();
    text
}
