//! Collects the events of a log in line order, before `assemble` resolves their speakers and times.
//!
//! A *cue* is a hint that a line leaves for `assemble`.

use super::envelope::{self, Envelope};
use super::limits::{Limit, LimitsHit};
use super::line::Line;
use super::names::MAX_SERVERS;
use super::output::{Cue, Groups, Output};
use super::stream::{Stream, TimedLine};
use super::tester::{self, TestMarker};
use super::time::{TimeFinder, Timestamp};
use super::unread::{Unread, is_summary};
use super::{FAULTS_KEPT, TimeZone};
use crate::context::{Context, Detail, Failure, Format};
use crate::event::{Event, EventKind, Server};
use crate::format::{self, Mappings, production};
use crate::log::Fault;
use std::collections::{BTreeMap, BTreeSet};

/// The largest accepted log index, low enough that arithmetic on it cannot overflow.
pub(super) const MAX_INDEX: u64 = u64::MAX / 4;

/// The maximum number of distinct prefixes tracked in one file.
pub(super) const MAX_SOURCES: usize = 1000;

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
    /// The cues, by their line numbers.
    pub cues: BTreeMap<u32, Cue>,
    /// The first line of each stream whose format is not supported.
    pub unsupported: Vec<Fault>,
    pub skipped: usize,
    pub faults: Vec<Fault>,
    pub fault_count: usize,
    pub limits: LimitsHit,
    pub unread: Unread,
    /// The lines that no exact format has read, in their order.
    pub unread_lines: Vec<UnreadLine>,
    /// The first line that begins like a JSON record and is none.
    pub first_broken_record: Option<u32>,
    pub zone: Option<TimeZone>,
    mappings: Mappings,
    output: Output,
    finder: TimeFinder,
    file: usize,
    /// The streams of the current file, by their sources.
    sources: BTreeMap<String, usize>,
}

/// A line that was skipped, or read only as free text.
#[derive(Clone, Copy, Debug)]
pub(crate) struct UnreadLine {
    pub number: u32,
    /// Whether it is a JSON record, or has the logger of a supported product.
    pub has_known_logger: bool,
}

/// The stream and Raft group that an event comes from.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Origin {
    pub stream: u32,
    pub group: u16,
    /// False if `Event::server` is not known yet.
    pub has_speaker: bool,
}

impl Records {
    pub(crate) fn new(mappings: Mappings) -> Self {
        Self { mappings, ..Self::default() }
    }

    pub(crate) fn into_mappings(self) -> Mappings {
        self.mappings
    }

    /// Finishes a file. Each server's last line becomes a note that shows how long it ran.
    pub(crate) fn end_file(&mut self) {
        let streams = std::mem::take(&mut self.sources).into_values();
        let servers = streams.filter_map(|stream| Some((stream, self.streams[stream].production?)));
        for (stream, format) in Vec::from_iter(servers.take(MAX_SERVERS)) {
            for (line, detail) in self.streams[stream].last_lines().into_iter().flatten() {
                self.insert_note(stream, format, line, detail);
            }
        }
        self.file += 1;
    }

    /// Finishes reading. Removes the events of unsupported products, and of processes that never
    /// show any Raft, such as Consul's client agents.
    pub(crate) fn finish(&mut self) {
        let is_free_text = !self.marks.is_empty()
            || self.streams.iter().any(|stream| stream.survey.is_free_text());
        let shows_roles = self.shows_roles();
        let mut rejected = BTreeSet::new();
        for (number, stream) in (0..).zip(&mut self.streams) {
            let verdict = stream.survey.verdict(is_free_text);
            stream.has_events &= verdict.is_none();
            if verdict.is_some() || shows_roles && stream.production.is_some() && !stream.has_raft {
                rejected.insert(number);
            } else {
                self.zone = self.zone.into_iter().chain(stream.zone).reduce(TimeZone::merge);
            }
            self.unsupported.extend(verdict);
        }
        if !rejected.is_empty() {
            self.remove_streams(&rejected);
        }
    }

