//! Collects the events of a log in line order, before `assemble` resolves their speakers and times.

use super::envelope::{self, Envelope};
use super::line::Line;
use super::names::MAX_SERVERS;
use super::output::{Groups, Output};
use super::tester::{self, TestMarker};
use super::time::{TimeFinder, Timestamp};
use super::unread::Unread;
use super::{FAULTS_KEPT, TimeZone};
use crate::context::{Context, Detail, Failure, Format};
use crate::event::{Event, EventKind, Server};
use crate::format::{self, Mappings};
use crate::log::Fault;
use std::collections::{BTreeMap, BTreeSet};

/// The largest accepted log index, low enough that arithmetic on it cannot overflow.
const MAX_INDEX: u64 = u64::MAX / 4;

/// The maximum number of distinct prefixes tracked in one file.
const MAX_SOURCES: usize = 1000;

/// The events and other results of parsing all lines so far.
#[derive(Clone, Debug, Default)]
pub(crate) struct Records {
    /// `events`, `contexts` and `origins` are parallel vectors. `Event::at_us` is not set yet.
    pub events: Vec<Event>,
    pub contexts: Vec<Context>,
    pub origins: Vec<Origin>,
    pub streams: Vec<Stream>,
    /// The test markers, with their line numbers.
    pub marks: Vec<(u32, TestMarker)>,
    pub skipped: usize,
    pub faults: Vec<Fault>,
    pub fault_count: usize,
    pub unread: Unread,
    pub zone: Option<TimeZone>,
    mappings: Mappings,
    output: Output,
    finder: TimeFinder,
    file: usize,
    /// The streams of the current file, by their sources.
    sources: BTreeMap<String, usize>,
}

/// The stream and Raft group that an event comes from.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Origin {
    pub stream: u32,
    pub group: u16,
    /// False if `Event::server` is not known yet.
    pub has_speaker: bool,
}

/// The lines of one file that have the same prefix.
#[derive(Clone, Debug)]
pub(crate) struct Stream {
    pub file: usize,
    pub source: Option<String>,
    /// The program's last timestamp, and the collector's timestamp for the same line.
    last: Option<Timestamp>,
    last_collected: Option<Timestamp>,
    /// The format of the last event, if that is from a production server with one Raft group.
    production: Option<Format>,
    /// The last line with a timestamp, if it came after the last event.
    end: Option<(u32, Timestamp)>,
}

impl Records {
    pub fn new(mappings: Mappings) -> Self {
        Self { mappings, ..Self::default() }
    }

    /// Finishes a file. A healthy server prints nothing about Raft for hours, so each stream's last
    /// line becomes a note that shows how long the server ran.
    pub fn end_file(&mut self) {
        for stream in std::mem::take(&mut self.sources).into_values().take(MAX_SERVERS) {
            let Stream { production: Some(format), end: Some((line, time)), .. } =
                self.streams[stream]
            else {
                continue;
            };
            let position = self.events.partition_point(|event| event.line < line);
            self.events.insert(
                position,
                Event { at_us: 0, line, server: Server(0), what: EventKind::Note },
            );
            let (detail, is_guess, follows_gap, message) = Default::default();
            let context = Context {
                format,
                detail,
                time: Some(time),
                is_guess,
                follows_gap,
                message,
                failure: None,
            };
            self.contexts.insert(position, context);
            self.origins
                .insert(position, Origin { stream: stream as u32, group: 0, has_speaker: false });
            self.skipped -= 1;
        }
        self.file += 1;
    }

    pub fn at(&self, position: u32) -> (&Event, &Context) {
        (&self.events[position as usize], &self.contexts[position as usize])
    }

    pub fn file_of(&self, position: u32) -> usize {
        self.streams[self.origins[position as usize].stream as usize].file
    }

    /// Turns the events at these positions into notes of the first server, because they name a
    /// server beyond the limit.
    pub fn discard_events(&mut self, positions: &BTreeSet<usize>) {
        for position in positions {
            let event = &mut self.events[*position];
            (event.server, event.what, self.contexts[*position].detail) =
                (Server(0), EventKind::Note, None);
            let why = format!("it names another server, but the limit is {MAX_SERVERS} servers");
            self.fault(self.events[*position].line, why);
        }
    }

    pub fn take_groups(&mut self) -> Groups {
        std::mem::take(&mut self.output.groups)
    }

