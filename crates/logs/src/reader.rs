//! Reads a log piece by piece.

use super::event::{Event, Server, What};
use super::line::{Reading, Words};
use super::log::{Fault, Log, UnknownWords, Unusable};
use super::names::Names;
use super::{guide, json, line, time};
use raftbank_input::Decoder;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most bytes that are read of a log.
pub const MAX_BYTES: usize = 256 << 20;

/// The most lines that are read of a log.
const MAX_LINES: usize = 16_000_000;

/// How many lines that almost say something are kept.
pub const FAULTS_KEPT: usize = 100;

/// How many words are kept that stand where a kind should.
const WORDS_KEPT: usize = 100;

/// A line longer than this is none that anybody printed to be read.
const MAX_LINE: usize = 1 << 20;

/// By so many bytes one can tell whether they are text.
const HEAD: usize = 1024;

/// No index is above this one, so that counting on from it never overflows.
const MAX_INDEX: u64 = u64::MAX / 4;

/// What is assumed to lie between two lines if the second has no time.
const UNTIMED_US: u64 = 1000;

/// Reads a log. Give it pieces of any size as they come: each call takes as long as its piece is.
#[derive(Clone, Debug, Default)]
pub struct Reader {
    decoder: Decoder,
    /// How many bytes were pushed, before decoding.
    pushed: usize,
    text: Vec<u8>,
    /// Where each line begins that was read.
    lines: Vec<u32>,
    /// Where the next one does.
    begun: usize,
    /// The log's own words for kinds of lines.
    own_words: Words,
    /// Words that stand where a kind should, and how often they do.
    unknown_words: BTreeMap<String, usize>,
    names: Names,
    events: Vec<Event>,
    runs: Vec<usize>,
    streak: Streak,
    skipped: usize,
    faults: Vec<Fault>,
    fault_count: usize,
    /// How many events have a time that is a plain number.
    plain: usize,
    is_cut: bool,
}

/// Servers that start with nothing, one right behind the other. If all of them do, this is another
/// cluster.
#[derive(Clone, Copy, Debug, Default)]
struct Streak {
    from: usize,
    servers: u32,
}

impl Reader {
    /// A reader that has read nothing.
    pub fn new() -> Self {
        Self::default()
    }

    /// A reader of a log that has words of its own, each with the kind of [`KINDS`](super::KINDS)
    /// that it stands for: `("RequestVote", "VOTE")`.
    pub fn with_words(words: &[(&str, &str)]) -> Self {
        Self { own_words: Words::new(words), ..Self::default() }
    }

    /// Reads another piece.
    ///
    /// # Errors
    /// If this is no text.
    pub fn push(&mut self, piece: &[u8]) -> Result<(), Unusable> {
        if self.is_cut {
            return Ok(());
        }
        let taken = piece.len().min(MAX_BYTES - self.pushed);
        self.pushed += taken;
        self.is_cut = taken < piece.len();
        let text = self.decoder.decode(&piece[..taken], false);
        self.push_utf8(&text)
    }

    fn push_utf8(&mut self, piece: &[u8]) -> Result<(), Unusable> {
        let room = MAX_BYTES - self.text.len();
        self.is_cut |= piece.len() > room;
        let mut searched = self.text.len();
        self.text.extend_from_slice(&piece[..piece.len().min(room)]);
        if searched < HEAD {
            self.check_is_text()?;
        }
        while let Some(length) = self.text[searched..].iter().position(|byte| *byte == b'\n') {
            if self.lines.len() == MAX_LINES {
                self.is_cut = true;
                break;
            }
            searched += length + 1;
            self.read_line(searched);
        }
        Ok(())
    }

    /// How many bytes were read.
    pub fn bytes(&self) -> usize {
        self.text.len()
    }

    /// The whole log.
    ///
    /// # Errors
    /// If nothing in it says what a server did.
    pub fn finish(mut self) -> Result<Log, Unusable> {
        let rest = self.decoder.decode(&[], true);
        self.push_utf8(&rest)?;
        if self.is_cut {
            // The last line is not whole.
            self.text.truncate(self.begun);
        } else if self.begun < self.text.len() {
            self.read_line(self.text.len());
        }
        if self.text.iter().all(u8::is_ascii_whitespace) {
            return Err(Unusable::Empty);
        }
        if self.events.is_empty() {
            let nearest = self.faults.into_iter().next();
            let unknown_words = by_frequency(self.unknown_words);
            return Err(Unusable::NoEvent { lines: self.lines.len(), nearest, unknown_words });
        }
        Ok(self.into_log())
    }