    /// Whether any event is more than a note. If none is, the leaders that Consul's agents announce
    /// are the best evidence there is.
    pub(crate) fn shows_roles(&self) -> bool {
        self.events.iter().any(|event| event.kind != EventKind::Note)
    }

    /// Returns the supported products whose loggers were recognised.
    pub(crate) fn products(&self) -> BTreeSet<Format> {
        let surveys = self.streams.iter().map(|stream| &stream.survey);
        surveys
            .filter_map(|survey| survey.known_product().map_or(survey.logger, |_| None))
            .collect()
    }

    /// Turns a skipped line into a note.
    fn insert_note(
        &mut self,
        stream: usize,
        format: Format,
        (line, time): TimedLine,
        detail: Option<Detail>,
    ) {
        let position = self.count_before(line);
        self.events
            .insert(position, Event { at_us: 0, line, server: Server(0), kind: EventKind::Note });
        let (is_guess, follows_gap, message, failure) = Default::default();
        let context =
            Context { format, detail, time: Some(time), is_guess, follows_gap, message, failure };
        self.contexts.insert(position, context);
        self.origins
            .insert(position, Origin { stream: stream as u32, group: 0, has_speaker: false });
        self.skipped -= 1;
    }

    /// Removes these streams' events, and counts their lines as skipped.
    fn remove_streams(&mut self, streams: &BTreeSet<u32>) {
        let kept: Vec<_> =
            self.origins.iter().map(|origin| !streams.contains(&origin.stream)).collect();
        let mut last_line = None;
        for (event, _) in self.events.iter().zip(&kept).filter(|(_, is_kept)| !**is_kept) {
            self.skipped += usize::from(last_line.replace(event.line) != Some(event.line));
        }
        self.retain(&kept);
    }

    /// Removes in place each event whose position in `kept` is false.
    pub(crate) fn retain(&mut self, kept: &[bool]) {
        retain(&mut self.events, kept);
        retain(&mut self.contexts, kept);
        retain(&mut self.origins, kept);
    }

    /// Returns the number of events before a line. Once a newest-first file has been reversed,
    /// `line` must not be inside it, except as its first line.
    pub(crate) fn count_before(&self, line: u32) -> usize {
        self.events.partition_point(|event| event.line < line)
    }

    pub(crate) fn at(&self, position: u32) -> (&Event, &Context) {
        (&self.events[position as usize], &self.contexts[position as usize])
    }

    pub(crate) fn file_of(&self, position: u32) -> usize {
        self.streams[self.origins[position as usize].stream as usize].file
    }

    /// Turns the events at these positions into notes of the first server, because they name a
    /// server beyond the limit.
    pub(crate) fn discard_events(&mut self, positions: &BTreeSet<usize>) {
        for position in positions {
            let event = &mut self.events[*position];
            event.server = Server(0);
            event.kind = EventKind::Note;
            self.contexts[*position].detail = None;
            self.limits.add(Limit::Servers, event.line);
        }
    }

    pub(crate) fn take_groups(&mut self) -> Groups {
        std::mem::take(&mut self.output.groups)
    }

    pub(crate) fn parse(&mut self, number: u32, text: &str) {
        let text = envelope::plain_text(text.trim_start_matches('\u{feff}'));
        let mut finder = std::mem::take(&mut self.finder);
        envelope::open(text.trim_ascii(), &mut finder, |line, envelope| {
            self.parse_line(number, line, envelope, text.trim_ascii());
        });
        self.finder = finder;
    }