    pub fn parse(&mut self, number: u32, text: &str) {
        let text = envelope::without_colours(text.trim_start_matches('\u{feff}'));
        let mut finder = std::mem::take(&mut self.finder);
        envelope::open(text.trim_ascii(), &mut finder, |line, envelope| {
            self.output.reset();
            let mark = tester::parse(line);
            let format =
                mark.is_none().then(|| format::parse(line, &self.mappings, &mut self.output));
            match (mark, format.flatten()) {
                (Some(mark), _) => {
                    self.skipped += 1;
                    self.marks.push((number, mark));
                }
                (None, Some(format)) => self.add(number, line, envelope, format, text.trim_ascii()),
                (None, None) => {
                    self.unread.add(number, line);
                    match self.output.fault.take() {
                        Some(why) => self.fault(number, why),
                        None => self.skip(number, line, envelope),
                    }
                }
            }
        });
        self.finder = finder;
    }

    fn add(&mut self, number: u32, line: &Line, envelope: Envelope, format: Format, text: &str) {
        self.output.fault = None;
        if self.output.events.iter().any(|(kind, _)| kind.highest_index() > MAX_INDEX) {
            self.output.discard();
            return self.fault(number, "its log index is too large".to_owned());
        }
        if format == Format::Prose
            && self.output.events.iter().all(|(it, _)| *it == EventKind::Note)
        {
            self.unread.add(number, line);
        }
        let stream = self.stream(envelope.source);
        let Output { group, speaker, time, is_guess, ref events, .. } = self.output;
        let time = self.streams[stream].time(time.or(line.time), envelope.time);
        self.streams[stream].production =
            Some(format).filter(|it| it.is_production() && group == 0);
        self.streams[stream].end = None;
        let zone = time.and_then(|time| TimeZone::of(time, envelope.offset_s));
        self.zone = self.zone.into_iter().chain(zone).reduce(TimeZone::merge);
        let message = span(text, &line.message).unwrap_or_default();
        for (kind, detail) in events.iter().copied() {
            let server = speaker.unwrap_or(Server(0));
            self.events.push(Event { at_us: 0, line: number, server, what: kind });
            let follows_gap = false;
            let is_failure = matches!(detail, Some(Detail::Unreachable { .. }));
            let failure = is_failure.then(|| Failure::of(line)).flatten();
            self.contexts.push(Context {
                format,
                detail,
                time,
                is_guess,
                follows_gap,
                message,
                failure,
            });
            let (stream, group) = (stream as u32, group as u16);
            self.origins.push(Origin { stream, group, has_speaker: speaker.is_some() });
        }
    }

    fn skip(&mut self, number: u32, line: &Line, envelope: Envelope) {
        self.skipped += 1;
        let Some(stream) = self.sources.get(envelope.source.unwrap_or_default()) else { return };
        let stream = &mut self.streams[*stream];
        let time =
            line.time.filter(|time| stream.last.is_some_and(|last| last.clock == time.clock));
        stream.end = time.map(|time| (number, time.nearest_to(stream.last))).or(stream.end);
    }

    fn fault(&mut self, line: u32, why: String) {
        self.fault_count += 1;
        if self.faults.len() < FAULTS_KEPT {
            self.faults.push(Fault { line, why });
        }
    }

    fn stream(&mut self, source: Option<&str>) -> usize {
        let source =
            source.filter(|it| self.sources.len() < MAX_SOURCES || self.sources.contains_key(*it));
        let key = source.unwrap_or_default();
        if let Some(stream) = self.sources.get(key) {
            return *stream;
        }
        self.sources.insert(key.to_owned(), self.streams.len());
        let (file, source) = (self.file, source.map(str::to_owned));
        let (last, last_collected, production, end) = Default::default();
        self.streams.push(Stream { file, source, last, last_collected, production, end });
        self.streams.len() - 1
    }
}

impl Stream {
    /// Returns a line's time on the program's clock. A line without its own timestamp, such as a
    /// panic, is placed by the collector's time since the previous line, because the collector may
    /// be in another zone.
    fn time(&mut self, own: Option<Timestamp>, collected: Option<Timestamp>) -> Option<Timestamp> {
        let collected = collected.map(|it| it.nearest_to(self.last_collected));
        let time = match (own, self.last.zip(self.last_collected)) {
            (Some(own), _) => own.nearest_to(self.last),
            (None, Some((last, then))) => last.offset(collected?.us.wrapping_sub(then.us) as i64),
            (None, None) => collected?,
        };
        (self.last, self.last_collected) = (Some(time), collected);
        Some(time)
    }
}

/// Returns the byte range of `part` within `text`, if it is a slice of it.
fn span(text: &str, part: &str) -> Option<(u16, u16)> {
    let start = part.as_ptr().addr().checked_sub(text.as_ptr().addr())?;
    let end = Some(start + part.len()).filter(|end| *end <= text.len())?;
    Some((start.try_into().ok()?, end.try_into().ok()?))
}
