//! The first stage of the log reader: decodes bytes into lines, and parses each line into events in
//! file order.
//!
//! `Reader` splits the bytes into lines. `envelope` strips what a log collector has put around
//! each, and `time` finds its timestamp. `records` passes the line to the formats, and collects the
//! events that they write to an `output`. `stream` holds the little state that spans lines.

pub(crate) mod directory;
pub(crate) mod envelope;
pub(crate) mod error_text;
mod files;
mod limits;
pub(crate) mod line;
pub(crate) mod names;
pub(crate) mod output;
pub(crate) mod quotes;
mod records;
mod rotation;
mod stream;
pub(crate) mod tester;
pub(crate) mod time;
mod unread;
mod unsupported;
mod zone;

pub(crate) use envelope::plain_text;
pub use files::{FileSet, Options};
pub(crate) use records::Records;
pub use unread::Shape;
pub(crate) use unread::is_summary;
pub use zone::TimeZone;

use crate::assemble;
use crate::format::{Mappings, Words};
use crate::log::{Log, SourceFile, Unusable};
use limits::Limit;
use raftbank_input::Decoder;

/// The maximum number of bytes read from a log, after decompression and over all its files.
pub const MAX_BYTES: usize = 256 << 20;

/// The maximum number of malformed lines kept in [`Log::faults`].
pub const FAULTS_KEPT: usize = 100;

const MAX_LINES: usize = 16_000_000;

/// Longer lines are skipped.
pub(crate) const MAX_LINE_BYTES: usize = 1 << 20;

/// The number of bytes at the start of a file that decide whether it is text.
const HEAD_BYTES: usize = 1024;

/// An incremental log parser. It accepts chunks of any size, in time proportional to each chunk.
/// [`FileSet`] does the same for several files, which may be compressed.
#[derive(Debug, Default)]
pub struct Reader {
    decoder: Decoder,
    /// The number of bytes pushed, before decoding.
    pushed: usize,
    text: Vec<u8>,
    /// The byte offset at which each parsed line begins.
    lines: Vec<u32>,
    /// Offsets into `text`: the start of the current file, the start of its next line, and the end
    /// of the part already searched for a line feed.
    file_start: usize,
    line_start: usize,
    searched: usize,
    files: Vec<SourceFile>,
    records: Records,
    is_cut: bool,
}

impl Reader {
    /// Creates an empty reader.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a reader with custom keywords, each mapped to one of [`KINDS`](super::KINDS):
    /// `("RequestVote", "VOTE")`.
    pub fn with_words(words: &[(&str, &str)]) -> Self {
        Self::with_mappings(Mappings { words: Words::new(words), patterns: Vec::new() })
    }

    fn with_mappings(mappings: Mappings) -> Self {
        Self { records: Records::new(mappings), ..Self::default() }
    }

    /// Parses the next chunk.
    ///
    /// # Errors
    /// If the input is not text.
    pub fn push(&mut self, piece: &[u8]) -> Result<(), Unusable> {
        if self.is_cut {
            return Ok(());
        }
        let taken = piece.len().min(MAX_BYTES - self.pushed);
        self.pushed += taken;
        self.is_cut = taken < piece.len();
        // Small steps keep the decoder's copy small.
        piece[..taken].chunks(MAX_LINE_BYTES).try_for_each(|step| self.decode(step, false))
    }

    /// Returns the number of bytes read so far.
    pub fn bytes(&self) -> usize {
        self.text.len()
    }

    /// Finishes reading and returns the log.
    ///
    /// # Errors
    /// If the input is empty, is not text, or contains no events.
    pub fn finish(mut self) -> Result<Log, Unusable> {
        self.end_file(String::new())?;
        let log = self.into_log(Vec::new())?;
        log.unusable().map_or(Ok(log), Err)
    }

    /// Appends a chunk to the text, and parses the lines that it completes.
    fn decode(&mut self, piece: &[u8], is_last: bool) -> Result<(), Unusable> {
        let piece = self.decoder.decode(piece, is_last).into_bytes();
        let room = MAX_BYTES - self.text.len();
        self.is_cut |= piece.len() > room;
        self.text.extend_from_slice(&piece[..piece.len().min(room)]);

        // Parse nothing until there are enough bytes to tell whether the file is text.
        if self.searched == self.file_start {
            let head = &self.text[self.file_start..];
            if is_binary(&head[..head.len().min(HEAD_BYTES)]) {
                return Err(Unusable::Binary);
            }
            if head.len() < HEAD_BYTES && !is_last {
                return Ok(());
            }
        }
        while let Some(length) = memchr::memchr(b'\n', &self.text[self.searched..]) {
            if self.lines.len() == MAX_LINES {
                self.is_cut = true;
                break;
            }
            self.searched += length + 1;
            self.parse_line(self.searched);
        }
        self.searched = self.text.len();
        Ok(())
    }

