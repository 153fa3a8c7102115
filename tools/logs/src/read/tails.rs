//! Keeps the end of each file, so that all files together stay within the size limits.
//!
//! Text is dropped from the start of whichever file is the largest. So a small file stays whole, and
//! the large ones get equal shares of the rest, in whatever order they come. No file's size has to
//! be known beforehand, which that of a pipe or a gzip file is not.

use super::limits::SizeLimit;
use super::{MAX_BYTES, MAX_LINES};
use raftbank_input::CodePage;
use std::collections::VecDeque;

/// The unit in which text is dropped.
const BLOCK_BYTES: usize = 16 << 10;

/// An amount of text.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Size {
    pub bytes: usize,
    /// The number of line feeds.
    pub lines: usize,
}

/// The text of all files that is not parsed yet.
#[derive(Clone, Debug)]
pub(super) struct Tails {
    files: VecDeque<Tail>,
    size: Size,
    room: Size,
    /// The limit that has made text be dropped, if any.
    pub limit: Option<SizeLimit>,
}

/// The end of one file.
#[derive(Clone, Debug, Default)]
pub(super) struct Tail {
    pub name: String,
    /// The number of lines before the kept text. A line of which a part is gone counts among them.
    pub lines_left_out: u32,
    /// Whether reading stopped before the file's end.
    pub is_unfinished: bool,
    pub code_page: Option<CodePage>,
    blocks: VecDeque<Vec<u8>>,
    size: Size,
    /// Whether the first block begins within a line.
    begins_mid_line: bool,
}

impl Default for Tails {
    fn default() -> Self {
        Self::with_room(Size { bytes: MAX_BYTES, lines: MAX_LINES })
    }
}

impl Tails {
    pub(super) fn with_room(room: Size) -> Self {
        Self { files: VecDeque::new(), size: Size::default(), room, limit: None }
    }

    /// Returns the number of bytes that are kept.
    pub(super) fn bytes(&self) -> usize {
        self.size.bytes
    }

    pub(super) fn begin_file(&mut self) {
        self.files.push_back(Tail::default());
    }

    /// Returns the file that was begun last.
    pub(super) fn last(&mut self) -> &mut Tail {
        self.files.back_mut().expect("a file has been begun")
    }

    /// Appends text to the last file, and drops whatever no longer fits.
    pub(super) fn push(&mut self, text: &[u8]) {
        for part in text.chunks(BLOCK_BYTES) {
            let size = Size::of(part);
            self.size.add(size);
            let file = self.last();
            file.size.add(size);
            match file.blocks.back_mut() {
                Some(block) if block.len() + part.len() <= BLOCK_BYTES => block.extend(part),
                _ => file.blocks.push_back(part.to_vec()),
            }
            self.trim(SizeLimit::Bytes, |size| size.bytes);
            self.trim(SizeLimit::Lines, |size| size.lines);
        }
    }

    /// Drops the start of the largest files, by this `measure`, until all fit.
    fn trim(&mut self, limit: SizeLimit, measure: fn(Size) -> usize) {
        while measure(self.size) > measure(self.room) {
            let largest = self.files.iter_mut().max_by_key(|file| measure(file.size));
            let dropped = largest.expect("the text is in some file").drop_block();
            self.size.remove(dropped);
            self.limit = self.limit.or(Some(limit));
        }
    }

    /// Takes the next text of the first file, which begins at a whole line. Returns `None` at its end.
    pub(super) fn take_text(&mut self) -> Option<Vec<u8>> {
        let file = self.files.front_mut()?;
        let mut block = file.blocks.pop_front()?;
        self.size.bytes -= block.len();
        if file.begins_mid_line {
            let line_end = memchr::memchr(b'\n', &block);
            block.drain(..line_end.map_or(block.len(), |end| end + 1));
            file.begins_mid_line = line_end.is_none();
        }
        Some(block)
    }

    /// Removes the first file.
    pub(super) fn take_file(&mut self) -> Option<Tail> {
        self.files.pop_front()
    }
}

impl Tail {
    fn drop_block(&mut self) -> Size {
        let block = self.blocks.pop_front().expect("the largest file has text");
        let size = Size::of(&block);
        self.size.remove(size);

        // A line that the previous block began has been counted already.
        let was_mid_line = std::mem::replace(&mut self.begins_mid_line, !block.ends_with(b"\n"));
        let begun = size.lines + usize::from(self.begins_mid_line) - usize::from(was_mid_line);
        self.lines_left_out = self.lines_left_out.saturating_add(begun as u32);
        size
    }
}

impl Size {
    fn of(text: &[u8]) -> Self {
        Self { bytes: text.len(), lines: memchr::memchr_iter(b'\n', text).count() }
    }

    fn add(&mut self, more: Self) {
        self.bytes += more.bytes;
        self.lines += more.lines;
    }

    fn remove(&mut self, part: Self) {
        self.bytes -= part.bytes;
        self.lines -= part.lines;
    }
}
