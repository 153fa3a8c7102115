//! Splits decoded text into lines, and passes each to the [`Records`].

use super::limits::Limit;
use super::tails::Tail;
use super::{MAX_LINE_BYTES, Records, rotation, trim};
use crate::format::Mappings;
use crate::log::SourceFile;

/// The text that is parsed so far, and its events.
#[derive(Clone, Debug, Default)]
pub(super) struct Parser {
    pub text: Vec<u8>,
    /// The byte offset at which each parsed line begins.
    pub lines: Vec<u32>,
    pub files: Vec<SourceFile>,
    pub records: Records,
    /// The offset into `text` at which the next line begins.
    line_start: usize,
}

impl Parser {
    pub(super) fn new(mappings: Mappings) -> Self {
        Self { records: Records::new(mappings), ..Self::default() }
    }

    /// Appends text to the current file, and parses the lines that it completes.
    pub(super) fn push(&mut self, text: &[u8]) {
        let offset = self.text.len();
        self.text.extend_from_slice(text);
        memchr::memchr_iter(b'\n', text).for_each(|feed| self.parse_line(offset + feed + 1));
    }

    /// Ends the current file. If it is unfinished, its last line is incomplete, and is dropped.
    pub(super) fn end_file(&mut self, file: Tail) {
        let Tail { name, lines_left_out, is_unfinished, code_page, .. } = file;
        if is_unfinished {
            self.text.truncate(self.line_start);
        } else if self.line_start < self.text.len() {
            self.parse_line(self.text.len());
        }
        let lines = self.unfiled_lines();
        let code_page = code_page.map(|code_page| code_page.name().to_owned());
        self.files.push(SourceFile {
            name,
            lines,
            lines_left_out,
            is_unfinished,
            code_page,
            is_newest_first: false,
        });
        self.records.end_file();
    }

    /// Returns the numbers of the lines since the last file's end.
    fn unfiled_lines(&self) -> std::ops::Range<u32> {
        self.files.last().map_or(1, |file| file.lines.end)..self.lines.len() as u32 + 1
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

    /// Parses the text again if there are rotated files, with those of one server joined, since a
    /// rotation may come between any two lines.
    pub(super) fn join_rotated_files(self) -> Self {
        let Some(logs) = rotation::join(&self.files, &self.records) else { return self };
        let mut parser = Self::new(self.records.into_mappings());
        let start = |line: u32| {
            self.lines.get(line as usize - 1).map_or(self.text.len(), |offset| *offset as usize)
        };
        for log in logs {
            // A gap within a server's log could pass for an outage, or hide a restart. So only the
            // part after its last gap is read.
            let after_gap = log.iter().rposition(|file| self.files[*file].lines_left_out > 0);
            for (position, file) in log.iter().enumerate() {
                let mut file = self.files[*file].clone();
                if Some(position) < after_gap {
                    let count = file.lines.len() as u32;
                    file.lines_left_out = file.lines_left_out.saturating_add(count);
                } else {
                    for line in file.lines {
                        parser.text.extend_from_slice(&self.text[start(line)..start(line + 1)]);
                        parser.parse_line(parser.text.len());
                    }
                }
                file.lines = parser.unfiled_lines();
                parser.files.push(file);
            }
            log.iter().for_each(|_| parser.records.end_file());
        }
        parser
    }
}