    /// Records a line as a test marker, as events, or as unread. `text` is the whole line.
    fn parse_line(&mut self, number: u32, line: &Line, envelope: Envelope, text: &str) {
        self.output.reset();
        self.output.product = None;
        self.output.limit = None;
        let stream = self.stream(envelope.source);
        let server = self.streams[stream].server_format(envelope);
        // Go's `panic:` line is a test marker in a test, and otherwise the crash of the stream's
        // server.
        let is_fatal = server.is_some() && self.marks.is_empty() && production::is_fatal(line);
        // A product may also panic before its first event.
        let is_failed_start = self.events.is_empty()
            && self.marks.is_empty()
            && self.streams[stream].survey.logger.is_some()
            && production::is_fatal(line);
        if !is_fatal
            && !is_failed_start
            && let Some(mark) = tester::parse(line)
        {
            self.skipped += 1;
            self.streams[stream].survey.has_format = true;
            return self.marks.push((number, mark));
        }

        // Once a stream is known to be a production server's, a line in its style is never free
        // text. If no rule covers such a line, it is an event only if it is fatal.
        let mut format = format::parse(line, &self.mappings, &mut self.output);
        let is_own = server.is_some_and(|server| is_fatal || production::has_style(line, server));
        // After a logger's panic line, Go's runtime repeats the message without a time. That is no
        // second crash.
        let is_echo = is_fatal && line.time.is_none() && self.streams[stream].has_panicked;
        if is_echo || is_own && matches!(format, None | Some(Format::Prose)) {
            self.output.discard();
            if is_fatal && !is_echo {
                production::crash(line, &mut self.output);
            }
            format = if self.output.has_events() { server } else { None };
            self.output.product = server;
        }
        if let Some(limit) = self.output.limit {
            self.limits.add(limit, number);
        }
        // Up to 3.4, etcd leaves the timestamps to the journal.
        let collected =
            if self.output.product == Some(Format::Etcd) { envelope.time } else { None };
        let format = self.place_launch(stream, line.time.or(collected), format);
        self.streams[stream].survey.add(number, line, envelope, format, &self.output);
        if !format.is_some_and(|format| format.is_exact(self.output.is_guess)) && !is_summary(text)
        {
            let has_known_logger = self.output.product.is_some() || line.json.is_some();
            self.unread_lines.push(UnreadLine { number, has_known_logger });
        }
        if line.json.is_none() && line.text.starts_with("{\"") && !self.output.has_events() {
            self.first_broken_record.get_or_insert(number);
        }
        if let Some(format) = format {
            return self.add(number, line, envelope, format, text);
        }

        // The line has no event of its own, but a fatal one still stops the stream's servers.
        if !self.streams[stream].groups.is_empty()
            && self.output.product == Some(Format::RaftRs)
            && production::is_fatal(line)
        {
            // One TiKV process runs a server in each of many Raft groups, and all of them crash.
            production::crash(line, &mut self.output);
            for group in std::mem::take(&mut self.streams[stream].groups) {
                self.output.group = group;
                self.add(number, line, envelope, Format::RaftRs, text);
            }
            return self.streams[stream].groups.clear();
        }

        // A line beyond a limit is neither malformed nor in need of a pattern.
        if self.output.limit.is_some() {
            self.output.fault = None;
            self.skipped += 1;
            return;
        }

        // Anything else is unread. It may still show that the server was running.
        self.unread.add(number, line);
        if let Some(why) = self.output.fault.take() {
            return self.fault(number, why);
        }
        self.skipped += 1;
        let (stream, product) = (&mut self.streams[stream], self.output.product);
        let is_own = product.is_some() && (product == server || stream.production.is_none());
        stream.note_quiet_line(number, line, collected, is_own);
    }

    /// Adjusts the line's events so that each process has exactly one launch, on a line with a
    /// time. Returns the line's format, or `None` if its launch is put off to a later line.
    fn place_launch(
        &mut self,
        stream: usize,
        time: Option<Timestamp>,
        format: Option<Format>,
    ) -> Option<Format> {
        const LAUNCH: (EventKind, Option<Detail>) = (EventKind::Note, Some(Detail::Launch));
        let (stream, events) = (&mut self.streams[stream], &mut self.output.events);

        // A start banner without a time waits for the next line that has one.
        let Some(time) = time.map(|time| stream.complete_time(time)) else {
            if *events != [LAUNCH] {
                return format;
            }
            stream.banner = format;
            return None;
        };
        let banner = if self.output.product.is_some() { stream.take_banner(time) } else { None };
        if banner.is_some() && events.first() != Some(&LAUNCH) {
            events.insert(0, LAUNCH);
        }

        // Further lines of the same launch show only that the process is alive.
        if events.first() == Some(&LAUNCH) && stream.continues_launch(time) {
            events[0].1 = Some(Detail::Alive);
        }
        format.or(banner)
    }

