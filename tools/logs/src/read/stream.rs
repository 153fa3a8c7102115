//! [`Stream`]: what the reader remembers about one source of lines while it reads a file.
//!
//! A *stream* is the lines of one file that have the same prefix, such as a container's name. The
//! prefix comes from a *collector*, such as journald or Docker, which may add its own timestamp.
//! A stream keeps track of two things:
//!
//! - **The clock.** A timestamp may lack its day or year, or be missing, so each is completed from
//!   the one before.
//! - **When the server ran.** A healthy production server prints nothing about Raft for hours. Its
//!   *quiet lines*, those without an event, still show that it was alive. Only the few that mark
//!   the beginning or the end of a process become events.

use super::TimeZone;
use super::envelope::Envelope;
use super::line::Line;
use super::time::{SECOND_US, Timestamp};
use super::unsupported::Survey;
use crate::context::{Detail, Format};
use std::collections::BTreeSet;

/// Lines that follow each other within this time may belong to one launch.
const LAUNCH_US: u64 = SECOND_US;

/// Words of the lines that a new etcd process prints before it announces its launch.
const ETCD_PREAMBLE: [&str; 4] = [
    "environment variable",
    "'data-dir' was empty",
    "server has been already initialized",
    "configuring peer listeners",
];

/// The number and the time of a line without an event.
pub(super) type TimedLine = (u32, Timestamp);

/// The lines of one file that have the same prefix.
#[derive(Clone, Debug, Default)]
pub(crate) struct Stream {
    /// The file's position among the log's files.
    pub file: usize,
    /// The prefix that the lines share, if they have one.
    pub source: Option<String>,
    /// The time of the last event, on the program's clock.
    last: Option<Timestamp>,
    /// The collector's timestamp for that same line.
    last_collected: Option<Timestamp>,
    /// The format of the last event, if that is from a production server with one Raft group.
    pub(super) production: Option<Format>,
    /// The journal's name for that server's program.
    unit: Option<String>,
    pub(super) has_events: bool,
    /// Whether an event shows that the process runs Raft. One that does not may be a client agent.
    pub(super) has_raft: bool,
    /// Whether the last event was a panic.
    pub(super) has_panicked: bool,
    /// The format of a start banner without a timestamp. The next line that has one is the launch.
    pub(super) banner: Option<Format>,
    /// The time of the last launch, until Raft's first event.
    launch: Option<Timestamp>,
    quiet: QuietLines,
    /// The evidence of which program printed the lines.
    pub(super) survey: Survey,
    pub(super) zone: Option<TimeZone>,
    /// The named Raft groups that have printed since the last crash.
    pub(super) groups: BTreeSet<usize>,
}

/// The timed lines since the last event.
#[derive(Clone, Copy, Debug, Default)]
struct QuietLines {
    /// The server's first line.
    first: Option<TimedLine>,
    /// The server's last line.
    last: Option<TimedLine>,
    /// The server's last line that was followed by a pause of at least [`LAUNCH_US`].
    before_pause: Option<TimedLine>,
    /// Whether the lines since that pause are the first of a new process.
    is_launching: bool,
    /// The last line of any program.
    end: Option<TimedLine>,
}

impl Stream {
    pub(super) fn new(file: usize, source: Option<&str>) -> Self {
        Self { file, source: source.map(str::to_owned), ..Self::default() }
    }

    /// Whether some line is a test's, a supported product's, or has an event that counts.
    pub(crate) fn is_recognised(&self) -> bool {
        self.has_events || self.survey.has_format || self.survey.logger.is_some()
    }

    /// Moves the clock to a line with an event, and returns that line's time on the program's
    /// clock. `own` is the timestamp that the program printed.
    pub(super) fn advance_clock(
        &mut self,
        own: Option<Timestamp>,
        envelope: Envelope,
    ) -> Option<Timestamp> {
        let collected = envelope.time.map(|time| time.nearest_to(self.last_collected));
        let time = match (own, self.last, self.last_collected) {
            (Some(own), ..) => self.complete_time(own),
            // A line such as a panic has no timestamp. The collector may be in another zone, so
            // only the time that has passed on its clock is used.
            (None, Some(last), Some(last_collected)) => {
                let passed_us = collected?.us.wrapping_sub(last_collected.us) as i64;
                last.offset(passed_us)
            }
            (None, ..) => collected?,
        };
        self.last = Some(time);
        self.last_collected = collected;

        // The collector's time zone counts only while no other is known.
        if own.is_some() || self.zone.is_none() {
            let zone = TimeZone::of(time, envelope.offset_s);
            self.zone = self.zone.into_iter().chain(zone).reduce(TimeZone::merge);
        }
        Some(time)
    }

    /// Returns the format of the stream's server, unless another program printed the line.
    pub(super) fn server_format(&self, envelope: Envelope) -> Option<Format> {
        if self.unit.as_deref() == envelope.unit { self.production } else { None }
    }

