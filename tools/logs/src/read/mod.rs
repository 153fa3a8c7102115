//! The first stage of the log reader: decodes bytes into lines, and parses each line into events in
//! file order.
//!
//! `Reader` decodes the bytes, `tails` keeps as much of each file as the limits allow, and `parser`
//! splits that into lines. `envelope` strips what a log collector has put around each, and `time`
//! finds its timestamp. `records` passes the line to the formats, and collects the events that they
//! write to an `output`. `stream` holds the little state that spans lines.

pub(crate) mod directory;
pub(crate) mod envelope;
pub(crate) mod error_text;
mod files;
mod limits;
pub(crate) mod line;
pub(crate) mod names;
pub(crate) mod output;
mod parser;
pub(crate) mod quotes;
mod records;
mod rotation;
mod stream;
mod tails;
pub(crate) mod tester;
pub(crate) mod time;
mod unread;
mod unsupported;
mod zone;

pub(crate) use envelope::plain_text;
pub(crate) use files::may_be_log;
pub use files::{FileSet, Options};
pub(crate) use limits::SizeLimit;
pub(crate) use records::{Origin, Records, UnreadLine};
pub(crate) use stream::Stream;
#[cfg(test)]
pub(crate) use tails::Size;
pub use unread::Shape;
pub(crate) use unread::is_summary;
pub use zone::TimeZone;

use crate::assemble;
use crate::format::Mappings;
use crate::log::{Log, Unusable};
use parser::Parser;
use raftbank_input::Decoder;
use tails::Tails;

/// The maximum number of bytes kept of a log, after decompression and over all its files. Beyond
/// that, each large file keeps its end.
pub const MAX_BYTES: usize = 256 << 20;

/// The most bytes that are read in search of a file's end, since a pipe may have none.
const MAX_FILE_BYTES: u64 = 4 << 30;

/// The maximum number of malformed lines kept in [`Log::faults`].
pub const FAULTS_KEPT: usize = 100;

const MAX_LINES: usize = 16_000_000;

/// Longer lines are skipped.
pub(crate) const MAX_LINE_BYTES: usize = 1 << 20;

/// The number of bytes at the start of a file that decide whether it is text.
const HEAD_BYTES: usize = 1024;

/// A log parser that accepts chunks of any size. [`FileSet`] does the same for several files, which
/// may be compressed.
///
/// Parsing starts when the input ends, because each file's share of the limit depends on all files.
#[derive(Debug, Default)]
pub struct Reader {
    decoder: Decoder,
    /// The number of bytes pushed for the current file, before decoding.
    pushed: u64,
    start: Start,
    tails: Tails,
    parser: Parser,
}

/// The result of inspecting the current file's first bytes.
#[derive(Clone, Debug)]
enum Start {
    /// They are too few to tell whether the file is text.
    Undecided(Vec<u8>),
    Text,
}

impl Default for Start {
    fn default() -> Self {
        Self::Undecided(Vec::new())
    }
}

impl Reader {
    /// Creates an empty reader.
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a reader with custom keywords, each mapped to one of [`KINDS`](super::KINDS):
    /// `("RequestVote", "VOTE")`.
    #[cfg(test)]
    pub(crate) fn with_words(words: &[(&str, &str)]) -> Self {
        Self::with_mappings(Mappings {
            words: crate::format::Words::new(words),
            patterns: Vec::new(),
        })
    }

    fn with_mappings(mappings: Mappings) -> Self {
        Self { parser: Parser::new(mappings), ..Self::default() }
    }

    /// Takes the next chunk.
    ///
    /// # Errors
    /// If the input is not text.
    pub fn push(&mut self, piece: &[u8]) -> Result<(), Unusable> {
        // Small steps keep the decoder's copy small.
        for step in piece.chunks(MAX_LINE_BYTES) {
            self.pushed += step.len() as u64;
            if !self.has_given_up() {
                self.decode(step, false)?;
            }
        }
        Ok(())
    }

    /// Whether the current file is too long to look for its end.
    fn has_given_up(&self) -> bool {
        self.pushed > MAX_FILE_BYTES
    }

    /// Returns the number of bytes kept so far.
    pub fn bytes(&self) -> usize {
        let undecided = if let Start::Undecided(head) = &self.start { head.len() } else { 0 };
        undecided + self.tails.bytes() + self.parser.text.len()
    }

    /// Finishes reading and returns the log.
    ///
    /// # Errors
    /// If the input is empty, is not text, or contains no events.
    pub fn finish(mut self) -> Result<Log, Unusable> {
        self.end_file(String::new())?;
        let log = self.into_log(Log::empty())?;
        log.unusable().map_or(Ok(log), Err)
    }

    /// Appends a chunk to the current file.
    fn decode(&mut self, piece: &[u8], is_last: bool) -> Result<(), Unusable> {
        let piece = self.decoder.decode(piece, is_last).into_bytes();
        let Start::Undecided(head) = &mut self.start else {
            self.tails.push(&piece);
            return Ok(());
        };

        // A file takes no room from the others until it is known to be text.
        head.extend_from_slice(&piece);
        if is_binary(&head[..head.len().min(HEAD_BYTES)]) {
            return Err(Unusable::Binary);
        }
        if head.len() >= HEAD_BYTES || is_last {
            self.tails.begin_file();
            self.tails.push(head);
            self.start = Start::Text;
        }
        Ok(())
    }

    /// Ends the current file. A file that is not text is discarded.
    fn end_file(&mut self, name: String) -> Result<(), Unusable> {
        let result = self.decode(&[], true);
        if result.is_ok() {
            let is_unfinished = self.has_given_up();
            let file = self.tails.last();
            file.name = name;
            file.is_unfinished = is_unfinished;
            file.code_page = self.decoder.code_page();
        }
        self.decoder = Decoder::default();
        self.pushed = 0;
        self.start = Start::default();
        result
    }

    /// Parses the next part of the files, which must all have ended. Returns false if none is left.
    fn parse_more(&mut self) -> bool {
        // A text that grows by doubling could take twice its room.
        self.parser.text.reserve_exact(self.tails.bytes());
        if let Some(text) = self.tails.take_text() {
            self.parser.push(&text);
            return true;
        }
        let Some(file) = self.tails.take_file() else { return false };
        self.parser.end_file(file);
        true
    }

    /// Assembles the log, even if it has no events. `log` has what is known about skipped files.
    fn into_log(mut self, log: Log) -> Result<Log, Unusable> {
        while self.parse_more() {}
        let Parser { text, lines, files, mut records, .. } = self.parser.join_rotated_files();
        let is_unfinished = files.iter().any(|file| file.is_unfinished);
        let size_limit = self.tails.limit.or(is_unfinished.then_some(SizeLimit::Bytes));
        let is_cut = size_limit.is_some();
        if trim(&text).is_empty() && !is_cut {
            return Err(Unusable::Empty);
        }
        records.finish();
        let log = Log { text, lines, files, is_cut, size_limit, ..log };
        Ok(assemble::log(log, records))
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