    fn into_log(self) -> Log {
        let counts_plainly = self.plain * 2 > self.events.len();
        let (servers, renumbered) = self.names.sorted();
        let mut log = Log {
            text: self.text,
            lines: self.lines,
            servers,
            events: self.events,
            runs: self.runs,
            skipped: self.skipped,
            unknown_words: by_frequency(self.unknown_words),
            faults: self.faults,
            fault_count: self.fault_count,
            is_cut: self.is_cut,
        };
        log.put_in_order();
        log.renumber(&renumbered);
        let ends = (log.events.first(), log.events.last());
        let span_us = ends.0.zip(ends.1).map_or(0, |(first, last)| last.at_us - first.at_us);
        if counts_plainly && time::counts_microseconds(log.events.len(), span_us) {
            log.events.iter_mut().for_each(|event| event.at_us /= 1000);
        }
        log.begin_at_zero();
        log
    }

    fn check_is_text(&self) -> Result<(), Unusable> {
        let has_zero = self.text.iter().take(HEAD).any(|byte| *byte == 0);
        if has_zero { Err(Unusable::Binary) } else { Ok(()) }
    }

    /// Reads the line that is under way and ends here.
    fn read_line(&mut self, until: usize) {
        let from = std::mem::replace(&mut self.begun, until);
        self.lines.push(from as u32);
        let bytes = self.text[from..until].trim_ascii();
        if bytes.is_empty() {
            return;
        }
        if bytes.len() > MAX_LINE {
            self.skipped += 1;
            return;
        }
        let text = String::from_utf8_lossy(bytes);
        let text = without_colours(text.trim_start_matches('\u{feff}'));
        let reading = match text.starts_with('{') {
            true => json::read(&text, &mut self.names),
            false => match line::read(&text, &mut self.names, &self.own_words) {
                Reading::Nothing => guide::read(&text, &mut self.names),
                reading => {
                    self.plain += 1;
                    reading
                }
            },
        };
        if matches!(reading, Reading::Nothing | Reading::Event { what: What::Note, .. }) {
            count_word(&mut self.unknown_words, &text);
        }
        if begins_test(&text) {
            self.begin_run(self.events.len());
        }
        self.note(reading);
    }

    fn note(&mut self, reading: Reading) {
        let line = self.lines.len() as u32;
        match reading {
            Reading::Event { what, .. } if what.highest_index() > MAX_INDEX => {
                self.note(Reading::Fault("no log has so many entries".to_owned()));
            }
            Reading::Event { at_us, server, what } => {
                let before = self.events.last().map_or(0, |event| event.at_us);
                let at_us = at_us.unwrap_or(before.saturating_add(UNTIMED_US));
                if self.runs.is_empty() {
                    self.runs.push(0);
                }
                self.notice_start(server, what);
                self.events.push(Event { at_us, line, server, what });
            }
            Reading::Fault(why) => {
                self.fault_count += 1;
                if self.faults.len() < FAULTS_KEPT {
                    self.faults.push(Fault { line, why });
                }
            }
            Reading::Nothing => self.skipped += 1,
        }
    }

    /// Begins another run with the event at `from`, unless one begins there.
    fn begin_run(&mut self, from: usize) {
        if from > self.runs.last().copied().unwrap_or_default() {
            self.runs.push(from);
        }
    }

    /// Begins another run if all servers have started with nothing.
    fn notice_start(&mut self, server: Server, what: What) {
        let starts_empty = match what {
            What::Start { term: 0, last } => last.is_none_or(|last| last.index == 0),
            _ => false,
        };
        if !starts_empty {
            self.streak = Streak::default();
            return;
        }
        if self.streak.servers == 0 {
            self.streak.from = self.events.len();
        }
        self.streak.servers |= 1 << server.0;
        if self.streak.servers.count_ones() as usize == self.names.len() {
            self.begin_run(self.streak.from);
        }
    }
}

/// Counts the word of a line that stands where a kind should.
fn count_word(words: &mut BTreeMap<String, usize>, line: &str) {
    let Some(word) = line::unknown_word(line) else { return };
    if let Some(count) = words.get_mut(word) {
        *count += 1;
    } else if words.len() < WORDS_KEPT {
        words.insert(word.to_owned(), 1);
    }
}

fn by_frequency(words: BTreeMap<String, usize>) -> UnknownWords {
    let mut words: Vec<_> = words.into_iter().collect();
    words.sort_by_key(|(_, count)| Reverse(*count));
    words
}

/// True for what Go prints before each test.
fn begins_test(line: &str) -> bool {
    line.starts_with("=== RUN") || line.starts_with("Test (")
}

/// The line without what makes terminals colour it.
fn without_colours(line: &str) -> Cow<'_, str> {
    if !line.contains('\u{1b}') {
        return Cow::Borrowed(line);
    }
    let mut plain = String::with_capacity(line.len());
    for (place, part) in line.split('\u{1b}').enumerate() {
        let skipped = if place == 0 { 0 } else { part.find('m').map_or(0, |end| end + 1) };
        plain.push_str(&part[skipped..]);
    }
    Cow::Owned(plain)
}