    /// Fills in a time's missing day or year, so that it lies nearest to the last event.
    pub(super) fn complete_time(&self, time: Timestamp) -> Timestamp {
        time.nearest_to(self.last)
    }

    /// Takes the pending banner, unless time runs backwards, as in a newest-first file.
    pub(super) fn take_banner(&mut self, time: Timestamp) -> Option<Format> {
        let banner = self.banner.take();
        if self.is_before_last(time) { None } else { banner }
    }

    fn is_before_last(&self, time: Timestamp) -> bool {
        self.last.is_some_and(|last| time.us < last.us)
    }

    /// Notes a line without an event. `is_own` tells whether the server printed it.
    pub(super) fn note_quiet_line(
        &mut self,
        number: u32,
        quiet_line: &Line,
        collected: Option<Timestamp>,
        is_own: bool,
    ) {
        // The collector's time can stand in for the server's only if the two have not differed.
        let time = match (quiet_line.time, collected) {
            (Some(time), _) => time,
            (None, Some(time)) if is_own && self.last == self.last_collected => time,
            (None, _) => return,
        };

        // Times on different kinds of clock cannot be compared.
        if self.last.is_some_and(|last| last.clock != time.clock) {
            return;
        }

        // A banner or a stack trace may quote an old date.
        let time = self.complete_time(time);
        if !is_own && self.is_before_last(time) {
            return;
        }

        let line = Some((number, time));
        self.quiet.end = line;
        if is_own {
            let previous = self.quiet.last.map(|(_, time)| time).or(self.last);
            if previous.is_some_and(|previous| time.us.saturating_sub(previous.us) >= LAUNCH_US) {
                self.quiet.is_launching = self.production == Some(Format::Etcd)
                    && self.launch.is_none()
                    && ETCD_PREAMBLE.iter().any(|words| quiet_line.text.contains(words));
            }
            self.quiet.before_pause = self.quiet.last_before(time);
            self.quiet.first = self.quiet.first.or(line);
            self.quiet.last = line;
        }
    }

    /// Whether a launch at this time is only another line of the previous one.
    pub(super) fn continues_launch(&self, time: Timestamp) -> bool {
        self.launch.is_some_and(|launch| launch.us.abs_diff(time.us) < 2 * LAUNCH_US)
    }

    /// Notes an event. Of the quiet lines before it, returns those that show when the server ran:
    /// the first of its log, and the last of a process that has ended.
    pub(super) fn note_event(
        &mut self,
        detail: Option<Detail>,
        time: Option<Timestamp>,
    ) -> [Option<TimedLine>; 2] {
        let quiet = std::mem::take(&mut self.quiet);
        let last = match (detail, time) {
            // An event without a time, such as a panic, is dated by the line before it.
            (_, None) => quiet.last,
            // The lines just before a launch may be the new process's. A pause ends the old one's.
            (Some(Detail::Launch), Some(time)) => quiet.last_before(time),
            _ => None,
        };
        // Before the server's first event, its first line shows since when it has been running.
        // Lines just before the event say nothing new, and may be part of its launch.
        let is_first_event = self.production.is_none();
        let has_pause = time.is_some_and(|time| quiet.last_before(time).is_some());
        let first =
            if is_first_event && has_pause && quiet.first != last { quiet.first } else { None };

        // A launch lasts until an event shows that Raft itself is running.
        match detail {
            Some(Detail::Launch) => self.launch = time,
            Some(Detail::Alive | Detail::ElectionTimeout { .. } | Detail::ShutdownBegan) => {}
            // Consul's clients hear of new leaders too.
            Some(Detail::LeaderIs { term: 0, .. }) => {}
            _ => {
                self.launch = None;
                self.has_raft = true;
            }
        }
        self.has_panicked = detail == Some(Detail::Panic);
        [first, last]
    }

    /// Remembers which program printed the last event, to recognise its quiet lines.
    pub(super) fn set_server(&mut self, format: Option<Format>, envelope: Envelope) {
        self.production = format;
        if self.unit.as_deref() != envelope.unit {
            self.unit = envelope.unit.map(str::to_owned);
        }
    }

    /// Returns the server's last line, and a later one of another program, each with its detail.
    /// If the file ends as a new process begins, the last line of the old one comes first.
    pub(super) fn last_lines(&self) -> [Option<(TimedLine, Option<Detail>)>; 3] {
        let QuietLines { last, end, before_pause, is_launching, .. } = self.quiet;
        let former = before_pause.filter(|_| is_launching).map(|line| (line, Some(Detail::Alive)));
        let detail = if is_launching { Detail::Launch } else { Detail::Alive };
        let own = last.map(|line| (line, Some(detail)));
        let foreign = if end == last { None } else { end.map(|line| (line, None)) };
        [former, own, foreign]
    }
}

impl QuietLines {
    /// Returns the last line that a pause separates from `time`.
    fn last_before(&self, time: Timestamp) -> Option<TimedLine> {
        match self.last {
            Some((_, last)) if last.us.abs_diff(time.us) >= LAUNCH_US => self.last,
            _ => self.before_pause,
        }
    }
}