    /// Parses the rest of the current file. A file that is not text is discarded.
    fn end_file(&mut self, name: String) -> Result<(), Unusable> {
        let result = self.decode(&[], true);
        if self.is_cut || result.is_err() {
            // The last line is incomplete.
            self.text.truncate(self.line_start);
        } else if self.line_start < self.text.len() {
            self.parse_line(self.text.len());
        }
        if result.is_ok() {
            let first_line = self.files.last().map_or(1, |file| file.lines.end);
            self.files.push(SourceFile { name, lines: first_line..self.lines.len() as u32 + 1 });
            self.records.end_file();
        }
        self.decoder = Decoder::default();
        self.file_start = self.text.len();
        self.searched = self.text.len();
        result
    }

    fn parse_line(&mut self, end: usize) {
        let start = std::mem::replace(&mut self.line_start, end);
        self.lines.push(start as u32);
        let bytes = trim(&self.text[start..end]);
        if bytes.len() > MAX_LINE_BYTES {
            self.records.skipped += 1;
            self.records.limits.add(Limit::LineBytes, self.lines.len() as u32);
        } else if !bytes.is_empty() {
            // Validating UTF-8 is faster than the lossy conversion.
            let text =
                str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Into::into);
            self.records.parse(self.lines.len() as u32, &text);
        }
    }

    /// Parses the text again, with the rotated files of one server joined, since a rotation may
    /// come between any two lines. Each of `logs` lists one server's files, oldest first.
    fn read_again(self, logs: &[Vec<usize>]) -> Self {
        let mut reader = Self::with_mappings(self.records.into_mappings());
        let start = |line: u32| {
            self.lines.get(line as usize - 1).map_or(self.text.len(), |offset| *offset as usize)
        };
        for log in logs {
            for SourceFile { name, lines } in log.iter().map(|file| &self.files[*file]) {
                let first_line = reader.lines.len() as u32 + 1;
                for line in lines.clone() {
                    reader.text.extend_from_slice(&self.text[start(line)..start(line + 1)]);
                    reader.parse_line(reader.text.len());
                }
                let lines = first_line..reader.lines.len() as u32 + 1;
                reader.files.push(SourceFile { name: name.clone(), lines });
            }
            log.iter().for_each(|_| reader.records.end_file());
        }
        Self { is_cut: self.is_cut, ..reader }
    }

    /// Assembles the log, even if it has no events.
    fn into_log(mut self, notices: Vec<String>) -> Result<Log, Unusable> {
        if trim(&self.text).is_empty() && !self.is_cut {
            return Err(Unusable::Empty);
        }
        if let Some(logs) = rotation::join(&self.files, &self.records) {
            self = self.read_again(&logs);
        }
        if self.is_cut {
            let limit = if self.lines.len() >= MAX_LINES { Limit::Lines } else { Limit::Bytes };
            self.records.limits.add(limit, self.lines.len().max(1) as u32);
        }
        self.records.finish();
        let Self { text, lines, files, is_cut, records, .. } = self;
        Ok(assemble::log(Log { text, lines, files, is_cut, notices, ..Log::empty() }, records))
    }
}

/// Whether a file's first bytes are binary. A crash or a truncating rotation leaves one run of zero
/// bytes in a text log; binary files have several, or other control characters too.
fn is_binary(head: &[u8]) -> bool {
    let zero_runs = head.chunk_by(|byte, next| byte == next).filter(|run| run[0] == 0).count();
    let is_control = |byte: &u8| matches!(byte, 1..=8 | 0x0e..=0x1a | 0x1c..=0x1f);
    zero_runs > 1 || zero_runs == 1 && head.iter().any(is_control)
}

/// Trims whitespace and zero bytes from both ends of a line.
pub(crate) fn trim(line: &[u8]) -> &[u8] {
    let is_text = |byte: &u8| *byte != 0 && !byte.is_ascii_whitespace();
    let start = line.iter().position(is_text).unwrap_or(line.len());
    &line[start..line.iter().rposition(is_text).map_or(start, |last| last + 1)]
}