    /// Stores the events that a format has written to `self.output` for this line.
    fn add(&mut self, number: u32, line: &Line, envelope: Envelope, format: Format, text: &str) {
        self.output.fault = None;
        if self.output.events.iter().any(|(kind, _)| kind.highest_index() > MAX_INDEX) {
            self.output.discard();
            self.limits.add(Limit::Index, number);
            return self.fault(number, "its log index is too large".to_owned());
        }

        // Free text that gave only notes was not understood, and its wins give no verdict. So offer
        // both for a pattern.
        if format == Format::Prose {
            let mut kinds = self.output.events.iter().map(|(kind, _)| *kind);
            if kinds.clone().all(|kind| kind == EventKind::Note) {
                self.unread.add(number, line);
            } else if kinds.any(|kind| matches!(kind, EventKind::Lead { .. })) {
                self.unread.add_win(number, line);
            }
        }
        let stream = self.stream(envelope.source);
        let Output { group, speaker, time, is_guess, .. } = self.output;
        // The prefix matters only to a line that does not name its speaker.
        if speaker.is_none() && envelope.source.is_some() && self.streams[stream].source.is_none() {
            self.limits.add(Limit::Sources, number);
        }
        let time = self.streams[stream].advance_clock(time.or(line.time), envelope);
        self.cues.extend(self.output.cue.take().map(|cue| (number, cue)));
        let server_format = (format.is_production() && group == 0).then_some(format);
        let message = span(text, &line.message).unwrap_or_default();

        // Store each event, after the earlier lines that show when its server ran.
        for offset in 0..self.output.events.len() {
            let (kind, detail) = self.output.events[offset];
            let earlier = self.streams[stream].note_event(detail, time);
            if server_format.is_some() {
                for quiet_line in earlier.into_iter().flatten() {
                    self.insert_note(stream, format, quiet_line, Some(Detail::Alive));
                }
            }
            let server = speaker.unwrap_or(Server(0));
            self.events.push(Event { at_us: 0, line: number, server, kind });
            let follows_gap = false;
            let is_failure = matches!(detail, Some(Detail::Unreachable { .. }));
            let failure = if is_failure { Failure::of(line) } else { None };
            let context = Context { format, detail, time, is_guess, follows_gap, message, failure };
            self.contexts.push(context);
            let (stream, group) = (stream as u32, group as u16);
            self.origins.push(Origin { stream, group, has_speaker: speaker.is_some() });
        }
        self.streams[stream].has_events = true;
        self.streams[stream].groups.extend((group > 0).then_some(group));
        self.streams[stream].set_server(server_format, envelope);
    }

    fn fault(&mut self, line: u32, why: String) {
        self.fault_count += 1;
        if self.faults.len() < FAULTS_KEPT {
            self.faults.push(Fault { line, why });
        }
    }

    /// Returns the current file's stream for a prefix, adding it if it is new.
    fn stream(&mut self, source: Option<&str>) -> usize {
        let source = source.filter(|source| {
            self.sources.len() < MAX_SOURCES || self.sources.contains_key(*source)
        });
        let key = source.unwrap_or_default();
        if let Some(stream) = self.sources.get(key) {
            return *stream;
        }
        self.sources.insert(key.to_owned(), self.streams.len());
        self.streams.push(Stream::new(self.file, source));
        self.streams.len() - 1
    }
}

fn retain<T>(column: &mut Vec<T>, kept: &[bool]) {
    let mut kept = kept.iter();
    column.retain(|_| kept.next() == Some(&true));
}

/// Returns the byte range of `part` within `text`, if it is a slice of it.
fn span(text: &str, part: &str) -> Option<(u16, u16)> {
    let range = text.substr_range(part)?;
    Some((range.start.try_into().ok()?, range.end.try_into().ok()?))
}
