//! Reads several files as one log, decompressing gzip files.

use super::Reader;
use crate::format::{Mappings, Pattern, Words};
use crate::log::{Log, Unusable};
use flate2::write::MultiGzDecoder;
use std::io::Write;

const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// Deflate expands at most about a thousandfold, so this much input yields a few megabytes.
const GZIP_STEP: usize = 4096;

/// The extensions of files that may lie beside logs, and are none.
const NO_LOGS: [&str; 17] = [
    "png", "jpg", "jpeg", "gif", "svg", "md", "conf", "hcl", "toml", "yaml", "yml", "db", "go",
    "java", "py", "rs", "sh",
];

/// User-defined keywords and patterns for a log's own wording.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Options {
    /// Keywords, each with the name in [`KINDS`](crate::KINDS) that it maps to.
    pub words: Vec<(String, String)>,
    /// Patterns, tried in order before all built-in formats.
    pub patterns: Vec<Pattern>,
}

/// Reads files one after the other, each in chunks of any size.
///
/// A file that is damaged or not text is named in [`Log::notices`], and the others are still read.
#[derive(Debug)]
pub struct FileSet {
    reader: Reader,
    current: Option<(String, Packing)>,
    /// The notices and the gap that skipped files have caused so far.
    log: Log,
    has_binary: bool,
}

/// The compression and the decoding state of the current file.
#[derive(Debug)]
enum Packing {
    /// The first bytes, buffered until there are enough to detect gzip.
    Unknown(Vec<u8>),
    Plain,
    Gzip(Box<MultiGzDecoder<Vec<u8>>>),
    Damaged,
    Binary,
}

impl FileSet {
    pub fn new(options: &Options) -> Self {
        let words: Vec<_> = options.words.iter().map(|(word, kind)| (&**word, &**kind)).collect();
        let mappings = Mappings { words: Words::new(&words), patterns: options.patterns.clone() };
        let reader = Reader::with_mappings(mappings);
        Self { reader, current: None, log: Log::empty(), has_binary: false }
    }

    /// Creates a set with lower size limits.
    #[cfg(test)]
    pub(crate) fn with_room(room: super::Size) -> Self {
        let mut set = Self::new(&Options::default());
        set.reader.tails = super::Tails::with_room(room);
        set
    }

    /// Starts a new file, to which the following chunks belong.
    pub fn begin_file(&mut self, name: &str) {
        self.end_file();
        self.current = Some((name.to_owned(), Packing::Unknown(Vec::new())));
    }

    /// Takes the next chunk. Returns false if the rest of the file is not needed, because it is
    /// unusable or seems to have no end.
    pub fn push(&mut self, piece: &[u8]) -> bool {
        let unnamed = || (String::new(), Packing::Unknown(Vec::new()));
        let (_, packing) = self.current.get_or_insert_with(unnamed);
        packing.push(piece, &mut self.reader);
        !self.reader.has_given_up() && !matches!(packing, Packing::Damaged | Packing::Binary)
    }

    /// Ends the input, and parses a small part of it. Returns the fraction that is parsed, or `None`
    /// once all is. A caller that shows no progress can leave it all to [`Self::finish`].
    pub fn advance(&mut self) -> Option<f64> {
        self.end_file();
        let reader = &mut self.reader;
        reader.parse_more().then(|| reader.parser.text.len() as f64 / reader.bytes().max(1) as f64)
    }

    /// Finishes reading and returns the log. A log without events may still have test verdicts and
    /// unread lines: see [`Log::unusable`].
    ///
    /// # Errors
    /// If no file has any text.
    pub fn finish(mut self) -> Result<Log, Unusable> {
        self.end_file();
        let log = self.reader.into_log(self.log);
        log.map_err(|why| if self.has_binary { Unusable::Binary } else { why })
    }

    fn end_file(&mut self) {
        let Some((name, packing)) = self.current.take() else { return };
        // A file that the size limit cut short does not count as damaged.
        let is_whole = packing.finish(&mut self.reader) || self.reader.has_given_up();
        let is_text = self.reader.end_file(name.clone()).is_ok();
        self.has_binary |= !is_text || !is_whole;
        let notice = match (is_text, is_whole) {
            (false, _) => format!("{name} is not text, and was skipped."),
            (true, false) => format!("{name} is damaged or cut off. Only its start was read."),
            (true, true) => return,
        };
        self.log.notices.push(notice);
        if may_be_log(&name) {
            self.log.gap.get_or_insert(format!("{name} could not be read, and may be a log"));
        }
    }
}

/// Whether a file with this name may be a log.
pub(crate) fn may_be_log(name: &str) -> bool {
    let extension = name.rsplit_once('.').map_or("", |(_, extension)| extension);
    !NO_LOGS.iter().any(|known| known.eq_ignore_ascii_case(extension))
}

impl Packing {
    fn push(&mut self, piece: &[u8], reader: &mut Reader) {
        match self {
            Self::Unknown(head) => {
                head.extend_from_slice(piece);
                if head.len() >= GZIP_MAGIC.len() {
                    let head = std::mem::take(head);
                    *self = if head.starts_with(&GZIP_MAGIC) {
                        Self::Gzip(Box::new(MultiGzDecoder::new(Vec::new())))
                    } else {
                        Self::Plain
                    };
                    self.push(&head, reader);
                }
            }
            Self::Plain if reader.push(piece).is_err() => *self = Self::Binary,
            Self::Gzip(decoder) => {
                for step in piece.chunks(GZIP_STEP) {
                    let is_valid = decoder.write_all(step).and_then(|()| decoder.flush()).is_ok();
                    if reader.push(&std::mem::take(decoder.get_mut())).is_err() {
                        return *self = Self::Binary;
                    }
                    if !is_valid || reader.has_given_up() {
                        return *self = Self::Damaged;
                    }
                }
            }
            Self::Plain | Self::Damaged | Self::Binary => {}
        }
    }

    /// Flushes the rest of the file to the reader. Returns false if the file is truncated or
    /// damaged.
    fn finish(self, reader: &mut Reader) -> bool {
        // Errors can be ignored, because the reader checks for binary data again at the end of the
        // file.
        match self {
            Self::Unknown(head) => _ = reader.push(&head),
            Self::Gzip(decoder) => match decoder.finish() {
                Ok(rest) => _ = reader.push(&rest),
                Err(_) => return false,
            },
            Self::Damaged => return false,
            Self::Plain | Self::Binary => {}
        }
        true
    }
}
